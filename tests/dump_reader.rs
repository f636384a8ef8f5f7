//! Dumps are read in every form in which people have them, and a mistake costs only its own object.

use rollscope_api::value::Value;
use rollscope_api::yaml;
use rollscope_playground::dump::{self, COMMAND, Dump, Reading, UNKNOWN_FIELDS};
use rollscope_playground::reader;

fn value(text: &str) -> Value {
    yaml::parse_first(text).expect("the sample is YAML").value
}

fn pod(name: &str) -> Value {
    value(&format!(
        "{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, namespace: shop, creationTimestamp: '2026-03-02T10:00:00Z'}},
          spec: {{containers: [{{name: web, image: 'web:1', args: ['{{\"a\": [', \"one\\n---\\nkind: two\\n\"]}}]}}, status: {{phase: Running}}}}"
    ))
}

fn deployment(version: &str, container: &str) -> Value {
    value(&format!(
        "{{apiVersion: {version}, kind: Deployment, metadata: {{name: web}}, spec: {{selector: {{matchLabels: {{app: web}}}},
          template: {{metadata: {{creationTimestamp: null, labels: {{app: web}}}}, spec: {{containers: [{{name: web, {container}}}]}}}}}}}}"
    ))
}

fn list(kind: &str, items: &[Value]) -> Value {
    let metadata = Value::map([("resourceVersion", "".into())]);
    Value::map([("apiVersion", "v1".into()), ("items", items.to_vec().into()), ("kind", kind.into()), ("metadata", metadata)])
}

fn as_yaml(value: &Value) -> String {
    value.to_yaml()
}

fn as_json(value: &Value) -> String {
    serde_json::to_string_pretty(&serde_json::from_str::<serde_json::Value>(&value.to_json()).expect("JSON")).expect("JSON") + "\n"
}

fn names(dump: &Dump) -> Vec<&str> {
    dump.objects.iter().map(|object| object.get("metadata").expect("metadata").text("name")).collect()
}

fn line_of(text: &str, words: &str) -> u32 {
    text.lines().position(|line| line.contains(words)).expect("the words are there") as u32 + 1
}

fn only(object: &Value) -> Value {
    let mut dump = dump::read(&as_yaml(object));
    assert_eq!((dump.objects.len(), &dump.unread), (1, &Vec::new()));
    dump.objects.remove(0)
}

#[test]
fn every_form_gives_the_same_objects() {
    let pods = [pod("a"), pod("b"), pod("c")];
    let mut bare = pods.clone();
    bare.iter_mut().filter_map(Value::as_map_mut).for_each(|pod| pod.retain(|key, _| key != "kind" && key != "apiVersion"));
    let (all, first, second) = (list("List", &pods), list("List", &pods[..1]), list("PodList", &bare[1..]));
    let each_line = |change: &dyn Fn(&str) -> String| as_yaml(&all).lines().map(|line| change(line) + "\n").collect::<String>();
    let utf16: Vec<u8> = format!("\u{feff}{}", each_line(&|line| format!("{line}\r"))).encode_utf16().flat_map(u16::to_le_bytes).collect();
    let kyaml = format!(
        "---\n{{\n  apiVersion: \"v1\",\n  items: [{}],\n  kind: \"List\",\n}}\n",
        pods.clone().map(|pod| pod.to_json()).join(", ")
    );
    let expected = dump::read(&as_yaml(&all));
    assert_eq!(names(&expected), ["a", "b", "c"]);
    for (form, text) in [
        ("JSON", as_json(&all)),
        ("one line of JSON", all.to_json()),
        ("KYAML", kyaml),
        ("typed list", as_json(&list("PodList", &bare))),
        ("no kinds at all", as_json(&Value::map([("items", bare.to_vec().into())]))),
        ("joined", as_yaml(&first) + &as_yaml(&second)),
        ("joined with separators", format!("---\n{}---\n{}---\n", as_yaml(&first), as_yaml(&second))),
        ("joined JSON", as_json(&first).trim_end().to_string() + &as_json(&second)),
        ("YAML and JSON", as_yaml(&first) + &as_json(&second) + &as_yaml(&list("List", &[]))),
        ("single objects", pods.iter().map(as_yaml).collect()),
        ("JSON lines", pods.iter().map(|pod| pod.to_json() + "\n").collect()),
        ("only the items", as_yaml(&pods.to_vec().into())),
        ("only the items in JSON", as_json(&pods.to_vec().into())),
        ("a list of lists", as_yaml(&list("List", &[first.clone(), second.clone()]))),
        ("twice", as_yaml(&all) + &as_yaml(&all)),
        ("prompts", format!("me@host:~$ {COMMAND}\n{}[me@host ~]$ k get po \\\n  -o json\n{}PS C:\\> ", as_yaml(&first), as_json(&second))),
        ("logs", format!("{}==== START logs for a ====\nerror: {{\n{{\n==== END logs for a ====\n{}", as_json(&first), as_json(&second))),
        ("a prompt of two lines", format!("{}$ k get po \\\n  -o yaml\n{}", as_yaml(&pods[0]), as_yaml(&second))),
        ("a warning", format!("Warning: v1 is deprecated\n{}", as_yaml(&all))),
        ("Markdown", format!("Here it is:\n```yaml\n{}```\nAny idea?", as_yaml(&all))),
        ("indented", each_line(&|line| format!("    {line}"))),
        ("quoted", each_line(&|line| format!("> {line}"))),
        ("coloured", each_line(&|line| format!("\u{1b}[1;33m{line}\u{1b}[0m"))),
        ("from a web page", each_line(&|line| line.replace(' ', "\u{a0}"))),
        ("UTF-16", reader::decode(&utf16).expect("UTF-16 is decoded").text),
    ] {
        assert_eq!(dump::read(&text), expected, "{form}:\n{text}");
    }
}

#[test]
fn an_unreadable_object_is_named_with_its_line_and_the_rest_is_used() {
    let mut broken = pod("b");
    broken.entry("spec").set("hostname", "HERE".into());
    let all = list("List", &[pod("a"), broken, pod("c")]);
    let (yaml, json) = (as_yaml(&all), as_json(&all));
    for (text, reason) in [
        (yaml.replace("HERE", "\"HERE"), "did not find expected"),
        (yaml.replace("HERE", "HERE: a: b"), "mapping values are not allowed"),
        (yaml.replace("HERE", "[HERE]"), "cannot unmarshal array"),
        (json.replace("\"HERE\"", "\"HERE"), "invalid character"),
        (json.replace("\"HERE\"", "{[HERE"), "invalid character"),
        (json.replace("\"HERE\"", "\"HERE\"}}]"), "invalid character"),
    ] {
        let dump = dump::read(&text);
        let [unread] = &dump.unread[..] else { panic!("{text}\n{:?}", dump.unread) };
        assert_eq!((names(&dump), unread.object.as_deref()), (vec!["a", "c"], Some("Pod b")), "{text}");
        assert_eq!(unread.line, line_of(&text, "HERE"), "{text}\n{unread:?}");
        assert!(unread.reason.to_string().contains(reason) || text.contains("\"HERE\n"), "{unread:?}");
    }
}

#[test]
fn a_text_that_is_cut_off_anywhere_gives_only_whole_objects_and_says_so() {
    let all = list("List", &[pod("a"), pod("b"), pod("c")]);
    let whole = dump::read(&as_yaml(&all)).objects;
    for text in [as_yaml(&all), as_json(&all), all.to_json()] {
        let (first, last) = (text.find("Pod").expect("a Pod"), text.rfind("Running").expect("a status"));
        for end in first..last {
            let dump = dump::read(&text[..end]);
            assert!(whole.starts_with(&dump.objects) && !dump.unread.is_empty(), "{}\n{dump:?}", &text[..end]);
        }
        assert_eq!(names(&dump::read(&text[..last])), ["a", "b"]);
    }
    let text = as_yaml(&all);
    let dump = dump::read(&text[text.find("    namespace").expect("a namespace")..]);
    assert_eq!((names(&dump), dump.unread[0].reason.to_string()), (vec!["b", "c"], "the beginning of the text is missing".to_string()));
}

#[test]
fn a_kind_that_the_user_may_not_list_is_reported() {
    let error = "Error from server (Forbidden): nodes is forbidden";
    let text = format!("{}{error}\n", as_yaml(&list("List", &[pod("a")])));
    let dump = dump::read(&text);
    assert_eq!((names(&dump), dump.unread[0].line, dump.unread[0].reason.to_string()), (vec!["a"], line_of(&text, error), error.into()));
}

#[test]
fn no_escape_sequence_is_kept() {
    let dump = dump::read(r#"{"kind": "Event", "metadata": {"name": "a"}, "message": "\u001b]0;title\u0007\n"}"#);
    assert_eq!(dump.objects[0].text("message"), "\u{fffd}]0;title\u{fffd}\n");
}

#[test]
fn unknown_fields_tell_templates_apart() {
    let template = |container| only(&deployment("apps/v1", container)).at_path(&["spec", "template"]).cloned().expect("a template");
    assert_eq!(template("image: a, warp: 1"), template("image: a, warp: 1"));
    assert_ne!(template("image: a, warp: 1"), template("image: a, warp: 2"));
    let noted = template("image: a, warp: 1").at_path(&["metadata", "annotations", UNKNOWN_FIELDS]).cloned();
    assert_eq!(noted, Some(r#"{"spec.containers[0].warp":1}"#.into()));
}

#[test]
fn older_api_versions_are_converted() {
    let old = only(&deployment("extensions/v1beta1", "image: a"));
    assert_eq!((old.text("apiVersion"), old.at_path(&["spec", "progressDeadlineSeconds"])), ("apps/v1", Some(&i32::MAX.into())));
    assert_eq!(only(&deployment("apps/v2", "image: a")), only(&deployment("apps/v1", "image: a")));

    let budget = |version| {
        only(&value(&format!("{{apiVersion: {version}, kind: PodDisruptionBudget, metadata: {{name: a}}, spec: {{selector: {{}}}}}}")))
    };
    assert_eq!(["policy/v1beta1", "policy/v1"].map(|version| budget(version).at_path(&["spec", "selector"]).is_some()), [false, true]);

    let event = |members| only(&value(&format!("{{kind: Event, metadata: {{name: a}}, {members}}}")));
    assert_eq!(
        event("apiVersion: events.k8s.io/v1, note: b, regarding: {name: c}, deprecatedCount: 2, eventTime: '2026-03-02T11:00:00.5+01:00'"),
        event("apiVersion: v1, message: b, involvedObject: {name: c}, count: 2, eventTime: '2026-03-02T10:00:00Z'")
    );
    let knative = "{apiVersion: serving.knative.dev/v1, kind: Service, metadata: {name: a}}";
    assert_eq!(dump::read(knative), Dump::default());
}

#[test]
fn an_autoscaler_of_v1_keeps_what_its_annotations_carry() {
    let v1 = r#"
        apiVersion: autoscaling/v1
        kind: HorizontalPodAutoscaler
        metadata:
          name: web
          annotations:
            autoscaling.alpha.kubernetes.io/metrics: '[{"type":"Pods","pods":{"metricName":"rps","targetAverageValue":"20"}}]'
            autoscaling.alpha.kubernetes.io/behavior: '{"ScaleUp":null,"ScaleDown":{"StabilizationWindowSeconds":60}}'
            autoscaling.alpha.kubernetes.io/conditions: '[{"type":"AbleToScale","status":"True"}]'
        spec: {maxReplicas: 9, targetCPUUtilizationPercentage: 60}
        status: {desiredReplicas: 4, currentCPUUtilizationPercentage: 48}"#;
    let v2 = "
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: web}
        spec:
          maxReplicas: 9
          behavior: {scaleDown: {stabilizationWindowSeconds: 60}}
          metrics:
          - {type: Pods, pods: {metric: {name: rps}, target: {type: AverageValue, averageValue: 20}}}
          - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}
        status:
          desiredReplicas: 4
          conditions: [{type: AbleToScale, status: 'True'}]
          currentMetrics: [{type: Resource, resource: {name: cpu, current: {averageUtilization: 48}}}]";
    assert_eq!(only(&value(v1)), only(&value(v2)));
}

#[test]
fn the_latest_past_time_stands_for_now() {
    for (members, expected) in [
        ("kind: Node, metadata: {name: a, creationTimestamp: 'T:01Z'}, spec: {taints: [{timeAdded: 'T:02Z'}]}", 2),
        ("kind: Node, metadata: {name: a}, status: {conditions: [{lastHeartbeatTime: 'T:03Z'}]}", 3),
        ("kind: Node, metadata: {name: a, managedFields: [{time: 'T:04Z'}], annotations: {expires: 'T:59Z'}}", 4),
        ("kind: Node, metadata: {name: a, deletionTimestamp: 'T:35Z', deletionGracePeriodSeconds: 30}", 5),
        ("kind: Event, metadata: {name: a}, eventTime: 'T:01.1Z', series: {lastObservedTime: 'T:06.9Z'}", 6),
        ("kind: Certificate, apiVersion: a.io/v1, metadata: {name: a, creationTimestamp: 'T:07Z'}, status: {notAfter: 'T:59Z'}", 7),
    ] {
        let latest = dump::read(&format!("{{{}}}", members.replace("'T:", "'2026-03-02T10:00:"))).latest;
        assert_eq!(latest.map(|time| time.to_string()), Some(format!("2026-03-02T10:00:0{expected}Z")), "{members}");
    }
}

#[test]
fn other_output_is_answered_with_the_right_command() {
    for (text, words) in [
        ("$ kubectl get deploy\nNAME   READY   UP-TO-DATE\nweb    3/4     1\n", "tables"),
        ("Name:        web\nNamespace:   shop\nAnnotations: a: {\"apiVersion\":\"v1\"}\nSelector:    app=web\n", "describe"),
        ("apiVersion: v1\nitems: []\nkind: List\n", "-n NAMESPACE"),
        ("apiVersion: v1\nitems:\n- kind: Deployment\n  spec:\n    progressDeadlineSeconds: 6", "could be read"),
        ("Error from server (Forbidden): nodes is forbidden", "only an error"),
        (" \n", "no text"),
        ("my rollout is stuck", "not the YAML or JSON"),
    ] {
        let answer = dump::why_empty(text).to_string();
        assert!(dump::read(text).objects.is_empty() && answer.contains(words) && answer.contains(COMMAND), "{text}: {answer}");
    }
}

#[test]
fn progress_grows_with_each_object() {
    let mut reading = Reading::new(as_yaml(&list("List", &[pod("a"), pod("b"), pod("c")])));
    let shares: Vec<f64> = std::iter::from_fn(|| reading.advance().then(|| reading.progress())).collect();
    assert!(shares.is_sorted_by(|a, b| a < b) && shares.len() == 3 && shares[2] == 1.0, "{shares:?}");
}

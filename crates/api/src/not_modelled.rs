//! Fields that are stored but not simulated, so that the page can point them out.
//!
//! Assumes the detailed kubelet and the scheduler. A forecast says itself what the simple model leaves out beyond these.

use crate::value::{Data, Position, Value};

/// A field in a manifest that is not simulated.
#[derive(Clone, Debug, PartialEq)]
pub struct NotModelled {
    /// For example `spec.template.spec.containers[0].securityContext`.
    pub field_path: String,
    /// Start of the field's key.
    pub position: Position,
    /// The missing feature.
    pub what: &'static str,
    /// An alternative, or what happens instead; empty if there is nothing to add.
    pub instead: &'static str,
    /// In Kubernetes, the field can change how a rollout goes.
    pub matters: bool,
}

/// A row of the tables below.
struct Entry {
    field: &'static str,
    what: &'static str,
    instead: &'static str,
    matters: bool,
}

const fn entry(field: &'static str, what: &'static str, instead: &'static str) -> Entry {
    Entry { field, what, instead, matters: false }
}

/// A row for a field that can delay or stop a rollout even if everything else is in order.
const fn weighty(field: &'static str, what: &'static str, instead: &'static str) -> Entry {
    Entry { field, what, instead, matters: true }
}

const BECOME_READY: &str = "set the start-up time of the image";
const DNS: &str = "name resolution (DNS)";
const PROCESSES: &str = "sharing of processes";
const PREEMPTION: &str = "priorities and preemption";
const PROGRAM: &str = "the program in the container";
const SECURITY: &str = "security settings";

static POD_SPEC: [Entry; 20] = [
    weighty("activeDeadlineSeconds", "a Pod's deadline", ""),
    entry("automountServiceAccountToken", "tokens of service accounts", ""),
    entry("dnsConfig", DNS, ""),
    entry("dnsPolicy", DNS, ""),
    entry("ephemeralContainers", "ephemeral containers", ""),
    entry("hostAliases", DNS, ""),
    entry("hostIPC", PROCESSES, ""),
    entry("hostNetwork", "the node's network", "the scheduler does count the ports"),
    entry("hostPID", PROCESSES, ""),
    entry("hostname", DNS, ""),
    entry("imagePullSecrets", "access to registries", "set which images cannot be pulled under Failures"),
    weighty("preemptionPolicy", PREEMPTION, ""),
    weighty("priority", PREEMPTION, ""),
    weighty("resourceClaims", "claims for devices", ""),
    entry("resources", "defaults for the resources of a whole Pod", "the scheduler does count what is written"),
    weighty("runtimeClassName", "runtime classes", ""),
    weighty("schedulerName", "other schedulers", "the default one places the Pod"),
    weighty("schedulingGates", "scheduling gates", "the Pod is scheduled at once"),
    entry("securityContext", SECURITY, ""),
    entry("shareProcessNamespace", PROCESSES, ""),
];

static CONTAINER: [Entry; 6] = [
    entry("args", PROGRAM, BECOME_READY),
    entry("command", PROGRAM, BECOME_READY),
    entry("resizePolicy", "resizing in place", ""),
    weighty("restartPolicyRules", "rules for restarts", ""),
    entry("securityContext", SECURITY, ""),
    entry("workingDir", PROGRAM, ""),
];

const EVENLY: &str = "requests are spread evenly over all endpoints";

static SERVICE: [Entry; 9] = [
    entry("externalIPs", "access from outside the cluster", ""),
    weighty("externalName", DNS, "the Service has no endpoints"),
    weighty("externalTrafficPolicy", "traffic that stays on its node", EVENLY),
    weighty("internalTrafficPolicy", "traffic that stays on its node", EVENLY),
    entry("ipFamilies", "IPv6 addresses", "Pods have only IPv4 addresses"),
    entry("ipFamilyPolicy", "IPv6 addresses", "Pods have only IPv4 addresses"),
    entry("loadBalancerSourceRanges", "access from outside the cluster", ""),
    weighty("sessionAffinity", "session affinity", EVENLY),
    weighty("trafficDistribution", "a preference for nearby endpoints", EVENLY),
];

static SERVICE_ANNOTATIONS: [Entry; 1] = [weighty("service.kubernetes.io/topology-mode", "a preference for nearby endpoints", EVENLY)];

const CUSTOM_METRICS: &str = "custom and external metrics";
const NO_ADAPTER: &str = "the autoscaler cannot read this one, as in a cluster without a metrics adapter";

static METRIC: [Entry; 3] = [
    weighty("external", CUSTOM_METRICS, NO_ADAPTER),
    weighty("object", CUSTOM_METRICS, NO_ADAPTER),
    weighty("pods", CUSTOM_METRICS, NO_ADAPTER),
];

static AUTOSCALER_ANNOTATIONS: [Entry; 2] = [
    weighty("autoscaling.alpha.kubernetes.io/behavior", "settings in annotations", "use the fields of autoscaling/v2"),
    weighty("autoscaling.alpha.kubernetes.io/metrics", "settings in annotations", "use the fields of autoscaling/v2"),
];

/// Fields with the value, as JSON, that makes them do nothing.
const WITHOUT_EFFECT: [(&str, &str); 6] = [
    ("externalTrafficPolicy", "\"Cluster\""),
    ("internalTrafficPolicy", "\"Cluster\""),
    ("ipFamilies", "[\"IPv4\"]"),
    ("ipFamilyPolicy", "\"SingleStack\""),
    ("schedulerName", "\"default-scheduler\""),
    ("sessionAffinity", "\"None\""),
];

/// The members of a volume that are simulated, or that can never keep a Pod waiting.
const KNOWN_IN_VOLUME: [&str; 7] = ["name", "configMap", "downwardAPI", "emptyDir", "persistentVolumeClaim", "projected", "secret"];
const OTHER_VOLUME: Entry = weighty("", "this kind of volume", "it is mounted at once");

/// Returns the fields of an object that are not simulated, in text order.
///
/// Expects the object as written, before defaulting, so that only the user's own fields are reported.
pub fn find(object: &Value) -> Vec<NotModelled> {
    static NOTHING: Value = Value { data: Data::Null, at: Position::NONE, key_at: Position::NONE };
    let at = |path: &[&str]| object.at_path(path).unwrap_or(&NOTHING);
    let (spec, annotations) = (at(&["spec"]), at(&["metadata", "annotations"]));
    let mut found = Vec::new();
    match crate::decode::type_meta(object) {
        ("Pod", _) => find_in_pod(spec, "spec", &mut found),
        ("Deployment" | "ReplicaSet" | "ReplicationController", _) => {
            find_in_pod(at(&["spec", "template", "spec"]), "spec.template.spec", &mut found)
        }
        ("Service", _) => {
            find_fields(&SERVICE, spec, "spec", &mut found);
            find_fields(&SERVICE_ANNOTATIONS, annotations, "metadata.annotations", &mut found);
        }
        ("HorizontalPodAutoscaler", "autoscaling/v1") => {
            find_fields(&AUTOSCALER_ANNOTATIONS, annotations, "metadata.annotations", &mut found)
        }
        ("HorizontalPodAutoscaler", _) => {
            for (i, metric) in spec.list("metrics").iter().enumerate() {
                find_fields(&METRIC, metric, &format!("spec.metrics[{i}]"), &mut found);
            }
        }
        _ => {}
    }
    found.sort_by_key(|field| field.position);
    found
}

fn find_in_pod(spec: &Value, path: &str, found: &mut Vec<NotModelled>) {
    find_fields(&POD_SPEC, spec, path, found);
    for list in ["initContainers", "containers"] {
        for (i, container) in spec.list(list).iter().enumerate() {
            find_fields(&CONTAINER, container, &format!("{path}.{list}[{i}]"), found);
        }
    }
    for (i, volume) in spec.list("volumes").iter().enumerate() {
        let sources =
            volume.as_map().into_iter().flatten().filter(|(key, source)| !KNOWN_IN_VOLUME.contains(&key.as_str()) && is_set(source));
        found.extend(sources.map(|(key, source)| OTHER_VOLUME.at(format!("{path}.volumes[{i}].{key}"), source)));
    }
}

fn find_fields(table: &[Entry], value: &Value, path: &str, found: &mut Vec<NotModelled>) {
    for entry in table {
        let is_default = |member: &Value| WITHOUT_EFFECT.iter().any(|(field, value)| *field == entry.field && *value == member.to_json());
        let member = value.get(entry.field).filter(|member| is_set(member) && !is_default(member));
        found.extend(member.map(|member| entry.at(format!("{path}.{}", entry.field), member)));
    }
}

impl Entry {
    fn at(&self, field_path: String, member: &Value) -> NotModelled {
        NotModelled { field_path, position: member.key_at, what: self.what, instead: self.instead, matters: self.matters }
    }
}

/// Returns whether a field contains anything.
fn is_set(member: &Value) -> bool {
    let empty_map = member.as_map().is_some_and(|members| members.is_empty());
    let empty_list = matches!(&member.data, Data::List(items) if items.is_empty());
    !member.is_null() && !empty_map && !empty_list && member.as_str() != Some("")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::yaml::parse_documents;

    #[test]
    fn only_what_is_not_simulated_is_reported() {
        let text = [
            "kind: Pod\nspec:",
            "  schedulerName: default-scheduler",
            "  runtimeClassName: ''",
            "  schedulingGates: [{name: a}]",
            "  initContainers: [{command: [a], args: []}]",
            "  containers: [{readinessProbe: {exec: {}}, resources: {limits: {cpu: 1}}}]",
            "  volumes: [{name: a, secret: {secretName: a}}, {name: b, nfs: {path: /}}]",
        ];
        let document = parse_documents(&text.join("\n")).pop().expect("one document").expect("valid YAML");
        let found = find(&document.value);
        let paths: Vec<(&str, bool)> = found.iter().map(|field| (field.field_path.as_str(), field.matters)).collect();
        assert_eq!(paths, [("spec.schedulingGates", true), ("spec.initContainers[0].command", false), ("spec.volumes[1].nfs", true)]);
        assert_eq!(found[0].position, Position { line: 5, column: 3 });
    }

    #[test]
    fn services_and_autoscalers_are_reported_only_for_fields_with_an_effect() {
        for (text, expected) in [
            ("{kind: Service, spec: {sessionAffinity: None, internalTrafficPolicy: Cluster, ipFamilies: [IPv4]}}", ""),
            ("{kind: Service, spec: {sessionAffinity: ClientIP, ipFamilies: [IPv6]}}", "spec.sessionAffinity spec.ipFamilies"),
            ("{kind: HorizontalPodAutoscaler, spec: {metrics: [{resource: {name: cpu}}, {pods: {metric: {}}}]}}", "spec.metrics[1].pods"),
        ] {
            let document = parse_documents(&format!("---\n{text}")).pop().expect("one document").expect("valid YAML");
            let paths: Vec<String> = find(&document.value).into_iter().map(|field| field.field_path).collect();
            assert_eq!(paths.join(" "), expected, "{text}");
        }
    }

    #[test]
    fn all_entries_exist_in_the_schema() {
        let pod = crate::schema::pod_template_spec().member("spec").and_then(|member| member.field.kind.element_struct());
        let pod = pod.expect("a template has a spec");
        let container = pod.member("containers").and_then(|member| member.field.kind.element_struct()).expect("a Pod has containers");
        assert!(POD_SPEC.iter().all(|entry| pod.member(entry.field).is_some()));
        assert!(CONTAINER.iter().all(|entry| container.member(entry.field).is_some()));
    }
}

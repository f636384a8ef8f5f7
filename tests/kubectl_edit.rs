//! `kubectl edit` with an editor: the text that is opened, the patch that is sent, and edits that are refused.

use rollscope_api::release::Release;
use rollscope_cluster::cluster::ClusterConfig;
use rollscope_cluster::time::SimTime;
use rollscope_playground::command::Command;
use rollscope_playground::editing::Editing;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::shell::Job;
use rollscope_playground::simulation::Done;

const MANIFEST: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: \"web:1\"}]}
";
const HEADER: &str = "# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
";

fn seconds(seconds: u64) -> SimTime {
    SimTime::from_millis(seconds * 1_000)
}

/// Returns an experiment with a complete Deployment, at 30 s.
fn experiment() -> Experiment {
    let mut experiment = Experiment::new(ClusterConfig::default());
    experiment.apply(Command::Apply(MANIFEST.into()));
    experiment.branch_mut().seek(seconds(30));
    experiment
}

fn open(experiment: &mut Experiment, line: &str) -> Editing {
    experiment.open_editor(line).unwrap_or_else(|| panic!("{line} does not open an editor"))
}

fn change(editing: &mut Editing, from: &str, to: &str) {
    assert!(editing.text.contains(from), "{from:?} is not in\n{}", editing.text);
    editing.text = editing.text.replacen(from, to, 1);
}

fn last_command(experiment: &Experiment) -> &Job {
    match experiment.branch().done().last() {
        Some((_, Done::Kubectl(process))) => process,
        other => panic!("the last command is not kubectl but {other:?}"),
    }
}

fn stdout(experiment: &Experiment) -> String {
    last_command(experiment).out.iter().map(|line| format!("{}\n", line.text)).collect()
}

/// Returns everything that the last command printed, then its exit status.
fn printed(experiment: &Experiment) -> String {
    let process = last_command(experiment);
    let stderr: String = process.err.iter().map(|line| format!("{}\n", line.text)).collect();
    format!("{}{stderr}{}", stdout(experiment), process.exit.map_or("running".to_string(), |exit| exit.to_string()))
}

/// Saves a text that must be refused without any effect, and returns the reasons in the comment above the text.
fn save_refused(experiment: &mut Experiment, editing: &mut Editing) -> String {
    let state = |experiment: &Experiment| (experiment.branch().cluster().fingerprint(), experiment.branch().done().count());
    let before = state(experiment);
    assert!(!experiment.save_edit(editing), "this is accepted:\n{}", editing.text);
    assert_eq!(state(experiment), before);
    let reasons = editing.text.strip_prefix(HEADER).expect("the text begins with the header");
    reasons.lines().take_while(|line| line.starts_with('#')).map(|line| format!("{line}\n")).collect()
}

#[test]
fn the_editor_shows_the_live_object_below_a_comment() {
    let mut experiment = experiment();
    experiment.apply(Command::Kubectl("kubectl get deployment/web -o yaml".to_string()));
    let yaml = stdout(&experiment);
    for line in ["kubectl edit deployment/web", "kubectl edit deploy web", "edit deploy", "k edit -n default deployments.apps web -o yaml"]
    {
        let editing = open(&mut experiment, line);
        assert_eq!(editing.text, format!("{HEADER}{yaml}"), "{line}");
        assert_eq!((editing.subject.as_str(), editing.at), ("deployment.apps/web", seconds(30)));
    }
    assert!(open(&mut experiment, "kubectl edit deploy web -o json").text.starts_with("{\n    \"apiVersion\": \"apps/v1\""));
    // None of these opens an editor.
    for line in
        ["kubectl edit", "kubectl edit deploy nope", "kubectl get deploy web", "kubectl edit pods", "kubectl edit --help", "edit 'x"]
    {
        assert_eq!(experiment.open_editor(line), None, "{line}");
    }
}

#[test]
fn without_an_editor_the_command_fails() {
    let mut experiment = experiment();
    experiment.apply(Command::Kubectl("kubectl edit deployment/web".to_string()));
    assert_eq!(printed(&experiment), "error: there is no editor here to open deployment.apps/web in\n1");
    experiment.apply(Command::Kubectl("kubectl edit deployment/web -o name".to_string()));
    let error = "error: unable to match a printer suitable for the output format \"name\", allowed formats are: json,yaml\n1";
    assert_eq!(printed(&experiment), error);
}

#[test]
fn an_edit_without_changes_is_cancelled_and_starts_no_branch() {
    let mut experiment = experiment();
    experiment.branch_mut().seek(seconds(10));
    for (text, expected) in [
        (None, "Edit cancelled, no changes made.\n0"),
        (Some("# nothing\n\n"), "Edit cancelled, saved file was empty.\n0"),
        (Some(""), "Edit cancelled, saved file was empty.\n0"),
    ] {
        let mut editing = open(&mut experiment, "kubectl edit deployment/web");
        editing.text = text.map_or(format!("# mine\n{}", editing.text), str::to_string);
        assert!(experiment.save_edit(&mut editing));
        assert_eq!(printed(&experiment), expected);
    }
    let editing = open(&mut experiment, "kubectl edit deployment/web");
    experiment.cancel_edit(&editing);
    assert_eq!(printed(&experiment), "Edit cancelled, no changes made.\n0");
    assert_eq!(experiment.branches().len(), 1);
}

#[test]
fn an_edit_keeps_changes_by_others_and_can_be_replayed() {
    let mut experiment = experiment();
    let mut editing = open(&mut experiment, "kubectl edit deployment/web");
    change(&mut editing, "image: web:1", "image: web:2");
    change(&mut editing, "replicas: 3", "replicas: 5");
    // Another change while the editor is open.
    experiment.apply(Command::Kubectl("kubectl label deployment/web a=b".to_string()));
    experiment.branch_mut().seek(seconds(40));
    assert!(experiment.save_edit(&mut editing));
    assert_eq!(printed(&experiment), "deployment.apps/web edited\n0");
    experiment.branch_mut().seek(seconds(90));
    experiment.apply(Command::Kubectl("kubectl get deployment/web -o wide --show-labels".to_string()));
    let deployment = stdout(&experiment);
    assert!(["5/5", "web:2", "a=b"].iter().all(|text| deployment.contains(text)), "{deployment}");
    let file = experiment.branch().to_file("edited", "An edit.").to_yaml();
    let step = "    run: \"kubectl edit deployment/web\"\n    saved: {\"spec\":{\"replicas\":5,\"template\":";
    assert!(file.contains(step), "{file}");
    for text in [file, experiment.branch().to_scenario("edited", "An edit.")] {
        let restored = Experiment::restore(&text).expect("the file is valid");
        assert_eq!(restored.branch().inputs(), experiment.branch().inputs());
        assert_eq!(restored.branch().cluster().fingerprint(), experiment.branch().cluster().fingerprint());
    }
    experiment.branch_mut().seek(seconds(35));
    experiment.apply(Command::Kubectl("kubectl get deployment/web".to_string()));
    assert!(stdout(&experiment).contains("3/3"), "going back does not undo the edit");
}

#[test]
fn an_edit_in_the_past_starts_a_branch() {
    let mut experiment = experiment();
    experiment.apply(Command::Kubectl("kubectl set image deployment/web web=web:2".to_string()));
    experiment.branch_mut().seek(seconds(60));
    experiment.branch_mut().seek(seconds(20));
    let mut editing = open(&mut experiment, "kubectl edit deployment/web --output-patch");
    change(&mut editing, "replicas: 3", "replicas: 4");
    assert!(experiment.save_edit(&mut editing));
    assert_eq!(printed(&experiment), "Patch: {\"spec\":{\"replicas\":4}}\ndeployment.apps/web edited\n0");
    assert_eq!((experiment.branches().len(), experiment.branch().forked_at()), (2, Some(seconds(20))));
    let saved = experiment.branches()[1].to_saved("a", "b").scenario;
    assert!(saved.contains("\"saved\":{\"spec\":{\"replicas\":4}}"), "{saved}");
}

#[test]
fn json_output_is_edited_as_json() {
    let mut experiment = experiment();
    let mut editing = open(&mut experiment, "kubectl edit deploy web -o json");
    change(&mut editing, "\"replicas\": 3", "\"replicas\": -1");
    assert!(!experiment.save_edit(&mut editing));
    assert!(editing.text.starts_with('{'), "JSON cannot have comments:\n{}", editing.text);
    assert_eq!(editing.problems[0].message, "spec.replicas: Invalid value: -1: must be greater than or equal to 0");
    change(&mut editing, "\"replicas\": -1", "\"replicas\": 2");
    assert!(experiment.save_edit(&mut editing));
    assert!(printed(&experiment).contains("\"replicas\": 2"), "the result is not printed as JSON");
}

#[test]
fn an_invalid_object_is_reopened_with_the_errors() {
    let mut experiment = experiment();
    let mut editing = open(&mut experiment, "kubectl edit deployment/web");
    change(&mut editing, "replicas: 3", "replicas: -1 # mine");
    change(&mut editing, "      app: web\n  strategy", "      app: other\n  strategy");
    let comment = save_refused(&mut experiment, &mut editing);
    assert_eq!(
        comment,
        "# deployments.apps \"web\" was not valid:
# * spec.replicas: Invalid value: -1: must be greater than or equal to 0
# * spec.template.metadata.labels: Invalid value: {\"app\":\"web\"}: `selector` does not match template `labels`
# * spec.selector: Invalid value: {\"matchLabels\":{\"app\":\"other\"}}: field is immutable
#
"
    );
    assert_eq!(editing.complaints, ["error: deployments.apps \"web\" is invalid"]);
    let line = editing.text.lines().nth(editing.problems[0].at.line as usize - 1);
    assert_eq!(line.map(str::trim), Some("replicas: -1 # mine"), "the position does not refer to the new text");
    // Saving the same text again does not add a second comment.
    let text = editing.text.clone();
    save_refused(&mut experiment, &mut editing);
    assert_eq!(editing.text, text);
    change(&mut editing, "replicas: -1", "replicas: 6");
    change(&mut editing, "app: other", "app: web");
    assert!(experiment.save_edit(&mut editing));
    assert_eq!(printed(&experiment), "deployment.apps/web edited\n0");
}

#[test]
fn changes_that_cannot_be_sent_are_refused() {
    let mut experiment = experiment();
    for (from, to, comment) in [
        ("  name: web\n  namespace", "  name: other\n  namespace", "# At least one of apiVersion, kind and name was changed\n#\n"),
        ("kind: Deployment", "kind: ReplicaSet", "# At least one of apiVersion, kind and name was changed\n#\n"),
        (
            "kind: Deployment",
            "kind: Deploymen",
            "# The edited file had a syntax error: resource mapping not found for name: \"web\" namespace: \"default\" from \
             \"edited-file\": no matches for kind \"Deploymen\" in version \"apps/v1\"\n# ensure CRDs are installed first\n#\n",
        ),
        (
            "kind: Deployment\n",
            "",
            "# deployments.apps \"web\" was not valid:\n# * <nil>: Invalid value: \"The edited file failed validation\": kind not set\n#\n",
        ),
        (
            "namespace: default",
            "namespace: other",
            "# the namespace from the provided object \"other\" does not match the namespace \"default\". You must pass \
             '--namespace=other' to perform this operation.\n#\n",
        ),
        (
            "  replicas: 3",
            "  replicsa: 3",
            "# deployments.apps \"web\" was not valid:\n# * patch: Invalid value: \"map[spec:map[replicas:<nil> replicsa:3]]\": strict \
             decoding error: unknown field \"spec.replicsa\"\n#\n",
        ),
        ("  uid: ", "  uid: x", "# no original object found for deployment.apps/web: metadata.uid was changed\n#\n"),
        (
            "  resourceVersion: \"",
            "  resourceVersion: \"1",
            "# deployments.apps \"web\" could not be patched: Operation cannot be fulfilled on deployments.apps \"web\": the object has \
             been modified; please apply your changes to the latest version and try again\n#\n",
        ),
    ] {
        let mut editing = open(&mut experiment, "kubectl edit deployment/web");
        change(&mut editing, from, to);
        let reasons = save_refused(&mut experiment, &mut editing);
        assert!(reasons.starts_with(comment), "{from:?} → {to:?}:\n{reasons}");
    }
}

#[test]
fn a_syntax_error_has_its_line_in_the_reopened_text() {
    let mut experiment = experiment();
    let mut editing = open(&mut experiment, "kubectl edit deployment/web");
    change(&mut editing, "spec:\n  progress", "spec\n  progress");
    let comment = save_refused(&mut experiment, &mut editing);
    let problem = &editing.problems[0];
    assert!(comment.contains(&format!("failed validation\": yaml: line {}:", problem.at.line)), "{comment}{problem:?}");
    let near = editing.text.lines().position(|line| line == "spec").expect("the line is still there") + 1;
    assert!((problem.at.line as usize).abs_diff(near) <= 2, "{problem:?} is not near line {near}");
}

#[test]
fn a_deleted_object_cannot_be_saved() {
    let mut experiment = experiment();
    let mut editing = open(&mut experiment, "kubectl edit deployment/web");
    change(&mut editing, "replicas: 3", "replicas: 4");
    experiment.apply(Command::Kubectl("kubectl delete deployment/web --wait=false".to_string()));
    experiment.branch_mut().seek(seconds(31));
    let comment = save_refused(&mut experiment, &mut editing);
    assert_eq!(comment, "# deployments.apps \"web\" could not be found on the server\n#\n");
    experiment.branch_mut().seek(seconds(20));
    assert!(experiment.save_edit(&mut editing), "the text cannot be saved before the deletion");
}

#[test]
fn objects_of_every_kind_can_be_edited() {
    let mut experiment = experiment();
    for line in
        ["create ns other", "create quota q --hard=pods=9", "autoscale deployment/web --max=5", "create deploy b --image=b -n other"]
    {
        experiment.apply(Command::Kubectl(format!("kubectl {line}")));
    }
    experiment.apply(Command::Kubectl("kubectl get pods -o name".to_string()));
    let pod = last_command(&experiment).out[0].text.clone();
    for subject in ["rs -n default", "hpa/web", "quota q", "ns/other", "node node-1", "deploy b -n other", "POD"] {
        let line = format!("kubectl edit {}", subject.replace("POD", &pod));
        let mut editing = open(&mut experiment, &line);
        change(&mut editing, "metadata:\n", "metadata:\n  finalizers: [example.com/mine]\n");
        assert!(experiment.save_edit(&mut editing), "{line}\n{}", editing.text);
        assert!(printed(&experiment).ends_with(" edited\n0"), "{line}: {}", printed(&experiment));
    }
}

#[test]
fn record_and_save_config_set_their_annotations() {
    let mut experiment = experiment();
    let mut editing = open(&mut experiment, "kubectl edit deploy web --record --save-config");
    change(&mut editing, "replicas: 3", "replicas: 4");
    assert!(experiment.save_edit(&mut editing));
    experiment.apply(Command::Kubectl("kubectl get deploy web -o yaml".to_string()));
    let yaml = stdout(&experiment);
    assert!(yaml.contains("kubernetes.io/change-cause: kubectl edit deploy web --record=true --save-config=true"), "{yaml}");
    assert!(yaml.contains("\"replicas\":4"), "{yaml}");
}

#[test]
fn rejected_edits_are_reopened_with_errors_and_line_numbers() {
    let experiment = experiment();
    let text = open(&mut experiment.clone(), "kubectl edit deployment/web").text;
    for cut in (0..text.len()).step_by(7).filter(|&cut| text.is_char_boundary(cut)) {
        let (before, after) = text.split_at(cut);
        let damaged = [
            before.to_string(),
            after.to_string(),
            format!("{before}{before}"),
            format!("{before}{}", after.get(1..).unwrap_or("")),
            format!("{before}: {after}"),
            format!("{before}\n---\n{after}"),
        ];
        for text in damaged {
            let mut experiment = experiment.clone();
            let mut editing = open(&mut experiment, "kubectl edit deployment/web");
            editing.text = text;
            if !experiment.save_edit(&mut editing) {
                assert!(!editing.problems.is_empty() && editing.text.starts_with(HEADER));
                let lines = editing.text.lines().count() as u32;
                assert!(editing.problems.iter().all(|problem| problem.at.line <= lines + 1), "{:?}", editing.problems);
            }
        }
    }
}

#[test]
fn in_1_15_the_oldest_version_is_edited_and_can_roll_back() {
    let mut experiment = experiment();
    experiment.switch_release(Release::V1_15);
    let mut editing = open(&mut experiment, "kubectl edit deployment/web");
    assert!(editing.text.contains("apiVersion: extensions/v1beta1\n") && editing.text.contains("creationTimestamp: null\n"));
    change(&mut editing, "image: web:1\n", "image: web:2\n");
    assert!(experiment.save_edit(&mut editing), "{}", editing.text);
    assert_eq!(printed(&experiment), "deployment \"web\" edited\n0");

    let mut editing = open(&mut experiment, "kubectl edit deployment/web");
    change(&mut editing, "\nspec:\n", "\nspec:\n  rollbackTo: {revision: 1}\n");
    assert!(experiment.save_edit(&mut editing), "{}", editing.text);
    let text = open(&mut experiment, "kubectl edit deployment/web").text;
    assert!(text.contains("image: web:1\n") && !text.contains("rollbackTo"), "{text}");
}

//! Fields that are stored but not simulated, so that the page can point them out.
//!
//! Assumes the detailed kubelet and the scheduler. A forecast says itself what the simple model leaves out beyond these.

use crate::value::{Position, Value};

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
    weighty("readinessGates", "readiness gates", "the Pod is ready once its containers are"),
    weighty("resourceClaims", "claims for devices", ""),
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

/// The members of a volume that are simulated, or that can never keep a Pod waiting.
const KNOWN_IN_VOLUME: [&str; 7] = ["name", "configMap", "downwardAPI", "emptyDir", "persistentVolumeClaim", "projected", "secret"];
const OTHER_VOLUME: Entry = weighty("", "this kind of volume", "it is mounted at once");

/// Returns the fields of an object that are not simulated, in text order.
///
/// Expects the object as written, before defaulting, so that only the user's own fields are reported.
pub fn find(object: &Value) -> Vec<NotModelled> {
    let (path, spec) = match crate::decode::type_meta(object).0 {
        "Pod" => ("spec", object.get("spec")),
        "Deployment" | "ReplicaSet" => ("spec.template.spec", object.at_path(&["spec", "template", "spec"])),
        _ => return Vec::new(),
    };
    let Some(spec) = spec else { return Vec::new() };
    let mut found = Vec::new();
    find_fields(&POD_SPEC, spec, path, &mut found);
    for list in ["initContainers", "containers"] {
        for (i, container) in spec.list(list).iter().enumerate() {
            find_fields(&CONTAINER, container, &format!("{path}.{list}[{i}]"), &mut found);
        }
    }
    for (i, volume) in spec.list("volumes").iter().enumerate() {
        let sources =
            volume.as_map().into_iter().flatten().filter(|(key, source)| !KNOWN_IN_VOLUME.contains(&key.as_str()) && is_set(source));
        found.extend(sources.map(|(key, source)| OTHER_VOLUME.at(format!("{path}.volumes[{i}].{key}"), source)));
    }
    found.sort_by_key(|field| field.position);
    found
}

fn find_fields(table: &[Entry], value: &Value, path: &str, found: &mut Vec<NotModelled>) {
    for entry in table {
        let is_default = |member: &Value| entry.field == "schedulerName" && member.as_str() == Some("default-scheduler");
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
    let empty_list = matches!(&member.data, crate::value::Data::List(items) if items.is_empty());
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
            "  readinessGates: [{conditionType: a}]",
            "  initContainers: [{command: [a], args: []}]",
            "  containers: [{readinessProbe: {exec: {}}, resources: {limits: {cpu: 1}}}]",
            "  volumes: [{name: a, secret: {secretName: a}}, {name: b, nfs: {path: /}}]",
        ];
        let document = parse_documents(&text.join("\n")).pop().expect("one document").expect("valid YAML");
        let found = find(&document.value);
        let paths: Vec<(&str, bool)> = found.iter().map(|field| (field.field_path.as_str(), field.matters)).collect();
        assert_eq!(paths, [("spec.readinessGates", true), ("spec.initContainers[0].command", false), ("spec.volumes[1].nfs", true)]);
        assert_eq!(found[0].position, Position { line: 5, column: 3 });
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

//! Short descriptions and possible values of flags, for `--help` and completion.

/// Descriptions by flag name, sorted. A flag means nearly the same for all commands.
const NOTES: &[(&str, &str)] = &[
    ("all", "all objects of the type, in the namespace"),
    ("all-containers", "of all containers, beginning with init containers"),
    ("all-namespaces", "in all namespaces"),
    ("all-pods", "of all Pods of the Deployment, not just one"),
    ("allow-missing-template-keys", "what a template does not find prints nothing"),
    ("api-group", "of this API group only"),
    ("api-version", "of this version, such as apps/v1"),
    ("attach", "connect to the container; not simulated"),
    ("cached", "from kubectl's cache where there is one"),
    ("cascade", "what becomes of the objects that it owns"),
    ("chunk-size", "how many objects a request asks for; changes nothing here"),
    ("client", "of kubectl alone, without the server"),
    ("cluster", "the name of the cluster; there is only one"),
    ("cluster-ip", "the Service's address; None for a headless Service"),
    ("clusterip", "the Service's address; None for a headless Service"),
    ("command", "the words after -- replace the image's command, not its arguments"),
    ("container", "of this container"),
    ("containers", "of these containers only; * stands for any letters"),
    ("cpu", "target for CPU: 80% of requests, or a quantity"),
    ("cpu-percent", "target for CPU in percent of requests; --cpu is newer"),
    ("current", "change the context that is in use"),
    ("current-replicas", "only if there are that many now"),
    ("delete-emptydir-data", "go on even if Pods have emptyDir volumes"),
    ("disable-eviction", "delete Pods instead of evicting them"),
    ("dry-run", "show what would be done; client or server"),
    ("env", "a variable to set"),
    ("external-ip", "a further address, which Kubernetes does not manage"),
    ("external-name", "the host that the Service stands for"),
    ("field-manager", "who is said to have made the change"),
    ("field-selector", "only objects with these fields"),
    ("filename", "the manifest; - is the one in the editor"),
    ("flatten", "with the contents of files that it names"),
    ("follow", "go on until the container exits"),
    ("for", "what to wait for, or the object that Events are about"),
    ("force", "at once, without waiting for the node"),
    ("from-env-file", "variables from a local file; not simulated"),
    ("from-file", "the contents of a local file; not simulated"),
    ("from-literal", "a key and its value; may be given again"),
    ("grace-period", "seconds that a Pod has to end; -1 is its own wish"),
    ("hard", "limits, such as pods=5"),
    ("help", "what the command does, and its flags"),
    ("ignore-daemonsets", "go on even if a DaemonSet has Pods there"),
    ("ignore-not-found", "it is no error if the object is not there"),
    ("image", "the container's image; may be given again"),
    ("image-pull-policy", "when the image is pulled"),
    ("label-columns", "a column for each of these labels"),
    ("labels", "the Pod's labels, such as app=web,tier=front"),
    ("limits", "what containers may use at most"),
    ("list", "show what there is, and change nothing"),
    ("load-balancer-ip", "the address to ask the load balancer for"),
    ("local", "without the server; not modelled"),
    ("max", "most Pods that the autoscaler may ask for"),
    ("max-depth", "how many levels of fields --recursive shows"),
    ("max-log-requests", "how many logs -f may follow at once"),
    ("max-unavailable", "most Pods that may be missing: a number or a percentage"),
    ("memory", "target for memory: a percentage of requests, or a quantity"),
    ("merge", "all configuration files together"),
    ("min", "fewest Pods that the autoscaler may ask for"),
    ("min-available", "fewest Pods that must stay: a number or a percentage"),
    ("minify", "only what the current context uses"),
    ("name", "the name of the new object"),
    ("namespace", "in this namespace"),
    ("namespaced", "only what lies in namespaces, or only what does not"),
    ("no-headers", "without the line of column names"),
    ("node-port", "the port on every node, from 30000 to 32767"),
    ("now", "delete with a second of grace"),
    ("output", "how to print it"),
    ("output-patch", "print the patch that is sent"),
    ("output-watch-events", "say of each row what happened"),
    ("overwrite", "replace a value that is there"),
    ("patch", "the patch, as JSON or YAML"),
    ("pod-selector", "only Pods with these labels"),
    ("port", "the port that the container opens"),
    ("prefix", "with the Pod and container in front of each line"),
    ("previous", "of the run before the last restart"),
    ("protocol", "TCP, UDP or SCTP"),
    ("raw", "with certificates and keys"),
    ("record", "write the command into the annotation change-cause; deprecated"),
    ("recursive", "with all that lies below"),
    ("replicas", "how many Pods there shall be"),
    ("request-timeout", "how long to wait for the server"),
    ("requests", "what containers are promised"),
    ("resource-version", "only if the object has this version now"),
    ("restart", "when containers that exit are started again"),
    ("revision", "of this revision"),
    ("rm", "delete the Pod after --attach; not simulated"),
    ("save-config", "keep the manifest in an annotation, for apply"),
    ("selector", "only objects with these labels"),
    ("server-print", "false: columns of kubectl's own"),
    ("session-affinity", "ClientIP keeps a client with one Pod; not simulated"),
    ("show-events", "with the Events about it"),
    ("show-kind", "with the type in front of each name"),
    ("show-labels", "with a column of all labels"),
    ("show-managed-fields", "with managedFields; there are none here"),
    ("since", "only lines that are at most this old"),
    ("sort-by", "in order of this field"),
    ("stdin", "type into the container; not simulated"),
    ("subresource", "a part of the object with an address of its own"),
    ("sum", "with a line of totals"),
    ("tail", "only this many lines from the end; -1 is all"),
    ("target-port", "the number or name of the containers' port"),
    ("tcp", "a port of the Service and one of the containers, such as 80:8080"),
    ("template", "the template of -o go-template or jsonpath"),
    ("timeout", "how long to wait at most"),
    ("timestamps", "with the time in front of each line"),
    ("to-revision", "back to this revision; 0 is the one before"),
    ("tty", "give the container a terminal; not simulated"),
    ("type", "the kind of patch, or of Secret"),
    ("types", "Events of these types only"),
    ("user", "the name of the user; there is only one"),
    ("v", "how much kubectl says of what it does; changes nothing here"),
    ("validate", "how unknown fields are taken"),
    ("verbs", "only what knows these verbs"),
    ("wait", "wait until it is gone"),
    ("warnings-as-errors", "fail if the server warns"),
    ("watch", "go on, and show each change"),
    ("watch-only", "show changes alone"),
];

/// Returns the description of a flag, or an empty text. `path` is the command without `kubectl`.
pub(crate) fn note(path: &str, name: &str) -> &'static str {
    match (path, name) {
        ("expose", "labels") => "the Service's labels, such as app=web,tier=front",
        ("expose", "port") => "the port of the Service",
        ("expose", "type") => "ClusterIP, NodePort, LoadBalancer or ExternalName",
        ("expose" | "create poddisruptionbudget", "selector") => "the labels of its Pods",
        ("top pod", "containers") => "a row for each container",
        _ => NOTES.binary_search_by_key(&name, |(known, _)| known).map_or("", |at| NOTES[at].1),
    }
}

/// Returns all possible values of a flag, or its most common ones. `path` is the command without `kubectl`.
pub(crate) fn values(path: &str, name: &str) -> &'static [&'static str] {
    match (path, name) {
        ("get", "output") => &["wide", "yaml", "json", "name", "jsonpath=", "custom-columns=", "jsonpath-as-json=", "go-template="],
        ("describe", "output") => &[],
        ("delete" | "config get-contexts", "output") => &["name"],
        ("version", "output") => &["json", "yaml"],
        ("api-resources", "output") => &["wide", "name"],
        ("explain", "output") => &["plaintext", "plaintext-openapiv2"],
        (_, "output") => &["yaml", "json", "name", "jsonpath="],
        (_, "cascade") => &["background", "foreground", "orphan"],
        (_, "dry-run") => &["none", "client", "server"],
        (_, "restart") => &["Always", "OnFailure", "Never"],
        (_, "image-pull-policy") => &["IfNotPresent", "Always", "Never"],
        ("create secret generic", "type") => &["Opaque"],
        ("expose", "type") => &["ClusterIP", "NodePort", "LoadBalancer"],
        (_, "protocol") => &["TCP", "UDP", "SCTP"],
        (_, "session-affinity") => &["None", "ClientIP"],
        ("top pod" | "top node", "sort-by") => &["cpu", "memory"],
        (_, "type") => &["strategic", "merge", "json"],
        (_, "types") => &["Normal", "Warning"],
        (_, "subresource") => &["scale", "status"],
        (_, "validate") => &["strict", "warn", "ignore"],
        (_, "filename") => &["-"],
        ("api-resources", "sort-by") => &["name", "kind"],
        (_, "sort-by") => &[".metadata.name", ".metadata.creationTimestamp", ".lastTimestamp", ".spec.nodeName", ".spec.replicas"],
        ("set resources", "limits" | "requests") => &["cpu=", "memory="],
        _ => &[],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::COMMANDS;
    use crate::flags::GLOBAL;

    #[test]
    fn every_flag_has_a_note_and_every_note_a_flag() {
        let names: Vec<&str> =
            COMMANDS.iter().flat_map(|command| command.flags.iter().copied().flatten()).chain(GLOBAL).map(|flag| flag.name).collect();
        assert!(NOTES.is_sorted_by_key(|(name, _)| name), "the binary search needs sorted names");
        for name in &names {
            assert!(!note("", name).is_empty(), "--{name} has no note");
        }
        for (name, _) in NOTES {
            assert!(names.contains(name), "there is no flag --{name}");
        }
    }
}

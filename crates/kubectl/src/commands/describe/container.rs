//! Describes the containers of Pods and Pod templates.

use super::layout::{each, fill, join, lines, sorted_by, variant};
use crate::fields::{NULL, at, flag, items, members, number, plain, text};
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::Value;

const CONTAINER: &str = "
{$indent}{name}:
{$image}
    Port{$s}:\t{$ports|<none>}
    Host Port{$s}:\t{$host_ports|<none>}
[    SeccompProfile:\t{securityContext.seccompProfile.type}]
[      LocalhostProfile:\t{securityContext.seccompProfile.localhostProfile}]
[    Command:\n{$command}]
[    Args:\n{$args}]
[{$status}]
[{$resources}]
[    Liveness:\t{$liveness}]
[    Readiness:\t{$readiness}]
[    Startup:\t{$startup}]
[    Environment Variables from:\n{$sources}]
    Environment:{$variables:below|\t<none>}
    Mounts:{$mounts:below|\t<none>}
[    Devices:{$devices}]";

const IMAGE: &str = "    Image:\t{$image}";
const IMAGE_WITH_IDS: &str = "    Container ID:\t{containerID}\n    Image:\t{$image}\n    Image ID:\t{imageID}";

const STATUS: &str = "
    State:\t{$state|Waiting}
[    Last State:\t{$last_state}]
    Ready:\t{$ready}
    Restart Count:\t{restartCount|0}";

const TERMINATED: &str = "Terminated
[      Reason:\t{reason}]
[      Message:\t{message}]
      Exit Code:\t{exitCode|0}
[      Signal:\t{$signal}]
      Started:\t{startedAt:time}
      Finished:\t{finishedAt:time}";

const STATES: [(&str, &str); 3] = [
    ("terminated", TERMINATED),
    ("running", "Running\n      Started:\t{startedAt:time}"),
    ("waiting", "Waiting\n[      Reason:\t{reason}]"),
];

const PROBE: &str = "{$action|unknown} delay={initialDelaySeconds|0}s timeout={timeoutSeconds|0}s period={periodSeconds|0}s \
                     {$success}={successThreshold|0} {$failure}={failureThreshold|0}";

const PROBE_ACTIONS: [(&str, &str); 4] = [
    ("exec", "exec {$command}"),
    ("httpGet", "http-get {$scheme}://{host}:{port}{$slash}{path}"),
    ("tcpSocket", "tcp-socket {host}:{port}"),
    ("grpc", "grpc <pod>:{port} {service}"),
];

const SOURCES: [(&str, &str); 2] = [
    ("configMapRef", "      {name}\tConfigMap[ with prefix '{$prefix}']\tOptional: {optional|false}"),
    ("secretRef", "      {name}\tSecret[ with prefix '{$prefix}']\tOptional: {optional|false}"),
];

const REFERENCES: [(&str, &str); 4] = [
    ("fieldRef", "{$field} ({apiVersion}:{fieldPath})"),
    ("resourceFieldRef", "{$amount|0} ({resource})"),
    ("secretKeyRef", "<set to the key '{key}' in secret '{name}'>\tOptional: {optional|false}"),
    ("configMapKeyRef", "<set to the key '{key}' of config map '{name}'>\tOptional: {optional|false}"),
];

/// Describes a container of a Pod, or of a template if there is no Pod.
pub(super) fn container(release: Release, container: &Value, pod: Option<&Value>, indent: &str) -> String {
    let pod = pod.unwrap_or(&NULL);
    let mut statuses = ["containerStatuses", "initContainerStatuses"].into_iter().flat_map(|key| items(pod, &["status", key]));
    let current = statuses.find(|status| status.get("name") == container.get("name"));
    let image = fill(current.map_or(IMAGE, |_| IMAGE_WITH_IDS), current.unwrap_or(&NULL), &[("image", text(container, &["image"]))]);
    let list = |key| items(container, &[key]);
    let port_name = if release.has(Fact::DescribeNamesPorts) { "[ ({name})]" } else { "" };
    let ports = |layout: &str| join(list("ports").iter().map(|port| fill(&[layout, port_name].concat(), port, &[])), ", ");
    let words = |key| lines(list(key).iter().flat_map(|word| text(word, &[]).split('\n')).map(|line| format!("      {line}")));
    let probe_at = |key| container.get(key).map(|given| probe(release, given)).unwrap_or_default();
    let source = |source| variant(&SOURCES, source, &[("prefix", text(source, &["prefix"]))]);
    let mounts = lines(sorted_by(list("volumeMounts"), "{mountPath}").map(mount));
    // kubectl repeats the `<none>` of the mounts above the devices.
    let devices = if mounts.is_empty() { "[\t<none>\n{$rows}]" } else { "[\n{$rows}]" };
    let parts: &[(&str, &str)] = &[
        ("indent", indent),
        ("image", &image),
        ("s", if list("ports").len() > 1 { "s" } else { "" }),
        ("ports", &ports("{containerPort|0}/{protocol}")),
        ("host_ports", &ports("{hostPort|0}/{protocol}")),
        ("command", &words("command")),
        ("args", &words("args")),
        ("status", &current.map(status).unwrap_or_default()),
        ("resources", &resources(container, "    ")),
        ("liveness", &probe_at("livenessProbe")),
        ("readiness", &probe_at("readinessProbe")),
        ("startup", &probe_at("startupProbe")),
        ("sources", &lines(list("envFrom").iter().filter_map(source))),
        ("variables", &lines(list("env").iter().filter_map(|entry| variable(entry, container, pod)))),
        ("mounts", &mounts),
        ("devices", &fill(devices, &NULL, &[("rows", &each("      {devicePath} from {name}", list("volumeDevices")))])),
    ];
    fill(CONTAINER, container, parts)
}

fn status(status: &Value) -> String {
    let [state, last_state] = [("state", &STATES[..]), ("lastState", &STATES[..1])].map(|(key, layouts)| {
        let signal = Some(number(status, &[key, "terminated", "signal"])).filter(|signal| *signal > 0).map(|signal| signal.to_string());
        variant(layouts, at(status, &[key]), &[("signal", &signal.unwrap_or_default())]).unwrap_or_default()
    });
    let ready = if flag(status, &["ready"]) { "True" } else { "False" };
    fill(STATUS, status, &[("state", &state), ("last_state", &last_state), ("ready", ready)])
}

/// Describes the limits and requests of a container or Pod spec.
pub(super) fn resources(owner: &Value, indent: &str) -> String {
    lines([("Limits", "limits"), ("Requests", "requests")].into_iter().filter_map(|(title, key)| {
        let rows = lines(members(owner, &["resources", key]).iter().map(|(name, amount)| format!("{indent}  {name}:\t{}", plain(amount))));
        (!rows.is_empty()).then(|| format!("{indent}{title}:\n{rows}"))
    }))
}

fn probe(release: Release, probe: &Value) -> String {
    let command = format!("[{}]", join(items(probe, &["exec", "command"]).iter().map(plain), " "));
    let scheme = text(probe, &["httpGet", "scheme"]).to_lowercase();
    let slash = if text(probe, &["httpGet", "path"]).starts_with(|c| c != '/') { "/" } else { "" };
    let action = variant(&PROBE_ACTIONS, probe, &[("command", &command), ("scheme", &scheme), ("slash", slash)]);
    let [success, failure] =
        if release.has(Fact::DescribeSpellsOutThresholds) { ["successThreshold", "failureThreshold"] } else { ["#success", "#failure"] };
    fill(PROBE, probe, &[("action", &action.unwrap_or_default()), ("success", success), ("failure", failure)])
}

fn mount(mount: &Value) -> String {
    let access = if flag(mount, &["readOnly"]) { "ro" } else { "rw" };
    fill("      {mountPath} from {name} ({$access}[,path={subPath:quoted}])", mount, &[("access", access)])
}

/// Returns `None` for a variable whose source kubectl does not show.
fn variable(variable: &Value, container: &Value, pod: &Value) -> Option<String> {
    let value = match variable.get("valueFrom") {
        None => text(variable, &["value"]).replace('\n', "\n      \t"),
        Some(from) => {
            let (list, resource) = text(from, &["resourceFieldRef", "resource"]).split_once('.').unwrap_or_default();
            let amount = match (list, resource, text(container, &["resources", list, resource])) {
                ("limits", "cpu" | "memory", "" | "0") => "node allocatable",
                (.., amount) => amount,
            };
            variant(&REFERENCES, from, &[("field", metadata_field(pod, text(from, &["fieldRef", "fieldPath"]))), ("amount", amount)])?
        }
    };
    Some(format!("      {}:\t{value}", text(variable, &["name"])))
}

/// Looks up `metadata.name` or `metadata.labels['app']`. kubectl shows no value for fields outside the metadata.
fn metadata_field<'a>(pod: &'a Value, path: &str) -> &'a str {
    let keys: Vec<&str> = path.strip_prefix("metadata.").unwrap_or_default().trim_end_matches("']").split("['").collect();
    text(at(pod, &["metadata"]), &keys)
}

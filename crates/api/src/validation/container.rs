//! Rules for containers of all three kinds, with their ports, mounts, probes and hooks. Models `validateContainers`,
//! `validateInitContainers` and `validateEphemeralContainers` of `pkg/apis/core/validation`. Leaves out stop signals,
//! which the server drops because their feature gate is off.

use super::formats::*;
use super::rules::{Report, Rule, Rule::*, Rules, Union};
use super::{env, resources, security_context};
use crate::field::{CONTAINERS, Field};
use crate::names::consists_of;
use crate::release::Fact;

/// The rules for the three lists of a Pod spec.
pub(super) const LISTS: Rules = &[
    Required("containers", &[At("[]", &[All(ANY_CONTAINER), UNIQUE_NAME, All(HOOKS_AND_PROBES), RESTARTS_OF_CONTAINER])]),
    Filled("containers[].ports[].hostPort", &[Check(|port, report| free_host_port(port, "containers", report))]),
    At("initContainers[]", INIT_CONTAINER),
    At("ephemeralContainers[]", EPHEMERAL_CONTAINER),
];

const ANY_CONTAINER: Rules = &[
    Required("name", &[DNS_LABEL]),
    Required("image", &[]),
    Required("terminationMessagePolicy", &[OneOf(&["File", "FallbackToLogsOnError"])]),
    At("ports[]", PORT),
    At("env[]", env::VARIABLE),
    At("envFrom[]", env::SOURCE),
    At("volumeMounts[]", MOUNT),
    At("volumeDevices[]", DEVICE),
    Required("imagePullPolicy", &[PULL_POLICY]),
    Set("resources", resources::REQUIREMENTS),
    At("resizePolicy[]", RESIZE_POLICY),
    Set("securityContext", security_context::OF_CONTAINER),
];

const UNIQUE_NAME: Rule = At("name", &[Repeated("spec", &[Duplicate])]);

/// Applies to the containers of Pods, but not to those of templates.
pub(super) const TRIMMED_IMAGE: Rule =
    At("image", &[If(|image| image.text() != image.text().trim(), &[Invalid("must not have leading or trailing whitespace")])]);

const INIT_CONTAINER: Rules = &[
    All(ANY_CONTAINER),
    ByRelease(
        Fact::ContainerRestartPolicyIsAccepted,
        &[First(&[POLICY_FOR_RULES, All(RESTARTS)])],
        &[Set("restartPolicy", &[OneOf(&["Always"])])],
    ),
    // Init containers without a name do not collide with each other.
    At("name", &[Repeated("spec", &[If(|name| !name.text().is_empty() || is_listed(name, "containers"), &[Duplicate])])]),
    Check(host_ports_of_init_container),
    Match("restartPolicy", &[("Always", HOOKS_AND_PROBES), ("_", RUNS_TO_COMPLETION)]),
];

const RUNS_TO_COMPLETION: Rules = &[
    Set(
        "lifecycle|livenessProbe|readinessProbe|startupProbe",
        &[Forbidden("may not be set for init containers without restartPolicy=Always")],
    ),
    At(
        "resizePolicy[].restartPolicy",
        &[If(
            |policy| policy.text() == "RestartContainer",
            &[Invalid("must not be set to 'RestartContainer' for non-sidecar initContainers")],
        )],
    ),
];

const NOT_EPHEMERAL: Rules = &[Forbidden("cannot be set for an Ephemeral Container")];

const EPHEMERAL_CONTAINER: Rules = &[
    All(ANY_CONTAINER),
    TRIMMED_IMAGE,
    UNIQUE_NAME,
    Filled("targetContainerName", &[If(|name| !is_listed(name, "containers") && !is_listed(name, "initContainers"), &[NotFound])]),
    Set("ports", NOT_EPHEMERAL),
    Set("resources", &[If(|resources| resources.count("limits|requests|claims") > 0, NOT_EPHEMERAL)]),
    Set("resizePolicy|restartPolicy|restartPolicyRules|livenessProbe|readinessProbe|startupProbe|lifecycle", NOT_EPHEMERAL),
    Filled("volumeMounts[].subPath|subPathExpr", NOT_EPHEMERAL),
];

const PORT: Rules = &[
    Filled("name", &[First(&[PORT_NAME, Repeated("ports", &[Duplicate])])]),
    Required("containerPort", &[PORT_NUMBER]),
    Filled("hostPort", &[PORT_NUMBER]),
    Required("protocol", &[OneOf(&["SCTP", "TCP", "UDP"])]),
];

const POLICY_FOR_RULES: Rule = If(
    |container| container.get("restartPolicyRules").len() > 0,
    &[Unset("restartPolicy", &[Missing("must specify restartPolicy when restart rules are used")])],
);

const RESTARTS_OF_CONTAINER: Rule = ByRelease(
    Fact::ContainerRestartPolicyIsAccepted,
    RESTARTS,
    &[Set("restartPolicy", &[Forbidden("may not be set for non-init containers")])],
);

const RESTARTS: Rules = &[
    POLICY_FOR_RULES,
    Set("restartPolicy", &[OneOf(&["Always", "Never", "OnFailure"])]),
    Set("restartPolicyRules", &[MaxItems(20), At("[]", RESTART_RULE)]),
];

const RESTART_RULE: Rules = &[
    At("action", &[OneOf(&["Restart", "RestartAllContainers"])]),
    Unset("exitCodes", &[Missing("must be specified")]),
    Set("exitCodes", &[At("operator", &[OneOf(&["In", "NotIn"])]), At("values", &[MaxItems(255)])]),
];

const RESIZE_POLICY: Rules = &[
    At("resourceName", &[Repeated("resizePolicy", &[ReportedAt("resizePolicy[]", &[Duplicate])])]),
    At("resourceName", &[ReportedAt("resizePolicy", &[Required("", &[OneOf(&["cpu", "memory"])])])]),
    At("restartPolicy", &[ReportedAt("resizePolicy", RESTART_ON_RESIZE)]),
];

const RESTART_ON_RESIZE: Rules = &[
    Required("", &[OneOf(&["NotRequired", "RestartContainer"])]),
    If(
        |policy| policy.text() != "NotRequired" && policy.up("spec").get("restartPolicy").text() == "Never",
        &[Invalid("must be 'NotRequired' when pod `restartPolicy` is 'Never'")],
    ),
];

const MOUNT: Rules = &[
    At("name", &[Required("", &[]), Check(known_volume)]),
    At("mountPath", &[Required("", &[]), Repeated("volumeMounts", &[Invalid("must be unique")])]),
    At("name", &[If(|name| has_name(name, "volumeDevices"), &[Invalid("must not already exist in volumeDevices")])]),
    At(
        "mountPath",
        &[If(|path| has_path(path, "volumeDevices", "devicePath"), &[Invalid("must not already exist as a path in volumeDevices")])],
    ),
    Filled("subPath", &[ReportedAt("volumeMounts.subPath", &[RELATIVE_PATH])]),
    Filled("subPathExpr", SUB_PATH_EXPRESSION),
    Set("mountPropagation", &[ReportedAt("volumeMounts.mountPropagation", PROPAGATION)]),
    Set("recursiveReadOnly", &[ReportedAt("volumeMounts.recursiveReadOnly", RECURSIVE_READ_ONLY)]),
];

const SUB_PATH_EXPRESSION: Rules = &[
    If(|path| !path.sibling("subPath").text().is_empty(), &[Invalid("subPathExpr and subPath are mutually exclusive")]),
    ReportedAt("volumeMounts.subPathExpr", &[RELATIVE_PATH]),
];

const PROPAGATION: Rules = &[
    OneOf(&["Bidirectional", "HostToContainer", "None"]),
    If(
        |mode| mode.text() == "Bidirectional" && !mode.up(CONTAINERS).get("securityContext.privileged").is_true(),
        &[Forbidden("Bidirectional mount propagation is available only to privileged containers")],
    ),
];

const RECURSIVE_READ_ONLY: Rules =
    &[OneOf(&["Disabled", "Enabled", "IfPossible"]), If(|mode| matches!(mode.text(), "Enabled" | "IfPossible"), READ_ONLY_MOUNT)];

const READ_ONLY_MOUNT: Rules = &[
    If(|mode| !mode.sibling("readOnly").is_true(), &[Forbidden("may only be specified when readOnly is true")]),
    If(
        |mode| mode.parent().has("mountPropagation") && mode.sibling("mountPropagation").text() != "None",
        &[Forbidden("may only be specified when mountPropagation is None or not specified")],
    ),
];

const DEVICE: Rules = &[
    Required("name", &[Repeated("volumeDevices", &[Invalid("must be unique")])]),
    At("name", &[Check(known_volume), Check(block_volume)]),
    At("devicePath", &[Required("", &[]), First(DEVICE_PATH)]),
    At("name", &[If(|name| has_name(name, "volumeMounts"), &[Invalid("must not already exist in volumeMounts")])]),
    At(
        "devicePath",
        &[If(|path| has_path(path, "volumeMounts", "mountPath"), &[Invalid("must not already exist as a path in volumeMounts")])],
    ),
];

const DEVICE_PATH: Rules = &[
    If(|path| has_backsteps(path.text()), &[Invalid("can not contain backsteps ('..')")]),
    Repeated("volumeDevices", &[Invalid("must be unique")]),
];

const HOOKS_AND_PROBES: Rules = &[
    Set("lifecycle.postStart|preStop", &[OneMemberOf(&handler(&[EXEC, HTTP_GET, TCP_SOCKET, ("sleep", &[Check(sleep)])]))]),
    Set("livenessProbe", DECISIVE_PROBE),
    Set("readinessProbe", &[All(PROBE), Set("terminationGracePeriodSeconds", &[Invalid("must not be set for readinessProbes")])]),
    Set("startupProbe", DECISIVE_PROBE),
];

/// A probe for which one success is enough.
const DECISIVE_PROBE: Rules = &[All(PROBE), At("successThreshold", &[If(|count| count.int() != 1, &[Invalid("must be 1")])])];

const PROBE: Rules = &[
    OneMemberOf(&handler(&[EXEC, HTTP_GET, TCP_SOCKET, ("grpc", &[At("port", &[PORT_NUMBER])])])),
    Set("initialDelaySeconds|timeoutSeconds|periodSeconds|successThreshold|failureThreshold", &[NOT_NEGATIVE]),
    Set("terminationGracePeriodSeconds", &[If(|seconds| seconds.int() <= 0, &[Invalid("must be greater than 0")])]),
];

const fn handler(members: &'static [(&'static str, Rules)]) -> Union {
    Union { members, none: "must specify a handler type", surplus: &[Forbidden("may not specify more than 1 handler type")] }
}

const EXEC: (&str, Rules) = ("exec", &[Required("command", &[])]);
const TCP_SOCKET: (&str, Rules) = ("tcpSocket", &[TARGET_PORT]);
const HTTP_GET: (&str, Rules) = (
    "httpGet",
    &[
        Required("path", &[]),
        TARGET_PORT,
        At("scheme", &[OneOf(&["HTTP", "HTTPS"])]),
        At("httpHeaders[].name", &[If(|name| !consists_of(name.text(), "-"), &[ReportedAt("httpHeaders", &[Invalid(NOT_A_HEADER)])])]),
    ],
);

const NOT_A_HEADER: &str = "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for \
    validation is '[-A-Za-z0-9]+')";

const TARGET_PORT: Rule = At("port", PORT_NUMBER_OR_NAME);

/// Returns whether a list of the Pod has a container of this name.
fn is_listed(name: &Field, list: &str) -> bool {
    name.up("spec").get(list).lists("name", name.text())
}

/// Init containers run one after another, so they can share ports. The server reports each as the first.
fn host_ports_of_init_container(container: &Field, report: &mut Report) {
    const OWN_PORTS: Rule = Filled("ports[].hostPort", &[Check(|port, report| free_host_port(port, "ports", report))]);
    report.check(&container.reported_at(&container.parent().item(0)), &[OWN_PORTS]);
}

fn free_host_port(port: &Field, scope: &str, report: &mut Report) {
    let address = format!("{}/{}/{}", port.sibling("protocol").text(), port.sibling("hostIP").text(), port.int());
    if report.repeats(port, scope, &address) {
        report.duplicate_text(port, &address);
    }
}

/// A volume with an error counts as unknown.
fn known_volume(name: &Field, report: &mut Report) {
    if !report.volumes.contains_key(name.text()) {
        report.check(name, &[NotFound]);
    }
}

fn block_volume(name: &Field, report: &mut Report) {
    if report.volumes.get(name.text()) == Some(&false) {
        report.invalid(name, "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode");
    }
}

/// Returns whether the container's mounts or devices include a volume.
fn has_name(name: &Field, list: &str) -> bool {
    name.up(CONTAINERS).get(list).lists("name", name.text())
}

/// Returns whether the container's mounts or devices include a path. Only the last use of each volume counts.
fn has_path(path: &Field, list: &str, key: &str) -> bool {
    let list = path.up(CONTAINERS).get(list);
    if !list.lists(key, path.text()) {
        return false;
    }
    let (names, paths) = (list.column("name"), list.column(key));
    (0..paths.len()).any(|i| paths[i] == path.text() && !names[i + 1..].contains(&names[i]))
}

fn sleep(action: &Field, report: &mut Report) {
    let (seconds, grace) = (action.get("seconds"), action.up("spec").get("terminationGracePeriodSeconds"));
    let (least, bound) = if action.release().has(Fact::ZeroSleep) { (0, "non-negative") } else { (1, "greater than 0") };
    if grace.is_set() && !(least..=grace.int()).contains(&seconds.int()) {
        let mut detail = format!("must be {bound} and less than terminationGracePeriodSeconds ({})", grace.int());
        if action.release().has(Fact::ZeroSleepNamesItsGate) {
            detail.push_str(". Enable AllowPodLifecycleSleepActionZeroValue feature gate for zero sleep.");
        }
        report.invalid(&seconds.reported_at(action), &detail);
    }
}

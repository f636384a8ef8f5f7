//! Rules for the security contexts of Pods and containers. Models `validatePodSpecSecurityContext` and
//! `ValidateSecurityContext` of `pkg/apis/core/validation`. Privileged containers are allowed, as in a cluster set up
//! by kubeadm.

use super::formats::RELATIVE_PATH;
use super::rules::{Report, Rule, Rule::*, Rules, as_json};
use super::windows;
use crate::field::Field;
use crate::names::is_lower_case_word;
use crate::release::Fact;

pub(super) const OF_CONTAINER: Rules = &[
    Set("runAsUser|runAsGroup", USER_OR_GROUP),
    Set("procMount", PROC_MOUNT),
    Set("seccompProfile", SECCOMP),
    If(|context| context.get("allowPrivilegeEscalation").is_false(), NO_ESCALATION),
    Set("windowsOptions", windows::OPTIONS),
    Set("appArmorProfile", APP_ARMOR),
];

pub(super) const OF_POD: Rules = &[
    Set("fsGroup|runAsUser|runAsGroup", USER_OR_GROUP),
    At("supplementalGroups[]", USER_OR_GROUP),
    // In the server's internal types, these two fields of the spec belong to the security context.
    If(
        |context| context.sibling("hostPID").is_true() && context.sibling("shareProcessNamespace").is_true(),
        &[At(
            "shareProcessNamespace",
            &[ByRelease(Fact::SharedProcessesPathIsExact, &[ReportedAt("spec.shareProcessNamespace", SHARES_TWICE)], SHARES_TWICE)],
        )],
    ),
    Required("sysctls[].name", SYSCTL),
    Set("fsGroupChangePolicy", &[OneOf(&["Always", "OnRootMismatch"])]),
    Set("seccompProfile", SECCOMP),
    Set("windowsOptions", windows::OPTIONS),
    Set("appArmorProfile", APP_ARMOR),
    Set("supplementalGroupsPolicy", &[OneOf(&["Merge", "Strict"])]),
    Set("seLinuxChangePolicy", &[Check(se_linux_change_policy)]),
];

const SHARES_TWICE: Rules = &[Showing(|_| true.into(), &[Invalid("ShareProcessNamespace and HostPID cannot both be enabled")])];

const USER_OR_GROUP: Rules = &[Between(0, i32::MAX)];

const PROC_MOUNT: Rules = &[
    OneOf(&["Default", "Unmasked"]),
    If(
        |mount| mount.text() == "Unmasked" && !mount.up("spec").get("hostUsers").is_false(),
        &[Invalid("`hostUsers` must be false to use `Unmasked`")],
    ),
];

const NO_ESCALATION: Rules = &[
    If(
        |context| context.get("privileged").is_true(),
        &[Invalid("cannot set `allowPrivilegeEscalation` to false and `privileged` to true")],
    ),
    Check(|context, report| {
        for _ in context.get("capabilities.add").texts().into_iter().filter(|name| *name == "CAP_SYS_ADMIN") {
            report.invalid(context, "cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN");
        }
    }),
];

const PROFILE_TYPE: Rule = Filled("type", &[OneOf(&["Localhost", "RuntimeDefault", "Unconfined"])]);

const SECCOMP: Rules = &[
    Empty("type", &[Missing("type is required when seccompProfile is set")]),
    PROFILE_TYPE,
    Match("type", &[("Localhost", &[At("localhostProfile", SECCOMP_FILE)]), ("_", &[Set("localhostProfile", NO_SECCOMP_FILE)])]),
];

const SECCOMP_FILE: Rules = &[Unset("", &[Missing("must be set when seccomp type is Localhost")]), RELATIVE_PATH];
const NO_SECCOMP_FILE: Rules = &[Showing(|file| file.parent().rejected(), &[Invalid("can only be set when seccomp type is Localhost")])];

const APP_ARMOR: Rules = &[
    Empty("type", &[Missing("type is required when appArmorProfile is set")]),
    PROFILE_TYPE,
    Match("type", &[("Localhost", &[At("localhostProfile", APP_ARMOR_NAME)])]),
    Match("type", &[("RuntimeDefault|Unconfined", &[Set("localhostProfile", NO_APP_ARMOR_NAME)])]),
];

const APP_ARMOR_NAME: Rules = &[
    Empty("", &[Missing("must be set when AppArmor type is Localhost")]),
    If(|name| name.text() != name.text().trim(), &[Invalid("must not be padded with whitespace")]),
    MaxBytes(4095),
];
const NO_APP_ARMOR_NAME: Rules = &[Showing(as_json, &[Invalid("can only be set when AppArmor type is Localhost")])];

const SYSCTL: Rules = &[
    First(&[If(|name| !is_sysctl_name(name.text()), &[Invalid(NOT_A_SYSCTL)]), Repeated("sysctls", &[Duplicate])]),
    If(|name| changes_host(name, "hostNetwork", &["net."]), &[Invalid("may not be specified when 'hostNetwork' is true")]),
    If(|name| changes_host(name, "hostIPC", IPC_PARAMETERS), &[Invalid("may not be specified when 'hostIPC' is true")]),
];

const NOT_A_SYSCTL: &str =
    r"must have at most 253 characters and match regex ^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$";

const IPC_PARAMETERS: &[&str] = &[
    "kernel.sem",
    "kernel.shm",
    "kernel.shmall",
    "kernel.shmmax",
    "kernel.shmmni",
    "kernel.shm_rmid_forced",
    "kernel.msg",
    "kernel.msgmax",
    "kernel.msgmnb",
    "kernel.msgmni",
    "fs.mqueue.",
];

/// Before 1.37, `MountOption` is only allowed if the stored object already has a policy.
fn se_linux_change_policy(policy: &Field, report: &mut Report) {
    let had_policy = report.old.is_some_and(|old| !policy.within(old).is_null());
    let may_mount = had_policy || policy.release().has(Fact::MountOptionIsAccepted);
    report.check(policy, &[OneOf(if may_mount { &["MountOption", "Recursive"] } else { &["Recursive"] })]);
}

fn is_sysctl_name(name: &str) -> bool {
    name.len() <= 253 && name.split(['.', '/']).all(|part| is_lower_case_word(part, "-_"))
}

/// Returns whether a kernel parameter is in a namespace that the Pod shares with the host. Those of `parameters` that
/// end with a dot are prefixes. A name may use slashes instead of dots, and ends at a `*`.
fn changes_host(name: &Field, shares: &str, parameters: &[&str]) -> bool {
    let written = name.text().split('*').next().unwrap_or_default();
    let separator = written.matches(['.', '/']).next().unwrap_or(".");
    let matches = |known: String| written == known || known.ends_with(separator) && written.starts_with(&known);
    name.up("spec").get(shares).is_true() && parameters.iter().map(|known| known.replace('.', separator)).any(matches)
}

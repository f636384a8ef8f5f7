//! Rules for Windows options, and for fields that an operating system does not support. Models
//! `validateWindowsSecurityContextOptions`, `validateWindowsHostProcessPod`, `validateOS`, `validateLinux` and
//! `validateWindows` of `pkg/apis/core/validation`.

use super::formats::SUBDOMAIN;
use super::rules::{Report, Rule, Rule::*, Rules, as_json};
use crate::field::{CONTAINERS, Field};
use crate::names::{is_word, problems};

pub(super) const OPTIONS: Rules = &[
    Set("gmsaCredentialSpecName", &[Showing(as_json, &[SUBDOMAIN])]),
    Set("gmsaCredentialSpec", &[Showing(as_json, CREDENTIAL_SPEC)]),
    Set("runAsUserName", &[Showing(as_json, &[First(USER_NAME)])]),
];

const CREDENTIAL_SPEC: Rules = &[
    Empty("", &[Invalid("gmsaCredentialSpec cannot be an empty string")]),
    If(|spec| spec.text().len() > 64 * 1024, &[Invalid("gmsaCredentialSpec size must be under 64 KiB")]),
];

const USER_NAME: Rules = &[
    Empty("", &[Invalid("runAsUserName cannot be an empty string")]),
    If(|name| name.text().bytes().any(|c| c.is_ascii_control()), &[Invalid("runAsUserName cannot contain control characters")]),
    If(|name| name.text().matches('\\').count() > 1, &[Invalid("runAsUserName cannot contain more than one backslash")]),
    Format(domain_and_user),
];

const HOST_PROCESS: &str = "securityContext.windowsOptions.hostProcess";

/// For a Pod spec.
pub(super) const HOST_PROCESSES: Rules = &[
    At(CONTAINERS, &[Set(HOST_PROCESS, &[Check(same_as_pod)])]),
    If(|spec| spec.select(CONTAINERS).iter().any(is_host_process), WITH_HOST_PROCESS),
];

const WITH_HOST_PROCESS: Rules = &[
    If(
        |spec| !spec.select(CONTAINERS).iter().all(is_host_process),
        &[InvalidAs("", "If pod contains any hostProcess containers then all containers must be HostProcess containers")],
    ),
    Empty("hostNetwork", &[Invalid("hostNetwork must be true if pod contains any hostProcess containers")]),
];

/// For a Pod spec that has `os`.
pub(super) const OPERATING_SYSTEM: Rules = &[
    Required("os.name", &[ReportedAt("os", &[OneOf(&["linux", "windows"])])]),
    Match("os.name", &[("linux", &[NOT_ON_LINUX, At(CONTAINERS, &[NOT_ON_LINUX])]), ("windows", WINDOWS)]),
];

const NOT_ON_LINUX: Rule = Set("securityContext.windowsOptions", &[Forbidden("windows options cannot be set for a linux pod")]);
const NOT_ON_WINDOWS: Rules = &[Forbidden("cannot be set for a windows pod")];

const WINDOWS: Rules = &[
    Set("securityContext.appArmorProfile|seLinuxOptions", NOT_ON_WINDOWS),
    Set("hostUsers", NOT_ON_WINDOWS),
    Filled("hostPID|hostIPC", NOT_ON_WINDOWS),
    Set("securityContext.seccompProfile|fsGroup|fsGroupChangePolicy", NOT_ON_WINDOWS),
    Filled("securityContext.sysctls", NOT_ON_WINDOWS),
    Set("shareProcessNamespace", NOT_ON_WINDOWS),
    Set("securityContext.runAsUser|runAsGroup|supplementalGroups|supplementalGroupsPolicy|seLinuxChangePolicy", NOT_ON_WINDOWS),
    At(
        CONTAINERS,
        &[
            Set("securityContext.appArmorProfile|seLinuxOptions|seccompProfile|capabilities|readOnlyRootFilesystem", NOT_ON_WINDOWS),
            Set("securityContext.privileged|allowPrivilegeEscalation|procMount|runAsUser|runAsGroup", NOT_ON_WINDOWS),
        ],
    ),
];

/// Checks a name such as `domain\user`. A name without a domain has the same errors as one with a valid domain.
fn domain_and_user(name: &str) -> Vec<String> {
    let (domain, user) = name.split_once('\\').unwrap_or(("valid", name));
    let is_net_bios = (1..=15).contains(&domain.chars().count()) && !domain.starts_with('.') && !has_any(domain, r#"/:*?"<>|"#);
    let is_dns = domain.split('.').all(|label| label.len() <= 63 && is_word(label, "-"));
    problems(&[
        (domain.len() >= 256, "runAsUserName's Domain length must be under 256 characters"),
        (!is_net_bios && !is_dns, "runAsUserName's Domain doesn't match the NetBios nor the DNS format"),
        (user.is_empty(), "runAsUserName's User cannot be empty"),
        (user.len() > 104, "runAsUserName's User length must not be longer than 104 characters"),
        (!user.is_empty() && user.bytes().all(|c| c == b'.' || c == b' '), "runAsUserName's User cannot contain only periods or spaces"),
        (has_any(user, r#""/:;|=,+*?<>@[]"#), r#"runAsUserName's User cannot contain the following characters: "/\:;|=,+*?<>@[]"#),
    ])
}

fn has_any(text: &str, characters: &str) -> bool {
    text.chars().any(|c| characters.contains(c))
}

fn same_as_pod(own: &Field, report: &mut Report) {
    let of_pod = own.up("spec").get(HOST_PROCESS);
    if of_pod.is_set() && of_pod.is_true() != own.is_true() {
        report.invalid(own, &format!("pod hostProcess value must be identical if both are specified, was {}", of_pod.is_true()));
    }
}

fn is_host_process(container: &Field) -> bool {
    let flag = |owner: &Field| owner.value().at_path(&["securityContext", "windowsOptions", "hostProcess"])?.as_bool();
    flag(container).or(flag(container.up("spec"))) == Some(true)
}

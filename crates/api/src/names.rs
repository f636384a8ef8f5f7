//! Generated names, and the rules for valid names.
//!
//! Models `names.SimpleNameGenerator` (k8s.io/apiserver), `rand.SafeEncodeString`, the deployment controller's
//! `generateReplicaSetName`, and the name formats of k8s.io/apimachinery (`pkg/util/validation`,
//! `pkg/api/validate/content`).
//!
//! Each `is_...` function returns upstream's error messages, or an empty list if the name is valid. Lengths are in
//! bytes, as in Go. The caller generates the random part of a name.

use crate::release::{Fact, Release};

/// The characters of generated names and hashes. There are no vowels, so that they form no words, and no characters
/// that look alike.
pub const ALPHANUMS: &[u8; 27] = b"bcdfghjklmnpqrstvwxz2456789";

/// Number of random characters at the end of a generated name.
pub const RANDOM_SUFFIX_LENGTH: usize = 5;

/// Maximum length of a generated name without its random suffix.
const MAX_GENERATED_BASE_LENGTH: usize = 63 - RANDOM_SUFFIX_LENGTH;

const NOT_A_LABEL: &str = "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end \
    with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')";
const NOT_A_SUBDOMAIN: &str = "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must \
    start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is \
    '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')";
const NOT_A_KEY: &str = "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character \
    (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')";
const NOT_A_VALUE: &str = "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start \
    and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is \
    '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')";

pub const DNS1123_LABEL_MAX_LENGTH: usize = 63;

/// Also the maximum length of most objects' names.
pub const DNS1123_SUBDOMAIN_MAX_LENGTH: usize = 253;

/// Encodes a hash with the characters of generated names: `0` becomes `4`, `1` becomes `5`. Models
/// `rand.SafeEncodeString`.
///
/// Upstream's result has one character for each byte of the input. For non-ASCII text it ends with NUL characters,
/// which are kept here.
pub fn safe_encode_string(text: &str) -> String {
    let mut encoded: String = text.chars().map(|c| char::from(ALPHANUMS[c as usize % ALPHANUMS.len()])).collect();
    encoded.extend(std::iter::repeat_n('\0', text.len() - encoded.len()));
    encoded
}

/// Truncates the prefix of a generated name so that the random suffix fits. Models `SimpleNameGenerator`.
pub fn generated_name_base(base: &str) -> &str {
    truncate(base, MAX_GENERATED_BASE_LENGTH)
}

/// Returns the name of a Deployment's new ReplicaSet, such as `web-5d8b469f7c`. Truncates the Deployment's name if
/// necessary. Models `generateReplicaSetName`.
pub fn generate_replica_set_name(deployment: &str, pod_template_spec_hash: &str) -> String {
    let longest = DNS1123_SUBDOMAIN_MAX_LENGTH.saturating_sub(1 + pod_template_spec_hash.len());
    let base = if longest > 0 { truncate(deployment, longest) } else { deployment };
    format!("{base}-{pod_template_spec_hash}")
}

/// Truncates a text to at most `length` bytes without splitting a character.
fn truncate(text: &str, length: usize) -> &str {
    let mut end = length.min(text.len());
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    &text[..end]
}

/// Models `IsDNS1123Label`.
pub fn is_dns1123_label(value: &str) -> Vec<String> {
    let is_subdomain = is_subdomain(value);
    problems(&[
        (value.len() > DNS1123_LABEL_MAX_LENGTH, "must be no more than 63 characters"),
        (is_subdomain && value.contains('.'), "must not contain dots"),
        (!is_subdomain, NOT_A_LABEL),
    ])
}

/// Models `IsDNS1123Subdomain`.
pub fn is_dns1123_subdomain(value: &str) -> Vec<String> {
    problems(&[too_long_for_subdomain(value), (!is_subdomain(value), NOT_A_SUBDOMAIN)])
}

/// Checks the key of a label or annotation. Models `content.IsLabelKey` (`IsQualifiedName`).
pub fn is_label_key(value: &str) -> Vec<String> {
    // A key without a prefix has the same errors as one with a valid prefix.
    let (prefix, name) = value.split_once('/').unwrap_or(("valid", value));
    if name.contains('/') {
        return vec![format!("a valid label key {NOT_A_KEY} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')")];
    }
    let checks = [
        (prefix.is_empty(), "prefix", "must be non-empty"),
        (prefix.len() > DNS1123_SUBDOMAIN_MAX_LENGTH, "prefix", "must be no more than 253 bytes"),
        (!prefix.is_empty() && !is_subdomain(prefix), "prefix", NOT_A_SUBDOMAIN),
        (name.is_empty(), "name", "must be non-empty"),
        (name.len() > DNS1123_LABEL_MAX_LENGTH, "name", "must be no more than 63 bytes"),
        (!is_word(name, "-_."), "name", NOT_A_KEY),
    ];
    checks.iter().filter(|(fails, ..)| *fails).map(|(_, part, message)| format!("{part} part {message}")).collect()
}

/// Models `content.IsLabelValue`.
pub fn is_label_value(value: &str) -> Vec<String> {
    let is_valid = value.is_empty() || is_word(value, "-_.");
    problems(&[(value.len() > DNS1123_LABEL_MAX_LENGTH, "must be no more than 63 bytes"), (!is_valid, NOT_A_VALUE)])
}

/// Rewords a message about a label for a release.
pub fn in_words_of(release: Release, message: String) -> String {
    const CHANGES: [(&str, &str); 3] = [
        ("no more than 63 bytes", "no more than 63 characters"),
        ("no more than 253 bytes", "no more than 253 characters"),
        ("a valid label key", "a qualified name"),
    ];
    if release.has(Fact::LabelRefusalsCountBytes) {
        return message;
    }
    CHANGES.iter().fold(message, |message, (new, old)| message.replace(new, old))
}

/// Checks a key of a ConfigMap or Secret. Models `IsConfigMapKey`.
pub fn config_key(key: &str) -> Vec<String> {
    const MALFORMED: &str = "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or \
        'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')";
    problems(&[
        too_long_for_subdomain(key),
        (!consists_of(key, "-._"), MALFORMED),
        (key == ".", "must not be '.'"),
        (key == "..", "must not be '..'"),
        (key != ".." && key.starts_with(".."), "must not start with '..'"),
    ])
}

/// Checks the name of a container's port. Models `IsValidPortName`.
pub fn is_port_name(name: &str) -> Vec<String> {
    let is_well_formed = consists_of(name, "-") && !name.bytes().any(|c| c.is_ascii_uppercase());
    problems(&[
        (name.len() > 15, "must be no more than 15 characters"),
        (!is_well_formed, "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)"),
        (!name.bytes().any(|c| c.is_ascii_lowercase()), "must contain at least one letter (a-z)"),
        (name.contains("--"), "must not contain consecutive hyphens"),
        (name.starts_with('-') || name.ends_with('-'), "must not begin or end with a hyphen"),
    ])
}

/// Checks whether a name can be a segment of a URL path. Models `content.IsPathSegmentName`.
pub fn is_path_segment_name(name: &str) -> Vec<String> {
    if name == "." || name == ".." { vec![format!("may not be '{name}'")] } else { is_path_segment_prefix(name) }
}

/// Checks whether a name can start a segment of a URL path. Models `content.IsPathSegmentPrefix`.
pub fn is_path_segment_prefix(name: &str) -> Vec<String> {
    problems(&[(name.contains('/'), "may not contain '/'"), (name.contains('%'), "may not contain '%'")])
}

/// Returns the messages whose conditions are true.
pub(crate) fn problems(checks: &[(bool, &str)]) -> Vec<String> {
    checks.iter().filter(|(fails, _)| *fails).map(|(_, message)| message.to_string()).collect()
}

pub(crate) fn too_long_for_subdomain(value: &str) -> (bool, &'static str) {
    (value.len() > DNS1123_SUBDOMAIN_MAX_LENGTH, "must be no more than 253 characters")
}

fn is_subdomain(value: &str) -> bool {
    value.split('.').all(|label| is_lower_case_word(label, "-"))
}

/// Returns whether a text is not empty and has only ASCII letters, digits and the given punctuation.
pub(crate) fn consists_of(text: &str, punctuation: &str) -> bool {
    !text.is_empty() && text.bytes().all(|c| c.is_ascii_alphanumeric() || punctuation.as_bytes().contains(&c))
}

/// Like `consists_of`, but without punctuation at the start or the end.
pub(crate) fn is_word(text: &str, punctuation: &str) -> bool {
    let is_alphanumeric = |c: char| c.is_ascii_alphanumeric();
    consists_of(text, punctuation) && text.starts_with(is_alphanumeric) && text.ends_with(is_alphanumeric)
}

pub(crate) fn is_lower_case_word(text: &str, punctuation: &str) -> bool {
    is_word(text, punctuation) && !text.bytes().any(|c| c.is_ascii_uppercase())
}

//! Checks an image name and finds its tag.
//!
//! Models `parsers.ParseImageName` and github.com/distribution/reference.

fn is_word(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// Matches `[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*`.
fn is_path_component(text: &str) -> bool {
    let alphanumeric = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    if !text.starts_with(alphanumeric) || !text.ends_with(alphanumeric) {
        return false;
    }
    let separators = text.split(alphanumeric).filter(|separator| !separator.is_empty());
    separators.into_iter().all(|separator| matches!(separator, "." | "_" | "__") || separator.chars().all(|c| c == '-'))
}

fn is_domain_and_port(text: &str) -> bool {
    let is_port = |port: &str| !port.is_empty() && port.bytes().all(|b| b.is_ascii_digit());
    if let Some(rest) = text.strip_prefix('[') {
        let Some((address, port)) = rest.split_once(']') else { return false };
        let is_address = !address.is_empty() && address.chars().all(|c| c.is_ascii_hexdigit() || c == ':');
        return is_address && (port.is_empty() || port.strip_prefix(':').is_some_and(is_port));
    }
    let (host, port) = text.split_once(':').map_or((text, None), |(host, port)| (host, Some(port)));
    port.is_none_or(is_port) && host.split('.').all(|label| crate::names::is_word(label, "-"))
}

fn is_tag(text: &str) -> bool {
    text.starts_with(is_word) && text.len() <= 128 && text.chars().all(|c| is_word(c) || c == '.' || c == '-')
}

/// Accepts the algorithms that Kubernetes supports.
fn is_digest(text: &str) -> bool {
    let algorithms = [("sha256:", 64), ("sha384:", 96), ("sha512:", 128)];
    algorithms.iter().any(|(prefix, length)| text.strip_prefix(prefix).is_some_and(|hash| is_hexadecimal(hash, *length)))
}

fn is_hexadecimal(text: &str, length: usize) -> bool {
    text.len() == length && text.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'))
}

/// Returns whether a text is a repository, with or without a registry in front.
///
/// The repository may have 255 bytes. On Docker Hub, a name without a slash counts with the implied `library/`.
fn is_name(name: &str) -> bool {
    let (implied, repository) = repository(name);
    implied.len() + repository.len() <= 255 && repository.split('/').all(is_path_component)
}

/// Returns the implied prefix, and the name without its registry.
fn repository(name: &str) -> (&str, &str) {
    let looks_like_host = |first: &str| first == "localhost" || first.contains(|c: char| matches!(c, '.' | ':' | 'A'..='Z'));
    let with_registry = name.split_once('/').filter(|(first, _)| looks_like_host(first) && is_domain_and_port(first));
    let (registry, repository) = with_registry.unwrap_or(("docker.io", name));
    let implied = if matches!(registry, "docker.io" | "index.docker.io") && !repository.contains('/') { "library/" } else { "" };
    (implied, repository)
}

/// Returns the tag of `name[:tag][@digest]`, or `latest` if it has neither tag nor digest. `None` if it has only a
/// digest or is invalid.
pub(super) fn tag(image: &str) -> Option<&str> {
    let (_, tag, digest) = split(image);
    tag.or(digest.is_none().then_some("latest")).filter(|_| image_name_error(image).is_none())
}

/// Returns why a kubelet cannot parse an image name, if it cannot.
pub fn image_name_error(image: &str) -> Option<String> {
    let (name, tag, digest) = split(image);
    // A text of 64 hexadecimal digits is the ID of an image, not a name.
    if is_name(name) && tag.is_none_or(is_tag) && digest.is_none_or(is_digest) && !is_hexadecimal(image, 64) {
        return None;
    }
    let (implied, repository) = repository(name);
    Some(match repository.contains(char::is_uppercase) {
        true => format!("invalid reference format: repository name ({implied}{repository}) must be lowercase"),
        false => "invalid reference format".to_string(),
    })
}

/// Returns name, tag and digest.
fn split(image: &str) -> (&str, Option<&str>, Option<&str>) {
    let (tagged, digest) = image.split_once('@').map_or((image, None), |(tagged, digest)| (tagged, Some(digest)));
    let (name, tag) = tagged.rsplit_once(':').filter(|(_, tag)| !tag.contains('/')).unzip();
    (name.unwrap_or(tagged), tag, digest)
}

#[cfg(test)]
mod tests {
    use super::tag;

    #[test]
    fn image_names_have_tags() {
        let digest = format!("nginx@sha256:{}", "0".repeat(64));
        for (image, expected) in [
            ("nginx", Some("latest")),
            ("nginx:1.14.2", Some("1.14.2")),
            ("registry:5000/team/web", Some("latest")),
            ("registry:5000/team/web:v1", Some("v1")),
            ("Registry/web", Some("latest")),
            ("team/Web", None),
            (" nginx", None),
            ("", None),
            ("nginx:", None),
            ("nginx@sha256:abc", None),
            ("a..b", None),
            ("a__b---c.d", Some("latest")),
            (&digest, None),
        ] {
            assert_eq!(tag(image), expected, "{image}");
        }
    }
}

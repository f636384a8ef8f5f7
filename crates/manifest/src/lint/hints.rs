//! Suggests how to fix an error. Neither kubectl nor the API server gives such hints.

use rollscope_api::decode::type_meta;
use rollscope_api::errors::{ErrorType, FieldError};
use rollscope_api::hint::{Hint, did_you_mean};
use rollscope_api::release::Release;
use rollscope_api::schema::{self, Struct};
use rollscope_api::value::Value;
use rollscope_kubectl::kinds;
use rollscope_words::key;
use std::collections::VecDeque;

/// Suggests how to fix an object that the server cannot decode.
pub(super) fn decoding(release: Release, object: &Value, error: &FieldError) -> Option<Hint> {
    match error.kind {
        ErrorType::TypeInvalid if error.field == "kind" => Some(Hint::new("write `kind: {}`", &[&kinds::canonical_kind(object)])),
        ErrorType::TypeInvalid => wrong_type(&error.detail),
        _ => {
            let (kind, api_version) = type_meta(object);
            let in_other_releases = schema::root(api_version, kind).and_then(|root| {
                let (parent, name) = error.field.rsplit_once('.')?;
                struct_at(root, parent)?.member(name)
            });
            match in_other_releases {
                Some(_) => Some(Hint::new("Kubernetes {} does not have this field", &[&release])),
                None => unknown_field(api_version, kind, &error.field),
            }
        }
    }
}

/// Suggests a field with a similar name, or the place where a field of that name belongs.
fn unknown_field(api_version: &str, kind: &str, path: &str) -> Option<Hint> {
    let root = schema::root(api_version, kind)?;
    let (parent, name) = path.rsplit_once('.').unwrap_or(("", path));
    let names = struct_at(root, parent)?.members().map(|member| member.field.json);
    did_you_mean(name, names).or_else(|| Some(Hint::new("`{}` belongs under `{}`", &[&name, &find_parent(root, name)?])))
}

/// Returns the struct at a path such as `spec.template.spec.containers[0]`. The empty path is that of the root.
pub(super) fn struct_at(root: &'static Struct, path: &str) -> Option<&'static Struct> {
    path.split('.').filter(|step| !step.is_empty()).try_fold(root, |structure, step| {
        let name = step.split_once('[').map_or(step, |(name, _)| name);
        structure.member(name)?.field.kind.element_struct()
    })
}

/// Returns the path to the struct nearest to the root that has a field of that name. Skips `status`.
fn find_parent(root: &'static Struct, name: &str) -> Option<String> {
    const MAX_DEPTH: usize = 6;
    let mut queue: VecDeque<(&'static Struct, String, usize)> = VecDeque::from([(root, String::new(), 0)]);
    let mut seen: Vec<&str> = vec![root.go];
    while let Some((structure, path, depth)) = queue.pop_front() {
        if depth > 0 && structure.member(name).is_some() {
            return Some(path);
        }
        for member in structure.members().filter(|member| member.field.json != "status" && depth < MAX_DEPTH) {
            if let Some(inner) = member.field.kind.element_struct().filter(|inner| !seen.contains(&inner.go)) {
                seen.push(inner.go);
                let below = if path.is_empty() { member.field.json.to_string() } else { format!("{path}.{}", member.field.json) };
                queue.push_back((inner, below, depth + 1));
            }
        }
    }
    None
}

/// Suggests how to write a value, given the decoder's message about its type.
pub(super) fn wrong_type(message: &str) -> Option<Hint> {
    if message.starts_with("quantities must match") {
        return Some(Hint::new("an amount is a number with a unit, such as `250m` or `64Mi`", &[]));
    }
    let (found, wanted) = message.strip_prefix("json: cannot unmarshal ")?.rsplit_once(" of type ")?;
    let found = found.split(' ').next().unwrap_or_default();
    let hint = match (found, wanted) {
        ("string", "int32" | "int64") => key("write a number, without quotes"),
        ("string", "bool") => key("`true` and `false` are written without quotes"),
        ("number", "int32" | "int64") => key("a whole number that fits belongs here"),
        ("number" | "bool", text) if schema::is_string(text) => key("put the value in quotes: here it is a text"),
        (_, list) if list.starts_with("[]") => key("a list belongs here: each item after `- `"),
        ("string" | "number" | "bool", structure) if structure.contains('.') || structure.starts_with("map[") => {
            key("a mapping belongs here: `key: value`, one on a line, further in; mind the space after the colon")
        }
        ("array", _) => key("a single value belongs here, without `- ` or brackets"),
        _ => return None,
    };
    Some(Hint::new(hint, &[]))
}

/// Suggests how to fix an error of kubectl's own checks of a document.
pub(super) fn client_error(message: &str, document: &Value) -> Option<Hint> {
    if message == "apiVersion not set" {
        return kinds::hint("", type_meta(document).0);
    }
    let (path, problem) = message.strip_prefix("ValidationError(")?.split_once("): ")?;
    if let Some(got) = problem.split_once(": got ").map(|(_, got)| got) {
        let hint = match got {
            r#""string", expected "integer""# => key("write a number, without quotes"),
            r#""string", expected "boolean""# => key("`true` and `false` are written without quotes"),
            _ if got.ends_with(r#"expected "array""#) => key("a list belongs here: each item after `- `"),
            _ => return None,
        };
        return Some(Hint::new(hint, &[]));
    }
    let field = problem.strip_prefix("unknown field \"")?.split('"').next()?;
    let (kind, parent) = path.split_once('.').unwrap_or((path, ""));
    let item = document.get("items")?.items().iter().find(|item| type_meta(item).0 == kind)?;
    let path = if parent.is_empty() { field.to_string() } else { format!("{parent}.{field}") };
    unknown_field(type_meta(item).1, kind, &path)
}

/// Suggests how to fix a syntax error, given its line and the line before it.
pub(super) fn syntax(message: &str, line: &str, line_before: &str) -> Option<Hint> {
    if message.contains("could not find expected ':'")
        && let Some((field, value)) = [line_before, line].into_iter().find_map(split_at_colon_without_space)
    {
        return Some(Hint::new("a space belongs after the colon: `{}: {}`", &[&field, &value]));
    }
    let hints = [
        ("{{", "", key("fill in the template first: `{}` is not YAML")),
        ("\t", "", key("YAML is indented with spaces, never with tabs")),
        ("", "mapping values are not allowed", key("look at the indentation; a text with a colon and a space in it needs quotes")),
        ("", "did not find expected key", key("keys of one mapping begin in the same column")),
        ("", "could not find expected ':'", key("a colon is missing here or on the line before")),
        ("", "unexpected end of stream", key("a quote or a bracket was opened and not closed")),
        ("", "expected ',' or", key("a bracket was opened and not closed")),
        ("", "cannot start any token", key("a text that begins with this character needs quotes")),
        ("", "unknown anchor", key("`*name` repeats what `&name` marked before; a text that begins with `*` needs quotes")),
        ("", "unexpected EOF", key("a brace or a bracket was opened and not closed")),
    ];
    let fits = |(in_line, in_message, _): &&(&str, &str, &str)| line.contains(in_line) && message.contains(in_message);
    let found = hints.iter().find(fits);
    // Only the first hint has a placeholder for this value.
    found.map(|(_, _, hint)| Hint::new(hint, &[&"{{ … }}"]))
}

/// Suggests how to fix an invalid image name.
pub(super) fn image(name: &str) -> Hint {
    let is_placeholder = name.contains(['{', '$', '<', '%', '[']) || name.starts_with("__") || !name.contains(char::is_lowercase);
    match () {
        () if name.contains("{{") => Hint::new("fill in the template first, for example with `helm template`", &[]),
        () if is_placeholder => Hint::new("replace the placeholder with a real image, such as `nginx:1.27`", &[]),
        () if !name.is_ascii() => Hint::new("an image name has only ASCII characters: look for curly quotes and invisible ones", &[]),
        () => Hint::new("write `NAME:TAG`, with the name in lower case", &[]),
    }
}

/// Splits a line such as `image:nginx`.
fn split_at_colon_without_space(line: &str) -> Option<(&str, &str)> {
    let (field, value) = line.trim().trim_start_matches("- ").split_once(':')?;
    let is_field = !field.is_empty() && field.chars().all(char::is_alphanumeric);
    (is_field && !value.is_empty() && !value.starts_with(' ')).then_some((field, value))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unknown_fields_are_misspelled_or_in_the_wrong_place() {
        let hint = |path: &str| unknown_field("apps/v1", "Deployment", path).map(|hint| hint.to_string()).unwrap_or_default();
        assert_eq!(hint("spec.repicas"), "did you mean `replicas`?");
        assert_eq!(hint("spec.template.spec.containers[0].imge"), "did you mean `image`?");
        assert_eq!(hint("spec.containers"), "`containers` belongs under `spec.template.spec`");
        assert_eq!(hint("spec.maxSurge"), "`maxSurge` belongs under `spec.strategy.rollingUpdate`");
        assert_eq!(hint("metdata"), "did you mean `metadata`?");
        assert_eq!(hint("spec.qqqqqqqqqq"), "");
    }

    #[test]
    fn missing_space_after_a_colon() {
        let hint =
            |line: &str, before: &str| syntax("yaml: line 3: could not find expected ':'", line, before).map(|hint| hint.to_string());
        assert_eq!(hint("  ports:", "  image:nginx").as_deref(), Some("a space belongs after the colon: `image: nginx`"));
        assert_eq!(hint("  ports:", "  image").as_deref(), Some("a colon is missing here or on the line before"));
    }

    #[test]
    fn hints_for_values_of_a_wrong_type() {
        let message = "json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32";
        assert_eq!(wrong_type(message), Some(Hint::new("write a number, without quotes", &[])));
        assert_eq!(wrong_type("parsing time"), None);
        let of_type = |found, wanted| {
            let message = format!("json: cannot unmarshal {found} into Go struct field Some.field of type {wanted}");
            wrong_type(&message).map(|hint| hint.to_string()).unwrap_or_default()
        };
        for text in ["string", "types.UID", "v1.PullPolicy", "v1.Protocol", "v1.Capability"] {
            assert_eq!(of_type("number", text), "put the value in quotes: here it is a text");
        }
        for structure in ["v1.ObjectMeta", "map[string]string"] {
            assert!(of_type("number", structure).starts_with("a mapping belongs here"));
        }
    }
}

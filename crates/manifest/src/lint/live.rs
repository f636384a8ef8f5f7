//! Turns an object that was read from a cluster back into a manifest.
//!
//! `kubectl get -o yaml` prints fields that only servers and controllers set. Defaulted fields stay: applying them does no harm.

use super::cut::{Member, without};
use super::{is_list, objects_of};
use rollscope_api::decode::type_meta;
use rollscope_api::value::{Data, Position, Value};
use rollscope_api::yaml;

/// Fields of metadata that only servers set.
pub(crate) const SERVER_FIELDS: [&str; 9] = [
    "creationTimestamp",
    "deletionGracePeriodSeconds",
    "deletionTimestamp",
    "generation",
    "managedFields",
    "ownerReferences",
    "resourceVersion",
    "selfLink",
    "uid",
];

/// Annotations that kubectl and the controllers write.
const GENERATED_ANNOTATIONS: [&str; 4] = [
    "deployment.kubernetes.io/desired-replicas",
    "deployment.kubernetes.io/max-replicas",
    "deployment.kubernetes.io/revision",
    "kubectl.kubernetes.io/last-applied-configuration",
];

/// Fields of metadata that nobody writes by hand, so that they identify a live object.
const LIVE_FIELDS: [&str; 4] = ["creationTimestamp", "managedFields", "resourceVersion", "uid"];
/// Also identifies a live object, unless it is empty: `kubectl create --dry-run` prints an empty status.
const STATUS: &str = "status";

/// Part of a path to a member.
#[derive(Clone, Debug, PartialEq)]
enum Step {
    Key(&'static str),
    Index(usize),
}

/// Returns whether a text contains an object that was read from a cluster.
pub fn is_live(text: &str) -> bool {
    // Avoid parsing most manifests.
    let may_be_live = LIVE_FIELDS.iter().any(|field| text.contains(field)) || text.contains(STATUS);
    may_be_live && documents(text).is_some_and(|documents| documents.iter().any(has_live_object))
}

/// Returns the documents of a text, or `None` if one of them cannot be parsed.
pub(super) fn documents(text: &str) -> Option<Vec<Value>> {
    yaml::parse_documents(text).into_iter().map(|document| document.ok().map(|document| document.value)).collect()
}

/// Returns the position of the first field that identifies a live object.
pub(super) fn first_live_field(object: &Value) -> Option<Position> {
    let metadata = object.get("metadata");
    let fields = LIVE_FIELDS.iter().filter_map(|key| metadata?.get(key).filter(|member| !member.is_null() && member.as_str() != Some("")));
    let status = object.get(STATUS).filter(|status| status.as_map().is_some_and(|members| !members.is_empty()));
    fields.chain(status).map(|member| member.key_at).filter(|at| at.is_known()).min()
}

/// Removes the fields that servers and controllers set from the live objects in a text.
///
/// Keeps everything else as it was written, including comments, order and quotes. If that is impossible, for example because a
/// removed field has an anchor that is used later, prints the objects as new YAML. Returns invalid YAML unchanged.
pub fn strip_live(text: &str) -> String {
    let Some(mut stripped) = documents(text) else { return text.to_string() };
    let mut members = Vec::new();
    for value in stripped.iter_mut().filter(|value| has_live_object(value)) {
        let paths = paths_to_remove(value);
        members.extend(paths.iter().filter_map(|path| member(value, path)));
        paths.iter().for_each(|path| remove(value, path));
    }
    if members.is_empty() {
        return text.to_string();
    }
    let cut = without(text, &members);
    let print_all = || stripped.iter().map(Value::to_yaml).collect::<Vec<_>>().join("---\n");
    if documents(&cut).is_some_and(|cut| cut == stripped) { cut } else { print_all() }
}

fn has_live_object(document: &Value) -> bool {
    first_live_field(document).is_some() || objects_of(document).iter().any(|object| first_live_field(object).is_some())
}

fn paths_to_remove(document: &Value) -> Vec<Vec<Step>> {
    if !is_list(document) {
        return paths_in_object(document);
    }
    let in_item = |(i, item): (usize, &Value)| {
        let in_list = |path: Vec<Step>| [vec![Step::Key("items"), Step::Index(i)], path].concat();
        paths_in_object(item).into_iter().map(in_list).collect::<Vec<_>>()
    };
    let metadata = document.get("metadata").map(|_| vec![Step::Key("metadata")]);
    metadata.into_iter().chain(objects_of(document).iter().enumerate().flat_map(in_item)).collect()
}

/// If all annotations are generated, returns the path of `annotations` itself.
fn paths_in_object(object: &Value) -> Vec<Vec<Step>> {
    let mut paths = vec![vec![Step::Key(STATUS)]];
    paths.extend(SERVER_FIELDS.map(|key| vec![Step::Key("metadata"), Step::Key(key)]));
    let annotations = object.at_path(&["metadata", "annotations"]).and_then(Value::as_map);
    let all_generated = annotations.is_some_and(|members| members.keys().all(|key| GENERATED_ANNOTATIONS.contains(&key.as_str())));
    let annotation = |key| vec![Step::Key("metadata"), Step::Key("annotations"), Step::Key(key)];
    match all_generated {
        true => paths.push(vec![Step::Key("metadata"), Step::Key("annotations")]),
        false => paths.extend(GENERATED_ANNOTATIONS.map(annotation)),
    }
    if object.at_path(&["spec", "template", "metadata", "creationTimestamp"]).is_some_and(Value::is_null) {
        paths.push(["spec", "template", "metadata", "creationTimestamp"].map(Step::Key).to_vec());
    }
    if type_meta(object).0 == "Pod" {
        paths.push(vec![Step::Key("spec"), Step::Key("nodeName")]);
    }
    paths.retain(|path| value_at(object, path).is_some());
    paths
}

fn value_at<'a>(value: &'a Value, path: &[Step]) -> Option<&'a Value> {
    path.iter().try_fold(value, |value, step| match step {
        Step::Key(key) => value.get(key),
        Step::Index(index) => value.items().get(*index),
    })
}

/// Returns the positions of a member, or `None` if it comes from an alias.
fn member(value: &Value, path: &[Step]) -> Option<Member> {
    let (_, parents) = path.split_last()?;
    let (mapping, member) = (value_at(value, parents)?.at, value_at(value, path)?);
    member.key_at.is_known().then_some(Member { mapping, key: member.key_at, value: member.at })
}

fn remove(value: &mut Value, path: &[Step]) {
    let Some((Step::Key(last), parents)) = path.split_last() else { return };
    let parent = parents.iter().try_fold(value, |value, step| match (&mut value.data, step) {
        (Data::Map(members), Step::Key(key)) => members.get_mut(key),
        (Data::List(items), Step::Index(index)) => items.get_mut(*index),
        _ => None,
    });
    if let Some(members) = parent.and_then(Value::as_map_mut) {
        members.remove(last);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LIVE: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: \"1\"
  creationTimestamp: \"2026-01-01T00:00:00Z\"
  generation: 1
  name: web # ours
  managedFields:
  - manager: kubectl
    operation: Update
  uid: 5f0c
spec:
  replicas: 3
status:
  replicas: 3
  conditions:
  - type: Available

    status: \"True\"
";

    #[test]
    fn comments_in_block_style_are_kept() {
        let expected = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web # ours\nspec:\n  replicas: 3\n";
        assert_eq!(strip_live(LIVE), expected);
        assert_eq!(strip_live(expected), expected);
        assert!(is_live(LIVE) && !is_live(expected));
        assert!(!is_live("kind: Pod\nmetadata: {uid: a, name: x}\n---\na: [\n"), "a text with a syntax error has no objects");
        assert!(is_live("kind: Pod\nstatus: {phase: Running}") && !is_live("metadata: {creationTimestamp: null}\nstatus: {}"));
    }

    #[test]
    fn lists_and_json_are_stripped() {
        let item: String = LIVE.lines().map(|line| format!("  {line}\n")).collect();
        let list = format!("apiVersion: v1\nkind: List\nitems:\n-{}metadata:\n  resourceVersion: \"\"\n", &item[1..]);
        let stripped = strip_live(&list);
        assert!(stripped.contains("name: web # ours") && !stripped.contains("uid") && !stripped.contains("status"), "{stripped}");
        let json = r#"{"kind":"Pod","metadata":{"uid":"1","name":"a"},"spec":{"nodeName":"n"},"status":{}}"#;
        assert_eq!(strip_live(json), r#"{"kind":"Pod","metadata":{"name":"a"},"spec":{}}"#);
    }
}

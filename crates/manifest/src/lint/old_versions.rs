//! Manifests from old tutorials: finds the release that serves them, and converts them to apps/v1.

use super::cut::{Member, without};
use super::live::documents;
use super::{is_list, objects_of};
use rollscope_api::first_design::{self, is_written_for_it};
use rollscope_api::hint::Hint;
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::{Data, Position, Value};
use rollscope_api::{beta, decode, defaults};

const APPS_V1: &str = "apps/v1";

/// A manifest in an API version that its release no longer serves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OldManifest {
    /// The version of its first such object.
    pub api_version: &'static str,
    /// The release in which it runs as it is.
    pub release: Release,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Conversion {
    pub text: String,
    /// The differences in behaviour, each with the name of its object.
    pub changes: Vec<(String, Hint)>,
}

/// Returns `None` unless the text is written for the first design or in a beta version, and the release cannot run it.
pub fn find_old_manifest(release: Release, text: &str) -> Option<OldManifest> {
    let documents = documents(text).filter(|_| !release.has(Fact::FirstDesign))?;
    let objects = || documents.iter().flat_map(objects_of);
    // A ReplicationController beside a later Deployment is only left out.
    let is_later = |object: &Value| object.text("kind") == "Deployment" && !is_written_for_it(object);
    if objects().any(is_written_for_it) && !objects().any(is_later) {
        return Some(OldManifest { api_version: first_design::API_VERSION, release: Release::Proposal });
    }
    let api_version = objects().find_map(beta::version_of).filter(|_| !release.has(Fact::BetaApis))?;
    Some(OldManifest { api_version, release: Release::V1_15 })
}

/// Converts Deployments and ReplicaSets to apps/v1. Returns `None` if there are none in a beta version, or the text is not YAML.
///
/// Writes out the selector, which apps/v1 requires, and removes `rollbackTo`. Fields that are left out get the new defaults. Keeps
/// comments, order and quotes, unless anchors or an unusual layout prevent that.
pub fn convert_to_apps_v1(text: &str) -> Option<Conversion> {
    let (original, mut changes) = (documents(text)?, Vec::new());
    old_objects(&original).next()?;
    let mut wanted = original.clone();
    for object in wanted.iter_mut().flat_map(objects_mut).filter(|object| beta::version_of(object).is_some()) {
        let old = std::mem::replace(object, converted(object));
        let name = old.get("metadata").map_or("", |metadata| metadata.text("name"));
        changes.extend(differences(&old, object).into_iter().map(|change| (name.to_string(), change)));
    }
    let cut = without(text, &old_objects(&original).filter_map(rollback_member).collect::<Vec<_>>());
    let mut layouts = [Layout::Block, Layout::Braces].into_iter().filter_map(|layout| edited(&cut, layout));
    let kept = layouts.find(|text| documents(text).is_some_and(|documents| documents == wanted));
    let text = kept.unwrap_or_else(|| wanted.iter().map(Value::to_yaml).collect::<Vec<_>>().join("---\n"));
    Some(Conversion { text, changes })
}

fn old_objects(documents: &[Value]) -> impl Iterator<Item = &Value> {
    documents.iter().flat_map(objects_of).filter(|object| beta::version_of(object).is_some())
}

fn objects_mut(document: &mut Value) -> &mut [Value] {
    if !is_list(document) {
        return std::slice::from_mut(document);
    }
    if let Data::List(items) = &mut document.entry("items").data { items } else { &mut [] }
}

fn converted(old: &Value) -> Value {
    let mut new = old.clone();
    new.set("apiVersion", Value::from(APPS_V1));
    if let Some(spec) = new.as_map_mut().and_then(|members| members.get_mut("spec")).and_then(Value::as_map_mut) {
        spec.remove("rollbackTo");
        default_selector(old).map(|selector| spec.insert("selector".to_string(), selector));
    }
    new
}

/// Returns the selector that an object gets because it has none.
fn default_selector(old: &Value) -> Option<Value> {
    let labels = old.at_path(&["spec", "template", "metadata", "labels"]).filter(|labels| labels.as_map().is_some())?;
    old.at_path(&["spec", "selector"]).is_none_or(Value::is_null).then(|| Value::map([("matchLabels", labels.clone())]))
}

fn rollback_member(object: &Value) -> Option<Member> {
    let spec = object.get("spec")?;
    spec.get("rollbackTo").map(|member| Member { mapping: spec.at, key: member.key_at, value: member.at })
}

#[derive(Clone, Copy)]
enum Layout {
    Block,
    Braces,
}

/// Replaces the versions in a text, and writes each missing selector before its template.
fn edited(text: &str, layout: Layout) -> Option<String> {
    let mut edits: Vec<(Position, &str, String)> = Vec::new();
    for object in old_objects(&documents(text)?) {
        edits.push((object.get("apiVersion")?.at, beta::version_of(object)?, APPS_V1.to_string()));
        if let Some(selector) = default_selector(object) {
            let at = object.at_path(&["spec", "template"])?.key_at;
            let line_break = format!("\n{}", " ".repeat(at.column.saturating_sub(1) as usize));
            let member = match layout {
                Layout::Block => Value::map([("selector", selector)]).to_yaml().replace('\n', &line_break),
                Layout::Braces => format!("\"selector\": {}, ", selector.to_json()),
            };
            edits.push((at, "", member));
        }
    }
    // From the end, so that the columns stay valid.
    edits.sort_by_key(|(at, ..)| std::cmp::Reverse(*at));
    let mut lines: Vec<String> = text.split('\n').map(str::to_string).collect();
    for (at, old, new) in edits {
        let line = lines.get_mut((at.line as usize).checked_sub(1)?)?;
        let (column, _) = line.char_indices().nth((at.column as usize).checked_sub(1)?)?;
        let start = column + line[column..].find(old)?;
        line.replace_range(start..start + old.len(), &new);
    }
    Some(lines.join("\n"))
}

/// Compares an object before and after its conversion, both with their defaults.
fn differences(old: &Value, new: &Value) -> Vec<Hint> {
    let [before, after] = [old, new].map(|object| {
        let mut object = decode::decode(object).map(|decoded| decoded.value).unwrap_or_default();
        defaults::apply(&mut object);
        object
    });
    let changed = |path: &[&str]| before.at_path(path).zip(after.at_path(path)).filter(|(old, new)| old != new);
    let plain = |value: &Value| value.as_str().map_or_else(|| value.to_json(), str::to_string);
    let mut changes = Vec::new();
    let numbers: [&[&str]; 4] = [
        &["spec", "strategy", "rollingUpdate", "maxSurge"],
        &["spec", "strategy", "rollingUpdate", "maxUnavailable"],
        &["spec", "progressDeadlineSeconds"],
        &["spec", "revisionHistoryLimit"],
    ];
    for (field, (old, new)) in numbers.into_iter().filter_map(|path| path.last().zip(changed(path))) {
        changes.push(match old.as_i64() == Some(i32::MAX.into()) {
            true => Hint::new("{} is now {}, and had no limit", &[field, &plain(new)]),
            false => Hint::new("{} is now {}, and was {}", &[field, &plain(new), &plain(old)]),
        });
    }
    if default_selector(old).is_some() {
        changes.push(Hint::new("the selector is now written out: it has the labels of the template", &[]));
    }
    if beta::may_change_selector(old) {
        changes.push(Hint::new("the selector can no longer change", &[]));
    }
    if before.at_path(&["metadata", "labels"]).is_some() && after.at_path(&["metadata", "labels"]).is_none() {
        changes.push(Hint::new("the object itself no longer gets the labels of its template", &[]));
    }
    if rollback_member(old).is_some() {
        changes.push(Hint::new("rollbackTo is gone: use kubectl rollout undo", &[]));
    }
    changes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lint::{LintOptions, lint, lint_in};

    const OLD: &str = "\
apiVersion: 'extensions/v1beta1' # as it was
kind: Deployment
metadata: {name: shop}
spec:
  rollbackTo:
    revision: 1
  # The Pods.
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers: [{name: shop, image: 'shop:1'}]
";

    fn changes(text: &str) -> Vec<String> {
        convert_to_apps_v1(text).expect("the text is old").changes.iter().map(|(_, change)| change.to_string()).collect()
    }

    #[test]
    fn an_old_manifest_runs_in_the_release_that_it_is_offered() {
        let old = find_old_manifest(Release::NEWEST, OLD).expect("the text is old");
        assert!(lint(OLD, &LintOptions::default()).is_refused());
        assert_eq!(lint_in(old.release, OLD, &LintOptions::default()).stdout, "deployment \"shop\" created\n");
        assert_eq!(find_old_manifest(old.release, OLD), None);
    }

    #[test]
    fn a_conversion_keeps_the_layout() {
        let expected = OLD
            .replace("extensions/v1beta1", "apps/v1")
            .replace("  rollbackTo:\n    revision: 1\n", "")
            .replace("  template:", "  selector:\n    matchLabels:\n      app: shop\n  template:");
        assert_eq!(convert_to_apps_v1(OLD).map(|conversion| conversion.text), Some(expected.clone()));
        assert_eq!(convert_to_apps_v1(&expected), None);
    }

    #[test]
    fn every_layout_converts_to_a_manifest_that_is_accepted() {
        let json = documents(OLD).expect("the text is YAML")[0].to_json();
        let list = format!("apiVersion: v1\nkind: List\nitems:\n- {json}\n");
        let anchored = OLD.replace("{name: shop}", "{name: shop, labels: &own {app: shop}}").replace("labels: {app: shop}", "labels: *own");
        let null_selector = OLD.replace("  template:", "  selector:\n  template:");
        for text in [
            json.clone(),
            list,
            anchored,
            null_selector,
            OLD.replace('\n', "\r\n"),
            OLD.replace("  rollbackTo:\n    revision: 1\n", "").replace("Deployment", "ReplicaSet"),
        ] {
            let converted = convert_to_apps_v1(&text).expect("the text is old").text;
            assert!(!lint(&converted, &LintOptions::default()).is_refused(), "{converted}");
            assert_eq!(converted.starts_with('{'), text == json, "{converted}");
        }
    }

    #[test]
    fn only_defaults_that_change_are_named() {
        let expected = [
            "maxSurge is now 25%, and was 1",
            "maxUnavailable is now 25%, and was 1",
            "progressDeadlineSeconds is now 600, and had no limit",
            "revisionHistoryLimit is now 10, and had no limit",
        ];
        assert_eq!(changes(OLD)[..4], expected);
        assert_eq!(changes(&OLD.replace("extensions", "apps"))[0], "revisionHistoryLimit is now 10, and was 2");
        assert_eq!(changes(&OLD.replace("spec:\n  r", "spec:\n  strategy: {type: Recreate}\n  r"))[0], expected[2]);
    }

    #[test]
    fn applying_other_labels_keeps_a_defaulted_selector() {
        let old = OLD.replace("  rollbackTo:\n    revision: 1\n", "");
        let options = LintOptions { update_from: Some(&old), ..LintOptions::default() };
        let report = lint_in(Release::V1_15, &old.replace("app: shop", "app: store"), &options);
        assert_eq!((report.exit, report.errors.len()), (1, 1), "{}", report.kubectl);
    }
}

//! Compares the template of a Deployment with that of the revision before it.

use crate::Case;
use crate::text::{excerpt, plain};
use crate::verdict::revision_of;
use rollscope_api::pod::PodTemplateSpec;
use rollscope_api::value::{Data, Value};
use rollscope_api::yaml::parse_first;
use rollscope_cluster::controllers::deployment::replica_sets::POD_TEMPLATE_HASH;
use rollscope_cluster::snapshot::{ASSUMED, is_stand_in};
use rollscope_playground::dump::UNKNOWN_FIELDS;
use std::collections::BTreeSet;

/// A variable with one of these in its name has a value that does not belong in the log of a pipeline.
const CONFIDENTIAL: [&str; 6] = ["PASS", "PWD", "SECRET", "TOKEN", "KEY", "CREDENTIAL"];

#[derive(Clone, Debug, PartialEq)]
pub struct Changes {
    /// `From revision 1 to 2`
    pub title: String,
    pub fields: Vec<FieldChange>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct FieldChange {
    /// From the template's spec or metadata on, with the names of items: `containers[web].image`, `annotations.team`.
    pub path: String,
    /// `None` where a field is absent.
    pub old: Option<String>,
    pub new: Option<String>,
}

impl Case<'_> {
    /// The earlier revision is the latest one that still serves, or else the latest of all.
    pub(crate) fn changes(self) -> Option<Changes> {
        let replica_sets = &self.workload.replica_sets;
        let old = replica_sets.old.iter().max_by_key(|old| (old.status.available_replicas > 0, revision_of(old)))?;
        let mut fields = Vec::new();
        let [before, after] = [&old.spec.template, &self.workload.deployment.spec.template].map(|template| flatten(template));
        compare("", [Some(&before), Some(&after)], &mut fields);
        let title = match &replica_sets.new {
            _ if is_stand_in(&old.metadata) => self.say("Images that differ from those of the old Pods", &[]),
            Some(new) => self.say("From revision {} to {}", &[&revision_of(old), &revision_of(new)]),
            None => self.say("From revision {} to the present template", &[&revision_of(old)]),
        };
        (!fields.is_empty()).then_some(Changes { title, fields })
    }
}

/// Returns the fields of the spec, the labels and the annotations in one map, without those that are not the user's.
fn flatten(template: &PodTemplateSpec) -> Value {
    let (mut all, mut labels) = (template.spec.value().clone(), (*template.metadata.labels).clone());
    let mut annotations = (*template.metadata.annotations).clone();
    labels.remove(POD_TEMPLATE_HASH);
    annotations.remove(ASSUMED);
    let unknown = annotations.remove(UNKNOWN_FIELDS).and_then(|text| parse_first(&text).ok());
    for (path, value) in unknown.iter().filter_map(|document| document.value.as_map()).flatten() {
        all.set(path.trim_start_matches("spec.template.").trim_start_matches("spec."), value.clone());
    }
    all.set("labels", Value::from(&labels));
    all.set("annotations", Value::from(&annotations));
    all
}

fn compare(path: &str, sides: [Option<&Value>; 2], found: &mut Vec<FieldChange>) {
    let [old, new] = sides;
    if old == new {
        return;
    }
    let present = || sides.into_iter().flatten();
    let names =
        |list: &Value| list.items().iter().map(|item| item.get("name")?.as_str().map(str::to_string)).collect::<Option<BTreeSet<_>>>();
    let has_names = |list: &Value| matches!(list.data, Data::List(_)) && names(list).is_some_and(|names| names.len() == list.items().len());
    let before = found.len();
    if old.zip(new).is_some_and(|(old, new)| old.as_map().is_some() && new.as_map().is_some()) {
        for key in present().filter_map(Value::as_map).flat_map(|map| map.keys()).collect::<BTreeSet<_>>() {
            compare(&if path.is_empty() { key.clone() } else { format!("{path}.{key}") }, sides.map(|side| side?.get(key)), found);
        }
    } else if present().all(has_names) {
        for name in present().filter_map(names).flatten().collect::<BTreeSet<_>>() {
            compare(&format!("{path}[{name}]"), sides.map(|side| side?.items().iter().find(|item| item.text("name") == name)), found);
        }
    }
    if found.len() == before {
        found.push(FieldChange { path: plain(path), old: old.map(|old| show(path, old)), new: new.map(|new| show(path, new)) });
    }
}

fn show(path: &str, value: &Value) -> String {
    let variable = path.split_once(".env[").map(|(_, variable)| variable.to_uppercase()).filter(|it| !it.contains("].VALUEFROM"));
    let mut value = value.get("value").filter(|_| variable.is_some()).unwrap_or(value).clone();
    if variable.is_some_and(|name| CONFIDENTIAL.iter().any(|word| name.contains(word))) && value.as_str().is_some() {
        return "***".to_string();
    }
    hide_variables(&mut value);
    excerpt(&hide_passwords(&value.as_str().map_or_else(|| value.to_json(), str::to_string)))
}

/// Hides `--password=…`, and the user and password in a URL.
fn hide_passwords(text: &str) -> String {
    let hide = |piece: &str| {
        let word = piece.trim_end_matches([' ', '"']);
        let address = word.split_once("://").and_then(|(scheme, rest)| Some(format!("{scheme}://***@{}", rest.rsplit_once('@')?.1)));
        let flag = word.split_once('=').filter(|(name, _)| CONFIDENTIAL.iter().any(|it| name.to_uppercase().contains(it)));
        flag.map(|(name, _)| format!("{name}=***")).or(address).map_or_else(|| piece.to_string(), |hidden| hidden + &piece[word.len()..])
    };
    text.split_inclusive([' ', '"']).map(hide).collect()
}

/// Leaves only the names of the variables in a container that is shown as a whole.
fn hide_variables(value: &mut Value) {
    match &mut value.data {
        Data::List(items) => items.iter_mut().for_each(hide_variables),
        Data::Map(members) if members.contains_key("name") => drop(members.remove("value")),
        _ => {}
    }
    value.as_map_mut().and_then(|members| members.get_mut("env")).into_iter().for_each(hide_variables);
}

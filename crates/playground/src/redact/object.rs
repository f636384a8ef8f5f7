//! Redacts parsed objects and patches.

use super::{Redactor, UNKNOWN_KEY};
use rollscope_api::first_design;
use rollscope_api::names::config_key;
use rollscope_api::value::{Data, Map, Value};
use rollscope_cluster::object::Resource;

/// The simulation does not depend on the texts under these keys, so they may hold copies of secret values.
const FREE_TEXTS: [&str; 8] = ["annotations", "args", "binaryData", "command", "data", "httpHeaders", "path", "status"];
/// Any other key in the metadata of a Secret is taken for a value with the wrong indentation.
const METADATA: &str = "name generateName namespace selfLink uid resourceVersion generation creationTimestamp deletionTimestamp \
    deletionGracePeriodSeconds labels annotations ownerReferences finalizers managedFields";
/// No path into a real object is longer.
const LONGEST_PATH: usize = 32;

/// The kind of object that a text is about, for texts that do not say so themselves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Target {
    Secret,
    ConfigMap { has_variables: bool },
    Unknown,
}

impl Redactor {
    /// Redacts a whole document. If it `is_merged` from several objects, its data may belong to a Secret whatever its kind.
    pub(super) fn root(&mut self, object: &mut Value, target: Target, is_merged: bool) {
        if matches!(object.data, Data::List(_)) {
            return self.patch(object, target);
        }
        let target = match object.text("kind") {
            "" if object.get("items").is_none() && object.as_map().is_some() => target,
            _ => self.target_of_object(object),
        };
        match target {
            Target::Secret => return self.secret_object(object),
            Target::ConfigMap { has_variables } if !is_merged => return self.config_map(object, has_variables),
            // No other kind that is simulated has data, so the kind is probably mistyped.
            _ => member(object, "data").into_iter().for_each(|data| self.secret_values("data", data, true)),
        }
        let data = object.as_map_mut().and_then(|members| members.remove("data"));
        self.walk(object, true);
        data.into_iter().for_each(|data| object.set("data", data));
    }

    /// Redacts a patch of any type.
    pub(super) fn patch(&mut self, patch: &mut Value, target: Target) {
        let Data::List(operations) = &mut patch.data else { return self.root(patch, target, false) };
        for operation in operations {
            let path = operation.text("path").to_string();
            let Some(value) = member(operation, "value").filter(|_| !path.is_empty()) else {
                self.walk(operation, true);
                continue;
            };
            // The value is read in its place in an object that has nothing else.
            let steps: Vec<&str> = path.split('/').filter(|step| !step.is_empty()).take(LONGEST_PATH).collect();
            let mut object = steps.iter().rev().fold(std::mem::take(value), |inner, step| match step.parse::<usize>() {
                Err(_) if *step != "-" => Value::map([(step, inner)]),
                _ => Value::from(vec![inner]),
            });
            self.root(&mut object, target, false);
            *value = steps.iter().fold(object, |outer, _| only_child(outer));
        }
    }

    fn target_of_object(&self, object: &Value) -> Target {
        self.target(object.text("kind"), object.get("metadata").map_or("", |metadata| metadata.text("name")))
    }

    /// Takes a kind as manifests or as commands write it.
    pub(super) fn target(&self, kind: &str, name: &str) -> Target {
        match kind.trim().to_ascii_lowercase().as_str() {
            "secret" | "secrets" => Target::Secret,
            "configmap" | "configmaps" | "cm" => Target::ConfigMap { has_variables: self.config_maps.contains(name) },
            _ => Target::Unknown,
        }
    }

    /// `is_needed` says that the simulation may depend on the texts in the value.
    fn walk(&mut self, value: &mut Value, is_needed: bool) {
        let is_object = ["metadata", "data", "stringData"].iter().any(|key| value.get(key).is_some()) && value.get("kind").is_some();
        match self.target_of_object(value) {
            Target::Secret if is_object => return self.secret_object(value),
            Target::ConfigMap { has_variables } if is_object => return self.config_map(value, has_variables),
            _ => {}
        }
        let is_needed =
            if is_object { Resource::of_kind(value.text("kind")).is_some() || first_design::has_its_type(value) } else { is_needed };
        let has_secrets = value.text("kind").eq_ignore_ascii_case("SecretList");
        match &mut value.data {
            Data::String(text) => {
                if is_needed {
                    self.placeholders.keep_word(text);
                }
                *text = self.text(text);
            }
            Data::List(items) => items.iter_mut().for_each(|item| self.walk(item, is_needed)),
            Data::Map(members) => {
                for (key, member) in members {
                    match &mut member.data {
                        Data::List(items) if has_secrets => items.iter_mut().for_each(|item| self.secret_object(item)),
                        _ => self.member(key, member, is_needed),
                    }
                }
            }
            Data::Null | Data::Bool(_) | Data::Int(_) | Data::Float(_) => {}
        }
    }

    fn member(&mut self, key: &str, value: &mut Value, is_needed: bool) {
        if is_needed {
            self.placeholders.keep_word(key);
        }
        if matches!(key, "configMapRef" | "configMapKeyRef") {
            self.config_maps.insert(value.text("name").to_string());
        }
        match (key, &mut value.data) {
            ("stringData", _) => self.secret_values(key, value, false),
            ("env", Data::List(variables)) => variables.iter_mut().for_each(|variable| self.env_entry(variable, is_needed)),
            (_, Data::String(text)) if key.ends_with("last-applied-configuration") => *text = self.nested(text, Redactor::inner_manifest),
            _ => self.walk(value, is_needed && !FREE_TEXTS.contains(&key)),
        }
    }

    fn env_entry(&mut self, entry: &mut Value, is_needed: bool) {
        let name = entry.get("name").and_then(Value::as_str).unwrap_or(UNKNOWN_KEY).to_string();
        let Some(members) = entry.as_map_mut() else { return self.variable_value(&name, entry) };
        for (key, member) in members {
            if key == "value" { self.variable_value(&name, member) } else { self.member(key, member, is_needed) }
        }
    }

    fn variable_value(&mut self, name: &str, value: &mut Value) {
        match &mut value.data {
            Data::String(text) => *text = self.variable(name, text),
            // The API server refuses a number here, so it has to stay one.
            Data::Int(_) | Data::Float(_) => {
                self.variable(name, &value.to_json());
                if self.masks.variables {
                    value.data = Data::Int(0);
                }
            }
            _ => self.walk(value, false),
        }
    }

    fn config_map(&mut self, object: &mut Value, has_variables: bool) {
        for (key, member) in object.as_map_mut().into_iter().flatten() {
            match member.as_map_mut() {
                Some(data) if has_variables && key == "data" => data.iter_mut().for_each(|(name, value)| self.variable_value(name, value)),
                _ => self.member(key, member, true),
            }
        }
    }

    /// Replaces everything but the type and the metadata, so that a mistyped `stringdata` does not slip through.
    fn secret_object(&mut self, object: &mut Value) {
        let Some(members) = object.as_map_mut() else { return self.secret_values(UNKNOWN_KEY, object, false) };
        self.replace_bad_keys(members);
        for (key, member) in members {
            match (key.as_str(), &mut member.data) {
                ("apiVersion" | "kind" | "type" | "immutable", Data::String(_) | Data::Bool(_)) => {}
                ("metadata", Data::Map(metadata)) => {
                    for (key, member) in metadata {
                        let is_known = METADATA.split(' ').any(|known| known == key);
                        if is_known { self.member(key, member, true) } else { self.secret_values(key, member, false) }
                    }
                }
                _ => self.secret_values(key, member, key == "data"),
            }
        }
    }

    fn secret_values(&mut self, key: &str, value: &mut Value, is_encoded: bool) {
        match &mut value.data {
            _ if is_directive(key) => {}
            Data::String(text) if is_encoded => *text = self.encoded_secret(key, text),
            Data::String(text) => *text = self.secret(key, text),
            Data::Int(_) | Data::Float(_) if self.masks.secrets => {
                self.secret(key, &value.to_json());
                value.data = Data::Int(0);
            }
            Data::List(items) => items.iter_mut().for_each(|item| self.secret_values(key, item, is_encoded)),
            Data::Map(members) => {
                self.replace_bad_keys(members);
                members.iter_mut().for_each(|(key, member)| self.secret_values(key, member, is_encoded));
            }
            _ => {}
        }
    }

    /// Without a space, as in `{password:hunter2}`, the value is a part of the key. The placeholder is no valid key either.
    fn replace_bad_keys(&mut self, members: &mut Map) {
        if self.masks.secrets {
            let is_valid = |key: &str| config_key(key).is_empty() || is_directive(key);
            let replace = |(key, value): (String, Value)| (if is_valid(&key) { key } else { self.secret(UNKNOWN_KEY, &key) + "?" }, value);
            *members = std::mem::take(members).into_iter().map(replace).collect();
        }
    }
}

/// Returns whether a key tells a strategic merge patch how to merge.
fn is_directive(key: &str) -> bool {
    matches!(key, "$patch" | "$retainKeys")
}

fn member<'v>(object: &'v mut Value, key: &str) -> Option<&'v mut Value> {
    object.as_map_mut()?.get_mut(key)
}

fn only_child(parent: Value) -> Value {
    match parent.data {
        Data::List(items) => items.into_iter().next(),
        Data::Map(members) => members.into_iter().next().map(|(_, value)| value),
        _ => None,
    }
    .unwrap_or_default()
}

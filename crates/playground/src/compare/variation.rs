//! One way in which a run differs from its base, as `rollscope compare --set` writes it: `spec.minReadySeconds=30`, `failure=node`.

use crate::failures::ImageFailure;
use crate::scenario::parse_injection;
use rollscope_api::hint::Hint;
use rollscope_api::quantity::Quantity;
use rollscope_api::release::Release;
use rollscope_api::value::{Data, Value};
use rollscope_api::yaml;
use rollscope_cluster::injection::Injection;
use rollscope_cluster::kubelet::Delay;

#[derive(Clone, Debug, PartialEq)]
pub enum Variation {
    /// The path of a field below the Deployment's `spec`, in which numbers are indices, and its value.
    Field(Vec<String>, Value),
    /// The time until the new version answers. `None` means never.
    Ready(Option<Delay>),
    /// The new version fails.
    Image(ImageFailure),
    /// The node with the most Pods of the Deployment stops right after the change.
    NodeDown,
    /// The node with the most Pods of the Deployment is drained right after the change.
    Drain,
    Release(Release),
    Seed(u64),
}

impl Variation {
    /// Parses settings that are separated by commas. A comma within a value, as in `[1s,2s]`, separates nothing.
    pub fn parse_all(text: &str) -> Result<Vec<Variation>, Hint> {
        let mut depth = 0;
        let separates = |c: char| {
            depth += i32::from(matches!(c, '[' | '{')) - i32::from(matches!(c, ']' | '}'));
            c == ',' && depth == 0
        };
        text.split(separates).map(|setting| Variation::parse(setting.trim())).collect()
    }

    fn parse(setting: &str) -> Result<Variation, Hint> {
        let want = |what: &str| Hint::new("{}: want {}", &[&setting, &what]);
        let (name, value) = setting.split_once('=').ok_or_else(|| want("NAME=VALUE"))?;
        let in_spec = |path: &str| {
            let path: Vec<String> = path.split(['.', '[', ']']).filter(|key| !key.is_empty()).map(str::to_string).collect();
            // YAML would refuse some plain texts, such as `*`.
            let value = yaml::parse_first(value).map_or_else(|_| value.into(), |document| document.value);
            if path.is_empty() { Err(want("spec.FIELD=VALUE")) } else { Ok(Variation::Field(path, value)) }
        };
        match (name, value) {
            (_, "") => Err(want("NAME=VALUE")),
            ("maxSurge" | "maxUnavailable", _) => in_spec(&format!("strategy.rollingUpdate.{name}")),
            ("minReadySeconds", _) => in_spec(name),
            ("strategy", _) => in_spec("strategy.type"),
            ("ready", _) => match parse_injection(&format!("{{image: a, becomes: {{ready: {value}}}}}")).map(|inject| inject.injection) {
                Ok(Injection::Image { becomes, .. }) if !becomes.needs_lock => Ok(Variation::Ready(becomes.ready)),
                _ => Err(want("20s, 20s..40s, never")),
            },
            ("failure", "pull") => Ok(Variation::Image(ImageFailure::PullFails)),
            ("failure", "crash") => Ok(Variation::Image(ImageFailure::Crashes)),
            ("failure", "node") => Ok(Variation::NodeDown),
            ("failure", "drain") => Ok(Variation::Drain),
            ("failure", _) => Err(want("pull, crash, node, drain")),
            ("release", _) => value.parse().map(Variation::Release),
            ("seed", _) => value.parse::<u32>().map(|seed| Variation::Seed(seed.into())).map_err(|_| want("0, 1, 2, …")),
            _ => name.strip_prefix("spec.").map_or_else(|| Err(want(NAMES)), in_spec),
        }
    }
}

const NAMES: &str = "spec.FIELD, maxSurge, maxUnavailable, minReadySeconds, strategy, ready, failure, release, seed";

/// Sets a field of a spec, and what the strategy needs to stay valid. Returns `None` if a list on the way has no such item.
pub(super) fn set_field(spec: &mut Value, path: &[String], value: &Value) -> Option<()> {
    let mut place = &mut *spec;
    for key in path {
        place = match (key.parse::<usize>(), matches!(place.data, Data::List(_))) {
            (Ok(index), _) => {
                if let Data::List(items) = &mut place.data {
                    items.get_mut(index)?
                } else {
                    return None;
                }
            }
            (Err(_), true) => return None,
            (Err(_), false) => place.entry(key),
        };
    }
    *place = value.clone();
    match path {
        [strategy, parameters, ..] if strategy == "strategy" && parameters == "rollingUpdate" => {
            spec.entry("strategy").set("type", "RollingUpdate".into());
        }
        [strategy, ..] if strategy == "strategy" && spec.entry("strategy").text("type") == "Recreate" => {
            spec.entry("strategy").set("rollingUpdate", Value::null());
        }
        _ => {}
    }
    Some(())
}

/// Returns whether a stored spec has a field as it was set. The API server drops empty values, and adds defaults to mappings.
pub(super) fn has_field(spec: &Value, path: &[String], value: &Value) -> bool {
    let stored = path.iter().try_fold(spec, |place, key| key.parse::<usize>().map_or(place.get(key), |index| place.items().get(index)));
    let quantity = |value: &Value| Quantity::parse(value.to_json().trim_matches('"')).ok();
    match (stored, &value.data) {
        (_, Data::Null) | (None, Data::Int(0) | Data::Bool(false)) | (Some(_), Data::Map(_) | Data::List(_)) => true,
        (Some(stored), _) => stored == value || quantity(value).is_some_and(|amount| quantity(stored) == Some(amount)),
        (None, _) => false,
    }
}

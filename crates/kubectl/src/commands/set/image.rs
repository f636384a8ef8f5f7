//! `kubectl set image`. Models set_image.go.

use super::{change_pod_specs, objects};
use crate::assignments::{self, is_assignment};
use crate::context::Context;
use crate::error::CommandError;
use crate::fields::text;
use crate::flags::Call;
use crate::outcome::Outcome;
use crate::update::containers;
use rollscope_api::go_text::quote;
use rollscope_api::hint::Hint;
use rollscope_api::value::Value;
use std::collections::BTreeMap;

pub(crate) fn image(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let (resources, words) = assignments::split(&call.args, "image", is_assignment)?;
    let invalid: Vec<&str> = words.iter().map(String::as_str).filter(|word| matches!(word.find('='), None | Some(0))).collect();
    if !invalid.is_empty() {
        return Err(CommandError::new(format!("invalid image format: {}", invalid.join(", "))));
    }
    let images: BTreeMap<&str, &str> = words.iter().filter_map(|word| word.split_once('=')).collect();
    // kubectl looks up the objects before it validates the pairs.
    let infos = objects(context, call, resources)?;
    validate(&images)?;
    let error_prefix = "failed to patch image update to pod template: ";
    change_pod_specs(context, call, &infos, ("image updated", error_prefix), |_, spec, errors| {
        let mut unused = images.clone();
        for key in ["initContainers", "containers"] {
            for container in containers(spec, key) {
                if let Some((name, image)) = images.get_key_value("*").or(images.get_key_value(text(container, &["name"]))) {
                    unused.remove(name);
                    container.set("image", Value::from(*image));
                }
            }
        }
        errors.extend(unused.keys().map(|name| unknown_container(spec, name)));
        Ok(())
    })?;
    Ok(Outcome::Done)
}

fn validate(images: &BTreeMap<&str, &str>) -> Result<(), CommandError> {
    if images.is_empty() {
        return Err(CommandError::new("at least one image update is required"));
    }
    if images.len() > 1 && images.contains_key("*") {
        let message = "all containers are already specified by *, but saw more than one container_name=container_image pairs";
        return Err(CommandError::new(message));
    }
    Ok(())
}

fn unknown_container(spec: &mut Value, name: &str) -> CommandError {
    let error = CommandError::new(format!("error: unable to find container named {}", quote(name)));
    let names: Vec<&str> = containers(spec, "containers").iter().map(|container| text(container, &["name"])).collect();
    error.hint(Hint::new("containers that there are: {}", &[&names.join(", ")]))
}

//! `rollscope default`: prints objects with the API server's defaults.

use crate::input::{print, read};
use rollscope_api::release::Release;
use rollscope_manifest::lint::{default_objects_in, without_defaults_in};
use std::path::Path;
use std::process::ExitCode;

/// Prints the objects of a file as JSON, and warnings on standard error.
pub(crate) fn default(file: &Path, release: Release) -> Result<ExitCode, String> {
    let source = read(file)?;
    let objects = match default_objects_in(release, source.manifest()) {
        Ok(objects) => objects,
        Err(message) => {
            source.refuse_manifest(&message);
            return Ok(ExitCode::FAILURE);
        }
    };
    let skipped = Vec::from_iter(without_defaults_in(release, &source.text));
    if !skipped.is_empty() {
        anstream::eprintln!("{}: left out, because Rollscope does not know their defaults: {}", source.name, skipped.join(", "));
    }
    for defaulted in objects {
        for warning in defaulted.warnings {
            anstream::eprintln!("Warning: {warning}");
        }
        let json: serde_json::Value = serde_json::from_str(&defaulted.object.to_json()).map_err(|error| error.to_string())?;
        print(&format!("{json:#}\n"))?;
    }
    Ok(ExitCode::SUCCESS)
}

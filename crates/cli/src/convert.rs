//! `rollscope convert`: converts Deployments and ReplicaSets from the beta APIs to apps/v1.

use crate::input::{print, read};
use rollscope_api::release::Fact;
use rollscope_manifest::lint::{OldManifest, convert_to_apps_v1};
use std::path::Path;
use std::process::ExitCode;

/// Prints the converted manifest, and on standard error what behaves otherwise now. Fails if there is nothing to convert.
pub(crate) fn convert(file: &Path) -> Result<ExitCode, String> {
    let source = read(file)?;
    let Some(conversion) = convert_to_apps_v1(source.manifest()) else {
        let why = match rollscope_api::yaml::parse_documents(source.manifest()).into_iter().find_map(Result::err) {
            Some(error) => error.message,
            None => "no Deployment or ReplicaSet in it has a beta version".to_string(),
        };
        source.refuse_manifest(&why);
        return Ok(ExitCode::FAILURE);
    };
    conversion.changes.iter().for_each(|(name, change)| anstream::eprintln!("{name}: {change}"));
    print(&conversion.text).map(|()| ExitCode::SUCCESS)
}

/// Names the commands for both ways to use a manifest from an old tutorial.
pub(crate) fn offers(old: OldManifest, command: &str, file: &str) -> String {
    let file = if file == "standard input" { "-" } else { file };
    if old.release.has(Fact::FirstDesign) {
        return format!("to use it in the first design of Deployments: rollscope {command} --release {} {file}\n", old.release);
    }
    format!(
        "to use it as it was:      rollscope {command} --release {} {file}\nto convert it to apps/v1: rollscope convert {file}\n",
        old.release
    )
}

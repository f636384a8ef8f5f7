//! `kubectl version`. Models k8s.io/kubectl/pkg/cmd/version.

use crate::context::Context;
use crate::error::CommandError;
use crate::flags::{Call, Flag, FlagType, flag, short};
use crate::manifests::first_document;
use crate::outcome::Outcome;
use rollscope_api::release::{Fact, Release};

pub(crate) const FLAGS: &[Flag] = &[flag("client", FlagType::Bool), short("output", 'o', FlagType::Text)];

/// The version of Kustomize in each kubectl that names one.
const KUSTOMIZE: [(Release, &str); 7] = [
    (Release::V1_31, "v5.4.2"),
    (Release::V1_32, "v5.5.0"),
    (Release::V1_33, "v5.6.0"),
    (Release::V1_34, "v5.7.1"),
    (Release::V1_35, "v5.7.1"),
    (Release::V1_36, "v5.8.1"),
    (Release::V1_37, "v5.8.1"),
];

pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    if !call.args.is_empty() {
        return Err(CommandError::new(format!("extra arguments: [{}]", call.args.join(" "))));
    }
    let (server, version) = (!call.bool("client"), call.release.version());
    let kustomize = KUSTOMIZE.iter().find(|(release, _)| *release == call.release).map(|(_, version)| *version);
    match (call.text("output"), kustomize) {
        ("", _) => {
            context.println(format!("Client Version: {version}"));
            kustomize.iter().for_each(|version| context.println(format!("Kustomize Version: {version}")));
            if server {
                context.println(format!("Server Version: {version}"));
            }
        }
        ("json", Some(kustomize)) => context.println(version_json(call.release, kustomize, server)),
        ("yaml", Some(kustomize)) => {
            let versions = first_document(&version_json(call.release, kustomize, server)).unwrap_or_default();
            context.println(versions.to_yaml());
        }
        ("json" | "yaml", None) => {
            return Err(CommandError::new("kubectl version -o is not modelled for this release").hint("kubectl version"));
        }
        _ => return Err(CommandError::new("--output must be 'yaml' or 'json'")),
    }
    Ok(Outcome::Done)
}

/// Returns the versions as JSON, in the order of the fields of Go's structs.
fn version_json(release: Release, kustomize: &str, server: bool) -> String {
    let (version, minor) = (release.version(), release.name().trim_start_matches("1.").parse().unwrap_or(1));
    let build = format!(
        "    \"gitVersion\": \"{version}\",\n    \"gitCommit\": \"$Format:%H$\",\n    \"gitTreeState\": \"\",\n    \
         \"buildDate\": \"1970-01-01T00:00:00Z\",\n    \"goVersion\": \"go1.26.8\",\n    \"compiler\": \"gc\",\n    \
         \"platform\": \"linux/amd64\"\n"
    );
    let pair = |[major_key, minor_key]: [&str; 2], minor: u32| format!("    \"{major_key}\": \"1\",\n    \"{minor_key}\": \"{minor}\",\n");
    let number = pair(["major", "minor"], minor);
    let emulation = match release.has(Fact::VersionNamesEmulation) {
        true => pair(["emulationMajor", "emulationMinor"], minor) + &pair(["minCompatibilityMajor", "minCompatibilityMinor"], minor - 1),
        false => String::new(),
    };
    let server = if server { format!(",\n  \"serverVersion\": {{\n{number}{emulation}{build}  }}") } else { String::new() };
    format!("{{\n  \"clientVersion\": {{\n{number}{build}  }},\n  \"kustomizeVersion\": \"{kustomize}\"{server}\n}}")
}

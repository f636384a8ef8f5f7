//! Finds the scenarios and manifests that belong to the recordings of other releases, as `tests/conformance/releases` lays them out.

use super::{SCENARIO_SUFFIX, TRACE_SUFFIX, beside, collect};
use crate::input::read;
use rollscope_api::release::Release;
use rollscope_conformance::{Report, compare_hashes, compare_texts, compare_trace_in, compare_with_trace_of_1_36};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// The scenarios that were run in every release, from the folder of a release.
const SCENARIO_FOLDERS: [&str; 2] = ["../../scenarios", "../../scenarios-faults"];

pub(super) enum Recording {
    /// `NAME.1.33.trace.jsonl` beside its scenario, or `1.33/NAME.trace.jsonl` of a scenario in `SCENARIO_FOLDERS`.
    Trace { release: Release, scenario: PathBuf },
    /// `1.33/hashes.json`, which stands for all scenarios without a trace in that folder.
    Others(Release),
}

impl Recording {
    pub(super) fn of(file: &Path) -> Option<Recording> {
        let name = file.file_name()?.to_str()?;
        let of_folder = || file.canonicalize().ok()?.parent()?.file_name()?.to_str()?.parse().ok();
        if name == "hashes.json" {
            return of_folder().map(Recording::Others);
        }
        let stem = name.strip_suffix(TRACE_SUFFIX)?;
        let scenario_in = |folder: &str, stem: &str| file.with_file_name(folder).join(format!("{stem}{SCENARIO_SUFFIX}"));
        let named =
            Release::ALL.into_iter().find_map(|release| Some((release, scenario_in("", stem.strip_suffix(&format!(".{release}"))?))));
        let by_folder = || Some((of_folder()?, SCENARIO_FOLDERS.iter().map(|folder| scenario_in(folder, stem)).find(|it| it.exists())?));
        named.or_else(by_folder).map(|(release, scenario)| Recording::Trace { release, scenario })
    }

    pub(super) fn compare(self, file: &Path) -> Result<Report, String> {
        match self {
            Recording::Trace { release, scenario } => compare(release, &scenario, &read(file)?.text),
            Recording::Others(release) => compare_others(release, file),
        }
    }
}

/// Compares a file of hashes by release.
pub(super) fn hashes(file: &Path, text: &str) -> Report {
    // Without this file, lines that need it do not agree.
    let manifests = read(&file.with_file_name("../api/hash.jsonl")).map(|source| source.text).unwrap_or_default();
    compare_hashes(&file.file_name().unwrap_or_default().to_string_lossy(), text, &manifests)
}

/// Returns whether a file has answers by release.
pub(super) fn has_texts(text: &str) -> bool {
    let first = text.lines().next().and_then(|line| serde_json::from_str::<serde_json::Value>(line).ok());
    first.is_some_and(|line| line.get("since").is_some())
}

pub(super) fn texts(file: &Path, text: &str) -> Report {
    // Without the file that a line names, it does not agree.
    let manifests = |name: &str| read(&file.with_file_name("../api").join(name)).map(|source| source.text).unwrap_or_default();
    compare_texts(&file.file_name().unwrap_or_default().to_string_lossy(), text, &manifests)
}

fn compare(release: Release, scenario: &Path, recorded: &str) -> Result<Report, String> {
    let report = compare_trace_in(release, &label(release, scenario), &read(scenario)?.text, recorded);
    report.map_err(|error| format!("{}:{error}", scenario.display()))
}

fn compare_others(release: Release, file: &Path) -> Result<Report, String> {
    let hashes: BTreeMap<String, String> =
        serde_json::from_str(&read(file)?.text).map_err(|error| format!("{}: {error}", file.display()))?;
    let (mut scenarios, mut total) = (Vec::new(), Report::default());
    SCENARIO_FOLDERS.iter().try_for_each(|folder| collect(&file.with_file_name(folder), &mut scenarios))?;
    for scenario in scenarios {
        let of_1_36 = beside(&scenario, TRACE_SUFFIX);
        let trace_in = |folder: &str| file.with_file_name(folder).join(of_1_36.file_name().unwrap_or_default());
        if trace_in("").exists() {
            continue;
        }
        // The traces of 1.33 are those of 1.32 except for the versions, so they are kept only once.
        let report = if release == Release::V1_33 && trace_in("../1.32").exists() {
            let recorded = read(&trace_in("../1.32"))?.text.replace(Release::V1_32.version(), release.version());
            compare(release, &scenario, &recorded.replace("Kustomize Version: v5.5.0", "Kustomize Version: v5.6.0"))?
        } else {
            compare_with_trace_of_1_36(release, &hashes, &label(release, &scenario), [&read(&scenario)?.text, &read(&of_1_36)?.text])
                .map_err(|error| format!("{}:{error}", scenario.display()))?
        };
        total.add(&report);
    }
    Ok(total)
}

fn label(release: Release, scenario: &Path) -> String {
    format!("{} in {release}", scenario.file_name().unwrap_or_default().to_string_lossy())
}

//! Warnings about files in a volume whose paths overlap. Models `warningsForOverlappingVirtualPaths` of
//! pkg/api/pod/warnings.go, without the files of certificates.

use super::Warnings;
use crate::field::Field;
use crate::go_text::quote;
use crate::release::Fact;

const SOURCES_OF_FILES: &str = "configMap|secret|downwardAPI";

/// A path with one slash at its end, and how a warning names the file.
type File = (String, String);

/// Warns about files with the same path, and files inside the path of another.
pub(super) fn overlapping(volume: &Field, warnings: &mut Warnings) {
    if !volume.release().has(Fact::OverlappingPathsWarning) {
        return;
    }
    let subject = |kind: &str| format!("volume {} ({kind})", quote(volume.get("name").text()));
    for source in volume.select(SOURCES_OF_FILES).iter().filter(|source| source.has("items")) {
        let subject = subject(&describe(source));
        source.select("items[].path").iter().fold(Vec::new(), |files, path| add_file(files, path, "", &subject, warnings));
    }
    let (mut files, mut previous) = (Vec::new(), None);
    for projection in volume.select("projected.sources[]") {
        let subject = subject("Projected");
        let listed = projection.select(SOURCES_OF_FILES).into_iter().find(|source| source.has("items"));
        let own = listed.or(Some(projection.get("serviceAccountToken")).filter(Field::is_set));
        let is_empty = own.is_none() && projection.count(SOURCES_OF_FILES) + projection.count("clusterTrustBundle|podCertificate") == 0;
        if is_empty {
            warnings.0.push(format!("{subject} has no sources provided"));
            continue;
        }
        previous = own.or(previous.filter(|_| volume.release().has(Fact::FalseOverlapWarning)));
        if let Some(source) = &previous {
            let origin = format!(" ({})", describe(source));
            let paths = source.select(if source.key() == "serviceAccountToken" { "path" } else { "items[].path" });
            files = paths.iter().fold(files, |files, path| add_file(files, path, &origin, &subject, warnings));
        }
    }
}

fn describe(source: &Field) -> String {
    let name = quote(source.get(if source.has("secretName") { "secretName" } else { "name" }).text());
    match source.key() {
        "configMap" => format!("ConfigMap {name}"),
        "secret" => format!("Secret {name}"),
        "downwardAPI" => "DownwardAPI".to_string(),
        _ => "ServiceAccountToken".to_string(),
    }
}

/// Adds a file, with a warning for each earlier one that it overlaps.
fn add_file(mut files: Vec<File>, path: &Field, origin: &str, subject: &str, warnings: &mut Warnings) -> Vec<File> {
    let path = path.text().trim_end_matches('/');
    if !path.is_empty() {
        let (directory, name) = (format!("{path}/"), quote(path) + origin);
        let overlaps = files.iter().filter(|(other, _)| other.starts_with(&directory) || directory.starts_with(other));
        warnings.0.extend(overlaps.map(|(_, other)| format!("{subject}: overlapping paths: {name} with {other}")));
        files.push((directory, name));
    }
    files
}

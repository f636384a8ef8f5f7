//! `cargo xtask release`: packs the page into an archive and an npm package, and writes their checksums.
//!
//! The same commit gives the same bytes, if the same tools build it in the same place.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result};
use zip::DateTime;

use crate::archive;
use crate::command;
use crate::dist;
use crate::files;
use crate::node;
use crate::project::Project;
use crate::wasm::Profile;

const VERSION: &str = env!("CARGO_PKG_VERSION");
const CHECKSUMS: &str = "SHA256SUMS";

pub(crate) fn run(project: &Project, out: &Path) -> Result<()> {
    let dist = project.work("release");
    dist::build(project, Profile::Publish, &dist)?;
    files::create_folder(out)?;
    let folder = format!("rollscope-{VERSION}");
    let archive = format!("{folder}.zip");
    archive::pack(&dist, &folder, commit_time(project)?, &out.join(&archive))?;
    let package = pack_for_npm(project, &dist, out)?;
    let checksums = checksums(out, &[archive, package])?;
    files::write(&out.join(CHECKSUMS), &checksums)?;
    println!("The release is in {}:\n{checksums}", out.display());
    Ok(())
}

/// Returns the time of the current commit, in UTC.
fn commit_time(project: &Project) -> Result<DateTime> {
    let mut git = Command::new("git");
    git.args(["log", "-1", "--format=%cd", "--date=format-local:%Y %m %d %H %M %S"]).env("TZ", "UTC").current_dir(project.root());
    let text = command::output(&mut git).context("a release has the time of its commit")?;
    parse_time(&text).with_context(|| format!("git printed `{text}` instead of a time"))
}

fn parse_time(text: &str) -> Option<DateTime> {
    let (year, rest) = text.split_once(' ')?;
    let rest: Vec<u8> = rest.split(' ').map(str::parse).collect::<Result<_, _>>().ok()?;
    let [month, day, hour, minute, second] = rest[..] else { return None };
    DateTime::from_date_and_time(year.parse().ok()?, month, day, hour, minute, second).ok()
}

/// Packs the page with what is in `web/npm`. Returns the name of the file.
fn pack_for_npm(project: &Project, dist: &Path, out: &Path) -> Result<String> {
    let package = project.work("npm");
    files::recreate_folder(&package)?;
    files::copy_all(dist, &package)?;
    files::copy_all(&project.web().join("npm"), &package)?;
    let path = package.join("package.json");
    let mut manifest = node::read_json(&path)?;
    manifest["version"] = VERSION.into();
    files::write(&path, &format!("{manifest:#}\n"))?;
    let mut npm = node::npm();
    npm.args(["pack", "--silent", "--pack-destination"]).arg(out).current_dir(&package);
    command::output(&mut npm).context("the npm package cannot be packed")
}

/// Returns the hashes of files in the format of `sha256sum`.
fn checksums(folder: &Path, names: &[String]) -> Result<String> {
    let mut text = String::new();
    for name in names {
        let digits = files::sha256(&folder.join(name))?.map(|byte| format!("{byte:02x}"));
        text += &format!("{}  {name}\n", digits.concat());
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_of_a_commit_becomes_that_of_the_files() {
        let time = parse_time("2026 12 21 06 05 58").expect("this is what git prints");
        assert_eq!(time.to_string(), "2026-12-21 06:05:58");
        for text in ["", "2026", "2026 12 21", "2026 13 21 06 05 58"] {
            assert!(parse_time(text).is_none(), "{text}");
        }
    }

    #[test]
    fn checksums_can_be_verified_with_sha256sum() {
        let folder = tempfile::tempdir().expect("there is room for temporary files");
        files::write(&folder.path().join("a.zip"), "abc").expect("the folder is writable");
        let sums = checksums(folder.path(), &["a.zip".to_owned()]).expect("the file is readable");
        assert_eq!(sums, "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  a.zip\n");
    }
}

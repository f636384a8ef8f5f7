//! Finds or installs Chromium, in which the browser tests run.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use anyhow::{Result, bail};

use crate::debian;
use crate::project::Project;

const PLACES: [&str; 8] = [
    // Needs a quarter less processor time than Chromium with its windows.
    "/usr/bin/chromium-headless-shell",
    "/usr/bin/chromium",
    "/usr/bin/chromium-browser",
    "/usr/bin/google-chrome",
    "/usr/bin/google-chrome-stable",
    "/snap/bin/chromium",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
];
/// Environment variables that name the folders in which Windows installs programs.
const WINDOWS_FOLDERS: [&str; 3] = ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"];
/// Edge is based on Chromium, and comes with Windows.
const WINDOWS_PROGRAMS: [&str; 2] = [r"Google\Chrome\Application\chrome.exe", r"Microsoft\Edge\Application\msedge.exe"];
pub(crate) const DEBIAN_PACKAGE: &str = "chromium-headless-shell";

/// Returns the path in the environment variable `CHROME`, or the first browser found in the usual places.
pub(crate) fn find() -> Option<PathBuf> {
    let named = std::env::var_os("CHROME").map(PathBuf::from);
    named.or_else(|| PLACES.iter().map(PathBuf::from).chain(windows_places(std::env::var_os)).find(|path| path.exists()))
}

fn windows_places(variable: impl Fn(&'static str) -> Option<OsString>) -> Vec<PathBuf> {
    let folders: Vec<PathBuf> = WINDOWS_FOLDERS.into_iter().filter_map(variable).map(PathBuf::from).collect();
    WINDOWS_PROGRAMS.iter().flat_map(|program| folders.iter().map(move |folder| folder.join(program))).collect()
}

/// Finds Chromium, or installs it on Debian.
pub(crate) fn provide(project: &Project) -> Result<PathBuf> {
    if let Some(path) = find() {
        return Ok(path);
    }
    if debian::can_install() {
        debian::install(project, &[DEBIAN_PACKAGE])?;
    }
    let installed = Path::new(PLACES[0]);
    if !installed.exists() {
        bail!("no Chromium, Chrome or Edge: install one, or name its program in the environment variable CHROME");
    }
    Ok(installed.to_path_buf())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn on_windows_chrome_in_any_folder_comes_before_edge() {
        let places = windows_places(|name| (name != "ProgramFiles").then(|| name.into()));
        let [chrome, edge] = WINDOWS_PROGRAMS;
        let expected = [("ProgramFiles(x86)", chrome), ("LOCALAPPDATA", chrome), ("ProgramFiles(x86)", edge), ("LOCALAPPDATA", edge)];
        assert_eq!(places, expected.map(|(folder, program)| Path::new(folder).join(program)));
    }
}

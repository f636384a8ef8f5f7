//! Installs Debian packages, so that CI machines get a browser and the Wasm standard library without manual steps.

use std::fs::File;
use std::path::Path;
use std::process::Command;
use std::sync::OnceLock;

use anyhow::{Context, Result, bail};

use crate::command;
use crate::files;
use crate::project::Project;

/// Returns whether this is Debian or a distribution based on it.
pub(crate) fn is_here() -> bool {
    Path::new("/etc/debian_version").exists() && Path::new("/usr/bin/apt-get").exists()
}

/// Returns whether packages can be installed without a password.
pub(crate) fn can_install() -> bool {
    is_here() && command::output(Command::new("id").arg("-u")).is_ok_and(|user| user == "0")
}

pub(crate) fn are_installed(packages: &[&str]) -> bool {
    packages.iter().all(|package| is_installed(package))
}

fn is_installed(package: &str) -> bool {
    let query = ["--show", "--showformat=${db:Status-Status}", package];
    command::output(Command::new("dpkg-query").args(query)).is_ok_and(|status| status == "installed")
}

/// Installs the packages that are missing. Runs `apt-get update` at most once.
pub(crate) fn install(project: &Project, packages: &[&str]) -> Result<()> {
    static ARCHIVE_ASKED: OnceLock<()> = OnceLock::new();

    // apt-get fails if it is running already, and the page is built by another process while browsers are installed.
    files::create_folder(&project.work(""))?;
    let lock = File::create(project.work("apt.lock")).context("cannot create a lock file")?;
    lock.lock().context("cannot wait for another installation")?;
    let missing: Vec<&str> = packages.iter().copied().filter(|package| !is_installed(package)).collect();
    if missing.is_empty() {
        return Ok(());
    }
    if !can_install() {
        bail!("missing Debian packages; install them with: sudo apt-get install {}", missing.join(" "));
    }
    if ARCHIVE_ASKED.set(()).is_ok() {
        command::run_logged(project, "apt-get update", apt_get().arg("update"))?;
    }
    let what = format!("apt-get install {}", missing.join(" "));
    command::run_logged(project, &what, apt_get().args(["install", "--yes", "--no-install-recommends"]).args(&missing))
}

fn apt_get() -> Command {
    let mut command = Command::new("apt-get");
    command.env("DEBIAN_FRONTEND", "noninteractive").arg("--quiet");
    command
}

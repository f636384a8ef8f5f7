//! Builds the page in the background while the native tests run, because compiling and linking often leave a core idle.

use std::fs;
use std::path::PathBuf;
use std::process::{Child, Command};

use anyhow::{Context, Result, bail};

use crate::command;
use crate::project::Project;

/// A running `cargo xtask build`. It is a separate process, so that its output does not mix with that of the native tests.
pub(crate) struct PageBuild {
    process: Child,
    log: PathBuf,
}

impl PageBuild {
    pub(crate) fn start(project: &Project) -> Result<Self> {
        let program = std::env::current_exe().context("cannot find the program that is running")?;
        let mut build = Command::new(program);
        build.args(["build", "--out"]).arg(test_dist(project));
        let log = command::log_output(project, "page-build", &mut build)?;
        let process = build.spawn().context("cannot start the build of the page")?;
        Ok(Self { process, log })
    }

    /// Waits for the build and prints its output.
    pub(crate) fn finish(mut self) -> Result<()> {
        let status = self.process.wait().context("cannot wait for the build of the page")?;
        print!("{}", fs::read_to_string(&self.log).unwrap_or_default());
        if !status.success() {
            bail!("the page cannot be built");
        }
        Ok(())
    }
}

impl Drop for PageBuild {
    fn drop(&mut self) {
        // Fails if the build has finished, which is fine.
        let _ = self.process.kill();
    }
}

/// The folder with the page that the browser tests use.
pub(crate) fn test_dist(project: &Project) -> PathBuf {
    project.work("test-dist")
}

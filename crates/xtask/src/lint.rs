//! `cargo xtask lint`: checks formatting, Clippy's lints and the links in the documentation of the code.

use anyhow::{Context, Result};

use crate::command::{self, cargo};
use crate::project::Project;

pub(crate) fn run(project: &Project) -> Result<()> {
    command::run(cargo(project).args(["fmt", "--all", "--check"])).context("run `cargo fmt --all`, then commit what it changed")?;
    command::run(cargo(project).args(["clippy", "--workspace", "--all-targets", "--", "--deny", "warnings"]))?;
    command::run(
        cargo(project).args(["doc", "--workspace", "--no-deps", "--document-private-items"]).env("RUSTDOCFLAGS", "--deny warnings"),
    )
}

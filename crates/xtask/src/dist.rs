//! Assembles the published folder: HTML pages, bundles, the Wasm module, `web/public`, the lessons, the service worker and licenses, each file
//! also compressed as `.br` and `.gz`.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::bundle::{self, Modules};
use crate::command;
use crate::fidelity;
use crate::files;
use crate::licenses;
use crate::node;
use crate::offline;
use crate::page;
use crate::project::Project;
use crate::wasm::{self, EMBED, PAGE, Profile};

const NOT_FOUND: &str = "404.html";

/// Builds the page into `dist`. Replaces the previous build only after everything has succeeded.
pub(crate) fn build(project: &Project, profile: Profile, dist: &Path) -> Result<()> {
    node::install_packages(project)?;
    let modules = build_modules(project, profile)?;
    let staging = project.work(&format!("staging-{}", profile.folder_name()));
    files::recreate_folder(&staging)?;
    let bundle = bundle::bundle(project, profile, &modules, &staging)?;
    let still = draw_still(project, &modules)?;
    for shell in shells(project)? {
        let name = shell.file_name().context("a listed file has a name")?;
        let html = page::fill(&files::read(&shell)?, &bundle).with_context(|| format!("in {}", shell.display()))?;
        files::write(&staging.join(name), &html.replace(page::STILL, &still))?;
    }
    // Files such as the icon keep their names.
    files::copy_all(&project.web().join("public"), &staging)?;
    files::copy_all(&project.root().join("lessons"), &staging.join("lessons"))?;
    fidelity::write(project, &staging)?;
    if profile != Profile::Dev {
        offline::write_service_worker(project, &staging)?;
        // The page does not need them offline.
        licenses::write(project, &staging)?;
    }
    // Hosts may send this page with the status 404 even at its own address, so the service worker must not ask for it.
    files::copy(&project.web().join(NOT_FOUND), &staging.join(NOT_FOUND))?;
    if profile != Profile::Dev {
        compress(project, &staging)?;
    }
    replace(&staging, dist)
}

/// Finishes the page's module while that of figures is compiled. Each of the two needs only one core.
fn build_modules(project: &Project, profile: Profile) -> Result<Modules> {
    let compiled = wasm::compile(project, PAGE, profile)?;
    std::thread::scope(|scope| {
        let embed = scope.spawn(|| wasm::build(project, EMBED, profile));
        Ok(Modules { page: wasm::finish(project, PAGE, profile, &compiled)?, embed: embed.join().expect("errors are returned")? })
    })
}

/// Returns the pictures of the first screen, which `index.html` shows while the Wasm module loads.
fn draw_still(project: &Project, modules: &Modules) -> Result<String> {
    let script = project.root().join("crates/xtask/src/still.mjs");
    command::output(Command::new("node").arg(script).arg(&modules.embed)).context("the first screen cannot be drawn")
}

/// The HTML pages in the root of the repository.
pub(crate) fn shells(project: &Project) -> Result<Vec<PathBuf>> {
    files::with_extension(project.root(), "html")
}

/// Compresses all files in advance, for hosts that can serve them. Uses Node, which includes both compressors.
fn compress(project: &Project, staging: &Path) -> Result<()> {
    let cache = project.work("compressed");
    files::create_folder(&cache)?;
    let script = project.root().join("crates/xtask/src/compress.mjs");
    command::run(Command::new("node").arg(script).arg(staging).arg(cache)).context("the page cannot be compressed")
}

fn replace(staging: &Path, dist: &Path) -> Result<()> {
    // Do not delete the contents of an unrelated folder if --out is mistyped.
    let is_ours = !dist.exists() || dist.join("index.html").exists() || files::list(dist)?.is_empty();
    ensure!(is_ours, "{} holds something else than a built page: choose another folder", dist.display());
    files::recreate_folder(dist)?;
    files::copy_all(staging, dist)
}

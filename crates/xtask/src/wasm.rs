//! Compiles a package to Wasm, generates its JavaScript bindings with wasm-bindgen and optimises it with wasm-opt.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use wasm_bindgen_cli_support::Bindgen;

use crate::command;
use crate::files;
use crate::node;
use crate::project::Project;
use crate::stamp::{self, Inputs};
use crate::wasm_std;

/// A package that is compiled to Wasm.
#[derive(Clone, Copy)]
pub(crate) struct Module {
    package: &'static str,
    /// Cargo's options for the part of the package that is compiled.
    target: &'static [&'static str],
    /// Base name of the files that wasm-bindgen writes: `rollscope.js` and `rollscope_bg.wasm`.
    name: &'static str,
}

pub(crate) const PAGE: Module = Module { package: "rollscope-web", target: &["--bins"], name: "rollscope" };
/// The page that other pages embed.
pub(crate) const EMBED: Module = Module { package: "rollscope-embed", target: &["--lib"], name: "rollscope_embed" };
/// Tests use this library, too. If its manifest named both crate types, Cargo would skip link-time optimisation.
pub(crate) const BENCH: Module = Module { package: "rollscope-bench", target: &["--lib", "--crate-type=cdylib"], name: "rollscope_bench" };

const WASM_OPT_FLAGS: [&str; 13] = [
    // `-Oz` takes four times as long as these passes, and its result is larger with brotli.
    "--duplicate-function-elimination",
    "--coalesce-locals",
    "--reorder-locals",
    "--optimize-instructions",
    "--vacuum",
    // Only features that all current browsers support. `--all-features` produces modules that browsers reject.
    "--enable-bulk-memory",
    "--enable-sign-ext",
    "--enable-mutable-globals",
    "--enable-nontrapping-float-to-int",
    "--enable-reference-types",
    "--enable-multivalue",
    "--strip-debug",
    "--strip-producers",
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Profile {
    /// Fast to build, with function names and overflow checks.
    Dev,
    /// Small and fast.
    Release,
    /// Like `Release`, and always with a standard library that is optimised for size.
    Publish,
}

impl Profile {
    /// Name of the profile in Cargo.toml.
    fn cargo_name(self) -> &'static str {
        match self {
            Self::Dev => "dev-web",
            Self::Release | Self::Publish => "release-web",
        }
    }

    pub(crate) fn folder_name(self) -> &'static str {
        match self {
            Self::Dev => "dev",
            Self::Release | Self::Publish => "release",
        }
    }
}

/// Builds the Wasm module and its JavaScript, and returns their folder.
pub(crate) fn build(project: &Project, module: Module, profile: Profile) -> Result<PathBuf> {
    finish(project, module, profile, &compile(project, module, profile)?)
}

/// The part of [`build`] after [`compile`].
pub(crate) fn finish(project: &Project, module: Module, profile: Profile, compiled: &Path) -> Result<PathBuf> {
    let folder = project.work(&format!("wasm-{}-{}", module.name, profile.folder_name()));
    // Cargo.toml contains the version of wasm-bindgen.
    let inputs = Inputs::default()
        .text(include_str!("../Cargo.toml"))
        .text(&node::package_version(project, "binaryen")?)
        .text(&WASM_OPT_FLAGS.join(" "))
        .file(compiled)?;
    stamp::once(&folder, &inputs, || {
        files::recreate_folder(&folder)?;
        bind(module, compiled, &folder)?;
        if profile != Profile::Dev {
            optimise(project, &folder.join(format!("{}_bg.wasm", module.name)))?;
        }
        Ok(())
    })?;
    Ok(folder)
}

/// Returns the path of the Wasm file.
pub(crate) fn compile(project: &Project, module: Module, profile: Profile) -> Result<PathBuf> {
    let mut cargo = wasm_std::cargo_rustc(project, profile)?;
    cargo.args(["--package", module.package, "--profile", profile.cargo_name()]).args(module.target);
    let mut compiled = command::artifacts(&mut cargo, &["wasm"]).with_context(|| format!("{} does not compile", module.package))?;
    compiled.pop().with_context(|| format!("{} has neither a binary nor a cdylib", module.package))
}

fn bind(module: Module, compiled: &Path, folder: &Path) -> Result<()> {
    Bindgen::new()
        .input_path(compiled)
        .out_name(module.name)
        .web(true)?
        .typescript(false)
        // The bundler renames the module, and boot.js passes the new name.
        .omit_default_module_path(true)
        .generate(folder)
        .context("wasm-bindgen failed; are `wasm-bindgen` and `wasm-bindgen-cli-support` of one version in Cargo.lock?")
}

fn optimise(project: &Project, module: &Path) -> Result<()> {
    let mut wasm_opt = node::program(project, "binaryen/bin/wasm-opt");
    wasm_opt.args(WASM_OPT_FLAGS).arg(module).arg("-o").arg(module);
    command::run_logged(project, &format!("wasm-opt {}", module.file_name().unwrap_or_default().display()), &mut wasm_opt)
}

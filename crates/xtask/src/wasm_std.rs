//! Provides the standard library for `wasm32-unknown-unknown`: the toolchain's own, or one built from its sources into a private sysroot.
//!
//! Releases always build it, optimised for size. The sources come from rustup, or from conda-forge or Debian, so a machine without access
//! to rustup's servers can build the page, too.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};

use crate::command;
use crate::debian;
use crate::files;
use crate::project::Project;
use crate::stamp::{self, Inputs};
use crate::wasm::Profile;

pub(crate) const TARGET: &str = "wasm32-unknown-unknown";
/// The folder of the sources within an installation of Rust.
const LIBRARY: &str = "lib/rustlib/src/rust/library";
const DEBIAN_PACKAGES: [&str; 3] = ["rustc-web", "rust-web-src", "rust-web-llvm"];
/// A link from the last of these packages to the linker. The linker's package is named like the target of the link, such as `lld-22`.
const DEBIAN_LINKER: &str = "/usr/bin/rust-lld";
pub(crate) const ADVICE: &str = "install rustup (https://rustup.rs), or your distribution's package rust-src";

/// A way to get the sources.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Provider {
    /// They are installed with the current toolchain.
    Toolchain,
    CondaForge,
    /// They need Debian's own compiler, which is much slower than rustup's.
    Debian,
    Rustup,
}

/// Returns the ways that may work on this machine, in the order in which they are tried. rustup comes last, because it changes the
/// user's toolchain.
pub(crate) fn providers() -> impl Iterator<Item = Provider> {
    let runs = |program: &str| command::output(Command::new(program).arg("--version")).is_ok();
    [Provider::Toolchain, Provider::CondaForge, Provider::Debian, Provider::Rustup].into_iter().filter(move |provider| match provider {
        Provider::Toolchain => toolchain_root().is_ok_and(|root| root.join(LIBRARY).exists()),
        Provider::CondaForge => runs("micromamba"),
        Provider::Debian => debian::are_installed(&DEBIAN_PACKAGES) || debian::can_install(),
        Provider::Rustup => runs("rustup"),
    })
}

impl Provider {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Toolchain => "the toolchain",
            Self::CondaForge => "conda-forge",
            Self::Debian => "Debian",
            Self::Rustup => "rustup",
        }
    }

    fn install(self, project: &Project) -> Result<Compiler> {
        let (rustc, root) = match self {
            Self::Toolchain => ("rustc", toolchain_root()?),
            Self::CondaForge => ("rustc", install_from_conda_forge(project)?),
            Self::Debian => ("/usr/bin/rustc", install_from_debian(project)?),
            Self::Rustup => {
                command::run(Command::new("rustup").args(["component", "add", "rust-src"]))?;
                ("rustc", toolchain_root()?)
            }
        };
        Ok(Compiler { rustc, library: root.join(LIBRARY) })
    }
}

/// Returns whether the toolchain has the target, as after `rustup target add`.
pub(crate) fn is_installed() -> bool {
    let folder = command::output(Command::new("rustc").args(["--print", "target-libdir", "--target", TARGET]));
    folder.and_then(|folder| files::with_extension(Path::new(&folder), "rlib")).is_ok_and(|libraries| !libraries.is_empty())
}

/// Returns a command that compiles a package to Wasm.
pub(crate) fn cargo_rustc(project: &Project, profile: Profile) -> Result<Command> {
    if profile == Profile::Publish {
        return with_own_library(project);
    }
    if !is_installed() {
        if providers().next() != Some(Provider::Rustup) {
            return with_own_library(project);
        }
        // rustup has to download something in any case, and the target needs no building.
        println!("  rustup target add {TARGET}");
        command::run(Command::new("rustup").args(["target", "add", TARGET]))?;
    }
    let mut cargo = command::cargo(project);
    cargo.args(["rustc", "--target", TARGET, "--target-dir"]).arg(project.wasm_target());
    Ok(cargo)
}

/// Builds the standard library, unless it is up to date, and returns a command that uses it.
fn with_own_library(project: &Project) -> Result<Command> {
    let compiler = find_compiler(project)?;
    let sysroot = project.work("wasm-sysroot");
    let inputs = Inputs::default().text(&version(compiler.rustc)?).text(include_str!("wasm_std.rs"));
    stamp::once(&sysroot, &inputs, || compiler.build_sysroot(project, &sysroot))?;
    let mut cargo = compiler.cargo(project, "rustc", &[&format!("--sysroot={}", sysroot.display())]);
    cargo.arg("--target-dir").arg(project.wasm_target());
    Ok(cargo)
}

fn find_compiler(project: &Project) -> Result<Compiler> {
    for provider in providers() {
        match provider.install(project) {
            Ok(compiler) => return Ok(compiler),
            Err(error) => println!("  cannot get the sources of Rust's standard library from {}: {error:#}", provider.name()),
        }
    }
    bail!("the page needs the sources of Rust's standard library: {ADVICE}")
}

/// A compiler, and the sources of the standard library in the same version.
struct Compiler {
    rustc: &'static str,
    library: PathBuf,
}

impl Compiler {
    fn cargo(&self, project: &Project, subcommand: &str, flags: &[&str]) -> Command {
        // Panic messages contain paths, which should be the same on all machines.
        let short_paths = format!("--remap-path-prefix={}=library", self.library.display());
        let flags = [flags, &[short_paths.as_str()]].concat();
        let mut cargo = command::cargo(project);
        cargo.args([subcommand, "--target", TARGET]).env("RUSTC", self.rustc).env("CARGO_ENCODED_RUSTFLAGS", flags.join("\x1f"));
        // Debian's compiler must not load the libraries of rustup's.
        cargo.env_remove("LD_LIBRARY_PATH");
        cargo
    }

    fn build_sysroot(&self, project: &Project, sysroot: &Path) -> Result<()> {
        let (build, installed) = (project.work("wasm-std"), sysroot.join("lib/rustlib").join(TARGET).join("lib"));
        // Cargo does not notice that earlier builds of the page used another standard library.
        [&build, &installed, &project.wasm_target()].into_iter().try_for_each(|folder| files::recreate_folder(folder))?;
        // Link-time optimisation of the page needs the bitcode.
        let mut cargo = self.cargo(project, "build", &["-Cembed-bitcode=yes", "-Zforce-unstable-if-unmarked"]);
        cargo.args(["--release", "--locked", "--package", "std", "--features", "optimize_for_size"]);
        cargo.arg("--manifest-path").arg(self.library.join("Cargo.toml")).arg("--target-dir").arg(&build);
        // The standard library uses unstable features. Set this for no other command.
        cargo.env("RUSTC_BOOTSTRAP", "1");
        let libraries = command::artifacts(&mut cargo, &["rlib", "rmeta"])
            .with_context(|| format!("cannot build the standard library; after `rustup target add {TARGET}`, only releases need to"))?;
        // The others belong to build scripts.
        for path in libraries.iter().filter(|path| path.iter().any(|folder| folder == TARGET)) {
            files::copy(path, &installed.join(name_without_hash(path)))?;
        }
        Ok(())
    }
}

/// Cargo reports `libstd.rlib` with `libstd-1a2b.rmeta`, but rustc pairs the files of a library by their name.
fn name_without_hash(library: &Path) -> PathBuf {
    let stem = library.file_stem().unwrap_or_default().to_string_lossy();
    Path::new(stem.split('-').next().unwrap_or_default()).with_extension(library.extension().unwrap_or_default())
}

fn toolchain_root() -> Result<PathBuf> {
    command::output(Command::new("rustc").args(["--print", "sysroot"])).map(PathBuf::from)
}

/// Returns a line such as `rustc 1.95.0 (59807616e 2026-04-14)`.
fn version(rustc: &str) -> Result<String> {
    command::output(Command::new(rustc).arg("--version").env_remove("LD_LIBRARY_PATH"))
}

fn install_from_conda_forge(project: &Project) -> Result<PathBuf> {
    let package = format!("rust-src={}", version("rustc")?.split(' ').nth(1).context("rustc names no version")?);
    let root = project.work("rust-src");
    stamp::once(&root, &Inputs::default().text(&package), || {
        let mut micromamba = Command::new("micromamba");
        micromamba.args(["create", "--yes", "--override-channels", "--channel", "conda-forge", &package, "--prefix"]).arg(&root);
        command::run_logged(project, &format!("micromamba create {package}"), &mut micromamba)
    })?;
    Ok(root)
}

fn install_from_debian(project: &Project) -> Result<PathBuf> {
    debian::install(project, &DEBIAN_PACKAGES)?;
    let target = Path::new(DEBIAN_LINKER).read_link().with_context(|| format!("Debian's packages have no {DEBIAN_LINKER}"))?;
    let package = target.file_name().context("a link leads to a file")?.to_string_lossy().into_owned();
    debian::install(project, &[&package])?;
    Ok("/usr".into())
}

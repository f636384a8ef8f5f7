//! Builds the programs in tests/oracle, which run Kubernetes' own code in virtual time.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::command;
use crate::files;
use crate::project::Project;

pub(crate) const FOLDER: &str = "tests/oracle";

/// A release of Kubernetes, with the patch that is recorded.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Release {
    minor: u32,
    patch: u32,
}

/// The release that the `go.mod` files name.
pub(crate) const DEFAULT: Release = Release { minor: 36, patch: 3 };

const RELEASES: [Release; 7] = [
    Release { minor: 31, patch: 14 },
    Release { minor: 32, patch: 13 },
    Release { minor: 33, patch: 13 },
    Release { minor: 34, patch: 4 },
    Release { minor: 35, patch: 12 },
    DEFAULT,
    Release { minor: 37, patch: 3 },
];

/// Modules that were not published for the recorded patch, each with the nearest one that was.
const OTHER_PATCHES: [(&str, Release); 6] = [
    ("k8s.io/endpointslice", Release { minor: 31, patch: 13 }),
    ("k8s.io/endpointslice", Release { minor: 32, patch: 12 }),
    ("k8s.io/kube-controller-manager", Release { minor: 31, patch: 13 }),
    ("k8s.io/kube-proxy", Release { minor: 31, patch: 11 }),
    ("k8s.io/kube-proxy", Release { minor: 34, patch: 5 }),
    ("k8s.io/kube-scheduler", Release { minor: 31, patch: 13 }),
];

impl Release {
    pub(crate) fn parse(text: &str) -> Result<Release, String> {
        let unknown = || format!("the oracle can be built for {}", RELEASES.map(Release::name).join(", "));
        RELEASES.into_iter().find(|release| release.name() == text).ok_or_else(unknown)
    }

    pub(crate) fn name(self) -> String {
        format!("1.{}", self.minor)
    }

    fn version(self) -> String {
        format!("v{}.{}", self.name(), self.patch)
    }

    /// Selects the Go files that stand in for what this release lacks or has changed.
    fn build_tags(self) -> String {
        let before = (self.minor + 1..=DEFAULT.minor).map(|minor| format!("before1.{minor}"));
        let since = (DEFAULT.minor + 1..=self.minor).map(|minor| format!("since1.{minor}"));
        before.chain(since).collect::<Vec<_>>().join(",")
    }

    /// Makes the API server and kubectl report this release.
    fn linker_flags(self) -> String {
        let package = "k8s.io/component-base/version";
        format!("-X {package}.gitVersion={} -X {package}.gitMajor=1 -X {package}.gitMinor={}", self.version(), self.minor)
    }

    /// Returns the version of a module that is published from Kubernetes' repository, such as `k8s.io/api`.
    fn module_version(self, module: &str) -> String {
        let other = OTHER_PATCHES.iter().find(|(name, release)| *name == module && release.minor == self.minor);
        format!("v0.{}.{}", self.minor, other.map_or(self.patch, |(_, release)| release.patch))
    }
}

/// Builds the oracle of the API server, the controllers, the scheduler and kubectl, and returns its path.
pub(crate) fn cluster(project: &Project, release: Release) -> Result<PathBuf> {
    let mut flags = vec![format!("-tags={}", release.build_tags())];
    if release != DEFAULT {
        flags.extend(["-mod=mod".to_string(), format!("-modfile={}", write_module(project, release)?.display())]);
    }
    build(project, &Build { folder: "cluster", release, flags, linker_flags: release.linker_flags() })
}

/// Builds the oracle of the kubelet, and returns its path.
pub(crate) fn kubelet(project: &Project) -> Result<PathBuf> {
    // jitter.go replaces a private variable of Go's library.
    let linker_flags = format!("-s -w -checklinkname=0 {}", DEFAULT.linker_flags());
    build(project, &Build { folder: "kubelet", release: DEFAULT, flags: Vec::new(), linker_flags })
}

struct Build {
    folder: &'static str,
    release: Release,
    flags: Vec<String>,
    linker_flags: String,
}

fn build(project: &Project, build: &Build) -> Result<PathBuf> {
    let name = format!("{}-{}", build.folder, build.release.name());
    let program = project.work("oracle").join(format!("{name}{}", std::env::consts::EXE_SUFFIX));
    let mut compile = go(project, build.folder)?;
    compile.arg("build").args(&build.flags).args(["-buildvcs=false", "-ldflags", &build.linker_flags, "-o"]).arg(&program);
    command::run_logged(project, &format!("go build of the oracle {name}"), &mut compile)?;
    command::run_logged(project, &format!("go vet of the oracle {name}"), go(project, build.folder)?.arg("vet").args(&build.flags))?;
    Ok(program)
}

fn go(project: &Project, folder: &str) -> Result<Command> {
    ensure!(has_go(), "the oracle needs Go 1.26 or later: https://go.dev/dl/");
    let mut go = Command::new("go");
    go.current_dir(project.root().join(FOLDER).join(folder));
    Ok(go)
}

pub(crate) fn has_go() -> bool {
    command::output(Command::new("go").arg("version")).is_ok()
}

/// Writes a `go.mod` with the dependencies that a release of Kubernetes was built with, and returns its path.
fn write_module(project: &Project, release: Release) -> Result<PathBuf> {
    let folder = project.work("oracle").join(release.name());
    files::create_folder(&folder)?;
    let mut download = go(project, "cluster")?;
    // Outside the module, Go leaves its go.sum alone.
    download.current_dir(&folder).args(["mod", "download", "-json", &format!("k8s.io/kubernetes@{}", release.version())]);
    let downloaded: Value = serde_json::from_str(&command::output(&mut download)?)?;
    let path = downloaded["GoMod"].as_str().context("Go did not say where Kubernetes' go.mod is")?;
    let theirs = command::output(go(project, "cluster")?.args(["mod", "edit", "-json", path]))?;
    let module = folder.join("oracle.mod");
    files::write(&module, &module_text(release, &serde_json::from_str(&theirs)?))?;
    Ok(module)
}

/// Kubernetes takes modules such as `k8s.io/api` from folders of its repository. Other programs must name their published versions.
fn module_text(release: Release, kubernetes: &Value) -> String {
    let list = |key: &str| kubernetes[key].as_array().into_iter().flatten();
    let local: Vec<&str> = list("Replace").filter_map(|replacement| replacement["Old"]["Path"].as_str()).collect();
    let mut text = format!("module rollscope/oracle\n\ngo 1.26.0\n\nrequire k8s.io/kubernetes {}\n", release.version());
    text += "require go.yaml.in/yaml/v3 v3.0.4\n";
    for (module, version) in list("Require").filter_map(|required| required["Path"].as_str().zip(required["Version"].as_str())) {
        let version = if local.contains(&module) { &release.module_version(module) } else { version };
        text += &format!("require {module} {version}\n");
    }
    for module in local.iter().filter(|module| !module.starts_with("k8s.io/sample-")) {
        text += &format!("replace {module} => {module} {}\n", release.module_version(module));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn release(name: &str) -> Release {
        Release::parse(name).expect("the release is known")
    }

    #[test]
    fn build_tags_name_the_releases_in_between() {
        for (name, tags) in [("1.34", "before1.35,before1.36"), ("1.36", ""), ("1.37", "since1.37")] {
            assert_eq!(release(name).build_tags(), tags, "{name}");
        }
        assert!(Release::parse("1.30").is_err_and(|error| error.ends_with("1.31, 1.32, 1.33, 1.34, 1.35, 1.36, 1.37")));
    }

    #[test]
    fn modules_in_folders_of_kubernetes_become_published_ones() {
        let required =
            [("k8s.io/api", "v0.0.0"), ("k8s.io/klog/v2", "v2.130.1")].map(|(path, version)| json!({"Path": path, "Version": version}));
        let replaced = ["k8s.io/api", "k8s.io/kube-proxy", "k8s.io/sample-controller"].map(|path| json!({"Old": {"Path": path}}));
        let text = module_text(release("1.31"), &json!({"Require": required, "Replace": replaced}));
        let expected = "require k8s.io/api v0.31.14\nrequire k8s.io/klog/v2 v2.130.1\nreplace k8s.io/api => k8s.io/api v0.31.14\n\
                        replace k8s.io/kube-proxy => k8s.io/kube-proxy v0.31.11\n";
        assert!(text.ends_with(expected), "{text}");
    }
}

//! Writes `licenses.txt`: the licenses of Rollscope and of the packages whose code is published with it. Copies `NOTICE` beside it.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::bundle;
use crate::command;
use crate::files;
use crate::node;
use crate::project::Project;
use crate::wasm::Profile;
use crate::wasm_std::TARGET;

const NAME: &str = "licenses.txt";
const NOTICE: &str = "NOTICE";

struct Package {
    /// The name and the version.
    name: String,
    /// An SPDX expression, or the name of the file with the license.
    license: String,
    folder: PathBuf,
}

pub(crate) fn write(project: &Project, folder: &Path) -> Result<()> {
    let mut packages = crates(project)?;
    packages.extend(npm_packages(project)?);
    let (same, other): (Vec<_>, Vec<_>) = packages.iter().partition(|package| allows_apache(&package.license));
    let mut text = format!("{}\n\n", files::read(&project.root().join("LICENSE"))?.trim_end());
    text += "This is the license of Rollscope. The following packages, of which it contains code, can be used under the same license:\n\n";
    text += "The Rust standard library\n";
    for package in &same {
        text += &format!("{}\n", package.name);
    }
    text += &format!("\n---- {}", files::read(&project.root().join(NOTICE))?);
    for package in &same {
        for notice in texts(&package.folder, &["NOTICE"])? {
            text += &section(package, &notice);
        }
    }
    text += "\nThese packages have other licenses:\n";
    for package in &other {
        let mut licenses = texts(&package.folder, &["LICENSE", "LICENCE", "COPYING", "NOTICE"])?;
        if licenses.is_empty() {
            licenses.push(first_comment(&files::read(&package.folder.join("src/lib.rs"))?).to_owned());
        }
        let license = licenses.join("\n\n");
        ensure!(!license.is_empty(), "{} has no text of its license", package.name);
        text += &section(package, &license);
    }
    files::copy(&project.root().join(NOTICE), &folder.join(NOTICE))?;
    files::write(&folder.join(NAME), &text)
}

fn section(package: &Package, text: &str) -> String {
    format!("\n---- {} ({})\n\n{}\n", package.name, package.license, text.trim())
}

/// Returns whether a package can be used under the license of Rollscope alone. `/` is the old form of `OR`.
fn allows_apache(license: &str) -> bool {
    !license.contains("AND") && license.split([' ', '/']).any(|word| word == "Apache-2.0")
}

/// Returns the texts of the files whose names begin with one of these words.
fn texts(folder: &Path, beginnings: &[&str]) -> Result<Vec<String>> {
    let mut paths = files::list(folder)?;
    paths.retain(|path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy().to_uppercase();
        path.is_file() && beginnings.iter().any(|beginning| name.starts_with(beginning))
    });
    paths.iter().map(|path| files::read(path)).collect()
}

/// Some packages have their license only at the top of their source.
fn first_comment(source: &str) -> &str {
    source.trim_start().strip_prefix("/*").and_then(|rest| rest.split_once("*/")).map_or("", |(comment, _)| comment)
}

/// Returns the crates that are compiled into the page. Procedural macros only run during the build.
fn crates(project: &Project) -> Result<Vec<Package>> {
    let mut tree = command::cargo(project);
    tree.args(["tree", "--package", "rollscope-web", "--target", TARGET, "--edges", "normal,no-proc-macro"]);
    let tree = command::output(tree.args(["--prefix", "none", "--format", "{p}"]))?;
    let used: BTreeSet<String> = tree.lines().filter_map(name_of_crate).collect();
    let mut metadata = command::cargo(project);
    let metadata = command::output(metadata.args(["metadata", "--format-version", "1", "--filter-platform", TARGET]))?;
    let metadata: Value = serde_json::from_str(&metadata).context("`cargo metadata` prints JSON")?;
    let all = metadata["packages"].as_array().context("`cargo metadata` lists packages")?;
    let mut packages = Vec::new();
    for json in all.iter().filter(|json| !json["source"].is_null()) {
        let manifest = Path::new(json["manifest_path"].as_str().context("a crate has a manifest")?);
        let package = package(json, manifest.parent().context("a manifest lies in a folder")?)?;
        if used.contains(&package.name) {
            packages.push(package);
        }
    }
    Ok(packages)
}

/// Returns `serde 1.0.229` for `serde v1.0.229 (*)`.
fn name_of_crate(line: &str) -> Option<String> {
    let mut words = line.split(' ');
    Some(format!("{} {}", words.next()?, words.next()?.strip_prefix('v')?))
}

/// Returns the npm packages whose files were bundled.
fn npm_packages(project: &Project) -> Result<Vec<Package>> {
    let metafile = node::read_json(&bundle::metafile(project, Profile::Release))?;
    let inputs = metafile["inputs"].as_object().context("esbuild's metafile lists no inputs")?;
    let folders: BTreeSet<&str> = inputs.keys().filter_map(|input| npm_folder(input)).collect();
    let read = |folder: &str| {
        let folder = project.root().join(folder);
        package(&node::read_json(&folder.join("package.json"))?, &folder)
    };
    folders.into_iter().map(read).collect()
}

/// Returns the folder of the npm package to which a file belongs.
fn npm_folder(file: &str) -> Option<&str> {
    const PARENT: &str = "node_modules/";
    let start = file.rfind(PARENT)? + PARENT.len();
    let slashes = if file[start..].starts_with('@') { 2 } else { 1 };
    let (length, _) = file[start..].match_indices('/').nth(slashes - 1)?;
    Some(&file[..start + length])
}

fn package(json: &Value, folder: &Path) -> Result<Package> {
    let text = |field: &str| json[field].as_str().with_context(|| format!("the package in {} has no {field}", folder.display()));
    Ok(Package {
        name: format!("{} {}", text("name")?, text("version")?),
        license: text("license").or_else(|_| text("license_file"))?.to_owned(),
        folder: folder.to_path_buf(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_choice_of_licenses_includes_apache_and_a_combination_does_not() {
        let cases = [
            ("MIT OR Apache-2.0", true),
            ("Apache-2.0/MIT", true),
            ("Apache-2.0", true),
            ("MIT", false),
            ("(MIT OR Apache-2.0) AND Unicode-3.0", false),
        ];
        for (license, expected) in cases {
            assert_eq!(allows_apache(license), expected, "{license}");
        }
    }

    #[test]
    fn a_bundled_file_belongs_to_the_innermost_npm_package() {
        let cases = [
            ("web/node_modules/uplot/dist/uPlot.esm.js", Some("web/node_modules/uplot")),
            ("web/node_modules/@codemirror/view/dist/index.js", Some("web/node_modules/@codemirror/view")),
            ("web/node_modules/a/node_modules/b/index.js", Some("web/node_modules/a/node_modules/b")),
            ("web/js/boot.js", None),
        ];
        for (file, expected) in cases {
            assert_eq!(npm_folder(file), expected, "{file}");
        }
    }
}

//! Rules for the sources of this repository, such as the order of the layers and the length of files.
//!
//! Each test lists all violations with their file and line.

use crate::files;
use std::fs;
use std::path::Path;

/// The layers in order. Each may only use the ones before it.
const LAYERS: [&str; 11] = [
    "rollscope-documentation",
    "rollscope-api",
    "rollscope-words",
    "rollscope-cluster",
    "rollscope-kubectl",
    "rollscope-manifest",
    "rollscope-playground",
    "rollscope-plan",
    "rollscope-figure",
    "rollscope-conformance",
    "rollscope-web",
];
const LINES_PER_FILE: usize = 500;

struct Source {
    /// Relative to the root of the repository, with slashes.
    path: String,
    text: String,
}

impl Source {
    fn is_rust(&self) -> bool {
        has_extension(&self.path, "rs")
    }

    fn is_generated(&self) -> bool {
        self.text.lines().take(5).any(|line| line.contains("@generated"))
    }

    /// Returns the numbered lines without comments, which may mention what code must not use.
    fn code(&self) -> impl Iterator<Item = (usize, &str)> {
        let lines = self.text.lines().enumerate();
        lines.map(|(index, line)| (index + 1, line)).filter(|(_, line)| !line.trim_start().starts_with("//"))
    }
}

/// Returns all text files of the repository.
fn sources() -> Vec<Source> {
    let root = files::root();
    let read = |path: &Path| {
        let text = fs::read_to_string(path).ok()?;
        let path = path.strip_prefix(&root).expect("the file is below the root");
        Some(Source { path: path.to_string_lossy().replace('\\', "/"), text })
    };
    files::below("").iter().filter_map(|path| read(path)).collect()
}

fn has_extension(path: &str, extension: &str) -> bool {
    Path::new(path).extension().is_some_and(|found| found == extension)
}

fn assert_none(violations: &[String], rule: &str) {
    assert!(violations.is_empty(), "{rule}:\n  {}", violations.join("\n  "));
}

#[test]
fn each_layer_uses_only_the_layers_before_it() {
    let mut violations = Vec::new();
    for source in sources().iter().filter(|source| source.path.ends_with("Cargo.toml")) {
        let Some(name) = package_name(&source.text) else { continue };
        let Some(level) = level(name) else { continue };
        for used in dependencies(&source.text) {
            if self::level(used).is_some_and(|used_level| used_level >= level) {
                violations.push(format!("{}: {name} uses {used}", source.path));
            }
        }
    }
    assert_none(&violations, "a layer may only use the layers before it");
}

/// Returns the position of a package in the layers. The command-line tool, the page and its embedded form share the last one.
fn level(package: &str) -> Option<usize> {
    let layer = if ["rollscope-cli", "rollscope-embed"].contains(&package) { "rollscope-web" } else { package };
    LAYERS.iter().position(|name| *name == layer)
}

fn package_name(manifest: &str) -> Option<&str> {
    manifest.lines().find_map(|line| line.strip_prefix("name = \"")?.strip_suffix('"'))
}

/// Returns the dependencies of a package. Tests may use any crate, so `dev-dependencies` are skipped.
fn dependencies(manifest: &str) -> Vec<&str> {
    let mut section = "";
    let mut names = Vec::new();
    for line in manifest.lines() {
        if line.starts_with('[') {
            section = line;
            names.extend(line.strip_prefix("[dependencies.").and_then(|rest| rest.strip_suffix(']')));
        } else if section == "[dependencies]" {
            names.extend(line.split(['.', ' ', '=']).next().filter(|name| !name.is_empty() && !name.starts_with('#')));
        }
    }
    names
}

#[test]
fn no_file_has_more_than_500_lines() {
    let extensions = ["rs", "js", "mjs", "css"];
    let long = |source: &Source| {
        let lines = source.text.lines().count();
        let is_long = extensions.iter().any(|extension| has_extension(&source.path, extension)) && lines > LINES_PER_FILE;
        (is_long && !source.is_generated()).then(|| format!("{}: {lines} lines", source.path))
    };
    let violations: Vec<String> = sources().iter().filter_map(long).collect();
    assert_none(&violations, &format!("a file has at most {LINES_PER_FILE} lines"));
}

#[test]
fn every_rust_file_begins_with_a_description() {
    let headless = |source: &&Source| source.is_rust() && !source.text.starts_with("//! ");
    let violations: Vec<String> = sources().iter().filter(headless).map(|source| source.path.clone()).collect();
    assert_none(&violations, "a Rust file begins with `//! ` and a description");
}

#[test]
fn only_the_browser_folder_calls_the_browser() {
    let words = ["web_sys", "js_sys", "wasm_bindgen", "gloo"];
    let allowed = ["web/src/browser/", "web/src/main.rs", "crates/bench/", "crates/embed/", "crates/xtask/"];
    let mut violations = Vec::new();
    let is_checked = |path: &str| path != "tests/tidy.rs" && !allowed.iter().any(|allowed| path.starts_with(allowed));
    for source in sources().iter().filter(|source| source.is_rust() && is_checked(&source.path)) {
        for (number, line) in source.code().filter(|(_, line)| words.iter().any(|word| line.contains(word))) {
            violations.push(format!("{}:{number}: {}", source.path, line.trim()));
        }
    }
    assert_none(&violations, "calls into the browser belong in web/src/browser/");
}

#[test]
fn every_exception_to_a_lint_has_a_reason() {
    let mut violations = Vec::new();
    for source in sources().iter().filter(|source| source.is_rust() && source.path != "tests/tidy.rs") {
        for opening in ["#[allow(", "#![allow(", "#[expect(", "#![expect("] {
            for (position, _) in source.text.match_indices(opening) {
                let attribute = source.text[position..].split(']').next().unwrap_or_default();
                if !attribute.contains("reason") {
                    let number = source.text[..position].lines().count() + 1;
                    violations.push(format!("{}:{number}: {attribute}]", source.path));
                }
            }
        }
    }
    assert_none(&violations, "an exception to a lint needs `reason = \"…\"`");
}

#[test]
fn no_test_is_ignored() {
    let ignored = |source: &Source| {
        let lines = source.code().filter(|(_, line)| line.trim_start().starts_with("#[ignore"));
        lines.map(|(number, _)| format!("{}:{number}", source.path)).collect::<Vec<_>>()
    };
    let violations: Vec<String> = sources().iter().filter(|source| source.is_rust()).flat_map(ignored).collect();
    assert_none(&violations, "remove ignored tests or make them pass");
}

#[test]
fn no_source_contains_a_path_of_a_development_machine() {
    // Joined at run time, so that this file does not contain them.
    let words = [["/work", "/main"].concat(), ["/work", "/shared"].concat(), ["artif", "actory"].concat()];
    let mut violations = Vec::new();
    for source in sources() {
        for (index, line) in source.text.lines().enumerate() {
            if let Some(word) = words.iter().find(|word| line.contains(word.as_str())) {
                violations.push(format!("{}:{}: {word}", source.path, index + 1));
            }
        }
    }
    assert_none(&violations, "these paths exist only on one machine");
}

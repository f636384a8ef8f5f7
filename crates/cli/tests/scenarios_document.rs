//! Runs the examples of `docs/scenarios.md`. `UPDATE=1` writes what the commands print into the document.

use rollscope_playground::scenario::parse;
use std::path::{Path, PathBuf};
use std::process::Command;

const DOCUMENT: &str = "docs/scenarios.md";
/// Defaults for the keys that an example omits.
const REST: [(&str, &str); 5] = [
    ("scenario:", "scenario: v1\n"),
    ("name:", "name: part\n"),
    ("about:", "about: A part of a scenario.\n"),
    ("steps:", "steps: []\n"),
    ("until:", "until: 1m\n"),
];

fn path_of(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(name)
}

/// Completes an example that shows only some keys of a scenario.
fn completed(example: &str) -> String {
    let is_missing = |key: &str| !example.lines().any(|line| line.starts_with(key));
    let rest: String = REST.iter().filter(|(key, _)| is_missing(key)).map(|(_, line)| *line).collect();
    rest + example
}

/// Runs a command line and returns what it prints.
fn run(line: &str, folder: &Path) -> String {
    let words = line.split_whitespace().skip(1);
    let output = Command::new(env!("CARGO_BIN_EXE_rollscope")).args(words).current_dir(folder).output().expect("the program runs");
    String::from_utf8([output.stdout, output.stderr].concat()).expect("the output is text")
}

/// Runs the commands of a console block. Returns them with what they print.
fn console(block: &str, folder: &Path) -> String {
    block
        .lines()
        .filter(|line| line.starts_with("$ "))
        .map(|line| format!("{line}\n{}", run(line.trim_start_matches("$ "), folder)))
        .collect()
}

#[test]
fn the_examples_of_the_document_work() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
    let text = std::fs::read_to_string(path_of(DOCUMENT)).expect("the document exists");
    let (mut actual, mut is_block) = (Vec::new(), false);
    for part in text.split("```") {
        let (kind, body) = part.split_once('\n').unwrap_or_default();
        actual.push(match kind {
            "yaml" if is_block => {
                let example = completed(body);
                let name = example.lines().find_map(|line| line.strip_prefix("name: ")).unwrap_or_default();
                std::fs::write(folder.join(format!("{name}.yaml")), &example).expect("the file can be written");
                assert!(name == "mistake" || parse(&example, None).is_ok(), "{:?}\n{example}", parse(&example, None));
                part.to_string()
            }
            "console" if is_block => format!("{kind}\n{}", console(body, folder)),
            _ => part.to_string(),
        });
        is_block = !is_block;
    }
    let actual = actual.join("```");
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(path_of(DOCUMENT), actual).expect("the document can be written");
    } else {
        assert!(text == actual, "the document shows something else:\n{actual}");
    }
}

//! Every text that users read has a translation with the same placeholders, and no translation is unused.

use crate::files;
use rollscope_words::{Language, english_texts};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// Calls whose argument is translated.
const CALLS: [&str; 13] = [
    "t(",
    "tf(",
    "key(",
    ".word(",
    ".say(",
    ".stuck(",
    ".sentence(",
    ".row(",
    ".total(",
    "with_tag(",
    "with_text(",
    "Hint::new(",
    ".hint(",
];
/// The same in the kubectl crate: its own output is never translated, but hints and notes are.
const CALLS_IN_KUBECTL: [&str; 4] = ["key(", ".say(", "Hint::new(", ".hint("];
/// Commands are not translated.
const COMMAND: &str = "kubectl ";

/// Returns all string literals of a source file, each with the code before it on its line.
fn literals(source: &str) -> Vec<(String, String)> {
    let source = source.split("#[cfg(test)]").next().unwrap_or_default();
    let mut literals = Vec::new();
    for line in join_literals(source).lines() {
        let line = line.trim_start();
        if line.starts_with("//") {
            continue;
        }
        let (mut rest, mut before) = (line, String::new());
        while let Some((head, tail)) = rest.split_once('"') {
            before.push_str(head);
            let mut text = String::new();
            let mut chars = tail.char_indices();
            let mut end = tail.len();
            while let Some((index, c)) = chars.next() {
                match c {
                    '\\' => text.extend(chars.next().map(|(_, escaped)| if escaped == 'n' { '\n' } else { escaped })),
                    '"' => {
                        end = index + 1;
                        break;
                    }
                    c => text.push(c),
                }
            }
            literals.push((before.trim_end().to_string(), text));
            before.push_str("\"\"");
            rest = &tail[end..];
        }
    }
    literals
}

/// Joins literals that span several lines, and moves a literal to the line of the call that it belongs to.
fn join_literals(source: &str) -> String {
    let mut out = String::new();
    let mut continues = false;
    for line in source.lines() {
        if std::mem::replace(&mut continues, line.ends_with('\\')) {
            out.push_str(line.trim_start().trim_end_matches('\\'));
            out.push_str(if continues { "" } else { "\n" });
            continue;
        }
        let line = line.trim_end_matches('\\');
        let starts_literal = line.trim_start().starts_with('"') && out.trim_end().ends_with('(');
        if starts_literal {
            out.truncate(out.trim_end().len());
            out.push_str(line.trim_start());
        } else {
            out.push_str(line);
        }
        out.push_str(if continues { "" } else { "\n" });
    }
    out
}

fn is_call(before: &str, calls: &[&str]) -> bool {
    calls.iter().any(|call| {
        before.strip_suffix(call).is_some_and(|rest| {
            !call.starts_with(|c: char| c.is_alphabetic()) || !rest.ends_with(|c: char| c.is_alphanumeric() || c == '_' || c == '.')
        })
    })
}

/// Returns the placeholders of a text in alphabetical order. `{}` gets a number.
fn placeholders(text: &str) -> Vec<String> {
    let mut next = 0;
    let mut names: Vec<String> = text
        .split('{')
        .skip(1)
        .filter_map(|part| part.split_once('}'))
        .map(|(name, _)| {
            next += 1;
            if name.is_empty() { (next - 1).to_string() } else { name.to_string() }
        })
        .collect();
    names.sort();
    names
}

/// Returns whether users read a literal.
fn is_shown(file: &Path, before: &str, text: &str) -> bool {
    let within = |name: &str| file.components().any(|part| part.as_os_str() == name);
    if file.ends_with("api/src/not_modelled.rs") || file.ends_with("api/src/release/facts.rs") {
        // Unlike the names of fields, sentences contain spaces.
        return text.contains(' ') && !before.ends_with("expect(");
    }
    if within("kubectl") {
        return is_call(before, &CALLS_IN_KUBECTL) && !text.starts_with(COMMAND);
    }
    let is_shown = is_call(before, &CALLS) || within("web") && is_prose(before, text);
    is_shown && !text.starts_with(COMMAND)
}

/// Code before literals that users never read.
const HIDDEN: [&str; 4] = ["expect(", "class=", "class={", "reason ="];
/// Literals that contain spaces but are selectors, keys or parts of commands.
const NO_PROSE: [&str; 5] = ["pods m", "pods s", "wait stuck", "An experiment from the page.", "rollout undo"];

/// Returns whether a literal of the page consists of several words.
fn is_prose(before: &str, text: &str) -> bool {
    let chars: Vec<char> = text.chars().collect();
    let has_words = chars.windows(3).any(|three| three[0].is_alphabetic() && three[1] == ' ' && three[2].is_alphabetic());
    has_words && !text.starts_with('<') && !HIDDEN.iter().any(|call| before.ends_with(call)) && !NO_PROSE.contains(&text)
}

#[test]
fn every_text_is_translated_and_every_translation_is_used() {
    let root = files::root();
    let mut paths = Vec::from(
        ["not_modelled.rs", "hint.rs", "first_design/manifests.rs", "release.rs", "release/facts.rs"]
            .map(|name| root.join("crates/api/src").join(name)),
    );
    for folder in [
        "web/src",
        "crates/embed/src",
        "crates/explain/src",
        "crates/figure/src",
        "crates/kubectl/src",
        "crates/manifest/src",
        "crates/plan/src",
        "crates/playground/src",
    ] {
        paths.extend(files::with_extension(folder, "rs"));
    }
    let (mut shown, mut all) = (BTreeMap::new(), BTreeSet::new());
    for path in &paths {
        let path_in_repository = path.strip_prefix(&root).expect("the file is below the root");
        for (before, text) in literals(&files::read(path)) {
            if is_shown(path_in_repository, &before, &text) && text.chars().any(char::is_alphabetic) {
                shown.insert(text.clone(), path_in_repository);
            }
            all.insert(text);
        }
    }
    assert!(shown.len() > 100, "only {} texts were found", shown.len());
    let translated: BTreeSet<&str> = english_texts(Language::ZhCn).collect();
    let missing = shown.iter().filter(|(text, _)| !translated.contains(text.as_str()));
    let missing: Vec<String> = missing.map(|(text, path)| format!("{}: {text:?}", path.display())).collect();
    assert!(missing.is_empty(), "these texts have no Chinese translation:\n{}", missing.join("\n"));
    let unused: Vec<&&str> = translated.iter().filter(|text| !all.contains(**text)).collect();
    assert!(unused.is_empty(), "these translations are not used: {unused:#?}");
}

#[test]
fn translations_have_the_same_placeholders() {
    for english in english_texts(Language::ZhCn) {
        let translation = Language::ZhCn.lookup(english).unwrap_or(english);
        assert_eq!(placeholders(english), placeholders(translation), "{english:?} {translation:?}");
    }
}

#[test]
fn translations_are_sorted_and_have_a_line_each() {
    let text = files::read(&files::root().join("crates/words/src/zh-CN.words.json"));
    let sorted: BTreeMap<String, String> = serde_json::from_str(&text).expect("the file is valid JSON");
    assert_eq!(text, serde_json::to_string_pretty(&sorted).expect("texts can be written") + "\n");
}

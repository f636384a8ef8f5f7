//! The one way in for files and pastes: decodes their bytes, and recognises a manifest, a dump, a scenario, a lesson or a link by its content.

use crate::dump::printout;
use crate::lesson::Course;
use crate::scenario::{Scenario, ScenarioError, parse};
use rollscope_api::hint::Hint;
use rollscope_api::limits::MAX_BYTES;
use rollscope_manifest::slips;
use rollscope_words::key;

/// The fragments of Rollscope's links begin with one of these.
const FRAGMENTS: [&str; 6] = ["s1:", "l1:", "c1:", "scenario/", "lesson/", "course/"];
/// Only a text with all of these is a dump. A dumped Deployment alone is more often meant as a manifest.
const DUMP_FIELDS: [&str; 4] = ["ownerReferences", "pod-template-hash", "creationTimestamp", "status"];
/// The fences that only a lesson has.
const LESSON_BLOCKS: [&str; 4] = ["console", "predict", "goal", "yaml cluster"];

/// The text of a file, without a byte order mark.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    pub text: String,
    /// The first line with bytes that are not valid in the file's encoding. As in kubectl, they have become U+FFFD.
    pub damaged_line: Option<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    Manifest,
    /// Objects of a real cluster, among them ReplicaSets or Pods that controllers have made. It can be applied as a manifest too.
    Dump,
    /// One of kubectl's tables, or the output of `describe`.
    Printout,
    Scenario,
    /// Or a course, which is passed on in the same ways.
    Lesson,
    /// The part of the link after the `#`.
    Link(String),
    /// The address of a file.
    Address,
    Unknown,
}

/// Decodes UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes when output is sent to a file.
pub fn decode(bytes: &[u8]) -> Result<Text, Hint> {
    if bytes.len() > MAX_BYTES {
        return Err(too_large());
    }
    let utf16 = |unit: fn([u8; 2]) -> u16| {
        let units: Vec<u16> = bytes[2..].as_chunks().0.iter().map(|&pair| unit(pair)).collect();
        String::from_utf16(&units).map_err(|_| String::from_utf16_lossy(&units))
    };
    let head = &bytes[..bytes.len().min(16)];
    let decoded = match bytes {
        [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => return Err(Hint::new("this is {}: save the file as UTF-8", &[&"UTF-32"])),
        [0xff, 0xfe, ..] => utf16(u16::from_le_bytes),
        [0xfe, 0xff, ..] => utf16(u16::from_be_bytes),
        [0x1f, 0x8b, ..] | [b'P', b'K', 3, 4, ..] => {
            return Err(key("this is an archive: unpack it, or render a chart with `helm template`").into());
        }
        _ if head.len() == 16 && head.as_chunks().0.iter().all(|&[a, b]| (a == 0) != (b == 0)) => {
            return Err(key("this is UTF-16 without a byte order mark: save the file as UTF-8").into());
        }
        _ if head.contains(&0) => return Err(key("this is not a text file").into()),
        _ => {
            let bytes = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes);
            str::from_utf8(bytes).map(str::to_string).map_err(|_| String::from_utf8_lossy(bytes).into_owned())
        }
    };
    Ok(match decoded {
        Ok(text) => Text { text, damaged_line: None },
        Err(text) => Text { damaged_line: text.lines().position(|line| line.contains('\u{fffd}')).map(|index| index + 1), text },
    })
}

/// Returns the reason why a file of more than `MAX_BYTES` is not read.
pub fn too_large() -> Hint {
    Hint::new("this is larger than {} MB, which is Rollscope's own limit", &[&(MAX_BYTES >> 20)])
}

/// Recognises a text, even if it has mistakes. The name of its file, which may be empty, only tells a lesson from a pasted manifest.
pub fn recognise(name: &str, text: &str) -> Content {
    let (mut has_title, mut has_block, mut has_object, mut is_scenario) = (false, false, false, false);
    // The indentation of the keys at the top level.
    let mut top = usize::MAX;
    for line in text.lines() {
        let start = line.trim_start_matches(|c: char| c.is_whitespace() || c == '>' || c == '\u{feff}');
        let depth = line.len() - start.len();
        has_title |= depth == 0 && start.starts_with("# ") && top > 0;
        let info = start.strip_prefix("```").or(start.strip_prefix("~~~")).map(|info| info.trim_matches(['`', '~', ' ']));
        has_block |= depth <= top && info.is_some_and(|info| LESSON_BLOCKS.iter().any(|block| info.starts_with(block)));
        let has_key = |keys: &[&str]| keys.iter().any(|key| start.trim_start_matches('"').strip_prefix(key).is_some_and(is_after_key));
        if has_key(&["scenario", "until"]) && depth <= top {
            (is_scenario, top) = (true, depth);
        } else if has_key(&["apiVersion", "kind"]) {
            (has_object, is_scenario, top) = (true, is_scenario && depth > top, top.min(depth));
        }
    }
    let flow = text.trim_start().strip_prefix('{').unwrap_or_default();
    let in_flow = |key: &str| [format!("\"{key}\":"), format!("{key}: ")].iter().filter_map(|key| flow.find(key)).min();
    let is_flow_scenario = in_flow("scenario").is_some_and(|at| in_flow("apiVersion").is_none_or(|other| at < other));
    match () {
        () if Course::is_one(text) => Content::Lesson,
        () if name.ends_with(".md") && (has_title || has_block || !has_object) || has_title && has_block => Content::Lesson,
        () if is_scenario || !has_object && is_flow_scenario => Content::Scenario,
        () if DUMP_FIELDS.iter().all(|field| text.contains(field)) && !name.ends_with(".md") => Content::Dump,
        () if has_object || in_flow("kind").is_some() => Content::Manifest,
        () if printout(text).is_some() => Content::Printout,
        () => link(text).unwrap_or(if text.contains("apiVersion") { Content::Manifest } else { Content::Unknown }),
    }
}

fn is_after_key(rest: &str) -> bool {
    rest.trim_start_matches(['"', ' ']).starts_with([':', '：'])
}

/// Finds a link, even within a sentence or HTML, or broken into lines by a mail program.
fn link(text: &str) -> Option<Content> {
    let text = text.trim();
    let is_fragment = |text: &&str| FRAGMENTS.iter().any(|start| text.starts_with(start));
    let Some(fragment) = [text].into_iter().chain(text.match_indices('#').map(|(at, _)| &text[at + 1..])).find(is_fragment) else {
        return (rollscope_kubectl::is_url(text) && !text.contains(char::is_whitespace)).then_some(Content::Address);
    };
    // A packed link knows its length, so what follows it does no harm.
    let is_packed = fragment.as_bytes()[2] == b':';
    let is_in_name = |c: &char| c.is_alphanumeric() || "-_/".contains(*c);
    let fragment = if is_packed { fragment.split_whitespace().collect() } else { fragment.chars().take_while(is_in_name).collect() };
    Some(Content::Link(fragment))
}

/// Parses a scenario. Unlike a manifest, which kubectl would have to read too, it is repaired without asking.
pub fn scenario(text: &str) -> Result<Scenario, ScenarioError> {
    parse(text, None).or_else(|error| {
        let Some(repair) = slips::repair(text) else { return Err(error) };
        let slip = &repair.slips[0];
        // The slip comes first unless it is only a warning, because the other error may be its consequence.
        let first = if slip.warning.is_some() { error } else { ScenarioError { at: slip.at, message: slip.hint.clone() } };
        parse(&repair.text, None).map_err(|_| first)
    })
}

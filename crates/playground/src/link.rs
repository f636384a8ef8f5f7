//! Links that hold a whole experiment, so that no server has to store it.
//!
//! The fragment of a link is `scenario/NAME` for a scenario of the gallery, or `s1:` and a scenario file:
//!
//! ```text
//! s1:  AAFF  K  q7Zx  …
//! |    |     |  |     the scenario in one line of JSON, deflated, in base64url
//! |    |     |  checksum of everything else
//! |    |     the sum of the four characters before it
//! |    number of characters after this one and the next
//! format of what is deflated
//! ```
//!
//! `l1:` and a lesson is the same for a lesson, which is Markdown. `c1:` holds a comparison, as `compare/stored.rs` writes it.
//!
//! Later formats keep this frame, so that every release can tell a newer link from a damaged one. `tests/links` holds links of all formats.

use crate::compare::Runs;
use crate::gallery::Example;
use crate::scenario::{Scenario, ScenarioError, parse};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use crc::{CRC_24_OPENPGP, Crc, NoTable};
use miniz_oxide::deflate::core::{CompressorOxide, TDEFLFlush, compress_to_output, create_comp_flags_from_zip_params};
use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress};
use rollscope_api::limits::MAX_BYTES;
use rollscope_words::Language;
use std::fmt;

const FORMAT: u32 = 1;
const PREFIX: &str = "s1:";
/// The beginning of a link that holds a lesson.
pub const LESSON_PREFIX: &str = "l1:";
/// The beginning of a link that holds a comparison.
pub const COMPARISON_PREFIX: &str = "c1:";
const EXAMPLE_PREFIX: &str = "scenario/";
/// Lengths in characters of the parts between the prefix and the scenario.
const LENGTH_DIGITS: usize = 4;
const CHECKSUM_LENGTH: usize = 4;
/// The room for the text of a link, in bytes. Few links need the second try.
const TEXT_SIZES: [usize; 2] = [1 << 20, MAX_BYTES];
const DIGITS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
/// The compression dictionary: texts that are common in scenario files. Line breaks are ignored. Changing it breaks existing links.
const DICTIONARY: &str = include_str!("link/dictionary-s1.txt");

/// The experiment of a link.
#[derive(Clone, Debug, PartialEq)]
pub enum Link {
    Example(&'static Example),
    Scenario(Box<Scenario>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// The end is missing.
    CutOff {
        arrived: usize,
        /// `None` if the part with the length is missing, too.
        sent: Option<usize>,
    },
    /// Some characters are not those that were sent.
    Changed,
    /// The link is intact, but has this later format.
    NewerFormat(u32),
    /// The link is intact, but its scenario has something that this release does not know.
    NewerScenario(ScenarioError),
    NoExample(String),
}

impl Link {
    pub fn into_scenario(self) -> Scenario {
        match self {
            Link::Example(example) => example.scenario(),
            Link::Scenario(scenario) => *scenario,
        }
    }
}

impl LinkError {
    /// Says in one sentence what is wrong.
    pub fn problem(&self, language: Language) -> String {
        match self {
            LinkError::CutOff { .. } => language.say("This link is cut off.", &[]),
            LinkError::Changed => language.say("This link has been altered.", &[]),
            LinkError::NewerFormat(_) | LinkError::NewerScenario(_) => language.say("This link needs a newer Rollscope.", &[]),
            LinkError::NoExample(name) => language.say("There is no scenario {}.", &[name]),
        }
    }

    /// Says more about it, and what to do.
    pub fn advice(&self, language: Language) -> String {
        match self {
            LinkError::CutOff { arrived, sent: Some(sent) } => {
                language.say("{} of {} characters arrived. Copy it again, or ask for the file.", &[arrived, sent])
            }
            LinkError::CutOff { sent: None, .. } => language.say("Copy it again, or ask for the file.", &[]),
            LinkError::Changed => language.say("Its checksum does not match. Copy it again, or ask for the file.", &[]),
            LinkError::NewerFormat(format) => language.say(
                "It has format s{}; this release reads s{}. Reload the page, or open the link in a newer Rollscope.",
                &[format, &FORMAT],
            ),
            LinkError::NewerScenario(error) => language.say(
                "It contains something that this release does not support: {}. Reload the page, or open the link in a newer Rollscope.",
                &[&language.translate(&error.message)],
            ),
            LinkError::NoExample(_) => language.say("Choose one from the list of scenarios.", &[]),
        }
    }
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.problem(Language::En), self.advice(Language::En))
    }
}

/// Returns the fragment of a link to a scenario, without the `#`. It ends in a letter or digit.
pub fn encode(scenario: &Scenario) -> String {
    pack(PREFIX, &scenario.to_json())
}

/// Returns the fragment of a link that holds the text of a lesson.
pub fn encode_lesson(text: &str) -> String {
    pack(LESSON_PREFIX, text)
}

/// Returns the fragment of a link that holds a comparison.
pub fn encode_comparison(runs: &Runs) -> String {
    pack(COMPARISON_PREFIX, &runs.to_text())
}

fn pack(prefix: &str, text: &str) -> String {
    let mut packed = deflate(text.as_bytes());
    let mut text = URL_SAFE_NO_PAD.encode(&packed);
    if text.ends_with(['-', '_']) {
        // Many programs leave these out of a link at its end. Another byte, which is ignored, makes the last character a letter.
        packed.push(0);
        text = URL_SAFE_NO_PAD.encode(&packed);
    }
    let length = length_digits(CHECKSUM_LENGTH + text.len());
    format!("{prefix}{length}{}{text}", checksum(prefix, &length, &text))
}

/// Reads the fragment of a link, without the `#`. Ignores what was pasted after the link. Of a comparison, it returns the first run.
pub fn decode(fragment: &str) -> Result<Link, LinkError> {
    if let Some(runs) = decode_comparison(fragment) {
        return runs.map(|runs| Link::Scenario(Box::new(runs.into_first())));
    }
    if let Some(name) = fragment.strip_prefix(EXAMPLE_PREFIX) {
        let name = name.split(|c: char| !c.is_ascii_alphanumeric() && c != '-').next().unwrap_or_default();
        return Example::find(name).map(Link::Example).ok_or_else(|| LinkError::NoExample(name.to_string()));
    }
    let text = unpack(PREFIX, fragment)?;
    // The release that wrote an intact link could read it.
    parse(&text, None).map(|scenario| Link::Scenario(Box::new(scenario))).map_err(LinkError::NewerScenario)
}

/// Reads the text of a lesson from the fragment of a link.
pub fn decode_lesson(fragment: &str) -> Result<String, LinkError> {
    unpack(LESSON_PREFIX, fragment)
}

/// Reads a comparison from the fragment of a link. Returns `None` for other kinds of links.
pub fn decode_comparison(fragment: &str) -> Option<Result<Runs, LinkError>> {
    let is_one = fragment.strip_prefix('c').is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
    is_one.then(|| Runs::parse(&unpack(COMPARISON_PREFIX, fragment)?).map_err(LinkError::NewerScenario))
}

fn unpack(prefix: &str, fragment: &str) -> Result<String, LinkError> {
    let packed = unframe(prefix, fragment)?;
    URL_SAFE_NO_PAD.decode(packed).ok().and_then(|bytes| inflate(&bytes)).ok_or(LinkError::Changed)
}

/// Returns the deflated text of an intact link.
fn unframe<'f>(prefix: &str, fragment: &'f str) -> Result<&'f str, LinkError> {
    let cut_off = |sent| LinkError::CutOff { arrived: fragment.chars().count(), sent };
    if prefix.starts_with(fragment) || EXAMPLE_PREFIX.starts_with(fragment) {
        return Err(cut_off(None));
    }
    let (head, rest) = fragment.split_at(fragment.find(':').ok_or(LinkError::Changed)? + 1);
    let format: u32 = head[..head.len() - 1].strip_prefix(&prefix[..1]).and_then(|number| number.parse().ok()).ok_or(LinkError::Changed)?;
    let (length, rest) = split(rest, LENGTH_DIGITS + 1, || cut_off(None))?;
    let count = read_length(length).ok_or(LinkError::Changed)?;
    let (content, _) = split(rest, count, || cut_off(Some(fragment.len() - rest.len() + count)))?;
    match content.split_at_checked(CHECKSUM_LENGTH) {
        Some((sum, text)) if sum == checksum(head, length, text) => {
            if format == FORMAT {
                Ok(text)
            } else {
                Err(LinkError::NewerFormat(format))
            }
        }
        _ => Err(LinkError::Changed),
    }
}

/// Splits a text after so many bytes. A link is ASCII, so another character in the way is a change.
fn split(text: &str, at: usize, cut_off: impl Fn() -> LinkError) -> Result<(&str, &str), LinkError> {
    text.split_at_checked(at).ok_or_else(|| if text.len() < at { cut_off() } else { LinkError::Changed })
}

/// Writes a length in base 64, followed by the sum of its digits.
fn length_digits(length: usize) -> String {
    let digits = (0..LENGTH_DIGITS).rev().map(|place| length >> (6 * place) & 63);
    let sum = digits.clone().sum::<usize>() & 63;
    digits.chain([sum]).map(|digit| char::from(DIGITS[digit])).collect()
}

fn read_length(text: &str) -> Option<usize> {
    let digits = text.bytes().map(|byte| DIGITS.iter().position(|digit| *digit == byte)).collect::<Option<Vec<usize>>>()?;
    let length = digits[..LENGTH_DIGITS].iter().fold(0, |length, digit| length << 6 | digit);
    (length_digits(length) == text).then_some(length)
}

/// Returns the checksum of a link in four characters. It differs whenever up to three characters in a row have changed.
fn checksum(prefix: &str, length: &str, text: &str) -> String {
    let crc = Crc::<u32, NoTable>::new(&CRC_24_OPENPGP).checksum(format!("{prefix}{length}{text}").as_bytes());
    URL_SAFE_NO_PAD.encode(&crc.to_be_bytes()[1..])
}

fn without_line_breaks(text: &str) -> Vec<u8> {
    text.bytes().filter(|byte| !matches!(byte, b'\r' | b'\n')).collect()
}

/// Compresses a text that may refer to the dictionary.
fn deflate(text: &[u8]) -> Vec<u8> {
    const BEST: i32 = 10;
    const RAW: i32 = -15;
    // Short texts are often shorter with the fixed code, which needs no table.
    const STRATEGIES: [i32; 2] = [0, 4];
    let dictionary = without_line_breaks(DICTIONARY);
    let compress = |strategy: i32| {
        let mut compressor = CompressorOxide::new(create_comp_flags_from_zip_params(BEST, RAW, strategy));
        // The reader has the dictionary, so its compressed form is dropped.
        compress_to_output(&mut compressor, &dictionary, TDEFLFlush::Sync, |_| true);
        let mut out = Vec::new();
        compress_to_output(&mut compressor, text, TDEFLFlush::Finish, |bytes| {
            out.extend_from_slice(bytes);
            true
        });
        out
    };
    STRATEGIES.into_iter().map(compress).min_by_key(Vec::len).unwrap_or_default()
}

/// Unpacks the part of a link after its checksum. Returns `None` if it is no compressed text, or if the text is too long.
pub fn inflate(bytes: &[u8]) -> Option<String> {
    let mut out = without_line_breaks(DICTIONARY);
    let start = out.len();
    for size in TEXT_SIZES {
        out.resize(start + size, 0);
        let flags = TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
        match decompress(&mut DecompressorOxide::new(), bytes, &mut out, start, flags) {
            (TINFLStatus::Done, _, length) => return String::from_utf8(out.get(start..start + length)?.to_vec()).ok(),
            (TINFLStatus::HasMoreOutput, ..) => {}
            _ => break,
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns an intact link with any format and text.
    fn frame(format: u32, text: &str) -> String {
        let text = URL_SAFE_NO_PAD.encode(deflate(text.as_bytes()));
        let length = length_digits(CHECKSUM_LENGTH + text.len());
        let prefix = format!("s{format}:");
        format!("{prefix}{length}{}{text}", checksum(&prefix, &length, &text))
    }

    #[test]
    fn the_dictionary_never_changes_whatever_its_line_breaks() {
        for line_break in ["\n", "\r\n"] {
            let dictionary = without_line_breaks(&DICTIONARY.replace('\n', line_break));
            let checksum = Crc::<u32, NoTable>::new(&crc::CRC_32_ISO_HDLC).checksum(&dictionary);
            assert_eq!((dictionary.len(), checksum), (7_600, 0x3287_4521), "existing links need this dictionary: add a new format instead");
        }
    }

    #[test]
    fn an_intact_link_that_cannot_be_read_is_newer() {
        let message = |format, text| decode(&frame(format, text)).map_err(|error| error.to_string()).expect_err("it cannot be read");
        assert!(message(2, "x").starts_with("This link needs a newer Rollscope. It has format s2; this release reads s1."));
        let scenario = r#"{"scenario":"v1","name":"a","about":"A.","steps":[],"until":"0s","tomorrow":1}"#;
        assert!(message(1, scenario).contains(r#"does not support: unknown key "tomorrow"."#));
    }

    #[test]
    fn a_link_holds_a_lesson() {
        let link = encode_lesson("# Why?");
        assert_eq!(decode_lesson(&link), Ok("# Why?".to_string()));
        assert_eq!(decode(&link), Err(LinkError::Changed), "it is no scenario");
        let cut_off = &link[..link.len() - 1];
        assert_eq!(decode_lesson(cut_off), Err(LinkError::CutOff { arrived: cut_off.len(), sent: Some(link.len()) }));
    }

    #[test]
    fn a_link_cannot_unpack_to_more_than_the_limit() {
        let unpacked = |size: usize| inflate(&deflate("a".repeat(size).as_bytes())).map(|text| text.len());
        assert_eq!(unpacked(MAX_BYTES), Some(MAX_BYTES));
        assert_eq!(unpacked(MAX_BYTES + 1), None);
        assert_eq!(inflate(b"no deflated text"), None);
    }
}

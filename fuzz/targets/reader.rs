//! The bytes of a file or a paste: decoded, recognised, repaired, and read as what they are.
#![no_main]

use libfuzzer_sys::fuzz_target;
use rollscope_manifest::lint::{LintOptions, find_problems};
use rollscope_manifest::slips::repair;
use rollscope_playground::manifest::Manifest;
use rollscope_playground::reader::{self, Content};
use rollscope_playground::{dump, lesson, link};

fuzz_target!(|bytes: &[u8]| {
    let Ok(reader::Text { text, .. }) = reader::decode(bytes) else { return };
    if let Some(repair) = repair(&text) {
        let lines = text.lines().count() as u32;
        assert!(repair.slips.iter().all(|slip| (1..=lines).contains(&slip.at.line)), "a slip is in a line of the text");
    }
    match reader::recognise("", &text) {
        Content::Manifest => drop((find_problems(&text, &LintOptions::default()), Manifest::from(text).status_note())),
        Content::Scenario | Content::Unknown => drop(reader::scenario(&text)),
        Content::Lesson => drop(lesson::parse(&text)),
        Content::Link(fragment) => drop((link::decode(&fragment), link::decode_lesson(&fragment))),
        Content::Dump | Content::Printout => drop(dump::read(&text)),
        Content::Address => {}
    }
});

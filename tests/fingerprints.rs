//! Compares the final states of some experiments with fingerprints that were recorded in `fingerprints.json`.
//!
//! They must be the same in every process and on every platform, and a browser test uses the same file. After an intended
//! change of behaviour, `UPDATE=1` records new ones.

use crate::{files, simulation};
use rollscope_playground::gallery::Example;
use std::collections::BTreeMap;

const FILE: &str = "tests/fingerprints.json";
const SEEDS: std::ops::RangeInclusive<u64> = 1..=8;

/// Returns the fingerprints of the gallery at the end of each scenario, and those of the simulation by seed.
///
/// They are hexadecimal strings, because a JavaScript number cannot hold 64 bits.
fn fingerprints() -> BTreeMap<&'static str, BTreeMap<String, String>> {
    let hexadecimal = |fingerprint: u64| format!("{fingerprint:016x}");
    let gallery = Example::all().map(|example| (example.id.to_string(), example.final_fingerprint()));
    let simulation = SEEDS.map(|seed| (seed.to_string(), hexadecimal(simulation::fingerprint(seed))));
    BTreeMap::from([("gallery", gallery.collect()), ("simulation", simulation.collect())])
}

#[test]
fn experiments_end_in_their_recorded_state() {
    let path = files::root().join(FILE);
    let actual = serde_json::to_string_pretty(&fingerprints()).expect("strings are valid JSON") + "\n";
    if !files::update(&path, &actual) {
        let recorded = files::read(&path);
        let differing: Vec<_> = recorded.lines().zip(actual.lines()).filter(|(recorded, actual)| recorded != actual).collect();
        assert!(recorded == actual, "recorded and actual fingerprints differ: {differing:#?}");
    }
}

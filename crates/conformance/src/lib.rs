//! Compares the engine with data that was recorded from Kubernetes' own code.
//!
//! `traces.rs` runs scenarios and compares their traces, and `pods.rs` compares them with recordings of the kubelet.
//! `snapshots.rs` compares the explanations of dumps with what happened next.
//! `releases.rs` has what is needed for other releases than 1.36. `vectors.rs` compares test vectors, each of which is a line with an input
//! and the recorded results; the other modules recompute the results with the functions that the page and the commands use.

mod apply;
mod arithmetic;
mod compare;
mod controllers;
mod json;
mod manifests;
mod pods;
mod releases;
mod rules;
mod scaling;
mod snapshots;
mod texts;
mod ties;
mod traces;
mod vectors;

pub use pods::compare_pods;
pub use releases::{compare_hashes, compare_with_trace_of_1_36};
pub use snapshots::compare_snapshot;
pub use texts::{answer_in, compare_texts};
pub use traces::{compare_trace, compare_trace_in};
pub use vectors::compare_vectors;

use compare::Comparison;
use std::collections::BTreeMap;

/// Maximum number of differences that a tally keeps.
const MAX_DIFFERENCES: usize = 5;

/// Counts of the lines of one kind, and of the values in them. Objects and arrays do not count as values, only their contents.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tally {
    /// Lines in which all values agree.
    pub agree: usize,
    /// All recorded lines, and those that only the engine produces.
    pub total: usize,
    pub fields_agree: usize,
    pub fields: usize,
    /// The first differences, each with its file and line.
    pub differences: Vec<String>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Report {
    /// Tallies by kind of line, such as `sample`, `event`, `hash` or `validation`.
    pub tallies: BTreeMap<String, Tally>,
    /// The number of lines that agree only with an allowance, by its description.
    pub allowances: BTreeMap<&'static str, usize>,
}

impl Report {
    /// Counts one line. `location` identifies it in differences.
    pub(crate) fn count(&mut self, kind: &str, location: &str, comparison: Comparison) {
        let tally = self.tallies.entry(kind.to_string()).or_default();
        tally.total += 1;
        tally.fields += comparison.fields;
        tally.fields_agree += comparison.fields_agree;
        match comparison.difference {
            None => tally.agree += 1,
            Some(text) if tally.differences.len() < MAX_DIFFERENCES => tally.differences.push(format!("{location}: {text}")),
            Some(_) => {}
        }
    }

    pub fn add(&mut self, other: &Report) {
        for (allowance, count) in &other.allowances {
            *self.allowances.entry(allowance).or_default() += count;
        }
        for (kind, tally) in &other.tallies {
            let sum = self.tallies.entry(kind.clone()).or_default();
            sum.agree += tally.agree;
            sum.total += tally.total;
            sum.fields += tally.fields;
            sum.fields_agree += tally.fields_agree;
            let room = MAX_DIFFERENCES.saturating_sub(sum.differences.len());
            sum.differences.extend(tally.differences.iter().take(room).cloned());
        }
    }

    /// Returns whether there is at least one line and all lines agree.
    pub fn agrees(&self) -> bool {
        !self.tallies.is_empty() && self.tallies.values().all(|tally| tally.agree == tally.total)
    }
}

//! Explains decisions of the controllers: a sentence, the calculation behind it, and the name of upstream's function.
//!
//! All figures come from the recorded decisions; none are calculated again. Sentences name ReplicaSets as their lanes do: `v3`.

mod autoscaler;
mod deployment;
mod first_design;
mod moment;
mod next;
mod replica_set;
mod traffic;
mod waits;

use crate::deployment_view::{DeploymentView, ReplicaSetView};
use crate::format::pod_count;
use rollscope_cluster::controllers::deployment::decision::DeploymentDecision;
use rollscope_cluster::trace::{Decision, Rule, Step};
use rollscope_words::{Language, Part};
use std::borrow::Borrow;
use std::fmt::Display;
use std::ops::Range;

pub(crate) use autoscaler::{account as autoscaler_account, amount as metric_amount};
pub(crate) use moment::why;
pub use next::{Next, Upcoming, next, upcoming};
pub(crate) use replica_set::deletion_reason;
pub use traffic::failed_requests;
pub use waits::Wait;
pub(crate) use waits::waits;

/// The last action, its reason, and the limit that prevents more.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WhyView {
    /// Index of the step in the branch.
    pub step: usize,
    /// Time of the step: `1:53`.
    pub clock: String,
    /// The key of the Deployment that this is about; empty if it is about none, or if that was deleted.
    pub deployment: String,
    /// A controller created, scaled or deleted something. Otherwise only conditions changed.
    pub is_action: bool,
    /// `The Deployment controller scaled v3 from 17 to 18.`
    pub headline: Vec<Piece>,
    /// `There was room for 1 under the maximum: 28 − 27.` May be empty.
    pub reason: Vec<Piece>,
    /// Why the Deployment controller does no more. Empty if nothing prevents it.
    pub limit: Vec<Piece>,
    /// The calculations behind all this.
    pub sums: Vec<WhyDecision>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WhyDecision {
    /// `The Deployment controller scaled r3 from 17 to 18.`
    pub sentence: Vec<Piece>,
    /// Name of upstream's function.
    pub function: String,
    pub calculation: Vec<CalculationRow>,
}

/// A row of a calculation: `Room under it   28 − 27   1`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CalculationRow {
    pub label: String,
    /// The formula with its numbers, or where the number comes from: `28 − 27`, `spec.replicas`.
    pub sum: String,
    pub result: String,
    /// True for the figure that limits the total.
    pub limits: bool,
    /// True for the final result.
    pub total: bool,
}

/// A piece of a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece {
    Text(String),
    /// The short name of a ReplicaSet, such as `v3`, with its color from 1 to 5.
    Tag {
        tag: String,
        hue: u8,
        /// The part of the name to mark, as in `ReplicaSetView`.
        marked: Range<usize>,
    },
}

/// Joins the pieces of a sentence to plain text.
pub fn sentence_text(pieces: &[Piece]) -> String {
    let text = |piece: &Piece| match piece {
        Piece::Text(text) => text.clone(),
        Piece::Tag { tag, .. } => tag.clone(),
    };
    pieces.iter().map(text).collect()
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    /// Something was changed.
    Change,
    /// Something prevented a change.
    Blocked,
    /// Explains a change in the same sync.
    Context,
    /// Worth knowing, but nothing was changed or prevented.
    Note,
}

/// A decision in words.
struct Explanation {
    kind: Kind,
    sentence: Vec<Piece>,
    calculation: Vec<CalculationRow>,
}

/// Writes sentences in one language and finds the short names of ReplicaSets.
#[derive(Clone, Copy)]
struct Writer<'a> {
    deployments: &'a [DeploymentView],
    language: Language,
}

impl<'a> Writer<'a> {
    fn find(self, name: &str) -> Option<&'a ReplicaSetView> {
        self.deployments.iter().flat_map(|d| &d.replica_sets).find(|rs| rs.name == name)
    }

    /// Returns the short name of a ReplicaSet with its color, or its full name if it has been deleted.
    fn tag(self, name: &str) -> Piece {
        match self.find(name) {
            Some(rs) => Piece::Tag { tag: rs.tag.clone(), hue: rs.hue, marked: rs.marked.clone() },
            None => text(name),
        }
    }

    fn tag_text(self, name: &str) -> String {
        self.find(name).map_or_else(|| name.to_string(), |rs| rs.tag.clone())
    }

    fn list(self, names: &[impl Borrow<str>]) -> Piece {
        text(self.language.list(names))
    }

    fn say(self, english: &'static str, values: &[&dyn Display]) -> String {
        self.language.say(english, values)
    }

    /// Translates a sentence. Its `{}` stand for the pieces in order, `{0}` for the first one.
    fn sentence(self, english: &'static str, pieces: &[Piece]) -> Vec<Piece> {
        let mut sentence = Vec::new();
        self.language.for_each_part(english, |part| match part {
            Part::Text(words) => push(&mut sentence, text(words)),
            Part::Value(index) => pieces.get(index).into_iter().for_each(|piece| push(&mut sentence, piece.clone())),
        });
        sentence
    }

    fn pods(self, count: i32) -> String {
        pod_count(count, self.language)
    }

    fn row(self, label: &'static str, sum: impl Into<String>, result: impl ToString) -> CalculationRow {
        row(self.language.word(label), sum, result)
    }

    fn total(self, label: &'static str, sum: impl Into<String>, result: impl ToString) -> CalculationRow {
        CalculationRow { total: true, ..self.row(label, sum, result) }
    }
}

/// Explains what was changed in a step.
pub fn changes(step: &Step, deployments: &[DeploymentView], language: Language) -> Vec<WhyDecision> {
    let explained = explain_all(step, Writer { deployments, language }).into_iter();
    explained.filter(|(kind, _)| *kind == Kind::Change).map(|(_, decision)| decision).collect()
}

/// Explains one decision of the Deployment controller that no step has recorded, with the full names of ReplicaSets.
pub fn calculation(decision: &DeploymentDecision, language: Language) -> Vec<CalculationRow> {
    deployment::explain(decision, Writer { deployments: &[], language }).map(|explanation| explanation.calculation).unwrap_or_default()
}

fn explain_all(step: &Step, writer: Writer<'_>) -> Vec<(Kind, WhyDecision)> {
    step.decisions.iter().filter_map(|decision| explain(decision, writer)).collect()
}

fn explain(decision: &Decision, writer: Writer<'_>) -> Option<(Kind, WhyDecision)> {
    let Explanation { kind, sentence, calculation } = match &decision.rule {
        Rule::Deployment(rule) => first_design::explain(decision, writer).or_else(|| deployment::explain(rule, writer))?,
        Rule::ReplicaSet(rule) => replica_set::explain(rule, &decision.object, writer)?,
        Rule::Autoscaler(decision) => autoscaler::explain(decision, writer),
    };
    Some((kind, WhyDecision { sentence, function: decision.function.to_string(), calculation }))
}

fn text(words: impl Into<String>) -> Piece {
    Piece::Text(words.into())
}

fn row(label: impl Into<String>, sum: impl Into<String>, result: impl ToString) -> CalculationRow {
    CalculationRow { label: label.into(), sum: sum.into(), result: with_minus_sign(result.to_string()), ..CalculationRow::default() }
}

/// Appends a piece to a sentence. Merges consecutive texts.
fn push(sentence: &mut Vec<Piece>, piece: Piece) {
    match (sentence.last_mut(), piece) {
        (_, Piece::Text(words)) if words.is_empty() => {}
        (Some(Piece::Text(before)), Piece::Text(words)) => before.push_str(&words),
        (_, piece) => sentence.push(piece),
    }
}

/// Replaces the hyphen in front of a negative number by a minus sign.
fn with_minus_sign(number: String) -> String {
    number.strip_prefix('-').map_or_else(|| number.clone(), |digits| format!("−{digits}"))
}

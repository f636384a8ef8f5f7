//! Explains the Deployments in a snapshot of a real cluster: their state and its causes, what happens next, and what helps.
//!
//! An [`Analysis`] gives a [`Verdict`] for one Deployment at a time. `causes.rs`, `changes.rs` and `blocked.rs` only read the snapshot.
//! `course.rs` simulates it, for `next.rs` and `fixes.rs`. `basis.rs` says what these assume, and what the snapshot does not tell.

mod basis;
mod blocked;
mod causes;
mod changes;
mod course;
mod evidence;
mod fixes;
pub mod json;
mod next;
mod text;
mod verdict;

pub use basis::Gap;
pub use blocked::Blocked;
pub use causes::{Cause, CauseKind};
pub use changes::{Changes, FieldChange};
pub use course::{End, Outlook};
pub use evidence::Evidence;
pub use fixes::Fix;
pub use next::Upcoming;
pub use text::plain;
pub use verdict::{State, Verdict};

use course::Trial;
use rollscope_cluster::snapshot::{Snapshot, Workload};
use rollscope_words::Language;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub struct Analysis {
    snapshot: Rc<Snapshot>,
}

/// The result of a command that is given at the time of the snapshot.
#[derive(Clone, Debug, PartialEq)]
pub struct Aftermath {
    pub command: String,
    /// `None` if the command is still running an hour later.
    pub exit: Option<i32>,
    pub output: Vec<String>,
    /// In order of namespace and name.
    pub deployments: Vec<Effect>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Effect {
    pub namespace: String,
    pub name: String,
    /// `None` if the snapshot does not tell.
    pub end: Option<End>,
    /// Empty for a Deployment that is complete all along.
    pub outcome: String,
}

/// A Deployment that is being explained.
#[derive(Clone, Copy)]
struct Case<'a> {
    snapshot: &'a Snapshot,
    workload: &'a Rc<Workload>,
    language: Language,
}

impl Analysis {
    pub fn new(snapshot: Rc<Snapshot>) -> Analysis {
        Analysis { snapshot }
    }

    pub fn snapshot(&self) -> &Rc<Snapshot> {
        &self.snapshot
    }

    /// Returns the number of Deployments.
    pub fn count(&self) -> usize {
        self.snapshot.workloads.len()
    }

    /// Explains a Deployment. They are numbered in order of namespace and name. One that is complete needs no simulation.
    pub fn verdict(&self, index: usize, language: Language) -> Verdict {
        Case { snapshot: &self.snapshot, workload: &self.snapshot.workloads[index], language }.verdict()
    }

    /// Explains all Deployments, worst first.
    pub fn verdicts(&self, language: Language) -> Vec<Verdict> {
        let mut verdicts: Vec<Verdict> = (0..self.count()).map(|index| self.verdict(index, language)).collect();
        sort(&mut verdicts);
        verdicts
    }

    /// Returns the kinds that an explanation needs and the snapshot lacks.
    pub fn missing(&self) -> Vec<&'static str> {
        ["Event", "Node", "Pod", "ReplicaSet"].into_iter().filter(|kind| !self.snapshot.has_kind(kind)).collect()
    }

    /// Runs a command line in a copy of the whole cluster.
    pub fn after(&self, command: &str, language: Language) -> Aftermath {
        let Trial { exit, output, courses } = Trial::of_cluster(&self.snapshot, command);
        let effect = |(workload, course): (&Rc<Workload>, Option<course::Course>)| {
            let (case, own) = (Case { snapshot: &self.snapshot, workload, language }, &workload.deployment.metadata);
            let is_blind = || !case.is_complete() && case.causes().iter().any(|cause| cause.kind == CauseKind::Unknown);
            let course = course.filter(|course| course.has_other_template || !is_blind());
            let is_unaffected = course.as_ref().is_some_and(|it| it.end.completes && it.end.completes_at.is_none());
            let outcome = if is_unaffected { String::new() } else { case.outcome(course.as_ref()) };
            Effect { namespace: plain(&own.namespace), name: plain(&own.name), end: course.map(|course| course.end), outcome }
        };
        let deployments = self.snapshot.workloads.iter().zip(courses).map(effect).collect();
        Aftermath { command: command.to_string(), exit, output: output.iter().map(|line| plain(line)).collect(), deployments }
    }
}

/// Puts the worst first: by state, and then by the share of Pods that are available.
pub fn sort(verdicts: &mut [Verdict]) {
    let per_mille =
        |it: &Verdict| (i64::from(it.available) * 1_000).checked_div(it.replicas.into()).map_or(1_000, |share| share.min(1_000));
    verdicts.sort_by(|a, b| (a.state, per_mille(a), &a.namespace, &a.name).cmp(&(b.state, per_mille(b), &b.namespace, &b.name)));
}

//! Runs the pipelines of a line one after the other.
//!
//! Real controllers are faster than the start of kubectl, so each pipeline waits until everything that is due now has happened.

use super::pipeline::Pipeline;
use super::plan::{Plan, STATUS, Stage};
use super::program::{Program, World};
use super::syntax::When;
use rollscope_api::hint::Hint;
use rollscope_cluster::time::SimTime;
use rollscope_kubectl::Process;
use std::collections::VecDeque;

#[derive(Clone, Debug)]
pub(super) struct Sequence {
    running: Option<Pipeline>,
    rest: VecDeque<(When, Vec<Stage>)>,
    /// The exit status of the last pipeline that has ended, and when that was.
    last: Option<(i32, SimTime)>,
    /// The exit status of the line before.
    status_before: i32,
}

impl Sequence {
    pub(super) fn new(plan: Plan) -> Sequence {
        Sequence { running: None, rest: plan.into(), last: None, status_before: 0 }
    }

    /// Creates the sequence of a line that follows another. Fails if it needs that line's status, which is `None` while it runs.
    pub(super) fn after(status: Option<i32>, plan: Plan) -> Result<Sequence, Hint> {
        if status.is_none() && plan.first().is_some_and(|(_, stages)| stages.iter().any(|stage| stage.echoes_status)) {
            return Err(Hint::new("the last command is still running: wait for it, or write {}", &[&"COMMAND; echo $?"]));
        }
        Ok(Sequence { status_before: status.unwrap_or_default(), ..Sequence::new(plan) })
    }

    /// Runs as far as it can go now. At the end, returns the exit status of the last pipeline that has run.
    pub(super) fn poll(&mut self, world: &mut World<'_>) -> Option<i32> {
        let now = world.cluster.now();
        loop {
            if let Some(pipeline) = &mut self.running {
                self.last = Some((pipeline.poll(world)?, now));
                self.running = None;
            }
            let exit = self.last.map_or(self.status_before, |(exit, _)| exit);
            let skipped = if exit == 0 { When::AfterFailure } else { When::AfterSuccess };
            while self.rest.pop_front_if(|(runs, _)| *runs == skipped).is_some() {}
            if !self.rest.is_empty() && self.last.is_some() && world.cluster.next_due() == Some(now) {
                return None;
            }
            let Some((_, mut stages)) = self.rest.pop_front() else { return Some(exit) };
            for stage in stages.iter_mut().filter(|stage| stage.echoes_status) {
                if let Program::Echo(text) = &mut stage.program {
                    *text = text.replace(STATUS, &exit.to_string());
                }
            }
            self.running = Some(Pipeline::start(stages, world));
        }
    }

    /// Iterates over the kubectl commands that are running.
    pub(super) fn processes(&self) -> impl Iterator<Item = &Process> {
        self.running.iter().flat_map(Pipeline::processes)
    }

    /// Returns when to poll even if nothing changes.
    pub(super) fn next_due(&self) -> Option<SimTime> {
        self.running.as_ref().map_or(self.last.map(|(_, at)| at), Pipeline::next_due)
    }
}

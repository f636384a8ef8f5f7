//! Gives the jobs of a plan to workers, and ends those that keep working on an old question.

use super::progress::{Progress, Question, Ticket};
use crate::browser::plan_worker::{PlanWorker, Reply, useful_workers};
use crate::words::t;
use rollscope_plan::Problem;
use yew::Callback;

/// Receives a reply with the id of its worker.
pub(super) type Replies = Callback<(u32, Reply)>;

#[derive(Default)]
pub(super) struct Pool {
    members: Vec<Member>,
    started: u32,
    /// The browser cannot run workers.
    is_in_page: bool,
}

struct Member {
    id: u32,
    worker: PlanWorker,
    job: Option<Ticket>,
    /// Until then, it may still be loading the program.
    has_replied: bool,
}

impl Pool {
    /// Gives a job to each idle worker. Further workers start only once the first has replied, so that they do not delay it.
    pub(super) fn dispatch(&mut self, progress: &mut Progress, question: &Question, replies: &Replies) {
        let is_warm = self.members.iter().any(|member| member.has_replied) && progress.answer.survey.is_some();
        let size = if is_warm && !self.is_in_page { useful_workers() } else { 1 };
        while self.members.len() < size || self.members.iter().any(|member| member.job.is_none()) {
            let Some((ticket, job)) = progress.next_job(question) else { return };
            let index = self.members.iter().position(|member| member.job.is_none()).unwrap_or_else(|| self.add_member(replies));
            self.members[index].job = Some(ticket);
            self.members[index].worker.give(job);
        }
    }

    fn add_member(&mut self, replies: &Replies) -> usize {
        self.started += 1;
        let id = self.started;
        let start = if self.is_in_page { PlanWorker::in_page } else { PlanWorker::start };
        self.members.push(Member { id, worker: start(replies.reform(move |reply| (id, reply))), job: None, has_replied: false });
        self.members.len() - 1
    }

    pub(super) fn receive(&mut self, id: u32, reply: Reply, progress: &mut Progress) {
        let Some(member) = self.members.iter_mut().find(|member| member.id == id) else { return };
        match reply {
            Reply::Done(outcome) => {
                member.has_replied = true;
                if let Some(ticket) = member.job.take() {
                    progress.receive(ticket, outcome);
                }
            }
            Reply::Crashed if member.has_replied => {
                self.end_all(progress);
                let message = t("The browser could not compute this plan. It may be too large; rollscope plan can do more.").to_string();
                progress.give_up(Problem { line: 0, message, hints: Vec::new() });
            }
            Reply::Crashed | Reply::Unavailable => {
                self.is_in_page = true;
                self.end_all(progress);
            }
        }
    }

    /// Returns the jobs that are under way, each with the id of its worker.
    pub(super) fn jobs(&self) -> Vec<(u32, Ticket)> {
        self.members.iter().filter(|member| member.has_replied).filter_map(|member| Some((member.id, member.job?))).collect()
    }

    /// Ends the workers that are still at one of these jobs, if it no longer serves the question.
    pub(super) fn end_stale(&mut self, jobs: &[(u32, Ticket)], progress: &mut Progress) {
        let stale: Vec<(u32, Ticket)> = self.jobs().into_iter().filter(|job| jobs.contains(job) && progress.is_stale(job.1)).collect();
        self.members.retain(|member| stale.iter().all(|(id, _)| *id != member.id));
        stale.into_iter().for_each(|(_, ticket)| progress.cancel(ticket));
    }

    pub(super) fn end_all(&mut self, progress: &mut Progress) {
        self.members.drain(..).filter_map(|member| member.job).for_each(|ticket| progress.cancel(ticket));
    }
}

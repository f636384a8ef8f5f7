//! The answer about one Deployment, and the rule for its state.

use crate::course::{Course, End, Outlook, Trial, is_calm};
use crate::{Blocked, Case, Cause, CauseKind, Changes, Fix, Gap, Upcoming, plain};
use rollscope_api::replica_set::ReplicaSet;
use rollscope_cluster::controllers::deployment::annotations::revision;
use rollscope_cluster::controllers::deployment::conditions::{COMPLETE, PROGRESSING, TIMED_OUT, find};
use rollscope_cluster::controllers::deployment::progress::is_complete;
use rollscope_words::{Language, key};

/// From the worst to the best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    /// It will not complete unless someone acts.
    Stuck,
    /// The template was rolled out, and there is a fault now, even one that will heal.
    Degraded,
    Paused,
    Progressing,
    Complete,
}

/// All texts are translated, and have no control characters. A complete Deployment has only a summary and an outlook.
#[derive(Clone, Debug, PartialEq)]
pub struct Verdict {
    pub namespace: String,
    pub name: String,
    pub state: State,
    pub replicas: i32,
    pub available: i32,
    /// Says how many Pods serve, and whether the progress deadline has passed.
    pub summary: String,
    /// These three are read from the snapshot.
    pub causes: Vec<Cause>,
    pub changes: Option<Changes>,
    pub blocked: Option<Blocked>,
    /// These three are simulated.
    pub next: Vec<Upcoming>,
    pub fixes: Vec<Fix>,
    pub outlook: Outlook,
    pub assumed: Vec<String>,
    pub gaps: Vec<Gap>,
}

impl State {
    /// Returns the word in JSON.
    pub fn name(self) -> &'static str {
        ["stuck", "degraded", "paused", "progressing", "complete"][self as usize]
    }

    pub fn word(self, language: Language) -> &'static str {
        language.word([key("Stuck"), key("Degraded"), key("Paused"), key("Progressing"), key("Complete")][self as usize])
    }
}

impl Case<'_> {
    pub(crate) fn is_complete(self) -> bool {
        is_complete(&self.workload.deployment, &self.workload.deployment.status)
    }

    pub(crate) fn verdict(self) -> Verdict {
        let deployment = &self.workload.deployment;
        let timed_out = find(&deployment.status, PROGRESSING).filter(|_| TIMED_OUT.holds(&deployment.status));
        let mut verdict = Verdict {
            namespace: plain(&deployment.metadata.namespace),
            name: plain(&deployment.metadata.name),
            state: State::Complete,
            replicas: deployment.spec.replicas,
            available: deployment.status.available_replicas,
            summary: self.summary(),
            causes: Vec::new(),
            changes: None,
            blocked: None,
            next: Vec::new(),
            fixes: Vec::new(),
            outlook: Outlook { deadline_exceeded_at: timed_out.map(|condition| condition.last_transition_time), end: None },
            assumed: Vec::new(),
            gaps: Vec::new(),
        };
        if !self.is_complete() || deployment.spec.paused {
            self.explain(&mut verdict);
        } else if is_calm(self.snapshot, self.workload) {
            verdict.outlook.end = Some(End::at_rest(self.workload));
        } else {
            verdict.outlook.end = Trial::of_part(&self.part(&[]), None).into_course().map(|course| course.end);
        }
        verdict
    }

    fn explain(self, verdict: &mut Verdict) {
        let causes = self.causes();
        let part = causes.iter().all(|cause| cause.kind != CauseKind::Unknown).then(|| self.part(&causes));
        let course = part.as_ref().and_then(|start| Trial::of_part(start, None).into_course());
        if let Some(at) = verdict.outlook.deadline_exceeded_at {
            verdict.summary +=
                &[self.language.word(" "), &self.say("The progress deadline passed {} ago.", &[&self.distance(at)])].concat();
        }
        verdict.state = self.state(&causes, course.as_ref());
        (verdict.changes, verdict.blocked, verdict.next) = (self.changes(), self.blocked(), self.next(course.as_ref(), part.is_some()));
        if let Some((start, course)) = part.as_ref().zip(course.as_ref()) {
            if verdict.state != State::Progressing {
                verdict.fixes = self.fixes(start, &causes, course);
            }
            verdict.assumed = self.assumed(&causes, course, &verdict.fixes);
            verdict.outlook.deadline_exceeded_at = verdict.outlook.deadline_exceeded_at.or(course.deadline_exceeded_at);
        }
        (verdict.gaps, verdict.outlook.end) = (self.gaps(&causes), course.map(|course| course.end));
        verdict.causes = causes;
    }

    fn state(self, causes: &[Cause], course: Option<&Course>) -> State {
        let deployment = &self.workload.deployment;
        match course {
            _ if deployment.spec.paused => State::Paused,
            _ if self.was_rolled_out() && causes.iter().any(|cause| cause.kind.is_fault()) => State::Degraded,
            Some(course) if !course.end.completes && !course.is_moving => State::Stuck,
            None if TIMED_OUT.holds(&deployment.status) => State::Stuck,
            _ => State::Progressing,
        }
    }

    /// The condition still says so after a change of the template, until the controller has created a ReplicaSet for it.
    pub(crate) fn was_rolled_out(self) -> bool {
        let (status, replica_sets) = (&self.workload.deployment.status, &self.workload.replica_sets);
        let named = find(status, PROGRESSING).and_then(|condition| condition.message.strip_prefix("ReplicaSet \"")?.split('"').next());
        let is_named = replica_sets.new.as_ref().is_some_and(|new| named.is_none_or(|name| new.metadata.name == name));
        COMPLETE.holds(status) && is_named && replica_sets.active_old().count() == 0
    }

    fn summary(self) -> String {
        let (replicas, available) = (self.workload.deployment.spec.replicas, self.workload.deployment.status.available_replicas);
        let serving: Vec<&ReplicaSet> =
            self.workload.replica_sets.all().map(AsRef::as_ref).filter(|it| it.status.available_replicas > 0).collect();
        let share = |it: &&ReplicaSet| self.say("{0} of revision {1}", &[&it.status.available_replicas, &revision_of(it)]);
        let shares = || self.language.list(&serving.iter().map(share).collect::<Vec<_>>());
        match serving[..] {
            _ if self.workload.deployment.status == Default::default() => self.say("It has no status yet.", &[]),
            _ if replicas == 0 && available == 0 => self.say("It is scaled to zero.", &[]),
            _ if available == 0 => self.say("0 of {} Pods are available: nothing serves.", &[&replicas]),
            [_, ..] if available > replicas => {
                self.say("{} Pods are available, more than the {} asked for: {}.", &[&available, &replicas, &shares()])
            }
            [] => self.say("{} of {} Pods are available.", &[&available, &replicas]),
            [only] => self.say("{} of {} Pods are available, all of revision {}.", &[&available, &replicas, &revision_of(only)]),
            _ => self.say("{} of {} Pods are available: {}.", &[&available, &replicas, &shares()]),
        }
    }
}

pub(crate) fn revision_of(replica_set: &ReplicaSet) -> i64 {
    revision(replica_set).unwrap_or(0)
}

//! Puts the simulated hour of a Deployment into words.

use crate::course::Course;
use crate::text::excerpt;
use crate::{Case, CauseKind};
use rollscope_api::time::Time;
use rollscope_cluster::controllers::deployment::conditions::TIMED_OUT;

#[derive(Clone, Debug, PartialEq)]
pub struct Upcoming {
    /// `10:23:31 (in 8 min 16 s)`, in UTC. Empty for the end, if that has no time.
    pub when: String,
    pub sentence: String,
}

impl Case<'_> {
    /// `was_tried` says that a missing course is due to a limit of the simulation.
    pub(crate) fn next(self, course: Option<&Course>, was_tried: bool) -> Vec<Upcoming> {
        let mut timed = course.map(|course| self.milestones(course)).unwrap_or_default();
        timed.sort_by_key(|(at, _)| *at);
        let last = match course {
            Some(course) => self.ending(course),
            None if was_tried => vec![self.say("This Deployment is too large to simulate.", &[])],
            None => vec![self.say("Without the cause, there is no forecast.", &[])],
        };
        let timed = timed.into_iter().map(|(at, sentence)| Upcoming { when: self.when(at), sentence });
        timed.chain(last.into_iter().map(|sentence| Upcoming { when: String::new(), sentence })).collect()
    }

    fn milestones(self, course: &Course) -> Vec<(Time, String)> {
        let (status, (lowest, lowest_at)) = (&self.workload.deployment.status, course.lowest);
        let deadline =
            self.say("The progress deadline passes, and kubectl rollout status fails. Kubernetes does not roll back by itself.", &[]);
        let completion = match self.was_rolled_out() {
            true => self.say("All Pods are available again.", &[]),
            false => self.say("The rollout is complete.", &[]),
        };
        let resize = |(at, revision, size): (Time, i64, i32)| {
            (at, self.say("The controller sets the replicas of revision {} to {}.", &[&revision, &size]))
        };
        [
            course.first_eviction.map(|at| (at, self.say("Pods on lost nodes begin to be evicted, because their toleration ends.", &[]))),
            course.first_resize.map(resize),
            (lowest < status.available_replicas.min(course.replicas))
                .then(|| (lowest_at, self.say("The available Pods fall to {}.", &[&lowest]))),
            course.deadline_exceeded_at.filter(|_| !TIMED_OUT.holds(status)).map(|at| (at, deadline)),
            course.end.completes_at.map(|at| (at, completion)),
        ]
        .into_iter()
        .flatten()
        .collect()
    }

    fn ending(self, course: &Course) -> Vec<String> {
        let (available, replicas) = (&course.available, &course.replicas);
        let sentence = match course {
            Course { end, .. } if end.completes => return Vec::new(),
            Course { flaps: true, .. } => self.say("Pods keep becoming Ready and failing again, until someone acts.", &[]),
            Course { is_moving: true, .. } => self.say("An hour later, the rollout is still under way.", &[]),
            _ if course.first_resize.is_none() && *available == self.workload.deployment.status.available_replicas => {
                self.say("It stays as it is, until someone acts.", &[])
            }
            _ => self.say("It stays at {} of {} available Pods, until someone acts.", &[available, replicas]),
        };
        let is_known = || self.refusal().is_some() || self.causes().iter().any(|cause| cause.kind == CauseKind::Unschedulable);
        let obstacle =
            course.obstacle.as_deref().filter(|_| !is_known()).map(|it| self.say("A later Pod is refused: {}", &[&shortened(it)]));
        obstacle.into_iter().chain([sentence]).collect()
    }

    /// Sums up the hour after a command.
    pub(crate) fn outcome(self, course: Option<&Course>) -> String {
        let Some(course) = course else { return self.say("The dump does not tell what follows.", &[]) };
        let (lowest, before) = (course.lowest.0, self.workload.deployment.status.available_replicas);
        let result = match course.end.completes_at {
            _ if course.is_deleted => return self.say("The Deployment is deleted.", &[]),
            Some(at) if at > self.snapshot.now => self.say("It then completes in {}.", &[&self.distance(at)]),
            _ if course.end.completes => self.say("It then completes at once.", &[]),
            _ if course.is_moving => self.say("An hour later, the rollout is still under way.", &[]),
            _ if course.flaps => self.say("Does not complete: Pods keep failing.", &[]),
            _ => self.say("Does not complete: it stays at {} of {} available Pods.", &[&course.available, &course.replicas]),
        };
        let dip = match lowest {
            _ if lowest >= before.min(course.replicas) || lowest >= course.available => return result,
            0 => self.say("For a while, no Pod is available.", &[]),
            _ => self.say("On the way, the available Pods fall to {}.", &[&lowest]),
        };
        [result, dip].join(self.language.word(" "))
    }
}

fn shortened(message: &str) -> String {
    excerpt(message.split(" no new claims").next().and_then(|it| it.split(" preemption:").next()).unwrap_or(message))
}

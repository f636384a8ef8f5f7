//! Decides how long Pods take to start and to end, and which kubelet runs them.
//!
//! The simple kubelet makes a Pod ready after exactly the start-up time. The detailed one is for what only it can show: a Pod that
//! cannot start, a probe that restarts every Pod, or a volume that only one node can have.

use super::subject::Subject;
use super::trial::Trial;
use super::{Notes, observed};
use crate::format::seconds_text;
use crate::given::{Given, StartUp};
use crate::input::{Input, count_at};
use rollscope_api::value::Value;
use rollscope_cluster::kubelet::{Delay, ImageBehaviour, Probe, ProbeKind};
use rollscope_cluster::references::is_shared_claim;
use rollscope_playground::view::{duration, pod_count};
use std::time::Duration;

const ASSUMED: StartUp = StartUp { shortest_ms: 1_000, longest_ms: 60_000 };
const LONGEST_ASSUMED_END_MS: u64 = 3_600_000;
const DEFAULT_GRACE_PERIOD_SECONDS: u32 = 30;

pub(super) struct Timing {
    pub(super) ready: StartUp,
    pub(super) terminate_ms: u64,
    pub(super) is_detailed: bool,
    /// No new Pod ever becomes ready, whatever the strategy.
    pub(super) is_hopeless: bool,
    /// A probe of the main container holds back the readiness of the Pod.
    is_guarded: bool,
}

impl Timing {
    pub(super) fn new(subject: &Subject, trial: &Trial, input: &Input, given: &Given, notes: &mut Notes) -> Timing {
        let language = notes.language;
        let main = subject.pod_spec().list("containers").iter().find(|container| container.text("name") == trial.container);
        let probes = main.map(Probe::all_of).unwrap_or_default();
        let is_guarded = probes.iter().any(|probe| probe.kind != ProbeKind::Liveness);
        let earliest_ms = earliest_ms(subject);
        let ready = start_up(subject, input, given, earliest_ms, notes);
        let mut is_hopeless = false;
        // A Pod that only waits for the delay of its readiness probe is in no danger.
        let restarts = Probe::start_limit(&probes).filter(|_| given.ready.is_some() && ready.longest_ms > earliest_ms);
        if let Some((probe, limit)) = restarts.filter(|(_, limit)| Duration::from_millis(ready.longest_ms) > limit.start) {
            is_hopeless = is_guarded && ready.shortest_ms > earliest_ms && Duration::from_millis(ready.shortest_ms) > limit.end;
            let text = language.say(
                "If {} itself needs more than {} to start, its {} probe may restart it. The runs leave that out.",
                &[&trial.container, &duration(limit.start, language), &probe.name()],
            );
            notes.warnings.extend((!is_hopeless).then_some(text));
        }
        if earliest_ms == 0 && ready.longest_ms > 1_000 && subject.replicas > 0 {
            let text =
                language.word("It has no readiness probe, so a Pod is ready as soon as its containers run, even if it cannot serve yet.");
            notes.assumptions.push(text.to_string());
        }
        let has_own_disk = |object: &Value| object.text("kind") == "PersistentVolumeClaim" && !is_shared_claim(object);
        let is_detailed = is_hopeless || trial.has_failed || subject.companions.iter().any(has_own_disk);
        if is_detailed {
            let text = language.word("The start-up time is that of the application. Probes, init containers and volumes add to it.");
            notes.assumptions.push(text.to_string());
        }
        Timing { ready, terminate_ms: terminate_ms(subject, given, notes), is_detailed, is_hopeless, is_guarded }
    }

    /// The present version starts at once, and draws no random number.
    pub(super) fn present_image(&self) -> ImageBehaviour {
        ImageBehaviour { terminate: Duration::from_millis(self.terminate_ms), ..ImageBehaviour::default() }
    }

    pub(super) fn next_image(&self) -> ImageBehaviour {
        let [shortest, longest] = [self.ready.shortest_ms, self.ready.longest_ms].map(Duration::from_millis);
        let delay = Some(if self.ready.is_random() { Delay::Range(shortest, longest) } else { Delay::InTurn(vec![shortest]) });
        // Without a probe, the detailed kubelet calls a container ready once it runs.
        match self.is_detailed && !self.is_guarded {
            true => ImageBehaviour { start: delay, ..self.present_image() },
            false => ImageBehaviour { ready: delay, ..self.present_image() },
        }
    }
}

/// Returns the first time at which the probes can report a Pod as ready, or 0 without such probes.
fn earliest_ms(subject: &Subject) -> u64 {
    let manifest = subject.manifest();
    let start_up = manifest.objects().last().and_then(|deployment| deployment.containers.first()?.start_up);
    start_up.map_or(0, |start_up| start_up.ready.as_millis() as u64)
}

fn start_up(subject: &Subject, input: &Input, given: &Given, earliest_ms: u64, notes: &mut Notes) -> StartUp {
    let language = notes.language;
    let text = |ready: StartUp| match ready.is_random() {
        true => language.say("{} to {} s", &[&seconds_text(ready.shortest_ms), &seconds_text(ready.longest_ms)]),
        false => language.say("{} s", &[&seconds_text(ready.longest_ms)]),
    };
    if let Some((ready, pods)) = given.ready.is_none().then(|| observed::start_up(input, subject)).flatten() {
        let pods = pod_count(pods, language);
        notes.assumptions.push(language.say("A Pod is ready after {}, as measured from {} in the dump.", &[&text(ready), &pods]));
        return ready;
    }
    let wanted = given.ready.unwrap_or(ASSUMED);
    let ready = StartUp { shortest_ms: wanted.shortest_ms.max(earliest_ms), longest_ms: wanted.longest_ms.max(earliest_ms) };
    if ready != wanted {
        let earliest = seconds_text(earliest_ms);
        notes.assumptions.push(language.say("A Pod is ready after {}: its probes need at least {} s.", &[&text(ready), &earliest]));
    } else if given.ready.is_none() {
        notes.assumptions.push(language.say("A Pod is ready after {}.", &[&text(ready)]));
    }
    ready
}

fn terminate_ms(subject: &Subject, given: &Given, notes: &mut Notes) -> u64 {
    let grace_seconds = count_at(subject.pod_spec(), &["terminationGracePeriodSeconds"]).unwrap_or(DEFAULT_GRACE_PERIOD_SECONDS);
    let grace_ms = u64::from(grace_seconds) * 1_000;
    if given.terminate_ms.is_none() && grace_ms > LONGEST_ASSUMED_END_MS {
        notes.assumptions.push(notes.language.word("An old Pod takes an hour to end.").to_string());
        return LONGEST_ASSUMED_END_MS;
    }
    if given.terminate_ms.is_none_or(|given| given > grace_ms) {
        notes.assumptions.push(notes.language.say("An old Pod takes its whole grace period of {} s to end.", &[&grace_seconds]));
    }
    given.terminate_ms.unwrap_or(grace_ms).min(grace_ms)
}

//! Starts a container: crash back-off, image, environment, creation and the postStart hook. The first error ends the attempt.

use super::Context;
use super::container::{Container, MarkKind};
use super::pulls::Pull;
use super::run::Creation;
use super::stop::HookKind;
use crate::apiserver::clients::Reason;
use crate::kubelet::back_off::{self, LONG_RUN};
use crate::time::SimTime;
use ecow::{EcoString, eco_format};
use rollscope_api::go_format;
use std::collections::BTreeMap;
use std::time::Duration;

#[derive(Clone, Debug)]
pub(super) struct StartError {
    pub(super) reason: &'static str,
    pub(super) message: EcoString,
    /// The end of the back-off that caused the error.
    pub(super) retry_at: Option<SimTime>,
}

/// A delay that doubles each time it is raised.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct BackOff {
    delay: Duration,
    raised_at: SimTime,
}

/// The back-offs of a Pod's failed pulls, by image.
pub(super) type FailedPulls = BTreeMap<EcoString, BackOff>;

/// The progress of an attempt.
#[derive(Clone, Debug)]
pub(super) enum Start {
    /// Holds the latest exit that was known when the sync began.
    Due(Option<SimTime>),
    Pulling(Pull),
    Creating(Creation),
    /// The postStart hook runs.
    InHook,
    /// The hook has failed, so the container is being stopped.
    Undoing,
    Done,
}

impl BackOff {
    /// Returns the back-off after so many restarts, the last of them at `raised_at`.
    pub(super) fn after(restarts: i32, raised_at: SimTime) -> BackOff {
        BackOff { delay: (0..restarts.min(8)).fold(Duration::ZERO, |delay, _| back_off::next(delay)), raised_at }
    }

    fn raise(&mut self, now: SimTime) {
        *self = BackOff { delay: back_off::next(self.delay), raised_at: now };
    }
}

impl Start {
    pub(super) fn next_due(&self) -> Option<SimTime> {
        match self {
            Start::Pulling(pull) => Some(pull.ends),
            Start::Creating(creation) => Some(creation.runs_at),
            _ => None,
        }
    }
}

impl Container {
    /// Takes an attempt as far as it can go now. Its outcome is in `error` once it is done.
    pub(super) fn continue_start(
        &mut self,
        start: &mut Start,
        failed_pulls: &mut FailedPulls,
        grace: Duration,
        context: &mut Context<'_, '_>,
    ) {
        while start.next_due().is_none_or(|due| due <= context.now) {
            let next = match start {
                Start::Due(last_exit) => self.check_back_off(*last_exit, context).and_then(|()| self.find_image(failed_pulls, context)),
                Start::Pulling(pull) => self.end_pull(*pull, failed_pulls, context),
                Start::Creating(creation) => Ok(self.begin_run(creation.clone(), context)),
                Start::InHook => match self.end_hook(context) {
                    None => return,
                    Some(true) => Ok(Start::Done),
                    Some(false) => {
                        self.begin_stop("FailedPostStartHook".into(), grace, context);
                        Ok(Start::Undoing)
                    }
                },
                Start::Undoing if self.stop.is_none() => Err(self.hook_error(context)),
                Start::Undoing | Start::Done => return,
            };
            match next {
                Ok(Start::Done) | Err(_) => (*start, self.error) = (Start::Done, next.err()),
                Ok(next) => *start = next,
            }
        }
    }

    fn check_back_off(&mut self, last_exit: Option<SimTime>, context: &mut Context<'_, '_>) -> Result<(), StartError> {
        let Some(last_exit) = last_exit else { return Ok(()) };
        if last_exit.since(self.back_off.raised_at) > LONG_RUN {
            self.back_off.delay = Duration::ZERO;
        }
        let retry_at = last_exit + self.back_off.delay;
        if retry_at <= context.now {
            self.back_off.raise(context.now);
            return Ok(());
        }
        let (name, pod) = (&self.spec.name, context.label());
        context.report(&self.spec, Reason::Warning("BackOff"), eco_format!("Back-off restarting failed container {name} in pod {pod}"));
        let message = eco_format!("back-off {} restarting failed container={name} pod={pod}", go_format::duration(self.back_off.delay));
        Err(StartError { reason: "CrashLoopBackOff", message, retry_at: Some(retry_at) })
    }

    fn find_image(&mut self, failed_pulls: &FailedPulls, context: &mut Context<'_, '_>) -> Result<Start, StartError> {
        let (spec, now) = (&self.spec, context.now);
        let (image, behaviour, place) = (&spec.image, self.behaviour(context.images), (context.pod.node_name.clone(), spec.image.clone()));
        if let Some(why) = &spec.image_name_error {
            let message = eco_format!("Failed to apply default image tag \"{image}\": couldn't parse image name \"{image}\": {why}");
            context.report(spec, Reason::Warning("InspectFailed"), &message);
            return Err(self.image_error("InvalidImageName", message, context));
        }
        if spec.pull_policy != "Always" && context.pulls.is_present(&place, &behaviour, now) {
            let message = ["Container image \"", image, "\" already present on machine and can be accessed by the pod"].concat();
            context.report(spec, Reason::Normal("Pulled"), message);
            return self.create(context);
        }
        if spec.pull_policy == "Never" {
            let message = eco_format!("Container image \"{image}\" is not present with pull policy of Never");
            context.report(spec, Reason::Warning("ErrImageNeverPull"), &message);
            return Err(self.image_error("ErrImageNeverPull", message, context));
        }
        if let Some(retry_at) = failed_pulls.get(image).map(|back_off| back_off.raised_at + back_off.delay).filter(|&end| now < end) {
            let message = eco_format!("Back-off pulling image \"{image}\"");
            context.report(spec, Reason::Normal("BackOff"), &message);
            let message = eco_format!("{message}: ErrImagePull: {}", not_found(image));
            return Err(StartError { retry_at: Some(retry_at), ..self.image_error("ImagePullBackOff", message, context) });
        }
        context.report(spec, Reason::Normal("Pulling"), eco_format!("Pulling image \"{image}\""));
        let pull = context.pulls.request(place, &behaviour, now);
        self.add_mark(if pull.fails { MarkKind::FailedPull } else { MarkKind::Pull }, now..pull.ends);
        Ok(Start::Pulling(pull))
    }

    fn end_pull(&mut self, pull: Pull, failed_pulls: &mut FailedPulls, context: &mut Context<'_, '_>) -> Result<Start, StartError> {
        let image = &self.spec.image;
        if pull.fails {
            context.report(&self.spec, Reason::Warning("Failed"), eco_format!("Failed to pull image \"{image}\": {}", not_found(image)));
            failed_pulls.entry(image.clone()).or_default().raise(context.now);
            return Err(self.image_error("ErrImagePull", not_found(image), context));
        }
        let [took, waited] = [pull.begins, pull.requested].map(|from| go_format::duration(pull.ends.since(from)));
        let message =
            eco_format!("Successfully pulled image \"{image}\" in {took} ({waited} including waiting). Image size: 50000000 bytes.");
        context.report(&self.spec, Reason::Normal("Pulled"), message);
        self.create(context)
    }

    fn image_error(&self, reason: &'static str, message: EcoString, context: &mut Context<'_, '_>) -> StartError {
        context.report(&self.spec, Reason::Warning("Failed"), eco_format!("Error: {reason}"));
        StartError { reason, message, retry_at: None }
    }

    /// Fails if a variable comes from an object or key that does not exist.
    fn create(&self, context: &mut Context<'_, '_>) -> Result<Start, StartError> {
        let missing = self.spec.environment.iter().find_map(|source| {
            let (info, name, namespace) = (source.resource.info(), &source.name, &context.pod.metadata.namespace);
            match context.client.find(context.pod, source) {
                None => Some(eco_format!("{} \"{name}\" not found", info.singular)),
                Some(object) => {
                    source.missing_key(object).map(|key| eco_format!("couldn't find key {key} in {} {namespace}/{name}", info.kind))
                }
            }
        });
        let Some(message) = missing else { return Ok(Start::Creating(Creation::begin(self, context))) };
        context.report(&self.spec, Reason::Warning("Failed"), eco_format!("Error: {message}"));
        Err(StartError { reason: "CreateContainerConfigError", message, retry_at: None })
    }

    fn begin_run(&mut self, creation: Creation, context: &mut Context<'_, '_>) -> Start {
        let number = self.runs.last().map_or(0, |last| last.number + 1);
        self.add_run(creation.into_run(number, (&self.spec.image, self.spec.role), context));
        context.report(&self.spec, Reason::Normal("Created"), "Container created");
        context.report(&self.spec, Reason::Normal("Started"), "Container started");
        self.begin_hook(HookKind::PostStart, context.now);
        if self.hook.is_some() { Start::InHook } else { Start::Done }
    }

    fn hook_error(&self, context: &Context<'_, '_>) -> StartError {
        let command = self.spec.post_start.as_ref().and_then(|hook| hook.command.as_deref()).unwrap_or_default();
        let message = eco_format!(
            "Exec lifecycle hook ([{command}]) for Container \"{}\" in Pod \"{}\" failed - error: command '{command}' exited with 1: , message: \"\"",
            self.spec.name,
            context.label()
        );
        StartError { reason: "PostStartHookError", message, retry_at: None }
    }
}

/// The error of the container runtime, in the words of containerd.
fn not_found(image: &str) -> EcoString {
    eco_format!("rpc error: code = NotFound desc = failed to pull and unpack image \"{image}\": not found")
}

//! Evicts the Pods of one Node, tries again where a disruption budget refuses, and waits until all are gone.
//!
//! Gives the results of `evictPods` and `deletePods` (k8s.io/kubectl/pkg/drain). There the Pods race; here they act in order of name.

use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::{Cause, CommandError};
use crate::fields::{name, namespace};
use crate::flags::Call;
use rollscope_api::errors::Reason;
use rollscope_api::go_format;
use rollscope_api::go_text::quote;
use rollscope_api::meta::Uid;
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::request::DeleteOptions;
use rollscope_cluster::apiserver::store::{Key, key};
use rollscope_cluster::object::Resource;
use rollscope_cluster::time::SimTime;
use std::time::Duration;

const RETRY_DELAY: Duration = Duration::from_secs(5);
/// The time between two looks whether a Pod is gone.
const INTERVAL: Duration = Duration::from_secs(1);

/// The evictions of a running `kubectl drain` that a disruption budget has refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusedEvictions {
    /// Each Pod as `namespace/name`.
    pub pods: Vec<Key>,
    pub next_try: SimTime,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Removal {
    /// The Pods that are neither gone nor given up.
    pods: Vec<PendingPod>,
    options: DeleteOptions,
    /// `--disable-eviction`: the Pods are deleted, whatever their budgets say.
    deletes: bool,
    /// The value of `--timeout`, and when it ends.
    timeout: Option<(Duration, SimTime)>,
    errors: Vec<String>,
    /// The earliest time at which something is due.
    next_due: Option<SimTime>,
}

#[derive(Clone, Debug)]
struct PendingPod {
    namespace: String,
    name: String,
    /// The UID of the Pod whose end is awaited. `None` until its eviction is accepted.
    leaving: Option<Uid>,
    /// The time of the next try or look.
    due: SimTime,
}

impl Removal {
    pub(super) fn start(context: &mut Context<'_>, call: &Call, pods: &[Value]) -> Result<Removal, CommandError> {
        let now = context.cluster.now();
        let grace_period_seconds = Some(call.int_or("grace-period", -1)).filter(|seconds| *seconds >= 0);
        let options =
            DeleteOptions { grace_period_seconds, dry_run: DryRun::from_call(call)? == DryRun::Server, ..DeleteOptions::default() };
        let timeout = call.duration("timeout").map(|(timeout, _)| (timeout, now + timeout)).filter(|(timeout, _)| !timeout.is_zero());
        let mut removal = Removal { options, deletes: call.bool("disable-eviction"), timeout, ..Removal::default() };
        let pending = |pod: &Value| PendingPod { namespace: namespace(pod).into(), name: name(pod).into(), leaving: None, due: now };
        let mut pods: Vec<PendingPod> = pods.iter().map(pending).collect();
        pods.iter().filter(|_| !removal.deletes).for_each(|pod| removal.announce(context, pod));
        pods.retain_mut(|pod| removal.remove(context, pod));
        removal.keep(pods);
        Ok(removal)
    }

    /// Returns `None` once the removal is over.
    pub(super) fn next_due(&self) -> Option<SimTime> {
        self.next_due
    }

    pub(super) fn refused(&self) -> Option<RefusedEvictions> {
        let refused = || self.pods.iter().filter(|pod| pod.leaving.is_none());
        Some(RefusedEvictions { next_try: refused().next()?.due, pods: refused().map(|pod| key(&pod.namespace, &pod.name)).collect() })
    }

    pub(super) fn run_due(&mut self, context: &mut Context<'_>) {
        let now = context.cluster.now();
        if self.next_due.is_some_and(|due| due <= now) {
            let mut pods = std::mem::take(&mut self.pods);
            pods.retain_mut(|pod| self.due(pod) > now || self.act(context, pod));
            self.keep(pods);
        }
    }

    pub(super) fn result(mut self) -> Result<(), CommandError> {
        self.errors.sort();
        let is_refused = self.errors.iter().any(|error| error.starts_with("error when evicting") && error.contains("global timeout"));
        let error = match self.errors.first() {
            None => return Ok(()),
            Some(first) if self.deletes => CommandError::new(first),
            Some(_) => Cause::Aggregate(self.errors.into_iter().map(Cause::Plain).collect()).into(),
        };
        Err(if is_refused { error.hint("kubectl get pdb") } else { error })
    }

    fn keep(&mut self, pods: Vec<PendingPod>) {
        self.next_due = pods.iter().map(|pod| self.due(pod)).min();
        self.pods = pods;
    }

    /// The timeout interrupts the wait for a Pod's end, but not the pause before another try.
    fn due(&self, pod: &PendingPod) -> SimTime {
        self.timeout.filter(|_| pod.leaving.is_some()).map_or(pod.due, |(_, deadline)| deadline.min(pod.due))
    }

    /// Does what is due for a Pod. Like `remove` and `look`, returns whether the Pod is still pending.
    fn act(&mut self, context: &mut Context<'_>, pod: &mut PendingPod) -> bool {
        if pod.leaving.is_none() {
            self.announce(context, pod);
        }
        let ended = |timeout| match context.cluster.release().has(Fact::DrainEndsWithDeadline) {
            true => "context deadline exceeded".to_string(),
            false => format!("global timeout reached: {}", go_format::duration(timeout)),
        };
        let error = match (self.timeout.filter(|(_, deadline)| *deadline <= context.cluster.now()), pod.leaving) {
            (None, None) => return self.remove(context, pod),
            (None, Some(_)) => return self.look(context, pod),
            (Some((timeout, _)), None) => format!("{}: global timeout reached: {}", pod.when_evicting(), go_format::duration(timeout)),
            (Some((timeout, _)), Some(_)) if self.deletes => ended(timeout),
            (Some((timeout, _)), Some(_)) => {
                let (name, namespace) = (quote(&pod.name), quote(&pod.namespace));
                format!("error when waiting for pod {name} in namespace {namespace} to terminate: {}", ended(timeout))
            }
        };
        self.errors.push(error);
        false
    }

    fn announce(&self, context: &mut Context<'_>, pod: &PendingPod) {
        let suffix = if self.options.dry_run { DryRun::Server.suffix() } else { "" };
        context.println(format!("evicting pod {}/{}{suffix}", pod.namespace, pod.name));
    }

    fn remove(&mut self, context: &mut Context<'_>, pod: &mut PendingPod) -> bool {
        let uid = pod.current_uid(context);
        let result = match self.deletes {
            true => context.cluster.api_delete(Resource::Pods, &pod.namespace, &pod.name, &self.options).map(drop),
            false => context.cluster.api_evict(&pod.namespace, &pod.name, &self.options),
        };
        match result {
            Ok(()) if !self.options.dry_run || self.deletes && !context.cluster.release().has(Fact::DrainDryRunDoesNotWait) => {
                pod.leaving = uid;
                return self.look(context, pod);
            }
            Err(error) if error.reason == Reason::TooManyRequests => {
                context.eprintln(format!("{} (will retry after {}): {error}", pod.when_evicting(), go_format::duration(RETRY_DELAY)));
                pod.due = context.cluster.now() + RETRY_DELAY;
                return true;
            }
            Err(error) if !error.is_not_found() => self.errors.push(format!("{}: {error}", pod.when_evicting())),
            _ => {}
        }
        false
    }

    fn look(&self, context: &mut Context<'_>, pod: &mut PendingPod) -> bool {
        let is_there = pod.current_uid(context) == pod.leaving;
        if !is_there {
            context.println(format!("pod/{} {}", pod.name, if self.deletes { "deleted" } else { "evicted" }));
        }
        pod.due = context.cluster.now() + INTERVAL;
        is_there
    }
}

impl PendingPod {
    fn current_uid(&self, context: &Context<'_>) -> Option<Uid> {
        context.cluster.store().pod(&key(&self.namespace, &self.name)).map(|pod| pod.metadata.uid)
    }

    fn when_evicting(&self) -> String {
        format!("error when evicting pods/{} -n {}", quote(&self.name), quote(&self.namespace))
    }
}

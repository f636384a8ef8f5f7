//! One sync of an autoscaler: finds its target, decides on the replicas, and reports that in conditions and Events.

use super::AutoscalerController;
use super::decision::{AutoscalerDecision, Grounds, Limit};
use super::history::History;
use super::metrics::{self, Reading};
use super::proposal::Situation;
use super::spec::AutoscalerSpec;
use crate::apiserver::clients::{AutoscalerClient, Reason};
use crate::apiserver::store::Key;
use crate::conditions::Condition;
use crate::metrics::Metrics;
use crate::object::{Object, Resource};
use crate::time::SimTime;
use rollscope_api::errors::ApiError;
use rollscope_api::labels::{Selector, label_selector_as_selector};
use rollscope_api::meta::ObjectMeta;
use rollscope_api::pod::Pod;
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use std::cmp::Ordering;
use std::rc::Rc;

const ABLE_TO_SCALE: &str = "AbleToScale";
const SCALING_ACTIVE: &str = "ScalingActive";

struct Sync<'a, 'server> {
    controller: &'a mut AutoscalerController,
    client: &'a mut AutoscalerClient<'server>,
    metadata: &'a ObjectMeta,
    spec: AutoscalerSpec<'a>,
    status: Value,
    now: SimTime,
}

/// The replicas that a sync has decided on.
struct Choice {
    desired: i32,
    grounds: Grounds,
    /// The reason in the Event about a new size.
    reason: String,
}

/// Syncs one autoscaler, with the results of `reconcileAutoscaler`.
pub(super) fn sync(
    controller: &mut AutoscalerController,
    autoscaler: &Object,
    metrics: &Metrics,
    client: &mut AutoscalerClient<'_>,
) -> AutoscalerDecision {
    let (metadata, spec) = (autoscaler.metadata(), AutoscalerSpec::of(autoscaler).expect("a valid autoscaler has a spec"));
    let (status, now) = (autoscaler.as_unstructured().and_then(|value| value.get("status")).cloned().unwrap_or_default(), client.0.now());
    let mut sync = Sync { controller, client, metadata, spec, status, now };
    let decision = match sync.find_target() {
        Ok((resource, target)) => sync.scale(resource, &target, metrics),
        Err(error) => {
            sync.record(Reason::Warning("FailedGetScale"), &error);
            let message = format!("the HPA controller was unable to get the target's current scale: {error}");
            let grounds = sync.give_up(ABLE_TO_SCALE, "FailedGetScale", message);
            AutoscalerDecision { at: now, target: Key::new(), current: 0, desired: 0, grounds }
        }
    };
    sync.client.0.update_status(&metadata.key(), sync.status);
    decision
}

impl Sync<'_, '_> {
    fn has(&self, fact: Fact) -> bool {
        self.controller.release.has(fact)
    }

    fn find_target(&self) -> Result<(Resource, Object), String> {
        let (resource, key) = self.spec.target(self.controller.release)?;
        let subresource = if self.has(Fact::AutoscalerNamesMissingTarget) { "." } else { "/scale." };
        let missing = || {
            ApiError::not_found(&resource.info().group_resource().replacen('.', subresource, 1), key.rsplit('/').next().unwrap_or_default())
                .message
        };
        Ok((resource, self.client.0.store().get(resource, &key).ok_or_else(missing)?.clone()))
    }

    fn scale(&mut self, resource: Resource, target: &Object, metrics: &Metrics) -> AutoscalerDecision {
        let (current, now) = (target.replicas().unwrap_or(0), self.now);
        self.set(ABLE_TO_SCALE, true, "SucceededGetScale", "the HPA controller was able to get the target's current scale");
        self.controller.histories.entry(self.metadata.key()).or_insert_with(|| History::new(current, now));
        if self.has(Fact::AutoscalerGeneration) {
            self.status.set("observedGeneration", Value::from(self.metadata.generation));
        }
        self.status.set("currentMetrics", Value::null());
        self.status.set("currentReplicas", Value::from(current));
        let out_of_range =
            |desired, side| Choice { desired, grounds: Grounds::OutOfRange, reason: format!("Current number of replicas {side}") };
        let choice = match current {
            0 => {
                self.status.as_map_mut().and_then(|members| members.remove("currentReplicas"));
                self.status.set("desiredReplicas", Value::from(0));
                let message = "scaling is disabled since the replica count of the target is zero";
                Err(self.give_up(SCALING_ACTIVE, "ScalingDisabled", message.to_string()))
            }
            _ if current > self.spec.max_replicas() => Ok(out_of_range(self.spec.max_replicas(), "above Spec.MaxReplicas")),
            _ if current < self.spec.min_replicas() => Ok(out_of_range(self.spec.min_replicas(), "below Spec.MinReplicas")),
            _ => self.read_metrics(target, metrics).map(|reading| self.choose(current, reading)),
        };
        let carried_out = choice.and_then(|choice| self.carry_out(choice, resource, target));
        let (desired, grounds) = carried_out.unwrap_or_else(|grounds| (current, grounds));
        AutoscalerDecision { at: now, target: target.metadata().key(), current, desired, grounds }
    }

    /// Returns the metric that asks for the most replicas. If another one fails, it may only keep them or scale up.
    fn read_metrics(&mut self, target: &Object, metrics: &Metrics) -> Result<Reading, Grounds> {
        let selector = Rc::new(selector_of(target));
        self.controller.selectors.insert(self.metadata.key(), selector.clone());
        let (namespace, current) = (&self.metadata.namespace, target.replicas().unwrap_or(0));
        let selected = self.client.0.store().pods_in(namespace).filter(|pod| selector.matches(&pod.metadata.labels));
        let mut pods: Vec<&Pod> = selected.map(|pod| &**pod).collect();
        pods.sort_by_key(|pod| pod.metadata.uid);
        if let Some(message) = self.ambiguity(&selector, &pods) {
            self.record(Reason::Warning("AmbiguousSelector"), &message);
            self.record(Reason::Warning("FailedComputeMetricsReplicas"), &message);
            return Err(self.give_up(SCALING_ACTIVE, "AmbiguousSelector", message));
        }
        let situation = Situation { pods: &pods, metrics, current, tolerated: self.spec.tolerated(self.controller.release), now: self.now };
        let results: Vec<_> = self.spec.metrics().iter().map(|metric| metrics::read(metric, namespace, &situation)).collect();
        let statuses =
            results.iter().map(|result| result.as_ref().map_or_else(|_| Value::map([("type", "".into())]), |it| it.status.clone()));
        self.status.set("currentMetrics", Value::from(statuses.collect::<Vec<_>>()));
        let (mut greatest, mut failures) = (None::<Reading>, Vec::new());
        for result in results {
            match result {
                Ok(reading) if greatest.as_ref().is_none_or(|it| it.proposal.replicas < reading.proposal.replicas.max(1)) => {
                    greatest = Some(reading);
                }
                Ok(_) => {}
                Err(failure) => {
                    self.record(Reason::Warning(failure.reason), &failure.message);
                    failures.push(failure);
                }
            }
        }
        if let Some(reading) = greatest.filter(|reading| failures.is_empty() || reading.proposal.replicas >= current) {
            return Ok(reading);
        }
        let (first, invalid, all) = (failures.first().expect("defaulting adds a metric"), failures.len(), self.spec.metrics().len());
        let summary = format!("invalid metrics ({invalid} invalid out of {all}), first error is: {}{}", first.context, first.message);
        self.record(Reason::Warning("FailedComputeMetricsReplicas"), &summary);
        Err(self.give_up(SCALING_ACTIVE, first.reason, format!("the HPA was unable to compute the replica count: {}", first.message)))
    }

    /// Returns the message if another autoscaler selects one of the Pods too.
    fn ambiguity(&self, own: &Selector, pods: &[&Pod]) -> Option<String> {
        let in_namespace = self.controller.selectors.iter().filter(|(key, _)| key.split('/').next() == Some(&self.metadata.namespace));
        let selecting = in_namespace.filter(|(_, selector)| pods.iter().any(|pod| selector.matches(&pod.metadata.labels)));
        let keys: Vec<&str> = selecting.map(|(key, _)| key.as_str()).collect();
        let [first, second, ..] = keys[..] else { return None };
        Some(match self.has(Fact::AmbiguousSelectorGivesExamples) {
            true => format!("pods by selector {own} are controlled by more than one HPA (e.g. [{first} {second}])"),
            false => format!("pods by selector {own} are controlled by multiple HPAs: [{}]", keys.join(" ")),
        })
    }

    fn choose(&mut self, current: i32, Reading { proposal, name, .. }: Reading) -> Choice {
        let message = format!("the HPA was able to successfully calculate a replica count from {name}");
        self.set(SCALING_ACTIVE, true, "ValidMetricFound", &message);
        let (wanted, spec, now) = (proposal.replicas, self.spec, self.now);
        let held = self.history().stabilize(spec, [current, wanted], now);
        let (desired, limit) = self.history().limit(spec, [current, held.map_or(wanted, |held| held.replicas)], now);
        let (reason, message) = match held {
            None => ("ReadyForNewScale", "recommended size matches current size"),
            Some(held) if held.replicas > wanted => {
                ("ScaleDownStabilized", "recent recommendations were higher than current one, applying the highest recent recommendation")
            }
            Some(_) => {
                ("ScaleUpStabilized", "recent recommendations were lower than current one, applying the lowest recent recommendation")
            }
        };
        self.set(ABLE_TO_SCALE, true, reason, message);
        let (reason, message) =
            limit.map_or(("DesiredWithinRange", "the desired count is within the acceptable range"), Limit::reason_and_message);
        self.set("ScalingLimited", limit.is_some(), reason, message);
        let reason = match wanted.cmp(&current) {
            Ordering::Greater => format!("{name} above target"),
            Ordering::Less => "All metrics below target".to_string(),
            Ordering::Equal => String::new(),
        };
        Choice { desired, grounds: Grounds::Metrics { proposal, held, limit }, reason }
    }

    fn carry_out(
        &mut self,
        Choice { desired, grounds, reason }: Choice,
        resource: Resource,
        target: &Object,
    ) -> Result<(i32, Grounds), Grounds> {
        let (change, spec, now) = (desired - target.replicas().unwrap_or(0), self.spec, self.now);
        if change != 0 {
            let event = format!("New size: {desired}; reason: {reason}");
            if let Err(error) = self.client.scale(resource, target.metadata(), desired) {
                self.record(Reason::Warning("FailedRescale"), &format!("{event}; error: {error}"));
                let message = format!("the HPA controller was unable to update the target scale: {error}");
                return Err(self.give_up(ABLE_TO_SCALE, "FailedUpdateScale", message));
            }
            let message = format!("the HPA controller was able to update the target scale to {desired}");
            self.set(ABLE_TO_SCALE, true, "SucceededRescale", &message);
            self.record(Reason::Normal("SuccessfulRescale"), &event);
            if self.has(Fact::ScaledToZeroCondition) {
                self.set("ScaledToZero", false, "NotScaledToZero", "the HPA controller did not scale the workload to zero");
            }
            self.history().note_change(spec, change, now);
            self.status.set("lastScaleTime", Value::from(now.api().to_string()));
        }
        self.status.set("desiredReplicas", Value::from(desired));
        Ok((desired, grounds))
    }

    fn history(&mut self) -> &mut History {
        self.controller.histories.get_mut(&self.metadata.key()).expect("it begins when the target is found")
    }

    fn give_up(&mut self, kind: &str, reason: &'static str, message: String) -> Grounds {
        self.set(kind, false, reason, &message);
        Grounds::Inactive { reason, message }
    }

    fn set(&mut self, kind: &str, holds: bool, reason: &str, message: &str) {
        Condition { kind, holds, reason, message }.set_in(&mut self.status, self.now);
    }

    fn record(&mut self, reason: Reason, message: &str) {
        self.client.0.record(&mut self.controller.events, (Resource::HorizontalPodAutoscalers, self.metadata), reason, message);
    }
}

fn selector_of(target: &Object) -> Selector {
    let selector = match target {
        Object::Deployment(deployment) => deployment.spec.selector.to_value(),
        Object::ReplicaSet(replica_set) => replica_set.spec.selector.to_value(),
        _ => unreachable!("only Deployments and ReplicaSets are targets"),
    };
    label_selector_as_selector(Some(&selector)).expect("the API server has validated it")
}

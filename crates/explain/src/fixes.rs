//! Commands that may get a Deployment going. Each is tried in a copy of its part of the cluster.

use crate::course::{Course, Start, Trial};
use crate::text::{excerpt, shell_line};
use crate::verdict::revision_of;
use crate::{Case, Cause, CauseKind};
use rollscope_api::deployment::DeploymentStrategy;
use rollscope_api::pod::Pod;
use rollscope_api::quantity::{Format, Quantity};
use rollscope_api::value::{Map, Value};
use rollscope_cluster::controllers::autoscaler::AutoscalerSpec;
use rollscope_cluster::controllers::deployment::bounds::Bounds;
use rollscope_cluster::object::Resource;
use rollscope_cluster::references::{self, Reference};
use rollscope_cluster::resources::resource_list;
use rollscope_cluster::snapshot::messages::{ExceededQuota, NodeReason};
use rollscope_cluster::snapshot::{Crash, Symptom, is_stand_in, memory_limit};

const MOST_FIXES: usize = 3;
/// The most Pods or nodes that one command names.
const MOST_NAMES: usize = 10;
/// Stands for a value that only the user knows.
const PLACEHOLDER: &str = "CHANGE-ME";

#[derive(Clone, Debug, PartialEq)]
pub struct Fix {
    pub label: String,
    /// A line for a POSIX shell.
    pub command: String,
    pub outcome: String,
    pub completes: bool,
}

/// A label and a command.
type Candidate = (String, String);

impl Case<'_> {
    /// Returns those that help, in the order of how little they give up. If none does, returns the first that was tried.
    pub(crate) fn fixes(self, start: &Start, causes: &[Cause], unaided: &Course) -> Vec<Fix> {
        let (mut helpful, mut in_vain) = (Vec::new(), Vec::new());
        for (label, command) in self.candidates(causes, unaided) {
            let is_paused = self.workload.deployment.spec.paused;
            let command = if is_paused && command != self.resume() { format!("{} && {command}", self.resume()) } else { command };
            let trial = Trial::of_part(start, Some(&command));
            let error = trial.exit.filter(|&exit| exit != 0).map(|_| self.say("kubectl fails: {}", &[&excerpt(&trial.output.join(" "))]));
            let course = trial.into_course();
            let completes = error.is_none() && course.as_ref().is_some_and(|it| it.end.completes);
            let is_sooner =
                !unaided.end.completes || is_paused || course.as_ref().is_some_and(|it| it.end.completes_at < unaided.end.completes_at);
            let fix = Fix { label, command, outcome: error.unwrap_or_else(|| self.outcome(course.as_ref())), completes };
            match completes {
                true => helpful.extend(is_sooner.then_some(fix)),
                false => in_vain.push(fix),
            }
            if helpful.len() == MOST_FIXES || (is_paused && !helpful.is_empty()) {
                break;
            }
        }
        in_vain.truncate(if helpful.is_empty() && !unaided.end.completes { MOST_FIXES } else { 0 });
        [helpful, in_vain].concat()
    }

    fn candidates(self, causes: &[Cause], unaided: &Course) -> Vec<Candidate> {
        let has = |kind| causes.iter().any(|cause| cause.kind == kind);
        let mut all = Vec::from_iter(has(CauseKind::Paused).then(|| (self.say("Resume the rollout", &[]), self.resume())));
        all.extend(self.remove_lost_pods());
        if !self.snapshot.stopped.is_empty() || unaided.end.completes {
            return all;
        }
        let waits_for_pods = |(_, symptom): (&Pod, Symptom)| match symptom {
            Symptom::Unschedulable(message) => NodeReason::all_in(&message).iter().any(NodeReason::is_due_to_pods),
            other => matches!(other, Symptom::DiskInUse { .. }),
        };
        let lacks_room =
            has(CauseKind::Quota) || self.symptoms().any(waits_for_pods) || (unaided.obstacle.is_some() && !has(CauseKind::Other));
        all.extend(
            [self.create_missing(), self.raise_memory_limit(), self.raise_quota(), self.uncordon(causes), self.replace_unready_pods()]
                .into_iter()
                .flatten(),
        );
        let [one_by_one, recreate] = if lacks_room { self.make_room() } else { [None, None] };
        all.extend(one_by_one.into_iter().chain(self.undo()).chain(recreate));
        all.extend(self.scale_down().filter(|_| lacks_room));
        all
    }

    fn target(self) -> String {
        format!("deployment/{}", self.workload.deployment.metadata.name)
    }

    fn resume(self) -> String {
        self.kubectl(&["rollout", "resume", &self.target()])
    }

    fn patch(self, target: &str, field: &str, value: Value) -> String {
        self.kubectl(&["patch", target, "-p", &Value::map([(field, value)]).to_json()])
    }

    fn delete<'p>(self, pods: impl Iterator<Item = &'p Pod>, flags: &[&str]) -> Option<String> {
        let names: Vec<String> = pods.take(MOST_NAMES).map(|pod| format!("pod/{}", pod.metadata.name)).collect();
        let words: Vec<&str> = ["delete"].into_iter().chain(names.iter().map(String::as_str)).chain(flags.iter().copied()).collect();
        (!names.is_empty()).then(|| self.kubectl(&words))
    }

    /// A Pod that is terminating on a lost node only holds up Recreate, quotas and volumes.
    fn remove_lost_pods(self) -> Vec<Candidate> {
        let replace = self.delete(self.lost_pods().filter(|pod| pod.is_active()), &["--wait=false"]);
        let force = self.delete(self.lost_pods(), &["--force", "--grace-period=0"]);
        let is_held_up =
            !self.awaited_pods().is_empty() || self.refusal().is_some() || self.symptoms().any(|(_, it)| it != Symptom::Starting);
        let replace = replace.map(|command| (self.say("Replace the Pods on lost nodes now", &[]), command));
        let force = force.map(|command| (self.say("Remove the Pods on lost nodes by force, if these nodes are really off", &[]), command));
        replace.into_iter().chain(force.filter(|_| is_held_up)).collect()
    }

    fn replace_unready_pods(self) -> Option<Candidate> {
        let new = self.workload.replica_sets.new.as_ref().filter(|new| new.status.ready_replicas > 0)?;
        let unready = self.workload.pods_of(new).map(AsRef::as_ref).filter(|pod| self.snapshot.stays_unready(self.workload, pod));
        Some((self.say("Replace the Pods that are not Ready", &[]), self.delete(unready, &["--wait=false"])?))
    }

    fn create_missing(self) -> Option<Candidate> {
        let needed = Reference::merged(references::of_pod(self.workload.deployment.spec.template.spec.value()));
        let create = |missing: &Reference| {
            let wanted =
                needed.iter().find(|it| (it.resource, &it.name) == (missing.resource, &missing.name) && !it.name.starts_with('-'))?;
            let (kind, field): (&[&str], _) = match missing.resource {
                Resource::Secrets => (&["secret", "generic"], "stringData"),
                Resource::ConfigMaps => (&["configmap"], "data"),
                Resource::ServiceAccounts => (&["serviceaccount"], ""),
                _ => return None,
            };
            if !missing.keys.is_empty() {
                let data: Map = missing.keys.iter().map(|key| (key.to_string(), Value::from(PLACEHOLDER))).collect();
                return Some(self.patch(&format!("{}/{}", kind[0], missing.name), field, Value::from(data)));
            }
            let keys =
                wanted.keys.iter().map(|key| key.as_str()).chain((wanted.keys.is_empty() && !field.is_empty()).then_some(PLACEHOLDER));
            let literals: Vec<String> = keys.map(|key| format!("--from-literal={key}={PLACEHOLDER}")).collect();
            Some(self.kubectl(&[&["create"], kind, &[&missing.name], &literals.iter().map(String::as_str).collect::<Vec<_>>()].concat()))
        };
        let missing = self.snapshot.missing_objects(self.workload);
        let commands: Vec<String> = missing.iter().filter_map(create).collect();
        let label = match missing.iter().all(|it| it.resource == Resource::ServiceAccounts) {
            true => self.say("Create what is missing", &[]),
            false => self.say("Add what is missing, with your own values in place of CHANGE-ME", &[]),
        };
        (!commands.is_empty()).then(|| (label, commands.join(" && ")))
    }

    fn raise_memory_limit(self) -> Option<Candidate> {
        let container = self.symptoms().find_map(|(_, symptom)| match symptom {
            Symptom::Crashes { container, how: Crash::OutOfMemory } => Some(container),
            _ => None,
        })?;
        let limit =
            Quantity::new(memory_limit(&self.workload.deployment.spec.template.spec, &container)?.saturating_mul(2), Format::BinarySI)
                .canonical();
        let command = self.kubectl(&["set", "resources", &self.target(), "-c", &container, &format!("--limits=memory={limit}")]);
        Some((self.say("Double the memory limit, if {} is enough", &[&limit]), command))
    }

    /// Makes room for all Pods that the Deployment may have at once, beyond those that it has.
    fn raise_quota(self) -> Option<Candidate> {
        let (ExceededQuota { name, requested, used, .. }, deployment) = (ExceededQuota::read(self.refusal()?)?, &self.workload.deployment);
        let surge = Bounds::of(&deployment.spec).max_surge.resolved.clamp(0, deployment.spec.replicas);
        let surge = if self.workload.replica_sets.active_old().count() > 0 { surge } else { 0 };
        let lacking = deployment.spec.replicas.saturating_add(surge).saturating_sub(deployment.status.replicas).clamp(1, 10_000);
        let quota =
            self.snapshot.list_in(Resource::ResourceQuotas, &deployment.metadata.namespace).find(|it| it.metadata().name == name)?;
        let used_now = resource_list(quota.as_unstructured()?.at_path(&["status", "used"]));
        let mut hard = Map::new();
        for (resource, each) in requested {
            let mut total = used.get(&resource).into_iter().chain(used_now.get(&resource)).max()?.clone();
            (0..lacking).for_each(|_| total.add(&each));
            hard.insert(resource, Value::from(total.canonical()));
        }
        Some((self.say("Raise the quota", &[]), self.patch(&format!("quota/{name}"), "spec", Value::map([("hard", Value::from(hard))]))))
    }

    fn uncordon(self, causes: &[Cause]) -> Option<Candidate> {
        causes.iter().find(|cause| cause.reasons.contains(&"cordoned"))?;
        let nodes = self.snapshot.nodes().filter(|node| node.unschedulable && node.is_ready()).map(|node| node.metadata.name.as_str());
        let names: Vec<&str> = nodes.filter(|name| !name.starts_with('-')).take(MOST_NAMES).collect();
        let label = self.say("Uncordon the nodes, if their maintenance is over", &[]);
        (!names.is_empty()).then(|| (label, shell_line(&[&["kubectl", "uncordon"], &names[..]].concat())))
    }

    /// Returns the two strategies in which an old Pod goes before a new one needs its room.
    fn make_room(self) -> [Option<Candidate>; 2] {
        let spec = &self.workload.deployment.spec;
        if spec.strategy == DeploymentStrategy::Recreate || self.workload.replica_sets.active_old().count() == 0 {
            return [None, None];
        }
        let patch = |strategy: Value| self.patch(&self.target(), "spec", Value::map([("strategy", strategy)]));
        let unavailable = Bounds::of(spec).max_unavailable.resolved.saturating_add(1);
        let rolling = Value::map([("rollingUpdate", Value::map([("maxUnavailable", Value::from(unavailable))]))]);
        let recreate = Value::map([("rollingUpdate", Value::null()), ("type", Value::from("Recreate"))]);
        [
            Some((self.say("Let an old Pod go first, with maxUnavailable {}", &[&unavailable]), patch(rolling))),
            Some((self.say("Use Recreate", &[]), patch(recreate))),
        ]
    }

    /// Tries the latest revision that serves, or else the two latest. Names it, because a plain undo that is repeated undoes itself.
    fn undo(self) -> Vec<Candidate> {
        let mut old: Vec<_> =
            self.workload.replica_sets.old.iter().filter(|old| revision_of(old) > 0 && !is_stand_in(&old.metadata)).collect();
        old.sort_by_key(|old| std::cmp::Reverse((old.status.available_replicas > 0, revision_of(old))));
        old.truncate(if old.first().is_some_and(|old| old.status.available_replicas > 0) { 1 } else { 2 });
        let undo = |revision: i64| {
            let command = self.kubectl(&["rollout", "undo", &self.target(), &format!("--to-revision={revision}")]);
            (self.say("Go back to revision {}", &[&revision]), command)
        };
        old.into_iter().map(|old| undo(revision_of(old))).collect()
    }

    fn scale_down(self) -> Option<Candidate> {
        let deployment = &self.workload.deployment;
        let fitting = Some(deployment.status.available_replicas).filter(|count| (1..deployment.spec.replicas).contains(count))?;
        let command = match self.snapshot.autoscaler_of(self.workload) {
            Some(autoscaler) => {
                let least = AutoscalerSpec::of(autoscaler)?.min_replicas().min(fitting);
                let range = Value::map([("maxReplicas", Value::from(fitting)), ("minReplicas", Value::from(least))]);
                self.patch(&format!("hpa/{}", autoscaler.metadata().name), "spec", range)
            }
            None => self.kubectl(&["scale", &self.target(), &format!("--replicas={fitting}")]),
        };
        Some((self.say("Scale down to {}", &[&self.pod_count(fitting as usize)]), command))
    }
}

//! One sync of a Deployment: asks the rules in turn, and sends the requests that their decisions call for.

use super::annotations::{self, REVISION_ANNOTATION};
use super::conditions::{self, PROGRESSING};
use super::decision::{DeploymentDecision as Decision, SizeChange};
use super::replica_sets::ReplicaSets;
use super::{history, new_replica_set, progress, recreate, rolling, scale, status};
use crate::apiserver::clients::{DeploymentClient, Reason};
use crate::controllers::SyncError;
use crate::controllers::caches::Caches;
use crate::controllers::ownership::{Claim, claim};
use crate::controllers::workqueue::WorkQueue;
use crate::object::Resource;
use rollscope_api::deployment::{Deployment, DeploymentStatus, DeploymentStrategy};
use rollscope_api::errors::ApiError;
use rollscope_api::go_text::quote;
use rollscope_api::release::{Fact, Release};
use rollscope_api::replica_set::ReplicaSet;
use std::rc::Rc;

type Outcome<T = ()> = Result<T, SyncError>;

pub(super) struct Sync<'a, 'server> {
    /// A copy of the cached Deployment. As in Kubernetes, it keeps its resourceVersion, so a second write in one sync conflicts with the
    /// first. That ends the sync, and the first write has already queued the next one.
    deployment: Deployment,
    /// The ReplicaSets before this sync resized any. The rules and the status go by them.
    replica_sets: ReplicaSets,
    release: Release,
    /// The ReplicaSets that this sync resized, as they are stored now.
    resized: Vec<Rc<ReplicaSet>>,
    decisions: Vec<Decision>,
    caches: &'a Caches,
    queue: &'a mut WorkQueue,
    client: DeploymentClient<'server>,
}

impl<'a, 'server> Sync<'a, 'server> {
    pub(super) fn run(
        cached: &Deployment,
        caches: &'a Caches,
        queue: &'a mut WorkQueue,
        client: DeploymentClient<'server>,
    ) -> (Vec<Decision>, Outcome) {
        let (replica_sets, resized, decisions) = Default::default();
        let mut sync =
            Sync { deployment: cached.clone(), replica_sets, release: client.0.release(), resized, decisions, caches, queue, client };
        let outcome = sync.take_next_step();
        (sync.decisions, outcome)
    }

    fn take_next_step(&mut self) -> Outcome {
        if self.deployment.spec.selector.is_empty() {
            self.refuse_empty_selector();
            return Ok(());
        }
        self.claim_replica_sets()?;
        if self.deployment.metadata.deletion_timestamp.is_some() {
            self.decisions.push(Decision::BeingDeleted);
            self.renew_new_replica_set()?;
            return self.report_counts();
        }
        if let Some(decision) = progress::follow_pause(&mut self.deployment, self.client.now()) {
            self.decisions.push(decision);
            self.client.update_status(&self.deployment)?;
        }
        match (self.deployment.spec.paused, history::requested_rollback(&self.deployment)) {
            (true, rollback) => {
                self.decisions.push(Decision::Paused);
                self.renew_new_replica_set()?;
                self.carry_out(scale::next_step(self.release, &self.deployment, &self.replica_sets))?;
                self.carry_out(history::clean_up(&self.deployment, &self.replica_sets).filter(|_| rollback.is_none()))?;
                self.report_counts()
            }
            (false, Some(revision)) => self.roll_back(revision),
            (false, None) => self.scale_or_roll_out(),
        }
    }

    fn scale_or_roll_out(&mut self) -> Outcome {
        if let Some(renewed) = self.renew_new_replica_set()? {
            // Kubernetes renews it twice from the cached version, so the sync ends in a conflict.
            self.client.update_replica_set(&renewed)?;
        }
        if self.carry_out_any(scale::detect(self.release, &self.deployment, &self.replica_sets))? {
            self.carry_out(scale::next_step(self.release, &self.deployment, &self.replica_sets))?;
            return self.report_counts();
        }
        let is_at_rest = match self.deployment.spec.strategy {
            DeploymentStrategy::Recreate => self.recreate()?,
            DeploymentStrategy::RollingUpdate { .. } => self.roll()?,
        };
        if is_at_rest && progress::is_complete(&self.deployment, &self.deployment.status) {
            self.carry_out(history::clean_up(&self.deployment, &self.replica_sets))?;
        }
        self.report_progress()
    }

    /// Scales up if possible, and otherwise down. Returns whether there was nothing to do.
    fn roll(&mut self) -> Outcome<bool> {
        self.create_new_replica_set()?;
        self.carry_out(rolling::grow_new(&self.deployment, &self.replica_sets).map_err(SyncError::Other)?)?;
        if !self.resized.is_empty() {
            return Ok(false);
        }
        // As in Kubernetes, a failure to scale down does not fail the sync.
        let outcome = self.carry_out(rolling::shrink_old(&self.deployment, &self.replica_sets));
        Ok(outcome.is_err() || self.resized.is_empty())
    }

    /// Returns whether all old Pods are gone.
    fn recreate(&mut self) -> Outcome<bool> {
        if self.carry_out_any(recreate::remove_old(self.release, &self.deployment, &self.replica_sets, &self.caches.pods))? {
            return Ok(false);
        }
        self.create_new_replica_set()?;
        self.carry_out(recreate::grow_new(&self.deployment, &self.replica_sets))?;
        Ok(true)
    }

    fn roll_back(&mut self, revision: i64) -> Outcome {
        self.renew_new_replica_set()?;
        self.create_new_replica_set()?;
        let (decision, reason, message) = history::roll_back(&mut self.deployment, &self.replica_sets, revision);
        self.decisions.push(decision);
        // A refusal is reported at once, a success only once it is stored.
        let is_refused = matches!(reason, Reason::Warning(_));
        if !is_refused {
            self.client.update(&self.deployment)?;
        }
        self.client.record(&self.deployment, reason, &message);
        if is_refused { self.client.update(&self.deployment) } else { Ok(()) }
    }

    fn refuse_empty_selector(&mut self) {
        self.decisions.push(Decision::SelectsEverything);
        let message = "This deployment is selecting all pods. A non-empty selector is required.";
        self.client.record(&self.deployment, Reason::Warning("SelectingAll"), message);
        if self.deployment.status.observed_generation < self.deployment.metadata.generation {
            self.deployment.status.observed_generation = self.deployment.metadata.generation;
            let _ignored = self.client.update_status(&self.deployment);
        }
    }

    /// Adopts and releases ReplicaSets, oldest first. Those that the Deployment then owns are kept as they were cached.
    fn claim_replica_sets(&mut self) -> Outcome {
        let deployment = &self.deployment;
        let neighbours = self.caches.list::<ReplicaSet>().filter(|other| other.metadata.namespace == deployment.metadata.namespace);
        let claims = neighbours.map(|other| (claim(&deployment.metadata, &deployment.spec.selector, &other.metadata), other));
        let mut claims: Vec<_> = claims.filter(|(claim, _)| *claim != Claim::Ignore).collect();
        claims.sort_by_key(|(_, other)| other.metadata.uid);
        let (mut owned, mut failure) = (Vec::with_capacity(claims.len()), None);
        for (claim, other) in claims {
            let replica_set = other.metadata.name.clone();
            let is_owned = match claim {
                Claim::Adopt => self.client.adopt(deployment, other).inspect(|_| self.decisions.push(Decision::Adopted { replica_set })),
                Claim::Release => self
                    .client
                    .release(deployment, other)
                    .inspect(|()| self.decisions.push(Decision::Released { replica_set }))
                    .map(|()| false),
                _ => Ok(true),
            };
            match is_owned {
                Ok(is_owned) => owned.extend(is_owned.then(|| other.clone())),
                Err(error) => failure = failure.or(Some(error)),
            }
        }
        self.replica_sets = ReplicaSets::new(deployment, owned);
        failure.map_or(Ok(()), Err)
    }

    /// Brings the new ReplicaSet up to date, if there is one, or else the Deployment's revision. Returns the update that it sent.
    fn renew_new_replica_set(&mut self) -> Outcome<Option<Rc<ReplicaSet>>> {
        let Some((renewed, decisions)) = new_replica_set::renew(&self.deployment, &self.replica_sets) else { return Ok(None) };
        if !decisions.is_empty() {
            self.decisions.extend(decisions);
            self.replica_sets.new = Some(self.client.update_replica_set(&renewed)?);
            return Ok(Some(renewed));
        }
        // A Deployment that has just been given a deadline has no condition for it yet.
        let lacks_condition = conditions::find(&self.deployment.status, PROGRESSING).is_none();
        self.announce(&renewed, lacks_condition.then_some((conditions::FOUND_NEW_REPLICA_SET, "Found")))?;
        self.replica_sets.new = Some(renewed);
        Ok(None)
    }

    /// Does nothing if the new ReplicaSet exists.
    fn create_new_replica_set(&mut self) -> Outcome {
        if self.replica_sets.new.is_some() {
            return Ok(());
        }
        let (new, decisions) = new_replica_set::create(self.release, &self.deployment, &self.replica_sets).map_err(SyncError::Other)?;
        self.decisions.extend(decisions);
        let (key, size) = (new.metadata.key(), SizeChange { from: 0, ..SizeChange::of(&new, new.spec.replicas) });
        let response = self.client.create_replica_set(new);
        let Some(created) = response.inspect_err(|error| self.report_refusal(&size.replica_set, error))? else {
            // If the caches do not show that ReplicaSet yet, it may be the Deployment's own.
            if self.caches.get::<ReplicaSet>(&key).is_some() {
                self.decisions.push(new_replica_set::count_collision(&mut self.deployment, size.replica_set.clone()));
                let _ignored = self.client.update_status(&self.deployment);
            }
            return Err(ApiError::already_exists(&Resource::ReplicaSets.info().group_resource(), &size.replica_set).into());
        };
        self.report_resize(&size, None);
        self.announce(&created, Some((conditions::NEW_REPLICA_SET_CREATED, "Created")))?;
        self.replica_sets.new = Some(created);
        Ok(())
    }

    /// Gives the Deployment the revision of its new ReplicaSet. With `news`, also starts the progress deadline.
    fn announce(&mut self, new: &ReplicaSet, news: Option<(conditions::State, &str)>) -> Outcome {
        let revision = new.metadata.annotation(REVISION_ANNOTATION).unwrap_or_default();
        let has_other_revision = self.deployment.metadata.annotation(REVISION_ANNOTATION).unwrap_or_default() != revision;
        if has_other_revision {
            self.deployment.metadata.annotate(REVISION_ANNOTATION, revision);
        }
        let news = news.filter(|_| progress::deadline_seconds(&self.deployment).is_some());
        if let Some((state, verb)) = news {
            state.set(
                &mut self.deployment.status,
                &format!("{verb} new replica set {}", quote(&new.metadata.name)),
                self.client.now().api(),
            );
        }
        if has_other_revision || news.is_some() { self.client.update_status(&self.deployment) } else { Ok(()) }
    }

    /// Returns whether there was a decision.
    fn carry_out_any(&mut self, decision: Option<Decision>) -> Outcome<bool> {
        let is_some = decision.is_some();
        self.carry_out(decision).map(|()| is_some)
    }

    /// Records decisions, and resizes or deletes the ReplicaSets that they name. Stops at the first error.
    fn carry_out(&mut self, decisions: impl IntoIterator<Item = Decision>) -> Outcome {
        for decision in decisions {
            let outcome = match &decision {
                Decision::HistoryCleanedUp { deleted, .. } => {
                    deleted.iter().try_for_each(|name| self.client.delete_replica_set(self.replica_sets.named(name)))
                }
                _ => decision.size_changes().iter().try_for_each(|size| self.resize(size, &decision)),
            };
            let gave_up = if let Decision::OldReplicaSetsCleanedUp { error, .. } = &decision { error.clone() } else { None };
            self.decisions.push(decision);
            outcome.and(gave_up.map_or(Ok(()), |error| Err(SyncError::Other(error))))?;
        }
        Ok(())
    }

    fn resize(&mut self, size: &SizeChange, decision: &Decision) -> Outcome {
        let resized = self.resized.iter().rfind(|resized| resized.metadata.name == size.replica_set);
        let current = resized.unwrap_or_else(|| self.replica_sets.named(&size.replica_set));
        let Some(update) = annotations::resized(&self.deployment, current, size.to, decision) else { return Ok(()) };
        self.resized.push(self.client.update_replica_set(&update)?);
        self.report_resize(size, Some(decision));
        Ok(())
    }

    /// There is no decision to resize a ReplicaSet that is created.
    fn report_resize(&mut self, SizeChange { replica_set, from, to }: &SizeChange, decision: Option<&Decision>) {
        if from == to {
            return;
        }
        let (grows, sizes) = match decision {
            _ if self.release.has(Fact::ScalingEventsSayFromTo) => (from < to, format!("from {from} to {to}")),
            None => (from < to, format!("to {to}")),
            // The direction is that of the whole Deployment, so a ReplicaSet can be "scaled down to 6 from 5".
            Some(Decision::ProportionalScaling { to_add, .. }) => (*to_add > 0, format!("to {to} from {from}")),
            Some(_) => (from < to, format!("to {to} from {from}")),
        };
        let message = format!("Scaled {} replica set {replica_set} {sizes}", if grows { "up" } else { "down" });
        self.client.record(&self.deployment, Reason::Normal("ScalingReplicaSet"), &message);
    }

    /// Reports that the API server has refused the new ReplicaSet.
    fn report_refusal(&mut self, replica_set: &str, error: &SyncError) {
        if *error == SyncError::Crashed {
            return;
        }
        let message = format!("Failed to create new replica set {}: {error}", quote(replica_set));
        if progress::deadline_seconds(&self.deployment).is_some() {
            conditions::CREATION_REFUSED.set(&mut self.deployment.status, &message, self.client.now().api());
            let _ignored = self.client.update_status(&self.deployment);
        }
        self.client.record(&self.deployment, Reason::Warning(conditions::CREATION_REFUSED.reason), &message);
    }

    fn count(&self) -> DeploymentStatus {
        let status = status::count(&self.deployment, &self.replica_sets, self.client.now().api());
        let terminating_replicas = status.terminating_replicas.filter(|_| self.release.has(Fact::TerminatingReplicas));
        DeploymentStatus { terminating_replicas, ..status }
    }

    /// Updates the status, but leaves the progress of the rollout alone.
    fn report_counts(&mut self) -> Outcome {
        self.write_status(self.count())
    }

    /// Updates the status during a rollout. If it stays the same, looks again after the progress deadline.
    fn report_progress(&mut self) -> Outcome {
        let now = self.client.now();
        let mut status = self.count();
        self.decisions.extend(progress::judge(&self.deployment, &self.replica_sets, &mut status, now));
        status::copy_replica_failure(&self.replica_sets, &mut status);
        if status == self.deployment.status {
            self.decisions.extend(progress::await_deadline(&self.deployment, self.queue, now));
        }
        self.write_status(status)
    }

    fn write_status(&mut self, status: DeploymentStatus) -> Outcome {
        if status == self.deployment.status {
            return Ok(());
        }
        self.decisions.extend(status::availability_change(&self.deployment, &self.replica_sets));
        self.deployment.status = status;
        self.client.update_status(&self.deployment)
    }
}

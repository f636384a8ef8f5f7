//! One sync of a Deployment in the first design: goes through the steps until one of them writes, and then updates the status.

use super::census::{self, Census};
use super::selection::{claimant, hash, older_rival};
use super::takeover::{self, Step};
use crate::apiserver::clients::{DeploymentClient, Reason};
use crate::controllers::SyncError;
use crate::controllers::caches::Caches;
use crate::controllers::deployment::decision::{DeploymentDecision as Decision, Labelled, SizeChange};
use crate::controllers::deployment::replica_sets::{POD_TEMPLATE_HASH, ReplicaSets};
use crate::controllers::deployment::{progress, recreate, rolling};
use crate::object::Resource;
use ecow::{EcoString, eco_format};
use rollscope_api::deployment::{Deployment, DeploymentStatus, DeploymentStrategy};
use rollscope_api::errors::ApiError;
use rollscope_api::meta::{ObjectMeta, object_key};
use rollscope_api::names::generate_replica_set_name;
use rollscope_api::pod::Pod;
use rollscope_api::release::Release;
use rollscope_api::replica_set::{ReplicaSet, ReplicaSetSpec, ReplicaSetStatus};
use std::rc::Rc;
use std::time::Duration;

type Outcome<T = ()> = Result<T, SyncError>;

pub(super) struct Sync<'a, 'server> {
    pub(super) deployment: &'a Deployment,
    pub(super) caches: &'a Caches,
    pub(super) client: DeploymentClient<'server>,
    pub(super) decisions: Vec<Decision>,
}

impl Sync<'_, '_> {
    /// Returns the time after which a Pod becomes available, if one is waiting for that.
    pub(super) fn run(&mut self) -> Outcome<Option<Duration>> {
        if let Some(other) = older_rival(self.caches.list(), self.deployment) {
            return self.give_way(other.metadata.name.clone()).map(|()| None);
        }
        let controllers = self.find_controllers();
        if !self.take_over(&controllers)? {
            match (&controllers.new, &self.deployment.spec.strategy) {
                (None, _) => self.create_controller()?,
                (Some(_), DeploymentStrategy::Recreate) => self.recreate(&controllers)?,
                (Some(_), DeploymentStrategy::RollingUpdate { .. }) => self.roll(&controllers)?,
            }
        }
        self.write_status(&controllers)?;
        self.report_failure(&controllers);
        Ok(self.census(controllers.all()).next_check)
    }

    fn give_way(&mut self, other: EcoString) -> Outcome {
        let message = format!("Doing nothing, because the older deployment {other} selects the same replication controllers");
        self.client.record(self.deployment, Reason::Warning("SelectorOverlap"), &message);
        self.decisions.push(Decision::SelectorOverlaps { other });
        self.write_status(&ReplicaSets::default())
    }

    /// Step 1. Notes in each copy how many Pods are available, as the rules for sizes expect. Pods that are about to be deleted do not count.
    fn find_controllers(&self) -> ReplicaSets {
        let is_own = |controller: &&Rc<ReplicaSet>| {
            claimant(self.caches.list(), controller).is_some_and(|claimant| claimant.metadata.uid == self.deployment.metadata.uid)
        };
        let counted = |cached: &Rc<ReplicaSet>| {
            let mut controller = ReplicaSet::clone(cached);
            controller.status.available_replicas = self.census([cached]).available.min(cached.spec.replicas);
            Rc::new(controller)
        };
        ReplicaSets::new(self.deployment, self.caches.list().filter(is_own).map(counted).collect())
    }

    /// Step 2. Returns whether a ReplicationController still had no hash in its selector.
    fn take_over(&mut self, controllers: &ReplicaSets) -> Outcome<bool> {
        let mut is_busy = false;
        for controller in controllers.all() {
            let Some((hash, step)) = takeover::next_step(controller, &self.caches.pods) else { continue };
            is_busy = true;
            let mut update = ReplicaSet::clone(controller);
            let to = match step {
                Step::Wait => continue,
                Step::LabelTemplate => {
                    Rc::make_mut(&mut update.spec.template).metadata.label(POD_TEMPLATE_HASH, hash.as_str());
                    self.client.update_replica_set(&update).map(|_| Labelled::Template)?
                }
                Step::LabelPods(pods) => self.label_pods(&pods, &hash)?,
                Step::ExtendSelector => {
                    Rc::make_mut(&mut update.spec.selector).match_labels.insert(POD_TEMPLATE_HASH.to_string(), hash.clone());
                    self.client.update_replica_set(&update).map(|_| Labelled::Selector)?
                }
            };
            self.decisions.push(Decision::HashAdded { replica_set: controller.metadata.name.clone(), hash, to });
        }
        Ok(is_busy)
    }

    /// Counts the Pods that got the label, which are fewer if the controller crashes in between.
    fn label_pods(&mut self, pods: &[Rc<Pod>], hash: &str) -> Outcome<Labelled> {
        match pods.iter().take_while(|pod| self.client.label_pod(&pod.metadata.key(), POD_TEMPLATE_HASH, hash).is_ok()).count() {
            0 => Err(SyncError::Crashed),
            count => Ok(Labelled::Pods(count as i32)),
        }
    }

    /// Creates the ReplicationController for the template, which is step 3 of the design.
    fn create_controller(&mut self) -> Outcome {
        let Deployment { metadata: ObjectMeta { name, namespace, .. }, spec, .. } = self.deployment;
        let (hash, mut template, mut selector) = (hash(&spec.template), spec.template.clone(), spec.selector.clone());
        Rc::make_mut(&mut template).metadata.label(POD_TEMPLATE_HASH, hash.as_str());
        Rc::make_mut(&mut selector).match_labels.insert(POD_TEMPLATE_HASH.to_string(), hash.clone());
        // After a change of the selector, a ReplicationController that is left behind may have the usual name.
        let suffixes = std::iter::once(hash.as_str().into()).chain((2..).map(|number| eco_format!("{number}-{hash}")));
        let mut names = suffixes.map(|suffix: EcoString| EcoString::from(generate_replica_set_name(name, &suffix)));
        let name = names.find(|name| self.caches.get::<ReplicaSet>(&object_key(namespace, name)).is_none()).expect("some name is free");
        let (namespace, labels) = (namespace.clone(), template.metadata.labels.clone());
        let metadata = ObjectMeta { name: name.clone(), namespace, labels, is_first_design: true, ..ObjectMeta::default() };
        let spec = ReplicaSetSpec { replicas: 0, min_ready_seconds: 0, selector, template };
        let created = self.client.create_replica_set(ReplicaSet { metadata, spec, status: ReplicaSetStatus::default() })?;
        created.ok_or_else(|| ApiError::already_exists(Resource::ReplicationControllers.info().plural, &name))?;
        self.decisions.push(Decision::EmptyControllerCreated { replica_set: name, hash });
        Ok(())
    }

    /// Step 4 for Recreate.
    fn recreate(&mut self, controllers: &ReplicaSets) -> Outcome {
        let decision = recreate::remove_old(Release::Proposal, self.deployment, controllers, &self.caches.pods)
            .or_else(|| recreate::grow_new(self.deployment, controllers));
        self.carry_out(decision, controllers).map(drop)
    }

    /// Step 4 for a rolling update: scales up if possible, and otherwise down.
    fn roll(&mut self, controllers: &ReplicaSets) -> Outcome {
        // The design makes room by killing old Pods, not by asking for fewer.
        let awaits_deletion = controllers.old.iter().any(|old| self.census([old]).active > old.spec.replicas);
        let growth = rolling::grow_new(self.deployment, controllers).map_err(SyncError::Other)?;
        let growth = growth.filter(|decision| !(awaits_deletion && matches!(decision, Decision::NewReplicaSetScaled { .. })));
        if !self.carry_out(growth, controllers)? {
            self.carry_out(rolling::shrink_old(self.deployment, controllers), controllers)?;
        }
        Ok(())
    }

    /// Records decisions, and resizes the ReplicationControllers that they name. Returns whether there were any to resize.
    fn carry_out(&mut self, decisions: impl IntoIterator<Item = Decision>, controllers: &ReplicaSets) -> Outcome<bool> {
        let mut resized: Vec<Rc<ReplicaSet>> = Vec::new();
        for decision in decisions {
            let sizes = decision.size_changes();
            self.decisions.push(decision);
            for SizeChange { replica_set: name, from, to } in sizes {
                let latest = resized.iter().rfind(|resized| resized.metadata.name == name).unwrap_or_else(|| controllers.named(&name));
                let mut update = ReplicaSet::clone(latest);
                update.spec.replicas = to;
                resized.push(self.client.update_replica_set(&update)?);
                let message = format!("Scaled {} rc {name} to {to}", if from < to { "up" } else { "down" });
                self.client.record(self.deployment, Reason::Normal("ScalingRC"), &message);
            }
        }
        Ok(!resized.is_empty())
    }

    /// Clients see only the ready Pods, of all versions and of the new one. The other counts tell the page when the rollout is complete.
    fn write_status(&mut self, controllers: &ReplicaSets) -> Outcome {
        let (deployment, all) = (self.deployment, self.census(controllers.all()));
        let mut status = DeploymentStatus {
            ready_replicas: all.ready,
            updated_replicas: self.census(&controllers.new).ready,
            replicas: all.active,
            available_replicas: all.available,
            observed_generation: deployment.metadata.generation,
            ..DeploymentStatus::default()
        };
        let is_alone = controllers.new.is_some() && controllers.active_old().next().is_none();
        status.is_rolled_out = is_alone && (deployment.status.is_rolled_out || progress::is_complete(deployment, &status));
        if status == deployment.status {
            return Ok(());
        }
        let is_news = status.is_rolled_out && !deployment.status.is_rolled_out;
        self.client.update_status(&Deployment { status, ..deployment.clone() })?;
        self.decisions.extend(is_news.then_some(Decision::Completed { replicas: deployment.spec.replicas }));
        Ok(())
    }

    fn report_failure(&mut self, controllers: &ReplicaSets) {
        let Some(new) = &controllers.new else { return };
        if let Some(reason) = census::failure(new, &self.caches.pods) {
            let message = format!("New pods of rc {} fail to come up: {reason}", new.metadata.name);
            self.client.record(self.deployment, Reason::Warning("FailedNewPods"), &message);
        }
    }

    fn census<'b>(&self, controllers: impl IntoIterator<Item = &'b Rc<ReplicaSet>>) -> Census {
        let min_ready = Duration::from_secs(self.deployment.spec.min_ready_seconds.try_into().unwrap_or(0));
        Census::of(controllers.into_iter().map(AsRef::as_ref), &self.caches.pods, min_ready, self.client.now())
    }
}

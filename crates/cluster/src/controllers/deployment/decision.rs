//! The decisions of the Deployment controller, with all numbers that they depend on.
//!
//! The rules return them, the sync carries them out, and the page turns them into sentences. ReplicaSets are given by name.

use crate::controllers::first_design;
use crate::time::SimTime;
use ecow::EcoString;
use rollscope_api::int_or_string::IntOrString;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::time::Time;
use std::time::Duration;

/// The value of maxSurge or maxUnavailable.
#[derive(Clone, Debug, PartialEq)]
pub struct Bound {
    /// As in the spec, or 0 for Recreate.
    pub written: IntOrString,
    /// The number of Pods: maxSurge rounds up, maxUnavailable rounds down.
    pub rounded: i32,
    /// The number that applies. If both are 0, maxUnavailable is 1. It is never more than `spec.replicas`.
    pub resolved: i32,
}

impl Default for Bound {
    fn default() -> Bound {
        Bound { written: IntOrString::Int(0), rounded: 0, resolved: 0 }
    }
}

/// A change of `spec.replicas` of a ReplicaSet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SizeChange {
    pub replica_set: EcoString,
    pub from: i32,
    pub to: i32,
}

impl SizeChange {
    pub(super) fn of(replica_set: &ReplicaSet, to: i32) -> SizeChange {
        SizeChange { replica_set: replica_set.metadata.name.clone(), from: replica_set.spec.replicas, to }
    }
}

/// The size of the new ReplicaSet, and how it is calculated.
#[derive(Clone, Debug, PartialEq)]
pub struct NewReplicaSetSize {
    /// 0 if the ReplicaSet does not exist yet.
    pub from: i32,
    /// `from + min(room, missing)` for a rolling update, and never less than `from`. All replicas for Recreate.
    pub to: i32,
    /// `None` for Recreate.
    pub surge: Option<SurgeCalculation>,
}

/// How many more Pods a rolling update can create.
#[derive(Clone, Debug, PartialEq)]
pub struct SurgeCalculation {
    /// `spec.replicas` of the Deployment.
    pub replicas: i32,
    pub max_surge: Bound,
    /// The sum of `spec.replicas` over all ReplicaSets.
    pub current_pod_count: i32,
    /// `replicas + max_surge`.
    pub max_total_pods: i32,
    /// `max_total_pods - current_pod_count`.
    pub room: i32,
    /// `replicas - from`.
    pub missing: i32,
}

/// How many old Pods a rolling update can remove, available or not.
#[derive(Clone, Debug, PartialEq)]
pub struct ScaleDownCalculation {
    /// `spec.replicas` of the Deployment.
    pub replicas: i32,
    pub max_unavailable: Bound,
    /// `replicas - max_unavailable`.
    pub min_available: i32,
    /// The sum of `spec.replicas` over all ReplicaSets.
    pub all_pods_count: i32,
    /// `spec.replicas` of the new ReplicaSet.
    pub new_replicas: i32,
    pub new_available: i32,
    /// `new_replicas - new_available`.
    pub new_unavailable: i32,
    /// `all_pods_count - min_available - new_unavailable`.
    pub max_scaled_down: i32,
}

/// How many available Pods a rolling update can remove.
#[derive(Clone, Debug, PartialEq)]
pub struct AvailabilityCalculation {
    /// `spec.replicas` of the Deployment.
    pub replicas: i32,
    pub max_unavailable: Bound,
    /// `replicas - max_unavailable`.
    pub min_available: i32,
    /// The available replicas of all ReplicaSets. For scaling down, old ReplicaSets of size 0 do not count.
    pub available: i32,
    /// `available - min_available`.
    pub total_scale_down_count: i32,
}

/// The share of one ReplicaSet when a Deployment is scaled during a rollout.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fraction {
    /// `spec.replicas` of the Deployment + maxSurge.
    pub max_replicas: i32,
    /// The value of `max_replicas` when the ReplicaSet was last scaled, from its annotation. Without one, `status.replicas`
    /// of the Deployment. `None` if it is not needed or unknown.
    pub max_replicas_before: Option<i32>,
    /// `round(from * max_replicas / max_replicas_before) - from`, or `-from` if the Deployment is scaled to 0.
    pub fraction: i32,
}

/// The change of one ReplicaSet when a Deployment is scaled during a rollout.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Share {
    pub size: SizeChange,
    pub fraction: Fraction,
    /// The part of the total change that is still to be distributed.
    pub allowed: i32,
    /// The fraction, limited to `allowed`.
    pub proportion: i32,
    /// The remainder due to rounding, which the first ReplicaSet gets.
    pub leftover: i32,
}

/// An old ReplicaSet with unavailable replicas, which are removed first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unhealthy {
    pub size: SizeChange,
    pub available: i32,
}

/// An old ReplicaSet that exceeds revisionHistoryLimit but cannot be deleted yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StillNeeded {
    pub replica_set: EcoString,
    /// `spec.replicas`.
    pub replicas: i32,
    pub status_replicas: i32,
    /// The ReplicaSet controller has not seen the current spec yet.
    pub unobserved: bool,
}

/// The counts in a Deployment's status that show progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    pub replicas: i32,
    pub updated: i32,
    pub ready: i32,
    pub available: i32,
}

/// The part of a ReplicationController that gets the label `pod-template-hash` when it is taken over. They get it in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Labelled {
    Template,
    /// Holds the number of Pods that were labelled.
    Pods(i32),
    Selector,
}

#[derive(Clone, Debug, PartialEq)]
pub enum DeploymentDecision {
    /// First design: an older Deployment would select this one's ReplicationControllers, so this one is ignored.
    SelectorOverlaps {
        other: EcoString,
    },
    /// First design: a step in taking over a ReplicationController.
    HashAdded {
        replica_set: EcoString,
        hash: String,
        to: Labelled,
    },
    /// First design: no ReplicationController has the hash of the template, so one is created, with 0 replicas.
    EmptyControllerCreated {
        replica_set: EcoString,
        hash: String,
    },
    /// The selector is empty, so the Deployment is ignored.
    SelectsEverything,
    /// A ReplicaSet without a controller matches the selector, so the Deployment becomes its owner.
    Adopted {
        replica_set: EcoString,
    },
    /// A ReplicaSet no longer matches the selector, so the Deployment gives up its ownership.
    Released {
        replica_set: EcoString,
    },
    /// The Deployment is being deleted, so only its status is updated.
    BeingDeleted,
    /// The Deployment is paused, so it is only scaled.
    Paused,
    /// The Deployment was paused or resumed, so the progress deadline stops or starts again.
    DeadlineSuspended {
        paused: bool,
    },
    /// `spec.replicas` has changed since a ReplicaSet was last scaled, so this sync only scales.
    ScalingEvent {
        /// The first ReplicaSet for which this is the case.
        replica_set: EcoString,
        /// Its annotation desired-replicas.
        desired: i32,
        /// `spec.replicas` of the Deployment.
        replicas: i32,
    },
    /// A new revision starts before the previous rollout is complete.
    RolloverChoice {
        /// The ReplicaSet of the new revision.
        replica_set: EcoString,
        /// The old ReplicaSets with replicas, oldest first. They are scaled down in this order.
        old: Vec<SizeChange>,
    },
    /// No ReplicaSet has the Deployment's template, so a new one is created.
    NewReplicaSetCreated {
        replica_set: EcoString,
        /// The hash of the template.
        hash: String,
        /// Part of the hash. `None` if there was no collision.
        collision_count: Option<i32>,
        /// The highest revision of the old ReplicaSets.
        max_old_revision: i64,
        /// `max_old_revision + 1`.
        revision: i64,
        size: NewReplicaSetSize,
    },
    /// The name of the new ReplicaSet is taken by one with another owner or template.
    CollisionCounted {
        replica_set: EcoString,
        /// The old collisionCount. `None` if there was no collision before.
        from: Option<i32>,
        /// The new collisionCount, which the next hash includes.
        to: i32,
    },
    /// An old ReplicaSet has the Deployment's template, so it becomes the new one again, with a new revision.
    RevisionSet {
        replica_set: EcoString,
        /// Empty if it had no revision.
        from: String,
        /// `max_old_revision + 1`.
        to: String,
        /// The highest revision of the other ReplicaSets.
        max_old_revision: i64,
    },
    /// Annotations or minReadySeconds are copied from the Deployment to the new ReplicaSet.
    NewReplicaSetUpdated {
        replica_set: EcoString,
        min_ready_seconds_from: i32,
        min_ready_seconds_to: i32,
    },
    /// There is only one ReplicaSet to scale, which gets the Deployment's size.
    OnlyReplicaSetScaled(SizeChange),
    /// The new ReplicaSet is complete and available, so the old ones are scaled to 0.
    OldReplicaSetsNotNeeded {
        old: Vec<SizeChange>,
    },
    /// The Deployment was scaled during a rollout, so all ReplicaSets are scaled in proportion.
    ProportionalScaling {
        /// `spec.replicas` of the Deployment.
        replicas: i32,
        max_surge: Bound,
        /// `replicas + max_surge`, or 0 if `replicas` is 0.
        allowed_size: i32,
        /// The sum of `spec.replicas` over all ReplicaSets.
        all_replicas: i32,
        /// `allowed_size - all_replicas`. Negative when scaling down.
        to_add: i32,
        /// Largest ReplicaSet first. Of equal ones, the newest comes first when scaling up, and the oldest when scaling
        /// down.
        shares: Vec<Share>,
    },
    /// The new ReplicaSet already has the Deployment's size.
    NewReplicaSetAtSize {
        replica_set: EcoString,
        replicas: i32,
    },
    /// The new ReplicaSet is larger than the Deployment, so it is scaled down.
    NewReplicaSetTooLarge(SizeChange),
    /// There is room for more Pods, so the new ReplicaSet is scaled up.
    NewReplicaSetScaled {
        replica_set: EcoString,
        size: NewReplicaSetSize,
    },
    /// The new ReplicaSet is too small, but there is no room for more Pods.
    NewReplicaSetBlocked {
        replica_set: EcoString,
        size: NewReplicaSetSize,
    },
    NoOldReplicas,
    /// No old Pod can be removed without risking availability.
    NothingToScaleDown(ScaleDownCalculation),
    /// Unavailable replicas of old ReplicaSets are removed first, since that does not affect availability.
    OldReplicaSetsCleanedUp {
        sum: ScaleDownCalculation,
        /// Oldest ReplicaSet first.
        unhealthy: Vec<Unhealthy>,
        /// Upstream's error message, if one ended the clean-up early. The sync continues with the status.
        error: Option<String>,
    },
    /// No available Pod can be removed, because there are no more than required.
    OldReplicaSetsKept(AvailabilityCalculation),
    /// Old ReplicaSets are scaled down, as far as enough Pods stay available.
    OldReplicaSetsScaledDown {
        sum: AvailabilityCalculation,
        /// Oldest ReplicaSet first.
        scaled: Vec<SizeChange>,
    },
    /// Recreate: all old ReplicaSets are scaled to 0.
    RecreateScaledDown {
        old: Vec<SizeChange>,
    },
    /// Recreate: old Pods still exist, so no new ones are created.
    RecreateWaits {
        /// The sum of `status.replicas` over the old ReplicaSets.
        old_replicas: i32,
        /// The number of Pods that have not ended, by old ReplicaSet. Terminating ones count.
        pods: Vec<(EcoString, i32)>,
    },
    /// Recreate: all old Pods are gone, so the new ReplicaSet is scaled up.
    RecreateScaledUp(SizeChange),
    /// There are more old ReplicaSets than revisionHistoryLimit.
    HistoryCleanedUp {
        /// revisionHistoryLimit.
        limit: i32,
        /// The number of old ReplicaSets that are not being deleted.
        old: i32,
        /// `old - limit`. That many ReplicaSets are checked, lowest revision first.
        surplus: i32,
        deleted: Vec<EcoString>,
        /// ReplicaSets that were checked but are still in use.
        needed: Vec<StillNeeded>,
    },
    /// The annotation requested a rollback, so the Deployment gets the template of an old ReplicaSet.
    RolledBack {
        revision: i64,
        replica_set: EcoString,
    },
    /// The requested revision has the same template as the Deployment.
    RollbackTemplateUnchanged {
        revision: i64,
        replica_set: EcoString,
    },
    /// The requested revision does not exist.
    RollbackRevisionNotFound {
        /// 0 if the previous revision was requested and there is none.
        revision: i64,
    },
    AvailabilityChanged {
        sum: AvailabilityCalculation,
        /// `available >= min_available`.
        enough: bool,
    },
    Completed {
        /// `spec.replicas` of the Deployment.
        replicas: i32,
    },
    /// There was progress, so the deadline starts again.
    Progressed {
        before: Progress,
        after: Progress,
    },
    /// There was no progress until the deadline.
    ProgressTimedOut {
        /// The time of the last progress.
        last_update: Time,
        deadline_seconds: i32,
        now: SimTime,
    },
    /// There is no progress, but the deadline has not passed yet.
    DeadlineAwaited {
        /// The time of the last progress.
        last_update: Time,
        deadline_seconds: i32,
        now: SimTime,
        /// The time until the next check: 1 s after the deadline, or a back-off if that is less than 1 s away.
        after: Duration,
    },
    /// The sync failed, so the key was requeued with a back-off.
    Retried {
        error: String,
        /// The number of earlier failures in a row.
        failures: u32,
        /// The delay until the next try.
        after: Duration,
    },
    /// The sync failed and the maximum number of retries is reached, so the key is dropped until something changes.
    GivenUp {
        error: String,
        /// The number of earlier failures in a row.
        failures: u32,
    },
}

impl DeploymentDecision {
    /// Returns the sizes that existing ReplicaSets get, in the order in which they are written.
    pub fn size_changes(&self) -> Vec<SizeChange> {
        match self {
            Self::OnlyReplicaSetScaled(size) | Self::NewReplicaSetTooLarge(size) | Self::RecreateScaledUp(size) => vec![size.clone()],
            Self::NewReplicaSetScaled { replica_set, size } => {
                vec![SizeChange { replica_set: replica_set.clone(), from: size.from, to: size.to }]
            }
            Self::OldReplicaSetsNotNeeded { old } | Self::RecreateScaledDown { old } => old.clone(),
            Self::OldReplicaSetsScaledDown { scaled, .. } => scaled.clone(),
            Self::ProportionalScaling { shares, .. } => shares.iter().map(|share| share.size.clone()).collect(),
            Self::OldReplicaSetsCleanedUp { unhealthy, .. } => unhealthy.iter().map(|unhealthy| unhealthy.size.clone()).collect(),
            _ => Vec::new(),
        }
    }

    /// Returns the name of the function in Kubernetes that makes this decision.
    pub(crate) fn function(&self) -> &'static str {
        match self {
            Self::SelectsEverything => "syncDeployment",
            Self::SelectorOverlaps { .. } | Self::HashAdded { .. } | Self::EmptyControllerCreated { .. } => first_design::step_of(self),
            Self::Adopted { .. } => "AdoptReplicaSet",
            Self::Released { .. } => "ReleaseReplicaSet",
            Self::BeingDeleted => "syncStatusOnly",
            Self::Paused => "sync",
            Self::DeadlineSuspended { .. } => "checkPausedConditions",
            Self::ScalingEvent { .. } => "isScalingEvent",
            Self::RolloverChoice { .. } | Self::NewReplicaSetCreated { .. } | Self::CollisionCounted { .. } => "getNewReplicaSet",
            Self::RevisionSet { .. } | Self::NewReplicaSetUpdated { .. } => "getNewReplicaSet",
            Self::OnlyReplicaSetScaled(_) | Self::OldReplicaSetsNotNeeded { .. } | Self::ProportionalScaling { .. } => "scale",
            Self::NewReplicaSetAtSize { .. } | Self::NewReplicaSetTooLarge(_) => "reconcileNewReplicaSet",
            Self::NewReplicaSetScaled { .. } | Self::NewReplicaSetBlocked { .. } => "reconcileNewReplicaSet",
            Self::NoOldReplicas | Self::NothingToScaleDown(_) => "reconcileOldReplicaSets",
            Self::OldReplicaSetsCleanedUp { .. } => "cleanupUnhealthyReplicas",
            Self::OldReplicaSetsKept(_) | Self::OldReplicaSetsScaledDown { .. } => "scaleDownOldReplicaSetsForRollingUpdate",
            Self::RecreateScaledDown { .. } => "scaleDownOldReplicaSetsForRecreate",
            Self::RecreateWaits { .. } => "oldPodsRunning",
            Self::RecreateScaledUp(_) => "scaleUpNewReplicaSetForRecreate",
            Self::HistoryCleanedUp { .. } => "cleanupDeployment",
            Self::RolledBack { .. } | Self::RollbackTemplateUnchanged { .. } => "rollbackToTemplate",
            Self::RollbackRevisionNotFound { .. } => "rollback",
            Self::AvailabilityChanged { .. } => "calculateStatus",
            Self::Completed { .. } | Self::Progressed { .. } | Self::ProgressTimedOut { .. } => "syncRolloutStatus",
            Self::DeadlineAwaited { .. } => "requeueStuckDeployment",
            Self::Retried { .. } | Self::GivenUp { .. } => "handleErr",
        }
    }
}

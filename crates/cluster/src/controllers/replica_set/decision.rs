//! The decisions of the ReplicaSet controller, with all numbers that they depend on.

use crate::apiserver::store::Key;
use ecow::EcoString;

#[derive(Clone, Debug, PartialEq)]
pub enum ReplicaSetDecision {
    /// No Pods are created or deleted, because the cache does not show all changes of the last sync yet.
    ExpectationsPending,
    /// There were too few Pods.
    PodsCreated {
        /// `spec.replicas`.
        desired: i32,
        /// Pods that have not ended and are not being deleted.
        active: i32,
        /// The number of Pods to create, at most `burst`.
        diff: i32,
        /// The most Pods that one sync creates or deletes.
        burst: i32,
        succeeded: i32,
    },
    /// The API server refused a Pod, so no further batch of creations starts.
    CreationRefused { message: String },
    /// There were too many Pods.
    PodsDeleted {
        /// `spec.replicas`.
        desired: i32,
        /// Pods that have not ended and are not being deleted.
        active: i32,
        /// The number of Pods to delete, at most `burst`.
        diff: i32,
        /// The most Pods that one sync creates or deletes.
        burst: i32,
        /// In the order in which they were chosen.
        victims: Vec<Victim>,
    },
    /// A Pod without an owner matched the selector.
    Adopted { pod: EcoString },
    /// A Pod no longer matched the selector.
    Released { pod: EcoString },
    StatusUpdated {
        /// Pods that have not ended and are not being deleted.
        replicas: i32,
        /// Those of them that have all labels of the template.
        fully_labeled: i32,
        ready: i32,
        available: i32,
        terminating: i32,
    },
}

impl ReplicaSetDecision {
    /// Returns the name of the function in Kubernetes that makes this decision.
    pub(crate) fn function(&self) -> &'static str {
        match self {
            Self::ExpectationsPending => "syncReplicaSet",
            Self::PodsCreated { .. } | Self::PodsDeleted { .. } => "manageReplicas",
            Self::CreationRefused { .. } => "slowStartBatch",
            Self::Adopted { .. } | Self::Released { .. } => "ClaimPods",
            Self::StatusUpdated { .. } => "updateReplicaSetStatus",
        }
    }
}

/// A Pod chosen for deletion.
#[derive(Clone, Debug, PartialEq)]
pub struct Victim {
    pub key: Key,
    pub pod: EcoString,
    /// The rule that ranks the Pod before the next one, which may stay. `None` if all Pods are deleted.
    pub because: Option<RankingRule>,
}

/// The rules that rank Pods for deletion, in order. Models `ActivePodsWithRanks.Less`.
///
/// The numbers are the values of the Pod that is deleted first and of the next one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RankingRule {
    /// The first Pod is not bound to a node, but the second is.
    Unassigned,
    /// Its phase comes earlier: Pending before Running.
    Phase,
    /// Only the first Pod is not Ready.
    NotReady,
    /// Its annotation `controller.kubernetes.io/pod-deletion-cost` is lower.
    DeletionCost(i32, i32),
    /// There are more related Pods on its node.
    DoubledUp(i32, i32),
    /// It has been Ready for a shorter time. The numbers are binary logarithms of nanoseconds.
    ReadyTime(i32, i32),
    /// Its containers have restarted more often.
    Restarts(i32, i32),
    /// Its sidecars have restarted more often.
    SidecarRestarts(i32, i32),
    /// It is younger. The numbers are binary logarithms of nanoseconds.
    CreationTime(i32, i32),
    /// The times are of the same order of magnitude, and its UID is lower.
    Uid,
    /// No rule applies, so the result depends on the sort algorithm.
    Tie,
}

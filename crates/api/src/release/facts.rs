//! The table of everything that differs between releases.
//!
//! A row has a name, the releases in which the fact holds, and a sentence for users that is true in exactly those releases.

use super::Release::{self, *};

/// A set of releases, with one bit for each.
#[derive(Clone, Copy)]
pub(super) struct Releases(u16);

impl Releases {
    pub(super) const fn contains(self, release: Release) -> bool {
        self.0 >> release as u16 & 1 == 1
    }
}

const fn since(first: Release) -> Releases {
    Releases(u16::MAX << first as u16)
}

/// Includes both ends.
const fn between(first: Release, last: Release) -> Releases {
    Releases(since(first).0 & !(since(last).0 << 1))
}

const fn only(release: Release) -> Releases {
    between(release, release)
}

macro_rules! facts {
    ($($part:literal { $($name:ident, $releases:expr, $sentence:literal;)* })*) => {
        /// Something that some releases do and others do not.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Fact {
            $($(#[doc = $sentence] $name,)*)*
        }

        impl Fact {
            /// In the order of the table.
            pub const ALL: &[Fact] = &[$($(Fact::$name,)*)*];

            /// Returns the heading of its section, such as `Controllers`.
            pub fn part(self) -> &'static str {
                match self {
                    $($(Fact::$name => $part,)*)*
                }
            }

            pub fn sentence(self) -> &'static str {
                match self {
                    $($(Fact::$name => $sentence,)*)*
                }
            }

            #[inline]
            pub(super) fn releases(self) -> Releases {
                match self {
                    $($(Fact::$name => const { $releases },)*)*
                }
            }
        }
    };
}

facts! {
    "Controllers" {
        ControllersAreStandIns, only(V1_15), "The controllers are those of 1.31, the oldest that Rollscope has.";
        ScalingEventsSayFromTo, since(V1_32), "Events of scaling say \"from 2 to 3\", not \"to 3 from 2\".";
        SizeAnnotationsAreChecked, since(V1_32), "Scaling during a rollout ignores size annotations of ReplicaSets that are out of range.";
        SidecarRestartsRankPods, since(V1_32), "Of two otherwise equal Pods, the one whose sidecars restarted more is deleted first.";
        AvailableToTheSecond, since(V1_34), "A ready Pod counts as available exactly after minReadySeconds, not at a later look.";
        LongNamesAreCut, since(V1_34), "A very long Deployment name is cut in the names of its ReplicaSets, which are not refused.";
        TerminatingReplicas, since(V1_35), "Deployments and ReplicaSets count their terminating Pods in status.terminatingReplicas.";
        ReplicaSetsWaitForTheirCache, since(V1_36), "A ReplicaSet is not synced until its controller has seen its own last writes.";
        RecreateFindsPodsByOwner, since(V1_36), "Recreate also waits for old Pods whose labels no longer match the selector.";
        RecreateHearsOfEveryPod, since(V1_37), "With Recreate, the Deployment is synced whenever one of its Pods is gone.";
    }

    "Pods and nodes" {
        LongerNodeGracePeriod, since(V1_32), "A silent node is marked after 50 seconds instead of 40.";
        PodGeneration, since(V1_33), "Pods have a metadata.generation.";
        PodObservedGeneration, since(V1_34), "The status and the conditions of a Pod have an observedGeneration.";
        NodeTaintsComeTogether, since(V1_34), "A failed node gets its NoExecute taint when it is marked, not 5 seconds later.";
        SchedulerRetriesLessOften, since(V1_37), "A Pod that fits nowhere is tried again less often. This is not simulated: the retries are those of 1.36.";
        SchedulerIsSilentAboutClaims, since(V1_37), "FailedScheduling does not say \"no new claims to deallocate\".";
    }

    "Autoscalers" {
        ToleranceIncludesItsBounds, since(V1_33), "An autoscaler leaves the size alone when usage is exactly 10% above its target.";
        AutoscalerNamesMissingTarget, since(V1_33), "An autoscaler calls a missing target deployments.apps, not deployments/scale.apps.";
        ConfigurableTolerance, since(V1_35), "An autoscaler can have its own tolerance for scaling up and for scaling down.";
        AutoscalerSyncsAtOnce, since(V1_37), "An autoscaler acts as soon as it is created or changed, not up to 15 seconds later.";
        ScaledToZeroCondition, since(V1_37), "An autoscaler that has scaled has the condition ScaledToZero.";
        AmbiguousSelectorGivesExamples, since(V1_37), "Autoscalers for the same Pods say \"more than one HPA\", not \"multiple HPAs\".";
        AutoscalerGeneration, since(V1_37), "Autoscalers have a metadata.generation and a status.observedGeneration.";
    }

    "Hashes" {
        PodLevelResourcesField, since(V1_32), "Pods have the fields resources and seLinuxChangePolicy, which change every hash.";
        StopSignalField, since(V1_33), "Containers have the field lifecycle.stopSignal, which changes the hash of templates with hooks.";
        HostnameOverrideField, since(V1_34), "Pods have fields such as hostnameOverride and restartPolicyRules, which change every hash.";
        UserAnnotationsField, since(V1_35), "A podCertificate has the field userAnnotations, which changes the hash of its template.";
        WorkloadRefField, only(V1_35), "Pods have the field workloadRef, which changes every hash.";
        SchedulingGroupField, since(V1_36), "Pods have the field schedulingGroup, which changes every hash.";
        EvictionRespondersField, since(V1_37), "Pods have fields such as evictionResponders and bindMountOptions, which change every hash.";
    }

    "API server" {
    }

    "kubectl" {
    }
}

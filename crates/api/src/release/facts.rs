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

const fn and_proposal(others: Releases) -> Releases {
    Releases(only(Proposal).0 | others.0)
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
    "The first design" {
        FirstDesign, only(Proposal), "Deployments follow their first design: ReplicationControllers, no revisions, no deadline and no pause.";
    }

    "Controllers" {
        ControllersAreStandIns, only(V1_15), "The controllers are those of 1.31, the oldest that Rollscope has.";
        ScalingEventsSayFromTo, since(V1_32), "Events of scaling say \"from 2 to 3\", not \"to 3 from 2\".";
        SizeAnnotationsAreChecked, since(V1_32), "Scaling during a rollout ignores size annotations of ReplicaSets that are out of range.";
        SidecarRestartsRankPods, since(V1_32), "Of two otherwise equal Pods, the one whose sidecars restarted more is deleted first.";
        AvailableToTheSecond, and_proposal(since(V1_34)), "A ready Pod counts as available exactly after minReadySeconds, not at a later look.";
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
        ToleranceField, since(V1_33), "The behavior of an autoscaler has the field tolerance.";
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
        TolerationRefusalShowsValue, since(V1_32), "The refusal of a toleration with Exists and a value shows only the value.";
        TooLongSaysMayNot, since(V1_32), "A text that is too long \"may not be more than\" so many bytes, not \"must have at most\".";
        RelaxedVariableNames, since(V1_32), "Names of environment variables may have any printable ASCII character except \"=\".";
        OverlappingPathsWarning, since(V1_32), "Files with overlapping paths in one volume cause a warning.";
        FalseOverlapWarning, between(V1_32, V1_33), "A projected source is said to overlap with itself if the next one names no paths.";
        ZeroSleepNamesItsGate, only(V1_32), "The refusal of a sleep hook names the feature gate for 0 seconds.";
        ZeroSleep, since(V1_33), "A hook may sleep for 0 seconds.";
        MoreTemplateWarnings, since(V1_33), "Warnings cover IP addresses, port names and affinity values, and call gitRepo disabled.";
        ResizePolicyIsKept, since(V1_33), "resizePolicy, hostUsers, procMount, seLinuxChangePolicy and supplementalGroupsPolicy are kept.";
        EndpointsAreDeprecated, since(V1_33), "Reading Endpoints causes a warning that they are deprecated.";
        VersionNamesEmulation, since(V1_33), "The version of the server names the release that it emulates.";
        QuotaAgeIsLast, since(V1_33), "AGE is the last column in the table of quotas, not the second.";
        ValuesAsJson, since(V1_34), "Refusals show values as JSON, not as Go prints them.";
        NoNullTimestamps, since(V1_34), "Pod templates are printed without \"creationTimestamp: null\".";
        ContainerRestartPolicyIsAccepted, since(V1_34), "Any container may have a restartPolicy, not only sidecars.";
        ClaimsAreKept, since(V1_34), "Resource claims and the resources of a whole Pod are kept.";
        HeadlessServiceWarnings, since(V1_34), "Fields that a headless Service ignores cause warnings.";
        RestartRulesAreKept, since(V1_35), "Restart policies and rules, hostnameOverride, fileKeyRef and image volumes are kept.";
        LabelRefusalsCountBytes, since(V1_35), "Refusals of labels speak of bytes and label keys, not of characters and qualified names.";
        TypeErrorsNameEmbeddedStructs, since(V1_35), "The path of a value with a wrong type names embedded structs, such as ProbeHandler.";
        PreferCloseIsDeprecated, since(V1_35), "A Service with trafficDistribution PreferClose causes a warning.";
        ExternalIpsAreDeprecated, since(V1_36), "A Service with externalIPs causes a warning.";
        SharedProcessesPathIsExact, since(V1_37), "The refusal of shareProcessNamespace with hostPID names the right path.";
        ImageVolumeNeedsReference, since(V1_37), "An image volume in a template must have a reference.";
        CertificatesAreKept, since(V1_37), "clusterTrustBundle and podCertificate are kept in a projected volume.";
        MountOptionIsAccepted, since(V1_37), "seLinuxChangePolicy may be MountOption.";
        AutoscalerMayReachZero, since(V1_37), "An autoscaler with an Object or External metric may have minReplicas 0.";
        MaxReplicasIsCheckedLast, since(V1_37), "The refusal of a maxReplicas below 1 comes after the other errors of an autoscaler.";
    }

    "kubectl" {
        ScaleSaysWhatIsMissing, between(V1_32, V1_34), "kubectl scale adds the name of a missing object to \"no objects passed to scale\".";
        AnySubresource, since(V1_32), "--subresource takes any name, not only status and scale.";
        DescribeListsReadyEndpoints, since(V1_32), "kubectl describe service lists only endpoints that are ready.";
        DrainEndsWithDeadline, since(V1_32), "kubectl drain says \"context deadline exceeded\" when Pods outlast its timeout.";
        TopHasParentheses, since(V1_32), "kubectl top node has the column CPU(%), not CPU%.";
        HistorySurvivesMissingRevision, since(V1_33), "kubectl rollout history -o yaml does not crash if the revision is missing.";
        JsonFallsBackToYaml, since(V1_33), "A manifest that starts like JSON may also be YAML.";
        DescribeSaysOptional, since(V1_33), "kubectl describe shows whether a projected source is optional as true or false.";
        DeleteNamesNamespace, since(V1_34), "kubectl delete names the namespace.";
        DescribeNamesPorts, since(V1_34), "kubectl describe shows the names of ports, and the traffic distribution of a Service.";
        WatchIgnoresNotFound, since(V1_34), "kubectl get -w obeys --ignore-not-found.";
        AutoscaleHasCpuAndMemory, since(V1_34), "kubectl autoscale has --cpu and --memory, and --cpu-percent is deprecated.";
        ScaleReportsNotFound, since(V1_35), "kubectl scale passes on the NotFound of the server.";
        Kyaml, since(V1_35), "kubectl has the output format kyaml.";
        UndoWarnsAfterApply, since(V1_36), "kubectl rollout undo warns if the Deployment was applied.";
        EventsOnlyForOneObject, since(V1_36), "kubectl describe shows Events only for a single object.";
        LabelSaysModified, since(V1_36), "kubectl label says \"modified\" if it adds and removes labels.";
        ScaleShowsNewSize, since(V1_36), "kubectl scale -o shows the new number of replicas, not the old one.";
        WaitTakesSeveralConditions, since(V1_36), "kubectl wait waits for each --for, not only for the last.";
        ClientDryRunMerges, since(V1_36), "kubectl apply --dry-run=client shows an existing object with the changes.";
        DescribeOmitsKubeProxy, since(V1_36), "kubectl describe omits the version of kube-proxy, and shows the appProtocol of ports.";
        NodesShowArchitecture, since(V1_36), "kubectl get nodes -o wide shows the architecture beside the kernel.";
        DrainDoesNotStutter, since(V1_36), "kubectl drain says \"cannot delete\" only once about Pods without a controller.";
        DescribeSpellsOutThresholds, since(V1_37), "kubectl describe writes \"failureThreshold=3\" for probes, not \"#failure=3\".";
        UnknownTypeNamesGroup, since(V1_37), "The error about an unknown type names its group.";
        IgnoredFlagsAreRefused, since(V1_37), "get -L with custom columns and annotate --list with -o are errors.";
        RunHasPlainerErrors, since(V1_37), "kubectl run and set resources have plainer errors, and run -f is deprecated.";
        ExplainHasMaxDepth, since(V1_37), "kubectl explain has --max-depth.";
        TopSelectsPodsByField, since(V1_37), "kubectl top pod selects by any field of a Pod, such as spec.nodeName.";
        DrainDryRunDoesNotWait, since(V1_37), "kubectl drain --disable-eviction does not wait in a dry run on the server.";
    }

    "Beta APIs" {
        BetaApis, only(V1_15), "Deployments are also served as extensions/v1beta1, apps/v1beta1 and apps/v1beta2, with their own defaults.";
        UndoAsksController, only(V1_15), "kubectl rollout undo sets rollbackTo, and the controller rolls back.";
        OldKubectlWords, only(V1_15), "kubectl has the words of old tutorials, which predate 1.15: deployment \"web\" created.";
    }
}

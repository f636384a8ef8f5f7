//! The example scenarios of the page, each with what to watch for.
//!
//! Their facts come from the Kubernetes documentation and from questions of its users. `tests/gallery.rs` checks them.

use crate::experiment::Experiment;
use crate::scenario::{Scenario, parse};
use rollscope_words::key;

/// Its texts are keys of translations.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Example {
    /// Name of the scenario and of its file.
    pub id: &'static str,
    pub title: &'static str,
    /// One sentence.
    pub about: &'static str,
    /// Hints about what to watch for, in order.
    pub watch: &'static [&'static str],
    /// The scenario file.
    pub text: &'static str,
}

impl Example {
    /// Returns every example that has an address.
    pub fn all() -> impl Iterator<Item = &'static Example> {
        LISTED.iter().chain(&UNLISTED)
    }

    pub fn find(id: &str) -> Option<&'static Example> {
        Example::all().find(|example| example.id == id)
    }

    /// Returns the example that a scenario is, whatever it shows first.
    pub fn of(scenario: &Scenario) -> Option<&'static Example> {
        let is_same = |example: Scenario| example.config == scenario.config && example.steps == scenario.steps;
        Example::find(&scenario.name).filter(|example| is_same(example.scenario()))
    }

    pub fn scenario(&self) -> Scenario {
        parse(self.text, Some(self.id)).expect("the examples are valid scenario files")
    }

    /// Plays the scenario to its end. Returns the fingerprint of the cluster as 16 hexadecimal digits.
    pub fn final_fingerprint(&self) -> String {
        let experiment = Experiment::restore(self.text).expect("the examples are valid scenario files");
        format!("{:016x}", experiment.branch().cluster().fingerprint())
    }
}

/// In the order in which the page lists them.
pub static LISTED: [Example; 26] = [
    Example {
        id: "create",
        title: key("Create a Deployment"),
        about: key("Three Pods of nginx start for the first time."),
        watch: &[
            key("The Deployment makes one ReplicaSet, and the ReplicaSet makes the Pods."),
            key("A Pod starts hollow and turns solid when it is available."),
            key("Progressing becomes True with reason NewReplicaSetAvailable when all three are."),
        ],
        text: include_str!("gallery/create.yaml"),
    },
    Example {
        id: "update",
        title: key("Update the image"),
        about: key("A new image: Pod by Pod the new ReplicaSet takes over from the old one."),
        watch: &[
            key("25 % of three rounds up to one for maxSurge, and down to zero for maxUnavailable."),
            key("So there are never more than four Pods, and never fewer than three available."),
            key("An old Pod is deleted only after a new one is available."),
        ],
        text: include_str!("gallery/update.yaml"),
    },
    Example { id: "bad-image-detailed", text: include_str!("gallery/bad-image-detailed.yaml"), ..BAD_IMAGE },
    Example { id: "proportional-detailed", text: include_str!("gallery/proportional-detailed.yaml"), ..PROPORTIONAL },
    Example {
        id: "pause",
        title: key("Pause and resume"),
        about: key("While a Deployment is paused, changes are collected; resuming rolls them out at once."),
        watch: &[
            key("From 0:20 to 0:40 the image and the limits change, and no Pod moves."),
            key("At 0:40 one rollout carries both changes: there is one new revision, not two."),
        ],
        text: include_str!("gallery/pause.yaml"),
    },
    Example { id: "quota-detailed", text: include_str!("gallery/quota-detailed.yaml"), ..QUOTA },
    Example { id: "deadline-detailed", text: include_str!("gallery/deadline-detailed.yaml"), ..DEADLINE },
    Example {
        id: "slow-starter",
        title: key("Liveness kills a slow starter"),
        about: key("The new version needs 60 s to start; its liveness probe gives it about 30 s."),
        watch: &[
            key("At 0:50 the liveness probe has failed three times, and the kubelet restarts the container."),
            key("Each run needs 60 s again, so the Pod is never Ready. The three old Pods go on serving."),
            key("A startup probe would hold the liveness probe back until the application answers."),
        ],
        text: include_str!("gallery/slow-starter.yaml"),
    },
    Example {
        id: "missing-secret",
        title: key("A missing Secret"),
        about: key("The new version reads a password from a Secret that nobody has created."),
        watch: &[
            key("At 0:20 v2 is applied without an error: the API server does not check that the Secret exists."),
            key("The new Pod gets a node, but no container: its status is CreateContainerConfigError."),
            key("Once the Secret exists, the rollout goes on by itself."),
        ],
        text: include_str!("gallery/missing-secret.yaml"),
    },
    Example {
        id: "volume-held",
        title: key("The old Pod holds the volume"),
        about: key("The new Pod waits for the volume, and the old Pod for the new one."),
        watch: &[
            key("At 0:20 the new Pod goes to another node. A ReadWriteOnce volume attaches to one node at a time."),
            key("25 % of one rounds down to zero for maxUnavailable, so the old Pod stays and keeps the volume."),
            key("Recreate would complete the rollout, with a gap in which nothing is available."),
        ],
        text: include_str!("gallery/volume-held.yaml"),
    },
    Example {
        id: "no-room",
        title: key("The surge does not fit"),
        about: key("Three Pods fit on the nodes, but the rollout needs a fourth."),
        watch: &[
            key("Each node has 2 CPUs, and each Pod requests 1.5."),
            key("From 0:20 the new Pod is Pending: Insufficient cpu. No old Pod may go before it is available."),
            key("With maxUnavailable: 1, an old Pod makes room first, and the rollout completes."),
        ],
        text: include_str!("gallery/no-room.yaml"),
    },
    Example {
        id: "anti-affinity",
        title: key("Anti-affinity leaves no node"),
        about: key("Three replicas that must not share a node, on three nodes."),
        watch: &[
            key("Each node has one old Pod, and the rule matches old and new Pods alike."),
            key("From 0:20 the new Pod is Pending, although every node has room for it."),
            key("With maxUnavailable: 1, an old Pod makes room first, and the rollout completes."),
        ],
        text: include_str!("gallery/anti-affinity.yaml"),
    },
    Example {
        id: "no-prestop",
        title: key("Requests fail without preStop"),
        about: key("A rollout that never drops below its minimum, and still loses requests."),
        watch: &[
            key("At 0:20 two old Pods get SIGTERM and stop answering at once."),
            key("kube-proxy sends them requests for another 0.5 s: 2 × 20/s × 0.5 s = 20 fail."),
            key("This repeats for every old Pod. The next example closes the gap."),
        ],
        text: include_str!("gallery/no-prestop.yaml"),
    },
    Example {
        id: "prestop",
        title: key("No request fails with preStop"),
        about: key("The same rollout with a preStop hook: no request fails."),
        watch: &[
            key("An old Pod sleeps for 5 s before it gets SIGTERM, and answers meanwhile."),
            key("After 0.5 s the line below it disappears: kube-proxy sends it no more requests."),
        ],
        text: include_str!("gallery/prestop.yaml"),
    },
    Example {
        id: "canary",
        title: key("A canary"),
        about: key("A second Deployment behind the same Service gets a share of the requests."),
        watch: &[
            key("The Service selects app=shop, which the Pods of both Deployments have."),
            key("From 0:24 one Pod of ten runs v2, and gets a tenth of the requests."),
            key("The share only depends on the numbers of Pods: with three of each, it is a half."),
        ],
        text: include_str!("gallery/canary.yaml"),
    },
    Example {
        id: "blue-green",
        title: key("Blue/green"),
        about: key("Two complete Deployments, and a Service that switches from one to the other."),
        watch: &[
            key("From 0:24 green is ready, but the Service only selects blue."),
            key("At 0:40 the selector changes, and all requests move at once. None fails."),
            key("Blue keeps running, so switching back is just as quick."),
        ],
        text: include_str!("gallery/blue-green.yaml"),
    },
    Example {
        id: "drain",
        title: key("A drain against a budget"),
        about: key("A disruption budget lets a drain evict only one Pod at a time."),
        watch: &[
            key("The budget keeps 8 of 9 Pods, so at 0:20 one eviction is accepted and two are refused."),
            key("kubectl retries every 5 s, and continues once the replacement is Ready."),
            key("At 1:10 a rollout goes down to 7 Pods: it does not consult the budget."),
        ],
        text: include_str!("gallery/drain.yaml"),
    },
    Example {
        id: "autoscaler",
        title: key("An autoscaler during a rollout"),
        about: key("The load doubles in the middle of a rollout, and later falls again."),
        watch: &[
            key("At 1:30 the autoscaler goes from 7 to 14 replicas, which both ReplicaSets share."),
            key("From 3:30 eleven would do: 14 × 45 % ÷ 60 % = 10.5."),
            key("It keeps its highest recommendation of the last five minutes, so it scales down at 8:30."),
        ],
        text: include_str!("gallery/autoscaler.yaml"),
    },
    Example {
        id: "apply-resets-replicas",
        title: key("Apply resets an autoscaled Deployment"),
        about: key("The manifest still says 2 replicas, so each apply undoes the autoscaler's work."),
        watch: &[
            key("By 0:45 the autoscaler has gone from 2 to 8 replicas."),
            key("At 1:40 a new image is applied with replicas: 2, and six Pods go at once."),
            key("The autoscaler needs two syncs to return to 8. Leave replicas out of such a manifest."),
        ],
        text: include_str!("gallery/apply-resets-replicas.yaml"),
    },
    Example {
        id: "recreate",
        title: key("Recreate"),
        about: key("All old Pods are gone before the first new one is created."),
        watch: &[
            key("There is no minimum and no maximum: with Recreate nothing is available for a while."),
            key("The new ReplicaSet waits until the last old Pod is gone, not only terminating."),
        ],
        text: include_str!("gallery/recreate.yaml"),
    },
    Example { id: "frontend-detailed", text: include_str!("gallery/frontend-detailed.yaml"), ..FRONTEND },
    Example {
        id: "rollover",
        title: key("A rollout overtakes a rollout"),
        about: key("v4 is applied before v3 has replaced v2."),
        watch: &[
            key("At 0:44 v4 is set while v3 is half way. v3 is now an old ReplicaSet as well."),
            key("No more Pods of v3 are created. The existing ones are removed, and so are those of v2."),
            key("The minimum and the maximum hold through both rollouts."),
        ],
        text: include_str!("gallery/rollover.yaml"),
    },
    Example {
        id: "adoption",
        title: key("Adoption"),
        about: key("A Deployment is deleted without its Pods, and a new one adopts them."),
        watch: &[
            key("At 0:15 the Deployment is deleted. Its ReplicaSet stays, without an owner, and keeps its Pods."),
            key("At 0:30 it is created again. The selector matches and the template has the same hash, so it adopts the ReplicaSet."),
            key("No Pod is restarted."),
        ],
        text: include_str!("gallery/adoption.yaml"),
    },
    Example {
        id: "min-ready",
        title: key("minReadySeconds"),
        about: key("A Pod counts as available only after it has been ready for 10 s."),
        watch: &[
            key("A ready Pod fills up and counts down. Only then is it available."),
            key("The rollout waits for that: each step takes 10 s more than the Pod needs to start."),
        ],
        text: include_str!("gallery/min-ready.yaml"),
    },
    Example {
        id: "history",
        title: key("The history limit"),
        about: key("How many old ReplicaSets are kept, and what undo can return to."),
        watch: &[
            key("revisionHistoryLimit is 2: with the third update the oldest ReplicaSet is deleted."),
            key("At 1:00 the limit becomes 0. All old ReplicaSets go, and with them the history."),
            key("The undo at 1:10 finds no revision to return to."),
        ],
        text: include_str!("gallery/history.yaml"),
    },
    Example {
        id: "first-design",
        title: key("The first design"),
        about: key("A Deployment as it was first proposed takes over a ReplicationController."),
        watch: &[
            key("At 0:10, go step by step: template, Pods and selector get the hash, in this order."),
            key("At 0:28 the Deployment is deleted. That is the pause: both versions keep five Pods."),
            key("At 0:40 it is created again, finds the new version by its hash, and goes on."),
        ],
        text: include_str!("gallery/first-design.yaml"),
    },
];

/// Examples with the simple model whose detailed versions have taken their place in the list. Other sites link to their addresses.
static UNLISTED: [Example; 5] = [BAD_IMAGE, PROPORTIONAL, QUOTA, DEADLINE, FRONTEND];

const BAD_IMAGE: Example = Example {
    id: "bad-image",
    title: key("A bad image, and undo"),
    about: key("A typo in the image name stalls the rollout, until it is undone."),
    watch: &[
        key("At 1:00 nginx:1.91 is set, which does not exist. One new Pod cannot pull it."),
        key("The three old Pods go on serving: the minimum protects them. Nothing is rolled back."),
        key("After the undo at 1:30 the old ReplicaSet has a new revision: 2 has become 4."),
    ],
    text: include_str!("gallery/bad-image.yaml"),
};

const PROPORTIONAL: Example = Example {
    id: "proportional",
    title: key("Scale in the middle of a rollout"),
    about: key("Ten replicas are scaled to fifteen in the middle of a rollout that is stuck."),
    watch: &[
        key("The rollout is stuck at 8 old and 5 new Pods."),
        key("At 0:40 five replicas are added, in proportion to size: 3 to the old ReplicaSet, 2 to the new one."),
        key("The Why panel shows the shares and the remainder."),
    ],
    text: include_str!("gallery/proportional.yaml"),
};

const QUOTA: Example = Example {
    id: "quota",
    title: key("A quota that is full"),
    about: key("A quota of two Pods, and a Deployment that wants three."),
    watch: &[
        key("The third Pod is refused: ReplicaFailure is True, with the API server's message."),
        key("After 30 s without progress the deadline passes. The condition says so, and nothing else changes."),
        key("At 1:00 the quota is raised. The third Pod still waits: the ReplicaSet controller retries at growing intervals."),
    ],
    text: include_str!("gallery/quota.yaml"),
};

const DEADLINE: Example = Example {
    id: "deadline",
    title: key("The progress deadline"),
    about: key("New Pods take 45 s to become ready; the progress deadline is 20 s."),
    watch: &[
        key("At 0:41 Progressing becomes False, reason ProgressDeadlineExceeded. Nothing is rolled back."),
        key("When a Pod becomes ready after all, the rollout goes on by itself, and completes."),
    ],
    text: include_str!("gallery/deadline.yaml"),
};

const FRONTEND: Example = Example {
    id: "frontend",
    title: key("Frontend, 25 replicas: v2 → v3"),
    about: key("Twenty-five replicas go from v2 to v3, with maxSurge 3 and maxUnavailable 2."),
    watch: &[
        key("Available never falls below 23, and there are never more than 28 Pods."),
        key("The first three new Pods are created, and the first two old ones deleted, without waiting."),
        key("After that each step waits for a Pod to be available, 5 s after it is ready."),
    ],
    text: include_str!("gallery/frontend.yaml"),
};

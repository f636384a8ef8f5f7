//! Mounts the volumes of a Pod, and attaches the disks of claims to nodes.
//!
//! Attaching is our own model, not a recorded one: a claim is a network disk, and attaching or detaching it takes no time.

use super::Context;
use super::spec::PodPlan;
use crate::apiserver::clients::{KubeletClient, PodEvent, Reason};
use crate::apiserver::store::{Key, key};
use crate::object::Resource;
use crate::references::{Reference, claim_of, is_shared_claim};
use crate::time::SimTime;
use ecow::{EcoString, eco_format};
use rollscope_api::meta::Uid;
use rollscope_api::pod::Pod;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

const FIRST_TRY: Duration = Duration::from_millis(300);
const FIRST_WAIT: Duration = Duration::from_millis(500);
const LONGEST_WAIT: Duration = Duration::from_secs(122);
/// The kubelet looks for work on volumes this often.
const LOOP_PERIOD: Duration = Duration::from_millis(100);
/// A node that is down cannot unmount a disk, so Kubernetes detaches it by force after this time.
const FORCED_DETACH: Duration = Duration::from_secs(6 * 60);

/// The volumes of a Pod that are not mounted yet.
#[derive(Clone, Debug)]
pub(super) struct Mounts {
    /// Indexes into the plan's volumes.
    pending: Vec<usize>,
    /// `None` while they only wait for another Pod to release a disk.
    pub(super) next_try: Option<SimTime>,
    wait: Duration,
}

/// The disks that can be attached to only one node, by the key of their claim.
#[derive(Clone, Debug, Default)]
pub(super) struct Attachments {
    disks: BTreeMap<Key, Disk>,
    /// Pods whose disk has just been released.
    pub(super) woken: BTreeSet<Uid>,
    /// Pods that found their disk on their node already, with the claim and a Pod that was using it.
    pub(super) shared: BTreeMap<Uid, (EcoString, EcoString)>,
}

#[derive(Clone, Debug, Default)]
struct Disk {
    node: EcoString,
    users: BTreeMap<Uid, EcoString>,
    /// It stays attached until then, even without users.
    held_until: SimTime,
    /// Pods on other nodes.
    waiting: BTreeSet<Uid>,
}

enum Obstacle {
    Missing(EcoString),
    /// Another node has the disk. Holds the time at which it becomes free, if that is known.
    Attached(Option<SimTime>),
}

impl Mounts {
    pub(super) fn new(plan: &PodPlan, now: SimTime) -> Option<Mounts> {
        (!plan.volumes.is_empty()).then(|| Mounts {
            pending: (0..plan.volumes.len()).collect(),
            next_try: Some(now + FIRST_TRY),
            wait: FIRST_WAIT,
        })
    }

    pub(super) fn were_tried(&self) -> bool {
        self.wait > FIRST_WAIT
    }

    pub(super) fn try_soon(&mut self, now: SimTime) {
        self.next_try = self.next_try.into_iter().chain([now + FIRST_TRY]).min();
    }

    /// Tries all volumes that are left. Returns whether all are mounted.
    pub(super) fn try_all(&mut self, plan: &PodPlan, context: &mut Context<'_, '_>) -> bool {
        let (retry, mut tries) = (context.now + self.wait + LOOP_PERIOD, Vec::new());
        self.pending.retain(|&index| {
            let (name, sources) = &plan.volumes[index];
            match sources.iter().find_map(|source| obstacle(source, context)) {
                None => return false,
                Some(Obstacle::Attached(free_at)) => tries.extend(free_at),
                Some(Obstacle::Missing(why)) => {
                    report(
                        true,
                        Reason::Warning("FailedMount"),
                        eco_format!("MountVolume.SetUp failed for volume \"{name}\" : {why}"),
                        context,
                    );
                    tries.push(retry);
                }
            }
            true
        });
        (self.next_try, self.wait) = (tries.into_iter().min(), (self.wait * 2).min(LONGEST_WAIT));
        self.pending.is_empty()
    }
}

impl Attachments {
    pub(super) fn awaited_by(&self, pod: Uid) -> Option<(EcoString, EcoString)> {
        let (claim, disk) = self.disks.iter().find(|(_, disk)| disk.waiting.contains(&pod) && !disk.users.is_empty())?;
        Some((claim.rsplit('/').next().unwrap_or_default().into(), disk.node.clone()))
    }

    /// Notes the disks that a Pod of a snapshot has mounted.
    pub(super) fn adopt(&mut self, pod: &Pod, client: &KubeletClient<'_>) {
        let claims = pod.spec.value().list("volumes").iter().filter_map(claim_of);
        for claim in claims.filter(|claim| client.find(pod, claim).is_some_and(|claim| !is_shared_claim(claim))) {
            let disk = self.disks.entry(claim.key(&pod.metadata.namespace)).or_default();
            disk.node = pod.node_name.clone();
            disk.users.insert(pod.metadata.uid, pod.metadata.name.clone());
        }
    }

    /// Lets go of the disks of a Pod that has ended or is gone.
    pub(super) fn release(&mut self, pod: &Pod, is_node_down: bool, now: SimTime) {
        let uid = pod.metadata.uid;
        self.woken.remove(&uid);
        self.shared.remove(&uid);
        for disk in self.disks.values_mut() {
            disk.waiting.remove(&uid);
            if disk.users.remove(&uid).is_some() && disk.users.is_empty() {
                disk.held_until = if is_node_down { now + FORCED_DETACH } else { now };
                self.woken.extend(&disk.waiting);
            }
        }
    }
}

fn obstacle(source: &Reference, context: &mut Context<'_, '_>) -> Option<Obstacle> {
    let Some(object) = context.client.find(context.pod, source) else {
        return Some(Obstacle::Missing(eco_format!("{} \"{}\" not found", source.resource.info().singular, source.name)));
    };
    if source.resource == Resource::PersistentVolumeClaims {
        let volume = EcoString::from(object.get("spec").map_or("", |spec| spec.text("volumeName")));
        return if is_shared_claim(object) { None } else { attach(&source.name, &volume, context) };
    }
    let key = source.missing_key(object)?;
    Some(Obstacle::Missing(match source.resource {
        Resource::Secrets => eco_format!("references non-existent secret key: {key}"),
        _ => eco_format!("configmap references non-existent config key: {key}"),
    }))
}

fn attach(claim: &str, volume: &str, context: &mut Context<'_, '_>) -> Option<Obstacle> {
    let (pod, uid) = (context.pod, context.pod.metadata.uid);
    let disk = context.attachments.disks.entry(key(&pod.metadata.namespace, claim)).or_default();
    let is_free = disk.users.is_empty() && disk.held_until <= context.now;
    if is_free || disk.node == pod.node_name {
        if let Some((_, other)) = disk.users.first_key_value().filter(|_| !disk.users.contains_key(&uid)) {
            context.attachments.shared.insert(uid, (claim.into(), other.clone()));
        }
        disk.node = pod.node_name.clone();
        disk.users.insert(uid, pod.metadata.name.clone());
        disk.waiting.remove(&uid);
        if is_free {
            report(
                false,
                Reason::Normal("SuccessfulAttachVolume"),
                eco_format!("AttachVolume.Attach succeeded for volume \"{volume}\" "),
                context,
            );
        }
        return None;
    }
    let obstacle = Obstacle::Attached(disk.users.is_empty().then_some(disk.held_until));
    if disk.waiting.insert(uid) {
        let why = match disk.users.values().map(EcoString::as_str).collect::<Vec<_>>().join(", ") {
            users if users.is_empty() => "exclusively attached to one node and can't be attached to another".to_string(),
            users => format!("used by pod(s) {users}"),
        };
        report(
            false,
            Reason::Warning("FailedAttachVolume"),
            eco_format!("Multi-Attach error for volume \"{volume}\" Volume is already {why}"),
            context,
        );
    }
    Some(obstacle)
}

fn report(is_from_kubelet: bool, reason: Reason, message: EcoString, context: &mut Context<'_, '_>) {
    context.record(PodEvent { is_from_kubelet, field_path: EcoString::new(), reason, message, count: 1 });
}

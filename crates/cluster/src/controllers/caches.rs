//! The caches of a controller: copies of the objects that it watches, as of the last delivery.
//!
//! Models shared informers with their listers and indexers (k8s.io/client-go/tools/cache). Pods are grouped by controller
//! and labels. Each group keeps counts, so that a sync does not have to iterate over all Pods.

use crate::apiserver::store::{Change, Key};
use crate::object::{Kind, Object, RESOURCES};
use ecow::EcoString;
use rollscope_api::meta::{Labels, ObjectMeta, Uid, no_labels};
use rollscope_api::pod::Pod;
use rollscope_api::time::Time;
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub struct Caches {
    /// The objects of all watched resources but Pods.
    tables: [BTreeMap<Key, Object>; RESOURCES.len()],
    pub pods: PodIndex,
    /// The resource version of the last change that was delivered.
    pub(super) version: u64,
}

impl Caches {
    pub(super) fn apply(&mut self, change: &Change) {
        self.version = change.version();
        let table = &mut self.tables[change.resource as usize];
        match (change.of::<Pod>(), &change.new) {
            ((Some(old), Some(new)), _) => self.pods.replace(old, new),
            ((None, Some(new)), _) => self.pods.insert(new),
            ((Some(old), None), _) => self.pods.remove(old),
            (_, Some(new)) => drop(table.insert(change.key().clone(), new.clone())),
            (_, None) => drop(table.remove(change.key())),
        }
    }

    pub(super) fn get<T: Kind>(&self, key: &str) -> Option<&Rc<T>> {
        T::of(self.tables[T::RESOURCE as usize].get(key)?)
    }

    /// Lists the objects of a kind in order of namespace and name.
    pub(super) fn list<'a, T: Kind + 'a>(&'a self) -> impl Iterator<Item = &'a Rc<T>> {
        self.tables[T::RESOURCE as usize].values().filter_map(T::of)
    }

    /// Returns the controller of an object, if it is of this kind and still exists.
    pub(super) fn controller_of<T: Kind>(&self, dependent: &ObjectMeta) -> Option<&Rc<T>> {
        let owner = dependent.controller_of().filter(|owner| owner.kind == T::RESOURCE.info().kind)?;
        // There are few owners, so comparing their UIDs is faster than building a key.
        self.list::<T>().find(|candidate| owner.refers_to(&dependent.namespace, candidate.metadata()))
    }
}

/// The common properties of the Pods in a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupKey {
    /// The UID of the controlling owner, or 0 if there is none.
    pub controller: Uid,
    pub namespace: EcoString,
    pub labels: Rc<Labels>,
}

impl GroupKey {
    pub(super) fn of(pod: &Pod) -> GroupKey {
        GroupKey {
            controller: pod.metadata.controller_of().map(|owner| owner.uid).unwrap_or_default(),
            namespace: pod.metadata.namespace.clone(),
            labels: pod.metadata.labels.clone(),
        }
    }
}

impl Ord for GroupKey {
    fn cmp(&self, other: &GroupKey) -> Ordering {
        // The Pods of one template share their labels.
        let by_labels = || if Rc::ptr_eq(&self.labels, &other.labels) { Ordering::Equal } else { self.labels.cmp(&other.labels) };
        (self.controller, &self.namespace).cmp(&(other.controller, &other.namespace)).then_with(by_labels)
    }
}

impl PartialOrd for GroupKey {
    fn partial_cmp(&self, other: &GroupKey) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// Pods with the same controller and labels, and their counts.
#[derive(Clone, Debug, Default)]
pub struct PodGroup {
    /// In order of creation.
    pub pods: BTreeMap<Uid, Rc<Pod>>,
    /// Pods that have not ended and are not being deleted.
    pub active: i32,
    /// Pods that are being deleted and have not ended.
    pub terminating: i32,
    /// The number of active Pods that are Ready, by the time of the transition.
    pub ready_since: BTreeMap<Time, i32>,
}

#[derive(Clone, Debug, Default)]
pub struct PodIndex {
    groups: BTreeMap<GroupKey, PodGroup>,
}

impl PodIndex {
    pub fn groups(&self) -> impl Iterator<Item = (&GroupKey, &PodGroup)> {
        self.groups.iter()
    }

    /// Returns the groups of a controller. UID 0 stands for Pods without a controller, in all namespaces.
    pub fn groups_of(&self, controller: Uid) -> impl Iterator<Item = (&GroupKey, &PodGroup)> {
        let first = GroupKey { controller, namespace: EcoString::new(), labels: no_labels() };
        self.groups.range(first..).take_while(move |(key, _)| key.controller == controller)
    }

    fn insert(&mut self, pod: &Rc<Pod>) {
        self.groups.entry(GroupKey::of(pod)).or_default().add(pod);
    }

    /// Expects a Pod that is in the index. Its version does not matter.
    fn remove(&mut self, pod: &Pod) {
        let group_key = GroupKey::of(pod);
        let group = self.groups.get_mut(&group_key).expect("every Pod in the index is in its group");
        group.remove(pod.metadata.uid);
        if group.pods.is_empty() {
            self.groups.remove(&group_key);
        }
    }

    fn replace(&mut self, old: &Pod, new: &Rc<Pod>) {
        let group_key = GroupKey::of(new);
        if group_key != GroupKey::of(old) {
            self.remove(old);
        }
        self.groups.entry(group_key).or_default().add(new);
    }
}

impl PodGroup {
    /// Adds a Pod, or replaces its earlier version.
    fn add(&mut self, pod: &Rc<Pod>) {
        let old = self.pods.insert(pod.metadata.uid, pod.clone());
        let (before, now) = (old.as_deref().map(Counted::new), Some(Counted::new(pod)));
        if before != now {
            before.iter().for_each(|counted| self.count(counted, -1));
            now.iter().for_each(|counted| self.count(counted, 1));
        }
    }

    fn remove(&mut self, uid: Uid) {
        if let Some(pod) = self.pods.remove(&uid) {
            self.count(&Counted::new(&pod), -1);
        }
    }

    fn count(&mut self, counted: &Counted, by: i32) {
        match counted {
            Counted::Active { ready_since } => {
                self.active += by;
                if let Some(since) = ready_since {
                    count(&mut self.ready_since, *since, by);
                }
            }
            Counted::Terminating => self.terminating += by,
            Counted::Ended => {}
        }
    }
}

/// How a Pod counts in its group.
#[derive(PartialEq)]
enum Counted {
    Active { ready_since: Option<Time> },
    Terminating,
    Ended,
}

impl Counted {
    fn new(pod: &Pod) -> Counted {
        if pod.is_active() {
            let ready_since = pod.is_ready().then(|| pod.ready_since().unwrap_or_default());
            Counted::Active { ready_since }
        } else if pod.has_ended() {
            Counted::Ended
        } else {
            Counted::Terminating
        }
    }
}

fn count(counts: &mut BTreeMap<Time, i32>, key: Time, by: i32) {
    use std::collections::btree_map::Entry;
    match counts.entry(key) {
        Entry::Vacant(entry) => drop(entry.insert(by)),
        Entry::Occupied(mut entry) => {
            *entry.get_mut() += by;
            if *entry.get() == 0 {
                entry.remove();
            }
        }
    }
}

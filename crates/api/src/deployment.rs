//! Deployments (`k8s.io/api/apps/v1`), with the fields that their controller needs.

use crate::first_design;
use crate::int_or_string::IntOrString;
use crate::labels::LabelSelector;
use crate::meta::ObjectMeta;
use crate::pod::PodTemplateSpec;
use crate::time::Time;
use crate::value::{Map, Value};
use ecow::{EcoString, EcoVec};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub enum DeploymentStrategy {
    /// Deletes all old Pods before it creates new ones.
    Recreate,
    /// Replaces old Pods gradually.
    RollingUpdate {
        /// Number of Pods that may be unavailable, or a percentage of `replicas`, rounded down: 25% of 10 is 2.
        max_unavailable: IntOrString,
        /// Number of Pods above `replicas`, or a percentage of `replicas`, rounded up: 25% of 10 is 3.
        max_surge: IntOrString,
    },
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeploymentSpec {
    pub replicas: i32,
    pub selector: Rc<LabelSelector>,
    pub template: Rc<PodTemplateSpec>,
    pub strategy: DeploymentStrategy,
    /// A percentage in maxUnavailable is rounded up, as in the first design. Never sent.
    pub rounds_unavailable_up: bool,
    /// Seconds for which a Pod must be Ready before it counts as available.
    pub min_ready_seconds: i32,
    /// Number of old ReplicaSets to keep. `None` keeps all of them.
    pub revision_history_limit: Option<i32>,
    pub paused: bool,
    /// Seconds without progress after which a rollout counts as failed. `None` means never.
    pub progress_deadline_seconds: Option<i32>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeploymentCondition {
    /// Available, Progressing or ReplicaFailure.
    pub kind: EcoString,
    /// True, False or Unknown.
    pub status: EcoString,
    /// When any field last changed.
    pub last_update_time: Time,
    /// When `status` last changed.
    pub last_transition_time: Time,
    /// A CamelCase word such as `MinimumReplicasAvailable`.
    pub reason: EcoString,
    pub message: EcoString,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct DeploymentStatus {
    /// The generation that the controller last processed.
    pub observed_generation: i64,
    /// Number of Pods that are not terminating.
    pub replicas: i32,
    /// Number of Pods with the current template.
    pub updated_replicas: i32,
    /// Number of Ready Pods.
    pub ready_replicas: i32,
    /// Number of Pods that have been Ready for at least `minReadySeconds`.
    pub available_replicas: i32,
    /// Number of Pods that are missing for full availability.
    pub unavailable_replicas: i32,
    /// Number of Pods that are being deleted. `None` until the first status update.
    pub terminating_replicas: Option<i32>,
    /// Number of collisions between hashes of Pod templates. `None` if there were none.
    pub collision_count: Option<i32>,
    pub conditions: EcoVec<DeploymentCondition>,
    /// The rollout of the current template has been complete. Only for the first design, which has no conditions. Never sent.
    pub is_rolled_out: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Deployment {
    pub metadata: ObjectMeta,
    pub spec: DeploymentSpec,
    pub status: DeploymentStatus,
}

impl Deployment {
    /// Expects a decoded and defaulted Deployment of apps/v1 or of the first design.
    pub fn from_value(value: &Value) -> Deployment {
        Deployment {
            metadata: value.get("metadata").map(ObjectMeta::from_value).unwrap_or_default(),
            spec: DeploymentSpec::of(value),
            status: value.get("status").map(DeploymentStatus::from_value).unwrap_or_default(),
        }
    }

    /// Returns the object as the API server sends it.
    pub fn to_value(&self) -> Value {
        if self.metadata.is_first_design {
            return first_design::deployment_value(self);
        }
        Value::map([
            ("apiVersion", Value::from("apps/v1")),
            ("kind", Value::from("Deployment")),
            ("metadata", self.metadata.to_value()),
            ("spec", self.spec.to_value()),
            ("status", self.status.to_value()),
        ])
    }
}

/// Returns a 32-bit field. Decoding has already checked its range.
pub(crate) fn int32(value: &Value, key: &str) -> Option<i32> {
    value.get(key).and_then(Value::as_i64).and_then(|number| i32::try_from(number).ok())
}

impl DeploymentStrategy {
    pub(crate) fn to_value(&self) -> Value {
        match self {
            DeploymentStrategy::Recreate => Value::map([("type", Value::from("Recreate"))]),
            DeploymentStrategy::RollingUpdate { max_unavailable, max_surge } => Value::map([
                ("rollingUpdate", Value::map([("maxSurge", max_surge.to_value()), ("maxUnavailable", max_unavailable.to_value())])),
                ("type", Value::from("RollingUpdate")),
            ]),
        }
    }
}

impl DeploymentSpec {
    fn of(deployment: &Value) -> DeploymentSpec {
        let (empty, is_first_design) = (Value::default(), first_design::has_its_type(deployment));
        let value = deployment.get("spec").unwrap_or(&empty);
        let with_min_ready_seconds = if is_first_design { value.at_path(&["strategy", "rollingUpdate"]).unwrap_or(&empty) } else { value };
        let strategy = match value.at_path(&["strategy", "type"]).and_then(Value::as_str) {
            Some("Recreate") => DeploymentStrategy::Recreate,
            _ => {
                let bound = |key: &str| value.at_path(&["strategy", "rollingUpdate", key]).and_then(IntOrString::from_value);
                DeploymentStrategy::RollingUpdate {
                    max_unavailable: bound("maxUnavailable").unwrap_or(IntOrString::Int(0)),
                    max_surge: bound("maxSurge").unwrap_or(IntOrString::Int(0)),
                }
            }
        };
        DeploymentSpec {
            replicas: int32(value, "replicas").unwrap_or(1),
            selector: Rc::new(first_design::label_selector(deployment).as_ref().map(LabelSelector::from_value).unwrap_or_default()),
            template: value.get("template").map(PodTemplateSpec::from_value).map(Rc::new).unwrap_or_default(),
            strategy,
            rounds_unavailable_up: is_first_design,
            min_ready_seconds: int32(with_min_ready_seconds, "minReadySeconds").unwrap_or(0),
            revision_history_limit: int32(value, "revisionHistoryLimit"),
            paused: value.get("paused").and_then(Value::as_bool).unwrap_or(false),
            progress_deadline_seconds: int32(value, "progressDeadlineSeconds"),
        }
    }

    fn to_value(&self) -> Value {
        let mut value = Value::map([
            ("replicas", Value::from(self.replicas)),
            ("selector", self.selector.to_value()),
            ("strategy", self.strategy.to_value()),
            ("template", self.template.to_value()),
        ]);
        if self.min_ready_seconds != 0 {
            value.set("minReadySeconds", Value::from(self.min_ready_seconds));
        }
        if self.paused {
            value.set("paused", Value::from(true));
        }
        for (key, number) in
            [("progressDeadlineSeconds", self.progress_deadline_seconds), ("revisionHistoryLimit", self.revision_history_limit)]
        {
            if let Some(number) = number {
                value.set(key, Value::from(number));
            }
        }
        value
    }
}

impl DeploymentStatus {
    fn from_value(value: &Value) -> DeploymentStatus {
        let count = |key: &str| int32(value, key).unwrap_or(0);
        DeploymentStatus {
            observed_generation: value.get("observedGeneration").and_then(Value::as_i64).unwrap_or(0),
            replicas: count("replicas"),
            updated_replicas: count("updatedReplicas"),
            ready_replicas: count("readyReplicas"),
            available_replicas: count("availableReplicas"),
            unavailable_replicas: count("unavailableReplicas"),
            terminating_replicas: int32(value, "terminatingReplicas"),
            collision_count: int32(value, "collisionCount"),
            conditions: value.get("conditions").map(Value::items).unwrap_or_default().iter().map(DeploymentCondition::from_value).collect(),
            is_rolled_out: false,
        }
    }

    fn to_value(&self) -> Value {
        let mut map = Map::new();
        let counts = [
            ("availableReplicas", self.available_replicas),
            ("readyReplicas", self.ready_replicas),
            ("replicas", self.replicas),
            ("unavailableReplicas", self.unavailable_replicas),
            ("updatedReplicas", self.updated_replicas),
        ];
        for (key, number) in counts.into_iter().filter(|&(_, number)| number != 0) {
            map.insert(key.to_string(), Value::from(number));
        }
        for (key, number) in [("terminatingReplicas", self.terminating_replicas), ("collisionCount", self.collision_count)] {
            if let Some(number) = number {
                map.insert(key.to_string(), Value::from(number));
            }
        }
        if self.observed_generation != 0 {
            map.insert("observedGeneration".to_string(), Value::from(self.observed_generation));
        }
        if !self.conditions.is_empty() {
            let conditions: Vec<Value> = self.conditions.iter().map(DeploymentCondition::to_value).collect();
            map.insert("conditions".to_string(), Value::from(conditions));
        }
        Value::from(map)
    }
}

impl DeploymentCondition {
    fn from_value(value: &Value) -> DeploymentCondition {
        let text = |key: &str| EcoString::from(value.get(key).and_then(Value::as_str).unwrap_or_default());
        DeploymentCondition {
            kind: text("type"),
            status: text("status"),
            last_update_time: Time::parse(&text("lastUpdateTime")).unwrap_or_default(),
            last_transition_time: Time::parse(&text("lastTransitionTime")).unwrap_or_default(),
            reason: text("reason"),
            message: text("message"),
        }
    }

    fn to_value(&self) -> Value {
        Value::map([
            ("lastTransitionTime", Value::from(self.last_transition_time.to_string())),
            ("lastUpdateTime", Value::from(self.last_update_time.to_string())),
            ("message", Value::from(self.message.as_str())),
            ("reason", Value::from(self.reason.as_str())),
            ("status", Value::from(self.status.as_str())),
            ("type", Value::from(self.kind.as_str())),
        ])
    }
}

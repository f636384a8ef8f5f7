//! Label selectors (`metav1.LabelSelector` and `k8s.io/apimachinery/pkg/labels`).
//!
//! `LabelSelector` is the form stored in objects, which controllers match directly. `Selector` is the parsed form of
//! `kubectl -l`; a `LabelSelector` can be converted to it. Leaves out lookups by exact match.

mod parse;
mod selector;

pub use selector::{Operator, Requirement, Selector, format_label_selector, label_selector_as_selector};

use crate::meta::{Labels, strings};
use crate::value::Value;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabelSelectorOperator {
    /// The label exists and has one of the values.
    In,
    /// The label is missing or has none of the values.
    NotIn,
    Exists,
    DoesNotExist,
}

/// An element of `matchExpressions`. Models `metav1.LabelSelectorRequirement`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabelSelectorRequirement {
    pub key: String,
    pub operator: LabelSelectorOperator,
    pub values: Vec<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LabelSelector {
    pub match_labels: Labels,
    pub match_expressions: Vec<LabelSelectorRequirement>,
}

impl LabelSelector {
    /// Converts a decoded and validated selector. Skips requirements with an unknown operator.
    pub fn from_value(value: &Value) -> LabelSelector {
        let requirement = |item: &Value| {
            let operator = match item.get("operator").and_then(Value::as_str)? {
                "In" => LabelSelectorOperator::In,
                "NotIn" => LabelSelectorOperator::NotIn,
                "Exists" => LabelSelectorOperator::Exists,
                "DoesNotExist" => LabelSelectorOperator::DoesNotExist,
                _ => return None,
            };
            let key = item.get("key").and_then(Value::as_str).unwrap_or_default().to_string();
            Some(LabelSelectorRequirement { key, operator, values: item.get("values").map(strings).unwrap_or_default() })
        };
        LabelSelector {
            match_labels: value.get("matchLabels").map(Value::string_map).unwrap_or_default(),
            match_expressions: value.get("matchExpressions").map(Value::items).unwrap_or_default().iter().filter_map(requirement).collect(),
        }
    }

    pub fn to_value(&self) -> Value {
        let mut value = Value::map([]);
        if !self.match_expressions.is_empty() {
            let expressions: Vec<Value> = self.match_expressions.iter().map(LabelSelectorRequirement::to_value).collect();
            value.set("matchExpressions", Value::from(expressions));
        }
        if !self.match_labels.is_empty() {
            value.set("matchLabels", Value::from(&self.match_labels));
        }
        value
    }

    /// Returns whether the selector matches all objects.
    pub fn is_empty(&self) -> bool {
        self.match_labels.is_empty() && self.match_expressions.is_empty()
    }

    /// Models `labels.Selector.Matches`.
    pub fn matches(&self, labels: &Labels) -> bool {
        self.match_labels.iter().all(|(key, value)| labels.get(key) == Some(value))
            && self.match_expressions.iter().all(|r| r.matches(labels))
    }
}

impl LabelSelectorRequirement {
    /// Models `labels.Requirement.Matches`.
    pub fn matches(&self, labels: &Labels) -> bool {
        let value = labels.get(&self.key);
        match self.operator {
            LabelSelectorOperator::In => value.is_some_and(|v| self.values.contains(v)),
            LabelSelectorOperator::NotIn => value.is_none_or(|v| !self.values.contains(v)),
            LabelSelectorOperator::Exists => value.is_some(),
            LabelSelectorOperator::DoesNotExist => value.is_none(),
        }
    }

    fn to_value(&self) -> Value {
        let operator = match self.operator {
            LabelSelectorOperator::In => "In",
            LabelSelectorOperator::NotIn => "NotIn",
            LabelSelectorOperator::Exists => "Exists",
            LabelSelectorOperator::DoesNotExist => "DoesNotExist",
        };
        let mut value = Value::map([("key", Value::from(self.key.as_str())), ("operator", Value::from(operator))]);
        if !self.values.is_empty() {
            value.set("values", Value::from(self.values.iter().map(|v| Value::from(v.as_str())).collect::<Vec<_>>()));
        }
        value
    }
}

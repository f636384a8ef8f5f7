//! The optional part of a scenario file that says what a page shows first: `view: {at: 113s, group: node}`.

use super::duration::format_duration;
use super::parse::{ScenarioError, duration, fail, object, one_of, text_of};
use crate::timed_moment::{TimedMoment, WithinInstant};
use rollscope_api::json::write_json_string;
use rollscope_api::value::Value;
use rollscope_cluster::time::SimTime;
use rollscope_words::key;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct FirstView {
    /// `None` before the first step of the scenario.
    pub moment: Option<TimedMoment>,
    pub grouping: Grouping,
    /// The Deployment that is shown, as `namespace/name`. Empty for the first one.
    pub deployment: String,
    /// The object whose details are open.
    pub object: Option<Subject>,
}

/// How Pods are grouped.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub enum Grouping {
    #[default]
    ReplicaSet,
    Node,
    Table,
}

/// An object that the user has opened, as `namespace/name`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    Deployment(String),
    ReplicaSet(String),
    Pod(String),
    /// Nodes have no namespace.
    Node(String),
}

impl Grouping {
    pub const ALL: [Grouping; 3] = [Grouping::ReplicaSet, Grouping::Node, Grouping::Table];

    pub fn label(self) -> &'static str {
        match self {
            Grouping::ReplicaSet => "ReplicaSet",
            Grouping::Node => key("Node"),
            Grouping::Table => key("Table"),
        }
    }
}

const GROUPINGS: [(&str, Grouping); 3] = [("replicaset", Grouping::ReplicaSet), ("node", Grouping::Node), ("table", Grouping::Table)];

pub(super) fn read_first_view(value: &Value, start: SimTime, until: SimTime) -> Result<FirstView, ScenarioError> {
    let members = object(value, &[], &["at", "actions", "steps", "group", "deployment", "object"])?;
    let count = |name: &str| match members.get(name) {
        None => Ok(None),
        Some(count) => match count.as_i64().and_then(|count| usize::try_from(count).ok()) {
            Some(count) => Ok(Some(count)),
            None => fail(count, key("want a number from 0")),
        },
    };
    let (actions, steps) = (count("actions")?, count("steps")?);
    let moment = match members.get("at") {
        None if actions.or(steps).is_some() => return fail(value, key("actions and steps go with at")),
        None => None,
        Some(at) => {
            let within = actions.or(steps).map(|_| WithinInstant { actions: actions.unwrap_or(0), steps: steps.unwrap_or(0) });
            let moment = TimedMoment { at: start + duration(at)?, within };
            if moment.at > until {
                return fail(at, key("the view must not be after until"));
            }
            Some(moment)
        }
    };
    Ok(FirstView {
        moment,
        grouping: members.get("group").map_or(Ok(Grouping::default()), |group| one_of(group, &GROUPINGS))?,
        deployment: members.get("deployment").map_or(Ok(String::new()), text_of)?,
        object: members.get("object").map(read_subject).transpose()?,
    })
}

/// Parses an object such as `pod/default/web-7d9f`.
fn read_subject(value: &Value) -> Result<Subject, ScenarioError> {
    let text = text_of(value)?;
    match text.split_once('/') {
        Some(("deployment", key)) => Ok(Subject::Deployment(key.to_string())),
        Some(("replicaset", key)) => Ok(Subject::ReplicaSet(key.to_string())),
        Some(("pod", key)) => Ok(Subject::Pod(key.to_string())),
        Some(("node", name)) => Ok(Subject::Node(name.to_string())),
        _ => fail(value, key("want an object such as pod/default/web")),
    }
}

impl FirstView {
    /// Returns the view as JSON. Leaves out what is the default.
    pub(super) fn to_json(&self, start: SimTime) -> String {
        let mut members = Vec::new();
        if let Some(moment) = self.moment {
            members.push(format!("\"at\":\"{}\"", format_duration(moment.at.since(start))));
            if let Some(WithinInstant { actions, steps }) = moment.within {
                members.push(format!("\"actions\":{actions}"));
                members.extend((steps > 0).then(|| format!("\"steps\":{steps}")));
            }
        }
        let mut push = |name: &str, text: &str| {
            let mut member = format!("\"{name}\":");
            write_json_string(text, &mut member);
            members.push(member);
        };
        if let Some((group, _)) = GROUPINGS.iter().find(|(_, grouping)| *grouping == self.grouping && self.grouping != Grouping::default())
        {
            push("group", group);
        }
        if !self.deployment.is_empty() {
            push("deployment", &self.deployment);
        }
        match &self.object {
            None => {}
            Some(Subject::Deployment(key)) => push("object", &format!("deployment/{key}")),
            Some(Subject::ReplicaSet(key)) => push("object", &format!("replicaset/{key}")),
            Some(Subject::Pod(key)) => push("object", &format!("pod/{key}")),
            Some(Subject::Node(name)) => push("object", &format!("node/{name}")),
        }
        format!("{{{}}}", members.join(","))
    }
}

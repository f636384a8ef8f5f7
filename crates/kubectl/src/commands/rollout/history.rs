//! `kubectl rollout history`. Models rollout_history.go and `DeploymentHistoryViewer`.

use super::objects;
use crate::commands::describe::describe_pod_template;
use crate::context::Context;
use crate::error::CommandError;
use crate::fields;
use crate::find::Info;
use crate::first_design::Missing;
use crate::flags::Call;
use crate::outcome::Outcome;
use crate::output::{Printer, print_object};
use crate::record::CHANGE_CAUSE;
use crate::replica_sets::revisions;
use crate::tabwriter::TabWriter;
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;
use std::collections::BTreeMap;

pub(crate) fn history(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    Missing::History.check(context)?;
    let revision = call.int_or("revision", 0);
    if revision < 0 {
        return Err(CommandError::new(format!("revision must be a positive integer: {revision}")));
    }
    let mut found = objects(context, call)?;
    let mut errors = found.take_errors();
    for info in &found.infos {
        if let Err(error) = show(context, call, info, revision) {
            errors.push(error);
        }
    }
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}

fn show(context: &mut Context<'_>, call: &Call, info: &Info, revision: i64) -> Result<(), CommandError> {
    if info.resource != Resource::Deployments {
        let kind = info.resource.info().group_kind();
        return Err(CommandError::new(format!("no history viewer has been implemented for \"{kind}\"")));
    }
    let history: BTreeMap<i64, Value> = revisions(context, &info.object).into_iter().collect();
    let not_found = || {
        let error = CommandError::new("unable to find the specified revision");
        error.hint(format!("kubectl rollout history deployment/{}", info.name))
    };
    let printer = Printer::from_call(call)?;
    if printer != Printer::Operation {
        let selected: Vec<&Value> = match revision {
            0 => history.values().collect(),
            _ if !history.contains_key(&revision) && !call.release.has(Fact::HistorySurvivesMissingRevision) => {
                context.exit_on_error = 2;
                let crash = CommandError::new("panic: runtime error: invalid memory address or nil pointer dereference").verbatim();
                return Err(CommandError { hint: not_found().hint, ..crash });
            }
            _ => vec![history.get(&revision).ok_or_else(not_found)?],
        };
        for object in selected {
            print_object(context, &printer, Resource::ReplicaSets, object, "")?;
        }
        return Ok(());
    }
    let text = match revision {
        _ if history.is_empty() => "No rollout history found.".to_string(),
        0 => overview(&history),
        _ => describe_pod_template(call.release, &with_change_cause(history.get(&revision).ok_or_else(not_found)?)),
    };
    if call.release.has(Fact::OldKubectlWords) {
        let title = if revision > 0 { format!(" revision {revision}") } else { String::new() };
        context.println(format!("deployments \"{}\"{title}\n{}", info.name, TabWriter::for_descriptions().align(&text)));
        return Ok(());
    }
    let title = if revision > 0 { format!("with revision #{revision}") } else { String::new() };
    context.out.push_str(&printer.format(call.release, info.resource, &info.object, &format!("{title}\n{text}"), 0)?);
    Ok(())
}

fn overview(history: &BTreeMap<i64, Value>) -> String {
    let mut text = "REVISION\tCHANGE-CAUSE\n".to_string();
    for (revision, rs) in history {
        let template = with_change_cause(rs);
        let cause = fields::text(&template, &["metadata", "annotations", CHANGE_CAUSE]);
        text.push_str(&format!("{revision}\t{}\n", if cause.is_empty() { "<none>" } else { cause }));
    }
    TabWriter::for_descriptions().align(&text)
}

/// Returns the Pod template of a ReplicaSet, with the change cause from the ReplicaSet's annotations.
fn with_change_cause(rs: &Value) -> Value {
    let mut template = rs.at_path(&["spec", "template"]).cloned().unwrap_or_default();
    let cause = fields::text(rs, &["metadata", "annotations", CHANGE_CAUSE]);
    if !cause.is_empty() {
        template.entry("metadata").entry("annotations").set(CHANGE_CAUSE, Value::from(cause));
    }
    template
}

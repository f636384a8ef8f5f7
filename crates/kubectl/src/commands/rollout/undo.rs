//! `kubectl rollout undo`: copies the Pod template of an old ReplicaSet back to the Deployment. Models rollout_undo.go and
//! `DeploymentRollbacker`.

use super::objects;
use crate::commands::apply::LAST_APPLIED;
use crate::commands::describe::describe_pod_template;
use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::CommandError;
use crate::fields;
use crate::find::{self, Info};
use crate::first_design::Missing;
use crate::flags::Call;
use crate::outcome::Outcome;
use crate::output::print_result;
use crate::replica_sets::{REVISION, revisions, template_without_hash};
use crate::update;
use rollscope_api::beta::{self, ROLLBACK_TO};
use rollscope_api::go_text::quote;
use rollscope_api::release::Fact;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::request::PatchType;
use rollscope_cluster::object::Resource;

/// Annotations that a rollback leaves as they are.
const OWN_ANNOTATIONS: [&str; 6] = [
    LAST_APPLIED,
    REVISION,
    "deployment.kubernetes.io/revision-history",
    "deployment.kubernetes.io/desired-replicas",
    "deployment.kubernetes.io/max-replicas",
    ROLLBACK_TO,
];

/// Runs `kubectl rollout undo`. Models `RunUndo`.
pub(crate) fn undo(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    Missing::Undo.check(context)?;
    let dry_run = DryRun::from_call(call)?;
    let mut found = objects(context, call)?;
    let mut errors = found.take_errors();
    for info in &found.infos {
        if let Err(error) = undo_one(context, call, info, dry_run) {
            errors.push(error);
        }
    }
    CommandError::aggregate(errors).map(|()| Outcome::Done)
}

fn undo_one(context: &mut Context<'_>, call: &Call, info: &Info, dry_run: DryRun) -> Result<(), CommandError> {
    if info.object.at_path(&["metadata", "annotations", LAST_APPLIED]).is_some() && call.release.has(Fact::UndoWarnsAfterApply) {
        context.eprintln(format!(
            "Warning: resource {}/{} was previously managed with 'kubectl apply'. Rolling back will not update the {LAST_APPLIED} \
             annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with \
             your previous configuration file instead.",
            info.resource.info().plural,
            info.name
        ));
    }
    if info.resource != Resource::Deployments {
        let kind = info.resource.info().group_kind();
        return Err(CommandError::new(format!("no rollbacker has been implemented for \"{kind}\"")));
    }
    let deployment = find::get(context, info.resource, &info.namespace, &info.name)
        .map_err(|error| error.wrap(&format!("failed to retrieve Deployment {}: ", info.name)))?;
    let revision = call.int_or("to-revision", 0);
    let target = choose(revisions(context, &deployment), revision, &info.name)?;
    let outcome = match (dry_run, fields::flag(&deployment, &["spec", "paused"]), restoring_patch(&deployment, &target)) {
        (DryRun::Client, ..) => describe_pod_template(call.release, fields::at(&target, &["spec", "template"])),
        (_, false, None) => format!("skipped rollback (current template already matches revision {revision})"),
        (_, false, Some(_)) if call.release.has(Fact::UndoAsksController) => {
            let spec = Value::map([("rollbackTo", Value::map([("revision", Value::from(revision))]))]);
            let old = Info { object: beta::shown_as(deployment, Some(beta::EXTENSIONS)), ..info.clone() };
            update::patch(context, &old, PatchType::Merge, &Value::map([("spec", spec)]), dry_run == DryRun::Server)?;
            "rolled back".to_string()
        }
        (_, false, Some(patch)) => update::patch(context, info, PatchType::Json, &patch, dry_run == DryRun::Server)
            .map(|_| "rolled back".to_string())
            .map_err(|error| error.wrap(&format!("failed restoring revision {revision}: ")))?,
        (_, true, _) => {
            let reason = "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again";
            return Err(CommandError::new(reason).hint(format!("kubectl rollout resume deployment/{}", info.name)));
        }
    };
    print_result(context, call, info.resource, &info.object, &outcome)
}

/// Returns the ReplicaSet of a revision. Revision 0 stands for the second highest.
fn choose(mut history: Vec<(i64, Value)>, wanted: i64, name: &str) -> Result<Value, CommandError> {
    history.sort_by_key(|(revision, _)| std::cmp::Reverse(*revision));
    let mut history = history.into_iter();
    let chosen = if wanted == 0 { history.nth(1) } else { history.find(|(revision, _)| *revision == wanted && wanted > 0) };
    chosen.map(|(_, rs)| rs).ok_or_else(|| match wanted {
        0 => CommandError::new(format!("no rollout history found for deployment {}", quote(name))),
        _ => CommandError::new(format!("unable to find specified revision {wanted} in history"))
            .hint(format!("kubectl rollout history deployment/{name}")),
    })
}

/// Returns `None` if the Deployment already has the ReplicaSet's template.
fn restoring_patch(deployment: &Value, rs: &Value) -> Option<Value> {
    let template = Some(template_without_hash(rs)).filter(|template| *template != template_without_hash(deployment))?;
    Some(vec![replace("/spec/template", template), replace("/metadata/annotations", annotations(deployment, rs))].into())
}

fn replace(path: &str, value: Value) -> Value {
    Value::map([("op", Value::from("replace")), ("path", Value::from(path)), ("value", value)])
}

/// Returns the ReplicaSet's annotations, but with the Deployment's own values for `OWN_ANNOTATIONS`.
fn annotations(deployment: &Value, rs: &Value) -> Value {
    let annotations_of = |object: &Value| object.at_path(&["metadata", "annotations"]).map(Value::string_map).unwrap_or_default();
    let mut annotations = annotations_of(rs);
    annotations.retain(|key, _| !OWN_ANNOTATIONS.contains(&key.as_str()));
    annotations.extend(annotations_of(deployment).into_iter().filter(|(key, _)| OWN_ANNOTATIONS.contains(&key.as_str())));
    Value::from(&annotations)
}

//! Test vectors about the steps of the Deployment controller: the ReplicaSets that it resizes and deletes, and their annotations.

use super::controllers::*;
use super::json::text;
use rollscope_api::deployment::DeploymentCondition;
use rollscope_api::release::Release;
use rollscope_api::time::ZERO;
use rollscope_cluster::controllers::deployment::decision::DeploymentDecision;
use rollscope_cluster::controllers::deployment::{annotations, history, rolling, scale, status};
use serde_json::{Value as Json, json};

/// Returns the function that recomputes the vectors of this name in `scaling.jsonl`.
pub(super) fn function(name: &str) -> Option<Function> {
    Some(match name {
        "scale" => scale,
        "SetNewReplicaSetAnnotations" => set_new_replica_set_annotations,
        "calculateStatus" => calculate_status,
        "cleanupDeployment" => cleanup_deployment,
        "reconcileNewReplicaSet" => reconcile_new_replica_set,
        "reconcileOldReplicaSets" => reconcile_old_replica_sets,
        _ => return None,
    })
}

fn scale(input: &Json) -> Json {
    let (d, replica_sets) = (deployment(input), replica_sets(input));
    json!({"error": null, "steps": steps(scale::next_step(Release::default(), &d, &replica_sets).as_slice(), &d, &replica_sets)})
}

fn set_new_replica_set_annotations(input: &Json) -> Json {
    let (d, mut metadata) = (deployment(input), replica_set((0, &Json::Null)).metadata);
    metadata.annotations = labels(&input["replicaSetAnnotations"]);
    let limit = int(input, "revisionHistoryLimitInChars") as usize;
    let promoted = annotations::promote(&d, &mut metadata, text(input, "newRevision").parse().ok(), limit);
    let changed = promoted.is_some_and(|promoted| promoted | (input["exists"] != true && annotations::note_sizes(&d, &mut metadata)));
    json!({"changed": changed, "replicaSetAnnotations": *metadata.annotations})
}

fn calculate_status(input: &Json) -> Json {
    let status = status::count(&deployment(input), &replica_sets(input), ZERO);
    let condition = |c: &DeploymentCondition| json!({"message": &*c.message, "reason": &*c.reason, "status": &*c.status, "type": &*c.kind});
    json!({
        "observedGeneration": status.observed_generation,
        "replicas": status.replicas,
        "updatedReplicas": status.updated_replicas,
        "readyReplicas": status.ready_replicas,
        "availableReplicas": status.available_replicas,
        "unavailableReplicas": status.unavailable_replicas,
        "terminatingReplicas": status.terminating_replicas,
        "collisionCount": status.collision_count,
        "conditions": status.conditions.iter().map(condition).collect::<Vec<_>>(),
    })
}

fn cleanup_deployment(input: &Json) -> Json {
    let deleted = match history::clean_up(&deployment(input), &replica_sets(input)) {
        Some(DeploymentDecision::HistoryCleanedUp { deleted, .. }) => deleted,
        _ => Vec::new(),
    };
    let steps: Vec<Json> = deleted.iter().map(|name| json!({"verb": "delete", "name": name.as_str()})).collect();
    json!({"error": null, "steps": steps})
}

fn reconcile_new_replica_set(input: &Json) -> Json {
    let (d, replica_sets) = (deployment(input), replica_sets(input));
    match rolling::grow_new(&d, &replica_sets) {
        Ok(decision) => {
            let steps = steps(decision.as_slice(), &d, &replica_sets);
            json!({"error": null, "scaled": !steps.is_empty(), "steps": steps})
        }
        Err(error) => json!({"error": error, "scaled": false, "steps": []}),
    }
}

fn reconcile_old_replica_sets(input: &Json) -> Json {
    let (d, replica_sets) = (deployment(input), replica_sets(input));
    let decisions = rolling::shrink_old(&d, &replica_sets);
    let gave_up = matches!(decisions[..], [DeploymentDecision::OldReplicaSetsCleanedUp { error: Some(_), .. }]);
    let steps = steps(&decisions, &d, &replica_sets);
    json!({"error": null, "scaled": !gave_up && !steps.is_empty(), "steps": steps})
}

//! Test vectors about the controllers' arithmetic: fenceposts, proportions, counts, conditions and sort orders.

use super::controllers::*;
use super::json::text;
use rollscope_api::deployment::{DeploymentCondition, DeploymentStatus, DeploymentStrategy};
use rollscope_api::meta::Uid;
use rollscope_api::release::Release;
use rollscope_api::replica_set::ReplicaSet;
use rollscope_api::time::{Time, ZERO};
use rollscope_cluster::controllers::deployment::annotations::revision;
use rollscope_cluster::controllers::deployment::bounds::{self, Bounds};
use rollscope_cluster::controllers::deployment::replica_sets::{ReplicaSets, birth};
use rollscope_cluster::controllers::deployment::{history, progress, rolling, scale, status};
use rollscope_cluster::controllers::replica_set::ranking::{Candidate, deletion_cost, first_for_deletion};
use rollscope_cluster::time::SimTime;
use serde_json::{Value as Json, json};
use std::rc::Rc;

/// Returns a function whose vectors are in `arithmetic.jsonl`.
pub(super) fn function(name: &str) -> Option<Function> {
    Some(match name {
        "ResolveFenceposts" => resolve_fenceposts,
        "MaxSurge, MaxUnavailable, MinAvailable" => bounds_of_deployment,
        "NewRSNewReplicas" => new_rs_new_replicas,
        "GetReplicaSetProportion" => get_replica_set_proportion,
        "IsSaturated" => is_saturated_of,
        "Get*ReplicaCountForReplicaSets" => replica_counts,
        "DeploymentComplete" => deployment_complete,
        "DeploymentProgressing" => deployment_progressing,
        "DeploymentTimedOut" => deployment_timed_out,
        "FindNewReplicaSet, FindOldReplicaSets, orders" => find_replica_sets,
        "ActivePodsWithRanks" => active_pods_with_ranks,
        _ => return None,
    })
}

fn resolve_fenceposts(input: &Json) -> Json {
    let (surge, unavailable) = (int_or_string(&input["maxSurge"]), int_or_string(&input["maxUnavailable"]));
    match bounds::resolve(&surge, &unavailable, int(input, "replicas")) {
        Ok((surge, unavailable)) => json!({"error": null, "surge": surge, "unavailable": unavailable}),
        Err(error) => json!({"error": error, "surge": 0, "unavailable": 0}),
    }
}

fn bounds_of_deployment(input: &Json) -> Json {
    let d = deployment(input);
    let Bounds { max_surge, max_unavailable } = Bounds::of(&d.spec);
    let (surge, unavailable) = (max_surge.resolved, max_unavailable.resolved);
    let available = if d.spec.strategy == DeploymentStrategy::Recreate { 0 } else { d.spec.replicas.wrapping_sub(unavailable) };
    json!({"maxSurge": surge, "maxUnavailable": unavailable, "minAvailable": available})
}

fn new_rs_new_replicas(input: &Json) -> Json {
    let sized = |replicas: &Json| replica_set((0, &json!({"replicas": replicas})));
    let old = input["oldRSs"].as_array().into_iter().flatten();
    let replica_sets = ReplicaSets { old: old.map(sized).map(Rc::new).collect(), new: Some(Rc::new(sized(&input["newRS"]))) };
    match rolling::next_size(&deployment(input), &replica_sets) {
        Ok(size) => json!({"error": null, "replicas": size.to}),
        Err(error) => json!({"error": error, "replicas": 0}),
    }
}

fn get_replica_set_proportion(input: &Json) -> Json {
    let rs = replica_set((0, &json!({"replicas": input["rsReplicas"], "max": input["maxReplicasAnnotation"]})));
    let (to_add, added) = (int(input, "replicasToAdd"), int(input, "replicasAdded"));
    json!({"proportion": scale::share(Release::default(), &deployment(input), &rs, to_add, to_add.wrapping_sub(added)).proportion})
}

fn is_saturated_of(input: &Json) -> Json {
    let rs = json!({
        "specReplicas": input["rsReplicas"],
        "availableReplicas": input["rsAvailableReplicas"],
        "desired": input["desiredReplicasAnnotation"],
    });
    json!({"saturated": scale::is_saturated(&deployment(input), &replica_set((0, &rs)))})
}

fn replica_counts(input: &Json) -> Json {
    let replica_sets = replica_sets(input);
    let status = status::count(&deployment(input), &replica_sets, ZERO);
    json!({
        "actual": status.replicas,
        "available": status.available_replicas,
        "ready": status.ready_replicas,
        "replicas": replica_sets.total(|rs| rs.spec.replicas),
        "terminating": status.terminating_replicas,
    })
}

fn deployment_complete(input: &Json) -> Json {
    json!({"complete": progress::is_complete(&deployment(input), &status(&input["newStatus"]))})
}

fn deployment_progressing(input: &Json) -> Json {
    json!({"progressing": progress::has_progressed(&status(&input["oldStatus"]), &status(&input["newStatus"]))})
}

fn deployment_timed_out(input: &Json) -> Json {
    let condition = |value: &Json| DeploymentCondition {
        kind: text(value, "type").into(),
        status: "True".into(),
        last_update_time: Time(ZERO.0 + i64::from(int(value, "lastUpdateTime"))),
        last_transition_time: ZERO,
        reason: text(value, "reason").into(),
        message: "".into(),
    };
    let conditions = Some(&input["condition"]).filter(|value| value.is_object()).map(condition).into_iter().collect();
    let new_status = DeploymentStatus { conditions, ..DeploymentStatus::default() };
    let now = SimTime::from_millis(input["nowMilliseconds"].as_u64().unwrap_or_default());
    json!({"timedOut": progress::has_timed_out(&deployment(input), &new_status, now)})
}

fn find_replica_sets(input: &Json) -> Json {
    let list = list(input);
    let mut d = deployment(input);
    d.spec.template = template(text(input, "templateImage"));
    let replica_sets = ReplicaSets::new(&d, list.clone());
    let all: Vec<&Rc<ReplicaSet>> = list.iter().collect();
    let by_size = |to_add: i32| {
        let mut sorted = all.clone();
        scale::sort_by_size(&mut sorted, to_add);
        names(sorted)
    };
    let mut by_creation = all.clone();
    by_creation.sort_by_key(|&rs| birth(rs));
    let [max_revision, last_revision] = history::highest_revisions(list.iter());
    let mut output = json!({
        "new": names(&replica_sets.new).first(),
        "old": names(&replica_sets.old),
        "oldWithPods": names(replica_sets.active_old()),
        "activeOrLatest": names(scale::only_one_to_scale(&replica_sets)).first(),
        "maxRevision": max_revision,
        "lastRevision": last_revision,
        "byCreation": names(by_creation),
        "bySizeOlder": by_size(-1),
        "bySizeNewer": by_size(1),
    });
    if list.iter().all(|rs| revision(rs).is_some()) {
        output["byRevision"] = json!(names(history::lowest_revisions(&all, usize::MAX)));
    }
    output
}

const SECOND: i64 = 1_000_000_000;

fn active_pods_with_ranks(input: &Json) -> Json {
    let now = SimTime::from_millis(input["now"].as_u64().unwrap_or_default().saturating_mul(1000));
    let pods = input["pods"].as_array().into_iter().flatten();
    let order = first_for_deletion(&pods.clone().map(candidate).collect::<Vec<_>>(), usize::MAX, now);
    let name = |sorted: &Candidate| pods.clone().find(|pod| candidate(pod) == *sorted).map(|pod| text(pod, "name"));
    json!({"order": order.iter().map(name).collect::<Vec<_>>()})
}

fn candidate(pod: &Json) -> Candidate {
    Candidate {
        uid: Uid::numbered(u64::from_str_radix(text(pod, "uid"), 16).unwrap_or_default()),
        assigned: !text(pod, "node").is_empty(),
        phase: match text(pod, "phase") {
            "Pending" => 0,
            "Unknown" => 1,
            _ => 2,
        },
        ready: pod["ready"] == true,
        ready_since: pod["readySince"].as_i64().map(|seconds| seconds.saturating_mul(SECOND)),
        deletion_cost: pod["deletionCost"].as_str().map_or(0, deletion_cost),
        rank: int(pod, "rank"),
        restarts: (int(pod, "restarts"), 0),
        created: pod["created"].as_i64().unwrap_or_default().saturating_mul(SECOND),
    }
}

fn status(value: &Json) -> DeploymentStatus {
    DeploymentStatus {
        replicas: int(value, "replicas"),
        updated_replicas: int(value, "updatedReplicas"),
        ready_replicas: int(value, "readyReplicas"),
        available_replicas: int(value, "availableReplicas"),
        observed_generation: value["observedGeneration"].as_i64().unwrap_or_default(),
        ..DeploymentStatus::default()
    }
}

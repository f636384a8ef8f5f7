//! Explains decisions of the Deployment controller.

use super::{CalculationRow, Explanation, Kind, Piece, Writer, push, row, text, with_minus_sign};
use crate::format::clock;
use rollscope_cluster::controllers::deployment::decision::{
    AvailabilityCalculation, Bound, DeploymentDecision as Rule, NewReplicaSetSize, ScaleDownCalculation, SizeChange, SurgeCalculation,
    Unhealthy,
};
use rollscope_cluster::time::SimTime;
use rollscope_words::{Part, key};

/// Part of the API server's message for a write that was based on an outdated object.
const CONFLICT: &str = "the object has been modified";

/// Returns `None` if the decision is not worth a sentence.
pub(super) fn explain(rule: &Rule, writer: Writer<'_>) -> Option<Explanation> {
    let with_kind = |kind: Kind, (sentence, calculation): Explained| Explanation { kind, sentence, calculation };
    let change = change(rule, writer).map(|explained| with_kind(Kind::Change, explained));
    let blocked = || obstacle(rule, writer).map(|explained| with_kind(Kind::Blocked, explained));
    let context = || context(rule, writer).map(|sentence| with_kind(Kind::Context, (sentence, Vec::new())));
    let note = || note(rule, writer).map(|explained| with_kind(Kind::Note, explained));
    change.or_else(blocked).or_else(context).or_else(note)
}

/// A sentence and the calculation behind it, which may be empty.
type Explained = (Vec<Piece>, Vec<CalculationRow>);

/// Explains a decision that changed something.
fn change(rule: &Rule, writer: Writer<'_>) -> Option<Explained> {
    Some(match rule {
        Rule::NewReplicaSetCreated { replica_set, max_old_revision, revision, size, .. } => {
            let mut calculation = vec![writer.row("Revision", writer.say("highest old one {} + 1", &[max_old_revision]), revision)];
            calculation.extend(scale_up_calculation(size, "Size", writer));
            let pieces = [writer.tag(replica_set), text(writer.pods(size.to))];
            (writer.sentence("The Deployment controller created {} with {}.", &pieces), calculation)
        }
        Rule::NewReplicaSetScaled { size, .. } => (scaled(&size_changes(rule), writer), scale_up_calculation(size, "Scale up by", writer)),
        Rule::OldReplicaSetsScaledDown { sum, scaled: changes } => {
            let mut calculation = availability_calculation(sum, ACTIVE, writer);
            calculation.extend(scale_down_rows(changes.iter().map(|change| (change, change.from)), sum.total_scale_down_count, writer));
            (scaled(changes, writer), calculation)
        }
        Rule::OldReplicaSetsCleanedUp { sum, unhealthy, error: None } => {
            let changes = size_changes(rule);
            if changes.is_empty() {
                return None;
            }
            let mut calculation = scale_down_calculation(sum, writer);
            calculation.extend(unhealthy.iter().map(|rs| unavailable_row(rs, writer)));
            let can_lose = unhealthy.iter().map(|rs| (&rs.size, rs.size.from - rs.available));
            calculation.extend(scale_down_rows(can_lose, sum.max_scaled_down, writer));
            (scaled(&changes, writer), calculation)
        }
        Rule::OnlyReplicaSetScaled(change) | Rule::NewReplicaSetTooLarge(change) | Rule::RecreateScaledUp(change) => {
            let replicas = writer.total("Replicas of the Deployment", "spec.replicas", change.to);
            (scaled(std::slice::from_ref(change), writer), vec![replicas])
        }
        Rule::OldReplicaSetsNotNeeded { old } | Rule::RecreateScaledDown { old } if !old.is_empty() => (scaled(old, writer), Vec::new()),
        Rule::ProportionalScaling { .. } => (scaled(&size_changes(rule), writer), proportional_calculation(rule, writer)),
        Rule::RevisionSet { from, to, max_old_revision, .. } => (
            writer.sentence(
                "The Deployment controller found a ReplicaSet with this template. Its revision {} is now {}.",
                &[text(from.to_string()), text(to.to_string())],
            ),
            vec![writer.total("Revision", writer.say("highest other one {} + 1", &[max_old_revision]), to)],
        ),
        Rule::HistoryCleanedUp { limit, old, surplus, deleted, .. } if !deleted.is_empty() => (
            writer.sentence(
                "The Deployment controller deleted {}: there were more old ReplicaSets than revisionHistoryLimit allows.",
                &[writer.list(deleted)],
            ),
            vec![
                writer.row("Old ReplicaSets", "", old),
                writer.row("Kept", "revisionHistoryLimit", limit),
                writer.total("Surplus", format!("{old} − {limit}"), surplus),
            ],
        ),
        Rule::RolledBack { revision, replica_set } => {
            let pieces = [text(revision.to_string()), writer.tag(replica_set)];
            (writer.sentence("The Deployment controller gave the Deployment the template of revision {}, {}.", &pieces), Vec::new())
        }
        Rule::Adopted { replica_set } => {
            let pieces = [writer.tag(replica_set)];
            (writer.sentence("The Deployment controller adopted {}: it matches the selector.", &pieces), Vec::new())
        }
        Rule::Released { replica_set } => (
            writer.sentence("The Deployment controller released {}: it no longer matches the selector.", &[writer.tag(replica_set)]),
            Vec::new(),
        ),
        _ => return None,
    })
}

/// Shows how replicas are shared out among ReplicaSets when a Deployment is scaled during a rollout.
fn proportional_calculation(rule: &Rule, writer: Writer<'_>) -> Vec<CalculationRow> {
    let Rule::ProportionalScaling { replicas, max_surge, allowed_size, all_replicas, to_add, shares } = rule else { return Vec::new() };
    // A Deployment that is scaled to zero gets no surge.
    let allowed = if *replicas == 0 { "replicas 0".to_string() } else { format!("replicas {replicas} + maxSurge {}", max_surge.resolved) };
    let mut calculation = vec![
        writer.row("Allowed", allowed, allowed_size),
        writer.row("There are", writer.language.word("all ReplicaSets"), all_replicas),
        writer.row("To distribute", format!("{allowed_size} − {all_replicas}"), to_add),
    ];
    for share in shares {
        if let Some(before) = share.fraction.max_replicas_before.filter(|&before| before > 0) {
            let (size, fraction) = (share.size.from, &share.fraction);
            let sum = format!("round({size} × {} / {before}) − {size}", fraction.max_replicas);
            calculation.push(row(writer.say("Share of {}", &[&writer.tag_text(&share.size.replica_set)]), sum, fraction.fraction));
        }
        let (proportion, leftover) = (with_minus_sign(share.proportion.to_string()), with_minus_sign(share.leftover.to_string()));
        let sum = writer.say("share {} + left over {}", &[&proportion, &leftover]);
        let change = format!("{} → {}", share.size.from, share.size.to);
        calculation.push(CalculationRow { total: true, ..row(writer.tag_text(&share.size.replica_set), sum, change) });
    }
    calculation
}

/// Explains a decision that prevented a change.
fn obstacle(rule: &Rule, writer: Writer<'_>) -> Option<Explained> {
    let with_text = |english: &'static str, value: &str| (writer.sentence(english, &[text(value)]), Vec::new());
    Some(match rule {
        Rule::NewReplicaSetBlocked { replica_set, size } => {
            let pieces = [writer.tag(replica_set), text(size.to.to_string())];
            (writer.sentence("The maximum is reached. {} stays at {}.", &pieces), scale_up_calculation(size, "Scale up by", writer))
        }
        Rule::NothingToScaleDown(sum) => (
            writer.sentence("No old Pod can be deleted: the minimum needs them, and new Pods that are not available do not count.", &[]),
            scale_down_calculation(sum, writer),
        ),
        Rule::OldReplicaSetsKept(sum) => {
            (writer.sentence("The minimum is reached. The old Pods stay.", &[]), availability_calculation(sum, ACTIVE, writer))
        }
        Rule::RecreateWaits { old_replicas, .. } => (
            writer.sentence("Recreate waits until the last old Pod is gone.", &[]),
            vec![writer.total("Old Pods reported", "", old_replicas)],
        ),
        Rule::ProgressTimedOut { last_update, deadline_seconds, .. } => (
            writer.sentence("The rollout made no progress for too long. The condition says so; nothing is rolled back.", &[]),
            vec![
                writer.row("Last progress", "", clock(SimTime::from_api(*last_update))),
                writer.total("Deadline", "progressDeadlineSeconds", writer.say("{} s", &[deadline_seconds])),
            ],
        ),
        Rule::Paused => (writer.sentence("The Deployment is paused: the controller only scales it.", &[]), Vec::new()),
        Rule::SelectsEverything => (writer.sentence("The selector is empty, so nothing is done.", &[]), Vec::new()),
        Rule::GivenUp { error, .. } => with_text("The sync failed: {}", error),
        Rule::OldReplicaSetsCleanedUp { error: Some(error), .. } => with_text("Clean-up stopped: {}", error),
        Rule::Retried { error, .. } if !error.contains(CONFLICT) => with_text("The sync failed and will be retried: {}", error),
        Rule::CollisionCounted { replica_set, to, .. } => (
            writer.sentence(
                "The name {} is taken by a ReplicaSet of another template: collisionCount becomes {}, and is hashed with the template.",
                &[text(replica_set.clone()), text(to.to_string())],
            ),
            Vec::new(),
        ),
        Rule::RollbackRevisionNotFound { revision } => with_text("There is no revision {} to roll back to.", &revision.to_string()),
        _ => return None,
    })
}

/// Explains a circumstance of the changes in the same sync, such as a rollout that was still in progress.
fn context(rule: &Rule, writer: Writer<'_>) -> Option<Vec<Piece>> {
    match rule {
        Rule::RolloverChoice { old, .. } => {
            let old: Vec<String> = old.iter().map(|rs| format!("{} ({})", writer.tag_text(&rs.replica_set), rs.from)).collect();
            Some(writer.sentence(
                "A rollout was under way. All earlier versions are old now: {}. The oldest is scaled down first.",
                &[writer.list(&old)],
            ))
        }
        Rule::ScalingEvent { desired, replicas, .. } => {
            Some(writer.sentence("The Deployment went from {} to {} replicas.", &[text(desired.to_string()), text(replicas.to_string())]))
        }
        _ => None,
    }
}

/// Explains a decision that neither changed nor prevented anything, such as the end of a rollout.
fn note(rule: &Rule, writer: Writer<'_>) -> Option<Explained> {
    let sentence = match rule {
        Rule::AvailabilityChanged { sum, enough } => {
            let english = if *enough { key("Enough Pods are available now.") } else { key("Too few Pods are available now.") };
            return Some((writer.sentence(english, &[]), availability_calculation(sum, "all ReplicaSets", writer)));
        }
        // The controller's own write came first. This happens whenever it creates a ReplicaSet, and the retry finds nothing to do.
        Rule::Retried { .. } => writer.sentence("Another write came first, so the sync is retried at once.", &[]),
        Rule::DeadlineSuspended { paused: true } => {
            writer.sentence("The progress deadline does not run while the Deployment is paused.", &[])
        }
        Rule::DeadlineSuspended { paused: false } => writer.sentence("The progress deadline runs again.", &[]),
        Rule::BeingDeleted => writer.sentence("The Deployment is being deleted: only its status is still updated.", &[]),
        Rule::HistoryCleanedUp { needed, .. } if !needed.is_empty() => {
            let needed: Vec<String> = needed.iter().map(|rs| writer.tag_text(&rs.replica_set)).collect();
            writer.sentence("Beyond revisionHistoryLimit, but still in use: {}.", &[writer.list(&needed)])
        }
        Rule::Completed { replicas } => {
            let sentence = writer.sentence("The rollout is complete.", &[]);
            let count = |label: &'static str, field: &'static str| writer.row(label, field, replicas);
            let counts =
                [count("Updated", "updatedReplicas"), count("Available", "availableReplicas"), count("All Pods", "status.replicas")];
            let asked_for = writer.total("Replicas of the Deployment", "spec.replicas", replicas);
            return Some((sentence, counts.into_iter().chain([asked_for]).collect()));
        }
        Rule::NewReplicaSetUpdated { replica_set, .. } => {
            writer.sentence("{} copied the Deployment's annotations.", &[writer.tag(replica_set)])
        }
        Rule::RollbackTemplateUnchanged { revision, .. } => {
            writer.sentence("Revision {} has this template already.", &[text(revision.to_string())])
        }
        _ => return None,
    };
    Some((sentence, Vec::new()))
}

/// Explains in one sentence why a change was made, and why not a larger one. Returns `None` if the change says it itself.
pub(super) fn reason(rule: &Rule, writer: Writer<'_>) -> Option<Vec<Piece>> {
    let say = |english: &'static str, numbers: &[i32]| {
        let pieces: Vec<Piece> = numbers.iter().map(|number| text(number.to_string())).collect();
        Some(writer.sentence(english, &pieces))
    };
    let asked_for = |replicas: i32| Some(writer.sentence("The Deployment asks for {}.", &[text(writer.pods(replicas))]));
    match rule {
        Rule::NewReplicaSetCreated { size, .. } | Rule::NewReplicaSetScaled { size, .. } => match &size.surge {
            Some(sum) if sum.room < sum.missing => {
                say("There was room for {} under the maximum: {} − {}.", &[sum.room, sum.max_total_pods, sum.current_pod_count])
            }
            _ => asked_for(size.to),
        },
        Rule::OldReplicaSetsScaledDown { sum, .. } => say("The minimum is {}, and {} were available.", &[sum.min_available, sum.available]),
        Rule::OldReplicaSetsCleanedUp { .. } => say("Pods that are not available can be deleted at once.", &[]),
        Rule::OldReplicaSetsNotNeeded { .. } => say("All Pods of the new version are available.", &[]),
        Rule::OnlyReplicaSetScaled(change) | Rule::NewReplicaSetTooLarge(change) | Rule::RecreateScaledUp(change) => asked_for(change.to),
        Rule::RecreateScaledDown { .. } => say("Recreate deletes all old Pods before it creates new ones.", &[]),
        _ => super::first_design::reason(rule, writer),
    }
}

/// Returns the ReplicaSets that a decision resized, in the order of the decision.
pub(super) fn size_changes(rule: &Rule) -> Vec<SizeChange> {
    let all: Vec<SizeChange> = match rule {
        Rule::NewReplicaSetScaled { replica_set, size } => {
            vec![SizeChange { replica_set: replica_set.clone(), from: size.from, to: size.to }]
        }
        Rule::OnlyReplicaSetScaled(change) | Rule::NewReplicaSetTooLarge(change) | Rule::RecreateScaledUp(change) => vec![change.clone()],
        Rule::OldReplicaSetsScaledDown { scaled, .. } => scaled.clone(),
        Rule::OldReplicaSetsNotNeeded { old } | Rule::RecreateScaledDown { old } => old.clone(),
        Rule::OldReplicaSetsCleanedUp { unhealthy, error: None, .. } => unhealthy.iter().map(|rs| rs.size.clone()).collect(),
        Rule::ProportionalScaling { shares, .. } => shares.iter().map(|share| share.size.clone()).collect(),
        _ => Vec::new(),
    };
    all.into_iter().filter(|change| change.from != change.to).collect()
}

/// Writes `The Deployment controller scaled r3 from 17 to 18.`
fn scaled(changes: &[SizeChange], writer: Writer<'_>) -> Vec<Piece> {
    sentence_with_sizes(key("The Deployment controller scaled {}."), changes, writer)
}

/// Replaces the `{}` of a sentence by a list like `r3 from 17 to 18 and r2 from 10 to 9`.
pub(super) fn sentence_with_sizes(english: &'static str, changes: &[SizeChange], writer: Writer<'_>) -> Vec<Piece> {
    let mut list = Vec::new();
    for (index, change) in changes.iter().enumerate() {
        if index > 0 {
            push(&mut list, text(writer.language.word(if index + 1 == changes.len() { " and " } else { ", " })));
        }
        let pieces = [writer.tag(&change.replica_set), text(change.from.to_string()), text(change.to.to_string())];
        writer.sentence("{} from {} to {}", &pieces).into_iter().for_each(|piece| push(&mut list, piece));
    }
    let mut sentence = Vec::new();
    writer.language.for_each_part(english, |part| match part {
        Part::Text(words) => push(&mut sentence, text(words)),
        Part::Value(_) => list.iter().for_each(|piece| push(&mut sentence, piece.clone())),
    });
    sentence
}

/// Shows by how much the new ReplicaSet can grow: by the room under the ceiling, but not by more than it lacks.
fn scale_up_calculation(size: &NewReplicaSetSize, label: &'static str, writer: Writer<'_>) -> Vec<CalculationRow> {
    let Some(SurgeCalculation { replicas, max_surge, current_pod_count, max_total_pods, room, missing }) = &size.surge else {
        return vec![writer.total(label, "spec.replicas", size.to)];
    };
    let mut room_row = writer.row("Room below the maximum", format!("{max_total_pods} − {current_pod_count}"), room);
    let mut missing_row = writer.row("Missing from the new ReplicaSet", format!("{replicas} − {}", size.from), missing);
    (room_row.limits, missing_row.limits) = (room <= missing, missing < room);
    vec![
        writer.row("Maximum", format!("replicas {replicas} + maxSurge {}", bound(max_surge)), max_total_pods),
        writer.row("Desired Pods", writer.language.word("all ReplicaSets"), current_pod_count),
        room_row,
        missing_row,
        writer.total(label, minimum(*room, *missing), size.to - size.from),
    ]
}

/// Writes `min(1, 8)`, or `max(0, min(−1, 8))` if the minimum is negative.
fn minimum(a: i32, b: i32) -> String {
    let minimum = format!("min({}, {})", with_minus_sign(a.to_string()), with_minus_sign(b.to_string()));
    if a.min(b) < 0 { format!("max(0, {minimum})") } else { minimum }
}

/// Shows by how much each ReplicaSet is scaled down: by as much as it can lose, until `count` Pods are removed in total.
fn scale_down_rows<'a>(can_lose: impl Iterator<Item = (&'a SizeChange, i32)>, count: i32, writer: Writer<'_>) -> Vec<CalculationRow> {
    let mut left = count;
    let mut rows = Vec::new();
    for (change, can_lose) in can_lose.filter(|(change, _)| change.from != change.to) {
        let label = writer.say("Scale {} down by", &[&writer.tag_text(&change.replica_set)]);
        rows.push(CalculationRow { total: true, ..row(label, minimum(can_lose, left), change.from - change.to) });
        left -= change.from - change.to;
    }
    rows
}

fn scale_down_calculation(sum: &ScaleDownCalculation, writer: Writer<'_>) -> Vec<CalculationRow> {
    let may_go = format!("{} − {} − {}", sum.all_pods_count, sum.min_available, sum.new_unavailable);
    vec![
        writer.row("Minimum", format!("replicas {} − maxUnavailable {}", sum.replicas, bound(&sum.max_unavailable)), sum.min_available),
        writer.row("Desired Pods", writer.language.word("all ReplicaSets"), sum.all_pods_count),
        writer.row("New, not yet available", format!("{} − {}", sum.new_replicas, sum.new_available), sum.new_unavailable),
        writer.total("Can be deleted", may_go, sum.max_scaled_down),
    ]
}

/// Upstream ignores old ReplicaSets of size 0 here, even if some of their Pods still exist.
const ACTIVE: &str = "the new ReplicaSet, and old ones above size 0";

/// `counted` says which ReplicaSets' available Pods are counted.
fn availability_calculation(sum: &AvailabilityCalculation, counted: &'static str, writer: Writer<'_>) -> Vec<CalculationRow> {
    vec![
        writer.row("Available", writer.language.word(counted), sum.available),
        writer.row("Minimum", format!("replicas {} − maxUnavailable {}", sum.replicas, bound(&sum.max_unavailable)), sum.min_available),
        writer.total("Can be deleted", format!("{} − {}", sum.available, sum.min_available), sum.total_scale_down_count),
    ]
}

fn unavailable_row(rs: &Unhealthy, writer: Writer<'_>) -> CalculationRow {
    let label = writer.say("Not available in {}", &[&writer.tag_text(&rs.size.replica_set)]);
    row(label, format!("{} − {}", rs.size.from, rs.available), rs.size.from - rs.available)
}

/// Writes `2`, or `1 (25%)` for a percentage.
fn bound(bound: &Bound) -> String {
    let written = bound.written.to_string();
    if written == bound.resolved.to_string() { written } else { format!("{} ({written})", bound.resolved) }
}

//! Revisions: numbers that count the templates of a Deployment, stored in annotations. Models deployment_util.go.

use rollscope_api::deployment::Deployment;
use rollscope_api::meta::ObjectMeta;
use rollscope_api::replica_set::ReplicaSet;
use std::num::ParseIntError;
use std::rc::Rc;

/// The revision of a ReplicaSet, or the current one of a Deployment.
pub const REVISION_ANNOTATION: &str = "deployment.kubernetes.io/revision";
/// The earlier revisions of a ReplicaSet, separated by commas.
pub const REVISION_HISTORY_ANNOTATION: &str = "deployment.kubernetes.io/revision-history";

/// Returns whether the revision has changed. Models `SetDeploymentRevision`.
pub fn set_deployment_revision(deployment: &mut Deployment, revision: &str) -> bool {
    let changed = deployment.metadata.annotation(REVISION_ANNOTATION).unwrap_or_default() != revision;
    if changed {
        deployment.metadata.annotate(REVISION_ANNOTATION, revision);
    }
    changed
}

/// Returns the highest revision. Ignores ReplicaSets whose revision is not a number. Models `MaxRevision`.
pub fn max_revision(all_rss: &[Rc<ReplicaSet>]) -> i64 {
    all_rss.iter().filter_map(|rs| revision(rs).ok()).fold(0, i64::max)
}

/// Returns the second highest revision. Models `LastRevision`.
pub fn last_revision(all_rss: &[Rc<ReplicaSet>]) -> i64 {
    let (mut max, mut second) = (0, 0);
    for revision in all_rss.iter().filter_map(|rs| revision(rs).ok()) {
        if revision >= max {
            (max, second) = (revision, max);
        } else if revision > second {
            second = revision;
        }
    }
    second
}

/// Returns 0 if there is no revision. Models `Revision`.
pub fn revision(rs: &ReplicaSet) -> Result<i64, ParseIntError> {
    rs.metadata.annotation(REVISION_ANNOTATION).map_or(Ok(0), str::parse)
}

/// Sets a higher revision and adds the previous one to the history. Returns whether anything changed.
///
/// Never lowers the revision: the ReplicaSets with higher ones may have been deleted. Part of
/// `SetNewReplicaSetAnnotations`.
pub(super) fn raise_revision(metadata: &mut ObjectMeta, new_revision: &str, history_limit_in_chars: usize) -> Result<bool, ParseIntError> {
    let old = metadata.annotation(REVISION_ANNOTATION);
    let old_number: i64 = match old {
        None | Some("") => 0,
        Some(text) => text.parse()?,
    };
    if old_number >= new_revision.parse()? {
        return Ok(false);
    }
    let old = old.map(str::to_string);
    metadata.annotate(REVISION_ANNOTATION, new_revision);
    if let Some(old) = old {
        let history = metadata.annotation(REVISION_HISTORY_ANNOTATION).unwrap_or_default();
        if let Some(longer) = append_to_history(history, &old, history_limit_in_chars) {
            metadata.annotate(REVISION_HISTORY_ANNOTATION, longer);
        }
    }
    Ok(true)
}

/// Appends a revision to the history, and drops the oldest ones if it gets too long: with a limit of 5 characters, `1,3`
/// and 7 give `1,3,7`, and then 8 gives `3,7,8`. Returns `None` if there is no room at all.
fn append_to_history(history: &str, revision: &str, limit_in_chars: usize) -> Option<String> {
    let mut revisions: Vec<&str> = history.split(',').collect();
    if revisions[0].is_empty() {
        return Some(revision.to_string());
    }
    let mut length = history.len() + revision.len() + 1;
    let mut dropped = 0;
    while length > limit_in_chars && dropped < revisions.len() {
        length -= revisions[dropped].len() + 1;
        dropped += 1;
    }
    if length > limit_in_chars {
        return None;
    }
    revisions.drain(..dropped);
    revisions.push(revision);
    Some(revisions.join(","))
}

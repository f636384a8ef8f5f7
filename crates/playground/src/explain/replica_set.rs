//! Explains decisions of the ReplicaSet controller.

use super::{CalculationRow, Explanation, Kind, Writer, row, text};
use rollscope_cluster::controllers::replica_set::decision::{RankingRule, ReplicaSetDecision, Victim};
use rollscope_words::{Language, key};

/// Maximum number of deleted Pods that are listed with the reason why they were chosen.
const VICTIMS_LISTED: usize = 5;

/// Returns `None` if the decision is not worth a sentence. `object` is the ReplicaSet's `namespace/name`.
pub(super) fn explain(rule: &ReplicaSetDecision, object: &str, writer: Writer<'_>) -> Option<Explanation> {
    let name = object.rsplit('/').next().unwrap_or(object);
    let with = |kind: Kind, english: &'static str, value: &str, calculation: Vec<CalculationRow>| {
        let sentence = writer.sentence(english, &[writer.tag(name), text(value)]);
        Some(Explanation { kind, sentence, calculation })
    };
    let there_are = |active| writer.row("There are", writer.language.word("neither ended nor terminating"), active);
    match rule {
        ReplicaSetDecision::PodsCreated { desired, active, diff, burst, succeeded } => {
            let mut calculation = vec![
                writer.row("Desired", "spec.replicas", desired),
                there_are(active),
                writer.total("Create", writer.say("min({} − {}, {} at once)", &[desired, active, burst]), diff),
            ];
            if succeeded < diff {
                calculation.push(writer.row("Created", writer.language.word("slow start, stopped at the first refusal"), succeeded));
            }
            with(Kind::Change, key("The ReplicaSet controller created {1} of {0}."), &writer.pods(*succeeded), calculation)
        }
        ReplicaSetDecision::PodsDeleted { desired, active, diff, burst, victims } => {
            let mut calculation = vec![
                there_are(active),
                writer.row("Desired", "spec.replicas", desired),
                writer.total("Delete", writer.say("min({} − {}, {} at once)", &[active, desired, burst]), diff),
            ];
            calculation.extend(victim_rows(victims, writer));
            with(Kind::Change, key("The ReplicaSet controller deleted {1} of {0}."), &writer.pods(*diff), calculation)
        }
        ReplicaSetDecision::CreationRefused { message } => with(Kind::Blocked, key("{} gets no Pod: {}"), message, Vec::new()),
        ReplicaSetDecision::Adopted { pod } => {
            with(Kind::Change, key("{} adopted the Pod {}: its labels match the selector."), pod, Vec::new())
        }
        ReplicaSetDecision::Released { pod } => {
            with(Kind::Change, key("{} released the Pod {}: its labels no longer match the selector."), pod, Vec::new())
        }
        ReplicaSetDecision::ExpectationsPending | ReplicaSetDecision::StatusUpdated { .. } => None,
    }
}

/// Says why each Pod was deleted before the next one. Returns no rows if all Pods were deleted, because then there was no choice.
fn victim_rows(victims: &[Victim], writer: Writer<'_>) -> Vec<CalculationRow> {
    let victim_row = |victim: &Victim| {
        let name = format!("Pod …{}", victim.pod.rsplit('-').next().unwrap_or(&victim.pod));
        Some(row(name, deletion_reason(victim.because?, writer.language), ""))
    };
    let mut rows: Vec<CalculationRow> = victims.iter().filter_map(victim_row).collect();
    let more = rows.len().saturating_sub(VICTIMS_LISTED);
    rows.truncate(VICTIMS_LISTED);
    if more > 0 {
        rows.push(row(writer.say("and {} more", &[&more]), "", ""));
    }
    rows
}

/// Says why a Pod is deleted before the next one.
pub(crate) fn deletion_reason(rule: RankingRule, language: Language) -> String {
    match rule {
        RankingRule::Unassigned => language.say("it has no node", &[]),
        RankingRule::Phase => language.say("its phase is earlier", &[]),
        RankingRule::NotReady => language.say("it is not ready", &[]),
        RankingRule::DeletionCost(this, next) => language.say("its deletion cost is lower: {} < {}", &[&this, &next]),
        RankingRule::DoubledUp(this, next) => language.say("more Pods on its node: {} > {}", &[&this, &next]),
        RankingRule::ReadyTime(..) => language.say("it became ready later", &[]),
        RankingRule::SidecarRestarts(this, next) => language.say("more restarts of sidecars: {} > {}", &[&this, &next]),
        RankingRule::Restarts(this, next) => language.say("more restarts: {} > {}", &[&this, &next]),
        RankingRule::CreationTime(..) => language.say("it is younger", &[]),
        RankingRule::Uid => language.say("as old; its UID is lower", &[]),
        RankingRule::Tie => language.say("no rule tells them apart", &[]),
    }
}

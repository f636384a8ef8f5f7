//! Explains why a Pod is on its node, or on none.

use crate::format::clock;
use rollscope_api::pod::Pod;
use rollscope_api::release::Fact;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::scheduler::{Filter, Placement, Refusal, Scores, Verdict};
use rollscope_words::{Language, key};
use std::cmp::Reverse;

/// The parts of a score and what earns points in each, in the order of `Scores::weighted`.
pub const SCORE_PARTS: [(&str, &str); 6] = [
    (key("Taints"), key("few with PreferNoSchedule")),
    (key("Node affinity"), key("labels that the Pod prefers")),
    (key("Free room"), key("CPU and memory left over")),
    (key("Balance"), key("CPU and memory used evenly")),
    (key("Spread"), key("few Pods of its kind nearby")),
    (key("Other Pods"), key("preferred affinity and anti-affinity")),
];

#[derive(Clone, Debug, Default, PartialEq)]
pub struct PlacementView {
    pub has_node: bool,
    /// The outcome, in one or two sentences.
    pub outcome: String,
    /// How the choice among equally good nodes was made.
    pub tie: Option<String>,
    /// Set if the Pod could use its volume only because another Pod had it on the same node.
    pub shared_volume: Option<String>,
    /// Set if the release tries the Pod again at other times than Rollscope does.
    pub other_retries: Option<String>,
    /// The most frequent reason first.
    pub refused: Vec<RefusedNodes>,
    /// The Pod's node alone, then the others that were fit, best first. Empty if there was no choice.
    pub scored: Vec<ScoredNodes>,
}

/// Nodes that were ruled out for the same reason.
#[derive(Clone, Debug, PartialEq)]
pub struct RefusedNodes {
    /// `node-1 to node-40, node-42`.
    pub nodes: String,
    pub reason: &'static str,
    /// The same in the words of kube-scheduler.
    pub original: String,
}

/// Nodes with the same points in each part.
#[derive(Clone, Debug, PartialEq)]
pub struct ScoredNodes {
    pub nodes: String,
    pub count: usize,
    pub first: String,
    pub scores: Scores,
}

/// Returns `None` under the simple model, and for a Pod that the scheduler has not tried yet.
pub(super) fn placement(cluster: &Cluster, pod: &Pod, language: Language) -> Option<PlacementView> {
    let found = cluster.scheduler().placement(pod.metadata.uid);
    let outcome = match found {
        Some(_) => "",
        None if pod.node_name.is_empty() => return None,
        None if cluster.scheduler().has_capacity() => language.word("Its spec names the node, so the scheduler was not asked."),
        None if cluster.kubelets().is_detailed() => {
            language.word("Nodes have unlimited capacity here, so the scheduler uses them in turn.")
        }
        None => return None,
    };
    let mut view = PlacementView { has_node: !pod.node_name.is_empty(), outcome: outcome.to_string(), ..PlacementView::default() };
    if let Some(placement) = found {
        view.refused = refused(placement, language);
        view.scored = scored(placement, pod, language);
        (view.outcome, view.tie) = self::outcome(placement, &view.scored, pod, language);
    }
    view.other_retries = (!view.has_node && cluster.release().has(Fact::SchedulerRetriesLessOften)).then(|| {
        language.say("Kubernetes {} tries such a Pod again less often. The retries here are those of 1.36.", &[&cluster.release()])
    });
    let had_choice = match found {
        Some(_) => !view.scored.is_empty(),
        None => !cluster.scheduler().has_capacity() && cluster.store().nodes().count() > 1,
    };
    view.shared_volume = cluster.kubelets().shared_disk(pod.metadata.uid).map(|(claim, other)| {
        let text = match had_choice {
            true => key(
                "This was luck. The claim {0} is ReadWriteOnce, and {1} already had it on {2}. On any other node, this Pod would have had to wait.",
            ),
            false => key("The claim {0} is ReadWriteOnce, and {1} already had it on {2}. This Pod can use it only because it is there too."),
        };
        language.say(text, &[claim, other, &pod.node_name])
    });
    Some(view)
}

/// Returns the outcome and, if there was a tie, how it was broken.
fn outcome(placement: &Placement, scored: &[ScoredNodes], pod: &Pod, language: Language) -> (String, Option<String>) {
    let (at, node) = (clock(placement.at), &pod.node_name);
    let [winner, second, ..] = scored else {
        let text = match node.is_empty() {
            true => key("At the last try, at {0}, no node fitted. The scheduler tries again when something changes that may help."),
            false => key("At {0}, only {1} fitted, so there was nothing to score."),
        };
        return (language.say(text, &[&at, node]), None);
    };
    let (total, next) = (winner.scores.total(), second.scores.total());
    if total > next {
        let values: [&dyn std::fmt::Display; 5] = [&at, node, &total, &next, &second.first];
        return (language.say("At {0}, {1} had the most points: {2}, against {3} for {4}.", &values), None);
    }
    let tied: usize = scored.iter().filter(|nodes| nodes.scores.total() == total).map(|nodes| nodes.count).sum();
    let tie = language.say(
        "Of these, {} was next after the node that was used last. kube-scheduler picks at random instead, so a real cluster may choose another.",
        &[node],
    );
    (language.say("At {}, {} nodes tied with {} points.", &[&at, &tied, &total]), Some(tie))
}

fn refused(placement: &Placement, language: Language) -> Vec<RefusedNodes> {
    let mut groups = groups(placement, "");
    groups.sort_by_key(|(_, nodes)| Reverse(nodes.len()));
    let view = |(verdict, nodes): &(&Verdict, Vec<usize>)| {
        let Verdict::Refused(refusal) = verdict else { return None };
        let original = refusal.reasons().join(", ");
        Some(RefusedNodes { nodes: node_list(placement, nodes, language), reason: plain_reason(refusal, language), original })
    };
    groups.iter().filter_map(view).collect()
}

fn scored(placement: &Placement, pod: &Pod, language: Language) -> Vec<ScoredNodes> {
    let view = |(verdict, nodes): (&Verdict, Vec<usize>)| {
        let (scores, first) = (verdict.scores()?, placement.verdicts[nodes[0]].0.to_string());
        Some(ScoredNodes { nodes: node_list(placement, &nodes, language), count: nodes.len(), first, scores })
    };
    let mut scored: Vec<ScoredNodes> = groups(placement, &pod.node_name).into_iter().filter_map(view).collect();
    scored.sort_by_key(|nodes| (pod.node_name != nodes.first, Reverse(nodes.scores.total())));
    if scored.len() < 2 { Vec::new() } else { scored }
}

/// Groups the indexes of nodes with equal verdicts. The node `apart` is a group of its own.
fn groups<'a>(placement: &'a Placement, apart: &str) -> Vec<(&'a Verdict, Vec<usize>)> {
    let mut groups: Vec<(&Verdict, Vec<usize>)> = Vec::new();
    for (index, (name, verdict)) in placement.verdicts.iter().enumerate() {
        let is_open = |nodes: &[usize]| name != apart && placement.verdicts[nodes[0]].0 != apart;
        match groups.iter_mut().find(|(other, nodes)| *other == verdict && is_open(nodes)) {
            Some((_, nodes)) => nodes.push(index),
            None => groups.push((verdict, vec![index])),
        }
    }
    groups
}

/// Names nodes, with three or more in a row as a range.
fn node_list(placement: &Placement, nodes: &[usize], language: Language) -> String {
    let name = |index: &usize| placement.verdicts[*index].0.as_str();
    let part = |run: &[usize]| match run {
        [first, _, .., last] => language.say("{} to {}", &[&name(first), &name(last)]),
        _ => language.list(&run.iter().map(name).collect::<Vec<_>>()),
    };
    language.list(&nodes.chunk_by(|a, b| a + 1 == *b).map(part).collect::<Vec<_>>())
}

fn plain_reason(refusal: &Refusal, language: Language) -> &'static str {
    language.word(match refusal.filter {
        Filter::MissingClaim => key("The Pod's claim does not exist."),
        Filter::Cordoned => key("Cordoned."),
        Filter::Taint => key("Has a taint that the Pod does not tolerate."),
        Filter::NodeAffinity => key("Does not have the labels that the Pod asks for."),
        Filter::HostPort => key("Another Pod has the hostPort there."),
        Filter::Room if refusal.is_due_to_pods => key("Other Pods leave too little room."),
        Filter::Room => key("Too small for the Pod, even when empty."),
        Filter::ClaimInUse => key("Another Pod uses the claim, which is ReadWriteOncePod."),
        Filter::SpreadLabel => key("Does not have the label over which the Pods are spread."),
        Filter::Spread => key("One more Pod there would exceed maxSkew."),
        Filter::Reported => key("Ruled out by the real scheduler, for a reason that the dump does not show."),
        Filter::PodAffinity => key("Not near a Pod that this one must be near."),
        Filter::PodAntiAffinity => key("Near a Pod that this one must avoid."),
        Filter::OthersAntiAffinity => key("Near a Pod that must avoid this one."),
    })
}

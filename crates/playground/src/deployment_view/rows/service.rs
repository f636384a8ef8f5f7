//! The row of a Service: the requests of this moment by version, and those that fail.

use super::{Fill, Row, RowBar, RowKind};
use crate::deployment_view::ReplicaSetView;
use crate::format::{clock, decimal};
use crate::requests::{Loss, service_of};
use crate::rollout::{deployment_of, hue, version};
use rollscope_api::deployment::Deployment;
use rollscope_cluster::apiserver::store::key;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::kubelet::Answer;
use rollscope_cluster::object::Resource;
use rollscope_cluster::service::Service;
use rollscope_cluster::traffic::Flow;
use rollscope_words::Language;
use std::collections::BTreeMap;
use std::rc::Rc;

pub(super) fn row(cluster: &Cluster, d: &Deployment, language: Language) -> Option<Row> {
    let service = service_of(cluster, &d.metadata.key())?;
    let flow = cluster.traffic().flow(&service)?;
    let (rate, failing) = (flow.per_second(), worst(Loss::all_of(flow, cluster.now())));
    let earlier = flow.last_failing.as_deref().and_then(|(flow, until)| worst(Loss::all_of(flow, *until)));
    let bars = bars(cluster, d, flow, language);
    let (verdict, detail) = match (failing, earlier) {
        (Some(Loss { pods: None, .. }), _) => (language.say("No endpoint", &[]), why_no_endpoint(cluster, d, &service, language)),
        (Some(loss), _) => (loss.cause(language), loss.rate()),
        (None, Some(loss)) => {
            (language.say("{}: {}", &[&clock(loss.from), &loss.cause(language)]), format!("{} = {}", loss.sum(), decimal(loss.requests())))
        }
        (None, None) if bars.len() > 1 => (language.say("No failures", &[]), shares(flow, &bars)),
        (None, None) if flow.pods.is_empty() => (language.say("No endpoint", &[]), String::new()),
        (None, None) => (language.say("No failures", &[]), format!("{} × {}/s", flow.endpoints(), decimal(flow.share(1)))),
    };
    Some(Row {
        kind: RowKind::Requests,
        object: format!("Service {}", service.rsplit('/').next().unwrap_or_default()),
        number: format!("{}/s", decimal(if failing.is_some() { rate.failed } else { rate.served })),
        label: if failing.is_some() { language.say("requests fail", &[]) } else { language.say("served", &[]) },
        max: flow.endpoints().max(1),
        bars,
        verdict,
        detail,
        is_bad: failing.is_some(),
        ..Row::default()
    })
}

/// Writes `v1 90 %, v2 10 %`, because a canary's bar is too short for its text.
fn shares(flow: &Flow, bars: &[RowBar]) -> String {
    let share = |bar: &RowBar| {
        let version = bar.text.split(' ').next().unwrap_or_default();
        format!("{version} {} %", decimal(f64::from(bar.count) * 100.0 / f64::from(flow.endpoints())))
    };
    bars.iter().map(share).collect::<Vec<_>>().join(", ")
}

fn worst(losses: Vec<Loss>) -> Option<Loss> {
    losses.into_iter().max_by(|a, b| a.per_second.total_cmp(&b.per_second))
}

fn why_no_endpoint(cluster: &Cluster, d: &Deployment, service: &str, language: Language) -> String {
    let stored = cluster.store().get(Resource::Services, service);
    let selects = stored.and_then(Service::read).is_some_and(|it| it.selects(&d.metadata.namespace, &d.spec.template.metadata.labels));
    match selects {
        false => language.say("it selects other Pods", &[]),
        true if d.status.ready_replicas == 0 => language.say("no Pod is Ready", &[]),
        true if cluster.traffic().has_news_for(service) => language.say("kube-proxy knows none yet", &[]),
        true => language.say("no Pod has its targetPort", &[]),
    }
}

/// Returns a bar for each version that serves, then one for all that fails. The unit is an endpoint.
fn bars(cluster: &Cluster, d: &Deployment, flow: &Flow, language: Language) -> Vec<RowBar> {
    let mut bars: Vec<RowBar> = Vec::new();
    let mut add = |count, fill, text| bars.push(RowBar { from: bars.last().map_or(0, |bar| bar.from + bar.count), count, fill, text });
    let serving = flow.pods.iter().filter(|(_, answer, _)| *answer == Answer::Serves);
    let serving = serving.map(|(name, _, pods)| (cluster.store().replica_set(&key(&d.metadata.namespace, name)), *pods));
    let mut serving: Vec<_> =
        serving.map(|(rs, pods)| (rs, rs.and_then(|rs| deployment_of(cluster, rs)).unwrap_or_default(), pods)).collect();
    // As in the ruler, the newest version comes first.
    serving.sort_by_key(|(rs, owner, _)| (*owner != d.metadata.key(), std::cmp::Reverse(rs.map(|rs| rs.metadata.uid))));
    for (rs, owner, pods) in &serving {
        let (is_own, share) = (*owner == d.metadata.key(), decimal(flow.share(*pods)));
        let name = match rs.map(|rs| version(cluster.main_container().image_of_replica_set(rs))) {
            Some(version) if is_own => version,
            Some(version) => format!("{version} ({})", owner.rsplit('/').next().unwrap_or_default()),
            None => language.say("others", &[]),
        };
        add(*pods, rs.filter(|_| is_own).map_or(Fill::Plain, |rs| Fill::Hue(hue(cluster, &rs.metadata))), format!("{name} · {share}/s"));
    }
    let failing = flow.endpoints().max(1) - serving.iter().map(|(.., pods)| pods).sum::<u32>();
    if failing > 0 && flow.requests_per_second > 0 {
        add(failing, Fill::Fault, String::new());
    }
    bars
}

/// Notes for each Pod whether it gets requests, and answers them.
pub(crate) fn mark_requests(cluster: &Cluster, d: &Deployment, replica_sets: &mut [ReplicaSetView]) {
    let Some(service) = service_of(cluster, &d.metadata.key()) else { return };
    let answers: BTreeMap<&str, Answer> = cluster.traffic().backends(&service).map(|it| (it.endpoint.pod_name(), it.answer)).collect();
    for pod in replica_sets.iter_mut().flat_map(|rs| Rc::make_mut(&mut rs.pods)) {
        pod.answers = answers.get(pod.name.as_str()).map(|answer| *answer == Answer::Serves);
    }
}

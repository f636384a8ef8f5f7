//! The two rows of an autoscaler: what the Pods use against its target, and the replicas that it recommends.

use super::{Fill, Row, RowBar, RowKind, count, scale_for};
use crate::command::Command;
use crate::explain::{autoscaler_account, metric_amount};
use crate::format::{clock, decimal, thousands};
use crate::scenario::{parse_injection, quoted};
use rollscope_api::deployment::Deployment;
use rollscope_api::labels::format_label_selector;
use rollscope_cluster::cluster::Cluster;
use rollscope_cluster::controllers::autoscaler::decision::{AutoscalerDecision, Grounds, Limit, Proposal, Target};
use rollscope_cluster::controllers::autoscaler::{AutoscalerSpec, ResourceMetric, metric_text};
use rollscope_cluster::object::{Object, Resource};
use rollscope_cluster::resources::pod_resources;
use rollscope_words::Language;

/// The track of the usage has this many parts.
const PARTS: u32 = 1_000;
/// The dial has about this many steps.
const DIAL_STEPS: i64 = 40;

/// Sets the CPU that the Pods of a Deployment need in total. Amounts are in millicores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoadDial {
    pub value: i64,
    pub step: i64,
    /// More than the autoscaler's most replicas can take.
    pub max: i64,
    namespace: String,
    selector: String,
}

impl LoadDial {
    pub fn text(value: i64) -> String {
        metric_text("cpu", value)
    }

    pub fn command(&self, value: i64) -> Command {
        let namespace = if self.namespace == "default" { String::new() } else { format!(",\"namespace\":{}", quoted(&self.namespace)) };
        let text = format!("{{\"load\":{},\"cpu\":\"{}m\"{namespace}}}", quoted(&self.selector), value.max(0));
        Command::Inject(parse_injection(&text).expect("the selector is that of a Deployment or of an earlier load"))
    }

    /// Returns `None` for an autoscaler that does not look at CPU.
    pub(crate) fn new(cluster: &Cluster, d: &Deployment, spec: AutoscalerSpec<'_>) -> Option<LoadDial> {
        let metric = spec.metrics().iter().filter_map(ResourceMetric::of).find(|metric| metric.resource == "cpu")?;
        let request = pod_resources(d.spec.template.spec.value(), "requests").get("cpu").map_or(100, |cpu| cpu.milli_value());
        let each = match metric.target {
            Target::Utilization(percent) => request.saturating_mul(percent) / 100,
            Target::AverageValue(millis) => millis,
        };
        let is_its = |namespace: &str, selects: bool| namespace == d.metadata.namespace && selects;
        let load =
            cluster.metrics().loads().iter().rfind(|it| is_its(&it.namespace, it.selector.matches(&d.spec.template.metadata.labels)));
        let value = load.map_or(0, |load| load.cpu_millis);
        let most = (each.saturating_mul(spec.max_replicas().into()).saturating_mul(5) / 4).max(value).max(DIAL_STEPS);
        let power = 10_i64.pow((most / DIAL_STEPS).ilog10());
        let step = [5, 2, 1].map(|factor| factor * power).into_iter().find(|step| *step <= most / DIAL_STEPS).unwrap_or(power);
        let selector = load.map_or_else(|| format_label_selector(Some(&d.spec.selector.to_value())), |load| load.text.clone());
        let max = (most.saturating_add(step - 1) / step) * step;
        Some(LoadDial { value, step, max, namespace: d.metadata.namespace.to_string(), selector })
    }
}

/// Returns the first autoscaler whose target is this Deployment.
pub(crate) fn autoscaler_of<'a>(cluster: &'a Cluster, d: &Deployment) -> Option<(&'a Object, AutoscalerSpec<'a>)> {
    let all = cluster.store().list_in(Resource::HorizontalPodAutoscalers, &d.metadata.namespace);
    let mut all = all.filter_map(|autoscaler| Some((autoscaler, AutoscalerSpec::of(autoscaler)?)));
    all.find(|(_, spec)| spec.target(cluster.release()) == Ok((Resource::Deployments, d.metadata.key())))
}

pub(super) fn rows(cluster: &Cluster, d: &Deployment, language: Language) -> Option<[Row; 2]> {
    let (autoscaler, spec) = autoscaler_of(cluster, d)?;
    let (key, object) = (autoscaler.metadata().key(), format!("HorizontalPodAutoscaler {}", autoscaler.metadata().name));
    let decision = cluster.autoscaler().last_decision(&key).filter(|decision| decision.target == d.metadata.key());
    let next = language.say("next sync at {}", &[&clock(cluster.autoscaler().next_sync(&key).unwrap_or(cluster.now()))]);
    let (floor, ceiling) = (count(spec.min_replicas()), count(spec.max_replicas()));
    let mut usage =
        Row { object: object.clone(), number: "–".into(), dial: LoadDial::new(cluster, d, spec), max: PARTS, ..Row::default() };
    let resource = spec.metrics().iter().find_map(ResourceMetric::of).map_or("", |metric| metric.resource);
    (usage.label, usage.verdict) = (usage_label(resource, language), language.say("No metrics yet", &[]));
    let mut replicas = Row {
        kind: RowKind::Replicas,
        object,
        number: "–".into(),
        label: language.say("wanted", &[]),
        max: scale_for(ceiling.max(count(d.spec.replicas))),
        floor: Some(floor),
        ceiling: Some(ceiling),
        verdict: language.say("From {} to {} replicas", &[&floor, &ceiling]),
        detail: next,
        why: decision.map(|decision| autoscaler_account(decision, language)),
        ..Row::default()
    };
    match decision.map(|decision| (decision, &decision.grounds)) {
        Some((decision, Grounds::Metrics { proposal, .. })) => {
            show_usage(&mut usage, proposal, language);
            show_recommendation(&mut replicas, decision, language);
        }
        Some((_, Grounds::Inactive { reason, message })) => {
            // New Pods have no metrics for the first two syncs, which is no fault.
            replicas.is_bad = !message.contains("pods might be unready") && !message.contains("no metrics returned from");
            (replicas.verdict, replicas.detail) = (trouble(reason, message, language), reason.to_string());
        }
        Some((_, Grounds::OutOfRange)) | None => {}
    }
    Some([usage, replicas])
}

fn usage_label(resource: &str, language: Language) -> String {
    match resource {
        "cpu" => language.say("CPU used", &[]),
        "memory" => language.say("memory used", &[]),
        _ => language.say("used", &[]),
    }
}

fn trouble(reason: &str, message: &str, language: Language) -> String {
    match reason {
        "ScalingDisabled" => language.say("Off at 0 replicas", &[]),
        "AmbiguousSelector" => language.say("Two autoscalers conflict", &[]),
        _ if message.contains("missing request") => language.say("No resource request", &[]),
        "FailedGetResourceMetric" | "FailedGetContainerResourceMetric" => language.say("Waits for metrics", &[]),
        "FailedGetPodsMetric" | "FailedGetObjectMetric" | "FailedGetExternalMetric" => language.say("Metric not simulated", &[]),
        _ => language.say("Cannot scale", &[]),
    }
}

fn show_usage(row: &mut Row, proposal: &Proposal, language: Language) {
    let (used, target) = (proposal.measured.value, proposal.target.value());
    let place = |value: i64| (value as f64 / (target as f64 * 2.0).max(used as f64) * f64::from(PARTS)) as u32;
    (row.number, row.label) = (metric_amount(proposal, used), usage_label(&proposal.resource, language));
    row.bars = vec![RowBar { from: 0, count: place(used), fill: Fill::Plain, text: String::new() }];
    row.goal = Some(place(target));
    row.verdict = language.say("Target {}", &[&metric_amount(proposal, target)]);
    row.detail = match proposal.target {
        Target::Utilization(_) => language.say("of the requests", &[]),
        Target::AverageValue(_) => language.say("for each Pod", &[]),
    };
}

fn show_recommendation(row: &mut Row, decision: &AutoscalerDecision, language: Language) {
    let Grounds::Metrics { proposal, held, limit } = &decision.grounds else { return };
    let (wanted, desired) = (count(proposal.replicas), count(decision.desired));
    let (least, most) = (wanted.min(desired), wanted.max(desired).min(row.max));
    let kept = if wanted < desired { language.say("kept", &[]) } else { String::new() };
    let bars = [(0, least, Fill::Plain, String::new()), (least, most.saturating_sub(least), Fill::Hollow, kept)];
    row.bars = bars.into_iter().filter(|bar| bar.1 > 0).map(|(from, count, fill, text)| RowBar { from, count, fill, text }).collect();
    row.number = thousands(wanted);
    row.verdict = match (held.filter(|held| held.replicas == decision.desired), limit) {
        (Some(held), _) => language.say("Holds {} until {}", &[&desired, &clock(held.until)]),
        (_, Some(Limit::TooFewReplicas)) => language.say("At minReplicas, {}", &[&desired]),
        (_, Some(Limit::TooManyReplicas)) => language.say("At maxReplicas, {}", &[&desired]),
        (_, Some(_)) => language.say("Only {} in this step", &[&desired]),
        _ if decision.desired == decision.current => language.say("Stays at {}", &[&desired]),
        _ => language.say("Scaled from {} to {}", &[&decision.current, &desired]),
    };
    if proposal.awaits_metrics() {
        row.detail = language.say("some Pods have no metrics yet", &[]);
        return;
    }
    let (counted, target) = (proposal.cautious.unwrap_or(proposal.measured), proposal.target.value());
    let exact = decimal(f64::from(counted.pods) * counted.value as f64 / target as f64);
    row.detail = format!("{} × {} ÷ {} = {exact}", counted.pods, metric_amount(proposal, counted.value), metric_amount(proposal, target));
}

//! Plans as JSON for programs. docs/plan.md describes the keys.

use super::work::Report;
use rollscope_plan::{Bound, Map, Plan, Strategy, WhatIf};
use serde_json::{Value, json};

/// `page` is the address before the `#` of links.
pub(super) fn write(reports: &[Report], page: &str) -> String {
    let deployments: Vec<Value> = reports.iter().map(|report| deployment(report, page)).collect();
    format!("{:#}\n", json!({ "fits": reports.iter().all(|report| report.survey.fits(Map::WRITTEN)), "deployments": deployments }))
}

fn deployment(report: &Report, page: &str) -> Value {
    let (survey, plan, advice) = (&report.survey, &report.survey.plan, &report.advice);
    let strategy = |strategy: usize| strategy_with_runs(report, strategy, page);
    let stuck = report.diagnosis.as_ref().map(|diagnosis| {
        let fixes: Vec<Value> = report.remedies().map(|remedy| json!({ "label": remedy.label, "command": remedy.command })).collect();
        json!({ "code": diagnosis.code, "reason": diagnosis.reason, "schedulerMessage": diagnosis.scheduler_message, "fixes": fixes })
    });
    let what_if = |what_if: &WhatIf| {
        json!({
            "failure": what_if.failure.code(),
            "text": format!("{}: {}", what_if.title, what_if.text),
            "fewestAvailable": what_if.fewest_available,
            "recoverySeconds": what_if.recovers_ms.map(seconds),
            "link": format!("{page}#{}", what_if.link),
        })
    };
    json!({
        "namespace": plan.namespace(),
        "name": plan.name(),
        "replicas": plan.replicas,
        "fits": survey.fits(Map::WRITTEN),
        "verdict": report.headline,
        "stuck": stuck,
        "basis": basis(plan),
        "asWritten": strategy(Map::WRITTEN),
        "fastest": survey.fastest().map(strategy),
        "nearest": advice.strategy.filter(|best| !survey.fits(*best)).map(strategy),
        "advice": ([&advice.title].into_iter().chain(&advice.details).cloned().collect::<Vec<_>>().join(" ")),
        "lines": advice.lines.iter().map(|line| format!("{} {}", line.change.sign(), line.text)).collect::<Vec<_>>(),
        "map": report.map_rows().flat_map(|(_, cells)| cells).flatten().map(strategy).collect::<Vec<_>>(),
        "whatIf": report.what_ifs.iter().map(what_if).collect::<Vec<_>>(),
        "assumptions": plan.assumptions,
        "warnings": plan.warnings,
    })
}

fn basis(plan: &Plan) -> Value {
    json!({
        "readySeconds": [seconds(plan.ready.shortest_ms), seconds(plan.ready.longest_ms)],
        "terminateSeconds": seconds(plan.terminate_ms),
        "minReadySeconds": plan.min_ready_seconds,
        "progressDeadlineSeconds": plan.deadline_seconds,
        "timeoutSeconds": plan.timeout_ms.map(seconds),
        "neededAvailable": plan.needed,
        "nodes": plan.space.free.len(),
        "roomForPods": plan.space.room,
        "runs": plan.runs,
    })
}

fn strategy_with_runs(report: &Report, index: usize, page: &str) -> Value {
    let (survey, tally) = (&report.survey, &report.survey.tallies[index]);
    let value = |bound: &Bound| bound.text.parse::<u32>().map_or_else(|_| json!(bound.text), Value::from);
    let strategy = &survey.plan.map.strategies[index];
    let (kind, surge, unavailable) = match strategy {
        Strategy::Recreate => ("Recreate", Value::Null, Value::Null),
        Strategy::Rolling { surge, unavailable } => ("RollingUpdate", value(surge), value(unavailable)),
    };
    let [min, p5, median, p95, max] = [0, 5, 50, 95, 100].map(|percent| tally.percentile_ms(percent).map(seconds));
    json!({
        "type": kind,
        "maxSurge": surge,
        "maxUnavailable": unavailable,
        "surgePods": strategy.pods().map(|(surge, _)| surge),
        "unavailablePods": strategy.pods().map(|(_, unavailable)| unavailable),
        "fits": survey.fits(index),
        "breaks": survey.breaches(index).into_iter().map(|breach| breach.code()).collect::<Vec<_>>(),
        "seconds": tally.takes_ms().map(|_| json!({ "min": min, "p5": p5, "median": median, "p95": p95, "max": max })),
        "stuckRuns": tally.stuck,
        "lateRuns": tally.late,
        "fewestAvailable": tally.fewest_available,
        "mostPods": tally.most_pods,
        "mostPodsWithTerminating": tally.most_with_terminating,
        "extraCpuMillicores": tally.extra[0],
        "extraMemoryBytes": tally.extra[1],
        "longestWithoutProgressSeconds": seconds(tally.longest_without_progress_ms),
        "seed": tally.seed(),
        "link": report.links[index].as_ref().map(|link| format!("{page}#{link}")),
    })
}

/// Whole seconds have no decimal point.
fn seconds(milliseconds: u64) -> Value {
    if milliseconds.is_multiple_of(1_000) { json!(milliseconds / 1_000) } else { json!(milliseconds as f64 / 1e3) }
}

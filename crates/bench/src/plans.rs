//! Measures plans: rollouts per second, the gain from a second core, and the memory for few and for many runs.

use crate::milliseconds;
use rollscope_plan::{Given, Input, Needed, Nodes, Plan, Room, Runner, StartUp, Survey};
use rollscope_words::Language;
use serde_json::{Value, json};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

/// The planner's example, and the same Deployment with 1,000 replicas.
pub(crate) fn measure_plans() -> [Value; 2] {
    [measure("the example", plan(12, 4, 200), plan(12, 4, 20)), measure("1,000 Pods", plan(1_000, 100, 4), plan(1_000, 100, 1))]
}

fn plan(replicas: u32, nodes: u32, runs: u32) -> Plan {
    let given = Given {
        ready: Some(StartUp { shortest_ms: 25_000, longest_ms: 70_000 }),
        terminate_ms: Some(30_000),
        nodes: Some(Nodes { count: nodes, size: Room::default() }),
        free: Room([Some(900), Some(2 << 30)]),
        timeout_ms: Some(300_000),
        available: Some(Needed::Percent(80)),
        replicas: Some(replicas),
        runs: Some(runs),
    };
    let input = Input::read(include_str!("../../../web/src/plan.yaml"), "default", Language::En).expect("the example is valid");
    Plan::new(&input, "default/checkout", &given, Language::En).expect("the example can be simulated")
}

fn measure(name: &str, plan: Plan, smaller: Plan) -> Value {
    let mut elapsed = [0.0; 2];
    let processor = milliseconds(|| elapsed[0] = survey(&plan, 1));
    elapsed[1] = survey(&plan, 2);
    let peak_bytes = [&smaller, &plan].map(|plan| allocation_counter::measure(|| _ = survey(plan, 1)).bytes_max);
    json!({
        "plan": name,
        "rollouts": plan.map.strategies.len() * plan.runs as usize,
        "milliseconds": processor,
        "elapsedByThreads": elapsed,
        "runs": [smaller.runs, plan.runs],
        "peakBytes": peak_bytes,
    })
}

/// Does all units, and returns the elapsed milliseconds. This thread takes part, because only its allocations are counted.
fn survey(plan: &Plan, threads: usize) -> f64 {
    let (start, next, survey) = (Instant::now(), AtomicUsize::new(0), Mutex::new(Survey::new(plan.clone())));
    let work = || {
        let mut runner = Runner::new(plan);
        for unit in std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed)).take_while(|unit| *unit < plan.units()) {
            let runs = runner.run(unit);
            survey.lock().expect("no thread panics").add(&runs);
        }
    };
    std::thread::scope(|scope| {
        (1..threads).for_each(|_| _ = scope.spawn(work));
        work();
    });
    start.elapsed().as_secs_f64() * 1e3
}

//! Measures rollouts natively: `rollscope-bench 10 100 1000`. Prints a JSON object for each, one for going to moments of a history,
//! one for each kind of growth, one for explaining a dump, and two for plans.

#![allow(clippy::print_stdout, clippy::disallowed_methods, clippy::disallowed_types, reason = "a command-line tool")]

mod plans;

use cpu_time::ProcessTime;
use rollscope_bench::{History, Readiness, dump, roll_out, roll_out_in_company, roll_out_in_detail, roll_out_under_quota, set_images};
use serde_json::{Value, json};

/// Small rollouts are repeated until they have created this many Pods, and the fastest one counts.
const PODS_IN_ALL: u32 = 20_000;
/// Smaller rollouts are timed in batches, as in `engine.mjs`: the browser's clock has a resolution of 0.1 ms.
const PODS_PER_BATCH: u32 = 100;
/// The numbers of Pods that are also rolled out in company and in detail, each with the number of nodes for the latter.
const NODES_IN_DETAIL: [(u32, u32); 2] = [(1_000, 20), (10_000, 100)];

fn main() {
    println!("{}", measure_history());
    println!("{}", measure_growth("steps that set an image", 500, set_images));
    println!("{}", measure_growth("Pods under a quota", 2_500, roll_out_under_quota));
    println!("{}", measure_dump(200));
    plans::measure_plans().iter().for_each(|plan| println!("{plan}"));
    for pods in std::env::args().skip(1).filter_map(|argument| argument.parse().ok()).filter(|&pods| pods > 0) {
        for readiness in Readiness::ALL {
            println!("{}", measure_rollout(pods, readiness.name(), || roll_out(pods, readiness)));
        }
        for (_, nodes) in NODES_IN_DETAIL.into_iter().filter(|&(size, _)| size == pods) {
            for readiness in [Readiness::Together, Readiness::OneByOne] {
                let name = format!("{}, detailed", readiness.name());
                println!("{}", measure_rollout(pods, &name, || roll_out_in_detail(pods, nodes, readiness)));
                let name = format!("{}, in company", readiness.name());
                println!("{}", measure_rollout(pods, &name, || roll_out_in_company(pods, readiness)));
            }
        }
    }
}

fn measure_rollout(pods: u32, name: &str, roll_out: impl Fn() -> u64) -> Value {
    let mut writes = 0;
    let memory = allocation_counter::measure(|| writes = roll_out());
    let batch = PODS_PER_BATCH.div_ceil(pods);
    let run_batch = || {
        for _ in 0..batch {
            roll_out();
        }
    };
    let milliseconds = (0..PODS_IN_ALL.div_ceil(pods * batch)).map(|_| milliseconds(run_batch) / f64::from(batch));
    json!({
        "pods": pods,
        "ready": name,
        "writes": writes,
        "milliseconds": milliseconds.fold(f64::INFINITY, f64::min),
        "allocations": memory.count_total,
        "peakBytes": memory.bytes_max,
    })
}

/// Times a size and four times that size.
fn measure_growth(name: &str, size: u32, work: fn(u32) -> u64) -> Value {
    let sizes = [size, 4 * size];
    let fastest = |size: u32| (0..3).map(|_| milliseconds(|| _ = work(size))).fold(f64::INFINITY, f64::min);
    json!({ "growth": name, "sizes": sizes, "milliseconds": sizes.map(fastest) })
}

fn measure_dump(deployments: u32) -> Value {
    let (text, mut stuck) = (dump::text(deployments), 0);
    let memory = allocation_counter::measure(|| stuck = dump::explain(&text));
    let fastest = |work: fn(&str) -> usize| (0..5).map(|_| milliseconds(|| _ = work(&text))).fold(f64::INFINITY, f64::min);
    json!({
        "deployments": deployments,
        "stuck": stuck,
        "dumpBytes": text.len(),
        "parseMs": fastest(dump::parse),
        "explainMs": fastest(dump::explain),
        "peakBytes": memory.bytes_max + text.len() as u64,
    })
}

fn measure_history() -> Value {
    let mut history = None;
    let memory = allocation_counter::measure(|| history = Some(History::default()));
    let mut history = history.expect("it was set above");
    let times: Vec<f64> = (0..History::MOMENTS).map(|number| milliseconds(|| history.go_to(number))).collect();
    json!({ "goTo": times, "bytes": memory.bytes_current })
}

fn milliseconds(work: impl FnOnce()) -> f64 {
    let start = ProcessTime::now();
    work();
    start.elapsed().as_secs_f64() * 1e3
}

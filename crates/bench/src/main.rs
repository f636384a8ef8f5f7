//! Measures rollouts natively: `rollscope-bench 10 100 1000`. Prints a JSON object for each, and one for going to moments of a history.

#![allow(clippy::print_stdout, clippy::disallowed_methods, reason = "a command-line tool")]

use cpu_time::ProcessTime;
use rollscope_bench::{History, Readiness, roll_out};
use serde_json::{Value, json};

/// Small rollouts are repeated until they have created this many Pods, and the fastest one counts.
const PODS_IN_ALL: u32 = 20_000;

fn main() {
    println!("{}", measure_history());
    for pods in std::env::args().skip(1).filter_map(|argument| argument.parse().ok()) {
        for readiness in Readiness::ALL {
            println!("{}", measure_rollout(pods, readiness));
        }
    }
}

fn measure_rollout(pods: u32, readiness: Readiness) -> Value {
    let mut writes = 0;
    let memory = allocation_counter::measure(|| writes = roll_out(pods, readiness));
    let repetitions = (PODS_IN_ALL / pods.max(1)).clamp(1, 20);
    let milliseconds = (0..repetitions).map(|_| {
        milliseconds(|| {
            roll_out(pods, readiness);
        })
    });
    json!({
        "pods": pods,
        "ready": readiness.name(),
        "writes": writes,
        "milliseconds": milliseconds.fold(f64::INFINITY, f64::min),
        "allocations": memory.count_total,
        "peakBytes": memory.bytes_max,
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

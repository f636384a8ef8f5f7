//! Counts allocations: a manifest of 1 MiB takes at most 64 MiB of memory, whatever it contains, and a rollout takes few allocations per Pod.
//!
//! The counting allocator is part of the whole program, so these tests have one of their own. `SHOW=1` prints every measurement.

#![allow(clippy::print_stdout, reason = "prints the measurements on request")]

use rollscope_api::yaml;
use rollscope_bench::{Readiness, dump, roll_out};
use rollscope_manifest::completion::{complete, hover};
use rollscope_manifest::lint::{LintOptions, default_objects, hash_template, is_live, lint, strip_live};
use std::fmt::Write;
use std::time::{Duration, Instant};

const MAX_BYTES: usize = 1 << 20;
const MEMORY_LIMIT: u64 = 64 << 20;

const HEAD: &str = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  selector: {matchLabels: {a: b}}\n  template:\n    \
                    metadata: {labels: {a: b}}\n    spec:\n      containers:\n";

/// Repeats a piece until the text has 1 MiB.
fn fill(head: &str, piece: impl Fn(usize) -> String, end: &str) -> String {
    let mut text = head.to_string();
    for number in 0.. {
        let next = piece(number);
        if text.len() + next.len() + end.len() > MAX_BYTES {
            return text + end;
        }
        text.push_str(&next);
    }
    text
}

/// Repeats a piece as often as the limit of keys and values allows, found by bisection.
fn fill_to_value_limit(head: &str, piece: &dyn Fn(usize) -> String, end: &str) -> String {
    let text = |count: usize| [head, &(0..count).map(piece).collect::<String>(), end].concat();
    let is_too_long = |text: &str| text.len() > MAX_BYTES || yaml::parse_documents(text).iter().any(has_too_many_values);
    let (mut fits, mut too_many) = (1, 2);
    while !is_too_long(&text(too_many)) {
        (fits, too_many) = (too_many, too_many * 2);
    }
    while too_many - fits > fits / 50 + 1 {
        let middle = usize::midpoint(fits, too_many);
        if is_too_long(&text(middle)) { too_many = middle } else { fits = middle }
    }
    text(fits)
}

fn has_too_many_values(document: &Result<yaml::Document, yaml::SyntaxError>) -> bool {
    document.as_ref().is_err_and(|error| error.is_own_limit())
}

/// Lists of ten aliases of the previous list: 10^30 elements in total.
fn billion_laughs() -> String {
    let mut text = String::from("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
    for i in 1..30 {
        let _ = writeln!(text, "a{i}: &a{i} [{}]", vec![format!("*a{}", i - 1); 10].join(", "));
    }
    text
}

/// The name of a text, its head, a function that returns its n-th piece, and its end.
type Pieces = (&'static str, String, Box<dyn Fn(usize) -> String>, &'static str);

fn pieces() -> Vec<Pieces> {
    fn text(name: &'static str, head: &str, piece: impl Fn(usize) -> String + 'static, end: &'static str) -> Pieces {
        (name, head.to_string(), Box::new(piece), end)
    }
    let container = format!("{HEAD}      - name: a\n        image: a\n");
    let env = format!("{container}        env: [");
    let expressions = HEAD.replace("{matchLabels: {a: b}}", "{matchExpressions: [");
    let labels = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  labels:\n";
    vec![
        text("a list of words", "a: [", |_| "a,".to_string(), "]"),
        text("a list of nothing", "a:\n", |_| "-\n".to_string(), ""),
        text("a list of lists", "a: [", |_| "[],".to_string(), "]"),
        text("a list of mappings", "a: [", |_| "{a: b},".to_string(), "]"),
        text("different keys", "", |i| format!("k{i}:\n"), ""),
        text("keys backwards", "", |i| format!("k{}:\n", 999_999 - i), ""),
        text("the same key", "", |_| "a:\n".to_string(), ""),
        text("documents", "", |_| "a: 1\n---\n".to_string(), ""),
        text("Deployments", "", |i| format!("kind: Deployment\napiVersion: apps/v1\nmetadata: {{name: a{i}}}\n---\n"), ""),
        text("small Pods as JSON", "", |_| "{\"kind\":\"Pod\",\"apiVersion\":\"v1\"}".to_string(), ""),
        text("aliases of a word", "a: &a x\nb: [", |_| "*a,".to_string(), "]"),
        text("aliases of a list", "a: &a [x,x,x,x,x,x,x,x]\nb: [", |_| "*a,".to_string(), "]"),
        text("merged mappings", "a: &a {b: 1, c: 2}\nl:\n", |_| "- {<<: *a}\n".to_string(), ""),
        text("anchors", "", |i| format!("- &a{i}\n"), ""),
        text("empty env", &env, |_| "{},".to_string(), "]\n"),
        text("faulty env", &env, |_| "{name: =},".to_string(), "]\n"),
        text("unknown env fields", &env, |i| format!("{{f{i}: 1}},"), "]\n"),
        text("faulty containers", HEAD, |i| format!("      - {{name: A{i}, image: b}}\n"), ""),
        text("empty containers", HEAD, |_| "      - {}\n".to_string(), ""),
        text("unknown fields", &container, |i| format!("        f{i}: 1\n"), ""),
        text("faulty labels", labels, |i| format!("    /{i}: =\n"), ""),
        text("a ConfigMap", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n", |i| format!("  k{i}: v\n"), ""),
        text("many expressions", &expressions, |_| "{},".to_string(), "]}"),
    ]
}

fn hostile() -> Vec<(String, String)> {
    let whole = [
        ("open brackets", "[".repeat(MAX_BYTES)),
        ("nested dashes", "- ".repeat(MAX_BYTES / 2)),
        ("aliases of aliases", billion_laughs()),
        ("one long text", format!("a: \"{}\"", "x".repeat(MAX_BYTES - 6))),
        ("escapes", format!("a: \"{}\"", "\\n".repeat(MAX_BYTES / 2 - 4))),
        ("a long line", format!("a: [{}", "\"x y\": z, ".repeat(MAX_BYTES / 12))),
    ];
    let mut texts: Vec<(String, String)> = whole.map(|(name, text)| (name.to_string(), text)).into();
    for (name, head, piece, end) in pieces() {
        texts.push((name.to_string(), fill(&head, &piece, end)));
        texts.push((format!("{name}, up to the limit of values"), fill_to_value_limit(&head, &piece, end)));
    }
    texts
}

/// Returns the additional peak memory and the time of everything that is done with a manifest.
fn measure(text: &str) -> Vec<(&'static str, u64, Duration)> {
    let last_line = text.lines().count() as u32;
    let functions: [(&str, &dyn Fn()); 5] = [
        ("lint", &|| drop(lint(text, &LintOptions::default()))),
        ("default", &|| drop(default_objects(text))),
        ("hash", &|| drop(hash_template(text, None))),
        ("strip", &|| drop((is_live(text), strip_live(text)))),
        ("assist", &|| drop((complete(text, last_line, 3), hover(text, last_line, 3)))),
    ];
    let measure_one = |(name, run): (&'static str, &dyn Fn())| {
        let start = Instant::now();
        let peak = allocation_counter::measure(run).bytes_max;
        (name, peak, start.elapsed())
    };
    functions.into_iter().map(measure_one).collect()
}

#[test]
fn a_manifest_of_one_mebibyte_takes_at_most_64_mebibytes() {
    let mut offenders = Vec::new();
    for (name, text) in hostile() {
        assert!(text.len() <= MAX_BYTES, "{name}: this text would be refused for its length");
        for (function, peak, time) in measure(&text) {
            let line = format!("{name}, {function}: {:.1} MiB, {:.1} s", peak as f64 / f64::from(1 << 20), time.as_secs_f64());
            if std::env::var_os("SHOW").is_some() {
                println!("{line}");
            }
            if peak > MEMORY_LIMIT {
                offenders.push(line);
            }
        }
    }
    assert!(offenders.is_empty(), "these exceed the limit:\n  {}", offenders.join("\n  "));
}

#[test]
fn a_rollout_takes_few_allocations_per_pod() {
    const PODS: u32 = 500;
    // Each Pod is created, started, replaced and deleted. Whoever adds a feature may raise these numbers, and says why.
    for (readiness, budget) in [(Readiness::Together, 90), (Readiness::OneByOne, 320)] {
        let all = allocation_counter::measure(|| {
            roll_out(PODS, readiness);
        });
        let allocations = all.count_total / u64::from(PODS);
        assert!(allocations <= budget, "{readiness:?}: {allocations} allocations per Pod, and the budget is {budget}");
    }
}

#[test]
fn explaining_a_dump_takes_at_most_twenty_times_its_size() {
    let text = dump::text(20);
    let peak = allocation_counter::measure(|| assert_eq!(dump::explain(&text), 2)).bytes_max as usize + text.len();
    assert!(peak <= 20 * text.len(), "{peak} bytes for a dump of {}", text.len());
}

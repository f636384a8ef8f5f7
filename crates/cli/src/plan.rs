//! `rollscope plan`: plans the rollout of every Deployment in manifests or dumps, and fails if one is stuck or breaks a limit.

mod json;
mod markdown;
mod text;
mod work;

use crate::input::{self, print, print_coloured};
use rollscope_api::hint::Hint;
use rollscope_plan::{Given, Input, MAX_RUNS, Map, Needed, Nodes, Problem, Room, StartUp, parse_span};
use rollscope_words::Language;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::process::ExitCode;

const EN: Language = Language::En;
const MAX_THREADS: i64 = 256;

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Manifests, or output of `kubectl get -o yaml`; `-` is standard input. An object in a later file replaces one in an earlier file.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// The time until a new Pod is ready, such as 30s or 25s..70s. By default measured from a dump, or else 1s..60s.
    #[arg(long, value_name = "TIME[..TIME]", value_parser = |text: &str| english(StartUp::parse(text)), allow_hyphen_values = true)]
    ready: Option<StartUp>,
    /// The time that an old Pod takes to end. By default its whole grace period.
    #[arg(long, value_name = "TIME", value_parser = |text: &str| english(parse_span(text)), allow_hyphen_values = true)]
    terminate: Option<u64>,
    /// The number of nodes, and their size if you know it: 4 or 4x4cpu/8Gi. By default those of a dump, or else enough.
    #[arg(long, value_name = "N[xSIZE]", value_parser = |text: &str| english(Nodes::parse(text)), allow_hyphen_values = true)]
    nodes: Option<Nodes>,
    /// The room that each node has left while the present version runs, such as 0.9cpu/2Gi.
    #[arg(long, value_name = "SIZE", value_parser = |text: &str| english(Room::parse(text)), allow_hyphen_values = true)]
    free: Option<Room>,
    /// The time that the CI job waits for the rollout, such as 5m.
    #[arg(long, value_name = "TIME", value_parser = parse_timeout, allow_hyphen_values = true)]
    timeout: Option<u64>,
    /// The Pods that must stay available, such as 10 or 80%. By default as many as the manifest's strategy keeps.
    #[arg(long, value_name = "N", value_parser = |text: &str| english(Needed::parse(text)), allow_hyphen_values = true)]
    available: Option<Needed>,
    /// Plan with this many replicas, such as the maximum of an autoscaler.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(..=i64::from(i32::MAX)))]
    replicas: Option<u32>,
    /// The runs of each strategy. By default 200, and fewer above 50 replicas. There is only one if nothing is random.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=i64::from(MAX_RUNS)))]
    runs: Option<u32>,
    /// The namespace of objects that name none.
    #[arg(short, long, default_value = "default", value_parser = parse_namespace)]
    namespace: String,
    /// Plan only this Deployment, given as NAME or NAMESPACE/NAME. May be repeated.
    #[arg(long, value_name = "NAME")]
    deployment: Vec<String>,
    /// Plan every Nth Deployment, beginning with the Ith. 0 is the same as N, so shards may count from 0 or from 1.
    #[arg(long, value_name = "I/N", value_parser = Shard::parse)]
    shard: Option<Shard>,
    /// The number of threads. By default one for each core.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=MAX_THREADS))]
    threads: Option<u32>,
    #[arg(short, long, value_name = "FORMAT", default_value = "text")]
    output: Format,
    /// The address of a Rollscope page, for the links in JSON and Markdown. Without it, links are for `rollscope run`.
    #[arg(long, value_name = "URL", default_value = "")]
    base: String,
}

#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
enum Format {
    Text,
    Json,
    Markdown,
}

#[derive(Clone, Copy)]
struct Shard {
    number: usize,
    of: NonZeroUsize,
}

impl Shard {
    fn parse(text: &str) -> Result<Shard, String> {
        let shard = text.split_once('/').and_then(|(number, of)| Some(Shard { number: number.parse().ok()?, of: of.parse().ok()? }));
        shard.filter(|shard| shard.number <= shard.of.get()).ok_or_else(|| "want I/N with I from 1 to N, such as 2/4".to_string())
    }

    /// `index` counts Deployments from 0.
    fn has(self, index: usize) -> bool {
        (index + 1) % self.of == self.number % self.of
    }
}

fn english<T>(parsed: Result<T, Hint>) -> Result<T, String> {
    parsed.map_err(|hint| hint.to_string())
}

fn parse_timeout(text: &str) -> Result<u64, String> {
    Some(english(parse_span(text))?)
        .filter(|timeout| *timeout > 0)
        .ok_or_else(|| "want a time above 0; leave it out for no limit".to_string())
}

fn parse_namespace(text: &str) -> Result<String, String> {
    rollscope_api::names::is_dns1123_label(text).into_iter().next().map_or(Ok(text.to_string()), Err)
}

pub(crate) fn plan(arguments: &Arguments) -> Result<ExitCode, String> {
    let given = given(arguments)?;
    let (input, origins) = read_all(arguments)?;
    let keys = chosen(arguments, &input)?;
    let threads = arguments.threads.map_or_else(|| std::thread::available_parallelism().map_or(1, usize::from), |threads| threads as usize);
    let task = work::Task { input: &input, given, threads, format: arguments.output };
    let (mut reports, mut problems) = (Vec::new(), Vec::new());
    for (key, report) in keys.iter().zip(task.reports(&keys)) {
        match report {
            Ok(report) => reports.push(report),
            Err(problem) => {
                let origin = origins.iter().rfind(|(_, keys)| keys.contains(key)).map_or("", |(name, _)| name);
                problems.push(describe(origin, &Problem { message: format!("{}: {}", title(key), problem.message), ..problem }));
            }
        }
    }
    let page = arguments.base.split('#').next().unwrap_or_default();
    match arguments.output {
        _ if reports.is_empty() && !problems.is_empty() => {}
        Format::Text => print_coloured(&text::write(&reports))?,
        Format::Json => print(&json::write(&reports, page))?,
        Format::Markdown => print(&markdown::write(&reports, page))?,
    }
    if !problems.is_empty() {
        return Err(problems.join("\n"));
    }
    Ok(if reports.iter().all(|report| report.survey.fits(Map::WRITTEN)) { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn given(arguments: &Arguments) -> Result<Given, String> {
    let Arguments { ready, terminate, nodes, timeout, available, replicas, runs, .. } = *arguments;
    let free = arguments.free.unwrap_or_default();
    if nodes.is_some_and(|nodes| free.exceeds(nodes.size)) {
        return Err("--free is more than the size of a node in --nodes".to_string());
    }
    Ok(Given { ready, terminate_ms: terminate, nodes, free, timeout_ms: timeout, available, replicas, runs })
}

/// The name of a file, and its Deployments.
type Origin = (String, Vec<String>);

fn read_all(arguments: &Arguments) -> Result<(Input, Vec<Origin>), String> {
    let (mut all, mut origins) = (Input::default(), Vec::<Origin>::new());
    for file in &arguments.files {
        let source = input::read(file)?;
        if let Some(other) = source.other_than_manifest() {
            return Err(format!("{}: {other}", source.name));
        }
        let input = Input::read(source.manifest(), &arguments.namespace, EN)
            .map_err(|problems| problems.iter().map(|problem| describe(&source.name, problem)).collect::<Vec<_>>().join("\n"))?;
        for unread in &input.unread {
            anstream::eprintln!("{}:{}: warning: not read: {}", source.name, unread.line, unread.message);
        }
        origins.push((source.name, input.deployments()));
        all.append(input);
    }
    let names: Vec<&str> = origins.iter().map(|(name, _)| name.as_str()).collect();
    all.check().map_err(|why| format!("{}: {why}", names.join(", ")))?;
    Ok((all, origins))
}

/// Returns the keys of the Deployments to plan.
fn chosen(arguments: &Arguments, input: &Input) -> Result<Vec<String>, String> {
    let mut keys = input.deployments();
    let is_named = |key: &str, name: &str| key == name || key.split_once('/').is_some_and(|(_, own)| own == name);
    if let Some(name) = arguments.deployment.iter().find(|name| !keys.iter().any(|key| is_named(key, name))) {
        return Err(format!("--deployment: there is no {name}, only {}", keys.join(", ")));
    }
    keys.retain(|key| arguments.deployment.is_empty() || arguments.deployment.iter().any(|name| is_named(key, name)));
    let is_in_shard = |index: usize| arguments.shard.is_none_or(|shard| shard.has(index));
    Ok(keys.into_iter().enumerate().filter(|(index, _)| is_in_shard(*index)).map(|(_, key)| key).collect())
}

fn describe(file: &str, Problem { line, message, hints }: &Problem) -> String {
    hints.iter().fold(format!("{file}:{line}: {message}"), |text, hint| format!("{text}\nhint: {hint}"))
}

/// Returns `deployment/web`, or `deployment/web -n shop` outside the default namespace.
fn title(key: &str) -> String {
    match key.split_once('/') {
        Some((namespace, name)) if namespace != "default" => format!("deployment/{name} -n {namespace}"),
        _ => format!("deployment/{}", key.trim_start_matches("default/")),
    }
}

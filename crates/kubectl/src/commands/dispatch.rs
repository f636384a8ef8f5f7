//! Finds and runs the command that a command line names.
//!
//! Models cobra's `Find` and `SuggestionsFor` (github.com/spf13/cobra).

use super::{COMMANDS, Command, help};
use crate::context::Context;
use crate::dry_run::DryRun;
use crate::error::CommandError;
use crate::flags::{self, Call, Flag, GLOBAL};
use crate::not_modelled::nearest_command;
use crate::outcome::Outcome;
use crate::record;
use rollscope_api::go_text::quote;
use rollscope_api::hint::Hint;
use rollscope_api::release::Fact;

/// Verbs of kubectl that are not modelled: they need running containers, local files or other clusters.
const NOT_MODELLED: &[&str] =
    &["attach", "auth", "certificate", "cluster-info", "completion", "cp", "debug", "exec", "kustomize", "options", "plugin", "replace"];

/// Commands that never change the cluster. `edit` is one of them: it only opens the editor, and the saved text comes later.
const READ_ONLY: &[&str] = &[
    "api-resources",
    "api-versions",
    "config",
    "config current-context",
    "config get-contexts",
    "config use-context",
    "config view",
    "create secret",
    "create service",
    "describe",
    "diff",
    "edit",
    "events",
    "explain",
    "get",
    "help",
    "logs",
    "rollout",
    "rollout history",
    "rollout status",
    "set",
    "top",
    "top node",
    "top pod",
    "version",
    "wait",
];

/// Returns whether a command (without the leading `kubectl`) cannot change the cluster: it only reads, prints help, is a dry run, or
/// does not parse.
pub fn is_read_only(args: &[String]) -> bool {
    let Ok((command, call)) = parse(args) else { return true };
    let only_reads = command.is_none_or(|command| READ_ONLY.contains(&command.path));
    only_reads || call.bool("help") || !matches!(DryRun::from_call(&call), Ok(DryRun::None))
}

/// Returns the values of `-f` in a command (without the leading `kubectl`). `-` is standard input.
pub fn manifest_paths(args: &[String]) -> Vec<String> {
    parse(args).map(|(_, call)| call.list("filename").to_vec()).unwrap_or_default()
}

/// Moves flags before the command behind it: `-n shop set image` becomes `set image -n shop`.
pub fn command_first(mut args: Vec<String>) -> Vec<String> {
    let at = next_word(&args, 0).unwrap_or(0);
    args.rotate_left(at);
    args
}

/// Parses the arguments of `kubectl edit`. Returns `None` for any other command and for `--help`.
pub(crate) fn edit_call(args: &[String]) -> Option<Call> {
    match parse(args) {
        Ok((Some(command), call)) if command.path == "edit" && !call.bool("help") => Some(call),
        _ => None,
    }
}

/// Runs a command (without the leading `kubectl`) until it ends or has to wait.
pub(crate) fn run(context: &mut Context<'_>, args: &[String]) -> Result<Outcome, CommandError> {
    let (command, mut call) = parse(args)?;
    call.context_namespace.clone_from(&context.cluster.context_namespace);
    call.release = context.cluster.release();
    refuse_newer_flags(&call)?;
    if call.has("record") && !call.release.has(Fact::OldKubectlWords) {
        context.println(record::DEPRECATED);
    }
    match command {
        Some(command) if !call.bool("help") => (command.run)(context, &call),
        _ => help::print_help(context, command),
    }
}

/// Fails if the command line has a flag, or a value of one, that came after its release.
fn refuse_newer_flags(call: &Call) -> Result<(), CommandError> {
    const FLAGS: [(&str, Fact); 3] =
        [("cpu", Fact::AutoscaleHasCpuAndMemory), ("memory", Fact::AutoscaleHasCpuAndMemory), ("max-depth", Fact::ExplainHasMaxDepth)];
    if let Some((name, _)) = FLAGS.iter().find(|(name, fact)| call.has(name) && !call.release.has(*fact)) {
        let error = flags::flag_error(&call.path, &[], &format!("unknown flag: --{name}"));
        return Err(error.hint(Hint::new("kubectl {} does not have this flag yet", &[&call.release])));
    }
    let subresource = call.text("subresource");
    if !matches!(subresource, "" | "status" | "scale") && !call.release.has(Fact::AnySubresource) {
        return Err(CommandError::new(format!("invalid subresource value: {}. Must be one of [status scale]", quote(subresource))));
    }
    Ok(())
}

/// Returns the command and its parsed flags and arguments.
fn parse(args: &[String]) -> Result<(Option<&'static Command>, Call), CommandError> {
    let (command, rest) = find_command(args)?;
    let path = match command {
        Some(command) => format!("kubectl {}", command.path),
        None => "kubectl".to_string(),
    };
    let tables: Vec<&[Flag]> = command.map(|command| command.flags).unwrap_or_default().iter().copied().chain([GLOBAL]).collect();
    Ok((command, flags::parse(&path, &tables, &rest)?))
}

/// Returns the command and the words without its name. The command is `None` if there are only flags. Models `Find`.
pub(crate) fn find_command(args: &[String]) -> Result<(Option<&'static Command>, Vec<String>), CommandError> {
    let mut rest = args.to_vec();
    let Some(at) = next_word(&rest, 0) else { return Ok((None, rest)) };
    let name = rest.remove(at);
    let Some(mut command) = by_path(&name) else { return Err(unknown_command(&name)) };
    while is_group(command.path)
        && let Some(at) = next_word(&rest, at)
        && let Some(subcommand) = by_path(&format!("{} {}", command.path, rest[at]))
    {
        rest.remove(at);
        command = subcommand;
    }
    Ok((Some(command), rest))
}

fn by_path(path: &str) -> Option<&'static Command> {
    let path = match path {
        "create cm" => "create configmap",
        "create deploy" => "create deployment",
        "create ns" => "create namespace",
        "create resourcequota" => "create quota",
        "create sa" => "create serviceaccount",
        "create pdb" => "create poddisruptionbudget",
        "create svc" => "create service",
        "top no" | "top nodes" => "top node",
        "top po" | "top pods" => "top pod",
        _ => path,
    };
    COMMANDS.iter().find(|command| command.path == path)
}

/// Returns whether a command has subcommands.
pub(crate) fn is_group(path: &str) -> bool {
    subcommands(path).next().is_some()
}

/// Iterates over the direct subcommands of a command, with their last word. The path `""` gives all verbs.
pub(crate) fn subcommands(path: &str) -> impl Iterator<Item = (&'static str, &'static Command)> {
    COMMANDS.iter().filter_map(move |command| {
        let name = if path.is_empty() { command.path } else { command.path.strip_prefix(path)?.strip_prefix(' ')? };
        (!name.contains(' ')).then_some((name, command))
    })
}

/// Iterates over the commands that are not subcommands: `get`, `rollout`.
pub(super) fn verbs() -> impl Iterator<Item = &'static str> {
    subcommands("").map(|(name, _)| name)
}

/// Returns the index of the first word from `start` on that is neither a flag nor the value of a global flag.
fn next_word(words: &[String], start: usize) -> Option<usize> {
    let mut index = start;
    while let Some(word) = words.get(index) {
        if !word.starts_with('-') {
            return Some(index);
        }
        let is_flag =
            |flag: &Flag| word.strip_prefix("--") == Some(flag.name) || flag.letter.is_some_and(|letter| *word == format!("-{letter}"));
        index += if GLOBAL.iter().any(|flag| flag.takes_value() && is_flag(flag)) { 2 } else { 1 };
    }
    None
}

fn unknown_command(name: &str) -> CommandError {
    if matches!(name, "port-forward" | "proxy") {
        let message = format!("kubectl {name} is not modelled here, because this terminal is already inside the cluster");
        return CommandError::new(message).hint("`curl SERVICE` sends a request to a Service, and says which Pod answered");
    }
    if NOT_MODELLED.contains(&name) {
        let message = format!("kubectl {name} is not modelled here; there are: {}", verbs().collect::<Vec<_>>().join(", "));
        return CommandError::new(message).hint(nearest_command(name));
    }
    let suggestions = suggestions(name);
    let mut message = format!("unknown command {} for \"kubectl\"", quote(name));
    if !suggestions.is_empty() {
        message.push_str("\n\nDid you mean this?\n");
        suggestions.iter().for_each(|suggestion| message.push_str(&format!("\t{suggestion}\n")));
    }
    let error = CommandError::new(message);
    match suggestions.iter().rfind(|suggestion| verbs().any(|verb| verb == **suggestion)) {
        Some(suggestion) => error.hint(format!("kubectl {suggestion}")),
        None => error.hint("kubectl help"),
    }
}

/// All verbs of the real kubectl, in the order in which it suggests them.
const SUGGESTED: &[&str] = &[
    "create",
    "expose",
    "run",
    "set",
    "explain",
    "get",
    "edit",
    "delete",
    "rollout",
    "scale",
    "autoscale",
    "certificate",
    "cluster-info",
    "top",
    "cordon",
    "uncordon",
    "drain",
    "taint",
    "describe",
    "logs",
    "attach",
    "exec",
    "port-forward",
    "proxy",
    "cp",
    "auth",
    "debug",
    "events",
    "diff",
    "apply",
    "patch",
    "replace",
    "wait",
    "kustomize",
    "label",
    "annotate",
    "completion",
    "alpha",
    "config",
    "plugin",
    "version",
    "api-versions",
    "api-resources",
    "options",
];

/// Returns the verbs that start with `name` or are at most two edits away. Models `SuggestionsFor`.
fn suggestions(name: &str) -> Vec<&'static str> {
    let name = name.to_lowercase();
    let is_similar = |verb: &&&str| {
        levenshtein(&name, verb) <= 2 || verb.starts_with(&name) || (**verb == "delete" && matches!(name.as_str(), "rm" | "remove"))
    };
    SUGGESTED.iter().filter(is_similar).copied().collect()
}

/// Returns the number of characters to insert, remove or replace to turn `a` into `b`. Models cobra's `ld`.
fn levenshtein(a: &str, b: &str) -> usize {
    let b: Vec<char> = b.chars().collect();
    let mut previous: Vec<usize> = (0..=b.len()).collect();
    for (i, from) in a.chars().take(64).enumerate() {
        let mut row = vec![i + 1];
        for (j, to) in b.iter().enumerate() {
            let replaced = previous[j] + usize::from(from != *to);
            row.push(replaced.min(previous[j + 1] + 1).min(row[j] + 1));
        }
        previous = row;
    }
    previous[b.len()]
}

/// Runs a command that only has subcommands: prints its help and fails. Models `DefaultSubCommandRun`.
pub(super) fn run_group(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    let path = call.path.strip_prefix("kubectl ").unwrap_or_default();
    if !call.args.is_empty() {
        let names: Vec<&str> = subcommands(path).map(|(name, _)| name).collect();
        let error = call.usage_error(&format!("unknown command {}", quote(&call.args.join(" "))));
        return Err(error.hint(Hint::new("{} has: {}", &[&call.path, &names.join(", ")])));
    }
    help::print_help(context, by_path(path))?;
    if matches!(path, "config" | "create secret" | "create service" | "set" | "top") {
        // The other groups print their help on standard output.
        context.err = vec![(0, std::mem::take(&mut context.out))];
    }
    Err(CommandError::silent())
}

//! Keeps commands pointing at the same Pods. A placeholder changes the hash of a Pod template, which is a part of the names of
//! ReplicaSets and Pods. So both scenarios run side by side, and each hash is replaced by that of the corresponding ReplicaSet.

use crate::branch::Branch;
use crate::command::Command;
use crate::scenario::{Scenario, Subject, parse_injection};
use rollscope_cluster::object::{Object, Resource};
use std::collections::BTreeMap;

/// The characters of a hash. It has up to ten of them, and fewer than six in one of 40,000 cases.
const HASH_CHARACTERS: &str = "456789bcdf";
const SHORTEST_HASH: usize = 6;

/// Replaces the hashes in the commands and the view of `redacted`.
pub(crate) fn follow(original: &Scenario, redacted: &mut Scenario) {
    let object = match &mut redacted.view.object {
        Some(Subject::Pod(key) | Subject::ReplicaSet(key)) => Some(key),
        _ => None,
    };
    if object.is_none() && !redacted.steps.iter().filter_map(|input| text_of(&input.command)).any(has_hash) {
        return;
    }
    let mut branches = [&original.config, &redacted.config].map(|config| Branch::new(config.clone(), Vec::new()));
    let mut hashes = BTreeMap::new();
    for (before, after) in original.steps.iter().zip(&mut redacted.steps) {
        branches.iter_mut().for_each(|branch| branch.seek(before.at));
        compare(&mut branches, &mut hashes);
        match &mut after.command {
            Command::Kubectl(line) | Command::Edit { line, .. } => *line = rename(line, &hashes),
            Command::Inject(inject) => parse_injection(&rename(&inject.text, &hashes)).into_iter().for_each(|renamed| *inject = renamed),
            Command::Apply(_) | Command::Interrupt => {}
        }
        branches[0].run(before.command.clone());
        branches[1].run(after.command.clone());
    }
    if let Some(key) = object {
        branches.iter_mut().for_each(|branch| branch.seek(original.until));
        compare(&mut branches, &mut hashes);
        *key = rename(key, &hashes);
    }
}

fn text_of(command: &Command) -> Option<&str> {
    match command {
        Command::Kubectl(line) | Command::Edit { line, .. } => Some(line),
        Command::Inject(inject) => Some(&inject.text),
        Command::Apply(_) | Command::Interrupt => None,
    }
}

fn has_hash(text: &str) -> bool {
    text.split(|c: char| !HASH_CHARACTERS.contains(c)).any(|word| word.len() >= SHORTEST_HASH)
}

/// Adds the hashes of the ReplicaSets that exist now. Both clusters create their objects in the same order, and so with the same uids.
fn compare(branches: &mut [Branch; 2], hashes: &mut BTreeMap<String, String>) {
    branches.iter_mut().for_each(Branch::settle);
    let hash = |set: &Object| Some((set.metadata().uid, set.metadata().labels.get("pod-template-hash")?.to_string()));
    let [before, after] = branches.each_ref().map(|branch| branch.cluster().store().list(Resource::ReplicaSets).filter_map(hash));
    let after: Vec<_> = after.collect();
    hashes.extend(before.filter_map(|(uid, old)| Some((old, after.iter().find(|(other, _)| *other == uid)?.1.clone()))));
}

fn rename(text: &str, hashes: &BTreeMap<String, String>) -> String {
    let is_separator = |c: char| !c.is_ascii_alphanumeric();
    let rename_word = |part: &str| {
        let word = part.trim_end_matches(is_separator);
        format!("{}{}", hashes.get(word).map_or(word, String::as_str), &part[word.len()..])
    };
    text.split_inclusive(is_separator).map(rename_word).collect()
}

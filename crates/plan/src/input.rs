//! Reads the objects that plans are made from: a manifest, which must be valid, or a dump of a cluster.

use rollscope_api::hint::Hint;
use rollscope_api::value::Value;
use rollscope_manifest::lint::{Finding, LintOptions, Severity, find_problems};
use rollscope_playground::dump::{self, Dump};
use rollscope_playground::manifest::Manifest;
use rollscope_words::Language;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

const CLUSTER_WIDE: [&str; 3] = ["Namespace", "Node", "PriorityClass"];

/// Objects in the order of their texts. Those of a namespace name it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Input {
    objects: Vec<Value>,
    /// The parts of a dump that were skipped.
    pub unread: Vec<Problem>,
}

/// A mistake in a text.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Problem {
    pub line: u32,
    pub message: String,
    pub hints: Vec<String>,
}

impl Problem {
    pub(crate) fn new(line: u32, message: String) -> Problem {
        Problem { line: line.max(1), message, hints: Vec::new() }
    }
}

impl Input {
    /// Objects without a namespace get `namespace`. Fails if a cluster would refuse a manifest, or if a dump has a damaged Deployment.
    pub fn read(text: &str, namespace: &str, language: Language) -> Result<Input, Vec<Problem>> {
        let dump = text.contains("status").then(|| dump::read(text)).filter(|dump| dump.objects.iter().any(is_from_cluster));
        let mut input = dump.map_or_else(|| read_manifest(text, language), |dump| read_dump(dump, language))?;
        for object in &mut input.objects {
            if namespace_of(object).is_empty() && !CLUSTER_WIDE.contains(&object.text("kind")) {
                object.entry("metadata").set("namespace", namespace.into());
            }
        }
        input.drop_replaced();
        Ok(input)
    }

    /// Adds the objects of another text. They replace those with the same kind, namespace and name.
    pub fn append(&mut self, mut other: Input) {
        self.objects.append(&mut other.objects);
        self.unread.append(&mut other.unread);
        self.drop_replaced();
    }

    /// Returns the Deployments as `namespace/name`, in order.
    pub fn deployments(&self) -> Vec<String> {
        self.of_kind("Deployment").map(key_of).collect()
    }

    /// Fails if there is no Deployment.
    pub fn check(&self) -> Result<(), Hint> {
        self.of_kind("Deployment").next().map(|_| ()).ok_or_else(|| Hint::new("there is no Deployment to plan", &[]))
    }

    pub(crate) fn objects(&self) -> &[Value] {
        &self.objects
    }

    pub(crate) fn of_kind<'a>(&'a self, kind: &'a str) -> impl Iterator<Item = &'a Value> {
        self.objects.iter().filter(move |object| object.text("kind") == kind)
    }

    pub(crate) fn in_namespace<'a>(&'a self, kind: &'a str, namespace: &'a str) -> impl Iterator<Item = &'a Value> {
        self.of_kind(kind).filter(move |object| namespace_of(object) == namespace)
    }

    fn drop_replaced(&mut self) {
        let mut seen = BTreeSet::new();
        self.objects.reverse();
        self.objects.retain(|object| seen.insert(format!("{} {}", object.text("kind"), key_of(object))));
        self.objects.reverse();
    }
}

fn read_manifest(text: &str, language: Language) -> Result<Input, Vec<Problem>> {
    // A template of Helm may leave nothing but comments. That is no mistake in one of several texts.
    if is_blank(text) {
        return Ok(Input::default());
    }
    if !text.contains("kind") && !text.contains("apiVersion") {
        return Err(vec![Problem::new(1, language.translate(&dump::why_empty(text)))]);
    }
    let objects = Manifest::from(text).values();
    let problem = |finding: &Finding| Problem {
        hints: finding.hints().map(|hint| language.translate(&hint)).collect(),
        ..Problem::new(finding.at.line, language.lookup(&finding.message).unwrap_or(&finding.message).to_string())
    };
    let findings = find_problems(text, &LintOptions::default()).findings;
    let problems: Vec<Problem> = findings.iter().filter(|finding| finding.severity == Severity::Error).map(problem).collect();
    let objects = objects.into_iter().filter(|object| object.as_map().is_some()).collect();
    if problems.is_empty() { Ok(Input { objects, unread: Vec::new() }) } else { Err(problems) }
}

fn is_blank(text: &str) -> bool {
    text.lines().all(|line| matches!(line.trim(), "" | "---") || line.trim().starts_with('#'))
}

/// Charts may have a status or a creation time, but nobody writes these fields by hand.
fn is_from_cluster(object: &Value) -> bool {
    let fields = [["metadata", "uid"], ["metadata", "resourceVersion"], ["status", "allocatable"], ["status", "observedGeneration"]];
    fields.iter().any(|path| object.at_path(path).is_some_and(|value| !value.is_null()))
}

fn read_dump(dump: Dump, language: Language) -> Result<Input, Vec<Problem>> {
    let problem = |unread: &dump::Unread| {
        let object = unread.object.as_ref().map(|object| format!("{object}: ")).unwrap_or_default();
        Problem::new(unread.line, object + &language.translate(&unread.reason))
    };
    let unread = dump.unread.iter().map(problem).collect();
    let lacks_deployment = dump.unread.iter().any(|unread| unread.object.as_ref().is_some_and(|object| object.starts_with("Deployment")));
    if lacks_deployment { Err(unread) } else { Ok(Input { objects: dump.objects, unread }) }
}

pub(crate) fn name_of(object: &Value) -> &str {
    object.get("metadata").map_or("", |metadata| metadata.text("name"))
}

pub(crate) fn namespace_of(object: &Value) -> &str {
    object.get("metadata").map_or("", |metadata| metadata.text("namespace"))
}

pub(crate) fn key_of(object: &Value) -> String {
    format!("{}/{}", namespace_of(object), name_of(object))
}

/// Reads a whole number that cannot be negative.
pub(crate) fn count_at(object: &Value, path: &[&str]) -> Option<u32> {
    object.at_path(path)?.as_i64()?.try_into().ok()
}

//! Compares what `kubectl apply` prints in each release with `releases/texts.jsonl`.
//!
//! A line names a manifest of another file by `file` and `about`. Its member `since` has the answers, each under the first release that
//! gives it.

use super::Report;
use super::compare::{Comparison, compare};
use super::json::text;
use super::manifests::NAMESPACES;
use rollscope_api::release::Release;
use rollscope_manifest::lint::{LintOptions, lint_in};
use serde_json::{Value, json};

/// The recorder of these texts forbade privileged containers. The simulated cluster allows them, as one from kubeadm does.
const RECORDER_POLICY: &str = "privileged: Forbidden: disallowed by cluster policy";

/// Compares each line in every recorded release. `read` returns the text of a file of `api/`.
pub fn compare_texts(name: &str, lines: &str, read: &dyn Fn(&str) -> String) -> Report {
    let mut report = Report::default();
    for (number, line) in lines.lines().enumerate() {
        let line: Value = serde_json::from_str(line).unwrap_or_default();
        let location = format!("{name}:{} ({})", number + 1, text(&line, "about"));
        let vectors = read(text(&line, "file"));
        let vector =
            vectors.lines().filter_map(|vector| serde_json::from_str::<Value>(vector).ok()).find(|it| it["about"] == line["about"]);
        let Some(vector) = vector.filter(|_| line["since"].as_object().is_some_and(|answers| !answers.is_empty())) else {
            report.count("texts", &location, Comparison::failed(&line, "its manifest or its answers are missing".to_string()));
            continue;
        };
        let mut recorded = None;
        for release in Release::ALL {
            recorded = line["since"].get(release.name()).or(recorded);
            let Some(recorded) = recorded else { continue };
            if text(recorded, "stderr").contains(RECORDER_POLICY) {
                *report.allowances.entry("the recorder's ban on privileged containers is left out").or_default() += 1;
            }
            let [recorded, ours] = [recorded.clone(), answer_in(release, &vector)].map(|answer| by_cause(answer, &vector));
            report.count("texts", &format!("{location} in {release}"), compare(&recorded, &ours));
        }
    }
    report
}

/// Applies the manifest of a test vector, after its old one if it has one.
pub fn answer_in(release: Release, vector: &Value) -> Value {
    let options = LintOptions { namespaces: Some(NAMESPACES.map(str::to_string).to_vec()), update_from: vector["old"].as_str() };
    let report = lint_in(release, vector["new"].as_str().unwrap_or(text(vector, "yaml")), &options);
    json!({"exit": report.exit, "stdout": report.stdout, "stderr": report.kubectl})
}

/// Splits a refusal into its causes, and sorts them if their order varies.
fn by_cause(mut answer: Value, vector: &Value) -> Value {
    if let Some((subject, causes)) = text(&answer, "stderr").split_once(" is invalid: ") {
        let causes = causes.lines().map(|cause| cause.trim_start_matches("* "));
        let mut causes: Vec<&str> = causes.filter(|cause| !cause.is_empty() && !cause.ends_with(RECORDER_POLICY)).collect();
        if vector["orderVaries"] == true {
            causes.sort_unstable();
        }
        answer["stderr"] = json!({"subject": subject, "causes": causes});
    }
    answer
}

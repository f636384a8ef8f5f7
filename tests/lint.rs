//! Lint: its findings with their positions, and any input without a panic.

use crate::random::damaged;
use proptest::prelude::*;
use rollscope_api::value::Position;
use rollscope_manifest::lint::{LintOptions, LintReport, Severity, Stage, lint, strip_live};
use std::fmt::Write;

const MANIFEST: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: &l {app: web}
spec:
  replicas: 3
  selector: {matchLabels: *l}
  template:
    metadata: {labels: {<<: *l}}
    spec:
      containers:
      - name: web
        image: nginx:1.14.2
        readinessProbe: {httpGet: {port: 80}}
        resources: {limits: {cpu: 100m}}
";

const INGRESS: &str = "apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: web}\n---\n";

fn process(text: &str) {
    let _ = (lint(text, &LintOptions::default()), strip_live(text));
}

/// Returns the line and message of each error.
fn errors(report: &LintReport) -> Vec<(u32, &str)> {
    let errors = report.findings.iter().filter(|finding| finding.severity == Severity::Error);
    errors.map(|finding| (finding.at.line, finding.message.as_str())).collect()
}

#[test]
fn kinds_that_are_not_modelled_are_skipped_with_a_note() {
    let report = lint(&format!("{INGRESS}{MANIFEST}"), &LintOptions::default());
    assert_eq!(report.stage, Stage::Accepted);
    assert_eq!(report.stdout, "deployment.apps/web created\n");
    let note = &report.findings[0];
    assert_eq!((note.severity, note.at.line), (Severity::Note, 2));
    assert_eq!(note.message, "Ingress is not simulated.");
    let report = lint(INGRESS, &LintOptions::default());
    assert!(!report.is_refused() && report.kubectl.is_empty(), "an Ingress alone is refused: {}", report.kubectl);
}

#[test]
fn errors_have_positions_in_the_whole_text() {
    let (misspelled, negative) = (MANIFEST.replace("replicas", "repicas"), MANIFEST.replace("3", "-1"));
    let report = lint(&format!("{INGRESS}{misspelled}---\n{negative}"), &LintOptions::default());
    let expected = [(11, "unknown field \"spec.repicas\""), (28, "spec.replicas: Invalid value: -1: must be greater than or equal to 0")];
    assert_eq!(errors(&report), expected);
    assert_eq!(report.positions.iter().map(|at| at.line).collect::<Vec<_>>(), [11]);
    assert_eq!(report.stage, Stage::Decoding);
}

#[test]
fn a_later_document_says_from_where_kubectl_counts() {
    let text = format!("{INGRESS}{}", MANIFEST.replace("replicas: 3", "replicas: 3: 4"));
    let report = lint(&text, &LintOptions::default());
    let finding = report.findings.iter().find(|finding| finding.severity == Severity::Error).expect("the text is no YAML");
    assert_eq!(finding.at.line, 11);
    assert!(finding.message.ends_with("yaml: line 7: mapping values are not allowed in this context"), "{}", finding.message);
    let hints: Vec<String> = finding.hints().map(|hint| hint.to_string()).collect();
    assert_eq!(hints[1], "kubectl counts from line 5, where this document begins");
    let alone = lint(&text[INGRESS.len()..], &LintOptions::default());
    assert_eq!(alone.findings[0].hints().count(), 1, "here both lines are the same");
}

#[test]
fn all_wrong_types_and_unknown_fields_are_reported_together() {
    let text = MANIFEST.replace("replicas: 3", "replicas: \"3\"\n  repicas: 3").replace("port: 80", "port: [80]");
    let report = lint(&text, &LintOptions::default());
    let lines: Vec<u32> = errors(&report).iter().map(|(line, _)| *line).collect();
    assert_eq!(lines, [7, 8, 16], "{:?}", errors(&report));
    // The API server itself would only report the first wrong type.
    assert!(report.strict.is_empty());
}

#[test]
fn an_update_is_compared_with_the_existing_object() {
    let options = LintOptions { update_from: Some(MANIFEST), ..LintOptions::default() };
    let unchanged = lint(MANIFEST, &options).update.expect("the object exists");
    assert_eq!((unchanged.generation_before, unchanged.generation_after), (1, Some(1)));
    let relabeled = lint(&MANIFEST.replace("{app: web}", "{app: api}"), &options);
    assert_eq!(relabeled.update.expect("the object exists").generation_after, None);
    let immutable = &relabeled.errors[0];
    assert_eq!((immutable.field.as_str(), immutable.position.line), ("spec.selector", 8));
}

#[test]
fn any_namespace_exists_unless_a_list_is_given() {
    let text = MANIFEST.replace("name: web\n  labels", "name: web\n  namespace: staging\n  labels");
    assert_eq!(lint(&text, &LintOptions::default()).stage, Stage::Accepted);
    let options = LintOptions { namespaces: Some(vec!["prod".to_string()]), ..LintOptions::default() };
    let report = lint(&text, &options);
    assert_eq!((report.stage, report.findings[0].at.line), (Stage::Admission, 5));
}

#[test]
fn fields_that_are_not_simulated_are_listed() {
    assert_eq!(lint(MANIFEST, &LintOptions::default()).not_modelled, [], "probes and resources are simulated");
    let report = lint(&format!("{MANIFEST}        command: [nginx]\n      schedulerName: volcano\n"), &LintOptions::default());
    let fields: Vec<_> = report.not_modelled.iter().map(|note| (note.field.as_str(), note.remark())).collect();
    assert_eq!(fields, [("spec.template.spec.containers[0].command", None), ("spec.template.spec.schedulerName", Some("not simulated"))]);
    assert_eq!(report.findings[1].message, "Stored, but not simulated: other schedulers; the default one places the Pod.");
}

#[test]
fn deep_nesting_and_repeated_aliases_are_refused_quickly() {
    // Each list has ten aliases of the previous one: 10^30 elements in total.
    let mut billion_laughs = String::from("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
    for i in 1..30 {
        let _ = writeln!(billion_laughs, "a{i}: &a{i} [{}]", vec![format!("*a{}", i - 1); 10].join(", "));
    }
    let deep = |open: &str, close: &str| format!("{}{}", open.repeat(100_000), close.repeat(100_000));
    let hostile = [billion_laughs, deep("[", "]"), deep("{\"a\":", "}"), deep("- ", ""), "x".repeat(1 << 20), "a: b\n".repeat(200_000)];
    let many = MANIFEST.replace("readinessProbe: {httpGet: {port: 80}}", &format!("env: [{}]", vec!["{}"; 20_000].join(",")));
    let live =
        format!("{{\"kind\": \"List\", \"items\": [{}]}}", vec!["{\"metadata\": {\"uid\": \"é\", \"name\": \"é\"}}"; 7_000].join(","));
    for text in hostile.into_iter().chain([many, live]) {
        assert!(lint(&text, &LintOptions::default()).is_refused());
        process(&text);
    }
}

#[test]
fn at_most_ten_thousand_errors_are_reported() {
    let text = MANIFEST.replace("readinessProbe: {httpGet: {port: 80}}", &format!("env: [{}]", vec!["{}"; 12_000].join(",")));
    let report = lint(&text, &LintOptions::default());
    assert_eq!(report.errors.len(), 10_001);
    assert_eq!(report.errors[10_000].message(), "object: Forbidden: 2000 more errors are left out");
    assert!(report.kubectl.contains("object: Forbidden: 2000 more errors are left out"));
}

/// The manifest with an unusual value in one line. Most of these texts are valid YAML.
fn unusual_value() -> impl Strategy<Value = String> {
    let value = prop_oneof![
        Just("null".to_string()),
        Just("{}".to_string()),
        Just("[]".to_string()),
        Just("-9223372036854775808".to_string()),
        Just("1e400".to_string()),
        Just("{a: {b: [1, {c: d}]}}".to_string()),
        "[a-zA-Z0-9./%{}-]{0,80}",
    ];
    (any::<prop::sample::Index>(), value).prop_map(|(index, value)| {
        let mut lines: Vec<String> = MANIFEST.lines().map(str::to_string).collect();
        let line = index.get_mut(&mut lines);
        if let Some((key, _)) = line.split_once(':') {
            *line = format!("{key}: {value}");
        }
        lines.join("\n")
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn no_text_makes_lint_panic(text in "\\PC{0,200}") {
        process(&text);
    }

    #[test]
    fn no_damaged_manifest_makes_lint_panic(text in damaged(MANIFEST)) {
        process(&text);
    }

    #[test]
    fn no_value_of_a_field_makes_lint_panic(text in unusual_value()) {
        process(&text);
    }

    #[test]
    fn findings_have_positions_within_the_text(text in damaged(MANIFEST)) {
        // The end of the text is on a line of its own, as in the messages of Kubernetes' YAML parser.
        let lines = text.lines().count() + 1;
        let findings = lint(&text, &LintOptions::default()).findings;
        for finding in findings.into_iter().filter(|finding| finding.at != Position::NONE) {
            prop_assert!((1..=lines).contains(&(finding.at.line as usize)), "{finding:?}");
            prop_assert!(finding.at.column >= 1, "{finding:?}");
        }
    }
}

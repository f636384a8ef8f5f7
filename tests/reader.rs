//! Files and pastes as people bring them: encodings, renamed files, damage from copying, and large charts.

use crate::files;
use proptest::prelude::*;
use rollscope_cluster::cluster::ClusterConfig;
use rollscope_manifest::lint::{LintOptions, Severity, lint};
use rollscope_manifest::slips::repair;
use rollscope_playground::command::Command;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::link;
use rollscope_playground::manifest::Manifest;
use rollscope_playground::reader::{self, Content, Text, decode, recognise};
use rollscope_playground::scenario::parse;
use rollscope_playground::shell::read_lines;
use rollscope_playground::simulation::Done;

const MANIFEST: &str = include_str!("../web/src/first.yaml");
const SCENARIO: &str = include_str!("compat/38878c3/experiment.yaml");

fn indented(text: &str) -> String {
    text.lines().map(|line| format!("    {line}\n")).collect()
}

#[test]
fn encodings_are_read_or_named() {
    let text = "kind: Größe 😀\n# and a comment";
    let utf16 = |text: &str, unit: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(unit).collect::<Vec<u8>>();
    let marked = format!("\u{feff}{text}");
    for bytes in [text.into(), marked.clone().into(), utf16(&marked, u16::to_le_bytes), utf16(&marked, u16::to_be_bytes)] {
        assert_eq!(decode(&bytes), Ok(Text { text: text.to_string(), damaged_line: None }));
    }
    assert_eq!(decode(b"a: 1\n# Gr\xf6\n"), Ok(Text { text: "a: 1\n# Gr\u{fffd}\n".to_string(), damaged_line: Some(2) }));
    for (bytes, reason) in [
        (utf16(MANIFEST, u16::to_le_bytes), "UTF-16 without a byte order mark"),
        (b"\xff\xfe\0\0a\0\0\0".to_vec(), "UTF-32"),
        (b"\x1f\x8b\x08".to_vec(), "an archive"),
        (b"\x89PNG\r\n\x1a\n\0\0\0\r".to_vec(), "not a text file"),
        (vec![b' '; (32 << 20) + 1], "Rollscope's own limit"),
    ] {
        assert!(decode(&bytes).is_err_and(|hint| hint.to_string().contains(reason)), "{reason}");
    }
}

#[test]
fn a_text_is_recognised_by_its_content() {
    let scenario = parse(SCENARIO, None).expect("it is valid");
    let (json, fragment) = (scenario.to_json(), link::encode(&scenario));
    let config_map =
        format!("apiVersion: v1\nkind: ConfigMap\ndata:\n  a: |\n{}", indented(&format!("# Title\n```console\n```\n{SCENARIO}")));
    for (text, content) in [
        (MANIFEST.to_string(), Content::Manifest),
        (format!("# Source: chart/web.yaml\n{config_map}"), Content::Manifest),
        (format!("$ kubectl get deploy -o yaml\n{}", MANIFEST.replace(' ', "\u{a0}")), Content::Manifest),
        (format!("```yaml\n{MANIFEST}```"), Content::Manifest),
        (r#"{"apiVersion":"v1","kind":"ConfigMap","data":{"scenario":"a","steps":"b"}}"#.to_string(), Content::Manifest),
        (SCENARIO.to_string(), Content::Scenario),
        (json, Content::Scenario),
        (format!("steps:\n- apply: |\n{}scenario: v1\n", indented(MANIFEST)), Content::Scenario),
        (format!("#{fragment}\n"), Content::Link(fragment.clone())),
        (format!("https://example.com/a/#{}\n{}", &fragment[..30], &fragment[30..]), Content::Link(fragment.clone())),
        ("See [this](https://example.com/#scenario/update).".to_string(), Content::Link("scenario/update".to_string())),
        ("https://example.com/install.yaml".to_string(), Content::Address),
        ("replicaCount: 3\n".to_string(), Content::Unknown),
        (String::new(), Content::Unknown),
    ] {
        assert_eq!(recognise("renamed.txt", &text), content, "{text}");
    }
    for path in [files::with_extension("lessons", "md"), files::with_extension("tests/scenarios", "md")].concat() {
        assert_eq!(recognise("", &files::read(&path)), Content::Lesson, "{}", path.display());
    }
    for text in [format!("```yaml\n{SCENARIO}```\n"), format!("$ cat a.yaml\n{SCENARIO}"), indented(SCENARIO)] {
        assert_eq!((recognise("", &text), reader::scenario(&text)), (Content::Scenario, Ok(scenario.clone())));
    }
}

#[test]
fn the_first_error_names_the_slip_and_the_repair_gives_the_manifest() {
    let both = format!("{MANIFEST}---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n");
    let separator = MANIFEST.lines().count() as u32 + 1;
    for (text, line, cause) in [
        (format!("$ kubectl get deployment -o yaml\n{both}"), 1, "line 1 is a shell command"),
        (format!("```yaml\n{both}```\n"), 1, "line 1 is a Markdown fence"),
        (both.replace("  ", "\u{a0}\u{a0}"), 4, "no-break spaces"),
        (indented(&both), separator, "must begin its line"),
    ] {
        let report = lint(&text, &LintOptions::default());
        let error = report.findings.iter().find(|finding| finding.hint == report.repairable).expect("a finding has the hint");
        assert!(report.exit == 1 && error.severity == Severity::Error && error.at.line == line, "{error:?}");
        assert!(report.repairable.is_some_and(|hint| hint.to_string().contains(cause)), "{cause}");
        assert_eq!(repair(&text).map(|repair| repair.text), Some(both.clone()));
    }
    let misspelt = MANIFEST.replace("replicas: 3", "repicas: 3\n \t\n  # a\u{a0}b").replace("name: nginx\n", "name: nginx\n#\tc\n");
    assert_eq!(lint(&misspelt, &LintOptions::default()).repairable, None, "no slip is the cause");
}

#[test]
fn no_valid_manifest_or_scenario_has_a_slip() {
    let mut paths = [files::with_extension("tests", "yaml"), files::with_extension("crates", "yaml")].concat();
    // Dumps have prompts and other encodings on purpose.
    paths.retain(|path| !path.parent().is_some_and(|folder| folder.ends_with("snapshots")));
    for path in paths {
        assert_eq!(repair(&files::read(&path)).map(|repair| repair.slips), None, "{}", path.display());
    }
}

#[test]
fn an_image_that_no_kubelet_takes_gives_a_warning() {
    let image = Manifest::from(MANIFEST).images().next().expect("it has an image").to_string();
    for (written, hint) in [
        ("\"{{ .Values.image }}:{{ .Values.tag }}\"", "helm template"),
        ("web:${TAG}", "placeholder"),
        ("<your-registry>/web", "placeholder"),
        ("IMAGE_NAME", "placeholder"),
        ("“web:1”", "curly quotes"),
        ("Web:1", "lower case"),
    ] {
        let report = lint(&MANIFEST.replace(&image, written), &LintOptions::default());
        let warning = report.findings.iter().find(|finding| finding.message.contains("InvalidImageName")).expect(written);
        assert!(!report.is_refused() && warning.hints().any(|found| found.to_string().contains(hint)), "{warning:?}");
    }
    let mut simple = Experiment::new(ClusterConfig::default());
    simple.apply(Command::Apply(MANIFEST.replace(&image, "web:$TAG").into()));
    let Some((_, Done::Kubectl(job))) = simple.branch().done().last() else { panic!("kubectl has run") };
    assert!(job.hint.as_ref().is_some_and(|hint| hint.to_string().starts_with("web:$TAG is not a valid image name")), "{job:?}");
}

#[test]
fn applying_a_dump_says_that_its_status_is_ignored() {
    let stuck = "conditions: [{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded}]";
    for (status, note) in [
        ("", None),
        ("replicas: 3, updatedReplicas: 3, availableReplicas: 3", Some("the controllers compute their own")),
        ("replicas: 4, updatedReplicas: 1, availableReplicas: 3", Some("had 1 updated and 3 available Pods of 3 there")),
        (stuck, Some("was stuck there (ProgressDeadlineExceeded); the simulation does not start from that state")),
    ] {
        let experiment = Experiment::rolling_out(&format!("{MANIFEST}status: {{{status}}}\n").into()).expect("it is valid");
        let hint = experiment.branch().done().find_map(|(_, done)| if let Done::Kubectl(job) = done { job.hint.clone() } else { None });
        assert_eq!(hint.as_ref().map(|hint| hint.to_string().contains(note.unwrap_or("none"))), note.map(|_| true), "{hint:?}");
    }
}

#[test]
fn a_chart_with_megabytes_of_definitions_is_rolled_out_and_shared() {
    let fields: String =
        (0..12_000).map(|number| format!("    field{number}:\n      description: {}\n      type: string\n", "word ".repeat(12))).collect();
    let definition = format!(
        "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {{name: a}}\nspec:\n  properties:\n{fields}---\n"
    );
    let chart = definition.repeat(2) + MANIFEST;
    assert!(chart.len() > 2 << 20 && !lint(&chart, &LintOptions::default()).is_refused());
    let scenario = Experiment::rolling_out(&chart.into()).expect("it is valid").branch().played("chart", "A chart.");
    assert!(link::decode(&link::encode(&scenario)).is_ok_and(|link| link.into_scenario().steps == scenario.steps));
}

proptest! {
    #[test]
    fn any_mixture_of_slips_and_operators_is_read(pieces in prop::collection::vec(prop::sample::select(PIECES), 0..24)) {
        let text = pieces.concat();
        let _ = (recognise("", &text), reader::scenario(&text), read_lines(&text));
        for slip in repair(&text).into_iter().flat_map(|repair| repair.slips) {
            prop_assert!((1..=text.lines().count() as u32).contains(&slip.at.line));
        }
    }
}

const PIECES: &[&str] = &[
    "\n",
    "\n",
    "\n",
    "\r\n",
    " ",
    "  ",
    "\t",
    "\u{a0}",
    "\u{200b}",
    "\u{feff}",
    "\u{1b}[",
    "“",
    "”",
    "：",
    "–",
    "é",
    "```",
    "---",
    "- ",
    "> ",
    "$ ",
    "#",
    "1 ",
    "2 ",
    ": ",
    ": |",
    "apiVersion: v1",
    "kind: Pod",
    "{",
    "[",
    "'",
    "\"",
    "\\",
    "kubectl ",
    "watch ",
    "grep ",
    "head ",
    "-",
    "|",
    "&&",
    "<<",
    "<",
    "EOF",
    "#s1:",
    "➜",
];

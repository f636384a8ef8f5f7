//! Checks what kubectl and the API server say about the recorded manifests in other releases than 1.36.

use crate::files;
use rollscope_api::release::Release;
use rollscope_conformance::{answer_in, compare_texts};
use serde_json::Value;

const RECORDED: [Release; 7] =
    [Release::V1_31, Release::V1_32, Release::V1_33, Release::V1_34, Release::V1_35, Release::V1_36, Release::V1_37];

fn read(path: &str) -> String {
    files::read(&files::root().join("tests/conformance").join(path))
}

fn parsed(path: &str) -> Vec<Value> {
    read(path).lines().map(|line| serde_json::from_str(line).expect("each line is JSON")).collect()
}

#[test]
fn answers_that_differ_between_releases_agree() {
    let report = compare_texts("texts.jsonl", &read("releases/texts.jsonl"), &|file| read(&format!("api/{file}")));
    assert!(report.agrees(), "{report:#?}");
    assert_eq!(report.tallies["texts"].total, parsed("releases/texts.jsonl").len() * RECORDED.len());
}

#[test]
fn a_changed_answer_is_noticed() {
    let line = parsed("releases/texts.jsonl")[0].to_string().replace("IntVal:0", "IntVal:1");
    assert!(!compare_texts("texts.jsonl", &line, &|file| read(&format!("api/{file}"))).agrees());
}

/// The recording lists every manifest that some release answers otherwise.
#[test]
fn all_other_manifests_get_the_same_answer_in_every_release() {
    let (listed, mut differing) = (parsed("releases/texts.jsonl"), Vec::new());
    for file in ["decode.jsonl", "defaulting.jsonl", "update_validation.jsonl", "validation.jsonl", "warnings.jsonl"] {
        let is_listed = |vector: &Value| listed.iter().any(|line| line["file"] == file && line["about"] == vector["about"]);
        for vector in parsed(&format!("api/{file}")).iter().filter(|vector| !is_listed(vector)) {
            let usual = answer_in(Release::default(), vector);
            let others = RECORDED.into_iter().map(|release| (release, answer_in(release, vector))).filter(|(_, answer)| *answer != usual);
            differing.extend(others.map(|(release, answer)| format!("{file}: {} in {release}: {answer}", vector["about"])));
        }
    }
    assert!(differing.is_empty(), "{}", differing.join("\n"));
}

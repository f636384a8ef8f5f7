//! Compares every release with what was recorded of it. The releases run side by side, as tests of their own.

use std::process::Command;

/// Runs `rollscope parity` on a path below `tests/conformance/releases`.
fn assert_agrees(path: &str) {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/conformance/releases");
    let output = Command::new(env!("CARGO_BIN_EXE_rollscope")).args(["parity", path]).current_dir(folder).output().expect("it runs");
    let printed = String::from_utf8_lossy(&output.stdout) + String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{}", printed.split("first differences:").last().unwrap_or_default());
}

#[test]
fn hashes_agree() {
    assert_agrees("hashes.jsonl");
}

#[test]
fn scenarios_about_the_differences_agree() {
    assert_agrees("scenarios");
}

#[test]
fn release_1_31_agrees() {
    assert_agrees("1.31");
}

#[test]
fn release_1_32_agrees() {
    assert_agrees("1.32");
}

#[test]
fn release_1_33_agrees() {
    assert_agrees("1.33");
}

#[test]
fn release_1_34_agrees() {
    assert_agrees("1.34");
}

#[test]
fn release_1_35_agrees() {
    assert_agrees("1.35");
}

#[test]
fn release_1_37_agrees() {
    assert_agrees("1.37");
}

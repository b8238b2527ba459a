//! `permanence plugin check` reports the faults of a plugin; `permanence plugin new` creates a valid crate.

use std::path::Path;
use std::process::{Command, Output};

use serde_json::Value;

use super::workshop::*;

fn check(library: &Path) -> (bool, Value) {
    let output = permanence(&["plugin", "check", "--json", library.to_str().unwrap()]);
    (output.status.success(), serde_json::from_slice(&output.stdout).unwrap())
}

fn permanence(arguments: &[&str]) -> Output {
    Command::new(program()).args(arguments).output().unwrap()
}

/// The checks that failed, each with its first message.
fn failed(report: &Value) -> Vec<(&str, &str)> {
    let checks = report["checks"].as_array().unwrap();
    let failed = checks.iter().filter(|check| check["passed"] == false);
    failed
        .map(|check| {
            (check["check"].as_str().unwrap(), check["problems"][0]["message"].as_str().unwrap())
        })
        .collect()
}

#[test]
fn a_correct_library_passes_every_check() {
    let rulebook = rulebook_with_rules(&["good"]);
    let library = c_plugin_with(&[], &rulebook);
    let (passed, report) = check(&library);
    assert_eq!(failed(&report), []);
    assert!(passed);
    assert_eq!(report["sha256"], digest(&library).to_string());
    assert_eq!(report["checks"].as_array().unwrap().len(), 11);
}

#[test]
fn every_check_finds_its_fault() {
    for (rule, expected) in [
        (
            "uncited",
            ("coded_rules", "the rule uncited cites ANY-GOOD-01, which is not one of its clauses"),
        ),
        ("wrong_count", ("coded_rules", "the rule wrong_count returned 0 answers to 3 questions")),
        ("counts", ("unknown_member", "an unknown field changed the answer of the rule counts")),
        (
            "unknown_status",
            ("coded_rules", "the rule unknown_status: it returned no answer (status -99)"),
        ),
    ] {
        let (passed, report) = check(&c_plugin_with(&[], &rulebook_with_rules(&["good", rule])));
        assert!(!passed);
        assert_eq!(failed(&report)[0], expected);
    }
}

#[test]
fn a_crash_is_reported_as_one_failed_check() {
    let output =
        permanence(&["plugin", "check", c_plugin(&["CRASH_IN_CONSTRUCTOR"]).to_str().unwrap()]);
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(!output.status.success());
    assert!(text.contains("FAILED loads: it loads, starts"), "{text}");
    assert!(text.contains("- it crashed while loading (SIGSEGV"), "{text}");
    assert!(text.ends_with("This library must not be used.\n"), "{text}");
}

#[test]
fn a_missing_file_is_reported() {
    let (passed, report) = check(Path::new("/nowhere/at/all.so"));
    assert!(!passed);
    assert_eq!(failed(&report), [("opens", "its folder does not exist")]);
}

#[test]
fn a_new_plugin_has_a_valid_rulebook() {
    let folder = tempfile::tempdir().unwrap();
    let written = folder.path().join("north-anytown");
    let output =
        permanence(&["plugin", "new", "north-anytown", "--folder", written.to_str().unwrap()]);
    assert!(output.status.success(), "{output:?}");
    let json = permanence_plugin::build::compile(&written.join("rulebook")).unwrap();
    assert!(json.contains("\"code\":\"north-anytown\""), "{json}");
    assert!(json.contains("North Anytown Council"), "{json}");
    let library = std::fs::read_to_string(written.join("src/lib.rs")).unwrap();
    assert!(library.contains("struct NorthAnytown;"), "{library}");
    let tests = std::fs::read_to_string(written.join("tests/examples.rs")).unwrap();
    assert!(tests.contains("failed_examples::<NorthAnytown>"), "{tests}");

    let again =
        permanence(&["plugin", "new", "north-anytown", "--folder", written.to_str().unwrap()]);
    assert!(!again.status.success());
    let refused = permanence(&["plugin", "new", "../etc"]);
    assert!(!refused.status.success());
}

/// The test rulebook reduced to these rules.
fn rulebook_with_rules(names: &[&str]) -> String {
    let mut document: Value = serde_json::from_str(&rulebook()).unwrap();
    let rules = document["editions"][0]["rules"].as_array_mut().unwrap();
    rules.retain(|rule| names.contains(&rule["rule"]["coded"]["name"].as_str().unwrap()));
    document.to_string()
}

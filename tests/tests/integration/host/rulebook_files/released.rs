//! The rulebooks of a release that has no plugin of its own in `tests/released/` answer as they did.
//!
//! Their folder has a rulebook of each format (`NAME.yaml`), the file that the released program built from it
//! (`NAME.rulebook.json`), and the released server's answers to questions on its clauses (`NAME.answers.jsonl`).

use std::fs::read_to_string;
use std::path::{Path, PathBuf};

use permanence_core::PolicyDocument;
use permanence_plugin::cases::{self, Case};
use permanence_plugin::{CouncilPolicy, RulebookOnly, build};
use serde_json::Value;

const RULEBOOKS: [&str; 2] = ["rulebooks-7cf1a27a/long", "rulebooks-7cf1a27a/short"];

fn file(rulebook: &str, extension: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("released/{rulebook}.{extension}"))
}

/// Whether the values are equal, apart from additional members in `now`.
fn is_kept(then: &Value, now: &Value) -> bool {
    match (then, now) {
        (Value::Object(then), Value::Object(now)) => {
            then.iter().all(|(name, then)| now.get(name).is_some_and(|now| is_kept(then, now)))
        }
        (Value::Array(then), Value::Array(now)) => {
            then.len() == now.len() && then.iter().zip(now).all(|(then, now)| is_kept(then, now))
        }
        _ => then == now,
    }
}

fn assert_answers_as_released(policy: &CouncilPolicy, rulebook: &str) {
    let lines = read_to_string(file(rulebook, "answers.jsonl")).unwrap();
    assert!(lines.lines().count() >= 10);
    for line in lines.lines() {
        let released: Value = serde_json::from_str(line).unwrap();
        let (question, then) = (&released["question"], &released["answer"]);
        let case: Case = serde_json::from_value(question.clone()).unwrap();
        let now = cases::answer::<RulebookOnly>(policy, &case).unwrap();
        let now = serde_json::to_value(now).unwrap();
        assert!(is_kept(then, &now), "{rulebook}: {question}\nreleased: {then}\nnow: {now}");
    }
}

#[test]
fn a_released_rulebook_of_each_format_builds_and_answers_as_it_did() {
    for rulebook in RULEBOOKS {
        assert_answers_as_released(&build::read(&file(rulebook, "yaml")).unwrap().policy, rulebook);
    }
}

#[test]
fn a_rulebook_built_by_the_release_loads_and_answers_as_it_did() {
    for rulebook in RULEBOOKS {
        let built = read_to_string(file(rulebook, "rulebook.json")).unwrap();
        let policy = CouncilPolicy::new(PolicyDocument::from_json(&built).unwrap()).unwrap();
        assert_answers_as_released(&policy, rulebook);
    }
}

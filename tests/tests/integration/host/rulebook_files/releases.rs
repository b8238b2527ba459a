//! The rulebooks of 1.4.0 answer as they did, and the files that earlier releases built can be read.
//!
//! `tests/released/01c0ec76/rulebooks/` has a rulebook of each format (`NAME.yaml`), the file that 1.4.0 built from it
//! (`NAME.rulebook.json`), and its server's answers to questions on the clauses (`NAME.answers.jsonl`).

use std::fs::read_to_string;

use permanence_api::plugins::{Digest, PluginIdentity, from_archive, from_document};
use permanence_core::PolicyDocument;
use permanence_plugin::cases::{self, Case};
use permanence_plugin::{CouncilPolicy, RulebookOnly, build};
use serde_json::Value;

use super::of_release;
use crate::support::releases;

const FORMATS: [&str; 2] = ["long", "short"];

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

fn assert_answers_as_before(policy: &CouncilPolicy, format: &str) {
    let lines = read_to_string(of_release(&format!("rulebooks/{format}.answers.jsonl"))).unwrap();
    assert!(lines.lines().count() >= 10);
    for line in lines.lines() {
        let recorded: Value = serde_json::from_str(line).unwrap();
        let (question, then) = (&recorded["question"], &recorded["answer"]);
        let case: Case = serde_json::from_value(question.clone()).unwrap();
        let now = cases::answer::<RulebookOnly>(policy, &case).unwrap();
        let now = serde_json::to_value(now).unwrap();
        assert!(is_kept(then, &now), "{format}: {question}\nthen: {then}\nnow: {now}");
    }
}

#[test]
fn a_rulebook_of_each_format_builds_and_answers_as_it_did() {
    for format in FORMATS {
        let compiled = build::read(&of_release(&format!("rulebooks/{format}.yaml"))).unwrap();
        assert_answers_as_before(&compiled.policy, format);
    }
}

#[test]
fn a_file_that_1_4_built_loads_and_answers_as_it_did() {
    for format in FORMATS {
        let built = read_to_string(of_release(&format!("rulebooks/{format}.rulebook.json")));
        let document = PolicyDocument::from_json(&built.unwrap()).unwrap();
        assert_answers_as_before(&CouncilPolicy::new(document).unwrap(), format);
    }
}

/// Whether the server can show a rulebook that a database has kept.
fn assert_readable(name: &str, built: &str) {
    let digest = Digest::of(built.as_bytes());
    let identity = PluginIdentity { id: name.to_owned(), version: "1".to_owned(), digest };
    assert_eq!(from_archive(built, identity).err(), None, "{name}");
}

#[test]
fn the_files_that_earlier_releases_built_can_be_read() {
    let rulebooks = releases::earlier_rulebooks();
    assert_eq!(rulebooks.len(), 10);
    rulebooks.iter().for_each(|(name, built)| assert_readable(name, built));
}

#[test]
fn a_file_whose_tasks_were_inferred_can_be_read_but_not_put_into_service() {
    let built = read_to_string(of_release("rulebooks/inferred.rulebook.json")).unwrap();
    assert_readable("inferred", &built);
    let problems = format!("{:?}", from_document(&built).err());
    assert!(problems.contains("Add creates: { kind: record"), "{problems}");
}

//! `permanence evaluate` evaluates many children in one call, returns the results in order while it reads, and loses
//! none.

use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Output, Stdio};

use permanence_core::{Capability, Request};
use serde_json::{Value, json};

use crate::support::{councils, library};

/// Invented children, one per line.
fn invented(children: u32) -> String {
    let output = permanence()
        .args(["invent", "--as-of", "2026-03-02", "--children"])
        .arg(children.to_string())
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

fn permanence() -> Command {
    let mut command = Command::new(library("permanence"));
    command.env("PERMANENCE__MODE", "development");
    command
}

fn evaluate(lines: &str) -> Output {
    let mut process = permanence()
        .args(["evaluate", "--as-of", "2026-03-02"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut way_in = process.stdin.take().unwrap();
    let lines = lines.to_owned();
    let writer = std::thread::spawn(move || way_in.write_all(lines.as_bytes()));
    let output = process.wait_with_output().unwrap();
    writer.join().unwrap().unwrap();
    output
}

fn answers(output: &Output) -> Vec<Value> {
    let text = std::str::from_utf8(&output.stdout).unwrap();
    text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

#[test]
fn every_child_gets_the_same_answer_as_when_asked_alone() {
    // More than two batches, so that several workers are used.
    let lines = invented(1_100);
    let output = evaluate(&lines);
    assert!(output.status.success(), "{output:?}");
    let answers = answers(&output);
    assert_eq!(answers.len(), 1_100);
    let councils = councils();
    let mut findings = 0;
    for (line, answer) in lines.lines().zip(&answers) {
        let child: Value = serde_json::from_str(line).unwrap();
        assert_eq!(child["id"], answer["id"]);
        findings += answer["exceptions"].as_array().unwrap().len();
    }
    assert!(findings > 0, "no invented child is overdue");
    for (line, answer) in lines.lines().zip(&answers).step_by(97) {
        let child: Value = serde_json::from_str(line).unwrap();
        let council = councils.get(child["council"].as_str().unwrap()).unwrap();
        let request: Request =
            serde_json::from_value(json!({ "asOf": child["asOf"], "facts": child["facts"] }))
                .unwrap();
        let asked = council.read(&request, request.as_of.unwrap()).unwrap();
        for (capability, given) in [
            (Capability::Exceptions, &answer["exceptions"]),
            (Capability::Checkpoints, &answer["checkpoints"]["findings"]),
        ] {
            let alone = council.evaluate_here(capability, std::slice::from_ref(&asked)).unwrap();
            assert_eq!(*given, json!(alone[0].findings));
        }
    }
}

#[test]
fn blank_lines_are_skipped_and_an_invalid_member_is_named() {
    let good = json!({ "council": "derby" });
    let output = evaluate(&format!("\u{feff}{good}\r\n\r\n{good}\n \n"));
    assert!(output.status.success(), "{output:?}");
    assert_eq!(answers(&output).len(), 2);

    let day_first = json!({ "council": "derby", "asOf": "02/03/2026" });
    let answers = answers(&evaluate(&format!("\n{day_first}\n")));
    assert_eq!(answers[0]["line"], 2);
    assert_eq!(
        answers[0]["problem"]["detail"],
        "The field `asOf` must be a date in the form YYYY-MM-DD."
    );
}

#[test]
fn the_files_of_an_invented_council_go_only_into_an_empty_folder() {
    let folder = tempfile::tempdir().unwrap();
    let arguments = ["invent", "--as-of", "2026-03-02", "--children", "40", "--files"];
    let invent = || permanence().args(arguments).arg(folder.path()).output().unwrap();
    assert_eq!(String::from_utf8(invent().stdout).unwrap().lines().count(), 1 + 25);
    assert!(folder.path().join("annex-a-list-8-on-2026-02-27.csv").exists());
    assert!(String::from_utf8(invent().stderr).unwrap().contains("is not empty"));
}

#[test]
fn a_line_that_cannot_be_evaluated_returns_a_problem() {
    let council = councils().iter().next().unwrap().code().to_string();
    let lines = [
        json!({ "id": "one", "council": council, "facts": {} }).to_string(),
        "{ this is no JSON".to_owned(),
        json!({ "id": "three", "council": "nowhere", "facts": {} }).to_string(),
        json!({ "id": "four", "council": council, "facts": { "nameOfChild": "Zofia Example" } })
            .to_string(),
        json!({ "id": "five", "council": council, "edition": "none", "facts": {} }).to_string(),
        json!({ "id": "six", "council": council, "facts": {} }).to_string(),
    ];
    let output = evaluate(&(lines.join("\n") + "\n"));
    assert!(!output.status.success(), "one of the lines is invalid");
    let answers = answers(&output);
    let codes: Vec<&str> = answers
        .iter()
        .map(|answer| answer["problem"]["code"].as_str().unwrap_or("answered"))
        .collect();
    assert_eq!(
        codes,
        [
            "answered",
            "invalid_json",
            "unknown_council",
            "invalid_facts",
            "unknown_edition",
            "answered"
        ]
    );
    assert_eq!(answers[3]["line"], 4);
    assert_eq!(answers[3]["problem"]["errors"][0]["pointer"], "/facts/nameOfChild");
    let said = format!("{output:?}");
    assert!(!said.contains("Zofia"), "the output must not repeat the values");
}

#[test]
fn results_are_returned_while_input_is_still_being_read() {
    let lines = invented(3_000);
    let mut process = permanence()
        .args(["evaluate", "--workers", "1"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    let mut way_in = process.stdin.take().unwrap();
    let writer = std::thread::spawn(move || {
        way_in.write_all(lines.as_bytes()).unwrap();
        way_in
    });
    let mut way_out = BufReader::new(process.stdout.take().unwrap()).lines();
    // The input is still open: if the program read all of it first, no result would arrive.
    let first: Value = serde_json::from_str(&way_out.next().unwrap().unwrap()).unwrap();
    assert!(first["exceptions"].is_array());
    let rest = std::thread::spawn(move || way_out.map(Result::unwrap).count());
    drop(writer.join().unwrap());
    assert_eq!(rest.join().unwrap(), 2_999);
    assert!(process.wait().unwrap().success());
}

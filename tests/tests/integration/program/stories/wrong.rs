//! The runner refuses stories that are wrong, and each way of claiming a clause without showing it.

use std::collections::BTreeMap;
use std::sync::Arc;

use permanence_api::routes::API;
use permanence_api::stories::{self, Book, Report};
use permanence_core::story::Standing;

use crate::support::councils;

/// A child after the second review, who has no plan.
pub const OPENING: &str = "steps:
- day: 2026-01-05
- social_worker createCase: { reference: CH-1, dateOfBirth: 2019-04-02 }
  name: wren
- social_worker createCareEvent: { kind: episode, startedOn: 2025-09-01, details: { start: S, legalStatus: C1, placement: U6 } }
- social_worker createCareEvent: { kind: review, startedOn: 2025-09-22 }
- social_worker createCareEvent: { kind: review, startedOn: 2025-12-15 }
";

pub const FOUND: &str = "- team_manager listExceptions:
  finds: { SOM-CHECKPOINT-01: permanence_plan_missing }
";

pub const CLEARED: &str =
    "- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-01-05, details: { option: adoption } }
- team_manager listExceptions:
  clears: [SOM-CHECKPOINT-01]
";

/// Runs one story for each of these steps, after the opening.
fn run(all: &[&str]) -> Report {
    let mut files: BTreeMap<String, String> = BTreeMap::new();
    files.insert("opening".to_owned(), OPENING.to_owned());
    for (index, steps) in all.iter().enumerate() {
        let story = format!("title: A story\nsteps:\n- include: opening\n{steps}\n");
        files.insert(format!("story_{index:02}"), story);
    }
    let council = Arc::clone(councils().get("somerset").unwrap());
    stories::run(&API, &[Book { council, files, only: None }], false).unwrap().remove(0)
}

/// Each story, which begins with `start`, must fail with its words.
#[track_caller]
fn assert_fail(start: &str, wrong: &[(&str, &str)]) {
    let all: Vec<String> = wrong.iter().map(|(steps, _)| format!("{start}{steps}")).collect();
    let report = run(&all.iter().map(String::as_str).collect::<Vec<_>>());
    assert_eq!(report.outcomes.len(), wrong.len());
    for ((steps, words), outcome) in wrong.iter().zip(&report.outcomes) {
        let failure = outcome.failure.as_deref().unwrap_or("it passes");
        assert!(failure.contains(words), "{steps}\nwanted: {words}\ngot: {failure}");
    }
}

#[test]
fn a_finding_is_enforced_only_if_it_is_found_and_cleared() {
    let standing = |steps: &str| {
        let report = run(&[steps]);
        assert_eq!(report.outcomes[0].failure, None);
        report.standings["SOM-CHECKPOINT-01"].clone()
    };
    let whole = format!("{FOUND}{CLEARED}");
    assert_eq!(standing(&whole), Standing::Enforced { story: "story_00".to_owned() });
    assert!(matches!(standing(FOUND), Standing::NotProved { .. }));
    let given = FOUND.replace("finds", "gives");
    assert!(matches!(standing(&given), Standing::NotProved { .. }));
}

#[test]
fn a_mistake_is_named_with_its_place_and_the_right_word() {
    assert_fail(
        "",
        &[
            (
                "- social_workr getCase:",
                "story_00.yaml:4: unknown role `social_workr`; did you mean `social_worker`?",
            ),
            ("- social_worker getCasse:", "did you mean `getCase`?"),
            ("- social_worker createCase: { referencx: CH-2 }", "did you mean `reference`?"),
            ("- team_manager listExceptions:\n  find: {}", "did you mean `finds`?"),
            (
                "- team_manager listExceptions:\n  clears: [SOM-CHECKPONT-01]",
                "did you mean `SOM-CHECKPOINT-01`?",
            ),
            (
                "- team_manager listExceptions:\n  lacks: { items: [{ referencx: CH-1 }] }",
                "did you mean `reference`?",
            ),
            ("- social_worker getCase: { caseId: $wrenn }", "did you mean `wren`?"),
            ("- social_worker getBooking:", "`bookingId` is missing"),
            ("- include: openinx", "did you mean `opening`?"),
            ("- include: story_09", "includes itself"),
            ("- day: 2025-01-01", "cannot go back"),
            ("- day: soon", "takes a day or a time"),
            ("- just words", "a step is"),
            ("- { unclosed", "story_13.yaml:"),
        ],
    );
}

#[test]
fn a_deleted_operation_is_refused_with_its_successor() {
    assert_fail(
        "- panel_administrator ",
        &[
            ("listLetters:", "`listLetters` no longer exists: use `listTasks`"),
            ("completeAction: { actionId: $wren }", "use `completeTask` with `followUpId`"),
            ("submitPapers: { papers: [] }", "use `submitPaperwork`"),
            ("recordAttendanceLists: { sittings: [] }", "use `recordAttendance`"),
        ],
    );
}

#[test]
fn a_story_cannot_state_what_records_must_give() {
    assert_fail(
        "",
        &[
            ("- social_worker evaluateExceptions: { facts: {} }", "may not call"),
            (
                "- social_worker evaluateClause: { clauseId: SOM-CHECKPOINT-01, facts: {} }",
                "may not call",
            ),
            ("- head_of_service compareCouncils:", "may not call"),
            ("- social_worker putCaseFact: { fact: tracked, value: true }", "tracker entry"),
            (
                "- social_worker putCaseFact: { fact: permanence_plan_on, value: 2026-01-02 }",
                "care event",
            ),
            (
                "- social_worker putCaseFact: { fact: dateOfBirth, value: 2020-01-02 }",
                "use createCase",
            ),
            (
                "- social_worker createBooking: { sittingId: $wren, facts: { becameLookedAfterOn: 2025-01-02 } }",
                "care event",
            ),
            (
                "- social_worker listClauses:\n  gives: { SOM-CHECKPOINT-01: { kind: rule } }",
                "reads no stored record",
            ),
        ],
    );
}

#[test]
fn a_claim_holds_only_if_the_response_cites_the_clause_for_it() {
    assert_fail(
        "- team_manager listExceptions:\n  ",
        &[
            (
                "finds: { SOM-CHECKPOINT-01: another_code }",
                "has\n    the finding {\"code\":\"permanence_plan_missing\"",
            ),
            ("finds: { SOM-DECISION-02: permanence_plan_missing }", "the response cites only"),
            ("finds: { SOM-CHECKPOINT-01: {} }", "needs a code"),
            (
                "gives: { SOM-CHECKPOINT-01: { missing: [], dueOn: null } }",
                "a value that is not empty",
            ),
            (
                "gives: { SOM-CHECKPOINT-01: { clauses: [SOM-CHECKPOINT-01] } }",
                "a value that is not empty",
            ),
            ("refused: { SOM-CHECKPOINT-01: permanence_plan_missing }", "expected a refusal"),
            ("status: 403", "expected status 403"),
            (
                "has: { items: [{ reference: CH-2 }] }",
                "the response has {\"items\":[{\"reference\":\"CH-1\"}",
            ),
            (
                "lacks: { items: [{ reference: CH-2 }, { reference: CH-1 }] }",
                "lacks {\"items\":[{\"reference\":\"CH-1\"}]}",
            ),
            ("says: CH-2", "says \"CH-2\""),
            ("omits: CH-1", "omits \"CH-1\""),
            ("clears: [SOM-DECISION-02]", "no earlier step"),
        ],
    );
}

#[test]
fn a_finding_is_not_cleared_by_looking_elsewhere() {
    let elsewhere = "this response would not show it";
    let wrong = [
        ("- team_manager listExceptions:", "the response still has"),
        ("- team_manager getCase:", elsewhere),
        ("- team_manager listTasks:", elsewhere),
        ("- team_manager/tm-2@north listExceptions:", elsewhere),
        ("- team_manager listExceptions: { clause: SOM-DECISION-02 }", elsewhere),
        ("- team_manager listExceptions: { asOf: 2025-10-01 }", elsewhere),
        (
            "- social_worker closeCase: { reason: other }\n- team_manager listExceptions:",
            "still has",
        ),
    ];
    let steps = wrong.map(|(steps, _)| format!("{steps}\n  clears: [SOM-CHECKPOINT-01]"));
    let wrong: Vec<(&str, &str)> =
        steps.iter().zip(wrong).map(|(steps, (_, words))| (steps.as_str(), words)).collect();
    assert_fail(FOUND, &wrong);
}

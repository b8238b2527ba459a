//! A council with several panels: the calendar, the rules and the ratifications of one never affect another.

use std::any::Any;
use std::path::Path;
use std::sync::Arc;

use permanence_api::plugins::from_document;
use permanence_api::routes::API;
use permanence_api::stories::{self, Book, Report};
use serde_json::{Value, json};

use crate::databases::TestDatabase;

/// The challenge panel has most rules, and the legal gateway a few. The others have none on papers or decisions.
fn panels() -> Vec<Value> {
    let mut panels = vec![
        json!({ "code": "challenge_panel", "request_types": ["admission", "care_planning_advice"],
            "sits": { "weekly": ["thursday"] }, "starts_from": "14:00:00", "ends_by": "16:00:00",
            "papers": { "at": { "weekday": "tuesday", "time": "12:00:00", "same_week": true } } }),
        json!({ "code": "legal_gateway_panel", "request_types": ["proceedings", "care_planning_advice"],
            "sits": "as_called", "papers": { "on": "-2 working_days" } }),
        json!({ "code": "permanence_panel", "request_types": ["final_care_plan"], "anchor": "2026-01-15",
            "sits": { "every_days": { "days": 14, "weekday": "thursday" } },
            "starts_from": "10:00:00", "ends_by": "12:00:00", "papers": "not_said" }),
        json!({ "code": "access_to_resources_panel", "request_types": ["therapy"],
            "sits": { "weekly": ["monday"] }, "papers": "not_said" }),
    ];
    for panel in &mut panels {
        let clauses =
            if panel["code"] == "permanence_panel" { json!(["ANY-DAYS-04"]) } else { json!([]) };
        (panel["clauses"], panel["on_bank_holiday"]) = (clauses, json!("skip"));
    }
    panels
}

/// Each rule with its clause, its capability and its panel.
fn rules() -> Vec<(&'static str, &'static str, &'static str, Value)> {
    let (challenge, legal) = ("challenge_panel", "legal_gateway_panel");
    let papers = |required: Value| {
        json!({ "rule": { "checklist": { "given": ["documents"], "required": [required],
            "optional": ["child_chronology"] } } })
    };
    let late = |clause: &str| {
        json!({ "late_papers": { "sitting": "panel_date", "papers": "documents", "only_required": true,
            "required_by": [clause], "flag": "paperwork_late", "returns": "papers_late" } })
    };
    let due = |kind: &str, code: &str, offset: &str, name: &str| {
        json!({ "responsible": "panel_administrator", "creates": { "kind": kind, "code": code, "due": name },
            "concerns": { "not": { "fact": "decided_outside_panel", "is": true } },
            "rule": { "due_date": { "from": [{ "fact": "panel_date", "offset": offset }], "returns": { "due": name } } } })
    };
    let only = |fact: &str, allowed: &[&str], error: &str| json!({ "rule": { "closed_list": { "fact": fact, "allowed": allowed, "error": error } } });
    let ratified = json!({
        "creates": { "kind": "action", "code": "ratify_urgent_decision", "due": "ratification_due_on" },
        "rule": { "target_sitting": { "earliest": { "after": "decided_on" }, "returns": { "target": "ratification_due_on" } } } });
    let signed = json!({ "item": "care_plan", "approval": { "by": ["team_manager"] } });
    let removed = json!({ "rule": late("ANY-PAPERS-02"), "states": { "notify": ["social_worker"] },
        "creates": { "kind": "notice", "code": "removed_from_list", "if_given": "papers_late", "to": "notify", "removes_from_list": true } });
    let sent = json!({ "rule": { "recipients": { "to": ["social_worker"], "sent": "sent_to",
        "returns": { "recipients": "recipients", "missing": "missing_recipients" } } } });
    let noted = json!({ "when": { "fact": "outcome", "is": "noted" },
        "rule": { "must_be_recorded": { "requires": { "fact": "conditions", "known": true }, "flag": "rationale_missing" } } });
    let deferred = json!({ "concerns": { "fact": "deferred_on", "known": true }, "rule": { "target_sitting": {
        "earliest": { "after": "deferred_on" }, "full": "full_sittings", "returns": { "target": "target_panel_on" } } } });
    let head = only("decided_by", &["head_of_service"], "decision_maker_not_authorised");
    let calendar = json!({ "rule": { "sitting_calendar": {
        "flag_date": "off_pattern_panel_date", "flag_time": "off_pattern_panel_time" } } });
    vec![
        ("DAYS-04", "sittings", "permanence_panel", calendar),
        ("PAPERS-01", "paperwork", challenge, papers(signed)),
        ("LATE-01", "paperwork", challenge, json!({ "rule": late("ANY-PAPERS-01") })),
        (
            "SEND-01",
            "booking",
            challenge,
            due("action", "send_papers", "-1 calendar_days", "send_on"),
        ),
        ("URGENT-01", "urgent_decision", challenge, head),
        ("RATIFY-01", "urgent_decision", challenge, ratified.clone()),
        ("NOTED-01", "decision", challenge, noted),
        (
            "MINUTES-01",
            "follow_up",
            challenge,
            due("record", "minutes", "5 working_days", "minutes_due_on"),
        ),
        (
            "MINUTES-02",
            "follow_up",
            challenge,
            due("distribution", "minutes", "7 working_days", "sent_due_on"),
        ),
        ("MINUTES-02", "follow_up", challenge, sent),
        ("PAPERS-02", "paperwork", legal, papers(json!("care_plan"))),
        ("LATE-02", "paperwork", legal, removed),
        (
            "OUTCOME-02",
            "decision",
            legal,
            only("outcome", &["ratified", "supported"], "outcome_not_allowed"),
        ),
        ("RATIFY-02", "urgent_decision", legal, ratified),
        ("DEFER-03", "booking", "access_to_resources_panel", deferred),
    ]
}

fn book() -> Book {
    let (mut clauses, mut all) = (Vec::new(), Vec::new());
    for (id, capability, panel, mut rule) in rules() {
        let id = format!("ANY-{id}");
        let mut concerns = vec![json!({ "fact": "panel", "is": panel })];
        concerns.extend(rule.get("concerns").cloned());
        (rule["clauses"], rule["concerns"]) = (json!([id]), json!({ "all": concerns }));
        all.push(rule);
        clauses.push(json!({ "id": id, "at": "1", "topic": "other", "capability": capability,
            "kind": "rule", "says": "A rule." }));
    }
    clauses.dedup();
    let edition = |edition: Value, panels: &[Value]| {
        json!({ "edition": edition, "clauses": clauses, "panels": panels, "rules": all,
            "facts": { "deferred_on": { "type": "date", "planned": true } } })
    };
    // The resources panel began in May 2018, and ends with 2026.
    let document = json!({
        "council": { "code": "anytown", "name": "Anytown Council", "gss": "E06000099" },
        "editions": [
            edition(json!({ "id": "1", "title": "Panels" }), &panels()[..3]),
            edition(json!({ "id": "2", "title": "Panels", "effective_from": "2018-05-01" }), &panels()),
            edition(json!({ "id": "3", "title": "Panels", "effective_from": "2027-01-01" }), &panels()[..3]),
        ]
    });
    let council = Arc::new(from_document(&document.to_string()).unwrap());
    Book::at(&council, &Path::new(env!("CARGO_MANIFEST_DIR")).join("data/panels")).unwrap()
}

#[track_caller]
fn assert_pass(reports: &[Report]) {
    let outcomes = &reports[0].outcomes;
    let failures: Vec<&str> = outcomes.iter().filter_map(|it| it.failure.as_deref()).collect();
    assert!(!outcomes.is_empty() && failures.is_empty(), "\n{}", failures.join("\n\n"));
}

#[test]
fn the_stories_pass_on_sqlite() {
    assert_pass(&stories::run(&API, &[book()], false).unwrap());
}

#[test]
#[ignore = "needs PostgreSQL: run ./test --all"]
fn the_stories_pass_on_postgres() {
    let database = || -> Result<(String, Box<dyn Any>), String> {
        let database = TestDatabase::postgres();
        Ok((database.url().to_owned(), Box::new(database)))
    };
    assert_pass(&stories::run_on_databases(&API, &[book()], false, &database).unwrap());
}

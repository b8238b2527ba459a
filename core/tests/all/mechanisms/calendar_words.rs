//! The nth weekday, several weekdays, a panel's own anchor and hours, and a cut-off in the week of the sitting.

use permanence_core::PolicyDocument;
use permanence_core::calendar::{CutOff, OnBankHoliday, Pattern, Period};
use permanence_core::rulebook::{CouncilPolicy, Policy};
use serde_json::{Value, json};

use super::trial::{ask, codes, policy_of};

fn panel(more: &Value) -> Value {
    let mut panel = json!({ "code": "permanence_panel", "clauses": ["ANY-RULE-01"],
        "sits": { "weekly": ["thursday"] }, "on_bank_holiday": "skip", "request_types": [],
        "papers": { "at": { "weekday": "tuesday", "time": "12:00:00", "same_week": true } } });
    panel.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    panel
}

fn policy(more: &Value, mechanisms: &[Value]) -> Policy {
    let rule = |rule| json!({ "clauses": ["ANY-RULE-01"], "rule": rule });
    let rules: Vec<Value> = mechanisms.iter().map(rule).collect();
    policy_of("paperwork", &json!({ "panels": [panel(more)], "rules": rules }))
}

#[test]
fn patterns_give_their_days_and_their_words() {
    // May 2026 has five Fridays, and bank holidays on the 4th and the 25th.
    let may = Period::new("2026-05-01".parse().unwrap(), "2026-05-31".parse().unwrap()).unwrap();
    for (sits, days, words) in [
        (
            json!({ "monthly": ["first tuesday", "third tuesday", "last friday"] }),
            vec![5, 19, 29],
            "on the first and third Tuesday and the last Friday of each month",
        ),
        (
            json!({ "monthly": ["fourth thursday", "fourth friday", "last thursday"] }),
            vec![22, 28],
            "on the fourth and last Thursday and the fourth Friday of each month",
        ),
        (json!({ "monthly": ["first monday"] }), vec![], "on the first Monday of each month"),
        (
            json!({ "weekly": ["monday", "thursday"] }),
            vec![7, 11, 14, 18, 21, 28],
            "every Monday and Thursday",
        ),
    ] {
        let pattern: Pattern = serde_json::from_value(sits.clone()).unwrap();
        let found = pattern.dates(may, None, OnBankHoliday::Skip).sittings;
        assert_eq!(found.iter().map(chrono::Datelike::day).collect::<Vec<_>>(), days, "{sits}");
        assert_eq!(pattern.to_string(), words);
        assert_eq!(json!(pattern), sits);
    }
}

#[test]
fn a_wrong_day_is_refused_with_the_closest_word() {
    for (sits, says) in [
        (json!({ "monthly": ["frist tuesday"] }), "`frist`: did you mean `first`?"),
        (json!({ "monthly": ["first teusday"] }), "did you mean `tuesday`?"),
        (json!({ "monthly": ["1st tuesday"] }), "first, second, third, fourth, last"),
        (json!({ "monthly": ["tuesday"] }), "such as `first tuesday`"),
        (json!({ "monthly": ["last friday", "last friday"] }), "listed twice"),
        (json!({ "monthly": [] }), "at least one day"),
        (json!({ "weekly": ["Thursday"] }), "did you mean `thursday`?"),
        (json!({ "weekly": [] }), "at least one day"),
    ] {
        let error = serde_json::from_value::<Pattern>(sits).unwrap_err().to_string();
        assert!(error.contains(says), "{error}");
    }
}

#[test]
fn a_fortnightly_panel_counts_from_its_own_anchor_unless_the_question_has_one() {
    let sits = json!({ "every_days": { "days": 14, "weekday": "thursday" } });
    let target = json!({ "target_sitting": {
        "earliest": { "after": "as_of" }, "returns": { "target": "next_on" } } });
    let policy = policy(&json!({ "sits": sits, "anchor": "2026-01-08" }), &[target]);
    let next = |facts| ask(&policy, "2026-03-02", facts).results["nextOn"].clone();
    assert_eq!(next(json!({})), "2026-03-05");
    assert_eq!(next(json!({ "anchorDate": "2026-01-15" })), "2026-03-12");
}

#[test]
fn an_anchor_or_an_end_that_cannot_be_right_is_refused() {
    let fortnightly = json!({ "every_days": { "days": 14, "weekday": "thursday" } });
    for (more, says) in [
        (json!({ "anchor": "2026-01-08" }), "only a panel that sits every_days"),
        (json!({ "sits": fortnightly, "anchor": "2026-01-09" }), "is a Friday"),
        (json!({ "starts_from": "15:00:00", "ends_by": "09:00:00" }), "ends before it starts"),
    ] {
        let document: PolicyDocument = serde_json::from_value(json!({
            "council": { "code": "anytown", "name": "Anytown", "gss": "E06000099" },
            "editions": [{ "edition": { "id": "1", "title": "Policy" }, "panels": [panel(&more)] }]
        }))
        .unwrap();
        let problems = CouncilPolicy::new(document).unwrap_err();
        assert!(problems.iter().any(|it| it.text.contains(says)), "{problems:?}");
    }
}

#[test]
fn a_cut_off_in_the_same_week_is_the_last_one_before_the_sitting() {
    let at = json!({ "weekday": "tuesday", "time": "12:00:00", "same_week": true });
    let cut_off: CutOff = serde_json::from_value(at).unwrap();
    for (sitting, due) in [("12", "10"), ("11", "10"), ("10", "03"), ("09", "03"), ("15", "10")] {
        let found = cut_off.before(format!("2026-03-{sitting}").parse().unwrap()).unwrap();
        assert_eq!(found.to_string(), format!("2026-03-{due} 12:00:00"));
    }
}

#[test]
fn only_required_papers_are_late_and_from_the_minute_after_the_cut_off() {
    let required = json!({ "checklist": { "given": ["documents"],
        "required": [{ "item": "care_plan", "approval": { "by": ["team_manager"] } }] } });
    let late = json!({ "late_papers": { "sitting": "panel_date", "papers": "documents",
        "required_by": ["ANY-RULE-01"], "only_required": true, "flag": "paperwork_late",
        "returns": "papers_late" } });
    let policy = policy(&json!({}), &[required, late]);
    let paper = |document: &str, time: &str, by: &[&str]| json!({ "document": document, "receivedAt": format!("2026-03-10T{time}Z"), "approvedBy": by });
    let signed = |time| paper("care_plan", time, &["team_manager"]);
    for (as_of, mut facts, is_late) in [
        ("10", json!({ "documents": [signed("12:00:59")] }), false),
        ("10", json!({ "documents": [signed("12:01:00")] }), true),
        (
            "10",
            json!({ "documents": [paper("care_plan", "09:00:00", &[]), signed("14:00:00")] }),
            true,
        ),
        (
            "11",
            json!({ "documents": [signed("11:30:00"), paper("child_chronology", "14:00:00", &[])] }),
            false,
        ),
        ("10", json!({ "documents": [] }), false),
        ("10", json!({ "documents": [], "askedAt": "2026-03-10T12:01:00Z" }), true),
        ("11", json!({ "documents": [] }), true),
        ("11", json!({}), false),
    ] {
        facts["panelDate"] = json!("2026-03-12");
        let answer = ask(&policy, &format!("2026-03-{as_of}"), facts.clone());
        assert_eq!(answer.results["papersLate"], is_late, "{as_of} {facts}");
        assert_eq!(codes(&answer).contains(&"paperwork_late"), is_late, "{as_of} {facts}");
    }
}

//! Deadlines that repeat, and lists of days that meet a deadline.

use permanence_core::Certainty;
use permanence_core::rulebook::Policy;
use serde_json::{Value, json};

use super::derived::own_facts;
use super::trial::{ask, open, policy_with};

fn deadline(mut due: Value, mut rule: Value) -> Result<Policy, Vec<String>> {
    due["from"] = json!([{ "fact": "became_looked_after_on", "offset": "10 working_days" }]);
    due["flag"] = json!("late");
    due["returns"] = json!({ "due": "due", "status": "status" });
    rule["rule"] = json!({ "due_date": due });
    policy_with("exception", json!({ "facts": own_facts() }), rule)
}

fn judge(policy: &Policy, as_of: &str, mut facts: Value) -> String {
    facts["becameLookedAfterOn"] = json!("2026-03-02");
    let results = ask(policy, as_of, facts).results;
    format!("{} {}", results["status"], results["due"]).replace('"', "")
}

#[test]
fn each_day_from_the_anchor_on_starts_the_next_period() {
    let due = json!({ "then_every": "6 weeks", "met_by": ["visits", "moves"] });
    let policy = deadline(due, json!({})).unwrap();
    for (as_of, facts, expected) in [
        ("2026-03-16", json!({ "visits": [] }), "open 2026-03-16"),
        ("2026-03-17", json!({ "visits": ["2026-03-01"] }), "overdue 2026-03-16"),
        ("2026-03-17", json!({ "visits": ["2026-03-18"] }), "overdue 2026-03-16"),
        ("2026-03-17", json!({ "visits": ["2026-03-02"] }), "open 2026-04-13"),
        ("2026-05-14", json!({ "visits": ["2026-04-01", "2026-03-05"] }), "overdue 2026-05-13"),
        (
            "2026-05-14",
            json!({ "visits": ["2026-04-01"], "moves": ["2026-05-14"] }),
            "open 2026-06-25",
        ),
    ] {
        assert_eq!(judge(&policy, as_of, facts.clone()), expected, "{facts}");
    }
    let facts = json!({ "becameLookedAfterOn": "2026-03-02", "visits": ["2026-04-01"] });
    assert_eq!(ask(&policy, "2026-05-14", facts).findings[0].since, "2026-04-01".parse().ok());
}

#[test]
fn a_repeating_step_counts_from_the_day_from_which_steps_are_tracked() {
    for step in ["once", "repeating"] {
        let due = json!({ "then_every": "6 weeks", "met_by": ["visits"] });
        let policy = deadline(due, json!({ "step": step })).unwrap();
        let facts = |visits| json!({ "visits": visits, "stepsTrackedFrom": "2026-06-01" });
        // The first visit was due before that day, so the next has a whole period.
        assert_eq!(judge(&policy, "2026-06-16", facts(json!([]))), "open 2026-07-13");
        assert_eq!(judge(&policy, "2026-07-14", facts(json!([]))), "overdue 2026-07-13");
        assert_eq!(judge(&policy, "2026-06-16", facts(json!(["2026-03-05"]))), "open 2026-07-13");
    }
}

#[test]
fn a_period_before_the_records_begin_cannot_be_known() {
    let due = json!({ "then_every": "6 weeks", "met_by": ["moves"] });
    let policy = deadline(due, json!({ "if_unknown": "report" })).unwrap();
    let answer = |moves: Value| {
        let facts = json!({ "becameLookedAfterOn": "2026-03-02", "moves": moves, "movesKnownFrom": "2026-04-01" });
        ask(&policy, "2026-06-01", facts)
    };
    assert_eq!(open(&answer(json!([]))), (Certainty::CannotBeKnown, vec!["moves"]));
    assert_eq!(open(&answer(json!(["2026-04-01"]))).0, Certainty::Certain);
}

#[test]
fn a_list_meets_a_single_deadline_on_its_first_day() {
    let visits = json!({ "visits": ["2026-03-20", "2026-02-02"] });
    for (since_start, expected) in [(false, "completed_on_time"), (true, "completed_late")] {
        let policy =
            deadline(json!({ "met_by": ["visits"], "since_start": since_start }), json!({}));
        assert_eq!(
            judge(&policy.unwrap(), "2026-04-01", visits.clone()),
            format!("{expected} 2026-03-16")
        );
    }
}

#[test]
fn a_deadline_that_cannot_repeat_is_refused() {
    for due in [
        json!({ "then_every": "6 weeks" }),
        json!({ "then_every": "0 weeks", "met_by": ["visits"] }),
        json!({ "then_every": "6 weeks", "met_by": ["visits"], "flag_late": true }),
    ] {
        let problems = deadline(due, json!({})).unwrap_err();
        assert!(problems.len() == 1 && problems[0].contains("then_every"), "{problems:?}");
    }
}

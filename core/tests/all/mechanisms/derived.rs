//! Derived facts: their values, what is in doubt about them, and what findings say about them.

use permanence_core::rulebook::Policy;
use permanence_core::{Answer, Certainty, Facts, unused};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use super::trial::{ask, day, open, policy_with};

pub fn own_facts() -> Value {
    let members = json!({ "planned": "boolean", "carer": "text", "left_on": "date" });
    json!({
        "moves": { "type": { "dated": { "key": "moved_on", "members": members } } },
        "moves_known_from": { "type": "date" },
        "visits": { "type": { "list": "date" } },
        "visitors": { "type": { "list": "text" } },
        "visited": { "type": "answer" },
        "heard_on": { "type": "date" }
    })
}

fn with(derived: Value, rule: Value) -> Policy {
    policy_with("exception", json!({ "facts": own_facts(), "derived": derived }), rule).unwrap()
}

/// The value of the derived fact `it` on 2 March 2026, or "unknown".
fn value(derived: &Value, facts: Value) -> Value {
    let unknown = json!({ "when": { "fact": "it", "absent": true }, "gives": { "unknown": true } });
    let rule = json!({ "rule": { "lookup": { "rows": [unknown], "repeats": { "it": "it" } } } });
    let results = ask(&with(derived.clone(), rule), "2026-03-02", facts).results;
    if results.contains_key("unknown") { json!("unknown") } else { results["it"].clone() }
}

fn recent_moves() -> Value {
    json!({ "recent_moves": { "means": "Moves in the last year.", "count": "moves",
        "where": [{ "member": "moved_on", "within_last": "12 calendar_months" }] } })
}

fn stability() -> Policy {
    let rule = json!({ "when": { "fact": "recent_moves", "at_least": 2 }, "if_unknown": "report",
        "rule": { "must_be_recorded": { "requires": { "fact": "heard_on", "known": true }, "flag": "unstable" } } });
    with(recent_moves(), rule)
}

#[test]
fn a_count_is_compared_as_a_range_and_shown_in_the_finding() {
    let judge = |as_of: &str, moves: Value, from: Value| -> Answer {
        ask(&stability(), as_of, json!({ "moves": moves, "movesKnownFrom": from, "heardOn": null }))
    };
    let two = json!(["2025-06-02", "2025-11-03"]);
    let answer = judge("2026-03-02", two.clone(), Value::Null);
    assert_eq!(open(&answer), (Certainty::Certain, vec![]));
    assert_eq!(answer.findings[0].evidence["recentMoves"], 2);
    assert_eq!(judge("2026-06-01", two.clone(), Value::Null).findings.len(), 1);
    assert!(judge("2026-06-02", two.clone(), Value::Null).findings.is_empty());
    assert!(judge("2025-11-02", two.clone(), Value::Null).findings.is_empty());

    let one = json!(["2025-11-03"]);
    let answer = judge("2026-03-02", one.clone(), json!("2025-10-01"));
    assert_eq!(open(&answer), (Certainty::CannotBeKnown, vec!["moves"]));
    assert_eq!(answer.findings[0].evidence["recentMoves"], json!({ "atLeast": 1, "atMost": null }));
    // The records cover the whole year, or the moves in them are enough.
    assert!(judge("2026-03-02", one.clone(), json!("2025-03-03")).findings.is_empty());
    assert_eq!(judge("2026-03-02", one, json!("2025-03-04")).findings.len(), 1);
    assert_eq!(open(&judge("2026-03-02", two, json!("2025-05-01"))).0, Certainty::Certain);
}

#[test]
fn entries_are_taken_in_the_order_of_their_days() {
    let moves = json!([
        { "movedOn": "2025-11-03", "carer": "Carer B", "planned": true, "leftOn": "2026-04-01" },
        { "movedOn": "2026-04-01", "carer": "Carer C", "planned": true },
        { "movedOn": "2025-06-02", "carer": "Carer A", "planned": false }
    ]);
    let planned = json!([{ "member": "planned", "is": true }]);
    for (it, expected) in [
        (json!({ "first": "moved_on" }), json!("2025-06-02")),
        (json!({ "first": "moved_on", "where": planned }), json!("2025-11-03")),
        (json!({ "first": "moved_on", "offset": "1 weeks" }), json!("2025-06-09")),
        (json!({ "last": "moved_on" }), json!("2025-11-03")),
        (json!({ "last": "moved_on", "planned": true }), json!("2026-04-01")),
        (json!({ "last": "carer", "dated_by": "moved_on" }), json!("Carer B")),
        (json!({ "nth": "moved_on", "position": 2 }), json!("2025-11-03")),
        (json!({ "nth": "moved_on", "position": 3 }), Value::Null),
        (json!({ "all": "carer", "dated_by": "moved_on" }), json!(["Carer B", "Carer A"])),
        (json!({ "all": "planned", "planned": true, "distinct": true }), json!([true, false])),
    ] {
        let mut derived = json!({ "it": it });
        derived["it"]["of"] = json!("moves");
        assert_eq!(value(&derived, json!({ "moves": moves })), expected, "{derived}");
    }
}

#[test]
fn a_value_is_unknown_only_if_a_missing_entry_could_change_it() {
    let planned = json!([{ "member": "planned", "is": true }]);
    let last = json!({ "it": { "last": "moved_on", "of": "moves", "where": planned } });
    let sure = json!({ "movedOn": "2025-11-03", "planned": true });
    for (facts, expected) in [
        (json!({}), json!("unknown")),
        (json!({ "moves": [] }), Value::Null),
        (json!({ "moves": null }), Value::Null),
        (json!({ "moves": [], "movesKnownFrom": "2025-01-01" }), json!("unknown")),
        (json!({ "moves": [sure], "movesKnownFrom": "2025-01-01" }), json!("2025-11-03")),
        (json!({ "moves": [sure], "movesKnownFrom": "2025-12-01" }), json!("unknown")),
        (json!({ "moves": [sure, "2025-06-02"] }), json!("2025-11-03")),
        (json!({ "moves": [sure, "2025-12-01"] }), json!("unknown")),
    ] {
        assert_eq!(value(&last, facts.clone()), expected, "{facts}");
    }
    let mut lenient = last;
    lenient["it"]["if_unknown"] = json!("ignore");
    assert_eq!(value(&lenient, json!({})), Value::Null);
    assert_eq!(value(&lenient, json!({ "moves": [sure, "2025-12-01"] })), "2025-11-03");
}

#[test]
fn a_clock_from_a_first_entry_may_have_started_earlier_or_may_not_be_known() {
    let derived = json!({ "first_move_on": { "first": "moved_on", "of": "moves" } });
    let policy = with(
        derived,
        json!({ "rule": { "due_date": { "from": [{ "fact": "first_move_on", "offset": "1 weeks" }],
            "started_when": { "fact": "looked_after", "is": true }, "flag": "late" } } }),
    );
    let judge = |facts| ask(&policy, "2026-03-02", facts);
    assert_eq!(open(&judge(json!({ "moves": ["2025-11-03"] }))).0, Certainty::Certain);
    let late_records = json!({ "moves": ["2025-11-03"], "movesKnownFrom": "2025-10-01" });
    assert_eq!(open(&judge(late_records)), (Certainty::AtLeast, vec![]));
    let answer = judge(json!({ "lookedAfter": true }));
    assert_eq!(open(&answer), (Certainty::CannotBeKnown, vec!["moves"]));
}

#[test]
fn dates_conditions_and_choices_have_names() {
    let dates = json!(["heard_on", { "fact": "matched_on", "offset": "1 weeks" }]);
    let both = json!({ "heardOn": "2026-01-05", "matchedOn": "2026-02-28" });
    let one = json!({ "heardOn": "2026-01-05" });
    let holds = json!({ "holds": { "fact": "matched_on", "after": "heard_on" } });
    let choices = json!({ "first_of": ["matched_on",
        { "when": { "fact": "looked_after", "yes": false }, "fact": "heard_on" }, { "value": "waits" }] });
    for (it, facts, expected) in [
        (json!({ "earliest": dates }), &both, json!("2026-01-05")),
        (json!({ "latest": dates }), &both, json!("2026-03-07")),
        (json!({ "latest": dates }), &one, json!("unknown")),
        (json!({ "latest": dates, "if_unknown": "ignore" }), &one, json!("2026-01-05")),
        (
            json!({ "earliest": dates }),
            &json!({ "heardOn": "2026-04-01", "matchedOn": null }),
            Value::Null,
        ),
        (json!({ "date": "heard_on", "offset": "18 years" }), &one, json!("2044-01-05")),
        (json!({ "date": "matched_on", "offset": "18 years" }), &one, json!("unknown")),
        (holds.clone(), &both, json!(true)),
        (holds, &one, json!("unknown")),
        (choices.clone(), &both, json!("2026-02-28")),
        (choices.clone(), &one, json!("2026-01-05")),
        (choices, &json!({ "lookedAfter": true }), json!("waits")),
        (json!({ "first_of": ["matched_on", "heard_on"] }), &json!({}), json!("unknown")),
        (
            json!({ "first_of": ["matched_on", "heard_on"] }),
            &json!({ "heardOn": null }),
            Value::Null,
        ),
    ] {
        assert_eq!(value(&json!({ "it": it }), facts.clone()), expected, "{it} {facts}");
    }
}

#[test]
fn derived_facts_read_each_other_and_find_entries_missing_from_another_list() {
    let derived = json!({
        "it": { "all": "carer", "of": "short_stays", "where": [{ "not": { "member": "carer", "among": "visitors" } }] },
        "short_stays": { "entries": "moves",
            "where": [{ "member": "left_on", "before": { "member": "moved_on", "offset": "4 weeks" } }] }
    });
    let stay = |carer, left| json!({ "movedOn": "2025-06-02", "leftOn": left, "carer": carer });
    let moves = [
        stay("Carer A", "2025-06-09"),
        stay("Carer B", "2025-06-29"),
        stay("Carer C", "2025-06-30"),
    ];
    let facts = json!({ "moves": moves, "visitors": ["carer a"] });
    assert_eq!(value(&derived, facts), json!(["Carer B"]));
}

#[test]
fn one_entry_is_kept_for_each_value_of_a_member() {
    let stay = |on, carer| json!({ "movedOn": on, "carer": carer });
    let moves = json!({ "moves": [
        stay("2025-01-06", "Carer A"), stay("2025-02-03", "Carer B"), stay("2025-03-03", "Carer A"), "2025-04-07", "2025-05-05"] });
    let days = json!({ "it": { "all": "moved_on", "of": "moves", "one_per": "carer" } });
    assert_eq!(
        value(&days, moves),
        json!(["2025-03-03", "2025-02-03", "2025-04-07", "2025-05-05"])
    );
}

#[test]
fn one_form_of_a_fact_is_taken_by_its_type() {
    let derived = json!({ "it": { "first": "date", "of": "visited", "if_unknown": "ignore" } });
    assert_eq!(value(&derived, json!({ "visited": "2025-01-06" })), "2025-01-06");
    assert_eq!(value(&derived, json!({ "visited": true })), Value::Null);
}

#[test]
fn callers_see_and_send_only_the_underlying_facts() {
    let (policy, clause) = (stability(), "ANY-RULE-01".parse().unwrap());
    let read: Vec<String> = policy.facts_of(&clause).iter().map(ToString::to_string).collect();
    assert_eq!(read, ["heard_on", "moves", "moves_known_from"]);
    let sent = json!({ "moves": [], "visits": [] });
    assert_eq!(unused::by_clause(&policy, &clause, sent.as_object().unwrap()), ["visits"]);
    let sent = json!({ "recentMoves": 2 });
    let errors = Facts::read(sent.as_object().unwrap(), policy.dictionary()).unwrap_err();
    assert_eq!((errors[0].pointer.as_str(), errors[0].code), ("/recentMoves", "derived_fact"));
    assert!(errors[0].message.ends_with("moves, movesKnownFrom"), "{errors:?}");
}

#[test]
fn a_count_is_worked_out_again_for_the_last_day_of_the_data() {
    let judge = |moves: Value| {
        let facts = json!({ "moves": moves, "heardOn": null, "recordsKnownTo": "2025-12-31" });
        ask(&stability(), "2026-03-02", facts)
    };
    assert_eq!(open(&judge(json!(["2025-06-02", "2025-11-03"]))).0, Certainty::Certain);
    let answer = judge(json!(["2025-06-02", "2026-01-05"]));
    assert_eq!(open(&answer), (Certainty::CannotBeKnown, vec!["recordsKnownTo"]));
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(24), cases: 128, ..ProptestConfig::default() })]

    /// Gives the rules a history without its early entries and without some members.
    #[test]
    fn the_range_of_a_count_contains_the_true_count(
        history in prop::collection::vec((0i64..900, any::<bool>(), prop::bool::weighted(0.8)), 0..8),
        known_from in prop::option::of(0i64..900),
        limit in 0usize..4,
    ) {
        let derived = json!({ "unplanned": { "count": "moves", "where": [
            { "member": "moved_on", "within_last": "400 calendar_days" }, { "member": "planned", "is": false }] } });
        let rule = |requires| json!({ "if_unknown": "report", "rule": { "must_be_recorded": {
            "requires": requires, "flag": "moves", "returns": { "met": "met" } } } });
        let truth = history.iter().filter(|(on, planned, _)| (401..=800).contains(on) && !planned).count();
        let seen = history.iter().filter(|(on, ..)| Some(*on) >= known_from).map(|(on, planned, is_recorded)| {
            if *is_recorded { json!({ "movedOn": day(*on), "planned": planned }) } else { json!(day(*on)) }
        });
        let facts = json!({ "moves": seen.collect::<Vec<_>>(), "movesKnownFrom": known_from.map(day) });
        let judge = |requires| ask(&with(derived.clone(), rule(requires)), &day(800).to_string(), facts.clone());

        let shown = judge(json!({ "fact": "unplanned", "at_most": -1 })).findings[0].evidence["unplanned"].clone();
        let bound = |name: &str| shown.as_u64().or(shown[name].as_u64()).map_or(usize::MAX, |n| n as usize);
        let (least, most) = (bound("atLeast"), bound("atMost"));
        prop_assert!(least <= truth && truth <= most, "{shown} {truth}");
        let met = judge(json!({ "fact": "unplanned", "at_least": limit })).results["met"].as_bool();
        prop_assert_eq!(met, (limit <= least || most < limit).then_some(truth >= limit));
    }
}

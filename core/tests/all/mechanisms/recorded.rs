//! The facts that a rulebook derives from a child's records.

use permanence_core::care::{CareValue, Timeline};
use permanence_core::contract::record::{Record, RecordKind};
use permanence_core::rulebook::{CouncilPolicy, Problem, current_facts};
use serde_json::{Value, json};

fn policy(recorded: Value) -> Result<CouncilPolicy, Vec<Problem>> {
    let document = json!({
        "council": { "code": "anytown", "name": "Anytown", "gss": "E06000099" },
        "editions": [{
            "edition": { "id": "1", "title": "Policy of Anytown" },
            "facts": {
                "heard_on": { "type": "date" }, "moved_on": { "type": "date" },
                "tracked": { "type": "boolean" }, "hearings": { "type": "integer" },
                "days": { "type": { "list": "date" } },
                "visit_on": { "type": "date", "aliases": ["visit_date"] }
            },
            "recorded": recorded
        }]
    });
    CouncilPolicy::new(serde_json::from_value(document).unwrap())
}

fn record(kind: RecordKind, date: &str) -> Record {
    Record::new(kind, date.parse().unwrap())
}

/// Out of order, as a late entry leaves them.
fn records() -> Vec<Record> {
    vec![
        record(RecordKind::Decision, "2026-03-04").with("outcome", "approved"),
        record(RecordKind::Decision, "2026-01-07")
            .with("outcome", "approved")
            .with("visit_date", "2026-01-20"),
        record(RecordKind::Decision, "2026-04-01").with("outcome", "deferred"),
        record(RecordKind::TrackerEntry, "2026-02-01").with("left_on", "2026-05-01"),
        record(RecordKind::FollowUp, "2026-04-08").with("sent_to", ["parent", "team_manager"]),
    ]
}

/// The one fact that the entries give; `known` is what other sources say.
fn derived(recorded: Value, as_of: &str, known: Value) -> Option<Value> {
    let policy = policy(recorded).unwrap();
    let known = known.as_object().into_iter().flatten();
    let known: Vec<_> = known.map(|(name, it)| (name, CareValue::from(it))).collect();
    let facts = current_facts(
        records().iter(),
        policy.editions()[0].dictionary(),
        &Timeline::default(),
        as_of.parse().unwrap(),
        |name| known.iter().find(|it| it.0 == name.as_str()).map(|it| &it.1),
    );
    facts.into_values().next().map(|told| told.value.to_json())
}

fn heard(more: Value) -> Value {
    let mut entry = json!({ "fact": "heard_on", "from": "decision", "member": "date" });
    entry.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    json!([entry])
}

#[test]
fn an_entry_selects_records_and_takes_a_value() {
    let sent = |to: Value| json!([{ "fact": "tracked", "from": "follow_up", "where": { "sent_to": to }, "take": "any" }]);
    let table = [
        (heard(json!({})), json!("2026-04-01")),
        (heard(json!({ "take": "first" })), json!("2026-01-07")),
        (heard(json!({ "where": { "postponed": false } })), json!("2026-03-04")),
        (heard(json!({ "unless": { "outcome": ["deferred", "rejected"] } })), json!("2026-03-04")),
        (heard(json!({ "where": { "outcome": "rejected" }, "or_none": true })), json!(null)),
        (
            heard(json!({ "fact": "days", "take": "all", "where": { "favourable": true } })),
            json!(["2026-01-07", "2026-03-04"]),
        ),
        (json!([{ "fact": "hearings", "from": "decision", "take": "count" }]), json!(3)),
        (json!([{ "fact": "visit_on", "from": "decision" }]), json!("2026-01-20")),
        (sent(json!(["parent", "child"])), json!(true)),
        (sent(json!("child")), json!(false)),
    ];
    for (recorded, expected) in table {
        assert_eq!(
            derived(recorded.clone(), "2026-06-01", json!({})),
            Some(expected),
            "{recorded}"
        );
    }
}

#[test]
fn a_record_and_its_later_steps_count_from_their_own_days() {
    let tracked = json!([{ "fact": "tracked", "from": "tracker_entry", "where": { "left_on": null }, "take": "any" }]);
    let days =
        [("2026-01-31", false), ("2026-02-01", true), ("2026-04-30", true), ("2026-05-01", false)];
    for (day, expected) in days {
        assert_eq!(derived(tracked.clone(), day, json!({})), Some(json!(expected)), "{day}");
    }
}

#[test]
fn records_before_the_start_do_not_count() {
    let first = heard(json!({ "take": "first", "since": "moved_on" }));
    let since = |day: &str| derived(first.clone(), "2026-06-01", json!({ "moved_on": day }));
    assert_eq!(since("2026-03-04"), Some(json!("2026-03-04")));
    assert_eq!(since("2026-04-02"), None);
}

#[test]
fn having_no_record_gives_way_to_any_other_source() {
    let entry = heard(json!({ "or_none": true }));
    assert_eq!(derived(entry.clone(), "2026-01-01", json!({})), Some(json!(null)));
    assert_eq!(derived(entry, "2026-01-01", json!({ "heard_on": "2025-06-04" })), None);
}

#[test]
fn an_entry_that_could_never_work_is_rejected() {
    let table = [
        (json!({ "member": "dated" }), "dated is not a member of the record. Did you mean date?"),
        (json!({ "where": { "outcome": "endorsed_twice" } }), "endorsed_twice is not a"),
        (json!({ "fact": "herd_on" }), "herd_on is not a fact. Did you mean heard_on?"),
        (json!({ "since": "move_on" }), "move_on is not a fact. Did you mean moved_on?"),
        (json!({ "take": "count" }), "which heard_on cannot have"),
        (json!({ "value": "2026-01-01" }), "only one of"),
    ];
    for (mistake, expected) in table {
        let problems = policy(heard(mistake)).unwrap_err();
        assert!(problems.iter().any(|it| it.text.contains(expected)), "{expected}: {problems:?}");
    }
}

//! How often something happened in a period.

use permanence_core::rulebook::Policy;
use proptest::prelude::*;
use serde_json::{Value, json};

use super::trial::{ask, day, policy_with_facts};

/// Counts urgent decisions: a list of them, and those of all decisions that are marked so.
fn urgent_decisions() -> Policy {
    let decisions = json!({ "type": { "list": { "record": {
        "decided_on": "date", "ended_on": "date", "urgent": "boolean" } } } });
    let facts = json!({ "urgent_decisions": decisions, "all_decisions": decisions });
    policy_with_facts(
        "report",
        facts,
        json!({ "rule": { "count": { "events": "urgent_decisions", "also_in": "all_decisions",
            "marked": "urgent", "on": "decided_on", "returns": "urgent_count" } } }),
    )
}

fn count(as_of: &str, facts: Value) -> Value {
    ask(&urgent_decisions(), as_of, facts).results["urgentCount"].clone()
}

#[test]
fn events_count_by_their_day_and_their_mark() {
    let on = |day: &str| json!({ "decidedOn": day });
    let marked = |urgent: bool| json!({ "decidedOn": "2025-02-01", "urgent": urgent });
    for (facts, expected) in [
        (json!({ "urgentDecisions": [on("2024-12-31"), on("2025-01-01"), on("2025-03-31")] }), 2),
        (json!({ "urgentDecisions": [on("2025-04-01")] }), 0),
        (json!({ "urgentDecisions": [marked(true), marked(false)] }), 1),
        (json!({ "allDecisions": [marked(true), marked(false), on("2025-02-01")] }), 1),
        (json!({ "urgentDecisions": [on("2025-02-01")], "allDecisions": [marked(true)] }), 2),
        // Its day is missing, so nothing says that it lies outside the period.
        (json!({ "urgentDecisions": [{ "urgent": true }] }), 1),
        // Only the day of the decision matters.
        (json!({ "urgentDecisions": [{ "decidedOn": "2025-02-01", "endedOn": "2030-01-01" }] }), 1),
        (json!({}), 0),
    ] {
        let mut facts = facts;
        facts["from"] = json!("2025-01-01");
        facts["to"] = json!("2025-03-31");
        assert_eq!(count("2025-06-01", facts.clone()), expected, "{facts}");
    }
}

#[test]
fn what_lies_ahead_has_not_happened() {
    let facts = json!({ "urgentDecisions": [{ "decidedOn": "2025-02-01" }] });
    assert_eq!(count("2025-01-31", facts.clone()), 0);
    assert_eq!(count("2025-02-01", facts), 1);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    /// The months of a year together count what the year counts.
    #[test]
    fn the_months_make_the_year(days in proptest::collection::vec(0i64..365, 0..12)) {
        let decisions: Vec<Value> =
            days.iter().map(|number| json!({ "decidedOn": day(366 + number) })).collect();
        let of = |period: Value| {
            let mut facts = period;
            facts["urgentDecisions"] = json!(decisions);
            count("2002-01-01", facts).as_u64().unwrap()
        };
        let months: u64 = (1..=12).map(|month| of(json!({ "month": format!("2001-{month:02}") }))).sum();
        prop_assert_eq!(months, of(json!({ "year": 2001 })));
        prop_assert_eq!(months, u64::try_from(days.len()).unwrap());
    }
}

//! Tests which value is chosen when several sources give the same fact about a child.

#![allow(clippy::unwrap_used)]
use serde_json::{Value, json};

use super::*;

fn day(text: &str) -> NaiveDate {
    text.parse().unwrap()
}

/// `name~` marks a date that may be earlier.
fn account(by: FactSource, known_on: &str, facts: Value) -> Account {
    let sourced = |(name, value): (&String, &Value)| {
        let sourced = SourcedValue {
            value: value.into(),
            known_on: day(known_on),
            may_be_earlier: name.ends_with('~'),
        };
        (name.trim_end_matches('~').into(), sourced)
    };
    Account { by, facts: facts.as_object().unwrap().iter().map(sourced).collect() }
}

fn values(accounts: &[Account]) -> Value {
    let settled = settle(accounts).into_iter().filter(|(name, _)| name != "records_known_to");
    settled.map(|(name, fact)| (name.to_string(), fact.sourced.value.to_json())).collect()
}

#[test]
fn the_later_day_counts_then_the_order_of_sources() {
    let legal = |status: &str| json!({ "legal_status": status });
    let march = account(FactSource::Ssda903, "2025-03-31", legal("section_20"));
    let october = account(FactSource::AnnexA, "2025-10-01", legal("care_order"));
    let both = [march.clone(), october.clone()];
    assert_eq!(values(&both), legal("care_order"));
    let same_day = account(FactSource::AnnexA, "2025-03-31", legal("care_order"));
    assert_eq!(values(&[same_day, march]), legal("section_20"));
    let recorded = account(FactSource::Api, "2024-01-01", legal("remand"));
    assert_eq!(values(&[october, recorded]), legal("remand"));
}

#[test]
fn facts_that_belong_together_are_not_mixed_where_sources_differ() {
    let old = account(
        FactSource::Ssda903,
        "2025-03-31",
        json!({ "placement_type": "foster_placement", "provider_type": "in_house", "matched": false }),
    );
    let moved = json!({ "placement_type": "residential", "placement_started_on": "2025-06-01" });
    let moved_account = account(FactSource::AnnexA, "2025-10-01", moved.clone());
    assert_eq!(values(&[old.clone(), moved_account]), moved);
    let same =
        account(FactSource::AnnexA, "2025-10-01", json!({ "placement_type": "foster_placement" }));
    assert_eq!(values(&[old, same])["provider_type"], "in_house");
}

#[test]
fn a_date_that_may_be_earlier_is_replaced_by_an_earlier_one() {
    let whole = account(
        FactSource::Ssda903,
        "2025-03-31",
        json!({ "placement_started_on": "2023-01-10", "placement_type": "foster_placement" }),
    );
    let latest = |on: &str| {
        let facts = json!({ "placement_started_on~": on, "placement_type": "foster_placement" });
        account(FactSource::AnnexA, "2025-10-01", facts)
    };
    let started = |on| values(&[whole.clone(), latest(on)])["placement_started_on"].clone();
    // The child came back from a holiday, and the return has the earlier days of the placement.
    assert_eq!(started("2025-02-01"), "2023-01-10");
    // The child moved after the date of the return.
    assert_eq!(started("2025-06-01"), "2025-06-01");
}

#[test]
fn the_latest_review_is_added_to_those_of_a_return() {
    let returned = json!({
        "reviews": [{ "reviewOn": "2024-05-02", "reviewNumber": 1 }, { "reviewOn": "2024-07-30", "reviewNumber": 2 }],
        "reviews_known_to": "2025-03-31",
    });
    let returned = account(FactSource::Ssda903, "2025-03-31", returned);
    let listed = |on: &str| {
        let facts = json!({ "reviews": [{ "reviewOn": on }], "reviews_known_from": on, "reviews_known_to": "2025-10-01" });
        values(&[returned.clone(), account(FactSource::AnnexA, "2025-10-01", facts)])
    };
    let after = listed("2025-07-10");
    assert_eq!(after["reviews"].as_array().unwrap().len(), 3);
    assert_eq!(after["reviews"][2], json!({ "reviewOn": "2025-07-10" }));
    assert_eq!(after["reviews_known_from"], "2025-07-10");
    assert_eq!(after["reviews_known_to"], "2025-10-01");
    // The same review, recorded a day apart, counts once; and there has been none since.
    let same = listed("2024-07-31");
    assert_eq!(same["reviews"].as_array().unwrap().len(), 2);
    assert_eq!(same.get("reviews_known_from"), None);
    assert_eq!(same["reviews_known_to"], "2025-10-01");
}

#[test]
fn the_code_of_an_import_is_not_mistaken_for_an_api_caller() {
    for teller in FactSource::ALL {
        assert_eq!(FactSource::of(teller.as_str()), teller);
    }
    assert_eq!(FactSource::of("case system"), FactSource::Api);
}

#[test]
fn of_two_sources_of_one_day_that_with_a_return_to_care_counts() {
    let left = json!({ "looked_after": false, "left_care_on": "2025-09-01" });
    let left = account(FactSource::Ssda903, "2026-03-02", left);
    for (began, is_in_care) in [("2026-01-10", true), ("2025-01-10", false)] {
        let listed = json!({ "looked_after": true, "became_looked_after_on": began });
        let listed = account(FactSource::AnnexA, "2026-03-02", listed);
        assert_eq!(values(&[left.clone(), listed])["looked_after"], is_in_care);
    }
}

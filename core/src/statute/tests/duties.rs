//! Tests which statutory duties a child has, on the days just before and after each time limit.

use chrono::NaiveDate;
use serde_json::{Value, json};

use super::{certain, dates, found};
use crate::evaluation::{Certainty, Finding};

/// A child in care since 2 April 2025 with a plan, the first two reviews, these later ones, and more facts.
fn child(later: &[&str], more: Value) -> Value {
    let days = ["2025-04-22", "2025-07-15"].iter().chain(later).zip(1..);
    let reviews: Value = days.map(|(on, n)| json!({ "reviewOn": on, "reviewNumber": n })).collect();
    let facts = json!({ "becameLookedAfterOn": "2025-04-02", "hasPermanencePlan": true, "reviews": reviews });
    with(facts, more)
}

pub(super) fn with(mut facts: Value, more: Value) -> Value {
    facts.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    facts
}

/// The same child as an Annex A list of 1 December 2026 shows them, with only the latest review.
fn listed(review: &str, more: Value) -> Value {
    let list = json!({ "reviews": [{ "reviewOn": review }], "reviewsKnownFrom": review,
        "reviewsKnownTo": "2026-12-01" });
    with(child(&[], list), more)
}

pub(super) fn of(clause: &str, as_of: &str, facts: &Value) -> Option<Finding> {
    found(as_of, facts.clone()).into_iter().find(|it| it.clauses[0].as_str() == clause)
}

/// Checks that `last` is the last day in time, and returns the finding of the day after it.
#[track_caller]
pub(super) fn due(clause: &str, last: &str, certainty: Certainty, facts: &Value) -> Finding {
    let day: NaiveDate = last.parse().unwrap();
    assert_eq!(of(clause, last, facts), None);
    let finding = of(clause, &day.succ_opt().unwrap().to_string(), facts).unwrap();
    assert_eq!((finding.due_on, finding.certainty), (Some(day), certainty));
    finding
}

#[test]
fn an_adoptive_placement_is_reviewed_after_four_weeks_three_months_and_six_months() {
    let placed = json!({ "placedForAdoptionOn": "2025-08-20", "placementOrderOn": "2025-07-20",
        "hasPermanencePlan": false });
    for (reviews, clause, last) in [
        (&["2025-08-19"][..], "ENG-ADOPTION-03", "2025-09-17"),
        (&["2025-09-17"], "ENG-ADOPTION-04", "2025-12-17"),
        (&["2025-10-01"], "ENG-ADOPTION-04", "2026-01-01"),
        (&["2025-09-17", "2025-12-01"], "ENG-ADOPTION-05", "2026-06-01"),
    ] {
        let facts = child(reviews, placed.clone());
        due(clause, last, Certainty::Certain, &facts);
        assert_eq!(found("2026-12-01", facts.clone()).len(), 1, "no other clause applies");
        assert_eq!(
            found("2026-12-01", with(facts, json!({ "adoptionOrderOn": "2026-12-01" }))),
            []
        );
    }
}

#[test]
fn a_placement_order_brings_the_next_review_forward() {
    let order = json!({ "placementOrderOn": "2025-10-20" });
    let facts = child(&["2025-10-15"], order.clone());
    due("ENG-ADOPTION-01", "2026-01-20", Certainty::Certain, &facts);
    due("ENG-REVIEW-03", "2026-04-15", Certainty::Certain, &facts);
    let consent = with(facts.clone(), json!({ "adoptionConsentOn": "2025-10-16" }));
    due("ENG-ADOPTION-01", "2026-01-16", Certainty::Certain, &consent);
    let revoked = with(facts, json!({ "placementOrderRevokedOn": "2026-02-01" }));
    assert_eq!(certain("2026-01-31", revoked.clone()), ["ENG-ADOPTION-01"]);
    assert_eq!(found("2026-02-01", revoked), []);
    let reviewed = child(&["2025-12-01"], order);
    let one = due("ENG-ADOPTION-02", "2026-06-01", Certainty::Certain, &reviewed);
    assert_eq!(
        one.matter,
        due("ENG-REVIEW-03", "2026-06-01", Certainty::Certain, &reviewed).matter
    );
}

#[test]
fn an_order_or_a_placement_without_its_day_asks_for_the_day() {
    for (more, missing) in [
        (json!({ "legalStatus": "placement_order" }), "placementOrderOn"),
        (json!({ "placementType": "adoptive_placement" }), "placedForAdoptionOn"),
    ] {
        assert!(found("2025-10-01", child(&[], more))[0].missing.contains(&missing.to_owned()));
    }
}

#[test]
fn nine_months_without_a_placement_need_an_explanation() {
    let facts = child(&["2026-01-10", "2026-07-01"], json!({ "placementOrderOn": "2025-10-20" }));
    let finding = due("ENG-ADOPTION-06", "2026-07-20", Certainty::CannotBeKnown, &facts);
    assert_eq!(finding.missing, ["placementDelayReviewedOn"]);
    let reviewed = |on: Value| with(facts.clone(), json!({ "placementDelayReviewedOn": on }));
    due("ENG-ADOPTION-06", "2026-07-20", Certainty::Certain, &reviewed(Value::Null));
    assert_eq!(found("2026-07-21", reviewed(json!("2026-07-01"))), []);
}

#[test]
fn a_return_from_adopters_is_reviewed_between_day_28_and_day_42() {
    let back = json!({ "placementOrderOn": "2025-07-20", "placedForAdoptionOn": "2025-08-20",
        "returnedFromAdoptersOn": "2026-03-01" });
    for reviews in [&[][..], &["2026-03-28"]] {
        let facts = child(reviews, back.clone());
        assert_eq!(found("2026-04-12", facts.clone()), []);
        assert_eq!(certain("2026-04-13", facts), ["ENG-ADOPTION-07"]);
    }
    let held = child(&["2026-03-29"], back);
    assert_eq!(found("2026-09-29", held.clone()), []);
    due("ENG-REVIEW-03", "2026-09-29", Certainty::Certain, &held);
}

#[test]
fn the_latest_review_of_a_list_settles_the_next() {
    let placed = || json!({ "placedForAdoptionOn": "2025-08-20" });
    let older_return = || json!({ "secondStatutoryReviewOn": null });
    for (review, more, clause, last, certainty) in [
        ("2025-04-22", json!({}), "ENG-REVIEW-02", "2025-07-22", Certainty::Certain),
        ("2025-07-15", older_return(), "ENG-REVIEW-03", "2026-01-15", Certainty::Certain),
        ("2025-07-15", placed(), "ENG-ADOPTION-03", "2025-09-17", Certainty::Certain),
        ("2025-09-17", placed(), "ENG-ADOPTION-04", "2025-12-17", Certainty::Certain),
        ("2025-09-18", placed(), "ENG-ADOPTION-05", "2026-03-18", Certainty::AtLeast),
        ("2025-12-10", placed(), "ENG-ADOPTION-05", "2026-06-10", Certainty::Certain),
    ] {
        let facts = listed(review, more);
        due(clause, last, certainty, &facts);
        assert_eq!(found("2026-12-04", facts).len(), 1, "{clause}");
    }
}

#[test]
fn a_limit_is_known_if_it_ran_out_within_the_records() {
    let facts = |to: &str| child(&[], json!({ "reviewsKnownTo": to }));
    let status =
        |to| dates("2026-06-01", facts(to), "ENG-REVIEW-03")["nextStatutoryReviewStatus"].clone();
    let known = found("2026-06-01", facts("2026-01-16")).remove(0);
    assert_eq!((known.certainty, known.known_to), (Certainty::Certain, "2026-01-16".parse().ok()));
    assert_eq!(found("2026-06-01", facts("2026-01-15"))[0].missing, [Finding::NEWER_DATA]);
    assert_eq!([status("2026-01-16"), status("2026-01-15")], ["overdue", "not_known"]);
}

#[test]
fn a_child_without_a_plan_is_found_without_a_second_review() {
    let none = || json!({ "hasPermanencePlan": false });
    let only = |reviews: Value| with(child(&[], none()), json!({ "reviews": reviews }));
    due(
        "ENG-PLAN-01",
        "2025-07-22",
        Certainty::Certain,
        &only(json!([{ "reviewOn": "2025-04-22" }])),
    );
    due("ENG-PLAN-01", "2025-08-02", Certainty::Certain, &only(json!([])));
    let old = of("ENG-PLAN-01", "2026-12-01", &listed("2026-10-01", none())).unwrap();
    assert_eq!((old.certainty, old.due_on), (Certainty::AtLeast, "2025-08-02".parse().ok()));
}

#[test]
fn a_decision_for_adoption_is_a_plan_and_a_remand_needs_none() {
    for (more, is_missing) in [
        (json!({ "shobpaDecisionOn": "2025-08-01" }), false),
        (json!({ "shobpaDecisionOn": "2025-09-02" }), true),
        (json!({ "shobpaDecision": true, "shobpaDecisionOn": "2019-08-01" }), true),
        (json!({ "legalStatus": "remand" }), false),
        (json!({ "legalStatus": "remand", "lookedAfterBeforeRemand": true }), true),
    ] {
        let facts = with(child(&[], more), json!({ "hasPermanencePlan": false }));
        assert_eq!(of("ENG-PLAN-01", "2025-09-01", &facts).is_some(), is_missing, "{facts}");
    }
}

#[test]
fn an_undated_plan_is_on_time_only_until_it_is_due() {
    let facts = json!({ "secondStatutoryReviewOn": "2025-07-15", "hasPermanencePlan": true });
    for (as_of, status) in [("2025-07-15", "completed_on_time"), ("2025-07-16", "completed")] {
        let found = dates(as_of, facts.clone(), "ENG-PLAN-01");
        assert_eq!(found["statutoryPermanencePlanStatus"], status);
        assert!(of("ENG-PLAN-01", as_of, &facts).is_none());
    }
}

#[test]
fn an_unknown_plan_is_not_called_overdue() {
    let facts = json!({ "secondStatutoryReviewOn": "2025-07-15" });
    assert_eq!(
        dates("2025-09-01", facts, "ENG-PLAN-01")["statutoryPermanencePlanStatus"],
        "not_known"
    );
}

#[test]
fn an_interim_care_order_starts_the_26_weeks() {
    let clause = "ENG-PROCEEDINGS-01";
    let order = json!({ "legalStatus": "interim_care_order", "interimCareOrderOn": "2025-04-02" });
    let and = |more| with(order.clone(), more);
    assert_eq!(
        due(clause, "2025-09-30", Certainty::CannotBeKnown, &order).missing,
        ["proceedingsExtendedTo"]
    );
    due(clause, "2025-09-30", Certainty::AtLeast, &and(json!({ "proceedingsExtendedTo": null })));
    let issued = json!({ "proceedingsExtendedTo": null, "proceedingsIssuedOn": "2025-04-01" });
    due(clause, "2025-09-29", Certainty::Certain, &and(issued));
    let earlier = json!({ "proceedingsIssuedOn": "2021-01-04", "proceedingsConcludedOn": "2021-08-02",
        "proceedingsExtendedTo": "2021-08-20" });
    due(clause, "2025-09-30", Certainty::CannotBeKnown, &and(earlier));
    let second = json!({ "proceedingsConcludedOn": "2021-08-02", "proceedingsIssuedOn": "2025-04-01",
        "proceedingsExtendedTo": null });
    due(clause, "2025-09-29", Certainty::Certain, &and(second));
    assert_eq!(found("2026-01-01", and(json!({ "legalStatus": "care_order" }))), []);
}

#[test]
fn beyond_the_limits_of_short_breaks_the_ordinary_reviews_are_due() {
    let facts = json!({ "shortBreaksStartedOn": "2025-01-06", "shortBreaksOver75DaysOn": "2025-09-01",
        "reviews": [{ "reviewOn": "2025-04-01" }] });
    due("ENG-BREAKS-02", "2025-08-31", Certainty::Certain, &facts);
    due("ENG-REVIEW-01", "2025-09-29", Certainty::Certain, &facts);
    assert_eq!(of("ENG-REVIEW-05", "2025-12-01", &facts), None);
}

#[test]
fn in_2020_short_breaks_had_no_periods_and_adoption_reviews_could_be_left_out() {
    let breaks = json!({ "shortBreaksStartedOn": "2020-05-01", "reviews": [],
        "shortBreakOver17DaysOn": "2020-06-01" });
    assert_eq!(found("2020-09-01", breaks.clone()), []);
    due("ENG-REVIEW-04", "2020-09-25", Certainty::Certain, &breaks);
    let reviewed =
        json!({ "shortBreaksStartedOn": "2019-05-01", "shortBreaksReviewedOn": "2020-01-06" });
    due("ENG-REVIEW-05", "2020-09-25", Certainty::Certain, &reviewed);
    let placed = json!({ "placedForAdoptionOn": "2020-05-01", "reviews": [] });
    assert_eq!(found("2020-09-25", placed.clone())[0].missing, ["reviewReasonablyPracticable"]);
    let excused = with(placed, json!({ "reviewReasonablyPracticable": false }));
    assert_eq!(found("2020-09-25", excused.clone()), []);
    assert_eq!(certain("2020-09-26", excused), ["ENG-ADOPTION-03"]);
}

#[test]
fn every_duty_ends_on_the_18th_birthday() {
    let facts = child(&[], json!({ "dateOfBirth": "2008-03-10", "hasPermanencePlan": false }));
    assert_eq!(certain("2026-03-09", facts.clone()), ["ENG-REVIEW-03", "ENG-PLAN-01"]);
    assert_eq!(found("2026-03-10", facts.clone()), []);
    assert_eq!(
        dates("2026-03-10", facts, "ENG-REVIEW-03")["nextStatutoryReviewStatus"],
        "not_applicable"
    );
}

//! Tests the statutory duties that no import shows, on the days just before and after each time limit.

use serde_json::{Value, json};

use super::duties::{due, of, with};
use super::{ask, dates, found};
use crate::evaluation::Capability;
use crate::evaluation::Certainty::{AtLeast, Certain};

fn placed(kind: &str, on: &str, more: Value) -> Value {
    let facts =
        json!({ "legalStatus": "care_order", "placementType": kind, "placementStartedOn": on });
    with(facts, more)
}

fn approved(more: Value) -> Value {
    with(
        placed("connected_person", "2026-01-05", json!({ "temporaryApprovalOn": "2026-01-05" })),
        more,
    )
}

fn applies(clause: &str, as_of: &str, facts: &Value) -> bool {
    ask(Capability::Checkpoints, as_of, facts.clone()).statute.contains_key(clause)
}

fn missing(clause: &str, as_of: &str, facts: &Value) -> Option<Value> {
    of(clause, as_of, facts).map(|it| it.evidence["missing"].clone())
}

#[test]
fn a_temporary_approval_ends_after_sixteen_weeks_or_its_one_extension() {
    for (extensions, last, is_allowed) in [
        (json!([]), "2026-04-27", true),
        (json!(["2026-06-22"]), "2026-06-22", true),
        (json!(["2026-06-23"]), "2026-06-22", false),
        (json!(["2026-06-01", "2026-05-11"]), "2026-05-11", false),
    ] {
        let facts = approved(json!({ "temporaryApprovalExtensions": extensions }));
        due("ENG-CONNECTED-01", last, Certain, &facts);
        assert_eq!(of("ENG-CONNECTED-02", "2026-05-01", &facts).is_none(), is_allowed);
        let full = with(facts, json!({ "fullApprovalOn": "2026-07-01" }));
        assert_eq!(found("2026-07-01", full), []);
    }
    let earlier = approved(json!({ "fullApprovalOn": "2025-03-01" }));
    due("ENG-CONNECTED-01", "2026-04-27", Certain, &earlier);
    for (on, last) in [("2020-04-23", "2020-08-13"), ("2020-09-25", "2021-03-12")] {
        due("ENG-CONNECTED-01", last, Certain, &json!({ "temporaryApprovalOn": on }));
    }
}

#[test]
fn an_extension_for_a_review_lasts_until_its_outcome_and_has_conditions() {
    let facts = approved(json!({ "temporaryApprovalReviewFrom": "2026-04-20" }));
    assert_eq!(found("2026-12-01", facts.clone()), []);
    let facts = with(
        facts,
        json!({ "temporaryApprovalReviewEndedOn": "2026-09-01",
        "temporaryApprovalExtensionConditions": ["placement_reconsidered", "reviewing_officer_notified"] }),
    );
    due("ENG-CONNECTED-01", "2026-09-01", Certain, &facts);
    assert_eq!(
        missing("ENG-CONNECTED-03", "2026-05-01", &facts),
        Some(json!(["fostering_panel_consulted", "nominated_officer_approved"]))
    );
}

#[test]
fn an_approval_belongs_to_one_placement() {
    let moved = |kind, on| approved(json!({ "placementType": kind, "placementStartedOn": on }));
    due("ENG-CONNECTED-01", "2026-04-27", Certain, &moved("connected_person", "2026-02-02"));
    assert!(!applies("ENG-CONNECTED-01", "2026-12-01", &moved("foster_placement", "2026-01-06")));
    let other_relative = moved("connected_person", "2026-02-03");
    assert_eq!(found("2026-12-01", other_relative.clone()), []);
    assert_eq!(
        dates("2026-12-01", other_relative, "ENG-CONNECTED-01"),
        json!({ "temporaryApprovalEndsOn": "2026-05-26", "temporaryApprovalStatus": "not_known" })
    );
    let relative = |more| placed("connected_person", "2026-01-05", more);
    due("ENG-CONNECTED-01", "2026-04-27", Certain, &relative(json!({ "fullApprovalOn": null })));
    for not_temporary in [json!({ "temporaryApprovalOn": null }), json!({ "matched": true })] {
        assert!(!applies("ENG-CONNECTED-01", "2026-12-01", &relative(not_temporary)));
    }
}

#[test]
fn the_pathway_assessment_is_due_three_months_after_the_child_becomes_eligible() {
    let child = |began| json!({ "dateOfBirth": "2010-01-15", "becameLookedAfterOn": began });
    let none = |began| with(child(began), json!({ "pathwayAssessmentCompletedOn": null }));
    due("ENG-PATHWAY-01", "2026-04-15", Certain, &none("2025-10-16"));
    due("ENG-PATHWAY-01", "2026-04-16", Certain, &none("2025-10-17"));
    let bound = with(none("2025-10-17"), json!({ "lowerBounds": ["became_looked_after_on"] }));
    due("ENG-PATHWAY-01", "2026-04-16", AtLeast, &bound);
    assert!(!applies("ENG-PATHWAY-01", "2026-01-14", &none("2020-01-01")));
    let breaks = with(none("2020-01-01"), json!({ "legalStatus": "short_breaks" }));
    assert!(!applies("ENG-PATHWAY-01", "2026-06-01", &breaks));
    assert_eq!(of("ENG-PATHWAY-01", "2026-06-01", &child("2020-01-01")), None);
}

#[test]
fn the_conditions_of_long_term_fostering_reach_a_decision_before_the_list() {
    let met = [
        "childs_wishes_considered",
        "welfare_safeguarded",
        "relatives_consulted",
        "carer_committed",
    ];
    let proposed =
        placed("foster_placement", "2014-01-06", json!({ "longTermFosteringConditions": met }));
    assert_eq!(found("2026-03-02", proposed.clone()), []);
    assert_eq!(ask(Capability::Decision, "2026-03-02", proposed.clone()).findings.len(), 1);
    let matched = with(proposed, json!({ "matched": true }));
    let both = json!(["placement_plan_prepared", "reviewing_officer_consulted"]);
    for (as_of, expected) in [
        ("2015-03-31", None),
        ("2015-04-01", Some(both)),
        ("2020-04-24", Some(json!(["reviewing_officer_consulted"]))),
    ] {
        assert_eq!(missing("ENG-FOSTERING-01", as_of, &matched), expected);
    }
    let unrecorded = placed("foster_placement", "2014-01-06", json!({ "matched": true }));
    assert_eq!(found("2026-03-02", unrecorded.clone()), []);
    let shown = dates("2026-03-02", unrecorded, "ENG-FOSTERING-01");
    assert_eq!(shown["longTermFosteringConditionsMet"], Value::Null);
    assert_eq!(shown["longTermFosteringConditionsRequired"].as_array().unwrap().len(), 6);
}

#[test]
fn a_placement_with_a_parent_is_approved_before_it_begins() {
    let home = |more| placed("with_parents", "2026-03-02", more);
    let on = |day: Value| home(json!({ "parentPlacementApprovedOn": day }));
    due("ENG-PARENT-01", "2026-03-02", Certain, &on(Value::Null));
    let early = home(json!({ "parentPlacementBeforeAssessment": true }));
    due("ENG-PARENT-01", "2026-03-30", Certain, &early);
    for (facts, status, findings) in [
        (on(json!("2026-03-02")), "completed_on_time", 0),
        (on(json!("2026-03-03")), "completed_late", 1),
        (on(json!("2025-09-01")), "not_known", 0),
        (home(json!({})), "not_known", 0),
    ] {
        let answer = ask(Capability::Checkpoints, "2026-06-01", facts.clone());
        assert_eq!(answer.statute["ENG-PARENT-01"]["parentPlacementApprovalStatus"], status);
        assert_eq!(answer.findings.len(), findings);
        assert_eq!(found("2026-06-01", facts), []);
    }
    let without_order = with(on(Value::Null), json!({ "legalStatus": "section_20" }));
    assert!(!applies("ENG-PARENT-01", "2026-06-01", &without_order));
}

#[test]
fn the_end_of_care_is_approved_by_an_officer_or_the_director() {
    let left = |born, status, began| {
        json!({ "dateOfBirth": born, "lookedAfter": false, "leftCareOn": "2026-03-30",
            "lastCareStartedOn": began, "lastLegalStatus": status, "leavingCareApprovedOn": null })
    };
    let clauses = |facts: Value| -> Vec<String> {
        found("2026-03-31", facts).iter().map(|it| it.clauses[0].to_string()).collect()
    };
    assert_eq!(clauses(left("2010-03-31", "section_20", "2026-03-02")), ["ENG-LEAVING-01"]);
    assert!(clauses(left("2010-03-31", "section_20", "2026-03-03")).is_empty());
    assert_eq!(clauses(left("2010-03-30", "care_order", "2026-03-02")), ["ENG-LEAVING-01"]);
    let sixteen = left("2010-03-30", "section_20", "2026-03-03");
    let by_officer = with(sixteen, json!({ "leavingCareApprovedOn": "2026-03-27" }));
    assert_eq!(clauses(by_officer.clone()), ["ENG-LEAVING-02"]);
    let by_director = with(by_officer, json!({ "leavingCareDirectorApprovedOn": "2026-03-30" }));
    assert!(clauses(by_director.clone()).is_empty());
    let partly = with(by_director, json!({ "leavingCareConditions": ["support_assessed"] }));
    assert_eq!(clauses(partly), ["ENG-LEAVING-03"]);
    let before_the_rule =
        with(left("2010-03-31", "section_20", "2014-01-06"), json!({ "leftCareOn": "2015-03-31" }));
    assert!(clauses(before_the_rule).is_empty());
}

#[test]
fn a_day_that_has_not_come_or_precedes_the_birth_shows_no_step() {
    let eligible = json!({ "becameLookedAfterOn": "2020-01-01" });
    let home = placed("with_parents", "2026-03-02", json!({}));
    let relative = placed("connected_person", "2026-01-05", json!({}));
    let left = |status| {
        json!({ "lookedAfter": false, "leftCareOn": "2026-03-30", "lastCareStartedOn": "2025-01-06",
            "lastLegalStatus": status })
    };
    for (clause, fact, facts) in [
        ("ENG-PATHWAY-01", "pathwayAssessmentCompletedOn", eligible),
        ("ENG-PARENT-01", "parentPlacementApprovedOn", home),
        ("ENG-CONNECTED-01", "fullApprovalOn", relative.clone()),
        ("ENG-CONNECTED-01", "temporaryApprovalOn", relative),
        ("ENG-LEAVING-01", "leavingCareApprovedOn", left("care_order")),
        ("ENG-LEAVING-02", "leavingCareDirectorApprovedOn", left("section_20")),
    ] {
        for day in ["2062-02-10", "2006-02-10"] {
            let facts = with(facts.clone(), json!({ "dateOfBirth": "2010-01-15", fact: day }));
            let certainty = of(clause, "2026-06-01", &facts).map(|it| it.certainty);
            assert_eq!(certainty, Some(Certain), "{fact}: {day}");
        }
    }
}

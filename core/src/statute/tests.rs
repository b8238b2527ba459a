//! Tests the statutory rules, above all the due dates of reviews and of the plan for permanence.

#![allow(clippy::unwrap_used)]

mod duties;
mod recorded;

use serde_json::{Map, Value, json};

use super::*;
use crate::evaluation::{Certainty, Finding};
use crate::facts::{Dictionary, Facts};
use crate::vocabulary::Vocabulary;

/// The additions of the law to an answer without results and findings.
fn ask(capability: Capability, as_of: &str, facts: Value) -> Answer {
    let dictionary = Dictionary::new(Vocabulary::shared(), &Default::default());
    let question = Question {
        as_of: as_of.parse().unwrap(),
        facts: Facts::read(facts.as_object().unwrap(), &dictionary).unwrap(),
    };
    let mut answers = [Answer {
        council: "anytown".parse().unwrap(),
        edition: "1".into(),
        unused_facts: Vec::new(),
        outcomes: Vec::new(),
        as_of: question.as_of,
        results: Map::new(),
        because: Default::default(),
        findings: Vec::new(),
        silent: Vec::new(),
        statute: Default::default(),
        follow_ups: Vec::new(),
    }];
    beside([(capability, Extent::Whole)], &question, &mut answers);
    let [answer] = answers;
    answer
}

fn found(as_of: &str, facts: Value) -> Vec<Finding> {
    ask(Capability::Exceptions, as_of, facts).findings
}

/// The clauses of the findings that are certain.
fn certain(as_of: &str, facts: Value) -> Vec<String> {
    found(as_of, facts)
        .into_iter()
        .filter(|finding| finding.certainty == Certainty::Certain)
        .map(|finding| finding.clauses.first().unwrap().to_string())
        .collect()
}

fn dates(as_of: &str, facts: Value, clause: &str) -> Value {
    let answer = ask(Capability::Checkpoints, as_of, facts);
    Value::Object(answer.statute.get(clause).unwrap().clone())
}

#[test]
fn the_embedded_rulebook_is_valid_and_every_flag_has_its_label() {
    let law = read().unwrap();
    assert_eq!(law.editions().len(), 7);
    for edition in law.editions() {
        for clause in &edition.rulebook.clauses {
            assert!(clause.id.as_str().starts_with("ENG-"));
            assert!(edition.rules_of(&clause.id).count() == 1);
        }
    }
    let vocabulary = Vocabulary::shared();
    let flags = &vocabulary.lists()["flags"].codes;
    for rule in law.editions().iter().flat_map(|edition| &edition.rulebook.rules) {
        let flag = json!(rule.rule).as_object().unwrap().values().next().unwrap()["flag"].clone();
        assert!(!flags[flag.as_str().unwrap()].label.is_empty(), "{flag}");
        assert!(rule.matter.is_some() && rule.next_step.is_some() && rule.responsible.is_some());
    }
}

#[test]
fn the_first_review_is_due_in_twenty_working_days() {
    // Over Christmas: 25 and 26 December and 1 January do not count.
    let facts = json!({ "becameLookedAfterOn": "2025-12-10", "reviews": [] });
    assert_eq!(
        dates("2025-12-11", facts.clone(), "ENG-REVIEW-01"),
        json!({ "firstStatutoryReviewDueOn": "2026-01-12", "firstStatutoryReviewStatus": "open" })
    );
    assert_eq!(certain("2026-01-12", facts.clone()), Vec::<String>::new());
    assert_eq!(certain("2026-01-13", facts.clone()), ["ENG-REVIEW-01"]);
    let finding = found("2026-01-13", facts).remove(0);
    assert_eq!(finding.since, Some("2025-12-10".parse().unwrap()));
    assert_eq!(finding.ran_out_on, Some("2026-01-13".parse().unwrap()));
    // Over Easter: Good Friday and Easter Monday do not count either.
    let facts = json!({ "becameLookedAfterOn": "2026-03-16", "reviews": [] });
    assert_eq!(
        dates("2026-03-17", facts, "ENG-REVIEW-01")["firstStatutoryReviewDueOn"],
        "2026-04-15"
    );
}

#[test]
fn a_review_on_the_last_day_is_in_time_and_a_future_one_has_not_been_held() {
    let facts =
        |on: &str| json!({ "becameLookedAfterOn": "2025-09-01", "firstStatutoryReviewOn": on });
    let status =
        |as_of, on| dates(as_of, facts(on), "ENG-REVIEW-01")["firstStatutoryReviewStatus"].clone();
    assert_eq!(status("2025-10-10", "2025-09-29"), "completed_on_time");
    assert_eq!(status("2025-10-10", "2025-09-30"), "completed_late");
    assert_eq!(status("2025-09-28", "2025-09-29"), "open");
    assert_eq!(certain("2025-10-10", facts("2025-10-11")), ["ENG-REVIEW-01"]);
}

#[test]
fn the_second_review_counts_from_the_first_as_it_was_held() {
    let one = |as_of, on: &str| {
        let facts = json!({ "becameLookedAfterOn": "2025-11-03",
            "reviews": [{ "reviewOn": on, "reviewNumber": 1 }] });
        (dates(as_of, facts.clone(), "ENG-REVIEW-02"), certain(as_of, facts))
    };
    // The month is clamped: there is no 30 February.
    let (told, flagged) = one("2026-02-28", "2025-11-30");
    assert_eq!(told["secondStatutoryReviewDueOn"], "2026-02-28");
    assert_eq!(flagged, Vec::<String>::new());
    let (_, flagged) = one("2026-03-01", "2025-11-30");
    assert_eq!(flagged, ["ENG-REVIEW-02"]);
    let (told, _) = one("2024-02-29", "2023-11-29");
    assert_eq!(told["secondStatutoryReviewDueOn"], Value::Null, "of an earlier period of care");
}

#[test]
fn later_reviews_follow_every_six_months() {
    let facts = json!({ "becameLookedAfterOn": "2025-01-06", "permanencePlanOn": "2025-04-01", "reviews": [
        { "reviewOn": "2025-01-31", "reviewNumber": 1 },
        { "reviewOn": "2025-04-28", "reviewNumber": 2 },
        { "reviewOn": "2025-08-31", "reviewNumber": 3 }] });
    assert_eq!(
        dates("2026-01-01", facts.clone(), "ENG-REVIEW-03"),
        json!({ "nextStatutoryReviewDueOn": "2026-02-28", "nextStatutoryReviewStatus": "open", "dueOnNonWorkingDay": true })
    );
    assert_eq!(certain("2026-02-28", facts.clone()), Vec::<String>::new());
    assert_eq!(certain("2026-03-01", facts), ["ENG-REVIEW-03"]);
}

#[test]
fn a_review_outside_the_records_cannot_be_known() {
    let unsure = |facts: Value| -> Vec<(String, Vec<String>)> {
        found("2026-03-01", facts)
            .into_iter()
            .map(|finding| {
                assert_eq!(finding.certainty, Certainty::CannotBeKnown);
                (finding.clauses.first().unwrap().to_string(), finding.missing)
            })
            .collect()
    };
    let one = |clause: &str, fact: &str| vec![(clause.to_owned(), vec![fact.to_owned()])];
    // The facts say nothing about reviews.
    assert_eq!(
        unsure(json!({ "becameLookedAfterOn": "2025-09-01" })),
        one("ENG-REVIEW-01", "firstStatutoryReviewOn")
    );
    // The return ends before the day in question: it does not have a review since then.
    assert_eq!(
        unsure(json!({ "becameLookedAfterOn": "2025-01-06", "permanencePlanOn": "2025-04-01",
            "reviewsKnownTo": "2025-05-31", "reviews": [
            { "reviewOn": "2025-01-31", "reviewNumber": 1 }, { "reviewOn": "2025-04-28", "reviewNumber": 2 }] })),
        one("ENG-REVIEW-03", Finding::NEWER_DATA)
    );
    // Reviews without numbers: the first one is unknown, but the next one is still due.
    assert_eq!(
        unsure(json!({ "becameLookedAfterOn": "2023-01-06", "permanencePlanOn": "2023-04-01",
            "reviewsKnownTo": "2025-03-31", "reviews": [{ "reviewOn": "2025-01-31" }] })),
        one("ENG-REVIEW-03", Finding::NEWER_DATA)
    );
    assert_eq!(found("2026-03-01", json!({})), []);
}

#[test]
fn the_plan_for_permanence_is_due_by_the_second_review() {
    let facts = |plan: Value| {
        json!({ "becameLookedAfterOn": "2025-01-06", "firstStatutoryReviewOn": "2025-01-31",
            "secondStatutoryReviewOn": "2025-04-28", "permanencePlanOn": plan,
            "reviews": [{ "reviewOn": "2025-01-31", "reviewNumber": 1 }, { "reviewOn": "2025-04-28", "reviewNumber": 2 }] })
    };
    let status = |as_of, plan| {
        dates(as_of, facts(plan), "ENG-PLAN-01")["statutoryPermanencePlanStatus"].clone()
    };
    assert_eq!(status("2025-04-29", json!("2025-04-28")), "completed_on_time");
    assert_eq!(status("2025-04-30", json!("2025-04-29")), "completed_late");
    assert_eq!(status("2025-04-28", Value::Null), "open");
    assert_eq!(status("2025-04-27", Value::Null), "open", "the review is arranged");
    assert_eq!(certain("2025-04-28", facts(Value::Null)), Vec::<String>::new());
    assert_eq!(certain("2025-04-29", facts(Value::Null)), ["ENG-PLAN-01"]);
    let mut denied = facts(Value::Null);
    denied.as_object_mut().unwrap().remove("permanencePlanOn");
    assert_eq!(certain("2025-04-29", denied.clone()), Vec::<String>::new());
    denied["hasPermanencePlan"] = json!(false);
    assert_eq!(certain("2025-04-29", denied), ["ENG-PLAN-01"]);
}

#[test]
fn proceedings_last_twenty_six_weeks_beginning_with_the_day_of_issue() {
    let facts = json!({ "proceedingsIssuedOn": "2025-09-01", "proceedingsConcludedOn": null,
        "proceedingsExtendedTo": null });
    assert_eq!(
        dates("2025-09-02", facts.clone(), "ENG-PROCEEDINGS-01"),
        json!({ "careProceedingsDueOn": "2026-03-01", "careProceedingsStatus": "open", "dueOnNonWorkingDay": true })
    );
    assert_eq!(certain("2026-03-01", facts.clone()), Vec::<String>::new());
    assert_eq!(certain("2026-03-02", facts), ["ENG-PROCEEDINGS-01"]);
    // It is unknown whether the court has extended the time.
    let unsaid = json!({ "proceedingsIssuedOn": "2025-09-01", "proceedingsConcludedOn": null });
    let finding = found("2026-03-02", unsaid).remove(0);
    assert_eq!(finding.missing, ["proceedingsExtendedTo"]);
    let over =
        json!({ "proceedingsIssuedOn": "2025-09-01", "proceedingsConcludedOn": "2026-03-01" });
    assert_eq!(found("2026-04-01", over), []);
    let extended = json!({ "proceedingsIssuedOn": "2025-09-01", "proceedingsConcludedOn": null,
        "proceedingsExtendedTo": "2026-04-26" });
    assert_eq!(certain("2026-04-26", extended.clone()), Vec::<String>::new());
    assert_eq!(certain("2026-04-27", extended), ["ENG-PROCEEDINGS-02"]);
}

#[test]
fn a_child_who_is_no_longer_looked_after_needs_no_review() {
    let facts = json!({ "becameLookedAfterOn": "2025-09-01", "lookedAfter": false, "reviews": [] });
    assert_eq!(found("2026-03-01", facts), []);
}

#[test]
fn other_questions_and_the_councils_results_stay_as_they_are() {
    let facts = json!({ "becameLookedAfterOn": "2025-09-01", "reviews": [] });
    for capability in Capability::ALL {
        let answer = ask(capability, "2026-03-01", facts.clone());
        let asked = matches!(capability, Capability::Checkpoints | Capability::Exceptions);
        assert_eq!(!answer.findings.is_empty(), asked, "{capability}");
        assert_eq!(!answer.statute.is_empty(), capability == Capability::Checkpoints);
        assert!(answer.results.is_empty() && answer.because.is_empty());
    }
}

#[test]
fn reviews_before_the_records_begin_leave_the_first_and_second_open() {
    // Years in care, and the return for a single year: its first review is not the child's first.
    let facts = |known: Value| {
        let mut facts = json!({ "becameLookedAfterOn": "2022-01-06", "hasPermanencePlan": true,
            "reviews": [{ "reviewOn": "2025-09-12" }], "reviewsKnownFrom": "2025-04-01" });
        facts.as_object_mut().unwrap().extend(known.as_object().unwrap().clone());
        facts
    };
    let whole_year = facts(json!({}));
    assert_eq!(found("2026-03-12", whole_year.clone()), []);
    assert_eq!(certain("2026-03-13", whole_year), ["ENG-REVIEW-03"]);
    // The return was extracted in October.
    let drawn_early = facts(json!({ "reviewsKnownTo": "2025-10-15" }));
    let findings = found("2026-03-13", drawn_early);
    assert_eq!(findings.len(), 1);
    assert_eq!(findings[0].certainty, Certainty::CannotBeKnown);
    // The last review on record is older than the year that is covered: one may be missing in between.
    let gap = json!({ "becameLookedAfterOn": "2022-01-06", "reviewsKnownFrom": "2025-04-01",
        "hasPermanencePlan": true, "reviews": [{ "reviewOn": "2023-02-01" }] });
    assert_eq!(certain("2025-08-01", gap.clone()), Vec::<String>::new());
    assert_eq!(found("2025-08-01", gap).len(), 1);
}

#[test]
fn six_months_of_records_without_a_review_are_enough() {
    // The last review was on 31 March 2025 at the latest, so the next was due by 30 September.
    for reviews in [json!([]), json!([{ "reviewOn": "2023-02-01" }])] {
        let facts = json!({ "becameLookedAfterOn": "2022-01-06", "reviewsKnownFrom": "2025-04-01",
            "reviews": reviews });
        let of_later_reviews = |as_of| {
            let findings = found(as_of, facts.clone()).into_iter();
            let mut later = findings.filter(|it| it.clauses[0].as_str() == "ENG-REVIEW-03");
            later.next().map(|it| (it.certainty, it.since, it.due_on))
        };
        assert!(of_later_reviews("2025-09-30").is_none_or(|it| it.0 == Certainty::CannotBeKnown));
        let day = |text: &str| Some(text.parse().unwrap());
        assert_eq!(
            of_later_reviews("2025-10-01"),
            Some((Certainty::AtLeast, day("2025-03-31"), day("2025-09-30")))
        );
    }
    // A return that ends before the due date cannot show that the review was missed.
    let early = json!({ "becameLookedAfterOn": "2022-01-06", "reviewsKnownFrom": "2025-04-01",
        "reviewsKnownTo": "2025-09-30" });
    assert!(found("2025-10-01", early).iter().all(|it| it.certainty == Certainty::CannotBeKnown));
}

#[test]
fn short_breaks_have_reviews_of_their_own() {
    let facts = |reviews: Value| {
        json!({ "legalStatus": "short_breaks", "lookedAfter": true,
            "shortBreaksStartedOn": "2025-06-30", "reviews": reviews })
    };
    assert_eq!(
        dates("2025-07-01", facts(json!([])), "ENG-REVIEW-04"),
        json!({ "shortBreaksFirstReviewDueOn": "2025-09-30", "shortBreaksFirstReviewStatus": "open" })
    );
    // Neither the 20 working days nor the plan for permanence apply.
    assert_eq!(found("2025-09-30", facts(json!([]))), []);
    assert_eq!(certain("2025-10-01", facts(json!([]))), ["ENG-REVIEW-04"]);
    let one = facts(json!([{ "reviewOn": "2025-09-30", "reviewNumber": 1 }]));
    assert_eq!(certain("2026-03-30", one.clone()), Vec::<String>::new());
    assert_eq!(certain("2026-03-31", one), ["ENG-REVIEW-05"]);
    // The child has only the fact about short breaks, and is between two breaks.
    let told = json!({ "shortBreaksStartedOn": "2025-06-30", "shortBreaksReviewedOn": null });
    assert_eq!(certain("2025-10-01", told), ["ENG-REVIEW-04"]);
    // A return does not contain their reviews.
    let of_a_return = json!({ "lookedAfter": false, "becameLookedAfterOn": null,
        "legalStatus": "short_breaks", "shortBreaksStartedOn": "2025-06-30" });
    let finding = found("2025-10-01", of_a_return).remove(0);
    assert_eq!(finding.certainty, Certainty::CannotBeKnown);
    assert_eq!(finding.missing, ["firstStatutoryReviewOn"]);
}

#[test]
fn each_day_is_judged_by_the_law_in_force_on_it() {
    let edition = |day: &str| on(day.parse().unwrap()).unwrap().rulebook.edition.id.clone();
    for (last, next) in [
        (("2011-03-31", "before-2011-04-01"), ("2011-04-01", "2011-04-01")),
        (("2014-04-21", "2011-04-01"), ("2014-04-22", "2014-04-22")),
        (("2015-03-31", "2014-04-22"), ("2015-04-01", "2015-04-01")),
        (("2020-04-23", "2015-04-01"), ("2020-04-24", "2020-04-24")),
        (("2020-09-25", "2020-04-24"), ("2020-09-26", "2020-09-26")),
    ] {
        assert_eq!((edition(last.0), edition(next.0)), (last.1.into(), next.1.into()));
    }
}

#[test]
fn from_april_to_september_2020_later_reviews_were_due_where_practicable() {
    let facts = |practicable: Value| {
        json!({ "becameLookedAfterOn": "2019-01-07", "permanencePlanOn": "2019-04-01",
            "reviewReasonablyPracticable": practicable, "reviews": [
            { "reviewOn": "2019-01-31", "reviewNumber": 1 }, { "reviewOn": "2019-04-23", "reviewNumber": 2 },
            { "reviewOn": "2019-10-23", "reviewNumber": 3 }] })
    };
    let mut unsaid = facts(Value::Null);
    unsaid.as_object_mut().unwrap().remove("reviewReasonablyPracticable");
    // The day before, the six months still apply; their last day was 23 April 2020.
    assert_eq!(certain("2020-04-23", unsaid.clone()), Vec::<String>::new());
    let finding = found("2020-04-24", unsaid.clone()).remove(0);
    assert_eq!(finding.clauses[0].as_str(), "ENG-REVIEW-03");
    assert_eq!(finding.certainty, Certainty::CannotBeKnown);
    assert_eq!(finding.missing, ["reviewReasonablyPracticable"]);
    assert_eq!(certain("2020-09-25", facts(json!(true))), ["ENG-REVIEW-03"]);
    assert_eq!(found("2020-09-25", facts(json!(false))), []);
    assert_eq!(certain("2020-09-26", unsaid), ["ENG-REVIEW-03"]);
    // The second review kept its three months.
    let second = json!({ "becameLookedAfterOn": "2020-02-03", "reviews": [
        { "reviewOn": "2020-02-28", "reviewNumber": 1 }] });
    assert_eq!(certain("2020-05-29", second), ["ENG-REVIEW-02"]);
}

#[test]
fn a_review_that_was_suspended_is_due_when_the_suspension_ends() {
    let facts = |last: &str| {
        json!({ "becameLookedAfterOn": "2019-01-07", "permanencePlanOn": "2019-04-01", "reviews": [
            { "reviewOn": "2019-01-31", "reviewNumber": 1 }, { "reviewOn": "2019-04-23", "reviewNumber": 2 },
            { "reviewOn": last, "reviewNumber": 3 }] })
    };
    let due = |last: &str| {
        dates("2020-10-01", facts(last), "ENG-REVIEW-03")["nextStatutoryReviewDueOn"].clone()
    };
    assert_eq!(due("2019-10-23"), "2020-04-23");
    assert_eq!(due("2019-10-24"), "2020-09-25");
    assert_eq!(due("2020-03-25"), "2020-09-25");
    assert_eq!(due("2020-03-26"), "2020-09-26");
}

#[test]
fn the_26_weeks_apply_to_applications_since_april_2014() {
    let facts = |issued: &str| {
        json!({ "proceedingsIssuedOn": issued, "proceedingsConcludedOn": null,
            "proceedingsExtendedTo": null })
    };
    assert_eq!(certain("2014-12-01", facts("2014-04-21")), Vec::<String>::new());
    assert_eq!(certain("2014-10-20", facts("2014-04-22")), Vec::<String>::new());
    assert_eq!(certain("2014-10-21", facts("2014-04-22")), ["ENG-PROCEEDINGS-01"]);
    assert_eq!(found("2014-04-21", facts("2013-04-22")), []);
}

#[test]
fn every_fact_that_the_law_looks_up_counts_as_read() {
    let dictionary = Dictionary::new(Vocabulary::shared(), &Default::default());
    let code = concat!(
        include_str!("adoption.rs"),
        include_str!("approvals.rs"),
        include_str!("connected.rs"),
        include_str!("input.rs"),
        include_str!("pathway.rs"),
        include_str!("plan.rs"),
        include_str!("proceedings.rs"),
        include_str!("reviews.rs")
    );
    let quoted = code.split('"').skip(1).step_by(2);
    let facts: Vec<&str> = quoted.filter(|word| dictionary.get(word).is_some()).collect();
    assert!(facts.len() > 10);
    for fact in facts {
        let (today, name) = ("2026-03-02".parse().unwrap(), FactName::new(fact).unwrap());
        assert!(reads(Capability::Exceptions, today, &name), "{fact}");
        assert!(!reads(Capability::Quorum, today, &name), "{fact}");
    }
}

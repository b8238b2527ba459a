//! Tests how the findings on a child are grouped, sorted and ranked for the weekly list.

#![allow(clippy::unwrap_used)]

use super::*;

const LAW: &str = "ENG-PLAN-01";
const POLICY: &str = "ANY-PLAN-01";

fn day(text: &str) -> NaiveDate {
    text.parse().unwrap()
}

fn window(as_of: &str) -> Window {
    Window { as_of: day(as_of), weeks: 4 }
}

fn late(clause: &str, matter: &str, due: &str) -> Finding {
    let code = Code::new(clause.to_lowercase().replace('-', "_")).unwrap();
    Finding {
        clauses: vec![clause.parse().unwrap()],
        matter: Code::new(matter).ok(),
        due_on: Some(day(due)),
        ran_out_on: day(due).succ_opt(),
        ..Finding::new(code, Effect::Flag, format!("Late under {clause}."))
    }
}

fn without(fact: &str, finding: Finding) -> Finding {
    Finding { certainty: Certainty::CannotBeKnown, missing: vec![fact.into()], ..finding }
}

fn born(on: &str) -> Situation {
    Situation { date_of_birth: on.parse().ok(), is_involved: Some(true), ..Situation::default() }
}

fn outlook(findings: Vec<Finding>) -> Outlook {
    Outlook { situation: born("2020-01-01"), findings, ahead: Vec::new() }
}

fn assess(outlook: &Outlook) -> Assessment {
    Assessment::of(outlook, window("2026-03-02"), |_| None)
}

fn matters(reasons: &[Reason]) -> Vec<&str> {
    reasons.iter().map(|reason| reason.matter.as_str()).collect()
}

#[test]
fn a_matter_of_law_and_policy_is_one_reason_with_both_clauses() {
    let found = assess(&outlook(vec![
        late(POLICY, "panel", "2024-01-01"),
        late(POLICY, "plan", "2026-01-01"),
        late(LAW, "plan", "2026-02-20"),
        without("planOn", late("ANY-PLAN-02", "plan", "2025-01-01")),
        Finding { severity: Severity::Information, ..late(POLICY, "note", "2025-01-01") },
    ]));
    assert_eq!(matters(&found.overdue), ["plan", "panel"]);
    let plan = &found.overdue[0];
    assert_eq!(plan.clauses, [LAW, POLICY]);
    assert_eq!((plan.basis, plan.days_overdue(day("2026-03-02"))), (Basis::Law, Some(10)));
    assert_eq!(found.unknown, []);
}

#[test]
fn law_comes_before_policy_and_then_the_delay_for_the_age_decides() {
    let rank = |clause, due, birth| {
        let found = assess(&outlook(vec![late(clause, "plan", due)]));
        Rank::by_delay(&found.overdue[0], &born(birth), day("2026-03-02"))
    };
    let ranks = [
        rank(LAW, "2026-03-01", "not recorded"),
        rank(LAW, "2026-02-01", "2025-03-01"),
        rank(LAW, "2025-09-01", "2010-03-01"),
        rank(POLICY, "2025-04-01", "2025-03-01"),
    ];
    assert!(ranks.is_sorted_by(|one, next| one < next), "{ranks:?}");
}

#[test]
fn a_limit_is_due_soon_up_to_the_last_day_of_the_window() {
    let newer = |matter, due| without(Finding::NEWER_DATA, late(LAW, matter, due));
    let found = assess(&Outlook {
        ahead: vec![
            newer("last", "2026-03-30"),
            newer("later", "2026-03-31"),
            newer("today", "2026-03-20"),
            late(POLICY, "today", "2026-03-02"),
            without("planOn", late(LAW, "unknown", "2026-03-10")),
        ],
        ..outlook(vec![newer("yesterday", "2026-03-01"), newer("long_ago", "2025-03-01")])
    });
    assert_eq!(matters(&found.due_soon), ["yesterday", "today", "last"]);
    assert_eq!(found.due_soon[1].message, "Today: the time limit ends on 2 March 2026.");
    assert_eq!(matters(&found.unknown), ["long_ago", "yesterday"]);
    assert_eq!(found.overdue, []);
}

#[test]
fn the_look_ahead_ends_before_the_18th_birthday() {
    let ahead = |birth| window("2026-03-02").day_ahead(&born(birth));
    assert_eq!(ahead("2020-01-01"), day("2026-03-31"));
    assert_eq!(ahead("2008-03-20"), day("2026-03-19"));
    assert_eq!(ahead("2000-01-01"), day("2026-03-02"));
    assert_eq!(window("2026-02-16").day_ahead(&born("2008-02-29")), day("2026-02-28"));
}

#[test]
fn an_accepted_delay_returns_on_its_review_date_or_with_a_further_limit() {
    let report = Reported { on: day("2026-03-02"), accepted_until: Some(day("2026-04-01")) };
    let counts = |findings, as_of| {
        let found = Assessment::of(&outlook(findings), window(as_of), |finding| {
            (finding.code == "eng_plan_01").then_some(report)
        });
        (found.overdue.len(), found.accepted.len())
    };
    let both = |due| vec![late(LAW, "plan", "2026-01-01"), late(POLICY, "plan", due)];
    assert_eq!(counts(both("2026-02-01"), "2026-03-31"), (0, 1));
    assert_eq!(counts(both("2026-02-01"), "2026-04-01"), (1, 0));
    assert_eq!(counts(both("2026-03-10"), "2026-03-31"), (1, 0));
}

#[test]
fn only_an_acceptance_under_the_law_covers_a_finding_of_the_law() {
    let accepted = |on, until| Some(Reported { on: day(on), accepted_until: Some(day(until)) });
    let until = |policy_due, of_policy, of_law| {
        let both = vec![late(POLICY, "plan", policy_due), late(LAW, "plan", "2026-01-01")];
        let found = Assessment::of(&outlook(both), window("2026-03-02"), |finding| {
            if finding.code == "eng_plan_01" { of_law } else { of_policy }
        });
        assert_eq!(found.overdue.len() + found.accepted.len(), 1);
        found.accepted.first().and_then(|it| it.accepted_until)
    };
    let (year, may) = (accepted("2026-02-23", "2027-02-01"), accepted("2026-02-02", "2026-05-01"));
    assert_eq!(until("2026-01-01", year, None), None);
    assert_eq!(until("2026-01-01", year, accepted("2026-02-02", "2026-03-02")), None);
    assert_eq!(until("2026-01-01", year, may), Some(day("2026-05-01")));
    assert_eq!(until("2026-02-10", None, may), None);
    assert_eq!(until("2026-02-10", year, may), Some(day("2026-05-01")));
}

#[test]
fn an_acceptance_under_the_policy_does_not_hide_a_coming_limit_of_the_law() {
    let report = Reported { on: day("2026-02-02"), accepted_until: Some(day("2026-06-01")) };
    let soon = |accepted, report: Option<Reported>| {
        let ahead = vec![late(LAW, "plan", "2026-03-20"), late(POLICY, "plan", "2026-03-10")];
        let child = Outlook { ahead, ..outlook(vec![late(accepted, "plan", "2026-01-01")]) };
        let found = Assessment::of(&child, window("2026-03-02"), |_| report);
        found.due_soon.iter().map(|it| it.due_on.unwrap()).collect::<Vec<_>>()
    };
    assert_eq!(soon(POLICY, Some(report)), [day("2026-03-20")]);
    assert_eq!(soon(LAW, Some(report)), []);
    assert_eq!(soon(POLICY, None), []);
}

#[test]
fn a_delay_that_became_unknown_is_not_resolved() {
    let old = |matter| late(LAW, matter, "2026-01-01");
    let earlier = assess(&outlook(vec![old("done"), old("lost"), old("stays")]));
    let now = assess(&outlook(vec![without("planOn", old("lost")), old("stays"), old("fresh")]));
    let since = day("2026-02-23");
    assert_eq!(matters(&now.new_since(&earlier)), ["fresh"]);
    assert_eq!(matters(&now.resolved_since(&earlier, since)), ["done"]);
    let mistyped = Outlook { situation: born("2002-01-01"), ..Outlook::default() };
    assert_eq!(assess(&mistyped).resolved_since(&earlier, since), []);
    assert_eq!(assess(&Outlook::default()).resolved_since(&earlier, since), []);
}

#[test]
fn a_child_whom_no_rule_can_check_is_listed_under_missing_data() {
    let gaps = |situation| assess(&Outlook { situation, ..Outlook::default() }).unknown;
    assert_eq!(matters(&gaps(Situation::default())), ["time_in_care"]);
    assert_eq!(matters(&gaps(born("not recorded"))), ["date_of_birth"]);
    assert_eq!(matters(&gaps(born("2008-03-02"))), ["end_of_care"]);
    assert_eq!(gaps(born("2008-03-03")), []);
    assert_eq!(gaps(Situation { is_involved: Some(false), ..born("2000-01-01") }), []);
}

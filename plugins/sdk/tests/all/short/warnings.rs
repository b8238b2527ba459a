//! Tests the warnings about entries that are valid but misleading, and that the entries they suggest work.

use crate::short::{ANYTOWN, THREE_LINES, compiled, edited};

/// Each entry has a passage of the rulebook, its replacement, and words that the warning must contain.
const MISLEADING: &[(&str, &str, &str)] = &[
    ("is: permanent_fostering }", "is_not: return_home }", "Write not:"),
    ("fact: age, at_most: 15", "fact: placement_order_on, known: true", "recorded: true"),
    (
        "fact: age, at_most: 15",
        "fact: fallback_options, has_entry: [adoption, residential]",
        "has_all",
    ),
    ("of: match_agreed_on", "of: permanence_plan_on", "Write option_chosen_on"),
    ("of: match_agreed_on", "of: placement_started_on", "Add per: placement"),
    ("type: date, per: time_in_care", "type: date", "say what life_story_started_on is for"),
    (
        "of: match_agreed_on, met_by: life_story_started_on",
        "of: placement_started_on, met_by: first_statutory_review_on",
        "Write reviews",
    ),
    ("of: match_agreed_on", "of: review_on", "last: review_on, of: reviews"),
    ("of: match_agreed_on", "of: adoption_plan_on", "no record gives adoption_plan_on"),
    ("    responsible: iro_manager", "    effective_from: 2026-01-01", "clocks: new"),
    (
        "    responsible: iro_manager",
        "    matter: permanance_plan",
        "Did you mean permanence_plan?",
    ),
    ("met_by: life_story_started_on", "met_by: matched_on", "Name placed_for_adoption_on"),
    ("met_by: planning_meetings", "met_by: first_statutory_review_on", "only once"),
    ("if_late: remove_from_list", "to_members: 6 working_days", "before they are due"),
    ("Panel referral form }", "Referral, signed }", "Put the label in quotes"),
    ("says: Brothers", "says: Rule #1 is that brothers", "the rest of this text is lost"),
];

#[test]
fn a_misleading_word_loads_with_one_warning_at_its_line() {
    for (old, new, words) in MISLEADING {
        let text = edited(ANYTOWN, old, new);
        let line = text.lines().position(|line| line.contains(new)).map(|at| at as u64 + 1);
        let warnings = compiled(&text).unwrap().warnings;
        let is_right =
            matches!(&warnings[..], [one] if one.line == line && one.text.contains(words));
        assert!(is_right, "{new}: {warnings:?}");
    }
}

#[test]
fn a_requirement_for_the_councils_own_work_asks_about_earlier_children() {
    let warnings = |keys: &str| {
        let text =
            format!("{THREE_LINES}clauses:\n- {{ id: ANY-01, says: It is done., {keys} }}\n");
        compiled(&text).map(|it| it.warnings.into_iter().map(|it| it.text).collect::<Vec<_>>())
    };
    let meeting = "per: plan, requires: { fact: planning_meetings, recorded: true }";
    let asked = warnings(meeting).unwrap();
    assert!(matches!(&asked[..], [one] if one.contains("Add earlier: counted")), "{asked:?}");
    for keys in [
        format!("{meeting}, earlier: counted"),
        format!("{meeting}, earlier: listed"),
        "requires: { fact: option, is: [adoption, residential] }".to_owned(),
    ] {
        assert_eq!(warnings(&keys).unwrap(), [""; 0], "{keys}");
    }
    let undated =
        warnings("requires: { fact: planning_meetings, recorded: true }, earlier: counted");
    assert!(format!("{:?}", undated.unwrap_err()).contains("add per, such as per: plan, or since"));
}

/// The keys of a clause, the facts on 1 July 2026, and what it must answer.
const ANSWERS: &[(&str, &str, &str)] = &[
    (
        "requires: { fact: option, is: [adoption, residential] }",
        "option: residential",
        "flagged: false",
    ),
    (
        "requires: { fact: fallback_options, has: [adoption, residential] }",
        "fallback_options: [adoption]",
        "flagged: false",
    ),
    (
        "requires: { fact: fallback_options, has_all: [adoption, residential] }",
        "fallback_options: [adoption]",
        "certainty: certain",
    ),
    ("requires: { fact: option, recorded: true }", "", "certainty: certain"),
    ("requires: { fact: option, none: false }", "", "certainty: cannot_be_known"),
    ("requires: { fact: option, none: true }", "option: null", "flagged: false"),
    (
        "requires: { fact: [option, matched_on], recorded: true }",
        "matched_on: 2026-01-01",
        "flagged: false",
    ),
    // A review that is never held does not switch a deadline off.
    (
        "due: { by: first_statutory_review_on, met_by: planning_meetings }",
        NO_REVIEW,
        "status: overdue, due_on: 2026-03-02",
    ),
    (
        "due: { by: second_statutory_review_on, met_by: planning_meetings }",
        NO_REVIEW,
        "certainty: cannot_be_known",
    ),
    (
        "due: { before: 2 weeks, of: second_statutory_review_on, met_by: planning_meetings }",
        "first_statutory_review_on: 2026-03-20, planning_meetings: []",
        "status: overdue, due_on: 2026-06-06",
    ),
    (
        "due: { by: second_statutory_review_on, met_by: planning_meetings }",
        "became_looked_after_on: 2026-02-02",
        "missing: [second_statutory_review_on]",
    ),
    // The event that starts a deadline does not meet it, and nor does an earlier event.
    (
        BACK,
        "agreed_at_board: [2026-03-10], heard_at_board: [2026-03-10]",
        "status: overdue, due_on: 2026-06-02",
    ),
    (
        BACK,
        "agreed_at_board: [2026-03-10], heard_at_board: [2026-03-10, 2026-06-02]",
        "status: completed_on_time",
    ),
    (
        RENEWED,
        "placement_started_on: 2026-06-29, planning_meetings: [2026-05-31]",
        "status: overdue",
    ),
    (
        RENEWED,
        "placement_started_on: 2026-06-29, planning_meetings: [2026-06-01]",
        "status: completed_on_time",
    ),
    // No file shows meetings.
    (
        "requires: { fact: planning_meetings, at_least: 1 }",
        "planning_meetings: [], records_known_to: 2026-07-01",
        "certainty: cannot_be_known",
    ),
    // An unknown fact does not end a clause.
    (
        "requires: { fact: matched, is: true }, until: { not: { fact: option, is: adoption } }",
        "matched: false",
        "certainty: certain",
    ),
    (
        "requires: { fact: matched, is: true }, until: { not: { fact: option, is: adoption } }",
        "matched: false, option: null",
        "flagged: false",
    ),
    (
        "requires: { fact: matched, is: true }, after_care: true",
        "matched: false, looked_after: false",
        "flagged: true",
    ),
    (DATED, "placement_started_on: 2026-05-31, planning_meetings: []", "flagged: false"),
    (
        DATED,
        "placement_started_on: 2026-06-01, planning_meetings: []",
        "status: overdue, due_on: 2026-06-15",
    ),
    (DATED, "looked_after: true, planning_meetings: []", "missing: [placement_started_on]"),
    (
        "due: { within: 2 weeks, of: last_move_on, met_by: planning_meetings }",
        "looked_after: true",
        "certainty: cannot_be_known",
    ),
    (
        "due: { within: 2 weeks, of: last_move_on, met_by: planning_meetings }",
        "looked_after: true, placement_moves: []",
        "flagged: false",
    ),
];

const NO_REVIEW: &str =
    "became_looked_after_on: 2026-02-02, first_statutory_review_on: null, planning_meetings: []";
const BACK: &str = "due: { within: 12 weeks, of: agreed_on, met_by: { heard_at: board } }";
const RENEWED: &str =
    "due: { by: placement_started_on, beforehand: 4 weeks, met_by: planning_meetings }";
const DATED: &str = "effective_from: 2026-06-01, clocks: new, due: { within: 2 weeks, of: placement_started_on, met_by: planning_meetings }";

#[test]
fn the_words_that_the_warnings_name_mean_what_they_say() {
    for (keys, facts, expect) in ANSWERS {
        let text = format!(
            "{THREE_LINES}panels: {{ board: {{ hears: staying_put }} }}
facts:
  last_move_on: {{ means: The last move., last: moved_on, of: placement_moves }}
  agreed_on: {{ means: The last agreement., last: date, of: agreed_at_board }}
clauses: [{{ id: ANY-01, says: A rule., {keys}, examples: [{{ as_of: 2026-07-01, facts: {{ {facts} }}, expect: {{ {expect} }} }}] }}]"
        );
        let outcome = compiled(&text).unwrap().run_examples();
        assert_eq!((outcome.passed, outcome.failures), (1, Vec::new()), "{keys} with {facts}");
    }
}

#[test]
fn a_rule_that_says_something_else_than_its_text_gets_a_warning() {
    let early = "per: time_in_care, due: { before: 2 weeks, met_by: planning_meetings }";
    let one = "requires: { fact: fallback_options, has: [adoption, residential] }, earlier: listed";
    for (keys, says, warnings) in [
        (early, "Soon after.", 1),
        (early, "Before care.", 0),
        (one, "Both.", 1),
        (one, "This or that.", 0),
    ] {
        let text = format!("{THREE_LINES}clauses: [{{ id: ANY-01, says: {says}, {keys} }}]");
        assert_eq!(compiled(&text).unwrap().warnings.len(), warnings, "{says}");
    }
}

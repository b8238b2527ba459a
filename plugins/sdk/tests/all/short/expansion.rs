//! Tests the editions, clauses and rules that a rulebook in the short format expands into.

use permanence_core::rulebook::{Clause, ClauseKind, Policy};
use permanence_plugin::build::{Compiled, long_form};
use permanence_plugin::{RulebookOnly, page};

use crate::short::{ANYTOWN, THREE_LINES, compiled, edited};

fn newest(compiled: &Compiled) -> &Policy {
    compiled.policy.editions().last().unwrap()
}

fn clause<'a>(policy: &'a Policy, id: &str) -> &'a Clause {
    policy.clause(&id.parse().unwrap()).unwrap_or_else(|| panic!("there is no clause {id}"))
}

#[test]
fn the_format_and_the_council_are_a_rulebook() {
    let compiled = compiled(THREE_LINES).unwrap();
    assert_eq!(newest(&compiled).rulebook.edition.id, "1");
    assert!(newest(&compiled).rulebook.clauses.is_empty());
}

#[test]
fn the_examples_give_their_answers_without_a_warning() {
    let compiled = compiled(ANYTOWN).unwrap();
    let outcome = compiled.run_examples();
    assert_eq!((outcome.failures, compiled.warnings), (vec![], vec![]));
    assert_eq!(outcome.passed, 15);
}

#[test]
fn each_date_of_a_value_or_panel_starts_an_edition() {
    let compiled = compiled(ANYTOWN).unwrap();
    let editions = compiled.policy.editions().iter().map(|policy| {
        let (book, says) = (&policy.rulebook, &clause(policy, "ANY-DRIFT-01").says);
        (book.edition.id.as_str(), book.panels.len(), says.rsplit("within ").next().unwrap())
    });
    assert_eq!(
        editions.collect::<Vec<_>>(),
        [
            ("2026", 3, "6 calendar months."),
            ("2026-from-2026-04-01", 4, "6 calendar months."),
            ("2026-from-2026-09-01", 4, "4 calendar months."),
        ]
    );
}

#[test]
fn one_edit_moves_the_date_the_message_and_the_page() {
    let compiled = compiled(&edited(ANYTOWN, "10 working_days", "15 working_days")).unwrap();
    let says = "A planning meeting is held within 15 working days of coming into care, then every 6 weeks.";
    let id = "ANY-MEETING-01".parse().unwrap();
    assert_eq!(newest(&compiled).rules_of(&id).next().unwrap().message.as_deref(), Some(says));
    assert!(page::write::<RulebookOnly>(&compiled.policy, &[]).unwrap().contains(says));
    let failure = &compiled.run_examples().failures[0];
    assert!(failure.text.contains("due_on is 2026-03-23, expected 2026-03-16"), "{failure}");
    assert_eq!(
        ANYTOWN.lines().nth(failure.line.unwrap() as usize - 1),
        Some("      - as_of: 2026-03-17")
    );
}

#[test]
fn the_entries_of_a_panel_become_clauses_in_words() {
    let compiled = compiled(ANYTOWN).unwrap();
    let policy = newest(&compiled);
    let sits = clause(policy, "ANY-PANEL-SITS");
    assert_eq!(sits.at, "3.10");
    assert_eq!(
        sits.says,
        "The permanence panel sits on the first and third Tuesday of each month from 09:30 to 13:00. It does not sit on a bank holiday."
    );
    assert_eq!(clause(policy, "ANY-DEADLINE-01").says, "Papers come by lunchtime on Tuesday.");
    assert_eq!(clause(policy, "ANY-PRINCIPLE-01").kind, ClauseKind::Text);
}

#[test]
fn a_panel_adds_to_its_template() {
    let compiled = compiled(ANYTOWN).unwrap();
    let quorum = clause(newest(&compiled), "FOSTERING-PANEL-QUORUM");
    assert!(
        quorum.says.contains("at least 5") && quorum.says.contains("at least 6"),
        "{}",
        quorum.says
    );
    assert!(quorum.at.contains("reg. 24"), "{}", quorum.at);
}

#[test]
fn the_long_form_is_the_same_rulebook() {
    let short = compiled(ANYTOWN).unwrap();
    let long = compiled(&long_form(newest(&short), None).unwrap()).unwrap();
    let mut expected = newest(&short).rulebook.clone();
    expected.examples.clear();
    assert_eq!(newest(&long).rulebook, expected);
}

#[test]
fn a_value_can_be_used_in_the_long_form() {
    let text = format!(
        "{THREE_LINES}values: {{ notice: 14 calendar_days }}
clauses:
  - id: ANY-NOTICE-01
    says: The parents have {{notice}} of notice.
    topic: booking
    values: {{ deadline: {{ offset: -notice.amount, unit: notice.unit }} }}
    rules:
      - rule: {{ due_date: {{ from: [{{ fact: panel_date, offset: -notice }}], returns: {{ due: due_on }} }} }}
    examples: [{{ as_of: 2026-03-01, facts: {{ panel_date: 2026-03-20 }}, expect: {{ due_on: 2026-03-06 }} }}]
"
    );
    let compiled = compiled(&text).unwrap();
    assert_eq!(compiled.run_examples().passed, 1);
    let values = &clause(newest(&compiled), "ANY-NOTICE-01").values;
    assert_eq!(values["deadline"], serde_json::json!({ "offset": -14, "unit": "calendar_days" }));
}

#[test]
fn a_period_that_a_text_repeats_is_a_warning() {
    let text = edited(ANYTOWN, "held within {within}", "held within ten working days");
    let warnings = compiled(&text).unwrap().warnings;
    assert!(warnings.len() == 1 && warnings[0].text.contains("Write {within}"), "{warnings:?}");
}

#[test]
fn an_earlier_date_meets_a_deadline_and_an_earlier_entry_of_a_list_does_not() {
    for (kind, earlier, status) in
        [("date", "2026-02-02", "completed_on_time"), ("{ list: date }", "[2026-02-02]", "overdue")]
    {
        let text = format!(
            "{THREE_LINES}clauses:
  - id: ANY-VISIT-01
    says: The child is visited within {{within}} of a move.
    due: {{ within: 1 weeks, of: placement_started_on, met_by: visited }}
    examples:
      - {{ as_of: 2026-03-20, facts: {{ placement_started_on: 2026-03-02, visited: {earlier} }}, expect: {{ status: {status} }} }}
facts: {{ visited: {{ type: {kind}, means: When the child was visited. }} }}
"
        );
        assert_eq!(compiled(&text).unwrap().run_examples().failures, []);
    }
}

#[test]
fn a_date_that_is_not_recorded_can_mean_overdue() {
    let text = format!(
        "{THREE_LINES}clauses:
  - id: ANY-LEGAL-01
    says: A legal meeting is held within {{within}} of a protection plan.
    due: {{ within: 18 calendar_months, of: protection_plan_on, met_by: legal_meeting_on, if_not_recorded: overdue }}
    examples:
      - about: it is not about the time in care, so it goes on after it
        as_of: 2026-03-20
        facts: {{ protection_plan_on: 2024-03-01, looked_after: false }}
        expect: {{ status: overdue, certainty: certain }}
facts: {{ protection_plan_on: {{ type: date }}, legal_meeting_on: {{ type: date }} }}
"
    );
    assert_eq!(compiled(&text).unwrap().run_examples().failures, []);
}

#[test]
fn a_fostering_panel_needs_an_independent_member_if_the_chair_is_away() {
    let rulebook = |independent: bool, findings: &str| {
        format!(
            "{THREE_LINES}
panels:
  fostering_panel:
    extends: england.fostering_panel
    clauses:
      attendance:
        examples:
          - as_of: 2026-03-02
            facts: {{ present: [{{ role: deputy_chair, independent: {independent} }}, {{ role: member, independent: false }}] }}
            expect: {{ findings: [{findings}] }}
"
        )
    };
    for (independent, findings) in [(true, ""), (false, "needed_member_missing")] {
        let outcome = compiled(&rulebook(independent, findings)).unwrap().run_examples();
        assert_eq!((outcome.failures, outcome.passed), (vec![], 1));
    }
}

#[test]
fn a_councils_own_code_list_needs_only_codes_and_labels() {
    let fact =
        "facts: { kind_of_care: { type: { code: kinds_of_care }, means: The kind of care. } }";
    for list in [
        "{ short_term: Short-term }",
        "{ title: Kinds of care, codes: { short_term: Short-term } }",
        "{ title: Kinds of care, codes: { short_term: { label: Short-term } } }",
    ] {
        let text = format!("{THREE_LINES}codes: {{ kinds_of_care: {list} }}\n{fact}\n");
        let rulebook = compiled(&text).unwrap();
        let policy = newest(&rulebook);
        assert_eq!(policy.rulebook.codes.get("kinds_of_care").unwrap().title, "Kinds of care");
        let code = permanence_core::Code::new("short_term").unwrap();
        assert_eq!(policy.dictionary().vocabulary().label(&code), "Short-term", "{list}");
    }
}

/// The only mistake in the smallest rulebook with this line added.
fn mistake_with(line: &str) -> String {
    let problems = compiled(&format!("{THREE_LINES}{line}\n")).err().unwrap();
    assert_eq!(problems.len(), 1, "{problems:?}");
    problems[0].to_string()
}

#[test]
fn a_misspelt_or_half_written_code_list_is_refused() {
    let misspelt = mistake_with("codes: { documnets: { pen_sketch: Pen sketch } }");
    assert!(misspelt.contains("Did you mean documents?"), "{misspelt}");
    let titled = mistake_with("codes: { kinds_of_care: { title: Kinds, short_term: Short } }");
    assert!(titled.contains("put its codes under the key codes"), "{titled}");
}

#[test]
fn a_derived_fact_with_a_built_in_name_is_told_what_that_name_means() {
    let mistake =
        mistake_with("facts: { match_approved_on: { first_of: [matched_on], means: Ours. } }");
    assert!(mistake.contains("built in") && mistake.contains("match was approved"), "{mistake}");
}

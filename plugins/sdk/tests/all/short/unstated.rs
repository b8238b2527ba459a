//! Tests that a rulebook needs `creates` only for rules with tasks, and that the error says where it is missing.

use permanence_core::rulebook::{CouncilPolicy, PolicyDocument};

use super::{THREE_LINES, compiled, edited};

const LAW_ONLY: &str = include_str!("../../../template/law.yaml.txt");

const MINUTES: &str = "council: { code: anytown, name: Anytown Council, gss: E00000000 }
edition: { id: '1', title: Procedure }
clauses: [{ id: ANY-MINUTES-01, at: 1, topic: minutes, kind: rule, says: The minutes follow within a week. }]
rules:
  - clauses: [ANY-MINUTES-01]
    responsible: panel_administrator
    rule: { due_date: { from: [{ fact: panel_date, offset: 5 working_days }], returns: { due: minutes_due_on } } }
";

#[test]
fn a_rulebook_without_tasks_needs_no_creates() {
    let law_only = LAW_ONLY.replace("{{code}}", "anytown").replace("{{name}}", "Anytown");
    let papers = "panels: { board: { hears: { staying_put: [care_plan] }, papers: { before: 5 working_days } } }";
    for text in [law_only, format!("{THREE_LINES}{papers}")] {
        let document = PolicyDocument::from_json(&compiled(&text).unwrap().json).unwrap();
        assert!(document.editions[0].rules.iter().all(|rule| rule.creates.is_none()));
        CouncilPolicy::new(document).unwrap();
    }
}

#[test]
fn the_error_for_an_unstated_task_has_its_line_and_the_words_that_mend_it() {
    let creates = "creates: { kind: record, code: minutes, due: minutes_due_on }";
    for text in [MINUTES.to_owned(), format!("{MINUTES}format: 2\n")] {
        let problems = compiled(&text).unwrap_err();
        let [one] = problems.as_slice() else { panic!("{problems:?}") };
        assert_eq!(one.line, Some(5));
        assert!(one.to_string().contains(&format!("Add {creates} to this rule.")), "{one}");
        compiled(&edited(&text, "    rule:", &format!("    {creates}\n    rule:"))).unwrap();
    }
}

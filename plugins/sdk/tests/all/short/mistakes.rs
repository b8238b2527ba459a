//! Plants mistakes in a short-format rulebook, and checks that each is reported once, at its line.

use crate::short::{ANYTOWN, compiled, edited};

/// A planted mistake: a passage of the rulebook, its replacement, and words that the error must contain.
type Planted = (&'static str, &'static str, &'static str);

const MISSPELT: &[Planted] = &[
    ("decided_by: deputy_director", "decided_by: deputy_directr", "Did you mean deputy_director?"),
    (
        "chair: [head_of_childrens_social_care]",
        "chair: [head_of_childrens_socail_care]",
        "Did you mean head_of_childrens_social_care?",
    ),
    ("responsible: iro_manager", "responsible: iro_manger", "Did you mean iro_manager?"),
    ("approved_by: team_manager", "approved_by: team_manger", "Did you mean team_manager?"),
    ("- care_plan", "- care_plna", "Did you mean care_plan?"),
    ("not_agreed,", "not_agred,", "Did you mean not_agreed?"),
    (
        "heard_at: legal_gateway_panel",
        "heard_at: legal_gatway_panel",
        "Did you mean legal_gateway_panel?",
    ),
    ("is: permanent_fostering }", "is: permanant_fostering }", "Did you mean permanent_fostering?"),
    ("is: section_20", "is: secton_20", "Did you mean section_20?"),
    (
        "met_by: life_story_started_on",
        "met_by: life_story_startd_on",
        "Did you mean life_story_started_on?",
    ),
];

const NEVER: &[Planted] = &[
    (
        "until: { fact: permanence_achieved, is: true }",
        "until: { fact: age, at_most: 15 }",
        "never applies",
    ),
    ("met_by: life_story_started_on", "met_by: match_agreed_on", "never missed"),
    ("met_by: planning_meetings", "met_by: first_planning_meeting_on", "Write planning_meetings"),
    (
        "heard_at: legal_gateway_panel",
        "heard_at: legal_gateway_panel, for: staying_put",
        "never hears staying_put",
    ),
    ("{ member: outcome,", "{ fact: outcome,", "Did you mean member: outcome?"),
];

const OTHERS: &[Planted] = &[
    ("of: match_agreed_on", "of: legal_status", "legal_status"),
    ("on_or_after: 2020-01-01", "at_least: 3", "became_looked_after_on"),
    (
        "on_or_after: 2020-01-01",
        "on_or_after: 2020-02-30",
        "2020-02-30 is not a day of the calendar",
    ),
    ("before: 5 working_days", "before: -5 working_days", "without a minus sign"),
    ("  adoption_panel:", "  fostering_panel:", "fostering_panel"),
    ("begins within {within}", "begins within ten working days", "ten working days"),
    (
        "requires: { fact: cont",
        "topic: checkpont\n    requires: { fact: cont",
        "Did you mean checkpoint?",
    ),
    ("within: 20 working_days", "within: 20 workng_days", "working_days"),
    ("    task: {", "    tasks: {", "Did you mean task?"),
    ("  - id: ANY-PRINCIPLE-01", "  - id: ANY-PLAN-01", "Duplicate id"),
    (
        "effective_from: 2026-04-01",
        "effective_from: 2026-04-31",
        "2026-04-31 is not a day of the calendar",
    ),
    ("2026-09-01: 4", "2026-09-31: 4", "2026-09-31"),
    ("initially: 6 calendar_months", "initially: 6 months", "calendar_months"),
    (
        "within: section_20_limit",
        "within: section_20_limt",
        "Did you mean the value section_20_limit?",
    ),
    ("within {section_20_limit}", "within {section20_limit}", "Did you mean section_20_limit?"),
    ("first tuesday,", "frist tuesday,", "first"),
    ("by: tuesday 12:00", "by: tusday 12:00", "Did you mean tuesday?"),
    ("if_late: remove_from_list", "if_late: removed_from_list", "Did you mean remove_from_list?"),
    (
        "extends: england.adoption_panel",
        "extends: england.adopton_panel",
        "Did you mean england.adoption_panel?",
    ),
    (
        "quorum: { at_least: 6 }",
        "papers: { to_members: 2 working_days }",
        "needs at least 5 working days",
    ),
    ("{ type: date, per", "{ type: dat, per", "Did you mean date?"),
    ("documents: { referral", "document: { referral", "Did you mean documents?"),
    ("managers: [head_of_service,", "managers: [head_of_servcie,", "Did you mean head_of_service?"),
    ("    says: Brothers", "    responsible: social_worker\n    says: Brothers", "has no effect"),
    (
        "expect: { status: open, due_on: 2026-04-21 }",
        "expect: { staus: open }",
        "Did you mean status?",
    ),
];

const LONG_FORM: &[Planted] = &[
    ("{ due_date: {", "{ due_dat: {", "Did you mean due_date?"),
    ("clauses: [ANY-ACTION-01]", "clauses: [ANY-ACTON-01]", "Did you mean ANY-ACTION-01?"),
];

const SLIPS: &[Planted] = &[
    ("    responsible: iro_manager", "     responsible: iro_manager", "check the indentation"),
    (
        "    responsible: iro_manager",
        "   responsible: iro_manager",
        "  |    responsible: iro_manager",
    ),
    ("    responsible: iro_manager", "\tresponsible: iro_manager", "Indent with spaces"),
    ("says: Brothers", "says: In principle: brothers", "put this text in quotes"),
    ("is: section_20 }", "is: section_20", "the { on this line has no partner"),
    ("not_agreed, deferred]", "not_agreed, deferred", "the [ on this line has no partner"),
    ("Papers come by lunchtime", "Papers come, by lunchtime", "a text with a comma needs quotes"),
];

const A_RULE: &str = "rules:
  - clauses: [ANY-ACTION-01]
    rule: { due_date: { from: [{ fact: matched_on, offset: 4 weeks }], returns: { due: visit_due_on } } }
";

/// The line of the first difference.
fn changed_line(before: &str, after: &str) -> u64 {
    before.lines().zip(after.lines()).position(|(one, other)| one != other).unwrap() as u64 + 1
}

#[test]
fn each_mistake_is_reported_once_at_its_line() {
    let whole = format!("{ANYTOWN}{A_RULE}");
    let mut wrong = Vec::new();
    for (old, new, words) in [MISSPELT, NEVER, OTHERS, LONG_FORM, SLIPS].concat() {
        let text = edited(&whole, old, new);
        let problems = compiled(&text).err().unwrap_or_default();
        let line = Some(changed_line(&whole, &text));
        if !matches!(&problems[..], [one] if one.line == line && one.text.contains(words)) {
            let found: Vec<_> =
                problems.iter().map(|it| format!("{:?} {}", it.line, it.text)).collect();
            wrong.push(format!("{new} at {line:?}: {found:#?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn several_mistakes_are_reported_together_in_the_order_of_the_file() {
    let text =
        MISSPELT.iter().fold(ANYTOWN.to_owned(), |text, (old, new, _)| edited(&text, old, new));
    let text = edited(&text, "    task: {", "    tasks: {");
    let problems = compiled(&text).unwrap_err();
    assert_eq!(problems.len(), MISSPELT.len() + 1, "{problems:#?}");
    assert!(problems.is_sorted_by_key(|problem| problem.line));
}

#[test]
fn an_unknown_key_is_a_mistake_even_without_a_value() {
    let problems =
        compiled(&format!("{}pannels: []\n", crate::short::THREE_LINES.replace("format: 2\n", "")))
            .unwrap_err();
    assert!(problems.iter().any(|it| it.text.contains("Did you mean panels?")), "{problems:?}");
}

#[test]
fn without_a_format_a_mistake_that_is_not_fatal_is_a_warning() {
    let text = "council: { code: anytown, name: Anytown Council, gss: E00000000 }
edition: { id: 6.0, title: Procedure }
clauses: [{ id: ANY-PLAN-01, at: 1, topic: checkpoint, kind: rule, says: Each child has a plan. }]
rules:
  - clauses: [ANY-PLAN-01]
    responsible: social_wroker
    rule: { must_be_recorded: { requires: { fact: permanence_plan_on, known: true }, flag: permanence_plan_missing } }
";
    let long = compiled(text).unwrap();
    assert_eq!(long.policy.editions()[0].rulebook.edition.id, "6.0");
    assert!(matches!(&long.warnings[..], [one] if one.line == Some(6)), "{:?}", long.warnings);
    assert_eq!(compiled(&format!("{text}format: 2\n")).unwrap_err()[0].line, Some(6));
}

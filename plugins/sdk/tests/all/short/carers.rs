//! Tests short-format clauses that are about a carer and not a child.

use crate::short::{THREE_LINES, compiled, edited};

const CLAUSES: &str = "
codes: { request_types: { carer_review: { label: Review of a carer, group: carers } } }
panels: { carers_panel: { hears: carer_review } }
facts: { exempted_on: { type: date, per: child, means: When an exemption began. } }
clauses:
  - id: ANY-01
    says: The panel reviews an exemption within {within}.
    due: { within: 6 calendar_months, of: exempted_on, met_by: { heard_at: carers_panel, for: carer_review } }
    about: carer
    task: { do: review_exemption }
";

fn rulebook() -> String {
    format!("{THREE_LINES}{CLAUSES}")
}

#[test]
fn a_deadline_that_only_a_carer_can_meet_asks_for_about_carer() {
    assert!(compiled(&rulebook()).unwrap().warnings.is_empty());
    let text = edited(&rulebook(), "    about: carer\n    task: { do: review_exemption }\n", "");
    let warnings = compiled(&text).unwrap().warnings;
    assert!(matches!(&warnings[..], [one] if one.text.contains("about: carer")), "{warnings:?}");
}

#[test]
fn a_clause_about_a_carer_that_would_reach_no_one_is_a_mistake() {
    for (old, new, words) in [
        ("    task: { do: review_exemption }\n", "", "name the task"),
        ("review_exemption }", "review_exemption, within: 1 weeks }", "has only do"),
        ("about: carer", "about: carer\n    per: child", "no spans"),
        ("about: carer", "about: carer\n    requires: { fact: age, at_least: 21 }", "no list"),
    ] {
        let Err(errors) = compiled(&edited(&rulebook(), old, new)) else { panic!("{words}") };
        assert!(errors.iter().any(|it| it.text.contains(words)), "{errors:?}");
    }
}

//! Tests the conditions under which a child joins a tracker or one of its sections.

use permanence_core::{Facts, Question};
use serde_json::json;

use crate::short::{THREE_LINES, compiled, edited};

const RULES: &str = "
values: { long_stay: 12 calendar_months }
clauses:
  - id: ANY-01
    says: Managers track children under section 20, and those who have been in care for {long_stay}.
facts:
  is_long_stay:
    means: Whether the child has been in care for long.
    holds: { fact: as_of, on_or_after: { fact: became_looked_after_on, offset: long_stay } }
trackers:
  - code: drift
    title: Drift
    clauses: [ANY-01]
    sections:
      - { code: voluntary, title: Section 20, when: { fact: legal_status, is: section_20 } }
      - { code: long, title: Long in care, when: { fact: is_long_stay, is: true } }
      - { code: other, title: Other }
    schema:
      type: object
      additionalProperties: false
      properties: { note: { type: string, maxLength: 200, description: A note } }
";

fn rulebook() -> String {
    format!("{THREE_LINES}{RULES}")
}

#[test]
fn a_section_fits_if_its_condition_holds_and_not_if_a_fact_is_unknown() {
    let (built, as_of) = (compiled(&rulebook()).unwrap(), "2026-03-02".parse().unwrap());
    let policy = built.policy.on(as_of).unwrap();
    for (facts, expected) in [
        (
            json!({ "legalStatus": "section_20", "becameLookedAfterOn": "2025-03-02" }),
            "voluntary long",
        ),
        (json!({ "legalStatus": "section_20", "becameLookedAfterOn": "2025-03-03" }), "voluntary"),
        (json!({}), ""),
    ] {
        let facts = Facts::read(facts.as_object().unwrap(), policy.dictionary()).unwrap();
        let fitting = policy.fitting_sections(&Question { as_of, facts });
        let codes: Vec<&str> =
            fitting.iter().flat_map(|it| &it.section).map(|it| it.as_str()).collect();
        assert_eq!(codes.join(" "), expected);
    }
    let written: serde_json::Value = serde_json::from_str(&built.json).unwrap();
    let tracker = written.pointer("/editions/0/trackers/0").unwrap();
    assert!(tracker.get("when").is_none() && tracker["sections"][2].get("when").is_none());
}

#[test]
fn mistakes_in_a_condition_are_reported() {
    for (old, new, words) in [
        ("fact: legal_status", "fact: legal_statos", "legal_status"),
        ("is: section_20", "is: section_02", "section_20"),
        (
            "title: Drift",
            "title: Drift\n    when: { fact: looked_after, is: true }",
            "on each section",
        ),
    ] {
        let problems = match compiled(&edited(&rulebook(), old, new)) {
            Ok(built) => built.warnings,
            Err(errors) => errors,
        };
        assert!(problems.iter().any(|it| it.text.contains(words)), "{words}: {problems:?}");
    }
}

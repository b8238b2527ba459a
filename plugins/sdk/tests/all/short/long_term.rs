//! Tests the key `long_term_home_needs`: a long-term foster home needs a panel's agreement.

use crate::short::{THREE_LINES, compiled, edited};

const CLAUSE: &str = "
codes: { request_types: { kinship_match: Match with relatives } }
panels: { permanence_panel: { hears: [permanent_fostering_match, kinship_match] } }
clauses:
  - id: ANY-HOME-01
    says: The panel agrees each long-term foster home.
    long_term_home_needs: [permanent_fostering_match, kinship_match]
    responsible: social_worker
    examples:
      - as_of: 2026-03-02
        facts: { matched: true, long_term_since: 2026-01-05, steps_tracked_from: 2026-01-05 }
        expect: { findings: [match_not_approved], certainty: certain }
      - about: The home was long-term before the first day.
        as_of: 2026-03-02
        facts: { matched: true, long_term_since: 2026-01-04, steps_tracked_from: 2026-01-05 }
        expect: { findings: [] }
      - about: A list has only the start of the placement.
        as_of: 2026-03-02
        facts: { matched: true, placement_started_on: 2026-01-04, steps_tracked_from: 2026-01-05 }
        expect: { findings: [] }
      - about: Files alone do not show what a panel decided.
        as_of: 2026-03-02
        facts: { matched: true, long_term_since: 2026-01-05, records_known_to: 2026-03-02 }
        expect: { findings: [] }
      - { as_of: 2026-03-02, facts: { matched: false }, expect: { findings: [] } }
      - as_of: 2026-03-02
        facts: { matched: true, match_approved_on: 2026-02-03 }
        expect: { findings: [] }
      - as_of: 2026-03-02
        facts: { matched: true, agreed_at_any_panel_for_kinship_match: 2026-02-03 }
        expect: { findings: [] }
";

#[test]
fn a_home_that_became_long_term_since_the_first_day_needs_one_of_the_agreements() {
    let compiled = compiled(&format!("{THREE_LINES}{CLAUSE}")).unwrap();
    let outcome = compiled.run_examples();
    assert_eq!((outcome.failures, outcome.passed, compiled.warnings), (vec![], 7, vec![]));
}

#[test]
fn a_clause_that_could_never_be_met_or_has_a_second_span_is_refused() {
    let own = "needs: [permanent_fostering_match, kinship_match]";
    for (wrong, words) in [
        ("needs: []", "names no type of request"),
        ("needs: permanent_fostering_mach", "Did you mean permanent_fostering_match?"),
        ("needs: kinship_match\n    per: plan", "has no about, per"),
    ] {
        let text = edited(&format!("{THREE_LINES}{CLAUSE}"), own, wrong);
        let problems = compiled(&text).err().unwrap();
        assert!(problems.iter().any(|it| it.text.contains(words)), "{wrong}: {problems:?}");
    }
}

//! The tests that every council has, and tests that faults of the rulebook are reported.

use permanence_core::PolicyDocument;
use permanence_core::rulebook::{Clause, ClauseKind, CouncilPolicy, Held};
use permanence_council_derby::{Derby, RULEBOOK};
use permanence_plugin::council_tests;
use permanence_plugin::proof::Proof;
use permanence_plugin::register;

council_tests!(
    Derby,
    rulebook = RULEBOOK,
    a_question_without_facts_raises_only_a_missing_urgent_reason =
        [UrgentDecision: "urgent_reason_missing"]
);

fn proof() -> Proof<Derby> {
    Proof::new(RULEBOOK, env!("CARGO_MANIFEST_DIR")).unwrap()
}

#[test]
fn the_policy_has_all_its_clauses() {
    let proof = proof();
    let kinds = [ClauseKind::Rule, ClauseKind::Data, ClauseKind::Text];
    assert_eq!(kinds.map(|kind| proof.clauses_of(kind)), [70, 135, 16]);
    let edition = &proof.policy().editions()[0];
    let clauses = edition.rulebook.clauses.iter();
    for clause in clauses.filter(|clause| clause.kind == ClauseKind::Rule) {
        let id = &clause.id;
        let ruled = edition.rules_of(id).next().is_some();
        assert!(ruled, "{id} has no rule");
    }
}

#[test]
fn a_removed_clause_is_reported() {
    let mut document = proof().document();
    document.editions[0].clauses.retain(|clause| clause.id.as_str() != "DER-PRINCIPLE-01");
    assert_eq!(problems_of(document), ["DER-PRINCIPLE-01 is not in the rulebook"]);
}

#[test]
fn a_downgraded_clause_is_reported() {
    let mut document = proof().document();
    let clause = clause(&mut document, "DER-FORM-21");
    clause.kind = ClauseKind::Text;
    clause.held_in = Vec::new();
    assert_eq!(problems_of(document), ["DER-FORM-21 is of kind data, the rulebook has text"]);
}

#[test]
fn a_link_to_a_missing_form_field_is_reported() {
    let mut document = proof().document();
    clause(&mut document, "DER-FORM-21").held_in = vec![Held::Form {
        form: "agency_ssw_report".parse().unwrap(),
        fields: vec!["contact".to_owned()],
    }];
    let [problem] = &problems_of(document)[..] else { panic!("one problem is expected") };
    let start =
        "edition 6.0, clause DER-FORM-21: contact is not a field of the form agency_ssw_report.";
    assert!(problem.starts_with(start), "{problem}");
}

#[test]
fn a_clause_that_is_recorded_nowhere_is_reported() {
    let mut document = proof().document();
    clause(&mut document, "DER-RECORD-01").held_in = Vec::new();
    assert_eq!(problems_of(document), ["DER-RECORD-01 is not covered"]);
}

fn clause<'a>(document: &'a mut PolicyDocument, id: &str) -> &'a mut Clause {
    let clauses = &mut document.editions[0].clauses;
    clauses.iter_mut().find(|clause| clause.id.as_str() == id).unwrap()
}

/// The problems of a rulebook that the build checks and the comparison with the register report.
fn problems_of(document: PolicyDocument) -> Vec<String> {
    let policy = match CouncilPolicy::new(document) {
        Ok(policy) => policy,
        Err(problems) => return problems.iter().map(ToString::to_string).collect(),
    };
    let edition = &policy.editions()[0];
    let mut problems = register::differences(edition, &proof().register().unwrap());
    let unmet = register::unmet(edition).into_iter();
    problems.extend(unmet.map(|clause| format!("{clause} is not covered")));
    problems
}

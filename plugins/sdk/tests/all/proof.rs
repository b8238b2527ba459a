//! A small council passes the tests of the included councils, and each check reports the fault that it looks for.

use std::path::Path;

use permanence_plugin::build::compile;
use permanence_plugin::proof::{Capability, Proof};
use permanence_plugin::{
    ClauseAnswer, Code, CodedError, Context, CouncilPlugin, CouncilPolicy, Rule, StartError,
};
use tempfile::TempDir;

/// The council in `tests/council/`, with its one coded rule.
struct Anytown;

impl CouncilPlugin for Anytown {
    fn new(_: &CouncilPolicy) -> Result<Self, StartError> {
        Ok(Self)
    }

    fn coded(&self, _: &Code, context: &Context<'_>, _: &Rule) -> Result<ClauseAnswer, CodedError> {
        let month: u32 = context.as_of().format("%m").to_string().parse().unwrap();
        let mut answer = ClauseAnswer::default();
        let quarter = month.div_ceil(3).into();
        answer.results.insert("quarter".into(), quarter);
        Ok(answer)
    }
}

/// The files that the checks read.
const FILES: [&str; 7] = [
    "rulebook/council.yaml",
    "rulebook/clauses.yaml",
    "rulebook/checkpoints.yaml",
    "register.csv",
    "cases/clauses.yaml",
    "stories/permanence_plan.yaml",
    "POLICY.md",
];

/// A copy of that council.
struct Council(TempDir);

impl Council {
    fn new() -> Self {
        let council = Self(tempfile::tempdir().unwrap());
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/council");
        for file in FILES {
            council.write(file, &std::fs::read_to_string(folder.join(file)).unwrap());
        }
        council
    }

    fn write(&self, file: &str, text: &str) {
        let path = self.0.path().join(file);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
    }

    /// Plants a fault: replaces text in a file.
    fn change(&self, file: &str, from: &str, to: &str) {
        let text = std::fs::read_to_string(self.0.path().join(file)).unwrap();
        assert!(text.contains(from), "{file} has no {from}");
        self.write(file, &text.replacen(from, to, 1));
    }

    fn proof(&self) -> Proof<Anytown> {
        let rulebook = match compile(&self.0.path().join("rulebook")) {
            Ok(rulebook) => rulebook,
            Err(problems) => panic!("{problems:?}"),
        };
        Proof::new(&rulebook, self.0.path().to_str().unwrap()).unwrap()
    }
}

const RULES: &str = "rulebook/checkpoints.yaml";
const CLAUSES: &str = "rulebook/clauses.yaml";
const CASES: &str = "cases/clauses.yaml";

/// Adds a clause of kind `data` with this link to the rulebook and the register.
fn with_a_clause_of_data(link: &str, more: &str) -> Council {
    let council = Council::new();
    council.write(
        "rulebook/data.yaml",
        &format!(
            "clauses:\n\
             - {{id: ANYTOWN-FORM-01, at: section 3, topic: form, kind: data, says: The day., held_in: [{link}]}}\n\
             {more}"
        ),
    );
    council.change("register.csv", "kind\n", "kind\nANYTOWN-FORM-01,form,data\n");
    council
}

#[test]
fn a_new_council_passes_all_checks() {
    let council = Council::new();
    let proof = council.proof();
    assert_eq!(proof.differing_cases(), [""; 0]);
    assert_eq!(proof.too_sure(), [""; 0]);
    assert_eq!(proof.unproved_rules(), [""; 0]);
    assert_eq!(proof.unlike_the_register(), [""; 0]);
    assert_eq!(proof.entries_not_handed_out(), [""; 0]);
    assert_eq!(proof.misfitting_fields(), [""; 0]);
    assert_eq!(proof.uncaught_faults(), [""; 0]);
    assert_eq!(proof.names_of_two_facts(), [""; 0]);
    assert_eq!(proof.raised_without_facts(&[]), [""; 0]);
    assert_eq!(proof.untrue_page(), [""; 0]);
}

#[test]
fn a_case_with_another_answer_is_reported() {
    let council = Council::new();
    council.change(CASES, "{quarter: 1}", "{quarter: 3}");
    assert_eq!(
        council.proof().differing_cases(),
        [
            "ANYTOWN-REPORT-01 as of 2026-03-31: the last day of the first quarter: quarter is 1, expected 3"
        ]
    );
}

/// A drift rule with a condition on a second fact, which its case gives.
fn with_a_condition(on_absence: &str) -> Council {
    let council = Council::new();
    council.change(
        RULES,
        "    when: { fact: decision_cannot_live_with_family_on, known: true }\n",
        &format!(
            "    also: [exceptions]\n    \
               when:\n      \
                 all:\n        \
                   - {{ fact: decision_cannot_live_with_family_on, known: true }}\n        \
                   - {on_absence}\n"
        ),
    );
    council.change(CASES, "_on: 2026-02-02}", "_on: 2026-02-02, looked_after: true}");
    council
}

#[test]
fn a_finding_that_disappears_with_a_fact_is_reported() {
    let silent = with_a_condition("{ fact: looked_after, is: true }");
    let fault =
        "ANYTOWN-CHECKPOINT-01 without looked_after: permanence_plan_missing is not mentioned";
    let event = "ANYTOWN-CHECKPOINT-01 without decision_cannot_live_with_family_on: permanence_plan_missing is not mentioned";
    assert_eq!(silent.proof().too_sure(), [event, fault]);
    // Both can be listed as exceptions, each with its reason.
    let listed = "clause,fact,why\n\
        ANYTOWN-CHECKPOINT-01,decision_cannot_live_with_family_on,\"the decision, and nothing else, starts the rule\"\n\
        ANYTOWN-CHECKPOINT-01,looked_after,the rule is about children in care\n";
    silent.write("silent.csv", listed);
    assert_eq!(silent.proof().too_sure(), [""; 0]);
    // A rule that reports the unknown fact needs no exception.
    let open = with_a_condition(
        "{ not: { fact: looked_after, is_not: true } }\n    settled_by: [looked_after]",
    );
    open.write("silent.csv", listed);
    assert_eq!(
        open.proof().too_sure(),
        [
            "ANYTOWN-CHECKPOINT-01 is not silent without looked_after: remove the entry from silent.csv"
        ]
    );
}

#[test]
fn an_exception_without_a_reason_is_reported() {
    let council = Council::new();
    council.write("silent.csv", "clause,fact,why\nANYTOWN-CHECKPOINT-01,looked_after,\n");
    let reported = council.proof().too_sure();
    assert_eq!(reported.len(), 1);
    assert!(reported[0].contains("not an entry of the form"), "{reported:?}");
}

#[test]
fn a_clause_of_kind_rule_without_a_case_is_reported() {
    let council = Council::new();
    council.change(CASES, "[permanence_plan_missing]", "[]");
    assert_eq!(council.proof().unproved_rules(), ["no case tests ANYTOWN-CHECKPOINT-01"]);
}

#[test]
fn a_clause_that_is_unregistered_uncovered_or_empty_is_reported() {
    let council = with_a_clause_of_data("", "");
    council.change("register.csv", "ANYTOWN-REPORT-01,report,rule\n", "");
    council.change(CLAUSES, "Reports are made for each quarter of the year.", "''");
    assert_eq!(
        council.proof().unlike_the_register(),
        [
            "ANYTOWN-REPORT-01 is not in the register",
            "ANYTOWN-FORM-01 is not covered",
            "ANYTOWN-REPORT-01 has no text"
        ]
    );
}

#[test]
fn a_linked_entry_that_no_case_returns_is_reported() {
    let link = "{entries: {clause: ANYTOWN-REPORT-01, entries: [quarter]}}";
    assert_eq!(
        with_a_clause_of_data(link, "").proof().entries_not_handed_out(),
        ["ANYTOWN-FORM-01: no case shows that ANYTOWN-REPORT-01 returns quarter"]
    );
}

#[test]
fn a_field_that_does_not_fit_its_fact_is_reported() {
    let council = with_a_clause_of_data(
        "{form: {form: plan, fields: [permanencePlanOn]}}",
        "forms:\n\
         - code: plan\n  \
           title: Plan\n  \
           clauses: [ANYTOWN-FORM-01]\n  \
           schema: {type: object, additionalProperties: false, properties: {permanencePlanOn: {type: boolean}}}\n",
    );
    assert_eq!(
        council.proof().misfitting_fields(),
        ["form plan: permanencePlanOn has a different type from the fact permanence_plan_on"]
    );
}

#[test]
fn a_rulebook_that_is_already_faulty_is_reported() {
    assert_eq!(
        with_a_clause_of_data("", "").proof().uncaught_faults(),
        ["ANYTOWN-FORM-01 is not covered"]
    );
}

#[test]
fn a_name_of_two_facts_is_reported() {
    let council = Council::new();
    let facts = "facts:\n  \
                   first_talk: {type: text, means: A talk., aliases: [talk]}\n  \
                   second_talk: {type: text, means: Another., aliases: [talk]}\n";
    council.write("rulebook/facts.yaml", facts);
    assert_eq!(
        council.proof().names_of_two_facts(),
        ["talk is a name of first_talk and second_talk"]
    );
}

#[test]
fn unexpected_and_missing_findings_without_facts_are_reported() {
    let council = Council::new();
    let when = "    when: { fact: decision_cannot_live_with_family_on, known: true }\n";
    council.change(RULES, when, "");
    assert_eq!(
        council.proof().raised_without_facts(&[(Capability::Quorum, "no_eligible_chair")]),
        ["quorum does not raise no_eligible_chair", "checkpoints raises permanence_plan_missing"]
    );
}

#[test]
fn an_outdated_page_is_reported() {
    let council = Council::new();
    council.change(CLAUSES, "Reports are made", "Reports were made");
    let problems = council.proof().untrue_page();
    assert_eq!(problems.len(), 1);
    assert!(problems[0].contains("does not match the rulebook"), "{problems:?}");
}

#[test]
fn unreadable_files_are_reported() {
    let council = Council::new();
    council.write("register.csv", "id,topic,kind\nANYTOWN-REPORT-01\n");
    council.write(CASES, "- nonsense");
    let proof = council.proof();
    assert_eq!(
        proof.unlike_the_register(),
        ["not an entry of the form id,topic,kind: ANYTOWN-REPORT-01"]
    );
    for problems in [
        proof.differing_cases(),
        proof.unproved_rules(),
        proof.entries_not_handed_out(),
        proof.untrue_page(),
    ] {
        assert_eq!(problems.len(), 1);
        assert!(problems[0].contains(CASES), "{problems:?}");
    }
}

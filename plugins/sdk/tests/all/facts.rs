//! The facts of a rulebook folder: documented names, older names and forms, and example requests from worked cases.

use permanence_core::Facts;
use permanence_core::rulebook::{CouncilPolicy, PolicyDocument};
use permanence_plugin::build::compile;
use serde_json::{Value, json};

const RULEBOOK: &str = "\
council: {code: anytown, name: Anytown Council, gss: E06000099}
edition: {id: '1', title: Anytown permanence policy}
clauses:
  - {id: ANY-FORM-01, at: section 1, topic: form, kind: rule, says: A plan looks at adoption.}
  - {id: ANY-FORM-02, at: section 2, topic: form, kind: rule, says: A plan looks at special guardianship.}
rules:
  - clauses: [ANY-FORM-01]
    rule: {checklist: {given: [ways], required: [adoption], returns: {missing: missing}}}
  - clauses: [ANY-FORM-02]
    rule: {checklist: {given: [ways], required: [special_guardianship], returns: {missing: missing}}}
facts:
  ways: {type: {list: {code: null}}, means: Ways to permanence that the plan looked at.}
";

const OLDER: &str = "\
older_names: {ways: [routes_seen, paths]}
older_forms: {ways: {types: [{code: null}]}}
";

const CASES: &str = "\
- {clause: ANY-FORM-01, about: nothing is expected, as_of: 2026-03-01, facts: {ways: []}}
- {clause: ANY-FORM-01, as_of: 2026-03-02, facts: {routes_seen: adoption}, results: {missing: []}}
- {clause: ANY-FORM-01, as_of: 2026-03-03, facts: {ways: []}, results: {missing: [adoption]}}
";

/// Compiles a rulebook folder with these files, next to a folder with these worked cases.
fn compiled(files: &[(&str, &str)], cases: &str) -> Result<PolicyDocument, String> {
    let folder = tempfile::tempdir().unwrap();
    for name in ["rulebook", "cases"] {
        std::fs::create_dir(folder.path().join(name)).unwrap();
    }
    for (name, text) in files {
        std::fs::write(folder.path().join("rulebook").join(name), text).unwrap();
    }
    std::fs::write(folder.path().join("cases/all.yaml"), cases).unwrap();
    match compile(&folder.path().join("rulebook")) {
        Ok(json) => Ok(serde_json::from_str(&json).unwrap()),
        Err(problems) => Err(problems.iter().map(|problem| problem.text.clone()).collect()),
    }
}

fn read(document: PolicyDocument, facts: &Value) -> Value {
    let policy = CouncilPolicy::new(document).unwrap();
    let dictionary = policy.editions()[0].dictionary();
    Value::Object(Facts::read(facts.as_object().unwrap(), dictionary).unwrap().to_json())
}

#[test]
fn older_names_and_forms_can_have_a_file_of_their_own() {
    let document =
        compiled(&[("facts.yaml", RULEBOOK), ("older_names.yaml", OLDER)], CASES).unwrap();
    for sent in [json!({ "ways": ["adoption"] }), json!({ "paths": "adoption" })] {
        assert_eq!(read(document.clone(), &sent), json!({ "ways": ["adoption"] }));
    }
}

#[test]
fn older_names_of_an_undefined_fact_stop_the_build() {
    for older in ["older_names: {wais: [paths]}", "older_forms: {wais: {types: [text]}}"] {
        let problem = compiled(&[("facts.yaml", RULEBOOK), ("older.yaml", older)], CASES);
        let problem = problem.unwrap_err();
        assert!(problem.starts_with("wais has older"), "{problem}");
    }
}

#[test]
fn a_clause_has_the_first_worked_case_with_an_answer_as_its_example() {
    let document =
        compiled(&[("facts.yaml", RULEBOOK), ("older_names.yaml", OLDER)], CASES).unwrap();
    let examples = serde_json::to_value(&document.editions[0].examples).unwrap();
    let example = json!({ "asOf": "2026-03-02", "facts": { "ways": ["adoption"] } });
    assert_eq!(examples, json!({ "ANY-FORM-01": example }));
}

#[test]
fn cases_that_cannot_be_read_do_not_stop_the_build() {
    let document = compiled(&[("facts.yaml", RULEBOOK)], "nonsense: true").unwrap();
    assert!(document.editions[0].examples.is_empty());
}

#[test]
fn a_rulebook_with_older_names_inside_its_facts_still_works() {
    let document: PolicyDocument = serde_json::from_value(json!({
        "council": { "code": "anytown", "name": "Anytown Council", "gss": "E06000099" },
        "editions": [{
            "edition": { "id": "1", "title": "Anytown" }, "silent": [], "clauses": [], "panels": [], "rules": [],
            "forms": [], "trackers": [], "reports": [], "codes": {},
            "facts": { "ways": {
                "type": { "one_of": [{ "list": { "code": null } }, { "code": null }] },
                "means": "Ways to permanence.", "planned": false, "aliases": ["routes_seen"]
            } }
        }]
    }))
    .unwrap();
    let sent = json!({ "routesSeen": "adoption" });
    assert_eq!(read(document, &sent), json!({ "ways": "adoption" }));
}

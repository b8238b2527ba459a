//! Older names and forms of facts: accepted, and translated before a rule sees them.

use permanence_core::rulebook::{CouncilPolicy, Policy};
use permanence_core::{Facts, PolicyDocument};
use serde_json::{Value, json};

use super::trial::policy_with_facts;

/// A policy whose facts have older names and older forms.
fn policy() -> Policy {
    let options = json!({ "record": { "adoption": "answer", "return_home": "answer" } });
    policy_of(
        json!({
            "panel_day": { "type": "date", "planned": true, "aliases": ["sitting"] },
            "hour": { "type": "time" },
            "papers": { "type": { "entries": { "key": "document", "members": {
                "received_on": "date", "status": { "code": null }, "by": { "list": "text" } } } } },
            "considered": { "type": { "list": { "code": null } } },
            "meetings": { "type": { "dated": { "key": "held_on" } } },
            "children": { "type": { "keyed": { "key": "child", "type": "answer", "members": { "age": "integer" } } } },
            "plan": { "type": { "record": { "goal": "answer", "orders": "answer" } } }
        }),
        json!({
            "panel_day": { "types": ["month", "date_time"] },
            "hour": { "types": ["date_time"] },
            "papers": {
                "members": { "document": ["type"], "received_on": ["came_on", "came_at"] },
                "types": [{ "code": null }, options],
                "member_types": { "by": ["text"] }
            },
            "considered": { "types": [{ "code": null }, options] },
            "meetings": { "members": { "held_on": ["on"] }, "types": ["date"] },
            "children": { "members": { "child": ["id", "name"] } },
            "plan": { "types": [{ "list": { "code": null } }] }
        }),
    )
}

fn policy_of(facts: Value, older_forms: Value) -> Policy {
    let document: PolicyDocument = serde_json::from_value(json!({
        "council": { "code": "anytown", "name": "Anytown Council", "gss": "E06000099" },
        "editions": [{ "edition": { "id": "1", "title": "Anytown" }, "facts": facts, "older_forms": older_forms }]
    }))
    .unwrap();
    CouncilPolicy::new(document).unwrap().editions()[0].clone()
}

fn read(policy: &Policy, facts: &Value) -> Result<Value, Vec<(String, String)>> {
    Facts::read(facts.as_object().unwrap(), policy.dictionary())
        .map(|facts| Value::Object(facts.to_json()))
        .map_err(|errors| errors.into_iter().map(|error| (error.pointer, error.message)).collect())
}

#[test]
fn rules_see_the_documented_form_of_an_older_one() {
    let policy = policy();
    for (sent, documented) in [
        (json!({ "sitting": "2025-03-04" }), json!({ "panelDay": "2025-03-04" })),
        (json!({ "sitting": "2025-03" }), json!({ "panelDay": "2025-03-01" })),
        (json!({ "panelDay": "2025-03-04T10:00:00Z" }), json!({ "panelDay": "2025-03-04" })),
        (json!({ "hour": "2025-03-04T10:00:00Z" }), json!({ "hour": "10:00" })),
        (json!({ "papers": "care_plan" }), json!({ "papers": [{ "document": "care_plan" }] })),
        (
            json!({ "papers": [{ "type": "care_plan", "cameAt": "2025-03-04T10:00:00Z" }] }),
            json!({ "papers": [{ "document": "care_plan", "receivedOn": "2025-03-04" }] }),
        ),
        // If a member is sent under several names, the documented name counts, and otherwise the first older name with an answer.
        (
            json!({ "papers": [{ "type": "care_plan", "cameOn": null, "cameAt": "2025-03-04T10:00:00Z" }] }),
            json!({ "papers": [{ "document": "care_plan", "receivedOn": "2025-03-04" }] }),
        ),
        (
            json!({ "papers": [{ "type": "care_plan", "cameOn": "2025-01-01", "receivedOn": "2025-02-02" }] }),
            json!({ "papers": [{ "document": "care_plan", "receivedOn": "2025-02-02" }] }),
        ),
        (
            json!({ "papers": [{ "document": "care_plan", "by": "Ada Invented" }] }),
            json!({ "papers": [{ "document": "care_plan", "by": ["Ada Invented"] }] }),
        ),
        (json!({ "considered": "adoption" }), json!({ "considered": ["adoption"] })),
        (
            json!({ "considered": { "adoption": true, "returnHome": false } }),
            json!({ "considered": ["adoption"] }),
        ),
        (json!({ "meetings": "2025-03-04" }), json!({ "meetings": [{ "heldOn": "2025-03-04" }] })),
        (
            json!({ "meetings": ["2025-03-04", { "on": "2025-04-01" }] }),
            json!({ "meetings": [{ "heldOn": "2025-03-04" }, { "heldOn": "2025-04-01" }] }),
        ),
        (
            json!({ "children": ["a", { "id": 7, "age": 3 }] }),
            json!({ "children": [{ "child": "a" }, { "child": 7, "age": 3 }] }),
        ),
        (json!({ "plan": ["goal"] }), json!({ "plan": { "goal": true } })),
        (json!({ "papers": null }), json!({ "papers": null })),
    ] {
        assert_eq!(read(&policy, &sent), Ok(documented.clone()), "{sent}");
        // The documented form is read as it is.
        assert_eq!(read(&policy, &documented), Ok(documented));
    }
}

#[test]
fn what_fits_no_form_is_refused_where_the_fault_lies() {
    let policy = policy();
    let errors = read(&policy, &json!({ "papers": [{ "type": "care_plan", "cameOn": "soon" }] }));
    assert_eq!(errors.unwrap_err()[0].0, "/papers/0/cameOn");
    let errors = read(&policy, &json!({ "considered": 7 })).unwrap_err();
    assert_eq!(errors.len(), 1);
    assert_eq!(errors[0].0, "/considered");
}

#[test]
fn an_unknown_name_is_refused_with_the_closest_known_one_and_without_any_value() {
    let policy = policy();
    for (sent, pointer, closest) in [
        (json!({ "dayPanel": "Zaphod" }), "/dayPanel", "panelDay"),
        // An older name leads to the documented one.
        (json!({ "siting": "Zaphod" }), "/siting", "panelDay"),
        (
            json!({ "papers": [{ "document": "a", "statuses": "Zaphod" }] }),
            "/papers/0/statuses",
            "status",
        ),
    ] {
        let errors = read(&policy, &sent).unwrap_err();
        assert_eq!(errors[0].0, pointer);
        assert!(errors[0].1.ends_with(&format!("; the closest one is {closest}")), "{errors:?}");
        assert!(errors.iter().all(|(_, message)| !message.contains("Zaphod")));
    }
    let errors = read(&policy, &json!({ "zaphod": "Zaphod" })).unwrap_err();
    assert_eq!(errors[0].1, "this fact is not in the council's dictionary");
}

#[test]
fn many_unknown_names_are_all_refused() {
    let many: serde_json::Map<String, Value> =
        (0..500).map(|number| (format!("panelDay{number}"), json!(1))).collect();
    let errors = read(&policy(), &Value::Object(many)).unwrap_err();
    assert_eq!(errors.len(), 500);
    assert_eq!(errors.iter().filter(|(_, message)| message.contains("closest")).count(), 10);
}

#[test]
fn a_rule_reads_a_fact_that_was_sent_in_an_older_form() {
    let facts = json!({ "ways": { "type": { "list": { "code": null } }, "aliases": ["way"] } });
    let rule = json!({ "rule": { "checklist": { "given": ["ways"], "required": ["adoption"],
        "returns": { "missing": "missing" } } } });
    let policy = policy_with_facts("form", facts, rule);
    let answer = super::trial::ask(&policy, "2025-03-04", json!({ "way": ["adoption"] }));
    assert_eq!(answer.results["missing"], json!([]));
}

//! The facts of a question: accepted forms and reported errors.

use permanence_core::Facts;
use serde_json::{Value, json};

use super::trial::{policy, policy_with_facts};

#[test]
fn all_unknown_facts_and_codes_are_reported_together() {
    let policy = policy(
        "booking",
        json!({ "rule": { "checklist": { "given": ["attended"], "required": ["team_manager"] } } }),
    );
    let facts = json!({ "attended": ["wizard"], "panelDate": "2025-02-30", "shoeSize": 4 });
    let errors = Facts::read(facts.as_object().unwrap(), policy.dictionary()).unwrap_err();
    let pointers: Vec<_> =
        errors.iter().map(|error| (error.pointer.as_str(), error.code)).collect();
    assert_eq!(
        pointers,
        [
            ("/attended/0", "unknown_code"),
            ("/panelDate", "wrong_type"),
            ("/shoeSize", "unknown_fact")
        ]
    );
}

#[test]
fn times_are_accepted_with_and_without_seconds_and_a_date_has_no_time() {
    let own = json!({
        "day": { "type": "date" }, "hour": { "type": "time" }, "moment": { "type": "date_time" },
        "either": { "type": { "one_of": ["date", "date_time"] } }, "told": { "type": "answer" } });
    let rule = json!({ "rule": { "checklist": { "given": ["told"], "required": ["told"] } } });
    let policy = policy_with_facts("form", own, rule);
    let read = |name: &str, text: &str| {
        let facts = json!({ name: text });
        Facts::read(facts.as_object().unwrap(), policy.dictionary())
            .ok()
            .map(|facts| facts.to_json()[name].clone())
    };
    for text in ["13:00", "13:00:00"] {
        assert_eq!(read("hour", text), Some(json!("13:00")), "{text}");
    }
    let summer = json!("2025-03-31T13:00:00+01:00");
    for text in [
        "2025-03-31T13:00:00",
        "2025-03-31T13:00",
        "2025-03-31T12:00:00Z",
        "2025-03-31T12:00Z",
        "2025-03-31T13:00:00+01:00",
        "2025-03-31T13:00+01:00",
        "2025-03-31T12:00:00.000Z",
    ] {
        for name in ["moment", "either", "told"] {
            assert_eq!(read(name, text), Some(summer.clone()), "{name} {text}");
        }
        assert_eq!(read("day", text), None, "{text}");
    }
    for text in ["2025-3-31", "2025-02-29", "+2025-3-01", "2025- 3-01", "31/03/2025"] {
        assert_eq!(read("day", text), None, "{text}");
    }
    for text in ["1:00", "13:0", "24:00", " 1:00", "13:00:0"] {
        assert_eq!(read("hour", text), None, "{text}");
    }
}

#[test]
fn a_record_can_contain_other_facts_and_facts_given_by_name_override_it() {
    let own = json!({
        "transfer": { "type": { "tells": { "to": "transferred_to", "on": "transferred_on" } } },
        "transferred_to": { "type": { "one_of": [{ "code": null }, { "tells": { "service": "transferred_to" } }] } },
        "transferred_on": { "type": "date", "planned": true },
        "told": { "type": "answer" } });
    let rule =
        json!({ "rule": { "checklist": { "given": ["told"], "required": ["transferred_to"] } } });
    let policy = policy_with_facts("form", own, rule);
    let read = |facts: Value| {
        Facts::read(facts.as_object().unwrap(), policy.dictionary())
            .map(|facts| Value::Object(facts.to_json()))
            .map_err(|errors| errors[0].pointer.clone())
    };
    let plain = json!({ "transferredTo": "children_in_care", "transferredOn": "2025-07-01" });
    for facts in [
        json!({ "transfer": { "to": "children_in_care", "on": "2025-07-01" } }),
        json!({ "transferredTo": { "service": "children_in_care" }, "transferredOn": "2025-07-01" }),
        json!({ "transfer": { "to": "elsewhere", "on": "2025-07-01" }, "transferredTo": "children_in_care" }),
    ] {
        assert_eq!(read(facts), Ok(plain.clone()));
    }
    assert_eq!(read(json!({ "transfer": { "on": null } })), Ok(json!({ "transferredOn": null })));
    for (facts, pointer) in [
        (json!({ "transfer": { "on": "July" } }), "/transfer/on"),
        (json!({ "transfer": { "by": "x" } }), "/transfer/by"),
        (json!({ "transfer": "2025-07-01" }), "/transfer"),
    ] {
        assert_eq!(read(facts), Err(pointer.to_owned()));
    }
    let (day, _) = policy.dictionary().by_wire_name("transferredOn").unwrap();
    let schema = policy.dictionary().schema([day]);
    assert!(schema["properties"]["transfer"].is_object());
}

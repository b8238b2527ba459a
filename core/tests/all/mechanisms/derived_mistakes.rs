//! Mistakes in derived facts: each is reported once, with its place.

use permanence_core::rulebook::Derived;
use serde_json::{Map, Value, json};

use super::derived::own_facts;
use super::trial::policy_with;

fn problems(derived: Value) -> Vec<String> {
    let rule =
        json!({ "when": { "fact": "it", "known": true }, "rule": { "lookup": { "rows": [] } } });
    let more = json!({ "facts": own_facts(), "derived": derived });
    policy_with("exception", more, rule).err().unwrap_or_default()
}

#[test]
fn a_wrong_definition_is_refused() {
    for (it, text) in [
        (json!({}), "exactly one of"),
        (json!({ "count": "moves", "date": "heard_on" }), "exactly one of"),
        (json!({ "first": "moved_on" }), "under of"),
        (json!({ "nth": "moved_on", "of": "moves" }), "position"),
        (json!({ "count": "movse" }), "Did you mean moves?"),
        (json!({ "first": "move_on", "of": "moves" }), "no member move_on. Did you mean moved_on?"),
        (
            json!({ "count": "moves", "where": [{ "member": "outcome", "is": "agreed" }] }),
            "no member outcome",
        ),
        (json!({ "count": "moves", "dated_by": "carer" }), "not a date"),
        (json!({ "count": "moves", "offset": "1 weeks" }), "not a date"),
        (json!({ "earliest": ["heard_on", "option"] }), "option is not a date"),
        (json!({ "holds": { "member": "carer", "known": true } }), "under where"),
        (json!({ "date": "it" }), "from itself: it reads it"),
        (json!({ "count": vec!["moves"; 17] }), "more than 16 lists"),
    ] {
        let found = problems(json!({ "it": it }));
        let is_it = |one: &String| one.starts_with("edition 1, derived it: ") && one.contains(text);
        assert!(found.len() == 1 && is_it(&found[0]), "{it}: {found:?}");
    }
    let found =
        problems(json!({ "it": { "count": "moves" }, "matched_on": { "date": "heard_on" } }));
    assert!(found.len() == 1 && found[0].contains("already a fact"), "{found:?}");
}

#[test]
fn a_circle_is_reported_once() {
    let found = problems(
        json!({ "it": { "date": "one" }, "one": { "date": "two" }, "two": { "date": "one" } }),
    );
    assert_eq!(
        found,
        ["edition 1, derived one: it is worked out from itself: one reads two reads one"]
    );
}

#[test]
fn a_chain_has_a_maximum_depth() {
    let chain = |depth: usize| {
        let name = |at: usize| match at {
            0 => "heard_on".to_owned(),
            _ if at == depth => "it".to_owned(),
            _ => format!("step_{at}"),
        };
        let links = (1..=depth).map(|at| (name(at), json!({ "date": name(at - 1) })));
        problems(links.collect::<Map<_, _>>().into())
    };
    assert_eq!(chain(Derived::MAX_DEPTH), [""; 0]);
    let found = chain(200);
    assert!(found.len() == 1 && found[0].contains("at most 12 deep"), "{found:?}");
}

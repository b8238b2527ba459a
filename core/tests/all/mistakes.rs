//! Each kind of mistake is planted in a correct rulebook, and must be reported once, with its word and the right one.

use permanence_core::Rulebook;
use permanence_core::rulebook::{Mistake, Policy, mistakes, periods_in};
use serde_json::{Value, json};

fn anytown() -> Value {
    serde_json::from_str(include_str!("mistakes.json")).unwrap()
}

fn planted(changes: &[(&str, Value)]) -> Vec<Mistake> {
    let mut book = anytown();
    for (pointer, value) in changes {
        let (parent, key) = pointer.rsplit_once('/').unwrap();
        match book.pointer_mut(parent).unwrap_or_else(|| panic!("{pointer}")) {
            Value::Array(items) if key == "-" => items.push(value.clone()),
            Value::Array(items) => items[key.parse::<usize>().unwrap()] = value.clone(),
            parent => parent[key] = value.clone(),
        }
    }
    let book: Rulebook =
        serde_json::from_value(book).unwrap_or_else(|it| panic!("{changes:?}: {it}"));
    let found = mistakes(&book);
    let council = json!({ "code": "anytown", "name": "Anytown", "gss": "E00000000" });
    let refused = Policy::new(&serde_json::from_value(council).unwrap(), book).is_err();
    assert_eq!(found.iter().any(|it| it.is_fatal), refused, "{found:?}");
    found
}

#[test]
fn each_planted_mistake_is_reported_once() {
    let mut wrong = Vec::new();
    for line in include_str!("mistakes.txt").lines().filter(|it| it.starts_with('/')) {
        let [pointer, value, place, word, end] = line.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let found = planted(&[(pointer, serde_json::from_str(value).unwrap())]);
        let is_right = match &found[..] {
            [] => place == "none",
            [one] => {
                let fatal = if one.is_fatal { "!" } else { "" };
                format!("{}{fatal}", one.place) == place
                    && one.word.as_deref().unwrap_or("-") == word
                    && one.text.ends_with(end)
            }
            _ => false,
        };
        if !is_right {
            wrong.push(format!("{line}\n    {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_correct_rulebook_has_no_mistake() {
    assert_eq!(planted(&[]), []);
}

#[test]
fn a_code_that_the_council_lists_is_correct() {
    let own = json!({ "title": "Roles", "codes": { "head_of_safeguarding": {} } });
    let chair = ("/panels/0/chair/0", json!("head_of_safeguarding"));
    assert_eq!(planted(&[chair.clone(), ("/codes/roles", own.clone())]), []);
    let found = planted(&[chair, ("/codes/rolse", own)]);
    let texts: Vec<&str> = found.iter().map(|it| it.text.as_str()).collect();
    assert_eq!(texts, ["rolse is not a shared code list. Did you mean roles?"]);
}

#[test]
fn a_wrong_date_deep_in_a_rule_is_named() {
    for (date, text) in [
        (json!("2026-02-30"), "2026-02-30 is not a day of the calendar"),
        (json!({ "fact": "matched_on", "offset": "6 months" }), "Did you mean calendar_months?"),
        (json!({ "fact": "matched_on", "ofset": "6 weeks" }), "unknown field `ofset`"),
    ] {
        let mut book = anytown();
        let item = &mut book["rules"][1]["rule"]["checklist"]["required"][1];
        item["when"] = json!({ "fact": "heard_on", "before": date });
        let error = serde_json::from_value::<Rulebook>(book).unwrap_err().to_string();
        assert!(error.contains(text), "{error}");
    }
}

#[test]
fn a_panel_that_lists_only_its_chair_can_have_any_quorum() {
    let members = json!([{ "role": "head_of_service", "clauses": [] }]);
    let quorum = json!({ "quorum": { "needs": [{ "at_least": 3 }, { "of": ["iro_manager"] }] } });
    assert_eq!(planted(&[("/panels/0/members", members), ("/rules/5/rule", quorum)]), []);
}

#[test]
fn a_misspelt_panel_is_reported_where_it_is_defined() {
    let used = ("/recorded/0/where/panel", json!("permanence_panel"));
    let found = planted(&[used, ("/panels/0/code", json!("permanance_panel"))]);
    let places: Vec<&str> = found.iter().map(|it| it.place.as_str()).collect();
    assert_eq!(places, ["panel permanance_panel"]);
}

#[test]
fn periods_are_read_from_digits_and_words() {
    for (text, periods) in [
        ("Within Ten working days, then every 6 weeks.", "10 working_days, 6 weeks"),
        ("A twenty-eight day limit (two years at most).", "28 calendar_days, 2 years"),
        ("A six-monthly review of the £5 “café” week.", "6 calendar_months"),
        ("A child under five years, 16 years old or aged 17 years.", ""),
        ("Section 20 applies to one of the days.", ""),
    ] {
        let found: Vec<String> = periods_in(text).iter().map(ToString::to_string).collect();
        assert_eq!(found.join(", "), periods, "{text}");
    }
}

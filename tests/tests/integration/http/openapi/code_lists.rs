//! A field's `x-code-list` names the list of `listCodes` that has its labels.

use std::collections::{BTreeMap, BTreeSet};

use permanence_api::auth::Role;
use regex::Regex;
use serde_json::Value;

use super::labels::RECORDED;
use crate::databases::TestDatabase;
use crate::support::{Callers as _, Day, Spec, councils, text};

type Lists = BTreeMap<String, BTreeSet<String>>;

/// Each field of the description, named `SCHEMA.FIELD`.
fn fields(spec: &Spec) -> Vec<(String, &Value)> {
    let mut found = Vec::new();
    for (name, schema) in spec.document()["components"]["schemas"].as_object().expect("schemas") {
        let parts = schema["allOf"].as_array().into_iter().flatten().chain([schema]);
        let own = parts.filter_map(|it| it["properties"].as_object()).flatten();
        found.extend(own.map(|(field, it)| (format!("{name}.{field}"), it)));
    }
    found
}

async fn lists_of(council: &'static str) -> Lists {
    let database = TestDatabase::sqlite();
    let day = Day::at(&database, council, "2026-03-02T09:00:00Z").await;
    let lists = day.by(Role::SocialWorker).all("/codes?limit=200").await;
    let codes = |list: &Value| {
        list["codes"].as_array().expect("codes").iter().map(|it| text(&it["code"])).collect()
    };
    lists.iter().map(|it| (text(&it["name"]), codes(it))).collect()
}

/// Collects each code of a response with the list that its field names.
fn collect(spec: &Spec, schema: &Value, value: &Value, found: &mut BTreeSet<(String, String)>) {
    if let Some(list) = schema["x-code-list"].as_str() {
        let values = value.as_array().into_iter().flatten().chain([value]);
        found.extend(values.filter_map(Value::as_str).map(|it| (list.to_owned(), it.to_owned())));
    }
    let schema = spec.resolved(schema);
    for part in ["allOf", "oneOf"].into_iter().filter_map(|it| schema[it].as_array()).flatten() {
        collect(spec, part, value, found);
    }
    for (name, field) in value.as_object().into_iter().flatten() {
        collect(spec, &schema["properties"][name], field, found);
    }
    for entry in value.as_array().into_iter().flatten() {
        collect(spec, &schema["items"], entry, found);
    }
}

#[test]
fn a_field_whose_description_names_a_list_has_that_list() {
    let pattern = Regex::new(r"codes? of the list `(\w+)`").expect("a pattern");
    for spec in [Spec::of_this_build(), Spec::grouped()] {
        let mut count = 0;
        for (name, field) in fields(&spec) {
            let description = field["description"].as_str().unwrap_or_default();
            if let Some(named) = pattern.captures(&description.replace('\n', " ")) {
                assert_eq!(field["x-code-list"], &named[1], "{name}: correct code_lists.rs");
                count += 1;
            }
        }
        assert!(count >= 20, "{count} fields");
    }
}

#[tokio::test]
async fn every_council_has_each_list_and_the_lists_have_the_codes_of_their_fields() {
    let spec = Spec::of_this_build();
    let mut codes: BTreeSet<(String, String)> = BTreeSet::new();
    let mut named: BTreeSet<String> = BTreeSet::new();
    for (_, field) in fields(&spec) {
        named.extend(field["x-code-list"].as_str().map(str::to_owned));
        let known = &field.get("items").unwrap_or(field)["x-extensible-enum"];
        collect(&spec, field, known, &mut codes);
    }
    let recorded: Value = serde_json::from_str(RECORDED).expect("JSON");
    for operation in spec.operations() {
        for response in operation.said["responses"].as_object().expect("responses").values() {
            let schema = &response["content"]["application/json"]["schema"];
            collect(&spec, schema, &recorded[&operation.id]["response"], &mut codes);
        }
    }
    assert!(codes.len() > 200, "{} codes", codes.len());
    // The recorded responses come from several councils.
    for council in councils().iter() {
        let lists = lists_of(council.code().to_string().leak()).await;
        let missing: Vec<&String> = named.iter().filter(|it| !lists.contains_key(*it)).collect();
        assert!(missing.is_empty(), "{} has no list {missing:?}", council.code());
        codes.retain(|(list, code)| !lists[list].contains(code));
    }
    assert!(codes.is_empty(), "these lists lack a code of their fields: {codes:?}");
}

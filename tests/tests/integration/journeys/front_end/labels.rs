//! Finds the codes in responses, and looks for their labels.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::desk::{Desk, items};
use crate::support::text;

/// Members with codes, each with the list that labels them; any list will do where none is named.
const MEMBERS: [(&str, Option<&str>); 10] = [
    ("document", Some("documents")),
    ("missingDocuments", Some("documents")),
    ("requestType", Some("request_types")),
    ("requestTypes", Some("request_types")),
    ("requestedBy", Some("roles")),
    ("responsibleRole", None),
    ("matter", None),
    ("missingFields", None),
    ("missingSteps", None),
    ("policyStatus", None),
];

/// Members that cite clauses, repeat what a caller sent, or describe what they can send.
const SKIPPED: [&str; 6] = ["because", "content", "evidence", "facts", "filing", "schema"];

/// The codes that have a label, by list.
pub(super) struct Labels(BTreeMap<String, BTreeSet<String>>);

impl Labels {
    pub(super) async fn read(desk: &Desk) -> Self {
        let of_list = |list: &Value| {
            let labelled = items(&list["codes"]).filter(|it| !text(&it["label"]).is_empty());
            (text(&list["name"]), labelled.map(|it| text(&it["code"])).collect())
        };
        Self(desk.all("/codes").await.iter().map(of_list).collect())
    }

    /// The codes in the responses that have no label where a front end looks for it.
    pub(super) fn lacking(&self, responses: &[Value]) -> Vec<String> {
        let mut used: BTreeSet<(Option<&str>, &str)> = BTreeSet::new();
        responses.iter().for_each(|response| collect(response, &mut used));
        assert!(used.len() > 10, "only {used:?} were found");
        let has = |list: Option<&str>, code: &str| {
            let mut lists = self.0.iter().filter(|(name, _)| list.is_none_or(|it| it == *name));
            lists.any(|(_, codes)| codes.contains(code))
        };
        let lacking = used.into_iter().filter(|(list, code)| !has(*list, code));
        lacking.map(|(list, code)| format!("{code} in {}", list.unwrap_or("any list"))).collect()
    }
}

fn collect<'a>(value: &'a Value, used: &mut BTreeSet<(Option<&'static str>, &'a str)>) {
    let Value::Object(members) = value else {
        return items(value).for_each(|item| collect(item, used));
    };
    let mut add = |list: Option<&'static str>, codes: &'a Value| {
        let codes = items(codes).chain([codes]).filter_map(Value::as_str);
        used.extend(codes.map(|code| (list, code)));
    };
    for (name, list) in MEMBERS {
        add(list, &value[name]);
    }
    if members.contains_key("effect") {
        add(Some("findings"), &value["code"]);
        add(Some("facts"), &value["missing"]);
    } else if members.contains_key("kind") && members.contains_key("clauses") {
        add(Some("actions"), &value["code"]);
        add(None, &value["to"]);
    }
    items(&value["dates"]).for_each(|day| add(Some("results"), &day["name"]));
    let inner = members.iter().filter(|(name, _)| !SKIPPED.contains(&name.as_str()));
    inner.for_each(|(_, member)| collect(member, used));
}

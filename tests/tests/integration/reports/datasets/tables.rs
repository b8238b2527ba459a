//! A table has the columns that the API description declares, whatever its rows are.

use std::collections::BTreeSet;

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use super::lines;
use crate::databases::TestDatabase;
use crate::support::{Answered, Asked, Demo, Operation, Spec, TestApp};

fn content(operation: &Operation) -> &Value {
    &operation.said["responses"]["200"]["content"]
}

fn is_list(operation: &Operation) -> bool {
    operation.said["responses"]["200"]["headers"].get("Link").is_some()
}

/// Checks that each value of an item is in the column with its path as the name.
fn has_values(name: &str, value: &Value, head: &[String], line: &[String]) {
    if let Some(members) = value.as_object().filter(|members| !members.is_empty()) {
        let offers = ["etag", "operations", "signAs"];
        for (member, value) in members.iter().filter(|it| !offers.contains(&it.0.as_str())) {
            has_values(format!("{name}.{member}").trim_start_matches('.'), value, head, line);
        }
        return;
    }
    let place = head.iter().position(|column| column == name);
    let cell = &line[place.unwrap_or_else(|| panic!("no column {name} in {head:?}"))];
    let texts = value.as_array().and_then(|all| all.iter().map(Value::as_str).collect());
    let expected = match (value, texts.map(|texts: Vec<&str>| texts.join("; "))) {
        (Value::Null | Value::Object(_), _) => String::new(),
        (Value::String(text), _) => text.clone(),
        (_, texts) => texts.unwrap_or_else(|| value.to_string()),
    };
    assert!(*cell == expected || *cell == format!("'{expected}"), "{name}: {cell} for {value}");
}

async fn read(operation: &Operation, request: Asked, accept: &str) -> Answered {
    let request = if operation.method == "GET" { request } else { request.json(&json!({})) };
    request.header("accept", accept).send().await.expect(200)
}

/// Compares the table of a list with its description and its JSON. Returns whether it has rows.
async fn check(operation: &Operation, ask: impl Fn() -> Asked) -> bool {
    let read = async |accept: &str| read(operation, ask(), accept).await;
    let declared = content(operation)["text/csv"]["x-columns"].as_array().expect("columns");
    // Generated clients accept all that is declared.
    let page = read("application/json, text/csv, application/problem+json").await.json();
    let items = page["items"].as_array().expect("items");
    let fixed = lines(&read("text/csv; columns=fixed").await.text);
    let mut table = lines(&read("text/csv").await.text);
    // The newer columns of the trackers come last, so that the further columns keep their places.
    if operation.id.starts_with("listTracker") {
        let shared = table[0].iter().zip(&fixed[0]).take_while(|(one, other)| one == other).count();
        table.iter_mut().for_each(|line| line[shared..].rotate_right(fixed[0].len() - shared));
    }
    assert_eq!(&fixed[0], declared, "{}", operation.id);
    assert!(table[0].starts_with(&fixed[0]), "{}", operation.id);
    // Reading adds to the audit log, and the demo's jobs can add to others.
    let is_same = page == read("application/json").await.json();
    for (item, (line, fixed)) in items.iter().zip(table[1..].iter().zip(&fixed[1..])) {
        if is_same {
            has_values("", item, &table[0], line);
            assert!(line.starts_with(fixed), "{}", operation.id);
        }
        for name in &table[0][declared.len()..] {
            // A further column only repeats a part of an object that a fixed column has as JSON.
            let is_whole = |column: &Value| name.starts_with(&format!("{}.", plain(column)));
            let whole = declared.iter().position(is_whole).unwrap_or_else(|| panic!("{name}"));
            let object = item.pointer(&format!("/{}", plain(&declared[whole]).replace('.', "/")));
            if let Some(object) = object.filter(|it| is_same && it.is_object() && **it != json!({}))
            {
                assert_eq!(fixed[whole], object.to_string(), "{}", operation.id);
            }
        }
    }
    assert!(!is_same || table.len() == items.len() + 1, "{}", operation.id);
    !items.is_empty()
}

fn plain(value: &Value) -> &str {
    value.as_str().expect("a text")
}

/// Lists of a policy or of the server, and those that have an item as soon as their record exists.
const NEVER_EMPTY: [&str; 13] = [
    "listCaseReaders",
    "getCaseHistory",
    "getCaseTimeline",
    "listCaseFacts",
    "listClauses",
    "listCodes",
    "listCouncils",
    "listFacts",
    "listForms",
    "listGuidance",
    "listReports",
    "listSittingChanges",
    "listStatutoryRules",
];

/// The paths of a list for each council and, if it belongs to a record, for each record.
async fn paths(demo: &Demo, operation: &Operation) -> Vec<String> {
    let items = async |path: &str| {
        let page = demo.client("derby").get(&format!("{path}?limit=200")).send().await.expect(200);
        page.json()["items"].as_array().expect("items").clone()
    };
    let mut paths = Vec::new();
    for council in items("/v1/councils").await {
        let path = operation.path.replace("{council}", plain(&council["code"]));
        let Some((records, rest)) = path.split_once("/{") else {
            paths.push(path);
            continue;
        };
        let (_, rest) = rest.split_once('}').expect("a parameter");
        let all = items(records).await;
        paths.extend(all.iter().rev().map(|one| format!("{records}/{}{rest}", plain(&one["id"]))));
    }
    paths
}

pub(super) async fn every_list_has_its_columns_empty_and_filled(demo: &Demo) {
    let bare = TestApp::on(TestDatabase::sqlite()).await;
    let token = bare.mint("test", &["derby"], Role::ALL, &[], 3600);
    let case = demo.client("derby").request(Method::POST, "/v1/councils/bradford/cases");
    case.json(&json!({ "reference": "NEW1" })).send().await.expect(201);
    // The demo has no conflict until a user overrides a value of its files.
    let derby = demo.client("derby");
    let cases = derby.get("/cases?status=open&limit=200").ok().await;
    let imported = cases["items"].as_array().unwrap().iter().find(|it| it["source"] != "api");
    let path = format!("/cases/{}", plain(&imported.unwrap()["id"]));
    derby.patch(&path, json!({ "socialWorker": "cover" })).if_match("*").ok().await;
    derby.person("cover", "Robin Heath").create().await;
    let mut untried = Vec::new();
    for operation in Spec::of_this_build().operations().into_iter().filter(is_list) {
        let method: Method = operation.method.parse().expect("a method");
        let mut tried = BTreeSet::new();
        let path = operation.path.replace("{council}", "derby");
        if !path.contains('{') {
            tried.insert(check(&operation, || bare.ask(method.clone(), &path).token(&token)).await);
        }
        tried.extend(NEVER_EMPTY.contains(&&*operation.id).then_some(false));
        // The demo has no earlier week. `drift::weekly::managers` reads this table with rows.
        tried.extend((operation.id == "listWeeklyChanges").then_some(true));
        let mut addresses = paths(demo, &operation).await;
        addresses.iter_mut().for_each(|path| path.push_str("?limit=20"));
        if operation.id == "listImportIssues" {
            addresses.push(format!("{}&rule=child_other_birth", addresses[0]));
        }
        for address in addresses {
            let ask = || demo.client("derby").request(method.clone(), &address);
            if tried.len() < 2
                && !tried
                    .contains(&(read(&operation, ask(), "*/*").await.json()["items"] != json!([])))
            {
                tried.insert(check(&operation, ask).await);
            }
        }
        untried.extend((tried.len() < 2).then(|| format!("{} {tried:?}", operation.id)));
    }
    assert!(untried.is_empty(), "these lists were only empty, or only filled: {untried:?}");
}

#[test]
fn every_table_is_declared_with_its_columns() {
    for operation in Spec::of_this_build().operations() {
        let (json, table) =
            (&content(&operation)["application/json"], &content(&operation)["text/csv"]);
        if is_list(&operation) {
            // With another schema, or in the first place, it would change the types of generated clients.
            assert_eq!(table["schema"], json["schema"], "{}", operation.id);
            let kinds: Vec<_> = content(&operation).as_object().expect("content").keys().collect();
            assert_eq!(kinds[..2], ["application/json", "text/csv"], "{}", operation.id);
            assert!(kinds.iter().all(|kind| content(&operation)[kind]["schema"] == json["schema"]));
        }
        assert!(table.is_null() || table["x-columns"][0].is_string(), "{}", operation.id);
    }
}

#[tokio::test]
async fn a_table_has_any_limit_up_to_its_default() {
    let app = TestApp::on(TestDatabase::sqlite()).await;
    let ask = |accept: &str, limit: u32| {
        app.client("derby", Role::HeadOfService)
            .get(&format!("/cases?limit={limit}"))
            .header("accept", accept)
            .send()
    };
    ask("text/csv", 1000).await.expect(200);
    assert!(ask("text/csv", 10_001).await.expect(400).text.contains("between 1 and 10000"));
    assert!(ask("application/json", 1000).await.expect(400).text.contains("between 1 and 200"));
}

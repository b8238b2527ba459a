//! The examples in `openapi/responses.json` are real requests and responses.
//!
//! With `PERMANENCE_WRITE_PAGES=1`, those that differ are recorded again. The others keep their ids, so the file changes little.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use regex::Regex;
use serde_json::{Value, json};

use crate::support::Spec;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../openapi/responses.json");

/// Their values depend on when the background work ran, so only their fields are compared.
const TIMED: [&str; 10] = [
    "exportCase",
    "getCaseAsOf",
    "getCaseHistory",
    "getExportChoices",
    "listCaseReaders",
    "listSittingChanges",
    "listWebhookDeliveries",
    "listWebhooks",
    "redeliverWebhook",
    "verifyAuditChain",
];

/// An example has no real council, no secret and no time of this machine.
const REPLACED: [(&str, &str); 14] = [
    ("derby", "anytown"),
    ("bradford", "northtown"),
    ("dudley", "westtown"),
    ("east-riding", "easttown"),
    ("somerset", "southtown"),
    ("Derby|Bradford|Dudley|East Riding|Somerset", "Anytown"),
    ("(?:DER|BRA|DUD|ERY|SOM)-([A-Z])", "ANY-$1"),
    (r#""nextCursor":"[^"]+"#, r#""nextCursor":"eyJ2IjoxfQ"#),
    (r#"whsec_[^"]+"#, "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"),
    (r#""calendarKey":"[^"]+"#, r#""calendarKey":"q83vEjRWeJCrze8SNFZ4kKvN7xI0VniQ"#),
    ("/calendars/[^/]+", "/calendars/q83vEjRWeJCrze8SNFZ4kKvN7xI0VniQ"),
    (r"[0-9-]{10}T[0-9:]{8}\.[0-9]+Z", "2026-03-02T09:00:00Z"),
    // The demo's webhook never gets an event, and the test's limit is not the default. Readers must not copy either.
    (r#","since":9007199254740991"#, ""),
    ("than 1024 bytes", "than 1048576 bytes"),
];

/// Ids, hashes and version numbers, which differ between runs or builds.
static VARYING: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(
        r"[0-9a-f]{64}|v[0-9]+-[0-9a-f]{16}|[0-9a-f]{8}-[0-9a-f-]{27}|^[0-9]+\.[0-9]+\.[0-9]+$",
    )
    .expect("a pattern")
});

/// Takes each exchange under the name of its operation or error.
pub(super) fn check(exchanges: Vec<(String, Value)>) {
    let before = std::fs::read_to_string(FILE).expect("the file");
    let mut recorded: BTreeMap<String, Value> = serde_json::from_str(&before).expect("JSON");
    let replaced = REPLACED.map(|(pattern, with)| (Regex::new(pattern).expect("a pattern"), with));
    let (mut lines, mut stale) = (Vec::new(), Vec::new());
    for (id, mut exchange) in exchanges {
        if let Some(response) = exchange.get_mut("response") {
            cut_file(response);
        }
        let text = replaced.iter().fold(exchange.to_string(), |text, (it, with)| {
            it.replace_all(&text, *with).into_owned()
        });
        let mut real: Value = serde_json::from_str(&text).expect("JSON");
        let known =
            recorded.remove(&id).filter(|it| is_excerpt(it, &real, TIMED.contains(&id.as_str())));
        stale.extend(known.is_none().then(|| id.clone()));
        if let Some(response) = real.get_mut("response") {
            *response = shortened(response.take());
        }
        lines.push(format!("\"{id}\": {}", known.unwrap_or(real)));
    }
    stale.extend(recorded.into_keys());
    if std::env::var_os("PERMANENCE_WRITE_PAGES").is_some() {
        return std::fs::write(FILE, format!("{{\n{}\n}}\n", lines.join(",\n"))).expect("a file");
    }
    assert!(
        stale.is_empty(),
        "the responses of {stale:?} have changed: run this test with PERMANENCE_WRITE_PAGES=1, build, and run `permanence openapi`"
    );
}

/// Cuts a page after its title, a calendar before its events, a table after its first row, and an API description to its name.
fn cut_file(response: &mut Value) {
    if let Some(text) = response.as_str() {
        let head = ["<style>", "BEGIN:VEVENT"].into_iter().find_map(|end| text.split_once(end));
        let lines = head.map_or(2, |(head, _)| head.lines().count());
        *response = json!(text.split_inclusive('\n').take(lines).collect::<String>());
    } else if let Some(format) =
        ["openapi", "swagger"].into_iter().find(|it| response.get(it).is_some())
    {
        *response =
            json!({ format: response[format], "info": { "title": response["info"]["title"] } });
    }
}

fn shortened(value: Value) -> Value {
    match value {
        Value::Array(items) if items.iter().all(Value::is_object) => {
            items.into_iter().take(1).map(shortened).collect()
        }
        Value::Object(fields) => {
            fields.into_iter().map(|(name, it)| (name, shortened(it))).collect()
        }
        other => other,
    }
}

/// Whether the example is the response, apart from objects that its lists leave out.
fn is_excerpt(example: &Value, real: &Value, only_fields: bool) -> bool {
    let fits = |example, real| is_excerpt(example, real, only_fields);
    match (example, real) {
        (Value::Object(some), Value::Object(all)) => {
            some.len() == all.len()
                && some.iter().all(|(name, it)| all.get(name).is_some_and(|real| fits(it, real)))
        }
        (Value::Array(some), Value::Array(all)) => {
            (only_fields || some.len() == all.len() || some.iter().any(Value::is_object))
                && some.iter().all(|it| all.iter().any(|real| fits(it, real)))
        }
        _ if only_fields => true,
        (Value::String(one), Value::String(other)) => {
            VARYING.replace_all(one, "*") == VARYING.replace_all(other, "*")
        }
        _ => example == real,
    }
}

#[test]
fn the_example_of_each_body_in_json_is_a_recorded_one() {
    let recorded: Value =
        serde_json::from_slice(&std::fs::read(FILE).expect("the file")).expect("JSON");
    let spec = Spec::of_this_build();
    let compare = |message: &Value, name: &str, part: &str| {
        let contents = message["content"].as_object().into_iter().flatten();
        for (_, content) in contents.filter(|(kind, _)| kind.ends_with("json")) {
            assert_eq!(Some(&content["example"]), recorded[name].get(part), "{name}");
        }
    };
    for operation in spec.operations() {
        compare(&operation.said["requestBody"], &operation.id, "request");
        for response in operation.said["responses"].as_object().expect("responses").values() {
            compare(response, &operation.id, "response");
        }
    }
    for (name, error) in spec.document()["components"]["responses"].as_object().expect("errors") {
        compare(error, name, "response");
    }
}

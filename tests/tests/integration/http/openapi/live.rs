//! Every example in the documentation of a demo works, in any order.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use reqwest::{Client, Method, Url};
use serde_json::{Value, json};

use crate::support::{Demo, wait_until};

/// The example that the documentation page fills in.
fn example(parameter: &Value) -> &Value {
    let schema = &parameter["schema"];
    let all = [&parameter["example"], &schema["example"], &schema["examples"][0]];
    all.into_iter().find(|value| !value.is_null()).unwrap_or(&Value::Null)
}

fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// Returns the status, and the exchange in the form of `openapi/responses.json`.
async fn call(
    client: &Client,
    demo: &Demo,
    path: &str,
    method: &str,
    operation: &Value,
) -> (u16, Value) {
    let mut exchange = json!({});
    let mut path = path.to_owned();
    let (mut query, mut headers) = (Vec::new(), Vec::new());
    for parameter in operation["parameters"].as_array().into_iter().flatten() {
        let (name, value) = (plain(&parameter["name"]), example(parameter));
        if parameter["in"] != "header" && !value.is_null() {
            exchange["parameters"][&name] = value.clone();
        }
        match parameter["in"].as_str().expect("a place") {
            "path" => path = path.replace(&format!("{{{name}}}"), &plain(value)),
            "query" if !value.is_null() => query.push((name, plain(value))),
            "header" if parameter["required"] == true => headers.push((name, plain(value))),
            _ => {}
        }
    }
    let method: Method = method.to_uppercase().parse().expect("a method");
    let url = Url::parse_with_params(&format!("{}{path}", demo.address), query).expect("a URL");
    let mut request = client.request(method, url).bearer_auth(&demo.token);
    for (name, value) in headers {
        request = request.header(name, value);
    }
    // The page offers the first type.
    let content = operation["requestBody"]["content"].as_object();
    if let Some((kind, body)) = content.and_then(|content| content.iter().next()) {
        request = request.header("Content-Type", kind).body(body["example"].to_string());
        exchange["request"] = body["example"].clone();
    }
    let response = request.send().await.expect("an answer");
    let status = response.status().as_u16();
    let header = |name: &str| Some(response.headers().get(name)?.to_str().ok()?.to_owned());
    if let Some(location) = header("location") {
        exchange["location"] = json!(location);
    }
    let kind = header("content-type").unwrap_or_default();
    let text = response.text().await.expect("a body");
    if kind.contains("json") {
        exchange["response"] = serde_json::from_str(&text).expect("JSON");
    } else if kind.starts_with("text/") {
        exchange["response"] = json!(text);
    }
    (status, exchange)
}

/// What is wrong with the answer to an example; an answer about several records can refuse one of them.
fn fault(status: u16, answer: &Value) -> Option<String> {
    let is_refused = answer["refused"].as_u64().is_some_and(|count| count > 0);
    (status >= 300 || is_refused).then(|| format!("{status} {answer}"))
}

/// Waits for an import or its undo, because a redaction is refused while one runs.
async fn finish(client: &Client, demo: &Demo, path: &str) {
    wait_until(120, async || {
        let request = client.get(format!("{}{path}", demo.address)).bearer_auth(&demo.token);
        let import: Value = request.send().await.expect("an answer").json().await.expect("JSON");
        let is_over = |work: &Value| work.is_null() || work["finishedAt"].is_string();
        (is_over(&import) && is_over(&import["undo"]))
            .then_some(())
            .ok_or_else(|| import.to_string())
    })
    .await;
}

/// Sends every example to a new demo, in this order. Returns each exchange under the id of its operation.
async fn all_work(now: &'static str, order: impl Fn(&str) -> u64) -> Vec<(String, Value)> {
    let folder = tempfile::tempdir().expect("a folder");
    let place = folder.path().to_owned();
    let start = tokio::task::spawn_blocking(move || Demo::start(&place, now));
    let demo = start.await.expect("the demo starts");
    let client = Client::new();
    let url = format!("{}/openapi.json", demo.address);
    let document = client.get(url).send().await.expect("an answer").json::<Value>().await;
    let document = document.expect("JSON");
    let paths = document["paths"].as_object().expect("paths").iter();
    let mut operations: Vec<(&String, &String, &Value)> = paths
        .flat_map(|(path, item)| {
            let item = item.as_object().expect("operations");
            item.iter().map(move |(method, said)| (path, method, said))
        })
        .collect();
    operations.sort_by_key(|(_, _, said)| order(&plain(&said["operationId"])));
    let (mut failed, mut exchanges) = (Vec::new(), Vec::new());
    for (path, method, operation) in operations {
        let (status, exchange) = call(&client, &demo, path, method, operation).await;
        if let Some(fault) = fault(status, &exchange["response"]) {
            failed.push(format!("{}: {fault}", operation["operationId"]));
        }
        if status == 202 {
            finish(&client, &demo, &plain(&exchange["location"])).await;
        }
        exchanges.push((plain(&operation["operationId"]), exchange));
    }
    assert!(failed.is_empty(), "{}", failed.join("\n"));
    exchanges
}

#[tokio::test]
async fn the_examples_work_in_the_order_of_the_page_and_get_the_recorded_responses() {
    let mut exchanges = all_work("2026-03-02T09:00:00Z", |_| 0).await;
    exchanges.extend(super::errors::exchanges().await);
    super::recorded::check(exchanges);
}

#[tokio::test]
#[ignore = "takes minutes: run ./test --release"]
async fn the_examples_work_in_another_order_on_another_day() {
    let order = |operation: &str| {
        let mut hasher = DefaultHasher::new();
        operation.hash(&mut hasher);
        hasher.finish()
    };
    all_work("2027-06-18T09:00:00Z", order).await;
}

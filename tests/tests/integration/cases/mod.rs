//! Cases and their records, over HTTP.

mod access;
mod carers;
mod history;
mod lifecycle;
mod lists;
mod records;
mod refusals;
mod retention;
mod search;
mod units;
mod unusual;

use serde_json::{Value, json};

use crate::support::{Answered, Client};

/// The path of the council's cases.
pub const CASES: &str = "/v1/councils/derby/cases";

/// Creates a case with this reference and family name, and returns the response.
pub async fn open(caller: &Client, reference: &str, family_name: &str) -> Answered {
    let body = json!({
        "reference": reference,
        "givenName": "Wren",
        "familyName": family_name,
        "dateOfBirth": "2017-05-04",
        "socialWorker": "sw-1",
        "team": "north",
    });
    caller.post(CASES, &body).await.expect(201)
}

/// The references of the cases on a page.
pub fn references(page: &Value) -> Vec<String> {
    let items = page["items"].as_array().expect("items");
    items.iter().map(|item| item["reference"].as_str().expect("a reference").to_owned()).collect()
}

//! What the server no longer uses, and keeps for the Rust paths of a release.

use permanence_core::{Answer, Code};
use serde_json::Value;

/// The list of codes under a name in an answer's results; `None` if the answer has no such result.
#[must_use]
pub fn listed_codes(answer: &Answer, name: &str) -> Option<Vec<Code>> {
    let list = answer.results.get(name)?.as_array()?;
    Some(list.iter().filter_map(Value::as_str).filter_map(|text| Code::new(text).ok()).collect())
}

/// The code under a name in an answer's results.
#[must_use]
pub fn given_code(answer: &Answer, name: &str) -> Option<Code> {
    answer.results.get(name).and_then(Value::as_str).and_then(|text| Code::new(text).ok())
}

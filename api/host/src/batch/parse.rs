//! Parses one line of the input of `permanence evaluate`. The JSON parser's error messages quote personal data, so this file
//! writes its own.

use serde_json::{Map, Value};

use super::Child;

/// The members of a line, and the value that each needs.
const MEMBERS: [(&str, &str); 5] = [
    ("id", "a text"),
    ("council", "the code of a council"),
    ("asOf", "a date in the form YYYY-MM-DD"),
    ("edition", "a text"),
    ("facts", "an object"),
];

/// Parses a line. An error is a sentence that names the invalid field and what it must be.
pub(super) fn child(line: &str) -> Result<Child, String> {
    serde_json::from_str(line).map_err(|error| {
        fault(line).unwrap_or_else(|| {
            format!("The line is not a valid child in JSON (column {}).", error.column())
        })
    })
}

fn fault(line: &str) -> Option<String> {
    let members: Map<String, Value> = serde_json::from_str(line).ok()?;
    if !members.contains_key("council") {
        return Some("The field `council` is missing.".to_owned());
    }
    let error = serde_path_to_error::deserialize::<_, Child>(Value::Object(members)).err()?;
    let path = error.path().to_string();
    Some(match MEMBERS.iter().find(|(name, _)| *name == path) {
        Some((name, value)) => format!("The field `{name}` must be {value}."),
        None => {
            format!("The line has a field other than {}.", MEMBERS.map(|(name, _)| name).join(", "))
        }
    })
}

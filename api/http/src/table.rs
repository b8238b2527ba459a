//! A list as a table for spreadsheets: one row for each item, one column for each member.

use permanence_pages::{Cell, csv};
use serde_json::Value;

/// Members that say what a client can do next, and nothing about the record.
const LEFT_OUT: [&str; 2] = ["etag", "operations"];

/// Writes items as CSV. The members of an object become columns such as `child.givenName`.
pub(super) fn table(items: &[Value]) -> Vec<u8> {
    let rows: Vec<_> = items.iter().map(|item| spread("", item)).collect();
    let mut names: Vec<&str> = Vec::new();
    for (name, _) in rows.iter().flatten() {
        if !names.contains(&name.as_str()) {
            names.push(name);
        }
    }
    let line = |row: &Vec<(String, Cell)>| {
        let cell =
            |name: &&str| row.iter().find(|(known, _)| known == name).map(|(_, cell)| cell.clone());
        names.iter().map(|name| cell(name).unwrap_or(Cell::Empty)).collect()
    };
    csv(&names, rows.iter().map(line))
}

fn spread(name: &str, value: &Value) -> Vec<(String, Cell)> {
    let Some(members) = value.as_object().filter(|members| !members.is_empty()) else {
        return vec![(name.to_owned(), cell(value))];
    };
    let path =
        |member: &str| if name.is_empty() { member.to_owned() } else { format!("{name}.{member}") };
    let shown = members.iter().filter(|(member, _)| !LEFT_OUT.contains(&member.as_str()));
    shown.flat_map(|(member, value)| spread(&path(member), value)).collect()
}

fn cell(value: &Value) -> Cell {
    match value {
        Value::Null => Cell::Empty,
        Value::String(text) => Cell::from(text.as_str()),
        Value::Bool(_) | Value::Number(_) => Cell::Value(value.to_string()),
        Value::Array(values) if values.is_empty() => Cell::Empty,
        Value::Array(values) if values.iter().all(Value::is_string) => {
            let texts: Vec<&str> = values.iter().filter_map(Value::as_str).collect();
            Cell::Text(texts.join("; "))
        }
        Value::Object(members) if members.is_empty() => Cell::Empty,
        Value::Array(_) | Value::Object(_) => Cell::Text(value.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn each_member_is_a_column_and_text_stays_text() {
        let items = [
            json!({ "id": 1, "child": { "name": "=A1" }, "roles": ["a", "b"], "operations": ["x"] }),
            json!({ "id": -2, "child": null, "more": [{ "n": 1 }], "open": true }),
        ];
        let text = String::from_utf8(table(&items)).unwrap_or_default();
        let lines: Vec<&str> = text.trim_start_matches('\u{feff}').lines().collect();
        assert_eq!(
            lines,
            [
                "id,child.name,roles,child,more,open",
                "1,'=A1,a; b,,,",
                "-2,,,,\"[{\"\"n\"\":1}]\",true",
            ]
        );
    }
}

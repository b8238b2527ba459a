//! Prepares the JSON Schema of a form for front ends: a required field with only one possible value is filled in and made
//! read-only.

use serde_json::Value;

use crate::openapi::{list, set};

/// The member with the facts that a user states about a child. These are never filled in, even if only one value is allowed,
/// because the user has to confirm them.
const STATEMENTS: &str = "facts";

/// Gives each required field with one possible value that value as its `default`, and marks it `readOnly`.
pub fn mark(schema: &mut Value) {
    if let Some(row) = schema.get_mut("items") {
        mark(row);
    }
    let required: Vec<Value> = list(schema.get("required")).cloned().collect();
    let Some(Value::Object(fields)) = schema.get_mut("properties") else { return };
    for (name, field) in fields.iter_mut().filter(|(name, _)| *name != STATEMENTS) {
        let is_required = required.iter().any(|it| it == name);
        if is_required && let Some(value) = only_value(field).cloned() {
            set(field, "default", value);
            set(field, "readOnly", Value::Bool(true));
        }
        // A default within an optional object would make a form library send that object.
        if is_required || field.get("items").is_some() {
            mark(field);
        }
    }
}

/// The only value that a field allows. A tick box is left out, because the user has to tick it.
fn only_value(field: &Value) -> Option<&Value> {
    let only = |keyword: &str| match field.get(keyword)?.as_array()?.as_slice() {
        [one] => Some(one),
        _ => None,
    };
    let value = field.get("const").or_else(|| only("enum")).or_else(|| only("oneOf")?.get("const"));
    value.filter(|it| !it.is_boolean())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_a_field_without_a_choice_is_filled_in() {
        let one = json!({ "oneOf": [{ "const": "a" }] });
        let fixed = json!({ "oneOf": [{ "const": "a" }], "default": "a", "readOnly": true });
        let record =
            |field: &Value| json!({ "required": ["kind"], "properties": { "kind": field } });
        let form = |field: &Value| {
            json!({
                "required": ["single", "several", "confirmed", "facts", "part"],
                "properties": {
                    "single": field,
                    "several": { "enum": ["a", "b"] },
                    "confirmed": { "const": true },
                    "facts": record(&one),
                    "part": record(field),
                    "rows": { "items": record(field) },
                    "optional": one,
                    "optionalPart": record(&one),
                },
            })
        };
        let mut schema = form(&one);
        mark(&mut schema);
        assert_eq!(schema, form(&fixed));
    }
}

//! Merge patches (RFC 7396) for records with their own schema.

use serde_json::{Map, Value};

/// Applies a merge patch: absent members are kept, null members are removed and objects are merged.
pub fn merged(mut into: Map<String, Value>, patch: Map<String, Value>) -> Map<String, Value> {
    for (name, value) in patch {
        match value {
            Value::Null => {
                into.remove(&name);
            }
            Value::Object(inner) => {
                let before = match into.remove(&name) {
                    Some(Value::Object(before)) => before,
                    _ => Map::new(),
                };
                into.insert(name, Value::Object(merged(before, inner)));
            }
            value => {
                into.insert(name, value);
            }
        }
    }
    into
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use serde_json::json;

    use super::*;

    #[test]
    fn absent_members_are_kept_and_null_members_removed() {
        let of = |value: Value| value.as_object().unwrap().clone();
        let before = of(json!({ "a": 1, "b": { "c": 2, "d": 3 }, "e": 4 }));
        let patch = of(json!({ "a": null, "b": { "c": 5, "d": null }, "f": { "g": null } }));
        let after = json!({ "b": { "c": 5 }, "e": 4, "f": {} });
        assert_eq!(Value::Object(merged(before, patch)), after);
    }
}

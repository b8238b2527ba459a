//! Adds `additionalProperties` to the schemas of objects whose members depend on the council's policy, such as `facts`. Without
//! it, generated clients give them a type that has no members.

use serde_json::Value;

use crate::table::has_type;

/// Members of a schema that contain values and no schemas.
const VALUES: [&str; 5] = ["const", "default", "enum", "example", "examples"];

/// Marks each object schema without members as open.
pub(super) fn mark(value: &mut Value) {
    let is_object = has_type(value, "object");
    match value {
        Value::Object(members) => {
            let is_known = |name: &str| members.contains_key(name);
            if is_object && !is_known("properties") && !is_known("additionalProperties") {
                members.insert("additionalProperties".to_owned(), Value::Bool(true));
            }
            let schemas = members.iter_mut().filter(|(name, _)| !VALUES.contains(&name.as_str()));
            schemas.for_each(|(_, value)| mark(value));
        }
        Value::Array(values) => values.iter_mut().for_each(mark),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_objects_without_members_are_open() {
        let mut schema = json!({ "type": "object", "properties": {
            "facts": { "type": ["object", "null"], "example": { "type": "object" } },
            "closed": { "type": "object", "additionalProperties": false },
        }});
        mark(&mut schema);
        assert_eq!(
            schema,
            json!({ "type": "object", "properties": {
                "facts": { "type": ["object", "null"], "additionalProperties": true, "example": { "type": "object" } },
                "closed": { "type": "object", "additionalProperties": false },
            }})
        );
    }
}

//! Small builders of JSON Schema, from which the forms of sittings, bookings and tasks are put together.

use permanence_core::Code;
use permanence_core::rulebook::Policy;
use serde_json::{Map, Value, json};

/// A field of a form: its name, its title and its schema.
type Field = (&'static str, &'static str, Value);

/// The codes in one of the policy's code lists.
pub(crate) fn listed(policy: &Policy, list: &str) -> Vec<Code> {
    let list = policy.dictionary().vocabulary().lists().get(list);
    list.into_iter().flat_map(|it| it.codes.keys().cloned()).collect()
}

pub(crate) fn object(fields: impl IntoIterator<Item = Field>, required: &[&str]) -> Value {
    let titled = |(name, title, schema): Field| (name.to_owned(), with(schema, "title", title));
    let fields: Map<String, Value> = fields.into_iter().map(titled).collect();
    json!({ "type": "object", "properties": fields, "required": required })
}

/// A tick box.
pub(crate) fn tick() -> Value {
    json!({ "type": "boolean", "default": false })
}

pub(crate) fn day() -> Value {
    json!({ "type": "string", "format": "date" })
}

pub(crate) fn text(longest: u32) -> Value {
    json!({ "type": "string", "minLength": 1, "maxLength": longest })
}

/// Sets one keyword of a schema.
pub(crate) fn with(mut schema: Value, keyword: &str, value: impl Into<Value>) -> Value {
    if let Value::Object(keywords) = &mut schema {
        keywords.insert(keyword.into(), value.into());
    }
    schema
}

/// An id that the user does not choose.
pub(crate) fn fixed(title: &str, id: Value) -> Value {
    with(json!({ "title": title, "type": "string" }), "const", id)
}

/// Adds a field to a form, or replaces it.
pub(crate) fn add_field(form: &mut Value, name: &str, field: Value, is_required: bool) {
    if let Some(Value::Object(fields)) = form.get_mut("properties") {
        fields.insert(name.to_owned(), field);
    }
    if is_required {
        require(form, name);
    }
}

pub(crate) fn require(form: &mut Value, name: &str) {
    if let Some(Value::Array(required)) = form.get_mut("required")
        && required.iter().all(|it| it != name)
    {
        required.push(name.into());
    }
}

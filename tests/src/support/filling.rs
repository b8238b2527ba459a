//! Fills a form as the invented staff do, and checks the result against the form's schema.

use permanence_play::forms::{Extent, Filling, fill};
use serde_json::Value;

/// A value that the schema accepts: with all its members, or only the required ones. Its dates are `today`.
pub fn filled_on(today: &str, schema: &Value, all: bool) -> Value {
    let now = format!("{today}T09:00:00Z").parse().expect("a day");
    let extent = if all { Extent::EveryField } else { Extent::Required };
    let value = fill(schema, Filling { now, ticked: false, extent });
    assert!(jsonschema::is_valid(schema, &value), "{value} does not fit {schema}");
    value
}

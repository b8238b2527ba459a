//! Explains the values of the codes that `core` defines. `#[dto(code)]` does the same for the server's own codes.

use permanence_core::coverage::By;
use permanence_core::evaluation::{Capability, Certainty, Effect, FollowUpKind, Severity};
use schemars::{JsonSchema, SchemaGenerator};
use serde_json::Value;
use utoipa::ToSchema;

/// Adds the meaning of each value to the descriptions of these codes.
pub fn explain(document: &mut Value) {
    explain_code::<By>(document);
    explain_code::<Capability>(document);
    explain_code::<Certainty>(document);
    explain_code::<Effect>(document);
    explain_code::<FollowUpKind>(document);
    explain_code::<Severity>(document);
}

fn explain_code<T: JsonSchema + ToSchema>(document: &mut Value) {
    let schema = T::json_schema(&mut SchemaGenerator::default());
    let values = schema.get("oneOf").and_then(Value::as_array).into_iter().flatten();
    let meanings: String = values
        .filter_map(|value| Some((value["const"].as_str()?, value["description"].as_str()?)))
        .map(|(value, meaning)| format!("\n- `{value}`: {meaning}"))
        .collect();
    let description =
        document.pointer_mut(&format!("/components/schemas/{}/description", T::name()));
    if let Some(Value::String(text)) = description {
        text.push_str(&meanings);
    }
}

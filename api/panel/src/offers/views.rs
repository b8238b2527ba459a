//! The form of an operation, as the API returns it.

use permanence_api_macros::dto;
use permanence_http::fixed_fields;
use serde_json::Value;

/// The form of an operation.
#[dto]
pub struct OperationForm {
    /// The operation to which the result is sent.
    #[rule(len(1, 80))]
    #[schema(example = "recordLegalAdvice")]
    pub operation: String,
    /// JSON Schema (2020-12) of its body, with the council's codes and their labels.
    #[schema(value_type = Object, example = json!({"type": "object", "required": []}))]
    pub schema: Value,
}

pub(crate) fn form(operation: &str, mut schema: Value) -> OperationForm {
    fixed_fields::mark(&mut schema);
    OperationForm { operation: operation.to_owned(), schema }
}

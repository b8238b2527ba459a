//! Validates values against a JSON Schema and reports all violations.

use itertools::Itertools as _;
use jsonschema::error::{TypeKind, ValidationErrorKind as Kind};
use jsonschema::{JsonType, PatternOptions, ValidationError, Validator};
use serde_json::Value;

const MAX_LISTED_VALUES: usize = 30;

/// A schema violation. It never contains the submitted value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SchemaFault {
    /// Location of the violation, as a JSON Pointer.
    pub pointer: String,
    /// Stable, such as `missing_member`.
    pub code: &'static str,
    /// A sentence for people.
    pub message: String,
}

#[derive(Debug)]
pub struct Schema {
    document: Value,
    validator: Validator,
}

impl Schema {
    /// Compiles a schema. Unknown formats are either ignored or an error.
    pub fn compile(document: Value, ignore_unknown_formats: bool) -> Result<Self, String> {
        let validator = jsonschema::options()
            .with_draft(jsonschema::Draft::Draft202012)
            .should_validate_formats(true)
            .should_ignore_unknown_formats(ignore_unknown_formats)
            // A pattern must not be able to block a thread.
            .with_pattern_options(PatternOptions::regex())
            .build(&document)
            .map_err(|error| error.to_string())?;
        Ok(Self { document, validator })
    }

    #[must_use]
    pub fn faults(&self, value: &Value) -> Vec<SchemaFault> {
        self.validator.iter_errors(value).flat_map(|error| self.faults_of(&error)).collect()
    }

    /// One entry for each missing or unknown member; otherwise one for the location.
    fn faults_of(&self, error: &ValidationError<'_>) -> Vec<SchemaFault> {
        let at = error.instance_path().as_str();
        let one = |pointer: String, code, message: String| SchemaFault { pointer, code, message };
        let below = |name: &str| format!("{at}/{}", name.replace('~', "~0").replace('/', "~1"));
        match error.kind() {
            Kind::Required { property } => {
                let name = property.as_str().unwrap_or_default();
                vec![one(below(name), "missing_member", "This field is required.".into())]
            }
            Kind::AdditionalProperties { unexpected }
            | Kind::UnevaluatedProperties { unexpected } => {
                let unknown = |name: &String| {
                    one(below(name), "unknown_member", "This field does not exist.".into())
                };
                unexpected.iter().map(unknown).collect()
            }
            kind => self.within(kind, at).unwrap_or_else(|| {
                let (code, message) = match (kind, self.format(error)) {
                    (Kind::Type { .. }, Some(format)) => ("wrong_type", formatted(format)),
                    _ => sentence(kind),
                };
                vec![one(at.to_owned(), code, message)]
            }),
        }
    }

    /// For a failed `oneOf` or `anyOf`, the violations of the alternative that the sender probably meant: the only one besides
    /// null, or one whose type matches the value.
    fn within(&self, kind: &Kind, at: &str) -> Option<Vec<SchemaFault>> {
        let (Kind::AnyOf { context } | Kind::OneOfNotValid { context }) = kind else {
            return None;
        };
        let mut alternatives: Vec<Vec<SchemaFault>> = context
            .iter()
            .filter(|errors| !errors.iter().any(expects_null))
            .map(|errors| errors.iter().flat_map(|error| self.faults_of(error)).collect())
            .collect();
        if alternatives.len() == 1 {
            return alternatives.pop();
        }
        let inside = |faults: &Vec<SchemaFault>| {
            !faults.is_empty() && faults.iter().all(|fault| fault.pointer != at)
        };
        alternatives.into_iter().find(inside)
    }

    /// The format of text that the schema expects where the error occurred.
    fn format(&self, error: &ValidationError<'_>) -> Option<&str> {
        let (schema, _keyword) = error.schema_path().as_str().rsplit_once('/')?;
        let schema = self.document.pointer(schema)?;
        let is_text = |kind: &Value| kind == "string";
        let kind = schema.get("type")?;
        let of_text =
            is_text(kind) || kind.as_array().is_some_and(|kinds| kinds.iter().any(is_text));
        schema.get("format")?.as_str().filter(|_| of_text)
    }
}

fn expects_null(error: &ValidationError<'_>) -> bool {
    matches!(error.kind(), Kind::Type { kind: TypeKind::Single(JsonType::Null) })
}

fn sentence(kind: &Kind) -> (&'static str, String) {
    match kind {
        Kind::Type { kind } => ("wrong_type", format!("Expected {}.", types(kind))),
        Kind::Enum { options } => ("unknown_code", allowed(options)),
        Kind::Constant { .. } => ("unknown_code", "This is not the allowed value.".into()),
        Kind::Format { format } => ("invalid_value", formatted(format)),
        Kind::Pattern { .. } => ("pattern", "The format is wrong.".into()),
        Kind::MinLength { limit } => ("length", format!("Must have at least {limit} characters.")),
        Kind::MaxLength { limit } => ("length", format!("Must have at most {limit} characters.")),
        Kind::MinItems { limit } => ("length", format!("Must have at least {limit} entries.")),
        Kind::MaxItems { limit } => ("length", format!("Must have at most {limit} entries.")),
        Kind::MinProperties { limit } => ("length", format!("Must have at least {limit} fields.")),
        Kind::MaxProperties { limit } => ("length", format!("Must have at most {limit} fields.")),
        Kind::Minimum { limit } => ("range", format!("Must be at least {limit}.")),
        Kind::Maximum { limit } => ("range", format!("Must be at most {limit}.")),
        Kind::ExclusiveMinimum { limit } => ("range", format!("Must be greater than {limit}.")),
        Kind::ExclusiveMaximum { limit } => ("range", format!("Must be less than {limit}.")),
        Kind::UniqueItems => ("not_unique", "Entries must be unique.".into()),
        _ => ("invalid_value", "The value does not match the schema.".into()),
    }
}

/// Names the allowed values, unless there are too many to read.
fn allowed(options: &Value) -> String {
    let names: Vec<String> = options
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(|option| Some(format!("`{}`", option.as_str()?)))
        .collect();
    match names.as_slice() {
        [only] => format!("Expected {only}."),
        [.., _] if names.len() <= MAX_LISTED_VALUES => {
            format!("Expected one of {}.", names.join(", "))
        }
        _ => "This is not one of the allowed values.".into(),
    }
}

fn formatted(format: &str) -> String {
    match format {
        "date" => "Expected a date such as 2026-03-02.".into(),
        "date-time" => "Expected a date and time such as 2026-03-02T09:30:00Z.".into(),
        "uuid" => "Expected a UUID.".into(),
        other => format!("This is not a valid {other}."),
    }
}

fn types(kind: &TypeKind) -> String {
    match kind {
        TypeKind::Single(kind) => named(*kind).to_owned(),
        TypeKind::Multiple(kinds) => kinds.iter().map(named).join(" or "),
    }
}

fn named(kind: JsonType) -> &'static str {
    match kind {
        JsonType::Array => "an array",
        JsonType::Boolean => "true or false",
        JsonType::Integer => "an integer",
        JsonType::Null => "null",
        JsonType::Number => "a number",
        JsonType::Object => "an object",
        JsonType::String => "a string",
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use serde_json::json;

    use super::*;

    #[test]
    fn each_violation_names_its_location_and_repeats_no_input() {
        let person = json!({ "type": "object", "required": ["role"], "properties": { "role": { "type": "string" } } });
        let schema = json!({
            "type": "object", "additionalProperties": false, "required": ["name", "seenOn"],
            "properties": {
                "name": { "type": "string", "maxLength": 3 },
                "seenOn": { "type": "string" },
                "kind": { "enum": ["a"] },
                "people": { "type": "array", "items": person },
                "lead": { "oneOf": [{ "type": "null" }, person] },
                "chair": { "oneOf": [{ "type": "null" }, person] },
            }
        });
        let content = json!({
            "name": "Zaphod", "kind": "Zaphod", "a/b": 1, "people": [{}, 7], "lead": { "role": 7 }, "chair": "Zaphod"
        });
        let mut found: Vec<_> = Schema::compile(schema, false)
            .unwrap()
            .faults(&content)
            .into_iter()
            .inspect(|fault| assert!(!fault.message.contains("Zaphod"), "{}", fault.message))
            .map(|fault| (fault.pointer, fault.code))
            .collect();
        found.sort();
        let expected = [
            ("/a~1b", "unknown_member"),
            ("/chair", "wrong_type"),
            ("/kind", "unknown_code"),
            ("/lead/role", "wrong_type"),
            ("/name", "length"),
            ("/people/0/role", "missing_member"),
            ("/people/1", "wrong_type"),
            ("/seenOn", "missing_member"),
        ];
        assert_eq!(found, expected.map(|(at, code)| (at.to_owned(), code)));
    }

    #[test]
    fn a_message_names_the_expected_format() {
        let day = json!({ "type": ["string", "null"], "format": "date" });
        let schema = json!({
            "$ref": "#/$defs/case",
            "$defs": { "case": { "properties": { "on": day, "until": { "oneOf": [{ "type": "null" }, day] } } } }
        });
        let schema = Schema::compile(schema, false).unwrap();
        for wrong in [json!(20_260_302), json!("2.3.2026")] {
            let found = schema.faults(&json!({ "on": wrong, "until": wrong }));
            let messages: Vec<&str> = found.iter().map(|fault| fault.message.as_str()).collect();
            assert_eq!(messages, ["Expected a date such as 2026-03-02."; 2], "{wrong}");
        }
    }
}

//! Reports every error in a body that cannot be deserialised.
//!
//! Deserialisation stops at the first error, and a client would have to fix and resend once per error.
//! The JSON Schema of the same type finds all of them. A valid body needs no second check.

use std::sync::{Arc, OnceLock};

use actix_web::{HttpMessage as _, HttpRequest};
use permanence_host::json_schema::Schema;
use serde_json::{Value, json};
use serde_path_to_error::{Path, Segment};
use utoipa::openapi::RefOr;
use utoipa::{ToSchema, openapi};

use crate::duplicates::duplicate_members;
use crate::faults::escape;
use crate::outline::{Outline, shortened};
use crate::problem::FieldError;

/// Maximum number of errors in a problem, as documented in the API description.
pub(super) const MAX_ERRORS: usize = 1000;

/// The schema of a type and those that it refers to, with their names.
type NamedSchemas = Vec<(String, RefOr<openapi::Schema>)>;

/// The schema of an operation's body. Compiling takes milliseconds, so the router keeps it from the first invalid body on.
#[derive(Clone, Default)]
pub(super) struct BodySchema(Arc<OnceLock<Option<Schema>>>);

impl BodySchema {
    pub(super) fn of(request: &HttpRequest) -> Self {
        request.extensions().get::<Self>().cloned().unwrap_or_default()
    }
}

/// All errors in a body that cannot be deserialised as `T`. `stopped_at` is the location at which deserialisation failed.
///
/// The message of the deserialiser is not used: it repeats the submitted value and its wording can change.
pub(super) fn every_fault<T: ToSchema>(
    schema: &BodySchema,
    body: &[u8],
    stopped_at: &Path,
) -> Vec<FieldError> {
    let schema = schema.0.get_or_init(|| {
        let mut schemas = vec![(T::name().into_owned(), T::schema())];
        T::schemas(&mut schemas);
        compile(&T::name(), schemas)
    });
    faults(schema.as_ref(), body, stopped_at)
}

fn faults(schema: Option<&Schema>, body: &[u8], stopped_at: &Path) -> Vec<FieldError> {
    let stopped_at = pointer(stopped_at);
    if !Outline::of(body).is_small() {
        let message = "The value is invalid. The body is too large to look for further errors.";
        return vec![FieldError::body(shortened(stopped_at), "invalid_value", message)];
    }
    let mut faults: Vec<FieldError> = duplicate_members(body)
        .into_iter()
        .map(|pointer| FieldError::body(pointer, "duplicate_member", "This field is duplicated."))
        .chain(schema.and_then(|schema| schema_faults(schema, body)).unwrap_or_default())
        .collect();
    let explained = |fault: &FieldError| {
        within(&fault.pointer, &stopped_at) || within(&stopped_at, &fault.pointer)
    };
    if !faults.iter().any(explained) {
        faults.push(FieldError::body(stopped_at, "invalid_value", "The value is invalid."));
    }
    faults.sort_by(|one, other| one.pointer.cmp(&other.pointer));
    faults.truncate(MAX_ERRORS);
    faults
}

/// Whether the first location is the second one or part of it.
fn within(inner: &str, outer: &str) -> bool {
    inner.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

fn pointer(path: &Path) -> String {
    let mut pointer = String::new();
    for segment in path {
        match segment {
            Segment::Seq { index } => pointer.push_str(&format!("/{index}")),
            Segment::Map { key } => pointer.push_str(&format!("/{}", escape(key))),
            Segment::Enum { .. } | Segment::Unknown => {}
        }
    }
    pointer
}

/// All violations of the type's schema; `None` if the body is not JSON.
fn schema_faults(schema: &Schema, body: &[u8]) -> Option<Vec<FieldError>> {
    let value: Value = serde_json::from_slice(body).ok()?;
    let faults = schema.faults(&value);
    let faults =
        faults.into_iter().map(|fault| FieldError::body(fault.pointer, fault.code, fault.message));
    Some(faults.collect())
}

fn compile(name: &str, schemas: NamedSchemas) -> Option<Schema> {
    let schemas: serde_json::Map<String, Value> = schemas
        .into_iter()
        .map(|(name, schema)| Some((name, serde_json::to_value(schema).ok()?)))
        .collect::<Option<_>>()?;
    let described = json!({
        "$ref": format!("#/components/schemas/{name}"),
        "components": { "schemas": schemas }
    });
    Schema::compile(described, true).ok()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::panic)]
    use serde::Deserialize;

    use super::*;

    #[derive(Debug, Deserialize, ToSchema)]
    #[serde(rename_all = "camelCase", deny_unknown_fields)]
    #[expect(dead_code, reason = "only deserialisation is tested")]
    struct Outer {
        #[serde(default)]
        inner_parts: Vec<Inner>,
        kind: Option<Kind>,
    }

    #[derive(Debug, Deserialize, ToSchema)]
    #[serde(rename_all = "camelCase", deny_unknown_fields)]
    #[expect(dead_code, reason = "only deserialisation is tested")]
    struct Inner {
        born_on: chrono::NaiveDate,
    }

    #[derive(Debug, Deserialize, ToSchema)]
    #[serde(rename_all = "snake_case")]
    enum Kind {
        Long,
        Short,
    }

    fn faults_of(text: &str) -> Vec<FieldError> {
        let mut json = serde_json::Deserializer::from_str(text);
        match serde_path_to_error::deserialize::<_, Outer>(&mut json) {
            Err(error) => {
                every_fault::<Outer>(&BodySchema::default(), text.as_bytes(), error.path())
            }
            Ok(read) => panic!("read as {read:?}"),
        }
    }

    #[test]
    fn each_error_has_a_pointer_and_repeats_no_input() {
        let cases = [
            (r#"{"innerParts": [{"bornOn": "Zaphod"}]}"#, "/innerParts/0/bornOn", "invalid_value"),
            (r#"{"innerParts": [{"bornOn": 7}]}"#, "/innerParts/0/bornOn", "wrong_type"),
            (r#"{"innerParts": [{}]}"#, "/innerParts/0/bornOn", "missing_member"),
            (
                r#"{"innerParts": [{"bornOn": "2017-05-04", "Zaphod": 1}]}"#,
                "/innerParts/0/Zaphod",
                "unknown_member",
            ),
            (r#"{"Zaphod": 1}"#, "/Zaphod", "unknown_member"),
            (r#"{"a/b": 1}"#, "/a~1b", "unknown_member"),
            (r#"{"kind": "Zaphod"}"#, "/kind", "unknown_code"),
            (r#"{"kind": "long", "kind": "short"}"#, "/kind", "duplicate_member"),
            (r#"{"innerParts": "Zaphod, expected more"}"#, "/innerParts", "wrong_type"),
        ];
        for (text, pointer, code) in cases {
            let faults = faults_of(text);
            let found: Vec<_> = faults
                .iter()
                .inspect(|fault| assert!(!fault.message.contains("Zaphod"), "{}", fault.message))
                .map(|fault| (fault.pointer.as_str(), fault.code.as_str()))
                .collect();
            assert_eq!(found, [(pointer, code)], "{text}");
        }
    }

    #[test]
    fn all_errors_of_a_body_are_reported_at_once() {
        let faults = faults_of(r#"{"kind": "wide", "innerParts": [{"Zaphod": 1}]}"#);
        let found: Vec<_> =
            faults.iter().map(|fault| (fault.pointer.as_str(), fault.code.as_str())).collect();
        assert_eq!(
            found,
            [
                ("/innerParts/0/Zaphod", "unknown_member"),
                ("/innerParts/0/bornOn", "missing_member"),
                ("/kind", "unknown_code"),
            ]
        );
    }
}

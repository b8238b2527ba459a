//! The JSON Schemas of a council's forms and trackers.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use permanence_core::Code;
use permanence_core::rulebook::CouncilPolicy;
use serde_json::{Map, Value};

use super::problem::{LoadCode, LoadProblem};
use crate::json_schema::{Schema, SchemaFault};

const LOG_TARGET: &str = "permanence_api::plugins::schemas";

/// The schemas of all editions of a policy. Each is compiled when it is first used, because a compiled schema takes many times the
/// memory of its text, and most are for forms of older editions.
pub struct Schemas {
    policy: Arc<CouncilPolicy>,
    compiled: Mutex<BTreeMap<(String, What, Code), Arc<Schema>>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum What {
    Form,
    Tracker,
}

impl Schemas {
    /// The schemas of a policy that was checked with [`check`].
    pub(super) fn new(policy: Arc<CouncilPolicy>) -> Self {
        Self { policy, compiled: Mutex::default() }
    }

    /// All schema violations of the content; `None` if the edition has no such schema.
    pub fn faults(
        &self,
        edition: &str,
        what: What,
        code: &Code,
        content: &Map<String, Value>,
    ) -> Option<Vec<SchemaFault>> {
        let rulebook = &self.policy.edition(edition)?.rulebook;
        let document = match what {
            What::Form => &rulebook.forms.iter().find(|form| &form.code == code)?.schema,
            What::Tracker => &rulebook.trackers.iter().find(|it| &it.code == code)?.schema,
        };
        let key = (edition.to_owned(), what, code.clone());
        let schema = {
            let mut compiled = self.compiled.lock().unwrap_or_else(PoisonError::into_inner);
            match compiled.get(&key) {
                Some(schema) => Arc::clone(schema),
                None => {
                    let schema = Schema::compile(Value::Object(document.clone()), false);
                    let schema = Arc::new(schema.inspect_err(|error| {
                        tracing::error!(target: LOG_TARGET, edition, %code, error, "a schema that passed its check is invalid");
                    }).ok()?);
                    Arc::clone(compiled.entry(key).or_insert(schema))
                }
            }
        };
        Some(schema.faults(&Value::Object(content.clone())))
    }
}

/// Compiles every schema of a policy once, and reports those that are invalid.
pub(super) fn check(policy: &CouncilPolicy) -> Result<(), Vec<LoadProblem>> {
    let mut problems = Vec::new();
    for edition in policy.editions() {
        let rulebook = &edition.rulebook;
        let forms = rulebook.forms.iter().map(|form| ("form", &form.code, &form.schema));
        let trackers = rulebook.trackers.iter().map(|it| ("tracker", &it.code, &it.schema));
        for (word, code, schema) in forms.chain(trackers) {
            if let Err(error) = Schema::compile(Value::Object(schema.clone()), false) {
                let message = format!(
                    "its rulebook: edition {}, {word} {code}: invalid schema: {error}",
                    rulebook.edition.id
                );
                problems.push(LoadProblem::new(LoadCode::RulebookContradiction, message));
            }
        }
    }
    if problems.is_empty() { Ok(()) } else { Err(problems) }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use serde_json::json;

    use super::*;

    fn found(schema: Value, content: Value) -> Vec<(String, &'static str)> {
        let faults = Schema::compile(schema, false).unwrap().faults(&content).into_iter();
        faults.map(|fault| (fault.pointer, fault.code)).collect()
    }

    #[test]
    fn an_invalid_date_is_found() {
        let schema = json!({ "type": "object", "properties": { "on": { "type": "string", "format": "date" } } });
        let wrong = found(schema, json!({ "on": "2026-02-30" }));
        assert_eq!(wrong, [("/on".to_owned(), "invalid_value")]);
    }

    #[test]
    fn an_invalid_schema_is_rejected() {
        for schema in [
            json!({ "type": "nothing" }),
            json!({ "type": "object", "properties": { "x": { "pattern": "(" } } }),
            json!({ "type": "object", "properties": { "x": { "format": "favourite_colour" } } }),
            json!({ "type": "object", "properties": { "x": { "$ref": "https://example.org/x" } } }),
        ] {
            assert!(Schema::compile(schema.clone(), false).is_err(), "{schema}");
        }
    }
}

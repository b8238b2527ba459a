//! Fills a form from its JSON Schema, for the invented staff and for the tests.

use chrono::{DateTime, Utc};
use permanence_http::openapi::{list, members, text};
use serde_json::{Value, json};

/// Stops at a schema that refers to itself.
const MAX_DEPTH: usize = 32;

/// The texts that are tried for a field with a pattern: a code, a time, a month, a number and a letter.
const FOR_PATTERNS: [&str; 5] = ["social_worker", "10:00", "2026-04", "1", "A"];

/// How a form is filled.
#[derive(Debug, Clone, Copy)]
pub struct Filling<'a> {
    /// The value of every date and time.
    pub now: DateTime<Utc>,
    /// The value of every yes-or-no field.
    pub ticked: bool,
    pub extent: Extent<'a>,
}

/// How much of a form is filled.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Extent<'a> {
    /// The required fields. Each has its first choice, and each list has the fewest entries, but at least one.
    Required,
    /// The optional fields too.
    EveryField,
    /// The answers of staff who have done all that the form asks about. A list of choices has all of them, and a field
    /// without a type has today's date.
    AllDone {
        /// Which choice a single field gets. The count starts at 0, and wraps around.
        choice: usize,
        /// The names of fields that stay empty.
        except: &'a [&'a str],
    },
}

/// Invents a value for a form, or for a single field.
///
/// The value fits the types, formats and choices of the schema. A rule that links two fields may still refuse it.
#[must_use]
pub fn fill(schema: &Value, filling: Filling<'_>) -> Value {
    Form { root: schema, filling }.value(schema, 0)
}

struct Form<'a> {
    /// The whole schema, in which `$ref` is looked up.
    root: &'a Value,
    filling: Filling<'a>,
}

impl<'a> Form<'a> {
    fn value(&self, schema: &'a Value, depth: usize) -> Value {
        if depth > MAX_DEPTH {
            return Value::Null;
        }
        if let Some(definition) = self.definition(schema) {
            return self.value(definition, depth + 1);
        }
        let choice = self.choice();
        if let Some(chosen) = self.choices(schema).into_iter().cycle().nth(choice.unwrap_or(0)) {
            return chosen.clone();
        }
        let first = |keyword: &str| list(schema.get(keyword)).next();
        if let Some(alternative) = first("oneOf").or_else(|| first("anyOf")) {
            return self.value(alternative, depth + 1);
        }
        let Filling { now, ticked, .. } = self.filling;
        match (text(schema, "type").or_else(|| first("type")?.as_str()), text(schema, "format")) {
            (Some("object"), _) => members(schema.get("properties"))
                .filter(|(name, _)| self.is_filled(schema, name))
                .map(|(name, field)| (name.as_str(), self.value(field, depth + 1)))
                .collect(),
            (Some("array"), _) => self.entries(schema, depth + 1),
            (Some("boolean"), _) => json!(ticked),
            (Some("integer" | "number"), _) => schema.get("minimum").cloned().unwrap_or(json!(1)),
            (None, _) if choice.is_some() => json!(now.date_naive()),
            (_, Some("date")) => json!(now.date_naive()),
            (_, Some("date-time")) => json!(now),
            (_, Some("email")) => json!("rowan@example.org"),
            _ => text_for_pattern(schema).unwrap_or(json!("Invented")),
        }
    }

    fn entries(&self, schema: &'a Value, depth: usize) -> Value {
        let entry = schema.get("items").unwrap_or(&Value::Null);
        let limit = |keyword: &str| usize::try_from(schema.get(keyword)?.as_u64()?).ok();
        let choices = self.choices(self.definition(entry).unwrap_or(entry));
        if self.choice().is_some() && !choices.is_empty() {
            let most = limit("maxItems").unwrap_or(usize::MAX);
            return choices.into_iter().take(most).cloned().collect();
        }
        let count = limit("minItems").unwrap_or(1).max(1);
        std::iter::repeat_n(self.value(entry, depth), count).collect()
    }

    /// The values that a schema offers. Choices with titles are the alternatives of a `oneOf`, and only [`Extent::AllDone`]
    /// looks beyond the first alternative.
    fn choices(&self, schema: &'a Value) -> Vec<&'a Value> {
        let titled = list(schema.get("oneOf")).filter(|_| self.choice().is_some());
        let constants = titled.chain([schema]).filter_map(|it| it.get("const"));
        constants.chain(list(schema.get("enum"))).chain(list(schema.get("examples"))).collect()
    }

    fn choice(&self) -> Option<usize> {
        match self.filling.extent {
            Extent::AllDone { choice, .. } => Some(choice),
            Extent::Required | Extent::EveryField => None,
        }
    }

    fn is_filled(&self, object: &Value, field: &str) -> bool {
        match self.filling.extent {
            Extent::Required => list(object.get("required")).any(|name| name == field),
            Extent::EveryField => true,
            Extent::AllDone { except, .. } => !except.contains(&field),
        }
    }

    /// The schema that `$ref` points to.
    fn definition(&self, schema: &Value) -> Option<&'a Value> {
        self.root.pointer(text(schema, "$ref")?.trim_start_matches('#'))
    }
}

fn text_for_pattern(schema: &Value) -> Option<Value> {
    schema.get("pattern")?;
    let validator = jsonschema::validator_for(schema).ok()?;
    FOR_PATTERNS.map(Value::from).into_iter().find(|text| validator.is_valid(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn filled(schema: &Value, extent: Extent<'_>) -> Value {
        fill(schema, Filling { now: DateTime::UNIX_EPOCH, ticked: true, extent })
    }

    #[test]
    fn the_extent_decides_which_fields_and_choices_are_filled() {
        let form = json!({
            "type": "object",
            "required": ["view", "topics"],
            "properties": {
                "view": { "$ref": "#/$defs/choice" },
                "topics": { "type": "array", "items": { "$ref": "#/$defs/choice" } },
                "startsAt": { "type": "string", "pattern": "^[0-9]{2}:[0-9]{2}$" },
                "endedOn": { "type": ["string", "null"], "format": "date" },
            },
            "$defs": { "choice": { "oneOf": [{ "const": "a" }, { "const": "b" }] } },
        });
        assert_eq!(filled(&form, Extent::Required), json!({ "view": "a", "topics": ["a"] }));
        assert_eq!(
            filled(&form, Extent::EveryField),
            json!({ "view": "a", "topics": ["a"], "startsAt": "10:00", "endedOn": "1970-01-01" })
        );
        assert_eq!(
            filled(&form, Extent::AllDone { choice: 3, except: &["endedOn"] }),
            json!({ "view": "b", "topics": ["a", "b"], "startsAt": "10:00" })
        );
    }

    #[test]
    fn a_schema_that_refers_to_itself_ends() {
        assert_eq!(filled(&json!({ "$ref": "#" }), Extent::Required), Value::Null);
    }
}

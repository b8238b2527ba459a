//! The JSON Schema of facts. A code list is written once, under `$defs`, and referenced.
//!
//! No schema has `$schema`: the default validators of form libraries refuse one that names the draft 2020-12.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value, json};

use super::{Dictionary, FactType};
use crate::code::{Code, FactName};

impl Dictionary {
    /// The JSON Schema of an object with these facts, for clients that want to know what to send.
    pub fn schema<'a>(&self, names: impl IntoIterator<Item = &'a FactName>) -> Value {
        let writer = Writer { dictionary: self, lists: RefCell::default(), labelled: false };
        let schema = json!({
            "type": "object",
            "properties": writer.properties(names.into_iter().collect()),
            "additionalProperties": false
        });
        let lists = writer.lists.into_inner();
        if lists.is_empty() { schema } else { with(schema, "$defs", Map::from_iter(lists)) }
    }

    /// The JSON Schema of a value of this type for a form: members have titles, and codes are written with their labels.
    pub fn labelled_schema(&self, kind: &FactType) -> Value {
        Writer { dictionary: self, lists: RefCell::default(), labelled: true }.of(kind)
    }

    /// The JSON Schema of one of these codes, each with its label. Without codes it accepts any.
    pub fn choice(&self, codes: &[Code]) -> Value {
        if codes.is_empty() {
            return any_code();
        }
        json!({ "type": "string", "oneOf": self.titled(codes) })
    }

    /// The label of a fact or a result.
    pub fn label(&self, name: &FactName) -> String {
        self.vocabulary().fact_label(name.as_str()).map_or_else(|| in_words(name), str::to_owned)
    }

    fn titled<'a>(&self, codes: impl IntoIterator<Item = &'a Code>) -> Vec<Value> {
        let titled = |code: &Code| json!({ "const": code, "title": self.vocabulary().label(code) });
        codes.into_iter().map(titled).collect()
    }
}

fn in_words(name: &FactName) -> String {
    Code::new(name.as_str()).map_or_else(|_| name.camel(), |code| code.label())
}

/// Writes one schema, and remembers the code lists that it refers to.
struct Writer<'a> {
    dictionary: &'a Dictionary,
    lists: RefCell<BTreeMap<String, Value>>,
    /// Whether members get titles, and code lists are written in place with their labels.
    labelled: bool,
}

impl Writer<'_> {
    /// The named facts, and those records whose members set one of them.
    fn properties(&self, named: BTreeSet<&FactName>) -> Map<String, Value> {
        let setting = self.dictionary.iter().filter(|(_, fact)| {
            let mut set = fact.kind.tells().into_iter().flat_map(BTreeMap::values);
            set.any(|fact| named.contains(fact))
        });
        let all: BTreeSet<&FactName> =
            setting.map(|(name, _)| name).chain(named.iter().copied()).collect();
        let mut properties = Map::new();
        for name in all {
            if let Some(fact) = self.dictionary.get(name.as_str()) {
                let schema = described(&fact.means, self.of(&fact.kind));
                properties.insert(name.camel(), nullable(schema));
            }
        }
        properties
    }

    fn of(&self, kind: &FactType) -> Value {
        match kind {
            FactType::Date => json!({ "type": "string", "format": "date" }),
            FactType::DateTime => json!({ "type": "string", "format": "date-time" }),
            FactType::Month => {
                json!({ "type": "string", "pattern": "^\\d{4}-(0[1-9]|1[0-2])(-\\d{2})?$" })
            }
            FactType::MonthEnd => {
                json!({ "type": "string", "pattern": "^\\d{4}-(0[1-9]|1[0-2])$" })
            }
            FactType::Time => {
                json!({ "type": "string", "pattern": "^([01]\\d|2[0-3]):[0-5]\\d(:[0-5]\\d)?$" })
            }
            FactType::Boolean => json!({ "type": "boolean" }),
            FactType::Integer => json!({ "type": "integer" }),
            FactType::Text => json!({ "type": "string", "maxLength": 4000 }),
            // A form library shows the first type.
            FactType::Answer => json!({ "type": ["string", "boolean", "integer", "array"] }),
            FactType::Code(list) => self.code(list.as_ref()),
            FactType::List(of) => {
                json!({ "type": "array", "items": self.of(of), "maxItems": 1000 })
            }
            FactType::Record(members) => self.record(members),
            FactType::Tells(members) => self.setting(members),
            FactType::OneOf(kinds) => {
                let kinds: Vec<Value> = kinds.iter().map(|kind| self.of(kind)).collect();
                json!({ "anyOf": kinds })
            }
            FactType::Dated { key, members } => self.keyed(key, &FactType::Date, members),
            FactType::Keyed { key, kind, members } => self.keyed(key, kind, members),
            FactType::Entries { key, list, members } => {
                let mut all = members.clone();
                all.insert(key.clone(), FactType::Code(list.clone()));
                let record = with(self.record(&all), "required", [key.camel()]);
                json!({
                    "type": ["array", "object"],
                    "maxItems": 1000,
                    "items": { "oneOf": [self.code(list.as_ref()), record] }
                })
            }
        }
    }

    /// The schema of a record whose members set facts. A member that sets the record's own fact accepts the other forms of that
    /// fact.
    fn setting(&self, members: &BTreeMap<FactName, FactName>) -> Value {
        let own = |kind: &FactType| match kind {
            FactType::OneOf(kinds) => {
                let others = kinds.iter().filter(|kind| kind.tells().is_none());
                FactType::OneOf(others.cloned().collect())
            }
            other => other.clone(),
        };
        let members = members
            .iter()
            .filter_map(|(member, fact)| {
                Some((member.clone(), own(&self.dictionary.get(fact.as_str())?.kind)))
            })
            .filter(|(_, kind)| kind.tells().is_none())
            .collect();
        self.record(&members)
    }

    /// A list of values, each alone or in a record with further members.
    fn keyed(
        &self,
        key: &FactName,
        kind: &FactType,
        members: &BTreeMap<FactName, FactType>,
    ) -> Value {
        let mut all = members.clone();
        all.insert(key.clone(), kind.clone());
        let items = json!({ "oneOf": [self.of(kind), self.record(&all)] });
        json!({ "type": "array", "maxItems": 1000, "items": items })
    }

    fn record(&self, members: &BTreeMap<FactName, FactType>) -> Value {
        let member = |(name, kind): (&FactName, &FactType)| {
            let mut schema = nullable(self.of(kind));
            if self.labelled {
                schema = titled(&in_words(name), schema);
            }
            (name.camel(), schema)
        };
        let properties: Map<String, Value> = members.iter().map(member).collect();
        json!({ "type": "object", "properties": properties, "additionalProperties": false })
    }

    /// A code: a reference to its list if that is closed, otherwise any code.
    fn code(&self, list: Option<&Code>) -> Value {
        let known = list.and_then(|name| Some((name, self.dictionary.vocabulary().list(name)?)));
        match known {
            Some((_, list)) if self.labelled => {
                let mut codes = self.dictionary.titled(list.codes.keys());
                if !list.open {
                    return json!({ "type": "string", "oneOf": codes });
                }
                codes.push(any_code());
                json!({ "type": "string", "anyOf": codes })
            }
            Some((name, list)) if !list.open => {
                // `|` is the only character of a code that is not allowed in a URI.
                let name = name.as_str().replace('|', "-");
                let reference = format!("#/$defs/{name}");
                self.lists.borrow_mut().entry(name).or_insert_with(|| {
                    let codes: Vec<&str> = list.codes.keys().map(Code::as_str).collect();
                    json!({ "title": list.title, "type": "string", "enum": codes })
                });
                json!({ "$ref": reference })
            }
            _ => any_code(),
        }
    }
}

fn any_code() -> Value {
    json!({ "type": "string", "pattern": "^[a-z0-9_|]{1,80}$" })
}

fn nullable(schema: Value) -> Value {
    json!({ "anyOf": [schema, { "type": "null" }] })
}

/// A schema with one more keyword.
fn with(mut schema: Value, keyword: &str, value: impl Into<Value>) -> Value {
    if let Value::Object(keywords) = &mut schema {
        keywords.insert(keyword.into(), value.into());
    }
    schema
}

pub(crate) fn titled(title: &str, schema: Value) -> Value {
    with(schema, "title", title)
}

/// A schema with the meaning of its fact, if that is stated.
pub(crate) fn described(means: &str, schema: Value) -> Value {
    if means.is_empty() { schema } else { with(schema, "description", means) }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::indexing_slicing)]
    use super::*;
    use crate::vocabulary::Vocabulary;

    #[test]
    fn a_code_list_is_written_once_and_referred_to() {
        let dictionary = Dictionary::new(Vocabulary::shared(), &BTreeMap::new());
        let names: Vec<FactName> = ["attended", "present", "option", "given_by"]
            .iter()
            .map(|name| FactName::new(*name).unwrap())
            .collect();
        let schema = dictionary.schema(&names);
        let lists: Vec<&String> = schema["$defs"].as_object().unwrap().keys().collect();
        assert_eq!(lists, ["absences", "attendance_modes", "attendance_types", "roles"]);
        let text = schema.to_string();
        assert_eq!(text.matches("\"supervising_social_worker\"").count(), 1);
        assert!(text.contains("\"$ref\":\"#/$defs/roles\""));
        // An open list accepts other codes too, so it is not written as an enumeration.
        assert!(schema["properties"]["option"].to_string().contains("pattern"));
        let without = dictionary.schema([&FactName::new("date_of_birth").unwrap()]);
        assert!(without.get("$defs").is_none());
    }
}

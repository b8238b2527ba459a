//! The part of the fact reader for two shorthand forms: a record whose members set other facts, and a list written as an object
//! with one member for each code.

use std::collections::BTreeMap;

use serde_json::Value;

use super::{FactReader, JsonPosition, Members};
use crate::code::{Code, FactName, snake};
use crate::facts::closest::closest;
use crate::facts::older::FOR_A_PLAIN_ANSWER;
use crate::facts::{FactType, FactValue};

impl FactReader<'_> {
    /// The facts that a record sets, each read with its own type.
    pub(super) fn facts_set_by(
        &mut self,
        at: &JsonPosition<'_>,
        value: &Value,
        kind: &FactType,
    ) -> Vec<(FactName, FactValue)> {
        let dictionary = self.dictionary;
        let fact = |wire: &str| {
            let mut named = kind.tells()?.iter();
            let (_, fact) = named.find(|(name, _)| **name == *wire || name.is_camel(wire))?;
            Some((fact, dictionary.get(fact.as_str())?))
        };
        let mut facts = Vec::new();
        for (wire, value) in value.as_object().into_iter().flatten() {
            let at = JsonPosition::Member(at, wire);
            match fact(wire) {
                None => self.unknown(&at, "this object has no such field", || {
                    let members = kind.tells().into_iter().flat_map(BTreeMap::keys);
                    closest(wire, members.map(|name| (name, name)))
                }),
                Some((name, fact)) => {
                    let value =
                        self.fact(&at, value, &fact.kind, dictionary.older_forms(name.as_str()));
                    facts.extend(value.map(|value| (name.clone(), value)));
                }
            }
        }
        facts
    }

    /// Entries given by their codes; no or null means that there is no such entry.
    pub(super) fn entries_by_code(
        &mut self,
        at: &JsonPosition<'_>,
        value: &Value,
        key: &FactName,
        list: Option<&Code>,
        members: &BTreeMap<FactName, FactType>,
    ) -> Option<FactValue> {
        let object = value.as_object()?;
        if object.keys().any(|wire| key.is_camel(wire)) {
            return self.wrong(at, "a list");
        }
        let before = self.errors.len();
        let mut entries = Vec::new();
        for (wire, given) in object {
            let at = JsonPosition::Member(at, wire);
            let Some(code) = self.code(&at, &snake(wire).into(), list) else {
                continue;
            };
            let Some(mut record) = self.value_for_code(&at, given, key, members) else {
                continue;
            };
            if given.as_bool() != Some(false) && !given.is_null() {
                record.insert(key.clone(), FactValue::Code(code));
                entries.push(FactValue::Record(record));
            }
        }
        (self.errors.len() == before).then_some(FactValue::List(entries))
    }

    /// The value given for a code: yes or no, a record of further members, or the value of the first member that
    /// accepts it.
    fn value_for_code(
        &mut self,
        at: &JsonPosition<'_>,
        given: &Value,
        key: &FactName,
        members: &BTreeMap<FactName, FactType>,
    ) -> Option<BTreeMap<FactName, FactValue>> {
        if given.is_boolean() || given.is_null() {
            return Some(BTreeMap::new());
        }
        if given.is_object() {
            // Under an older name, the record may repeat the code as one of its members.
            let again = self.forms.is_some_and(|forms| forms.members.contains_key(key));
            let key = again.then_some((key, &FactType::Answer));
            return self.record(at, given, Members { named: members, key });
        }
        let first = FOR_A_PLAIN_ANSWER.iter().filter_map(|name| members.get_key_value(*name));
        for (name, kind) in first.chain(members) {
            let mut attempt = self.attempt();
            if let Some(value) = attempt.value(at, given, kind)
                && attempt.errors.is_empty()
            {
                return Some([(name.clone(), value)].into());
            }
        }
        self.refuse(at, "wrong_type", "expected true, false or a member of the entry");
        None
    }
}

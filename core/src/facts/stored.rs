//! Reads the facts that the server builds from its records, if a rulebook has declared a shared fact again with another type.
//!
//! The server's values have the shared type, so they are accepted in that type too. A client's question and a compiled plugin
//! still get the declared type, because the plugin would reject anything else.

use std::collections::BTreeMap;

use serde_json::{Map, Value};

use super::{Dictionary, FactError, FactType, FactValue, Facts, read};
use crate::code::FactName;

impl FactType {
    /// Whether this type certainly accepts every value of another type.
    fn covers(&self, other: &Self) -> bool {
        match (self, other) {
            (_, Self::OneOf(all)) => all.iter().all(|it| self.covers(it)),
            (Self::OneOf(all), _) => all.iter().any(|it| it.covers(other)),
            (Self::Code(None) | Self::Text, Self::Code(_))
            | (Self::Answer, Self::Boolean | Self::Date) => true,
            (Self::Record(own), Self::Record(others)) => {
                others.iter().all(|(name, it)| own.get(name).is_some_and(|own| own.covers(it)))
            }
            _ if self.is_list() && other.is_list() => {
                Self::OneOf(self.of_entries()).covers(&Self::OneOf(other.of_entries()))
            }
            _ => self == other,
        }
    }

    /// The types to try if a stored value does not fit this declared type: one with the members of both types, then the shared
    /// type.
    pub(super) fn fallbacks(&self, shared: &Self) -> Vec<Self> {
        if self.covers(shared) {
            return Vec::new();
        }
        let mut both = self.clone();
        shared.members().iter().for_each(|(name, kind)| both.add_member(name, kind));
        vec![both, shared.clone()]
    }
}

impl Facts {
    /// Like [`Facts::read`], for the facts that a server makes from its records.
    pub fn read_stored(
        members: &Map<String, Value>,
        dictionary: &Dictionary,
    ) -> Result<Self, Vec<FactError>> {
        read::stored(members, dictionary)
    }

    /// Removes the members and values that only the shared type accepts.
    pub(crate) fn into_declared(self, dictionary: &Dictionary) -> Self {
        let fits = |name: &FactName, value: &FactValue| {
            dictionary.fallbacks(name).is_empty()
                || Self::read(&Map::from_iter([(name.camel(), value.to_json())]), dictionary)
                    .is_ok()
        };
        if self.iter().all(|(name, value)| fits(name, value)) {
            return self;
        }
        let declared = |(name, value): (&FactName, &FactValue)| {
            let mut value = value.clone();
            if !fits(name, &value) {
                keep_members(&mut value, &dictionary.get(name.as_str())?.kind.members());
            }
            fits(name, &value).then(|| (name.clone(), value))
        };
        self.iter().filter_map(declared).collect()
    }
}

fn keep_members(value: &mut FactValue, known: &BTreeMap<FactName, FactType>) {
    match value {
        FactValue::List(entries) => entries.iter_mut().for_each(|it| keep_members(it, known)),
        FactValue::Record(members) => members.retain(|name, _| known.contains_key(name)),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::vocabulary::Vocabulary;

    #[test]
    fn a_narrower_declaration_drops_no_stored_fact_and_a_plugin_gets_what_it_declared() {
        let own = json!({
            "present": { "type": { "entries": { "key": "role", "members": { "grade": "text" } } } },
            "panel_date": { "type": "integer" },
        });
        let own: BTreeMap<_, _> = serde_json::from_value(own).expect("facts");
        let mut dictionary = Dictionary::new(Vocabulary::shared(), &own);
        dictionary.keep_shared_types(own.keys());
        let deputy =
            json!({ "role": "team_manager", "grade": "9", "substituteFor": "iro_manager" });
        let stored = json!({ "present": [deputy], "panelDate": "2026-03-09" });
        let members = stored.as_object().expect("members");

        assert!(Facts::read(members, &dictionary).is_err());
        let facts = Facts::read_stored(members, &dictionary).expect("they are read");
        assert_eq!(json!(facts.to_json()), stored);
        let declared = json!({ "present": [{ "role": "team_manager", "grade": "9" }] });
        assert_eq!(json!(facts.into_declared(&dictionary).to_json()), declared);
    }
}

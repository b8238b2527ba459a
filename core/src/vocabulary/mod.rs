//! The shared vocabulary: code lists with labels, and the facts that any council's rules may read.
//!
//! It is data (`core/vocabulary/*.json`), embedded when the crate is built. Each fact has one name and one type in
//! `facts.json`; the other names and forms that questions may use are in `older_names.json`.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::code::{Code, FactName};
use crate::facts::{FactDefinition, OlderForms};

/// One code of a list.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct CodeEntry {
    /// A readable label; derived from the code if empty.
    #[serde(default)]
    pub label: String,
    /// Groups codes of one list, such as `favourable` outcomes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<Code>,
}

/// A list of codes.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct CodeList {
    /// What the codes are for.
    pub title: String,
    /// Whether a code outside the list is accepted and left to the rules (outcomes, request types, options).
    #[serde(default)]
    pub open: bool,
    /// The codes in their order.
    pub codes: BTreeMap<Code, CodeEntry>,
}

/// Code lists and facts.
#[derive(Debug, Clone, Default)]
pub struct Vocabulary(Arc<Words>);

#[derive(Debug, Default)]
struct Words {
    lists: BTreeMap<Code, CodeList>,
    facts: Arc<BTreeMap<FactName, FactDefinition>>,
    older_forms: Arc<BTreeMap<FactName, OlderForms>>,
}

/// Older names and forms of facts.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
struct Older {
    older_names: BTreeMap<FactName, Vec<FactName>>,
    older_forms: BTreeMap<FactName, OlderForms>,
}

impl Vocabulary {
    /// The vocabulary that all councils share.
    pub fn shared() -> Self {
        static SHARED: OnceLock<Vocabulary> = OnceLock::new();
        SHARED
            .get_or_init(|| {
                let lists = serde_json::from_str(include_str!("../../vocabulary/codes.json"));
                let facts = serde_json::from_str(include_str!("../../vocabulary/facts.json"));
                let older = serde_json::from_str(include_str!("../../vocabulary/older_names.json"));
                // The files are checked by a test of this module; a build that fails it is never shipped.
                let mut facts: BTreeMap<FactName, FactDefinition> = facts.unwrap_or_default();
                let older: Older = older.unwrap_or_default();
                for (name, older) in older.older_names {
                    if let Some(fact) = facts.get_mut(&name) {
                        fact.aliases.extend(older);
                    }
                }
                Self(Arc::new(Words {
                    lists: lists.unwrap_or_default(),
                    facts: Arc::new(facts),
                    older_forms: Arc::new(older.older_forms),
                }))
            })
            .clone()
    }

    /// This vocabulary with a council's own lists; if a list exists already, the codes are added to it.
    pub fn with_lists(&self, own: &BTreeMap<Code, CodeList>) -> Self {
        if own.is_empty() {
            return self.clone();
        }
        let mut lists = self.0.lists.clone();
        for (name, list) in own {
            let known = lists.entry(name.clone()).or_insert_with(|| CodeList {
                title: list.title.clone(),
                open: list.open,
                codes: BTreeMap::new(),
            });
            known.codes.extend(list.codes.clone());
        }
        let (facts, older_forms) = (Arc::clone(&self.0.facts), Arc::clone(&self.0.older_forms));
        Self(Arc::new(Words { lists, facts, older_forms }))
    }

    /// One list.
    pub fn list(&self, name: &Code) -> Option<&CodeList> {
        self.0.lists.get(name)
    }

    /// Every list in the order of names.
    pub fn lists(&self) -> &BTreeMap<Code, CodeList> {
        &self.0.lists
    }

    /// The shared facts.
    pub fn facts(&self) -> &BTreeMap<FactName, FactDefinition> {
        &self.0.facts
    }

    /// The older forms in which shared facts are also accepted.
    pub fn older_forms(&self) -> &BTreeMap<FactName, OlderForms> {
        &self.0.older_forms
    }

    /// The label of a code in the first list that has it.
    pub fn label(&self, code: &Code) -> String {
        self.0
            .lists
            .values()
            .find_map(|list| list.codes.get(code))
            .filter(|entry| !entry.label.is_empty())
            .map_or_else(|| code.label(), |entry| entry.label.clone())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::facts::FactType;

    #[test]
    fn the_embedded_files_are_valid() {
        let lists: BTreeMap<Code, CodeList> =
            serde_json::from_str(include_str!("../../vocabulary/codes.json")).unwrap();
        let facts: BTreeMap<FactName, FactDefinition> =
            serde_json::from_str(include_str!("../../vocabulary/facts.json")).unwrap();
        let older: Older =
            serde_json::from_str(include_str!("../../vocabulary/older_names.json")).unwrap();
        assert!(lists.len() > 10 && facts.len() > 150 && !older.older_names.is_empty());
        for name in older.older_names.keys().chain(older.older_forms.keys()) {
            assert!(facts.contains_key(name), "{name} is not a fact");
        }
        for (name, fact) in &facts {
            assert!(!fact.means.is_empty(), "{name} is not described");
            if let FactType::Code(Some(list)) = &fact.kind {
                assert!(lists.contains_key(list), "{name} names the list {list}");
            }
        }
        assert_eq!(Vocabulary::shared().facts().len(), facts.len());
    }
}

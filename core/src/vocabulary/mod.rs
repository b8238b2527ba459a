//! The shared vocabulary: code lists with labels, and the facts that any council's rules may read.
//!
//! It is data (`core/vocabulary/*.json`), embedded when the crate is built. Each fact has its name, type, scope and
//! supplier in `facts.json`; the other names and forms that questions may use are in `older_names.json`.

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, OnceLock};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::code::{Code, FactName};
use crate::facts::{FactDefinition, FactType, OlderForms};
use crate::scope::{Scope, Scoped};

/// The code list in which a rulebook gives labels to facts. It is a code list so that plugins built with any release can read it.
const FACT_LABELS: &str = "fact_labels";

/// One code of a list.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct CodeEntry {
    /// A readable label; derived from the code if empty.
    #[serde(default)]
    pub label: String,
    /// An outcome is `favourable`, `unfavourable` or `postponed`. A type of request in the group `carers` is an item about a carer.
    /// An action in the group `signatures` is completed only by the holder of its post.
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

#[derive(Debug, Clone, Default)]
struct Words {
    lists: BTreeMap<Code, CodeList>,
    facts: Arc<BTreeMap<FactName, FactDefinition>>,
    older_forms: Arc<BTreeMap<FactName, OlderForms>>,
    suppliers: Arc<BTreeMap<FactName, Supplier>>,
    scopes: BTreeMap<Scoped, BTreeMap<Code, Scope>>,
    fact_labels: BTreeMap<Code, String>,
    /// The labels of all lists; collected when the first is needed.
    labels: OnceLock<HashMap<Code, String>>,
}

/// The part of the server that works out a shared fact about a child.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Supplier {
    /// The members of the case.
    Case,
    /// Episodes, reviews and decisions to place for adoption, which imports have too.
    CareHistory,
    /// The list of plans.
    Plans,
    /// Care events that no import has, such as planning meetings and assessments.
    CareEvents,
    /// Annex A list 10.
    AdoptionList,
    /// Bookings and decisions.
    Panel,
}

impl Supplier {
    /// The records that it reads, in an officer's words.
    pub const fn words(self) -> &'static str {
        match self {
            Self::Case => "the case",
            Self::CareHistory => "imported return or care events",
            Self::Plans => "care events or imported lists; a return shows only a plan for adoption",
            Self::CareEvents => "care events",
            Self::AdoptionList => "imported list of adoptions",
            Self::Panel => "panel records",
        }
    }
}

/// An entry of `facts.json`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct SharedFact {
    #[serde(rename = "type")]
    kind: FactType,
    scope: Scope,
    from: Option<Supplier>,
    #[serde(default)]
    planned: bool,
    label: Option<String>,
    means: String,
}

/// The content of `scopes.json`, and of a rulebook's `scopes`.
pub type ScopeTable = BTreeMap<Scoped, BTreeMap<Scope, Vec<Code>>>;

/// Older names and forms of facts.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
struct Older {
    older_names: BTreeMap<FactName, Vec<FactName>>,
    older_forms: BTreeMap<FactName, OlderForms>,
}

impl Words {
    fn embedded() -> serde_json::Result<Self> {
        let lists = serde_json::from_str(include_str!("../../vocabulary/codes.json"))?;
        let shared: BTreeMap<FactName, SharedFact> =
            serde_json::from_str(include_str!("../../vocabulary/facts.json"))?;
        let mut older: Older =
            serde_json::from_str(include_str!("../../vocabulary/older_names.json"))?;
        let table: ScopeTable = serde_json::from_str(include_str!("../../vocabulary/scopes.json"))?;
        let mut words = Self { lists, older_forms: Arc::new(older.older_forms), ..Self::default() };
        for (what, scopes) in table {
            let by_name = words.scopes.entry(what).or_default();
            for (scope, names) in scopes {
                by_name.extend(names.into_iter().map(|it| (it, scope)));
            }
        }
        for (name, SharedFact { kind, scope, from, planned, label, means }) in shared {
            words.fact_labels.extend(label.map(|label| (name.to_code(), label)));
            let aliases = older.older_names.remove(&name).unwrap_or_default();
            words.scopes.entry(Scoped::Facts).or_default().insert(name.to_code(), scope);
            Arc::make_mut(&mut words.suppliers).extend(from.map(|from| (name.clone(), from)));
            Arc::make_mut(&mut words.facts)
                .insert(name, FactDefinition { kind, means, planned, aliases });
        }
        Ok(words)
    }
}

impl Vocabulary {
    /// The vocabulary that all councils share.
    pub fn shared() -> Self {
        static SHARED: OnceLock<Vocabulary> = OnceLock::new();
        // The files are checked by a test of this module; a build that fails it is never shipped.
        SHARED.get_or_init(|| Self(Arc::new(Words::embedded().unwrap_or_default()))).clone()
    }

    /// This vocabulary with a council's own lists; if a list exists already, the codes are added to it. The lists that carry
    /// [scopes](Scoped::list) become scopes, and `fact_labels` the labels of facts.
    pub fn with_lists(&self, own: &BTreeMap<Code, CodeList>) -> Self {
        if own.is_empty() {
            return self.clone();
        }
        let mut words = Words { labels: OnceLock::new(), ..Words::clone(&self.0) };
        for (name, list) in own {
            if let Some(what) = Scoped::ALL.into_iter().find(|what| *name == what.list()) {
                let scopes = list.codes.iter().filter_map(|(code, entry)| {
                    Some((code.clone(), Scope::from_code(entry.group.as_ref()?.as_str())?))
                });
                words.scopes.entry(what).or_default().extend(scopes);
                continue;
            }
            if *name == FACT_LABELS {
                let labelled = list.codes.iter().filter(|(_, entry)| !entry.label.is_empty());
                words
                    .fact_labels
                    .extend(labelled.map(|(code, it)| (code.clone(), it.label.clone())));
                continue;
            }
            let known = words.lists.entry(name.clone()).or_insert_with(|| CodeList {
                title: list.title.clone(),
                open: list.open,
                codes: BTreeMap::new(),
            });
            known.codes.extend(list.codes.clone());
        }
        Self(Arc::new(words))
    }

    /// The scope that is stated for a fact, a form, a type of request or a task.
    pub fn scope(&self, what: Scoped, name: &str) -> Option<Scope> {
        self.0.scopes.get(&what)?.get(name).copied()
    }

    /// What works out a shared fact; `None` if only a rulebook's records, a request or a user give it.
    pub fn supplier(&self, name: &str) -> Option<Supplier> {
        self.0.suppliers.get(name).copied()
    }

    /// The label of a fact whose name would not make a clear one.
    pub(crate) fn fact_label(&self, name: &str) -> Option<&str> {
        self.0.fact_labels.get(name).map(String::as_str)
    }

    /// One list.
    pub fn list(&self, name: &Code) -> Option<&CodeList> {
        self.0.lists.get(name)
    }

    /// The entry of a code in a list.
    pub(crate) fn entry(&self, list: &str, code: &Code) -> Option<&CodeEntry> {
        self.0.lists.get(list)?.codes.get(code)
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
        let labels = self.0.labels.get_or_init(|| {
            let all = self.0.lists.values().rev().flat_map(|list| &list.codes);
            all.map(|(code, entry)| (code.clone(), entry.label.clone())).collect()
        });
        labels.get(code).filter(|it| !it.is_empty()).map_or_else(|| code.label(), String::clone)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn the_embedded_files_are_valid() {
        let Words { lists, facts, .. } = Words::embedded().unwrap();
        let older: Older =
            serde_json::from_str(include_str!("../../vocabulary/older_names.json")).unwrap();
        assert!(lists.len() > 10 && facts.len() > 150 && !older.older_names.is_empty());
        for name in older.older_names.keys().chain(older.older_forms.keys()) {
            assert!(facts.contains_key(name), "{name} is not a fact");
        }
        for (name, fact) in facts.iter() {
            assert!(!fact.means.is_empty(), "{name} is not described");
            if let FactType::Code(Some(list)) = &fact.kind {
                assert!(lists.contains_key(list), "{name} names the list {list}");
            }
        }
        assert_eq!(Vocabulary::shared().facts().len(), facts.len());
    }

    #[test]
    fn a_council_has_its_own_labels_even_if_a_shared_one_was_read_before() {
        let (shared, code) = (Vocabulary::shared(), Code::new("kit_list").unwrap());
        assert_eq!(shared.label(&code), "Kit list");
        let list = |label: &str| CodeList {
            codes: [(code.clone(), CodeEntry { label: label.into(), group: None })].into(),
            ..CodeList::default()
        };
        let own = [("papers", list("First")), ("things", list("Second"))];
        let own = own.map(|(name, list)| (Code::new(name).unwrap(), list));
        assert_eq!(shared.with_lists(&own.into()).label(&code), "First");
    }
}

//! The names and types of facts: the shared vocabulary, and the facts of a council's own clauses.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::OlderForms;
use crate::code::{Code, FactName};
use crate::rulebook::{Policy, Recorded};
use crate::scope::{Scope, Scoped};
use crate::vocabulary::Vocabulary;

/// A map with a fast hash, because a question makes hundreds of look-ups. Only a rulebook adds names, so a caller cannot force
/// collisions.
type HashMap<K, V> = std::collections::HashMap<K, V, foldhash::fast::RandomState>;

/// The type of a fact.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum FactType {
    /// A day, `2025-03-31`. Days after `as_of` do not exist yet, unless the fact is `planned`.
    Date,
    /// A moment with zone, `2025-03-31T13:00:00+01:00`.
    DateTime,
    /// A calendar month, `2025-03`, or any day of it; it is stored as its first day.
    Month,
    /// A calendar month, `2025-03`; it is stored as its last day.
    MonthEnd,
    /// A time of day, `13:45`, with or without seconds.
    Time,
    /// Yes or no.
    Boolean,
    /// A whole number.
    Integer,
    /// Free text.
    Text,
    /// A code of the named list; any code if no list is named.
    Code(Option<Code>),
    /// Yes or no, a day, a number, a text or a code, or several of them: the answer to one entry of a checklist.
    Answer,
    /// A list of such values.
    List(Box<FactType>),
    /// A list of entries, each a code of the list or a record with that code under `key` and further members; or a record
    /// with the entries by their codes, `{"chair": true, "child": false}`.
    Entries {
        /// Member that holds the code.
        key: FactName,
        /// List of the code.
        #[serde(default)]
        list: Option<Code>,
        /// Further members.
        #[serde(default)]
        members: BTreeMap<FactName, FactType>,
    },
    /// A list of entries, each a day or a record with that day under `key` and further members.
    Dated {
        /// Member that holds the day.
        key: FactName,
        /// Further members.
        #[serde(default)]
        members: BTreeMap<FactName, FactType>,
    },
    /// A list of entries, each a value of this type or a record with that value under `key` and further members.
    Keyed {
        /// Member that holds the value.
        key: FactName,
        /// Its type.
        #[serde(rename = "type")]
        kind: Box<FactType>,
        /// Further members.
        #[serde(default)]
        members: BTreeMap<FactName, FactType>,
    },
    /// A record with these members.
    Record(BTreeMap<FactName, FactType>),
    /// A record whose members set other facts: the fact that each member sets. A fact that is also given under its own
    /// name takes precedence. It is the type of a whole fact, or one of its forms.
    Tells(BTreeMap<FactName, FactName>),
    /// One of several forms, such as a day or a moment, or a list of codes or of records; the first that fits is used.
    OneOf(Vec<FactType>),
}

impl FactType {
    /// The facts that a record of this type sets, by member.
    pub fn tells(&self) -> Option<&BTreeMap<FactName, FactName>> {
        match self {
            Self::Tells(members) => Some(members),
            Self::OneOf(kinds) => kinds.iter().find_map(Self::tells),
            _ => None,
        }
    }

    pub(super) fn add_member(&mut self, name: &FactName, kind: &Self) {
        match self {
            Self::Entries { members, .. } | Self::Keyed { members, .. } | Self::Record(members) => {
                members.entry(name.clone()).or_insert_with(|| kind.clone());
            }
            Self::List(of) => of.add_member(name, kind),
            Self::OneOf(kinds) => kinds.iter_mut().for_each(|one| one.add_member(name, kind)),
            _ => {}
        }
    }

    pub(crate) fn is_list(&self) -> bool {
        matches!(
            self,
            Self::List(_) | Self::Entries { .. } | Self::Dated { .. } | Self::Keyed { .. }
        )
    }
}

/// A fact with its type. Staff set one of the council's own on a case, or send it with a booking or a decision.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct FactDefinition {
    /// Its type, such as `date`, `boolean`, `integer`, `text`, `{ list: date }` or `{ code: roles }`.
    #[serde(rename = "type")]
    pub kind: FactType,
    /// What it means, in a sentence.
    #[serde(default)]
    pub means: String,
    /// Whether the date may be after `as_of`: a sitting, a hearing, a future review.
    #[serde(default)]
    pub planned: bool,
    /// Older names under which it is accepted too.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub aliases: Vec<FactName>,
}

/// All facts that a question to one council may contain.
#[derive(Debug, Clone, Default)]
pub struct Dictionary {
    facts: HashMap<FactName, DictionaryEntry>,
    by_wire_name: HashMap<String, FactName>,
    vocabulary: Vocabulary,
    recorded: Vec<Recorded>,
    /// For each entry of `recorded`, the positions of all entries that give the same fact.
    same_fact: Vec<Vec<usize>>,
    derived: HashMap<FactName, Vec<FactName>>,
    /// For each shared fact that the rulebook declares again: further types in which its stored values are accepted.
    fallbacks: BTreeMap<FactName, Vec<FactType>>,
    pub(crate) wanted: BTreeSet<FactName>,
    pub(crate) after_care: BTreeSet<FactName>,
    /// The policy, if a fact depends on what a rule said on an earlier day. The dictionary inside this copy has no policy itself.
    pub(crate) of_policy: Option<Arc<Policy>>,
}

/// A fact with the older forms in which it is also accepted.
#[derive(Debug, Clone)]
struct DictionaryEntry {
    fact: FactDefinition,
    older: Option<Box<OlderForms>>,
}

impl Dictionary {
    /// The shared facts with a council's own; a council's definition replaces a shared one of the same name.
    pub fn new(vocabulary: Vocabulary, own: &BTreeMap<FactName, FactDefinition>) -> Self {
        let known = |(name, fact): (&FactName, &FactDefinition)| {
            (name.clone(), DictionaryEntry { fact: fact.clone(), older: None })
        };
        let facts = vocabulary.facts().iter().map(known).collect();
        let shared = Self { facts, vocabulary: vocabulary.clone(), ..Self::default() };
        let mut dictionary = shared.with_older_forms(vocabulary.older_forms());
        dictionary.facts.extend(own.iter().map(known));
        dictionary.index();
        dictionary
    }

    /// Also accepts these older forms of facts.
    #[must_use]
    pub fn with_older_forms(mut self, forms: &BTreeMap<FactName, OlderForms>) -> Self {
        for (name, forms) in forms {
            if let Some(known) = self.facts.get_mut(name) {
                known.older = Some(Box::new(forms.clone()));
            }
        }
        self
    }

    /// Also says which records give facts.
    #[must_use]
    pub fn with_recorded(mut self, recorded: &[Recorded]) -> Self {
        let places = |own: &Recorded| {
            recorded
                .iter()
                .zip(0..)
                .filter(|(it, _)| it.fact == own.fact)
                .map(|(_, place)| place)
                .collect()
        };
        (self.recorded, self.same_fact) =
            (recorded.to_vec(), recorded.iter().map(places).collect());
        self
    }

    /// Each entry of [`Self::recorded`], with all entries that give the same fact.
    pub(crate) fn recorded_by_fact(
        &self,
    ) -> impl Iterator<Item = (&Recorded, impl Iterator<Item = &Recorded>)> {
        let same = self
            .same_fact
            .iter()
            .map(|places| places.iter().filter_map(|it| self.recorded.get(*it)));
        self.recorded.iter().zip(same)
    }

    /// Which record gives which fact, and completes which task.
    pub fn recorded(&self) -> &[Recorded] {
        &self.recorded
    }

    /// Whether a fact is [worked out on demand](crate::contract::fact::ON_DEMAND): a rule reads it, and the rulebook gives it
    /// no meaning of its own.
    pub fn wants(&self, name: &str) -> bool {
        self.wanted.contains(name)
    }

    /// Whether a fact that is worked out on demand needs the records of a child. The age needs only the question.
    pub fn wants_records(&self) -> bool {
        self.wanted.iter().any(|name| name != crate::contract::fact::AGE)
    }

    /// The older forms in which a fact is also accepted.
    pub fn older_forms(&self, name: &str) -> Option<&OlderForms> {
        self.facts.get(name)?.older.as_deref()
    }

    /// Adds an entry of a checklist as a fact of its own, described by its label, unless a fact of that name exists.
    pub fn add_answer(&mut self, name: FactName) {
        if !self.facts.contains_key(&name) && !self.by_wire_name.contains_key(&name.camel()) {
            let entry = Code::new(name.as_str());
            let label = entry.map_or_else(|_| name.camel(), |entry| self.vocabulary.label(&entry));
            let fact = FactDefinition {
                kind: FactType::Answer,
                means: format!("{label}: yes or no, or the day, number or words that answer it."),
                planned: false,
                aliases: Vec::new(),
            };
            self.by_wire_name.insert(name.camel(), name.clone());
            self.facts.insert(name, DictionaryEntry { fact, older: None });
        }
    }

    pub(crate) fn add_derived(
        &mut self,
        name: FactName,
        fact: FactDefinition,
        from: Vec<FactName>,
    ) {
        self.by_wire_name.insert(name.camel(), name.clone());
        self.derived.insert(name.clone(), from);
        self.facts.insert(name, DictionaryEntry { fact, older: None });
    }

    /// For a derived fact, the facts that it is worked out from, none of which is derived; `None` for other facts.
    pub fn derived_from(&self, name: &str) -> Option<&[FactName]> {
        self.derived.get(name).map(Vec::as_slice)
    }

    /// The facts from which a fact is derived, or else the fact itself.
    pub(crate) fn sources<'a>(&'a self, name: &'a FactName) -> &'a [FactName] {
        self.derived_from(name.as_str()).unwrap_or(std::slice::from_ref(name))
    }

    /// Lets the entries of a list have a further member, unless they have one of that name.
    pub(crate) fn add_member(&mut self, list: &str, name: &str, kind: &FactType) {
        if let (Some(known), Ok(name)) = (self.facts.get_mut(list), FactName::new(name)) {
            known.fact.kind.add_member(&name, kind);
        }
    }

    /// Lets stored values of these facts have their shared types.
    pub(crate) fn keep_shared_types<'a>(&mut self, names: impl Iterator<Item = &'a FactName>) {
        for name in names {
            if let Some((own, shared)) =
                self.get(name.as_str()).zip(self.vocabulary.facts().get(name))
            {
                self.fallbacks.insert(name.clone(), own.kind.fallbacks(&shared.kind));
            }
        }
        self.fallbacks.retain(|_, kinds| !kinds.is_empty());
    }

    pub(super) fn fallbacks(&self, name: &FactName) -> &[FactType] {
        self.fallbacks.get(name).map_or(&[], Vec::as_slice)
    }

    fn index(&mut self) {
        let facts: Vec<_> = self.iter().collect();
        let older =
            facts.iter().flat_map(|(name, it)| it.aliases.iter().map(move |it| (it, *name)));
        let all = older.chain(facts.iter().map(|(name, _)| (*name, *name)));
        self.by_wire_name = all.map(|(wire, name)| (wire.camel(), name.clone())).collect();
    }

    /// The definition of a fact.
    pub fn get(&self, name: &str) -> Option<&FactDefinition> {
        self.facts.get(name).map(|known| &known.fact)
    }

    /// The fact of a name in snake case, older names included.
    pub fn by_name(&self, name: &str) -> Option<(&FactName, &FactDefinition)> {
        let own = self.facts.get_key_value(name).map(|(name, known)| (name, &known.fact));
        own.or_else(|| self.by_wire_name(&crate::code::camel(name)))
    }

    /// The fact of a name in camel case, older names included.
    pub fn by_wire_name(&self, wire: &str) -> Option<(&FactName, &FactDefinition)> {
        self.with_forms(wire).map(|(name, fact, _)| (name, fact))
    }

    /// The fact of a name in camel case, with its older forms.
    pub(super) fn with_forms(
        &self,
        wire: &str,
    ) -> Option<(&FactName, &FactDefinition, Option<&OlderForms>)> {
        let name = self.by_wire_name.get(wire)?;
        let known = self.facts.get(name)?;
        Some((name, &known.fact, known.older.as_deref()))
    }

    /// Every fact in the order of names.
    pub fn iter(&self) -> impl Iterator<Item = (&FactName, &FactDefinition)> {
        let mut all: Vec<_> = self.facts.iter().map(|(name, known)| (name, &known.fact)).collect();
        all.sort_unstable_by_key(|(name, _)| *name);
        all.into_iter()
    }

    /// The scope that the rulebook, or else the shared vocabulary, states for a fact, a form, a type of request or a task.
    pub fn scope(&self, what: Scoped, name: &str) -> Option<Scope> {
        self.vocabulary.scope(what, name)
    }

    /// Whether a rule that begins with the end of care reads a fact, which then counts until the child comes back.
    pub fn is_read_after_care(&self, name: &str) -> bool {
        self.after_care.contains(name)
    }

    /// Whether any fact [is read after care](Self::is_read_after_care).
    pub fn reads_after_care(&self) -> bool {
        !self.after_care.is_empty()
    }

    /// Leaves out a shared fact.
    pub(crate) fn remove(&mut self, name: &str) {
        self.facts.remove(name);
        self.index();
    }

    /// The code lists that facts refer to.
    pub fn vocabulary(&self) -> &Vocabulary {
        &self.vocabulary
    }
}

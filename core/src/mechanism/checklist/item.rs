//! An entry of a checklist: when it is required, when it is present, and its name if it is missing.

use std::borrow::Borrow;

use schemars::JsonSchema;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};

use super::Checklist;
use crate::code::{Code, FactName};
use crate::condition::Condition;
use crate::facts::FactValue;
use crate::mechanism::Context;
use crate::vocabulary::Vocabulary;
use crate::word_or::WordOr;

const APPROVED_BY: &str = "approved_by";

/// An entry of a checklist: a code, or a code with conditions, or alternatives.
#[derive(Debug, Clone, PartialEq, Serialize, JsonSchema)]
#[serde(untagged)]
#[expect(
    clippy::large_enum_variant,
    reason = "a rulebook has few items, and patterns name their members"
)]
pub enum Item {
    /// The code alone.
    Code(Code),
    /// A code with further conditions.
    Detailed(DetailedItem),
}

/// An entry with conditions or alternatives.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct DetailedItem {
    /// The name used if it is missing; if absent, the alternatives joined by `|`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub item: Option<Code>,
    /// Alternatives, of which one is enough.
    #[serde(default)]
    pub any_of: Vec<Code>,
    /// It is only required if this holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<Condition>,
    /// Whether a no or an empty list is enough, because "there is none" is a valid answer here.
    #[serde(default)]
    pub none_will_do: bool,
    /// It is present if this holds, regardless of the lists.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub met_when: Option<Condition>,
    /// The approval without which it does not count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub approval: Option<Approval>,
    /// Role that writes or provides it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<Code>,
}

/// Who must have approved an entry; it is only checked if something is known about the approval.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Approval {
    /// Roles of which one is enough.
    pub by: Vec<Code>,
    /// The fact that says who approved it, if its entry in the list does not (`approved_by`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fact: Option<FactName>,
}

impl<'de> Deserialize<'de> for Item {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        match WordOr::deserialize(deserializer)? {
            WordOr::Word(word) => Code::new(word).map(Self::Code).map_err(D::Error::custom),
            WordOr::Record(detail) => Ok(Self::Detailed(detail)),
        }
    }
}

impl Item {
    /// The name used if it is missing: the code, or the alternatives joined by `|`.
    pub(super) fn name(&self) -> String {
        match self {
            Self::Code(code) => code.to_string(),
            Self::Detailed(DetailedItem { item: Some(item), .. }) => item.to_string(),
            Self::Detailed(detail) => join(detail.any_of.iter().map(Code::to_string), "|"),
        }
    }

    /// The name of a missing entry as a readable label.
    pub(super) fn label(&self, vocabulary: &Vocabulary) -> String {
        let label = |code: &Code| vocabulary.label(code).to_lowercase();
        match self {
            Self::Code(code) => label(code),
            Self::Detailed(DetailedItem { item: Some(item), .. }) => label(item),
            Self::Detailed(detail) => join(detail.any_of.iter().map(label), " or "),
        }
    }

    pub(super) fn codes(&self) -> Vec<&Code> {
        match self {
            Self::Code(code) => vec![code],
            Self::Detailed(detail) if detail.any_of.is_empty() => detail.item.iter().collect(),
            Self::Detailed(detail) => detail.any_of.iter().collect(),
        }
    }

    pub(super) fn wanted(&self, context: &Context<'_>) -> bool {
        match self {
            Self::Code(_) => true,
            Self::Detailed(detail) => detail.when.as_ref().is_none_or(|when| when.holds(context)),
        }
    }

    pub(super) fn there(&self, context: &Context<'_>, list: &Checklist) -> bool {
        if let Self::Detailed(DetailedItem { met_when: Some(met), .. }) = self {
            return met.holds(context);
        }
        let none_will_do = matches!(self, Self::Detailed(detail) if detail.none_will_do);
        self.codes().into_iter().filter(|code| self.is_approved(context, list, code)).any(|code| {
            if none_will_do && context.has_none(&list.given, code) {
                true
            } else if list.no_is_an_answer {
                context.has_answer(&list.given, code)
            } else {
                context.has(&list.given, code)
            }
        })
    }

    /// Whether a permitted role approved it, or nothing is known about its approval.
    fn is_approved(&self, context: &Context<'_>, list: &Checklist, code: &Code) -> bool {
        let Self::Detailed(DetailedItem { approval: Some(approval), .. }) = self else {
            return true;
        };
        let may = |role: &FactValue| role.as_code().is_some_and(|role| approval.by.contains(role));
        let by_one = |roles: &FactValue| roles.as_entries().iter().any(may);
        let entries = list.given.iter().flat_map(|fact| context.facts().list(fact.as_str()));
        let is_it = |entry: &&FactValue| match entry {
            FactValue::Record(members) => {
                members.values().any(|member| member.as_code() == Some(code))
            }
            other => other.as_code() == Some(code),
        };
        let mut versions = entries.filter(is_it).map(|entry| entry.member(APPROVED_BY));
        let own = versions.next().flatten();
        let apart = || context.facts().get(approval.fact.as_ref()?.as_str());
        // A paper is often handed in again once it is approved.
        own.or_else(apart).is_none_or(by_one) || versions.flatten().any(by_one)
    }
}

fn join(words: impl Iterator<Item = String>, by: &str) -> String {
    words.collect::<Vec<_>>().join(by)
}

pub(super) fn names_of(items: &[impl Borrow<Item>]) -> Vec<String> {
    items.iter().map(|item| item.borrow().name()).collect()
}

/// The missing entries of each author, in their order.
pub(super) fn by_author<'a>(lacking: &[&'a Item]) -> Vec<(&'a Code, Vec<String>)> {
    let mut owed: Vec<(&Code, Vec<String>)> = Vec::new();
    for item in lacking {
        let Item::Detailed(DetailedItem { by: Some(role), .. }) = item else {
            continue;
        };
        match owed.iter_mut().find(|(known, _)| *known == role) {
            Some((_, items)) => items.push(item.name()),
            None => owed.push((role, vec![item.name()])),
        }
    }
    owed
}

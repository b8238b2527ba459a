//! Structured predicates over named facts, with which a rulebook states when a rule applies.
//!
//! They are data, not a language: `{fact: option, is: adoption}`, `{all: [...]}`, `{not: ...}`.
//! An unknown fact passes only the tests `known: false`, `absent: true` and `yes: false`; an event dated after `as_of`
//! does not exist yet.

mod answers;
mod moment;
mod spec;
mod subject;
mod test;

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::code::FactName;
use crate::mechanism::Context;

pub(crate) use answers::{has_code, is_numbered, says_yes};
pub use moment::{Moved, OfEntry, When};
pub use spec::Spec;
use subject::Subject;
pub use test::{Literal, Number, Test};

/// A fact with one or more tests, which must all pass; or conditions that `all`, `any` or `not` joins.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(try_from = "Spec", into = "Spec")]
#[schemars(with = "Spec")]
pub enum Condition {
    /// All of these conditions hold.
    All(Vec<Condition>),
    /// At least one of these conditions holds.
    Any(Vec<Condition>),
    /// This condition does not hold.
    Not(Box<Condition>),
    /// The fact passes the test.
    Fact(FactName, Test),
    /// The member of the current list entry passes the test.
    Member(FactName, Test),
}

impl Condition {
    /// Whether it holds.
    pub fn holds(&self, context: &Context<'_>) -> bool {
        match self {
            Self::All(all) => all.iter().all(|condition| condition.holds(context)),
            Self::Any(any) => any.iter().any(|condition| condition.holds(context)),
            Self::Not(not) => !not.holds(context),
            Self::Fact(name, test) | Self::Member(name, test) => {
                test.passes(self.subject(name, context))
            }
        }
    }

    /// Whether the condition holds; `None` if a missing fact could change the result.
    pub fn settled(&self, context: &Context<'_>) -> Option<bool> {
        match self {
            Self::All(all) => one_decides(all, context, false),
            Self::Any(any) => one_decides(any, context, true),
            Self::Not(not) => not.settled(context).map(|holds| !holds),
            Self::Fact(name, test) | Self::Member(name, test) => {
                let subject = self.subject(name, context);
                (!test.is_open(subject)).then(|| test.passes(subject))
            }
        }
    }

    /// Whether the condition holds; `None` only if `reports_unknown` is set and a missing fact could change the result.
    pub(crate) fn decided(&self, context: &Context<'_>, reports_unknown: bool) -> Option<bool> {
        if reports_unknown { self.settled(context) } else { Some(self.holds(context)) }
    }

    /// The missing facts that would decide the condition if a user entered them; empty if it is decided.
    pub fn missing(&self, context: &Context<'_>) -> BTreeSet<FactName> {
        let mut missing = BTreeSet::new();
        match self {
            _ if self.settled(context).is_some() => {}
            Self::All(all) | Self::Any(all) => {
                missing.extend(all.iter().flat_map(|condition| condition.missing(context)));
            }
            Self::Not(not) => return not.missing(context),
            Self::Fact(name, test) | Self::Member(name, test) => {
                test.subjects(self.subject(name, context)).for_each(|it| it.missing(&mut missing));
            }
        }
        missing
    }

    fn subject<'c, 'a>(&self, name: &'c FactName, context: &'c Context<'a>) -> Subject<'c, 'a> {
        match self {
            Self::Member(..) => Subject::member(name, context),
            _ => Subject::fact(name, context),
        }
    }

    /// Collects the facts that the condition reads. Outside a list entry, a member means the fact of the same name.
    pub fn facts(&self, into: &mut BTreeSet<FactName>) {
        let names = self.names().into_iter().map(|(name, _)| name);
        into.extend(names.filter(|name| **name != "as_of").cloned());
    }

    /// The names that the condition uses, each with whether it names a member of a list entry and not a fact.
    pub(crate) fn names(&self) -> Vec<(&FactName, bool)> {
        match self {
            Self::All(all) | Self::Any(all) => all.iter().flat_map(Self::names).collect(),
            Self::Not(not) => not.names(),
            Self::Fact(name, test) | Self::Member(name, test) => {
                let own = (name, matches!(self, Self::Member(..)));
                std::iter::once(own).chain(test.compared_with()).collect()
            }
        }
    }
}

/// The result of several conditions, where a single one with the deciding value decides for all.
fn one_decides(conditions: &[Condition], context: &Context<'_>, deciding: bool) -> Option<bool> {
    let mut open = false;
    for condition in conditions {
        match condition.settled(context) {
            Some(holds) if holds == deciding => return Some(deciding),
            Some(_) => {}
            None => open = true,
        }
    }
    (!open).then_some(!deciding)
}

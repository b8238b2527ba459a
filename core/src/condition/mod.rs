//! Structured predicates over named facts, with which a rulebook states when a rule applies.
//!
//! They are data, not a language: `{fact: option, is: adoption}`, `{all: [...]}`, `{not: ...}`.
//! An unknown fact passes only the tests `known: false`, `absent: true` and `yes: false`; an event dated after `as_of`
//! does not exist yet.

mod answers;
mod moment;
mod subject;
mod test;

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::calendar::Offset;
use crate::code::{Code, FactName};
use crate::mechanism::Context;

pub(crate) use answers::{has_code, is_numbered, says_yes};
pub use moment::{Moved, OfEntry, When};
use subject::Subject;
pub use test::{Literal, Number, Test};

/// A predicate.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(try_from = "Spec", into = "Spec")]
#[schemars(with = "Spec")]
pub enum Condition {
    /// All of them hold.
    All(Vec<Condition>),
    /// At least one of them holds.
    Any(Vec<Condition>),
    /// It does not hold.
    Not(Box<Condition>),
    /// The fact passes the test.
    Fact(FactName, Test),
    /// The member of the entry at hand passes the test.
    Member(FactName, Test),
}

/// A condition as it is written.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Spec {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    all: Option<Vec<Condition>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    any: Option<Vec<Condition>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    not: Option<Box<Condition>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    fact: Option<FactName>,
    /// In place of `fact`, under `where` or with `for_each`: a member of the entry, such as `outcome`. An entry that is a plain value has the
    /// member `entry`. A later day is neither `known` nor a `yes`, but comparisons of dates see it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    member: Option<FactName>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    absent: Option<bool>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    known: Option<bool>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    yes: Option<bool>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    is: Option<Literal>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    is_not: Option<Literal>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    one_of: Option<Vec<Literal>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    contains: Option<Code>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    has_entry: Option<Vec<Code>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    numbered: Option<i64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    has_member: Option<Vec<FactName>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    before: Option<When>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    on_or_before: Option<When>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    after: Option<When>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    on_or_after: Option<When>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    at_least: Option<Number>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    at_most: Option<Number>,
    /// A day in the period that ends on the day in question, such as `12 calendar_months`. On 15 June, that period begins on
    /// 16 June of the year before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    within_last: Option<Offset>,
    /// It equals another fact or one of its entries, such as `people_informed`. Capitals make no difference.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    among: Option<FactName>,
}

impl TryFrom<Spec> for Condition {
    type Error = &'static str;

    fn try_from(spec: Spec) -> Result<Self, Self::Error> {
        if spec.within_last.is_some_and(|period| period.amount <= 0) {
            return Err("within_last needs a period above zero, such as 12 calendar_months");
        }
        if spec.fact.is_some() && spec.member.is_some() {
            return Err("a condition tests either a fact or a member");
        }
        let leaf = if spec.member.is_some() { Self::Member } else { Self::Fact };
        let tests: Vec<Test> = [
            spec.absent.map(Test::Absent),
            spec.known.map(Test::Known),
            spec.yes.map(Test::Yes),
            spec.is.map(Test::Is),
            spec.is_not.map(Test::IsNot),
            spec.one_of.map(Test::OneOf),
            spec.contains.map(Test::Contains),
            spec.has_entry.map(Test::HasEntry),
            spec.numbered.map(Test::Numbered),
            spec.has_member.map(Test::HasMember),
            spec.before.map(Test::Before),
            spec.on_or_before.map(Test::OnOrBefore),
            spec.after.map(Test::After),
            spec.on_or_after.map(Test::OnOrAfter),
            spec.at_least.map(Test::AtLeast),
            spec.at_most.map(Test::AtMost),
            spec.within_last.map(Test::WithinLast),
            spec.among.map(Test::Among),
        ]
        .into_iter()
        .flatten()
        .collect();
        match (spec.all, spec.any, spec.not, spec.fact.or(spec.member)) {
            (Some(all), None, None, None) if tests.is_empty() => Ok(Self::All(all)),
            (None, Some(any), None, None) if tests.is_empty() => Ok(Self::Any(any)),
            (None, None, Some(not), None) if tests.is_empty() => Ok(Self::Not(not)),
            (None, None, None, Some(fact)) => {
                let mut tests: Vec<Self> =
                    tests.into_iter().map(|test| leaf(fact.clone(), test)).collect();
                match tests.len() {
                    0 => Err(
                        "a condition on a fact needs a test such as is, one_of, known or before",
                    ),
                    1 => tests.pop().ok_or("a condition needs a test"),
                    _ => Ok(Self::All(tests)),
                }
            }
            _ => Err("a condition is one of all, any, not, or a fact with a test"),
        }
    }
}

impl From<Condition> for Spec {
    fn from(condition: Condition) -> Self {
        let mut spec = Self::default();
        let is_member = matches!(condition, Condition::Member(..));
        match condition {
            Condition::All(all) => spec.all = Some(all),
            Condition::Any(any) => spec.any = Some(any),
            Condition::Not(not) => spec.not = Some(not),
            Condition::Fact(name, test) | Condition::Member(name, test) => {
                *(if is_member { &mut spec.member } else { &mut spec.fact }) = Some(name);
                match test {
                    Test::Absent(absent) => spec.absent = Some(absent),
                    Test::Known(known) => spec.known = Some(known),
                    Test::Yes(yes) => spec.yes = Some(yes),
                    Test::Is(value) => spec.is = Some(value),
                    Test::IsNot(value) => spec.is_not = Some(value),
                    Test::OneOf(values) => spec.one_of = Some(values),
                    Test::Contains(code) => spec.contains = Some(code),
                    Test::HasEntry(codes) => spec.has_entry = Some(codes),
                    Test::Numbered(number) => spec.numbered = Some(number),
                    Test::HasMember(names) => spec.has_member = Some(names),
                    Test::Before(when) => spec.before = Some(when),
                    Test::OnOrBefore(when) => spec.on_or_before = Some(when),
                    Test::After(when) => spec.after = Some(when),
                    Test::OnOrAfter(when) => spec.on_or_after = Some(when),
                    Test::AtLeast(number) => spec.at_least = Some(number),
                    Test::AtMost(number) => spec.at_most = Some(number),
                    Test::WithinLast(period) => spec.within_last = Some(period),
                    Test::Among(fact) => spec.among = Some(fact),
                }
            }
        }
        spec
    }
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

    /// Whether it holds, if the facts decide that; `None` if a missing fact could change the result.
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

    /// Whether it holds; `None` only if unknown facts are reported and one of them could change the result.
    pub(crate) fn decided(&self, context: &Context<'_>, reports_unknown: bool) -> Option<bool> {
        if reports_unknown { self.settled(context) } else { Some(self.holds(context)) }
    }

    /// The facts that a user can enter to settle it; empty if it is settled.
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

    /// The facts that it reads. Without an entry at hand, a member is the fact of the same name.
    pub fn facts(&self, into: &mut BTreeSet<FactName>) {
        let names = self.names().into_iter().map(|(name, _)| name);
        into.extend(names.filter(|name| **name != "as_of").cloned());
    }

    /// The names in it, each with whether it is that of a member.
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

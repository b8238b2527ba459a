//! Facts that a rulebook works out from other facts: a count, the first entry of a list, the earliest of some dates.
//!
//! The evaluator works one out when a rule that runs reads it. It is never entered or stored.

mod check;
mod for_each;
mod kind;
mod plan;
mod selection;
mod value;

use std::num::NonZeroU16;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use for_each::ForEach;
pub use plan::Plan;
pub(crate) use plan::{Deriving, define, resolve};
pub(crate) use selection::known_from;

use crate::calendar::Offset;
use crate::code::FactName;
use crate::condition::{Condition, Literal, When};
use crate::rulebook::IfUnknown;

/// A fact that is worked out from other facts. Rules use it like any fact, but a question cannot contain it.
///
/// It has `means` and one of `count`, `entries`, `first`, `last`, `nth`, `all`, `earliest`, `latest`, `date`, `holds`
/// and `first_of`. Its type follows from that. It may read other derived facts, to a depth of 12, but never itself.
///
/// It is unknown if a missing fact could change it. A finding then names that fact under `missing`.
/// A list such as `reviews` may lack entries before the day of the fact `reviews_known_from`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct Derived {
    /// What it means, in a sentence.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub means: String,
    /// The number of entries of a list, such as `placement_moves`.
    ///
    /// If some entries are in doubt, it is a range: with
    /// two certain entries, `at_least: 2` holds and `at_least: 3` is unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<Names>,
    /// The entries of a list that pass `where`, as a new list. Several lists are joined.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entries: Option<Names>,
    /// A member of the earliest entry of the list under `of`, such as `decided_on`; none if there is no entry. In a list
    /// of dates the member is `date`.
    ///
    /// If an
    /// earlier entry may be missing, a clock that starts on this day is certain only `at_least`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first: Option<Names>,
    /// A member of the latest entry of the list under `of`, such as `review_on`; none if there is no entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last: Option<Names>,
    /// A member of the entry at `position` in the list under `of`, such as `review_on`; none if there are fewer entries.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nth: Option<Names>,
    /// For `nth`: the place of the entry, such as `2` for the second.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub position: Option<NonZeroU16>,
    /// A member of each entry of the list under `of`, as a list in the same order, such as `heard_on`. Members that are
    /// lists are joined.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub all: Option<Names>,
    /// The list for `first`, `last`, `nth` and `all`, such as `panel_decisions`. Several lists are joined, and a fact
    /// that is not a list counts as one entry.
    ///
    /// These four keys also accept several members, such as `[name, role]`: the first one with a value is used. An entry
    /// that is a plain value has the member `entry`, and the same under the name of its type: `boolean`, `code`, `date`,
    /// `integer` or `text`. So `{ first: date, of: visited }` is the day of a fact that can also be a plain yes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub of: Option<Names>,
    /// Conditions that an entry must pass.
    #[serde(rename = "where", skip_serializing_if = "Vec::is_empty")]
    pub only: Vec<Condition>,
    /// The member with the day of an entry, such as `started_on`. It orders the entries, and an entry does not exist before
    /// that day. Default: the member that is taken if it is a date. Otherwise an entry exists once all its days have come.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dated_by: Option<Names>,
    /// Keeps one entry for each value of this member, such as `document`: the last one of the list that passes `where`.
    /// Entries without such a value are all kept.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub one_per: Option<Names>,
    /// For `all`: whether a value that occurs again is left out.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub distinct: bool,
    /// The earliest of several dates.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub earliest: Option<Vec<When>>,
    /// The latest of several dates.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub latest: Option<Vec<When>>,
    /// The date to count `offset` from, such as `date_of_birth`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub date: Option<FactName>,
    /// Moves the resulting date, such as `18 years` or `-5 working_days`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub offset: Option<Offset>,
    /// A condition with a name: yes if it holds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub holds: Option<Condition>,
    /// The first choice that applies, such as `[decided_on, { when: { fact: outcome, known: true }, fact: panel_date }]`.
    /// It is none if no choice applies, and unknown if all the facts that are named alone are unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first_of: Option<Vec<Choice>>,
    /// Whether entries and dates after the day in question count too.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub planned: bool,
    /// With `ignore`, only what is on record counts: an unknown list is empty, an unknown date is left out, and a
    /// condition is decided as in `when` of a rule. Default: `report`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub if_unknown: Option<IfUnknown>,
}

/// One name, or a list of names.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(untagged, expecting = "expected a name in snake case, or a list of such names")]
pub enum Names {
    /// One name, such as `reviews`.
    One(FactName),
    /// Several names, such as `[panel_decisions, panel_hearings]`.
    Several(Vec<FactName>),
}

impl Names {
    /// The names in their order.
    pub fn as_slice(&self) -> &[FactName] {
        match self {
            Self::One(name) => std::slice::from_ref(name),
            Self::Several(names) => names,
        }
    }

    pub(crate) fn of(names: &Option<Self>) -> &[FactName] {
        names.as_ref().map_or(&[], Self::as_slice)
    }
}

/// A choice of `first_of`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(untagged, expecting = "expected a fact, or a choice with when and with fact or value")]
pub enum Choice {
    /// A fact, such as `decided_on`. It applies if the fact has a value.
    Fact(FactName),
    /// A fact or a fixed value under a condition.
    Case(Case),
}

/// A choice with a condition. Without `fact` and `value` it gives none.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Case {
    /// When it applies, even if its fact has no value; always if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<Condition>,
    /// The fact that gives the value, such as `panel_date`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fact: Option<FactName>,
    /// A fixed value, such as `transferred`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub value: Option<Literal>,
}

/// How a derived fact is worked out.
#[derive(Clone, Copy)]
enum Operation<'a> {
    Count,
    Entries,
    First,
    Last,
    Nth,
    All,
    Earliest(&'a [When]),
    Latest(&'a [When]),
    Date(&'a FactName),
    Holds(&'a Condition),
    FirstOf(&'a [Choice]),
}

impl Derived {
    /// The longest chain of derived facts in which each reads the next.
    pub const MAX_DEPTH: usize = 12;
    /// The largest number of derived facts in an edition.
    pub const MAX_FACTS: usize = 1_000;
    /// The largest number of lists whose entries one derived fact joins, also through others.
    pub const MAX_LISTS: usize = 16;

    /// The operations that the definition states. A valid definition has exactly one.
    fn ways(&self) -> impl Iterator<Item = Operation<'_>> {
        [
            self.count.as_ref().map(|_| Operation::Count),
            self.entries.as_ref().map(|_| Operation::Entries),
            self.first.as_ref().map(|_| Operation::First),
            self.last.as_ref().map(|_| Operation::Last),
            self.nth.as_ref().map(|_| Operation::Nth),
            self.all.as_ref().map(|_| Operation::All),
            self.earliest.as_deref().map(Operation::Earliest),
            self.latest.as_deref().map(Operation::Latest),
            self.date.as_ref().map(Operation::Date),
            self.holds.as_ref().map(Operation::Holds),
            self.first_of.as_deref().map(Operation::FirstOf),
        ]
        .into_iter()
        .flatten()
    }

    /// The lists whose entries it reads.
    pub fn lists(&self) -> &[FactName] {
        let lists = self.count.as_ref().or(self.entries.as_ref()).or(self.of.as_ref());
        lists.map_or(&[], Names::as_slice)
    }

    /// The members that it takes from an entry.
    fn taken(&self) -> &[FactName] {
        let stated = [&self.first, &self.last, &self.nth, &self.all].into_iter().flatten().next();
        stated.map_or(&[], Names::as_slice)
    }

    /// Its conditions.
    pub fn conditions(&self) -> impl Iterator<Item = &Condition> {
        let of_choices = self.cases().filter_map(|case| case.when.as_ref());
        self.only.iter().chain(&self.holds).chain(of_choices)
    }

    fn cases(&self) -> impl Iterator<Item = &Case> {
        self.first_of.iter().flatten().filter_map(|choice| match choice {
            Choice::Case(case) => Some(case),
            Choice::Fact(_) => None,
        })
    }

    fn dates(&self) -> impl Iterator<Item = &When> {
        self.earliest.iter().chain(&self.latest).flatten()
    }

    /// The facts among which `first_of` chooses.
    fn chosen(&self) -> impl Iterator<Item = &FactName> {
        self.first_of.iter().flatten().filter_map(|choice| match choice {
            Choice::Fact(fact) => Some(fact),
            Choice::Case(case) => case.fact.as_ref(),
        })
    }

    /// The facts that it names, derived ones included.
    pub fn named_facts(&self) -> impl Iterator<Item = &FactName> {
        let tested = self.conditions().flat_map(Condition::names);
        let tested = tested.filter(|(_, is_member)| !is_member).map(|(name, _)| name);
        let dates = self.dates().filter_map(When::fact).chain(&self.date);
        let all = self.lists().iter().chain(dates).chain(self.chosen()).chain(tested);
        all.filter(|name| **name != "as_of")
    }

    /// Whether it takes or tests this member of an entry.
    pub(crate) fn reads_member(&self, member: &str) -> bool {
        let tested = self.conditions().flat_map(Condition::names).filter(|it| it.1).map(|it| it.0);
        self.taken().iter().chain(tested).any(|name| name == member)
    }

    fn reports_unknown(&self) -> bool {
        self.if_unknown != Some(IfUnknown::Ignore)
    }
}

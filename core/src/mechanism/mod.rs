//! The mechanisms with which rules work: one file each, with its parameters. Most of their tests are in
//! `core/tests/all/mechanisms/`.
//!
//! Mechanisms do not depend on any council: numbers, names and citations come from the rulebook. A rule that no
//! mechanism can express is a [`Mechanism::Coded`] rule, which the council's own library evaluates.

mod age_band;
mod candidates;
mod checklist;
mod closed_list;
mod context;
mod count;
mod create_actions;
mod cut_off;
mod due_date;
mod every_month;
mod late_papers;
mod lookup;
mod must_be_recorded;
mod quorum;
mod recipients;
mod requirements;
mod seats;
mod session_of;
mod sitting_calendar;
mod slots;
mod started;
mod steps;
mod target_sitting;
mod threshold;

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

pub use age_band::{AgeBand, age_on};
pub use candidates::{Candidate, Candidates};
pub use checklist::{Approval, Checklist, DetailedItem, Item};
pub use closed_list::ClosedList;
pub use context::Context;
pub use count::Count;
pub use create_actions::{ActionSpec, CreateActions, Due};
pub use cut_off::CutOffRule;
pub(crate) use due_date::Waiting;
pub use due_date::{Anchor, DueDate};
pub use every_month::EveryMonth;
pub use late_papers::LatePapers;
pub use lookup::{Lookup, Row};
pub use must_be_recorded::MustBeRecorded;
pub use quorum::{QuorumNeed, QuorumRule, SameGrade, Substitutes};
pub use recipients::Recipients;
pub use requirements::{Requirement, Requirements};
pub use seats::{Seat, Seats};
pub use session_of::SessionOf;
pub use sitting_calendar::SittingCalendar;
pub use slots::Slots;
pub use steps::{Needs, OrderedStep, Steps};
pub use target_sitting::{Earliest, TargetSitting};
pub use threshold::{Comparison, Threshold};

use crate::code::{Code, FactName};
use crate::evaluation::{ClauseAnswer, Effect};
use crate::facts::FactType;
use crate::rulebook::{Rule, Rulebook};

/// How a rule works.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Mechanism {
    /// A due date, counted from an anchor, with its status.
    DueDate(DueDate),
    /// A weekday and time before a sitting by which papers are due.
    CutOff(CutOffRule),
    /// A clock that runs from an anchor and passes a threshold.
    Threshold(Threshold),
    /// Something that must be recorded once a trigger holds.
    MustBeRecorded(MustBeRecorded),
    /// A list of required entries, of which the missing ones are named.
    Checklist(Checklist),
    /// A code that must be one of a closed list.
    ClosedList(ClosedList),
    /// Follow-up actions.
    CreateActions(CreateActions),
    /// A quorum counted in seats.
    Seats(Seats),
    /// A quorum counted in people, with the roles and qualities that some of them must have.
    Quorum(QuorumRule),
    /// A substitute has the same grade as the member.
    SameGrade(SameGrade),
    /// The session in which an item is heard.
    SessionOf(SessionOf),
    /// The calendar of sittings, and whether a sitting fits it.
    SittingCalendar(SittingCalendar),
    /// Something that must happen in every calendar month.
    EveryMonth(EveryMonth),
    /// The sitting that an item should go to.
    TargetSitting(TargetSitting),
    /// Consecutive slots of a session.
    Slots(Slots),
    /// A table of conditions and the results they give.
    Lookup(Lookup),
    /// Who receives something.
    Recipients(Recipients),
    /// Steps in an order.
    Steps(Steps),
    /// Number of events in a period.
    Count(Count),
    /// Several conditions that must all hold, each with its reason.
    Requirements(Requirements),
    /// All entries of a list that fit the facts.
    Candidates(Candidates),
    /// An age and whether it lies in a band.
    AgeBand(AgeBand),
    /// Papers that arrived after their due date, or are still missing after it.
    LatePapers(LatePapers),
    /// Answered by the council's own code.
    Coded(Coded),
}

/// A rule that is written in code.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Coded {
    /// The name of the rule in the council's library.
    pub name: Code,
    /// The facts it reads.
    pub reads: Vec<FactName>,
    /// The results it returns.
    #[serde(default)]
    pub returns: Vec<FactName>,
}

/// How a yes-or-no result is combined if several rules return it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Combined {
    /// True if all of them are true, such as whether a list is complete.
    All,
    /// True if one of them is true, such as whether something is missing.
    Any,
}

/// What the evaluator needs from every mechanism.
pub(crate) trait MechanismLogic {
    /// Answers a question that the rule applies to.
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer);
    /// Answers a question if the rule's condition does not hold.
    fn not_applicable(&self, _answer: &mut ClauseAnswer) {}
    /// The facts it reads.
    fn facts(&self, into: &mut BTreeSet<FactName>);
    /// Entries of lists that can also be given as facts of their own.
    fn answers(&self) -> Vec<FactName> {
        Vec::new()
    }
    /// The further members that the mechanism reads in the entries of `present` and `attended`.
    fn of_attendees(&self) -> Vec<(&'static str, FactType)> {
        Vec::new()
    }
    /// The results it returns.
    fn returns(&self) -> Vec<FactName>;
    /// Its yes-or-no results that are combined if several rules return them.
    fn combined(&self) -> Vec<(&FactName, Combined)> {
        Vec::new()
    }
    /// Errors in its parameters.
    fn problems(&self, _rulebook: &Rulebook) -> Vec<String> {
        Vec::new()
    }
}

impl MechanismLogic for Coded {
    fn answer(&self, _: &Context<'_>, _: &Rule, _: &mut ClauseAnswer) {}

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        into.extend(self.reads.iter().cloned());
    }

    fn returns(&self) -> Vec<FactName> {
        self.returns.clone()
    }
}

impl Mechanism {
    pub(crate) fn works(&self) -> &dyn MechanismLogic {
        self.name_and_works().1
    }

    /// Its name in rulebook files.
    pub fn name(&self) -> &'static str {
        self.name_and_works().0
    }

    fn name_and_works(&self) -> (&'static str, &dyn MechanismLogic) {
        match self {
            Self::DueDate(it) => ("due_date", it),
            Self::CutOff(it) => ("cut_off", it),
            Self::Threshold(it) => ("threshold", it),
            Self::MustBeRecorded(it) => ("must_be_recorded", it),
            Self::Checklist(it) => ("checklist", it),
            Self::ClosedList(it) => ("closed_list", it),
            Self::CreateActions(it) => ("create_actions", it),
            Self::Seats(it) => ("seats", it),
            Self::Quorum(it) => ("quorum", it),
            Self::SameGrade(it) => ("same_grade", it),
            Self::SessionOf(it) => ("session_of", it),
            Self::SittingCalendar(it) => ("sitting_calendar", it),
            Self::EveryMonth(it) => ("every_month", it),
            Self::TargetSitting(it) => ("target_sitting", it),
            Self::Slots(it) => ("slots", it),
            Self::Lookup(it) => ("lookup", it),
            Self::Recipients(it) => ("recipients", it),
            Self::Steps(it) => ("steps", it),
            Self::Count(it) => ("count", it),
            Self::Requirements(it) => ("requirements", it),
            Self::Candidates(it) => ("candidates", it),
            Self::AgeBand(it) => ("age_band", it),
            Self::LatePapers(it) => ("late_papers", it),
            Self::Coded(it) => ("coded", it),
        }
    }

    /// The coded rule, if it is one.
    pub fn coded(&self) -> Option<&Coded> {
        match self {
            Self::Coded(coded) => Some(coded),
            _ => None,
        }
    }

    /// The results it returns.
    pub fn returns(&self) -> Vec<FactName> {
        self.works().returns()
    }
}

/// The effect of a finding, unless the rulebook states another.
fn flag() -> Effect {
    Effect::Flag
}

/// Sets a result if the rulebook gives it a name.
pub(crate) fn give(answer: &mut ClauseAnswer, name: &Option<FactName>, value: impl Into<Value>) {
    if let Some(name) = name {
        answer.set(name, value);
    }
}

/// The names that are set.
pub(crate) fn names<const N: usize>(names: [&Option<FactName>; N]) -> Vec<FactName> {
    names.into_iter().flatten().cloned().collect()
}

/// A day as JSON; null if there is none.
pub(crate) fn day(day: Option<chrono::NaiveDate>) -> Value {
    day.map_or(Value::Null, |day| day.to_string().into())
}

pub(crate) fn days<'a>(days: impl IntoIterator<Item = &'a chrono::NaiveDate>) -> Value {
    days.into_iter().map(|day| day.to_string()).collect::<Vec<_>>().into()
}

pub(crate) fn codes<'a>(codes: impl IntoIterator<Item = &'a Code>) -> Value {
    codes.into_iter().map(|code| code.to_string()).collect::<Vec<_>>().into()
}

//! The mechanism `due_date`: counts a due date from an anchor (the day of an event), and gives its status.
//!
//! Used for deadlines after an event, notices before a sitting, and tasks that must be repeated regularly.
//! A due date is met by an event on or before it, and is never moved. The flag is raised if it is overdue, not if it
//! was met late, unless the rulebook says otherwise.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Context, MechanismLogic, day, give, names, started};
use crate::calendar::{Offset, working_days};
use crate::code::{Code, FactName};
use crate::condition::{Condition, has_code};
use crate::derived::known_from;
use crate::evaluation::{ClauseAnswer, Effect, Finding};
use crate::facts::FactValue;
use crate::rulebook::{ProcessStep, Rule};
use crate::statute;

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct DueDate {
    /// The anchors to count from: the first known one is used.
    pub from: Vec<Anchor>,
    /// Whether the latest known anchor is used instead, such as the last time it was done, or the start of the current
    /// spell if that is later.
    #[serde(default)]
    pub latest: bool,
    /// Shows that the clock is running although its first day is unknown: the flag is then raised, but is not certain.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub started_when: Option<Condition>,
    /// Makes it repeat, such as `6 weeks`. The first is due at the anchor's offset. Each day of `met_by` or `met_in` on or
    /// after the anchor starts the next period. With `step`, it counts from `steps_tracked_from` at the earliest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub then_every: Option<Offset>,
    /// Facts that meet it: days, or lists of days or of dated entries, such as `[planning_meetings]`. The earliest day is
    /// used.
    #[serde(default)]
    pub met_by: Vec<FactName>,
    /// Lists with entries that meet it, each on its own day.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub met_in: Vec<MetIn>,
    /// Whether an event before the anchor does not meet it, such as an earlier hearing on another matter.
    #[serde(default)]
    pub since_start: bool,
    /// Whether an event that is only planned leaves it overdue once the due date has passed. Otherwise a planned event is
    /// enough, even if it is late.
    #[serde(default)]
    pub until_held: bool,
    /// A condition that meets it if no date is recorded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub met_when: Option<Condition>,
    /// The earliest possible due date, such as the day of a late booking for a notice before the sitting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub not_before: Option<FactName>,
    /// Nothing is due any more if this holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ends_when: Option<Condition>,
    /// Raised if it is overdue.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag: Option<Code>,
    /// Whether the flag is also raised if it was done late.
    #[serde(default)]
    pub flag_late: bool,
    /// Names of the results.
    #[serde(default)]
    pub returns: DueDateResultNames,
}

/// A list, and the codes of those of its entries that meet a due date.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct MetIn {
    /// The fact.
    pub list: FactName,
    /// The codes of these entries.
    pub any_of: Vec<Code>,
}

impl MetIn {
    /// The days of these entries.
    fn days(&self, context: &Context<'_>) -> Vec<NaiveDate> {
        let meets = |entry: &&FactValue| self.any_of.iter().any(|code| has_code(entry, code));
        let entries = context.entries(&self.list).into_iter();
        entries.filter(meets).filter_map(FactValue::member_date).collect()
    }
}

/// An anchor: a fact, and the offset from its day to the due date (negative means before).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Anchor {
    /// The fact.
    pub fact: FactName,
    /// The offset.
    pub offset: Offset,
}

/// Names of the results; a result without a name is not returned.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "Returns")]
pub struct DueDateResultNames {
    /// The last day in time; null if it cannot be computed.
    pub due: Option<FactName>,
    /// open, overdue, completed_on_time, completed_late, not_known or not_applicable.
    pub status: Option<FactName>,
    /// Whether it is overdue.
    pub overdue: Option<FactName>,
    /// Whether it has a due date and is still to be done.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outstanding: Option<FactName>,
    /// Whether it was done late.
    pub late: Option<FactName>,
    /// Whether it was done in time.
    pub within: Option<FactName>,
    /// Whether the due date is a non-working day.
    pub non_working_day: Option<FactName>,
    /// The last sitting on or before the due date; null if none is scheduled since the clock started.
    pub latest_sitting: Option<FactName>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Status {
    Open,
    Overdue,
    OnTime,
    Late,
    /// Done on an unknown day, which may have been late.
    Completed,
    NotKnown,
}

impl Status {
    pub(crate) fn of(due: Option<NaiveDate>, done: Option<NaiveDate>, as_of: NaiveDate) -> Self {
        match (due, done) {
            (None, _) => Self::NotKnown,
            (Some(due), Some(done)) if done <= due => Self::OnTime,
            (Some(_), Some(_)) => Self::Late,
            (Some(due), None) if as_of <= due => Self::Open,
            (Some(_), None) => Self::Overdue,
        }
    }

    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Overdue => "overdue",
            Self::OnTime => "completed_on_time",
            Self::Late => "completed_late",
            Self::Completed => "completed",
            Self::NotKnown => "not_known",
        }
    }
}

/// What a deadline waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Waiting {
    /// Nothing has met it yet.
    First,
    /// It repeats, and is overdue after this day.
    Overdue { last: NaiveDate },
}

impl DueDate {
    /// What the deadline waits for; `None` unless its rule is known to apply and the deadline has started.
    pub(crate) fn waiting(&self, context: &Context<'_>, rule: &Rule) -> Option<Waiting> {
        let has_ended = self.ends_when.as_ref().is_some_and(|it| it.holds(context));
        let (due, ..) = self
            .due(context, rule)
            .filter(|_| !has_ended && rule.applies(context) == Some(true))?;
        match self.met_days(context).map(|(day, _)| day).max() {
            None => Some(Waiting::First),
            Some(last) => (self.then_every.is_some() && due < context.as_of())
                .then_some(Waiting::Overdue { last }),
        }
    }

    fn anchors(&self) -> impl Iterator<Item = &FactName> {
        self.from.iter().map(|anchor| &anchor.fact)
    }

    /// The due date, and the anchor it counts from.
    fn due(&self, context: &Context<'_>, rule: &Rule) -> Option<(NaiveDate, NaiveDate, &FactName)> {
        let mut known =
            self.from.iter().filter_map(|anchor| Some((anchor, context.date(&anchor.fact)?)));
        let (anchor, since) =
            if self.latest { known.max_by_key(|(_, since)| *since)? } else { known.next()? };
        let last = self.then_every.and_then(|period| {
            let days =
                self.met_days(context).filter(|(day, _)| (since..=context.as_of()).contains(day));
            days.max_by_key(|(day, _)| *day).map(|(day, fact)| (period, day, fact))
        });
        // If the first deadline was before the council's first day with this service, the next is a whole period after that day.
        let tracked_from = rule.step.and_then(|step| rule.tracked_from(step, context.facts()));
        let first = self.then_every.filter(|_| anchor.offset.from(since) < tracked_from);
        let (period, since, fact) =
            last.unwrap_or((first.unwrap_or(anchor.offset), since, &anchor.fact));
        let mut due = period.from(self.start(context, rule, since))?;
        if let Some(floor) = self.not_before.as_ref().and_then(|fact| context.date(fact)) {
            due = due.max(floor);
        }
        Some((due, since, fact))
    }

    /// The day from which the period counts.
    fn start(&self, context: &Context<'_>, rule: &Rule, since: NaiveDate) -> NaiveDate {
        let step =
            rule.step.filter(|_| self.then_every.is_some()).unwrap_or(ProcessStep::Repeating);
        rule.tracked_from(step, context.facts()).map_or(since, |from| from.max(since))
    }

    /// The facts of `met_by` and `met_in`.
    pub(crate) fn met_facts(&self) -> impl Iterator<Item = &FactName> {
        self.met_by.iter().chain(self.met_in.iter().map(|met| &met.list))
    }

    /// The days on which it was done, each with its fact.
    fn met_days(&self, context: &Context<'_>) -> impl Iterator<Item = (NaiveDate, &FactName)> {
        let by = self.met_by.iter().map(|fact| (context.days(fact), fact));
        let listed = self.met_in.iter().map(|met| (met.days(context), &met.list));
        by.chain(listed).flat_map(|(days, fact)| days.into_iter().map(move |day| (day, fact)))
    }

    /// Adds to a finding the missing facts that could show that the deadline was met.
    fn doubt(&self, finding: &mut Finding, context: &Context<'_>, rule: &Rule, since: NaiveDate) {
        let (facts, reports) = (context.facts(), rule.reports_unknown(context));
        let counts_from = (self.since_start || self.then_every.is_some())
            .then(|| self.start(context, rule, since));
        for fact in self.met_facts() {
            // A yes without a day meets a one-off deadline, but a repeating deadline can still be overdue.
            let is_undated = facts.boolean(fact.as_str()) == Some(true);
            let may_lack_days = || {
                facts.is_absent(fact.as_str())
                    || facts.doubt(fact.as_str()).is_some()
                    || facts.date(&known_from(fact)) > counts_from
            };
            if (is_undated && self.then_every.is_some()) || (reports && may_lack_days()) {
                finding.lacks(context.would_settle(fact));
            }
        }
        self.met_when.iter().for_each(|met| rule.doubt(finding, met, context));
    }
}

impl MechanismLogic for DueDate {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let ended = self.ends_when.as_ref().is_some_and(|condition| condition.holds(context));
        let clock = if ended { None } else { self.due(context, rule) };
        let due = clock.map(|(due, ..)| due);
        // A plain yes means that it was done on an unknown day.
        let done_some_day =
            |fact: &FactName| context.value(fact) == Some(&FactValue::Boolean(true));
        let holds =
            |it: &Condition| it.decided(context, rule.reports_unknown(context)) == Some(true);
        // A repeating deadline is never finished.
        let is_once = self.then_every.is_none();
        let met = is_once
            && (self.met_by.iter().any(done_some_day) || self.met_when.as_ref().is_some_and(holds));
        let dated = self
            .met_days(context)
            .map(|(day, _)| day)
            .filter(|_| is_once)
            .filter(|day| !self.since_start || clock.is_none_or(|(_, since, _)| *day >= since))
            .filter(|day| {
                let only_planned = *day > context.as_of();
                !(self.until_held && only_planned && due.is_some_and(|due| due < context.as_of()))
            })
            .min();
        let done = dated.or(due.filter(|_| met));
        let may_be_late = dated.is_none() && done.is_some_and(|due| due < context.as_of());
        // Only the law reports this as `completed`. A council's rule keeps `completed_on_time`, which the examples in councils'
        // rulebooks expect.
        let status = if may_be_late && statute::is_law(context.policy()) {
            Status::Completed
        } else {
            Status::of(due, done, context.as_of())
        };
        let name = &self.returns;
        give(answer, &name.due, day(due));
        give(answer, &name.status, if ended { "not_applicable" } else { status.as_str() });
        // Without the day that it counts from, it is unknown whether the deadline is met.
        let open = due.is_none()
            && !ended
            && self.anchors().all(|fact| context.facts().is_absent(fact.as_str()));
        let known = |yes: bool| if open { Value::Null } else { yes.into() };
        give(answer, &name.overdue, known(status == Status::Overdue));
        give(answer, &name.outstanding, matches!(status, Status::Open | Status::Overdue));
        give(answer, &name.late, known(status == Status::Late));
        give(answer, &name.within, done.zip(due).map(|(done, due)| done <= due));
        if let Some(due) = due {
            give(answer, &name.non_working_day, !working_days::is_working_day(due));
        }
        if name.latest_sitting.is_some() {
            let latest = clock.zip(context.panel()).and_then(|((due, since, _), panel)| {
                context.last_sitting(panel, due).filter(|sitting| *sitting >= since)
            });
            give(answer, &name.latest_sitting, day(latest));
        }
        let raised = status == Status::Overdue || (self.flag_late && status == Status::Late);
        if let (true, Some(flag), Some((due, since, fact))) = (raised, &self.flag, clock) {
            let mut finding = context
                .finding(rule, flag, Effect::Flag, |label| format!("{label}: due by {due}."));
            self.doubt(&mut finding, context, rule, since);
            context.anchor(&mut finding, fact, since);
            finding.due_on = Some(due);
            finding.ran_out_on = due.succ_opt();
            answer.findings.push(finding);
        }
        if let (Some(flag), false) = (&self.flag, ended || met || done.is_some() || due.is_some())
            && let Some(anchor) =
                started::undated(context, self.anchors(), self.started_when.as_ref())
        {
            answer.findings.push(started::finding(context, rule, flag, anchor));
        }
    }

    fn not_applicable(&self, answer: &mut ClauseAnswer) {
        give(answer, &self.returns.due, Value::Null);
        give(answer, &self.returns.status, "not_applicable");
        give(answer, &self.returns.overdue, false);
        give(answer, &self.returns.outstanding, false);
        give(answer, &self.returns.late, false);
        give(answer, &self.returns.latest_sitting, Value::Null);
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        into.extend(self.anchors().cloned());
        into.extend(self.met_facts().cloned());
        into.extend(self.not_before.clone());
        for condition in self.met_when.iter().chain(&self.ends_when).chain(&self.started_when) {
            condition.facts(into);
        }
    }

    fn returns(&self) -> Vec<FactName> {
        let it = &self.returns;
        names([
            &it.due,
            &it.status,
            &it.overdue,
            &it.outstanding,
            &it.late,
            &it.within,
            &it.non_working_day,
            &it.latest_sitting,
        ])
    }

    fn problems(&self, _: &crate::Rulebook) -> Vec<String> {
        let repeats = self.then_every.is_some();
        let mistakes = [
            (self.from.is_empty(), "a due date needs at least one anchor under from"),
            (
                self.then_every.is_some_and(|period| period.amount <= 0),
                "then_every needs a period above zero, such as 6 weeks",
            ),
            (
                repeats && self.met_facts().next().is_none(),
                "then_every needs met_by or met_in, whose days start the next period",
            ),
            (
                repeats && (self.met_when.is_some() || self.flag_late || self.until_held),
                "met_when, flag_late and until_held do not apply with then_every; ends_when ends it",
            ),
        ];
        mistakes.into_iter().filter(|(is_made, _)| *is_made).map(|(_, text)| text.into()).collect()
    }
}

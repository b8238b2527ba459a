//! Expands the key `due` of a short-format clause into the parameters of the mechanism `due_date`: when the deadline starts, how
//! long it runs, and what meets it.

mod hearings;
mod met;
mod need;
mod window;

use permanence_core::FactName;
use permanence_core::calendar::{Offset, Unit};
use permanence_core::condition::{Condition, Test};
use permanence_core::contract::fact;
use permanence_core::contract::hearings::HearingFact;
use permanence_core::rulebook::ProcessStep;
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

use super::forms::{Either, Many};
use super::{Expansion, Per, england};
use crate::build::yaml::Node;
pub(super) use hearings::{Hearings, Reach};
use met::{Hearing, Met};
pub(super) use window::NUMBERED_REVIEWS;

/// What identifies a generated fact about hearings: which hearings, which of their days, and the fact with the first day of the
/// span.
pub(super) type HearingFactKey = (Hearings, HearingFact, Option<FactName>);

/// A deadline: `within`, `before` or `by`. With none of them it is due on the first day of the span under `per`. It is met by anything on or before its day, and is not moved
/// for weekends or bank holidays.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Deadline")]
pub(super) struct Due {
    /// It is due this long after `of`, such as `10 working_days`.
    within: Option<Offset>,
    /// Nothing counts until this long after `of`, such as `12 calendar_months`. It is due on that day, or `within` counts from it.
    after: Option<Offset>,
    /// It is due this long before `of`.
    before: Option<Offset>,
    /// The date to count from. Nothing is due while there is none. Default: the first day of the span under `per`.
    of: Option<FactName>,
    /// It is due on this date, such as `second_statutory_review_on`. Until that review is held, its last lawful day counts.
    by: Option<FactName>,
    /// Each time that it is met, it is due again after this period.
    then_every: Option<Offset>,
    /// What meets it: a date, a list of dates such as `planning_meetings`, or a hearing. One of several is enough.
    met_by: Many<Either<FactName, Hearing>>,
    /// How long before `of` or `by` something can have been [done for it](rulebook.md#what-was-done-beforehand), or `none`. Default before a span: 4 weeks, but a hearing counts by what it is about.
    #[schemars(with = "Option<String>")]
    beforehand: Option<Beforehand>,
    /// Long form: without `per`, whether it is also met by something before the day of `of`. Default: yes, but with `within` not by a hearing or an entry of a list.
    earlier_counts: Option<bool>,
    /// What it means that `met_by` is not recorded for an imported child; for a child who is kept here it is overdue. Default: `unknown`.
    #[serde(default)]
    if_not_recorded: NotRecorded,
    /// Shows that the date to count from exists although it is not recorded. The finding is then `cannot_be_known`.
    started_when: Option<Condition>,
    /// The `per` of the deadline's clause.
    #[serde(skip)]
    per: Option<Per>,
    /// The facts that `when` and `until` of its clause read.
    #[serde(skip)]
    pub conditions: Vec<FactName>,
}

/// A period, which can be `none`.
#[derive(Clone, Copy, Deserialize)]
#[serde(try_from = "String")]
struct Beforehand(Offset);

impl TryFrom<String> for Beforehand {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let period = if text == "none" { "0 calendar_days" } else { &text };
        period.parse().map(Self).map_err(|_| "expected none, or a period such as 2 weeks")
    }
}

/// What it means that a date which is entered by hand is not recorded.
#[derive(Clone, Copy, Default, PartialEq, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum NotRecorded {
    /// The finding is `cannot_be_known` until staff set the date, or set it to null.
    #[default]
    Unknown,
    /// It was not done.
    Overdue,
}

/// The parts of a rule that follow from a deadline.
pub(super) struct Deadline {
    /// The parameters of the mechanism `due_date`.
    pub parameters: Value,
    pub step: Option<ProcessStep>,
    pub certain_when: Option<Value>,
    pub settled_by: Vec<&'static str>,
    pub met: Met,
}

pub(super) fn backwards(offset: Offset) -> Offset {
    Offset { amount: offset.amount.saturating_neg(), ..offset }
}

impl Due {
    /// Makes the deadline apply anew to each plan, placement or other span that `per` names.
    pub fn set_per(&mut self, per: Per) {
        self.per = Some(per);
        match self.within.or(self.before).or(self.after) {
            _ if self.anchor().is_some() => {}
            Some(_) => self.of = per.start(),
            None => self.by = per.start(),
        }
    }

    fn starts_with_span(&self) -> bool {
        self.per.is_some_and(|per| per.start().as_ref() == self.anchor())
    }

    pub fn anchor(&self) -> Option<&FactName> {
        self.of.as_ref().or(self.by.as_ref())
    }

    /// The fact with the last lawful day of the review by or before which the deadline falls.
    pub fn at_the_latest(&self) -> Option<FactName> {
        england::at_the_latest(self.anchor().filter(|_| self.within.or(self.after).is_none())?)
    }
}

impl Expansion<'_> {
    pub(super) fn deadline(&mut self, due: &Due, source: &Node) -> Option<Deadline> {
        let (within, before) =
            (self.positive(due.within, source), self.positive(due.before, source));
        let (after, no_days) =
            (self.positive(due.after, source), Offset { amount: 0, unit: Unit::CalendarDays });
        if after.is_some() && (due.before.is_some() || due.by.is_some() || due.beforehand.is_some())
        {
            return self.refuse(source, "after does not go with before, by or beforehand.");
        }
        let (anchor, offset) = match (within.or(after.and(Some(no_days))), before, &due.of, &due.by)
        {
            (Some(within), None, Some(of), None) => (of, within),
            (None, Some(before), Some(of), None) => (of, backwards(before)),
            (None, None, None, Some(by)) => (by, no_days),
            _ => {
                return self.refuse(source, "due needs within and of, before and of, or by alone. With per on the clause, of can be left out.");
            }
        };
        if due.per.is_some() && due.earlier_counts.is_some() {
            return self.refuse(
                source,
                "per says which records count. Remove earlier_counts, or write beforehand.",
            );
        }
        let met = self.met_by(due, anchor, source)?;
        let then_every = self.positive(due.then_every, source);
        let mut from = vec![json!({ "fact": anchor, "offset": after.unwrap_or(offset) })];
        if let Some((after, within)) = after.zip(within) {
            let day = json!({ "first_of": [{ "when": { "fact": anchor, "known": true }, "fact": anchor }], "offset": after, "planned": true, "if_unknown": "ignore" });
            from.insert(0, json!({ "fact": self.step(day, source), "offset": within }));
        } else if after.is_none() {
            from.splice(..0, self.before_moves(due, &met, offset, source));
        }
        if let Some(lawful) = due.at_the_latest() {
            // A deadline `by` the second review counts from the first review. A child without a first review is listed under
            // missing data.
            from.push(match due.by.as_ref().is_some_and(|it| it == fact::SECOND_STATUTORY_REVIEW_ON) {
                true => json!({ "fact": fact::FIRST_STATUTORY_REVIEW_ON, "offset": "3 calendar_months" }),
                false => json!({ "fact": lawful, "offset": offset }),
            });
            for (name, fact) in england::last_lawful_days() {
                if !self.draft.rulebook.derived.contains_key(name.word().unwrap_or_default()) {
                    self.draft.define("derived", name, fact);
                }
            }
        }
        let looks_back =
            due.starts_with_span() || due.per == Some(Per::Child) || due.beforehand.is_some();
        // A step that was done before the span began also starts the next period.
        if let Some(period) = then_every.filter(|_| looks_back) {
            let days: Vec<String> = met
                .counting
                .iter()
                .map(|it| self.day_of(it).unwrap_or_else(|| "date".to_owned()))
                .collect();
            let last = self
                .step(json!({ "last": days, "of": met.counting, "if_unknown": "ignore" }), source);
            let earlier = json!({ "first_of": [{ "when": { "fact": last, "before": anchor }, "fact": last }], "if_unknown": "ignore" });
            from.insert(0, json!({ "fact": self.step(earlier, source), "offset": period }));
        }
        let parameters = json!({
            "from": from,
            "started_when": due.started_when.clone().or_else(|| self.started_when(anchor)),
            "met_by": met.counting,
            "since_start": after.is_none() && !due.earlier_counts.unwrap_or(looks_back || !met.recurs || within.is_none()),
            "then_every": then_every,
            "not_before": self.after_loss(due, &met, source),
            "returns": { "due": "due_on", "status": "status", "non_working_day": "non_working_day" },
        });
        let is_step = due.met_by.iter().any(|met_by| match met_by {
            Either::Word(fact) => self.is_own_step(fact.as_str()),
            Either::Map(_) => true,
        });
        let step = if then_every.is_some() { ProcessStep::Repeating } else { ProcessStep::Once };
        Some(Deadline {
            settled_by: is_step.then(|| self.tracking_day(source)).into_iter().collect(),
            parameters,
            certain_when: (due.if_not_recorded == NotRecorded::Overdue).then(|| {
                json!({ "any": [{ "fact": "records_known_to", "absent": true }, { "fact": ProcessStep::TRACKED_FROM, "known": true }] })
            }),
            step: is_step.then_some(step),
            met,
        })
    }

    /// The condition under which a child must have this date. A derived date is required if one of its inputs is.
    fn started_when(&self, date: &FactName) -> Option<Condition> {
        let is_absent = |name: &FactName| Condition::Fact(name.clone(), Test::Absent(true));
        let lacks = |source: FactName| {
            Some(Condition::All(vec![
                england::started_when(&source)?,
                is_absent(&source),
                is_absent(date),
            ]))
        };
        let gaps: Vec<Condition> =
            self.sources(date.as_str()).into_iter().filter_map(lacks).collect();
        england::started_when(date).or((!gaps.is_empty()).then_some(Condition::Any(gaps)))
    }

    /// Defines a fact that is unknown for an imported child until the council says since when it records its steps here.
    pub(super) fn tracking_day(&mut self, source: &Node) -> &'static str {
        const NAME: &str = "steps_of_import_tracked_from";
        if !self.draft.rulebook.derived.contains_key(NAME) {
            let imported = json!({ "fact": "records_known_to", "absent": false });
            let fact = json!({
                "means": "For an imported child, the day from which the council records its own steps here.",
                "first_of": [{ "when": imported, "fact": ProcessStep::TRACKED_FROM }],
            });
            self.derive(NAME, fact, &source.at);
        }
        NAME
    }

    /// Checks that a period is not negative, because its key (`within` or `before`) gives the direction.
    pub(super) fn positive(&mut self, offset: Option<Offset>, source: &Node) -> Option<Offset> {
        if let Some(offset) = offset.filter(|offset| offset.amount < 0) {
            let text = format!(
                "{offset}: write the period without a minus sign; its key says whether it is before or after."
            );
            self.draft.report.error(source.line_of(Some(&offset.to_string())), text);
            return Some(backwards(offset));
        }
        offset
    }

    pub(super) fn refuse<T>(&mut self, source: &Node, text: &str) -> Option<T> {
        self.draft.report.error(&source.at, text);
        None
    }
}

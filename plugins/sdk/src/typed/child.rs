//! The typed question about a child, and its answer: the day on which the child joins the weekly list.

use chrono::NaiveDate;
use permanence_core::FactName;
use permanence_core::contract::fact;

use super::{
    LegalStatus, Offset, Outcome, PermanenceOption, PlacementGroup, Subject, Values, known,
};
use crate::answering::overdue;
use crate::reading::text;
use crate::{ClauseAnswer, Context};

/// A child as the records show them on the day of the question.
#[derive(Debug, Clone, Copy)]
pub struct Child<'a>(Context<'a>);

/// When a child joins the weekly list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Threshold {
    /// The rule does not apply to this child.
    DoesNotApply,
    /// The child joins once this period from this day has passed.
    After(NaiveDate, Offset),
}

impl Child<'_> {
    /// The age in whole years.
    pub fn age(&self) -> Outcome<u32> {
        Ok(self.0.as_of().years_since(self.day(fact::DATE_OF_BIRTH)?).unwrap_or(0))
    }

    /// The first day of this time in care.
    pub fn became_looked_after_on(&self) -> Outcome<NaiveDate> {
        self.day(fact::BECAME_LOOKED_AFTER_ON)
    }

    /// Whether the child has this legal status.
    pub fn is_under(&self, status: LegalStatus) -> Outcome<bool> {
        self.is(fact::LEGAL_STATUS, Some(status.fact()))
    }

    /// The first day of the present legal status.
    pub fn legal_status_started_on(&self) -> Outcome<NaiveDate> {
        self.day(fact::LEGAL_STATUS_STARTED_ON)
    }

    /// Whether the child lives in such a placement.
    pub fn lives_in(&self, kind: PlacementGroup) -> Outcome<bool> {
        self.is(fact::PLACEMENT_TYPE, kind.fact())
    }

    /// The first day with the present carers.
    pub fn placement_started_on(&self) -> Outcome<NaiveDate> {
        self.day(fact::PLACEMENT_STARTED_ON)
    }

    /// Whether the present plan has this option.
    pub fn has_plan_for(&self, option: PermanenceOption<'_>) -> Outcome<bool> {
        self.is(fact::OPTION, Some(option.code()))
    }

    /// The day on which that option was chosen.
    pub fn option_chosen_on(&self) -> Outcome<NaiveDate> {
        self.day(fact::OPTION_CHOSEN_ON)
    }

    /// The last hearing on record in this time in care, at any panel. A deferral does not count as a hearing.
    #[must_use]
    pub fn last_heard_on(&self) -> Option<NaiveDate> {
        self.0.date(fact::PRESENTED_AT_PANEL_ON)
    }

    fn day(&self, name: &str) -> Outcome<NaiveDate> {
        known(name, self.0.date(name))
    }

    fn is(&self, name: &str, code: Option<&str>) -> Outcome<bool> {
        Ok(code.is_some() && text(known(name, self.0.value(name))?) == code)
    }
}

impl<'a> Subject<'a> for Child<'a> {
    type Answer = Threshold;
    const READS: &'static [&'static str] = &[
        fact::BECAME_LOOKED_AFTER_ON,
        fact::LEGAL_STATUS,
        fact::LEGAL_STATUS_STARTED_ON,
        fact::PLACEMENT_TYPE,
        fact::PLACEMENT_STARTED_ON,
        fact::OPTION,
        fact::OPTION_CHOSEN_ON,
        fact::PRESENTED_AT_PANEL_ON,
        fact::DATE_OF_BIRTH,
    ];

    fn all(context: Context<'a>) -> Vec<Self> {
        vec![Self(context)]
    }

    fn write(given: Threshold, values: &Values<'a>, answer: &mut ClauseAnswer) {
        let (Threshold::After(since, period), context) = (given, values.context) else { return };
        let Some(due) = period.from(since).filter(|due| *due < context.as_of()) else { return };
        let mut finding = values.flag(None);
        finding.since = Some(since);
        overdue(&mut finding, due);
        let start = Self::READS.iter().find(|name| context.date(**name) == Some(since));
        if let Some(start) = start.and_then(|name| FactName::new(*name).ok()) {
            context.anchor(&mut finding, &start, since);
        }
        answer.findings.push(finding);
    }
}

//! A child's [`Wait`] on earlier days, for a trend.
//!
//! It reads where the child lived and the legal status, but no plan. Most sources have no plans for past years, so a count that
//! used them would move on the day on which the plans begin.

use chrono::NaiveDate;

use super::course::{Course, LEGAL_STATUS};
use super::{Practice, Progress, Wait, WaitState};
use crate::calendar::Offset;
use crate::care::{PlacementGroup, Timeline};
use crate::contract::fact;
use crate::{Code, FactName, FactValue, Facts};

/// The limits that decide the state of a wait, read once for many children.
#[derive(Debug, Clone, Copy)]
pub struct WaitLimits {
    same_carer: Option<Offset>,
    time_in_care: Option<Offset>,
}

/// A child in care on one day.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PastWait {
    /// `None` if no record shows where the child lived.
    pub state: Option<WaitState>,
    /// The time in care without a permanent home.
    pub days: i64,
    /// Whether it may be longer, because the records begin after the start of care.
    pub may_be_longer: bool,
    /// The kind of placement.
    pub placement: Option<PlacementGroup>,
}

/// A child's history, read from the latest day to the earliest.
#[derive(Debug, Clone)]
pub struct Retrospect {
    timeline: Timeline,
    date_of_birth: Option<NaiveDate>,
    match_refused_on: Option<NaiveDate>,
    limits: WaitLimits,
}

impl WaitLimits {
    /// The limits from a council's warnings of drift.
    pub fn of(practice: &Practice) -> Self {
        Self {
            same_carer: practice.limit(Practice::SAME_CARER),
            time_in_care: practice.limit("time_in_care"),
        }
    }

    fn get(self, name: &str) -> Option<Offset> {
        match name {
            Practice::SAME_CARER => self.same_carer,
            "time_in_care" => self.time_in_care,
            _ => None,
        }
    }
}

impl Retrospect {
    /// A history to read backwards. `match_refused_on` is the day on which a panel refused the match with the present carers.
    pub const fn new(
        timeline: Timeline,
        date_of_birth: Option<NaiveDate>,
        match_refused_on: Option<NaiveDate>,
        limits: WaitLimits,
    ) -> Self {
        Self { timeline, date_of_birth, match_refused_on, limits }
    }

    /// The wait on a day, which must not be later than the day of the last call. `None` unless the child was in care and under 18.
    pub fn back_to(&mut self, day: NaiveDate) -> Option<PastWait> {
        self.timeline.rewind(day);
        let time = self.timeline.in_care()?;
        let home = time.placements.last();
        let placement = home.and_then(|it| it.group);
        let code = |text: Option<&str>| Code::new(text?).ok().map(FactValue::Code);
        let values = [
            (fact::DATE_OF_BIRTH, self.date_of_birth.map(FactValue::Date)),
            (fact::BECAME_LOOKED_AFTER_ON, Some(FactValue::Date(time.started_on))),
            (LEGAL_STATUS, code(time.legal_statuses.last().map(|it| it.status.fact()))),
            (fact::PLACEMENT_TYPE, code(placement.and_then(PlacementGroup::fact))),
            (fact::PLACEMENT_STARTED_ON, home.map(|it| FactValue::Date(it.started_on))),
            (fact::MATCHED, home.map(|it| FactValue::Boolean(it.is_long_term))),
            (
                fact::MATCH_REFUSED_ON,
                self.match_refused_on.filter(|on| *on <= day).map(FactValue::Date),
            ),
        ];
        let mut facts = Facts::default();
        for (name, value) in values {
            if let (Ok(name), Some(value)) = (FactName::new(name), value) {
                facts.insert(name, value);
            }
        }
        let progress = Progress::of(&facts, &self.timeline, day)?;
        let course = Course { facts: &facts, timeline: &self.timeline, as_of: day };
        let Wait { state, days, .. } = Wait::of(&progress, &course, |name| self.limits.get(name));
        // A child who has only had temporary stays so far has no home.
        let is_known = placement.is_some() || (home.is_none() && !time.episodes.is_empty());
        Some(PastWait {
            state: is_known.then_some(state),
            days,
            may_be_longer: self.timeline.times_in_care().iter().any(|it| it.may_be_earlier),
            placement,
        })
    }
}

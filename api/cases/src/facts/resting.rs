//! Finds the closed cases that the passing of time cannot put in doubt, so that the weekly list need not read them every day.
//!
//! A cached "no doubt" that is wrong would hide a child. So only the plainest case *rests*: every source shows that care has
//! ended, no one has overruled a source, and no record is dated ahead or well after the end of care.

use chrono::NaiveDate;
use permanence_core::care::{ADULT_AGE, CareState, SourceState, is_long_after};

use super::care::records_of_care;
use super::child::Child;
use super::sheet::Sheet;

impl Sheet<'_> {
    /// The first day from which the case is closed and free of doubt for good, unless its records change. `care` is the
    /// child's state on the day of the sheet. `None` if that day has not come, or if anything about the case is unusual.
    pub fn rests_from(&self, care: CareState) -> Option<NaiveDate> {
        let Child { case, events, withdrawn, impossible, said, listed, .. } = self.child;
        let (closed_on, left_on) = (case.closed_on?, care.left_on()?);
        let shows_end = |source: &SourceState| {
            matches!(source.state, CareState::Left(_) | CareState::NoRecord)
                && source.next_start.is_none()
                && !source.has_short_breaks
        };
        let is_overruled = !(said.is_empty() && withdrawn.is_empty() && impossible.is_empty())
            || events.iter().any(|it| it.uncorrected().is_some());
        // The earliest day makes every record count, however old it is.
        let records = records_of_care(events, listed, NaiveDate::MIN);
        let ends = self.states.iter().filter_map(|it| it.state.left_on());
        if is_overruled
            || !self.states.iter().all(shows_end)
            || records.iter().any(|(on, _)| is_long_after(*on, left_on))
        {
            return None;
        }
        let of_events = events.iter().flat_map(|it| [it.started_on, it.ended_on]);
        let of_lists = listed.iter().flat_map(|it| &it.facts).map(|it| it.holds_from);
        let of_panels = self.child.stored_records().map(|it| Some(it.record.date));
        // An adult's records raise fewer doubts, so the days before the birthday are not covered.
        let birthday = case.date_of_birth.and_then(|born| {
            born.checked_add_months(chrono::Months::new(12 * ADULT_AGE))?.succ_opt()
        });
        let is_adult =
            case.date_of_birth.and_then(|born| self.as_of.years_since(born)) >= Some(ADULT_AGE);
        let days =
            of_events.chain(of_lists).chain(of_panels).chain([birthday.filter(|_| is_adult)]);
        Some(days.flatten().chain(ends).fold(closed_on, NaiveDate::max))
            .filter(|on| *on <= self.as_of)
    }
}

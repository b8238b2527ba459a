//! Determines up to which day a return is complete. The return does not state when it was produced, but its last
//! records show it.

use chrono::NaiveDate;
use permanence_core::care::CollectionYear;

use super::survey::Tally;

/// If the time since the last record is more than this many times the average interval between records, the return was
/// produced before the end of its year.
const USUAL_GAPS: i64 = 8;

/// A return of a finished year was produced after the end of that year if it has records from its last days. The limit
/// allows for Easter.
const LAST_DAYS: i64 = 14;

/// If a return has no record for more than this many days before the day in its file name, that day is not trusted.
const QUIET_DAYS: i64 = 28;

/// The last day of a return's data. The day in its name counts, unless the records end long before it.
pub(super) fn last_day(
    year: CollectionYear,
    days: &Tally,
    drawn_on: Option<NaiveDate>,
    today: NaiveDate,
) -> NaiveDate {
    let end = if today < year.first_day() { year.last_day() } else { year.last_day().min(today) };
    let shown = known_to(year, days, drawn_on.unwrap_or(today)).unwrap_or(end);
    let named = drawn_on.filter(|day| (*day - shown).num_days() <= QUIET_DAYS);
    named.map_or(shown, |day| day.min(end))
}

/// Whether the last day of a running year is long after the last record, and so only an assumption.
pub(super) fn is_assumed(year: CollectionYear, days: &Tally, last_day: NaiveDate) -> bool {
    let last_record = days.last.unwrap_or(year.first_day());
    last_day < year.last_day() && (last_day - last_record).num_days() > QUIET_DAYS
}

/// The last day for which the return of a year is complete; `None` if that is 31 March.
fn known_to(year: CollectionYear, days: &Tally, today: NaiveDate) -> Option<NaiveDate> {
    let last = days.last?.min(year.last_day());
    let is_finished = today > year.last_day();
    let drawn_by = if is_finished { year.last_day() } else { today };
    let records = i64::from(days.within + days.starts);
    let usual = (last - days.first?).num_days() / records.max(1);
    // One or two records a year are too few to draw a conclusion from a gap.
    let usual = if records < 3 { 365 } else { usual };
    let gap = (drawn_by - last).num_days();
    let shortest = if is_finished { LAST_DAYS } else { 0 };
    let is_complete = gap <= shortest.max(usual * USUAL_GAPS);
    match (is_complete, is_finished) {
        (true, true) => None,
        (true, false) => Some(drawn_by),
        (false, _) => Some(last),
    }
    .filter(|day| *day < year.last_day())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn day(text: &str) -> NaiveDate {
        text.parse().unwrap()
    }

    fn found(records: u32, last: &str, today: &str) -> Option<NaiveDate> {
        let tally = Tally {
            within: records,
            starts: 0,
            first: Some(day("2025-04-01")),
            last: Some(day(last)),
        };
        known_to(CollectionYear::starting(2025), &tally, day(today))
    }

    #[test]
    fn a_return_is_complete_up_to_the_day_it_was_produced() {
        assert_eq!(found(900, "2026-03-27", "2026-06-01"), None);
        assert_eq!(found(900, "2025-10-15", "2026-06-01"), Some(day("2025-10-15")));
        assert_eq!(found(900, "2025-10-15", "2025-10-25"), Some(day("2025-10-15")));
        assert_eq!(found(900, "2025-10-15", "2025-10-16"), Some(day("2025-10-15")));
    }

    #[test]
    fn few_records_do_not_show_when_a_return_was_produced() {
        assert_eq!(found(6, "2026-02-04", "2026-12-18"), None);
        assert_eq!(found(1, "2025-05-01", "2026-12-18"), None);
        assert_eq!(found(6, "2026-02-04", "2026-03-02"), Some(day("2026-03-02")));
    }
}

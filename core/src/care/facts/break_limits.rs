//! The days on which a series of short breaks passed the limits of regulation 48(2)(c).
//!
//! A break lasts from its first day to its last, as the checks of the statutory return count it: Friday to Sunday is two
//! days. An agreement (`V4`) does not show single breaks, and is not counted.

use std::collections::BTreeSet;

use chrono::{Months, NaiveDate};

use super::{CareFacts, CareValue};
use crate::care::{CareHistory, Episode, LegalStatus};

const MAX_DAYS_EACH: usize = 17;
const MAX_DAYS_IN_A_YEAR: usize = 75;
const YEAR: Months = Months::new(12);

pub(super) fn add(
    facts: &mut CareFacts,
    history: &CareHistory,
    breaks: &[&Episode],
    as_of: NaiveDate,
) {
    let (mut days, mut too_long) = (BTreeSet::new(), BTreeSet::new());
    for (at, episode) in breaks.iter().enumerate() {
        // If another break follows an open break, the open one ended on an unrecorded day and cannot be measured.
        let is_measured = episode.ended_on.is_some() || at + 1 == breaks.len();
        if is_measured && episode.legal_status == Some(LegalStatus::ShortBreaksEach) {
            let end = last_known_day(history, episode).map_or(as_of, |end| end.min(as_of));
            let own = episode.started_on.iter_days().skip(1).take_while(|day| *day <= end);
            too_long.extend(own.clone().skip(MAX_DAYS_EACH));
            days.extend(own);
        }
    }
    let too_many = days.iter().zip(days.iter().skip(MAX_DAYS_IN_A_YEAR));
    let too_many = too_many.filter(|(first, last)| is_within_a_year(**first, **last));
    let too_many = too_many.map(|(_, last)| *last).collect();
    for (name, over) in
        [("short_break_over_17_days_on", too_long), ("short_breaks_over_75_days_on", too_many)]
    {
        if let Some(day) = since(&over, as_of) {
            facts.set(name, CareValue::Day(day), breaks.last().map(|latest| &latest.source));
        }
    }
}

/// The last day on which a break is known to have lasted. Unlike other episodes, an open break is not assumed to continue after
/// the last day of its source.
fn last_known_day(history: &CareHistory, episode: &Episode) -> Option<NaiveDate> {
    let returned = || Some(history.coverage.last_run(&episode.source.years, NaiveDate::MAX)?.to);
    episode.ended_on.or(episode.source.known_on).or_else(returned)
}

/// The day since which the breaks have been over a limit. Twelve months within the limit start the count again.
fn since(over: &BTreeSet<NaiveDate>, as_of: NaiveDate) -> Option<NaiveDate> {
    over.iter().rev().fold(None, |first, day| {
        is_within_a_year(*day, first.unwrap_or(as_of)).then_some(*day).or(first)
    })
}

fn is_within_a_year(earlier: NaiveDate, later: NaiveDate) -> bool {
    earlier.checked_add_months(YEAR).is_none_or(|end| later < end)
}

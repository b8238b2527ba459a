//! Reads the time of day after a date, because it can change the day: systems that export in UTC write midnight of a summer day
//! as 23:00 on the day before.

use chrono::{NaiveDate, NaiveTime, TimeDelta};
use permanence_core::calendar::london;

/// Names of time zones, with the minutes by which they are ahead of UTC.
const ZONES: [(&str, i64); 4] = [("Z", 0), ("UTC", 0), ("GMT", 0), ("BST", 60)];

#[derive(Debug, Clone, Copy, Default)]
pub(super) enum Time {
    /// The time does not affect the date.
    #[default]
    Local,
    /// The time in UTC, counted from the start of the written date.
    Utc(TimeDelta),
}

impl Time {
    /// Reads `00:00:00`, `12:00AM`, `T23:00:00Z` or `23:00:00.000 +00:00`; `None` if the text is not a time.
    pub(super) fn read(text: &str) -> Option<Self> {
        let upper = text.to_ascii_uppercase();
        let (clock, offset) = upper.split_at(upper.find(['+', '-']).unwrap_or(upper.len()));
        let named = ZONES
            .iter()
            .find_map(|(name, ahead)| Some((clock.trim_end().strip_suffix(name)?, *ahead)));
        let clock = named.map_or(clock, |(clock, _)| clock).trim_start_matches('T').trim();
        let has_hour = upper.starts_with('T') || matches!(clock.find([':', '.']), Some(1 | 2));
        if !has_hour || !clock.chars().all(|c| c.is_ascii_digit() || " :.APM".contains(c)) {
            return None;
        }
        let ahead = match (offset.split_at_checked(1), named) {
            (Some(("+", offset)), _) => minutes(offset)?,
            (Some((_, offset)), _) => -minutes(offset)?,
            (None, Some((_, ahead))) => ahead,
            (None, None) => return Some(Self::Local),
        };
        let since_midnight = match minutes(clock)? {
            minutes if clock.ends_with("PM") => minutes % 720 + 720,
            minutes if clock.ends_with("AM") => minutes % 720,
            minutes => minutes,
        };
        // Midnight in any zone is a date to which a program added a time.
        Some(if since_midnight == 0 {
            Self::Local
        } else {
            Self::Utc(TimeDelta::minutes(since_midnight - ahead))
        })
    }

    /// The day in England at this time of the written day.
    pub(super) fn day_in_england(self, written: NaiveDate) -> NaiveDate {
        let Self::Utc(since) = self else { return written };
        let moment = written.and_time(NaiveTime::MIN).checked_add_signed(since);
        moment.map_or(written, |moment| london::local(moment.and_utc()).date())
    }
}

/// The minutes of `1:30`, `01:30:00`, `0130` or `01`.
fn minutes(text: &str) -> Option<i64> {
    let mut numbers = text.split(|c: char| !c.is_ascii_digit());
    let first = numbers.next()?;
    let (hours, minutes) = match first.len() {
        1 | 2 => (first, numbers.next().unwrap_or("0")),
        _ => (first.get(..2)?, first.get(2..4)?),
    };
    Some(i64::from(hours.parse::<u8>().ok()?) * 60 + i64::from(minutes.parse::<u8>().ok()?))
}

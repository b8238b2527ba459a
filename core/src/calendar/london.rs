//! Local time in Europe/London, to which the clock times of policies refer.

use chrono::{DateTime, FixedOffset, NaiveDateTime, Offset as _, TimeDelta, Utc};

/// Each change of the clocks as Unix time, with the seconds by which London is ahead of UTC from then on.
const CHANGES: &[(i64, i32)] = include!(concat!(env!("OUT_DIR"), "/london.rs"));

/// The local date and time of a moment.
pub fn local(moment: DateTime<Utc>) -> NaiveDateTime {
    let utc = moment.naive_utc();
    utc.checked_add_offset(offset(moment.timestamp())).unwrap_or(utc)
}

/// The moment of a local date and time. A time that the clock change skips is moved an hour later; a time that occurs
/// twice is read as the earlier one.
pub fn moment(local: NaiveDateTime) -> DateTime<FixedOffset> {
    earliest(local)
        .or_else(|| earliest(local.checked_add_signed(TimeDelta::hours(1))?))
        .unwrap_or_else(|| local.and_utc().fixed_offset())
}

/// The local date and time as RFC 3339 text with its offset, such as `2025-06-19T13:00:00+01:00`.
pub fn text(local: NaiveDateTime) -> String {
    moment(local).to_rfc3339_opts(chrono::SecondsFormat::Secs, false)
}

/// Parses an RFC 3339 time with a zone into local London time. Seconds are optional, and a time without a zone is
/// local.
pub fn parse(text: &str) -> Option<NaiveDateTime> {
    if !text.get(..16).is_some_and(|to_the_minute| fits(to_the_minute, "0000-00-00T00:00")) {
        return None;
    }
    let zulu = text.strip_suffix('Z').map(|text| format!("{text}+00:00"));
    let to_the_minute = zulu.as_deref().unwrap_or(text);
    if let Ok(moment) = DateTime::parse_from_rfc3339(text)
        .or_else(|_| DateTime::parse_from_str(to_the_minute, "%Y-%m-%dT%H:%M%:z"))
    {
        return Some(local(moment.to_utc()));
    }
    ["%Y-%m-%dT%H:%M:%S", "%Y-%m-%dT%H:%M"]
        .iter()
        .find_map(|format| NaiveDateTime::parse_from_str(text, format).ok())
}

/// Whether a text matches a shape: a digit for each `0`, and every other character as it is. Chrono alone would also
/// accept one-digit numbers, signs and blanks.
pub(crate) fn fits(text: &str, shape: &str) -> bool {
    text.len() == shape.len()
        && text
            .bytes()
            .zip(shape.bytes())
            .all(|(own, wanted)| if wanted == b'0' { own.is_ascii_digit() } else { own == wanted })
}

/// The first moment at which the clocks show this local time. It tries the UTC offset of the day before, then of the day after.
fn earliest(local: NaiveDateTime) -> Option<DateTime<FixedOffset>> {
    const DAY: i64 = 24 * 60 * 60;
    let about = local.and_utc().timestamp();
    [offset(about - DAY), offset(about + DAY)]
        .into_iter()
        .filter_map(|offset| local.and_local_timezone(offset).single())
        .find(|moment| offset(moment.timestamp()) == *moment.offset())
}

fn offset(unix_time: i64) -> FixedOffset {
    let passed = CHANGES.partition_point(|(from, _)| *from <= unix_time);
    let last = CHANGES.get(passed.saturating_sub(1));
    last.and_then(|(_, ahead)| FixedOffset::east_opt(*ahead)).unwrap_or(Utc.fix())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use chrono_tz::Europe::London;

    use super::*;

    #[test]
    fn the_table_agrees_with_the_time_zone_database() {
        let around = [-7200, -3601, -3600, -1, 0, 1, 3599, 3600, 7199, 7200, 10_800];
        let near_changes = CHANGES.iter().skip(1).flat_map(|(at, _)| around.map(|by| at + by));
        let days = (-6_000_000_000..8_000_000_000_i64).step_by(86_399);
        for unix_time in near_changes.chain(days) {
            let utc = DateTime::from_timestamp(unix_time, 0).unwrap();
            assert_eq!(local(utc), utc.with_timezone(&London).naive_local(), "{utc}");
            let shown = utc.naive_utc();
            let wanted = shown.and_local_timezone(London).earliest().map(|at| at.fixed_offset());
            assert_eq!(earliest(shown), wanted, "{shown}");
        }
    }

    #[test]
    fn a_skipped_time_is_an_hour_later_and_a_repeated_one_is_the_first() {
        assert_eq!(text("2026-03-29T01:30:00".parse().unwrap()), "2026-03-29T02:30:00+01:00");
        let twice = "2026-10-25T01:30:00".parse().unwrap();
        assert_eq!(text(twice), "2026-10-25T01:30:00+01:00");
    }

    #[test]
    fn local_times_follow_the_clock_changes() {
        assert_eq!(text("2025-06-19T13:00:00".parse().unwrap()), "2025-06-19T13:00:00+01:00");
        assert_eq!(text("2025-12-18T13:00:00".parse().unwrap()), "2025-12-18T13:00:00+00:00");
        assert_eq!(parse("2025-06-19T12:00:00Z").unwrap().to_string(), "2025-06-19 13:00:00");
        assert_eq!(parse("2025-06-19T13:01").unwrap().to_string(), "2025-06-19 13:01:00");
        for text in ["2025-06-19T13:01+01:00", "2025-06-19T12:01Z"] {
            assert_eq!(parse(text).unwrap().to_string(), "2025-06-19 13:01:00");
        }
        assert!(parse("2025-06-31T13:01").is_none());
        for text in ["2025-06-1T13:01", "2025-06-19T1:01", "2025-06-19T13:1Z", "2025-06-19"] {
            assert!(parse(text).is_none(), "{text}");
        }
        assert!(parse("2025-06-31T13:01Z").is_none());
    }
}

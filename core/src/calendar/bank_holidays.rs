//! The bank holidays of England and Wales: the days that the law sets every year, and those that a proclamation added or
//! moved.
//!
//! Sources: Banking and Financial Dealings Act 1971, section 1 and schedule 1; the published list at
//! www.gov.uk/bank-holidays. A test compares every year from 1995 to 2028 with that list.
//! Days that are proclaimed after this version was built come from the [configuration](super::proclaimed).

use std::sync::OnceLock;

use chrono::{Datelike, Days, NaiveDate, Weekday};

use super::pattern::last_weekday;
use super::proclaimed;

/// Years whose bank holidays are computed once and cached, because every deadline in working days checks them day by
/// day.
const KEPT: std::ops::RangeInclusive<i32> = 1950..=2150;

/// A month and a day in it.
type DayOfYear = (u32, u32);

/// Days proclaimed for one year: the year, the day, and the usual bank holiday that it replaced.
const PROCLAIMED: &[(i32, DayOfYear, Option<DayOfYear>)] = &[
    // Fifty years since VE Day.
    (1995, (5, 8), Some((5, 1))),
    // The end of the millennium.
    (1999, (12, 31), None),
    // The Golden Jubilee.
    (2002, (6, 3), None),
    (2002, (6, 4), Some((5, 27))),
    // A royal wedding.
    (2011, (4, 29), None),
    // The Diamond Jubilee.
    (2012, (6, 4), Some((5, 28))),
    (2012, (6, 5), None),
    // Seventy-five years since VE Day.
    (2020, (5, 8), Some((5, 4))),
    // The Platinum Jubilee.
    (2022, (6, 2), Some((5, 30))),
    (2022, (6, 3), None),
    // The state funeral of Queen Elizabeth II.
    (2022, (9, 19), None),
    // The coronation of King Charles III.
    (2023, (5, 8), None),
];

/// Whether the day is a bank holiday, a substitute day included.
pub fn is_bank_holiday(day: NaiveDate) -> bool {
    static YEARS: OnceLock<Vec<Vec<NaiveDate>>> = OnceLock::new();
    if let Some(answer) = proclaimed::current().answer(day) {
        return answer;
    }
    let year = day.year();
    let kept = usize::try_from(year - KEPT.start())
        .ok()
        .and_then(|at| YEARS.get_or_init(|| KEPT.map(published).collect()).get(at));
    match kept {
        Some(days) => days.contains(&day),
        None => published(year).contains(&day),
    }
}

/// The bank holidays of one year in order, with the changes from the configuration.
pub fn in_year(year: i32) -> Vec<NaiveDate> {
    proclaimed::current().apply(year, published(year))
}

/// The bank holidays of one year as far as this version knows them, in order.
fn published(year: i32) -> Vec<NaiveDate> {
    let mut days = usual(year);
    for (_, added, replaced) in PROCLAIMED.iter().filter(|(of, ..)| *of == year) {
        let on = |(month, day): DayOfYear| NaiveDate::from_ymd_opt(year, month, day);
        if let Some(replaced) = replaced.and_then(on) {
            days.retain(|day| *day != replaced);
        }
        days.extend(on(*added));
    }
    days.sort_unstable();
    days
}

/// The bank holidays that a year has without any proclamation.
fn usual(year: i32) -> Vec<NaiveDate> {
    let mut days = Vec::with_capacity(10);
    if let Some(new_year) = NaiveDate::from_ymd_opt(year, 1, 1) {
        days.push(substitute(new_year, &[]));
    }
    if let Some(easter) = easter_sunday(year) {
        days.extend(easter.checked_sub_days(Days::new(2)));
        days.extend(easter.checked_add_days(Days::new(1)));
    }
    days.extend(NaiveDate::from_weekday_of_month_opt(year, 5, Weekday::Mon, 1));
    days.extend(last_weekday(year, 5, Weekday::Mon));
    days.extend(last_weekday(year, 8, Weekday::Mon));
    if let Some(christmas) = NaiveDate::from_ymd_opt(year, 12, 25) {
        let boxing = christmas.succ_opt().unwrap_or(christmas);
        // If Christmas Day falls on a weekend and Boxing Day does not, Boxing Day keeps its day and the substitute for
        // Christmas Day follows it.
        let (first, second) = if is_weekend(christmas) && !is_weekend(boxing) {
            (substitute(christmas, &[boxing]), boxing)
        } else {
            let first = substitute(christmas, &[]);
            (first, substitute(boxing, &[first]))
        };
        days.push(first);
        days.push(second);
    }
    days
}

/// Easter Sunday of a year in the Gregorian calendar (algorithm of Meeus, Jones and Butcher).
pub fn easter_sunday(year: i32) -> Option<NaiveDate> {
    let a = year.rem_euclid(19);
    let (b, c) = (year.div_euclid(100), year.rem_euclid(100));
    let (d, e) = (b / 4, b % 4);
    let f = (b + 8) / 25;
    let g = (b - f + 1) / 3;
    let h = (19 * a + b - d - g + 15) % 30;
    let (i, k) = (c / 4, c % 4);
    let l = (32 + 2 * e + 2 * i - h - k) % 7;
    let m = (a + 11 * h + 22 * l) / 451;
    let month = (h + l - 7 * m + 114) / 31;
    let day = (h + l - 7 * m + 114) % 31 + 1;
    NaiveDate::from_ymd_opt(year, u32::try_from(month).ok()?, u32::try_from(day).ok()?)
}

fn is_weekend(day: NaiveDate) -> bool {
    matches!(day.weekday(), Weekday::Sat | Weekday::Sun)
}

/// The day itself, or the next free weekday if it falls on a weekend or on a day that is already taken.
fn substitute(day: NaiveDate, taken: &[NaiveDate]) -> NaiveDate {
    let mut moved = day;
    while is_weekend(moved) || taken.contains(&moved) {
        match moved.succ_opt() {
            Some(next) => moved = next,
            None => return day,
        }
    }
    moved
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    /// The published list, substitute days included. Each line has a year, then the month and day of each bank holiday.
    const LIST: &str = "
1995 01-02 04-14 04-17 05-08 05-29 08-28 12-25 12-26
1996 01-01 04-05 04-08 05-06 05-27 08-26 12-25 12-26
1997 01-01 03-28 03-31 05-05 05-26 08-25 12-25 12-26
1998 01-01 04-10 04-13 05-04 05-25 08-31 12-25 12-28
1999 01-01 04-02 04-05 05-03 05-31 08-30 12-27 12-28 12-31
2000 01-03 04-21 04-24 05-01 05-29 08-28 12-25 12-26
2001 01-01 04-13 04-16 05-07 05-28 08-27 12-25 12-26
2002 01-01 03-29 04-01 05-06 06-03 06-04 08-26 12-25 12-26
2003 01-01 04-18 04-21 05-05 05-26 08-25 12-25 12-26
2004 01-01 04-09 04-12 05-03 05-31 08-30 12-27 12-28
2005 01-03 03-25 03-28 05-02 05-30 08-29 12-26 12-27
2006 01-02 04-14 04-17 05-01 05-29 08-28 12-25 12-26
2007 01-01 04-06 04-09 05-07 05-28 08-27 12-25 12-26
2008 01-01 03-21 03-24 05-05 05-26 08-25 12-25 12-26
2009 01-01 04-10 04-13 05-04 05-25 08-31 12-25 12-28
2010 01-01 04-02 04-05 05-03 05-31 08-30 12-27 12-28
2011 01-03 04-22 04-25 04-29 05-02 05-30 08-29 12-26 12-27
2012 01-02 04-06 04-09 05-07 06-04 06-05 08-27 12-25 12-26
2013 01-01 03-29 04-01 05-06 05-27 08-26 12-25 12-26
2014 01-01 04-18 04-21 05-05 05-26 08-25 12-25 12-26
2015 01-01 04-03 04-06 05-04 05-25 08-31 12-25 12-28
2016 01-01 03-25 03-28 05-02 05-30 08-29 12-26 12-27
2017 01-02 04-14 04-17 05-01 05-29 08-28 12-25 12-26
2018 01-01 03-30 04-02 05-07 05-28 08-27 12-25 12-26
2019 01-01 04-19 04-22 05-06 05-27 08-26 12-25 12-26
2020 01-01 04-10 04-13 05-08 05-25 08-31 12-25 12-28
2021 01-01 04-02 04-05 05-03 05-31 08-30 12-27 12-28
2022 01-03 04-15 04-18 05-02 06-02 06-03 08-29 09-19 12-26 12-27
2023 01-02 04-07 04-10 05-01 05-08 05-29 08-28 12-25 12-26
2024 01-01 03-29 04-01 05-06 05-27 08-26 12-25 12-26
2025 01-01 04-18 04-21 05-05 05-26 08-25 12-25 12-26
2026 01-01 04-03 04-06 05-04 05-25 08-31 12-25 12-28
2027 01-01 03-26 03-29 05-03 05-31 08-30 12-27 12-28
2028 01-03 04-14 04-17 05-01 05-29 08-28 12-25 12-26";

    #[test]
    fn every_year_from_1995_to_2028_is_as_published() {
        let mut years = 0;
        for line in LIST.trim().lines() {
            let (year, expected) = line.split_once(' ').unwrap();
            let days: Vec<String> = in_year(year.parse().unwrap())
                .iter()
                .map(|day| day.format("%m-%d").to_string())
                .collect();
            assert_eq!(days.join(" "), expected, "{year}");
            years += 1;
        }
        assert_eq!(years, 34);
    }

    #[test]
    fn a_moved_bank_holiday_is_no_longer_on_its_usual_day() {
        let is_one = |day: &str| is_bank_holiday(day.parse().unwrap());
        for (moved, usual) in [
            ("1995-05-08", "1995-05-01"),
            ("2002-06-04", "2002-05-27"),
            ("2012-06-04", "2012-05-28"),
            ("2020-05-08", "2020-05-04"),
            ("2022-06-02", "2022-05-30"),
        ] {
            assert!(is_one(moved) && !is_one(usual), "{moved}");
        }
        for added in ["1999-12-31", "2011-04-29", "2012-06-05", "2022-09-19"] {
            assert!(is_one(added), "{added}");
        }
        assert!(!is_one("2024-05-08") && !is_one("2011-04-28"));
    }

    #[test]
    fn a_christmas_day_on_a_sunday_has_its_substitute_after_boxing_day() {
        let days = in_year(2033);
        assert_eq!(days[6..], ["2033-12-26", "2033-12-27"].map(|day| day.parse().unwrap()));
    }
}

//! Reads dates as people, databases and spreadsheets write them.
//!
//! Most formats are unambiguous: `2025-02-03`, `03-Feb-2025`, a spreadsheet's serial number. `03/02/2025` can be two
//! different days, so both readings are kept until the whole file has shown in which order it writes day and month
//! ([`crate::survey`]).

mod zone;

use chrono::{Datelike as _, Days, Month, NaiveDate};
use permanence_core::care::PartialDate;

use zone::Time;

/// The order in which a file writes day and month.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Order {
    /// `03/02/2025` is 3 February.
    DayFirst,
    /// `03/02/2025` is 2 March.
    MonthFirst,
}

/// The content of a cell that should contain a date.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DateCell {
    Blank,
    /// A date in an unambiguous format.
    Day(NaiveDate),
    /// A date in numbers whose order depends on the file. A reading that is not a valid day is `None`; at least one of
    /// them is valid.
    Numbers {
        /// The day, if the first number is the day of the month.
        day_first: Option<NaiveDate>,
        /// The day, if the first number is the month.
        month_first: Option<NaiveDate>,
    },
    Unusable,
}

impl DateCell {
    /// The day, if the file uses this order.
    pub fn day(self, order: Order) -> Option<NaiveDate> {
        match (self, order) {
            (Self::Day(day), _) => Some(day),
            (Self::Numbers { day_first, .. }, Order::DayFirst) => day_first,
            (Self::Numbers { month_first, .. }, Order::MonthFirst) => month_first,
            (Self::Blank | Self::Unusable, _) => None,
        }
        .filter(|day| !is_placeholder(*day))
    }

    /// Whether this is a date that systems write when there is none.
    pub fn is_placeholder(self) -> bool {
        match self {
            Self::Day(day) => is_placeholder(day),
            Self::Numbers { day_first, month_first } => {
                day_first.or(month_first).is_some_and(is_placeholder)
            }
            Self::Blank | Self::Unusable => false,
        }
    }

    fn at(self, time: Time) -> Self {
        let moved = |day| if is_placeholder(day) { day } else { time.day_in_england(day) };
        match self {
            Self::Day(day) => Self::Day(moved(day)),
            Self::Numbers { day_first, month_first } => Self::Numbers {
                day_first: day_first.map(moved),
                month_first: month_first.map(moved),
            },
            Self::Blank | Self::Unusable => self,
        }
    }
}

/// Two-digit years after this one belong to the last century: no one in a return was born before 1950.
const PIVOT: i32 = 50;

/// Years outside this range are typing errors.
const YEARS: std::ops::RangeInclusive<i32> = 1900..=2100;

/// Serial numbers that are read as dates: 1950 to 2064.
const SERIALS: std::ops::RangeInclusive<u64> = 18_264..=60_000;

/// Reads a cell.
pub fn written(text: &str) -> DateCell {
    let text = text.trim();
    if text.is_empty() {
        return DateCell::Blank;
    }
    // Three more placeholders: the date of zeros, the date that a formula makes of an empty cell, and the serial number of 31
    // December 9999.
    let zeros = ["0000-00-00", "0000-00-00 00:00:00", "00/00/0000", "0", "00/01/1900"];
    if zeros.contains(&text) || ["2958465", "2958465.0"].contains(&text) {
        return DateCell::Day(NaiveDate::MAX);
    }
    let parts = DateParts::of(text);
    parts.and_then(|parts| Some(parts.read()?.at(parts.time))).unwrap_or(DateCell::Unusable)
}

/// Whether a day stands for "no date": the first or last day of a database or spreadsheet, or a far day that people commonly
/// choose. Other far days are typing errors.
fn is_placeholder(day: NaiveDate) -> bool {
    matches!(
        (day.year(), day.month(), day.day()),
        (9999.., ..)
            | (2099 | 2100 | 2199 | 2999 | 3000 | 4000 | 4712, 12, 31)
            | (1 | 1753 | 1900 | 2099 | 2100 | 2999 | 3000 | 4000, 1, 1)
            | (1899, 12, 30 | 31)
            | (2079, 6, 6)
    )
}

/// The parts of a date: up to three numbers, one of which may be the name of a month.
#[derive(Default)]
struct DateParts<'a> {
    numbers: [&'a str; 3],
    count: usize,
    /// The month, if it is written as a name, and how many numbers come before it.
    named: Option<(u32, usize)>,
    time: Time,
}

impl<'a> DateParts<'a> {
    fn of(text: &'a str) -> Option<Self> {
        let mut parts = Self::default();
        let mut rest = text;
        while let Some(start) = rest.find(|c: char| c.is_ascii_alphanumeric()) {
            let (gap, from) = rest.split_at(start);
            if !gap.chars().all(is_separator) {
                return None;
            }
            let is_digit = from.starts_with(|c: char| c.is_ascii_digit());
            let end = from
                .find(|c: char| !c.is_ascii_alphanumeric() || c.is_ascii_digit() != is_digit)
                .unwrap_or(from.len());
            let (word, after) = from.split_at(end);
            rest = after;
            if parts.is_whole() {
                // After a complete date comes the time of day; after a serial number, its decimals.
                let decimals = parts.count == 1 && is_digit && rest.is_empty();
                parts.time = if decimals { Time::Local } else { Time::read(from)? };
                return Some(parts);
            }
            if is_digit {
                *parts.numbers.get_mut(parts.count)? = word;
                parts.count += 1;
            } else if let Some(month) = month(word) {
                if parts.named.is_some() {
                    return None;
                }
                parts.named = Some((month, parts.count));
            } else if !is_filler(word) {
                return None;
            }
        }
        rest.chars().all(is_separator).then_some(parts)
    }

    fn is_whole(&self) -> bool {
        self.count + usize::from(self.named.is_some()) == 3
            || (self.count == 1 && self.named.is_none() && self.numbers[0].len() > 4)
    }

    fn read(&self) -> Option<DateCell> {
        let [first, second, third] = self.numbers;
        match (self.count, self.named) {
            (3, None) if first.len() == 4 => day(first, number(second)?, third).map(DateCell::Day),
            (3, None) if second.len() <= 2 && first.len() <= 2 => {
                let day_first = day(third, number(second)?, first);
                let month_first = day(third, number(first)?, second);
                match (day_first, month_first) {
                    (None, None) => None,
                    (Some(one), Some(other)) if one == other => Some(DateCell::Day(one)),
                    _ => Some(DateCell::Numbers { day_first, month_first }),
                }
            }
            (2, Some((month, _))) if first.len() == 4 => {
                day(first, month, second).map(DateCell::Day)
            }
            (2, Some((month, _))) => day(second, month, first).map(DateCell::Day),
            (1, None) => self.run_together(first),
            _ => None,
        }
    }

    /// `20250203`, `03022025` or the serial number of a spreadsheet.
    fn run_together(&self, digits: &str) -> Option<DateCell> {
        match digits.len() {
            8 => {
                let (year, rest) = digits.split_at(4);
                let (month, last) = rest.split_at(2);
                let year_first = number(month).and_then(|month| day(year, month, last));
                let (first, rest) = digits.split_at(2);
                let (second, year) = rest.split_at(2);
                let year_last = number(second).and_then(|month| day(year, month, first));
                match (year_first, year_last) {
                    (Some(day), None) | (None, Some(day)) => Some(DateCell::Day(day)),
                    _ => None,
                }
            }
            5 => {
                let serial = digits.parse().ok().filter(|days| SERIALS.contains(days))?;
                let epoch = NaiveDate::from_ymd_opt(1899, 12, 30)?;
                epoch.checked_add_days(Days::new(serial)).map(DateCell::Day)
            }
            _ => None,
        }
    }
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || matches!(c, '/' | '-' | '.' | ',' | '\u{2010}'..='\u{2015}')
}

/// Words that may accompany a date: weekdays, and the suffixes of `3rd` and `21st`.
fn is_filler(word: &str) -> bool {
    const DAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    let word = word.to_ascii_lowercase();
    matches!(word.as_str(), "st" | "nd" | "rd" | "th" | "of")
        || word.get(..3).is_some_and(|start| {
            DAYS.contains(&start) && (word.len() == 3 || word.ends_with("day"))
        })
}

fn month(word: &str) -> Option<u32> {
    let name = if word.eq_ignore_ascii_case("sept") { "sep" } else { word };
    Some(name.parse::<Month>().ok()?.number_from_month())
}

fn number(digits: &str) -> Option<u32> {
    digits.parse().ok()
}

fn day(year: &str, month: u32, day: &str) -> Option<NaiveDate> {
    if day.len() > 2 {
        return None;
    }
    let in_year = |year| NaiveDate::from_ymd_opt(year, month, number(day)?);
    match full_year(year) {
        Some(year) => in_year(year),
        None => in_year(year.parse().ok()?).filter(|day| year.len() == 4 && is_placeholder(*day)),
    }
}

fn full_year(digits: &str) -> Option<i32> {
    let year: i32 = digits.parse().ok()?;
    match digits.len() {
        4 => Some(year).filter(|year| YEARS.contains(year)),
        2 if year <= PIVOT => Some(2000 + year),
        2 => Some(1900 + year),
        _ => None,
    }
}

/// Reads a date of which parts may be unknown, written `zz/mm/yyyy`, `zz/zz/yyyy` or `zz/zz/zzzz`. Returns `Ok(None)`
/// if even the year is unknown.
///
/// # Errors
/// If the text is not such a date.
pub fn partial(text: &str, order: Order) -> Result<Option<PartialDate>, ()> {
    let lower = text.trim().to_ascii_lowercase();
    if !lower.contains('z') {
        let day = match written(&lower) {
            DateCell::Blank => return Ok(None),
            written => written.day(order).ok_or(())?,
        };
        let (year, month, day) = (day.year(), Some(day.month()), Some(day.day()));
        return Ok(Some(PartialDate { year, month, day }));
    }
    let parts: Vec<&str> = lower.split(['/', '-', '.']).collect();
    let [first, second, year] = parts[..] else {
        return Err(());
    };
    let unknown = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte == b'z');
    if unknown(year) {
        return Ok(None);
    }
    let (day, month) = if order == Order::DayFirst { (first, second) } else { (second, first) };
    let year = full_year(year).ok_or(())?;
    match (unknown(day), unknown(month)) {
        (true, true) => Ok(Some(PartialDate { year, month: None, day: None })),
        (true, false) => {
            let month = number(month).filter(|month| (1..=12).contains(month));
            month.map(|month| Some(PartialDate { year, month: Some(month), day: None })).ok_or(())
        }
        _ => Err(()),
    }
}

#[cfg(test)]
mod tests;

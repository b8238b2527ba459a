//! Reads hints about the collection year from the names of files and folders. A hint only chooses between the years
//! that the dates in the file allow; it never overrules them.

use chrono::NaiveDate;
use permanence_core::care::CollectionYear;

use super::dates::{self, Order};

/// The years that a name may refer to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Hint {
    /// `2024-25`: one collection year.
    One(CollectionYear),
    /// `2025`: some councils name the return after its first calendar year; the department uses the second.
    Either(i32),
    /// `2025-04-07`: the day on which the files were produced, in that year or soon after its end.
    Drawn(NaiveDate),
}

impl Hint {
    pub(super) fn allows(self, year: CollectionYear) -> bool {
        match self {
            Self::One(one) => year == one,
            Self::Either(either) => (either - 1..=either).contains(&year.first_year()),
            Self::Drawn(day) => {
                let drawn = CollectionYear::holding(day);
                year == drawn || year == drawn.previous()
            }
        }
    }
}

/// The year that a path hints at: in the file name, or else in the nearest folder that has a hint.
pub(super) fn hint(path: &str) -> Option<Hint> {
    let parts: Vec<&str> = path.split(['/', '\\']).collect();
    let is_short = |part: &str| part.len() == 2 && part.bytes().all(|b| b.is_ascii_digit());
    (0..parts.len()).rev().find_map(|place| {
        let part = parts.get(place)?;
        // In `24/25/episodes.csv` the slash of the year has created two folders.
        let before = place.checked_sub(1).and_then(|place| parts.get(place));
        match before.filter(|before| is_short(before) && is_short(part)) {
            Some(before) => in_text(&format!("{before}-{part}")),
            None => in_text(part),
        }
    })
}

/// The hint in one name; the most precise kind is tried first.
fn in_text(text: &str) -> Option<Hint> {
    let runs = runs(text);
    // The `12-13` of `2026-12-13` is a month and a day, not the year 2012-13.
    let is_of_a_date = |place: usize| {
        let mut around =
            (place.saturating_sub(1)..=place).filter_map(|start| runs.get(start..start + 3));
        around.any(|three| with_full_year(three).is_some())
    };
    let pairs = runs.iter().zip(runs.iter().skip(1)).enumerate();
    let spans = pairs.filter(|(place, (first, second))| {
        second.joined && (first.digits.len() == 4 || !is_of_a_date(*place))
    });
    let one = spans
        .filter_map(|(_, (first, second))| span(first.digits, second.digits))
        .next()
        .or_else(|| runs.iter().find_map(|run| run_together(run.digits)));
    // A date with a full year comes first: the `8` of `list 8 04-05-2026` is not a day.
    let drawn = || {
        runs.windows(3)
            .find_map(with_full_year)
            .or_else(|| (0..runs.len()).find_map(|place| drawn(runs.get(place..)?)))
    };
    let single = || {
        runs.iter().find_map(|run| {
            let year: i32 = run.digits.parse().ok()?;
            (run.digits.len() == 4 && (1990..=2100).contains(&year)).then_some(Hint::Either(year))
        })
    };
    one.map(Hint::One).or_else(drawn).or_else(single)
}

/// A group of digits in a name.
struct Run<'a> {
    digits: &'a str,
    /// Whether exactly one separator is between the previous digits and these.
    joined: bool,
}

fn runs(text: &str) -> Vec<Run<'_>> {
    let mut runs = Vec::new();
    let mut gap = "";
    let mut rest = text;
    while let Some(start) = rest.find(|c: char| c.is_ascii_digit()) {
        let (before, from) = rest.split_at(start);
        gap = if runs.is_empty() { gap } else { before };
        let end = from.find(|c: char| !c.is_ascii_digit()).unwrap_or(from.len());
        let (digits, after) = from.split_at(end);
        let joined = gap.chars().count() == 1 && !gap.starts_with(char::is_alphabetic);
        runs.push(Run { digits, joined });
        rest = after;
    }
    runs
}

/// `2024-25`, `2024-2025` or `24-25`.
fn span(first: &str, second: &str) -> Option<CollectionYear> {
    let (from, to): (i32, i32) = (first.parse().ok()?, second.parse().ok()?);
    let from = match first.len() {
        4 => from,
        2 => from + if from >= 90 { 1900 } else { 2000 },
        _ => return None,
    };
    let follows = match second.len() {
        2 => to == (from + 1).rem_euclid(100),
        4 => first.len() == 4 && to == from + 1,
        _ => false,
    };
    (follows && (1990..=2100).contains(&from)).then_some(CollectionYear::starting(from))
}

/// `202425` or `20242025`.
fn run_together(digits: &str) -> Option<CollectionYear> {
    let (first, second) = digits.split_at_checked(4)?;
    span(first, second)
}

/// The day on which the files were produced, written as one group of digits or as three.
fn drawn(runs: &[Run<'_>]) -> Option<Hint> {
    let text = match runs {
        [one, ..] if one.digits.len() == 8 => one.digits.to_owned(),
        [first, second, third, ..] if second.joined && third.joined => {
            format!("{}-{}-{}", first.digits, second.digits, third.digits)
        }
        _ => return None,
    };
    dates::written(&text).day(Order::DayFirst).map(Hint::Drawn)
}

fn with_full_year(three: &[Run<'_>]) -> Option<Hint> {
    drawn(three).filter(|_| three.iter().any(|run| run.digits.len() == 4))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn a_year_is_found_in_every_format() {
        let one = |year| Some(Hint::One(CollectionYear::starting(year)));
        let drawn = |day: &str| Some(Hint::Drawn(day.parse().unwrap()));
        for (path, expected) in [
            ("episodes 24-25.csv", one(2024)),
            ("24/25/episodes.csv", one(2024)),
            ("Returns 2026/2024-25/episodes.csv", one(2024)),
            ("episodes_202425.csv", one(2024)),
            ("SSDA903 2024_2025.xlsx", one(2024)),
            ("20242025/header.csv", one(2024)),
            ("2025-26 drawn on 7 April/reviews.csv", one(2025)),
            ("99-00.csv", one(1999)),
            ("SSDA903_2020_episodes.csv", Some(Hint::Either(2020))),
            ("Returns 2026/episodes.csv", Some(Hint::Either(2026))),
            ("episodes 14032025.csv", drawn("2025-03-14")),
            ("episodes 2025-04-07.csv", drawn("2025-04-07")),
            ("20250407/episodes.csv", drawn("2025-04-07")),
            ("list 8 2026-12-13.csv", drawn("2026-12-13")),
            ("list 8 04-05-2026.csv", drawn("2026-05-04")),
            ("ssda903.csv", None),
            ("Current year/episodes (2).csv", None),
            ("episodes 12-31.csv", None),
        ] {
            assert_eq!(hint(path), expected, "{path}");
        }
    }

    #[test]
    fn a_name_allows_the_years_that_it_may_refer_to() {
        let allowed = |hint: Hint| -> Vec<i32> {
            (2020..2030).filter(|year| hint.allows(CollectionYear::starting(*year))).collect()
        };
        assert_eq!(allowed(Hint::Either(2025)), [2024, 2025]);
        assert_eq!(allowed(Hint::Drawn("2025-04-07".parse().unwrap())), [2024, 2025]);
        assert_eq!(allowed(Hint::One(CollectionYear::starting(2024))), [2024]);
    }
}

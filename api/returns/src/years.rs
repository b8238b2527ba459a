//! Determines the collection year of each table, and the order in which it writes day and month.
//!
//! A return does not state its year, but its dates show it: reviews and the ends of episodes are in the year of the
//! return. If no child arrived, left or had a review yet, several years are possible. Then the name of the file or
//! folder decides. If it does not, the files are rejected, because a wrong year would replace the data of another
//! return.
//!
//! In the first weeks of a year, an extract with the child's whole history has so few dates of that year that they look like
//! typing errors. It belongs to the year of its day if its records go on up to that day.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::care::{CollectionYear, Coverage};
use serde::{Deserialize, Serialize};

use super::dates::Order;
use super::format::Table;
use super::names::{self, Hint};
use super::survey::{OrderEvidence, Survey, Tally, Years};

/// How the collection year of a table was determined.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum YearFrom {
    Stated,
    /// The table's reviews, or the ends of its episodes, are in that year.
    Dates,
    /// The table's dates allow several years, and its name refers to one of them.
    Name,
    /// The table's dates allow several years; this is the year of the latest date.
    LatestDate,
    /// The table has no dates that show a year; the other files are of this year.
    OtherFiles,
}

/// A table whose year and date order are to be determined.
pub(super) struct TableDates<'a> {
    pub(super) file: &'a str,
    /// The text in the table's column for the year.
    pub(super) cell: Option<&'a str>,
    pub(super) stated: Option<CollectionYear>,
    pub(super) table: Table,
    pub(super) survey: &'a Survey,
}

/// How a table is to be read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Verdict {
    pub(super) order: Order,
    pub(super) year: Option<(CollectionYear, YearFrom)>,
    pub(super) doubt: Option<Doubt>,
}

impl Verdict {
    /// The result for a table that does not belong to a collection year.
    pub(super) fn without_year(self) -> Self {
        let is_of_order = |doubt: &Doubt| matches!(doubt, Doubt::OrderMixed | Doubt::OrderUnknown);
        Self { year: None, doubt: self.doubt.filter(is_of_order), ..self }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Doubt {
    /// Some dates have the day first, others have the month first.
    OrderMixed,
    /// The table's dates are valid in either order, and the other files use different orders.
    OrderUnknown,
    /// The table may belong to one of several years, and one of these is already imported.
    YearUnknown,
    /// The table's name refers to another year than its dates. The table is still used.
    NameDiffers,
}

impl Doubt {
    pub(super) fn refuses(self) -> bool {
        self != Self::NameDiffers
    }
}

/// Identifies tables that belong together: those whose names have the same year, or those in one workbook or one
/// folder.
type Key<'a> = (Option<Hint>, &'a str);

fn keys<'a>(parts: &[TableDates<'a>]) -> Vec<Key<'a>> {
    let tables = parts.iter().counts_by(|part| book(part.file));
    let key = |part: &TableDates<'a>| {
        let cell = part.cell.and_then(names::hint);
        let hint = cell.or_else(|| names::hint(part.file));
        let book = book(part.file);
        match hint {
            Some(hint) => (Some(hint), ""),
            None if tables.get(book).is_some_and(|tables| *tables > 1) => (None, book),
            None => (None, folder(book)),
        }
    };
    parts.iter().map(key).collect()
}

/// The folder of a file; empty if it is not in a folder.
pub(super) fn folder(file: &str) -> &str {
    let end = file.rfind(['/', '\\']);
    end.and_then(|end| file.get(..end)).unwrap_or_default()
}

fn book(name: &str) -> &str {
    let sheet = name.rfind(" [").filter(|_| name.ends_with(']'));
    sheet.and_then(|start| name.get(..start)).unwrap_or(name)
}

/// Determines year and date order of all tables of one import.
pub(super) fn judge(
    parts: &[TableDates<'_>],
    today: NaiveDate,
    earlier: &Coverage,
) -> Vec<Verdict> {
    let keys = keys(parts);
    let mut verdicts = orders(parts, &keys);
    let mut groups: BTreeMap<Key<'_>, Vec<usize>> = BTreeMap::new();
    for (place, key) in keys.iter().enumerate() {
        groups.entry(*key).or_default().push(place);
    }
    let clock = Clock { today, earlier };
    // Groups whose dates show their year are processed first: the years of the others depend on them.
    let mut found: Vec<(Vec<usize>, YearEvidence)> = Vec::new();
    for (key, places) in groups {
        for places in apart(parts, &verdicts, key, places) {
            let year = clock.year(&together(parts, &verdicts, &places), key.0);
            found.push((places, year));
        }
    }
    let folder_of = |places: &[usize]| {
        let part = places.first().and_then(|place| parts.get(*place));
        part.map_or("", |part| folder(book(part.file)))
    };
    let certain: BTreeSet<(&str, CollectionYear)> = found
        .iter()
        .filter_map(|(places, found)| match found {
            YearEvidence::Year(year, ..) => Some((folder_of(places), *year)),
            _ => None,
        })
        .collect();
    for (places, found) in &mut found {
        if let YearEvidence::From(first) = *found {
            *found = clock.open_ended(first, folder_of(places), &certain);
        }
        for place in places.iter() {
            if let Some(verdict) = verdicts.get_mut(*place) {
                found.write(verdict);
            }
        }
    }
    for (part, verdict) in parts.iter().zip(&mut verdicts) {
        if let Some(stated) = part.stated {
            verdict.year = Some((stated, YearFrom::Stated));
            verdict.doubt = verdict
                .doubt
                .filter(|doubt| !matches!(doubt, Doubt::YearUnknown | Doubt::NameDiffers));
        }
    }
    companions(&keys, &mut verdicts);
    verdicts
}

/// The date order of each table: its own, or that of the related tables.
fn orders(parts: &[TableDates<'_>], keys: &[Key<'_>]) -> Vec<Verdict> {
    let shown: Vec<OrderEvidence> = parts.iter().map(|part| part.survey.order()).collect();
    let orders_of = |wanted: Option<&Key<'_>>| {
        let related = shown.iter().zip(keys).filter(|(_, key)| wanted.is_none_or(|it| it == *key));
        let has =
            |order: &Order| related.clone().any(|(shown, _)| *shown == OrderEvidence::One(*order));
        [Order::DayFirst, Order::MonthFirst].into_iter().filter(has).collect_vec()
    };
    let everywhere = orders_of(None);
    shown
        .iter()
        .zip(keys)
        .map(|(shown, key)| {
            let (order, doubt) = match shown {
                OrderEvidence::One(order) => (*order, None),
                OrderEvidence::Neither => (Order::DayFirst, Some(Doubt::OrderMixed)),
                OrderEvidence::Either => match (&orders_of(Some(key))[..], &everywhere[..]) {
                    ([order], _) | ([], [order]) => (*order, None),
                    // The standard order of the return.
                    ([], []) => (Order::DayFirst, None),
                    _ => (Order::DayFirst, Some(Doubt::OrderUnknown)),
                },
            };
            Verdict { order, year: None, doubt }
        })
        .collect()
}

/// If a group contains the same table for several years, every file is assessed separately.
fn apart(
    parts: &[TableDates<'_>],
    verdicts: &[Verdict],
    key: Key<'_>,
    places: Vec<usize>,
) -> Vec<Vec<usize>> {
    let mut years: BTreeMap<Table, BTreeSet<CollectionYear>> = BTreeMap::new();
    for place in &places {
        if let (Some(part), Some(verdict)) = (parts.get(*place), verdicts.get(*place)) {
            let days = part.survey.years(verdict.order).iter();
            let days: Vec<_> = days.map(|(year, tally)| (*year, *tally)).collect();
            let year = latest(&days, |tally| tally.within);
            years.entry(part.table).or_default().extend(year);
        }
    }
    if key.0.is_none() && years.values().any(|years| years.len() > 1) {
        places.into_iter().map(|place| vec![place]).collect()
    } else {
        vec![places]
    }
}

/// The dates of a group. Tables that show the year more reliably come first: a return contains only the episodes of its
/// own year, while a list of reviews may include earlier years.
fn together(parts: &[TableDates<'_>], verdicts: &[Verdict], places: &[usize]) -> [Years; 3] {
    let mut years = [Years::new(), Years::new(), Years::new()];
    for place in places {
        if let (Some(part), Some(verdict)) = (parts.get(*place), verdicts.get(*place))
            && !verdict.doubt.is_some_and(Doubt::refuses)
        {
            let [episodes, reviews, others] = &mut years;
            let own = match part.table {
                Table::Episodes => episodes,
                Table::Reviews => reviews,
                _ => others,
            };
            for (year, tally) in part.survey.years(verdict.order) {
                own.entry(*year).or_default().add(tally);
            }
        }
    }
    years
}

/// What the dates of a group show.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum YearEvidence {
    Nothing,
    Year(CollectionYear, YearFrom, Option<Doubt>),
    /// This year or a later one.
    From(CollectionYear),
    Doubtful,
}

impl YearEvidence {
    fn write(self, verdict: &mut Verdict) {
        match self {
            Self::Year(year, from, doubt) => {
                verdict.year = Some((year, from));
                verdict.doubt = verdict.doubt.or(doubt);
            }
            Self::Doubtful => verdict.doubt = verdict.doubt.or(Some(Doubt::YearUnknown)),
            Self::Nothing | Self::From(_) => {}
        }
    }
}

struct Clock<'a> {
    today: NaiveDate,
    earlier: &'a Coverage,
}

impl Clock<'_> {
    fn year(&self, tables: &[Years; 3], hint: Option<Hint>) -> YearEvidence {
        let this_year = CollectionYear::holding(self.today);
        let known: Vec<Vec<(CollectionYear, Tally)>> =
            tables.iter().map(|years| past(years, this_year)).collect();
        let shown =
            known.iter().find_map(|years| Some((latest(years, |tally| tally.within)?, years)));
        if let Some(found) = self.running_year(tables, hint, shown.map(|(year, _)| year)) {
            return found;
        }
        if let Some((year, years)) = shown {
            return match hint {
                Some(hint) if !hint.allows(year) => {
                    // The name may refer to a year that has only just begun.
                    let begun = years.iter().any(|(other, tally)| {
                        *other > year && hint.allows(*other) && tally.within > 0
                    });
                    if begun {
                        YearEvidence::Doubtful
                    } else {
                        YearEvidence::Year(year, YearFrom::Dates, Some(Doubt::NameDiffers))
                    }
                }
                _ => YearEvidence::Year(year, YearFrom::Dates, None),
            };
        }
        let starts = |years: &Vec<_>| latest(years, |tally| tally.starts);
        let Some(first) = known.iter().find_map(starts) else {
            return YearEvidence::Nothing;
        };
        let possible = first.first_year()..=this_year.first_year().max(first.first_year());
        let named: Vec<CollectionYear> = possible
            .map(CollectionYear::starting)
            .filter(|year| hint.is_some_and(|hint| hint.allows(*year)))
            .collect();
        match named[..] {
            [year] => YearEvidence::Year(year, YearFrom::Name, None),
            _ if first >= this_year => YearEvidence::Year(first, YearFrom::Dates, None),
            _ => YearEvidence::From(first),
        }
    }

    /// The year of the day of the extract, if it is later than the one that most dates show, and the records go on in it. A
    /// return of the year before has no episode that began later, apart from a typing error.
    fn running_year(
        &self,
        [episodes, reviews, _]: &[Years; 3],
        hint: Option<Hint>,
        shown: Option<CollectionYear>,
    ) -> Option<YearEvidence> {
        let (day, from) = match hint {
            Some(Hint::Drawn(day)) if day <= self.today => (day, YearFrom::Name),
            None => (self.today, YearFrom::Dates),
            Some(_) => return None,
        };
        let year = CollectionYear::holding(day);
        let so_far = |years: &Years| {
            years.get(&year).copied().filter(|it| it.first <= Some(day)).unwrap_or_default()
        };
        let (begun, held) = (so_far(episodes).starts, so_far(reviews).within);
        let last_year = episodes.get(&year.previous()).map_or(0, |it| it.starts);
        let usual = i64::from(last_year) * (day - year.first_day()).num_days() / 365;
        let goes_on = match hint {
            Some(_) => begun + held > 0 && !episodes.is_empty(),
            None => begun > 1 && shown == Some(year.previous()),
        };
        // A quiet month has fewer episodes than usual, but not under a quarter.
        (goes_on && shown < Some(year) && i64::from(begun) >= usual / 4)
            .then_some(YearEvidence::Year(year, from, None))
    }

    /// The year of files whose dates do not show when it ends: that of the files in the same folder, if they have one
    /// year. Otherwise the earliest possible year, unless a return of that year or a later one is already imported.
    fn open_ended(
        &self,
        first: CollectionYear,
        folder: &str,
        certain: &BTreeSet<(&str, CollectionYear)>,
    ) -> YearEvidence {
        let later = |year: &CollectionYear| *year >= first;
        let beside = certain.iter().filter(|(other, year)| *other == folder && later(year));
        if let Ok((_, year)) = beside.exactly_one() {
            return YearEvidence::Year(*year, YearFrom::OtherFiles, None);
        }
        let mut known = self.earlier.episodes.iter();
        if known.any(later) || certain.iter().any(|(_, year)| later(year)) {
            YearEvidence::Doubtful
        } else {
            YearEvidence::Year(first, YearFrom::LatestDate, None)
        }
    }
}

/// Dates in later years are typing errors, unless all dates are.
fn past(years: &Years, this_year: CollectionYear) -> Vec<(CollectionYear, Tally)> {
    let all = || years.iter().map(|(year, tally)| (*year, *tally));
    let past: Vec<_> = all().filter(|(year, _)| *year <= this_year).collect();
    if past.is_empty() { all().collect() } else { past }
}

/// The latest year with more than a few stray dates.
fn latest(years: &[(CollectionYear, Tally)], count: fn(&Tally) -> u32) -> Option<CollectionYear> {
    let most = years.iter().map(|(_, tally)| count(tally)).max()?;
    let stray = (most / 10).max(u32::from(most > 1));
    years.iter().rev().find(|(_, tally)| count(tally) > stray).map(|(year, _)| *year)
}

/// Tables without dates of their own belong to the year of the other files, if their name allows only one of these
/// years.
fn companions(keys: &[Key<'_>], verdicts: &mut [Verdict]) {
    let years: BTreeSet<CollectionYear> =
        verdicts.iter().filter_map(|verdict| verdict.year.map(|(year, _)| year)).collect();
    for (key, verdict) in keys.iter().zip(verdicts) {
        if verdict.year.is_some() || verdict.doubt.is_some() {
            continue;
        }
        let allowed = |year: &&CollectionYear| key.0.is_none_or(|hint| hint.allows(**year));
        if let Ok(year) = years.iter().filter(allowed).exactly_one() {
            verdict.year = Some((*year, YearFrom::OtherFiles));
        }
    }
}

#[cfg(test)]
mod tests;

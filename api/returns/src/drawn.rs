//! Determines the day on which a table was produced. A list describes the situation on that day.
//!
//! The day may be in the name of the file or folder. Otherwise it is the latest past date in the list: the list was
//! produced on that day or later, so no fact gets a date that is too late.
//!
//! A single review over four weeks after the other dates counts as booked. Of two lists, the one with the later rows is
//! newer if their names have the same day, or if the rows of one stop over four weeks before the day in its name.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::care::{CollectionYear, FactSource};

use super::dates::Order;
use super::format::Table;
use super::intake::Draft;
use super::names::{self, Hint};
use super::survey::Evidence;

/// With fewer children in common, the rows of a list do not show that it is an older copy.
const MIN_SHARED: usize = 5;

/// How new a table is: the day on which it was produced, and the last date in its rows, which decides between lists of one day.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Age {
    day: Option<NaiveDate>,
    rows: Option<NaiveDate>,
    is_named: bool,
}

impl Age {
    fn of(draft: &Draft, order: Order, stated: Option<NaiveDate>, today: NaiveDate) -> Self {
        let rows = draft.survey.latest_past(order, stated.unwrap_or(today));
        let is_stale = |(rows, named)| {
            draft.table == Some(Table::AnnexAList8) && draft.survey.stops(order, rows, named)
        };
        let named = stated.filter(|_| !rows.zip(stated).is_some_and(is_stale));
        Self { day: named.or(rows), rows, is_named: named.is_some() }
    }
}

/// The day of each table; `None` for tables of the return, which belong to a collection year instead.
/// Also returns the positions of the lists that are older copies of another.
pub(super) fn days(
    drafts: &[Draft],
    orders: &[Order],
    stated: &[Option<NaiveDate>],
    today: NaiveDate,
) -> (Vec<Option<NaiveDate>>, BTreeSet<usize>) {
    let tables = drafts.iter().zip(orders).zip(stated);
    let ages: Vec<_> = tables.map(|((it, order), day)| Age::of(it, *order, *day, today)).collect();
    let copies = older_copies(drafts, &ages);
    let own = ages.iter().zip(stated).enumerate().map(|(place, (age, stated))| {
        let is_tied = ages.iter().any(|other| other.day == age.day && other.rows > age.rows);
        match copies.contains(&place) {
            true if is_tied => age.rows,
            true => age.day,
            // If there is no newer list, a long time without dates may be real. The stated day then counts, so that overdue
            // children are not hidden.
            false => stated.or(age.rows),
        }
    });
    let own: Vec<_> = own.collect();
    let extracts = drafts.iter().map(|draft| together(&draft.file));
    let latest = extracts.zip(own.iter().copied()).into_grouping_map().max();
    let day = |(place, (draft, own)): (usize, (&Draft, &Option<NaiveDate>))| {
        let source = draft.table.map(Table::source).filter(|it| *it != FactSource::Ssda903)?;
        // A folder collects the lists of many weeks. A workbook or an extract is produced at once.
        let is_alone = copies.contains(&place) || !draft.file.ends_with(']');
        let own = own.filter(|_| source == FactSource::AnnexA && is_alone);
        own.or_else(|| *latest.get(&together(&draft.file))?).or(Some(today))
    };
    (drafts.iter().zip(&own).enumerate().map(day).collect(), copies)
}

/// Finds the lists that are older copies: most of their children are also in a newer list. Any other list may cover a part of
/// the council, such as one team.
fn older_copies(drafts: &[Draft], ages: &[Age]) -> BTreeSet<usize> {
    let lists = || drafts.iter().zip(ages).enumerate().filter(|(_, (it, _))| it.refusal.is_none());
    let rows = lists().flat_map(|(_, (draft, age))| {
        draft.survey.children.iter().map(move |child| ((draft.table, child), age))
    });
    let newest = rows.into_grouping_map().max();
    let copies = lists().filter(|(_, (draft, age))| {
        let children = &draft.survey.children;
        let others = || children.iter().filter_map(|it| newest.get(&(draft.table, it)));
        let later = others().filter(|it| it.day > age.day).count();
        let replaced = others().filter(|it| (it.day, it.rows) > (age.day, age.rows)).count();
        let is_sure = age.is_named || later == children.len();
        (is_sure && later * 2 > children.len())
            || (replaced >= MIN_SHARED && replaced * 2 > children.len())
    });
    copies.map(|(place, _)| place).collect()
}

/// The day in the name of each table, unless it is in the future or the tables of its extract show that they are newer.
pub(super) fn stated(
    drafts: &[Draft],
    orders: &[Order],
    years: &[Option<CollectionYear>],
    today: NaiveDate,
) -> Vec<Option<NaiveDate>> {
    let extracts: Vec<_> =
        drafts.iter().zip(years).map(|(draft, year)| (*year, together(&draft.file))).collect();
    let mut evidence: BTreeMap<_, Evidence> = BTreeMap::new();
    for ((draft, order), extract) in drafts.iter().zip(orders).zip(&extracts) {
        let (year, (_, Some(named))) = *extract else { continue };
        let last = year.map_or(today, |year| year.last_day().min(today));
        draft.survey.weigh(*order, named, last, evidence.entry(*extract).or_default());
    }
    let day = |extract: &(Option<CollectionYear>, (&str, Option<NaiveDate>))| {
        let (year, (_, named)) = *extract;
        let is_supported = evidence.get(extract).is_some_and(|it| it.supports_name());
        named.filter(|day| {
            is_supported && *day <= today && year.is_none_or(|year| year.first_day() <= *day)
        })
    };
    extracts.iter().map(day).collect()
}

/// Whether any episode begins or ends after today. If so, a review after today is not necessarily only booked.
pub(super) fn is_ahead(drafts: &[Draft], orders: &[Order], today: NaiveDate) -> bool {
    let mut evidence = Evidence::default();
    for (draft, order) in
        drafts.iter().zip(orders).filter(|(it, _)| it.table == Some(Table::Episodes))
    {
        draft.survey.weigh(*order, today, NaiveDate::MAX, &mut evidence);
    }
    evidence.has_later_event()
}

/// The day in the name of a file, or of the nearest folder that has one.
fn named(file: &str) -> Option<NaiveDate> {
    // A name can have a collection year beside the day.
    let parts = file.rsplit(['/', '\\']);
    let mut texts = parts.flat_map(|part| std::iter::once(part).chain(part.split([' ', '_'])));
    texts.find_map(|text| match names::hint(text) {
        Some(Hint::Drawn(day)) => Some(day),
        _ => None,
    })
}

/// Identifies tables that were produced together: the sheets of one workbook, or the files of one folder unless their
/// names state different days.
pub(super) fn together(file: &str) -> (&str, Option<NaiveDate>) {
    let workbook = file.rsplit_once(" [").map(|(workbook, _)| workbook);
    (workbook.unwrap_or_else(|| super::years::folder(file)), named(file))
}

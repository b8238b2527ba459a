//! Determines which child a row belongs to. Spreadsheets remove leading zeros from references, so `000732` in one file
//! and `732` in another are the same child, unless a table of children has both with different dates of birth.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_core::care::FactSource;

use super::dates;
use super::format::Table;
use super::identity::Identity;
use super::ledger::{Ledger, RowAt};
use super::records::Row;
use super::report::Rule;
use super::ssd;

/// A row with the reference as the file spells it.
#[derive(Debug, Clone)]
pub(super) struct ReferencedRow<'a> {
    pub(super) at: RowAt,
    pub(super) table: Table,
    pub(super) row: Row<'a>,
}

/// The rows of one child.
#[derive(Debug, Clone)]
pub(super) struct ChildRows<'a> {
    /// The longest spelling of the reference.
    pub(super) reference: String,
    pub(super) rows: Vec<ReferencedRow<'a>>,
    pub(super) identity: Identity,
    /// Rows with a date of birth that no other row confirms.
    pub(super) unchecked: Vec<((usize, u32), NaiveDate)>,
}

/// Separates children whose references differ only in leading zeros and case. Rows that may be about either child, or
/// about a different one, are rejected and reported.
pub(super) fn apart<'a>(rows: Vec<ReferencedRow<'a>>, ledger: &mut Ledger) -> Vec<ChildRows<'a>> {
    let births = births(&rows, ledger);
    let different: BTreeSet<NaiveDate> = births.values().copied().collect();
    if births.len() < 2 || different.len() < 2 {
        let reference = fullest(&rows);
        return vec![of_child(rows, reference, ledger)];
    }
    let mut children: BTreeMap<String, Vec<ReferencedRow<'a>>> = BTreeMap::new();
    for named in rows {
        let spelling = named.row.text("CHILD");
        if births.contains_key(spelling) {
            children.entry(spelling.to_owned()).or_default().push(named);
        } else {
            ledger.refuse(&named.at, Rule::ChildAmbiguous, Some("CHILD"));
        }
    }
    children.into_iter().map(|(reference, rows)| of_child(rows, reference, ledger)).collect()
}

fn born(named: &ReferencedRow<'_>, ledger: &Ledger) -> Option<NaiveDate> {
    dates::written(named.row.text("DOB")).day(ledger.order(&named.at))
}

/// Dates of birth by spelling of the reference, from the tables of children.
fn births<'a>(rows: &[ReferencedRow<'a>], ledger: &Ledger) -> BTreeMap<&'a str, NaiveDate> {
    rows.iter()
        .filter(|named| named.table == Table::Header)
        .filter_map(|named| Some((named.row.text("CHILD"), born(named, ledger)?)))
        .collect()
}

/// The longest spelling, because no program adds zeros. Spellings in tables of children or episodes take precedence.
fn fullest(rows: &[ReferencedRow<'_>]) -> String {
    let best = rows
        .iter()
        .map(|named| (named.table.opens_case(), named.row.text("CHILD")))
        .max_by_key(|(opens, text)| (*opens, text.len(), std::cmp::Reverse(*text)));
    best.map_or_else(String::new, |(_, text)| text.to_owned())
}

/// Columns with a day on which an episode or a time in care began or ended.
fn days_of_care(table: Table) -> &'static [&'static str] {
    match table {
        Table::Episodes => &["DECOM", "DEC"],
        Table::AnnexAList8 => {
            &["DATE_STARTED_TO_BE_LOOKED_AFTER", "DATE_CEASED_TO_BE_LOOKED_AFTER"]
        }
        Table::AnnexAList10 => &["DATE_THE_CHILD_ENTERED_CARE"],
        Table::SsdClaEpisodes => &["CLAE_CLA_EPISODE_START_DATE", "CLAE_CLA_EPISODE_CEASED_DATE"],
        Table::CscPlacements => &["START_DATE", "END_DATE"],
        _ => &[],
    }
}

/// Whether the table only repeats the date of birth from the header of the return.
fn repeats_birth(table: Table) -> bool {
    table.source() == FactSource::Ssda903 && table != Table::Header
}

/// Excludes the rows of other children. Each return and each other source is compared with those before it, as if they
/// were imported one by one. A single row of the return with another date of birth has a mistyped reference.
fn of_child<'a>(
    rows: Vec<ReferencedRow<'a>>,
    reference: String,
    ledger: &mut Ledger,
) -> ChildRows<'a> {
    // Each row of Annex A is judged alone; the tables of the other sources depend on each other.
    let extract = |named: &ReferencedRow<'_>, ledger: &Ledger| {
        let source = named.table.source();
        let row = (source == FactSource::AnnexA).then_some((named.table, named.at.row));
        (source, ledger.year(&named.at), row)
    };
    let mut extracts: BTreeMap<_, Identity> = BTreeMap::new();
    let mut said: BTreeMap<NaiveDate, usize> = BTreeMap::new();
    let births: Vec<Option<NaiveDate>> = rows.iter().map(|named| born(named, ledger)).collect();
    for (named, born) in rows.iter().zip(&births) {
        let identity = extracts.entry(extract(named, ledger)).or_default();
        match *born {
            Some(day) if repeats_birth(named.table) => *said.entry(day).or_default() += 1,
            day => identity.births.extend(day),
        }
        if named.table == Table::SsdClaEpisodes {
            identity.episode_ids.extend(ssd::row_id(named.table, &named.row).map(str::to_owned));
        }
        for column in days_of_care(named.table) {
            let written = dates::written(named.row.text(column));
            let day = written.day(ledger.order(&named.at)).filter(|_| !written.is_placeholder());
            identity.days.extend(day.map(|day| (named.table.source(), day)));
        }
    }
    let mut identity = Identity::default();
    extracts.retain(|_, other| {
        let is_same = !identity.conflicts_with(other);
        if is_same {
            identity.births.append(&mut other.births);
            identity.days.append(&mut other.days);
            identity.episode_ids.append(&mut other.episode_ids);
        }
        is_same
    });
    let (mut kept, mut unchecked) = (Vec::with_capacity(rows.len()), Vec::new());
    for (mut named, born) in rows.into_iter().zip(births) {
        named.at.child = Some(reference.clone());
        let alone = born.filter(|day| !identity.births.contains(day) && said.get(day) == Some(&1));
        let is_mistyped = alone.is_some() && !identity.births.is_empty();
        if is_mistyped || !extracts.contains_key(&extract(&named, ledger)) {
            ledger.refuse(&named.at, Rule::ChildOther, Some("DOB"));
        } else {
            unchecked.extend(alone.map(|day| ((named.at.section, named.at.row), day)));
            kept.push(named);
        }
    }
    ChildRows { reference, rows: kept, identity, unchecked }
}

//! Applies a mapping to a return or list that has non-standard headings or values.
//! Each row is rewritten into the standard form, and `permanence-returns` then reads it as usual.

use permanence_core::care::FactSource;
use permanence_returns::format::{Format, Table};
use permanence_returns::plain::Translation;

use super::mapping::{MappingEntry, folded};
use super::sheet_tables::positions_of;

/// The tables of returns and lists that come as sheets.
pub fn tables() -> impl Iterator<Item = Table> {
    let tables = Table::ALL.iter().copied();
    tables.filter(|table| Format::get().is_kept(*table) && table.source() != FactSource::CscApi)
}

/// The name of a column, from any of its known headings.
pub(super) fn column(heading: &str) -> String {
    let name = Format::get().column(heading);
    Format::get().meant_by(&name).map(str::to_owned).unwrap_or(name)
}

/// Builds the function that rewrites the rows of a sheet. Returns `None` if the entry does not describe this sheet.
pub(super) fn of(
    entry: &MappingEntry,
    file: &str,
    sheet: Option<&str>,
    headings: &[String],
) -> Option<Translation> {
    if !entry.is_for(file, sheet) || tables().all(|table| table.name() != entry.table) {
        return None;
    }
    // A column that the entry gives replaces one that has the standard heading.
    let is_given =
        |name: String| entry.columns.contains_key(&name) || entry.fixed.contains_key(&name);
    let keep =
        |heading: &String| if is_given(column(heading)) { String::new() } else { heading.clone() };
    let mut standard: Vec<String> = headings.iter().map(keep).collect();
    // The given columns come first, so that rows of any length keep their positions.
    let mut given = Vec::new();
    for (name, heading) in &entry.columns {
        let &[index] = positions_of(heading, headings).as_slice() else { return None };
        standard.get_mut(index)?.clear();
        given.push((index, entry.values.get(name).cloned().unwrap_or_default()));
    }
    standard.splice(..0, entry.columns.keys().chain(entry.fixed.keys()).cloned());
    let names = standard.iter().map(|heading| column(heading)).collect();
    // Several tables of an extract can have the same heading for the child.
    if Format::get().identify(&names).is_some_and(|table| table.name() != entry.table) {
        return None;
    }
    let (headings, fixed) = (headings.to_vec(), entry.fixed.clone());
    Some(Box::new(move |row| {
        if permanence_returns::plain::headings(row.iter().copied()) == headings {
            return standard.clone();
        }
        let given = given.iter().map(|(index, words)| {
            let cell = row.get(*index).copied().unwrap_or_default();
            words.get(&folded(cell)).map_or(cell, String::as_str)
        });
        let cells = given.chain(fixed.values().map(String::as_str)).chain(row.iter().copied());
        cells.map(str::to_owned).collect()
    }))
}

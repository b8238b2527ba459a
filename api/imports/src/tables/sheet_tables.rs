//! Finds the plain tables in the sheets of an import, and splits each sheet into their rows.
//! One sheet can hold several kinds of table, such as allocations and decisions, in different columns.

use std::collections::BTreeMap;
use std::sync::Arc;

use itertools::Itertools as _;
use permanence_returns::format::Table;
use permanence_returns::plain::{self, Claimed, Dates, Sheet};
use permanence_returns::report::{Action, Issue, Rule, Section, Severity};

use super::kinds::{KINDS, TableKind};
use super::mapping::{MappingEntry, folded, key};
use super::row::Row;
use super::{own_workbook, translation};
use crate::report::Line;
use crate::work::restrictions::list;

/// Maximum number of unused columns that are named for one sheet.
const MAX_NAMED: usize = 100;

/// One kind of table within one sheet. All its rows share this description.
#[derive(Debug)]
pub(crate) struct SheetTable {
    /// The index of the table's totals in [`SheetTables::sections`].
    pub(crate) index: usize,
    pub(crate) title: String,
    pub(crate) kind: &'static TableKind,
    /// The sheet's heading for each column.
    pub(crate) headings: BTreeMap<&'static str, String>,
    pub(crate) dates: Dates,
}

/// The position of each column of a kind among the headings of a sheet.
pub(super) struct Layout<'m> {
    kind: &'static TableKind,
    pub(super) entry: Option<&'m MappingEntry>,
    positions: BTreeMap<&'static str, usize>,
}

/// The positions of the columns that a heading in a mapping names. `Name#2` names the second column with the heading `Name`.
pub(super) fn positions_of(heading: &str, headings: &[String]) -> Vec<usize> {
    let all = |heading: &str| -> Vec<usize> {
        let wanted = key(heading);
        headings.iter().positions(|it| key(it) == wanted).collect()
    };
    let nth = heading.rsplit_once('#').and_then(|(name, number)| {
        all(name).get(number.parse::<usize>().ok()?.checked_sub(1)?).copied()
    });
    nth.map_or_else(|| all(heading), |index| vec![index])
}

/// The tables whose headings are this row: those that the mapping describes, or else those with standard headings.
pub(super) fn layouts<'m>(
    mapping: &'m [MappingEntry],
    file: &str,
    sheet: Option<&str>,
    headings: &[String],
) -> Vec<Layout<'m>> {
    let mapped = |entry: &'m MappingEntry| {
        let kind = TableKind::named(&entry.table)?;
        let named = kind.columns().into_iter().filter_map(|it| Some((it, entry.columns.get(it)?)));
        let positions =
            named.map(|(name, heading)| match positions_of(heading, headings).as_slice() {
                [index] => Some((name, *index)),
                _ => None,
            });
        Some(Layout { kind, entry: Some(entry), positions: positions.collect::<Option<_>>()? })
    };
    let found: Vec<_> =
        mapping.iter().filter(|it| it.is_for(file, sheet)).filter_map(mapped).collect();
    if found.is_empty() { standard(headings) } else { found }
}

fn standard(headings: &[String]) -> Vec<Layout<'static>> {
    let keys: Vec<String> = headings.iter().map(|heading| key(heading)).collect();
    let layout = |kind: &&'static TableKind| {
        let index = |name: &'static str| {
            let wanted = key(name);
            Some((name, keys.iter().position(|it| *it == wanted)?))
        };
        if !kind.required.iter().all(|name| index(name).is_some()) {
            return None;
        }
        let positions: BTreeMap<_, _> = kind.columns().into_iter().filter_map(index).collect();
        let fits = kind.content.iter().any(|name| positions.contains_key(name));
        fits.then_some(Layout { kind, entry: None, positions })
    };
    let mut found: Vec<Layout<'_>> = KINDS.iter().filter_map(layout).collect();
    // Many lists show a child's worker only for information, so a sheet counts as allocations only if it has no unknown column and no facts.
    if !unused(&found, headings).is_empty() || found.iter().any(|it| it.kind.table == Table::Facts)
    {
        found.retain(|layout| layout.kind.table != Table::Allocations);
    }
    found
}

/// The headings that no table reads.
fn unused(layouts: &[Layout<'_>], headings: &[String]) -> Vec<String> {
    let is_used = |index: usize, heading: &str| {
        layouts.iter().any(|layout| {
            layout.positions.values().any(|it| *it == index)
                || (layout.entry.is_none()
                    && layout.kind.ignored.iter().any(|it| key(it) == key(heading)))
        })
    };
    let others = headings.iter().enumerate().filter(|(at, it)| !it.is_empty() && !is_used(*at, it));
    others.take(MAX_NAMED).map(|(_, heading)| shown(heading)).collect()
}

/// A heading as a report shows it.
fn shown(heading: &str) -> String {
    let words = heading.split(|c: char| c.is_whitespace() || c.is_control());
    words.filter(|it| !it.is_empty()).join(" ").chars().take(100).collect()
}

/// Tells the reader of files whether a row is the heading of a plain table, or of a return that the mapping translates.
pub(crate) fn claims(
    mapping: &[MappingEntry],
    file: &str,
    sheet: Option<&str>,
    row: &[String],
) -> Claimed {
    Claimed {
        is_plain: !layouts(mapping, file, sheet, row).is_empty()
            || list::is_heading(row)
            || own_workbook::has_sheet(sheet, row),
        translation: mapping.iter().find_map(|entry| translation::of(entry, file, sheet, row)),
    }
}

/// The plain tables of all sheets, with their rows.
#[derive(Default)]
pub(crate) struct SheetTables {
    pub(crate) rows: Vec<Row>,
    /// The totals of each table. Every row counts as used until it is refused.
    pub(crate) sections: Vec<Section>,
    /// Issues about whole sheets and columns.
    pub(crate) lines: Vec<Line>,
}

impl SheetTables {
    pub(crate) fn of(mapping: &[MappingEntry], sheets: Vec<Sheet>) -> Self {
        let mut tables = Self::default();
        for sheet in sheets {
            let mut layouts = layouts(mapping, &sheet.file, sheet.name.as_deref(), &sheet.headings);
            // A hidden sheet is often last year's copy of the visible one.
            layouts.retain(|it| !sheet.is_hidden || it.entry.is_some_and(|it| it.sheet.is_some()));
            let is_own = own_workbook::has_sheet(sheet.name.as_deref(), &sheet.headings);
            if layouts.is_empty() && is_own {
                tables.lines.extend(own_workbook::left_behind(&sheet));
                continue;
            }
            if layouts.is_empty() {
                let issue =
                    Issue::of_file(&sheet.title(), Rule::TableNotKept, Action::StoredDataKept);
                let line = Line::from(Issue { severity: Severity::Warning, ..issue });
                let message = "The sheet is hidden, so it was not read. To import it, name it as `sheet` in a mapping.";
                tables.lines.push(line.saying("sheet_hidden", message));
                continue;
            }
            let mut unused = unused(&layouts, &sheet.headings);
            for heading in &unused {
                let (rule, action) = (Rule::ColumnUnknown, Action::ColumnNotUsed);
                let issue = Issue::of_row(&sheet.title(), None, sheet.heading_row, rule, action);
                let message = "No table reads this column. To import it, name it in a mapping.";
                tables.lines.push(Line::from(issue.in_column(heading)).saying(rule.id(), message));
            }
            for layout in &layouts {
                tables.add(&sheet, layout, std::mem::take(&mut unused));
            }
        }
        tables
    }

    fn add(&mut self, sheet: &Sheet, layout: &Layout<'_>, unused: Vec<String>) {
        let Layout { kind, positions, .. } = layout;
        let heading = |index: &usize| sheet.headings.get(*index).map_or("", String::as_str);
        let cells = sheet.rows.iter().flat_map(|(_, row)| row).map(String::as_str);
        let sheet_table = Arc::new(SheetTable {
            index: self.sections.len(),
            title: sheet.title(),
            kind,
            headings: positions.iter().map(|(name, at)| (*name, shown(heading(at)))).collect(),
            dates: Dates::of(cells),
        });
        let (mut read, mut skipped) = (0, 0);
        for (number, cells) in sheet.rows.iter().filter(|(_, cells)| *cells != sheet.headings) {
            let mut row = Row::new(Arc::clone(&sheet_table), *number, layout.values(cells));
            if is_title(cells) || !layout.has_content(&row) {
                skipped += 1;
                continue;
            }
            // In a text file, cells beyond the last heading come from a comma without quotation marks, which has shifted the row.
            let mut beyond = cells.iter().skip(sheet.headings.len());
            if sheet.name.is_none() && beyond.any(|cell| !cell.is_empty()) {
                row.refuse("", Rule::CellsTooMany.id(), Rule::CellsTooMany.text());
            }
            for name in kind.required {
                if !row.has(name) {
                    row.refuse(name, "value_missing", "The row needs a value in this column.");
                }
            }
            read += 1;
            self.rows.push(row);
        }
        if skipped > 0 {
            let issue =
                Issue::of_file(&sheet_table.title, Rule::TableNotKept, Action::StoredDataKept);
            let table = kind.table.name();
            let message = format!("Rows with nothing for the table {table}: {skipped}.");
            let line = Line::from(Issue { table: Some(kind.table), ..issue });
            self.lines.push(line.saying("rows_without_value", &message));
        }
        self.sections.push(Section {
            file: sheet_table.title.clone(),
            table: Some(kind.table),
            read,
            used: read,
            columns_not_kept: unused,
            ..Section::default()
        });
    }
}

/// Whether a row is one cell that is merged across the table, such as the name of a team.
fn is_title(cells: &[String]) -> bool {
    let mut filled = cells.iter().filter(|cell| !cell.is_empty()).skip(1).peekable();
    filled.peek().is_some() && filled.all(|cell| plain::text(cell) == Err(Rule::CellMerged))
}

impl Layout<'_> {
    /// The cells of a row by column, translated, and the fixed values.
    fn values(&self, cells: &[String]) -> BTreeMap<&'static str, String> {
        let value = |name: &'static str| {
            let Some(index) = self.positions.get(name) else {
                return Some((name, self.entry?.fixed.get(name)?.clone()));
            };
            let cell = cells.get(*index).map_or("", |cell| cell.trim());
            let meaning = self.entry.and_then(|entry| entry.values.get(name)?.get(&folded(cell)));
            Some((name, meaning.map_or(cell, String::as_str).to_owned()))
        };
        self.kind.columns().into_iter().filter_map(value).collect()
    }

    /// Whether a row has a value for this table. If the mapping fixes all such values, the row only needs to name a child or person.
    fn has_content(&self, row: &Row) -> bool {
        let content = self.kind.content.iter();
        let mut content = content.filter(|name| self.positions.contains_key(*name)).peekable();
        match content.peek() {
            Some(_) => content.any(|name| row.has(name)),
            None => self.kind.required.first().is_some_and(|name| row.has(name)),
        }
    }
}

//! The XML format of the return: `EXPSSDA903` contains `CHILD`, which contains `HEADER` and `EPISODE` elements; the
//! other tables are nested in the header.
//!
//! The header contains as plain elements what the CSV format has in separate tables (adoption, care leavers, asylum
//! seekers). This module separates them, so that both formats give the same tables.

use std::borrow::Cow;
use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, BufReader};

use quick_xml::Reader;
use quick_xml::events::{BytesRef, Event};

use super::limits::{MAX_COLUMNS, MAX_ROW_BYTES, MAX_ROWS, Metered, exceeded, shortened};
use crate::cells;
use crate::format::{Format, Table};
use crate::intake::Intake;
use crate::report::{Action, Issue, Rule};

type Cells = BTreeMap<String, String>;

/// Tables whose columns are elements of the header, next to the header's own columns.
const IN_HEADER: [Table; 3] = [Table::Uasc, Table::Ad1, Table::Oc3];

/// Maximum number of elements that are open at a time; a return has five.
const MAX_DEPTH: usize = 100;

/// Reads the tables of an XML return. A truncated file is rejected as a whole; otherwise the children after the break
/// would be missing without notice.
pub(super) fn read(name: &str, input: impl io::Read, intake: &mut Intake<'_>) -> io::Result<()> {
    let (used, rule) = (Cell::new(0), Rule::ElementTooLarge);
    let input = Metered { input, used: &used, limit: MAX_ROW_BYTES, rule };
    let mut reader = Reader::from_reader(BufReader::new(input));
    let (open, unknown) = (BTreeMap::new(), BTreeSet::new());
    let mut tables = Tables { name, intake, open, child: Vec::new(), reference: None, unknown };
    let mut path: Vec<String> = Vec::new();
    let mut groups: Vec<(String, Cells)> = Vec::new();
    let mut value = String::new();
    let mut buffer = Vec::new();
    let is_complete = loop {
        buffer.clear();
        let event = reader.read_event_into(&mut buffer);
        let is_end = matches!(event, Ok(Event::End(_) | Event::Empty(_)));
        match event {
            Ok(Event::Start(_)) if path.len() >= MAX_DEPTH => return Err(exceeded(rule, None)),
            Ok(Event::Start(element)) => {
                let name = element.name().as_ref().trim().to_ascii_uppercase();
                if is_group(&name) {
                    groups.push((name.clone(), Cells::new()));
                }
                path.push(name);
                value.clear();
            }
            Ok(Event::Text(part)) => value.push_str(&part),
            Ok(Event::CData(part)) => value.push_str(&part),
            Ok(Event::GeneralRef(reference)) => value.extend(character(&reference)),
            Ok(Event::End(_)) => {
                let Some(name) = path.pop() else { break false };
                if is_group(&name) {
                    if let Some((group, cells)) = groups.pop() {
                        tables.add(&group, cells)?;
                    }
                } else if let Some((_, cells)) = groups.last_mut() {
                    let text = cells::clean(&value);
                    if !text.is_empty() {
                        cells.insert(Format::get().column(&name), text.into_owned());
                    }
                }
                value.clear();
            }
            Ok(Event::Eof) => break path.is_empty(),
            Err(_) if used.get() > MAX_ROW_BYTES => return Err(exceeded(rule, None)),
            Err(quick_xml::Error::Io(error)) => return Err(io::Error::from(error.kind())),
            Err(_) => break false,
            Ok(_) => {}
        }
        if is_end && groups.is_empty() && tables.child.is_empty() {
            // Between two children only the names of the open elements are in memory.
            value.clear();
            used.set(path.iter().map(String::len).sum());
        }
    };
    tables.finish(is_complete);
    Ok(())
}

fn character(reference: &BytesRef<'_>) -> Option<char> {
    match reference.as_ref() {
        "amp" => Some('&'),
        "lt" => Some('<'),
        "gt" => Some('>'),
        "quot" => Some('"'),
        "apos" => Some('\''),
        _ => reference.resolve_char_ref().ok().flatten(),
    }
}

/// Elements that contain a record; all others contain a value.
fn is_group(name: &str) -> bool {
    matches!(name, "CHILD" | "HEADER" | "EPISODE" | "ADOLO" | "SW_EPISODE" | "ASW")
        || table_of(name).is_some()
}

/// The table of a record whose element identifies it, even if only optional columns are filled in.
fn table_of(element: &str) -> Option<Table> {
    match element {
        "AREVIEW" => Some(Table::Reviews),
        "AMISSING" => Some(Table::Missing),
        "AD_PLACED" => Some(Table::PlacedForAdoption),
        "PERMANENCE" => Some(Table::PreviousPermanence),
        "OC2" => Some(Table::Oc2),
        "OC3" => Some(Table::Oc3),
        "AD1" => Some(Table::Ad1),
        _ => None,
    }
}

struct Tables<'b, 'a> {
    name: &'b str,
    intake: &'b mut Intake<'a>,
    /// For each table: its position in the report, its columns, and its number of records.
    open: BTreeMap<Table, (usize, Vec<&'static str>, u32)>,
    /// Records of the current child, until its reference is read.
    child: Vec<(Table, Cells)>,
    reference: Option<String>,
    unknown: BTreeSet<(Table, String)>,
}

impl Tables<'_, '_> {
    fn add(&mut self, group: &str, mut cells: Cells) -> io::Result<()> {
        if let Some(reference) = cells.get("CHILD") {
            self.reference = Some(reference.clone());
        }
        match group {
            "CHILD" => return self.finish_child(),
            "HEADER" => {
                for table in IN_HEADER {
                    let apart = self.take_apart(table, &mut cells);
                    self.child.extend(apart);
                }
                self.child.push((Table::Header, cells));
            }
            "EPISODE" => self.child.push((Table::Episodes, cells)),
            _ if cells.is_empty() => {}
            _ => {
                let columns = || cells.keys().cloned().chain(["CHILD".to_owned()]).collect();
                let table = table_of(group).or_else(|| Format::get().identify(&columns()));
                self.child.extend(table.map(|table| (table, cells)));
            }
        }
        Ok(())
    }

    /// Removes the cells of another table from the header and returns them as a record of that table.
    fn take_apart(&self, table: Table, cells: &mut Cells) -> Option<(Table, Cells)> {
        let format = Format::get();
        let theirs = |column: &str| {
            format.has_column(table, column) && !format.has_column(Table::Header, column)
        };
        let apart: Cells;
        (apart, *cells) = std::mem::take(cells).into_iter().partition(|(name, _)| theirs(name));
        (!apart.is_empty()).then_some((table, apart))
    }

    fn finish_child(&mut self) -> io::Result<()> {
        let reference = self.reference.take();
        for (table, mut cells) in std::mem::take(&mut self.child) {
            if let Some(reference) = &reference {
                cells.insert("CHILD".to_owned(), reference.clone());
            }
            self.record(table, &cells)?;
        }
        Ok(())
    }

    fn record(&mut self, table: Table, cells: &Cells) -> io::Result<()> {
        let (name, intake) = (self.name, &mut *self.intake);
        let (section, columns, count) = self.open.entry(table).or_insert_with(|| {
            let columns: Vec<&str> = Format::get().columns(table).collect();
            let known: Vec<_> = columns.iter().copied().map(Some).collect();
            (intake.open(name, table, &known, None), columns, 0)
        });
        *count += 1;
        if *count > MAX_ROWS {
            return Err(exceeded(Rule::SheetTooLarge, Some(*count)));
        }
        let mut row = Vec::with_capacity(cells.len());
        for (name, text) in cells {
            match columns.iter().position(|column| column == name) {
                Some(place) => row.push((place, Cow::Borrowed(text.as_str()))),
                None if self.unknown.len() > MAX_COLUMNS => {
                    return Err(exceeded(Rule::RowTooLarge, Some(*count)));
                }
                None => {
                    self.unknown.insert((table, shortened(name).to_owned()));
                }
            }
        }
        self.intake.record(*section, *count, &row)
    }

    fn finish(self, is_complete: bool) {
        if self.open.is_empty() {
            let rule = if is_complete { Rule::FileUnknown } else { Rule::FileUnreadable };
            self.intake.refuse_file(self.name, rule);
        }
        if !is_complete {
            for (section, ..) in self.open.values() {
                self.intake.refuse_section(*section, Rule::FileUnreadable.into());
            }
        }
        for (table, column) in self.unknown {
            let issue = Issue::of_file(self.name, Rule::ColumnUnknown, Action::ColumnNotUsed);
            self.intake.issues.push(Issue { table: Some(table), ..issue.in_column(&column) });
        }
    }
}

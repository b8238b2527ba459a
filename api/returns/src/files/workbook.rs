//! Workbooks: one table per sheet. Dates are typed in workbooks, so they are passed on in an unambiguous format.

use std::collections::HashSet;
use std::fs::File;
use std::io::{self, BufReader, Read, Seek};

use calamine::{
    Data, DataRef, Dimensions, Ods, OdsError, Reader, SheetVisible, Xls, XlsError, Xlsb, XlsbError,
    Xlsx, XlsxError,
};

use super::limits::{SheetSize, check_row};
use super::merged::Merged;
use super::sheets::{Line, Lines};
use super::{ods, zipped};
use crate::cells;
use crate::report::Rule;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Format {
    Xls,
    Xlsx,
    Xlsb,
    Ods,
}

/// The cells of a sheet that are stored without a value but are not empty.
#[derive(Debug, Default)]
pub(super) struct Layout {
    pub(super) merged: Vec<Dimensions>,
    /// The row and column of each formula that was never calculated.
    pub(super) without_value: HashSet<(u32, u32)>,
}

impl From<Vec<Dimensions>> for Layout {
    fn from(merged: Vec<Dimensions>) -> Self {
        Self { merged, ..Self::default() }
    }
}

/// The serial number of 31 December 9999, the last day that a workbook can show.
const MAX_SERIAL: f64 = 2_958_465.0;

/// Maximum size of a workbook in the old format, which is read into memory as a whole.
const MAX_XLS_BYTES: u64 = 128 << 20;

/// Writes the rows of all sheets. Returns the rule by which the workbook is rejected, if it is.
pub(super) fn convert(input: &mut File, lines: &mut Lines<'_>) -> io::Result<Option<Rule>> {
    let format = zipped::workbook_format(input)?.unwrap_or(Format::Xls);
    input.rewind()?;
    Ok(Some(match format {
        Format::Xls if input.metadata()?.len() > MAX_XLS_BYTES => Rule::WorkbookTooLarge,
        Format::Xls => match Xls::new(BufReader::new(&mut *input)) {
            Ok(mut workbook) => {
                whole(&mut workbook, lines, |workbook, sheet| {
                    workbook.merge_cells_by_sheet_name(sheet).ok().map(Layout::from)
                })?;
                return Ok(None);
            }
            Err(XlsError::Password) => Rule::FileProtected,
            Err(XlsError::CellLimitExceeded { .. }) => Rule::SheetTooLarge,
            // A current workbook with a password is stored inside a file of the old format.
            Err(_) => {
                input.rewind()?;
                match Xlsx::new(BufReader::new(input)) {
                    Err(XlsxError::Password) => Rule::FileProtected,
                    _ => Rule::WorkbookUnreadable,
                }
            }
        },
        Format::Xlsx => match Xlsx::new(BufReader::new(input)) {
            Ok(mut workbook) => return cell_by_cell(&mut workbook, lines).map(|()| None),
            Err(XlsxError::Password) => Rule::FileProtected,
            Err(_) => Rule::WorkbookUnreadable,
        },
        Format::Xlsb => match Xlsb::new(BufReader::new(input)) {
            Ok(mut workbook) => return binary_cell_by_cell(&mut workbook, lines).map(|()| None),
            Err(XlsbError::Password) => Rule::FileProtected,
            Err(_) => Rule::WorkbookUnreadable,
        },
        Format::Ods => {
            let mut layouts = ods::layouts(input).into_iter().flatten();
            input.rewind()?;
            match Ods::new(BufReader::new(input)) {
                Ok(mut workbook) => {
                    return whole(&mut workbook, lines, |_, _| layouts.next()).map(|()| None);
                }
                Err(OdsError::Password) => Rule::FileProtected,
                Err(OdsError::CellLimitExceeded { .. }) => Rule::SheetTooLarge,
                Err(_) => Rule::WorkbookUnreadable,
            }
        }
    }))
}

/// Writes each sheet. `rows` writes its rows, and returns whether they are complete.
fn each_sheet<R: Read + Seek, W: Reader<R>>(
    workbook: &mut W,
    lines: &mut Lines<'_>,
    mut rows: impl FnMut(&mut W, &str, &mut Lines<'_>) -> io::Result<bool>,
) -> io::Result<()> {
    for sheet in workbook.sheets_metadata().to_vec() {
        let is_hidden = sheet.visible != SheetVisible::Visible;
        lines.write(&Line::Sheet { name: sheet.name.clone(), is_hidden })?;
        let is_complete = rows(workbook, &sheet.name, lines)?;
        lines.write(&Line::End { is_complete })?;
    }
    Ok(())
}

/// Reads the sheets of the current format without loading a whole sheet into memory.
fn cell_by_cell<R: Read + Seek>(workbook: &mut Xlsx<R>, lines: &mut Lines<'_>) -> io::Result<()> {
    each_sheet(workbook, lines, |workbook, sheet, lines| {
        let merged = workbook.merge_cells_by_sheet_name(sheet);
        let (mut reader, merged) = match (workbook.worksheet_cells_reader(sheet), merged) {
            (Ok(reader), Ok(merged)) => (reader, merged),
            // Chart sheets have no cells.
            (Err(XlsxError::NotAWorksheet(_)), _) => return Ok(true),
            _ => return Ok(false),
        };
        let cells = std::iter::from_fn(|| reader.next_cell_with_formula_metadata().transpose());
        let texts = cells.map(|cell| {
            cell.ok().map(|cell| match cell.value {
                DataRef::Empty if cell.formula.is_some() => (cell.pos, cells::NO_VALUE.to_owned()),
                value => (cell.pos, text(value.into())),
            })
        });
        gather(texts, merged, lines)
    })
}

/// Like [`cell_by_cell`], for the binary format (`.xlsb`).
fn binary_cell_by_cell<R: Read + Seek>(
    workbook: &mut Xlsb<R>,
    lines: &mut Lines<'_>,
) -> io::Result<()> {
    each_sheet(workbook, lines, |workbook, sheet, lines| {
        let Ok(merged) = workbook.merge_cells_by_sheet_name(sheet) else { return Ok(false) };
        let Ok(mut reader) = workbook.worksheet_cells_reader(sheet) else { return Ok(false) };
        let texts = std::iter::from_fn(|| reader.next_cell().transpose()).map(|cell| {
            cell.ok().map(|cell| (cell.get_position(), text(cell.get_value().clone().into())))
        });
        gather(texts, merged, lines)
    })
}

fn whole<R: Read + Seek, W: Reader<R>>(
    workbook: &mut W,
    lines: &mut Lines<'_>,
    mut layout: impl FnMut(&mut W, &str) -> Option<Layout>,
) -> io::Result<()> {
    each_sheet(workbook, lines, |workbook, sheet, lines| {
        let read = (workbook.worksheet_range(sheet), layout(workbook, sheet));
        let (Ok(range), Some(layout)) = read else { return Ok(false) };
        let (top, left) = range.start().unwrap_or_default();
        let rows = range.rows().zip(top..);
        let cells = rows.flat_map(|(row, line)| (left..).map(move |at| (line, at)).zip(row));
        let texts = cells.map(|(at, cell)| match cell {
            Data::Empty if layout.without_value.contains(&at) => (at, cells::NO_VALUE.to_owned()),
            _ => (at, text(cell.clone())),
        });
        gather(texts.map(Some), layout.merged, lines)
    })
}

/// Collects cells, each with its row and column, into rows. Returns `false` at a damaged cell, which is `None`.
fn gather(
    cells: impl Iterator<Item = Option<((u32, u32), String)>>,
    merged: Vec<Dimensions>,
    lines: &mut Lines<'_>,
) -> io::Result<bool> {
    let mut merged = Merged::new(merged);
    let mut size = SheetSize::default();
    let mut add = |line: u32, mut row: Vec<String>| {
        if row.is_empty() {
            return Ok(());
        }
        merged.fill(line, &mut row);
        let number = line.saturating_add(1);
        size.add(number, row.len(), row.iter().map(String::len).sum())?;
        lines.write(&Line::Row(number, row))
    };
    let (mut line, mut row, mut bytes) = (0, Vec::new(), 0);
    for cell in cells {
        let Some(((at, column), text)) = cell else { return Ok(false) };
        if at != line {
            add(line, std::mem::take(&mut row))?;
            (line, bytes) = (at, 0);
        }
        if !text.is_empty() {
            let before = row.len().max(usize::try_from(column).unwrap_or(usize::MAX));
            bytes += text.len();
            check_row(line.saturating_add(1), before.saturating_add(1), bytes)?;
            row.resize(before, String::new());
            row.push(text);
        }
    }
    add(line, row)?;
    Ok(true)
}

/// The text of a cell. Only an empty cell gives an empty text, because an empty end date means "still in care".
fn text(cell: Data) -> String {
    match cell {
        Data::Empty => String::new(),
        Data::String(text) | Data::DateTimeIso(text) => text,
        Data::Int(number) => number.to_string(),
        Data::Float(number) => number.to_string(),
        Data::Bool(answer) => if answer { "TRUE" } else { "FALSE" }.to_owned(),
        Data::DateTime(moment) if moment.as_f64() == 0.0 => "0".to_owned(),
        // A serial number below 1 is a time of day.
        Data::DateTime(moment)
            if moment.is_datetime() && (1.0..=MAX_SERIAL).contains(&moment.as_f64().floor()) =>
        {
            moment
                .as_datetime()
                .map_or_else(|| cells::ERROR.to_owned(), |moment| moment.date().to_string())
        }
        Data::DateTime(_) | Data::DurationIso(_) | Data::Error(_) => cells::ERROR.to_owned(),
    }
}

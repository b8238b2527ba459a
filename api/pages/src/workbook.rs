//! Tables as the sheets of an Excel workbook.

use chrono::{Datelike as _, NaiveDate};
use rust_xlsxwriter::{ExcelDateTime, Format, FormatAlign, Workbook, Worksheet, XlsxError};

use super::Cell;

/// Width in characters beyond which the texts of a column are wrapped.
const MAX_WIDTH: usize = 48;
/// Room in a heading for the button of its filter.
const FILTER_WIDTH: usize = 4;
/// Height of a line of text in points.
const LINE_HEIGHT: u16 = 15;
/// Number of lines in the highest row that the format allows.
const MAX_LINES: u16 = 27;
/// The last column that is printed; more would be too small to read.
const LAST_PRINTED: u16 = 10;
/// Length from which a page's header is cut; the format allows 255 characters.
const MAX_HEADER: usize = 240;
/// Excel's number for A4 paper.
const A4: u8 = 9;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sheet {
    /// Name, at most 31 characters.
    pub name: &'static str,
    pub head: Vec<&'static str>,
    /// Rows, each with a cell for every column.
    pub rows: Vec<Vec<Cell>>,
}

/// The tables do not fit into a workbook, for example because one has over a million rows.
#[derive(Debug, thiserror::Error)]
#[error("the workbook cannot be written: {0}")]
pub struct WorkbookError(#[from] XlsxError);

/// Writes an `.xlsx` file with filters and frozen headings. Dates are dates, and a text never becomes a number or a formula.
///
/// # Errors
///
/// If a table exceeds the limits of the format.
pub fn workbook(sheets: &[Sheet]) -> Result<Vec<u8>, WorkbookError> {
    titled_workbook(sheets, "", "")
}

/// Like [`workbook`], with a title above each printed page, and the columns up to the heading `frozen_to` frozen. A sheet without
/// that heading has its first column frozen.
///
/// # Errors
///
/// As [`workbook`].
pub fn titled_workbook(
    sheets: &[Sheet],
    title: &str,
    frozen_to: &str,
) -> Result<Vec<u8>, WorkbookError> {
    let (mut workbook, header) = (Workbook::new(), header(title));
    for sheet in sheets {
        let frozen = (1_u16..).zip(&sheet.head).find(|it| *it.1 == frozen_to).map_or(1, |it| it.0);
        write(workbook.add_worksheet().set_header(&header).set_freeze_panes(1, frozen)?, sheet)?;
    }
    Ok(workbook.save_to_buffer()?)
}

/// In a page's header, an ampersand begins a command.
fn header(title: &str) -> String {
    let mut header = String::from(if title.is_empty() { "" } else { "&L" });
    for letter in title.chars().filter(|it| !it.is_control()) {
        if header.len() > MAX_HEADER {
            header.push('…');
            break;
        }
        header.extend(std::iter::repeat_n(letter, if letter == '&' { 2 } else { 1 }));
    }
    header
}

fn write(out: &mut Worksheet, sheet: &Sheet) -> Result<(), XlsxError> {
    let top = Format::new().set_align(FormatAlign::Top);
    let heading = top.clone().set_bold().set_font_color("#FFFFFF").set_background_color("#2B5C8A");
    let text = top.clone().set_text_wrap().set_num_format("@");
    let number = top.set_align(FormatAlign::Center);
    let date = number.clone().set_num_format("dd/mm/yyyy");
    out.set_name(sheet.name)?.set_repeat_rows(0, 0)?;
    out.set_landscape().set_paper_size(A4).set_print_fit_to_pages(1, 0);
    let (mut last_row, mut last_column) = (0, 0);
    for (column, name) in (0_u16..).zip(&sheet.head) {
        let cells = sheet.rows.iter().filter_map(|row| row.get(usize::from(column)));
        let widest = cells.map(width).fold(name.len() + FILTER_WIDTH, usize::max).min(MAX_WIDTH);
        out.set_column_width(column, u8::try_from(widest).unwrap_or(u8::MAX))?;
        out.write_string_with_format(0, column, *name, &heading)?;
        last_column = column;
    }
    for (row, cells) in (1_u32..).zip(&sheet.rows) {
        for (column, cell) in (0_u16..).zip(cells) {
            match cell {
                Cell::Text(it) | Cell::Value(it) => {
                    out.write_string_with_format(row, column, it, &text)
                }
                Cell::Number(it) => out.write_with_format(row, column, *it, &number),
                Cell::Day(day) => match excel_date(*day) {
                    Some(it) => out.write_datetime_with_format(row, column, it, &date),
                    None => out.write_string_with_format(row, column, day.to_string(), &text),
                },
                Cell::Empty => continue,
            }?;
        }
        // Not every program fits a row to its wrapped texts.
        let lines = cells.iter().map(height).fold(1, usize::max);
        let lines = u16::try_from(lines).unwrap_or(MAX_LINES).min(MAX_LINES);
        out.set_row_height(row, lines * LINE_HEIGHT)?;
        last_row = row;
    }
    out.set_print_area(0, 0, last_row, last_column.min(LAST_PRINTED))?;
    out.autofilter(0, 0, last_row, last_column)?;
    Ok(())
}

/// `None` for a day before 1900, which Excel does not have.
fn excel_date(day: NaiveDate) -> Option<ExcelDateTime> {
    let (month, of_month) = (day.month().try_into().ok()?, day.day().try_into().ok()?);
    ExcelDateTime::from_ymd(day.year().try_into().ok()?, month, of_month).ok()
}

/// The number of lines of a cell in a column of the greatest width.
fn height(cell: &Cell) -> usize {
    match cell {
        Cell::Text(text) | Cell::Value(text) => {
            text.lines().map(|line| line_width(line).div_ceil(MAX_WIDTH)).sum()
        }
        _ => 1,
    }
}

fn line_width(line: &str) -> usize {
    line.chars().count() + 3
}

fn width(cell: &Cell) -> usize {
    match cell {
        Cell::Text(text) | Cell::Value(text) => text.lines().map(line_width).max().unwrap_or(0),
        Cell::Day(_) => 12,
        Cell::Number(_) | Cell::Empty => 0,
    }
}

//! Tables as CSV, for spreadsheets.

use chrono::NaiveDate;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Cell {
    Text(String),
    Number(u64),
    Day(NaiveDate),
    /// Another value that is no text, such as `true` or `-2`.
    Value(String),
    Empty,
}

impl From<&str> for Cell {
    fn from(text: &str) -> Self {
        if text.is_empty() { Self::Empty } else { Self::Text(text.to_owned()) }
    }
}

impl From<Option<&String>> for Cell {
    fn from(text: Option<&String>) -> Self {
        text.map_or(Self::Empty, |text| Self::from(text.as_str()))
    }
}

impl From<Option<NaiveDate>> for Cell {
    fn from(day: Option<NaiveDate>) -> Self {
        day.map_or(Self::Empty, Self::Day)
    }
}

/// Writes a table as CSV in UTF-8, with a byte order mark so that Excel recognises the encoding.
///
/// A spreadsheet would calculate a text such as `=1+1`, so an apostrophe is put before it.
#[must_use]
pub fn csv(head: &[&str], rows: impl IntoIterator<Item = Vec<Cell>>) -> Vec<u8> {
    let mut out = "\u{feff}".as_bytes().to_vec();
    let mut writer =
        csv::WriterBuilder::new().terminator(csv::Terminator::CRLF).from_writer(&mut out);
    // Writing to memory cannot fail.
    let _ = writer.write_record(head);
    for row in rows {
        let _ = writer.write_record(row.iter().map(written));
    }
    drop(writer);
    out
}

/// Whether a spreadsheet would calculate this text.
#[must_use]
pub fn is_formula(text: &str) -> bool {
    let signs = ['=', '+', '-', '@', '\u{ff1d}', '\u{ff0b}', '\u{ff0d}', '\u{ff20}'];
    text.trim_start().starts_with(signs) || text.starts_with(['\t', '\r', '\n'])
}

fn written(cell: &Cell) -> String {
    match cell {
        Cell::Text(text) if is_formula(text) => format!("'{text}"),
        Cell::Text(text) | Cell::Value(text) => text.clone(),
        Cell::Number(number) => number.to_string(),
        Cell::Day(day) => day.to_string(),
        Cell::Empty => String::new(),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn text_stays_text_in_a_spreadsheet() {
        let texts = ["=1+1", "+44 20", "-x", "@SUM(A1)", " =2", "\t=3", "a, \"b\"\nc", "é"];
        let rows = texts.map(|text| vec![Cell::from(text), Cell::Number(7)]);
        let written = csv(&["text", "number"], rows);
        let mut reader = csv::Reader::from_reader(written.strip_prefix(b"\xef\xbb\xbf").unwrap());
        let read: Vec<String> = reader.records().map(|row| row.unwrap()[0].to_owned()).collect();
        assert_eq!(
            read,
            ["'=1+1", "'+44 20", "'-x", "'@SUM(A1)", "' =2", "'\t=3", "a, \"b\"\nc", "é"]
        );
    }
}

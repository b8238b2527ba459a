//! Reads a workbook in two steps: its sheets are written to a temporary file as rows of text, which are then read back.
//!
//! The library for workbooks keeps shared texts, formulas and, for some formats, the whole rectangle of a sheet in memory.
//! Their size cannot be known beforehand, so a program can run the first step in a process with a memory limit.

use std::fs::File;
use std::io::{self, BufReader, BufWriter, Seek as _, Write as _};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::OnceLock;

use serde::{Deserialize, Serialize};

use super::limits::{Exceeded, exceeded, shortened};
use super::{Input, workbook};
use crate::intake::{Intake, Next};
use crate::report::Rule;

/// Maximum size of the rows of a workbook. A shared text counts each time that it is used.
const MAX_TEXT_BYTES: usize = 256 << 20;

/// Calls [`convert_workbook`] in another process, and waits for its end.
pub type Isolation = fn(workbook: File, rows: File) -> io::Result<Conversion>;

static ISOLATION: OnceLock<Isolation> = OnceLock::new();

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Conversion {
    /// The rows are written, or the reason why there are none.
    Finished,
    /// The process reached its limit of memory or processor time.
    LimitReached,
}

/// One line of the temporary file with a workbook's rows.
#[derive(Debug, Serialize, Deserialize)]
pub(super) enum Line {
    /// A sheet with this name begins.
    Sheet { name: String, is_hidden: bool },
    /// A row, with its number.
    Row(u32, Vec<String>),
    /// The sheet ends, because it is complete or damaged.
    End { is_complete: bool },
    /// The workbook is rejected by the rule with this id, at this row.
    Refused(String, Option<u32>),
}

pub(super) struct Lines<'f> {
    out: BufWriter<&'f File>,
    line: Vec<u8>,
    /// How many more bytes may be written.
    room: usize,
}

/// From now on this program converts workbooks through `isolation`. Without it, their memory is not limited.
pub fn isolate_workbooks(isolation: Isolation) {
    ISOLATION.get_or_init(|| isolation);
}

/// Writes the sheets of a workbook to `rows`, for the process that started this one through an [`Isolation`].
///
/// # Errors
/// If the disk of this machine fails. Faults in the workbook are written to `rows`.
pub fn convert_workbook(workbook: File, rows: File) -> io::Result<()> {
    convert_within(MAX_TEXT_BYTES, workbook, rows)
}

fn convert_within(room: usize, mut workbook: File, mut rows: File) -> io::Result<()> {
    let mut lines = Lines { out: BufWriter::new(&rows), line: Vec::new(), room };
    // The library can panic on a damaged file, because it uses numbers from the file as indexes.
    let converted = catch_unwind(AssertUnwindSafe(|| workbook::convert(&mut workbook, &mut lines)));
    lines.out.flush()?;
    drop(lines);
    let (rule, row) = match converted {
        Ok(Ok(None)) => return Ok(()),
        Ok(Ok(Some(rule))) => (rule, None),
        Ok(Err(error)) => Exceeded::of(&error).map(|it| (it.rule, it.row)).ok_or(error)?,
        Err(_) => (Rule::WorkbookUnreadable, None),
    };
    rows.set_len(0)?;
    rows.rewind()?;
    rows.write_all(&serde_json::to_vec(&Line::Refused(rule.id().to_owned(), row))?)
}

impl Lines<'_> {
    pub(super) fn write(&mut self, line: &Line) -> io::Result<()> {
        self.line.clear();
        serde_json::to_writer(&mut self.line, line)?;
        self.line.push(b'\n');
        let room = self.room.checked_sub(self.line.len());
        self.room = room.ok_or_else(|| exceeded(Rule::WorkbookTooLarge, None))?;
        self.out.write_all(&self.line)
    }
}

pub(super) fn read(name: &str, input: &mut dyn Input, intake: &mut Intake<'_>) -> io::Result<()> {
    let workbook = input.as_file(intake.scratch)?;
    let mut rows = tempfile::tempfile_in(intake.scratch)?;
    match ISOLATION.get() {
        None => convert_workbook(workbook, rows.try_clone()?)?,
        Some(isolation) => {
            if isolation(workbook, rows.try_clone()?)? == Conversion::LimitReached {
                return Err(exceeded(Rule::WorkbookTooLarge, None));
            }
        }
    }
    rows.rewind()?;
    let mut lines = io::BufRead::lines(BufReader::new(rows))
        .map(|line| Ok::<Line, io::Error>(serde_json::from_str(&line?)?));
    while let Some(line) = lines.next().transpose()? {
        match line {
            Line::Sheet { name: sheet, is_hidden } => {
                read_sheet(name, &sheet, is_hidden, &mut lines, intake)?
            }
            Line::Refused(id, row) => {
                let rule = Rule::ALL.iter().copied().find(|rule| rule.id() == id);
                return Err(exceeded(rule.unwrap_or(Rule::WorkbookUnreadable), row));
            }
            Line::Row(..) | Line::End { .. } => return Err(io::ErrorKind::InvalidData.into()),
        }
    }
    Ok(())
}

fn read_sheet(
    file: &str,
    name: &str,
    is_hidden: bool,
    lines: &mut impl Iterator<Item = io::Result<Line>>,
    intake: &mut Intake<'_>,
) -> io::Result<()> {
    intake.check_budget()?;
    let mut sheet = intake.sheet(file, Some(shortened(name)));
    sheet.set_hidden(is_hidden);
    let mut next = Next::Row;
    loop {
        match lines.next().transpose()? {
            Some(Line::Row(..)) if next == Next::Stop => {}
            Some(Line::Row(number, cells)) => {
                next = sheet.row(number, cells.iter().map(String::as_str))?;
            }
            Some(Line::End { is_complete }) => {
                if !is_complete && next == Next::Row {
                    sheet.refuse(Rule::WorkbookUnreadable, None);
                }
                sheet.finish();
                return Ok(());
            }
            _ => return Err(io::ErrorKind::InvalidData.into()),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    /// A workbook in which each row has the same shared text of 1,000 bytes.
    fn repeating(rows: usize) -> File {
        let text = format!("<sst><si><t>{}</t></si></sst>", "x".repeat(1_000));
        let rows = r#"<row><c t="s"><v>0</v></c></row>"#.repeat(rows);
        let mut zip = zip::ZipWriter::new(tempfile::tempfile().unwrap());
        for (name, xml) in [
            (
                "_rels/.rels",
                r#"<Relationships><Relationship Id="w" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument" Target="xl/workbook.xml"/></Relationships>"#,
            ),
            (
                "xl/workbook.xml",
                r#"<workbook><sheets><sheet name="a" r:id="a"/></sheets></workbook>"#,
            ),
            (
                "xl/_rels/workbook.xml.rels",
                r#"<Relationships><Relationship Id="a" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet" Target="worksheets/a.xml"/></Relationships>"#,
            ),
            ("xl/sharedStrings.xml", &text),
            (
                "xl/worksheets/a.xml",
                &format!("<worksheet><sheetData>{rows}</sheetData></worksheet>"),
            ),
        ] {
            zip.start_file(name, zip::write::SimpleFileOptions::default()).unwrap();
            zip.write_all(xml.as_bytes()).unwrap();
        }
        zip.finish().unwrap()
    }

    #[test]
    fn a_shared_text_counts_for_the_limit_each_time_it_is_used() {
        let converted = |uses| {
            let mut rows = tempfile::tempfile().unwrap();
            convert_within(100_000, repeating(uses), rows.try_clone().unwrap()).unwrap();
            rows.rewind().unwrap();
            io::read_to_string(rows).unwrap()
        };
        assert_eq!(converted(95).matches("Row").count(), 95);
        assert_eq!(converted(100), r#"{"Refused":["workbook_too_large",null]}"#);
    }
}

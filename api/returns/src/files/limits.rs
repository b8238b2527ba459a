//! Limits for one file. They are far above the data of any council, and keep a small file from using all memory.
//!
//! The text of each rule in the report states its limit, and so does `docs/codes.md`.

use std::cell::Cell;
use std::fmt;
use std::io::{self, Read, Seek, SeekFrom};

use crate::report::Rule;

/// Maximum size of a row, of an element of XML or JSON, and of a child with all its elements.
pub(super) const MAX_ROW_BYTES: usize = 1 << 20;
/// Maximum number of cells in a row: the width of a spreadsheet.
pub(super) const MAX_COLUMNS: usize = 16_384;
/// Maximum number of rows in a sheet or a file, with empty ones.
pub(super) const MAX_ROWS: u32 = 2_000_000;
/// Maximum number of cells in a sheet or a file, with the empty ones before the last value of each row.
const MAX_CELLS: usize = 100_000_000;
/// Maximum length of a name from inside a file, as the report repeats it.
const MAX_NAME_CHARACTERS: usize = 255;

/// A limit that a file exceeds. It is carried by an I/O error, so that it passes through the libraries that parse files.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Exceeded {
    pub(super) rule: Rule,
    pub(super) row: Option<u32>,
}

impl Exceeded {
    pub(super) fn of(error: &io::Error) -> Option<Self> {
        error.get_ref()?.downcast_ref().copied()
    }
}

impl fmt::Display for Exceeded {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.rule.text())
    }
}

impl std::error::Error for Exceeded {}

pub(super) fn exceeded(rule: Rule, row: Option<u32>) -> io::Error {
    io::Error::other(Exceeded { rule, row })
}

/// The name of a sheet, a list, an element or a file in an archive, short enough for the report.
pub(super) fn shortened(name: &str) -> &str {
    name.char_indices().nth(MAX_NAME_CHARACTERS).and_then(|(at, _)| name.get(..at)).unwrap_or(name)
}

/// Input that fails once `used` is above the limit. Its owner resets `used` when it has dropped what it read.
pub(super) struct Metered<'m, R> {
    pub(super) input: R,
    pub(super) used: &'m Cell<usize>,
    pub(super) limit: usize,
    pub(super) rule: Rule,
}

impl<R: Read> Read for Metered<'_, R> {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        if self.used.get() > self.limit {
            return Err(exceeded(self.rule, None));
        }
        let count = self.input.read(out)?;
        self.used.set(self.used.get().saturating_add(count));
        Ok(count)
    }
}

impl<R: Seek> Seek for Metered<'_, R> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        self.input.seek(to)
    }
}

#[derive(Debug, Default)]
pub(super) struct SheetSize {
    cells: usize,
}

impl SheetSize {
    pub(super) fn add(&mut self, row: u32, cells: usize, bytes: usize) -> io::Result<()> {
        check_row(row, cells, bytes)?;
        self.cells += cells;
        if row > MAX_ROWS || self.cells > MAX_CELLS {
            return Err(exceeded(Rule::SheetTooLarge, Some(row)));
        }
        Ok(())
    }
}

/// Fails if the row with this number is too large.
pub(super) fn check_row(row: u32, cells: usize, bytes: usize) -> io::Result<()> {
    if cells > MAX_COLUMNS || bytes > MAX_ROW_BYTES {
        return Err(exceeded(Rule::RowTooLarge, Some(row)));
    }
    Ok(())
}

//! Repairs the output of `sqlcmd`, which quotes nothing: a name that begins with a quotation mark would swallow the next rows.
//!
//! The line of dashes below its heading shows such a file. A cell that is quoted properly is left alone, because a query or a
//! spreadsheet may have done that.

use std::io::{self, BufRead as _, BufReader, Cursor, Read};

use itertools::Itertools as _;

const QUOTE: u8 = b'"';
/// The limit for one line. It is above the limit of the CSV reader, which reports the error.
const MAX_LINE_BYTES: u64 = 4 << 20;

/// Text in which each stray quotation mark below a line of dashes is quoted.
pub(super) struct Unquoted<R> {
    input: BufReader<R>,
    separator: u8,
    /// The number of columns in the last line of dashes.
    columns: Option<usize>,
    line: Cursor<Vec<u8>>,
}

impl<R: Read> Unquoted<R> {
    pub(super) fn new(input: R, separator: u8) -> Self {
        Self { input: BufReader::new(input), separator, columns: None, line: Cursor::default() }
    }

    fn fill(&mut self) -> io::Result<()> {
        self.line.set_position(0);
        let (line, separator) = (self.line.get_mut(), self.separator);
        line.clear();
        // A longer line is passed on in parts, and refused by its reader.
        self.input.by_ref().take(MAX_LINE_BYTES).read_until(b'\n', line)?;
        let text = line.strip_suffix(b"\n").unwrap_or(line);
        let cells = || text.split(|byte| *byte == separator);
        if text.starts_with(b"--") && cells().count() > 1 && cells().all(is_dashes) {
            self.columns = Some(cells().count());
        } else if let Some(columns) = self.columns.filter(|_| text.contains(&QUOTE)) {
            // If a line has more cells than the heading, its quotation marks enclose a separator and are not stray.
            let is_unpaired = text.iter().filter(|byte| **byte == QUOTE).count() % 2 == 1;
            if cells().count() == columns || (cells().count() > columns && is_unpaired) {
                let mut repaired = cells().map(quoted).collect_vec().join(&separator);
                repaired.push(b'\n');
                *line = repaired;
            }
        }
        Ok(())
    }
}

impl<R: Read> Read for Unquoted<R> {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        match self.line.read(out)? {
            0 if !out.is_empty() => self.fill().and_then(|()| self.line.read(out)),
            count => Ok(count),
        }
    }
}

fn is_dashes(cell: &[u8]) -> bool {
    let cell = cell.trim_ascii();
    !cell.is_empty() && cell.iter().all(|byte| *byte == b'-')
}

/// The cell as a CSV file would have it.
fn quoted(cell: &[u8]) -> Vec<u8> {
    let Some(rest) = cell.strip_prefix(&[QUOTE]) else { return cell.to_vec() };
    let has_pairs = |inner: &[u8]| {
        inner.chunk_by(u8::eq).all(|run| !run.contains(&QUOTE) || run.len().is_multiple_of(2))
    };
    if rest.trim_ascii_end().strip_suffix(&[QUOTE]).is_some_and(has_pairs) {
        return cell.to_vec();
    }
    let inner = cell.split(|byte| *byte == QUOTE).collect_vec().join([QUOTE; 2].as_slice());
    [&[QUOTE], inner.as_slice(), &[QUOTE]].concat()
}

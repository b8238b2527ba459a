//! Delimited text: one row per line, with commas, semicolons, tabs or vertical bars between the cells.

use std::cell::Cell;
use std::io::{self, Read as _, SeekFrom};

use csv::{Reader, ReaderBuilder, StringRecord, Trim};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};

use super::limits::{Exceeded, MAX_ROW_BYTES, Metered, SheetSize, exceeded};
use super::unquoted::Unquoted;
use super::{Input, text};
use crate::heading;
use crate::intake::{Intake, Next};
use crate::plain;
use crate::report::Rule;

/// How many bytes of a file are read to detect the separator.
const MAX_SAMPLE_BYTES: u64 = 64 << 10;

const SEPARATORS: [u8; 4] = *b",;\t|";

pub(super) fn read(
    name: &str,
    input: &mut dyn Input,
    encoding: &'static Encoding,
    intake: &mut Intake<'_>,
) -> io::Result<()> {
    if ![UTF_8, UTF_16LE, UTF_16BE].contains(&encoding) {
        intake.note_file(name, Rule::FileNotUtf8);
    }
    let is_claimed = |row: &StringRecord| {
        let claimed = (intake.claim)(name, None, &plain::headings(row.iter()));
        claimed.is_plain || claimed.translation.is_some()
    };
    let separator = separator(input, encoding, is_claimed)?;
    let lines = Unquoted::new(text::Lines::new(text::decoded(input, encoding)), separator);
    let used = Cell::new(0);
    // The separators and quotation marks of a row count here, but not for its limit.
    let (limit, rule) = (2 * MAX_ROW_BYTES, Rule::RowTooLarge);
    let mut rows = reader(Metered { input: lines, used: &used, limit, rule }, separator);
    let mut size = SheetSize::default();
    let mut sheet = intake.sheet(name, None);
    let mut row = StringRecord::new();
    loop {
        used.set(0);
        let line = u32::try_from(rows.position().line()).unwrap_or(u32::MAX);
        match rows.read_record(&mut row) {
            Ok(true) => {}
            Ok(false) => break,
            Err(error) => match error.into_kind() {
                csv::ErrorKind::Io(error) if Exceeded::of(&error).is_some() => {
                    return Err(exceeded(rule, Some(line)));
                }
                csv::ErrorKind::Io(error) => return Err(error),
                _ => {
                    sheet.refuse(Rule::FileUnreadable, None);
                    break;
                }
            },
        }
        size.add(line, row.len(), row.as_slice().len())?;
        if is_separator_line(&row) {
            continue;
        }
        if sheet.row(line, row.iter())? == Next::Stop {
            break;
        }
    }
    sheet.finish();
    Ok(())
}

fn reader<R: io::Read>(input: R, separator: u8) -> Reader<R> {
    ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .trim(Trim::All)
        .delimiter(separator)
        .from_reader(input)
}

/// The separator for which the first lines contain the column headings of a table, or else the most frequent one.
fn separator(
    mut input: &mut dyn Input,
    encoding: &'static Encoding,
    is_claimed: impl Fn(&StringRecord) -> bool,
) -> io::Result<u8> {
    let whole = text::Lines::new(text::decoded(&mut input, encoding));
    // A character that is cut off by the limit is ignored: it cannot be part of a heading.
    let mut bytes = Vec::new();
    whole.take(MAX_SAMPLE_BYTES).read_to_end(&mut bytes)?;
    let start = String::from_utf8_lossy(&bytes);
    input.seek(SeekFrom::Start(0))?;
    let stated = start.lines().next().and_then(stated_separator);
    let columns = |separator: u8| {
        reader(start.as_bytes(), separator)
            .records()
            .take(heading::MAX_ROWS_ABOVE)
            .filter_map(Result::ok)
            .find_map(|row| match heading::read(&row.iter().collect::<Vec<_>>()) {
                Some(heading) => Some(heading.columns.iter().flatten().count()),
                None => is_claimed(&row).then(|| row.len()),
            })
    };
    let named = stated
        .into_iter()
        .chain(SEPARATORS)
        .filter_map(|separator| Some((columns(separator)?, separator)))
        .max_by_key(|(columns, _)| *columns);
    if let Some((_, separator)) = named {
        return Ok(separator);
    }
    let count = |separator: &u8| start.bytes().filter(|byte| byte == separator).count();
    let most = SEPARATORS.into_iter().rev().max_by_key(count);
    Ok(stated.or(most).unwrap_or(b','))
}

/// The separator from a `sep=;` line, which is written for spreadsheets.
fn stated_separator(line: &str) -> Option<u8> {
    let line = line.trim_matches(['"', ' ']);
    let start = line.get(..4)?;
    let separator = *line.as_bytes().get(4)?;
    (start.eq_ignore_ascii_case("sep=") && separator.is_ascii()).then_some(separator)
}

/// Whether the row is a `sep=;` line. The separator in that line may have split it into two cells.
fn is_separator_line(row: &StringRecord) -> bool {
    row.position().is_some_and(|position| position.line() == 1)
        && row
            .get(0)
            .and_then(|cell| cell.get(..4))
            .is_some_and(|start| start.eq_ignore_ascii_case("sep="))
}

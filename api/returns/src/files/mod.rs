//! Reads files of all supported types into rows of cells. The type is detected from the first bytes, not from the file
//! name.

mod budget;
mod delimited;
mod json;
mod limits;
mod merged;
mod ods;
mod sheets;
mod text;
mod unquoted;
mod workbook;
mod xml;
mod zipped;

use std::borrow::Cow;
use std::fs::File;
use std::io::{self, Cursor, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};

use permanence_core::care::CollectionYear;

use super::intake::Intake;
use super::report::Rule;

pub(crate) use budget::Budget;
pub use sheets::{Conversion, Isolation, convert_workbook, isolate_workbooks};

#[derive(Debug, Clone)]
pub struct SourceFile<'a> {
    /// The file name, for the report. A year in it is only a hint.
    pub name: &'a str,
    pub content: Content<'a>,
    /// The collection year, if the sender states it.
    pub year: Option<CollectionYear>,
}

#[derive(Debug, Clone)]
pub enum Content<'a> {
    Bytes(Cow<'a, [u8]>),
    File(PathBuf),
}

impl<'a> From<&'a [u8]> for Content<'a> {
    fn from(bytes: &'a [u8]) -> Self {
        Self::Bytes(Cow::Borrowed(bytes))
    }
}

impl From<Vec<u8>> for Content<'_> {
    fn from(bytes: Vec<u8>) -> Self {
        Self::Bytes(Cow::Owned(bytes))
    }
}

impl From<PathBuf> for Content<'_> {
    fn from(path: PathBuf) -> Self {
        Self::File(path)
    }
}

impl Content<'_> {
    fn open(&self) -> io::Result<Box<dyn Input + '_>> {
        Ok(match self {
            Self::Bytes(bytes) => Box::new(Cursor::new(bytes.as_ref())),
            Self::File(path) => Box::new(File::open(path)?),
        })
    }

    /// The size in bytes; for a zip file an estimate of its unpacked size.
    pub(crate) fn len(&self) -> io::Result<u64> {
        let mut input = self.open()?;
        Ok(zipped::content_size(&mut *input)?.max(input.seek(SeekFrom::End(0))?))
    }
}

/// Input that can be read more than once.
trait Input: Read + Seek {
    /// The same bytes in a file, which is created in `scratch` if they are in memory.
    fn as_file(&self, scratch: &Path) -> io::Result<File>;
}

impl Input for File {
    fn as_file(&self, _: &Path) -> io::Result<File> {
        self.try_clone()
    }
}

impl Input for Cursor<&[u8]> {
    fn as_file(&self, scratch: &Path) -> io::Result<File> {
        let mut file = tempfile::tempfile_in(scratch)?;
        io::Write::write_all(&mut file, self.get_ref())?;
        Ok(file)
    }
}

/// Reads one file. Faults in the file are reported as issues; an error means that the disk of this machine failed.
pub(super) fn read(file: &SourceFile<'_>, intake: &mut Intake<'_>) -> io::Result<()> {
    if is_of_a_program(file.name) {
        intake.refuse_file(file.name, Rule::FileIgnored);
        return Ok(());
    }
    let mut input = file.content.open()?;
    read_any(file.name, &mut *input, intake, true)
}

/// Whether this is the lock file of a spreadsheet, or a file that an operating system adds to folders.
fn is_of_a_program(path: &str) -> bool {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    ["~$", ".~lock.", "._"].iter().any(|start| name.starts_with(start))
        || ["Thumbs.db", "desktop.ini", ".DS_Store"]
            .iter()
            .any(|other| name.eq_ignore_ascii_case(other))
}

/// Reads a file of any type. If it exceeds a limit, nothing of it is used.
fn read_any(
    name: &str,
    input: &mut dyn Input,
    intake: &mut Intake<'_>,
    may_be_zip: bool,
) -> io::Result<()> {
    let mark = intake.mark();
    let read = intake.check_budget().and_then(|()| read_by_kind(name, input, intake, may_be_zip));
    read.and_then(|()| intake.check_budget())
        .or_else(|error| intake.refuse_since(mark, name, error))
}

fn read_by_kind(
    name: &str,
    input: &mut dyn Input,
    intake: &mut Intake<'_>,
    may_be_zip: bool,
) -> io::Result<()> {
    input.rewind()?;
    let encoding = text::encoding(&mut *input)?;
    input.rewind()?;
    let mut start = Vec::new();
    (&mut *input).take(1_024).read_to_end(&mut start)?;
    input.rewind()?;
    let (text, ..) = encoding.decode(&start);
    let text = text.trim_start().to_ascii_lowercase();
    let begins = |sign: &[u8]| start.starts_with(sign);
    let refusal = match () {
        () if begins(b"PK\x03\x04") => return zipped::read(name, input, intake, may_be_zip),
        () if begins(b"PK\x05\x06") => Rule::FileEmpty,
        // Microsoft's old file format, or the new one with a password.
        () if begins(b"\xd0\xcf\x11\xe0") => return sheets::read(name, input, intake),
        () if begins(b"%PDF") || begins(b"{\\rtf") => Rule::FileIsDocument,
        () if begins(b"7z\xbc\xaf") || begins(b"Rar!") => Rule::FileCompressed,
        () if begins(b"\x1f\x8b") => Rule::FileCompressed,
        // In UTF-16 without a byte order mark, every other byte of a heading is zero.
        () if matches!(text.as_bytes(), [b' '..=b'~', 0, _, 0, ..] | [0, b' '..=b'~', 0, ..]) => {
            Rule::FileUtf16WithoutMark
        }
        () if text.is_empty() && start.len() < 1_024 => Rule::FileEmpty,
        () if text.starts_with("<!doctype html") || text.starts_with("<html") => Rule::FileIsPage,
        () if text.starts_with('<') => {
            return xml::read(name, text::decoded(input, encoding), intake);
        }
        () if text.starts_with(['{', '[']) => {
            return json::read(name, text::decoded(input, encoding), intake);
        }
        () => return delimited::read(name, input, encoding, intake),
    };
    intake.refuse_file(name, refusal);
    Ok(())
}

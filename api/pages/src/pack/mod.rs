//! Builds a pack: one PDF file with a sitting's documents and uploaded papers, a table of contents, bookmarks, page numbers and
//! the name of its reader.
//!
//! Each part is written to the file when it is added, so only one is in memory. The server never parses an uploaded PDF itself: a
//! child process appends its objects to the pack, and reports their positions.
//!
//! Pages and annotations are rebuilt from a list of allowed entries, because a list of dangerous ones would be incomplete.

mod annotations;
mod closing;
mod copier;
mod pages;

use std::fs::File;
use std::io::{self, BufWriter, Read as _, Seek as _, SeekFrom, Write as _};
use std::sync::OnceLock;

use serde::{Deserialize, Serialize};

use super::model::Document;
use super::pdf::unnumbered;

/// The numbers of the objects that every pack has.
const CATALOG: u32 = 1;
const PAGE_TREE: u32 = 2;
const READER: u32 = 3;
const FONT: u32 = 4;

/// Why the pages of a paper are not in the pack.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Omission {
    Encrypted,
    Damaged,
    /// Reading the paper needs too much memory or time, or it has too many pages.
    TooLarge,
}

/// Runs [`append_paper`] with the same arguments in a process with limits. Returns why that process did not finish.
pub type Isolation = fn(File, File, u32) -> io::Result<Option<Omission>>;

static ISOLATION: OnceLock<Isolation> = OnceLock::new();

/// From now on this program reads papers through `isolation`. Without it, their memory and time are not limited.
pub fn isolate_papers(isolation: Isolation) {
    ISOLATION.get_or_init(|| isolation);
}

/// Appends the pages of a PDF file to a pack as objects from the number `first`, and then a report for [`Pack::paper`].
///
/// # Errors
/// If the disk of this machine fails. Faults in the paper are in the report.
pub fn append_paper(mut paper: File, pack: File, first: u32) -> io::Result<()> {
    paper.rewind()?;
    // The memory is allocated first, so that a paper that is too large aborts this process. An error from `read_to_end` would be
    // reported as a fault of the machine.
    let mut bytes = Vec::with_capacity(paper.metadata()?.len().try_into().unwrap_or(0));
    paper.read_to_end(&mut bytes)?;
    let mut out = BufWriter::new(pack);
    let report = serde_json::to_vec(&pages::append(bytes, &mut out, first)?)?;
    out.write_all(&report)?;
    out.write_all(&u32::try_from(report.len()).map_err(io::Error::other)?.to_be_bytes())?;
    out.flush()
}

/// What one PDF file added to the pack.
#[derive(Debug, Default, Serialize, Deserialize)]
struct AppendedFile {
    /// The number of each object, and its distance from the beginning of the part.
    places: Vec<(u32, u64)>,
    /// The first object number that is still free.
    next: u32,
    pages: Vec<Page>,
    fields: Vec<u32>,
    /// Whether the PDF viewer has to draw the values of form fields.
    has_undrawn_fields: bool,
    /// The object numbers of the file's layers, each with whether it is shown.
    layers: Vec<(u32, bool)>,
    had_attachments: bool,
}

#[derive(Debug, Serialize, Deserialize)]
struct Page {
    number: u32,
    /// The object number of the stream that draws the footer strip. It is written when the page numbers are known.
    stamp: u32,
    /// The transformation from the coordinates of the footer strip to those of the page.
    matrix: [f64; 6],
    /// The page without the strip: x, y, width and height.
    area: [f64; 4],
}

/// A line of the contents, and its bookmark.
#[derive(Debug, Clone, Default)]
pub struct Entry {
    pub title: String,
    /// A remark in the contents.
    pub note: String,
    /// Whether this entry is indented below the last entry that is not nested.
    pub is_nested: bool,
}

/// A pack that is being written.
#[derive(Debug)]
pub struct Pack {
    file: File,
    places: Vec<(u32, u64)>,
    next: u32,
    parts: Vec<(Entry, AppendedFile)>,
}

impl Pack {
    /// Begins a pack in an empty file.
    ///
    /// # Errors
    /// This and the other functions fail only if the disk of this machine does.
    pub fn new(mut file: File) -> io::Result<Self> {
        file.write_all(b"%PDF-1.7\n%\xE2\xE3\xCF\xD3\n")?;
        Ok(Self { file, places: Vec::new(), next: FONT + 1, parts: Vec::new() })
    }

    /// Adds a document.
    pub fn document(&mut self, entry: Entry, document: &Document) -> io::Result<()> {
        let part = self.typeset(document)?;
        self.parts.push((entry, part));
        Ok(())
    }

    /// Adds the pages of a PDF file that is not trusted. If it cannot, it adds nothing and returns the reason.
    pub fn paper(&mut self, mut entry: Entry, paper: File) -> io::Result<Option<Omission>> {
        let (start, pack) = (self.file.stream_position()?, self.file.try_clone()?);
        let stopped = match ISOLATION.get() {
            Some(isolation) => isolation(paper, pack, self.next)?,
            None => append_paper(paper, pack, self.next).map(|()| None)?,
        };
        let report = match stopped {
            Some(omission) => Err(omission),
            None => self.take_report()?,
        };
        match report {
            Ok(mut part) => {
                if part.had_attachments {
                    entry.note = "Its attachments are only in the original.".to_owned();
                }
                self.adopt(start, &mut part);
                self.parts.push((entry, part));
                Ok(None)
            }
            Err(omission) => self.end_at(start).map(|()| Some(omission)),
        }
    }

    fn typeset(&mut self, document: &Document) -> io::Result<AppendedFile> {
        let plain = Document { footer: String::new(), ..document.clone() };
        let bytes = unnumbered(&plain).map_err(io::Error::other)?;
        let start = self.file.stream_position()?;
        let mut objects = Vec::new();
        let mut part = pages::append(bytes, &mut objects, self.next)?.map_err(|omission| {
            io::Error::other(format!("a document is left out: {omission:?}"))
        })?;
        self.file.write_all(&objects)?;
        self.adopt(start, &mut part);
        Ok(part)
    }

    fn adopt(&mut self, start: u64, part: &mut AppendedFile) {
        let places = std::mem::take(&mut part.places);
        self.places.extend(places.into_iter().map(|(number, at)| (number, start + at)));
        self.next = part.next;
    }

    /// Reads the report that [`append_paper`] has written at the end of the file, and removes it.
    fn take_report(&mut self) -> io::Result<Result<AppendedFile, Omission>> {
        let mut length = [0; 4];
        self.file.seek(SeekFrom::End(-4))?;
        self.file.read_exact(&mut length)?;
        let length = u32::from_be_bytes(length);
        let start = self.file.seek(SeekFrom::End(-4 - i64::from(length)))?;
        let mut report = Vec::new();
        (&self.file).take(length.into()).read_to_end(&mut report)?;
        self.end_at(start)?;
        Ok(serde_json::from_slice(&report)?)
    }

    fn end_at(&mut self, length: u64) -> io::Result<()> {
        self.file.set_len(length)?;
        self.file.seek(SeekFrom::Start(length)).map(drop)
    }
}

//! Zip files: workbooks, and returns that were compressed for sending.

use std::borrow::Cow;
use std::cell::Cell;
use std::io::{self, Read, Seek, SeekFrom};

use zip::ZipArchive;
use zip::result::ZipError;

use super::limits::{Metered, exceeded, shortened};
use super::workbook::Format;
use super::{Input, read_any, sheets};
use crate::intake::Intake;
use crate::report::Rule;

/// Maximum number of files in an archive or a workbook.
const MAX_FILES: usize = 1_000;
/// Maximum unpacked size of a file in an archive, and of a workbook.
const MAX_FILE_BYTES: u64 = 1 << 30;
/// Maximum size of the list of files, which is read into memory before they can be counted.
const MAX_DIRECTORY_BYTES: usize = 8 << 20;
/// The record at the end of an archive is within this number of bytes, because only a comment follows it.
const END_BYTES: u64 = 66_000;
/// The usual ratio of the unpacked to the packed size of a table.
const USUAL_RATIO: u64 = 8;

pub(super) fn read(
    name: &str,
    input: &mut dyn Input,
    intake: &mut Intake<'_>,
    may_be_packed: bool,
) -> io::Result<()> {
    let mut archive = match open(&mut *input)? {
        Ok(archive) => archive,
        Err(rule) => {
            intake.refuse_file(name, rule);
            return Ok(());
        }
    };
    let is_workbook = format(&archive).is_some();
    if archive.index_for_name("word/document.xml").is_some() {
        intake.refuse_file(name, Rule::FileIsDocument);
        return Ok(());
    } else if !is_workbook && !may_be_packed {
        intake.refuse_file(name, Rule::FileCompressed);
        return Ok(());
    }
    // The library fails at the first byte beyond the size that a file declares, so nothing has to be unpacked to know it.
    let sizes = sizes(&mut archive);
    let total = sizes.iter().fold(0_u64, |total, (size, _)| total.saturating_add(*size));
    let largest = sizes.iter().map(|(size, _)| *size).max().unwrap_or(0);
    if largest > MAX_FILE_BYTES || (is_workbook && total > MAX_FILE_BYTES) {
        return Err(exceeded(Rule::ArchiveTooLarge, None));
    }
    intake.budget.unpack(total)?;
    if is_workbook {
        drop(archive);
        return sheets::read(name, input, intake);
    }
    read_files(name, &mut archive, intake)
}

/// The format of the workbook, if the input is a zip file with one.
pub(super) fn workbook_format(input: &mut dyn Input) -> io::Result<Option<Format>> {
    Ok(open(input)?.ok().and_then(|archive| format(&archive)))
}

/// An estimate of the size of the tables in a zip file; 0 for other input. Its files may be workbooks, which are packed too.
pub(super) fn content_size(input: &mut dyn Input) -> io::Result<u64> {
    let Ok(mut archive) = open(input)? else { return Ok(0) };
    let size = |(size, packed): (u64, u64)| size.max(packed.saturating_mul(USUAL_RATIO));
    Ok(sizes(&mut archive).into_iter().map(size).fold(0, u64::saturating_add))
}

fn open(input: &mut dyn Input) -> io::Result<Result<ZipArchive<&mut dyn Input>, Rule>> {
    let mut start = Vec::new();
    input.rewind()?;
    (&mut *input).take(4).read_to_end(&mut start)?;
    if start != b"PK\x03\x04" {
        return Ok(Err(Rule::ArchiveUnreadable));
    }
    let (used, rule) = (Cell::new(0), Rule::ArchiveTooLarge);
    let metered = Metered { input: &mut *input, used: &used, limit: MAX_DIRECTORY_BYTES, rule };
    Ok(match ZipArchive::new(metered).map(|archive| archive.len()) {
        Ok(..=MAX_FILES) => ZipArchive::new(input).map_err(|_| Rule::ArchiveUnreadable),
        Ok(_) => Err(rule),
        // Without the record at its end, the library searches the whole file for it.
        Err(_) if used.get() > MAX_DIRECTORY_BYTES && has_end(input)? => Err(rule),
        Err(_) => Err(Rule::ArchiveUnreadable),
    })
}

fn has_end(input: &mut dyn Input) -> io::Result<bool> {
    let size = input.seek(SeekFrom::End(0))?;
    input.seek(SeekFrom::Start(size.saturating_sub(END_BYTES)))?;
    let mut end = Vec::new();
    input.read_to_end(&mut end)?;
    Ok(end.windows(4).any(|bytes| bytes == b"PK\x05\x06"))
}

fn format(archive: &ZipArchive<impl Read + Seek>) -> Option<Format> {
    let has = |file: &str| archive.index_for_name(file).is_some();
    if has("xl/workbook.xml") {
        Some(Format::Xlsx)
    } else if has("xl/workbook.bin") {
        Some(Format::Xlsb)
    } else {
        (has("content.xml") && has("mimetype")).then_some(Format::Ods)
    }
}

/// The unpacked and the packed size of each file. One that cannot be opened has none, and cannot be unpacked either.
fn sizes(archive: &mut ZipArchive<impl Read + Seek>) -> Vec<(u64, u64)> {
    (0..archive.len())
        .filter_map(|place| {
            let file = archive.by_index_raw(place).ok()?;
            Some((file.size(), file.compressed_size()))
        })
        .collect()
}

fn read_files(
    name: &str,
    archive: &mut ZipArchive<impl Read + Seek>,
    intake: &mut Intake<'_>,
) -> io::Result<()> {
    for place in 0..archive.len() {
        intake.check_budget()?;
        let mut entry = match archive.by_index(place) {
            Ok(entry) => entry,
            Err(ZipError::Io(error)) if !is_of_the_archive(&error) => return Err(error),
            Err(ZipError::UnsupportedArchive(ZipError::PASSWORD_REQUIRED)) => {
                intake.refuse_file(name, Rule::FileProtected);
                return Ok(());
            }
            Err(_) => {
                intake.refuse_file(name, Rule::ArchiveUnreadable);
                return Ok(());
            }
        };
        let inside = entry.name().map(Cow::into_owned).unwrap_or_default();
        if entry.is_dir() || is_of_a_system(&inside) {
            continue;
        }
        let path = format!("{name}/{}", shortened(&inside));
        let mut unpacked = tempfile::tempfile_in(intake.scratch)?;
        match io::copy(&mut entry, &mut unpacked) {
            Ok(_) => read_any(&path, &mut unpacked, intake, false)?,
            Err(error) if is_of_the_archive(&error) => {
                let is_unknown = error.kind() == io::ErrorKind::Unsupported;
                let rule = if is_unknown { Rule::FileCompressed } else { Rule::ArchiveUnreadable };
                intake.refuse_file(&path, rule);
            }
            Err(error) => return Err(error),
        }
    }
    Ok(())
}

/// Files that operating systems add to archives.
fn is_of_a_system(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    path.starts_with("__MACOSX/") || name.starts_with('.') || super::is_of_a_program(name)
}

/// Whether an error means that the archive is damaged. A failure of the disk comes from the operating system, but so does
/// "invalid input" for a position in a damaged archive.
fn is_of_the_archive(error: &io::Error) -> bool {
    error.raw_os_error().is_none() || error.kind() == io::ErrorKind::InvalidInput
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::indexing_slicing)]
    use std::io::{Cursor, Write as _};

    use super::*;
    use crate::{Reading, SourceFile};

    fn archive(files: &[(&str, &str)]) -> Vec<u8> {
        let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
        for (name, text) in files {
            zip.start_file(*name, zip::write::SimpleFileOptions::default()).unwrap();
            zip.write_all(text.as_bytes()).unwrap();
        }
        zip.finish().unwrap().into_inner()
    }

    fn reading(bytes: &[u8]) -> io::Result<Reading> {
        let file = SourceFile { name: "a.zip", content: bytes.into(), year: None };
        crate::read(&[file], "2026-03-31".parse().unwrap())
    }

    #[test]
    fn a_file_with_another_compression_is_rejected_and_the_others_are_read() {
        let header = "CHILD,SEX,DOB\n55,F,17/03/2020";
        // Deflate64, bzip2 and LZMA.
        for method in [9, 12, 14] {
            let mut bytes = archive(&[("one.csv", header), ("two.csv", header)]);
            let listed = bytes.windows(4).position(|it| it == b"PK\x01\x02").unwrap();
            (bytes[8], bytes[listed + 10]) = (method, method);
            let reading = reading(&bytes).unwrap();
            let rejected = reading.issues.iter().find(|it| it.file == "a.zip/one.csv");
            assert_eq!(rejected.map(|issue| issue.rule), Some(Rule::FileCompressed));
            assert!(reading.children.contains_key("55"));
        }
    }

    #[test]
    fn no_damaged_byte_is_taken_for_a_failure_of_the_disk() {
        let whole = archive(&[("one.json", "[]")]);
        for place in 0..whole.len() {
            for bits in [1, 0xff] {
                let mut bytes = whole.clone();
                bytes[place] ^= bits;
                assert!(reading(&bytes).is_ok(), "byte {place}");
            }
        }
    }
}

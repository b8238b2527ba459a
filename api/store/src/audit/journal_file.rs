//! The files of the read journal: one line for each read.

use std::fs::File;
use std::io::Write as _;
use std::path::{Path, PathBuf};

use permanence_core::CouncilCode;
use permanence_os::{FileId, files};

use super::read_journal::Line;
use crate::StoreError;
use crate::ids::JournalId;

const LOG_TARGET: &str = "permanence_api::audit::journal_file";

/// File extension of journals: `anytown.01980f0e-….reads`.
const ENDING: &str = "reads";
/// Size in bytes at which a new journal is started.
const ROTATE_AT: u64 = 16 << 20;
/// Number of bytes and of lines moved in one transaction. Other writers of the council wait for it, and run before the next one.
const BATCH: usize = 96 << 10;
const BATCH_LINES: usize = 200;

/// A file that this process writes to.
pub(super) struct OpenJournal {
    pub(super) id: JournalId,
    path: PathBuf,
    pub(super) file: File,
    size: u64,
    /// The last write was incomplete: start the next line with a line feed to separate it.
    torn: bool,
}

impl OpenJournal {
    pub(super) fn create(folder: &Path, council: &CouncilCode) -> Result<Self, StoreError> {
        crate::private::create_folder(folder)?;
        let id = JournalId::generate();
        let path = folder.join(format!("{council}.{id}.{ENDING}"));
        // Lock the file before giving it its name, so that no other process mistakes it for the journal of a stopped process.
        let unnamed = path.with_extension("new");
        let file =
            crate::private::file().read(true).append(true).create_new(true).open(&unnamed)?;
        files::try_lock(&file).map_err(std::io::Error::from)?;
        std::fs::rename(&unnamed, &path)?;
        Ok(Self { id, path, file, size: 0, torn: false })
    }

    /// Whether another line can be appended. It cannot if another program has truncated the file, because new lines would lie
    /// before the position up to which it was read.
    pub(super) fn can_grow(&self) -> bool {
        let open = files::id_and_size(&self.file);
        !self.is_full() && open.is_ok_and(|(id, size)| size >= self.size && self.is_named_like(id))
    }

    pub(super) fn is_full(&self) -> bool {
        self.size >= ROTATE_AT
    }

    /// Whether the path still leads to this file.
    pub(super) fn is_in_place(&self) -> bool {
        files::id_and_size(&self.file).is_ok_and(|(id, _)| self.is_named_like(id))
    }

    fn is_named_like(&self, open: FileId) -> bool {
        files::id_at(&self.path).is_ok_and(|named| named == open)
    }

    pub(super) fn append(&mut self, line: &[u8]) -> Result<(), StoreError> {
        if self.torn {
            self.file.write_all(b"\n")?;
            self.torn = false;
        }
        if let Err(fault) = self.file.write_all(line) {
            self.torn = true;
            return Err(fault.into());
        }
        self.size += u64::try_from(line.len()).unwrap_or(0);
        Ok(())
    }
}

/// Parses the council and id from a journal's file name.
pub(super) fn name_of(path: &Path) -> Option<(CouncilCode, JournalId)> {
    let mut parts = path.file_name()?.to_str()?.split('.');
    let (council, id, ending) = (parts.next()?, parts.next()?, parts.next()?);
    if ending != ENDING || parts.next().is_some() {
        return None;
    }
    Some((council.parse().ok()?, id.parse().ok()?))
}

/// Reads complete lines from a position, and returns them with their length in bytes. An incomplete last line is left for later.
pub(super) fn read_lines(file: &File, position: i64) -> Result<(Vec<Line>, i64), StoreError> {
    let invalid = |_| StoreError::Corrupt("the position of a read journal is invalid");
    let start = u64::try_from(position).map_err(invalid)?;
    let mut bytes = Vec::new();
    let mut whole = 0;
    let mut chunk = vec![0; BATCH];
    // A line can be longer than a batch: a read of the whole caseload lists every case.
    while whole == 0 {
        let at = start.saturating_add(u64::try_from(bytes.len()).unwrap_or(u64::MAX));
        let count = files::read_at(file, &mut chunk, at)?;
        if count == 0 {
            break;
        }
        bytes.extend(chunk.iter().take(count));
        let lines = bytes.split_inclusive(|byte| *byte == b'\n').take(BATCH_LINES);
        whole = lines.filter(|line| line.ends_with(b"\n")).map(<[u8]>::len).sum();
    }
    bytes.truncate(whole);
    let mut reads = Vec::new();
    for line in bytes.split(|byte| *byte == b'\n').filter(|line| !line.is_empty()) {
        match serde_json::from_slice(line) {
            Ok(read) => reads.push(read),
            // The write was incomplete, so the response was never sent.
            Err(_) => {
                tracing::warn!(target: LOG_TARGET, "incomplete line in a read journal skipped")
            }
        }
    }
    let too_long = |_| StoreError::Corrupt("the length of a read journal is invalid");
    Ok((reads, i64::try_from(whole).map_err(too_long)?))
}

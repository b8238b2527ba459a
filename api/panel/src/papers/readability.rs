//! Checks on upload whether a PDF file can be included in the pack, the single PDF of a sitting's papers.
//! The sender can then still replace a bad file.

use std::fs::File;
use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::path::Path;
use std::sync::{Mutex, PoisonError};

use permanence_pages::{Entry, Omission, Pack};

use super::record::Unreadable;

const LOG_TARGET: &str = "permanence_api::papers";

/// Number of bytes at the end of a PDF file in which readers look for its last line.
const TAIL: u64 = 1024;

/// Tries to add the file to an empty pack, and returns why that fails. It blocks.
/// If the test itself cannot run, the file is accepted.
pub(super) fn unreadable(file: &File, scratch: &Path) -> Option<Unreadable> {
    // Only one test runs at a time, because each can take much memory.
    static RUNNING: Mutex<()> = Mutex::new(());
    let _turn = RUNNING.lock().unwrap_or_else(PoisonError::into_inner);
    let tried = tempfile::tempfile_in(scratch)
        .and_then(Pack::new)
        .and_then(|mut pack| pack.paper(Entry::default(), file.try_clone()?));
    let omission = tried.unwrap_or_else(|cause| {
        let error = &cause as &dyn std::error::Error;
        tracing::warn!(target: LOG_TARGET, error, "a PDF file was accepted unchecked");
        None
    });
    omission.map(|omission| match omission {
        Omission::Encrypted => Unreadable::Encrypted,
        Omission::Damaged => Unreadable::Damaged,
        Omission::TooLarge => Unreadable::TooLarge,
    })
}

/// Whether a PDF file lacks its end. Another program may open a complete file that the pack cannot read, but not this one.
pub(super) fn is_cut_off(mut file: &File) -> io::Result<bool> {
    let length = file.seek(SeekFrom::End(0))?;
    file.seek(SeekFrom::Start(length.saturating_sub(TAIL)))?;
    let mut tail = Vec::new();
    file.read_to_end(&mut tail)?;
    Ok(!tail.windows(5).any(|bytes| bytes == b"%%EOF"))
}

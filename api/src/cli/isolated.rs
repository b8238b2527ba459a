//! `permanence convert-workbook` and `append-paper`: the processes in which the program reads a workbook or a PDF file, with
//! limits on memory and time.
//!
//! Each receives the file as standard input, and writes to the file that is its standard output.

use std::fs::File;
use std::io;
use std::process::{ExitStatus, Stdio};
use std::sync::{Mutex, PoisonError};

use permanence_os::process::{self, is_at_limit};
use permanence_pages::{Omission, append_paper};
use permanence_returns::{Conversion, convert_workbook};

use super::Failure;

const MAX_BYTES: u64 = 256 << 20;
const WORKBOOK_SECONDS: u64 = 120;
/// This is short, because a user waits for all papers of a pack.
const PAPER_SECONDS: u64 = 20;

/// The exit code after a panic.
const PANIC: i32 = 101;

/// Converts a workbook in a child process. Only one conversion runs at a time.
pub(super) fn convert_in_child(workbook: File, rows: File) -> io::Result<Conversion> {
    static RUNNING: Mutex<()> = Mutex::new(());
    let _turn = RUNNING.lock().unwrap_or_else(PoisonError::into_inner);
    match in_child(&["convert-workbook"], workbook, rows)? {
        status if status.success() => Ok(Conversion::Finished),
        status if is_at_limit(status) => Ok(Conversion::LimitReached),
        status => {
            Err(io::Error::other(format!("the process that reads a workbook ended with {status}")))
        }
    }
}

pub(super) fn append_in_child(paper: File, pack: File, first: u32) -> io::Result<Option<Omission>> {
    match in_child(&["append-paper", &first.to_string()], paper, pack)? {
        status if status.success() => Ok(None),
        status if is_at_limit(status) => Ok(Some(Omission::TooLarge)),
        status if status.code() == Some(PANIC) || process::crash(status).is_some() => {
            Ok(Some(Omission::Damaged))
        }
        status => {
            Err(io::Error::other(format!("the process that reads a paper ended with {status}")))
        }
    }
}

/// Starts the process and waits for its end.
fn in_child(arguments: &[&str], input: File, output: File) -> io::Result<ExitStatus> {
    process::isolate(&mut process::own_program()?)
        .args(arguments)
        // By default the allocator reserves 1 GiB at the start, which a limit that is set later does not take back.
        .env("MIMALLOC_ARENA_RESERVE", "0")
        .stdin(input)
        .stdout(output)
        // The message of a panic can contain a part of the file.
        .stderr(Stdio::null())
        .status()
}

pub(super) fn workbook() -> Result<(), Failure> {
    limited(WORKBOOK_SECONDS, convert_workbook)
}

pub(super) fn paper(first: u32) -> Result<(), Failure> {
    limited(PAPER_SECONDS, |paper, pack| append_paper(paper, pack, first))
}

fn limited(seconds: u64, work: impl FnOnce(File, File) -> io::Result<()>) -> Result<(), Failure> {
    process::limit_self(MAX_BYTES, seconds)?;
    Ok(work(process::input_file()?, process::output_file()?)?)
}

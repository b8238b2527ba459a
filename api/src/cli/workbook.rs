//! `permanence convert-workbook`: the process in which the program reads a workbook, with limits on memory and time.
//!
//! It receives the workbook as standard input, and writes the rows to the file that is its standard output.

use std::fs::File;
use std::io;
use std::os::fd::AsFd as _;
use std::os::unix::process::{CommandExt as _, ExitStatusExt as _};
use std::process::{Command, Stdio};
use std::sync::{Mutex, PoisonError};

use permanence_returns::{Conversion, convert_workbook};
use rustix::process::{Resource, Rlimit, Signal, getrlimit, setrlimit};
use tokio::signal::unix::{SignalKind, signal};

use super::Failure;

const MAX_BYTES: u64 = 256 << 20;
const MAX_SECONDS: u64 = 120;

/// Starts the process and waits for its end. Only one runs at a time.
pub(super) fn convert_in_child(workbook: File, rows: File) -> io::Result<Conversion> {
    static RUNNING: Mutex<()> = Mutex::new(());
    let _turn = RUNNING.lock().unwrap_or_else(PoisonError::into_inner);
    // On Linux this path is the running program even after an upgrade has replaced its file.
    let program =
        if cfg!(target_os = "linux") { "/proc/self/exe".into() } else { std::env::current_exe()? };
    let status = Command::new(program)
        .arg0("permanence")
        .arg("convert-workbook")
        .env_clear()
        // By default the allocator reserves 1 GiB at the start, which a limit that is set later does not take back.
        .env("MIMALLOC_ARENA_RESERVE", "0")
        .process_group(0)
        .stdin(workbook)
        .stdout(rows)
        // The message of a panic can contain a cell.
        .stderr(Stdio::null())
        .status()?;
    // A failed allocation aborts; the kernel kills a process whose time is over.
    let at_limit = [Signal::ABORT, Signal::KILL].map(|signal| Some(signal.as_raw()));
    if status.success() {
        Ok(Conversion::Finished)
    } else if at_limit.contains(&status.signal()) {
        Ok(Conversion::LimitReached)
    } else {
        Err(io::Error::other(format!("the process that reads a workbook ended with {status}")))
    }
}

pub(super) fn run() -> Result<(), Failure> {
    for (resource, limit) in
        [(Resource::Core, 0), (Resource::Data, MAX_BYTES), (Resource::Cpu, MAX_SECONDS)]
    {
        let limit = Some(getrlimit(resource).maximum.map_or(limit, |maximum| maximum.min(limit)));
        setrlimit(resource, Rlimit { current: limit, maximum: limit })?;
    }
    // A service manager sends SIGTERM to all processes of the server. If this one ended, the import would fail and not resume.
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build()?;
    let _ignored = runtime.block_on(async { signal(SignalKind::terminate()) })?;
    let workbook = io::stdin().as_fd().try_clone_to_owned()?;
    let rows = io::stdout().as_fd().try_clone_to_owned()?;
    Ok(convert_workbook(workbook.into(), rows.into())?)
}

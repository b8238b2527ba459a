//! A second process that removes the temporary folders of this one when it has ended.
//!
//! Windows cannot remove a file that is open, and a closed window or the Task Manager leaves no time to close a database.
//! The cleaner reads the folders from its standard input, which ends with this process.

use std::io::{self, Write as _};
use std::os::windows::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use windows_sys::Win32::System::Threading::{CREATE_NEW_PROCESS_GROUP, DETACHED_PROCESS};

use super::process::own_program;
use crate::TEMPORARY_PREFIX;

/// The only argument with which the program becomes the cleaner.
pub const COMMAND: &str = "remove-temporary-folders";

/// How long the cleaner waits for a virus scanner or a child process to close a file.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(180);
const PAUSE: Duration = Duration::from_millis(100);

static CLEANER: Mutex<Option<Child>> = Mutex::new(None);

pub fn remove_at_end(folder: &Path) -> io::Result<()> {
    let folder = folder.to_str().ok_or(io::ErrorKind::InvalidFilename)?;
    let mut running = CLEANER.lock().unwrap_or_else(PoisonError::into_inner);
    let cleaner = match &mut *running {
        Some(cleaner) => cleaner,
        None => running.insert(start()?),
    };
    writeln!(cleaner.stdin.as_mut().ok_or(io::ErrorKind::BrokenPipe)?, "{folder}")
}

fn start() -> io::Result<Child> {
    own_program()?
        .arg(COMMAND)
        // The cleaner is detached, so that neither Ctrl-C nor a closed window ends it.
        .creation_flags(DETACHED_PROCESS | CREATE_NEW_PROCESS_GROUP)
        // Windows cannot remove the working folder of a running process.
        .current_dir("/")
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()
}

/// Runs in the cleaner. Returns whether all folders are gone.
pub fn clean() -> bool {
    let is_ours = |folder: &PathBuf| {
        folder.file_name().is_some_and(|it| it.to_string_lossy().starts_with(TEMPORARY_PREFIX))
    };
    let lines = io::stdin().lines().map_while(Result::ok);
    let mut folders: Vec<PathBuf> = lines.map(PathBuf::from).filter(is_ours).collect();
    let deadline = Instant::now() + CLOSE_TIMEOUT;
    loop {
        folders.retain(|folder| std::fs::remove_dir_all(folder).is_err() && folder.exists());
        if folders.is_empty() || Instant::now() >= deadline {
            return folders.is_empty();
        }
        std::thread::sleep(PAUSE);
    }
}

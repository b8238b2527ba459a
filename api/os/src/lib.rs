//! All that differs between operating systems. No other crate makes a call that only some of them have.
//!
//! The folders `unix` and `windows` have the same modules, with the same public names.

#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

use std::fs::File;
use std::io;
use std::path::Path;

use tempfile::TempDir;

#[cfg(unix)]
pub use self::unix::{files, library, machine, process, signals};
#[cfg(windows)]
pub use self::windows::{files, library, machine, process, signals};

/// Only Linux has the protection of plugins and of private files that production mode needs.
pub const HAS_PRODUCTION_MODE: bool = cfg!(target_os = "linux");

/// Identifies a file independently of its path, to notice when another file has replaced it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FileId {
    pub device: u64,
    pub number: u64,
}

/// A library or rulebook that is open, and who can replace it.
#[derive(Debug)]
pub struct Opened {
    pub file: File,
    /// The ownership of the file, then of its folder, then of each folder above. Empty on Windows.
    pub ownership: Vec<Ownership>,
}

/// Who can change a file or folder.
#[derive(Debug, Clone, Copy)]
pub struct Ownership {
    pub user: u32,
    pub mode: u32,
    /// Whether it is a folder such as `/tmp`, in which users can add files but not replace those of others.
    pub is_sticky: bool,
}

/// Why a library or rulebook was not opened. Each names the part of the path, such as "its folder".
#[derive(Debug)]
pub enum NotOpened {
    Link(&'static str),
    Failed(&'static str, io::Error),
}

/// A private folder whose name begins with `permanence-` and the purpose. It is removed with the value.
///
/// Windows cannot remove a file that is open. There, what is left is removed when this process has ended, however it ends.
pub fn temporary_folder(purpose: &str) -> io::Result<TempDir> {
    temporary_folder_in(&std::env::temp_dir(), purpose).map_err(|cause| {
        let variable = files::TEMPORARY_VARIABLE;
        io::Error::other(format!("no temporary folder can be created ({cause}); set {variable}"))
    })
}

/// Like [`temporary_folder`], inside `parent`.
pub fn temporary_folder_in(parent: &Path, purpose: &str) -> io::Result<TempDir> {
    files::private_folder(parent, &format!("{TEMPORARY_PREFIX}{purpose}-"))
}

const TEMPORARY_PREFIX: &str = "permanence-";

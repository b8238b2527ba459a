//! Locks and identities of files on Windows.
//!
//! Windows has no file modes: a new file gets the permissions of its folder. The folder for temporary files is private to its
//! user.

use std::fs::{DirBuilder, File, Metadata, OpenOptions, TryLockError};
use std::io;
use std::os::windows::ffi::OsStrExt as _;
use std::os::windows::fs::{FileExt as _, MetadataExt as _, OpenOptionsExt as _};
use std::os::windows::io::AsRawHandle as _;
pub use std::os::windows::io::OwnedHandle as Descriptor;
use std::path::Path;
use std::ptr::null_mut;

use tempfile::TempDir;
use windows_sys::Win32::Foundation::{ERROR_LOCK_VIOLATION, ERROR_SHARING_VIOLATION};
use windows_sys::Win32::Storage::FileSystem::{
    BY_HANDLE_FILE_INFORMATION, DELETE, FILE_FLAG_BACKUP_SEMANTICS, GetDiskFreeSpaceExW,
    GetFileInformationByHandle, LockFile,
};

use super::{checked, cleaner};
use crate::FileId;

pub const TEMPORARY_VARIABLE: &str = "TMP";

pub const MEMORY_FOLDER: Option<&str> = None;

pub fn options_with_mode(_: u32) -> OpenOptions {
    File::options()
}

pub fn private_folder_builder() -> DirBuilder {
    DirBuilder::new()
}

pub(crate) fn private_folder(parent: &Path, prefix: &str) -> io::Result<TempDir> {
    let folder = tempfile::Builder::new().prefix(prefix).tempdir_in(parent)?;
    cleaner::remove_at_end(folder.path())?;
    Ok(folder)
}

/// A virus scanner can still have a file open. The cleaner removes what is left.
pub fn remove_temporary(folder: TempDir) -> io::Result<()> {
    drop(folder);
    Ok(())
}

pub fn mode(_: &Metadata) -> Option<u32> {
    None
}

pub fn set_mode(_: &Path, _: u32) -> io::Result<()> {
    Ok(())
}

pub fn give_to_owner_of(_: &Path, _: &Path) -> io::Result<()> {
    Ok(())
}

pub fn create_folder_for_owner(_: &Path) -> io::Result<()> {
    Ok(())
}

pub fn create_file_for_owner(_: &Path) -> io::Result<()> {
    Ok(())
}

pub fn id_at(path: &Path) -> io::Result<FileId> {
    Ok(id_and_size(&File::options().access_mode(0).open(path)?)?.0)
}

pub fn id_and_size(file: &File) -> io::Result<(FileId, u64)> {
    let mut about = BY_HANDLE_FILE_INFORMATION::default();
    // SAFETY: the handle is open, and the function writes only to the structure.
    checked(unsafe { GetFileInformationByHandle(file.as_raw_handle(), &raw mut about) })?;
    let whole = |high: u32, low: u32| u64::from(high) << 32 | u64::from(low);
    let number = whole(about.nFileIndexHigh, about.nFileIndexLow);
    // The volume is left out, because Wine does not report it for every handle. Callers only compare files at the same path.
    let id = FileId { device: 0, number };
    Ok((id, whole(about.nFileSizeHigh, about.nFileSizeLow)))
}

pub fn change_stamp(file: &Metadata) -> (i64, i64) {
    (file.creation_time().cast_signed(), file.last_write_time().cast_signed())
}

pub fn read_at(file: &File, buffer: &mut [u8], position: u64) -> io::Result<usize> {
    file.seek_read(buffer, position)
}

/// On Windows no other process can read locked bytes, so this locks one byte far beyond the end of the file.
pub fn try_lock(file: &File) -> Result<(), TryLockError> {
    // SAFETY: the handle is open, and all other arguments are numbers.
    checked(unsafe { LockFile(file.as_raw_handle(), 0, 1 << 30, 1, 0) }).map_err(|cause| {
        match is_error(&cause, ERROR_LOCK_VIOLATION) {
            true => TryLockError::WouldBlock,
            false => TryLockError::Error(cause),
        }
    })
}

/// To replace a file needs the same access as to delete it.
pub fn is_held_open(path: &Path) -> bool {
    let opened = File::options().access_mode(DELETE).open(path);
    opened.is_err_and(|cause| is_error(&cause, ERROR_SHARING_VIOLATION))
}

pub fn open_folder(path: &Path) -> io::Result<File> {
    File::options().read(true).custom_flags(FILE_FLAG_BACKUP_SEMANTICS).open(path)
}

/// Windows cannot sync a folder.
pub fn sync(path: &Path) -> io::Result<()> {
    if path.is_dir() { Ok(()) } else { File::options().write(true).open(path)?.sync_all() }
}

pub fn free_bytes(path: &Path) -> io::Result<u64> {
    Ok(free_and_total_bytes(path)?.0)
}

pub fn free_and_total_bytes(path: &Path) -> io::Result<(u64, u64)> {
    let path = std::path::absolute(path)?;
    let folder = path.parent().filter(|_| !path.is_dir()).unwrap_or(&path);
    // The root of a network share needs the last backslash.
    let name: Vec<u16> = folder.join("").as_os_str().encode_wide().chain([0]).collect();
    let (mut free, mut total) = (0, 0);
    // SAFETY: the name ends with a zero, and the function writes only to `free` and `total`.
    checked(unsafe {
        GetDiskFreeSpaceExW(name.as_ptr(), &raw mut free, &raw mut total, null_mut())
    })?;
    Ok((free, total))
}

fn is_error(cause: &io::Error, code: u32) -> bool {
    cause.raw_os_error() == Some(code.cast_signed())
}

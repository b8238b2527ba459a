//! Modes, owners, locks and identities of files.

use std::ffi::OsStr;
use std::fs::{DirBuilder, File, Metadata, OpenOptions, Permissions, TryLockError};
use std::io;
/// An open file that can be passed to another process. It converts to and from [`File`].
pub use std::os::fd::OwnedFd as Descriptor;
use std::os::unix::fs::{
    DirBuilderExt as _, FileExt as _, MetadataExt as _, OpenOptionsExt as _, PermissionsExt as _,
    fchown, lchown,
};
use std::path::Path;

use rustix::fs::{Mode, OFlags, mkdirat, openat};
use rustix::io::Errno;
use rustix::process::geteuid;
use tempfile::TempDir;

use crate::FileId;

/// The variable that names the folder for temporary files.
pub const TEMPORARY_VARIABLE: &str = "TMPDIR";

/// A folder whose files are kept in memory. It need not exist.
pub const MEMORY_FOLDER: Option<&str> = Some("/dev/shm");

/// Options with which a new file gets this mode.
pub fn options_with_mode(mode: u32) -> OpenOptions {
    let mut options = File::options();
    options.mode(mode);
    options
}

/// Creates folders that only their owner can open.
pub fn private_folder_builder() -> DirBuilder {
    let mut builder = DirBuilder::new();
    builder.mode(0o700);
    builder
}

pub(crate) fn private_folder(parent: &Path, prefix: &str) -> io::Result<TempDir> {
    let private = Permissions::from_mode(0o700);
    tempfile::Builder::new().prefix(prefix).permissions(private).tempdir_in(parent)
}

/// Removes a temporary folder now, and reports what would be left behind.
pub fn remove_temporary(folder: TempDir) -> io::Result<()> {
    folder.close()
}

/// The permissions of owner, group and others; `None` on a system without modes.
pub fn mode(file: &Metadata) -> Option<u32> {
    Some(file.mode() & 0o777)
}

pub fn set_mode(path: &Path, mode: u32) -> io::Result<()> {
    std::fs::set_permissions(path, Permissions::from_mode(mode))
}

/// Gives a file or folder that root has created to the owner of another one, so that the service can open it.
pub fn give_to_owner_of(other: &Path, new: &Path) -> io::Result<()> {
    let other = other.metadata()?;
    match new.symlink_metadata()?.uid() == 0 && other.uid() != 0 {
        true => lchown(new, Some(other.uid()), Some(other.gid())),
        false => Ok(()),
    }
}

/// As root in another user's folder, creates a private folder for that user. Otherwise it does nothing.
pub fn create_folder_for_owner(path: &Path) -> io::Result<()> {
    create_for_owner(path, |folder, name| {
        mkdirat(folder, name, Mode::RWXU)?;
        let flags = OFlags::DIRECTORY | OFlags::NOFOLLOW | OFlags::CLOEXEC;
        openat(folder, name, flags, Mode::empty())
    })
}

/// Like [`create_folder_for_owner`], for an empty file.
pub fn create_file_for_owner(path: &Path) -> io::Result<()> {
    let flags = OFlags::CREATE | OFlags::EXCL | OFlags::CLOEXEC;
    create_for_owner(path, |folder, name| openat(folder, name, flags, Mode::RUSR | Mode::WUSR))
}

/// The owner of the folder could replace a path with a link, so this works on open files.
fn create_for_owner(
    path: &Path,
    create: impl FnOnce(&File, &OsStr) -> Result<Descriptor, Errno>,
) -> io::Result<()> {
    let (Some(folder), Some(name), true) = (path.parent(), path.file_name(), geteuid().is_root())
    else {
        return Ok(());
    };
    let folder = File::open(Path::new(".").join(folder))?;
    let owner = folder.metadata()?;
    if owner.uid() == 0 {
        return Ok(());
    }
    match create(&folder, name) {
        Err(Errno::EXIST) => Ok(()),
        new => fchown(new?, Some(owner.uid()), Some(owner.gid())),
    }
}

/// The identity of the file at a path.
pub fn id_at(path: &Path) -> io::Result<FileId> {
    path.metadata().map(|file| id_in(&file))
}

/// The id and the size of an open file.
pub fn id_and_size(file: &File) -> io::Result<(FileId, u64)> {
    file.metadata().map(|file| (id_in(&file), file.len()))
}

fn id_in(file: &Metadata) -> FileId {
    FileId { device: file.dev(), number: file.ino() }
}

/// A value that changes whenever the file is changed.
pub fn change_stamp(file: &Metadata) -> (i64, i64) {
    (file.ctime(), file.ctime_nsec())
}

/// Reads from a position of a file that is open for appending.
pub fn read_at(file: &File, buffer: &mut [u8], position: u64) -> io::Result<usize> {
    file.read_at(buffer, position)
}

/// Takes the lock of a file until it is closed. Other programs can still read it.
pub fn try_lock(file: &File) -> Result<(), TryLockError> {
    file.try_lock()
}

/// Whether a program such as Excel has the file open, so that it cannot be replaced.
pub fn is_held_open(_: &Path) -> bool {
    false
}

/// Opens a folder, in order to lock it.
pub fn open_folder(path: &Path) -> io::Result<File> {
    File::open(path)
}

/// Writes a file, or the names in a folder, to the disk.
pub fn sync(path: &Path) -> io::Result<()> {
    File::open(path)?.sync_all()
}

/// The free space on the disk of a file or folder.
pub fn free_bytes(path: &Path) -> io::Result<u64> {
    Ok(free_and_total_bytes(path)?.0)
}

/// As `df` does, the total leaves out the space that is reserved for root.
pub fn free_and_total_bytes(path: &Path) -> io::Result<(u64, u64)> {
    let disk = rustix::fs::statvfs(path)?;
    let total = disk.f_blocks.saturating_sub(disk.f_bfree).saturating_add(disk.f_bavail);
    Ok((disk.f_bavail.saturating_mul(disk.f_frsize), total.saturating_mul(disk.f_frsize)))
}

//! Private files and folders of the service. Those that root creates get the owner of their folder, so that the service starts.

use std::ffi::OsStr;
use std::fs::File;
use std::io;
use std::os::fd::OwnedFd;
use std::os::unix::fs::{MetadataExt as _, fchown};
use std::path::Path;

use permanence_store::private;
use rustix::fs::{Mode, OFlags, mkdirat, openat};
use rustix::io::Errno;
use rustix::process::geteuid;

/// Creates a folder and those above it, as far as they are missing.
pub fn create_folder(path: &Path) -> io::Result<()> {
    if !path.exists() {
        path.parent().filter(|it| !it.exists()).map_or(Ok(()), create_folder)?;
        create_for_owner(path, |folder, name| {
            mkdirat(folder, name, Mode::RWXU)?;
            let flags = OFlags::DIRECTORY | OFlags::NOFOLLOW | OFlags::CLOEXEC;
            openat(folder, name, flags, Mode::empty())
        })?;
    }
    private::create_folder(path)
}

/// Call it before opening a file that may be new. It creates the folder, and as root also the file.
pub fn prepare_file(path: &Path) -> io::Result<()> {
    path.parent().map_or(Ok(()), create_folder)?;
    let flags = OFlags::CREATE | OFlags::EXCL | OFlags::CLOEXEC;
    create_for_owner(path, |folder, name| openat(folder, name, flags, Mode::RUSR | Mode::WUSR))
}

/// Acts only as root in another user's folder. That user could replace a path with a link, so it works on open files.
fn create_for_owner(
    path: &Path,
    create: impl FnOnce(&File, &OsStr) -> Result<OwnedFd, Errno>,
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

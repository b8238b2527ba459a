//! Files and folders that only the user of the service can open, regardless of the umask. Existing ones keep their mode.

use std::fs::{DirBuilder, File, OpenOptions};
use std::io;
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _, OpenOptionsExt as _, lchown};
use std::path::Path;

/// Creates a folder and those above it, as far as they are missing.
pub fn create_folder(path: &Path) -> io::Result<()> {
    DirBuilder::new().recursive(true).mode(0o700).create(path)
}

/// Options with which a new file is private.
#[must_use]
pub fn file() -> OpenOptions {
    let mut options = File::options();
    options.mode(0o600);
    options
}

/// Like [`File::create`].
pub fn create_file(path: &Path) -> io::Result<File> {
    file().write(true).create(true).truncate(true).open(path)
}

/// Gives a file or folder that root has created to the owner of another one, so that the service can open it.
pub fn give_to_owner_of(other: &Path, new: &Path) -> io::Result<()> {
    let other = other.metadata()?;
    match new.symlink_metadata()?.uid() == 0 && other.uid() != 0 {
        true => lchown(new, Some(other.uid()), Some(other.gid())),
        false => Ok(()),
    }
}

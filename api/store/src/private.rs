//! Files and folders that only the user of the service can open, regardless of the umask. Existing ones keep their mode.

use std::fs::{DirBuilder, File, OpenOptions};
use std::io;
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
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

//! Files and folders that only the user of the service can open, regardless of the umask. Existing ones keep their mode.

use std::fs::{File, OpenOptions};
use std::io;
use std::path::Path;

use permanence_os::files;
pub use permanence_os::files::give_to_owner_of;

/// Creates a folder and those above it, as far as they are missing.
pub fn create_folder(path: &Path) -> io::Result<()> {
    files::private_folder_builder().recursive(true).create(path)
}

/// Options with which a new file is private.
#[must_use]
pub fn file() -> OpenOptions {
    files::options_with_mode(0o600)
}

/// Like [`File::create`].
pub fn create_file(path: &Path) -> io::Result<File> {
    file().write(true).create(true).truncate(true).open(path)
}

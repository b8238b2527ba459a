//! Private files and folders of the service. Those that root creates get the owner of their folder, so that the service starts.

use std::io;
use std::path::Path;

use permanence_os::files;
use permanence_store::private;

/// Creates a folder and those above it, as far as they are missing.
pub fn create_folder(path: &Path) -> io::Result<()> {
    if !path.exists() {
        path.parent().filter(|it| !it.exists()).map_or(Ok(()), create_folder)?;
        files::create_folder_for_owner(path)?;
    }
    private::create_folder(path)
}

/// Call it before opening a file that may be new. It creates the folder, and as root also the file.
pub fn prepare_file(path: &Path) -> io::Result<()> {
    path.parent().map_or(Ok(()), create_folder)?;
    files::create_file_for_owner(path)
}

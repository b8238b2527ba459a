//! Creates the server's private files and folders. If root creates them, they get the owner of their parent folder, so that the
//! server's user can open them.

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

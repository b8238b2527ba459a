//! Loading with POSIX calls alone, for development on other Unix systems. It is compiled on Linux too, so that tests can run it.

use std::env::consts::DLL_EXTENSION;
use std::fs::File;
use std::io::{Read, Result, Seek as _, copy};
use std::os::fd::OwnedFd;

use rustix::fs::OFlags;

use super::library::Loadable;

/// Without `NONBLOCK`, a named pipe in the path would block until there is a writer.
pub const FOLDER_FLAGS: OFlags = OFlags::RDONLY.union(OFlags::NONBLOCK);

pub fn temporary_file(content: &mut impl Read) -> Result<File> {
    let mut file = tempfile::tempfile()?;
    copy(content, &mut file)?;
    Ok(file)
}

/// Copies the open file into a private folder, because POSIX loads a library only by its path, and the original path may lead to
/// another file by now.
pub fn loadable(library: OwnedFd) -> Result<Loadable> {
    let folder = crate::temporary_folder("plugin")?;
    let path = folder.path().join("plugin").with_extension(DLL_EXTENSION);
    let mut library = File::from(library);
    library.rewind()?;
    copy(&mut library, &mut File::create_new(&path)?)?;
    Ok(Loadable { path, flags: 0, _folder: Some(folder) })
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt as _;

    use super::*;

    #[test]
    fn the_copy_is_whole_and_private_and_is_removed_afterwards() {
        let file = temporary_file(&mut b"library".as_slice()).unwrap();
        let loadable = loadable(file.into()).unwrap();
        let folder = loadable.path.parent().unwrap().to_owned();
        assert_eq!(std::fs::read(&loadable.path).unwrap(), b"library");
        assert_eq!(folder.metadata().unwrap().permissions().mode() & 0o777, 0o700);
        drop(loadable);
        assert!(!folder.exists());
    }
}

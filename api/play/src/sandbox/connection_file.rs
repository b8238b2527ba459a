//! The file with a sandbox's address and tokens, usually `sandbox.json`. It exists only while the server is ready, so a test can wait for it.

use std::fs::{File, TryLockError};
use std::io::{self, BufReader, ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use permanence_os::files;
use serde_json::Value;
use tempfile::NamedTempFile;

use super::routes::SandboxView;

/// The file before it is published: an empty, temporary file in the same folder.
pub struct ConnectionFile {
    path: PathBuf,
    draft: NamedTempFile,
    locked: File,
}

/// The published file. Dropping this value removes the file.
pub(super) struct Published {
    pub path: PathBuf,
    /// Its lock shows that the sandbox is running.
    _file: File,
}

impl ConnectionFile {
    /// Fails at once if the path cannot be used.
    pub fn prepare(path: &Path) -> Result<Self, String> {
        let prepare = || {
            remove_stale(path)?;
            let draft = NamedTempFile::new_in(path.parent().unwrap_or(path))?;
            // On Windows, many programs cannot read a file that is open for writing.
            let locked = File::open(draft.path())?;
            // A network file system may have no such lock. Then a second sandbox replaces the file.
            drop(files::try_lock(&locked));
            Ok(Self { path: path.to_owned(), draft, locked })
        };
        prepare().map_err(|cause| unusable(path, &cause))
    }

    pub(super) fn publish(self, content: &SandboxView) -> Result<Published, String> {
        let Self { path, mut draft, locked } = self;
        let publish = || {
            writeln!(draft, "{}", serde_json::to_string_pretty(content)?)?;
            draft.into_temp_path().persist_noclobber(&path)?;
            Ok(Published { _file: locked, path: path.clone() })
        };
        publish().map_err(|cause| unusable(&path, &cause))
    }
}

impl Drop for Published {
    fn drop(&mut self) {
        // A test may have removed its folder already.
        drop(std::fs::remove_file(&self.path));
    }
}

/// Removes the file of a sandbox that was killed, and no other.
fn remove_stale(path: &Path) -> io::Result<()> {
    let foreign = || io::Error::other("it exists, and is not the file of a sandbox");
    let file = match path.symlink_metadata() {
        Ok(found) if found.is_file() => File::open(path)?,
        Ok(_) => return Err(foreign()),
        Err(cause) if cause.kind() == ErrorKind::NotFound => return Ok(()),
        Err(cause) => return Err(cause),
    };
    let content: Value = serde_json::from_reader(BufReader::new(&file)).unwrap_or_default();
    if ["api", "council", "tokens"].iter().any(|field| content.get(field).is_none()) {
        return Err(foreign());
    }
    match files::try_lock(&file) {
        Err(TryLockError::WouldBlock) => Err(io::Error::other("another sandbox is using it")),
        _ => std::fs::remove_file(path),
    }
}

fn unusable(path: &Path, cause: &io::Error) -> String {
    format!("{} cannot be written ({cause}); name another with --file", path.display())
}

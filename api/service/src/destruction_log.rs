//! The file of a council's destruction log: lines of JSON outside the database, to which the server only adds.

use std::io::{ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use permanence_core::CouncilCode;
use permanence_store::{StoreError, private};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The file as it was read.
pub struct LogFile {
    pub path: PathBuf,
    pub text: String,
}

impl LogFile {
    pub fn read(folder: &Path, council: &CouncilCode) -> Result<Self, StoreError> {
        let path = folder.join(format!("{council}.destruction.jsonl"));
        Ok(Self { text: read_or_empty(&path)?, path })
    }

    /// The lines of one type.
    pub fn lines<T: DeserializeOwned>(&self) -> impl Iterator<Item = T> {
        self.text.lines().filter_map(|line| serde_json::from_str(line).ok())
    }

    pub fn append(self, entries: &[impl Serialize]) -> Result<(), StoreError> {
        if entries.is_empty() {
            return Ok(());
        }
        // A power failure can have cut the last line.
        let is_whole = self.text.is_empty() || self.text.ends_with('\n');
        let mut lines = String::from(if is_whole { "" } else { "\n" });
        for entry in entries {
            lines += &(serde_json::to_string(entry)? + "\n");
        }
        let write = || {
            crate::data_files::prepare_file(&self.path)?;
            let mut file = private::file().create(true).append(true).open(&self.path)?;
            file.write_all(lines.as_bytes())?;
            file.sync_all()
        };
        write().map_err(|cause: std::io::Error| StoreError::from(cause).in_path(&self.path))
    }
}

/// The text of a file that need not exist yet. A damaged byte spoils only its line.
pub fn read_or_empty(path: &Path) -> Result<String, StoreError> {
    match std::fs::read(path) {
        Ok(bytes) => Ok(String::from_utf8_lossy(&bytes).into_owned()),
        Err(cause) if matches!(cause.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => {
            Ok(String::new())
        }
        Err(cause) => Err(StoreError::from(cause).in_path(path)),
    }
}

//! Reads and appends to a council's destruction log: a file of JSON lines outside the database.
//!
//! It records redactions and other protections of cases, so that they can be applied again after an older backup is restored.

pub mod lineage;
pub mod state;
pub mod store;

use std::io::{ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use permanence_core::CouncilCode;
use permanence_store::ids::AnyId;
use permanence_store::{Conn, Store, StoreError, private};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use self::store::period_list;

/// The end of the file's name.
pub const ENDING: &str = ".destruction.jsonl";

/// A line of the log, with the [period](lineage) in which it was written. Lines from version 1.0.0 and from `redactions export`
/// have none.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Labelled<T> {
    #[serde(flatten)]
    pub line: T,
    #[serde(default)]
    pub period: Option<AnyId>,
}

/// The file as it was read.
pub struct LogFile {
    council: CouncilCode,
    pub path: PathBuf,
    pub text: String,
}

impl LogFile {
    #[must_use]
    pub fn path(folder: &Path, council: &CouncilCode) -> PathBuf {
        folder.join(format!("{council}{ENDING}"))
    }

    pub fn read(folder: &Path, council: &CouncilCode) -> Result<Self, StoreError> {
        let path = Self::path(folder, council);
        Ok(Self { council: council.clone(), text: read_or_empty(&path)?, path })
    }

    fn lines<T: DeserializeOwned>(&self) -> impl Iterator<Item = T> {
        self.text.lines().filter_map(|line| serde_json::from_str(line).ok())
    }

    async fn periods(&self, store: &Store) -> Result<Vec<lineage::Period>, StoreError> {
        store.read(async |conn: &mut Conn| period_list(conn, &self.council).await).await
    }

    /// The lines of one type, without those of other copies of the database.
    pub async fn own_lines<T: DeserializeOwned>(
        &self,
        store: &Store,
    ) -> Result<Vec<T>, StoreError> {
        let own = self.periods(store).await?;
        let is_own =
            |it: &Labelled<T>| it.period.is_none_or(|id| own.iter().any(|it| it.begins == id));
        Ok(self.lines().filter(is_own).map(|it| it.line).collect())
    }

    /// Appends lines in the database's current period. Read their content from the database before calling this, so that any
    /// backup of a later period contains their changes.
    pub async fn add(self, store: &Store, lines: &[impl Serialize]) -> Result<(), StoreError> {
        let period = self.periods(store).await?.pop().map(|it| it.begins);
        self.append(&lines.iter().map(|line| Labelled { line, period }).collect::<Vec<_>>())
    }

    /// Appends the database's periods that the file lacks. It fails if the file cannot be written, even if there is nothing to
    /// append.
    pub async fn add_periods(self, store: &Store) -> Result<(), StoreError> {
        let known: Vec<AnyId> = self.lines().map(|it: lineage::Period| it.begins).collect();
        let mut new = self.periods(store).await?;
        new.retain(|it| !known.contains(&it.begins));
        self.append(&new)?;
        let opened = private::file().append(true).open(&self.path);
        opened.map(drop).map_err(|cause| StoreError::from(cause).in_path(&self.path))
    }

    pub fn append(&self, entries: &[impl Serialize]) -> Result<(), StoreError> {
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
        Ok(bytes) => Ok(encoding_rs::UTF_8.decode_with_bom_removal(&bytes).0.into_owned()),
        Err(cause) if matches!(cause.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => {
            Ok(String::new())
        }
        Err(cause) => Err(StoreError::from(cause).in_path(path)),
    }
}

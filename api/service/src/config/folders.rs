//! The key `keep_files` of the watched folders.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use toml::{Table, Value};

use super::{ConfigError, ImportFolder, bad};

/// The watched folders that keep only the report of each import.
#[derive(Debug, Clone, Default)]
pub struct ReportOnlyFolders(Arc<BTreeSet<PathBuf>>);

impl ReportOnlyFolders {
    #[must_use]
    pub fn contains(&self, folder: &ImportFolder) -> bool {
        self.0.contains(&folder.path)
    }

    /// Removes the key of each folder from the configuration, because the released [`ImportFolder`] has no field for it.
    pub(super) fn take(whole: &mut Table) -> Vec<Option<Value>> {
        let folders = whole.get_mut("imports").and_then(|imports| imports.get_mut("folders"));
        let folders = folders.and_then(Value::as_array_mut).into_iter().flatten();
        folders.map(|folder| folder.as_table_mut()?.remove("keep_files")).collect()
    }

    /// Checks the values that [`take`](Self::take) returned for these folders.
    pub(super) fn read(
        folders: &[ImportFolder],
        values: Vec<Option<Value>>,
    ) -> Result<Self, ConfigError> {
        let mut paths = BTreeSet::new();
        for (at, (folder, value)) in folders.iter().zip(values).enumerate() {
            let keeps = value.map_or(Some(true), |it| it.as_bool()).ok_or_else(|| {
                bad(&format!("imports.folders[{at}].keep_files"), "must be true or false")
            })?;
            paths.extend((!keeps).then(|| folder.path.clone()));
        }
        Ok(Self(Arc::new(paths)))
    }
}

//! Deletes the reports in `imported/` some days after their import, with any files that a version before 2.0 kept beside them.
//!
//! Such a version promised to keep everything, so its folders expire only if the operator has set `keep_days`.

use std::io::ErrorKind;
use std::path::Path;
use std::{fs, io};

use chrono::Days;
use permanence_cases::retention::has_any_hold;
use permanence_core::CouncilCode;
use permanence_service::Services;
use permanence_store::clock::Clock;
use permanence_store::ids::ImportId;
use permanence_store::{Conn, StoreError};

use super::files::{self, remove_below};
use super::report::REPORT;
use crate::record::Import;
use crate::store::import_get;

const DEFAULT_DAYS: u16 = 30;

/// An empty marker file. An import's folder that has it expires after [`DEFAULT_DAYS`] if `keep_days` is not set.
const EXPIRES: &str = ".expires";

/// Marks the folder of a new import as one that expires by default.
pub(super) fn mark(folder: &Path) -> io::Result<()> {
    fs::write(folder.join(EXPIRES), "")
}

/// Deletes the files and the reports of the imports that began at least `keep_days` ago and have ended.
pub(super) async fn expire(
    services: &Services,
    council: &CouncilCode,
    done: &Path,
    keep_days: Option<u16>,
) -> Result<(), StoreError> {
    let entries = match fs::read_dir(done) {
        Err(missing) if missing.kind() == ErrorKind::NotFound => return Ok(()),
        entries => entries?,
    };
    // A file can have rows about any child, so a hold on any case keeps all files.
    if has_any_hold(services, council).await? {
        return Ok(());
    }
    let mut outcome = Ok(());
    for entry in entries {
        let entry = entry?;
        let id = entry.file_name().to_str().and_then(|name| name.parse::<ImportId>().ok());
        let Some(id) = id.filter(|_| entry.path().join(REPORT).exists()) else { continue };
        let by_default = || entry.path().join(EXPIRES).exists().then_some(DEFAULT_DAYS);
        let Some(days) = keep_days.or_else(by_default) else { continue };
        let read = async |conn: &mut Conn| import_get(conn, council, id).await;
        let Some(import) = services.store.read(read).await? else { continue };
        let day = Clock::Fixed(import.created_at).today();
        if day.checked_add_days(Days::new(days.into())).is_some_and(|end| end <= services.today()) {
            // One folder that cannot be emptied must not stop the deletion of the others.
            outcome = outcome.and(remove(done, Path::new(&entry.file_name()), &import));
        }
    }
    Ok(outcome?)
}

fn remove(done: &Path, folder: &Path, import: &Import) -> io::Result<()> {
    for file in &import.files {
        remove_below(done, &folder.join(&file.name))?;
    }
    for marker in files::list(&done.join(folder))?.iter().filter(|it| it.marker().is_some()) {
        remove_below(done, &folder.join(&marker.name))?;
    }
    remove_below(done, &folder.join(EXPIRES))?;
    remove_below(done, &folder.join(REPORT))
}

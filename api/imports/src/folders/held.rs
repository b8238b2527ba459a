//! Tracks the imported files that stay in `imported/` because a case is on hold, and deletes them when the last hold ends.
//! Their names are stored in a list beside them, so that no other file is deleted.

use std::path::Path;
use std::{fs, io};

use permanence_cases::retention::has_any_hold;
use permanence_core::CouncilCode;
use permanence_service::Services;
use permanence_store::StoreError;

use super::files::{self, ScannedFile, remove_below};
use super::report::REPORT;

/// The name of that list. It cannot clash with an imported file, because a scan ignores hidden files.
const LIST: &str = ".held.json";

/// Notes that these files are in the folder of their import only because of a hold.
pub(super) fn note(folder: &Path, files: &[ScannedFile]) -> Result<(), StoreError> {
    let names: Vec<String> = files.iter().map(|it| it.name.display().to_string()).collect();
    Ok(fs::write(folder.join(LIST), serde_json::to_vec(&names)?)?)
}

/// Whether the folder of an import has files that a hold keeps.
pub(super) fn has_files(folder: &Path) -> bool {
    folder.join(LIST).exists()
}

/// Deletes the files that were kept for a hold, if the council has no hold left.
pub(super) async fn release(
    services: &Services,
    council: &CouncilCode,
    done: &Path,
) -> Result<(), StoreError> {
    let entries = fs::read_dir(done).into_iter().flatten().flatten();
    let held: Vec<_> =
        entries.filter(|it| has_files(&it.path())).map(|it| it.file_name()).collect();
    if held.is_empty() || has_any_hold(services, council).await? {
        return Ok(());
    }
    let mut outcome = Ok(());
    for folder in held {
        // One folder that cannot be emptied must not stop the deletion of the others.
        outcome = outcome.and(remove(done, Path::new(&folder)));
    }
    Ok(outcome?)
}

fn remove(done: &Path, folder: &Path) -> io::Result<()> {
    let names: Vec<String> = serde_json::from_slice(&fs::read(done.join(folder).join(LIST))?)?;
    for file in files::list(&done.join(folder))? {
        if file.name != Path::new(REPORT) && names.contains(&file.name.display().to_string()) {
            remove_below(done, &folder.join(&file.name))?;
        }
    }
    // The folder stays, because the report may not be written yet.
    fs::remove_file(done.join(folder).join(LIST))
}

//! Deletes the files that the service has moved to `imported/`, some days after their import.

use std::io::ErrorKind;
use std::path::{Component, Path};
use std::{fs, io};

use chrono::Days;
use permanence_cases::retention::has_any_hold;
use permanence_core::CouncilCode;
use permanence_service::Services;
use permanence_store::clock::Clock;
use permanence_store::ids::ImportId;
use permanence_store::{Conn, StoreError};

use crate::folders::{REPORT, is_confirmation};
use crate::record::Import;
use crate::store::import_get;

/// Deletes the files and the reports of the imports that began at least `days` ago and have ended.
pub(crate) async fn expire(
    services: &Services,
    council: &CouncilCode,
    done: &Path,
    days: u16,
) -> Result<(), StoreError> {
    let entries = match fs::read_dir(done) {
        Err(missing) if missing.kind() == ErrorKind::NotFound => return Ok(()),
        entries => entries?,
    };
    // A file can have rows about any child.
    if has_any_hold(services, council).await? {
        return Ok(());
    }
    let mut outcome = Ok(());
    for entry in entries {
        let entry = entry?;
        let id = entry.file_name().to_str().and_then(|name| name.parse::<ImportId>().ok());
        let Some(id) = id.filter(|_| entry.path().join(REPORT).exists()) else { continue };
        let read = async |conn: &mut Conn| import_get(conn, council, id).await;
        let Some(import) = services.store.read(read).await? else { continue };
        let day = Clock::Fixed(import.created_at).today();
        if day.checked_add_days(Days::new(days.into())).is_some_and(|end| end <= services.today()) {
            // A file that cannot be deleted does not keep the others.
            outcome = outcome.and(remove(done, Path::new(&entry.file_name()), &import));
        }
    }
    Ok(outcome?)
}

fn remove(done: &Path, folder: &Path, import: &Import) -> io::Result<()> {
    for file in &import.files {
        remove_below(done, &folder.join(&file.name))?;
    }
    for entry in fs::read_dir(done.join(folder))? {
        let name = entry?.file_name();
        if is_confirmation(Path::new(&name)) {
            remove_below(done, &folder.join(name))?;
        }
    }
    remove_below(done, &folder.join(REPORT))
}

/// Removes a file, and the folders above it that are then empty. It follows no link, because others can write to the folder.
fn remove_below(base: &Path, file: &Path) -> io::Result<()> {
    let folders = || file.ancestors().skip(1).filter(|folder| !folder.as_os_str().is_empty());
    let is_folder = |name: &Path| base.join(name).symlink_metadata().is_ok_and(|it| it.is_dir());
    if !file.components().all(|part| matches!(part, Component::Normal(_)))
        || !folders().all(is_folder)
    {
        return Ok(());
    }
    match fs::remove_file(base.join(file)) {
        Err(cause) if cause.kind() != ErrorKind::NotFound => return Err(cause),
        _ => {}
    }
    drop(folders().try_for_each(|folder| fs::remove_dir(base.join(folder))));
    Ok(())
}

//! Marks the folder `database.reads` as in use: a server in production mode keeps a locked file there, named after its
//! database. The file proves later that a database existed. It also stops a copy of the server from using the same folder, in
//! which case each server would move the other's reads to its own audit log.

use std::fs::{File, TryLockError};
use std::path::PathBuf;

use permanence_service::config::Config;
use permanence_service::data_files;
use permanence_store::{Location, private};

use super::Failure;

const ENDING: &str = "in-use";

/// The marker file of each database that was served with this folder.
pub(super) fn markers(config: &Config) -> impl Iterator<Item = PathBuf> + use<> {
    let entries = config.database.reads_folder().read_dir().into_iter().flatten().flatten();
    entries.map(|it| it.path()).filter(|it| it.extension().is_some_and(|end| end == ENDING))
}

/// Fails if this database is new to the folder, and the server of another database is using the folder.
pub(super) fn refuse_shared_folder(config: &Config) -> Result<(), Failure> {
    let is_locked = |it: PathBuf| {
        File::open(it).is_ok_and(|it| matches!(it.try_lock(), Err(TryLockError::WouldBlock)))
    };
    if markers(config).any(is_locked) && !own_sign(config)?.exists() {
        return Err("the server of another database uses the folder in `database.reads`; give this one its own".into());
    }
    Ok(())
}

/// Creates and locks this database's marker file. Keep the result while the server runs.
pub(super) fn mark(config: &Config) -> Result<Option<File>, Failure> {
    refuse_shared_folder(config)?;
    if config.is_development() || config.copy {
        return Ok(None);
    }
    let sign = own_sign(config)?;
    let open = || {
        data_files::prepare_file(&sign)?;
        let file = private::file().create(true).read(true).append(true).open(&sign)?;
        file.lock_shared().map(|()| Some(file))
    };
    Ok(open().map_err(|cause| format!("{}: {cause}", sign.display()))?)
}

fn own_sign(config: &Config) -> Result<PathBuf, Failure> {
    let name = Location::parse(&config.database.url)?.digest()?;
    Ok(config.database.reads_folder().join(format!("{name}.{ENDING}")))
}

//! `permanence backup --keep`: dated backups in one folder, of which the oldest are removed.
//!
//! A name does not prove who created a backup: an operator or a copy of the server can write to the same folder. So a file beside
//! the database lists the path of each backup before it is written, and nothing else is ever removed. The order of that list also
//! holds if the clock was wrong.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};

use chrono::{DateTime, NaiveDateTime, TimeDelta, Utc};
use permanence_service::data_files;
use permanence_store::{place, private};

use super::{at, unfinished};
use crate::cli::Failure;

const NAME: &str = "permanence-%Y%m%dT%H%M%SZ";
const ENCRYPTED: &str = ".age";

/// The backups of one database in one folder.
pub(super) struct Series {
    folder: PathBuf,
    /// The file that lists the backups. It is locked, so that two commands take turns.
    list: File,
    list_path: PathBuf,
    /// The prefix of this database's lines in the list. A copy of the data folder has the same list, but another prefix.
    owner: String,
    /// Oldest first, including those that failed or are gone.
    backups: Vec<PathBuf>,
}

impl Series {
    pub(super) fn open(database: &Path, folder: &Path) -> Result<Self, Failure> {
        let created = data_files::create_folder(folder).and_then(|()| folder.canonicalize());
        let folder = created.map_err(at(folder))?;
        let list_path = database.with_added_extension("backups");
        let list = open_locked(&list_path).map_err(at(&list_path))?;
        let text = io::read_to_string(&list).map_err(at(&list_path))?;
        let owner = format!("{} ", place::address_of(database).map_err(at(database))?);
        let listed = text.lines().filter_map(|it| it.strip_prefix(&owner)).map(PathBuf::from);
        let backups =
            listed.filter(|it| it.parent() == Some(folder.as_path()) && is_dated(it)).collect();
        Ok(Self { folder, list, list_path, owner, backups })
    }

    /// Removes the unfinished backups that killed commands have left, because they could fill the disk.
    pub(super) fn remove_unfinished(&self) -> Result<(), String> {
        self.backups.iter().try_for_each(|backup| remove(&unfinished(backup)))
    }

    /// Lists an unused path for the next backup, and returns it.
    pub(super) fn reserve(
        &mut self,
        mut time: DateTime<Utc>,
        is_encrypted: bool,
    ) -> Result<PathBuf, Failure> {
        let ending = if is_encrypted { ENCRYPTED } else { "" };
        let path = loop {
            let path = self.folder.join(format!("{}{ending}", time.format(NAME)));
            if !self.backups.contains(&path) && !unfinished(&path).exists() && !path.exists() {
                break path;
            }
            time += TimeDelta::seconds(1);
        };
        // The line break comes first, because a crash can have cut the last line short.
        let written = write!(self.list, "\n{}{}", self.owner, path.display());
        written.and_then(|()| self.list.sync_all()).map_err(at(&self.list_path))?;
        self.backups.push(path.clone());
        Ok(path)
    }

    /// Removes all but the newest backups. Call it only after a new one has succeeded.
    pub(super) fn prune(self, keep: NonZeroUsize, out: &mut impl Write) -> Result<(), Failure> {
        // The new backup must survive a power failure before an old one goes.
        permanence_os::files::sync(&self.folder).map_err(at(&self.folder))?;
        for old in self.backups.iter().rev().filter(|it| it.exists()).skip(keep.get()) {
            // A backup that is half removed must not have the name of a complete one.
            fs::rename(old, unfinished(old)).map_err(at(old))?;
            remove(&unfinished(old))?;
            writeln!(out, "Removed {}.", old.display())?;
        }
        Ok(())
    }
}

fn open_locked(path: &Path) -> io::Result<File> {
    data_files::prepare_file(path)?;
    let file = private::file().read(true).append(true).create(true).open(path)?;
    file.lock()?;
    Ok(file)
}

fn is_dated(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    NaiveDateTime::parse_from_str(name.trim_end_matches(ENCRYPTED), NAME).is_ok()
}

fn remove(path: &Path) -> Result<(), String> {
    let removed = if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) };
    match removed {
        Err(cause) if cause.kind() != ErrorKind::NotFound => {
            Err(format!("{} cannot be removed: {cause}", path.display()))
        }
        _ => Ok(()),
    }
}

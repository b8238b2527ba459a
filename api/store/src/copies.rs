//! Copies of an SQLite database: taken while the server works, and put back while it is stopped.
//!
//! The file alone is not a copy: the latest transactions are in the log beside it.

use std::fs::{File, remove_file, rename};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use diesel::connection::SimpleConnection as _;
use diesel::sql_types::Text;
use diesel::{Connection as _, RunQueryDsl as _, SqliteConnection};
use percent_encoding::{AsciiSet, utf8_percent_encode};
use permanence_os::files;

use super::migrations::folder_of;
use super::sqlite::{self, RESTORED, SqliteConn};
use super::{StoreError, private};

/// The characters of a path that have a meaning in SQLite's `file:` URIs.
const SPECIAL_IN_URI: &AsciiSet = &AsciiSet::EMPTY.add(b'%').add(b'?').add(b'#');

/// A file or folder in which a copy is prepared. It is deleted when this value is dropped, unless it has been renamed by then.
pub struct Unfinished(pub PathBuf);

impl Drop for Unfinished {
    fn drop(&mut self) {
        let path = &self.0;
        // A failure to delete is ignored: the command already reports an earlier error, and its next run replaces what is left.
        drop(if path.is_dir() { std::fs::remove_dir_all(path) } else { remove_file(path) });
    }
}

/// Writes the state of the database at this moment to a new file. Neither readers nor writers wait.
pub fn copy(database: &Path, to: &Path) -> Result<(), StoreError> {
    let mut conn = open(database)?;
    // The file is created first, so that it is private. SQLite accepts an empty file and keeps its mode.
    private::file().write(true).create_new(true).open(to)?;
    let query = diesel::sql_query("VACUUM INTO ?");
    query.bind::<Text, _>(text(to)?).execute(&mut *conn)?;
    finish(to)
}

/// Checks that a copy is a whole database.
///
/// # Errors
///
/// [`StoreError::Corrupt`] if it is damaged; if it cannot be read.
pub fn check(copy: &Path) -> Result<(), StoreError> {
    #[derive(diesel::QueryableByName)]
    struct Check {
        #[diesel(sql_type = Text)]
        integrity_check: String,
    }
    // `immutable` opens the copy without writing to it, because it can be on a read-only disk.
    let address = format!("file:{}?immutable=1", utf8_percent_encode(text(copy)?, SPECIAL_IN_URI));
    let mut conn = SqliteConnection::establish(&address).map_err(StoreError::unavailable)?;
    let result: Check = diesel::sql_query("PRAGMA integrity_check(1)").get_result(&mut conn)?;
    match result.integrity_check.as_str() {
        "ok" => Ok(()),
        _ => Err(StoreError::Corrupt("the file is damaged")),
    }
}

/// Puts a copy in the place of the database, and returns the new path of the database that was there before.
///
/// # Errors
///
/// [`StoreError::Busy`] if a program uses the database; file errors. After an error the former database is still in its place,
/// and no further copy is left.
pub fn put_back(copy: &Path, database: &Path, aside: &Path) -> Result<Option<PathBuf>, StoreError> {
    let fresh = beside(database, ".restoring");
    let _unfinished = ["", "-wal", "-shm", "-journal"].map(|end| Unfinished(beside(&fresh, end)));
    // A file that a killed command has left is deleted first, because it would keep its old mode.
    drop(Unfinished(fresh.clone()));
    std::io::copy(&mut File::open(copy)?, &mut private::create_file(&fresh)?)?;
    finish(&fresh)?;
    private::give_to_owner_of(folder_of(database), &fresh)?;
    let former = match database.exists() {
        true => {
            close(database)?;
            rename(database, aside)?;
            Some(aside.to_owned())
        }
        false => None,
    };
    // SQLite would apply a log that belongs to the former database.
    for log in ["-wal", "-shm", "-journal"].map(|ending| beside(database, ending)) {
        match remove_file(log) {
            Err(fault) if fault.kind() != ErrorKind::NotFound => return Err(fault.into()),
            _ => {}
        }
    }
    rename(&fresh, database)?;
    files::sync(folder_of(database))?;
    Ok(former)
}

/// The file that a path leads to, through symbolic links. It need not exist.
pub fn target(path: &Path) -> PathBuf {
    // The maximum number of symbolic links that Linux follows.
    const MAX_LINKS: usize = 40;
    let follow = |link: &PathBuf| Some(link.parent()?.join(link.read_link().ok()?));
    let chain = std::iter::successors(Some(path.to_owned()), follow);
    chain.take(MAX_LINKS).last().unwrap_or_else(|| path.to_owned())
}

/// Marks a new file as a copy, so that the first write to it records a recovery, and syncs it.
fn finish(copy: &Path) -> Result<(), StoreError> {
    let mut conn = SqliteConnection::establish(text(copy)?).map_err(StoreError::unavailable)?;
    conn.batch_execute(RESTORED)?;
    drop(conn);
    Ok(files::sync(copy)?)
}

/// Moves the log into the database and removes it, which SQLite only does if nobody else has the database open.
fn close(database: &Path) -> Result<(), StoreError> {
    #[derive(diesel::QueryableByName)]
    struct Mode {
        #[diesel(sql_type = Text)]
        journal_mode: String,
    }
    let mut conn = open(database)?;
    let mode: Result<Mode, _> =
        diesel::sql_query("PRAGMA journal_mode = DELETE").get_result(&mut *conn);
    match mode.map_err(StoreError::from)?.journal_mode.as_str() {
        "delete" => Ok(()),
        _ => Err(StoreError::busy("a program uses the database")),
    }
}

fn open(database: &Path) -> Result<SqliteConn, StoreError> {
    if !database.exists() {
        return Err(StoreError::unavailable("the database file does not exist"));
    }
    sqlite::connect(database)
}

pub(crate) fn beside(database: &Path, ending: &str) -> PathBuf {
    let mut name = database.as_os_str().to_owned();
    name.push(ending);
    PathBuf::from(name)
}

fn text(path: &Path) -> Result<&str, StoreError> {
    path.to_str().ok_or_else(|| StoreError::unavailable("the path is not UTF-8"))
}

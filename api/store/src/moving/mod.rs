//! Copies an SQLite database into an empty one of PostgreSQL.
//!
//! The tables and their columns come from the two catalogues, so a migration needs no code here. One transaction creates the
//! tables, fills them and reads them back. A failure therefore leaves nothing that a server could serve.

mod digest;
mod rows;
mod tables;

use std::path::{Path, PathBuf};

use diesel::connection::SimpleConnection as _;

use self::tables::Table;
use crate::migrations::{self, Migrating, folder_of};
use crate::sqlite::{self, SqliteConn};
use crate::{StoreError, copies, private};

/// The suffix that the SQLite file gets once its records have moved to PostgreSQL.
const MOVED: &str = ".moved-to-postgres";

/// The suffix of an empty marker file, which stays even if the operator deletes the renamed SQLite file.
const MARK: &str = ".is-now-in-postgres";

/// Why nothing was copied. No message contains the content of a row.
#[derive(Debug, thiserror::Error)]
pub enum MoveError {
    #[error("a program uses the SQLite database; stop the server first")]
    InUse,
    #[error(
        "the PostgreSQL database has other records already, such as in the table {0}, and two databases cannot be merged. If \
        it is the copy of an interrupted move and staff have used it since, keep it: see docs/restoring.md. Otherwise create an \
        empty one"
    )]
    NotEmpty(String),
    #[error("the two databases differ in {0}, and this version cannot copy that")]
    OtherSchema(String),
    #[error(
        "PostgreSQL cannot store the character NUL, which is in {0}; correct that record first"
    )]
    Nul(String),
    #[error("the copy of the table {0} differs from the original")]
    Differs(String),
    #[error(transparent)]
    Store(#[from] StoreError),
}

impl From<diesel::result::Error> for MoveError {
    fn from(fault: diesel::result::Error) -> Self {
        Self::Store(fault.into())
    }
}

/// The SQLite file. No other program can open it while this exists.
pub struct Source {
    conn: SqliteConn,
    file: PathBuf,
}

/// How far the copy is.
#[derive(Debug, Clone, Copy)]
pub enum Progress<'a> {
    /// The number of rows in all tables.
    Begun(u64),
    /// This many more rows have been read.
    Read(u64),
    /// A table has the same rows in both databases.
    Proved(&'a str, u64),
    /// Only PostgreSQL has this table.
    NotFilled(&'a str),
}

/// The path to which an SQLite file is renamed once its records have moved.
#[must_use]
pub fn set_aside(file: &Path) -> PathBuf {
    copies::beside(&copies::target(file), MOVED)
}

/// If the records of this SQLite file have moved to PostgreSQL, the message that refuses to create or restore a database there.
#[must_use]
pub fn has_moved(file: &Path) -> Option<String> {
    let mark = copies::beside(&copies::target(file), MARK);
    (!file.exists() && (mark.exists() || set_aside(file).exists())).then(|| {
        format!(
            "the database {} has moved to PostgreSQL; set `database.url` to its new place",
            file.display()
        )
    })
}

impl Source {
    /// # Errors
    /// [`MoveError::InUse`] if another program has the file open, even if it is idle.
    pub fn lock(file: &Path) -> Result<Self, MoveError> {
        // Memory mapping is turned off, because a mapped file would count as the memory of this process.
        const LOCK: &str = "PRAGMA mmap_size = 0; PRAGMA busy_timeout = 500; PRAGMA locking_mode = EXCLUSIVE; \
            BEGIN EXCLUSIVE; COMMIT; PRAGMA wal_checkpoint(TRUNCATE)";
        let lock = || {
            let mut conn = sqlite::connect(file)?;
            conn.batch_execute(LOCK)?;
            Ok(conn)
        };
        match lock() {
            Ok(conn) => Ok(Self { conn, file: file.to_owned() }),
            Err(StoreError::Busy(_)) => Err(MoveError::InUse),
            Err(other) => Err(other.into()),
        }
    }

    /// Copies all rows to PostgreSQL, and reads them back to compare them. If the target already has exactly these rows from an
    /// earlier run, that is a success too.
    ///
    /// # Errors
    ///
    /// The target is then as it was before, unless the answer to the commit was lost.
    pub fn copy_to(
        &mut self,
        url: &str,
        progress: &mut (dyn FnMut(Progress<'_>) + Send),
    ) -> Result<(), MoveError> {
        migrations::with_schema(url, |target| {
            let (tables, others) = tables::read(&mut self.conn, target)?;
            others.iter().for_each(|it| progress(Progress::NotFilled(it)));
            let used = tables::lock_and_find_used(target, &tables)?;
            let counts = tables.iter().map(|it| it.count(&mut self.conn));
            progress(Progress::Begun(counts.sum::<Result<u64, _>>()?));
            for table in &tables {
                let rows = self.copy(table, target, used.is_none(), progress)?;
                let differs = || match &used {
                    Some(name) => MoveError::NotEmpty(name.clone()),
                    None => MoveError::Differs(table.name.clone()),
                };
                progress(Progress::Proved(&table.name, rows.ok_or_else(differs)?));
            }
            Ok(())
        })
    }

    /// Copies one table, and returns its number of rows; `None` if the rows in both databases differ afterwards.
    fn copy(
        &mut self,
        table: &Table,
        target: &mut Migrating,
        is_empty: bool,
        progress: &mut dyn FnMut(Progress<'_>),
    ) -> Result<Option<u64>, MoveError> {
        let own = rows::read(&mut self.conn, table, |batch, count| {
            progress(Progress::Read(count));
            if is_empty { rows::insert(target, table, batch) } else { Ok(()) }
        })?;
        // Without statistics, PostgreSQL would read all cases of a council to check each foreign key.
        target.batch_execute(&format!("ANALYZE \"{}\"", table.name))?;
        let copied = rows::read_back(target, table, own.longest)?;
        Ok((copied.sum == own.sum).then_some(own.sum.rows))
    }

    /// Renames the file to [`set_aside`], so that no server opens it by mistake.
    pub fn set_aside(self) -> Result<PathBuf, StoreError> {
        let (file, aside) = (copies::target(&self.file), set_aside(&self.file));
        private::file()
            .write(true)
            .create(true)
            .truncate(false)
            .open(copies::beside(&file, MARK))?;
        // Windows cannot rename an open file.
        let renamed = std::fs::rename(&file, &aside);
        drop(self.conn);
        renamed.or_else(|_| std::fs::rename(&file, &aside))?;
        // The write-ahead log was emptied when the file was locked, so these files hold no data.
        drop(["-wal", "-shm"].map(|end| copies::Unfinished(copies::beside(&file, end))));
        permanence_os::files::sync(folder_of(&file))?;
        Ok(aside)
    }
}

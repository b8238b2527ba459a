//! Database migrations: the same steps for both databases, with a folder for each.

use std::fs::File;
use std::path::Path;

use diesel::backend::Backend;
use diesel::connection::SimpleConnection as _;
use diesel::dsl::{Select, sql};
use diesel::migration::MigrationSource;
use diesel::pg::Pg;
use diesel::sql_types::Bool;
use diesel::sqlite::Sqlite;
use diesel::{Connection as _, ExpressionMethods as _, QueryDsl as _, RunQueryDsl as _};
use diesel_async::AsyncPgConnection;
use diesel_async::async_connection_wrapper::AsyncConnectionWrapper;
use diesel_migrations::{EmbeddedMigrations, MigrationHarness, embed_migrations};
use itertools::Itertools as _;

use super::conn::on;
use super::postgres::{Connector, Purpose};
use super::{Conn, Location, StoreError, copies, private, sqlite};
use applied_versions::__diesel_schema_migrations as versions_table;

/// The format of a database that has all migrations. `permanence --version` prints it.
pub const FORMAT: u32 = 30;

const POSTGRES: EmbeddedMigrations = embed_migrations!("../../migrations/postgres");
const SQLITE: EmbeddedMigrations = embed_migrations!("../../migrations/sqlite");

/// Marks an SQLite file that has no traces of data that was deleted without being overwritten. Copies keep the mark.
pub(crate) const CLEAN: &str = "PRAGMA application_id = 1346720333";
/// Tests for the mark that [`CLEAN`] sets.
pub(crate) const IS_CLEAN: &str = "(SELECT application_id = 1346720333 FROM pragma_application_id)";

mod applied_versions {
    diesel::table! {
    __diesel_schema_migrations (version) {
        version -> diesel::sql_types::Text,
        run_on -> diesel::sql_types::Timestamp,
    }
    }
}

/// Applies pending migrations and returns their names.
///
/// Creates the SQLite file if it does not exist. Several processes can call this at the same time: one applies the migrations,
/// and the others wait for it. If none is pending, the right to read is enough.
///
/// # Errors
///
/// If the database is not available or a statement fails. The database is then as it was before.
pub fn run(url: &str) -> Result<Vec<String>, StoreError> {
    match Location::parse(url)? {
        Location::Sqlite(path) => {
            if let Some(message) = crate::moving::has_moved(&path) {
                return Err(StoreError::SchemaBehind(message));
            }
            private::create_folder(folder_of(&path))?;
            let _alone = alone_in(folder_of(&path));
            // SQLite gives its log and its index the mode of this file. If it cannot be created, SQLite reports why.
            let mut new = private::file();
            let is_new = new.write(true).create_new(true).open(copies::target(&path)).is_ok();
            if is_new {
                let file = copies::target(&path);
                private::give_to_owner_of(folder_of(&file), &file)?;
            }
            let mut conn = sqlite::connect(&path)?;
            if is_new {
                conn.batch_execute(CLEAN)?;
            }
            if is_complete(versions().load(&mut *conn))? {
                return Ok(Vec::new());
            }
            conn.exclusive_transaction(|conn| apply(conn, SQLITE))
        }
        Location::Postgres(url) => on_postgres(url, apply_pending),
    }
}

/// A connection to PostgreSQL without time limits, in a transaction.
pub(crate) type Migrating = AsyncConnectionWrapper<AsyncPgConnection>;

fn apply_pending(conn: &mut Migrating) -> Result<Vec<String>, StoreError> {
    // In a savepoint, because an error would abort the transaction.
    match is_complete(conn.transaction(|conn| versions().load(conn)))? {
        true => Ok(Vec::new()),
        false => apply(conn, POSTGRES),
    }
}

/// Migrates a PostgreSQL database, and does more work in the same transaction.
pub(crate) fn with_schema<E>(
    url: &str,
    work: impl FnOnce(&mut Migrating) -> Result<(), E> + Send,
) -> Result<(), E>
where
    E: From<StoreError> + From<diesel::result::Error> + Send,
{
    on_postgres(url.to_owned(), |conn| {
        apply_pending(conn)?;
        check(&versions().order(versions_table::version.asc()).load(conn)?)?;
        work(conn)
    })
}

/// Rebuilds an SQLite file of a version that did not overwrite deleted data, and returns whether it was such a file.
///
/// # Errors
///
/// Database errors, such as a disk without room for two more copies. The data is unchanged, and the next call tries again.
pub fn remove_old_traces(url: &str) -> Result<bool, StoreError> {
    let Location::Sqlite(path) = Location::parse(url)? else { return Ok(false) };
    let _alone = alone_in(folder_of(&path));
    let mut conn = sqlite::connect(&path)?;
    if diesel::select(sql::<Bool>(IS_CLEAN)).get_result::<bool>(&mut *conn)? {
        return Ok(false);
    }
    let rebuilt = conn.batch_execute("VACUUM").and_then(|()| conn.batch_execute(CLEAN));
    // Also after a failure, because the log has then filled the disk.
    let emptied = conn.batch_execute("PRAGMA wal_checkpoint(TRUNCATE)");
    rebuilt.and(emptied)?;
    Ok(true)
}

pub(crate) fn folder_of(file: &Path) -> &Path {
    file.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Reverts every migration, latest first, for tests and for removing a deployment.
pub fn revert_all(url: &str) -> Result<Vec<String>, StoreError> {
    match Location::parse(url)? {
        Location::Sqlite(path) => revert(&mut *sqlite::connect(&path)?, SQLITE),
        Location::Postgres(url) => on_postgres(url, |conn| revert(conn, POSTGRES)),
    }
}

fn versions() -> Select<versions_table::table, versions_table::version> {
    versions_table::table.select(versions_table::version)
}

/// Whether every migration is among these versions. If they cannot be read, applying the migrations reports why.
fn is_complete(applied: diesel::QueryResult<Vec<String>>) -> Result<bool, StoreError> {
    let applied = applied.unwrap_or_default();
    Ok(known()?.iter().all(|version| applied.contains(version)))
}

fn apply<DB: Backend>(
    conn: &mut impl MigrationHarness<DB>,
    migrations: impl MigrationSource<DB>,
) -> Result<Vec<String>, StoreError> {
    let pending = conn.pending_migrations(migrations).map_err(|cause| failed(None, cause))?;
    let mut applied = Vec::with_capacity(pending.len());
    for migration in &pending {
        let name = migration.name().to_string();
        let version = conn.run_migration(migration).map_err(|cause| failed(Some(&name), cause))?;
        applied.push(version.to_string());
    }
    Ok(applied)
}

fn revert<DB: Backend>(
    conn: &mut impl MigrationHarness<DB>,
    migrations: impl MigrationSource<DB>,
) -> Result<Vec<String>, StoreError> {
    let reverted = conn.revert_all_migrations(migrations).map_err(|cause| failed(None, cause))?;
    Ok(reverted.iter().map(ToString::to_string).collect())
}

fn failed(name: Option<&str>, cause: Box<dyn std::error::Error + Send + Sync>) -> StoreError {
    let cause = cause.to_string();
    let hint = if cause.contains("permission denied") || cause.contains("must be owner") {
        ". Set `database.migration_url` to the URL of the role that owns the tables"
    } else {
        ""
    };
    StoreError::SchemaBehind(match name {
        Some(name) => {
            format!("migration {name} failed, and the database is as it was before: {cause}{hint}")
        }
        None => format!("the migrations of the database cannot be listed: {cause}{hint}"),
    })
}

/// The versions applied to a database; empty if it has never been migrated. The role needs no rights but to read.
pub(crate) async fn applied(conn: &mut Conn) -> Result<Vec<String>, StoreError> {
    let exists = match conn.either() {
        Conn::Pg(_) => "to_regclass('__diesel_schema_migrations') IS NOT NULL",
        Conn::Sqlite(_) => {
            "EXISTS (SELECT 1 FROM sqlite_schema WHERE name = '__diesel_schema_migrations')"
        }
    };
    let exists: bool = on!(conn, get_result(diesel::select(sql::<Bool>(exists))))?;
    if !exists {
        return Ok(Vec::new());
    }
    Ok(on!(conn, load(versions().order(versions_table::version.asc())))?)
}

/// Checks that the applied migrations are exactly those of this program.
pub(crate) fn check(applied: &[String]) -> Result<(), StoreError> {
    let known = known()?;
    if applied == known {
        return Ok(());
    }
    if applied.iter().any(|version| !known.contains(version)) {
        return Err(StoreError::SchemaBehind(
            "the database was migrated by a newer version of permanence; start that version instead".to_owned(),
        ));
    }
    let missing = known.len().saturating_sub(applied.len());
    Err(StoreError::SchemaBehind(format!(
        "the database has {missing} pending migration(s); run `permanence migrate` and start again"
    )))
}

/// The migrations of this program, oldest first.
pub fn known() -> Result<Vec<String>, StoreError> {
    let migrations =
        MigrationSource::<Sqlite>::migrations(&SQLITE).map_err(StoreError::unavailable)?;
    Ok(migrations.iter().map(|migration| migration.name().version().to_string()).sorted().collect())
}

/// The full names of the migrations for SQLite and PostgreSQL, in this order.
pub fn known_names() -> Result<(Vec<String>, Vec<String>), StoreError> {
    let sqlite = MigrationSource::<Sqlite>::migrations(&SQLITE).map_err(StoreError::unavailable)?;
    let postgres = MigrationSource::<Pg>::migrations(&POSTGRES).map_err(StoreError::unavailable)?;
    Ok((
        sqlite.iter().map(|migration| migration.name().to_string()).sorted().collect(),
        postgres.iter().map(|migration| migration.name().to_string()).sorted().collect(),
    ))
}

/// Locks a folder, so that only one process at a time migrates a database in it.
///
/// SQLite's own locks are not enough, because they do not cover the creation of the file. If a network file system cannot lock a
/// folder, this returns `None`, and only the transaction protects the migrations.
fn alone_in(folder: &Path) -> Option<File> {
    let folder = File::open(folder).ok()?;
    folder.lock().ok()?;
    Some(folder)
}

/// Runs work in one transaction, on a separate thread with its own runtime because it blocks.
///
/// Only one process at a time gets there; the others wait.
fn on_postgres<T: Send, E: From<StoreError> + From<diesel::result::Error> + Send>(
    url: String,
    work: impl FnOnce(&mut Migrating) -> Result<T, E> + Send,
) -> Result<T, E> {
    // The key of the advisory lock is an arbitrary number that no other program is likely to use.
    const ALONE: &str = "SELECT pg_advisory_xact_lock(7305512911037204000)";
    std::thread::scope(|scope| {
        let thread = scope.spawn(move || {
            let runtime = tokio::runtime::Builder::new_multi_thread()
                .worker_threads(1)
                .enable_all()
                .build()
                .map_err(StoreError::from)?;
            let connector = Connector::new(&url, Purpose::Migration)?;
            let opened = runtime.block_on(connector.open()).map_err(StoreError::from)?;
            let _runtime = runtime.enter();
            let mut conn = AsyncConnectionWrapper::from(opened.into_diesel());
            conn.transaction(|conn| {
                diesel::sql_query(ALONE).execute(conn)?;
                work(conn)
            })
        });
        thread.join().unwrap_or_else(|_| Err(StoreError::Abandoned.into()))
    })
}

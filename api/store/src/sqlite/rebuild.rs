//! Rebuilds the SQLite tables of records after a redaction, so that no page keeps a copy of a deleted row.
//!
//! `VACUUM` is not used, because it would also copy all uploaded papers. Keeping those in a second database file would lose
//! atomic commits.

use diesel::connection::SimpleConnection as _;
use diesel::dsl::sql;
use diesel::sql_types::{BigInt, Bool, Text};
use diesel::{QueryResult, RunQueryDsl as _, SqliteConnection};

use crate::migrations::{CLEAN, IS_CLEAN};

/// The tables with their indexes and triggers. The largest are left out, because no row is ever deleted from them: the reads, and
/// the content of [files](crate::files).
const OBJECTS: &str = "main.sqlite_schema WHERE tbl_name NOT LIKE 'sqlite%' \
    AND tbl_name NOT IN ('audit_reads', 'audit_read_cases', 'file_chunks')";

#[derive(diesel::QueryableByName)]
struct Object {
    #[diesel(sql_type = Text)]
    name: String,
    #[diesel(sql_type = Text)]
    definition: String,
}

/// The number of bytes that [`run`] would write. Counting has to read them, so it stops once it exceeds `limit`.
pub(super) fn size(conn: &mut SqliteConnection, limit: u64) -> QueryResult<u64> {
    let pages = match is_clean(conn)? {
        true => format!(
            "SELECT count(*) FROM (SELECT 1 FROM dbstat WHERE name IN (SELECT name FROM {OBJECTS}) \
            LIMIT (SELECT {} / page_size + 1 FROM pragma_page_size))",
            i64::try_from(limit).unwrap_or(i64::MAX)
        ),
        false => "SELECT page_count FROM pragma_page_count".to_owned(),
    };
    let bytes = sql::<BigInt>(&format!("({pages}) * (SELECT page_size FROM pragma_page_size)"));
    diesel::select(bytes).get_result(conn).map(i64::unsigned_abs)
}

/// Rebuilds in one transaction. Close the connection afterwards: it has a temporary copy, and checks no foreign keys.
pub(super) fn run(conn: &mut SqliteConnection) -> QueryResult<()> {
    if !is_clean(conn)? {
        // A file from a version that did not overwrite deleted data has traces in its free pages too, which only `VACUUM`
        // removes.
        return conn.batch_execute(&format!("VACUUM; {CLEAN}"));
    }
    // Without foreign keys and triggers, `DELETE` overwrites whole pages, and `INSERT` copies each index in its order.
    let mut steps = vec!["PRAGMA foreign_keys = OFF; BEGIN IMMEDIATE".to_owned()];
    let (tables, triggers) = (objects(conn, "table")?, objects(conn, "trigger")?);
    steps.extend(triggers.iter().map(|it| format!("DROP TRIGGER {}", it.name)));
    steps.extend(tables.iter().map(|it| it.definition.replacen("TABLE ", "TABLE temp.", 1)));
    let indexes = objects(conn, "index")?;
    steps.extend(indexes.iter().map(|it| it.definition.replacen("INDEX ", "INDEX temp.", 1)));
    // With `OR ROLLBACK`, SQLite keeps no further copy to undo one statement.
    steps.extend(tables.iter().map(|Object { name, .. }| {
        format!(
            "INSERT OR ROLLBACK INTO temp.{name} SELECT * FROM main.{name}; DELETE FROM main.{name}; \
            INSERT OR ROLLBACK INTO main.{name} SELECT * FROM temp.{name}"
        )
    }));
    steps.extend(triggers.iter().map(|it| it.definition.replacen("TRIGGER ", "TRIGGER main.", 1)));
    steps.iter().try_for_each(|step| conn.batch_execute(step))?;
    conn.batch_execute("COMMIT")
}

fn is_clean(conn: &mut SqliteConnection) -> QueryResult<bool> {
    diesel::select(sql::<Bool>(IS_CLEAN)).get_result(conn)
}

fn objects(conn: &mut SqliteConnection, kind: &str) -> QueryResult<Vec<Object>> {
    let query = format!(
        "SELECT format('\"%w\"', name) AS name, sql AS definition FROM {OBJECTS} AND type = ? AND sql IS NOT NULL"
    );
    diesel::sql_query(query).bind::<Text, _>(kind).load(conn)
}

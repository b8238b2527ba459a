//! Reads and writes the rows of any table. Each row is a JSON array, and only one batch is in memory.

use diesel::RunQueryDsl as _;
use diesel::connection::{DefaultLoadingMode, SimpleConnection as _};
use diesel::sql_types::Text;
use itertools::Itertools as _;

use super::MoveError;
use super::digest::Digest;
use super::tables::{Kind, Table};
use crate::migrations::Migrating;
use crate::sqlite::SqliteConn;

/// The size of a batch in bytes. It is larger only by its last row.
const BATCH: usize = 2 << 20;

#[derive(diesel::QueryableByName)]
struct Row {
    #[diesel(sql_type = Text)]
    json: String,
}

/// Gives the rows to `take` in batches, each as a JSON array with its number of rows.
pub(super) fn read(
    source: &mut SqliteConn,
    table: &Table,
    mut take: impl FnMut(&str, u64) -> Result<(), MoveError>,
) -> Result<Digest, MoveError> {
    let values = expressions(table, |it| it.from_sqlite);
    let query = format!("SELECT json_array({values}) AS json FROM {}", table.in_sqlite());
    let mut rows =
        diesel::sql_query(query).load_iter::<Row, DefaultLoadingMode>(&mut **source)?.peekable();
    let (mut digest, mut batch, mut count) = (Digest::default(), String::new(), 0);
    while let Some(row) = rows.next() {
        let json = row?.json;
        digest.add(table, &json)?;
        batch.push(if count == 0 { '[' } else { ',' });
        batch.push_str(&json);
        count += 1;
        if batch.len() >= BATCH || rows.peek().is_none() {
            batch.push(']');
            take(&std::mem::take(&mut batch), std::mem::take(&mut count))?;
        }
    }
    Ok(digest)
}

pub(super) fn insert(target: &mut Migrating, table: &Table, batch: &str) -> Result<(), MoveError> {
    let names = table.columns.iter().map(|(name, _)| format!("\"{name}\"")).join(", ");
    let all = table.columns.iter().enumerate();
    let values = all
        .map(|(at, (_, kind))| kind.to_postgres.replace('@', &format!("(one ->> {at})")))
        .join(", ");
    let insert = format!(
        "INSERT INTO \"{}\" ({names}) SELECT {values} FROM jsonb_array_elements($1::jsonb) AS one",
        table.name
    );
    diesel::sql_query(insert).bind::<Text, _>(batch).execute(target)?;
    Ok(())
}

/// Computes the digest of a table in PostgreSQL. `longest` is the size of the longest row that is expected.
pub(super) fn read_back(
    target: &mut Migrating,
    table: &Table,
    longest: usize,
) -> Result<Digest, MoveError> {
    let values = expressions(table, |it| it.from_postgres);
    let query = format!("SELECT json_build_array({values})::text AS json FROM \"{}\"", table.name);
    target.batch_execute(&format!("DECLARE copied NO SCROLL CURSOR FOR {query}"))?;
    // If the table should be empty, fetching one row is enough to show a difference.
    let fetch = format!(
        "FETCH {} FROM copied",
        (4 * BATCH).checked_div(longest).unwrap_or(0).clamp(1, 5_000)
    );
    let mut digest = Digest::default();
    loop {
        let rows: Vec<Row> = diesel::sql_query(&fetch).load(target)?;
        rows.iter().try_for_each(|it| digest.add(table, &it.json))?;
        if rows.is_empty() || longest == 0 {
            target.batch_execute("CLOSE copied")?;
            return Ok(digest);
        }
    }
}

fn expressions(table: &Table, of: fn(&Kind) -> &'static str) -> String {
    table
        .columns
        .iter()
        .map(|(name, kind)| of(kind).replace('@', &format!("\"{name}\"")))
        .join(", ")
}

//! Stores which cases a request has read, for the audit rows of [`shared_reads`](super::shared_reads), and finds these rows by
//! case.
//!
//! Table `audit_reads`. The databases differ here, because only PostgreSQL can index an array. SQLite has the ids in one BLOB,
//! and the table `audit_read_cases` in place of the index.

use std::collections::HashMap;

use diesel::QueryResult;
use diesel::sql_types::{Array, BigInt, Binary, Text};
use permanence_core::CouncilCode;
use uuid::Uuid;

use super::rows::AuditRow;
use super::shared_reads::packed;
use crate::ids::CaseId;
use crate::postgres::PgConn;
use crate::prepared::Prepared;
use crate::sqlite::SqliteConn;
use crate::types::Uid;
use crate::{Conn, StoreError, load};

/// The position of a row, and its cases.
pub(super) type ReadCases = (i64, Vec<CaseId>);

/// The most cases to load ahead of their use.
pub(super) const MANY_CASES: usize = 50_000;

#[derive(diesel::QueryableByName)]
struct Position {
    #[diesel(sql_type = BigInt)]
    seq: i64,
}

#[derive(diesel::QueryableByName)]
struct Listed {
    #[diesel(sql_type = BigInt)]
    seq: i64,
    #[diesel(sql_type = Array<Uid>)]
    cases: Vec<CaseId>,
}

#[derive(diesel::QueryableByName)]
struct Packed {
    #[diesel(sql_type = Binary)]
    cases: Vec<u8>,
}

/// Loads the cases of rows shortly before they are needed.
#[derive(Default)]
pub(super) struct CasesAhead(HashMap<i64, Vec<CaseId>>);

impl CasesAhead {
    /// The cases of `row`; empty if they are missing. To save queries, it also loads those of the `next` rows, up to `wanted`
    /// cases.
    pub(super) async fn take(
        &mut self,
        conn: &mut Conn,
        row: &AuditRow,
        next: &[AuditRow],
        wanted: usize,
    ) -> Result<Vec<CaseId>, StoreError> {
        if !self.0.contains_key(&row.seq) {
            let (mut rows, mut left) = (Vec::new(), wanted.max(1));
            for row in std::iter::once(row).chain(next) {
                if let Some(count) = row.read_count().filter(|_| left > 0) {
                    rows.push(row.seq);
                    left = left.saturating_sub(count);
                }
            }
            self.0 = cases_of(conn, &row.council, rows).await?;
        }
        Ok(self.0.remove(&row.seq).unwrap_or_default())
    }
}

async fn cases_of(
    conn: &mut Conn,
    council: &str,
    rows: Vec<i64>,
) -> Result<HashMap<i64, Vec<CaseId>>, StoreError> {
    match conn.either() {
        Conn::Pg(shared) => {
            let sql = "SELECT seq, cases FROM audit_reads WHERE council = $1 AND seq = ANY($2)";
            let query =
                diesel::sql_query(sql).bind::<Text, _>(council).bind::<Array<BigInt>, _>(rows);
            let mut pg = shared.diesel();
            let found: Vec<Listed> =
                shared.noted(diesel_async::RunQueryDsl::load(query, &mut pg).await)?;
            Ok(found.into_iter().map(|row| (row.seq, row.cases)).collect())
        }
        Conn::Sqlite(sqlite) => {
            let mut found = HashMap::new();
            for seq in rows {
                let sql = "SELECT cases FROM audit_reads WHERE council = ? AND seq = ?";
                let query = diesel::sql_query(sql).bind::<Text, _>(council).bind::<BigInt, _>(seq);
                let answer = diesel::RunQueryDsl::load(Prepared(query), &mut **sqlite);
                let stored: Vec<Packed> = sqlite.noted(answer)?;
                let ids = stored.iter().flat_map(|row| row.cases.as_chunks::<16>().0);
                found.insert(seq, ids.map(|id| Uuid::from_bytes(*id).into()).collect());
            }
            Ok(found)
        }
    }
}

/// The positions of the first rows with this case that lie strictly between two positions. SQLite does not check the council.
pub(super) async fn rows_with_case(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
    after: i64,
    before: i64,
    newest_first: bool,
    limit: i64,
) -> Result<Vec<i64>, StoreError> {
    let rows = match conn.either() {
        // `OFFSET 0` keeps the planner from reading all rows in their order until it has enough.
        Conn::Pg(_) => {
            "(SELECT council, seq FROM audit_reads WHERE cases @> ARRAY[$1] OFFSET 0) AS found WHERE council = $2"
        }
        Conn::Sqlite(_) => "audit_read_cases WHERE case_id = $1 AND $2 IS NOT NULL",
    };
    let order = if newest_first { "DESC" } else { "ASC" };
    let sql =
        format!("SELECT seq FROM {rows} AND seq > $3 AND seq < $4 ORDER BY seq {order} LIMIT $5");
    let search = diesel::sql_query(sql)
        .bind::<Uid, _>(case_id)
        .bind::<Text, _>(council.as_str())
        .bind::<BigInt, _>(after)
        .bind::<BigInt, _>(before)
        .bind::<BigInt, _>(limit);
    let found: Vec<Position> = load!(conn, search)?;
    Ok(found.into_iter().map(|row| row.seq).collect())
}

/// Whether SQLite's table `audit_read_cases` has this row for each of its cases. On PostgreSQL it is always true, because a real
/// index is used.
pub(super) fn is_searchable(
    conn: &mut Conn,
    seq: i64,
    cases: &[CaseId],
) -> Result<bool, StoreError> {
    const MISSING: &str = "WITH RECURSIVE places (at) AS \
        (SELECT 1 UNION ALL SELECT at + 16 FROM places WHERE at + 16 < length(?1)) \
        SELECT ?2 AS seq FROM places WHERE NOT EXISTS \
        (SELECT 1 FROM audit_read_cases WHERE case_id = substr(?1, at, 16) AND seq = ?2) LIMIT 1";
    let Conn::Sqlite(sqlite) = conn.either() else { return Ok(true) };
    let query = diesel::sql_query(MISSING).bind::<Binary, _>(packed(cases)).bind::<BigInt, _>(seq);
    let answer = diesel::RunQueryDsl::load(Prepared(query), &mut **sqlite);
    let missing: Vec<Position> = sqlite.noted(answer)?;
    Ok(missing.is_empty())
}

/// Inserts all rows in one statement. PostgreSQL has no arrays of arrays with different lengths, so all cases are sent as one
/// array, of which each row names a range.
pub(super) async fn insert_on_postgres(
    shared: &PgConn,
    council: &str,
    reads: Vec<ReadCases>,
) -> QueryResult<usize> {
    const INSERT: &str = "INSERT INTO audit_reads (council, seq, cases) \
        SELECT $1, seq, ($2::uuid[])[low:high] FROM UNNEST($3, $4, $5) AS parts (seq, low, high)";
    if reads.is_empty() {
        return Ok(0);
    }
    let (mut all, mut rows, mut lows, mut highs) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    let count = |all: &[CaseId]| i64::try_from(all.len()).unwrap_or(i64::MAX);
    for (seq, cases) in reads {
        rows.push(seq);
        lows.push(count(&all) + 1);
        all.extend(cases);
        highs.push(count(&all));
    }
    let insert = diesel::sql_query(INSERT)
        .bind::<Text, _>(council)
        .bind::<Array<Uid>, _>(all)
        .bind::<Array<BigInt>, _>(rows)
        .bind::<Array<BigInt>, _>(lows)
        .bind::<Array<BigInt>, _>(highs);
    diesel_async::RunQueryDsl::execute(Prepared(insert), &mut shared.diesel()).await
}

/// Fills the search table with one statement for each case. A trigger would be slower, because SQLite would first copy every page
/// that it changes.
pub(super) fn insert_on_sqlite(
    sqlite: &mut SqliteConn,
    council: &str,
    reads: Vec<ReadCases>,
) -> QueryResult<()> {
    let mut entries = Vec::new();
    for (seq, cases) in reads {
        let row =
            diesel::sql_query("INSERT INTO audit_reads (council, seq, cases) VALUES (?, ?, ?)");
        let row = row.bind::<Text, _>(council).bind::<BigInt, _>(seq);
        sqlite.run(Prepared(row.bind::<Binary, _>(packed(&cases))))?;
        entries.extend(cases.into_iter().map(|case_id| (case_id, seq)));
    }
    entries.sort_unstable();
    for (case_id, seq) in entries {
        let entry = diesel::sql_query("INSERT OR IGNORE INTO audit_read_cases VALUES (?, ?)");
        sqlite.run(Prepared(entry.bind::<Uid, _>(case_id).bind::<BigInt, _>(seq)))?;
    }
    Ok(())
}

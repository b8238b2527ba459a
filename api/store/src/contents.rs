//! Inspects a database without opening it as a store, because its format may be that of another version.

use std::path::Path;

use diesel::QueryDsl as _;

use crate::audit::record::AuditHead;
use crate::conn::on;
use crate::postgres::PgPool;
use crate::schema::{audit_heads, cases};
use crate::work::typed;
use crate::{Conn, Location, StoreError, migrations, sqlite};

/// Whether the database has a case of any council. The tables can be missing or belong to another version.
pub async fn has_cases(url: &str) -> Result<bool, StoreError> {
    match Location::parse(url)? {
        Location::Postgres(url) => typed(PgPool::new(&url)?.read(Box::new(find)).await),
        Location::Sqlite(path) if path.exists() => {
            find(&mut Conn::Sqlite(sqlite::connect(&path)?)).await
        }
        Location::Sqlite(_) => Ok(false),
    }
}

/// Whether the database does not exist, or has no tables.
pub async fn is_missing(url: &str) -> Result<bool, StoreError> {
    match Location::parse(url)? {
        Location::Postgres(url) => typed(PgPool::new(&url)?.read(Box::new(is_empty)).await),
        Location::Sqlite(path) if path.exists() && path.metadata()?.len() > 0 => {
            is_empty(&mut Conn::Sqlite(sqlite::connect(&path)?)).await
        }
        Location::Sqlite(_) => Ok(true),
    }
}

async fn is_empty(conn: &mut Conn) -> Result<bool, StoreError> {
    Ok(migrations::applied(conn).await?.is_empty())
}

async fn find(conn: &mut Conn) -> Result<bool, StoreError> {
    if is_empty(conn).await? {
        return Ok(false);
    }
    let found: Vec<String> = on!(conn, load(cases::table.select(cases::council).limit(1)))?;
    Ok(!found.is_empty())
}

/// The head of each council's audit log in an SQLite file of any format.
pub async fn heads(file: &Path) -> Result<Vec<(String, AuditHead)>, StoreError> {
    if !file.exists() {
        return Ok(Vec::new());
    }
    let mut conn = Conn::Sqlite(sqlite::connect(file)?);
    let all = audit_heads::table.order(audit_heads::council);
    let columns = (audit_heads::council, audit_heads::seq, audit_heads::hash);
    let heads: Vec<(String, i64, Vec<u8>)> = on!(conn, load(all.select(columns)))?;
    Ok(heads.into_iter().map(|(council, seq, hash)| (council, AuditHead { seq, hash })).collect())
}

//! Looks at a database that is not opened as a store, because it may have another format.

use diesel::QueryDsl as _;

use crate::conn::on;
use crate::postgres::PgPool;
use crate::schema::cases;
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

async fn find(conn: &mut Conn) -> Result<bool, StoreError> {
    if migrations::applied(conn).await?.is_empty() {
        return Ok(false);
    }
    let found: Vec<String> = on!(conn, load(cases::table.select(cases::council).limit(1)))?;
    Ok(!found.is_empty())
}

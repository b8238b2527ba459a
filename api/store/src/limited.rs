//! A `LIMIT` clause that lets PostgreSQL reuse the plan of a prepared statement.

use diesel::QueryResult;
use diesel::pg::Pg;
use diesel::query_builder::{AstPass, Query, QueryFragment, QueryId};
use diesel::sql_types::BigInt;
use diesel::sqlite::Sqlite;

/// Limits a query that has no `LIMIT` of its own.
///
/// If the limit is only a parameter, PostgreSQL expects a tenth of the table, and so plans the statement anew each time. The SQL
/// text therefore also has a literal limit. That is rounded up, so that a connection has only a few different statements to keep.
#[derive(Debug, Clone, Copy)]
pub struct Limited<Q>(pub Q, pub i64);

impl<Q: QueryFragment<Pg>> QueryFragment<Pg> for Limited<Q> {
    fn walk_ast<'b>(&'b self, mut out: AstPass<'_, 'b, Pg>) -> QueryResult<()> {
        out.push_sql("SELECT * FROM (");
        self.0.walk_ast(out.reborrow())?;
        out.push_sql(match self.1 {
            ..=1 => " LIMIT 1",
            2..=64 => " LIMIT 64",
            65..=256 => " LIMIT 256",
            _ => "",
        });
        out.push_sql(") AS page LIMIT ");
        out.push_bind_param::<BigInt, _>(&self.1)
    }
}

impl<Q: QueryFragment<Sqlite>> QueryFragment<Sqlite> for Limited<Q> {
    fn walk_ast<'b>(&'b self, mut out: AstPass<'_, 'b, Sqlite>) -> QueryResult<()> {
        self.0.walk_ast(out.reborrow())?;
        out.push_sql(" LIMIT ");
        out.push_bind_param::<BigInt, _>(&self.1)
    }
}

/// The query has no static id, so diesel caches its prepared statement by the SQL text.
impl<Q> QueryId for Limited<Q> {
    type QueryId = ();
    const HAS_STATIC_QUERY_ID: bool = false;
}

impl<Q: Query> Query for Limited<Q> {
    type SqlType = Q::SqlType;
}

impl<Q> diesel::query_dsl::RunQueryDslSupport for Limited<Q> {}

//! Passes queries to diesel-async with their types erased.
//!
//! The code of diesel-async is then compiled once instead of once for each query, and an SQL text that never changes is built
//! only once.

use std::any::TypeId;
use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::sync::{Mutex, PoisonError};

use diesel::QueryResult;
use diesel::pg::{Pg, PgQueryBuilder};
use diesel::query_builder::{AsQuery, AstPass, Query, QueryBuilder as _, QueryFragment, QueryId};
use diesel::sql_types::Untyped;
use diesel_async::{AsyncConnectionCore, AsyncPgConnection, SimpleAsyncConnection};

type Loading<'a> = <&'a AsyncPgConnection as AsyncConnectionCore>::LoadFuture<'a, 'a>;
type Executing<'a> = <&'a AsyncPgConnection as AsyncConnectionCore>::ExecuteFuture<'a, 'a>;

/// The cached SQL text of each query type whose text never changes.
pub(super) type TextsByType = Mutex<HashMap<TypeId, String>>;

/// A connection for the methods of [`diesel_async::RunQueryDsl`].
pub struct QueryRunner<'a> {
    pub(super) conn: &'a AsyncPgConnection,
    pub(super) texts: &'a TextsByType,
}

impl<'a> QueryRunner<'a> {
    fn load_any(&mut self, query: &dyn QueryFragment<Pg>, id: Option<TypeId>) -> Loading<'a> {
        AsyncConnectionCore::load(&mut self.conn, AnyQuery::new(query, id, self.texts))
    }

    fn execute_any(&mut self, query: &dyn QueryFragment<Pg>, id: Option<TypeId>) -> Executing<'a> {
        self.conn.execute_returning_count(AnyQuery::new(query, id, self.texts))
    }
}

impl SimpleAsyncConnection for QueryRunner<'_> {
    async fn batch_execute(&mut self, query: &str) -> QueryResult<()> {
        self.conn.batch_execute(query).await
    }
}

impl<'a> AsyncConnectionCore for QueryRunner<'a> {
    type ExecuteFuture<'conn, 'query> = Executing<'a>;
    type LoadFuture<'conn, 'query> = Loading<'a>;
    type Stream<'conn, 'query> = <AsyncPgConnection as AsyncConnectionCore>::Stream<'conn, 'query>;
    type Row<'conn, 'query> = <AsyncPgConnection as AsyncConnectionCore>::Row<'conn, 'query>;
    type Backend = Pg;

    fn load<'conn, 'query, T>(&'conn mut self, source: T) -> Self::LoadFuture<'conn, 'query>
    where
        T: AsQuery + 'query,
        T::Query: QueryFragment<Pg> + QueryId + 'query,
    {
        self.load_any(&source.as_query(), T::Query::query_id())
    }

    fn execute_returning_count<'conn, 'query, T>(
        &'conn mut self,
        source: T,
    ) -> Self::ExecuteFuture<'conn, 'query>
    where
        T: QueryFragment<Pg> + QueryId + 'query,
    {
        self.execute_any(&source, T::query_id())
    }
}

struct AnyQuery<'a> {
    query: &'a dyn QueryFragment<Pg>,
    /// Whether a connection keeps the prepared statement.
    is_kept: bool,
    /// Diesel's id of the query type. It has one only if all its cached statements have the same SQL text.
    id: Option<TypeId>,
    texts: &'a TextsByType,
}

impl<'a> AnyQuery<'a> {
    fn new(query: &'a dyn QueryFragment<Pg>, id: Option<TypeId>, texts: &'a TextsByType) -> Self {
        // An error is ignored here, because it occurs again when the query's text is built.
        let is_kept = query.is_safe_to_cache_prepared(&Pg).unwrap_or_default();
        Self { query, is_kept, id: id.filter(|_| is_kept), texts }
    }
}

impl QueryFragment<Pg> for AnyQuery<'_> {
    fn walk_ast<'b>(&'b self, out: AstPass<'_, 'b, Pg>) -> QueryResult<()> {
        self.query.walk_ast(out)
    }

    fn to_sql(&self, out: &mut PgQueryBuilder, backend: &Pg) -> QueryResult<()> {
        let Some(id) = self.id else { return self.query.to_sql(out, backend) };
        let mut texts = self.texts.lock().unwrap_or_else(PoisonError::into_inner);
        let text = match texts.entry(id) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(text_of(self.query)?),
        };
        debug_assert!(text_of(self.query).is_ok_and(|it| it == *text), "two texts for one id");
        out.push_sql(text);
        Ok(())
    }

    fn is_safe_to_cache_prepared(&self, _: &Pg) -> QueryResult<bool> {
        Ok(self.is_kept)
    }
}

/// The query has no static id, so diesel caches its prepared statement by the SQL text.
impl QueryId for AnyQuery<'_> {
    type QueryId = ();
    const HAS_STATIC_QUERY_ID: bool = false;
}

impl Query for AnyQuery<'_> {
    type SqlType = Untyped;
}

pub(crate) fn text_of(query: &dyn QueryFragment<Pg>) -> QueryResult<String> {
    let mut text = PgQueryBuilder::new();
    query.to_sql(&mut text, &Pg).map(|()| text.finish())
}

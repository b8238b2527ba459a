//! Statements that each connection prepares once.

use std::sync::OnceLock;

use diesel::QueryResult;
use diesel::backend::Backend;
use diesel::pg::{Pg, PgQueryBuilder};
use diesel::query_builder::{AstPass, Query, QueryBuilder as _, QueryFragment, QueryId};
use diesel::sqlite::Sqlite;

use crate::postgres::runner::text_of;

/// An insert or update with a fixed text, which each connection prepares once and keeps.
///
/// By default diesel prepares and plans inserts and updates every time, because their text can vary with the number of rows and
/// changed columns.
/// The statements here always write one row with all its columns. Do not use this for inserts of several rows.
#[derive(Debug, Clone, Copy)]
pub struct Prepared<Q>(pub Q);

impl<Q: QueryFragment<DB>, DB: Backend> QueryFragment<DB> for Prepared<Q> {
    fn walk_ast<'b>(&'b self, out: AstPass<'_, 'b, DB>) -> QueryResult<()> {
        self.0.walk_ast(out)
    }

    fn is_safe_to_cache_prepared(&self, _: &DB) -> QueryResult<bool> {
        Ok(true)
    }
}

/// The query has no static id, so diesel caches its prepared statement by the SQL text.
impl<Q> QueryId for Prepared<Q> {
    type QueryId = ();
    const HAS_STATIC_QUERY_ID: bool = false;
}

impl<Q: Query> Query for Prepared<Q> {
    type SqlType = Q::SqlType;
}

impl<Q> diesel::query_dsl::RunQueryDslSupport for Prepared<Q> {}

/// Like [`Prepared`], and the SQL text for PostgreSQL is also built only once. So the text must be the same for every call at
/// this place in the code.
///
/// If the query uses [`among!`](crate::among!), its text depends on the list, so name that list: `written!(query, among ids)`.
#[macro_export]
macro_rules! written {
    ($query:expr $(, among $list:expr)?) => {{
        static TEXTS: $crate::prepared::Texts = $crate::prepared::Texts::new();
        TEXTS.of(false $(|| $list.len() == 1)?, $query)
    }};
}

/// The two SQL texts of a statement: for a list with one value, and for any other list. Each is built at its first use.
#[derive(Debug, Default)]
pub struct Texts([OnceLock<String>; 2]);

impl Texts {
    #[must_use]
    pub const fn new() -> Self {
        Self([OnceLock::new(), OnceLock::new()])
    }

    pub fn of<Q>(&self, is_for_one: bool, query: Q) -> Written<'_, Q> {
        let [one, other] = &self.0;
        Written(if is_for_one { one } else { other }, query)
    }
}

/// A query with its cached SQL text for PostgreSQL. Otherwise diesel builds the text for each call, even if the statement is
/// prepared.
#[derive(Debug)]
pub struct Written<'a, Q>(&'a OnceLock<String>, Q);

impl<Q: QueryFragment<Pg>> QueryFragment<Pg> for Written<'_, Q> {
    fn walk_ast<'b>(&'b self, out: AstPass<'_, 'b, Pg>) -> QueryResult<()> {
        self.1.walk_ast(out)
    }

    fn to_sql(&self, out: &mut PgQueryBuilder, _: &Pg) -> QueryResult<()> {
        let write = || text_of(&self.1);
        let text = match self.0.get() {
            Some(text) => text,
            None => write().map(|text| self.0.get_or_init(|| text))?,
        };
        debug_assert!(write().is_ok_and(|it| it == *text), "a statement has several texts");
        out.push_sql(text);
        Ok(())
    }

    fn is_safe_to_cache_prepared(&self, _: &Pg) -> QueryResult<bool> {
        Ok(true)
    }
}

impl<Q: QueryFragment<Sqlite>> QueryFragment<Sqlite> for Written<'_, Q> {
    fn walk_ast<'b>(&'b self, out: AstPass<'_, 'b, Sqlite>) -> QueryResult<()> {
        self.1.walk_ast(out)
    }

    fn is_safe_to_cache_prepared(&self, _: &Sqlite) -> QueryResult<bool> {
        Ok(true)
    }
}

/// The query has no static id, so diesel caches its prepared statement by the SQL text.
impl<Q> QueryId for Written<'_, Q> {
    type QueryId = ();
    const HAS_STATIC_QUERY_ID: bool = false;
}

impl<Q: Query> Query for Written<'_, Q> {
    type SqlType = Q::SqlType;
}

impl<Q> diesel::query_dsl::RunQueryDslSupport for Written<'_, Q> {}

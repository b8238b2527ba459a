//! Loads the rows of several queries in one round trip.

use diesel::deserialize::{self, FromSql, Queryable};
use diesel::expression::ValidGrouping;
use diesel::pg::{Pg, PgValue};
use diesel::query_builder::{AstPass, Query, QueryFragment, QueryId};
use diesel::result::Error::DeserializationError;
use diesel::sql_types::{Array, Record};
use diesel::{AppearsOnTable, Expression, QueryResult, SelectableExpression};

/// Defines a `Vec` with the rows of each query. A query selects a tuple of columns. An error returns from the calling function.
///
/// PostgreSQL gets one statement, which has each query as an array. SQLite has no round trips, and runs one after the other.
///
/// The text of that statement is written only once. If the queries use [`among!`](crate::among!), it depends on their list, so
/// name that: `conn, among ids;`.
///
/// ```text
/// load_together! { conn;
///     names: (PersonId, String) = people::table.select((people::id, people::name));
///     days: (NaiveDate,) = sittings::table.select((sittings::held_on,));
/// }
/// ```
#[macro_export]
macro_rules! load_together {
    ($conn:expr $(, among $list:expr)?; $($name:ident: $row:ty = $query:expr;)+) => {
        let ($($name,)+): ($(Vec<$row>,)+) = match $conn.either() {
            $crate::Conn::Pg(shared) => {
                use $crate::together::{AsArray, Element};
                let all = $crate::written!(::diesel::select(($(AsArray($query),)+)) $(, among $list)?);
                let answer = ::diesel_async::RunQueryDsl::get_result(all, &mut shared.diesel()).await;
                let ($($name,)+): ($(Vec<Element<$row>>,)+) = shared.noted(answer)?;
                ($(Element::rows($name)?,)+)
            }
            $crate::Conn::Sqlite(sqlite) => ($({
                let answer = ::diesel::RunQueryDsl::load($query, &mut **sqlite);
                sqlite.noted(answer)?
            },)+),
        };
    };
}

/// The rows of a query as one value, in their order.
#[derive(Debug, Clone, Copy, QueryId)]
pub struct AsArray<Q>(pub Q);

impl<Q: Query<SqlType: 'static>> Expression for AsArray<Q> {
    type SqlType = Array<Record<Q::SqlType>>;
}

impl<Q, GB> ValidGrouping<GB> for AsArray<Q> {
    type IsAggregate = diesel::expression::is_aggregate::Never;
}

impl<Q, QS> AppearsOnTable<QS> for AsArray<Q> where Self: Expression {}

impl<Q, QS> SelectableExpression<QS> for AsArray<Q> where Self: Expression {}

impl<Q: QueryFragment<Pg>> QueryFragment<Pg> for AsArray<Q> {
    fn walk_ast<'b>(&'b self, mut out: AstPass<'_, 'b, Pg>) -> QueryResult<()> {
        out.push_sql("ARRAY(SELECT element FROM (");
        self.0.walk_ast(out.reborrow())?;
        out.push_sql(") AS element)");
        Ok(())
    }

    /// Diesel calls this for each member of a tuple, and its default would walk the whole query again.
    fn is_noop(&self, _: &Pg) -> QueryResult<bool> {
        Ok(false)
    }
}

/// One row in an [`AsArray`]. A damaged row gives the same error as in a separate query.
#[derive(Debug)]
pub struct Element<T>(deserialize::Result<T>);

impl<T> Element<T> {
    pub fn rows(elements: Vec<Self>) -> QueryResult<Vec<T>> {
        elements.into_iter().map(|element| element.0.map_err(DeserializationError)).collect()
    }
}

impl<T, ST: 'static> FromSql<Record<ST>, Pg> for Element<T>
where
    T: Queryable<ST, Pg, Row: FromSql<Record<ST>, Pg>>,
{
    fn from_sql(value: PgValue<'_>) -> deserialize::Result<Self> {
        Ok(Self(T::build(T::Row::from_sql(value)?)))
    }
}

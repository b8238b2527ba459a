//! An SQL filter on a list of values, optimised for a list with one value.

use diesel::backend::Backend;
use diesel::expression::{AppearsOnTable, Expression, ValidGrouping};
use diesel::query_builder::{AstPass, QueryFragment, QueryId};
use diesel::result::QueryResult;

/// The rows whose column has one of the values of a slice, as `eq_any` finds them.
///
/// A single value is compared directly, because the databases keep the plan of that statement. With a list, PostgreSQL plans it
/// and SQLite prepares it each time, which takes longer than running it.
#[macro_export]
macro_rules! among {
    ($column:expr, $values:expr) => {{
        let values: &[_] = $values;
        match values {
            [one] => $crate::among::Among::One(::diesel::ExpressionMethods::eq($column, one)),
            many => $crate::among::Among::Many(::diesel::ExpressionMethods::eq_any($column, many)),
        }
    }};
}

/// The condition that [`among!`](crate::among!) builds.
#[derive(Debug, Clone, Copy)]
pub enum Among<O, M> {
    One(O),
    Many(M),
}

impl<O: Expression, M> Expression for Among<O, M> {
    type SqlType = O::SqlType;
}

impl<O: ValidGrouping<GB>, M, GB> ValidGrouping<GB> for Among<O, M> {
    type IsAggregate = O::IsAggregate;
}

impl<O: AppearsOnTable<QS>, M, QS> AppearsOnTable<QS> for Among<O, M> {}

/// The query has no static id, so diesel caches its prepared statement by the SQL text.
impl<O, M> QueryId for Among<O, M> {
    type QueryId = ();
    const HAS_STATIC_QUERY_ID: bool = false;
}

impl<O: QueryFragment<DB>, M: QueryFragment<DB>, DB: Backend> QueryFragment<DB> for Among<O, M> {
    fn walk_ast<'b>(&'b self, out: AstPass<'_, 'b, DB>) -> QueryResult<()> {
        match self {
            Self::One(one) => one.walk_ast(out),
            Self::Many(many) => many.walk_ast(out),
        }
    }
}

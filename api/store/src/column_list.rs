//! Caches the SQL text of a record's list of columns, so that diesel does not build it for every query.

use std::marker::PhantomData;

use diesel::backend::Backend;
use diesel::expression::ValidGrouping;
use diesel::pg::Pg;
use diesel::query_builder::{AstPass, QueryFragment, QueryId};
use diesel::{AppearsOnTable, Expression, QueryResult, SelectableExpression};

use crate::postgres::runner::text_of;

/// A tuple of columns with its SQL text, which is built once. Otherwise diesel visits each column several times for each query.
///
/// The tuple must have no parameters. Both databases accept PostgreSQL's quotation marks.
#[derive(Debug, Clone, Copy)]
pub struct ColumnList<S>(&'static str, PhantomData<S>);

impl<S: QueryFragment<Pg>> ColumnList<S> {
    /// `text` is what [`Self::text_of`] returns for these columns.
    #[must_use]
    pub fn new(text: &'static str) -> Self {
        Self(text, PhantomData)
    }

    /// Writing columns cannot fail; an empty text would make the query fail.
    pub fn text_of(columns: &S) -> String {
        text_of(columns).unwrap_or_default()
    }
}

impl<S, DB: Backend> QueryFragment<DB> for ColumnList<S> {
    fn walk_ast<'b>(&'b self, mut out: AstPass<'_, 'b, DB>) -> QueryResult<()> {
        out.push_sql(self.0);
        Ok(())
    }
}

impl<S: Expression> Expression for ColumnList<S> {
    type SqlType = S::SqlType;
}

impl<S: QueryId> QueryId for ColumnList<S> {
    type QueryId = S::QueryId;
    const HAS_STATIC_QUERY_ID: bool = S::HAS_STATIC_QUERY_ID;
}

impl<S: ValidGrouping<GB>, GB> ValidGrouping<GB> for ColumnList<S> {
    type IsAggregate = S::IsAggregate;
}

impl<S: AppearsOnTable<QS>, QS> AppearsOnTable<QS> for ColumnList<S> {}

impl<S: SelectableExpression<QS>, QS> SelectableExpression<QS> for ColumnList<S> {}

//! The columns of a record in a query, as one text.

use std::sync::OnceLock;

use diesel::backend::Backend;
use diesel::expression::ValidGrouping;
use diesel::pg::{Pg, PgQueryBuilder};
use diesel::query_builder::{AstPass, QueryBuilder as _, QueryFragment, QueryId};
use diesel::{AppearsOnTable, Expression, QueryResult, SelectableExpression};

/// A tuple of columns with its text, which is written once. Otherwise diesel visits each column several times for each call.
///
/// The tuple must have no parameters. Both databases accept PostgreSQL's quotation marks.
#[derive(Debug, Clone, Copy)]
pub struct ColumnList<S>(pub &'static OnceLock<String>, pub S);

impl<S: QueryFragment<Pg>, DB: Backend> QueryFragment<DB> for ColumnList<S> {
    fn walk_ast<'b>(&'b self, mut out: AstPass<'_, 'b, DB>) -> QueryResult<()> {
        out.push_sql(text_of(self.0, &self.1)?);
        Ok(())
    }
}

fn text_of<'a>(
    text: &'a OnceLock<String>,
    columns: &dyn QueryFragment<Pg>,
) -> QueryResult<&'a str> {
    if let Some(text) = text.get() {
        return Ok(text);
    }
    let mut written = PgQueryBuilder::new();
    columns.to_sql(&mut written, &Pg)?;
    Ok(text.get_or_init(|| written.finish()))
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

//! The kinds of table that a council can import from its own spreadsheets, and the columns of each.

use permanence_returns::format::Table;
use permanence_service::ServiceError;

use super::row::Row;
use super::{ChildChanges, actions, allocations, decisions, facts, staff};

/// The column with the child's reference.
pub(crate) const REFERENCE: &str = "reference";
/// A column that every table about children may have, to notice a mistyped reference.
pub(crate) const BORN: &str = "dateOfBirth";

/// Every kind of table, in the order in which they are imported.
pub(crate) const KINDS: &[&TableKind] =
    &[&staff::KIND, &allocations::KIND, &facts::KIND, &decisions::KIND, &actions::KIND];

#[derive(Debug)]
pub(crate) struct TableKind {
    pub(crate) table: Table,
    pub(crate) required: &'static [&'static str],
    pub(crate) optional: &'static [&'static str],
    /// A row whose cells in these columns are all empty has nothing for this table.
    pub(crate) content: &'static [&'static str],
    /// Standard headings that are there for people to read. They are neither imported nor reported as unknown.
    pub(crate) ignored: &'static [&'static str],
}

impl TableKind {
    pub(crate) fn named(name: &str) -> Option<&'static Self> {
        KINDS.iter().copied().find(|kind| kind.table.name() == name)
    }

    pub(crate) fn columns(&self) -> Vec<&'static str> {
        let born = (self.table != Table::Staff).then_some(BORN);
        self.required.iter().chain(self.optional).copied().chain(born).collect()
    }

    /// Whether the word `none` in a cell clears the stored value. In other tables it counts as an empty cell.
    pub(crate) fn knows_none(&self) -> bool {
        matches!(self.table, Table::Allocations | Table::Facts)
    }
}

/// Compares a child's rows in one kind of table with the stored records, and adds the changes to `child`.
pub(crate) async fn plan(
    table: Table,
    child: &mut ChildChanges<'_>,
    rows: &mut [Row],
) -> Result<(), ServiceError> {
    match table {
        Table::Allocations => allocations::plan(child, rows),
        Table::Facts => facts::plan(child, rows).await,
        Table::Decisions => decisions::plan(child, rows).await,
        Table::Actions => actions::plan(child, rows),
        _ => Ok(()),
    }
}

//! Faults that a cell can have in any table.

use super::Cells;
use crate::annex_a::HINTS;
use crate::cells;
use crate::dates::{self, DateCell};
use crate::format::{Format, Table};
use crate::report::{Action, Rule};

impl Cells<'_> {
    /// Reports the cells that hold no value although they are not empty. Returns `None` if the row was rejected.
    pub(super) fn check(&mut self, table: Table) -> Option<()> {
        let (row, order) = (self.row, self.ledger.order(self.at));
        for (column, text) in row.0.iter().copied().filter(|(column, _)| !HINTS.contains(column)) {
            if cells::is_broken(text) {
                let rule = match text {
                    cells::MERGED => Rule::CellMerged,
                    cells::CUT => Rule::CellsTooFew,
                    cells::NO_VALUE => Rule::FormulaWithoutValue,
                    _ => Rule::CellError,
                };
                self.note(rule, Action::ValueNotUsed, column);
            } else if text.starts_with(|c: char| c.is_ascii_digit())
                && let written @ DateCell::Numbers { .. } = dates::written(text)
                && written.day(order).is_none()
                && !written.is_placeholder()
                && (column == "DOB" || Format::get().role(table, column).is_some())
            {
                // The other dates of the row may be in the wrong order too, without showing it.
                return self.refuse(Rule::OrderMixed, column);
            }
        }
        Some(())
    }
}

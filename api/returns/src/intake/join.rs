//! Adds the rows that were held back, once their children are known.

use std::borrow::Cow;
use std::io;

use chrono::NaiveDate;

use super::{Column, Intake};
use crate::dates::Written;
use crate::format::Table;
use crate::report::{Action, Issue, Rule};
use crate::ssd::Id;

impl Intake<'_> {
    /// Call it after all files are read, with the reference and date of birth of each stored case.
    pub(crate) fn join(&mut self, cases: &[(String, Option<NaiveDate>)]) -> io::Result<()> {
        let Some(mut linked) = self.linked.take() else { return Ok(()) };
        for (reference, born) in cases {
            linked.ids.add_known(reference, born.map_or(Written::Blank, Written::Day));
        }
        let id = linked.ids.used_as_reference();
        let people = self.drafts.iter().find(|draft| draft.table == Some(Table::SsdPerson));
        if let Some(people) = people.filter(|_| id != Some(Id::Person)) {
            let rule = if id.is_some() { Rule::LegacyIdUsed } else { Rule::ReferenceAssumed };
            self.issues.push(Issue::of_file(&people.file, rule, Action::KeptAsItStands));
        }
        for mut row in linked.found(id.unwrap_or(Id::Person)) {
            let Some(draft) = self.drafts.get_mut(row.section) else { continue };
            let Some(table) = draft.table else { continue };
            let Some(child) = row.child else {
                draft.not_used += 1;
                let issue = Issue::of_row(
                    &draft.file,
                    draft.table,
                    row.number,
                    Rule::ChildNotLinked,
                    Action::RowNotUsed,
                );
                self.issues.push(issue.in_column("CHILD"));
                continue;
            };
            let is_child = |column: &Option<Column>| column.is_some_and(|it| it.name == "CHILD");
            let place = draft.columns.iter().position(is_child);
            let place = place.unwrap_or_else(|| {
                draft.columns.push(Some(Column::new(table, "CHILD")));
                draft.columns.len() - 1
            });
            // The row was already counted when it was held back.
            draft.read = draft.read.saturating_sub(1);
            row.cells.push((place, Cow::Owned(child)));
            let recorded = self.record(row.section, row.number, &row.cells);
            recorded.or_else(|error| self.refuse_oversize(row.section, error))?;
        }
        Ok(())
    }
}

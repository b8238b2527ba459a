//! Adds the rows that were held back, once their children are known.

use std::borrow::Cow;
use std::io;

use chrono::NaiveDate;

use super::{Column, Intake};
use crate::dates::Written;
use crate::format::Table;
use crate::linked::Links;
use crate::report::{Action, Issue, Rule};
use crate::spool::{self, StoredRow};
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
        let (mut waiting, mut links) = linked.finish(id.unwrap_or(Id::Person));
        while let Some(block) = waiting.next_block()? {
            for row in spool::rows(&block)? {
                let section = row.section;
                self.join_row(row, &mut links)
                    .or_else(|error| self.refuse_oversize(section, error))?;
            }
        }
        Ok(())
    }

    fn join_row(&mut self, mut row: StoredRow<'_>, links: &mut Links) -> io::Result<()> {
        let Some(draft) = self.drafts.get_mut(row.section) else { return Ok(()) };
        let Some(table) = draft.table else { return Ok(()) };
        let child = links.child(table, &mut row);
        if draft.refusal.is_some() {
            return Ok(());
        }
        let Some(child) = child else {
            draft.not_used += 1;
            let (rule, action) = (Rule::ChildNotLinked, Action::RowNotUsed);
            let issue = Issue::of_row(&draft.file, draft.table, row.number, rule, action);
            self.issues.push(issue.in_column("CHILD"));
            return self.check_budget();
        };
        let is_child = |column: &Option<Column>| column.is_some_and(|it| it.name == "CHILD");
        let place = draft.columns.iter().position(is_child);
        let place = place.unwrap_or_else(|| {
            draft.columns.push(Some(Column::new(table, "CHILD")));
            draft.columns.len() - 1
        });
        // The row was already counted when it was held back.
        draft.read = draft.read.saturating_sub(1);
        let cells = row.cells.into_iter().map(|(place, text)| (place, Cow::Borrowed(text)));
        let cells: Vec<_> = cells.chain([(place, Cow::Owned(child))]).collect();
        self.record(row.section, row.number, &cells)
    }
}

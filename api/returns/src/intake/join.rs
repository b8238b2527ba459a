//! Adds the rows of an SSD extract to the spool. They were held back until all files were read, because other tables show which
//! child each row is about.

use std::borrow::Cow;
use std::io;

use chrono::NaiveDate;
use permanence_core::care::FactSource;

use super::{Column, Draft, Intake};
use crate::dates::DateCell;
use crate::format::Table;
use crate::linked::Links;
use crate::report::{Action, Issue, Rule};
use crate::spool::{self, StoredRow};
use crate::ssd::{Cases, Id, PERSON_ID};

impl Intake<'_> {
    /// Adds the rows that were held back. Call it after all files are read, with the reference and date of birth of each stored
    /// case. Returns the digest of a large SSD extract.
    pub(crate) fn join(
        &mut self,
        cases: &[(String, Option<NaiveDate>)],
        have_legacy_ids: bool,
    ) -> io::Result<Option<String>> {
        let Some(mut linked) = self.linked.take() else { return Ok(None) };
        let digest = linked.contents.digest(linked.ids.in_care());
        for (reference, born) in cases {
            linked.ids.add_known(reference, born.map_or(DateCell::Blank, DateCell::Day));
        }
        let cases = match have_legacy_ids {
            true => Cases::WithLegacyIds,
            false if cases.is_empty() => Cases::None,
            false => Cases::Other,
        };
        let mut refused = self.issues.iter().filter(|it| it.action == Action::FileNotUsed);
        self.expects_people |= have_legacy_ids || refused.any(|it| is_of_people(&it.file));
        let has_people = !lacks_people(&self.drafts, self.expects_people);
        let id = linked.ids.used_as_reference(cases);
        let people = self.drafts.iter().find(|draft| draft.table == Some(Table::SsdPerson));
        if let Some(people) = people.filter(|_| has_people && id != Some(Id::Person)) {
            let rule = if id.is_some() { Rule::LegacyIdUsed } else { Rule::ReferenceAssumed };
            self.issues.push(Issue::of_file(&people.file, rule, Action::KeptAsItStands));
        }
        let (mut waiting, mut links) =
            linked.finish(has_people.then(|| id.unwrap_or(Id::Person)), cases);
        while let Some(block) = waiting.next_block()? {
            for row in spool::rows(&block)? {
                let section = row.section;
                self.join_row(row, &mut links)
                    .or_else(|error| self.refuse_oversize(section, error))?;
            }
        }
        Ok(digest)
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
        let mut place_of = |name: &'static str| {
            let place = draft.columns.iter().position(|it| it.is_some_and(|it| it.name == name));
            place.unwrap_or_else(|| {
                draft.columns.push(Some(Column::new(table, name)));
                draft.columns.len() - 1
            })
        };
        let place = place_of("CHILD");
        row.cells.extend((table == Table::SsdPerson).then(|| (place_of(PERSON_ID), row.key)));
        // The row was already counted when it was held back.
        draft.read = draft.read.saturating_sub(1);
        let cells = row.cells.into_iter().map(|(place, text)| (place, Cow::Borrowed(text)));
        let cells: Vec<_> = cells.chain([(place, Cow::Owned(child))]).collect();
        self.record(row.section, row.number, &cells)
    }
}

/// Whether an SSD extract has a table of people that is empty or refused, or lacks one that `is_expected`.
pub(crate) fn lacks_people(drafts: &[Draft], is_expected: bool) -> bool {
    let people = || drafts.iter().filter(|it| it.table == Some(Table::SsdPerson));
    if people().next().is_none() {
        return is_expected
            && drafts.iter().any(|it| it.table.map(Table::source) == Some(FactSource::Ssd));
    }
    people().any(|it| it.refusal.is_some()) || people().all(|it| it.read == it.not_used)
}

/// Whether a file, a sheet or a list is named after `ssd_person`. Without a heading, only the name shows that.
pub(crate) fn is_of_people(name: &str) -> bool {
    let name = name.rsplit(['/', '\\']).next().unwrap_or(name).to_ascii_lowercase();
    name.split(|c: char| !c.is_ascii_alphabetic()).any(|word| word == "person")
}

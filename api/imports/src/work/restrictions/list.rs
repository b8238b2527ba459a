//! Reads the case system's list of restricted records: a table with one child's id in each row.
//! Its heading says whether these are person ids or legacy ids, because one child's person id can be another child's legacy id.

use std::collections::HashSet;

use permanence_cases::imported::Imported;
use permanence_cases::merged::duplicates;
use permanence_cases::record::Case;
use permanence_returns::format::Table;
use permanence_returns::plain::{self, Sheet};
use permanence_returns::report::{Action, Issue, Rule, Section, Severity};
use permanence_returns::{Child, reference_key};

use crate::report::Line;
use crate::tables::mapping::key;

/// The possible headings of the list, in the order of [`Child::ssd_ids`].
pub(super) const HEADINGS: [&str; 2] = ["restricted_person_id", "restricted_legacy_id"];

/// The only heading of a file by which a council says that it sends no list.
pub(super) const NO_LIST: &str = "no_restricted_list";

#[derive(Debug, Default)]
pub(crate) struct RestrictedList {
    /// Whether the files say that the council sends no list.
    pub(super) is_declined: bool,
    /// The `reference_key` of each id, for each of the [`HEADINGS`].
    ids: [HashSet<String>; 2],
    pub(crate) rows_used: u32,
    /// The rows whose id cannot be read.
    pub(crate) refused: Vec<Line>,
    /// The totals of each sheet of the list, for the import's result.
    pub(crate) sections: Vec<Section>,
}

fn place_of(heading: &str, row: &[String]) -> Option<usize> {
    let wanted = key(heading);
    row.iter().position(|it| key(it) == wanted)
}

/// Whether a row is the heading of the list.
pub(crate) fn is_heading(row: &[String]) -> bool {
    HEADINGS.iter().chain([&NO_LIST]).any(|heading| place_of(heading, row).is_some())
}

impl RestrictedList {
    /// Takes the list out of the plain tables; `None` if they have none.
    pub(crate) fn take(sheets: &mut Vec<Sheet>) -> Option<Self> {
        let mut list = None;
        for sheet in sheets.extract_if(.., |it| is_heading(&it.headings)) {
            let first = || Self { is_declined: true, ..Self::default() };
            list.get_or_insert_with(first).add(&sheet);
        }
        list
    }

    fn add(&mut self, sheet: &Sheet) {
        let mut section = Section {
            file: sheet.title(),
            table: Some(Table::RestrictedRecords),
            ..Section::default()
        };
        for (heading, ids) in HEADINGS.into_iter().zip(&mut self.ids) {
            let Some(index) = place_of(heading, &sheet.headings) else { continue };
            self.is_declined = false;
            for (number, cells) in &sheet.rows {
                let text = plain::text(cells.get(index).map_or("", String::as_str));
                let id = text.and_then(|cell| {
                    // A query that fails half-way can write the database's error message as its last row, which must not pass as an id.
                    match cell.split_whitespace().count() {
                        ..=2 => {
                            plain::reference(&cell).map(str::to_owned).ok_or(Rule::ChildShortened)
                        }
                        _ => Err(Rule::ChildNoReference),
                    }
                });
                match id {
                    Ok(id) if id.is_empty() => {}
                    Ok(id) => {
                        ids.insert(reference_key(&id));
                        section.used += 1;
                    }
                    Err(rule) => {
                        let issue =
                            Issue::of_row(&sheet.title(), None, *number, rule, Action::RowNotUsed);
                        let issue = Issue { severity: Severity::Error, ..issue.in_column(heading) };
                        self.refused.push(issue.into());
                        section.not_used += 1;
                    }
                }
            }
        }
        section.read = section.used + section.not_used;
        self.rows_used += section.used;
        self.sections.push(section);
    }

    pub(super) fn is_empty(&self) -> bool {
        self.rows_used == 0
    }

    pub(super) fn has_only_legacy_ids(&self) -> bool {
        let [person, legacy] = &self.ids;
        person.is_empty() && !legacy.is_empty()
    }

    /// Whether the list could name a child, so that their absence from it means "not restricted". `known` says which of the two ids the child has.
    pub(super) fn could_name(&self, known: [bool; 2]) -> bool {
        self.is_empty()
            || self.ids.iter().zip(known).any(|(ids, is_known)| is_known && !ids.is_empty())
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = &String> {
        self.ids.iter().flatten()
    }

    /// Whether the list has one of the ids that the files give a child.
    pub(super) fn has_child(&self, child: &Child) -> bool {
        let [person, legacy] = &child.ssd_ids;
        let person = person.as_ref().unwrap_or(&child.reference);
        self.has([Some(person), Some(legacy.as_ref().unwrap_or(person))])
    }

    /// Like [`Self::has_child`], for a child with a case. The case's stored ids are used if `ssd_person` lacks the child.
    pub(super) fn has_case(&self, child: &Child, case: &Case, imported: &Imported) -> bool {
        let others = [imported.ssd_person_id.as_ref(), imported.other_reference.as_ref()];
        let has_own = match child.ssd_ids {
            [None, None] => self.has(others.map(|id| id.or(Some(&case.reference)))),
            _ => self.has_child(child),
        };
        // A duplicate's reference is the same kind of id as the case's.
        let mut merged = duplicates(case).into_iter().flat_map(|it| it.references);
        has_own || merged.any(|it| self.has(others.map(|id| id.is_none().then_some(&it))))
    }

    fn has(&self, ids: [Option<&String>; 2]) -> bool {
        let is_in = |(id, listed): (Option<&String>, &HashSet<String>)| {
            id.is_some_and(|id| listed.contains(&reference_key(id)))
        };
        ids.into_iter().zip(&self.ids).any(is_in)
    }
}

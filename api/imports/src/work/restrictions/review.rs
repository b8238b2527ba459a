//! Checks an import's list of restricted records against the children and cases before anything is written.
//! A faulty list could hide many cases, and only a person can lift a restriction, so an implausible list holds back the import.

use std::collections::HashSet;

use permanence_cases::imported::details_of;
use permanence_cases::protections::causes::is_waiting;
use permanence_cases::record::{Case, CaseStatus};
use permanence_returns::report::{Action, Issue, Rule, Section, Severity};
use permanence_returns::{Child, is_majority, is_many, reference_key};
use permanence_store::StoreError;
use permanence_store::ids::CaseId;

use super::list::{HEADINGS, RestrictedList};
use super::verdict::{Doubt, ListHistory, ListVerdict, References};
use crate::record::ImportFile;
use crate::report::Line;
use crate::summary::{RESTRICTED_COLUMN, counted};
use crate::work::matching::child_with;
use crate::work::stored::{SOURCES, next_cases};
use crate::work::writer::Writer;

pub(crate) const RESTRICTS_MANY: &str = "restricts_many";

/// The rule id of the notice that every import with a list gets.
pub(super) const TOTAL: &str = "cases_restricted";

/// The file name that `permanence-export` gives the list.
const FILE: &str = "restricted.csv";

/// How many children of a group the list would newly restrict.
#[derive(Debug, Clone, Copy, Default)]
struct Share {
    new: usize,
    of: usize,
}

pub(crate) struct ListReview<'a> {
    list: &'a RestrictedList,
    all: Share,
    in_care: Share,
    /// Whether an id belongs to a case, or to anyone in the files.
    has_match: bool,
    /// The number of children whom an earlier list had. The first list brings the restrictions of many years.
    earlier: usize,
    /// How many of the `earlier` children this list lacks.
    dropped: usize,
    references: References,
    /// The numbers of children in care with and without a legacy id.
    legacy_ids: (usize, usize),
    seen: HashSet<CaseId>,
    /// The `reference_key` of each restricted child, whom the report must not name.
    pub(crate) unnamed: HashSet<String>,
}

impl<'a> ListReview<'a> {
    /// Starts the review of a list. Returns `None` if the files say that the council sends no list.
    pub(crate) fn of(list: &'a RestrictedList) -> Option<Self> {
        (!list.is_declined).then(|| Self {
            list,
            all: Share::default(),
            in_care: Share::default(),
            has_match: false,
            earlier: 0,
            dropped: 0,
            references: References::OnlyId,
            legacy_ids: (0, 0),
            seen: HashSet::new(),
            unnamed: list.keys().cloned().collect(),
        })
    }

    /// Checks the ids of a child against the list. Call it for everyone in the files, even those who get no case.
    pub(crate) fn add_person(&mut self, child: &Child) {
        if let [Some(person), Some(legacy)] =
            child.ssd_ids.each_ref().map(|it| it.as_deref().map(reference_key))
            && person != legacy
        {
            let is_legacy = legacy == reference_key(&child.reference);
            let own = if is_legacy { References::LegacyIds } else { References::PersonIds };
            self.references = self.references.max(own);
        }
        if self.list.has_child(child) {
            self.has_match = true;
            self.unnamed.insert(reference_key(&child.reference));
        }
    }

    /// Counts whether the list would restrict a child. Call it for each child who has or gets a case.
    pub(crate) fn add_child(
        &mut self,
        child: &Child,
        case: Option<&Case>,
    ) -> Result<(), StoreError> {
        let (is_new, is_in_care) = match case {
            Some(case) => {
                let imported = details_of(case)?.imported;
                let is_listed = self.list.has_case(child, case, &imported);
                self.seen.insert(case.id);
                self.has_match |= is_listed;
                self.earlier += usize::from(imported.is_listed_as_restricted);
                self.dropped += usize::from(imported.is_listed_as_restricted && !is_listed);
                self.references = self.references.max(match &imported {
                    it if it.ssd_person_id.is_some() => References::LegacyIds,
                    it if it.other_reference.is_some() => References::PersonIds,
                    _ => References::OnlyId,
                });
                let is_new = is_listed && !imported.is_listed_as_restricted && !is_closed_off(case);
                (is_new, case.status == CaseStatus::Open)
            }
            None => {
                let mut last =
                    SOURCES.iter().filter_map(|it| child.history_of(*it)?.episodes.last());
                (self.list.has_child(child), last.any(|it| it.ended_on.is_none()))
            }
        };
        match &child.ssd_ids {
            [Some(_), Some(_)] if is_in_care => self.legacy_ids.0 += 1,
            [Some(_), None] if is_in_care && !case.is_some_and(is_closed_off) => {
                self.legacy_ids.1 += 1
            }
            _ => {}
        }
        for share in
            [Some(&mut self.all), is_in_care.then_some(&mut self.in_care)].into_iter().flatten()
        {
            share.of += 1;
            share.new += usize::from(is_new);
        }
        Ok(())
    }

    /// Whether the list has the child, or cannot clear their new case.
    pub(crate) fn may_restrict(&self, child: &Child, case: Option<&Case>) -> bool {
        let [_, legacy] = &child.ssd_ids;
        match case {
            Some(case) => {
                details_of(case).ok().is_none_or(|it| self.list.has_case(child, case, &it.imported))
            }
            None => self.list.has_child(child) || !self.list.could_name([true, legacy.is_some()]),
        }
    }

    /// Adds the cases whose children are not in the files.
    pub(crate) async fn add_the_rest(&mut self, writer: &Writer<'_>) -> Result<(), StoreError> {
        let mut after = None;
        while let Some(cases) = next_cases(writer.services, &writer.council, &mut after).await? {
            for case in cases {
                if !self.seen.contains(&case.id) {
                    self.add_child(&child_with(&case.reference), Some(&case))?;
                }
            }
        }
        Ok(())
    }

    /// Why the whole import is held back, if the list would restrict too many.
    pub(crate) fn hold(&self) -> Option<String> {
        let is_implausible = |Share { new, of }: &Share| {
            is_majority(*new, *of) || (is_many(*new, *of) && (self.earlier > 0 || new * 4 > *of))
        };
        let Share { new, of } = self.all;
        [self.all, self.in_care].iter().any(is_implausible).then(|| {
            format!(
                "Nothing was imported, because the list of restricted records would restrict {new} of {of} cases, and only a person can lift a restriction. Check the query. If it is right, confirm the import."
            )
        })
    }

    /// Whether the list can clear new cases. `lists` is the state before this import.
    pub(crate) fn verdict(&self, lists: ListHistory, is_confirmed: bool) -> ListVerdict {
        let doubt = match self.list.is_empty() {
            _ if !self.list.refused.is_empty() => Some(Doubt::Refused),
            true => (!is_confirmed && lists != ListHistory::Empty).then_some(Doubt::Empty),
            false if !self.has_match => Some(Doubt::Unmatched),
            false => {
                (!is_confirmed && is_majority(self.dropped, self.earlier)).then_some(Doubt::Shrunk)
            }
        };
        ListVerdict { doubt, references: self.references }
    }

    /// The warning about children in care whom the list cannot name.
    pub(crate) fn unlistable(&self) -> Option<Line> {
        let (with_id, without) = self.legacy_ids;
        (self.list.has_only_legacy_ids() && with_id > 0 && without > 0).then(|| {
            let message = format!(
                "Children in care without a pers_legacy_id: {without}. The list of restricted records cannot name them, so it neither restricts nor clears their cases. Have that id filled in, or let the query return {}.",
                HEADINGS[0]
            );
            line(Severity::Warning, Action::ValueNotUsed).saying("restrictions_unmatched", &message)
        })
    }
}

/// Whether a case has a restriction that no list can lift.
fn is_closed_off(case: &Case) -> bool {
    case.restricted && !is_waiting(case)
}

pub(crate) fn restricts_many(message: &str) -> Line {
    line(Severity::Warning, Action::HeldBack).saying("restricts_many", message)
}

pub(crate) fn is_named_as_list(file: &str) -> bool {
    file.rsplit(['/', '\\']).next() == Some(FILE)
}

/// The issue that holds back the whole import, if a file has the list's name and is not any known table.
pub(crate) fn unreadable(files: &[ImportFile], sections: &[Section]) -> Option<Line> {
    let name = files.iter().map(|file| &file.name).find(|it| is_named_as_list(it))?;
    let message = format!(
        "Nothing was imported, because {FILE} cannot be read, and restricted records would be open. It needs the heading {} or {}, and one id in each row.",
        HEADINGS[0], HEADINGS[1]
    );
    let is_other = sections.iter().any(|it| it.file == *name && it.table.is_some());
    (!is_other).then(|| {
        line(Severity::Error, Action::FileNotUsed).saying("restrictions_unreadable", &message)
    })
}

pub(crate) fn total(list: &RestrictedList, restricted: u32) -> Line {
    let ids = counted(list.rows_used as usize, "id", "ids");
    let message =
        format!("The list of restricted records has {ids}. Cases newly restricted: {restricted}.");
    line(Severity::Notice, Action::KeptAsItStands).saying("cases_restricted", &message)
}

pub(super) fn line(severity: Severity, action: Action) -> Line {
    let issue = Issue::of_file("", Rule::TableUnused, action).in_column(RESTRICTED_COLUMN);
    Line::from(Issue { severity, ..issue })
}

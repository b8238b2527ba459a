//! Judges the list of restricted records before anything is written, because only a person can lift a restriction.

use std::collections::HashSet;

use permanence_cases::imported::details_of;
use permanence_cases::record::{Case, CaseStatus};
use permanence_returns::report::{Action, Issue, Rule, Section, Severity};
use permanence_returns::{Child, is_majority, is_many, reference_key};
use permanence_store::StoreError;
use permanence_store::ids::CaseId;

use super::list::{HEADINGS, Restricted};
use crate::record::ImportFile;
use crate::report::Line;
use crate::summary::{RESTRICTED_COLUMN, counted};
use crate::work::matching::child_with;
use crate::work::stored::{SOURCES, next_cases};
use crate::work::writer::Writer;

pub(crate) const RESTRICTS_MANY: &str = "restricts_many";

/// The name that the export gives the list.
const FILE: &str = "restricted.csv";

/// How many of some children the list would restrict.
#[derive(Debug, Clone, Copy, Default)]
struct Share {
    new: usize,
    of: usize,
}

pub(crate) struct Review<'a> {
    list: &'a Restricted,
    all: Share,
    in_care: Share,
    /// Whether an id belongs to a case, or to anyone in the files.
    has_match: bool,
    /// Whether an earlier list had a child. The first list brings the restrictions of many years.
    has_earlier: bool,
    /// The numbers of children in care with and without a legacy id.
    legacy_ids: (usize, usize),
    seen: HashSet<CaseId>,
    /// The keys of the references under which the report must not name anyone.
    pub(crate) unnamed: HashSet<String>,
}

impl<'a> Review<'a> {
    pub(crate) fn new(list: &'a Restricted) -> Self {
        Self {
            list,
            all: Share::default(),
            in_care: Share::default(),
            has_match: false,
            has_earlier: false,
            legacy_ids: (0, 0),
            seen: HashSet::new(),
            unnamed: list.keys().cloned().collect(),
        }
    }

    /// Call it for everyone in the files, also if they get no case.
    pub(crate) fn add_person(&mut self, child: &Child) {
        if self.list.has_child(child) {
            self.has_match = true;
            self.unnamed.insert(reference_key(&child.reference));
        }
    }

    /// Call it for each child who has or gets a case.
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
                self.has_earlier |= imported.is_listed_as_restricted;
                let is_new = is_listed && !imported.is_listed_as_restricted && !case.restricted;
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
            [Some(_), None] if is_in_care && !case.is_some_and(|it| it.restricted) => {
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
            is_majority(*new, *of) || (is_many(*new, *of) && (self.has_earlier || new * 4 > *of))
        };
        let Share { new, of } = self.all;
        [self.all, self.in_care].iter().any(is_implausible).then(|| {
            format!(
                "Nothing was imported, because the list of restricted records would restrict {new} of {of} cases, and only a person can lift a restriction. Check the query. If it is right, confirm the import."
            )
        })
    }

    /// The warnings about a list that may leave a restricted record open.
    pub(crate) fn doubts(&self) -> Vec<Line> {
        let (with_id, without) = self.legacy_ids;
        let unlistable = (self.list.has_only_legacy_ids() && with_id > 0 && without > 0).then(|| {
            format!(
                "Children in care without a pers_legacy_id: {without}. The list of restricted records cannot name them, so their cases are open. Have that id filled in, or let the query return {}.",
                HEADINGS[0]
            )
        });
        let warning = |message: String| {
            line(Severity::Warning, Action::ValueNotUsed).saying("restrictions_unmatched", &message)
        };
        self.mismatch().into_iter().chain(unlistable).map(warning).collect()
    }

    fn mismatch(&self) -> Option<String> {
        Some(match self.list.is_empty() {
            true if self.has_earlier => "The list of restricted records is empty, but an earlier list had children. Check the query: until it is fixed, a record that the case system restricts is open here.".to_owned(),
            false if !self.has_match => format!(
                "No id in the list of restricted records belongs to anyone in the files or to a case, so nothing was restricted. Check that the query returns the id that its heading names: {} or {}.",
                HEADINGS[0], HEADINGS[1]
            ),
            _ => return None,
        })
    }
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

pub(crate) fn total(list: &Restricted, restricted: u32) -> Line {
    let ids = counted(list.rows_used as usize, "id", "ids");
    let message =
        format!("The list of restricted records has {ids}. Cases newly restricted: {restricted}.");
    line(Severity::Notice, Action::KeptAsItStands).saying("cases_restricted", &message)
}

fn line(severity: Severity, action: Action) -> Line {
    let issue = Issue::of_file("", Rule::TableUnused, action).in_column(RESTRICTED_COLUMN);
    Line::from(Issue { severity, ..issue })
}

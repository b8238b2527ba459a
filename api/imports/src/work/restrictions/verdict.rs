//! The verdict on a list of restricted records (whether it is trusted to clear new cases), and the issues that report it.
//! It also tracks from import to import whether the council sends such lists at all.

use permanence_core::CouncilCode;
use permanence_returns::report::{Action, Severity};
use permanence_store::{Conn, StoreError};
use serde::{Deserialize, Serialize};

use super::list::{HEADINGS, NO_LIST, RestrictedList};
use super::review::{TOTAL, line};
use crate::progress::Progress;
use crate::report::Line;
use crate::store::import_last_progress;
use crate::store_issues::import_issue_exists;
use crate::work::counts::Counts;

/// Whether a council sends lists of restricted records. Each import stores the state, so undoing it restores the earlier one.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ListHistory {
    /// The council has never sent a list, or has said that it sends none.
    #[default]
    NotSent,
    Sent,
    /// A person has confirmed that the council's list is empty, and no list has had an id since.
    Empty,
}

/// Why a list is not trusted to clear new cases.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Doubt {
    Missing,
    Empty,
    /// No id belongs to anyone in the files or to a case.
    Unmatched,
    /// The list lacks most of the children who were on the last trusted one.
    Shrunk,
    /// An id that cannot be read could be any child's.
    Refused,
}

/// Which of the SSD's two ids the council's references are.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum References {
    /// No child has two ids.
    #[default]
    OnlyId,
    PersonIds,
    LegacyIds,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ListVerdict {
    pub(crate) doubt: Option<Doubt>,
    pub(crate) references: References,
}

impl ListVerdict {
    /// The verdict for files without a list, in a council that normally sends one.
    pub(crate) const MISSING: Self =
        Self { doubt: Some(Doubt::Missing), references: References::OnlyId };
}

impl ListHistory {
    /// Loads the state after the council's last import. For an import by a version before 2.0, it is derived from the report.
    pub(crate) async fn load(conn: &mut Conn, council: &CouncilCode) -> Result<Self, StoreError> {
        let Some(last) = import_last_progress(conn, council).await? else {
            return Ok(Self::NotSent);
        };
        Ok(match Progress::deserialize(last)?.lists {
            Some(lists) => lists,
            None if import_issue_exists(conn, council, TOTAL).await? => Self::Sent,
            None => Self::NotSent,
        })
    }

    /// The state after an import with this list.
    pub(crate) fn after(self, list: Option<&RestrictedList>, verdict: Option<ListVerdict>) -> Self {
        match list {
            None => self,
            Some(list) if list.is_declined => Self::NotSent,
            Some(list) if list.is_empty() && verdict.is_some_and(|it| it.doubt.is_none()) => {
                Self::Empty
            }
            Some(_) => Self::Sent,
        }
    }
}

impl Doubt {
    /// The warning for this doubt. A refused row has its own error, and a missing list is reported only if the import creates a case.
    fn line(self) -> Option<Line> {
        let (action, message) = match self {
            Self::Missing | Self::Refused => return None,
            Self::Empty => (
                Action::HeldBack,
                "The list of restricted records is empty, so it clears no new case. Check the query. If the case system restricts no record, confirm the import.".to_owned(),
            ),
            Self::Shrunk => (
                Action::HeldBack,
                "The list of restricted records lacks most of the children of the last one, so it clears no new case. Check that the query is whole, and returns the id that its heading names. If it is right, confirm the import.".to_owned(),
            ),
            Self::Unmatched => (
                Action::ValueNotUsed,
                format!(
                    "No id in the list of restricted records belongs to anyone in the files or to a case, so it clears no new case. Check that the query returns the id that its heading names: {} or {}.",
                    HEADINGS[0], HEADINGS[1]
                ),
            ),
        };
        Some(line(Severity::Warning, action).saying("restrictions_unmatched", &message))
    }
}

/// The notice that a council has stopped sending lists.
pub(crate) fn stopped() -> Line {
    let message = "These files say that your council no longer sends a list of restricted records. From now on a new case is open until a person restricts it.";
    line(Severity::Warning, Action::KeptAsItStands).saying("restrictions_stopped", message)
}

/// The issues that report the verdict, and the numbers of cases that wait for a list or were cleared.
pub(crate) fn lines(verdict: ListVerdict, counts: &Counts) -> Vec<Line> {
    let mut lines = Vec::from_iter(verdict.doubt.and_then(Doubt::line));
    if counts.cases_waiting > 0 {
        let remedy = match verdict.doubt {
            Some(Doubt::Missing) => format!(
                "These files have no such list, but earlier ones had. Send it, or, if your council no longer sends one, a file with the single heading {NO_LIST}."
            ),
            Some(_) => "Mend the list, and send it again.".to_owned(),
            None => "These children lack the kind of id that the list has.".to_owned(),
        };
        let message = format!(
            "New cases that stay restricted until a list of restricted records clears them: {}. {remedy}",
            counts.cases_waiting
        );
        lines.push(
            line(Severity::Warning, Action::KeptAsItStands).saying("cases_waiting", &message),
        );
    }
    if counts.cases_cleared > 0 {
        let message = format!(
            "Cases that waited for a list of restricted records, and that this one has cleared: {}.",
            counts.cases_cleared
        );
        lines
            .push(line(Severity::Notice, Action::KeptAsItStands).saying("cases_cleared", &message));
    }
    lines
}

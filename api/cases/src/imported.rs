//! The notes that imports and syncs keep in the details of a case, such as the values that each source last sent. The
//! next import needs them, and so does the derivation of facts.
//!
//! The last day of each table is stored once with the import. A case has its own day only where its data is older,
//! because a day on every record would rewrite the whole council each week.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_core::care::{Doubt, FactSource};
use permanence_core::case::Confirmation;
use permanence_returns::Behind;
pub use permanence_returns::IN_CARE;
use permanence_returns::format::Table;
use permanence_service::external::record::ExternalRef;
use permanence_store::StoreError;
use serde::{Deserialize, Serialize};

use crate::last_sent::{LastSent, Sender, upgraded};
use crate::record::{Case, CaseStatus};
use crate::store_synced::SyncDays;

/// The reason for which an import or a sync closes the case of a child who left care.
pub const LEFT_CARE: &str = "left_care";

/// The reason for closing a case whose import was undone.
pub const IMPORT_UNDONE: &str = "import_undone";

/// The member that marks a version in the audit log from which a redaction has removed the values. No undo can restore it.
pub const BLANKED: &str = "valuesRemoved";

/// Record type of a list's facts in the history.
pub const SOURCE_FACTS: &str = "source_facts";

/// The members of a case that a sync sends.
pub const SYNCED: [&str; 8] = [
    "reference",
    "dateOfBirth",
    "givenName",
    "familyName",
    "sex",
    "socialWorker",
    "team",
    "service",
];

/// The entry of [`Coverage::tables`](permanence_core::care::Coverage::tables) with the last day of one child's sync.
pub const LAST_SYNC: &str = "sync";

pub type CaseDetails = permanence_core::case::CaseDetails<Imported>;

/// What the next import needs to know about a case.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Imported {
    #[serde(skip_serializing_if = "Behind::is_empty")]
    pub known_to: Behind,
    /// Tables of which an extract that was declared complete had all of the child's rows.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub complete: BTreeSet<Table>,
    #[serde(skip_serializing_if = "LastSent::is_empty")]
    pub last_sent: LastSent,
    /// The tables from which the case got its social worker and its team, by field name in the API.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    allocated_by: BTreeMap<String, Origin>,
    /// References that users replaced, oldest first. The sources may still use them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub former_references: Vec<String>,
    /// The child's `pers_legacy_id` in an SSD extract, if that is not the reference, or the id that an import replaced as the
    /// reference. Staff and the returns may use it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other_reference: Option<String>,
    /// The child's `pers_person_id`, if the reference is their `pers_legacy_id`. It is often a key of the data warehouse, which can
    /// equal another child's reference, so it never finds a case by itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ssd_person_id: Option<String>,
    /// The systems that send the child with `syncCases`.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub synced: BTreeMap<String, Synced>,
    /// The ids of records that their own system has merged into another. Those of other merged cases are still in use.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub merged_ids: Vec<ExternalRef>,
    /// The personal details in which a user overrides the files. Only the audit log has the files' values, so that a redaction of
    /// earlier versions removes a wrong one.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub overridden: BTreeSet<String>,
    /// The sources with a refused row that may contradict the end of the child's care, each with the last day of its
    /// data.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub refused: BTreeMap<FactSource, NaiveDate>,
    /// Whether there is such a refused row. Version 1.1.0 wrote this instead of `refused`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_refused_row: bool,
    /// The values of a table of facts that a user overrides.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub overridden_facts: BTreeMap<String, serde_json::Value>,
    /// Whether the sources would have the case open, once a user has closed or reopened it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub open_in_source: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub absence: Option<Absence>,
    /// The child's last day in their source, if a user closed the case while that source lacked them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub closed_as_absent: Option<NaiveDate>,
    /// The tables of an SSD extract with a change that the open episode lacks, each with the day of the first such extract.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub ahead_of_episode: BTreeMap<Table, NaiveDate>,
    /// The day on which a source last overwrote the code of the open episode with one of long-term fostering.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recoded_long_term_on: Option<NaiveDate>,
    /// Whether the last list of restricted records had the child.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_listed_as_restricted: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub open_rows: Option<OpenRows>,
    /// A newly allocated worker who has no staff record, and has replaced a worker who could see the case.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unknown_successor: Option<String>,
    /// For each table, the last name or number of a worker that matched no user and was not applied. A different value
    /// later shows a handover.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub unused_workers: BTreeMap<Table, UnusedWorker>,
    /// The team that the case took from its worker's record.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub team_of_worker: Option<String>,
    /// The day on which the case got a worker whose team is unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub team_unknown_since: Option<NaiveDate>,
}

/// Several social workers whose rows in one table are open.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenRows {
    pub table: Table,
    pub since: NaiveDate,
    /// The worker who had the case on the day `since`. If it has another worker today, a user has resolved the
    /// conflict.
    pub kept: String,
    /// The workers of all open rows, by user id if they have one.
    pub workers: BTreeSet<String>,
}

/// How a table named a child's worker, and the worker whom the case kept.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnusedWorker {
    pub text: String,
    pub kept: Option<String>,
}

/// The day of the first complete file that lacked a child, and that of the last which had them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Absence {
    pub since: NaiveDate,
    pub last_seen: NaiveDate,
}

/// The state of a system's sync of one child.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Synced {
    /// Whether the system sends the episodes, so that the status of the case follows them.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_episodes: bool,
    /// The day as of which the system closed the case.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub closed_on: Option<NaiveDate>,
    /// The day of the last extract that changed events, if it had too many errors to count as the day of the sync.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub partly_used_on: Option<NaiveDate>,
    /// The kinds of care event of which the system has every one.
    pub complete_kinds: BTreeSet<String>,
    /// The members of the case or of its events whose values could not be used.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub unread: BTreeSet<String>,
    /// The first day of a time in care that the system's last extract lacked. It is set only if that extract had no
    /// date, and so may be an old one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub takes_back_care: Option<NaiveDate>,
    /// Whether the system last sent the case as restricted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub restricts: bool,
    /// Whether files or another system have replaced this sync.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_stopped: bool,
    /// The date of the next review, if the system has sent it in advance. A sync of other children's changes does not
    /// show whether that review was held.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub review_booked_on: Option<NaiveDate>,
}

impl Imported {
    /// The last day of the newest data with a refused row.
    pub fn refused_to(&self) -> Option<NaiveDate> {
        self.refused.values().max().copied().max(self.has_refused_row.then_some(NaiveDate::MAX))
    }

    pub fn running_syncs(&self) -> impl Iterator<Item = (&String, &Synced)> {
        self.synced.iter().filter(|(_, sent)| !sent.has_stopped)
    }

    /// The day on which the system that sends the episodes last synced the case.
    pub(crate) fn sync_day(&self, days: &SyncDays) -> Option<NaiveDate> {
        let systems = self.synced.iter().filter(|(_, it)| it.has_episodes);
        systems.filter_map(|(system, _)| days.get(system).copied()).max()
    }

    /// Whether a system sends this member of the case, so that files, which are older, do not change it.
    pub fn is_synced(&self, member: &str) -> bool {
        let sent = |system: &String| self.last_sent.get(Sender::System(system), member).flatten();
        self.running_syncs().any(|(system, _)| sent(system).is_some())
    }

    /// Whether a system sends the episodes.
    pub fn has_synced_episodes(&self) -> bool {
        self.running_syncs().any(|(_, it)| it.has_episodes)
    }

    /// Whether the server derived this team, or the lack of a team, from the case's worker. Such a change is not a
    /// user's edit.
    pub fn is_team_of_worker(&self, team: Option<&String>) -> bool {
        team.map_or(self.team_unknown_since.is_some(), |it| {
            self.team_of_worker.as_ref() == Some(it)
        })
    }

    /// The worker or the team according to the files.
    pub fn allocated(&self, member: &str) -> Option<Allocated> {
        let Origin { table, on } = *self.allocated_by.get(member)?;
        Some(Allocated { value: self.last_sent.get(Sender::Files, member)?.cloned(), table, on })
    }

    pub fn set_allocated(&mut self, member: &str, allocated: Option<Allocated>) {
        let Some(Allocated { value, table, on }) = allocated else {
            self.allocated_by.remove(member);
            return self.last_sent.forget(Sender::Files, member);
        };
        self.allocated_by.insert(member.to_owned(), Origin { table, on });
        self.last_sent.note(Sender::Files, member, value);
    }

    /// Whether a system sends every care event of this kind.
    pub fn is_complete(&self, kind: &str) -> bool {
        self.running_syncs().any(|(_, it)| it.complete_kinds.contains(kind))
    }
}

/// The table that gave an allocation, and its day.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct Origin {
    table: Table,
    on: NaiveDate,
}

/// The team or worker according to the files.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Allocated {
    pub value: Option<String>,
    pub table: Table,
    pub on: NaiveDate,
}

/// Reads the details of a case; [`CaseDetails::write`] stores them.
pub fn details_of(case: &Case) -> Result<CaseDetails, StoreError> {
    Ok(CaseDetails::read(upgraded(&case.details).as_ref().unwrap_or(&case.details))?)
}

/// The questions about a case's worker and team that the sources have raised, and that no user's change has ended.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Unsettled {
    pub rows: Option<OpenRows>,
    pub has_unknown_worker: bool,
    pub team_since: Option<NaiveDate>,
}

impl Unsettled {
    /// The open questions of a case; `None` if there are none, or the case is closed.
    pub fn of(case: &Case) -> Option<Self> {
        let marks = case.details.get("imported").filter(|_| case.status == CaseStatus::Open)?;
        let (marks, worker) = (Imported::deserialize(marks).ok()?, case.social_worker.as_ref());
        let open = Self {
            rows: marks.open_rows.filter(|it| Some(&it.kept) == worker),
            has_unknown_worker: worker.is_some() && marks.unknown_successor.as_ref() == worker,
            team_since: marks.team_unknown_since.filter(|_| case.team.is_none()),
        };
        (open != Self::default()).then_some(open)
    }
}

/// A manager's confirmation of a doubt. The records may have changed since, so it may not apply any more.
pub fn confirmation(details: &CaseDetails, doubt: Doubt) -> Option<&Confirmation> {
    details.confirmations.iter().find(|it| it.code == doubt.code())
}

/// A manager's confirmation of the end of care of a closed case, with the day of that end.
pub fn confirmed_end<'a>(
    case: &Case,
    details: &'a CaseDetails,
) -> Option<(&'a Confirmation, NaiveDate)> {
    case.closed_on?;
    details.confirmations.iter().find_map(|it| it.left_on.map(|on| (it, on)))
}

/// Whether an import created the case, so that a later import can change the child's details.
pub fn is_imported(case: &Case) -> bool {
    FactSource::of(&case.source) != FactSource::Api
}

/// Remembers the reference that a user replaced, so that the next import does not create a second case with it.
pub(super) fn keep_reference(case: &mut Case, former: &str) -> Result<(), StoreError> {
    if case.reference == former {
        return Ok(());
    }
    let mut details = details_of(case)?;
    let references = &mut details.imported.former_references;
    match references.iter().position(|it| *it == case.reference) {
        Some(place) => references.truncate(place),
        None => references.push(former.to_owned()),
    }
    details.write(&mut case.details);
    Ok(())
}

//! What imports note in the details of a case, and how new the child's imported records are.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_core::care::{CollectionYear, Coverage, Delivery, Teller};
use permanence_core::contract::record::RecordKind;
use permanence_returns::format::Table;
use permanence_returns::{Behind, reconcile};
use permanence_service::external::record::ExternalRef;
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::care_events::history as kind;
use crate::care_events::record::CareEvent;
use crate::care_events::repeats::drop_repeats;
use crate::care_events::store::care_event_list_for_cases;
use crate::child::Child;
use crate::facts::store_sources::source_facts_list_for_cases;
use crate::record::Case;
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
/// Further members of [`Synced`]: the day on which a sync closed the case, and the mark that its status follows the system's episodes.
pub const CLOSED_ON: &str = "closedOn";
pub const STATUS: &str = "status";

/// Entries of [`Coverage::tables`]: the last day on which the files had every child in care, and that of one child's sync.
pub const IN_CARE: &str = "children_in_care";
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
    #[serde(skip_serializing_if = "Option::is_none")]
    pub team: Option<Allocated>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub social_worker: Option<Allocated>,
    /// The worker and the team that the table of allocations last gave, by their names in the API.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub from_table: BTreeMap<String, Option<String>>,
    /// References that users replaced, oldest first. The sources may still use them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub former_references: Vec<String>,
    /// The other id of a child whose case an SSD extract created. The returns may have this one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other_reference: Option<String>,
    /// What each system last sent with `syncCases`.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub synced: BTreeMap<String, Synced>,
    /// The ids of records that their own system has merged into another. Those of other merged cases are still in use.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub merged_ids: Vec<ExternalRef>,
    /// The personal details in which a user overrides the files.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub overridden: BTreeSet<String>,
    /// The values of a table of facts that a user overrides.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub overridden_facts: BTreeMap<String, serde_json::Value>,
    /// Whether the sources would have the case open, once a user has closed or reopened it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub open_in_source: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub absence: Option<Absence>,
}

/// The day of the first complete file that lacked a child, and that of the last which had them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Absence {
    pub since: NaiveDate,
    pub last_seen: NaiveDate,
}

/// What a system last sent about a child.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Synced {
    /// The members of the case, by their names in the API. If the case has another value, a user set it.
    pub members: BTreeMap<String, String>,
    /// The members that it has sent, and then sent without a value.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub cleared: BTreeSet<String>,
    /// The kinds of care event of which the system has every one.
    pub complete_kinds: BTreeSet<String>,
    /// The members of the case or of its events whose values could not be used.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub unread: BTreeSet<String>,
    /// Whether files have gone on without it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_stopped: bool,
}

impl Imported {
    pub fn running_syncs(&self) -> impl Iterator<Item = (&String, &Synced)> {
        self.synced.iter().filter(|(_, sent)| !sent.has_stopped)
    }

    /// The last day of the system that sends the episodes.
    pub(crate) fn sync_day(&self, days: &SyncDays) -> Option<NaiveDate> {
        let systems = self.synced.iter().filter(|(_, it)| it.members.contains_key(STATUS));
        systems.filter_map(|(system, _)| days.get(system).copied()).max()
    }

    /// Whether an event is from a sync that has stopped, and of a kind that the newer files have.
    pub(crate) fn is_overtaken(&self, event: &CareEvent) -> bool {
        [kind::EPISODE, kind::REVIEW].contains(&event.kind.as_str())
            && self
                .synced
                .iter()
                .any(|(system, it)| it.has_stopped && event.id_in(system).is_some())
    }

    /// Whether a system sends this member of the case, so that files, which are older, do not change it.
    pub fn is_synced(&self, member: &str) -> bool {
        self.running_syncs().any(|(_, it)| it.members.contains_key(member))
    }

    /// Whether a system sends every care event of this kind.
    pub fn is_complete(&self, kind: &str) -> bool {
        self.running_syncs().any(|(_, it)| it.complete_kinds.contains(kind))
    }
}

/// The team or worker according to the sources. If the case has another one, a user set it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Allocated {
    pub value: Option<String>,
    pub table: Table,
    pub on: NaiveDate,
}

/// Reads the details of a case; [`CaseDetails::write`] stores them.
pub fn details_of(case: &Case) -> Result<CaseDetails, StoreError> {
    Ok(CaseDetails::read(&case.details)?)
}

/// Whether an import created the case, so that a later import can change the child's details.
pub fn is_imported(case: &Case) -> bool {
    Teller::of(&case.source) != Teller::Api
}

/// Whether an import has stored anything in a case.
pub(super) async fn has_imported_records(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CaseId,
) -> Result<bool, StoreError> {
    let events = care_event_list_for_cases(conn, council, &[id]).await?;
    let lists = source_facts_list_for_cases(conn, council, &[id]).await?;
    Ok(events.iter().any(|it| Teller::of(&it.source) != Teller::Api)
        || lists.iter().any(|it| !it.is_undone()))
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

impl Child {
    /// Gives the stored records the last day on which their source still had them, and limits the council's coverage to
    /// the days and the complete tables of this child. Imports do not rewrite a record only to change this day. Repeated
    /// events are left out.
    #[must_use]
    pub fn dated(mut self) -> Self {
        let imported = details_of(&self.case).unwrap_or_default().imported;
        drop_repeats(&mut self.events, &imported);
        let Imported { known_to: behind, complete, .. } = imported;
        let council = &self.coverage;
        let mut together: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for list in self.listed.iter_mut().filter(|list| !list.is_undone()) {
            let written = json!(list.known_on);
            list.known_on = behind.known_on(&list.list, list.known_on, council);
            for fact in
                list.facts.iter_mut().filter(|it| it.is_day_of_list() && it.value == written)
            {
                fact.value = json!(list.known_on);
            }
            let lists = together.entry((list.source, list.known_on)).or_default();
            lists.push((list.list.as_str(), &mut list.facts));
        }
        together.into_values().for_each(reconcile);
        for event in &mut self.events {
            if let Some(table) = table_of(event)
                && let Some(written) = event.known_on()
            {
                event.set_known_on(behind.known_on(table.name(), written, council));
            }
        }
        let mut own = behind.coverage(council);
        for name in complete.into_iter().map(Table::name) {
            if let Some(delivery) = council.tables.get(name) {
                let to = behind.known_on(name, delivery.to, council);
                own.tables.insert(name.to_owned(), Delivery { to, ..*delivery });
            }
        }
        for name in [IN_CARE, LAST_SYNC] {
            own.tables.extend(council.tables.get(name).map(|it| (name.to_owned(), *it)));
        }
        self.coverage = Arc::new(own);
        self
    }

    pub fn synced_on(&self) -> Option<NaiveDate> {
        self.coverage.tables.get(LAST_SYNC).map(|it| it.to)
    }

    pub fn set_synced_on(&mut self, day: Option<NaiveDate>) {
        if let Some(to) = day {
            let tables = &mut Arc::make_mut(&mut self.coverage).tables;
            tables.insert(LAST_SYNC.to_owned(), Delivery { to, drawn_on: None, dates: 0 });
        }
    }

    /// The day since which the complete files lack a child of whom no user or system has a later record.
    pub fn absent_since(&self) -> Option<NaiveDate> {
        let accepted_to = self.coverage.tables.get(IN_CARE)?.to;
        let CaseDetails { imported, reopened, .. } = details_of(&self.case).ok()?;
        let Absence { since, last_seen } = imported.absence?;
        let own = self.events_from(Teller::Api);
        let records = self.stored_records().filter(|it| {
            [RecordKind::Form, RecordKind::Booking, RecordKind::Decision].contains(&it.record.kind)
        });
        let days = own.filter_map(|it| it.started_on).chain(records.map(|it| it.record.date));
        let mut days = days.chain(reopened.map(|it| it.on));
        let is_kept = imported.is_synced(STATUS) || days.any(|day| day > last_seen);
        (since <= accepted_to && !is_kept).then_some(since)
    }

    /// The last day up to which an extract has all of the child's records of a kind, which is named by its table in the return.
    pub(crate) fn complete_to(&self, source: Teller, kind: Table) -> Option<NaiveDate> {
        Some(self.coverage.tables.get(kind.in_source(source)?.name())?.to)
    }

    /// The years in which a record that is missing from an extract does not exist. `known_on` is the day of its episodes.
    ///
    /// They reach to `as_of`, because the facts of an extract carry its last day themselves.
    pub(crate) fn coverage_of(
        &self,
        source: Teller,
        known_on: NaiveDate,
        as_of: NaiveDate,
    ) -> Coverage {
        let days = |kind: &'static str| {
            self.events_from(source)
                .filter(move |it| it.kind == kind)
                .filter_map(|it| it.started_on)
        };
        // If the child's records are behind, some may be missing before a later one.
        let years = |table: Table, last: Option<NaiveDate>| {
            let is_complete = self.complete_to(source, table).is_some_and(|to| Some(to) >= last);
            let first = days(kind::EPISODE).min().filter(|_| is_complete);
            let year = |day| CollectionYear::holding(day).first_year();
            let years = first.into_iter().flat_map(|first| year(first)..=year(as_of));
            years.map(CollectionYear::starting).collect()
        };
        Coverage {
            reviews: years(Table::Reviews, days(kind::REVIEW).max()),
            adoption_decisions: years(Table::PlacedForAdoption, Some(known_on)),
            ..Coverage::default()
        }
    }
}

/// The table of an extract from which an event was imported.
fn table_of(event: &CareEvent) -> Option<Table> {
    let source = Some(Teller::of(&event.source)).filter(|source| *source != Teller::Ssda903)?;
    let table = match event.kind.as_str() {
        kind::EPISODE => Table::Episodes,
        kind::REVIEW => Table::Reviews,
        kind::PLACED_FOR_ADOPTION => Table::PlacedForAdoption,
        kind::PREVIOUS_PERMANENCE => Table::PreviousPermanence,
        kind::MISSING => Table::Missing,
        kind::SOCIAL_WORKER => Table::SocialWorkers,
        _ => return None,
    };
    table.in_source(source)
}

//! Loads what earlier imports and users have stored about the children of an import.

use std::borrow::Cow;
use std::collections::{HashMap, HashSet};

use permanence_cases::care_events::history::{EPISODE, history};
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::care_events::store::care_event_list_of_source;
use permanence_cases::facts::record::ListedFacts;
use permanence_cases::facts::store_sources::source_facts_list_for_cases;
use permanence_cases::imported::IMPORT_UNDONE;
use permanence_cases::merged::{duplicates, is_by_merge};
use permanence_cases::owners::changes_of_own_records;
use permanence_cases::record::Case;
use permanence_cases::store::{CaseCursor, CaseFilter, CasePage, CaseSort, case_list};
use permanence_cases::store_synced::{SyncDays, sync_days};
use permanence_core::CouncilCode;
use permanence_core::care::{CareHistory, Coverage, FactSource};
use permanence_core::contract::fact;
use permanence_returns::Identity;
use permanence_service::Services;
use permanence_store::audit::imports::{audit_cases_corrected, audit_changes_of_cases};
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::{CaseScope, Conn, StoreError};
use serde_json::Value;

use super::corrections::Corrections;
use super::records::row_id;
use crate::undo::service::by_case;

const LOG_TARGET: &str = "permanence_api::imports::work::stored";

/// The sources whose records are stored as care events.
pub(super) const SOURCES: [FactSource; 3] =
    [FactSource::Ssda903, FactSource::Ssd, FactSource::CscApi];
/// Number of cases read at a time.
const CASES_AT_ONCE: i64 = 500;

/// The stored records of one case that an import compares its files with.
#[derive(Debug, Clone, Default)]
pub(crate) struct StoredRecords {
    /// Care events, also withdrawn ones.
    pub(super) events: Vec<CareEvent>,
    pub(super) lists: Vec<ListedFacts>,
    pub(crate) corrections: Corrections,
    pub(super) sync_days: SyncDays,
    /// The records that came from a merged duplicate, if the files still send that duplicate as a separate child.
    pub(super) of_duplicates: HashSet<AnyId>,
}

impl StoredRecords {
    /// The history as one source gave it, without the corrections of users.
    pub(super) fn history(&self, source: FactSource) -> CareHistory {
        let own = self.events.iter().filter(|event| event.source == source.as_str());
        let own = own.filter(|event| !self.of_duplicates.contains(&event.id.untyped()));
        let imported =
            |event| self.corrections.as_imported(event).map_or(Cow::Borrowed(event), Cow::Owned);
        let events: Vec<Cow<'_, CareEvent>> = own.map(imported).collect();
        let (known, unreadable) =
            history(None, events.iter().map(AsRef::as_ref), Coverage::default());
        if unreadable > 0 {
            tracing::warn!(target: LOG_TARGET,
                unreadable,
                "events of an earlier import ignored: they do not match the format of their kind"
            );
        }
        known
    }

    /// The dates and ids by which the case's child can be recognised. They are empty if the import that created the case was undone.
    pub(super) fn identity(&self, case: &Case) -> Identity {
        let mut identity = Identity::default();
        if case.closed_reason.as_deref() == Some(IMPORT_UNDONE) {
            return identity;
        }
        let day = |value: &Value| value.as_str()?.parse::<chrono::NaiveDate>().ok();
        identity.births.extend(case.date_of_birth);
        identity.births.extend(duplicates(case).iter().filter_map(|it| it.date_of_birth));
        identity
            .births
            .extend(self.corrections.before(case.id.untyped(), "dateOfBirth").and_then(day));
        for event in self.events.iter().filter(|it| it.kind == EPISODE && it.withdrawn_on.is_none())
        {
            let days = [event.started_on, event.ended_on].into_iter().flatten();
            identity.days.extend(days.map(|day| (FactSource::of(&event.source), day)));
            identity.episode_ids.extend(row_id(&event.details).map(str::to_owned));
        }
        for list in &self.lists {
            let care = list.facts.iter().filter(|fact| {
                [fact::LOOKED_AFTER, fact::BECAME_LOOKED_AFTER_ON].contains(&fact.name.as_ref())
            });
            identity.days.extend(care.filter_map(|fact| Some((list.source, fact.holds_from?))));
        }
        identity
    }
}

/// Loads the records of these cases.
pub(crate) async fn stored_of(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<HashMap<CaseId, StoredRecords>, StoreError> {
    let mut stored: HashMap<CaseId, StoredRecords> = HashMap::new();
    if cases.is_empty() {
        return Ok(stored);
    }
    for source in SOURCES {
        for event in care_event_list_of_source(conn, council, cases, source.as_str()).await? {
            stored.entry(event.case_id).or_default().events.push(event);
        }
    }
    for list in source_facts_list_for_cases(conn, council, cases).await? {
        stored.entry(list.case_id).or_default().lists.push(list);
    }
    for (case_id, days) in sync_days(conn, council, cases).await? {
        stored.entry(case_id).or_default().sync_days = days;
    }
    // The audit log is read last. An edit made after that has changed a version, so the write fails and is retried.
    for some in audit_cases_corrected(conn, council, cases).await?.chunks(50) {
        for (case_id, changes) in by_case(audit_changes_of_cases(conn, council, some).await?) {
            let changes = changes_of_own_records(conn, council, changes).await?;
            let stored = stored.entry(case_id).or_default();
            stored.corrections = Corrections::of(&changes)?;
            let moves = changes.iter().map(|it| &it.event).filter(|it| is_by_merge(it));
            stored.of_duplicates = moves.filter_map(|event| event.subject_id).collect();
        }
    }
    Ok(stored)
}

/// The next cases of the council, in the order of their creation; `None` after the last one.
pub(super) async fn next_cases(
    services: &Services,
    council: &CouncilCode,
    after: &mut Option<CaseCursor>,
) -> Result<Option<Vec<Case>>, StoreError> {
    let (council, from) = (council.clone(), after.clone());
    let read = async move |conn: &mut Conn| {
        let page = CasePage {
            sort: CaseSort::Created,
            descending: false,
            after: from.as_ref(),
            limit: CASES_AT_ONCE,
        };
        case_list(conn, &council, &CaseScope::all(), &CaseFilter::default(), page).await
    };
    let cases = services.store.list(read).await?;
    *after = cases.last().map(|last| CaseCursor::at(last, CaseSort::Created));
    Ok(after.is_some().then_some(cases))
}

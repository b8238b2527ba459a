//! Stores care events: dated records of several kinds.
//!
//! Table `care_events`; an import recognises its own records by `source_key`. Incorrect records are marked as
//! withdrawn; nothing is deleted.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::{CareEventId, CaseId};
use permanence_store::schema::care_events;
use permanence_store::{Conn, Document, Filters as _, StoreError, load, of_cases, page_by_id, row};

use super::record::CareEvent;

row! {
    CareEvent in care_events {
        key { id }
        fields {
            case_id, kind, started_on, ended_on, source, source_key, withdrawn_on, version,
            created_at, updated_at,
        }
        write |event| { details: Document(event.details.clone()) }
        read { details: details.0 }
    }
    create_all care_event_create_in_txn;
    get care_event_find(CareEventId);
    update care_event_update_in_txn;
    update_all care_event_update_all_in_txn;
    of_cases care_event_list_with_withdrawn(by case_id, id);
}

/// Returns the event with this id if it belongs to the case.
pub async fn care_event_get(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
    id: CareEventId,
) -> Result<Option<CareEvent>, StoreError> {
    Ok(care_event_find(conn, council, id).await?.filter(|event| event.case_id == case_id))
}

/// Lists the events of a case in the order in which they were recorded.
pub async fn care_event_list(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
    kinds: &[String],
    after: Option<CareEventId>,
    limit: i64,
) -> Result<Vec<CareEvent>, StoreError> {
    load!(
        conn,
        page_by_id!(care_events, CareEvent, council, after, limit)
            .filter(care_events::case_id.eq(case_id))
            .filter_if(!kinds.is_empty(), care_events::kind.eq_any(kinds))
    )
}

/// Lists the events of several cases that are not withdrawn, grouped by case.
pub async fn care_event_list_for_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<CareEvent>, StoreError> {
    let mut events = care_event_list_with_withdrawn(conn, council, cases).await?;
    events.retain(|event| event.withdrawn_on.is_none());
    Ok(events)
}

/// Lists the events of several cases from one source, including withdrawn ones; imports compare their records with
/// them.
pub async fn care_event_list_of_source(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    source: &str,
) -> Result<Vec<CareEvent>, StoreError> {
    let of_source = care_events::table.filter(care_events::source.eq(source));
    let sorted = of_source.order((care_events::case_id, care_events::id));
    Ok(of_cases!(conn, council, cases, care_events, sorted.select(CareEvent::as_select())))
}

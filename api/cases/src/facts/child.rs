//! Loads a [`Child`]: the case with its care events, the facts that staff set, the facts from imported lists, and the
//! records of panels.
//!
//! Every policy question about a child starts from these records; `sheet.rs` derives the facts from them.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_core::care::Coverage;
use permanence_service::access::is_in_scope;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use permanence_store::of_cases::by_case;
use permanence_store::{CaseScope, Conn, StoreError};

use crate::care_history::record::CareEvent;
use crate::facts::record::{CaseFact, ListedFacts};
use crate::facts::stated::PanelOrFormRecord;
use crate::facts::store_stated::{ChildRecords, child_records};
use crate::imported::{CaseDetails, Imported, details_of};
use crate::record::Case;
use crate::store::case_get;
use crate::store_synced::days_by_case;

/// A child's case with all records from which facts are derived.
#[derive(Debug, Clone)]
pub struct Child {
    /// Replace it with [`Child::set_case`], which keeps `details` in step.
    pub case: Case,
    /// The case's `details`, parsed once because most facts depend on them. They are empty if they cannot be read.
    pub details: Arc<CaseDetails>,
    /// Whether the case's `details` cannot be read. The child's care is then in doubt.
    pub has_damaged_details: bool,
    /// Care events that are not withdrawn.
    pub events: Vec<CareEvent>,
    /// Imported care events that a user withdrew.
    pub withdrawn: Vec<CareEvent>,
    /// Imported care events with an impossible date, as they are stored. `events` has the usable part of each.
    pub impossible: Vec<CareEvent>,
    /// Facts that staff set directly on the case, by their names.
    pub said: Vec<CaseFact>,
    /// Facts from imported lists of other sources.
    pub listed: Vec<ListedFacts>,
    /// Forms, and the records of panels and trackers.
    pub stated: Vec<PanelOrFormRecord>,
    /// The periods that the council's imports cover. Outside them a missing record proves nothing.
    pub coverage: Arc<Coverage>,
    /// The day of the council's first import of children.
    pub first_day: Option<NaiveDate>,
}

impl Child {
    /// A child who has no record but the case.
    #[must_use]
    pub fn new(case: Case) -> Self {
        let details = details_of(&case);
        Self {
            case,
            has_damaged_details: details.is_err(),
            details: Arc::new(details.unwrap_or_default()),
            events: Vec::new(),
            withdrawn: Vec::new(),
            impossible: Vec::new(),
            said: Vec::new(),
            listed: Vec::new(),
            stated: Vec::new(),
            coverage: Arc::default(),
            first_day: None,
        }
    }

    /// Gives the child another version of their case.
    pub fn set_case(&mut self, case: Case) {
        Self {
            case: self.case,
            details: self.details,
            has_damaged_details: self.has_damaged_details,
            ..
        } = Self::new(case);
    }

    /// What imports and syncs have noted on the case.
    #[must_use]
    pub fn imported(&self) -> &Imported {
        &self.details.imported
    }
}

/// Loads the records of a child if the case is within the scope.
pub async fn child_load(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    id: CaseId,
) -> Result<Option<Child>, StoreError> {
    Ok(child_as_stored(conn, council, scope, id).await?.map(Child::dated))
}

/// Loads the records of a child within the scope exactly as stored, without the adjustments of [`Child::dated`].
pub(crate) async fn child_as_stored(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    id: CaseId,
) -> Result<Option<Child>, StoreError> {
    let mut records = match child_records(conn, council, &[id], Some(id)).await {
        Ok(records) => records,
        Err(fault @ (StoreError::Busy(_) | StoreError::Unavailable(_))) => return Err(fault),
        // The error for a damaged record must not reveal that a hidden case exists.
        Err(fault) => {
            return case_get(conn, council, scope, id).await?.map_or(Ok(None), |_| Err(fault));
        }
    };
    let Some(case) = records.case.take() else { return Ok(None) };
    let is_visible = is_in_scope(scope, &case);
    Ok(if is_visible { with_records(vec![case], records).pop() } else { None })
}

/// Loads the child of a case within the caller's scope.
pub async fn child_of(context: &CouncilContext, case_id: CaseId) -> Result<Child, ServiceError> {
    let scope = &context.caller.scope;
    let found = context.read(async |conn, council| child_load(conn, council, scope, case_id).await);
    found.await?.ok_or(ServiceError::NotFound)
}

/// Loads the child of a case for display, without sealed events. Rules need all events, and use [`child_of`].
pub async fn child_to_show(
    context: &CouncilContext,
    case_id: CaseId,
) -> Result<Child, ServiceError> {
    let (mut child, seal) = (child_of(context, case_id).await?, context.work().seal().await?);
    for events in [&mut child.events, &mut child.withdrawn, &mut child.impossible] {
        events.retain(|it| !seal.hides(it.id.untyped()));
    }
    Ok(child)
}

/// Loads a record and the child it belongs to. `get` reads the record; `case_of` returns the id of its case.
pub async fn with_child<R: Send + 'static>(
    context: &CouncilContext,
    get: impl AsyncFnOnce(&mut Conn, &CouncilCode) -> Result<Option<R>, StoreError>,
    case_of: impl FnOnce(&R) -> CaseId,
) -> Result<(R, Child), ServiceError> {
    let found = context.read(async |conn, council| {
        let Some(record) = get(conn, council).await? else { return Ok(None) };
        let child = child_load(conn, council, &context.caller.scope, case_of(&record)).await?;
        Ok(child.map(|child| (record, child)))
    });
    found.await?.ok_or(ServiceError::NotFound)
}

/// Loads the records of many cases, in the order of `cases`.
pub async fn children_load(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: Vec<Case>,
) -> Result<Vec<Child>, StoreError> {
    Ok(children_as_stored(conn, council, cases).await?.into_iter().map(Child::dated).collect())
}

/// Loads the records of many cases without the adjustments of [`Child::dated`], for callers that apply the coverage of
/// an earlier day.
pub async fn children_as_stored(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: Vec<Case>,
) -> Result<Vec<Child>, StoreError> {
    let ids: Vec<CaseId> = cases.iter().map(|case| case.id).collect();
    Ok(with_records(cases, child_records(conn, council, &ids, None).await?))
}

fn with_records(cases: Vec<Case>, records: ChildRecords) -> Vec<Child> {
    let ChildRecords { events, said, listed, stated, syncs, coverage, first_day, .. } = records;
    let (days, coverage) = (days_by_case(syncs), Arc::new(coverage));
    let mut events = by_case(events.into_iter().map(|it| (it.case_id, it)));
    let mut said = by_case(said.into_iter().map(|it| (it.case_id, it)));
    let mut listed = by_case(listed.into_iter().map(|it| (it.case_id, it)));
    let mut stated = by_case(stated);
    let child = |case: Case| {
        let (events, withdrawn) = split_withdrawn(events.remove(&case.id).unwrap_or_default());
        let mut child = Child {
            events,
            withdrawn,
            said: said.remove(&case.id).unwrap_or_default(),
            listed: listed.remove(&case.id).unwrap_or_default(),
            stated: stated.remove(&case.id).unwrap_or_default(),
            coverage: Arc::clone(&coverage),
            first_day,
            ..Child::new(case)
        };
        let synced_on = days.get(&child.case.id).and_then(|it| child.imported().sync_day(it));
        child.set_synced_on(synced_on);
        child
    };
    cases.into_iter().map(child).collect()
}

/// Divides all events of a case into [`Child::events`] and [`Child::withdrawn`].
pub fn split_withdrawn(mut events: Vec<CareEvent>) -> (Vec<CareEvent>, Vec<CareEvent>) {
    let withdrawn = events.extract_if(.., |event| event.withdrawn_on.is_some());
    let by_user = withdrawn.filter(|event| event.uncorrected().is_some()).collect();
    (events, by_user)
}

//! Adds children to trackers, the lists that a meeting monitors, when they meet a condition in the rulebook.
//!
//! The entry is stored, because a child stays on a tracker even after their records stop meeting the condition.
//! It is dated today, so that nothing falls due for an earlier time.

mod fit;

use std::collections::HashMap;

use permanence_cases::facts::child::children_load;
use permanence_cases::facts::prepared::PreparedChild;
use permanence_cases::record::CaseStatus;
use permanence_cases::store::{case_list_by_ids, case_lock_in_txn};
use permanence_service::audit::kinds::Cache;
use permanence_service::board::CaseCache;
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::StoreError;
use permanence_store::ids::{CaseId, TrackerEntryId};
use permanence_store::of_cases::{by_case, distinct};

use super::memory::PerCase;
use super::store::case_ids;
use crate::tasks::engine::own_work;
use crate::trackers::record::TrackerEntry;
use crate::trackers::store::tracker_entries_of_cases;
use fit::TrackerAssessment;
pub use fit::{TrackerFit, fits_nowhere, joined_in_error};

const LOG_TARGET: &str = "permanence_api::panel::tasks::settle";

/// Number of cases read at a time.
const PAGE: usize = 200;

/// Updates the entries of these cases, or of all, skipping those that have not changed since their last update today.
/// Returns the sections that each child fits.
pub async fn update_trackers(
    context: &CouncilContext,
    only: Option<Vec<CaseId>>,
) -> Result<HashMap<CaseId, TrackerFit>, ServiceError> {
    let today = context.services.today();
    if !context.policy(today)?.rulebook.has_tracker_conditions() {
        return Ok(HashMap::new());
    }
    let board = context.services.kept.of::<CaseCache<TrackerFit>>(&context.caller.council);
    let memory = PerCase::load(context, &*board, Cache::Findings, today).await?;
    let mut unknown = distinct(match only {
        Some(ids) => ids,
        None => {
            context.work().list(async |conn, caller| case_ids(conn, &caller.council).await).await?
        }
    });
    let mut fits = memory.find(&unknown);
    unknown.retain(|id| !fits.contains_key(id));
    fits.extend(update(context, &memory, &unknown).await?);
    Ok(fits)
}

/// Updates the entries of all cases that have changed since their last update today.
pub(super) async fn update_changed(context: &CouncilContext) -> Result<(), ServiceError> {
    let today = context.services.today();
    if context.policy(today)?.rulebook.has_tracker_conditions() {
        let board = context.services.kept.of::<CaseCache<TrackerFit>>(&context.caller.council);
        let memory = PerCase::load(context, &*board, Cache::Findings, today).await?;
        update(context, &memory, &distinct(memory.missing(context).await?)).await?;
    }
    Ok(())
}

/// Caches the fit of those of these children whose cases are open and whose entries need no change. It writes nothing, and
/// gives the children back.
pub(super) async fn note_settled(
    context: &CouncilContext,
    memory: &PerCase<'_, TrackerFit>,
    prepared: Vec<PreparedChild>,
) -> Result<Vec<PreparedChild>, ServiceError> {
    let open = prepared.iter().map(|it| &it.child.case).filter(|it| it.status == CaseStatus::Open);
    let ids = memory.missing_among(open.map(|it| it.id).collect());
    let read = context.work().list(async move |conn, caller| {
        tracker_entries_of_cases(conn, &caller.council, &ids).await.map(|entries| (entries, ids))
    });
    let (entries, ids) = read.await?;
    let compute = context.off_the_async_threads(move |context| {
        let mut entries = by_case(entries.into_iter().map(|it| (it.case_id, it)));
        let mut fits = Vec::new();
        for child in prepared.iter().filter(|it| ids.contains(&it.child.case.id)) {
            let own = entries.remove(&child.child.case.id).unwrap_or_default();
            let assessed = TrackerAssessment::of_child(context, child, own)?;
            fits.extend((!assessed.has_changes()).then_some((assessed.case_id, assessed.fit)));
        }
        Ok((fits, prepared))
    });
    let (fits, prepared) = compute.await?;
    memory.keep(fits);
    Ok(prepared)
}

/// Updates the entries of these cases, and returns the sections that each child fits.
async fn update(
    context: &CouncilContext,
    memory: &PerCase<'_, TrackerFit>,
    cases: &[CaseId],
) -> Result<HashMap<CaseId, TrackerFit>, ServiceError> {
    let mut fits = HashMap::new();
    for page in cases.chunks(PAGE) {
        let assessed = match Box::pin(assess(context, page.to_vec())).await {
            Err(ServiceError::Internal(StoreError::Document(_))) => {
                Box::pin(assess_each(context, page)).await?
            }
            other => other?,
        };
        fits.extend(assessed.iter().map(|it| (it.case_id, it.fit.clone())));
        let (changed, settled): (Vec<TrackerAssessment>, Vec<TrackerAssessment>) =
            assessed.into_iter().partition(TrackerAssessment::has_changes);
        memory.keep(settled.into_iter().map(|it| (it.case_id, it.fit)));
        if changed.is_empty() {
            continue;
        }
        match own_work(context).write(async move |unit| write_in_txn(unit, changed).await).await {
            // Another request was faster. The next one looks again.
            Err(ServiceError::Stale | ServiceError::AlreadyExists(_) | ServiceError::Busy(_)) => {}
            other => other?,
        }
    }
    Ok(fits)
}

/// Assesses these cases. The results are sorted by id, which is the order in which cases must be locked.
async fn assess(
    context: &CouncilContext,
    ids: Vec<CaseId>,
) -> Result<Vec<TrackerAssessment>, ServiceError> {
    let read = context.work().list(async move |conn, caller| {
        let entries = tracker_entries_of_cases(conn, &caller.council, &ids).await?;
        let cases = case_list_by_ids(conn, &caller.council, &ids).await?;
        let (open, closed): (Vec<_>, Vec<_>) =
            cases.into_iter().partition(|it| it.status == CaseStatus::Open);
        let children = children_load(conn, &caller.council, open).await?;
        Ok::<_, StoreError>((entries, children, closed))
    });
    let (entries, children, closed) = read.await?;
    let compute = context.off_the_async_threads(move |context| {
        let mut entries = by_case(entries.into_iter().map(|it| (it.case_id, it)));
        let mut own = |id: CaseId| entries.remove(&id).unwrap_or_default();
        let mut all = Vec::new();
        for child in children {
            let entries = own(child.case.id);
            all.push(TrackerAssessment::of_child(context, &child.into(), entries)?);
        }
        for case in &closed {
            all.push(TrackerAssessment::of_closed(context, case, own(case.id)));
        }
        all.sort_by_key(|it| it.case_id);
        Ok(all)
    });
    compute.await
}

/// Assesses the cases one by one, so that a damaged record does not keep other children off a tracker.
async fn assess_each(
    context: &CouncilContext,
    ids: &[CaseId],
) -> Result<Vec<TrackerAssessment>, ServiceError> {
    let mut all = Vec::new();
    for id in ids {
        match assess(context, vec![*id]).await {
            Err(ServiceError::Internal(StoreError::Document(cause))) => {
                tracing::error!(target: LOG_TARGET, %cause, "a child was left off the trackers: a record is damaged");
            }
            other => all.extend(other?),
        }
    }
    Ok(all)
}

/// Stores the new and ended entries. A child whose entries have changed since they were read is skipped.
async fn write_in_txn(
    unit: &mut Unit<'_>,
    changed: Vec<TrackerAssessment>,
) -> Result<(), ServiceError> {
    let mut ids = Vec::new();
    for one in &changed {
        // The case is locked because no unique index prevents a second entry on a tracker without sections.
        ids.extend(
            case_lock_in_txn(unit.tx, unit.council, one.case_id).await?.map(|_| one.case_id),
        );
    }
    let stored = tracker_entries_of_cases(unit.tx, unit.council, &ids).await?;
    let stored = by_case(stored.into_iter().map(|it| (it.case_id, it)));
    let versions = |entries: &[TrackerEntry]| -> Vec<(TrackerEntryId, i64)> {
        entries.iter().map(|it| (it.id, it.version)).collect()
    };
    for one in changed.into_iter().filter(|it| ids.contains(&it.case_id)) {
        let now = stored.get(&one.case_id).map(Vec::as_slice).unwrap_or_default();
        if versions(now) != versions(&one.entries) {
            continue;
        }
        for entry in one.ended {
            unit.update(entry, None).await?;
        }
        for entry in one.joined {
            let entry = TrackerEntry { created_at: unit.now, updated_at: unit.now, ..entry };
            unit.create(&entry, None).await?;
        }
    }
    Ok(())
}

//! The use case of a sync: compares the children of a request with their records, and stores the changes in one transaction.
//! A loss that affects an unusual share of the children suggests a faulty query, and is held back until the sender confirms it.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use permanence_cases::care_events::history::{EPISODE, REVIEW};
use permanence_cases::care_events::kinds::CareEventKind;
use permanence_cases::protections::service::log_changes;
use permanence_returns::report::Action;
use permanence_returns::{is_majority, is_many};
use permanence_service::audit::kinds::SYNC_DAY;
use permanence_service::external::record::{ExternalRef, ReferredKind};
use permanence_service::external::store::external_ref_create_in_txn;
use permanence_service::{Audited as _, Caller, ServiceError, Services, Subject};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, Tx};
use serde_json::json;

use super::record::{ChildResult, Loss, SentChild, SyncIssue, SyncRequest, SyncStatus};
use super::run::import_of;
use super::store::{
    has_recovery_since_sync, is_review_sender, open_days_by_id, review_sender_note_in_txn,
    sync_note_in_txn,
};
use super::unchanged::{self, UnsentChildren};
use crate::staff::Staff;
use crate::store::import_create_in_txn;
use crate::store_issues::import_issues_add_in_txn;
use crate::work::changes::Changes;
use crate::work::restrictions::{Ruling, rule_in_txn};
use crate::work::synced::{ComparedChild, compare};

/// Number of attempts, because another request may change a child between the comparison and the write.
const MAX_TRIES: usize = 4;
const WORKER: &str = "socialWorker";

/// Replaces each id of a member of staff with their user id. Returns the staff, which is empty if no child names anyone.
pub(super) async fn name_users(
    services: &Services,
    caller: &Caller,
    system: &str,
    children: &mut [SentChild],
) -> Result<Arc<Staff>, ServiceError> {
    if children.iter().all(|it| it.social_worker.is_none() && it.people.is_empty()) {
        return Ok(Arc::default());
    }
    let staff = Staff::load(services, &caller.council).await?;
    children.iter_mut().for_each(|child| child.name_users(&staff, system));
    Ok(Arc::new(staff))
}

/// The default of `completeKinds`: reviews, once the system has sent a past review for any child, and otherwise nothing.
pub(super) async fn default_kinds(
    services: &Services,
    caller: &Caller,
    system: &str,
    children: &[SentChild],
) -> Result<Vec<CareEventKind>, ServiceError> {
    let today = services.today();
    let sends_reviews = children.iter().any(|it| it.has_held_review(today)) || {
        let read = async |conn: &mut Conn| is_review_sender(conn, &caller.council, system).await;
        services.store.read(read).await?
    };
    Ok(Vec::from_iter(sends_reviews.then_some(CareEventKind::Review)))
}

/// Whether the database was restored since the system last sent a child.
pub(super) async fn follows_recovery(
    services: &Services,
    caller: &Caller,
    system: &str,
) -> Result<bool, ServiceError> {
    let read = services
        .store
        .read(async |conn| has_recovery_since_sync(conn, &caller.council, system).await);
    Ok(read.await?)
}

/// Whether many of the system's children are out of date and not among these `children`.
pub(super) async fn has_many_behind(
    services: &Services,
    caller: &Caller,
    system: &str,
    children: &[SentChild],
) -> Result<bool, ServiceError> {
    let read =
        services.store.read(async |conn| open_days_by_id(conn, &caller.council, system).await);
    Ok(unchanged::has_many_behind(&read.await?, children))
}

/// Returns the result for each child, in the order of the request.
///
/// # Errors
/// [`ServiceError::StillRunning`] if other requests keep changing the same children.
pub(super) async fn sync(
    services: &Services,
    caller: &Caller,
    sent: &Arc<SyncRequest>,
) -> Result<Vec<ChildResult>, ServiceError> {
    let mut results = once_for_each_case(services, caller, sent).await?;
    while results.iter().any(Option::is_none) {
        let waiting = results.iter().zip(&sent.children).filter(|(result, _)| result.is_none());
        let children = waiting.map(|(_, child)| child.clone()).collect();
        let rest =
            Arc::new(SyncRequest { children, follows_recovery: false, ..SyncRequest::clone(sent) });
        let later = once_for_each_case(services, caller, &rest).await?;
        results.iter_mut().filter(|it| it.is_none()).zip(later).for_each(|(it, new)| *it = new);
    }
    Ok(results.into_iter().flatten().collect())
}

/// Syncs each case once. If several children belong to one merged case, the result of all but the first is `None`.
async fn once_for_each_case(
    services: &Services,
    caller: &Caller,
    sent: &Arc<SyncRequest>,
) -> Result<Vec<Option<ChildResult>>, ServiceError> {
    for _ in 0..MAX_TRIES {
        let mut children = compare(services, caller, sent).await?;
        if let Some(without_losses) = hold_back(sent, &children) {
            children = compare(services, caller, &Arc::new(without_losses)).await?;
        }
        let mut cases = HashSet::new();
        let first =
            |it: ComparedChild| it.result.case_id.is_none_or(|id| cases.insert(id)).then_some(it);
        let mut children: Vec<_> = children.into_iter().map(first).collect();
        match write(services, caller, sent, &mut children).await {
            Err(ServiceError::Stale | ServiceError::AlreadyExists(_)) => {}
            written => {
                written?;
                let results = children.into_iter().zip(&sent.children);
                return Ok(results.map(|(it, given)| Some(shown(it?, given))).collect());
            }
        }
    }
    Err(ServiceError::StillRunning)
}

/// Returns a copy of the request in which each loss that an unusual share of the children has is held back, or `None` if there is no such loss.
fn hold_back(sent: &SyncRequest, children: &[ComparedChild]) -> Option<SyncRequest> {
    let mut shares: BTreeMap<Loss, (usize, usize)> = BTreeMap::new();
    for (loss, is_lost) in children.iter().flat_map(|child| &child.losses) {
        let (lost, had) = shares.entry(*loss).or_default();
        *lost += usize::from(*is_lost);
        *had += 1;
    }
    let unallocated =
        children.iter().filter(|it| it.losses.get(&Loss::Member(WORKER)) == Some(&true));
    let workers: HashSet<_> = unallocated.map(|it| &it.worker).collect();
    // The limit depends on the loss. Siblings can leave care together, and a worker's children lose that worker together,
    // but there is no innocent reason for a group to lose its events.
    shares.retain(|loss, (lost, had)| match loss {
        Loss::Events(_) => is_many(*lost, *had) || is_majority(*lost, *had),
        Loss::Member(WORKER) if workers.len() == 1 && !is_majority(*lost, *had) => false,
        _ => is_many(*lost, *had),
    });
    let mut sent = (!sent.confirm && !shares.is_empty()).then(|| sent.clone())?;
    for (given, child) in sent.children.iter_mut().zip(children) {
        given.held.extend(shares.keys().filter(|loss| child.losses.get(loss) == Some(&true)));
        if given.held.contains(&Loss::Care) {
            given.events.retain(|(_, event)| event.kind.as_str() != EPISODE);
        }
    }
    Some(sent)
}

async fn write(
    services: &Services,
    caller: &Caller,
    sent: &SyncRequest,
    children: &mut [Option<ComparedChild>],
) -> Result<(), ServiceError> {
    if sent.dry_run {
        return Ok(());
    }
    let (now, day, follows_recovery) = (services.now(), sent.day, sent.follows_recovery);
    let unchanged = sent.changes_only.then(|| UnsentChildren::of(sent, children));
    let (import, issues) = import_of(children, sent, caller, now);
    let restricted =
        children.iter().flatten().filter(|it| it.restricts).filter_map(|it| it.case_id);
    let restricted: std::collections::HashMap<CaseId, Ruling> =
        restricted.map(|id| (id, Ruling::Restricted(None))).collect();
    let (mut all, mut ids, mut current) = (Changes::default(), Vec::new(), Vec::new());
    for child in children.iter_mut().flatten() {
        let changes = std::mem::take(&mut child.changes);
        all.new_cases.extend(changes.new_cases);
        all.changed_cases.extend(changes.changed_cases);
        all.new_events.extend(changes.new_events);
        all.changed_events.extend(changes.changed_events);
        all.history.extend(changes.history);
        current.extend(child.is_current.then(|| child.id.clone()));
        let key = ExternalRef { system: sent.system.clone(), id: child.id.clone() };
        ids.extend(child.result.case_id.filter(|_| child.is_new_id).map(|case| (case, key)));
    }
    let (council, caller, system) = (caller.council.clone(), caller.clone(), sent.system.clone());
    let is_protected = !restricted.is_empty() || all.changed_cases.iter().any(|it| it.restricted);
    let mut events = all.new_events.iter().chain(&all.changed_events);
    let stores_review = events.any(|it| it.kind == REVIEW && it.id_in(&system).is_some());
    let logged = council.clone();
    let written = services.store.write_once(async move |tx: &mut Tx| {
        for (case, key) in &ids {
            external_ref_create_in_txn(tx, &council, ReferredKind::Case, case.untyped(), key)
                .await?;
        }
        let is_sealed = all.write_in_txn(tx, &council).await?;
        rule_in_txn(tx, &caller, &restricted, now).await?;
        if stores_review {
            review_sender_note_in_txn(tx, &council, &system).await?;
        }
        import_create_in_txn(tx, &council, &import).await?;
        import_issues_add_in_txn(tx, &council, import.id, issues).await?;
        let mut has_moved = follows_recovery && !current.is_empty();
        if let Some(unchanged) = &unchanged {
            has_moved |= unchanged.renew_in_txn(tx, &caller, now).await?;
        }
        has_moved |= sync_note_in_txn(tx, &council, import.id, &system, &current, day).await?;
        // Findings depend on the day of the last sync, and only an audit event invalidates their caches.
        if has_moved {
            let subject = Subject { kind: SYNC_DAY.name, ..import.subject() };
            caller.record_as(tx, now, subject, &json!({ "system": system, "on": day }), None)?;
        }
        caller.record(tx, now, &import, None).map(|()| is_sealed)
    });
    if written.await? || is_protected {
        log_changes(services, &logged).await;
    }
    Ok(())
}

/// A child's result, without the details of a case that the caller may not see.
fn shown(child: ComparedChild, given: &SentChild) -> ChildResult {
    match child.result.status {
        _ if !child.is_hidden => child.result,
        status @ (SyncStatus::Refused | SyncStatus::HeldBack) => {
            let message = "The case is restricted, and not all changes were made. Send it with a token that has access to it.";
            ChildResult::without_change(
                status,
                vec![SyncIssue::refusal("case_restricted", "id", message)],
            )
        }
        _ => {
            let of_restriction = child.result.issues.iter().filter(|issue| {
                issue.member.as_deref() == Some("restricted")
                    && issue.action == Action::KeptAsItStands.as_str()
            });
            let issues = given.unread.iter().chain(&given.warnings).chain(of_restriction).cloned();
            ChildResult::without_change(SyncStatus::Restricted, issues.collect())
        }
    }
}

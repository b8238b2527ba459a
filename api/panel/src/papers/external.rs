//! Papers by their ids in other systems.

use permanence_service::external::record::{
    ABSENT, ExternalRef, ReferredKind, refs_in, set_refs, with_ref,
};
use permanence_service::external::service::{claim_in_txn, find};
use permanence_service::{Admits, CouncilContext, Creation, Idempotent, ServiceError};
use permanence_store::ids::{BookingId, PaperworkId};
use permanence_store::{Conn, Tx};

use super::record::Paper;
use super::service::{NewPaper, check, open, submit};
use super::store::{paper_get, paper_update_in_txn};
use crate::bookings::additions::{added_in_txn, current_in_txn};
use crate::bookings::due::{assess, complete_in_txn};
use crate::bookings::service::{Judged, get, load_as_stored};
use crate::sittings::store::sitting_lock_in_txn;

/// Returns the booking to which the paper with this id in another system belongs.
///
/// # Errors
/// [`ServiceError::NotFound`] if there is none, it was withdrawn, or its case is outside the caller's scope.
pub async fn get_by(context: &CouncilContext, key: &ExternalRef) -> Result<Judged, ServiceError> {
    let paper = known(context, key).await?.ok_or(ServiceError::NotFound)?;
    get(context, paper.booking_id, None).await
}

/// Submits a paper with this id in another system for a booking, or updates the one that has it there.
///
/// # Errors
/// As for [`submit`]; [`ServiceError::Stale`] if the request names another version of the booking, or another request changed the
/// paper at the same time.
pub async fn put(
    context: &CouncilContext,
    booking: BookingId,
    key: &ExternalRef,
    admits: Option<Admits>,
    mut new: NewPaper,
) -> Result<Judged, ServiceError> {
    let known = known(context, key).await?.filter(|paper| paper.booking_id == booking);
    if let Some(admits) = admits {
        let current = load_as_stored(context, booking).await?.booking;
        if !(admits(current.version) || (known.is_none() && admits(ABSENT))) {
            return Err(ServiceError::Stale);
        }
    }
    if let Some(paper) = known {
        return update(context, paper, key, new).await;
    }
    new.external_refs = with_ref(new.external_refs, key.clone());
    match submit(context, booking, new, Idempotent::unkeyed()).await? {
        Creation::New(judged) => Ok(judged),
        Creation::Again(_) => Err(ServiceError::StillRunning),
    }
}

async fn known(context: &CouncilContext, key: &ExternalRef) -> Result<Option<Paper>, ServiceError> {
    let found = find(&context.services, &context.caller, ReferredKind::Paper, key).await?;
    let Some(id) = found.map(|id| PaperworkId::from(*id.as_uuid())) else { return Ok(None) };
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| paper_get(conn, council, id).await;
    let paper = context.services.store.read(read).await?;
    Ok(paper.filter(|paper| paper.withdrawn_on.is_none()))
}

async fn update(
    context: &CouncilContext,
    before: Paper,
    key: &ExternalRef,
    new: NewPaper,
) -> Result<Judged, ServiceError> {
    let mut item = load_as_stored(context, before.booking_id).await?;
    open(&item.booking)?;
    check(context, &new)?;
    let (now, today) = (context.services.now(), context.services.today());
    let received_at = new.received_at.unwrap_or(before.received_at);
    if received_at > now {
        let message = "The time of receipt must not be in the future.";
        return Err(ServiceError::invalid("/receivedAt", "in_the_future", message));
    }
    let mut paper = Paper {
        document: new.document,
        received_at,
        submitted_by: new.submitted_by.map(String::from).or(before.submitted_by.clone()),
        approvals: new.approvals,
        contents: new.contents,
        ..before.clone()
    };
    if let (Some(reference), Some(details)) = (new.reference, paper.details.as_object_mut()) {
        details.insert("reference".to_owned(), reference.into());
    }
    let refs = match new.external_refs.is_empty() {
        true => refs_in(&paper.details),
        false => new.external_refs,
    };
    set_refs(&mut paper.details, with_ref(refs, key.clone()));
    if paper == before {
        return get(context, before.booking_id, None).await;
    }
    paper.updated_at = now;
    item.papers.retain(|one| one.id != paper.id);
    item.papers.push(paper.clone());
    item.papers.sort_by_key(|one| one.id);
    let (judgement, due) = assess(context, &item, today).await?;
    let judged = Judged { item, judgement };
    let caller = context.caller.clone();
    let work = async move |tx: &mut Tx| {
        sitting_lock_in_txn(tx, &caller.council, judged.item.sitting.id).await?;
        let current = current_in_txn(tx, &caller, paper.booking_id).await?;
        open(&current)?;
        let kept = paper_update_in_txn(tx, &caller.council, paper).await?;
        let paper = kept.ok_or(ServiceError::Stale)?;
        let of = (ReferredKind::Paper, paper.id.untyped());
        claim_in_txn(tx, &caller, of, &refs_in(&paper.details)).await?;
        let booking = added_in_txn(tx, &caller, current, &paper, now).await?;
        let mut judged = judged.with(booking);
        complete_in_txn(tx, &caller, &mut judged.item, due, now).await?;
        Ok::<_, ServiceError>(judged)
    };
    context.services.store.write(work).await
}

//! Reads, submits and updates a paper by the id that it has in another system, such as the council's case system.

use permanence_cases::record::with_others;
use permanence_service::external::record::{
    ABSENT, ExternalRef, ReferredKind, refs_in, set_refs, with_ref,
};
use permanence_service::external::service::{claim_in_txn, find, newly_created};
use permanence_service::fact_sheet::local_day;
use permanence_service::{Admits, CouncilContext, Idempotent, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::BookingId;

use super::changed_text::{bookings_with, others_in_txn, withdraw_approvals_in_txn};
use super::record::{Paper, PaperDetails};
use super::service::{
    DatedPaper, ItemAfterChange, changeable, check, in_order, note_approvals, submit,
};
use super::store::paper_get;
use crate::before_birth::refuse_before_pregnancy;
use crate::bookings::service::{AssessedItem, get, load_as_stored};

/// Returns the booking to which the paper with this id in another system belongs.
///
/// # Errors
/// [`ServiceError::NotFound`] if there is none, it was withdrawn, or its case is outside the caller's scope.
pub async fn get_by(
    context: &CouncilContext,
    key: &ExternalRef,
) -> Result<AssessedItem, ServiceError> {
    let paper = known(context, key).await?.ok_or(ServiceError::NotFound)?;
    get(context, paper.booking_id, None).await
}

/// Submits a paper for a booking under an id from another system.
/// If the booking already has a paper with that id, it is updated instead.
///
/// # Errors
/// As for [`submit`]; [`ServiceError::Stale`] if the request names another version of the booking, or another request changed the
/// paper at the same time.
pub async fn put(
    context: &CouncilContext,
    booking: BookingId,
    key: &ExternalRef,
    admits: Option<Admits>,
    new: impl Into<DatedPaper>,
) -> Result<AssessedItem, ServiceError> {
    let mut new: DatedPaper = new.into();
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
    new.0.external_refs = with_ref(new.0.external_refs, key.clone());
    newly_created(submit(context, booking, new, Idempotent::unkeyed()).await?)
}

async fn known(context: &CouncilContext, key: &ExternalRef) -> Result<Option<Paper>, ServiceError> {
    let found = find(&context.services, &context.caller, ReferredKind::Paper, key).await?;
    let Some(id) = found else { return Ok(None) };
    let paper = context.read(async |conn, council| paper_get(conn, council, id).await).await?;
    Ok(paper.filter(|paper| paper.withdrawn_on.is_none()))
}

async fn update(
    context: &CouncilContext,
    before: Paper,
    key: &ExternalRef,
    DatedPaper(new, written_on): DatedPaper,
) -> Result<AssessedItem, ServiceError> {
    let mut item = load_as_stored(context, before.booking_id).await?;
    changeable(&before, &item.booking)?;
    check(context, &new)?;
    let work = context.work();
    let written_on = written_on.or(before.written_on());
    let received_at =
        in_order(written_on, new.received_at.unwrap_or(before.received_at), work.now)?;
    if received_at != before.received_at {
        refuse_before_pregnancy(&item.child.case, "/receivedAt", local_day(received_at))?;
    }
    let mut paper = Paper {
        document: new.document,
        received_at,
        submitted_by: new.submitted_by.map(String::from).or(before.submitted_by.clone()),
        contents: new.contents,
        ..before.clone()
    };
    if before.is_privileged() && !paper.is_privileged() && before.file().is_some() {
        let message = "The file of this paper is legally privileged, so its type cannot change. Withdraw the paper instead.";
        return Err(ServiceError::conflict_at("/document", "privileged", message));
    }
    if new.reference.is_some() || new.link.is_some() || written_on.is_some() {
        let change = |details: &mut PaperDetails| {
            details.reference = new.reference.or(details.reference.take());
            details.written_on = written_on;
            details.link = new.link.or(details.link.take());
        };
        paper.edit_details(change).map_err(StoreError::from)?;
    }
    let refs = with_others(refs_in(&paper.details), new.external_refs, key.clone());
    set_refs(&mut paper.details, refs);
    let mut sharing = Vec::new();
    if paper.is_changed_from(&before) {
        sharing = bookings_with(context, &item, &before).await?;
        let outdated = before.approvals_among(&item.papers);
        item.papers.retain(|one| !outdated.contains(one));
        paper.clear_approvals()?;
    }
    let kept = std::mem::replace(&mut paper.approvals, new.approvals);
    note_approvals(context, &item, &mut paper, &kept).await?;
    if paper == before {
        return get(context, before.booking_id, None).await;
    }
    item.papers.retain(|one| one.id != paper.id);
    item.papers.push(Paper { version: paper.version + 1, updated_at: work.now, ..paper.clone() });
    item.papers.sort_by_key(|one| one.id);
    let changed = ItemAfterChange::assess(context, item).await?;
    work.write(async move |unit| {
        let booking = changed.lock_in_txn(unit).await?;
        changeable(&paper, &booking)?;
        let others = others_in_txn(unit, &before, &sharing).await?;
        withdraw_approvals_in_txn(unit, &before, &others).await?;
        let paper = unit.update(paper, None).await?;
        claim_in_txn(
            unit.tx,
            unit.caller,
            ReferredKind::Paper,
            paper.id.untyped(),
            &refs_in(&paper.details),
        )
        .await?;
        changed.finish_in_txn(unit, booking).await
    })
    .await
}

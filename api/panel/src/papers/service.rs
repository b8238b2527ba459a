//! Papers of an item: submitting them, and restoring an item that was removed from the agenda because of missing
//! papers.

use chrono::{DateTime, Utc};
use permanence_core::contract::fact;
use permanence_core::life_cycle::BookingMove;
use permanence_core::panel::Due;
use permanence_core::{Capability, Code};
use permanence_service::codes::known_code;
use permanence_service::external::record::{ExternalRef, ReferredKind, refs_in, set_refs};
use permanence_service::external::service::claim_in_txn;
use permanence_service::{
    Admits, Audited, Caller, CouncilContext, Creation, Idempotent, ServiceError, Subject,
};
use permanence_store::Tx;
use permanence_store::ids::{BookingId, PaperworkId};
use serde_json::json;

use super::record::Paper;
use super::store::paper_create_in_txn;
use crate::bookings::additions::{added_in_txn, current_in_txn};
use crate::bookings::due::{assess, complete_in_txn};
use crate::bookings::moves::change;
use crate::bookings::record::{Booking, BookingStatus};
use crate::bookings::service::{Judged, judged, load, load_as_stored};
use crate::refusal::{Member, refuse};
use crate::sittings::store::sitting_lock_in_txn;

/// The facts that members of a request to keep an item on the agenda set.
const MEMBERS: [Member; 3] = [
    (fact::REQUESTED_BY, "/requestedBy"),
    (fact::DECIDED_BY, "/decidedBy"),
    (fact::REASON, "/reason"),
];

/// A submitted paper.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewPaper {
    /// Type of document, a code.
    pub document: Code,
    /// Time of receipt. Default: now.
    pub received_at: Option<DateTime<Utc>>,
    /// Role that submits the paper.
    pub submitted_by: Option<Code>,
    /// Roles that approved the paper.
    pub approvals: Vec<Code>,
    /// Contents that the policy asks for, as codes.
    pub contents: Vec<Code>,
    /// Reference of the document in the council's own system.
    pub reference: Option<String>,
    /// Ids of the document in other systems.
    pub external_refs: Vec<ExternalRef>,
}

/// Request to keep an item on the agenda, and its approval.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Keeping {
    /// Role that requests it.
    pub requested_by: Code,
    /// Role that approves it.
    pub decided_by: Code,
    /// Reason.
    pub reason: String,
}

/// Submits a paper. A late paper is accepted and marked as late; an item that was removed from the agenda stays off it.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Conflict`] if the item is decided or withdrawn;
/// [`ServiceError::Invalid`].
pub async fn submit(
    context: &CouncilContext,
    id: BookingId,
    new: NewPaper,
    once: Idempotent<Judged>,
) -> Result<Creation<Judged>, ServiceError> {
    let now = context.services.now();
    let planned = plan(context, id, new).await;
    let caller = context.caller.clone();
    let work = async move |tx: &mut Tx| {
        once.run_in_txn(tx, now, async |tx| store_in_txn(tx, &caller, planned?, now).await).await
    };
    context.services.store.write(work).await
}

/// A paper with the item to which it belongs, and what is due for that item.
pub(super) type Planned = (Paper, Judged, Due);

/// Stores a new paper, and does the due work of its item.
pub(super) async fn store_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    (paper, judged, due): Planned,
    now: DateTime<Utc>,
) -> Result<Judged, ServiceError> {
    sitting_lock_in_txn(tx, &caller.council, judged.item.sitting.id).await?;
    let current = current_in_txn(tx, caller, paper.booking_id).await?;
    open(&current)?;
    paper_create_in_txn(tx, &caller.council, &paper).await?;
    let refs = refs_in(&paper.details);
    if !refs.is_empty() {
        claim_in_txn(tx, caller, (ReferredKind::Paper, paper.id.untyped()), &refs).await?;
    }
    let booking = added_in_txn(tx, caller, current, &paper, now).await?;
    let mut judged = judged.with(booking);
    complete_in_txn(tx, caller, &mut judged.item, due, now).await?;
    Ok(judged)
}

pub(super) async fn plan(
    context: &CouncilContext,
    id: BookingId,
    new: NewPaper,
) -> Result<Planned, ServiceError> {
    // What is due depends on the new paper, which may have been received in time.
    let mut item = load_as_stored(context, id).await?;
    let (now, today) = (context.services.now(), context.services.today());
    open(&item.booking)?;
    check(context, &new)?;
    let received_at = new.received_at.unwrap_or(now);
    if received_at > now {
        return Err(ServiceError::invalid(
            "/receivedAt",
            "in_the_future",
            "The time of receipt must not be in the future.",
        ));
    }
    let mut details = json!({ "reference": new.reference });
    set_refs(&mut details, new.external_refs);
    let paper = Paper {
        id: PaperworkId::generate(),
        booking_id: id,
        case_id: item.booking.case_id,
        document: new.document,
        received_at,
        submitted_by: new.submitted_by.map(String::from),
        approvals: new.approvals,
        contents: new.contents,
        details,
        version: 1,
        created_at: now,
        updated_at: now,
        withdrawn_on: None,
    };
    item.papers.push(paper.clone());
    let (judgement, due) = assess(context, &item, today).await?;
    Ok((paper, Judged { item, judgement }, due))
}

pub(super) fn open(booking: &Booking) -> Result<(), ServiceError> {
    match booking.status {
        BookingStatus::Listed | BookingStatus::RemovedFromList | BookingStatus::Deferred => Ok(()),
        _ => Err(ServiceError::Conflict("The booking is decided or withdrawn.".into())),
    }
}

pub(super) fn check(context: &CouncilContext, new: &NewPaper) -> Result<(), ServiceError> {
    let policy = context.policy(context.services.today())?;
    known_code(policy, "documents", "/document", &new.document)?;
    if let Some(role) = &new.submitted_by {
        known_code(policy, "roles", "/submittedBy", role)?;
    }
    for (index, role) in new.approvals.iter().enumerate() {
        known_code(policy, "roles", &format!("/approvals/{index}"), role)?;
    }
    Ok(())
}

/// Restores an item that was removed from the agenda because of missing papers, if the policy allows it for these two
/// roles.
///
/// # Errors
/// [`ServiceError::Refused`] with the clause; [`ServiceError::NotFound`]; [`ServiceError::Stale`];
/// [`ServiceError::Conflict`] if the item was not removed from the agenda.
pub async fn keep_on_list(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    keeping: Keeping,
) -> Result<Judged, ServiceError> {
    let item = load(context, id).await?;
    if !admits(item.booking.version) {
        return Err(ServiceError::Stale);
    }
    item.booking.after(BookingMove::Keep)?;
    let today = context.services.today();
    let policy = context.policy(today)?;
    known_code(policy, "roles", "/requestedBy", &keeping.requested_by)?;
    known_code(policy, "roles", "/decidedBy", &keeping.decided_by)?;
    let mut facts = item.facts(policy, today)?;
    facts
        .code(fact::REQUESTED_BY, Some(&keeping.requested_by))
        .code(fact::DECIDED_BY, Some(&keeping.decided_by))
        .answer(fact::AGREED, Some(true))
        .code(fact::CHAIR, item.chair_role())
        .text(fact::REASON, Some(&keeping.reason));
    let answer = context.ask(Capability::Paperwork, today, facts.into_facts()).await?;
    refuse(policy, &[&answer], &MEMBERS, "/decidedBy")?;
    let maintained = json!({
        "requestedBy": keeping.requested_by,
        "decidedBy": keeping.decided_by,
        "on": today,
        "edition": answer.edition,
    });
    let item = change(context, item, admits, keeping.reason, move |booking| {
        booking.status = booking.after(BookingMove::Keep)?;
        booking.maintained_by_chair = true;
        booking.note("maintained", maintained);
        Ok(())
    })
    .await?;
    judged(context, item, None).await
}

impl Audited for Paper {
    fn subject(&self) -> Subject {
        Subject {
            kind: "paperwork",
            id: self.id.untyped(),
            version: self.version,
            case_id: Some(self.case_id),
        }
    }
}

//! Submits a paper for a booking, and does what then falls due for that booking.

use std::slice::from_ref;

use chrono::{DateTime, NaiveDate, Utc};
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::contract::Papers;
use permanence_core::contract::code::task::APPROVE_PAPER;
use permanence_core::panel::Due;
use permanence_service::codes::known_code;
use permanence_service::external::record::{
    ExternalRef, ReferredKind, read_refs, refs_in, set_refs,
};
use permanence_service::external::service::claim_in_txn;
use permanence_service::fact_sheet::local_day;
use permanence_service::{CouncilContext, Creation, Idempotent, ServiceError, Unit, audited};
use permanence_store::ids::{BookingId, PaperId};
use serde::Deserialize as _;
use serde_json::json;

use super::approval::approve;
use super::record::{AFTER_DECISION, Paper, PaperDetails};
use crate::before_birth::refuse_before_pregnancy;
use crate::bookings::additions::current_in_txn;
use crate::bookings::approvals::is_confirmed;
use crate::bookings::due::{assess, complete_in_txn};
use crate::bookings::item::Item;
use crate::bookings::record::{Booking, BookingStatus};
use crate::bookings::service::{AssessedItem, load_as_stored};
use crate::posts::record::{OnBehalf, check_posts, notes_in, set_notes};
use crate::posts::service::Posts;
use crate::sittings::store::sitting_lock_in_txn;
use crate::tasks::record::{Task, TaskState};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewPaper {
    pub document: Code,
    /// Time of receipt. Default: now.
    pub received_at: Option<DateTime<Utc>>,
    pub submitted_by: Option<Code>,
    pub approvals: Vec<Code>,
    /// Contents that the policy asks for, as codes.
    pub contents: Vec<Code>,
    /// Reference of the document in the council's own system.
    pub reference: Option<String>,
    /// Address of the document in the council's own system.
    pub link: Option<String>,
    pub external_refs: Vec<ExternalRef>,
}

/// A new paper with the day on which it was written.
#[derive(Debug, Clone)]
pub struct DatedPaper(pub(crate) NewPaper, pub(crate) Option<NaiveDate>);

impl From<NewPaper> for DatedPaper {
    fn from(paper: NewPaper) -> Self {
        Self(paper, None)
    }
}

/// Submits a paper. A late paper is accepted and marked as late; an item that was removed from the agenda stays off it.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Conflict`] if the item is withdrawn;
/// [`ServiceError::Invalid`].
pub async fn submit(
    context: &CouncilContext,
    id: BookingId,
    new: impl Into<DatedPaper>,
    once: Idempotent<AssessedItem>,
) -> Result<Creation<AssessedItem>, ServiceError> {
    submit_if_unchanged(context, id, new.into(), None, once).await
}

/// As [`submit`], but refuses the request if the paper's text has changed from the version that the caller has `seen`.
pub(crate) async fn submit_if_unchanged(
    context: &CouncilContext,
    id: BookingId,
    new: DatedPaper,
    seen: Option<String>,
    once: Idempotent<AssessedItem>,
) -> Result<Creation<AssessedItem>, ServiceError> {
    let (work, document) = (context.work(), new.0.document.clone());
    let planned = async {
        let planned = Box::pin(plan(context, id, new, work.now)).await?;
        // The version is checked after planning, so that it also catches a change made during the planning.
        if let Some(seen) = seen {
            let item = Box::pin(load_as_stored(context, id)).await?;
            let judgement = Box::pin(item.judge(context, context.services.today())).await?;
            let has_document = |entry: &&Code| Papers::serves(&document, entry);
            let entry = judgement.checklist.iter().map(|it| &it.document).find(has_document);
            if judgement.text_version([entry.unwrap_or(&document)]) != seen {
                let message = "The paper has changed since you opened it. Read it again before you approve it.";
                return Err(ServiceError::conflict_at("/textVersion", "version_conflict", message));
            }
        }
        Ok(planned)
    };
    let planned = planned.await;
    work.create(once, async move |unit| {
        let (paper, changed) = planned?;
        store_in_txn(unit, paper, changed).await
    })
    .await
}

/// The approvals to submit when a user completes a task to approve papers.
/// It checks that the caller may give them, so they need no permission to submit papers.
pub(crate) async fn approvals_of(
    context: &CouncilContext,
    task: &Task,
) -> Result<Vec<(BookingId, NewPaper)>, ServiceError> {
    let is_approval = task.code == *APPROVE_PAPER && task.status == TaskState::Open;
    let Some((id, post)) =
        task.booking_id.zip(task.responsible_role.as_ref()).filter(|_| is_approval)
    else {
        return Ok(Vec::new());
    };
    let (documents, mut all) = (
        task.details.other.get("documents").and_then(|it| Vec::<Code>::deserialize(it).ok()),
        Vec::new(),
    );
    for document in documents.unwrap_or_default() {
        let paper = NewPaper {
            document,
            approvals: vec![post.clone()],
            received_at: None,
            submitted_by: None,
            contents: Vec::new(),
            reference: None,
            link: None,
            external_refs: Vec::new(),
        };
        Box::pin(plan(context, id, paper.clone().into(), context.services.now())).await?;
        all.push((id, paper));
    }
    Ok(all)
}

/// An item as it is after a change of its papers, and what is then due for it.
#[derive(Clone)]
pub(super) struct ItemAfterChange {
    judged: AssessedItem,
    due: Due,
    /// Whether the change adds an approval to a stored paper, instead of creating a paper.
    is_approval: bool,
}

impl ItemAfterChange {
    pub(super) async fn assess(context: &CouncilContext, item: Item) -> Result<Self, ServiceError> {
        let (judgement, due) = assess(context, &item, context.services.today()).await?;
        Ok(Self { judged: AssessedItem { item, judgement }, due, is_approval: false })
    }

    /// Locks the sitting, and returns the booking as it is stored.
    pub(super) async fn lock_in_txn(&self, unit: &mut Unit<'_>) -> Result<Booking, ServiceError> {
        let item = &self.judged.item;
        sitting_lock_in_txn(unit.tx, unit.council, item.sitting.id).await?;
        current_in_txn(unit, item.booking.id).await
    }

    /// Increments the version of the booking, and does its due work.
    pub(super) async fn finish_in_txn(
        self,
        unit: &mut Unit<'_>,
        booking: Booking,
    ) -> Result<AssessedItem, ServiceError> {
        let mut judged = self.judged.with(unit.update(booking, None).await?);
        complete_in_txn(unit, &mut judged.item, self.due).await?;
        Ok(judged)
    }
}

/// Stores a new paper or an approval, and does the due work of its item.
pub(super) async fn store_in_txn(
    unit: &mut Unit<'_>,
    paper: Paper,
    changed: ItemAfterChange,
) -> Result<AssessedItem, ServiceError> {
    let booking = changed.lock_in_txn(unit).await?;
    changeable(&paper, &booking)?;
    if changed.is_approval {
        unit.update(paper, None).await?;
        return changed.finish_in_txn(unit, booking).await;
    }
    unit.create(&paper, None).await?;
    let refs = refs_in(&paper.details);
    if !refs.is_empty() {
        claim_in_txn(unit.tx, unit.caller, ReferredKind::Paper, paper.id.untyped(), &refs).await?;
    }
    changed.finish_in_txn(unit, booking).await
}

pub(super) async fn plan(
    context: &CouncilContext,
    id: BookingId,
    DatedPaper(new, written_on): DatedPaper,
    now: DateTime<Utc>,
) -> Result<(Paper, ItemAfterChange), ServiceError> {
    // What is due depends on the new paper, which may have been received in time.
    let mut item = load_as_stored(context, id).await?;
    open(&item.booking)?;
    check(context, &new)?;
    if let Some((paper, is_approval)) = approve(context, &mut item, &new, written_on, now).await? {
        return Ok((
            paper,
            ItemAfterChange { is_approval, ..ItemAfterChange::assess(context, item).await? },
        ));
    }
    let received_at = in_order(written_on, new.received_at.unwrap_or(now), now)?;
    if let Some(at) = new.received_at {
        refuse_before_pregnancy(&item.child.case, "/receivedAt", local_day(at))?;
    }
    let (reference, link) = (new.reference, new.link);
    let mut details =
        json!(PaperDetails { reference, link, written_on, ..PaperDetails::default() });
    set_refs(&mut details, read_refs(&new.external_refs, &[]));
    if let Some(members) =
        details.as_object_mut().filter(|_| item.booking.status == BookingStatus::Decided)
    {
        members.insert(AFTER_DECISION.to_owned(), json!(true));
    }
    let mut paper = Paper {
        id: PaperId::generate(),
        booking_id: id,
        case_id: item.booking.case_id,
        document: new.document,
        received_at,
        submitted_by: new.submitted_by.map(String::from),
        approvals: new.approvals.into_iter().unique().collect(),
        contents: new.contents.into_iter().unique().collect(),
        details,
        version: 1,
        created_at: now,
        updated_at: now,
        withdrawn_on: None,
    };
    note_approvals(context, &item, &mut paper, &[]).await?;
    item.papers.push(paper.clone());
    Ok((paper, ItemAfterChange::assess(context, item).await?))
}

/// Notes the approvals of posts that the caller does not hold. Those that the paper had `before` keep their notes.
pub(super) async fn note_approvals(
    context: &CouncilContext,
    item: &Item,
    paper: &mut Paper,
    before: &[Code],
) -> Result<(), ServiceError> {
    if paper.approvals == before {
        return Ok(());
    }
    let posts = Posts::of(context, context.services.today()).await?.on_panel(&item.sitting.panel);
    let mut notes = notes_in(&paper.details);
    notes.retain(|note| paper.approvals.contains(&note.post));
    let added = paper.approvals.iter().filter(|post| !before.contains(post));
    let mut added: Vec<OnBehalf> =
        added.filter_map(|post| posts.on_behalf(post, Some(&item.child.case))).collect();
    // A second approver also lists the first approval, because a rule may read only the latest paper.
    // An approval that is already confirmed needs no check.
    let approves =
        paper.approvals.iter().any(|post| posts.holds(post.as_str(), Some(&item.child.case)));
    if approves {
        let mut same_text = item.papers.clone();
        same_text.retain(|it| paper.is_approval_among(from_ref(it)));
        for it in &mut same_text {
            it.approvals = it.approvals_in_force(&item.papers);
        }
        added.retain(|note| !is_confirmed(&same_text, &paper.document, &note.post));
    }
    check_posts(&added, "/approvals")?;
    notes.extend(added);
    set_notes(&mut paper.details, &notes);
    Ok(())
}

/// Returns the time of receipt. Refuses one that is in the future, or before the paper was written.
pub(super) fn in_order(
    written_on: Option<NaiveDate>,
    received_at: DateTime<Utc>,
    now: DateTime<Utc>,
) -> Result<DateTime<Utc>, ServiceError> {
    if written_on > Some(local_day(received_at)) {
        let message = "The date of the paper must not be after its receipt.";
        return Err(ServiceError::invalid("/writtenOn", "out_of_range", message));
    }
    if received_at > now {
        let message = "The time of receipt must not be in the future.";
        return Err(ServiceError::invalid("/receivedAt", "in_the_future", message));
    }
    Ok(received_at)
}

pub(crate) fn open(booking: &Booking) -> Result<(), ServiceError> {
    match booking.status {
        BookingStatus::Withdrawn => Err(ServiceError::Conflict("The booking is withdrawn.".into())),
        _ => Ok(()),
    }
}

/// Refuses a change to a paper on which the panel has decided, or whose booking is withdrawn.
pub(super) fn changeable(paper: &Paper, booking: &Booking) -> Result<(), ServiceError> {
    if booking.status == BookingStatus::Decided && !paper.is_after_decision() {
        return Err(ServiceError::Conflict(
            "The booking is decided. Submit a new paper instead.".into(),
        ));
    }
    open(booking)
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

audited!(Paper as PAPERWORK, case_id);

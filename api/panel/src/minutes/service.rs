//! Drafting, reading and changing the minutes of sittings.

use std::collections::BTreeSet;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::store::case_get;
use permanence_core::contract::code::task::CORRECT_MINUTES;
use permanence_core::life_cycle::MinutesMove;
use permanence_service::access::is_in_scope;
use permanence_service::replay::{case_of, require_all};
use permanence_service::{
    Admits, Caller, CouncilContext, Creation, Idempotent, ServiceError, audited, current,
};
use permanence_store::idempotency::FirstAnswer;
use permanence_store::ids::{BookingId, CaseId, MinutesId, SittingId};
use permanence_store::{CaseScope, Conn, StoreError};
use serde_json::Value;
use sha2::{Digest as _, Sha256};

use super::draft::{drafted, up_to_date};
use super::extract::minutes_tasks;
use super::held::keep_wordings;
use super::record::{
    Minutes, MinutesContent, MinutesDetails, MinutesItem, MinutesPerson, MinutesStatus,
};
use super::store::{
    minutes_create_in_txn, minutes_get, minutes_list_of_sitting, sittings_with_draft,
};
use crate::attendance::record::Attendance;
use crate::attendance::store::attendance_list_of_sitting;
use crate::due_work::{DueWorkFor, follow_change};
use crate::sittings::record::Sitting;
use crate::sittings::service::get as sitting;
use crate::sittings::store::sitting_lock_in_txn;
use crate::sittings::texts::SittingTexts;
use crate::tasks::minutes_steps::MinutesProgress;
use crate::tasks::record::{FollowUpKind, FollowUpStanding, Task};
use crate::tasks::store::task_list_of_sittings;

/// Minutes, reduced to the cases that the caller may see.
#[derive(Debug, Clone, PartialEq)]
pub struct VisibleMinutes {
    /// The minutes, without the cases that the caller may not see.
    pub minutes: Minutes,
    /// The restricted cases among them.
    pub restricted: BTreeSet<CaseId>,
    /// The distributions that are still open although the minutes were sent.
    pub unsent: Vec<Task>,
}

/// The visible minutes, with the further information that a response gives about them.
pub(crate) struct MinutesForCaller {
    pub(crate) shown: VisibleMinutes,
    /// Whether the sitting has a draft revision.
    pub(super) has_draft: bool,
    /// Whether none of their cases is hidden from the caller.
    pub(super) is_complete: bool,
    /// The steps taken on the sitting's minutes. It is empty unless this is the latest revision.
    pub(super) progress: MinutesProgress,
    /// Whether a task asks to correct them.
    pub(super) is_out_of_date: bool,
    /// For a draft, the digest of what the caller reads.
    pub(super) text: Option<String>,
}

/// Changes to a draft: `None` keeps a text, `Some(None)` removes it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MinutesChanges {
    /// What was said before the first case.
    pub opening: Option<Option<String>>,
    /// What was said after the last case.
    pub closing: Option<Option<String>>,
    pub items: Vec<ItemChanges>,
    /// Has no effect: a draft always follows the records.
    pub refresh: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ItemChanges {
    pub booking_id: BookingId,
    /// What was said.
    pub discussion: Option<Option<String>>,
    /// Legally privileged text.
    pub privileged: Option<Option<String>>,
}

/// Drafts the minutes of a sitting. Approved minutes are corrected by a new revision, which keeps their typed text.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Conflict`] if the sitting has not taken place, or has a draft;
/// [`ServiceError::Invalid`] if a correction has no reason.
pub(crate) async fn draft<T: From<MinutesForCaller> + Send + 'static>(
    context: &CouncilContext,
    id: SittingId,
    reason: Option<String>,
    privileged: Option<CaseScope>,
    once: Idempotent<T>,
) -> Result<Creation<T>, ServiceError> {
    let work = context.work();
    // Errors are returned only after the idempotency check: a repeated request must get its first response.
    let planned = plan(context, id, reason, work.now).await;
    let scope = privileged.clone().unwrap_or_default();
    let made = work
        .create(once, async move |unit| {
            let minutes = planned?;
            sitting_lock_in_txn(unit.tx, unit.council, id).await?;
            match minutes_create_in_txn(unit.tx, unit.council, &minutes).await {
                Err(StoreError::Duplicate(_)) => return Err(already_drafted()),
                stored => stored?,
            }
            unit.audit(&minutes, minutes.details.reason.clone())?;
            Ok(shown(unit.tx, unit.caller, privileged.as_ref(), minutes).await?.into())
        })
        .await?;
    if let Creation::Again(first) = &made {
        let cases = with_privileged_text(first)?;
        let check = async move |conn: &mut Conn, caller: &Caller| {
            require_all(conn, &caller.council, &scope, cases).await
        };
        context.work().list(check).await?;
    }
    // The task is created here, because the council's due work skips old sittings that have no task.
    follow_change(context, DueWorkFor::Sitting(id)).await;
    Ok(made)
}

async fn plan(
    context: &CouncilContext,
    id: SittingId,
    reason: Option<String>,
    now: DateTime<Utc>,
) -> Result<Minutes, ServiceError> {
    has_taken_place(&sitting(context, id).await?, context.services.today())?;
    let read = context.read(async |conn, council| minutes_list_of_sitting(conn, council, id).await);
    let last = read.await?.pop();
    refuse_second_draft(last.as_ref().is_some_and(|it| it.status == MinutesStatus::Draft))?;
    if last.is_some() && reason.is_none() {
        let message = "These minutes are approved, so a correction needs a reason.";
        return Err(ServiceError::invalid("/reason", "required", message));
    }
    let content = drafted(context, id, last.as_ref().map(|last| &last.content)).await?;
    Ok(Minutes {
        id: MinutesId::generate(),
        sitting_id: id,
        revision: last.map_or(1, |last| last.revision + 1),
        status: MinutesStatus::Draft,
        content,
        approved_on: None,
        approved_by: None,
        distributed_on: None,
        details: MinutesDetails { reason, ..MinutesDetails::default() },
        version: 1,
        created_at: now,
        updated_at: now,
    })
}

/// The cases whose privileged text is in a stored response.
fn with_privileged_text(first: &FirstAnswer) -> Result<BTreeSet<CaseId>, StoreError> {
    let body: Value = serde_json::from_str(&first.body)?;
    let entries = body.get("entries").and_then(Value::as_array).into_iter().flatten();
    let has_text = |entry: &&Value| entry.get("privileged").is_some_and(Value::is_string);
    Ok(entries.filter(has_text).filter_map(case_of).collect())
}

/// Those of these sittings whose minutes have a draft.
pub(crate) async fn with_draft(
    context: &CouncilContext,
    sittings: &[Sitting],
) -> Result<Vec<SittingId>, ServiceError> {
    let ids: Vec<SittingId> = sittings.iter().map(|sitting| sitting.id).collect();
    context.read(async |conn, council| sittings_with_draft(conn, council, &ids).await).await
}

pub(crate) fn has_taken_place(sitting: &Sitting, today: NaiveDate) -> Result<(), ServiceError> {
    if sitting.held_on > today {
        return Err(ServiceError::Conflict("The sitting has not taken place yet.".into()));
    }
    Ok(())
}

pub(crate) fn refuse_second_draft(has_draft: bool) -> Result<(), ServiceError> {
    if has_draft { Err(already_drafted()) } else { Ok(()) }
}

fn already_drafted() -> ServiceError {
    ServiceError::Conflict("The sitting already has a draft of its minutes.".into())
}

/// Leaves out the cases that the caller may not see, and privileged text outside `privileged`.
pub(super) async fn shown(
    conn: &mut Conn,
    caller: &Caller,
    privileged: Option<&CaseScope>,
    mut minutes: Minutes,
) -> Result<MinutesForCaller, StoreError> {
    let council = &caller.council;
    minutes.content.share_discussions(conn, council, &caller.scope).await?;
    let (mut items, mut restricted) = (Vec::new(), BTreeSet::new());
    for mut item in minutes.content.items.clone() {
        let Some(case) = case_get(conn, council, &caller.scope, item.case_id).await? else {
            continue;
        };
        let may_read = match privileged {
            Some(scope) => is_in_scope(scope, &case),
            None => false,
        };
        if !may_read {
            item.remove_privileged();
        }
        if !caller.access.opens(&case) {
            item.remove_carers();
        }
        if case.restricted {
            restricted.insert(case.id);
        }
        items.push(item);
    }
    let present = &mut minutes.content.present;
    if present.iter().all(|person| person.booking_id.is_none()) {
        let attendance = attendance_list_of_sitting(conn, council, minutes.sitting_id).await?;
        link_to_bookings(present, &attendance);
    }
    minutes.content.retain_present(|id, _| items.iter().any(|it| it.booking_id == id));
    minutes.content.present = minutes.content.present_for(&items);
    let is_complete =
        minutes.content.items.iter().all(|it| !caller.scope.hidden.contains(&it.case_id));
    minutes.content.items = items;
    super::withdrawn::mark(conn, caller, &mut minutes).await?;
    let (mut unsent, mut to_correct) = (Vec::new(), Vec::new());
    if matches!(minutes.status, MinutesStatus::Approved | MinutesStatus::Distributed) {
        let (sittings, items) = ([minutes.sitting_id], &minutes.content.items);
        to_correct = task_list_of_sittings(conn, council, &sittings, &[CORRECT_MINUTES]).await?;
        let is_seen = |id: CaseId| items.iter().any(|it| it.case_id == id);
        to_correct.retain(|it| it.is_open() && it.case_id.is_none_or(is_seen));
    }
    if minutes.status == MinutesStatus::Distributed {
        let (kind, open) = (FollowUpKind::Distribution, vec![FollowUpStanding::Open]);
        unsent = minutes_tasks(conn, caller, minutes.sitting_id, kind, open).await?;
        // The decision that replaces another goes out with the corrected minutes.
        unsent.retain(|it| {
            it.details.sent_to.is_some()
                || to_correct.iter().all(|task| task.booking_id != it.booking_id)
        });
    }
    let text =
        (minutes.status == MinutesStatus::Draft).then(|| digest(&minutes.content)).transpose()?;
    let progress = MinutesProgress::load(conn, council, minutes.sitting_id).await?;
    let has_draft = progress.revisions.iter().any(|it| it.status == MinutesStatus::Draft);
    let progress =
        if progress.revision() == minutes.revision { progress } else { MinutesProgress::default() };
    Ok(MinutesForCaller {
        shown: VisibleMinutes { minutes, restricted, unsent },
        has_draft,
        is_complete,
        progress,
        is_out_of_date: !to_correct.is_empty(),
        text,
    })
}

/// A digest of the content that is copied from other records.
/// Typed text is left out, because the version already covers it, and readers may see different parts of it.
fn digest(content: &MinutesContent) -> Result<String, StoreError> {
    let mut content = MinutesContent { opening: None, closing: None, ..content.clone() };
    content.items.iter_mut().for_each(MinutesItem::remove_privileged);
    let mut content = serde_json::to_value(content)?;
    content.sort_all_objects();
    Ok(hex::encode(Sha256::digest(content.to_string()).split_at(8).0))
}

pub(crate) async fn get(
    context: &CouncilContext,
    id: MinutesId,
    privileged: Option<CaseScope>,
) -> Result<MinutesForCaller, ServiceError> {
    let (caller, texts) = (&context.caller, SittingTexts::of(context).await?);
    let found = context.read(async |conn, council| minutes_get(conn, council, id).await).await?;
    let mut minutes = up_to_date(context, found.ok_or(ServiceError::NotFound)?).await?;
    texts.limit_minutes(&mut minutes);
    let read = async |conn: &mut Conn| Ok(shown(conn, caller, privileged.as_ref(), minutes).await?);
    context.services.store.read(read).await
}

/// Lists the revisions of a sitting's minutes, the first one first.
pub async fn list(context: &CouncilContext, id: SittingId) -> Result<Vec<Minutes>, ServiceError> {
    sitting(context, id).await?;
    let read = context.read(async |conn, council| minutes_list_of_sitting(conn, council, id).await);
    let mut all = read.await?;
    let texts = SittingTexts::of(context).await?;
    all.iter_mut().for_each(|minutes| texts.limit_minutes(minutes));
    Ok(all)
}

/// Changes a draft. `for_siblings` says for each of its items whether the siblings share the discussion.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the minutes are approved;
/// [`ServiceError::Invalid`] for a booking that they do not contain, and for privileged text that the caller may not read.
pub(crate) async fn update(
    context: &CouncilContext,
    id: MinutesId,
    admits: Admits,
    changes: MinutesChanges,
    for_siblings: Vec<Option<bool>>,
    privileged: Option<CaseScope>,
) -> Result<MinutesForCaller, ServiceError> {
    let mut minutes = load(context, id, &admits).await?;
    editable(&minutes)?;
    let stored = minutes.content.items.clone();
    let work = context.work();
    work.write(async move |unit| {
        let may = shown(unit.tx, unit.caller, privileged.as_ref(), minutes.clone()).await?.shown;
        let content = &mut minutes.content;
        content.opening = changes.opening.unwrap_or_else(|| content.opening.take());
        content.closing = changes.closing.unwrap_or_else(|| content.closing.take());
        for (index, change) in changes.items.into_iter().enumerate() {
            let is_own = |item: &&mut MinutesItem| item.booking_id == change.booking_id;
            let is_seen =
                may.minutes.content.items.iter().any(|item| item.booking_id == change.booking_id);
            let item = content.items.iter_mut().find(is_own).filter(|_| is_seen);
            let Some(item) = item else {
                let pointer = format!("/entries/{index}/bookingId");
                let message = "The minutes have no case with this booking.";
                return Err(ServiceError::invalid(pointer, "not_found", message));
            };
            if let Some(text) = change.privileged {
                let scope = privileged.clone().unwrap_or_default();
                if case_get(unit.tx, unit.council, &scope, item.case_id).await?.is_none() {
                    let pointer = format!("/entries/{index}/privileged");
                    let message =
                        "You may not read privileged text on this case, so you cannot change it.";
                    return Err(ServiceError::invalid(pointer, "not_allowed", message));
                }
                item.privileged = text;
            }
            if let Some(text) = change.discussion {
                let is_for_siblings = for_siblings.get(index).copied().flatten();
                content.discuss(change.booking_id, text.as_ref(), is_for_siblings, |from, to| {
                    may.shares(from, to)
                });
            }
        }
        keep_wordings(unit, stored, &mut minutes.content.items).await?;
        let minutes = unit.update(minutes, None).await?;
        Ok(shown(unit.tx, unit.caller, privileged.as_ref(), minutes).await?)
    })
    .await
}

/// Loads minutes in order to change them. A draft is first brought up to date with the records.
pub(super) async fn load(
    context: &CouncilContext,
    id: MinutesId,
    admits: &Admits,
) -> Result<Minutes, ServiceError> {
    let found = context.read(async |conn, council| minutes_get(conn, council, id).await).await?;
    up_to_date(context, current(found, admits)?).await
}

/// Works out for which booking each person attended, in minutes from earlier releases that do not store it.
/// Those minutes list people in the order of the attendance list.
fn link_to_bookings(present: &mut [MinutesPerson], attendance: &[Attendance]) {
    let mut rest: Vec<&Attendance> = attendance.iter().filter(|entry| !entry.is_absent()).collect();
    for person in present {
        let place = rest.iter().position(|entry| entry.role == person.role);
        person.booking_id = place.and_then(|place| rest.remove(place).booking_id);
    }
}

pub(super) fn editable(minutes: &Minutes) -> Result<(), ServiceError> {
    if minutes.status.after(MinutesMove::Edit).is_none() {
        let reason = "These minutes are approved. Draft a corrected revision instead.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    Ok(())
}

// The audit event has no privileged text.
audited!(Minutes as MINUTES);

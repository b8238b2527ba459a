//! Completing follow-ups: actions, records, distribution, notices and letters.
//!
//! Each follow-up is completed once. Completion after the due date is accepted and counts as late.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::Code;
use permanence_core::life_cycle::FollowUpMove;
use permanence_service::codes::known_code;
use permanence_service::{Admits, Caller, CouncilContext, ServiceError};
use permanence_store::Tx;
use permanence_store::ids::FollowUpId;
use serde_json::{Map, Value, json};

use super::cancellation::cancel_overdue_in_txn;
use super::judgement::{load, refuse_forbidden};
use super::record::{FollowUp, FollowUpKind, FollowUpState};
use super::service::visible;
use super::store::{follow_up_get, follow_up_update_in_txn};

/// The completion of a follow-up.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Completion {
    /// Date of completion. Default: today.
    pub on: Option<NaiveDate>,
    /// Free-text note.
    pub note: Option<String>,
    /// Further details, by their API names.
    pub details: Map<String, Value>,
}

impl Completion {
    /// Adds the recipients.
    ///
    /// # Errors
    /// [`ServiceError::Invalid`] for an unknown role.
    pub(crate) fn sent_to(
        &mut self,
        context: &CouncilContext,
        roles: &[Code],
    ) -> Result<(), ServiceError> {
        let policy = context.policy(context.services.today())?;
        for (index, role) in roles.iter().enumerate() {
            known_code(policy, "roles", &format!("/sentTo/{index}"), role)?;
        }
        self.details.insert("sentTo".into(), json!(roles));
        Ok(())
    }

    /// Records the completion on a follow-up.
    ///
    /// # Errors
    /// [`ServiceError::Invalid`] for a date in the future.
    pub(crate) fn note_on(
        self,
        follow_up: &mut FollowUp,
        caller: &str,
        today: NaiveDate,
    ) -> Result<(), ServiceError> {
        let on = self.on.unwrap_or(today);
        if on > today {
            return Err(ServiceError::invalid(
                "/completedOn",
                "in_the_future",
                "The date of completion must not be in the future.",
            ));
        }
        follow_up.completed_on = Some(on);
        follow_up.completed_by = Some(caller.to_owned());
        follow_up.note = self.note;
        add_details(follow_up, self.details);
        Ok(())
    }
}

/// Completes an action.
///
/// # Errors
/// Any error of [`complete`].
pub async fn complete_action(
    context: &CouncilContext,
    id: FollowUpId,
    admits: Admits,
    done: Completion,
) -> Result<FollowUp, ServiceError> {
    complete_allowed(context, (FollowUpKind::Action, id), admits, done).await
}

/// Marks a record as created in the case management system, with its reference there.
///
/// # Errors
/// Any error of [`complete`].
pub async fn complete_record(
    context: &CouncilContext,
    id: FollowUpId,
    admits: Admits,
    mut done: Completion,
    reference: Option<String>,
) -> Result<FollowUp, ServiceError> {
    if let Some(reference) = reference {
        done.details.insert("reference".into(), reference.into());
    }
    complete_allowed(context, (FollowUpKind::Record, id), admits, done).await
}

/// Marks a document as distributed, with its recipients.
///
/// # Errors
/// Any error of [`complete`]; [`ServiceError::Invalid`] for an unknown role.
pub async fn complete_distribution(
    context: &CouncilContext,
    id: FollowUpId,
    admits: Admits,
    mut done: Completion,
    sent_to: Vec<Code>,
) -> Result<FollowUp, ServiceError> {
    done.sent_to(context, &sent_to)?;
    complete_allowed(context, (FollowUpKind::Distribution, id), admits, done).await
}

/// Marks a notice as sent. Without recipients it was sent to the role for which it is.
///
/// # Errors
/// Any error of [`complete`]; [`ServiceError::Invalid`] for an unknown role, or if no recipient is known.
pub async fn complete_notice(
    context: &CouncilContext,
    id: FollowUpId,
    admits: Admits,
    mut done: Completion,
    sent_to: Vec<Code>,
) -> Result<FollowUp, ServiceError> {
    let notice = load(context, (FollowUpKind::Notice, id)).await?;
    let sent_to = match notice.responsible_role {
        Some(role) if sent_to.is_empty() => vec![role],
        _ => sent_to,
    };
    if sent_to.is_empty() {
        let message = "The policy names no recipient, so at least one is required.";
        return Err(ServiceError::invalid("/sentTo", "required", message));
    }
    done.sent_to(context, &sent_to)?;
    complete(context, (FollowUpKind::Notice, id), admits, done).await
}

/// Completes a follow-up if the council's policy allows it on this day.
async fn complete_allowed(
    context: &CouncilContext,
    (kind, id): (FollowUpKind, FollowUpId),
    admits: Admits,
    done: Completion,
) -> Result<FollowUp, ServiceError> {
    let today = context.services.today();
    let follow_up = load(context, (kind, id)).await?;
    let on = done.on.unwrap_or(today);
    // Anything else that is wrong with the request is reported first.
    if admits(follow_up.version) && follow_up.status == FollowUpState::Open && on <= today {
        refuse_forbidden(context, &follow_up, on).await?;
    }
    complete(context, (kind, id), admits, done).await
}

/// Completes a follow-up of one kind.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the follow-up is not open;
/// [`ServiceError::Invalid`] for a date in the future.
pub(crate) async fn complete(
    context: &CouncilContext,
    (kind, id): (FollowUpKind, FollowUpId),
    admits: Admits,
    done: Completion,
) -> Result<FollowUp, ServiceError> {
    let today = context.services.today();
    change(context, (kind, id), admits, FollowUpMove::Complete, move |follow_up, caller| {
        done.note_on(follow_up, caller, today)
    })
    .await
}

/// Adds further details to a follow-up.
pub(crate) fn add_details(follow_up: &mut FollowUp, more: Map<String, Value>) {
    if !more.is_empty() {
        let mut details = match std::mem::take(&mut follow_up.details) {
            Value::Object(members) => members,
            _ => Map::new(),
        };
        details.extend(more);
        follow_up.details = Value::Object(details);
    }
}

/// Changes a follow-up of one kind within the caller's scope by a move of its life cycle, and records the audit event.
pub(crate) async fn change(
    context: &CouncilContext,
    (kind, id): (FollowUpKind, FollowUpId),
    admits: Admits,
    wanted: FollowUpMove,
    edit: impl FnOnce(&mut FollowUp, &str) -> Result<(), ServiceError> + Clone + Send + 'static,
) -> Result<FollowUp, ServiceError> {
    let now = context.services.now();
    let caller = context.caller.clone();
    let work = async move |tx: &mut Tx| {
        let follow_up = load_in_txn(tx, &caller, id, &admits).await?;
        if follow_up.kind != kind {
            return Err(ServiceError::NotFound);
        }
        change_in_txn(tx, &caller, follow_up, wanted, None, now, |one| edit(one, &caller.actor.id))
            .await
    };
    context.services.store.write(work).await
}

/// Loads a follow-up of any kind within the caller's scope.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`].
pub(crate) async fn load_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    id: FollowUpId,
    admits: &Admits,
) -> Result<FollowUp, ServiceError> {
    let found = follow_up_get(tx, &caller.council, id).await?;
    let follow_up = found.ok_or(ServiceError::NotFound)?;
    visible(tx, &caller.council, &caller.scope, &follow_up).await?;
    if admits(follow_up.version) { Ok(follow_up) } else { Err(ServiceError::Stale) }
}

/// Changes a follow-up by a move of its life cycle, and records the audit event.
///
/// # Errors
/// [`ServiceError::Conflict`] if the move is not possible, and any error of `edit`.
pub(crate) async fn change_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    mut follow_up: FollowUp,
    wanted: FollowUpMove,
    why: Option<String>,
    now: DateTime<Utc>,
    edit: impl FnOnce(&mut FollowUp) -> Result<(), ServiceError>,
) -> Result<FollowUp, ServiceError> {
    let Some(status) = follow_up.status.after(wanted) else {
        let reason = match wanted {
            FollowUpMove::Reopen => "This is not completed.",
            _ => "This is already completed or cancelled.",
        };
        return Err(ServiceError::Conflict(reason.into()));
    };
    edit(&mut follow_up)?;
    follow_up.status = status;
    follow_up.updated_at = now;
    let kept = follow_up_update_in_txn(tx, &caller.council, follow_up).await?;
    let follow_up = kept.ok_or(ServiceError::Stale)?;
    caller.record(tx, now, &follow_up, why)?;
    if follow_up.status != FollowUpState::Open {
        cancel_overdue_in_txn(tx, caller, &follow_up, now).await?;
    }
    Ok(follow_up)
}

//! Creates the standalone tasks that staff add by hand or import.
//! No booking, decision or rule requires them, so only a user or an import ends them.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::closure::refuse_closed_in_txn;
use permanence_cases::offers::asks_as_officer;
use permanence_cases::record::Case;
use permanence_cases::store::case_get;
use permanence_core::Code;
use permanence_core::contract::code::{OTHER_ACTION, PANEL_ADMINISTRATOR, SOCIAL_WORKER};
use permanence_service::codes::known_code;
use permanence_service::external::record::{ExternalRef, ReferredKind, read_refs};
use permanence_service::external::service::claim_in_txn;
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, Creation, Idempotent, ServiceError, Unit};
use permanence_store::StoreError;
use permanence_store::ids::{BookingId, CaseId};
use serde_json::json;

use super::plausibility::refuse_blank;
use super::record::{ABOUT_BOOKING, TaskDetails, note_mention};
use super::record::{FollowUpKind, Task};
use super::service::{Draft, Origin};
use super::store::task_create_in_txn;
use crate::bookings::store::booking_get;
use crate::people::record::Person;

/// The field of an imported action's details with the values of its row. Views leave it out.
pub const IMPORTED_ROW: &str = "importedRow";

/// A standalone task to create.
#[derive(Debug, Clone, PartialEq)]
pub struct StandaloneTask {
    pub description: String,
    /// The responsible role. Default: the social worker for a case, otherwise the panel administrator.
    pub responsible_role: Option<Code>,
    pub assignee: Option<Person>,
    pub due_on: Option<NaiveDate>,
    pub about_booking: Option<BookingId>,
}

/// An action with the records that its view names.
#[derive(Debug, Clone, PartialEq)]
pub struct CreatedAction {
    pub action: Task,
    pub case: Option<Case>,
}

/// Whether a task is standalone: staff added it, and no booking or decision requires it.
#[must_use]
pub fn is_own(task: &Task) -> bool {
    task.code == *OTHER_ACTION && task.booking_id.is_none() && task.decision_id.is_none()
}

/// Gives a task to a person. What is given to the child's social worker passes to the next one.
pub fn assign(task: &mut Task, person: Option<&Person>, case: Option<&Case>) {
    let worker = case.and_then(|case| case.social_worker.as_ref());
    let is_worker = worker.is_some() && person.is_some_and(|it| it.reference.as_ref() == worker);
    task.assignee_id = person.map(|person| person.id);
    task.details.follows_worker = Some(is_worker);
}

/// Records that another user has postponed or removed the due date of a task, so that the person who asked for it is told.
pub(super) fn note_delay(
    task: &mut Task,
    due_on: Option<NaiveDate>,
    by: &str,
    why: Option<String>,
) {
    let details = &mut task.details;
    let is_by_other = details.asked_by.as_ref().is_some_and(|it| it != by);
    let asked_for = details.put_off_from.or(task.due_on);
    details.put_off_from =
        asked_for.filter(|asked| is_by_other && due_on.is_none_or(|new| new > *asked));
    details.put_off_because = details.put_off_from.and(why);
}

/// Rejects a person who has left. `pointer` is the field that names them.
pub(super) fn at_work(
    person: &Person,
    today: NaiveDate,
    pointer: &str,
) -> Result<(), ServiceError> {
    if person.has_left(today) {
        return Err(ServiceError::invalid(pointer, "has_left", "This person has left."));
    }
    Ok(())
}

/// Refuses a blank description.
pub(super) fn described(text: &str) -> Result<(), ServiceError> {
    refuse_blank(text, "/description", "Say what is to be done.")
}

impl StandaloneTask {
    /// Builds the task, for a case or for the council.
    pub fn into_task(self, case: Option<&Case>, now: DateTime<Utc>) -> Result<Task, StoreError> {
        let usual = if case.is_some() { SOCIAL_WORKER } else { PANEL_ADMINISTRATOR };
        let draft = Draft {
            kind: FollowUpKind::Action,
            code: Code::new(OTHER_ACTION).map_err(|_| StoreError::Corrupt("an action's code"))?,
            responsible_role: self.responsible_role.or(Code::new(usual).ok()),
            due_on: self.due_on,
            clauses: Vec::new(),
            details: TaskDetails::default(),
        };
        let draft = draft.saying(self.description);
        let origin = Origin { case_id: case.map(|case| case.id), ..Origin::default() };
        let mut action = draft.into_task(origin, now);
        assign(&mut action, self.assignee.as_ref(), case);
        if let Some(id) = self.about_booking {
            action.details.other.insert(ABOUT_BOOKING.to_owned(), json!(id));
        }
        Ok(action)
    }
}

/// Creates an action for a case within the caller's scope, or for the council.
///
/// # Errors
/// [`ServiceError::Invalid`] for an unknown case or role; [`ServiceError::ConflictAt`] if the case is closed, or another
/// action has one of the ids.
pub async fn create(
    context: &CouncilContext,
    case_id: Option<CaseId>,
    new: StandaloneTask,
    refs: Vec<ExternalRef>,
    confirmed: Result<(), ServiceError>,
    once: Idempotent<CreatedAction>,
) -> Result<Creation<CreatedAction>, ServiceError> {
    described(&new.description)?;
    if let Some(role) = &new.responsible_role {
        known_code(context.policy(context.services.today())?, "roles", "/responsibleRole", role)?;
    }
    let (writes, today) =
        (context.caller.rights.has(Right::ActionsWrite), context.services.today());
    let is_for_council = context.caller.scope.all || context.caller.access.chairs(None);
    if case_id.is_none() && !(writes && is_for_council) {
        let message = "A task without a case needs access to all cases. Name the case.";
        return Err(ServiceError::invalid("/caseId", "required", message));
    }
    let work = context.work();
    work.create(once, async move |unit| {
        let mut case = None;
        if let Some(id) = case_id {
            case = case_get(unit.tx, unit.council, unit.scope, id).await?;
            if case.is_none() {
                let message = "The case does not exist or is outside your scope.";
                return Err(ServiceError::invalid("/caseId", "not_found", message));
            }
            if !writes && !case.as_ref().is_some_and(|it| asks_as_officer(unit.caller, it, today)) {
                let message = "You can ask only about a child whose case names you as their reviewing officer.";
                return Err(ServiceError::invalid("/caseId", "post_not_held", message));
            }
            refuse_closed_in_txn(unit.tx, unit.council, id).await?;
        }
        if let Some(id) = new.about_booking {
            let booking = booking_get(unit.tx, unit.council, id).await?;
            if booking.is_none_or(|it| Some(it.case_id) != case_id) {
                let message = "The case has no such booking. Name one of its bookings, or none.";
                return Err(ServiceError::invalid("/aboutBookingId", "not_found", message));
            }
        }
        // Warnings are checked only after the idempotency key.
        // A repeated request would be warned of its own first task, but must get its first response.
        confirmed?;
        let mut action = new.into_task(case.as_ref(), unit.now)?;
        note_mention(&mut action);
        action.details.external_refs = read_refs(&refs, &[]);
        claim_in_txn(unit.tx, unit.caller, ReferredKind::Action, action.id.untyped(), &action.details.external_refs).await?;
        store_asked_in_txn(unit, &mut action).await?;
        Ok(CreatedAction { action, case })
    })
    .await
}

/// Stores a new action as the caller's request.
pub(super) async fn store_asked_in_txn(
    unit: &mut Unit<'_>,
    action: &mut Task,
) -> Result<(), ServiceError> {
    action.details.asked_by = Some(unit.caller.actor.id.clone());
    task_create_in_txn(unit.tx, unit.council, std::slice::from_ref(action)).await?;
    unit.audit(&*action, None)?;
    Ok(())
}

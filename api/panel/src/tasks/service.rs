//! The basics that other files about tasks use: [`Draft`], a task that is not stored yet; [`Origin`], the records that it belongs to; and reading one task within the caller's scope.

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_cases::store::case_get;
use permanence_core::panel::Notice;
use permanence_core::tasks::ComesBack;
use permanence_core::{ClauseId, Code, evaluation};
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::Conn;
use permanence_store::ids::{BookingId, CaseId, DecisionId, SittingId, TaskId};
use serde_json::{Map, Value, json};

use super::of_council::{PostHolder, is_of_council};
use super::record::{FollowUpKind, Task, TaskDetails, TaskFilter, WantedTask, is_apology_of};
use super::store::{task_get, task_get_within};
use crate::bookings::record::Booking;
use crate::decisions::record::Decision;
use crate::due_work::{DueWorkFor, Extent, catch_up};

/// The records to which a task belongs. A task of the council has none.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Origin {
    pub case_id: Option<CaseId>,
    pub booking_id: Option<BookingId>,
    pub sitting_id: Option<SittingId>,
    pub decision_id: Option<DecisionId>,
}

impl From<&Task> for Origin {
    fn from(task: &Task) -> Self {
        Self {
            case_id: task.case_id,
            booking_id: task.booking_id,
            sitting_id: task.sitting_id,
            decision_id: task.decision_id,
        }
    }
}

impl From<&Decision> for Origin {
    fn from(decision: &Decision) -> Self {
        let Decision { id, case_id, booking_id, sitting_id, .. } = *decision;
        Self { case_id: Some(case_id), booking_id, sitting_id, decision_id: Some(id) }
    }
}

impl From<&Case> for Origin {
    fn from(case: &Case) -> Self {
        Self { case_id: Some(case.id), ..Self::default() }
    }
}

impl From<&Booking> for Origin {
    fn from(booking: &Booking) -> Self {
        Self {
            case_id: Some(booking.case_id),
            booking_id: Some(booking.id),
            sitting_id: Some(booking.sitting_id),
            decision_id: None,
        }
    }
}

/// A task that is not stored yet.
#[derive(Debug, Clone, PartialEq)]
pub struct Draft {
    pub kind: FollowUpKind,
    /// What is required, a code.
    pub code: Code,
    pub responsible_role: Option<Code>,
    pub due_on: Option<NaiveDate>,
    /// Clauses that require it.
    pub clauses: Vec<ClauseId>,
    pub details: TaskDetails,
}

impl Draft {
    /// One of the server's built-in tasks, with a code from [`task`](permanence_core::contract::code::task).
    pub(crate) fn own(code: &str, role: &str, due_on: NaiveDate) -> Option<Self> {
        Some(Self {
            kind: FollowUpKind::Action,
            code: Code::new(code).ok()?,
            responsible_role: Code::new(role).ok(),
            due_on: Some(due_on),
            clauses: Vec::new(),
            details: TaskDetails::default(),
        })
    }

    /// Names the operation that does the work, if completing the task is not enough.
    #[must_use]
    pub(crate) fn done_by(self, operation: &str) -> Self {
        self.with(|details| details.operation = Some(operation.to_owned()))
    }

    /// Says what is to be done.
    #[must_use]
    pub(crate) fn saying(self, description: impl Into<String>) -> Self {
        self.with(|details| details.description = Some(description.into()))
    }

    /// Changes the draft's details.
    #[must_use]
    pub(crate) fn with(mut self, set: impl FnOnce(&mut TaskDetails)) -> Self {
        set(&mut self.details);
        self
    }

    #[must_use]
    pub fn into_task(self, origin: Origin, now: chrono::DateTime<chrono::Utc>) -> Task {
        self.wanted(origin).into_task(TaskId::generate(), now)
    }

    /// Converts the draft for a plan. Once the task is closed, it is not created again.
    pub(crate) fn wanted(self, origin: Origin) -> WantedTask {
        let mut it = WantedTask::new(self.kind, self.code);
        (it.case_id, it.booking_id) = (origin.case_id, origin.booking_id);
        (it.sitting_id, it.decision_id) = (origin.sitting_id, origin.decision_id);
        (it.responsible_role, it.due_on) = (self.responsible_role, self.due_on);
        (it.clauses, it.details) = (self.clauses, self.details);
        it
    }

    /// Converts the draft for a plan, as a task that is wanted while a state of the child's records lasts.
    /// The state began `on` this day. A due date from the policy is kept up to date with the facts.
    pub(crate) fn since(self, on: NaiveDate, origin: Origin, returns: ComesBack) -> WantedTask {
        let mut it = self.wanted(origin).returning(returns);
        (it.occasion_on, it.updates_details) = (Some(on), returns != ComesBack::Never);
        it.updates_due_date = !it.clauses.is_empty();
        it
    }
}

/// Reads a task within the caller's scope, after doing its due work.
pub(crate) async fn get(context: &CouncilContext, id: TaskId) -> Result<Task, ServiceError> {
    let (council, scope) = (&context.caller.council, &context.caller.scope);
    let read = async |conn: &mut Conn| match task_get_within(conn, council, scope, id).await? {
        None if context.caller.access.chairing.is_some() => {
            visible(conn, &context.caller, id).await
        }
        found => found.ok_or(ServiceError::NotFound),
    };
    let load = async || or_by_post(context, id, context.services.store.read(read).await).await;
    let Task { case_id, sitting_id, .. } = load().await?;
    let filter = TaskFilter { case_id, sitting_id, ..TaskFilter::default() };
    catch_up(context, DueWorkFor::FollowUps(&filter), Extent::All).await?;
    load().await
}

/// Looks for a task that was not found in the caller's scope among their own apologies, and the council's tasks for their posts.
pub(super) async fn or_by_post(
    context: &CouncilContext,
    id: TaskId,
    in_scope: Result<Task, ServiceError>,
) -> Result<Task, ServiceError> {
    if context.caller.scope.all || !matches!(in_scope, Err(ServiceError::NotFound)) {
        return in_scope;
    }
    let found = context.read(async |conn, council| task_get(conn, council, id).await).await?;
    match found {
        Some(task) if is_apology_of(&task, &context.caller.actor.id) => Ok(task),
        Some(task)
            if is_of_council(&task) && Box::pin(PostHolder::load(context)).await?.has(&task) =>
        {
            Ok(task)
        }
        _ => in_scope,
    }
}

/// Loads a task if its case is within the caller's scope. One without a case is for the whole council, and for a chair.
pub(super) async fn visible(
    conn: &mut Conn,
    caller: &Caller,
    id: TaskId,
) -> Result<Task, ServiceError> {
    let found = task_get(conn, &caller.council, id).await?.ok_or(ServiceError::NotFound)?;
    let seen = match found.case_id {
        Some(case_id) => case_get(conn, &caller.council, &caller.scope, case_id).await?.is_some(),
        None => caller.scope.all || caller.access.chairs(found.sitting_id),
    };
    if seen { Ok(found) } else { Err(ServiceError::NotFound) }
}

/// Builds the notices that the policy requires, one for each role that receives it.
#[must_use]
pub(crate) fn notices(one: &evaluation::FollowUp, due_on: Option<NaiveDate>) -> Vec<Draft> {
    Notice::all(one, due_on).into_iter().map(Draft::from).collect()
}

impl From<Notice> for Draft {
    fn from(one: Notice) -> Self {
        notice(one.code, one.to, one.due_on, one.clauses, Value::Object(one.details))
    }
}

#[must_use]
pub fn notice(
    code: Code,
    to: Option<Code>,
    due_on: Option<NaiveDate>,
    clauses: Vec<ClauseId>,
    about: Value,
) -> Draft {
    let details = match about {
        Value::Object(members) => members,
        other => Map::from_iter([("about".to_owned(), json!(other))]),
    };
    Draft {
        kind: FollowUpKind::Notice,
        code,
        responsible_role: to,
        due_on,
        clauses,
        details: details.into(),
    }
}

//! Giving a task to a person, reminding them of it, escalating it, and cancelling it.

use chrono::NaiveDate;
use permanence_cases::store::case_get;
use permanence_core::Code;
use permanence_core::contract::code::RATIFY;
use permanence_core::contract::code::task::{
    APPROVE_PAPER, PROVIDE_PAPERS, SIGN_REPORT, SUBMIT_PAPERS,
};
use permanence_core::life_cycle::TaskMove;
use permanence_core::panel::Escalation;
use permanence_core::tasks::of_task::notice;
use permanence_service::codes::known_code;
use permanence_service::rights::{Right, Role};
use permanence_service::{Admits, Caller, CouncilContext, ServiceError};
use permanence_store::ids::TaskId;

use super::completion::{apply_move, load_in_txn, store_change_in_txn};
use super::engine;
use super::for_post::{check_change, check_closing};
use super::judgement::load_any;
use super::own::{assign, at_work, described, is_own, note_delay};
use super::plausibility::refuse_blank;
use super::record::{ESCALATED, FollowUpKind, ON_MINUTES, Task};
use super::requests::is_officers_request;
use super::stand_ins::LetterActions;
use crate::people::record::Person;
use crate::people::service::{PersonKey, find};

/// Changes to an open task: `None` keeps a field, `Some(None)` clears it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TaskChanges {
    /// The person who is to do the task.
    pub assignee: Option<Option<PersonKey>>,
    /// Date on which they are reminded.
    pub remind_on: Option<Option<NaiveDate>>,
    /// Due date, where the policy gives none.
    pub due_on: Option<Option<NaiveDate>>,
    /// What is to be done. It can be changed only for a task that staff added.
    pub description: Option<String>,
    /// The responsible role. It can be changed only for a task that staff added.
    pub responsible_role: Option<Code>,
    pub reason: Option<String>,
}

/// Whether the policy gave the due date, and not the panel, a user or the server.
fn has_date_of_policy(task: &Task) -> bool {
    let details = &task.details;
    task.due_on.is_some()
        && (!task.clauses.is_empty()
            || [SUBMIT_PAPERS, PROVIDE_PAPERS, APPROVE_PAPER, SIGN_REPORT]
                .contains(&task.code.as_str()))
        && details.set_by_panel != Some(true)
        && details.due_set_by.is_none()
}

fn only_own(task: &Task, pointer: &str) -> Result<(), ServiceError> {
    let message = "This can be changed only for a task that staff have added or imported.";
    if is_own(task) { Ok(()) } else { Err(ServiceError::invalid(pointer, "not_allowed", message)) }
}

/// Finds the person to whom a request assigns a task. Also returns the field that names them.
pub(super) async fn assignee(
    context: &CouncilContext,
    named: PersonKey,
) -> Result<(Person, &'static str), ServiceError> {
    let pointer = match named {
        PersonKey::Id(_) => "/assigneeId",
        PersonKey::Reference(_) => "/assigneeRef",
    };
    Ok((find(context, named, pointer).await?, pointer))
}

/// Changes who does a task, and when.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if it is not open;
/// [`ServiceError::Invalid`] if the person does not exist, or for a due date that the policy sets.
pub async fn update(
    context: &CouncilContext,
    id: TaskId,
    admits: Admits,
    changes: TaskChanges,
) -> Result<Task, ServiceError> {
    check_change(context, &load_any(context, id).await?).await?;
    let assignee = match changes.assignee {
        Some(Some(named)) => Some(Some(assignee(context, named).await?)),
        Some(None) => Some(None),
        None => None,
    };
    let today = context.services.today();
    let (remind_on, due_on, reason) = (changes.remind_on, changes.due_on, changes.reason);
    let (description, role) = (changes.description, changes.responsible_role);
    description.as_deref().map(described).transpose()?;
    if let Some(role) = &role {
        known_code(context.policy(today)?, "roles", "/responsibleRole", role)?;
    }
    let work = context.work();
    work.write(async move |unit| {
        let mut task = load_in_txn(unit, id, &admits).await?;
        let case = match task.case_id {
            Some(case_id) => case_get(unit.tx, unit.council, unit.scope, case_id).await?,
            None => None,
        };
        let by = unit.caller.actor.id.clone();
        apply_move(&mut task, TaskMove::Edit)?;
        if let Some(due_on) = due_on.filter(|due_on| *due_on != task.due_on) {
            if has_date_of_policy(&task) {
                let message = "The council's policy sets the due date of this task.";
                return Err(ServiceError::invalid("/dueOn", "set_by_policy", message));
            }
            note_delay(&mut task, due_on, &by, reason.clone());
            task.details.due_set_by = Some(by);
        }
        if let Some(named) = &assignee {
            if let Some((person, pointer)) = named
                && task.assignee_id != Some(person.id)
            {
                at_work(person, today, pointer)?;
            }
            assign(&mut task, named.as_ref().map(|(person, _)| person), case.as_ref());
        }
        if description.is_some() && description != task.details.description {
            only_own(&task, "/description")?;
            task.details.description = description;
        }
        if role.is_some() && role != task.responsible_role {
            only_own(&task, "/responsibleRole")?;
            task.responsible_role = role;
        }
        if remind_on.flatten().is_some_and(|day| day < today && Some(day) != task.remind_on) {
            let message = "The day of the reminder has passed. Choose today or a later day.";
            return Err(ServiceError::invalid("/remindOn", "in_the_past", message));
        }
        task.remind_on = remind_on.unwrap_or(task.remind_on);
        task.set_due_on(due_on.unwrap_or(task.due_on));
        store_change_in_txn(unit, task, reason).await
    })
    .await
}

/// Cancels a task that is no longer needed.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if it is not open, or this caller
/// cannot drop it.
pub async fn cancel(
    context: &CouncilContext,
    id: TaskId,
    admits: Admits,
    reason: String,
) -> Result<Task, ServiceError> {
    let today = context.services.today();
    let found = load_any(context, id).await?;
    if context.caller.rights.has(Right::ActionsWrite) {
        check_closing(context, &found, today).await?;
    } else if !is_officers_request(&context.caller, &found) {
        let message = "You can take back only what you have asked for.";
        return Err(ServiceError::invalid("", "post_not_held", message));
    }
    refuse_blank(&reason, "/reason", "Say why it is dropped.")?;
    let (work, letters) = (context.work(), LetterActions::of(context.policy(today)?));
    work.write(async move |unit| {
        let mut task = load_in_txn(unit, id, &admits).await?;
        cancellable(&task)?;
        may_cancel(unit.caller, &task)?;
        let (why, by) = (Some(reason.clone()), unit.caller.actor.id.clone());
        apply_move(&mut task, TaskMove::Cancel)?;
        task.details.cancelled_because = Some(reason);
        task.details.cancelled_by = Some(by);
        letters.follow_in_txn(unit, &task).await?;
        store_change_in_txn(unit, task, why).await
    })
    .await
}

/// Escalates an open task: a notice asks a role to see to it. The default is the role to which the policy reports it.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if it is not open, or is a notice;
/// [`ServiceError::Invalid`] for an unknown role, or if none is known.
pub async fn escalate(
    context: &CouncilContext,
    id: TaskId,
    admits: Admits,
    to: Option<Code>,
    reason: String,
) -> Result<Task, ServiceError> {
    let today = context.services.today();
    let found = load_any(context, id).await?;
    let Some(to) = to.or_else(|| reported_to(&found)) else {
        let message = "The policy names no role for this, so the request must name one.";
        return Err(ServiceError::invalid("/to", "required", message));
    };
    known_code(context.policy(today)?, "roles", "/to", &to)?;
    refuse_blank(&reason, "/reason", "Say why it is escalated.")?;
    let code = Code::new(ESCALATED).map_err(|_| ServiceError::NotFound)?;
    let work = context.work();
    work.write(async move |unit| {
        let mut task = load_in_txn(unit, id, &admits).await?;
        escalatable(&task)?;
        let by = unit.caller.actor.id.clone();
        let entry = Escalation { on: today, to: to.clone(), by, reason: reason.clone() };
        apply_move(&mut task, TaskMove::Edit)?;
        if task.details.escalations.iter().flatten().any(|it| *it == entry) {
            let message = "You have escalated it to this post today, for the same reason.";
            return Err(ServiceError::invalid("/to", "repeated", message));
        }
        task.details.escalations.get_or_insert_default().push(entry);
        let why = Some(reason.clone());
        let task = store_change_in_txn(unit, task, why).await?;
        let mut notice = notice(&task, code, today).with(|it| it.reason = Some(reason));
        (notice.responsible_role, notice.assignee_id) = (Some(to), None);
        let mut plan = engine::plan([task.clone()], unit.now);
        plan.add([notice]);
        engine::store_in_txn(unit, plan, None).await?;
        Ok(task)
    })
    .await
}

/// The role to which the policy reports a task.
fn reported_to(task: &Task) -> Option<Code> {
    let said = task.details.reported_to.as_ref()?;
    let text = said.as_str().or_else(|| said.as_array()?.first()?.as_str())?;
    Code::new(text).ok()
}

/// Refuses to cancel a ratification or a task on minutes, which a panel always needs.
pub(super) fn cancellable(task: &Task) -> Result<(), ServiceError> {
    let reason = match task.kind {
        _ if task.code == *RATIFY => "The decision requires this. Withdraw the decision instead.",
        FollowUpKind::Record | FollowUpKind::Distribution
            if ON_MINUTES.contains(&task.code.as_str()) =>
        {
            "The minutes cannot be dropped. If the decision is wrong, withdraw it instead."
        }
        _ => return Ok(()),
    };
    Err(ServiceError::Conflict(reason.into()))
}

/// Refuses anyone but the head of service who cancels a letter, record or distribution.
pub(crate) fn may_cancel(caller: &Caller, task: &Task) -> Result<(), ServiceError> {
    if matches!(task.kind, FollowUpKind::Action | FollowUpKind::Notice)
        || caller.rights.has_role(Role::HeadOfService)
    {
        return Ok(());
    }
    let reason = "The council's policy requires this. Only the head of service can drop it.";
    Err(ServiceError::Conflict(reason.into()))
}

pub(super) fn escalatable(task: &Task) -> Result<(), ServiceError> {
    if task.kind == FollowUpKind::Notice {
        return Err(ServiceError::Conflict("A notice cannot be escalated.".into()));
    }
    Ok(())
}

//! Checking tasks of a decision against the council's policy: whether one may be completed now, and which others arise
//! from it.

use chrono::NaiveDate;
use permanence_core::contract::fact;
use permanence_core::facts::FactValue;
use permanence_core::{Answer, Capability, FactName, Facts};
use permanence_service::ask::refuse_blocked;
use permanence_service::fact_sheet::FactSheet;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::TaskId;
use permanence_store::of_cases::distinct;
use permanence_store::{Conn, StoreError};

use super::record::{FollowUpKind, Task};
use super::service::{or_by_post, visible};
use super::store::{task_list_of_decision, task_list_of_decisions};
use crate::decisions::record::Decision;
use crate::decisions::store::{decision_get, decision_list_by_ids};

/// The decision that requires a task, with what is known about it.
pub(crate) struct TaskDecision {
    pub(crate) decision: Decision,
    /// All tasks of the decision.
    pub(crate) tasks: Vec<Task>,
    /// The facts of the decision, with those that its tasks record.
    pub(crate) facts: Facts,
}

/// Loads a task of any kind that is within the caller's scope, or is a task of the council for one of their posts.
pub(crate) async fn load_any(context: &CouncilContext, id: TaskId) -> Result<Task, ServiceError> {
    let read = async |conn: &mut Conn| visible(conn, &context.caller, id).await;
    or_by_post(context, id, context.services.store.read(read).await).await
}

/// As [`load_any`], but a task of another kind is not found.
pub(crate) async fn load(
    context: &CouncilContext,
    kind: FollowUpKind,
    id: TaskId,
) -> Result<Task, ServiceError> {
    let found = load_any(context, id).await?;
    if found.kind == kind { Ok(found) } else { Err(ServiceError::NotFound) }
}

/// Returns what is known about the decision that requires a task; `None` if it belongs to no decision.
pub(crate) async fn known(
    context: &CouncilContext,
    task: &Task,
) -> Result<Option<TaskDecision>, ServiceError> {
    let Some(decision_id) = task.decision_id else {
        return Ok(None);
    };
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| {
        let decision = decision_get(conn, council, decision_id).await?;
        let tasks = task_list_of_decision(conn, council, decision_id).await?;
        Ok::<_, ServiceError>((decision, tasks))
    };
    let (decision, tasks) = context.services.store.read(read).await?;
    let decision = decision.ok_or(StoreError::Corrupt("a follow-up without its decision"))?;
    let facts = facts_of(context, &decision, &tasks)?;
    Ok(Some(TaskDecision { decision, tasks, facts }))
}

pub(crate) fn facts_of(
    context: &CouncilContext,
    decision: &Decision,
    tasks: &[Task],
) -> Result<Facts, ServiceError> {
    let dictionary = context.policy(decision.decided_on)?.dictionary();
    let members = decision.facts.as_object().cloned().unwrap_or_default();
    // The decision also stores what the server knows and this council's rules do not read.
    let mut facts = FactSheet::default().read(&members, dictionary).clone().into_facts();
    let mut own = tasks.iter().filter(|one| one.decision_id == Some(decision.id));
    let approved = own.find_map(|one| one.details.approved_by_chair_on);
    add_decided(&mut facts, decision.decided_on, approved);
    Ok(facts)
}

/// Adds the facts that follow from any decision: it requires a letter, and its minutes await or have the chair's approval.
pub(super) fn add_decided(facts: &mut Facts, on: NaiveDate, approved_on: Option<NaiveDate>) {
    insert(facts, fact::LETTER_REQUESTED, FactValue::Boolean(true));
    insert(facts, fact::DECISION_DATE, FactValue::Date(on));
    insert(facts, fact::APPROVED_BY_CHAIR_ON, approved_on.map_or(FactValue::None, FactValue::Date));
}

pub(crate) fn insert(facts: &mut Facts, name: &str, value: FactValue) {
    if let Ok(name) = FactName::new(name) {
        facts.insert(name, value);
    }
}

/// Keeps only the findings of the clauses that require a task: the answer also covers all others.
pub(crate) fn only_about(task: &Task, answer: &mut Answer) {
    let own = &task.clauses;
    answer.findings.retain(|finding| finding.clauses.iter().any(|id| own.contains(id)));
}

/// Returns an error with the clauses if the policy does not allow that a task is completed on this day.
pub(crate) async fn refuse_forbidden(
    context: &CouncilContext,
    task: &Task,
    on: NaiveDate,
) -> Result<(), ServiceError> {
    forbidden(context, &[task], on).await?.pop().map_or(Ok(()), |(_, error)| Err(error))
}

/// Asks the policy about several tasks at once. Returns those that may not be completed on this day, each with its error.
pub(crate) async fn forbidden(
    context: &CouncilContext,
    tasks: &[&Task],
    on: NaiveDate,
) -> Result<Vec<(TaskId, ServiceError)>, ServiceError> {
    let ids = distinct(tasks.iter().filter_map(|it| it.decision_id));
    if ids.is_empty() {
        return Ok(Vec::new());
    }
    let read = context.read(async |conn, council| {
        Ok((
            decision_list_by_ids(conn, council, &ids).await?,
            task_list_of_decisions(conn, council, &ids).await?,
        ))
    });
    let (decisions, all_tasks) = read.await?;
    let tasks: Vec<&Task> = tasks.iter().copied().filter(|it| it.decision_id.is_some()).collect();
    let mut questions = Vec::new();
    for task in &tasks {
        let decision = decisions.iter().find(|it| Some(it.id) == task.decision_id);
        let decision = decision.ok_or(StoreError::Corrupt("a follow-up without its decision"))?;
        let mut facts = facts_of(context, decision, &all_tasks)?;
        if task.kind == FollowUpKind::Distribution {
            insert(&mut facts, fact::DISTRIBUTED_ON, FactValue::Date(on));
        }
        questions.push(facts);
    }
    let answers = context.ask_each(Capability::FollowUp, on, questions).await?;
    let policy = context.policy(on)?;
    let refusal = |(task, mut answer): (&Task, Answer)| {
        only_about(task, &mut answer);
        Some((task.id, refuse_blocked(policy, [&answer], "/completedOn").err()?))
    };
    Ok(tasks.into_iter().zip(answers).filter_map(refusal).collect())
}

/// Whether the chair has approved the minutes of this task.
pub(crate) fn is_approved(record: &Task) -> bool {
    record.details.approved_by_chair_on.is_some()
}

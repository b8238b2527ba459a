//! Imports a council's own table of actions, each row of which becomes a task.
//! A row is matched to a stored task by its id or its text.
//! Each task keeps the values of its row, so that a later import applies only the changed cells and never overwrites a user's edit.

use chrono::NaiveDate;
use permanence_cases::imported::IMPORT_UNDONE;
use permanence_cases::record::CaseStatus;
use permanence_core::Code;
use permanence_panel::people::record::Person;
use permanence_panel::tasks::own::{StandaloneTask, assign, is_own};
use permanence_panel::tasks::record::{Task, TaskState};
use permanence_panel::tasks::store::NO_DAY;
use permanence_returns::format::Table;
use permanence_returns::report::{Action, Severity};
use permanence_service::ServiceError;
use permanence_store::ids::PersonId;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::ChildChanges;
use super::decisions::listed;
use super::kinds::{REFERENCE, TableKind};
use super::mapping::key;
use super::records::TableRecord;
use super::row::Row;

const TEXT: &str = "description";
const OWNER: &str = "owner";
const ROLE: &str = "responsibleRole";
const DUE: &str = "dueOn";
const STATUS: &str = "status";
const DONE: &str = "completedOn";

pub(super) const KIND: TableKind = TableKind {
    table: Table::Actions,
    required: &[REFERENCE, TEXT],
    optional: &["id", OWNER, ROLE, DUE, STATUS, DONE],
    content: &[TEXT],
    ignored: &[],
};

/// The values of one row. They are also stored in the task, for comparison with the next import.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct TaskRowValues {
    id: Option<String>,
    description: String,
    assignee_id: Option<PersonId>,
    responsible_role: Option<Code>,
    due_on: Option<NaiveDate>,
    status: TaskState,
    completed_on: Option<NaiveDate>,
}

impl TaskRowValues {
    fn is_same_row(&self, other: &Self) -> bool {
        match (&self.id, &other.id) {
            (Some(one), Some(other)) => one == other,
            _ => self.has_same_text(other) && self.due_on == other.due_on,
        }
    }

    /// Takes the values of empty cells from the `last` import of the row, so that an empty cell changes nothing.
    fn fill_from(&mut self, last: &Self, row: &Row) {
        self.id = self.id.take().or_else(|| last.id.clone());
        self.assignee_id = self.assignee_id.or(last.assignee_id);
        self.responsible_role = self.responsible_role.take().or(last.responsible_role.clone());
        self.due_on = self.due_on.or(last.due_on);
        if !row.has(DONE) && (!row.has(STATUS) || self.status == last.status) {
            (self.status, self.completed_on) = (last.status, last.completed_on);
        }
    }

    fn has_same_text(&self, other: &Self) -> bool {
        (self.id.is_none() || other.id.is_none())
            && key(&self.description) == key(&other.description)
    }
}

pub(super) fn plan(child: &mut ChildChanges<'_>, rows: &mut [Row]) -> Result<(), ServiceError> {
    let run = child.run;
    let with_row = |task: Task| {
        let last = TaskRowValues::deserialize(task.details.marks.imported_row.as_ref()?).ok()?;
        let is_undone = task.details.cancelled_because.as_deref() == Some(IMPORT_UNDONE);
        (is_own(&task) && !is_undone).then_some((task, last))
    };
    let stored = child.history.current("action")?.into_iter();
    let mut stored: Vec<(Task, TaskRowValues)> = stored.filter_map(with_row).collect();
    let mut given: Vec<(TaskRowValues, Option<&Person>, &mut Row)> = Vec::new();
    for row in rows {
        let owner = row.person(OWNER, &run.staff);
        let Some(new) = read(child, row, owner)? else { continue };
        if given.iter().any(|(other, ..)| other.is_same_row(&new)) {
            let message = "An earlier row has the same id, or the same text and due date. If both are right, give each its own `id`.";
            row.refuse(TEXT, "row_repeated", message);
        } else {
            given.push((new, owner, row));
        }
    }
    // If a table has reused an id, several tasks have it, and the row belongs to the latest.
    let mut take = |new: &TaskRowValues| {
        stored.iter().rposition(|(_, last)| last.is_same_row(new)).map(|at| stored.remove(at))
    };
    let same: Vec<_> = given.iter().map(|(new, ..)| take(new)).collect();
    stored.sort_by_key(|(task, _)| task.status != TaskState::Open);
    for ((mut new, owner, row), same) in given.into_iter().zip(same) {
        // A row with the text of a finished task and another due date is a new task.
        let is_moved = |(_, it): &(Task, TaskRowValues)| {
            it.has_same_text(&new) && (it.status == TaskState::Open || new.due_on.is_none())
        };
        let found = same.or_else(|| stored.iter().position(is_moved).map(|at| stored.remove(at)));
        let found = found.filter(|(old, last)| {
            let has_new_day = ![None, last.due_on, old.due_on].contains(&new.due_on);
            !(is_ended_by_user(child, old) && new.status == TaskState::Open && has_new_day)
        });
        let mut task = match found {
            Some((old, last)) => {
                new.fill_from(&last, row);
                let task = changed(child, old.clone(), &last, &new, owner, row);
                if task == old && last.id == new.id {
                    continue;
                }
                Task { version: old.version + 1, updated_at: run.now, ..task }
            }
            None => match created(child, &new, owner, row)? {
                Some(task) => task,
                None => continue,
            },
        };
        task.details.marks.imported_row = Some(json!(new));
        child.records.push(TableRecord::Task(task));
    }
    Ok(())
}

fn is_ended_by_user(child: &ChildChanges<'_>, task: &Task) -> bool {
    task.status != TaskState::Open && child.history.is_set_by_user(task.id.untyped(), "/status")
}

/// Reads a row. Returns `None` if it is refused.
fn read(
    child: &ChildChanges<'_>,
    row: &mut Row,
    owner: Option<&Person>,
) -> Result<Option<TaskRowValues>, ServiceError> {
    let policy = child.run.context.policy(child.run.today)?;
    let states = [TaskState::Open, TaskState::Completed, TaskState::Cancelled];
    let states = states.iter().filter_map(|it| Code::new(it.as_str()).ok());
    let status = row.code(STATUS, &states.collect::<Vec<_>>(), policy);
    let status = status.and_then(|code| TaskState::from_code(code.as_str()));
    let completed_on = row.day(DONE);
    if completed_on.is_some_and(|on| on > child.run.today) {
        row.refuse(DONE, "in_the_future", "The date of completion must not be in the future.");
    } else if completed_on.is_some() && status == Some(TaskState::Open) {
        row.refuse(DONE, "contradiction", "An open action cannot have a date of completion.");
    }
    let usual = completed_on.map_or(TaskState::Open, |_| TaskState::Completed);
    let content = TaskRowValues {
        id: row.id("id", 200),
        description: row.text(TEXT, 2_000).unwrap_or_default(),
        assignee_id: owner.map(|person| person.id),
        responsible_role: row.code(ROLE, &listed(policy, "roles"), policy),
        due_on: row.day(DUE),
        status: status.unwrap_or(usual),
        completed_on,
    };
    Ok((!row.is_refused()).then_some(content))
}

/// Builds the task for a new row. Returns `None` if the row cannot be stored.
fn created(
    child: &ChildChanges<'_>,
    new: &TaskRowValues,
    owner: Option<&Person>,
    row: &mut Row,
) -> Result<Option<Task>, ServiceError> {
    match (new.status, new.completed_on) {
        (TaskState::Open, _) if child.case.status == CaseStatus::Closed => {
            row.refuse(REFERENCE, "case_closed", "The case is closed, so it gets no new action.");
            return Ok(None);
        }
        // A guessed date of completion would distort the reports.
        (TaskState::Completed, None) => {
            let message = "The action was completed on an unknown day, so it is not stored.";
            row.warn(DONE, "action_finished", message);
            return Ok(None);
        }
        _ => {}
    }
    let task = StandaloneTask {
        about_booking: None,
        description: new.description.clone(),
        responsible_role: new.responsible_role.clone(),
        assignee: assignee(child, new, owner, row).cloned(),
        due_on: new.due_on,
    };
    let mut task = task.into_task(Some(&child.case), child.run.now)?;
    set_status(child, &mut task, new);
    Ok(Some(task))
}

/// Applies the cells that differ between the `last` and the `new` row to a task, unless a user has completed or cancelled it.
fn changed(
    child: &ChildChanges<'_>,
    mut task: Task,
    last: &TaskRowValues,
    new: &TaskRowValues,
    owner: Option<&Person>,
    row: &mut Row,
) -> Task {
    let is_ended = is_ended_by_user(child, &task);
    let mut follows = |column: &str, has_changed: bool, differs: bool| {
        if has_changed && differs && is_ended {
            row.keep_correction(column);
        }
        has_changed && differs && !is_ended
    };
    let text = task.details.description.clone().unwrap_or_default();
    let has_changed = last.description != new.description;
    if follows(TEXT, has_changed, text != new.description) {
        task.details.description = Some(new.description.clone());
    }
    if follows(DUE, last.due_on != new.due_on, task.due_on != new.due_on) {
        (task.due_on, task.due_key) = (new.due_on, new.due_on.unwrap_or(NO_DAY));
    }
    let has_changed = last.responsible_role != new.responsible_role;
    if follows(ROLE, has_changed, task.responsible_role != new.responsible_role) {
        task.responsible_role.clone_from(&new.responsible_role);
    }
    let has_changed = (last.status, last.completed_on) != (new.status, new.completed_on);
    let differs = task.status != new.status
        || new.completed_on.is_some_and(|on| task.completed_on != Some(on));
    if follows(STATUS, has_changed, differs) {
        set_status(child, &mut task, new);
    }
    let has_changed = last.assignee_id != new.assignee_id;
    if follows(OWNER, has_changed, task.assignee_id != new.assignee_id) {
        assign(&mut task, assignee(child, new, owner, row), Some(&child.case));
    }
    task
}

/// The person to assign the task to: the row's owner, unless they have left and the task is still open.
fn assignee<'p>(
    child: &ChildChanges<'_>,
    new: &TaskRowValues,
    owner: Option<&'p Person>,
    row: &mut Row,
) -> Option<&'p Person> {
    if new.status == TaskState::Open && owner.is_some_and(|it| child.run.staff.has_left(it)) {
        row.warn(OWNER, "person_left", "This person has left, so the action goes to its role.");
        return None;
    }
    let is_other = |it: &Person| it.roles.is_empty() && it.reference != child.case.social_worker;
    if new.status == TaskState::Open && owner.is_some_and(is_other) {
        let message = "This person is not the child's social worker, and sees the action only if their role shows them the case. It is also on the list of its responsible role.";
        row.note(OWNER, "owner_not_worker", message, Severity::Warning, Action::KeptAsItStands);
    }
    owner
}

/// Sets the status of a task from its row. A task that becomes completed without a date counts as completed today.
fn set_status(child: &ChildChanges<'_>, task: &mut Task, new: &TaskRowValues) {
    task.forget_completion();
    task.details.cancelled_because = None;
    task.status = new.status;
    match new.status {
        TaskState::Open => {}
        TaskState::Completed => {
            task.completed_on = new.completed_on.or(Some(child.run.today));
            task.completed_by = Some(child.run.context.caller.actor.id.clone());
        }
        TaskState::Cancelled => {
            task.details.cancelled_because = Some("cancelled_in_table".to_owned());
        }
    }
}

//! Drafts the filing tasks that a policy requires: putting a decision or minutes on the file of a child or their carers, in the council's case system.

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_core::rulebook::{FiledDocument, FiledOn, Filing, Policy};

use super::corrections::due_after;
use super::record::{FollowUpKind, Task, TaskDetails, TaskState};
use super::service::Draft;
use crate::bookings::record::is_about_carers;

/// The rulebook's filing entry for a task's code, if it has one.
pub(crate) fn entry<'a>(policy: &'a Policy, code: &Code) -> Option<&'a Filing> {
    policy.rulebook.filing.iter().find(|it| *code == *it.code())
}

/// The tasks to file a document of a request. `asked` are those that the rules create, and `from` is the day from which they are due.
pub(crate) fn required(
    policy: &Policy,
    document: FiledDocument,
    asked: &[Draft],
    request: Option<&Code>,
    from: NaiveDate,
) -> Vec<Draft> {
    let has_carers = request.is_some_and(|it| is_about_carers(policy, it));
    let draft = |entry: &Filing| {
        let own = Draft::own(entry.code(), PANEL_ADMINISTRATOR, from)?;
        let mut draft = if policy.rulebook.rules.iter().any(|rule| rule.can_create(&own.code)) {
            asked.iter().find(|it| it.code == own.code)?.clone()
        } else {
            (entry.on == FiledOn::Child || has_carers).then_some(Draft { due_on: None, ..own })?
        };
        draft.kind = FollowUpKind::Record;
        draft.due_on = entry.within.and_then(|within| within.from(from)).or(draft.due_on);
        draft.responsible_role = entry.responsible.clone().or(draft.responsible_role);
        let more = entry.clauses.iter().filter(|id| !draft.clauses.contains(id));
        draft.clauses.extend(more.cloned().collect::<Vec<_>>());
        draft.details.marks.files_decision = (document == FiledDocument::Decision).then_some(true);
        Some(draft)
    };
    policy.rulebook.filing.iter().filter(|it| it.document == document).filter_map(draft).collect()
}

/// Adds the tasks to file a new decision to its other tasks.
/// Tasks to file the minutes are removed, because they wait for the approval.
pub(crate) fn with_decision(
    policy: &Policy,
    mut drafts: Vec<Draft>,
    request: Option<&Code>,
    decided_on: NaiveDate,
) -> Vec<Draft> {
    let mut filing = required(policy, FiledDocument::Decision, &drafts, request, decided_on);
    drafts.retain_mut(|draft| match filing.iter().position(|it| it.code == draft.code) {
        Some(place) => {
            *draft = filing.remove(place);
            true
        }
        None => entry(policy, &draft.code).is_none(),
    });
    drafts.append(&mut filing);
    drafts
}

pub(crate) fn files_decision(details: &TaskDetails) -> bool {
    details.marks.files_decision == Some(true)
}

/// The task to file a document again, because it has changed since the task `filed` was completed.
pub(crate) fn again(filed: &Task, today: NaiveDate) -> Draft {
    let mut details = TaskDetails::default();
    details.marks.files_decision = filed.details.marks.files_decision;
    Draft {
        kind: FollowUpKind::Record,
        code: filed.code.clone(),
        responsible_role: filed.responsible_role.clone(),
        due_on: Some(due_after(today)),
        clauses: filed.clauses.clone(),
        details,
    }
}

/// The tasks to file the note of a changed decision again.
/// `tasks` are the decision's tasks; a filing that is still open needs no second task.
pub(crate) fn of_changed_decision(tasks: &[Task], today: NaiveDate) -> Vec<Draft> {
    let mut drafts: Vec<Draft> = Vec::new();
    let own = || tasks.iter().filter(|it| files_decision(&it.details));
    for filed in own().filter(|it| it.status == TaskState::Completed) {
        let is_asked = own().any(|it| it.is_open() && it.code == filed.code);
        if !is_asked && drafts.iter().all(|it| it.code != filed.code) {
            drafts.push(again(filed, today));
        }
    }
    drafts
}

//! Finds out who closed a task, and applies a [`Verdict`] to a task: cancels, completes, reopens, dates or assigns it.

use chrono::NaiveDate;
use serde_json::json;

use super::Verdict;
use crate::calendar::london;
use crate::contract::record::RecordKind;
use crate::ids::Ids;
use crate::panel::{Task, TaskState};

/// The user id under which the server does its own work.
pub const SERVER: &str = "system:jobs";

/// Replaces a missing due date when sorting.
pub const NO_DAY: NaiveDate = match NaiveDate::from_ymd_opt(9999, 12, 31) {
    Some(day) => day,
    None => NaiveDate::MAX,
};

/// Who completed or cancelled a task.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Closer {
    /// A person, or a client of the API.
    User,
    /// A record of this kind shows that the work was done.
    Record(RecordKind),
    /// The server, which has done the work or no longer needs it.
    Server,
}

impl<I: Ids> Task<I> {
    /// Who closed it; `None` while it is open.
    pub fn closer(&self) -> Option<Closer> {
        Some(match (self.status, self.details.completed_by_record) {
            (TaskState::Open, _) => return None,
            (TaskState::Completed, Some(kind)) => Closer::Record(kind),
            (TaskState::Completed, None) if self.completed_by.as_deref() == Some(SERVER) => {
                Closer::Server
            }
            (TaskState::Cancelled, _) if self.details.cancelled_by.is_none() => Closer::Server,
            _ => Closer::User,
        })
    }

    /// Whether the server has cancelled it.
    pub fn is_dropped(&self) -> bool {
        self.status == TaskState::Cancelled && self.closer() == Some(Closer::Server)
    }

    /// The day of its last change in England, which for a closed task is the day on which it was closed.
    pub fn changed_on(&self) -> NaiveDate {
        london::local(self.updated_at).date()
    }

    /// Marks it as completed by a record of this kind and date.
    pub fn complete_by_record(&mut self, kind: RecordKind, on: NaiveDate) {
        let name = json!(kind).as_str().unwrap_or_default().replace('_', " ");
        self.status = TaskState::Completed;
        self.completed_on = Some(on);
        self.completed_by = Some(SERVER.to_owned());
        self.note = Some(format!("Completed by the {name} of {}.", on.format("%-d %B %Y")));
        self.details.completed_by_record = Some(kind);
    }

    /// Sets the due date, and the date by which it is sorted.
    pub fn set_due_on(&mut self, on: Option<NaiveDate>) {
        (self.due_on, self.due_key) = (on, on.unwrap_or(NO_DAY));
    }

    /// A verdict that does not fit the task's status changes nothing.
    pub(super) fn apply(&mut self, verdict: Verdict<I>) {
        use TaskState::{Cancelled, Completed, Open};
        match (verdict, self.status) {
            (Verdict::Cancel(because), Open) => {
                (self.status, self.details.cancelled_because) = (Cancelled, Some(because));
            }
            (Verdict::Complete { on, by }, Open) => {
                (self.status, self.completed_on) = (Completed, Some(on));
                self.completed_by = Some(by);
            }
            (Verdict::DoneBy(kind, on), _) if self.is_open() || self.is_completed_by_record() => {
                self.complete_by_record(kind, on);
            }
            (Verdict::Reopen, Completed) => {
                self.forget_completion();
                self.status = Open;
            }
            (Verdict::Reopen, Cancelled) => {
                (self.status, self.details.cancelled_because) = (Open, None);
            }
            (Verdict::DueOn(on), Open) => self.set_due_on(on),
            (Verdict::Assign(person), Open) => self.assignee_id = person,
            _ => {}
        }
    }
}

//! A task with typed fields.

use std::ops::Deref;

use chrono::NaiveDate;
use serde_json::json;

use super::{Cause, Verdict};
use crate::calendar::london;
use crate::contract::record::RecordKind;
use crate::ids::Ids;
use crate::panel::{FollowUp, FollowUpDetails, FollowUpState};

/// The user id under which the server does its own work.
pub const SERVER: &str = "system:jobs";

/// Replaces a missing due date when sorting.
pub const NO_DAY: NaiveDate = match NaiveDate::from_ymd_opt(9999, 12, 31) {
    Some(day) => day,
    None => NaiveDate::MAX,
};

/// A task or a notice. Its typed fields are read once from the stored row, which it keeps, because a policy adds details of its own.
#[derive(Debug, Clone, PartialEq)]
pub struct Task<I: Ids> {
    row: FollowUp<I>,
    details: FollowUpDetails<I>,
    cause: Cause<I>,
}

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
    /// Why it exists.
    pub const fn cause(&self) -> &Cause<I> {
        &self.cause
    }

    /// What the server has noted with it.
    pub const fn details(&self) -> &FollowUpDetails<I> {
        &self.details
    }

    /// Whether it is neither completed nor cancelled.
    pub fn is_open(&self) -> bool {
        self.status == FollowUpState::Open
    }

    /// Who closed it; `None` while it is open.
    pub fn closer(&self) -> Option<Closer> {
        Some(match (self.status, self.details.completed_by_record) {
            (FollowUpState::Open, _) => return None,
            (FollowUpState::Completed, Some(kind)) => Closer::Record(kind),
            (FollowUpState::Completed, None) if self.completed_by.as_deref() == Some(SERVER) => {
                Closer::Server
            }
            (FollowUpState::Cancelled, _) if self.details.cancelled_by.is_none() => Closer::Server,
            _ => Closer::User,
        })
    }

    /// Whether the server has cancelled it.
    pub fn is_dropped(&self) -> bool {
        self.status == FollowUpState::Cancelled && self.closer() == Some(Closer::Server)
    }

    /// The day of its last change in England, which for a closed task is the day on which it was closed.
    pub fn changed_on(&self) -> NaiveDate {
        london::local(self.updated_at).date()
    }

    /// The stored form.
    pub fn into_row(self) -> FollowUp<I> {
        self.row
    }

    /// Changes the row, and reads the typed fields again.
    pub(super) fn edit(&mut self, change: impl FnOnce(&mut FollowUp<I>)) {
        change(&mut self.row);
        self.details = self.row.details();
        self.cause = Cause::of(&self.row, &self.details);
    }

    /// A verdict that does not fit the task's status changes nothing.
    pub(super) fn apply(&mut self, verdict: Verdict<I>) {
        use FollowUpState::{Cancelled, Completed, Open};
        let is_by_record = matches!(self.closer(), Some(Closer::Record(_)));
        match (verdict, self.status) {
            (Verdict::Cancel(because), Open) => self.edit(|row| {
                row.status = Cancelled;
                row.set_details(|it| it.cancelled_because = Some(because));
            }),
            (Verdict::Complete { on, by }, Open) => {
                (self.row.status, self.row.completed_on) = (Completed, Some(on));
                self.row.completed_by = Some(by);
            }
            (Verdict::DoneBy(kind, on), status) if status == Open || is_by_record => {
                self.edit(|row| row.complete_by_record(kind, on));
            }
            (Verdict::Reopen, Completed) => self.edit(|row| {
                row.forget_completion();
                row.status = Open;
            }),
            (Verdict::Reopen, Cancelled) => self.edit(|row| {
                row.status = Open;
                row.details.as_object_mut().map(|it| it.shift_remove("cancelledBecause"));
            }),
            (Verdict::DueOn(on), Open) => {
                (self.row.due_on, self.row.due_key) = (on, on.unwrap_or(NO_DAY));
            }
            (Verdict::Assign(person), Open) => self.row.assignee_id = person,
            _ => {}
        }
    }
}

impl<I: Ids> FollowUp<I> {
    /// Marks it as completed by a record of this kind and date.
    pub fn complete_by_record(&mut self, kind: RecordKind, on: NaiveDate) {
        let name = json!(kind).as_str().unwrap_or_default().replace('_', " ");
        self.status = FollowUpState::Completed;
        self.completed_on = Some(on);
        self.completed_by = Some(SERVER.to_owned());
        self.note = Some(format!("Completed by the {name} of {}.", on.format("%-d %B %Y")));
        self.set_details(|details| details.completed_by_record = Some(kind));
    }
}

impl<I: Ids> From<FollowUp<I>> for Task<I> {
    fn from(row: FollowUp<I>) -> Self {
        let details = row.details();
        Self { cause: Cause::of(&row, &details), details, row }
    }
}

impl<I: Ids> Deref for Task<I> {
    type Target = FollowUp<I>;

    fn deref(&self) -> &FollowUp<I> {
        &self.row
    }
}

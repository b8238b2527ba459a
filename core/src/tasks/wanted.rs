//! A task that the records call for, and the rule on whether it comes back after it was closed.

use chrono::{DateTime, Days, NaiveDate, Utc};

use super::{Cause, Closer, NO_DAY};
use crate::code::{ClauseId, Code};
use crate::ids::Ids;
use crate::panel::Task;
use crate::panel::{Booking, FollowUpKind, SITTING_OVER, TaskDetails, TaskState};

/// The time allowed for a task that the server creates.
pub const A_WEEK: Days = Days::new(7);

/// Whether a task comes back if it is closed while its cause lasts.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum ComesBack {
    /// Once it is closed, it is never created again.
    #[default]
    Never,
    /// Closing it removes its cause, so it is created again as soon as there is a new cause.
    AtOnce,
    /// It is created again a week after it was closed.
    AfterAWeek,
    /// It is created again a week after a completion, but not after a cancellation, which is the only way to decline the step.
    UnlessCancelled,
}

/// A task that the records call for. The fields without a comment are those of [`Task`].
#[derive(Debug, Clone, PartialEq)]
#[expect(missing_docs, reason = "`Task` explains them")]
pub struct WantedTask<I: Ids> {
    pub kind: FollowUpKind,
    pub code: Code,
    pub case_id: Option<I::Case>,
    pub booking_id: Option<I::Booking>,
    pub sitting_id: Option<I::Sitting>,
    pub decision_id: Option<I::Decision>,
    pub responsible_role: Option<Code>,
    pub assignee_id: Option<I::Person>,
    pub due_on: Option<NaiveDate>,
    pub clauses: Vec<ClauseId>,
    pub details: TaskDetails<I>,
    /// The day of its [`Cause::Condition`].
    pub occasion_on: Option<NaiveDate>,
    /// Whether it comes back.
    pub returns: ComesBack,
    /// Who closes the task when its cause ends. If the task is wanted again, the cause is back, so a task closed in this way does
    /// not prevent a new one.
    pub ended_by: Option<Closer>,
    /// A task that was closed before this day was for an earlier cause.
    pub since: Option<NaiveDate>,
    /// Whether these details replace those of the open task.
    pub updates_details: bool,
    /// Whether this due date replaces that of the open task. A date that is counted from today must not, or the task would never
    /// be overdue.
    pub updates_due_date: bool,
}

impl<I: Ids> WantedTask<I> {
    /// A task of the council without a role or a date, which never comes back.
    pub fn new(kind: FollowUpKind, code: Code) -> Self {
        Self {
            kind,
            code,
            case_id: None,
            booking_id: None,
            sitting_id: None,
            decision_id: None,
            responsible_role: None,
            assignee_id: None,
            due_on: None,
            clauses: Vec::new(),
            details: TaskDetails::default(),
            occasion_on: None,
            returns: ComesBack::Never,
            ended_by: None,
            since: None,
            updates_details: false,
            updates_due_date: false,
        }
    }

    /// Attaches the task to a booking on its present sitting.
    #[must_use]
    pub fn of_booking(self, booking: &Booking<I>) -> Self {
        Self {
            case_id: Some(booking.case_id),
            booking_id: Some(booking.id),
            sitting_id: Some(booking.sitting_id),
            ..self
        }
    }

    /// Attaches the task to the same records as another task.
    #[must_use]
    pub fn beside(self, task: &Task<I>) -> Self {
        let Task { case_id, booking_id, sitting_id, decision_id, .. } = *task;
        Self { case_id, booking_id, sitting_id, decision_id, ..self }
    }

    /// Sets whether the task comes back after it was closed.
    #[must_use]
    pub fn returning(self, returns: ComesBack) -> Self {
        Self { returns, ..self }
    }

    /// Changes its details.
    #[must_use]
    pub fn with(mut self, set: impl FnOnce(&mut TaskDetails<I>)) -> Self {
        set(&mut self.details);
        self
    }

    /// A new, open task.
    pub fn into_task(self, id: I::Task, now: DateTime<Utc>) -> Task<I> {
        let occasion_on = self.occasion_on;
        let this = self.with(|details| details.occasion_on = occasion_on.or(details.occasion_on));
        Task {
            id,
            kind: this.kind,
            code: this.code,
            case_id: this.case_id,
            booking_id: this.booking_id,
            sitting_id: this.sitting_id,
            decision_id: this.decision_id,
            responsible_role: this.responsible_role,
            due_on: this.due_on,
            due_key: this.due_on.unwrap_or(NO_DAY),
            assignee_id: this.assignee_id,
            remind_on: None,
            completed_on: None,
            completed_by: None,
            status: TaskState::Open,
            clauses: this.clauses,
            details: this.details,
            note: None,
            version: 1,
            created_at: now,
            updated_at: now,
        }
    }

    /// The due date of a new task, given the closed ones for the same work; `None` if there is to be no new task today.
    pub(super) fn due_after<'a>(
        &self,
        closed: impl Iterator<Item = &'a Task<I>> + Clone,
        today: NaiveDate,
    ) -> Option<Option<NaiveDate>>
    where
        I: 'a,
    {
        let mut counting = closed.filter(|task| self.counts(task));
        let Some(closed_on) = counting.clone().map(Task::changed_on).max() else {
            return Some(self.due_on);
        };
        let is_final = match self.returns {
            ComesBack::AtOnce => return Some(self.due_on),
            ComesBack::Never => true,
            ComesBack::AfterAWeek => false,
            ComesBack::UnlessCancelled => counting.any(|it| it.status == TaskState::Cancelled),
        };
        let back_on = closed_on.checked_add_days(A_WEEK).filter(|on| !is_final && *on <= today)?;
        // A due date from the policy is kept.
        let in_a_week = back_on.checked_add_days(A_WEEK).filter(|_| !self.updates_due_date);
        Some(self.due_on.max(in_a_week))
    }

    /// Whether a closed task has dealt with the present cause.
    fn counts(&self, task: &Task<I>) -> bool {
        // If the server cancelled a task because its cause was gone, it does not count. A notice that it cancelled because it
        // would have come too late does.
        let has_lapsed = matches!(task.cause(), Cause::Task(_))
            || task.details.cancelled_because.as_deref() == Some(SITTING_OVER);
        // Work that was done after the event counts, so correcting the event's date does not create the task again.
        let is_for_occasion = self.occasion_on.is_none_or(|on| {
            task.cause() == Cause::Condition(on)
                || (self.booking_id.is_none() && task.completed_on > Some(on))
        });
        (has_lapsed || !task.is_dropped())
            && task.closer() != self.ended_by
            && Some(task.changed_on()) >= self.since
            && is_for_occasion
    }
}

//! The task: work that follows from a booking or a decision. It is an action, a letter, a record, a distribution or a notice.

use chrono::{DateTime, NaiveDate, Utc};
use serde::{Deserialize, Serialize};

use super::TaskDetails;
use crate::code::{ClauseId, Code};
use crate::codes::codes;
use crate::evaluation;
use crate::ids::Ids;
use crate::life_cycle::{LifeCycle, TaskMove};

codes! {
    FollowUpKind: "Kind of follow-up.";
    Action = "action": "An action to carry out.",
    Letter = "letter": "A letter to send.",
    Record = "record": "A record to create in the case management system.",
    Distribution = "distribution": "A document to distribute.",
    Notice = "notice": "A notice to send, such as a reminder.",
}

impl From<evaluation::FollowUpKind> for FollowUpKind {
    fn from(kind: evaluation::FollowUpKind) -> Self {
        match kind {
            evaluation::FollowUpKind::Action => Self::Action,
            evaluation::FollowUpKind::Letter => Self::Letter,
            evaluation::FollowUpKind::Record => Self::Record,
            evaluation::FollowUpKind::Distribution => Self::Distribution,
            evaluation::FollowUpKind::Notice => Self::Notice,
        }
    }
}

codes! {
    TaskState: "Status of a follow-up.";
    Open = "open": "Not completed.",
    Completed = "completed": "Completed.",
    Cancelled = "cancelled": "Cancelled.",
}

impl TaskState {
    /// The status after a move; `None` if the move is not possible.
    pub fn after(self, wanted: TaskMove) -> Option<Self> {
        LifeCycle::after(self, wanted)
    }
}

codes! {
    FollowUpStatus: "Status of a follow-up as of a day. Completion on the due date is on time.";
    Open = "open": "Not completed; not past the due date.",
    Overdue = "overdue": "Not completed; past the due date.",
    CompletedOnTime = "completed_on_time": "Completed on time, or without a due date.",
    CompletedLate = "completed_late": "Completed after the due date.",
    Cancelled = "cancelled": "Cancelled.",
}

/// A task or a notice. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Task<I: Ids> {
    pub id: I::Task,
    /// Kind of task.
    pub kind: FollowUpKind,
    /// What is required, a code.
    pub code: Code,
    pub case_id: Option<I::Case>,
    pub booking_id: Option<I::Booking>,
    pub sitting_id: Option<I::Sitting>,
    /// Id of the decision that required the task.
    pub decision_id: Option<I::Decision>,
    /// Role responsible for it.
    pub responsible_role: Option<Code>,
    /// Due date.
    pub due_on: Option<NaiveDate>,
    /// The due date for sorting; 31 December 9999 if the task has none.
    pub due_key: NaiveDate,
    /// Id of the person who does it.
    #[serde(default)]
    pub assignee_id: Option<I::Person>,
    /// Date on which that person or role is reminded.
    #[serde(default)]
    pub remind_on: Option<NaiveDate>,
    /// Date of completion.
    pub completed_on: Option<NaiveDate>,
    /// User who completed it.
    pub completed_by: Option<String>,
    pub status: TaskState,
    /// Clauses that require it.
    pub clauses: Vec<ClauseId>,
    /// Further details.
    pub details: TaskDetails<I>,
    /// Note added at completion.
    pub note: Option<String>,
    /// Version, starting at 1; each change increments it.
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

impl<I: Ids> Task<I> {
    /// Its status as of a day. The same rule applies to all councils.
    pub fn status_on(&self, day: NaiveDate) -> FollowUpStatus {
        match (self.status, self.due_on, self.completed_on) {
            (TaskState::Cancelled, ..) => FollowUpStatus::Cancelled,
            (TaskState::Completed, Some(due), Some(done)) if done > due => {
                FollowUpStatus::CompletedLate
            }
            (TaskState::Completed, ..) => FollowUpStatus::CompletedOnTime,
            (TaskState::Open, Some(due), _) if day > due => FollowUpStatus::Overdue,
            (TaskState::Open, ..) => FollowUpStatus::Open,
        }
    }

    /// Whether it is neither completed nor cancelled.
    pub fn is_open(&self) -> bool {
        self.status == TaskState::Open
    }

    /// Whether a record completed it automatically, and not a user.
    pub fn is_completed_by_record(&self) -> bool {
        self.status == TaskState::Completed && self.details.completed_by_record.is_some()
    }

    /// Removes all that its completion recorded.
    pub fn forget_completion(&mut self) {
        (self.completed_on, self.completed_by, self.note) = (None, None, None);
        let details = &mut self.details;
        (details.sent_to, details.reference, details.evidence) = (None, None, None);
        details.completed_by_record = None;
        details.on_behalf.clear();
    }
}

//! The task record, its filter, and the codes of the tasks that the server itself creates.
//! A task is an action, a letter, a record, a distribution or a notice.

use chrono::{DateTime, Days, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_core::Code;
use permanence_core::contract::code::task::{AGREE_APOLOGIES, APPROVE_MINUTES, GIVE_ACCESS};
use permanence_core::contract::code::{MINUTES, SOCIAL_WORKER};
use permanence_core::panel::SentApologies;
pub use permanence_core::panel::{FollowUpKind, TaskState};
pub(crate) use permanence_core::tasks::of_task::{OVERDUE, REMINDER};
use permanence_service::fact_sheet::local_day;
use permanence_service::records::RecordIds;
use permanence_store::ids::{BookingId, CaseId, DecisionId, PersonId, SittingId};
use serde::{Deserialize, Serialize};

pub use permanence_service::records::Task;

pub(crate) type Cause = permanence_core::tasks::Cause<RecordIds>;
pub(crate) type WantedTask = permanence_core::tasks::WantedTask<RecordIds>;
pub(crate) type Verdict = permanence_core::tasks::Verdict<RecordIds>;
pub(crate) type Plan = permanence_core::tasks::Plan<RecordIds>;
pub type TaskDetails = permanence_core::panel::TaskDetails<RecordIds>;

/// The kinds of task that can be overdue: all except notices.
pub(crate) const TASKS: [FollowUpKind; 4] =
    [FollowUpKind::Action, FollowUpKind::Letter, FollowUpKind::Record, FollowUpKind::Distribution];

/// A task without a date is mentioned in a message this long after it arose.
const MENTION_AFTER: Days = Days::new(14);

/// Code of the notice about an escalated task.
pub(crate) const ESCALATED: &str = "escalated";

/// The codes of the notices that a task is overdue, has a reminder or was escalated.
pub(crate) const ABOUT_TASKS: [&str; 3] = [OVERDUE, REMINDER, ESCALATED];

/// The codes of the tasks to write, approve and distribute minutes.
pub(crate) const ON_MINUTES: [&str; 2] = [MINUTES, APPROVE_MINUTES];

/// The field of a task's details with the exception report that is to be signed or corrected.
pub const REPORT_ID: &str = "exceptionReportId";

/// The field of a standalone task's details with the booking that it is about.
/// Unlike the booking's own tasks, this task does not end with the booking.
pub const ABOUT_BOOKING: &str = "aboutBookingId";

/// Code of the task to check a new reader of a restricted case.
pub(crate) const CHECK_ACCESS: &str = "check_case_access";

/// Code of the task for a restricted child who is overdue, where no one above their social worker can see that.
pub(crate) const OVERSEE_CHILD: &str = "oversee_restricted_child";

/// Code of the task to check a sealed case whose records do not show an adoption any more.
pub(crate) const CHECK_SEAL: &str = "check_seal";

/// Code of the task for new cases that stay restricted, because the case system's list of restricted records has not cleared them.
pub(crate) const CHECK_WAITING: &str = "check_waiting_cases";

/// Code of the task to check the cases that an import has restricted.
pub(crate) const CHECK_IMPORTED: &str = "check_imported_restrictions";

/// The head of service's tasks about the restrictions of several cases. Reports do not count them.
pub const ABOUT_RESTRICTIONS: [&str; 2] = [CHECK_WAITING, CHECK_IMPORTED];

/// Code of the task to repair a regular import that has stopped.
pub const RESTORE_SYNC: &str = "restore_sync";

/// Code of the head of service's task to check restrictions and holds after the database was restored.
pub const CHECK_RESTORED: &str = "check_restored_protections";

/// The tasks about access that can be completed without access to the case.
pub(crate) const ACCESS_CHECKS: [&str; 2] = [CHECK_ACCESS, CHECK_SEAL];

/// The tasks that those who manage access get even if the case is hidden from them. Reports do not count them.
pub const ABOUT_ACCESS: [&str; 4] = [GIVE_ACCESS, CHECK_ACCESS, OVERSEE_CHILD, CHECK_SEAL];

/// Status by which a list of tasks is filtered. It has the statuses of the responses, and `completed` for both kinds of
/// completion.
#[dto(code)]
pub enum FollowUpStanding {
    /// Not completed, also if it is overdue.
    Open,
    /// Not completed, and past the due date.
    Overdue,
    /// Completed, on time or late.
    Completed,
    /// Completed on time, or without a due date.
    CompletedOnTime,
    /// Completed after the due date.
    CompletedLate,
    /// Cancelled.
    Cancelled,
}

/// Tasks for a person: those assigned to them, and unassigned ones for one of their roles.
/// The panel administrator also has the notices to send, and the tasks whose role no user can have.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ForPerson {
    /// The person, if the council has a record of them.
    pub person: Option<PersonId>,
    /// Roles of the person.
    pub roles: Vec<Code>,
}

/// Filter for a list of tasks; an empty field does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct TaskFilter {
    pub case_id: Option<CaseId>,
    pub booking_id: Option<BookingId>,
    pub sitting_id: Option<SittingId>,
    pub decision_id: Option<DecisionId>,
    pub status: Vec<FollowUpStanding>,
    /// Date as of which the status applies.
    pub today: NaiveDate,
    /// Tasks assigned to this person.
    pub assignee: Option<PersonId>,
    /// Tasks for a person, by assignment or by role.
    pub whose: Option<ForPerson>,
    pub role: Vec<Code>,
    pub code: Vec<Code>,
    /// Open tasks due before this date.
    pub overdue_on: Option<NaiveDate>,
    /// Tasks of these cases, and tasks without a case.
    pub only_cases: Option<Vec<CaseId>>,
}

impl TaskFilter {
    /// Whether the filter selects the tasks of one child. A sibling's task then cannot be listed in place of that child's.
    pub(crate) fn is_of_one_child(&self) -> bool {
        self.case_id.is_some() || self.booking_id.is_some() || self.decision_id.is_some()
    }

    /// Whether the filter is limited to no case, booking, decision or sitting.
    pub(crate) fn is_of_whole_council(&self) -> bool {
        !self.is_of_one_child() && self.sitting_id.is_none() && self.only_cases.is_none()
    }

    /// Splits the kinds into one group for each query.
    /// An index sorts only the tasks of one kind, so each kind is read separately, except for the few tasks of one child.
    pub(crate) fn read_together<'a>(
        &self,
        kinds: &'a [FollowUpKind],
    ) -> std::slice::Chunks<'a, FollowUpKind> {
        kinds.chunks(if self.is_of_one_child() { usize::MAX } else { 1 })
    }
}

/// A row of `job_runs`. It claims one subject for a job, so that the work is done only once.
#[derive(Debug, Clone, PartialEq)]
pub struct JobRun {
    /// Name of the job, or the code of the notice that it sends.
    pub job: String,
    pub subject: String,
    pub due_on: NaiveDate,
    /// Date for which the jobs were run.
    pub as_of: NaiveDate,
    pub ran_at: DateTime<Utc>,
    /// Code of the result.
    pub outcome: &'static str,
    pub details: serde_json::Value,
}

/// Whether legal advice and the chair's consent were obtained before minutes went to a recipient outside the panel.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Disclosure {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub legal_advice_taken: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub chair_consent: Option<bool>,
}

/// The earlier recipients with the new ones, each once.
pub(crate) fn joined(mut earlier: Vec<Code>, more: &[Code]) -> Vec<Code> {
    for role in more {
        if !earlier.contains(role) {
            earlier.push(role.clone());
        }
    }
    earlier
}

pub(crate) fn is_for_worker(task: &Task) -> bool {
    task.responsible_role.as_ref().is_some_and(|role| *role == *SOCIAL_WORKER)
}

/// The apologies that a task asks to agree.
/// The code is checked because a policy's own tasks may have a detail with the same name.
pub(crate) fn apologies_of(task: &Task) -> Option<&SentApologies> {
    task.details.apologies.as_ref().filter(|_| task.code == *AGREE_APOLOGIES)
}

/// Whether a task answers this person's own apologies, which they may read whatever their scope.
pub(crate) fn is_apology_of(task: &Task, person: &str) -> bool {
    apologies_of(task).is_some() && task.details.asked_by.as_deref() == Some(person)
}

/// Sets the day on which an email reminds of a new task that has no due date.
pub(super) fn note_mention(task: &mut Task) {
    if task.due_on.is_none() && TASKS.contains(&task.kind) {
        task.details.marks.mention_on = local_day(task.created_at).checked_add_days(MENTION_AFTER);
    }
}

//! The follow-up record: an action, a letter, a record, a distribution or a notice.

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

/// The kinds of follow-up that a person has to do, and that can be overdue.
pub(crate) const TASKS: [FollowUpKind; 4] =
    [FollowUpKind::Action, FollowUpKind::Letter, FollowUpKind::Record, FollowUpKind::Distribution];

/// A task without a date is mentioned in a message this long after it arose.
const MENTION_AFTER: Days = Days::new(14);

/// Code of the notice about an escalated follow-up.
pub(crate) const ESCALATED: &str = "escalated";

/// The codes of the notices that a follow-up is overdue, has a reminder or was escalated.
pub(crate) const ABOUT_TASKS: [&str; 3] = [OVERDUE, REMINDER, ESCALATED];

/// The codes of the tasks to write, approve and distribute minutes.
pub(crate) const ON_MINUTES: [&str; 2] = [MINUTES, APPROVE_MINUTES];

/// The member of a task's details with the exception report that is to be signed or corrected.
pub const REPORT_ID: &str = "exceptionReportId";

/// The member of a request's details with the booking that it is about. Unlike a task of that booking, it does not end with it.
pub const ABOUT_BOOKING: &str = "aboutBookingId";

/// A restricted case has a new reader.
pub(crate) const CHECK_ACCESS: &str = "check_case_access";

/// A restricted child is overdue, and no one above their social worker can see that.
pub(crate) const OVERSEE_CHILD: &str = "oversee_restricted_child";

/// The records of a sealed case no longer show an adoption.
pub(crate) const CHECK_SEAL: &str = "check_seal";

/// New cases stay restricted, because no good list of restricted records has cleared them.
pub(crate) const CHECK_WAITING: &str = "check_waiting_cases";

/// An import has restricted cases that staff could open before.
pub(crate) const CHECK_IMPORTED: &str = "check_imported_restrictions";

/// The head of service's tasks about the restrictions of several cases. Reports do not count them.
pub const ABOUT_RESTRICTIONS: [&str; 2] = [CHECK_WAITING, CHECK_IMPORTED];

/// The code of the task to mend a sync that has gone quiet.
pub const RESTORE_SYNC: &str = "restore_sync";

/// The head of service checks the protections that the destruction log has put back.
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

/// Follow-ups for a person: those assigned to them, and unassigned ones for one of their roles.
/// The panel administrator also has the notices to send, and the tasks whose role no user can have.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Whose {
    /// The person, if the council has a record of them.
    pub person: Option<PersonId>,
    /// Roles of the person.
    pub roles: Vec<Code>,
}

/// Filter for a list of follow-ups; an empty member does not restrict the list.
#[derive(Debug, Clone, Default)]
pub struct TaskFilter {
    pub case_id: Option<CaseId>,
    pub booking_id: Option<BookingId>,
    pub sitting_id: Option<SittingId>,
    pub decision_id: Option<DecisionId>,
    pub status: Vec<FollowUpStanding>,
    /// Date as of which the status applies.
    pub today: NaiveDate,
    /// Follow-ups assigned to this person.
    pub assignee: Option<PersonId>,
    /// Follow-ups for a person, by assignment or by role.
    pub whose: Option<Whose>,
    pub role: Vec<Code>,
    pub code: Vec<Code>,
    /// Open follow-ups due before this date.
    pub overdue_on: Option<NaiveDate>,
}

impl TaskFilter {
    /// Whether it names a record of one child, so that a sibling's follow-up cannot stand for theirs.
    pub(crate) fn is_of_one_child(&self) -> bool {
        self.case_id.is_some() || self.booking_id.is_some() || self.decision_id.is_some()
    }

    /// The kinds for each statement. An index sorts only those of one kind, but a child has few follow-ups.
    pub(crate) fn read_together<'a>(
        &self,
        kinds: &'a [FollowUpKind],
    ) -> std::slice::Chunks<'a, FollowUpKind> {
        kinds.chunks(if self.is_of_one_child() { usize::MAX } else { 1 })
    }
}

/// A run of a job, which claims each subject once.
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

/// What was obtained before minutes went to a recipient outside the panel.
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

/// The apologies that a task answers. A policy can give its own tasks details of that name.
pub(crate) fn apologies_of(task: &Task) -> Option<&SentApologies> {
    task.details.apologies.as_ref().filter(|_| task.code == *AGREE_APOLOGIES)
}

/// Whether a task answers this person's own apologies, which they may read whatever their scope.
pub(crate) fn is_apology_of(task: &Task, person: &str) -> bool {
    apologies_of(task).is_some() && task.details.asked_by.as_deref() == Some(person)
}

/// Notes on a new task without a date when a message mentions it.
pub(super) fn note_mention(task: &mut Task) {
    if task.due_on.is_none() && TASKS.contains(&task.kind) {
        task.details.marks.mention_on = local_day(task.created_at).checked_add_days(MENTION_AFTER);
    }
}

//! Works out why a task exists (its [`Cause`]), and whether two tasks are for the same work, so that none is created twice.

use chrono::NaiveDate;

use crate::contract::code::MINUTES;
use crate::contract::code::task::{APPROVE_MINUTES, FOR_EACH_POST};
use crate::ids::Ids;
use crate::panel::{FollowUpKind, Task};

/// The members of the details that name what a task is about: a sync, an email address or a hidden case.
const SUBJECTS: [&str; 3] = ["system", "recipient", "hiddenFrom"];

/// Why a task exists. It is worked out from the stored row, so tasks from every release have a cause.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Cause<I: Ids> {
    /// A state of the child's records that began on this day, such as an item without a decision.
    Condition(NaiveDate),
    /// A decision requires it.
    Decision,
    /// The policy requires it because a booking is on a sitting.
    Booking,
    /// It is a notice about this task.
    Task(I::Task),
    /// It is a step of this revision of a sitting's minutes, or files a child's part of it.
    Minutes(i64),
    /// It is a duty of the council, for the period from this day.
    Period(NaiveDate),
    /// The server has found a fault with this sync, person or role.
    Subject(String),
    /// A user asked for it, or it happens once.
    Other,
}

impl<I: Ids> Task<I> {
    /// Why it exists.
    pub fn cause(&self) -> Cause<I> {
        let details = &self.details;
        let is_of_sitting = self.case_id.is_none() && self.sitting_id.is_some();
        if let Some(id) = details.follow_up_id {
            Cause::Task(id)
        } else if let Some(on) = details.occasion_on {
            Cause::Condition(on)
        } else if self.decision_id.is_some() {
            Cause::Decision
        } else if (is_of_sitting && [MINUTES, APPROVE_MINUTES].contains(&self.code.as_str()))
            || (self.booking_id.is_some() && details.revision.is_some())
        {
            Cause::Minutes(details.revision.unwrap_or(1))
        } else if let Some(from) = details.period_from.filter(|_| self.case_id.is_none()) {
            Cause::Period(from)
        } else if let Some(subject) = self.subject() {
            Cause::Subject(subject.to_owned())
        } else if self.booking_id.is_some()
            && (self.kind == FollowUpKind::Notice || !self.clauses.is_empty())
        {
            Cause::Booking
        } else {
            Cause::Other
        }
    }

    /// What a task of the server is about. Other tasks have no subject, because a policy may use these member names for anything.
    fn subject(&self) -> Option<&str> {
        let details = self.clauses.is_empty().then_some(&self.details)?;
        let named = || SUBJECTS.into_iter().find_map(|name| details.other.get(name)?.as_str());
        details.subject.as_deref().or_else(named)
    }

    /// Whether both are for the same work, in any status.
    pub fn is_same_as(&self, other: &Self) -> bool {
        if (self.kind, &self.code, self.case_id, self.booking_id)
            != (other.kind, &other.code, other.case_id, other.booking_id)
        {
            return false;
        }
        let is_same_place =
            (self.sitting_id, self.decision_id) == (other.sitting_id, other.decision_id);
        let is_same_role = self.responsible_role == other.responsible_role;
        let is_same_day = self.due_on == other.due_on;
        match (self.cause(), other.cause()) {
            // Each role gets its own notice, and its own task to sign or approve.
            (Cause::Condition(_), Cause::Condition(_)) => {
                let is_for_each = self.kind == FollowUpKind::Notice
                    || FOR_EACH_POST.contains(&self.code.as_str());
                is_same_place && (is_same_role || !is_for_each)
            }
            (Cause::Period(_), Cause::Period(_)) => is_same_day,
            (own, theirs) if own != theirs => false,
            (Cause::Booking, _) => is_same_place && is_same_role && is_same_day,
            (Cause::Task(_), _) => is_same_day,
            (Cause::Subject(_), _) => true,
            _ => is_same_place,
        }
    }
}

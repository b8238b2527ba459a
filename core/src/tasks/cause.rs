//! Why a task exists, and whether two tasks are for the same work.

use chrono::NaiveDate;
use serde_json::Value;

use super::Task;
use super::duties::PERIOD_FROM;
use crate::contract::code::MINUTES;
use crate::contract::code::task::APPROVE_MINUTES;
use crate::contract::code::task::FOR_EACH_POST;
use crate::contract::record::day;
use crate::ids::Ids;
use crate::panel::{FollowUp, FollowUpDetails, FollowUpKind};

/// The detail that names a [`Cause::Subject`].
pub const SUBJECT: &str = "subject";

/// The same detail in the tasks about a sync, an email address and a hidden case.
const SUBJECTS: [&str; 4] = [SUBJECT, "system", "recipient", "hiddenFrom"];

/// Why a task exists. It follows from the stored row, so the tasks of every release have one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Cause<I: Ids> {
    /// A state of the child's records that began on this day, such as an item without a decision.
    Condition(NaiveDate),
    /// A decision requires it.
    Decision,
    /// The policy requires it because a booking is on a sitting.
    Booking,
    /// It is a notice about this task.
    Task(I::FollowUp),
    /// It is a step of this revision of a sitting's minutes.
    Minutes(i64),
    /// It is a duty of the council, for the period from this day.
    Period(NaiveDate),
    /// The server has found a fault with this sync, person or role.
    Subject(String),
    /// A user asked for it, or it happens once.
    Other,
}

impl<I: Ids> Cause<I> {
    pub(super) fn of(row: &FollowUp<I>, details: &FollowUpDetails<I>) -> Self {
        let detail = |name: &str| row.details.get(name);
        let is_notice = row.kind == FollowUpKind::Notice;
        let is_of_sitting = row.case_id.is_none() && row.sitting_id.is_some();
        let period = detail(PERIOD_FROM).and_then(day).filter(|_| row.case_id.is_none());
        // A policy can give its own details any name.
        let subject = SUBJECTS.into_iter().find_map(|name| detail(name)?.as_str());
        let subject = subject.filter(|_| row.clauses.is_empty());
        if let Some(id) = details.follow_up_id {
            Self::Task(id)
        } else if let Some(on) = details.occasion_on {
            Self::Condition(on)
        } else if row.decision_id.is_some() {
            Self::Decision
        } else if is_of_sitting && [MINUTES, APPROVE_MINUTES].contains(&row.code.as_str()) {
            Self::Minutes(detail("revision").and_then(Value::as_i64).unwrap_or(1))
        } else if let Some(from) = period {
            Self::Period(from)
        } else if let Some(subject) = subject {
            Self::Subject(subject.to_owned())
        } else if row.booking_id.is_some() && (is_notice || !row.clauses.is_empty()) {
            Self::Booking
        } else {
            Self::Other
        }
    }
}

impl<I: Ids> Task<I> {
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

//! Works out what a council's policy makes due for a booking on a day: notices to send, and the removal of the booking from its
//! sitting's list if papers are missing.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use serde_json::{Map, Value, json};

use super::{Booking, BookingStatus, FollowUpKind, Task, TaskState};
use crate::code::{ClauseId, Code};
use crate::contract::Output;
use crate::evaluation;
use crate::ids::Ids;
use crate::life_cycle::BookingMove;

/// Member of the notice about a removal that lists the missing papers.
const MISSING: &str = Output::MissingPapers.name();

/// The reason for cancelling a notice that had not been sent by the end of its sitting.
pub const SITTING_OVER: &str = "sitting_over";

/// A notice to one role that is not stored yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Notice {
    /// What it is about.
    pub code: Code,
    /// Role that receives it.
    pub to: Option<Code>,
    /// Due date.
    pub due_on: Option<NaiveDate>,
    /// Clauses that require it.
    pub clauses: Vec<ClauseId>,
    /// Further details from the policy.
    pub details: Map<String, Value>,
}

impl Notice {
    /// The notices for what a policy asks for: one for each role that receives it.
    pub fn all(asked: &evaluation::FollowUp, due_on: Option<NaiveDate>) -> Vec<Self> {
        let notice = |to| Self {
            code: asked.code.clone(),
            to,
            due_on,
            clauses: asked.clauses.clone(),
            details: asked.details.clone(),
        };
        match asked.to.is_empty() {
            true => vec![notice(None)],
            false => asked.to.iter().cloned().map(Some).map(notice).collect(),
        }
    }

    /// Whether the booking does not have this notice yet for its present sitting.
    pub fn is_new<I: Ids>(&self, known: &[Task<I>], booking: &Booking<I>) -> bool {
        !known.iter().any(|known| {
            known.kind == FollowUpKind::Notice
                && !known.is_void()
                && known.sitting_id == Some(booking.sitting_id)
                && (&known.code, &known.responsible_role, known.due_on)
                    == (&self.code, &self.to, self.due_on)
        })
    }
}

/// What a policy says about a booking as of a day. A booking that was removed is assessed as if it was still on the list,
/// which tells whether the removal was right.
#[derive(Debug, Clone, Copy)]
pub struct Assessment<'a> {
    /// Date of the assessment.
    pub as_of: NaiveDate,
    /// Date of the sitting.
    pub held_on: NaiveDate,
    /// The last day on which papers are in time.
    pub papers_due_on: Option<NaiveDate>,
    /// The required papers that have not arrived.
    pub missing_papers: Option<&'a [Code]>,
    /// The notices that the policy requires, each on its due date.
    pub notices: &'a [evaluation::FollowUp],
}

/// What is due for a booking.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Due {
    /// Notices that are to be sent.
    pub notices: Vec<Notice>,
    /// Whether the booking comes off the list, or back on it.
    pub list: Option<BookingMove>,
    /// Notices about the removal.
    pub removal: Vec<Notice>,
}

impl Due {
    /// What is due for a booking on the date of its assessment, apart from the tasks that it already has.
    pub fn of<I: Ids>(booking: &Booking<I>, known: &[Task<I>], assessment: Assessment<'_>) -> Self {
        let removal = assessment.notices.iter().find(|one| one.removes_from_list);
        let removal = removal.filter(|_| !booking.maintained_by_chair);
        let list = match (booking.status, removal) {
            (BookingStatus::Listed, Some(_)) => Some(BookingMove::Remove),
            (BookingStatus::RemovedFromList, None) => Some(BookingMove::Restore),
            (BookingStatus::Listed, None) => None,
            _ => return Self::default(),
        };
        // A notice that fell due while the booking was on the list is still due after its removal.
        let last =
            removal.and(assessment.papers_due_on).unwrap_or(assessment.as_of).min(assessment.as_of);
        let others = assessment.notices.iter().filter(|one| !one.removes_from_list);
        let sent = others.filter(|one| one.due_on.is_some_and(|due_on| due_on <= last));
        let notices = sent.flat_map(|one| Notice::all(one, one.due_on));
        Self {
            notices: notices.filter(|notice| notice.is_new(known, booking)).collect(),
            list,
            removal: removal
                .map(|one| removal_notices(booking, assessment, one))
                .unwrap_or_default(),
        }
    }

    /// Drops a return to the list, for an assessment of an earlier date: a booking that is off the list today may have been on it
    /// then.
    #[must_use]
    pub fn at_an_earlier_date(mut self) -> Self {
        self.list = self.list.filter(|wanted| *wanted != BookingMove::Restore);
        self
    }

    /// Codes of the notices, without those about a removal.
    pub fn codes(&self) -> BTreeSet<Code> {
        self.notices.iter().map(|notice| notice.code.clone()).collect()
    }

    /// Whether the booking comes off the list.
    pub fn removes(&self) -> bool {
        self.list == Some(BookingMove::Remove)
    }

    /// Whether nothing is due.
    pub fn is_empty(&self) -> bool {
        self.notices.is_empty() && self.list.is_none()
    }
}

impl<I: Ids> Task<I> {
    /// Whether the task was cancelled because its booking changed, so that it can become due again.
    fn is_void(&self) -> bool {
        let details = &self.details;
        self.status == TaskState::Cancelled
            && details.cancelled_by.is_none()
            && details.cancelled_because.as_deref() != Some(SITTING_OVER)
    }

    /// Whether it is a notice about the removal of its booking from the list.
    pub fn is_about_removal(&self) -> bool {
        self.kind == FollowUpKind::Notice && self.details.other.contains_key(MISSING)
    }
}

/// The notices about the removal of a booking, due on the first day on which it is off the list.
fn removal_notices<I: Ids>(
    booking: &Booking<I>,
    assessment: Assessment<'_>,
    asked: &evaluation::FollowUp,
) -> Vec<Notice> {
    if asked.to.is_empty() {
        return Vec::new();
    }
    let details = Map::from_iter([
        (MISSING.to_owned(), json!(assessment.missing_papers)),
        ("heldOn".to_owned(), json!(assessment.held_on)),
    ]);
    let first = assessment.papers_due_on.and_then(|day| day.succ_opt());
    let on = first.map_or(assessment.as_of, |day| day.max(booking.booked_on));
    Notice::all(&evaluation::FollowUp { details, ..asked.clone() }, Some(on))
}

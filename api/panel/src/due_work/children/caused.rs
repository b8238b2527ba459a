//! Follow-ups that depend on a condition, such as an item without a decision. Each is created once when the condition
//! arises, and cancelled when it no longer holds.

use chrono::{DateTime, Days, NaiveDate, Utc};
use permanence_core::contract::code::task::{OBTAIN_DECISION, SEAL_CASE, SUBMIT_PAPERS};
use permanence_core::contract::record::RecordKind;
use permanence_service::fact_sheet::local_day;

use super::file::File;
use crate::bookings::record::CASE_CLOSED;
use crate::follow_ups::record::{FollowUp, FollowUpKind, FollowUpState};
use crate::follow_ups::service::{Draft, Origin};

/// Why a task was cancelled whose cause is gone.
const NO_LONGER_NEEDED: &str = "no_longer_needed";

/// The time for each of the server's own steps.
pub(super) const A_WEEK: Days = Days::new(7);

/// Whether a follow-up comes back if a user closes it while its cause lasts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Returns {
    Never,
    /// Closing it removes its cause, so it is wanted again only for a new one.
    AtOnce,
    AfterAWeek,
    /// A week after a completion, but not after a cancellation: no other operation can decline the step.
    UnlessCancelled,
}

/// A follow-up that the records call for.
pub(super) struct Wanted {
    pub(super) draft: Draft,
    pub(super) origin: Origin,
    /// Date of its cause.
    pub(super) on: NaiveDate,
    pub(super) returns: Returns,
}

impl Wanted {
    /// Whether a follow-up was created for this cause, on any date.
    pub(super) fn is(&self, one: &FollowUp) -> bool {
        (one.kind, &one.code) == (self.draft.kind, &self.draft.code)
            && Origin::from(one) == self.origin
            && (one.kind != FollowUpKind::Notice
                || one.responsible_role == self.draft.responsible_role)
            && one.details().occasion_on.is_some()
    }

    /// Whether a follow-up that is not open has dealt with this occasion. One that was completed later than the occasion
    /// has, so the correction of a date does not repeat it.
    fn is_settled_by(&self, one: &FollowUp) -> bool {
        let details = one.details();
        let is_closed = one.status == FollowUpState::Completed || details.cancelled_by.is_some();
        let is_later = self.origin.booking_id.is_none() && one.completed_on > Some(self.on);
        // If a decision is wanted again, the one that completed the task was withdrawn.
        let is_undone = one.code == *OBTAIN_DECISION
            && details.completed_by_record == Some(RecordKind::Decision);
        self.is(one)
            && is_closed
            && !is_undone
            && (details.occasion_on == Some(self.on) || is_later)
    }

    /// The follow-up to create today, given those that have dealt with this occasion.
    fn draft_after(&self, settled: &[&FollowUp], today: NaiveDate) -> Option<Draft> {
        let mut draft = self.draft.clone().with(|details| details.occasion_on = Some(self.on));
        let Some(closed_on) = settled.iter().map(|one| local_day(one.updated_at)).max() else {
            return Some(draft);
        };
        let is_cancelled = settled.iter().any(|one| one.status == FollowUpState::Cancelled);
        let is_final = match self.returns {
            Returns::AtOnce => return Some(draft),
            Returns::Never => true,
            Returns::AfterAWeek => false,
            Returns::UnlessCancelled => is_cancelled,
        };
        let back_on = closed_on.checked_add_days(A_WEEK).filter(|on| !is_final && *on <= today)?;
        if draft.code != *SUBMIT_PAPERS {
            draft.due_on = draft.due_on.max(back_on.checked_add_days(A_WEEK));
        }
        Some(draft)
    }
}

/// Adds the wanted follow-ups that do not exist, and updates the dates of those that are open.
pub(super) fn create(tasks: &mut Vec<FollowUp>, wanted: &[Wanted], now: DateTime<Utc>) {
    for it in wanted {
        let open = tasks.iter_mut().find(|one| one.status == FollowUpState::Open && it.is(one));
        if let Some(open) = open {
            open.set_details(|details| details.occasion_on = Some(it.on));
            if it.returns != Returns::Never {
                open.add_details(it.draft.details.clone());
            }
            // The dates of a policy follow the facts. Those of the server stay, or a task would never be overdue.
            if let Some(due_on) = it
                .draft
                .due_on
                .filter(|_| !it.draft.clauses.is_empty() || it.draft.code == *SUBMIT_PAPERS)
            {
                (open.due_on, open.due_key) = (Some(due_on), due_on);
            }
        } else {
            let settled: Vec<&FollowUp> =
                tasks.iter().filter(|one| it.is_settled_by(one)).collect();
            let draft = it.draft_after(&settled, local_day(now));
            tasks.extend(draft.map(|draft| draft.into_follow_up(it.origin, now)));
        }
    }
}

/// Cancels the open follow-ups of this sort that are not wanted any more.
pub(super) fn cancel_others<'a>(
    tasks: impl Iterator<Item = &'a mut FollowUp>,
    wanted: &[Wanted],
    file: &File,
) {
    for one in tasks.filter(|one| one.status == FollowUpState::Open) {
        if one.details().occasion_on.is_some() && !wanted.iter().any(|it| it.is(one)) {
            let is_closure = !file.is_open() && one.code != *SEAL_CASE;
            cancel(one, if is_closure { CASE_CLOSED } else { NO_LONGER_NEEDED });
        }
    }
}

pub(super) fn cancel(one: &mut FollowUp, because: &str) {
    one.status = FollowUpState::Cancelled;
    one.set_details(|details| details.cancelled_because = Some(because.to_owned()));
}

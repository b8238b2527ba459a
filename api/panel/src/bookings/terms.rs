//! Which edition of the policy applies to a booking, and when its papers are due.
//!
//! The deadline never moves into the past, because that would take a child off the agenda whose papers were on time.

use chrono::NaiveDate;
use permanence_core::contract::NamedDay;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, task};
use permanence_core::rulebook::Policy;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Map, json};

use super::record::Booking;
use crate::sittings::deadlines::{edition_for, papers_due_on};
use crate::sittings::record::Sitting;
use crate::tasks::record::FollowUpKind;
use crate::tasks::service::Draft;

/// The names under which rules return the deadline for papers.
pub(crate) const PAPERS_DUE: [&str; 2] = ["paperworkDueAt", "paperworkDueOn"];

/// The edition of the policy that applies to a booking for as long as the booking exists.
pub(crate) fn edition<'a>(
    context: &'a CouncilContext,
    booking: &Booking,
    sitting: &Sitting,
) -> Result<&'a Policy, ServiceError> {
    edition_for(context, booking.booked_on, sitting.panel.as_str(), sitting.held_on)
}

pub(crate) fn papers_due(
    context: &CouncilContext,
    booking: &Booking,
    sitting: &Sitting,
) -> Option<NamedDay> {
    let panel = edition(context, booking, sitting).ok()?.panel(Some(sitting.panel.as_str()))?;
    panel.papers_due(booking.details.papers_due_as_for.unwrap_or(sitting.held_on))
}

/// Keeps the original deadline for papers when a booking moves to an earlier sitting whose own deadline has already come.
/// The kept deadline is never later than the new sitting.
/// Returns a notice for the administrator if a deadline was kept and has not passed.
pub(crate) fn keep_deadline(
    policy: &Policy,
    booking: &mut Booking,
    before: &Sitting,
    after: &Sitting,
    today: NaiveDate,
) -> Option<Draft> {
    let due = |day: NaiveDate| papers_due_on(policy, after.panel.as_str(), day);
    let (mut given, new) =
        (booking.details.papers_due_as_for.unwrap_or(before.held_on), due(after.held_on));
    let keeps = before.panel == after.panel && new < due(given) && new <= Some(today);
    while due(given) > Some(after.held_on)
        && let Some(earlier) = given.pred_opt().filter(|day| due(*day) >= Some(today))
    {
        given = earlier;
    }
    booking.details.papers_due_as_for = keeps.then_some(given);
    if !keeps {
        return None;
    }
    let details = Map::from_iter([("paperworkDueOn".to_owned(), json!(due(given)))]).into();
    let notice = Draft::own(task::DEADLINE_KEPT, PANEL_ADMINISTRATOR, today)?;
    (due(given) >= Some(today)).then_some(Draft { kind: FollowUpKind::Notice, details, ..notice })
}

//! The terms on which a case was booked: the edition that judges the booking, and the deadline for its papers.

use chrono::NaiveDate;
use permanence_core::contract::NamedDay;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, task};
use permanence_core::contract::record::day;
use permanence_core::rulebook::Policy;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Map, Value, json};

use super::record::Booking;
use crate::follow_ups::record::FollowUpKind;
use crate::follow_ups::service::Draft;
use crate::sittings::record::Sitting;

/// The member of a booking's details with the day of the sitting from which the deadline for its papers is counted.
const DEADLINE_FOR: &str = "papersDueAsFor";

/// The names under which rules give that deadline.
pub(crate) const PAPERS_DUE: [&str; 2] = ["paperworkDueAt", "paperworkDueOn"];

fn due_on(policy: &Policy, panel: &str, held_on: NaiveDate) -> Option<NaiveDate> {
    Some(policy.panel(Some(panel))?.papers_due(held_on)?.on)
}

/// The edition for what is booked on a day for a sitting: the one in force on that day. A new edition does not reach a sitting
/// whose papers it would make due before it began. The sitting's own edition applies if it gives more time, so that the deadline
/// which the sitting shows is never too late.
pub(crate) fn edition_for<'a>(
    context: &'a CouncilContext,
    booked_on: NaiveDate,
    (panel, held_on): (&str, NaiveDate),
) -> Result<&'a Policy, ServiceError> {
    let policy = context.policy(booked_on)?;
    let of_sitting = context.policy(held_on.max(booked_on))?;
    let deadlines = due_on(policy, panel, held_on).zip(due_on(of_sitting, panel, held_on));
    // A panel that a later edition adds can be booked ahead.
    if policy.panel(Some(panel)).is_none() || deadlines.is_some_and(|(own, shown)| own < shown) {
        return Ok(of_sitting);
    }
    let eve = policy.rulebook.edition.effective_from.and_then(|day| day.pred_opt());
    let Some((eve, due)) = eve.zip(due_on(policy, panel, held_on)) else { return Ok(policy) };
    let earlier = context.policy(eve)?;
    Ok(if due <= eve && due_on(earlier, panel, held_on) > Some(due) { earlier } else { policy })
}

/// The edition that judges a booking for its whole life.
pub(crate) fn edition<'a>(
    context: &'a CouncilContext,
    booking: &Booking,
    sitting: &Sitting,
) -> Result<&'a Policy, ServiceError> {
    edition_for(context, booking.booked_on, (sitting.panel.as_str(), sitting.held_on))
}

/// The later day from which the deadline for the papers is still counted, if the item is heard earlier.
pub(crate) fn kept_for(booking: &Booking) -> Option<NaiveDate> {
    booking.details.get(DEADLINE_FOR).and_then(day)
}

pub(crate) fn papers_due(
    context: &CouncilContext,
    booking: &Booking,
    sitting: &Sitting,
) -> Option<NamedDay> {
    let panel = edition(context, booking, sitting).ok()?.panel(Some(sitting.panel.as_str()))?;
    panel.papers_due(kept_for(booking).unwrap_or(sitting.held_on))
}

/// Keeps the deadline that was given, if that of the new day is earlier and has come. It is then the day of the sitting at the
/// latest. Returns the notice for the administrator if it does.
pub(crate) fn keep_deadline(
    policy: &Policy,
    booking: &mut Booking,
    (before, after): (&Sitting, &Sitting),
    today: NaiveDate,
) -> Option<Draft> {
    let due = |day: NaiveDate| due_on(policy, after.panel.as_str(), day);
    let (mut given, new) = (kept_for(booking).unwrap_or(before.held_on), due(after.held_on));
    let keeps = before.panel == after.panel && new < due(given) && new <= Some(today);
    while due(given) > Some(after.held_on)
        && let Some(earlier) = given.pred_opt().filter(|day| due(*day) >= Some(today))
    {
        given = earlier;
    }
    let Value::Object(details) = &mut booking.details else { return None };
    if !keeps {
        details.shift_remove(DEADLINE_FOR);
        return None;
    }
    details.insert(DEADLINE_FOR.to_owned(), json!(given));
    let details = Map::from_iter([("paperworkDueOn".to_owned(), json!(due(given)))]);
    let notice = Draft::own(task::DEADLINE_KEPT, PANEL_ADMINISTRATOR, today)?;
    (due(given) >= Some(today)).then_some(Draft { kind: FollowUpKind::Notice, details, ..notice })
}

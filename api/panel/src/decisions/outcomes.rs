//! The outcomes that the council's policy allows for a booking.

use permanence_core::contract::fact;
use permanence_core::life_cycle::BookingMove;
use permanence_core::outcomes::{AllowedOutcome, allowed};
use permanence_service::{CouncilContext, ServiceError};

use crate::bookings::item::Item;

/// The outcomes of a decision on the day of the sitting, which is its default date; none if the booking cannot be decided.
pub(crate) fn outcomes_of(
    context: &CouncilContext,
    item: &Item,
) -> Result<Vec<AllowedOutcome>, ServiceError> {
    if item.booking.status.after(BookingMove::Decide).is_none() {
        return Ok(Vec::new());
    }
    let decided_on = item.sitting.held_on;
    let policy = context.policy(decided_on)?;
    let mut sheet = item.facts(policy, decided_on)?;
    sheet.code(fact::FORUM, Some(&item.sitting.panel)).day(fact::DECIDED_ON, Some(decided_on));
    Ok(allowed(policy, &context.council.ask(decided_on, sheet.into_facts()).question))
}

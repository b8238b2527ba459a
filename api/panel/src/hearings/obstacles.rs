//! Finds the reasons why the policy would refuse an outcome whatever is entered in the decision's form, such as a missing paper or attendee.
//! The hearing shows them before the user fills in the form.

use itertools::Itertools as _;
use permanence_core::Capability;
use permanence_core::code::snake;
use permanence_core::contract::fact;
use permanence_core::outcomes::AllowedOutcome;
use permanence_service::{CouncilContext, Fault, ServiceError};

use crate::bookings::item::Item;
use crate::decisions::judgement::MEMBERS;
use crate::refusal::refuse;

/// The messages of those refusals for one outcome.
pub(super) async fn of_outcome(
    context: &CouncilContext,
    item: &Item,
    outcome: &AllowedOutcome,
) -> Result<Vec<String>, ServiceError> {
    let on = item.sitting.held_on;
    let policy = context.policy(on)?;
    let mut sheet = item.facts(policy, on)?;
    sheet
        .code(fact::FORUM, Some(&item.sitting.panel))
        .code(fact::OUTCOME, Some(&outcome.code))
        .day(fact::DECIDED_ON, Some(on));
    let answer = context.ask(Capability::Decision, on, sheet.into_facts()).await?;
    let Err(ServiceError::Refused(faults)) = refuse(policy, &[&answer], &MEMBERS, "") else {
        return Ok(Vec::new());
    };
    let is_of_records = |fault: &Fault| {
        let name = fault.pointer.strip_prefix("/facts/").map(snake);
        name.is_some_and(|it| [fact::OF_SITTING, fact::OF_BOOKING].concat().contains(&it.as_str()))
    };
    Ok(faults.into_iter().filter(is_of_records).map(|it| it.message).unique().collect())
}

//! Creates a task for each period of each repeating duty of a council, such as a yearly report, and completes it when the records show the duty as done.

use chrono::{Months, NaiveDate};
use permanence_core::Facts;
use permanence_core::rulebook::ProcessStep;
use permanence_core::tasks::duties::Records;
use permanence_service::{CouncilContext, ServiceError};

use super::done::Evidence;
use crate::tasks::engine::{self, Lock, Tally};

/// Periods that ended longer ago get no action: it is too late to do their duties.
const LOOK_BACK: Months = Months::new(12);

/// Updates the tasks for the council's duties as of a day.
pub(crate) async fn settle(
    context: &CouncilContext,
    as_of: NaiveDate,
) -> Result<Tally, ServiceError> {
    let (policy, mut tally) = (context.policy(as_of)?, Tally::default());
    if policy.rulebook.duties.is_empty() {
        return Ok(tally);
    }
    let since = as_of.checked_sub_months(LOOK_BACK).unwrap_or(as_of);
    // A period that ends within `LOOK_BACK` can have begun a year earlier, so older records are needed too.
    let evidence = since.checked_sub_months(LOOK_BACK).unwrap_or(since);
    let evidence = Evidence::load(context, policy, evidence).await?;
    let Some(began_on) = evidence.began_on else { return Ok(tally) };
    let settings = context.council.ask(as_of, Facts::default()).question.facts;
    let start = settings.date(ProcessStep::TRACKED_FROM).map_or(began_on, |day| day.max(began_on));
    let today = context.services.today();
    for duty in &policy.rulebook.duties {
        let mut records = Records::new(policy, duty, as_of);
        records.done_on = evidence.recorded(policy, duty);
        (records.activated_on, records.since) = (evidence.activated_on, since);
        records.start = match &duty.section {
            Some(section) => evidence.occupied_since(policy, section).map(|day| day.max(start)),
            None => Some(start),
        };
        let mut plan = engine::plan(evidence.actions_of(duty).cloned(), context.services.now());
        records.follow(&mut plan, today);
        tally.settle(context, Lock::Claims(today), plan).await?;
    }
    Ok(tally)
}

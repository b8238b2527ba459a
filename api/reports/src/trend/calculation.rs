//! Calculates the exact numbers of the trend.
//! It reads the children once, in batches, and keeps only the sums for each measure and month.

use permanence_core::weekly::{Practice, WaitLimits};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;

use super::child::Observer;
use super::coverage::{CoveredDays, Sources};
use super::months::Calendar;
use super::tally::Tallies;
use crate::audience::Audience;
use crate::children::{self, Batch};

/// The exact numbers, which not every reader may see.
#[derive(Debug, Clone)]
pub struct ExactTrend {
    pub calendar: Calendar,
    pub tallies: Tallies,
    pub covered: CoveredDays,
}

pub async fn count(
    context: &CouncilContext,
    audience: &Audience,
) -> Result<ExactTrend, ServiceError> {
    let today = context.services.today();
    let calendar = Calendar::before(today);
    let practice = Practice::of(context.policy(today)?);
    let limits = WaitLimits::of(&practice.ok_or(StoreError::Corrupt("the warnings of drift"))?);
    let totals = Totals {
        audience: audience.clone(),
        calendar,
        tallies: Tallies::default(),
        sources: Sources::default(),
    };
    let add = move |context: &CouncilContext, totals: &mut Totals, batch: Batch| {
        let dictionary = context.policy(today)?.dictionary();
        for child in &batch.children {
            let Some(past) = child.past(dictionary, today)? else { continue };
            let is_hidden = !totals.audience.may_single_out(&child.case);
            totals.sources.add(child, &past, today);
            for observation in Observer::observe(child, &past, &totals.calendar, limits)? {
                totals.tallies.add(observation, is_hidden);
            }
        }
        Ok(())
    };
    let Totals { calendar, tallies, sources, .. } =
        children::fold(context, audience, totals, add).await?;
    Ok(ExactTrend { calendar, tallies, covered: sources.covered(today) })
}

/// The sums so far, with what is needed to add a child to them.
struct Totals {
    audience: Audience,
    calendar: Calendar,
    tallies: Tallies,
    sources: Sources,
}

//! Calculates the exact numbers of the trend.
//! It reads the children once, in batches, and keeps only the sums for each measure and month.

use permanence_cases::facts::child::{Child, children_load};
use permanence_cases::merged::merged_into;
use permanence_core::weekly::{Practice, WaitLimits};
use permanence_drift::findings::store::cases_after;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use permanence_store::{CaseScope, StoreError};

use super::child::Observer;
use super::coverage::{CoveredDays, Sources};
use super::months::Calendar;
use super::tally::Tallies;
use crate::audience::Audience;

/// Number of cases read at a time. Other reads of the same thread wait meanwhile.
const BATCH_SIZE: i64 = 100;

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
    let (mut tallies, mut sources, mut after) = (Tallies::default(), Sources::default(), None);
    while let Some((last, children)) = batch_after(context, audience, after).await? {
        after = Some(last);
        let is_hidden: Vec<bool> =
            children.iter().map(|it| !audience.may_single_out(&it.case)).collect();
        let calendar = calendar.clone();
        let add = context.off_the_async_threads(move |context| {
            let dictionary = context.policy(today)?.dictionary();
            for (child, is_hidden) in children.iter().zip(is_hidden) {
                let Some(past) = child.past(dictionary, today)? else { continue };
                sources.add(child, &past, today);
                for observation in Observer::observe(child, &past, &calendar, limits)? {
                    tallies.add(observation, is_hidden);
                }
            }
            Ok((tallies, sources))
        });
        (tallies, sources) = add.await?;
    }
    Ok(ExactTrend { calendar, tallies, covered: sources.covered(today) })
}

/// The counted children among the next cases, and the last of these cases; `None` if there are no more.
async fn batch_after(
    context: &CouncilContext,
    audience: &Audience,
    after: Option<CaseId>,
) -> Result<Option<(CaseId, Vec<Child>)>, ServiceError> {
    let filter = audience.filter();
    let read = context.work().list(async move |conn, caller| {
        cases_after(conn, &caller.council, &CaseScope::all(), &filter, after, BATCH_SIZE).await
    });
    let mut cases = read.await?;
    let Some(last) = cases.last().map(|case| case.id) else { return Ok(None) };
    cases.retain(|case| audience.counts(case) && merged_into(case).is_none());
    let load =
        context.work().list(async move |conn, it| children_load(conn, &it.council, cases).await);
    let mut children = load.await?;
    children.retain(|child| !child.is_stated_carer());
    Ok(Some((last, children)))
}

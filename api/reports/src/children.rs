//! Reads the children whom a report counts, in batches, so that no report holds a whole council in memory.

use permanence_cases::facts::child::{Child, children_load};
use permanence_cases::record::Case;
use permanence_drift::findings::store::cases_after;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use permanence_store::{CaseScope, StoreError};

use crate::audience::Audience;

/// Number of cases read at a time. Other reads of the same thread wait meanwhile.
const BATCH_SIZE: i64 = 100;

/// Some of the cases that a report counts, open or closed. Merged duplicates are not among them.
pub(crate) struct Batch {
    pub children: Vec<Child>,
    /// The cases about carers, which count only in the figures of the panels.
    pub carers: Vec<Case>,
}

/// Adds each batch to `totals`, in the order of the cases' ids. `add` runs off the async threads.
pub(crate) async fn fold<T: Send + 'static>(
    context: &CouncilContext,
    audience: &Audience,
    mut totals: T,
    add: impl Fn(&CouncilContext, &mut T, Batch) -> Result<(), ServiceError> + Copy + Send + 'static,
) -> Result<T, ServiceError> {
    let mut after = None;
    while let Some((last, mut children)) = batch_after(context, audience, after).await? {
        after = Some(last);
        let compute = context.off_the_async_threads(move |context| {
            let carers = children.extract_if(.., |child| child.is_stated_carer());
            let carers = carers.map(|carer| carer.case).collect();
            add(context, &mut totals, Batch { children, carers })?;
            Ok(totals)
        });
        totals = compute.await?;
    }
    Ok(totals)
}

/// The last of the next cases, and the records of those that count; `None` if there are no more cases.
async fn batch_after(
    context: &CouncilContext,
    audience: &Audience,
    after: Option<CaseId>,
) -> Result<Option<(CaseId, Vec<Child>)>, ServiceError> {
    let audience = audience.clone();
    let read = context.work().list(async move |conn, caller| {
        let (council, filter) = (&caller.council, audience.filter());
        let mut cases =
            cases_after(conn, council, &CaseScope::all(), &filter, after, BATCH_SIZE).await?;
        let Some(last) = cases.last().map(|case| case.id) else { return Ok(None) };
        cases.retain(|case| audience.counts(case));
        Ok::<_, StoreError>(Some((last, children_load(conn, council, cases).await?)))
    });
    read.await
}

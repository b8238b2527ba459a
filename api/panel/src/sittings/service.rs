//! Reading sittings.

use chrono::NaiveDate;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::SittingId;

use super::record::{Sitting, SittingFilter, SittingPage};
use super::store::{sitting_get, sitting_list};

pub use permanence_service::Admits;

pub async fn get(context: &CouncilContext, id: SittingId) -> Result<Sitting, ServiceError> {
    let found = context.read(async |conn, council| sitting_get(conn, council, id).await);
    found.await?.ok_or(ServiceError::NotFound)
}

/// Lists sittings in date order. Also returns the cursor of the next page, if there is one.
pub async fn list(
    context: &CouncilContext,
    filter: SittingFilter,
    descending: bool,
    after: Option<(NaiveDate, SittingId)>,
    limit: u16,
) -> Result<(Vec<Sitting>, Option<(NaiveDate, SittingId)>), ServiceError> {
    let key = |sitting: &Sitting| (sitting.held_on, sitting.id);
    let page = context.work().page(limit, key, async move |conn, caller, rows| {
        let page = SittingPage { descending, after: after.as_ref(), limit: rows };
        sitting_list(conn, &caller.council, &filter, page).await
    });
    page.await
}

//! Ending the data feed. Permission: `imports.write`.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::{Json, Reply, Routes};

use super::service;

pub fn configure(routes: &mut Routes) {
    routes.add(end_data_feed);
}

/// A council's decision to send no more SSD extracts or syncs.
#[dto(input)]
pub struct DataFeedEnd {
    /// Why the feed ends, recorded in the audit log.
    #[rule(len(1, 2000))]
    #[schema(example = "Staff record moves and reviews here from now on.")]
    pub reason: String,
}

/// A data feed that has ended.
#[dto]
pub struct EndedDataFeed {
    /// The last day of its data. Staff record all that happens after it. Null if the council has never had a feed.
    pub data_ends_on: Option<NaiveDate>,
}

/// End the data feed
///
/// Says that the council sends no more SSD extracts and no more syncs. From then on staff keep those children's care history
/// here, so a review that is not recorded counts as not held. The warnings about old data end.
///
/// Until you call this, a feed that has stopped counts as broken: its children have missing data, whatever staff enter.
/// Returns and Annex A are no feed. Staff take a child over from them by entering a later episode or review.
///
/// The next SSD extract, or a sync with newer data, starts the feed again. `listImports` has the end as an import with
/// `endsDataFeed`, and `undoImport` takes it back. Repeating the request has no effect. While an import is under way it returns 409.
#[op(post "/v1/councils/{council}/data-feed/end", tag = "Integration", also(409))]
async fn end_data_feed(
    who: Authz<scope::ImportsWrite>,
    body: Json<DataFeedEnd>,
) -> Reply<Json<EndedDataFeed>> {
    let data_ends_on = service::end(who.services(), &who.caller(), body.0.reason).await?;
    Ok(Json(EndedDataFeed { data_ends_on }))
}

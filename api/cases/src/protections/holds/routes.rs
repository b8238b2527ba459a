//! Holds. Permission: `retention.manage`.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::{admits, once};
use permanence_http::values::Reason;
use permanence_http::{
    Created, ETag, Idempotency, IfMatch, Json, Listing, Operations, Page, Path, Query, Reply,
    Routes, Tagged,
};
use permanence_service::rights::Right;
use uuid::Uuid;

use super::record::Hold;
use super::service::{self, NewHold};

pub fn configure(routes: &mut Routes) {
    routes.add(create_hold).add(list_holds).add(release_hold);
}

/// Path of a hold.
#[dto(path)]
pub struct HoldPath {
    /// Id of the hold.
    pub hold_id: Uuid,
}

/// Filters of a list of holds.
#[dto(query, paged)]
pub struct ListHolds {
    /// Only the holds that cover this case: its own, those of cases with which it was merged, and those on the whole council.
    pub case_id: Option<Uuid>,
    /// Whether to include the holds that have ended.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub ended: bool,
}

/// A new hold.
#[dto(input)]
pub struct HoldCreate {
    /// The case. Absent: all cases of the council, also future ones.
    pub case_id: Option<Uuid>,
    /// Reason. Only callers with `retention.manage` can read it.
    #[rule(len(1, 2000))]
    #[schema(example = "An inquiry has asked for the records.")]
    pub reason: String,
    /// Last day of the hold. Absent: until it is released.
    #[schema(example = json!(null))]
    pub until: Option<NaiveDate>,
}

/// An order not to remove data.
#[dto(from(hold: &Hold, today: NaiveDate))]
pub struct HoldView {
    /// Unique id.
    pub id: Uuid,
    /// The case on which it was placed; null for the whole council.
    pub case_id: Option<Uuid>,
    /// Reason.
    #[rule(len(1, 2000))]
    #[schema(example = "An inquiry has asked for the records.")]
    pub reason: String,
    /// Last day; null if it lasts until it is released.
    #[value(hold.until_on)]
    pub until: Option<NaiveDate>,
    /// Whether it applies today.
    #[schema(example = true)]
    #[value(hold.is_in_force(today))]
    pub in_force: bool,
    /// The caller who placed it.
    #[rule(len(1, 500))]
    #[schema(example = "dpo-1")]
    pub placed_by: String,
    /// The caller who released it.
    #[rule(len(1, 500))]
    #[schema(example = "dpo-1")]
    pub released_by: Option<String>,
    /// Time at which it was released.
    pub released_at: Option<DateTime<Utc>>,
    /// Its version, for `If-Match`.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(hold.version).as_str().to_owned())]
    pub etag: String,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["releaseHold"]))]
    #[value(Operations::of([("releaseHold", Right::RetentionManage, hold.is_in_force(today))]))]
    pub operations: Operations,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
}

/// Place a hold
///
/// A hold stops every redaction and disposal of a case, or of all cases of the council, for example during an inquiry. It
/// follows the case through a merge. Readers of the case see `retention.onHold`, but not the reason.
///
/// A hold on one child also stops the redaction of text that they share with another child: a joint discussion, or the opening
/// or closing of a sitting's minutes. A hold on the whole council also stops the erasure of a person.
#[op(post "/v1/councils/{council}/holds", tag = "Cases", also(404, 409))]
async fn create_hold(
    who: Authz<scope::RetentionManage>,
    key: Idempotency,
    body: Json<HoldCreate>,
) -> Reply<Created<HoldView>> {
    let (caller, today) = (who.caller(), who.services().today());
    let HoldCreate { case_id, reason, until } = body.0;
    let new = NewHold { case_id: case_id.map(Into::into), reason, until_on: until };
    let query = case_id.map(|id| format!("?caseId={id}")).unwrap_or_default();
    let location = format!("/v1/councils/{}/holds{query}", caller.council);
    let answer = move |hold: &Hold| {
        Ok(Created::new(HoldView::new(hold, today), location.clone(), hold.version))
    };
    let (once, created) = once(&key, &caller, answer);
    created(service::place(who.services(), &caller, new, once).await?)
}

/// List holds
///
/// Returns the holds in force, oldest first, without those on restricted cases to which the caller has no access.
#[op(get "/v1/councils/{council}/holds", tag = "Cases")]
async fn list_holds(
    who: Authz<scope::RetentionManage>,
    query: Query<ListHolds>,
    listing: Listing,
) -> Reply<Page<HoldView>> {
    let (after, today) = (listing.after(&query.0)?, who.services().today());
    let (case_id, day) = (query.case_id.map(Into::into), (!query.ended).then_some(today));
    let (found, next) =
        service::list(who.services(), &who.caller(), case_id, day, after, query.limit).await?;
    listing.complete(who.sees_all()).page(found.iter().map(|hold| HoldView::new(hold, today)), next)
}

/// Release a hold
///
/// Data can be removed again, unless another hold covers the case. Releasing a hold that has ended returns 409.
#[op(post "/v1/councils/{council}/holds/{holdId}/release", tag = "Cases", also(409))]
async fn release_hold(
    who: Authz<scope::RetentionManage>,
    path: Path<HoldPath>,
    version: IfMatch,
    body: Json<Reason>,
) -> Reply<Tagged<HoldView>> {
    let (caller, id, admits) = (who.caller(), path.hold_id.into(), admits(version));
    let hold = service::release(who.services(), &caller, id, admits, body.0.reason).await?;
    Ok(Tagged::new(HoldView::new(&hold, who.services().today()), hold.version))
}

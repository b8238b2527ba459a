//! Papers by their ids in other systems. Permissions: `panel.read` and `panel.book`, within the caller's scope.

use permanence_api_macros::op;
use permanence_http::auth::{Authz, scope};
use permanence_http::external::ExternalPath;
use permanence_http::{Json, Path, PutCondition, Reply, Routes, Tagged};

use super::external;
use crate::bookings::views::BookingView;
use crate::bulk::routes::{BookingPaper, new_paper};

pub fn configure(routes: &mut Routes) {
    routes.add(get_external_paper).add(put_external_paper);
}

/// Get the booking of a paper by its id in another system
///
/// Returns the booking for which the document was received last, with its checklist.
#[op(get "/v1/councils/{council}/external/{system}/papers/{externalId}", tag = "Panel", also(503))]
async fn get_external_paper(
    who: Authz<scope::PanelRead>,
    path: Path<ExternalPath>,
) -> Reply<Tagged<BookingView>> {
    let context = who.context()?;
    let judged = external::get_by(&context, &path.key()?).await?;
    BookingView::tagged(&context, &judged).await
}

/// Submit or update a paper by its id in another system
///
/// Submits the paper as `submitPaperwork` does. If the booking has a paper with this id in `externalRefs`, it is updated: its
/// time of receipt, reference and link stay unless the request has them. So do its files, and the ids of systems that the request
/// does not name.
/// Returns the booking with its checklist.
#[op(put "/v1/councils/{council}/external/{system}/papers/{externalId}", tag = "Panel", also(409, 503))]
async fn put_external_paper(
    who: Authz<scope::PanelBook>,
    path: Path<ExternalPath>,
    version: PutCondition,
    body: Json<BookingPaper>,
) -> Reply<Tagged<BookingView>> {
    let (context, key, booking) = (who.context()?, path.key()?, body.booking_id);
    let new = new_paper(body.0)?;
    let judged = external::put(&context, booking.into(), &key, version.admits(), new).await?;
    BookingView::tagged(&context, &judged).await
}

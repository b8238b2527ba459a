//! Bookings by their ids in other systems. Permissions: `panel.read` and `panel.book`, within the caller's scope.

use permanence_api_macros::op;
use permanence_http::auth::{Authz, scope};
use permanence_http::external::ExternalPath;
use permanence_http::{Json, Path, PutCondition, Reply, Routes, Tagged};

use super::external;
use super::routes::{BookingCreate, new_booking};
use super::routes_duplicate::{BookingKey, with_existing_booking};
use super::views::BookingView;

pub fn configure(routes: &mut Routes) {
    routes.add(get_external_booking).add(put_external_booking);
}

/// Get a booking by its id in another system
///
/// Returns the booking that has this id in `externalRefs`, as `getBooking` does.
#[op(get "/v1/councils/{council}/external/{system}/bookings/{externalId}", tag = "Panel", also(503))]
async fn get_external_booking(
    who: Authz<scope::PanelRead>,
    path: Path<ExternalPath>,
) -> Reply<Tagged<BookingView>> {
    let context = who.context()?;
    let judged = external::get_by(&context, &path.key()?).await?;
    BookingView::with_outcomes(&context, &judged).await
}

/// Create or move a booking by its id in another system
///
/// Books the case as `createBooking` does. If a booking has this id in `externalRefs`, it is moved if the request names
/// another sitting, session or slot, which also needs the permission `panel.manage`; otherwise it is returned unchanged.
#[op(put "/v1/councils/{council}/external/{system}/bookings/{externalId}", tag = "Panel", also(409, 503))]
async fn put_external_booking(
    who: Authz<scope::PanelBook>,
    path: Path<ExternalPath>,
    version: PutCondition,
    body: Json<BookingCreate>,
) -> Reply<Tagged<BookingView>> {
    let context = who.context()?;
    let options = body.0.options()?;
    let (key, new) = (path.key()?, new_booking(&context.caller, body.0)?);
    let wanted = BookingKey::from(&new);
    match external::put(&context, &key, version.admits(), new, &options).await {
        Ok(judged) => BookingView::tagged(&context, &judged).await,
        Err(error) => Err(with_existing_booking(&context, error.into(), wanted).await),
    }
}

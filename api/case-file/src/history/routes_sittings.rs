//! The history of a sitting. Permission: `panel.read`.

use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::{Listing, Page, Path, Query, Reply, Routes};
use permanence_panel::sittings::routes::SittingPath;
use permanence_panel::sittings::service;
use permanence_panel::sittings::texts::{SittingTexts, remove_reasons};

use super::routes::CaseChangeView;
use super::service::{CaseChange, changes_of_record};

pub fn configure(routes: &mut Routes) {
    routes.add(list_sitting_changes);
}

/// Paging of the changes of a sitting.
#[dto(query, paged)]
pub struct ListSittingChanges {}

/// List a sitting's changes
///
/// Returns every change to the sitting with its reason, newest first. The changes of its bookings are in the history of
/// their cases.
#[op(get "/v1/councils/{council}/sittings/{sittingId}/history", tag = "Panel")]
async fn list_sitting_changes(
    who: Authz<scope::PanelRead>,
    path: Path<SittingPath>,
    query: Query<ListSittingChanges>,
    listing: Listing,
) -> Reply<Page<CaseChangeView>> {
    let before = listing.after::<i64>(&query.0)?;
    let context = who.context()?;
    let sitting = service::get(&context, path.sitting_id.into()).await?;
    let id = sitting.id.untyped();
    let (services, caller) = (&context.services, &context.caller);
    let (mut changes, next) =
        changes_of_record(services, caller, "sitting", id, before, query.limit).await?;
    if SittingTexts::of(&context).await?.hides(sitting.id) {
        changes.iter_mut().for_each(remove_texts);
    }
    listing.page(changes.into_iter().map(|it| CaseChangeView::new(&it.event, it.differences)), next)
}

/// Removes the free-text reasons from a change: that of the change itself, of the sitting's date, and of apologies.
fn remove_texts(change: &mut CaseChange) {
    change.event.why = None;
    change.differences.retain(|one| one.pointer != "/offPatternReason");
    for one in change.differences.iter_mut().filter(|one| one.pointer.starts_with("/details")) {
        one.before.iter_mut().chain(one.after.iter_mut()).for_each(remove_reasons);
    }
}

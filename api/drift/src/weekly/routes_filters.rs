//! Applies a request's filters on children, and loads the lists. The routes for the weekly list, its figures and its
//! changes share this.

use chrono::NaiveDate;
use permanence_core::weekly::Window;
use permanence_http::Reply;
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::Problem;

use super::filters::ChildFilters;
use super::lists::Weekly;
use super::own_work::OwnWork;
use super::service::{has_open, weekly_of_some};
use crate::steps::views::sight_of;

/// The caller with their posts, if a request needs them.
pub(super) async fn reader_of(
    who: &Authz<scope::ExceptionsRead>,
    is_needed: bool,
) -> Reply<Option<OwnWork>> {
    match is_needed {
        true => Ok(Some(Box::pin(OwnWork::load(&who.context()?, who.principal().clone())).await?)),
        false => Ok(None),
    }
}

/// The lists of these children, as the caller may see them. The filter `mine` needs the `reader`.
pub(super) async fn lists_of(
    who: &Authz<scope::ExceptionsRead>,
    filters: &ChildFilters,
    reader: Option<&OwnWork>,
    window: Window,
    since: Option<NaiveDate>,
) -> Reply<Weekly> {
    if since.is_some_and(|since| since > window.as_of) {
        let message = "`since` must not be after the day of the list.";
        return Err(Problem::bad_query("/since", "out_of_range", message));
    }
    let context = who.context()?;
    let mut lists = weekly_of_some(&context, filters, reader, window, since).await?;
    lists.sight = sight_of(who).await?;
    lists.is_complete = !has_open(&context, who.limits().omitted.clone()).await?;
    Ok(lists)
}

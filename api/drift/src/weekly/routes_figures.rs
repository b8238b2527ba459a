//! The figures and the changes of the week. Permission: `exceptions.read`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_core::weekly::Window;
use permanence_http::auth::{Authz, scope};
use permanence_http::{Filtered, Json, Listing, Page, Query, Reply, Routes};

use super::caseload::A_WEEK;
use super::changes::{ChangeKind, Changes};
use super::filters::ChildFilters;
use super::lists::Weekly;
use super::routes_filters::{lists_of, reader_of};
use super::service::add_for_figures;
use super::views_figures::{WeeklyChange, WeeklyFigures};

pub(super) fn configure(routes: &mut Routes) {
    routes.add(get_weekly_figures).add(list_weekly_changes);
}

/// The week of the figures.
#[dto(query)]
pub struct GetWeeklyFigures {
    /// The day to compare with. Default: a week ago.
    pub since: Option<NaiveDate>,
}

/// Filters of the changes.
#[dto(query, paged)]
pub struct ListWeeklyChanges {
    /// The day to compare with. Default: a week ago.
    pub since: Option<NaiveDate>,
    /// Only changes of this kind. Repeat the parameter for several.
    #[rule(items(0, 50))]
    pub kind: Vec<ChangeKind>,
}

/// Get the week's figures
///
/// Returns the figures of the weekly page with last week's, and counts the week's changes, the kinds of breach, and the children
/// of each stage, team and social worker. It counts only the children whom you may see, and names none.
///
/// To get the children behind a number, call `listOverdueChildren` with the same filters and the number's `list`. For a change,
/// call `listWeeklyChanges`. Last week's figures are about the children whom the filters admit today.
#[op(get "/v1/councils/{council}/weekly-figures", tag = "Drift", also(422, 503))]
async fn get_weekly_figures(
    who: Authz<scope::ExceptionsRead>,
    query: Query<Filtered<GetWeeklyFigures, ChildFilters>>,
) -> Reply<Json<WeeklyFigures>> {
    let (lists, since) = compared(&who, query.own.since, &query.filters).await?;
    let (context, earlier) = (who.context()?, lists.earlier());
    let policy = context.policy(lists.window.as_of)?;
    let changes = earlier.as_ref().map(|it| Changes::between(it, &lists, policy));
    Ok(Json(WeeklyFigures::new(&lists, since, changes.as_ref())))
}

/// List the week's changes
///
/// Returns what has happened to the children within the caller's scope since last week, such as a lost home, a match or a newly
/// overdue duty. It is ordered by kind, with a lost home first, and then by reference. The list is empty if the server had no
/// records on the day `since`.
#[op(get "/v1/councils/{council}/weekly-changes", tag = "Drift", also(422, 503))]
async fn list_weekly_changes(
    who: Authz<scope::ExceptionsRead>,
    query: Query<Filtered<ListWeeklyChanges, ChildFilters>>,
    listing: Listing,
) -> Reply<Page<WeeklyChange>> {
    let Filtered { own: query, filters } = &query.0;
    let after: Option<(ChangeKind, String)> = listing.after(query)?;
    let (lists, _) = compared(&who, query.since, filters).await?;
    let (context, earlier) = (who.context()?, lists.earlier());
    let policy = context.policy(lists.window.as_of)?;
    let changes = earlier.as_ref().map(|it| Changes::between(it, &lists, policy));
    let rows =
        changes.iter().flat_map(Changes::by_child).filter_map(|it| WeeklyChange::new(it, &lists));
    let rows = rows.filter(|it| query.kind.is_empty() || query.kind.contains(&it.kind));
    let key = |it: &WeeklyChange| (it.kind, it.reference.clone());
    listing.complete(lists.is_complete).sorted(rows, after, query.limit, key)
}

/// Today's lists, and the day with which they are compared.
async fn compared(
    who: &Authz<scope::ExceptionsRead>,
    since: Option<NaiveDate>,
    filters: &ChildFilters,
) -> Reply<(Weekly, NaiveDate)> {
    let as_of = who.services().today();
    let since = since.or(as_of.checked_sub_days(A_WEEK)).unwrap_or(as_of);
    let reader = reader_of(who, filters.mine).await?;
    let window = Window { as_of, weeks: Window::WEEKS };
    let mut lists = Box::pin(lists_of(who, filters, reader.as_ref(), window, Some(since))).await?;
    Box::pin(add_for_figures(&who.context()?, &mut lists)).await?;
    Ok((lists, since))
}

//! The weekly list. Permission: `exceptions.read`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_core::identifier::spellings;
use permanence_core::weekly::{Rank, Window};
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::Problem;
use permanence_http::{Listing, Query, Reply, Routes};
use permanence_panel::people::names::Names;

use super::agreed::agreed;
use super::lists::{ListKind, Row};
use super::notes::Notes;
use super::page::NameStyle;
use super::service::{WeeklyQuestion, add_for_page, has_open, weekly};
use super::views::OverdueChild;
use super::views_answer::WeeklyAnswer;
use crate::steps::views::sight_of;
use crate::weekly::caseload::A_WEEK;

pub fn configure(routes: &mut Routes) {
    routes.add(list_overdue_children);
}

/// Filters of the weekly list.
#[dto(query, paged)]
pub struct ListOverdueChildren {
    /// The list to return. Default: `overdue`, or `missing_data` with `fact`.
    pub list: Option<ListKind>,
    /// The day of the list. Default: today.
    pub as_of: Option<NaiveDate>,
    /// Compares the list with that of the end of this earlier day. Default for `new`, `resolved` and `pageOne`: a week before.
    pub since: Option<NaiveDate>,
    /// Number of weeks in which a time limit is due soon. Default: 4.
    #[rule(range(1, 13))]
    #[schema(example = 4)]
    pub weeks: Option<u8>,
    /// Only children of this social worker. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["sw-104"]))]
    pub social_worker: Vec<String>,
    /// Only children of this team. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["north"]))]
    pub team: Vec<String>,
    /// Only children for whom this fact of `summary.missingFacts` is missing.
    #[rule(len(1, 200))]
    #[schema(example = "matchedOn")]
    pub fact: Option<String>,
    /// Whether to return the missing facts as one CSV file to fill in, in place of a page of a list.
    #[serde(default)]
    #[schema(example = false)]
    pub fill_in: bool,
    /// Whether to return the printable weekly list for the head of service, in place of a page of a list. The response is then
    /// always HTML.
    #[serde(default)]
    #[schema(example = false)]
    pub page_one: bool,
    /// With `pageOne`: what to show beside each reference. Default: nothing.
    pub names: Option<NameStyle>,
}

/// Get the weekly list
///
/// Returns one row for each overdue child within the caller's scope, with the finding, its clauses, the days overdue, the next
/// step and its owner. A finding that both the law and the policy raise appears once.
///
/// Legal duties come first, then the council's policy. Within each, the child for whom the delay is the largest part of
/// their life comes first. The list `due_soon` is in the order of due dates, `accepted` in that of review dates.
///
/// The list `tracker` has every child in care with their stage. `waiting_longest` has those who have waited too long, and begins
/// with the longest wait as a share of the child's life.
///
/// Each page has a `summary` with the counts of the lists, the missing facts and the last day of the data. New and resolved
/// findings are counted only if the list is compared with an earlier day: see `since`.
///
/// With `fillIn` the response is always CSV and has no pages: one row for each child and missing fact, with the columns
/// `reference`, `fact`, `label`, `expectedForm` and an empty `value`. `createImport` reads that file once it is filled in.
///
/// `since` compares with the records as they were on that day, so a review held in May and entered in June is resolved in June.
/// If the server had no records then, or `asOf` is in the past, the earlier list is calculated from today's records.
///
/// `due_soon` also has due dates of the past four weeks if the data is too old to show whether they were met.
///
/// A reason's `step` names the operation that ends it, and changes as staff report a delay, sign the report and book the child.
/// Without `panel.read` for a case, you get the step that would apply without its bookings and decisions. Siblings are linked by the fact `siblingGroupId`, a joint booking or a care event `sibling`.
///
/// A child who was in earlier imports, but is not in the newest files, moves to the list `not_in_files`, except in these
/// situations:
///
/// - The child is synced, or a user created the case or added a later record.
/// - The child has short breaks, or one of their rows was refused.
/// - The child is in Annex A list 8 or the return of the same import, and that file is at most four weeks older than the other.
/// - The newest file is not confirmed, and lacks at least two children and over a quarter of all. Over 5% is enough if those
///   children were in a file of the last six months.
#[op(get "/v1/councils/{council}/overdue-children", tag = "Drift", also(422, 503))]
async fn list_overdue_children(
    who: Authz<scope::ExceptionsRead>,
    query: Query<ListOverdueChildren>,
    listing: Listing,
) -> Reply<WeeklyAnswer> {
    let context = who.context()?;
    let after: Option<(Rank, String)> = listing.after(&query.0)?;
    let usual = if query.fact.is_some() { ListKind::MissingData } else { ListKind::Overdue };
    let list = query.list.unwrap_or(usual);
    let as_of = query.as_of.unwrap_or_else(|| who.services().today());
    if query.since.is_some_and(|since| since > as_of) {
        let message = "`since` must not be after the day of the list.";
        return Err(Problem::bad_query("/since", "out_of_range", message));
    }
    if query.fill_in && query.list.is_some_and(|list| list != ListKind::MissingData) {
        let message = "Only the list `missing_data` can be filled in.";
        return Err(Problem::bad_query("/fillIn", "invalid_value", message));
    }
    if query.page_one && (query.fill_in || query.list.is_some() || query.fact.is_some()) {
        let message = "The weekly page has all lists: leave out `list`, `fact` and `fillIn`.";
        return Err(Problem::bad_query("/pageOne", "invalid_value", message));
    }
    if query.names.is_some() && !query.page_one {
        let message = "Only the weekly page has this choice: add `pageOne=true`.";
        return Err(Problem::bad_query("/names", "invalid_value", message));
    }
    let compares = query.page_one || matches!(list, ListKind::New | ListKind::Resolved);
    let question = WeeklyQuestion {
        window: Window { as_of, weeks: query.weeks.unwrap_or(Window::WEEKS) },
        since: query.since.or(as_of.checked_sub_days(A_WEEK).filter(|_| compares)),
        social_worker: spellings(&query.social_worker),
        team: spellings(&query.team),
    };
    let mut lists = weekly(&context, question).await?;
    lists.sight = sight_of(&who).await?;
    lists.is_complete = !has_open(&context, who.limits().omitted.clone()).await?;
    if let Some(fact) = &query.fact
        && lists.missing.iter().all(|missing| missing.name != *fact)
        && context.policy(as_of)?.dictionary().by_wire_name(fact).is_none()
    {
        let message = "The council has no fact with this name.";
        return Err(Problem::bad_query("/fact", "unknown_fact", message));
    }
    if query.fill_in {
        return Ok(WeeklyAnswer::fill_in(&lists, query.fact.as_deref()));
    }
    if query.page_one {
        add_for_page(&context, &mut lists).await?;
        let notes = match who.if_permitted::<scope::PanelRead>().await? {
            Some(of_panels) => Box::pin(agreed(&of_panels.context()?, &lists)).await?,
            None => Notes::new(),
        };
        return Ok(WeeklyAnswer::page_one(&lists, &notes, context.policy(as_of)?, query.names));
    }
    let limit = usize::from(query.limit);
    let rows = match &query.fact {
        Some(fact) => lists.lacking(list, fact),
        None => lists.rows_after(list, after.as_ref(), limit + 1),
    };
    let after = after.as_ref().map(|(rank, reference)| (*rank, reference.as_str()));
    let mut rest = rows.iter().filter(|row| Some(row.key()) > after);
    let shown: Vec<&Row<'_>> = rest.by_ref().take(limit).collect();
    let next = rest.next().and(shown.last()).map(|row| row.key());
    let workers: Vec<String> =
        shown.iter().filter_map(|row| row.child.case.social_worker.clone()).collect();
    let (names, policy) = (Names::load(&context, [], [], workers).await?, context.policy(as_of)?);
    let view = |row: &&Row<'_>| OverdueChild::new(row, list, &lists, policy, &names);
    let page = listing.complete(lists.is_complete).page(shown.iter().map(view), next)?;
    Ok(WeeklyAnswer::page(page, &lists))
}

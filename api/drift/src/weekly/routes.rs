//! The weekly list. Permission: `exceptions.read`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_cases::offers::asks_as_officer;
use permanence_core::weekly::{Rank, Stage, Window};
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::Problem;
use permanence_http::values::number;
use permanence_http::{Listing, Page, Query, Reply, Routes};
use permanence_panel::follow_ups::requests::count_news;
use permanence_panel::people::names::Names;
use permanence_service::rights::{Right, Role};
use permanence_store::ids::CaseId;
use serde::Serialize;
use uuid::Uuid;

use super::agreed::Agreed;
use super::families::Families;
use super::gravity;
use super::lists::{ListKind, Row, Weekly};
use super::meeting::{RowKey, Wanted};
use super::page::NameStyle;
use super::reader::Reader;
use super::routes_filters::Children;
use super::service::add_for_page;
use super::views::OverdueChild;
use super::views_answer::WeeklyAnswer;
use crate::weekly::caseload::A_WEEK;

pub fn configure(routes: &mut Routes) {
    routes.add(list_overdue_children);
    super::routes_figures::configure(routes);
}

/// An order of the children on a list.
#[dto(code)]
pub enum ListOrder {
    /// As on the first sheet of the weekly page: the gravest kind of breach first. Each row begins with its gravest reason.
    Gravity,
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
    /// Only children at this stage. Repeat the parameter for several.
    #[rule(items(0, 20))]
    pub stage: Vec<Stage>,
    /// Only the caller's children: those whose case names them in any post, such as reviewing officer, those for whom they cover
    /// a colleague, and those of the teams that they manage.
    #[serde(default)]
    #[schema(example = false)]
    pub mine: bool,
    /// Only children who have no social worker.
    #[serde(default)]
    #[schema(example = false)]
    pub without_worker: bool,
    /// Only children who have no team.
    #[serde(default)]
    #[schema(example = false)]
    pub without_team: bool,
    /// Only the reasons about this matter, the gravest first. It does not change `summary`.
    #[rule(len(1, 80))]
    #[schema(example = "statutory_review")]
    pub matter: Option<String>,
    /// Only the siblings of the child with this case id, the gravest first. It does not change `summary`.
    pub sibling_of: Option<Uuid>,
    /// The order of the children. Default: the list's own order.
    pub sort: Option<ListOrder>,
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
/// For a meeting, send `sort=gravity`. The lists `breaches`, `in_care`, `no_permanent_home` and `to_do` always have that order.
/// A row has the actions that were `agreed` for the child, if you may read the child's tasks.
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
/// A child in care whom the newest return, Annex A list 8 or complete SSD extract lacks is on `questions` and `not_in_files`. So is
/// a child whom a running sync has left out for 14 days. Closing the case ends the row. Files raise no such question if:
///
/// - The child is synced, or staff have taken them over from a return or a list by entering a later episode or review.
/// - The child has short breaks, or one of their rows was refused.
/// - The child is in another such file of the same import, which is at most four weeks older than the newest.
/// - The newest file is not confirmed, and lacks at least two children and over a quarter of all. Over 5% is enough if those
///   children were in the last file of its kind, or in any of the last six months.
#[op(get "/v1/councils/{council}/overdue-children", tag = "Drift", also(422, 503))]
async fn list_overdue_children(
    who: Authz<scope::ExceptionsRead>,
    query: Query<ListOverdueChildren>,
    listing: Listing,
) -> Reply<WeeklyAnswer> {
    let usual = if query.fact.is_some() { ListKind::MissingData } else { ListKind::Overdue };
    let list = query.list.unwrap_or(usual);
    query.check()?;
    let is_by_gravity = list.is_combined() || query.picks_rows();
    let (after, after_key): (Option<(Rank, String)>, Option<RowKey>) = match is_by_gravity {
        true => (None, listing.after(&query.0)?),
        false => (listing.after(&query.0)?, None),
    };
    let (context, as_of) = (who.context()?, query.as_of.unwrap_or_else(|| who.services().today()));
    let compares = query.page_one || matches!(list, ListKind::New | ListKind::Resolved);
    let since = query.since.or(as_of.checked_sub_days(A_WEEK).filter(|_| compares));
    let reader = match query.mine || list == ListKind::ToDo {
        true => Some(Box::pin(Reader::load(&context, who.principal().clone())).await?),
        false => None,
    };
    let children = Children {
        social_worker: &query.social_worker,
        team: &query.team,
        stage: &query.stage,
        without_worker: query.without_worker,
        without_team: query.without_team,
        of: reader.as_ref().filter(|_| query.mine),
    };
    let window = Window { as_of, weeks: query.weeks.unwrap_or(Window::WEEKS) };
    let mut lists = Box::pin(children.lists(&who, window, since)).await?;
    let (policy, fact) = (context.policy(as_of)?, query.fact.as_deref());
    if let Some(fact) = fact
        && lists.missing.iter().all(|missing| missing.name != fact)
        && policy.dictionary().by_wire_name(fact).is_none()
    {
        let message = "The council has no fact with this name.";
        return Err(Problem::bad_query("/fact", "unknown_fact", message));
    }
    if query.fill_in {
        return Ok(WeeklyAnswer::fill_in(&lists, fact));
    }
    if query.page_one {
        add_for_page(&context, &mut lists).await?;
        let listed = lists.children().filter(|it| it.is_on_a_list()).map(|it| it.case.id);
        let agreed = Box::pin(agreed(&who, listed.collect())).await?;
        let names = Names::load(&context, [], agreed.assignees(), []).await?;
        let notes = agreed.notes(&lists, &names, policy);
        return Ok(WeeklyAnswer::page_one(&lists, &notes, policy, query.names));
    }
    let reader = reader.as_ref().filter(|_| list == ListKind::ToDo);
    let wanted = Wanted {
        list,
        fact,
        matter: query.matter.as_deref(),
        reader,
        policy,
        has_siblings: is_by_gravity,
    };
    let (listing, limit) = (listing.complete(lists.is_complete), usize::from(query.limit));
    if is_by_gravity {
        lists.families = Box::pin(Families::load(&context, &lists)).await?;
        let mut rows = lists.gravest_first(&wanted);
        rows.retain(|(key, _)| Some(key) > after_key.as_ref());
        if let Some(id) = query.sibling_of.map(CaseId::from) {
            rows.retain(|(_, row)| lists.siblings(row.child).any(|it| it.case.id == id));
        }
        let page = Box::pin(page_of(&who, (&lists, &wanted), rows, (&listing, limit))).await?;
        let news = Box::pin(news(&who, list)).await?;
        return Ok(WeeklyAnswer::page(page, &lists, gravity::RULE, news));
    }
    let rows = match fact {
        Some(fact) => lists.lacking(list, fact),
        None => lists.rows_after(list, after.as_ref(), limit + 1),
    };
    let after = after.as_ref().map(|(rank, reference)| (*rank, reference.as_str()));
    let rows = rows.into_iter().map(|row| (row.key(), row)).filter(|(key, _)| Some(*key) > after);
    let page =
        Box::pin(page_of(&who, (&lists, &wanted), rows.collect(), (&listing, limit))).await?;
    Ok(WeeklyAnswer::page(page, &lists, Rank::RULE, None))
}

impl ListOverdueChildren {
    fn picks_rows(&self) -> bool {
        self.matter.is_some() || self.sibling_of.is_some() || self.sort.is_some()
    }

    /// Rejects parameters that contradict each other.
    fn check(&self) -> Reply<()> {
        let (pointer, message) = match () {
            () if self.fill_in && self.list.is_some_and(|list| list != ListKind::MissingData) => {
                ("/fillIn", "Only the list `missing_data` can be filled in.")
            }
            () if self.page_one && (self.fill_in || self.list.is_some() || self.fact.is_some()) => {
                (
                    "/pageOne",
                    "The weekly page has all lists: leave out `list`, `fact` and `fillIn`.",
                )
            }
            () if self.names.is_some() && !self.page_one => {
                ("/names", "Only the weekly page has this choice: add `pageOne=true`.")
            }
            () if self.picks_rows() && (self.page_one || self.fill_in) => (
                if self.page_one { "/pageOne" } else { "/fillIn" },
                "This file has its own rows and order: leave out `matter`, `siblingOf` and `sort`.",
            ),
            () => return Ok(()),
        };
        Err(Problem::bad_query(pointer, "invalid_value", message))
    }
}

/// The agreed actions on these cases that the caller may read as tasks.
async fn agreed(who: &Authz<scope::ExceptionsRead>, ids: Vec<CaseId>) -> Reply<Agreed> {
    match who.if_permitted::<scope::PanelRead>().await?.filter(|_| !ids.is_empty()) {
        Some(reader) => Ok(Agreed::load(&reader.context()?, ids).await?),
        None => Ok(Agreed::default()),
    }
}

/// For the caller's own list, how many of their requests have news.
async fn news(who: &Authz<scope::ExceptionsRead>, list: ListKind) -> Reply<Option<u32>> {
    if list != ListKind::ToDo {
        return Ok(None);
    }
    match who.if_permitted::<scope::PanelRead>().await? {
        Some(reader) => Ok(Some(number(count_news(&reader.context()?).await?))),
        None => Ok(None),
    }
}

/// The first of some sorted rows, each of which comes with its cursor.
async fn page_of<K: Serialize>(
    who: &Authz<scope::ExceptionsRead>,
    (lists, wanted): (&Weekly, &Wanted<'_>),
    mut rows: Vec<(K, Row<'_>)>,
    (listing, limit): (&Listing, usize),
) -> Reply<Page<OverdueChild>> {
    let has_more = rows.len() > limit;
    rows.truncate(limit);
    let cases = || rows.iter().map(|(_, row)| &row.child.case);
    let agreed = agreed(who, cases().map(|it| it.id).collect()).await?;
    let workers: Vec<String> = cases().filter_map(|it| it.social_worker.clone()).collect();
    let (context, today) = (who.context()?, who.services().today());
    // The cases of the lists lack the people whom they name.
    let is_officer = context.caller.rights.has_role(Role::IndependentReviewingOfficer);
    let whole: Vec<CaseId> = cases().map(|it| it.id).filter(|_| is_officer).collect();
    let names = Names::load(&context, whole, agreed.assignees(), workers).await?;
    let views = rows.iter().map(|(_, row)| {
        let mut view = OverdueChild::new(row, (lists, wanted), &names, &agreed);
        let case = names.case(row.child.case.id);
        if case.is_some_and(|it| asks_as_officer(&context.caller, it, today)) {
            view.operations.add("createAction", Right::FormsWrite);
        }
        view
    });
    listing.page(views, rows.last().filter(|_| has_more).map(|(key, _)| key))
}

//! The weekly list. Permission: `exceptions.read`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_core::rulebook::Policy;
use permanence_core::weekly::Window;
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::Problem;
use permanence_http::{Filtered, Listing, Query, Reply, Routes};
use permanence_store::ids::CaseId;
use uuid::Uuid;

use super::filters::ChildFilters;
use super::lists::{ListKind, Weekly};
use super::meeting::RowChoice;
use super::own_work::OwnWork;
use super::page::NameStyle;
use super::routes_filters::{lists_of, reader_of};
use super::routes_forms::{missing_facts, page_of_rows, weekly_page, workbook};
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

/// The list to return, and its form.
#[dto(query, paged)]
pub struct ListOverdueChildren {
    /// The list to return. Default: `overdue`, or `missing_data` with `fact`.
    pub list: Option<ListKind>,
    /// The day of the list. Default: today.
    pub as_of: Option<NaiveDate>,
    /// Compares the list with that of the end of this earlier day. Default for `new`, `resolved`, `pageOne` and `workbook`: a
    /// week before.
    pub since: Option<NaiveDate>,
    /// Number of weeks in which a time limit is due soon. Default: 4.
    #[rule(range(1, 13))]
    #[schema(example = 4)]
    pub weeks: Option<u8>,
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
    /// Whether to return the whole list as a workbook for people to read, in place of a page of it. The response is then always
    /// an `.xlsx` file.
    #[serde(default)]
    #[schema(example = false)]
    pub workbook: bool,
    /// With `pageOne` or `workbook`: what to show beside each reference. Default: nothing.
    pub names: Option<NameStyle>,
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
/// With `workbook` the response is an `.xlsx` file with every row of the list in words, and a sheet that names the list and its
/// filters. Its columns can change, so a program should read JSON or CSV.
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
    query: Query<Filtered<ListOverdueChildren, ChildFilters>>,
    listing: Listing,
) -> Reply<WeeklyAnswer> {
    let Filtered { own: query, filters } = &query.0;
    query.check()?;
    let after = listing.after(query)?;
    let (context, as_of) = (who.context()?, query.as_of.unwrap_or_else(|| who.services().today()));
    let window = Window { as_of, weeks: query.weeks.unwrap_or(Window::WEEKS) };
    let reader = reader_of(&who, filters.mine || query.list() == ListKind::ToDo).await?;
    let since = query.compared_with(as_of);
    let lists = Box::pin(lists_of(&who, filters, reader.as_ref(), window, since)).await?;
    let choice = query.choice(reader.as_ref(), context.policy(as_of)?);
    refuse_unknown_fact(&lists, &choice)?;
    if query.fill_in {
        Box::pin(missing_facts(&who, lists, choice.fact)).await
    } else if query.page_one {
        Box::pin(weekly_page(&who, lists, filters, query.names)).await
    } else if query.workbook {
        Box::pin(workbook(&who, lists, filters, &choice, query.names)).await
    } else {
        Box::pin(page_of_rows(&who, lists, &choice, &listing, after, query.limit.into())).await
    }
}

fn refuse_unknown_fact(lists: &Weekly, choice: &RowChoice<'_>) -> Reply<()> {
    let is_known = |fact: &str| {
        lists.missing.iter().any(|missing| missing.name == fact)
            || choice.policy.dictionary().by_wire_name(fact).is_some()
    };
    if choice.fact.is_none_or(is_known) {
        return Ok(());
    }
    Err(Problem::bad_query("/fact", "unknown_fact", "The council has no fact with this name."))
}

impl ListOverdueChildren {
    fn list(&self) -> ListKind {
        let usual = if self.fact.is_some() { ListKind::MissingData } else { ListKind::Overdue };
        self.list.unwrap_or(usual)
    }

    fn compared_with(&self, as_of: NaiveDate) -> Option<NaiveDate> {
        let compares = self.page_one
            || self.workbook
            || matches!(self.list(), ListKind::New | ListKind::Resolved);
        self.since.or(as_of.checked_sub_days(A_WEEK).filter(|_| compares))
    }

    fn choice<'a>(&'a self, reader: Option<&'a OwnWork>, policy: &'a Policy) -> RowChoice<'a> {
        let list = self.list();
        RowChoice {
            list,
            fact: self.fact.as_deref(),
            matter: self.matter.as_deref(),
            reader: reader.filter(|_| list == ListKind::ToDo),
            policy,
            sibling_of: self.sibling_of.map(CaseId::from),
            is_by_gravity: list.is_combined() || self.picks_rows(),
        }
    }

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
            () if self.workbook && (self.page_one || self.fill_in || self.cursor.is_some()) => (
                "/workbook",
                "The workbook is one whole list: leave out `pageOne`, `fillIn` and `cursor`.",
            ),
            () if self.names.is_some() && !(self.page_one || self.workbook) => {
                ("/names", "Only a file has this choice: add `pageOne=true` or `workbook=true`.")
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

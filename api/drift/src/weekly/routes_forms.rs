//! Loads what each form of the weekly list needs: a page of rows, the workbook, the weekly page and the table of missing facts.

use permanence_cases::offers::asks_as_officer;
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::Problem;
use permanence_http::{Listing, Reply};
use permanence_panel::people::names::Names;
use permanence_panel::tasks::requests::{AnsweredRequests, count_news};
use permanence_service::rights::{Right, Role};
use permanence_store::ids::CaseId;

use super::agreed::AgreedTasks;
use super::changes::Changes;
use super::download::Download;
use super::filters::ChildFilters;
use super::lists::{ListKind, Row, Weekly};
use super::meeting::{RowChoice, RowKey};
use super::page::NameStyle;
use super::service::{add_families, add_for_figures, add_names};
use super::views::OverdueChild;
use super::views_answer::WeeklyAnswer;

pub(super) async fn page_of_rows(
    who: &Authz<scope::ExceptionsRead>,
    mut lists: Weekly,
    choice: &RowChoice<'_>,
    listing: &Listing,
    after: Option<RowKey>,
    limit: usize,
) -> Reply<WeeklyAnswer> {
    let (context, today) = (who.context()?, who.services().today());
    if choice.is_by_gravity {
        Box::pin(add_families(&context, &mut lists)).await?;
    }
    let mut rows = lists.chosen_rows(choice, after.as_ref(), limit + 1);
    let has_more = rows.len() > limit;
    rows.truncate(limit);
    let cases = || rows.iter().map(|(_, row)| &row.child.case);
    let agreed = agreed(who, cases().map(|it| it.id).collect()).await?;
    let workers: Vec<String> = cases().filter_map(|it| it.social_worker.clone()).collect();
    // The cached cases lack their `details`, which have the people whom they name.
    let is_officer = context.caller.rights.has_role(Role::IndependentReviewingOfficer);
    let whole: Vec<CaseId> = cases().map(|it| it.id).filter(|_| is_officer).collect();
    let names = Names::load(&context, whole, agreed.assignees(), workers).await?;
    let views = rows.iter().map(|(_, row)| {
        let mut view = OverdueChild::new(row, &lists, choice, &names, &agreed);
        let case = names.case(row.child.case.id);
        if case.is_some_and(|it| asks_as_officer(&context.caller, it, today)) {
            view.operations.add("createAction", Right::FormsWrite);
        }
        view
    });
    let next = rows.last().filter(|_| has_more).map(|(key, _)| key);
    let page = listing.complete(lists.is_complete).page(views, next)?;
    let news = Box::pin(news(who, choice.list)).await?;
    Ok(WeeklyAnswer::page(page, &lists, choice.order(), news))
}

pub(super) async fn workbook(
    who: &Authz<scope::ExceptionsRead>,
    mut lists: Weekly,
    filters: &ChildFilters,
    choice: &RowChoice<'_>,
    names: Option<NameStyle>,
) -> Reply<WeeklyAnswer> {
    let context = who.context()?;
    add_for_figures(&context, &mut lists).await?;
    if choice.sibling_of.is_some() {
        add_families(&context, &mut lists).await?;
    }
    let rows = lists.chosen_rows(choice, None, usize::MAX).into_iter();
    let rows: Vec<Row<'_>> = rows.map(|(_, row)| row).collect();
    let cases: Vec<CaseId> = rows.iter().map(|it| it.child.case.id).collect();
    let agreed = agreed(who, cases.clone()).await?;
    let assignees = Names::load(&context, [], agreed.assignees(), []).await?;
    let filters = filters.in_words(&context).await?;
    let earlier = lists.earlier();
    let changes = earlier.as_ref().map(|it| Changes::between(it, &lists, choice.policy));
    let download = Download {
        lists: &lists,
        choice,
        rows: &rows,
        filters,
        changes: changes.as_ref(),
        agreed: &agreed,
        assignees: &assignees,
        names,
    };
    Ok(WeeklyAnswer::workbook(cases, download.workbook().map_err(Problem::internal)?))
}

pub(super) async fn weekly_page(
    who: &Authz<scope::ExceptionsRead>,
    mut lists: Weekly,
    filters: &ChildFilters,
    names: Option<NameStyle>,
) -> Reply<WeeklyAnswer> {
    let context = who.context()?;
    let policy = context.policy(lists.window.as_of)?;
    add_for_figures(&context, &mut lists).await?;
    add_families(&context, &mut lists).await?;
    let agreed = agreed(who, lists.children().map(|it| it.case.id).collect()).await?;
    let assignees = Names::load(&context, [], agreed.assignees(), []).await?;
    let notes = agreed.notes(&lists, &assignees, policy);
    Ok(WeeklyAnswer::page_one(&lists, &notes, policy, filters.in_words(&context).await?, names))
}

pub(super) async fn missing_facts(
    who: &Authz<scope::ExceptionsRead>,
    mut lists: Weekly,
    fact: Option<&str>,
) -> Reply<WeeklyAnswer> {
    add_names(&who.context()?, &mut lists).await?;
    Ok(WeeklyAnswer::fill_in(&lists, fact))
}

/// The agreed actions on these cases that the caller may read as tasks.
async fn agreed(who: &Authz<scope::ExceptionsRead>, ids: Vec<CaseId>) -> Reply<AgreedTasks> {
    match who.if_permitted::<scope::PanelRead>().await?.filter(|_| !ids.is_empty()) {
        Some(reader) => Ok(Box::pin(AgreedTasks::load(&reader.context()?, ids)).await?),
        None => Ok(AgreedTasks::default()),
    }
}

/// For the caller's own list, what others have lately done to tasks.
async fn news(
    who: &Authz<scope::ExceptionsRead>,
    list: ListKind,
) -> Reply<Option<AnsweredRequests>> {
    if list != ListKind::ToDo {
        return Ok(None);
    }
    match who.if_permitted::<scope::PanelRead>().await? {
        Some(reader) => Ok(Some(count_news(&reader.context()?).await?)),
        None => Ok(None),
    }
}

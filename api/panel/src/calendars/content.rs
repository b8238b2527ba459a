//! Chooses the entries of a calendar feed: a panel's sittings and deadlines, or one person's sittings, bookings and tasks.

use std::collections::BTreeSet;

use chrono::{Months, NaiveDate};
use permanence_core::{Code, CouncilCode};
use permanence_service::access::hidden_cases;
use permanence_service::access::readers::AcceptedAccess;
use permanence_service::access::store_claims::claims_on_cases;
use permanence_service::pages::cases_of;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{CaseId, PersonId, SittingId};
use permanence_store::{ALL_ROWS, CaseScope, Conn, StoreError};

use super::entries::{of_booking, of_sitting, text, with_deadlines};
use super::entry::{Entry, calendar};
use super::record::CalendarOf;
use crate::bookings::record::{Booking, BookingFilter};
use crate::bookings::store::booking_list;
use crate::due_work::{DueWorkFor, Extent, catch_up};
use crate::members::record::{MemberFilter, PanelMember};
use crate::members::store::panel_member_list;
use crate::people::record::Person;
use crate::people::store::person_get;
use crate::sittings::record::{Sitting, SittingFilter, SittingPage};
use crate::sittings::store::sitting_list;
use crate::tasks::record::{FollowUpStanding, TASKS, Task, TaskFilter};
use crate::tasks::store::{TaskPage, task_list};

/// Writes a calendar.
pub(super) async fn write(
    context: &CouncilContext,
    of: &CalendarOf,
) -> Result<String, ServiceError> {
    let council = &context.council.policy().council.name;
    let (name, entries) = match of {
        CalendarOf::Panel(panel) => {
            let sittings = sittings(context, Some(panel.clone())).await?;
            let entries =
                sittings.iter().flat_map(|sitting| with_deadlines(context, sitting)).collect();
            (text(context, panel), entries)
        }
        CalendarOf::Person(id) => of_person(context, *id).await?,
    };
    Ok(calendar(&format!("{name}, {council}"), &entries))
}

/// Lists the sittings from one year ago onwards. Cancelled ones are included, so that calendar programs remove them.
async fn sittings(
    context: &CouncilContext,
    panel: Option<Code>,
) -> Result<Vec<Sitting>, ServiceError> {
    let from = context.services.today().checked_sub_months(Months::new(12));
    let filter = SittingFilter { from, panel, ..SittingFilter::default() };
    let work = context.work();
    work.list(async move |conn, caller| {
        let page = SittingPage { descending: false, after: None, limit: ALL_ROWS };
        sitting_list(conn, &caller.council, &filter, page).await
    })
    .await
}

/// A person's name and entries: the sittings of their panels, the bookings of their cases, and their tasks.
async fn of_person(
    context: &CouncilContext,
    id: PersonId,
) -> Result<(String, Vec<Entry>), ServiceError> {
    let (council, today) = (&context.caller.council, context.services.today());
    let found = context.read(async |conn, council| person_get(conn, council, id).await).await?;
    let person = found.filter(|person| !person.has_left(today)).ok_or(ServiceError::NotFound)?;
    let reference = person.reference.clone().unwrap_or_default();
    // The user who created the calendar knows its address, so it shows only cases that both they and the person may see.
    let mut hidden =
        hidden_cases(&context.services, council, &reference, AcceptedAccess::ALL).await?;
    hidden.extend(
        hidden_cases(&context.services, council, &context.caller.actor.id, AcceptedAccess::ALL)
            .await?,
    );
    let scope = CaseScope { all: true, hidden, ..CaseScope::default() };
    catch_up(context, DueWorkFor::Council, Extent::Status).await?;
    let (work, of) = (context.work(), person.clone());
    let (terms, bookings, tasks) = work
        .list(async move |conn, caller| gather(conn, &caller.council, &of, &scope, today).await)
        .await?;
    let mut entries: Vec<Entry> = Vec::new();
    let sittings = sittings(context, None).await?;
    for sitting in &sittings {
        if terms.iter().any(|term| term.panel == sitting.panel && term.includes(sitting.held_on)) {
            entries.push(of_sitting(context, sitting));
        }
    }
    let sitting = |id: SittingId| sittings.iter().find(|sitting| sitting.id == id);
    for booking in &bookings {
        if let Some(now) = sitting(booking.sitting_id) {
            entries.extend(of_booking(context, booking, now, booking.moved_from.and_then(sitting)));
        }
    }
    entries.extend(of_tasks(context, &person, &tasks).await?);
    Ok((person.name, entries))
}

/// The entries for a person's tasks. Without a token their roles are not known, and so the only cases certainly in their scope
/// are those that name them. Tasks on other cases share one entry a day, which says nothing about them.
async fn of_tasks(
    context: &CouncilContext,
    person: &Person,
    tasks: &[Task],
) -> Result<Vec<Entry>, ServiceError> {
    let ids =
        cases_of(tasks.iter().filter(|task| task.due_on.is_some()).filter_map(|task| task.case_id));
    let (work, as_of) = (context.work(), context.services.today());
    let claims = work
        .list(async move |conn, caller| claims_on_cases(conn, &caller.council, &ids, as_of).await);
    let mut claims = claims.await?;
    claims.retain(|it| {
        it.sitting_id.is_none()
            && it.holds_on(as_of)
            && Some(&it.person) == person.reference.as_ref()
    });
    let own: BTreeSet<CaseId> = claims.iter().map(|it| it.case_id).collect();
    context.services.record_read(&context.caller, own.iter().copied())?;
    let mut entries = Vec::new();
    let mut others: BTreeSet<NaiveDate> = BTreeSet::new();
    for task in tasks {
        let Some(due_on) = task.due_on else { continue };
        if task.case_id.is_none_or(|id| own.contains(&id)) {
            let title = format!("Due: {}", text(context, &task.code));
            entries.push(Entry::new(&task.id, task.version, task.updated_at, title, due_on));
        } else {
            others.insert(due_on);
        }
    }
    for day in others {
        let id = format!("{}-{day}", person.id);
        let title = "Due: see your tasks".to_owned();
        entries.push(Entry::new(&id, 1, person.created_at, title, day));
    }
    Ok(entries)
}

type Gathered = (Vec<PanelMember>, Vec<Booking>, Vec<Task>);

async fn gather(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &Person,
    scope: &CaseScope,
    today: NaiveDate,
) -> Result<Gathered, StoreError> {
    let mut terms = Vec::new();
    let mut bookings = Vec::new();
    if let Some(reference) = &person.reference {
        terms = panel_member_list(conn, council, &MemberFilter::default(), None, ALL_ROWS).await?;
        terms.retain(|term| term.person_ref.as_ref() == Some(reference));
        let own = CaseScope {
            worker: Some(reference.clone()),
            hidden: scope.hidden.clone(),
            ..CaseScope::default()
        };
        let all = BookingFilter::default();
        bookings = booking_list(conn, council, &own, &all, None, ALL_ROWS).await?;
    }
    let filter = TaskFilter {
        assignee: Some(person.id),
        status: vec![FollowUpStanding::Open],
        today,
        ..TaskFilter::default()
    };
    let mut tasks = Vec::new();
    for kind in TASKS {
        tasks.extend(task_list(conn, council, scope, kind, &filter, TaskPage::ALL).await?);
    }
    Ok((terms, bookings, tasks))
}

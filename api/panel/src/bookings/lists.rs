//! Lists of bookings and agendas, with the decision on each booking.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_core::contract::record::RecordKind;
use permanence_core::panel::RequestStanding;
use permanence_core::{Code, CouncilCode};
use permanence_service::pages::one_more;
use permanence_service::records::UrgentDecision;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, DecisionId, SittingId};
use permanence_store::of_cases::distinct;
use permanence_store::{Conn, StoreError};
use serde_json::json;

use super::approvals::unconfirmed;
use super::carers;
use super::loading::SittingRecords;
use super::record::{Booking, BookingFilter, BookingStatus};
use super::store::{booking_list, booking_list_of_sitting};
use crate::attendance::record::Capacity;
use crate::decisions::store_list::decision_ids_of_bookings;
use crate::decisions::store_standing::{only_recommending, urgent_decisions};
use crate::due_work::store::sitting_days;
use crate::due_work::{DueWorkFor, Extent, catch_up};
use crate::papers::record::{Paper, RECORD};
use crate::people::names::{Names, attendee_names};
use crate::posts::record::OnBehalf;
use crate::sittings::order::numbers;
use crate::sittings::record::{Sitting, SittingStatus};

#[derive(Debug, Clone, PartialEq)]
pub struct ListedBooking {
    pub booking: Booking,
    pub decision_id: Option<DecisionId>,
}

/// A booking with its decision and the day of its sitting.
#[derive(Debug)]
pub struct DatedBooking {
    pub booking: Booking,
    pub decision_id: Option<DecisionId>,
    pub held_on: NaiveDate,
    pub sitting_status: SittingStatus,
    pub standing: Option<RequestStanding>,
}

/// Lists bookings, oldest first. Also returns the cursor of the next page, if there is one.
pub async fn list_dated(
    context: &CouncilContext,
    filter: BookingFilter,
    after: Option<BookingId>,
    limit: u16,
) -> Result<(Vec<DatedBooking>, Option<BookingId>), ServiceError> {
    catch_up(context, DueWorkFor::Bookings(&filter), Extent::Status).await?;
    list_as_stored(context, filter, after, limit).await
}

/// As [`list_dated`], for a caller that has already done the due work of these bookings.
pub async fn list_as_stored(
    context: &CouncilContext,
    filter: BookingFilter,
    after: Option<BookingId>,
    limit: u16,
) -> Result<(Vec<DatedBooking>, Option<BookingId>), ServiceError> {
    let work = context.work();
    let read = work.shown(async move |conn, caller, seal| {
        let (council, scope) = (&caller.council, &caller.scope);
        let bookings = booking_list(conn, council, scope, &filter, after, one_more(limit)).await?;
        let (bookings, next) = seal.page(bookings, limit, |booking| booking.id);
        dated(conn, council, bookings).await.map(|dated| (dated, next))
    });
    read.await
}

/// Adds to each booking its decision, the day of its sitting, and where it stands.
pub async fn dated(
    conn: &mut Conn,
    council: &CouncilCode,
    bookings: Vec<Booking>,
) -> Result<Vec<DatedBooking>, StoreError> {
    let mut decisions = decisions_of(conn, council, &bookings).await?;
    let ids: Vec<DecisionId> = decisions.values().copied().collect();
    let recommending = only_recommending(conn, council, &ids).await?;
    let undecided = bookings.iter().filter(|it| it.status != BookingStatus::Decided);
    let urgent = urgent_decisions(conn, council, &distinct(undecided.map(|it| it.case_id))).await?;
    let sittings = distinct(bookings.iter().map(|booking| booking.sitting_id));
    let days = sitting_days(conn, council, &sittings).await?;
    let dated = |booking: Booking| {
        let (held_on, sitting_status) = *days
            .get(&booking.sitting_id)
            .ok_or(StoreError::Corrupt("a booking without its sitting"))?;
        let decision_id = decisions.remove(&booking.id);
        let brought = UrgentDecision::of_booking(urgent.iter(), &booking, decision_id, held_on);
        let only_recommends = decision_id.is_some_and(|id| recommending.contains(&id));
        let standing = booking.standing(only_recommends, brought.is_some());
        Ok(DatedBooking { booking, decision_id, held_on, sitting_status, standing })
    };
    bookings.into_iter().map(dated).collect()
}

#[derive(Debug, Clone, PartialEq)]
pub struct AgendaItem {
    /// Number of the item, which the minutes use too.
    pub number: u32,
    pub listed: ListedBooking,
    pub case: Case,
    pub papers: Vec<Code>,
    /// The records of those papers. The checklist and the pack use the same list.
    pub received: Vec<Paper>,
    /// The papers with an approval that a user recorded without holding the post.
    pub unconfirmed: Vec<(Code, OnBehalf)>,
    /// Role and name of each person who presents the case.
    pub presenters: Vec<(Code, Option<String>)>,
    pub social_worker_name: Option<String>,
    pub carers_left_on: Option<NaiveDate>,
    /// The names of the carers, if the caller can open the case.
    pub carers: Vec<String>,
    pub standing: Option<RequestStanding>,
    /// The decision outside panel that the panel is asked to ratify.
    pub urgent: Option<UrgentDecision>,
}

/// Returns the agenda of a sitting in the order of time. Cases outside the caller's scope are left out.
pub async fn agenda(
    context: &CouncilContext,
    id: SittingId,
) -> Result<(Sitting, Vec<AgendaItem>), ServiceError> {
    catch_up(context, DueWorkFor::Sitting(id), Extent::Status).await?;
    let read = context.work().shown(async move |conn, caller, seal| {
        let council = &caller.council;
        let shared =
            SittingRecords::load(conn, council, id).await?.ok_or(ServiceError::NotFound)?;
        let listed =
            shared.bookings.iter().filter(|it| it.holds_place() && !seal.hides(it.id.untyped()));
        let listed = listed.cloned().collect();
        let items = shared.items(conn, council, &caller.scope, listed).await?;
        let SittingRecords { sitting, bookings, attendance } = shared;
        Ok::<_, ServiceError>((numbers(&sitting, &bookings), sitting, items, attendance))
    });
    let (numbers, sitting, items, attendance) = read.await?;
    let names = attendee_names(context, &attendance).await?;
    let workers = items.iter().filter_map(|item| item.child.case.social_worker.clone());
    let people = Names::load(context, [], [], workers).await?;
    let (today, mut entries) = (context.services.today(), Vec::new());
    for item in &items {
        let Some(&number) = numbers.get(&item.booking.id) else { continue };
        let mut received = match item.with_all_papers(context, today).await {
            // A case whose facts cannot be read must not keep the others off the agenda.
            Err(ServiceError::Invalid(_) | ServiceError::Refused(_)) => item.papers.clone(),
            all => all?.papers.clone(),
        };
        let carers_left_on = match item.carers_left_on(context.policy(today)?, today) {
            Err(ServiceError::Invalid(_) | ServiceError::Refused(_)) => None,
            on => on?,
        };
        // If a shared paper belongs to a sibling whom the caller does not see on this agenda, only its type is shown.
        for paper in received
            .iter_mut()
            .filter(|it| items.iter().all(|one| one.booking.case_id != it.case_id))
        {
            paper.details = json!({ RECORD: RecordKind::Paper });
        }
        // A person who came for a sibling is shown only if the caller sees that sibling.
        let is_shown = |id: BookingId| items.iter().any(|it| it.booking.id == id);
        let presenters = item.attended().filter(|entry| {
            let is_own_worker =
                entry.person_ref.is_some() && entry.person_ref == item.child.case.social_worker;
            entry.capacity == Capacity::Presenter
                && (is_own_worker || entry.booking_id.is_none_or(is_shown))
        });
        let worker = item.child.case.social_worker.as_deref();
        entries.push(AgendaItem {
            number,
            listed: ListedBooking { booking: item.booking.clone(), decision_id: item.decision_id },
            case: item.child.case.clone(),
            papers: received.iter().map(|paper| paper.document.clone()).collect(),
            unconfirmed: unconfirmed(&received),
            received,
            presenters: presenters
                .map(|it| (it.role.clone(), names.get(&it.id).cloned()))
                .collect(),
            social_worker_name: worker.and_then(|it| people.by_reference(it)).map(str::to_owned),
            carers_left_on,
            carers: carers::shown(
                &item.booking.details.carers,
                &context.caller,
                Some(&item.child.case),
            ),
            standing: item.standing(&context.caller),
            urgent: item.urgent_decision(&context.caller).cloned(),
        });
    }
    entries.sort_by_key(|item| (item.number, item.listed.booking.id));
    Ok((sitting, entries))
}

/// Returns the decision on each booking. Only bookings with status `decided` are looked up, so that the status and the
/// decision always match.
pub async fn decisions_of(
    conn: &mut Conn,
    council: &CouncilCode,
    bookings: impl IntoIterator<Item = &Booking>,
) -> Result<BTreeMap<BookingId, DecisionId>, StoreError> {
    let decided: Vec<BookingId> = bookings
        .into_iter()
        .filter(|booking| booking.status == BookingStatus::Decided)
        .map(|booking| booking.id)
        .collect();
    decision_ids_of_bookings(conn, council, &decided).await
}

/// Whether no case on the agenda of a sitting is hidden from the caller.
pub async fn is_complete(context: &CouncilContext, id: SittingId) -> Result<bool, ServiceError> {
    let read = context
        .work()
        .list(async move |conn, caller| booking_list_of_sitting(conn, &caller.council, id).await);
    let hidden = &context.caller.scope.hidden;
    Ok(hidden.is_empty()
        || !read.await?.iter().any(|it| it.holds_place() && hidden.contains(&it.case_id)))
}

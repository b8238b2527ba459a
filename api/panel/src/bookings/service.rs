//! Creating and reading bookings.

use std::pin::pin;
use std::sync::Arc;

use chrono::{DateTime, NaiveDate, Utc};
use futures_util::future::join;
use itertools::Itertools as _;
use permanence_cases::facts::child::Child;
use permanence_cases::service::visible;
use permanence_core::care::About;
use permanence_core::contract::Output;
use permanence_core::panel::BookingDetails;
use permanence_core::panel::Due;
use permanence_core::rejection::with_choices;
use permanence_core::rulebook::{Panel, Policy};
use permanence_core::{Answer, Code};
use permanence_service::ask::refuse_blocked;
use permanence_service::calendar::Calendar;
use permanence_service::codes::known_code;
use permanence_service::external::record::{ExternalRef, ReferredKind, read_refs};
use permanence_service::external::service::claim_in_txn;
use permanence_service::fact_sheet::read_sent;
use permanence_service::{CouncilContext, Creation, Fault, Idempotent, ServiceError};
use permanence_store::Tx;
use permanence_store::ids::{BookingId, CaseId, PaperId, SittingId};
use serde_json::{Map, Value, json};

use super::carers::RequestSubject;
use super::continuation::{CarriedRecords, carried_over, carry_over_in_txn};
use super::due::{complete_in_txn, due};
use super::item::Item;
use super::judgement::{CAPABILITIES, Judgement};
use super::record::ABOUT;
use super::record::{Booking, BookingStatus};
use super::store::booking_create_in_txn;
use super::warnings;
use crate::due_work::{settled_item, settled_item_with_notices};
use crate::papers::record::{Paper, PaperDetails};
use crate::refusal::{NOT_PANEL_BUSINESS, naming_other_panels};
use crate::sittings::places::{
    SittingPlace, join_in_txn, load_for_place, place, retry_lost_place, take_place_in_txn,
};
use crate::sittings::record::Sitting;
use crate::tasks::creation::asked_for;
use crate::tasks::engine::add_in_txn;
use crate::tasks::household::note_household;
use crate::tasks::service::{Draft, Origin};
use crate::unusual::{IfUnusual, Unusual};

#[derive(Debug, Clone, PartialEq)]
pub struct NewBooking {
    pub case_id: CaseId,
    pub place: SittingPlace,
    pub request_type: Code,
    pub requested_by: Code,
    /// Facts about the booking, by their API names.
    pub facts: Map<String, Value>,
    /// The names or references of the carers; `None` for the default.
    pub carers: Option<Vec<String>>,
    /// The earlier booking that it continues; its papers and legal advice are taken over.
    pub continues: Option<BookingId>,
    pub external_refs: Vec<ExternalRef>,
}

/// The parts of a request to book a case that are not fields of the booking.
#[derive(Debug, Default)]
pub(super) struct BookingOptions {
    /// Whether the child has the same carers as the sibling whose item they join.
    pub(super) same_carers: Option<bool>,
    /// The types of the papers that are submitted with the booking.
    pub(super) papers: Vec<Code>,
    pub(super) if_unusual: IfUnusual,
}

/// An agenda item with the policy's assessment of it.
#[derive(Debug, Clone)]
pub struct AssessedItem {
    pub item: Item,
    pub judgement: Judgement,
}

impl AssessedItem {
    /// Replaces the booking with its latest stored state.
    #[must_use]
    pub fn with(mut self, booking: Booking) -> Self {
        self.item.booking = booking;
        self
    }
}

/// Books a case on a sitting.
/// Findings that only flag a problem are returned; if the policy forbids the booking, it is rejected with the clause.
///
/// `if_late` is called before the transaction if the day of the sitting has come, or if the booking is taken off the agenda at once.
///
/// # Errors
/// [`ServiceError::Refused`] if the policy forbids the booking; [`ServiceError::Conflict`] if the slot is taken or the
/// sitting is over or cancelled; [`ServiceError::Invalid`] if the sitting does not exist, or the case does not exist or
/// is outside the caller's scope.
pub(super) async fn create(
    context: &CouncilContext,
    new: NewBooking,
    options: &BookingOptions,
    if_late: impl AsyncFn(Item) -> Result<(), ServiceError>,
    once: Idempotent<AssessedItem>,
) -> Result<Creation<AssessedItem>, ServiceError> {
    if options.same_carers == Some(true) && new.place.with.is_none() {
        let message = "`sameCarers` needs the booking of the brother or sister.";
        return Err(ServiceError::invalid("/withBookingId", "required", message));
    }
    let attempt = async || try_create(context, new.clone(), options, &if_late, once.clone()).await;
    retry_lost_place(&new.place, attempt).await
}

async fn try_create(
    context: &CouncilContext,
    new: NewBooking,
    options: &BookingOptions,
    if_late: &impl AsyncFn(Item) -> Result<(), ServiceError>,
    once: Idempotent<AssessedItem>,
) -> Result<Creation<AssessedItem>, ServiceError> {
    let (work, today) = (context.work(), context.services.today());
    // Errors are returned only after the idempotency check: a repeated request must get its first response, even if the
    // slot has been taken since.
    let (sibling, has_time) = (new.place.with, new.place.slot_starts_at.is_some());
    let planned = async {
        let (mut judged, due, asked) = plan(context, new, options, work.now).await?;
        let warnings = warnings::of_place(context, &judged.item, true, has_time, sibling);
        judged.judgement.warnings = Box::pin(warnings).await?;
        Unusual::check(&judged.judgement.warnings, options.if_unusual)?;
        Ok::<_, ServiceError>((judged, due, asked))
    };
    let planned = planned.await;
    if let Ok((AssessedItem { item, .. }, due, _)) = &planned
        && (item.sitting.held_on <= today || due.removes())
    {
        let mut item = item.clone();
        item.booking.status =
            due.list.and_then(|it| item.booking.status.after(it)).unwrap_or(item.booking.status);
        Box::pin(if_late(item)).await?;
    }
    let planned = planned.map(|(judged, due, asked)| (Arc::new(judged), due, asked));
    let created = work.create(once.shared(), async move |unit| {
        let (mut judged, due, asked) = planned?;
        let booking = &judged.item.booking;
        join_in_txn(unit, booking, sibling).await?;
        let council = unit.council;
        let insert = async |tx: &mut Tx| booking_create_in_txn(tx, council, booking).await;
        take_place_in_txn(unit, booking, &judged.item.sitting, today, insert).await?;
        unit.audit(booking, None)?;
        let refs = &booking.details.external_refs;
        if !refs.is_empty() {
            claim_in_txn(unit.tx, unit.caller, ReferredKind::Booking, booking.id.untyped(), refs)
                .await?;
        }
        carry_over_in_txn(unit, &judged.item).await?;
        add_in_txn(unit, Origin::from(booking), asked).await?;
        if !due.is_empty() {
            complete_in_txn(unit, &mut Arc::make_mut(&mut judged).item, due).await?;
        }
        Ok(judged)
    });
    Ok(match created.await? {
        Creation::New(judged) => Creation::New(Arc::unwrap_or_clone(judged)),
        Creation::Again(first) => Creation::Again(first),
    })
}

/// Returns the new item, what is due for it at once because it is booked late, and its tasks.
pub(super) async fn plan(
    context: &CouncilContext,
    new: NewBooking,
    options: &BookingOptions,
    now: DateTime<Utc>,
) -> Result<(AssessedItem, Due, Vec<Draft>), ServiceError> {
    let today = context.services.today();
    let policy = context.policy(today)?;
    let loaded = load_for_place(context, new.case_id, &new.place);
    let calendar = Calendar::of(context, policy, &CAPABILITIES, today);
    let (loaded, calendar) = join(pin!(loaded), pin!(calendar)).await;
    let ((child, sitting, mut others), calendar) = (loaded?, calendar?);
    known_code(policy, "request_types", "/requestType", &new.request_type)?;
    known_code(policy, "roles", "/requestedBy", &new.requested_by)?;
    if let Some(about) = new.facts.get(ABOUT).and_then(|it| Code::new(it.as_str()?).ok())
        && matches!(About::from_code(about.as_str()), About::Plan(_))
        && policy
            .dictionary()
            .vocabulary()
            .lists()
            .get("options")
            .is_none_or(|it| !it.codes.contains_key(&about))
    {
        let message = "Send a code of the list `options`, `present_carers` or `next_carers`.";
        return Err(ServiceError::invalid("/about", "unknown_code", message));
    }
    read_sent("/facts", &new.facts, policy.dictionary())?;
    let external_refs = read_refs(&new.external_refs, &[]);
    let mut booking = Booking {
        facts: new.facts,
        details: BookingDetails { external_refs, ..BookingDetails::default() },
        continues_id: new.continues,
        ..unplaced(new.case_id, sitting.id, new.request_type, &new.requested_by, today, now)
    };
    place(context, &mut booking, &new.place, &child.case, &sitting, &mut others)?;
    if let Some((sibling, is_same)) =
        others.iter().find(|it| Some(it.id) == new.place.with).zip(options.same_carers)
    {
        note_household(&mut booking, sibling, is_same);
    }
    let mut carried = match new.continues {
        Some(earlier) => carried_over(context, earlier, &mut booking).await?,
        None => CarriedRecords::default(),
    };
    let sibling = others.iter().find(|it| Some(it.id) == new.place.with);
    if let Some(sibling) =
        sibling.filter(|_| options.same_carers == Some(true) && new.carers.is_none())
        && !sibling.details.carers.is_empty()
        && visible(&context.services, &context.caller, vec![sibling.case_id])
            .await?
            .iter()
            .any(|it| !it.restricted && context.caller.access.opens(it))
    {
        booking.details.carers.clone_from(&sibling.details.carers);
    }
    if new.carers.is_some() || booking.details.carers.is_empty() {
        let about = booking.about();
        let request = RequestSubject::new(policy, &booking.request_type, about.as_ref());
        let carers = request.sent_or_default(context, &child, new.carers.as_deref(), today).await?;
        booking.details.carers = carers;
    }
    for (index, document) in options.papers.iter().enumerate().unique_by(|(_, it)| *it) {
        known_code(policy, "documents", &format!("/papers/{index}"), document)?;
        carried.papers.push(handed_in(&booking, document.clone()));
    }
    let judged = admit(context, booking, child, sitting, others, carried, Some(calendar)).await?;
    let due = due(&judged.item, &judged.judgement);
    let asked = asked_for(judged.item.edition(context)?, &judged.judgement.booking);
    Ok((judged, due, asked))
}

/// A new booking without a session, a slot or facts.
pub(super) fn unplaced(
    case_id: CaseId,
    sitting_id: SittingId,
    request_type: Code,
    requested_by: &Code,
    today: NaiveDate,
    now: DateTime<Utc>,
) -> Booking {
    Booking {
        id: BookingId::generate(),
        case_id,
        sitting_id,
        session: None,
        slot_starts_at: None,
        slot_ends_at: None,
        request_type,
        status: BookingStatus::Listed,
        status_reason: None,
        maintained_by_chair: false,
        booked_by: requested_by.to_string(),
        booked_on: today,
        moved_from: None,
        facts: Map::new(),
        details: BookingDetails::default(),
        version: 1,
        created_at: now,
        updated_at: now,
        item_id: None,
        continues_id: None,
    }
}

fn handed_in(booking: &Booking, document: Code) -> Paper {
    Paper {
        id: PaperId::generate(),
        booking_id: booking.id,
        case_id: booking.case_id,
        document,
        received_at: booking.created_at,
        submitted_by: Some(booking.booked_by.clone()),
        approvals: Vec::new(),
        contents: Vec::new(),
        details: json!(PaperDetails::default()),
        version: 1,
        created_at: booking.created_at,
        updated_at: booking.created_at,
        withdrawn_on: None,
    }
}

/// Asks the policy whether it allows an item at its place. `calendar` is that of today's edition, if it is loaded already.
pub(crate) async fn admit(
    context: &CouncilContext,
    booking: Booking,
    child: Child,
    sitting: Sitting,
    others: Vec<Booking>,
    carried: CarriedRecords,
    calendar: Option<Calendar>,
) -> Result<AssessedItem, ServiceError> {
    let today = context.services.today();
    let policy = context.policy(today)?;
    let item = Item {
        awaited: None,
        booking,
        decision_id: None,
        sitting,
        child,
        papers: carried.papers,
        advice: carried.advice,
        attendance: Vec::new(),
        others,
        notices: Vec::new(),
    };
    let is_todays = std::ptr::eq(item.edition(context)?, policy);
    let judgement =
        item.judge_with_calendar(context, today, calendar.filter(|_| is_todays)).await?;
    let allowed = refuse_blocked(policy, [&judgement.routing, &judgement.booking], "/requestType");
    // A panel that a later edition adds can be booked ahead.
    let (code, later) = (Some(item.sitting.panel.as_str()), context.policy(item.sitting.held_on)?);
    let kind = &item.booking.request_type;
    match [policy, later].into_iter().find_map(|it| Some((it, it.panel(code)?))) {
        Some((edition, panel)) => allowed
            .and_then(|()| panel_takes(policy, panel, kind, &judgement.routing))
            .map_err(|error| naming_other_panels(error, edition, panel, kind))?,
        None => allowed?,
    }
    Ok(AssessedItem { item, judgement })
}

/// Refuses a type of request that the rulebook does not list for the panel.
fn panel_takes(
    policy: &Policy,
    panel: &Panel,
    kind: &Code,
    routing: &Answer,
) -> Result<(), ServiceError> {
    if panel.hears(kind) {
        return Ok(());
    }
    let cited = Output::InRemit.clauses(policy, routing);
    let clauses = if cited.is_empty() { panel.clauses.clone() } else { cited };
    let message =
        with_choices("The panel does not hear this type of request.", &panel.request_types);
    let fault = Fault::new("/requestType", NOT_PANEL_BUSINESS, message).citing(clauses);
    Err(ServiceError::Refused(vec![fault]))
}

/// Returns an item with the policy's assessment as of a day; `None` means today.
pub async fn get(
    context: &CouncilContext,
    id: BookingId,
    as_of: Option<NaiveDate>,
) -> Result<AssessedItem, ServiceError> {
    let (item, judgement) =
        settled_item_with_notices(context, unsealed(context, id).await?).await?;
    let today = context.services.today();
    match judgement.filter(|_| as_of.is_none_or(|day| day == today)) {
        Some(judgement) => Ok(AssessedItem { item, judgement }),
        None => judged(context, item, as_of).await,
    }
}

/// Loads an item within the caller's scope, and does its due work first.
pub(crate) async fn load(context: &CouncilContext, id: BookingId) -> Result<Item, ServiceError> {
    Ok(settled_item(context, unsealed(context, id).await?).await?.0)
}

/// Loads an item within the caller's scope, without its due work.
pub(crate) async fn load_as_stored(
    context: &CouncilContext,
    id: BookingId,
) -> Result<Item, ServiceError> {
    Item::load(context, &context.caller.scope, unsealed(context, id).await?).await
}

/// Reports a sealed booking as not found. The router checks the ids in a URL for this, but not those in a request body.
async fn unsealed(context: &CouncilContext, id: BookingId) -> Result<BookingId, ServiceError> {
    if context.work().seal().await?.hides(id.untyped()) {
        Err(ServiceError::NotFound)
    } else {
        Ok(id)
    }
}

pub(crate) async fn judged(
    context: &CouncilContext,
    item: Item,
    as_of: Option<NaiveDate>,
) -> Result<AssessedItem, ServiceError> {
    let judgement = item.judge(context, as_of.unwrap_or_else(|| context.services.today())).await?;
    Ok(AssessedItem { item, judgement })
}

/// The error for a booking that a field of the request names, and that was not found.
pub(crate) fn unknown_booking_at(pointer: &str, error: ServiceError) -> ServiceError {
    let message = "The booking does not exist or is outside your scope.";
    match error {
        ServiceError::NotFound => ServiceError::invalid(pointer, "not_found", message),
        other => other,
    }
}

//! A booking in a list, with the operations that its state allows.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_cases::closure::refuse_closed;
use permanence_cases::record::Case;
use permanence_cases::views::ChildName;
use permanence_core::contract::code::TEAM_MANAGER;
use permanence_core::life_cycle::BookingMove;
use permanence_core::panel::RequestStanding;
use permanence_http::values::time_text;
use permanence_http::{ETag, Operations};
use permanence_service::CouncilContext;
use permanence_service::case_people::staff_in_role;
use permanence_service::external::record::ExternalRef;
use permanence_service::rights::Right;
use uuid::Uuid;

use super::carers::{self, offers_carers};
use super::lists::DatedBooking;
use super::offers::{Check, has_begun, takes_advice, takes_recommendation, withdrawn};
use super::record::{Booking, BookingStatus};
use crate::decisions::judgement::not_before_sitting;
use crate::offers::bookings::BookingOffers;
use crate::papers::service::open;
use crate::sittings::record::SittingStatus;

/// A booking in a list.
#[dto]
pub struct BookingSummary {
    /// Unique id.
    pub id: Uuid,
    /// Id of the case.
    pub case_id: Uuid,
    /// Id of the sitting.
    pub sitting_id: Uuid,
    /// Session of the sitting.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering")]
    pub session: Option<String>,
    /// Start of the slot, in local time.
    #[rule(len(5, 5))]
    #[schema(example = "10:00")]
    pub slot_start_time: Option<String>,
    /// End of the slot, in local time.
    #[rule(len(5, 5))]
    #[schema(example = "10:30")]
    pub slot_end_time: Option<String>,
    /// Type of request to the panel.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering_match")]
    pub request_type: String,
    /// The option or the carers that the hearing is about; null if the booking does not say.
    #[rule(len(1, 80))]
    #[schema(example = "next_carers")]
    pub about: Option<String>,
    /// Status of the booking.
    pub status: BookingStatus,
    /// Id of the decision, for `getDecision`; null until the booking is decided.
    #[schema(example = json!(null))]
    pub decision_id: Option<Uuid>,
    /// Reason for the status.
    #[rule(len(1, 2000))]
    #[schema(example = "The carers asked for more time.")]
    pub status_reason: Option<String>,
    /// Whether the chair kept the booking on the agenda although papers were missing.
    pub maintained_by_chair: bool,
    /// Role that requested the booking.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    pub requested_by: String,
    /// Date of the booking.
    #[schema(example = "2026-03-02")]
    pub booked_on: NaiveDate,
    /// Id of the previous sitting, if the booking was moved.
    pub moved_from_id: Option<Uuid>,
    /// The child.
    pub child: Option<ChildName>,
    /// Id that the bookings of siblings share if they are heard together.
    pub item_id: Option<Uuid>,
    /// Id of the earlier booking that this one continues.
    pub continues_id: Option<Uuid>,
    /// Ids of the booking in other systems.
    #[rule(items(0, 1000))]
    pub external_refs: Vec<ExternalRef>,
    /// Operations that the caller can call now. The council's rules can still refuse what a request says.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["withdrawBooking"]))]
    pub operations: Operations,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// Date of the sitting.
    #[schema(example = "2026-03-25")]
    pub held_on: NaiveDate,
    /// Status of the sitting. A booking stays on a cancelled sitting until it is moved.
    pub sitting_status: SittingStatus,
    /// Version, to send as `If-Match` when changing the booking.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// Names of the carers whom it is about; empty if none are named, or you cannot open the case.
    #[rule(items(0, 50))]
    #[schema(example = json!(["Robin Heath", "Sam Heath"]))]
    pub carers: Vec<String>,
    /// Where the request stands; null if it is withdrawn.
    pub standing: Option<RequestStanding>,
}

impl BookingSummary {
    /// Keeps the operations that the caller's posts allow.
    #[must_use]
    pub fn checked(mut self, offers: &BookingOffers) -> Self {
        self.operations.require(offers.checks(self.id.into()));
        self
    }

    pub fn new(context: &CouncilContext, listed: &DatedBooking, case: Option<&Case>) -> Self {
        let DatedBooking { booking, decision_id, held_on, sitting_status, standing } = listed;
        Self {
            id: booking.id.into(),
            case_id: booking.case_id.into(),
            sitting_id: booking.sitting_id.into(),
            session: booking.session.as_ref().map(ToString::to_string),
            slot_start_time: time_text(booking.slot_starts_at),
            slot_end_time: time_text(booking.slot_ends_at),
            request_type: booking.request_type.to_string(),
            about: booking.about().map(String::from),
            status: booking.status,
            decision_id: decision_id.map(Uuid::from),
            status_reason: booking.status_reason.clone(),
            maintained_by_chair: booking.maintained_by_chair,
            requested_by: booking.booked_by.clone(),
            booked_on: booking.booked_on,
            moved_from_id: booking.moved_from.map(Uuid::from),
            child: case.map(ChildName::from),
            item_id: booking.item_id.map(Uuid::from),
            continues_id: booking.continues_id.map(Uuid::from),
            external_refs: booking.details.external_refs.clone(),
            operations: operations(context, booking, case, *held_on, false),
            held_on: *held_on,
            sitting_status: *sitting_status,
            etag: ETag::version(booking.version).as_str().to_owned(),
            created_at: booking.created_at,
            updated_at: booking.updated_at,
            carers: carers::shown(&booking.details.carers, &context.caller, case),
            standing: *standing,
        }
    }
}

/// The operations that the booking's state allows.
/// `is_awaited` says that its decision was only a recommendation, so that another can be recorded.
pub(crate) fn operations(
    context: &CouncilContext,
    booking: &Booking,
    case: Option<&Case>,
    held_on: NaiveDate,
    is_awaited: bool,
) -> Operations {
    let today = context.services.today();
    let can = |wanted: BookingMove| -> Check { Ok(booking.after(wanted).map(drop)?) };
    let is_heard = || not_before_sitting(held_on, held_on, today);
    let moves = can(BookingMove::Relocate).and(case.map_or(Ok(()), refuse_closed));
    let decides = if is_awaited { Ok(()) } else { can(BookingMove::Decide) };
    Operations::checked([
        ("submitPaperwork", Right::PanelBook, open(booking)),
        ("recordLegalAdvice", Right::LegalAdvice, takes_advice(booking)),
        ("moveBooking", Right::PanelManage, moves),
        ("withdrawBooking", Right::PanelBook, withdrawn(booking).map(drop)),
        ("setBookingCarers", Right::PanelBook, offers_carers(context, booking, held_on)),
        ("deferBooking", Right::PanelDecide, can(BookingMove::Defer)),
        (
            "adjournBooking",
            Right::PanelRecord,
            can(BookingMove::Adjourn).and(has_begun(held_on, today)),
        ),
        ("overridePaperworkRemoval", Right::PanelRecord, can(BookingMove::Keep)),
        ("recordRecommendation", Right::PanelRecord, takes_recommendation(booking).and(is_heard())),
        ("recordDecision", Right::PanelRecord, decides.and(is_heard())),
    ])
    .of_case(booking.case_id)
    .at(booking.sitting_id)
    .on(case)
    .for_staff(
        "withdrawBooking",
        case.map(|it| staff_in_role(it, TEAM_MANAGER, today)).unwrap_or_default(),
    )
}

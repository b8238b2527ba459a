//! The agenda of a sitting as the API returns it.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::Code;
use permanence_core::panel::RequestStanding;
use permanence_http::values::{texts, time_text};
use permanence_http::{ETag, Operations};
use permanence_service::CouncilContext;
use uuid::Uuid;

use super::record::Sitting;
use super::views::SittingView;
use crate::bookings::lists::AgendaItem;
use crate::bookings::record::BookingStatus;
use crate::bookings::terms::papers_due;
use crate::bookings::views_summary::{BookingSummary, operations as booking_operations};
use crate::decisions::views_urgent::UrgentDecisionBrief;
use crate::offers::bookings::BookingOffers;
use crate::papers::views::PaperView;

/// The agenda of a sitting.
#[dto]
pub struct Agenda {
    /// Id of the sitting.
    pub id: Uuid,
    /// Its version, to send as `If-Match`.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// The sitting.
    pub sitting: SittingView,
    /// Bookings in the order of sessions and slots.
    #[rule(items(0, 500))]
    pub entries: Vec<AgendaEntry>,
    /// Bookings that were removed from the list because papers were missing.
    #[rule(items(0, 200))]
    pub removed: Vec<BookingSummary>,
    /// False if it leaves out a case that is hidden from the caller.
    pub complete: bool,
    /// What is unusual about the times that `setAgendaTimes` has set; absent if nothing is.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 1000))]
    #[schema(example = json!([]))]
    pub warnings: Option<Vec<RecordWarning>>,
}

/// A booking on the agenda.
#[dto]
pub struct AgendaEntry {
    /// Number on the agenda, as in the minutes. Siblings who are heard together share it.
    #[schema(minimum = 1, example = 1)]
    pub number: u32,
    /// Id of the booking.
    pub booking_id: Uuid,
    /// Id of the case.
    pub case_id: Uuid,
    /// The council's reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// Given names of the child.
    #[rule(len(1, 200))]
    #[schema(example = "Wren")]
    pub given_name: Option<String>,
    /// Family name of the child.
    #[rule(len(1, 200))]
    #[schema(example = "Finch")]
    pub family_name: Option<String>,
    /// Social worker of the child.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub social_worker: Option<String>,
    /// Name of the social worker, if the council has a record of them.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub social_worker_name: Option<String>,
    /// People who present the case.
    #[rule(items(0, 50))]
    pub presenters: Vec<PresenterView>,
    /// Id that the bookings of siblings share if they are heard together.
    pub item_id: Option<Uuid>,
    /// Role that requested the booking.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    pub requested_by: String,
    /// Papers that were received, as codes.
    #[rule(items(0, 200))]
    #[schema(example = json!(["care_plan"]))]
    pub papers: Vec<String>,
    /// Session of the sitting.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering")]
    pub session: Option<String>,
    /// Start of the slot, in local time.
    #[rule(len(5, 5))]
    #[schema(example = "13:30")]
    pub slot_start_time: Option<String>,
    /// End of the slot, in local time.
    #[rule(len(5, 5))]
    #[schema(example = "14:00")]
    pub slot_end_time: Option<String>,
    /// Type of request to the panel.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering_match")]
    pub request_type: String,
    /// The option or the carers that the hearing is about; null if the booking does not say.
    #[rule(len(1, 80))]
    #[schema(example = "next_carers")]
    pub about: Option<String>,
    /// Outcome; null until the booking is decided.
    #[rule(len(1, 80))]
    #[schema(example = "approved")]
    pub outcome: Option<String>,
    /// Id of the decision, for `getDecision`; null until the booking is decided.
    pub decision_id: Option<Uuid>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["recordDecision"]))]
    pub operations: Operations,
    /// The papers that were submitted, with their references, links and files. A form that counts as a paper is only in `papers`.
    #[rule(items(0, 200))]
    pub paper_details: Vec<PaperView>,
    /// Version, to send as `If-Match` when changing the booking.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// The day on which the child left the carers whom the booking may be about, as in `getBooking`.
    #[schema(example = json!(null))]
    pub carers_left_on: Option<NaiveDate>,
    /// Names of the carers whom it is about; empty if none are named, or you cannot open the case.
    #[rule(items(0, 50))]
    #[schema(example = json!(["Robin Heath", "Sam Heath"]))]
    pub carers: Vec<String>,
    /// Where the request stands; null if it is withdrawn.
    pub standing: Option<RequestStanding>,
    /// The decision outside panel that the panel is asked to ratify; null if there is none.
    #[schema(example = json!(null))]
    pub urgent_decision: Option<UrgentDecisionBrief>,
    /// The last day for its papers, which is later than the sitting's if that was brought forward; null if the panel has none.
    #[schema(example = "2026-03-18")]
    pub papers_due_on: Option<NaiveDate>,
}

/// A person who presents a case.
#[dto]
pub struct PresenterView {
    /// Role of the person.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    pub role: String,
    /// Name, if the council has a record of the person.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub name: Option<String>,
}

impl AgendaEntry {
    pub(crate) fn new(
        context: &CouncilContext,
        item: &AgendaItem,
        sitting: &Sitting,
        offers: &BookingOffers,
    ) -> Self {
        let (listed, case) = (&item.listed, &item.case);
        let booking = &listed.booking;
        let decided = booking.status == BookingStatus::Decided;
        let presenter = |(role, name): (Code, _)| PresenterView { role: role.into(), name };
        let submitted = item.received.iter().filter(|paper| paper.record().is_none());
        let mut operations =
            booking_operations(context, booking, Some(case), sitting.held_on, false);
        operations.require(offers.checks(booking.id));
        Self {
            number: item.number,
            booking_id: booking.id.into(),
            case_id: booking.case_id.into(),
            reference: case.reference.clone(),
            given_name: case.given_name.clone(),
            family_name: case.family_name.clone(),
            social_worker: case.social_worker.clone(),
            social_worker_name: item.social_worker_name.clone(),
            presenters: item.presenters.iter().cloned().map(presenter).collect(),
            item_id: booking.item_id.map(Uuid::from),
            requested_by: booking.booked_by.clone(),
            papers: texts(&item.papers),
            session: booking.session.as_ref().map(ToString::to_string),
            slot_start_time: time_text(booking.slot_starts_at),
            slot_end_time: time_text(booking.slot_ends_at),
            request_type: booking.request_type.to_string(),
            about: booking.about().map(String::from),
            outcome: booking.status_reason.clone().filter(|_| decided),
            decision_id: listed.decision_id.map(Uuid::from),
            operations,
            carers_left_on: item.carers_left_on,
            carers: item.carers.clone(),
            standing: item.standing,
            papers_due_on: papers_due(context, booking, sitting).map(|it| it.on),
            urgent_decision: item.urgent.as_ref().map(|it| UrgentDecisionBrief::of(context, it)),
            etag: ETag::version(booking.version).into(),
            paper_details: submitted
                .map(|paper| PaperView::new(paper, booking).about(case))
                .collect(),
        }
    }
}

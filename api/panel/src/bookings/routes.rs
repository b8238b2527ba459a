//! Bookings of cases on sittings. Permissions: `panel.read` and `panel.book`; `panel.decide` to defer a booking and
//! `panel.manage` to move it. All within the caller's scope.

use std::sync::{Arc, OnceLock};

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, Role, scope};
use permanence_http::filters::Filters;
use permanence_http::outcome::admits;
use permanence_http::values::{Reason, code, codes, optional_code, time};
use permanence_http::{
    Created, Idempotency, IfMatch, Json, Listing, Page, Path, Query, Reply, Routes, Tagged,
};
use permanence_service::external::record::ExternalRef;
use permanence_service::{Caller, ServiceError};
use permanence_store::ids::BookingId;
use serde_json::{Map, Value};
use uuid::Uuid;

use super::lists::DatedBooking;
use super::record::ABOUT;
use super::record::{BookingFilter, BookingStatus};
use super::routes_duplicate::{BookingKey, with_existing_booking};
use super::service::{NewBooking, load_as_stored};
use super::views::BookingView;
use super::views_summary::BookingSummary;
use super::{lists, moves, service};
use crate::offers::bookings::{BookingOffers, checks_of_new};
use crate::papers::kept::PaperCutoff;
use crate::people::names::Names;
use crate::sittings::places::SittingPlace;
use crate::unusual::IfUnusual;

pub fn configure(routes: &mut Routes) {
    routes
        .add(list_bookings)
        .add(create_booking)
        .add(get_booking)
        .add(withdraw_booking)
        .add(defer_booking)
        .add(move_booking);
    super::routes_carers::configure(routes);
    super::routes_adjournment::configure(routes);
}

/// Path of a booking.
#[dto(path)]
pub struct BookingPath {
    /// Id of the booking.
    pub booking_id: Uuid,
}

/// Filters of a list of bookings.
#[dto(query, paged)]
pub struct ListBookings {
    /// Only bookings of this case.
    pub case_id: Option<Uuid>,
    /// Only bookings on this sitting.
    pub sitting_id: Option<Uuid>,
    /// Only bookings with this status. Repeat the parameter for several.
    #[rule(items(0, 5))]
    pub status: Vec<BookingStatus>,
    /// Only bookings with this type of request. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["permanent_fostering_match"]))]
    pub request_type: Vec<String>,
}

/// Date of an assessment.
#[dto(query)]
pub struct AsOf {
    /// Date as of which the policy assesses the booking. Default: today.
    #[schema(example = "2026-03-19")]
    pub as_of: Option<NaiveDate>,
}

/// A new booking.
#[dto(input)]
pub struct BookingCreate {
    /// Id of the case.
    pub case_id: Uuid,
    /// Id of the sitting.
    pub sitting_id: Uuid,
    /// Session of the sitting. Default: the session that hears this type of request.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanent_fostering")]
    pub session: Option<String>,
    /// Start of the slot, in local time. Default: the first free slot.
    #[rule(len(5, 8), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9](:00)?$")]
    #[schema(example = "10:00")]
    pub slot_start_time: Option<String>,
    /// End of the slot, in local time. Default: the start plus the session's slot length.
    #[rule(len(5, 8), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9](:00)?$")]
    #[schema(example = "10:30")]
    pub slot_end_time: Option<String>,
    /// Type of request to the panel, a code of the list `request_types`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanent_fostering_match")]
    pub request_type: String,
    /// Role that requests the booking, a code of the list `roles`. Default: the caller's role; required for an
    /// `integration_client`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "social_worker")]
    pub requested_by: Option<String>,
    /// Whether to put the booking on the waiting list if the sitting or session is full. It is then `deferred` with the
    /// reason `waiting_list`, and gets the next free place. Default: false, and a full sitting returns 409.
    #[schema(example = false)]
    pub wait_if_full: Option<bool>,
    /// Id of the booking of a brother or sister on this sitting. The children are then heard together and share one place, and
    /// each gets a decision of their own. `session` and the slot are those of that booking.
    #[schema(example = json!(null))]
    pub with_booking_id: Option<Uuid>,
    /// Id of an earlier booking of the case for the same type of request, if the panel postponed its decision. Its papers and
    /// legal advice are taken over.
    #[schema(example = json!(null))]
    pub continues_id: Option<Uuid>,
    /// Facts about this booking, named as in the council's fact dictionary.
    #[serde(default)]
    #[schema(value_type = Object, example = json!({"providerType": "in_house"}))]
    pub facts: Map<String, Value>,
    /// Ids of the booking in other systems.
    #[serde(default)]
    #[rule(items(0, 20), nested)]
    pub external_refs: Vec<ExternalRef>,
    /// Whether the request is about the same carers as that of `withBookingId`. Only then do the children share the carers' papers,
    /// letter and tasks. Default: whether both bookings, or else both cases, name the same carers. If they do not say, the booking has the finding
    /// `same_carers_unknown`.
    #[schema(example = false)]
    pub same_carers: Option<bool>,
    /// Papers that are handed in with a new booking, as codes of the list `documents`. For a paper with approvals or further
    /// details, use `submitPaperwork`.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub papers: Option<Vec<String>>,
    /// What the hearing is about: a code of the list `options`, `present_carers` or `next_carers`. It is stored as the fact
    /// `hearingAbout`, which a decision can replace. Default: the plan in force; for a match the present carers, or the next ones if
    /// the child moves to them within three months.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = json!(null))]
    pub about: Option<String>,
    /// The carers whom the request is about, by name or by the reference of a person of the kind `carer`. Default: the present
    /// carers if `about` is `present_carers`, or is absent on a fostering match. `sameCarers` and `continuesId` take those of the
    /// other booking. Otherwise no one is named.
    #[rule(items(0, 6))]
    #[schema(example = json!(null))]
    pub carers: Option<Vec<String>>,
    /// Whether to refuse the request if it would have `warnings`, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

impl BookingCreate {
    pub(super) fn options(&self) -> Reply<service::BookingOptions> {
        let papers = codes("/papers", self.papers.as_deref().unwrap_or_default())?;
        let if_unusual = IfUnusual::sent(self.refuse_if_unusual);
        Ok(service::BookingOptions { same_carers: self.same_carers, papers, if_unusual })
    }
}

/// New place of a booking.
#[dto(input)]
pub struct Relocation {
    /// Id of the sitting. To change only the slot, send the current sitting.
    pub sitting_id: Uuid,
    /// Session of the sitting. Default: the session that hears this type of request.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanent_fostering")]
    pub session: Option<String>,
    /// Start of the slot, in local time. Default: the first free slot.
    #[rule(len(5, 8), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9](:00)?$")]
    #[schema(example = "10:00")]
    pub slot_start_time: Option<String>,
    /// End of the slot, in local time. Default: the start plus the session's slot length.
    #[rule(len(5, 8), pattern = "^([01][0-9]|2[0-3]):[0-5][0-9](:00)?$")]
    #[schema(example = "10:30")]
    pub slot_end_time: Option<String>,
    /// Id of the booking of a brother or sister on that sitting with whom the child is to be heard. Without it the child is no
    /// longer heard with their siblings. But if you give no session or slot either, the child joins one of those siblings who is
    /// on that sitting.
    #[schema(example = json!(null))]
    pub with_booking_id: Option<Uuid>,
    /// Reason, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = "The carers asked for more time.")]
    pub reason: String,
    /// Whether to refuse the request if it would have `warnings`, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

/// List bookings
///
/// Returns bookings of the cases within the caller's scope, oldest first. `getBooking` adds the checklist of papers and
/// the dates.
#[op(get "/v1/councils/{council}/bookings", tag = "Panel")]
async fn list_bookings(
    who: Authz<scope::PanelRead>,
    query: Query<ListBookings>,
    listing: Listing,
) -> Reply<Page<BookingSummary>> {
    let after = listing.after::<BookingId>(&query.0)?;
    let context = who.context()?;
    let mut named = Filters::of_records(&context.council);
    let filter = BookingFilter {
        case_id: query.case_id.map(Into::into),
        sitting_id: query.sitting_id.map(Into::into),
        status: query.status.clone(),
        request_type: named.codes("requestType", &query.request_type, "request_types"),
    };
    named.check()?;
    let (found, next) = lists::list_dated(&context, filter, after, query.limit).await?;
    let names = Names::load(&context, found.iter().map(|one| one.booking.case_id), [], []).await?;
    let offers = BookingOffers::of_list(&context, &found).await?;
    let view = |listed: &DatedBooking| {
        let case = names.case(listed.booking.case_id);
        BookingSummary::new(&context, listed, case).checked(&offers)
    };
    listing.complete(who.sees_all()).page(found.iter().map(view), next)
}

/// Book a case on a sitting
///
/// Puts a child on a sitting's agenda with a request. The council's policy checks the session, slot, type of request and remit.
/// If it forbids the booking, the response is 422 with the clause; if it only flags a problem, the booking is created and the
/// finding returned. The response includes the checklist of papers and all dates of the booking.
///
/// `about` says which plan or carers the hearing is about. If it is an option such as `adoption`, the hearing is about the
/// current plan if that plan is adoption, or else about the child's next plan. Without `about`, the server uses an option that
/// the booking's facts or type of request name: for example, `special_guardianship_support` is about special guardianship.
///
/// A fostering match that is about `next_carers` lapses if the child moves somewhere else, such as to a children's home. After a
/// placement breaks down, that match counts only if the next placement is coded as long-term fostering. Without `about`, a match
/// counts for the next carers only if the move is planned and the new placement is coded as long-term.
#[op(post "/v1/councils/{council}/bookings", tag = "Panel", also(409, 503))]
async fn create_booking(
    who: Authz<scope::PanelBook>,
    key: Idempotency,
    body: Json<BookingCreate>,
) -> Reply<Created<BookingView>> {
    let context = who.context()?;
    let (options, new) = (body.0.options()?, new_booking(&context.caller, body.0)?);
    let checks = Arc::new(OnceLock::new());
    let check = async |item| {
        let found = checks_of_new(&context, item).await?;
        // If the slot was lost and the booking is tried again, the sitting is the same, so the first checks still apply.
        checks.get_or_init(|| found);
        Ok(())
    };
    let wanted = BookingKey::from(&new);
    let create = async |once| service::create(&context, new, &options, check, once).await;
    match BookingView::created_by(&context, &key, Arc::clone(&checks), create).await {
        Err(problem) => Err(Box::pin(with_existing_booking(&context, problem, wanted)).await),
        created => created,
    }
}

pub(super) fn new_booking(caller: &Caller, mut body: BookingCreate) -> Reply<NewBooking> {
    // A system books for a person, and has to say for whom.
    let own = caller.actor.role.as_ref().filter(|role| *role != Role::IntegrationClient.as_str());
    let Some(requested_by) = body.requested_by.as_ref().or(own) else {
        let message = "Your token has no role of a person, so the role that requests the booking is required.";
        return Err(ServiceError::invalid("/requestedBy", "missing_member", message).into());
    };
    if let Some(about) = body.about.take() {
        body.facts.insert(ABOUT.to_owned(), about.into());
    }
    Ok(NewBooking {
        case_id: body.case_id.into(),
        place: SittingPlace {
            sitting_id: body.sitting_id.into(),
            session: optional_code("/session", body.session.as_ref())?,
            slot_starts_at: time("/slotStartTime", body.slot_start_time.as_ref())?,
            slot_ends_at: time("/slotEndTime", body.slot_end_time.as_ref())?,
            or_wait: body.wait_if_full.unwrap_or_default(),
            with: body.with_booking_id.map(Into::into),
        },
        continues: body.continues_id.map(Into::into),
        request_type: code("/requestType", &body.request_type)?,
        requested_by: code("/requestedBy", requested_by)?,
        facts: body.facts,
        carers: body.carers,
        external_refs: body.external_refs,
    })
}

/// Get a booking
///
/// Returns the booking with its checklist of papers, its dates, and the policy's status and findings. With `asOf` the
/// policy assesses it for another day, past or future. `outcomes` has all that a form for `recordDecision` needs.
///
/// A booking and its papers belong to the time in care, plan and placement on the day of the sitting. When the child leaves
/// care, a booking on a later sitting is deferred, unless it was made or changed after the end of care was recorded.
///
/// If the booking has no `about`, an approval of carers still counts after the child moves to them. But an approval for early
/// permanence, long-term fostering or a children's home lapses if the child moves more than three months later. A match with
/// adopters ends if the plan changes before the child moves in.
///
/// When the rulebook changes, a booking keeps the edition of the day on which it was made, unless the sitting's edition gives
/// more time for papers. So a booking's deadline for papers can be later than its sitting's, but never earlier. A new edition
/// cannot make papers due before its own first day. For example, if it starts on 1 September and would make papers due on 24
/// August, all bookings for that sitting keep the earlier edition.
#[op(get "/v1/councils/{council}/bookings/{bookingId}", tag = "Panel", also(503))]
async fn get_booking(
    who: Authz<scope::PanelRead>,
    path: Path<BookingPath>,
    query: Query<AsOf>,
) -> Reply<Tagged<BookingView>> {
    let context = who.context()?;
    let mut judged = service::get(&context, path.booking_id.into(), query.as_of).await?;
    let kept = PaperCutoff::of(&who.present_scope(), &judged.item);
    judged.item.papers = judged.item.papers.drain(..).filter_map(|it| kept.paper(it)).collect();
    BookingView::with_outcomes(&context, &judged).await
}

/// Withdraw a booking
///
/// Removes the case from the sitting or its waiting list permanently and frees the slot, which the next case on the waiting
/// list gets. The case can be booked again.
#[op(post "/v1/councils/{council}/bookings/{bookingId}/withdrawal", tag = "Panel", also(409, 503))]
async fn withdraw_booking(
    who: Authz<scope::PanelBook>,
    path: Path<BookingPath>,
    version: IfMatch,
    body: Json<Reason>,
) -> Reply<Tagged<BookingView>> {
    let context = who.context()?;
    let judged =
        moves::withdraw(&context, path.booking_id.into(), admits(version), body.0.reason).await?;
    BookingView::tagged(&context, &judged).await
}

/// Defer a booking
///
/// Removes the booking from its sitting. `target` in the response is the sitting to which it should move: the one given
/// by the policy, otherwise the panel's next sitting. Use `moveBooking` to put it on an agenda again.
#[op(post "/v1/councils/{council}/bookings/{bookingId}/deferral", tag = "Panel", also(409, 503))]
async fn defer_booking(
    who: Authz<scope::PanelDecide>,
    path: Path<BookingPath>,
    version: IfMatch,
    body: Json<Reason>,
) -> Reply<Tagged<BookingView>> {
    let context = who.context()?;
    let (judged, _) =
        moves::defer(&context, path.booking_id.into(), admits(version), body.0.reason).await?;
    BookingView::tagged(&context, &judged).await
}

/// Move a booking
///
/// Moves a booking to another sitting, or to another slot of the same sitting. The policy checks it like a new booking.
/// Its status becomes `listed` again, and it keeps its papers.
///
/// Only this child moves, even if siblings were to be heard with them. The deadline for papers moves with the booking. But a move
/// within one panel never brings the deadline forward to today or earlier. The booking then keeps its old deadline, up to the day
/// of the sitting, and the administrator gets the task `papers_deadline_kept`.
#[op(post "/v1/councils/{council}/bookings/{bookingId}/relocation", tag = "Panel", also(409, 503))]
async fn move_booking(
    who: Authz<scope::PanelManage>,
    path: Path<BookingPath>,
    version: IfMatch,
    body: Json<Relocation>,
) -> Reply<Tagged<BookingView>> {
    let to = SittingPlace {
        sitting_id: body.sitting_id.into(),
        session: optional_code("/session", body.session.as_ref())?,
        slot_starts_at: time("/slotStartTime", body.slot_start_time.as_ref())?,
        slot_ends_at: time("/slotEndTime", body.slot_end_time.as_ref())?,
        or_wait: false,
        with: body.with_booking_id.map(Into::into),
    };
    let (context, id) = (who.context()?, path.booking_id.into());
    let (sitting_id, if_unusual) = (to.sitting_id, IfUnusual::sent(body.refuse_if_unusual));
    match moves::move_to(&context, id, admits(version), to, if_unusual, body.0.reason).await {
        Ok(judged) => BookingView::tagged(&context, &judged).await,
        Err(error @ ServiceError::Conflict(_)) => {
            let own = load_as_stored(&context, id).await?.booking;
            let wanted =
                BookingKey { case_id: own.case_id, sitting_id, request_type: own.request_type };
            Err(with_existing_booking(&context, error.into(), wanted).await)
        }
        Err(error) => Err(error.into()),
    }
}

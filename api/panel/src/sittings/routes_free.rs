//! The next sitting with a free place. Permission: `panel.read`.

use chrono::{NaiveDate, NaiveTime};
use permanence_api_macros::{dto, op};
use permanence_core::Code;
use permanence_core::identifier::owned_id;
use permanence_core::rejection::with_choices;
use permanence_core::rulebook::Policy;
use permanence_http::auth::{Authz, scope};
use permanence_http::filters::Filters;
use permanence_http::problem::{FieldError, Problem, ProblemCode, RequestPart};
use permanence_http::{Json, Query, Reply, Routes};

use super::free::{FreeSitting, SittingSearch, next_free};
use super::texts::SittingTexts;
use super::views::SittingView;
use crate::refusal::heard_by;

pub fn configure(routes: &mut Routes) {
    routes.add(get_next_free_sitting);
}

/// What is to be booked.
#[dto(query)]
pub struct FindFreeSitting {
    /// Type of request to the panel, a code of the list `request_types`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanent_fostering_match")]
    pub request_type: String,
    /// Service of the case, for panels whose sessions are divided by service.
    #[rule(len(1, 200))]
    #[schema(example = "children_in_care")]
    pub service: Option<String>,
    /// Only sittings of this panel. Default: all panels that hear this type of request.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanence_panel")]
    pub panel: Option<String>,
    /// Only sittings on or after this date. Default: today.
    #[schema(example = "2026-03-02")]
    pub held_from: Option<NaiveDate>,
}

/// A sitting with room for another booking.
#[dto]
#[derive(Default)]
pub struct FreeSittingView {
    /// The sitting; null if none of the next 120 scheduled sittings has room.
    pub sitting: Option<SittingView>,
    /// Session that hears this type of request; null if the sitting has no sessions.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering")]
    pub session: Option<String>,
    /// Free slots, earliest first. Empty if slots have no fixed length or start; without an end time only the next one.
    #[rule(items(0, 100))]
    pub free_slots: Vec<SlotView>,
    /// How many more bookings fit; null without a limit.
    #[schema(example = 4)]
    pub places_left: Option<u16>,
}

/// A slot of a sitting.
#[dto]
pub struct SlotView {
    /// Start, in local time.
    #[rule(len(5, 5))]
    #[schema(example = "13:30")]
    pub start_time: String,
    /// End, in local time.
    #[rule(len(5, 5))]
    #[schema(example = "14:00")]
    pub end_time: String,
}

/// Get the next free sitting
///
/// Returns the next scheduled sitting that has room for a type of request and whose papers are not yet late, with the free
/// slots of its session.
/// Send `sitting.id` as `sittingId`, and a slot if you want a certain one, to `createBooking`.
#[op(get "/v1/councils/{council}/next-free-sitting", tag = "Panel")]
async fn get_next_free_sitting(
    who: Authz<scope::PanelRead>,
    query: Query<FindFreeSitting>,
) -> Reply<Json<FreeSittingView>> {
    let context = who.context()?;
    let from = query.held_from.unwrap_or_else(|| who.services().today());
    let mut named = Filters::as_of(&context.council, from);
    let kinds = std::slice::from_ref(&query.request_type);
    let kind = named.codes("requestType", kinds, "request_types").pop();
    let panel = named.panel("panel", query.panel.as_ref());
    named.check()?;
    let request_type = kind.ok_or_else(|| Problem::internal("a valid code was not read"))?;
    let wanted =
        SittingSearch { request_type, service: query.service.as_ref().map(owned_id), panel, from };
    if wanted.panels(context.policy(from)?).next().is_none() {
        return Err(not_heard(context.policy(from)?, &wanted.request_type));
    }
    let Some(mut free) = next_free(&context, wanted).await? else {
        return Ok(Json(FreeSittingView::default()));
    };
    SittingTexts::of(&context).await?.limit_sitting(&mut free.sitting);
    Ok(Json(FreeSittingView::new(SittingView::checked(&context, &free.sitting).await?, free)))
}

fn not_heard(policy: &Policy, request: &Code) -> Problem {
    let heard = policy.rulebook.panels.iter().flat_map(|it| &it.request_types);
    let message = &heard_by(policy, request)
        .unwrap_or_else(|| with_choices("No panel hears this type of request.", heard));
    let fault = FieldError::at(RequestPart::Query, "/requestType", "not_panel_business", message);
    Problem::new(ProblemCode::BadQuery, message).with([fault])
}

impl FreeSittingView {
    fn new(sitting: SittingView, free: FreeSitting) -> Self {
        let text = |time: NaiveTime| time.format("%H:%M").to_string();
        let slot = |(start, end)| SlotView { start_time: text(start), end_time: text(end) };
        Self {
            sitting: Some(sitting),
            session: free.session.map(|code| code.to_string()),
            free_slots: free.slots.into_iter().map(slot).collect(),
            places_left: free.places_left,
        }
    }
}

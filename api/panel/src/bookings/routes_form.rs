//! The form with which one child is booked. Permission: `panel.book`, within the caller's scope.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_api_macros::{dto, op};
use permanence_cases::facts::child::{Child, child_load};
use permanence_cases::routes::CasePath;
use permanence_core::Code;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_core::outcomes::requests::booking_facts;
use permanence_http::auth::{Authz, scope};
use permanence_http::filters::Filters;
use permanence_http::problem::Problem;
use permanence_http::{About, Json, Path, Query, Reply, Routes, fixed_fields};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use serde_json::{Value, json};
use uuid::Uuid;

use super::carers::{self, RequestSubject};
use super::item::Item;
use super::kin::booked_siblings;
use super::ratifying::{awaiting, sitting_for};
use super::service::unplaced;
use crate::decisions::views_urgent::{OfferedSitting, UrgentDecisionBrief};
use crate::offers::schemas::{add_field, fixed, with};
use crate::sittings::record::Sitting;
use crate::sittings::service::get as sitting;
use crate::sittings::views_forms;

pub fn configure(routes: &mut Routes) {
    routes.add(get_booking_form);
}

/// What is to be booked, and where.
#[dto(query)]
pub struct GetBookingForm {
    /// Type of request to the panel, a code of the list `request_types`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanent_fostering_match")]
    pub request_type: String,
    /// Id of the sitting. Without it, the response has no `schema`.
    pub sitting_id: Option<Uuid>,
}

/// The form with which a child is booked.
#[dto]
pub struct BookingForm {
    /// JSON Schema (2020-12) of the body of `createBooking`; null without `sittingId`.
    #[schema(value_type = Option<Object>, example = json!({"type": "object", "required": ["caseId", "sittingId", "requestType"]}))]
    pub schema: Option<Value>,
    /// Ids of the cases of the child's siblings who are on an agenda; null if no record says who the siblings are.
    #[rule(items(0, 1000))]
    #[schema(example = json!([]))]
    pub booked_siblings: Option<Vec<Uuid>>,
    /// Names of the child's present carers, to show for confirmation; empty if the request is not about carers.
    #[rule(items(0, 50))]
    #[schema(example = json!(["Robin Heath", "Sam Heath"]))]
    pub present_carers: Vec<String>,
    /// Whether a booking without `about` and `carers` names them.
    pub carers_by_default: bool,
    /// The decision outside panel that the panel is asked to ratify; null if there is none.
    #[schema(example = json!(null))]
    pub urgent_decision: Option<UrgentDecisionBrief>,
    /// The sitting for that decision; null without one, or if no sitting can take it.
    #[schema(example = json!(null))]
    pub offered_sitting: Option<OfferedSitting>,
    /// Today's date on the server.
    #[schema(example = "2026-03-02")]
    pub as_of: NaiveDate,
}

/// Get the form of a booking
///
/// Returns the form for one child and one type of request. Its `facts` has what the council's rules ask of the booking and the
/// child's records do not give. It asks for the `session` if several hear the request, and the case's service does not decide.
#[op(get "/v1/councils/{council}/cases/{caseId}/booking-form", tag = "Panel")]
async fn get_booking_form(
    who: Authz<scope::PanelBook>,
    path: Path<CasePath>,
    query: Query<GetBookingForm>,
) -> Reply<About<Json<BookingForm>>> {
    let context = who.context()?;
    let (child, kind) =
        child_and_request(&context, path.case_id.into(), &query.request_type).await?;
    let siblings = booked_siblings(&context, &child).await?;
    let cases = siblings.iter().flatten().copied().chain([child.case.id]).collect_vec();
    let today = context.services.today();
    let request = RequestSubject::new(context.policy(today)?, &kind, None);
    let (carers_by_default, mut present_carers) = (request.has_present_by_default(), Vec::new());
    if request.is_about_carers() {
        let present = carers::present(&context, &child, today).await?;
        present_carers = carers::shown(&present, &context.caller, Some(&child.case));
    }
    let (mut urgent_decision, mut offered_sitting) = (None, None);
    if let Some(urgent) = awaiting(&child, &context.caller, &kind) {
        urgent_decision = Some(UrgentDecisionBrief::of(&context, urgent));
        let offered = Box::pin(sitting_for(&context, &child, urgent)).await?;
        offered_sitting = offered.as_ref().map(OfferedSitting::from);
    }
    let schema = match query.sitting_id {
        Some(id) => Some(form(&context, child, sitting(&context, id.into()).await?, kind)?),
        None => None,
    };
    let booked_siblings = siblings.map(|all| all.into_iter().map(Uuid::from).collect());
    Ok(About::cases(
        cases,
        Json(BookingForm {
            schema,
            booked_siblings,
            present_carers,
            carers_by_default,
            urgent_decision,
            offered_sitting,
            as_of: today,
        }),
    ))
}

/// The child in the address of a form, and the type of request in its query.
pub(crate) async fn child_and_request(
    context: &CouncilContext,
    id: CaseId,
    kind: &String,
) -> Reply<(Child, Code)> {
    let scope = &context.caller.scope;
    let read = context.read(async |conn, council| child_load(conn, council, scope, id).await);
    let child = read.await?.ok_or(ServiceError::NotFound)?;
    let mut named = Filters::of_records(&context.council);
    let kind = named.codes("requestType", std::slice::from_ref(kind), "request_types").pop();
    named.check()?;
    Ok((child, kind.ok_or_else(|| Problem::internal("a valid code was not read"))?))
}

fn form(context: &CouncilContext, child: Child, sitting: Sitting, kind: Code) -> Reply<Value> {
    let (today, policy) = (context.services.today(), context.policy(sitting.held_on)?);
    let panel = context.panel(sitting.held_on, Some(sitting.panel.as_str()))?;
    let mut form = views_forms::booking(context, policy, panel, &sitting);
    add_field(&mut form, "caseId", fixed("Case", json!(child.case.id)), true);
    add_field(
        &mut form,
        "requestType",
        with(policy.dictionary().choice(std::slice::from_ref(&kind)), "title", "Request"),
        true,
    );
    if RequestSubject::new(policy, &kind, None).is_about_carers() {
        add_field(&mut form, "carers", carers::field(&[]), false);
    }
    let sessions = sitting.sessions_for(&kind, child.case.service.as_deref());
    let sessions = sessions.into_iter().map(|it| it.session.clone()).collect_vec();
    if sessions.len() > 1 {
        let field = with(policy.dictionary().choice(&sessions), "title", "Session");
        add_field(&mut form, "session", field, true);
    }
    let role = Code::new(context.caller.actor.role.as_deref().unwrap_or(SOCIAL_WORKER));
    let role = role.map_err(|_| Problem::internal("a role is not a code"))?;
    let now = context.services.now();
    let mut booking = unplaced(child.case.id, sitting.id, kind, &role, today, now);
    booking.session = sessions.into_iter().next();
    let item = Item {
        booking,
        sitting,
        child,
        decision_id: None,
        papers: Vec::new(),
        advice: Vec::new(),
        attendance: Vec::new(),
        others: Vec::new(),
        notices: Vec::new(),
        awaited: None,
    };
    let policy = item.edition(context)?;
    let question = context.council.ask(today, item.facts(policy, today)?.into_facts()).question;
    if let Some(facts) = booking_facts(policy, &question) {
        let is_required = facts.pointer("/required/0").is_some();
        add_field(&mut form, "facts", facts, is_required);
    }
    fixed_fields::mark(&mut form);
    Ok(form)
}

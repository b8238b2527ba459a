//! Care events. Permissions: `cases.read` and `cases.write`, within the caller's scope.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_core::identifier::owned_id;
use permanence_http::auth::{Authz, Right, Role, Scope, scope};
use permanence_http::outcome::{admits, once};
use permanence_http::problem::{Problem, ProblemCode};
use permanence_http::{
    Changes, Created, Idempotency, IfMatch, Json, Listing, Page, Path, Query, Reply, Routes, Tagged,
};
use permanence_service::CouncilContext;
use permanence_service::external::record::{ExternalRef, read_refs};
use uuid::Uuid;

use super::kinds::CareEventKind;
use super::origin::add_refs;
use super::record::CareEvent;
use super::service::{CareEventChange, Edit, NewCareEvent};
use super::views::{CareEventView, warnings_of};
use super::views_details::CareEventUpdate;
use super::views_details::{CareEventDetails, members, merge, refuse_unread};
use super::{check, service, unusual, values};
use crate::if_unusual::IfUnusual;
use crate::routes_path::CasePath;
use crate::views_warnings::RecordWarning;

pub fn configure(routes: &mut Routes) {
    routes.add(list_care_events).add(create_care_event).add(get_care_event).add(update_care_event);
}

/// Path of a care event.
#[dto(path)]
pub struct CareEventPath {
    /// Id of the case.
    pub case_id: Uuid,
    /// Id of the care event.
    pub care_event_id: Uuid,
}

/// Filters of a list of care events.
#[dto(query, paged)]
pub struct ListCareEvents {
    /// Only events of this kind. Repeat the parameter for several.
    #[rule(items(0, 14))]
    pub kind: Vec<CareEventKind>,
}

/// A new care event.
#[dto(input)]
#[schema(example = json!({
    "kind": "episode", "startedOn": "2025-09-01",
    "details": { "start": "S", "legalStatus": "C2", "placement": "U6", "provider": "PR1", "need": "N1" }
}))]
pub struct CareEventCreate {
    /// Kind of event.
    pub kind: CareEventKind,
    /// Date of the event, or its first day.
    pub started_on: Option<NaiveDate>,
    /// Last day. Absent while the event is ongoing.
    pub ended_on: Option<NaiveDate>,
    /// Further fields, depending on the kind.
    #[rule(nested)]
    #[serde(default)]
    pub details: CareEventDetails,
    /// Source of the information. Default: `api`.
    #[rule(len(1, 50))]
    #[schema(example = "case system")]
    pub source: Option<String>,
    /// Ids of the event in other systems. An id belongs to one event of each kind in a case. A later `syncCases` of that system
    /// corrects or withdraws the event.
    #[rule(items(0, 20), nested)]
    pub external_refs: Option<Vec<ExternalRef>>,
    /// Whether to refuse the request if it would have warnings, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

/// List a case's care events
///
/// Returns the events in the order in which they were recorded, including withdrawn ones.
///
/// Two sources can have the same event. Episodes with the same codes count once if they begin at most seven days apart, unless
/// one ended before the other began.
///
/// When a sync sends an event that a user has already entered, it takes over the user's record. For other pairs of sources, both
/// records stay, and one has `counts: false`: a sync's record wins over a user's, and a user's over that of an imported return.
#[op(get "/v1/councils/{council}/cases/{caseId}/care-events", tag = "Care history")]
async fn list_care_events(
    who: Authz<scope::CasesRead>,
    path: Path<CasePath>,
    query: Query<ListCareEvents>,
    listing: Listing,
) -> Reply<Page<CareEventView>> {
    let after = listing.after(&query.0)?;
    let kinds = query.kind.clone();
    let case_id = path.case_id.into();
    let (events, next) =
        service::list_events(who.services(), &who.caller(), case_id, kinds, after, query.limit)
            .await?;
    let counting = service::counting(who.services(), &who.caller(), case_id).await?;
    listing.page(CareEventView::list(&events, &counting)?, next)
}

/// The permission to change cases, which a reviewing officer does not need for a review.
struct RecordsEvents;

impl Scope for RecordsEvents {
    const RIGHT: Right = Right::CasesWrite;
    const OR_ROLE: Option<Role> = Some(Role::IndependentReviewingOfficer);
}

/// Record a care event
///
/// Adds an entry to the child's care history, such as an episode, a review or a plan. The kind determines which dates and which
/// fields of `details` are required or allowed. All errors are returned together. Two reviews within a week, or two meetings or
/// episodes of one day, count once. An event that does not fit the others is stored, with `warnings`. To send whole histories,
/// use `syncCases`. An independent reviewing officer can record a `review` without the permission.
///
/// A review, a meeting, a plan, a decision or a match in the future is refused, and so is a review or an episode before the child's
/// birth. A plan before the birth, or an event that the child has already, gets a warning.
///
/// Codes and the options of plans are read like the cells of a file, so "Full care order" is stored as `C2`. A value that is stored
/// but that no rule can use is named in `warnings`.
///
/// If staff enter an episode or a review that is later than the imported ones, their entries take over as the source of the
/// child's records. For a synced child, this happens only once the sync has paused for over three days.
///
/// A plan counts for a time in care if it is dated up to six months before the admission. Episodes that overlap are one time in
/// care, unless an admission follows six months without a record. Of two episodes with the same first day, the longer counts. A
/// series of short breaks is over after six months without one, or at 18.
#[op(post "/v1/councils/{council}/cases/{caseId}/care-events", tag = "Care history", also(409))]
async fn create_care_event(
    who: Authz<RecordsEvents>,
    path: Path<CasePath>,
    key: Idempotency,
    body: Json<CareEventCreate>,
) -> Reply<Created<CareEventView>> {
    let ask = IfUnusual::sent(body.refuse_if_unusual);
    if body.kind != CareEventKind::Review && !who.caller().rights.has(Right::CasesWrite) {
        let detail = "Without the permission cases.write you can record only a review.";
        return Err(Problem::new(ProblemCode::Forbidden, detail));
    }
    let (context, case_id) = (who.context()?, path.case_id.into());
    let CouncilContext { services, caller, .. } = &context;
    let vocabulary = context.policy(services.today())?.dictionary().vocabulary();
    let (mut details, mut remarks) = members(body.kind, &body.details, vocabulary)?;
    refuse_unread(&remarks)?;
    add_refs(&mut details, &read_refs(body.external_refs.as_deref().unwrap_or_default(), &[]));
    let new = NewCareEvent {
        kind: body.kind,
        started_on: body.started_on,
        ended_on: body.ended_on,
        details,
        source: body.source.as_ref().map(owned_id),
    };
    let draft = new.clone().event(case_id, services.now());
    let findings = check::findings(&context, &draft).await;
    let (unusual, doubts, refusal) = Box::pin(unusual::check(&context, &draft, ask)).await;
    remarks.extend(check::without_effect(&context, &draft).await);
    let warnings = RecordWarning::joined(warnings_of(doubts, &remarks), unusual);
    let council = caller.council.clone();
    let answer = move |event: &CareEvent| {
        let location =
            format!("/v1/councils/{council}/cases/{}/care-events/{}", event.case_id, event.id);
        let (findings, warnings) = (findings.clone(), warnings.clone());
        let view = CareEventView { findings, warnings, ..CareEventView::of(event)? };
        Ok(Created::new(view, location, event.version))
    };
    let (once, created) = once(&key, caller, answer);
    created(service::add_event(services, caller, case_id, new, refusal, once).await?)
}

/// Get a care event
///
/// Returns the current state of the event, with its version as `ETag`. If a merge has moved it, `caseId` is its present case.
#[op(get "/v1/councils/{council}/cases/{caseId}/care-events/{careEventId}", tag = "Care history")]
async fn get_care_event(
    who: Authz<scope::CasesRead>,
    path: Path<CareEventPath>,
) -> Reply<Tagged<CareEventView>> {
    let (case_id, id) = (path.case_id.into(), path.care_event_id.into());
    let event = service::get_event(who.services(), &who.caller(), case_id, id).await?;
    Ok(Tagged::new(CareEventView::of(&event)?, event.version))
}

/// Update a care event
///
/// Applies a JSON merge patch. Events cannot be deleted: to withdraw an incorrect one, set `withdrawnOn`.
/// An independent reviewing officer can correct a `review` without the permission.
#[op(patch "/v1/councils/{council}/cases/{caseId}/care-events/{careEventId}", tag = "Care history", also(409))]
async fn update_care_event(
    who: Authz<RecordsEvents>,
    path: Path<CareEventPath>,
    version: IfMatch,
    body: Changes<CareEventUpdate>,
) -> Reply<Tagged<CareEventView>> {
    let ask = IfUnusual::sent(body.0.refuse_if_unusual);
    let (case_id, id) = (path.case_id.into(), path.care_event_id.into());
    let mut draft = service::get_event(who.services(), &who.caller(), case_id, id).await?;
    if !who.caller().rights.has(Right::CasesWrite) && draft.kind != CareEventKind::Review.as_str() {
        let detail = "Without the permission cases.write you can change only a review.";
        return Err(Problem::new(ProblemCode::Forbidden, detail));
    }
    let body = body.0;
    let context = who.context()?;
    let vocabulary = context.policy(context.services.today())?.dictionary().vocabulary();
    let (why, mut sent) = (body.why.clone(), body.details.clone().unwrap_or_default());
    let own = vocabulary.clone();
    let edit: Edit = Arc::new(move |event| merge(event, body.clone(), &own));
    // An invalid change is not refused here: the transaction reports it, after it has checked the version.
    let given = draft.uncorrected().unwrap_or_else(|| draft.clone());
    let (unusual, doubts, refusal) = match edit(&mut draft).map(|()| draft.note_uncorrected(&given))
    {
        Ok(()) => Box::pin(unusual::check(&context, &draft, ask)).await,
        Err(_) => (Vec::new(), None, Ok(())),
    };
    let change = CareEventChange { edit, why, refusal };
    let event =
        service::update_event(who.services(), &who.caller(), case_id, id, admits(version), change)
            .await?;
    let kind = CareEventKind::parse(&event.kind);
    let mut remarks = kind.map(|it| values::read(it, &mut sent, vocabulary)).unwrap_or_default();
    remarks.extend(check::without_effect(&context, &event).await);
    let findings = check::findings(&context, &event).await;
    let warnings = RecordWarning::joined(warnings_of(doubts, &remarks), unusual);
    Ok(Tagged::new(
        CareEventView { findings, warnings, ..CareEventView::of(&event)? },
        event.version,
    ))
}

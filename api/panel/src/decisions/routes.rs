//! Decisions. Permissions: `panel.read` and `panel.record`, within the caller's scope.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_core::contract::code::OTHER_ACTION;
use permanence_http::auth::{Authz, scope};
use permanence_http::filters::Filters;
use permanence_http::outcome::{admits, once};
use permanence_http::problem::ProblemCode;
use permanence_http::values::{code, optional_code};
use permanence_http::{
    Created, Idempotency, IfMatch, Json, Listing, Page, Path, Query, Reply, Routes, Tagged,
};
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, Creation, Idempotent, ServiceError};
use serde_json::{Map, Value};
use uuid::Uuid;

use super::record::{
    Decision, DecisionCursor, DecisionFilter, DecisionKind, DecisionStatus, MemberView,
};
use super::requests::Requests;
use super::service;
use super::service::{DecisionWithTasks, NewDecision};
use super::views::{ActionSet, Consensus, DecisionView, MemberViewRecord};
use super::views_note::CaseNoteView;
use super::views_summary::DecisionSummary;
use crate::bookings::routes::BookingPath;
use crate::bookings::service::load_as_stored;
use crate::offers::decisions::{DecisionOffers, DecisionOrigin};
use crate::people::names::Names;
use crate::tasks::creation::NewAction;

pub fn configure(routes: &mut Routes) {
    routes.add(record_decision).add(list_decisions).add(get_decision);
    super::routes_page::configure(routes);
}

/// Path of a decision.
#[dto(path)]
pub struct DecisionPath {
    /// Id of the decision.
    pub decision_id: Uuid,
}

/// Filters and sort order of a list of decisions.
#[dto(query, paged)]
pub struct ListDecisions {
    /// Only decisions on this case.
    pub case_id: Option<Uuid>,
    /// Only decisions at this sitting.
    pub sitting_id: Option<Uuid>,
    /// Only decisions on or after this date.
    #[schema(example = "2026-01-01")]
    pub decided_from: Option<NaiveDate>,
    /// Only decisions on or before this date.
    #[schema(example = "2026-12-31")]
    pub decided_to: Option<NaiveDate>,
    /// Only decisions with this outcome. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["approved"]))]
    pub outcome: Vec<String>,
    /// Only decisions of this type; `urgent` are those made outside panel. Repeat the parameter for several. Default: all
    /// but recommendations.
    #[rule(items(0, 4))]
    pub kind: Vec<DecisionKind>,
    /// Only decisions with this status. Default: decisions in force. Repeat the parameter for several.
    #[rule(items(0, 2))]
    pub status: Vec<DecisionStatus>,
    /// Sort order; a leading minus reverses it. Default: by date.
    #[rule(len(1, 20), pattern = "^-?decidedOn$")]
    #[schema(example = "-decidedOn")]
    pub sort: Option<String>,
}

/// A panel's decision on a booking.
#[dto(input)]
pub struct DecisionRecord {
    /// Outcome, a code of the list `outcomes` that the council allows for this type of request.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "approved")]
    pub outcome: String,
    /// Reasons for the decision.
    #[rule(len(1, 20000))]
    #[schema(example = "The carers meet the child's needs, and the child wants to stay.")]
    pub rationale: String,
    /// Conditions of the decision.
    #[serde(default)]
    #[rule(items(0, 50))]
    #[schema(example = json!(["Contact is reviewed in six months."]))]
    pub conditions: Vec<String>,
    /// Timescale: a date, or a text. Either meets a policy that requires a timescale.
    #[rule(len(1, 500))]
    #[schema(example = "Before the summer.")]
    pub timescale: Option<String>,
    /// Whether the members agreed. If a member dissents, `not_reached` is recorded.
    pub consensus: Option<Consensus>,
    /// Views of the members.
    #[serde(default)]
    #[rule(items(0, 100), nested)]
    pub member_views: Vec<MemberViewRecord>,
    /// Decision of the chair, if the members did not agree.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = json!(null))]
    pub chair_decision: Option<String>,
    /// Role that decided. Default: as in the council's policy; after a recommendation, the post that decides on it.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "panel_chair")]
    pub decided_by: Option<String>,
    /// Date of the decision, not in the future and not before the sitting. Default: the date of the sitting, but today if
    /// another post decides on the panel's recommendation. A correction with the same outcome keeps the date.
    #[schema(example = "2026-02-25")]
    pub decided_on: Option<NaiveDate>,
    /// Actions set by the panel, in addition to those required by the policy.
    #[serde(default)]
    #[rule(items(0, 50), nested)]
    pub actions: Vec<ActionSet>,
    /// Further facts, named as in the council's fact dictionary.
    #[serde(default)]
    #[schema(value_type = Object, example = json!({"rebookNeeded": true}))]
    pub facts: Map<String, Value>,
    /// Name of the person who decided, if you record the decision for them. Required without the permission `panel.decide`.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub on_behalf_of: Option<String>,
    /// Date on which the decision is reviewed, not before the decision. It adds the task `review_decision`.
    #[schema(example = "2026-08-26")]
    pub review_on: Option<NaiveDate>,
    /// Whether the decision also applies to the brothers and sisters who are heard together with the child. Each gets a decision
    /// of their own, or the response is an error and none is recorded. Cases outside your scope stay undecided.
    #[schema(example = false)]
    pub for_siblings: Option<bool>,
    /// The carers whom it is about, by name or by the reference of a person of the kind `carer`. Default: those of
    /// the booking, or of the decision that is corrected.
    #[rule(items(0, 6))]
    #[schema(example = json!(null))]
    pub carers: Option<Vec<String>>,
}

impl DecisionRecord {
    pub(crate) fn read(self) -> Reply<NewDecision> {
        let actions = self.actions.into_iter().enumerate().map(|(index, action)| {
            let at = |name: &str| format!("/actions/{index}/{name}");
            let role = |name: &str, role: Option<String>| optional_code(&at(name), role.as_ref());
            let is_described = action.description.as_ref().is_some_and(|it| !it.trim().is_empty());
            if action.action.is_none() && !is_described {
                let message = "Say what is to be done.";
                return Err(ServiceError::invalid(at("description"), "required", message).into());
            }
            Ok(NewAction {
                action: code(&at("action"), action.action.as_deref().unwrap_or(OTHER_ACTION))?,
                description: action.description,
                responsible_role: role("responsibleRole", action.responsible_role)?,
                assigned_to: role("assignedTo", action.assigned_to)?,
                due_on: action.due_on,
            })
        });
        Ok(NewDecision {
            outcome: code("/outcome", &self.outcome)?,
            rationale: self.rationale,
            conditions: self.conditions,
            timescale: self.timescale,
            consensus: match self.consensus {
                Some(Consensus::Reached) => Some(true),
                Some(Consensus::NotReached) => Some(false),
                Some(Consensus::NotRecorded) | None => None,
            },
            member_views: member_views(self.member_views)?,
            chair_decision: optional_code("/chairDecision", self.chair_decision.as_ref())?,
            decided_by: optional_code("/decidedBy", self.decided_by.as_ref())?,
            decided_on: self.decided_on,
            actions: actions.collect::<Reply<_>>()?,
            facts: self.facts,
            on_behalf_of: self.on_behalf_of,
            review_on: self.review_on,
            for_siblings: self.for_siblings.unwrap_or_default(),
            carers: self.carers,
        })
    }
}

fn member_views(views: Vec<MemberViewRecord>) -> Reply<Vec<MemberView>> {
    let views = views.into_iter().enumerate().map(|(index, one)| {
        let role = code(&format!("/memberViews/{index}/role"), &one.role)?;
        Ok(MemberView { role, view: one.view, dissents: one.dissents })
    });
    views.collect()
}

/// Runs `record`, and responds with the decision that it stores. A repeated idempotency key gets the first response again.
pub(super) async fn record_and_respond(
    context: &CouncilContext,
    key: &Idempotency,
    origin: DecisionOrigin,
    record: impl AsyncFnOnce(
        Idempotent<DecisionWithTasks>,
    ) -> Result<Creation<DecisionWithTasks>, ServiceError>,
) -> Reply<Created<DecisionView>> {
    let (council, own_context) = (context.caller.council.clone(), context.clone());
    let offers = Arc::new(Box::pin(DecisionOffers::of_new(context, origin)).await?);
    let answer = move |decided: &DecisionWithTasks| {
        let location = format!("/v1/councils/{council}/decisions/{}", decided.decision.id);
        let (own, tasks) = &*offers;
        let mut view = DecisionView::new(&own_context, decided, tasks);
        view.operations.require(own.checks(&decided.decision, Some(&decided.case)));
        Ok(Created::new(view, location, decided.decision.version))
    };
    let (once, created) = once(key, &context.caller, answer);
    created(record(once).await?)
}

/// Record a decision
///
/// A decision can be recorded from the day of the sitting on, also for the person who made it (`onBehalfOf`). The council's
/// policy checks the quorum, if it has one, the outcome and the decision maker. If it forbids the decision, the response is 422
/// with the clauses, and nothing is stored. Otherwise the decision is stored with the rulebook and edition that assessed it. Its
/// tasks are created at the same time: actions, letters, records and distribution, with responsible roles and due dates.
///
/// `onBehalfOf` cannot name the child's social worker.
///
/// If the rulebook lists no `outcomes` for the panel, the usual ones are `approved`, `rejected`, `deferred` and those that its
/// clauses name. If the panel recommended a request that only the head of service may approve, the head of service may also
/// reject or defer it.
///
/// To correct what the hearing was about, send `hearingAbout` under `facts`. With `forSiblings`, the warning
/// `decided_for_other_carers` means that the siblings may have different carers. If a task from an earlier postponement is
/// still open and this decision creates the same task, only the new one stays.
#[op(post "/v1/councils/{council}/bookings/{bookingId}/decision", tag = "Panel", also(409, 503))]
async fn record_decision(
    who: Authz<scope::PanelRecord>,
    path: Path<BookingPath>,
    version: IfMatch,
    key: Idempotency,
    body: Json<DecisionRecord>,
) -> Reply<Created<DecisionView>> {
    let context = who.context()?;
    let (id, new) = (path.booking_id.into(), body.0.read()?);
    let record = |once| service::record_decision(&context, id, admits(version), new, once);
    match record_and_respond(&context, &key, DecisionOrigin::Booking(id), record).await {
        Err(problem) if problem.code == ProblemCode::Conflict => {
            let first = load_as_stored(&context, id).await.ok().and_then(|it| it.decision_id);
            Err(problem.naming(&context.caller, "decisions", first))
        }
        recorded => recorded,
    }
}

/// List decisions
///
/// Returns decisions in date order, on the cases within the caller's scope: those of panels, of chairs, and those made outside
/// panel. Each has its type of request and its reasons. `getDecision` adds the conditions, the policy's findings and the tasks.
#[op(get "/v1/councils/{council}/decisions", tag = "Panel")]
async fn list_decisions(
    who: Authz<scope::PanelRead>,
    query: Query<ListDecisions>,
    listing: Listing,
) -> Reply<Page<DecisionSummary>> {
    let after = listing.after::<DecisionCursor>(&query.0)?;
    let context = who.context()?;
    let mut named = Filters::of_records(&context.council);
    let filter = DecisionFilter {
        case_id: query.case_id.map(Into::into),
        sitting_id: query.sitting_id.map(Into::into),
        from: query.decided_from,
        to: query.decided_to,
        outcome: named.codes("outcome", &query.outcome, "outcomes"),
        kind: query.kind.clone(),
        status: query.status.clone(),
    };
    named.check()?;
    let descending = query.sort.as_deref().is_some_and(|sort| sort.starts_with('-'));
    let (found, next) = service::list(&context, filter, descending, after, query.limit).await?;
    let names = Names::load(&context, found.iter().map(|one| one.case_id), [], []).await?;
    let readable = who.scope_of(Right::CasesRead);
    let offers = DecisionOffers::of_list(&context, &readable, &found, |id| names.case(id)).await?;
    let requests = Requests::load(&context, &found).await?;
    let view = |decision: &Decision| {
        DecisionSummary::new(decision, &context, names.case(decision.case_id), &offers, &requests)
    };
    listing.complete(who.sees_all()).page(found.iter().map(view), next)
}

/// Get a decision
///
/// Returns the decision with the rulebook and edition that assessed it, and the current status of its tasks. `caseNote` has it in
/// words, with labels and the ids of other systems. It can be a recommendation or withdrawn: see `caseNote.effect`.
#[op(get "/v1/councils/{council}/decisions/{decisionId}", tag = "Panel")]
async fn get_decision(
    who: Authz<scope::PanelRead>,
    path: Path<DecisionPath>,
) -> Reply<Tagged<DecisionView>> {
    let context = who.context()?;
    let decided = service::get_settled(&context, path.decision_id.into()).await?;
    let case_note = Some(CaseNoteView::load(&context, &decided).await?);
    let view = DecisionView::checked(&context, &who.scope_of(Right::CasesRead), &decided).await?;
    Ok(Tagged::computed(DecisionView { case_note, ..view }, decided.decision.version))
}

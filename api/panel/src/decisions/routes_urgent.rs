//! Urgent decisions outside panel, and their ratification. Permission: `panel.record`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_cases::routes::CasePath;
use permanence_core::outcomes::AllowedOutcome;
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::values::{code, optional_code};
use permanence_http::{About, Created, Idempotency, IfMatch, Json, Path, Query, Reply, Routes};
use permanence_service::CouncilContext;
use permanence_service::access::chairs::means_the_chair;
use permanence_service::access::chairs::not_in_the_chair;
use serde_json::{Map, Value};
use uuid::Uuid;

use super::routes::{DecisionPath, DecisionRecord, record_and_respond};
use super::service::NewDecision;
use super::urgent::NewUrgentDecision;
use super::views::DecisionView;
use super::{ratification, urgent};
use crate::bookings::carers::{self, RequestSubject};
use crate::bookings::routes_form::child_and_request;
use crate::offers::decisions::DecisionOrigin;
use crate::offers::views_urgent;
use crate::posts::service::sent_or_own;
use crate::unusual::IfUnusual;

pub fn configure(routes: &mut Routes) {
    routes.add(get_urgent_decision_form).add(record_urgent_decision).add(ratify_urgent_decision);
}

/// An urgent decision made outside panel.
#[dto(input)]
pub struct UrgentDecisionRecord {
    /// Id of the case.
    pub case_id: Uuid,
    /// Type of request, a code of the list `request_types`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "special_guardianship_support")]
    pub request_type: String,
    /// The panel whose rules apply and which ratifies the decision. Default: the first that hears this type of request.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "permanence_panel")]
    pub panel: Option<String>,
    /// Role that decided. Default: the caller's role, or else their only post that the policy accepts.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "head_of_service")]
    pub decided_by: Option<String>,
    /// Reason why the decision could not wait for the panel.
    #[rule(len(1, 2000))]
    #[schema(example = "The court decides before the next panel.")]
    pub reason: Option<String>,
    /// Outcome, a code of the list `outcomes`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "approved")]
    pub outcome: String,
    /// Reasons for the decision.
    #[rule(len(1, 20000))]
    #[schema(example = "The support plan meets the assessed needs.")]
    pub rationale: String,
    /// Conditions of the decision.
    #[serde(default)]
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    pub conditions: Vec<String>,
    /// Timescale: a date, or a text. Either meets a policy that requires a timescale.
    #[rule(len(1, 500))]
    #[schema(example = "Before the hearing.")]
    pub timescale: Option<String>,
    /// Date of the decision, not in the future. Default: today.
    #[schema(example = "2026-02-27")]
    pub decided_on: Option<NaiveDate>,
    /// Further facts, named as in the council's fact dictionary.
    #[serde(default)]
    #[schema(value_type = Object, example = json!({}))]
    pub facts: Map<String, Value>,
    /// Name of the person who decided, if the caller records the decision for them. A panel administrator must send it, and
    /// `decidedBy`.
    #[rule(len(1, 200))]
    #[schema(example = json!(null))]
    pub on_behalf_of: Option<String>,
    /// The carers whom it is about, by name or by the reference of a person of the kind `carer`. Default: as for a booking.
    #[rule(items(0, 6))]
    #[schema(example = json!(null))]
    pub carers: Option<Vec<String>>,
    /// Whether to refuse the request if it would have the finding `before_birth`, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

/// The panel's decision that ratifies or refuses an urgent decision.
#[dto(input)]
pub struct RatificationRecord {
    /// Id of the panel booking, for the same case, panel and type of request as the urgent decision.
    pub booking_id: Uuid,
    /// The panel's decision on that booking.
    #[rule(nested)]
    pub decision: DecisionRecord,
}

/// What was decided outside panel.
#[dto(query)]
pub struct GetUrgentDecisionForm {
    /// Type of request, a code of the list `request_types`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "special_guardianship_support")]
    pub request_type: String,
}

/// The form of a decision outside panel.
#[dto]
pub struct UrgentDecisionForm {
    /// The outcomes that the policy allows outside panel. Each `schema` is that of the body of `recordUrgentDecision`.
    #[rule(items(0, 200))]
    pub outcomes: Vec<AllowedOutcome>,
}

impl UrgentDecisionRecord {
    fn read(self, context: &CouncilContext) -> Reply<NewUrgentDecision> {
        let decided_by =
            sent_or_own(context, optional_code("/decidedBy", self.decided_by.as_ref())?)?;
        Ok(NewUrgentDecision {
            case_id: self.case_id.into(),
            request_type: code("/requestType", &self.request_type)?,
            panel: self.panel.as_deref().map(|panel| code("/panel", panel)).transpose()?,
            reason: self.reason,
            decision: NewDecision {
                outcome: code("/outcome", &self.outcome)?,
                rationale: self.rationale,
                conditions: self.conditions,
                timescale: self.timescale,
                consensus: None,
                member_views: Vec::new(),
                chair_decision: None,
                decided_by: Some(decided_by.clone()),
                decided_on: self.decided_on,
                actions: Vec::new(),
                facts: self.facts,
                on_behalf_of: self.on_behalf_of,
                review_on: None,
                for_siblings: false,
                carers: self.carers,
            },
            decided_by,
            if_unusual: IfUnusual::sent(self.refuse_if_unusual),
        })
    }
}

/// Get the form of a decision outside panel
///
/// Returns the outcomes for one child and one type of request. The form of each has the posts that may decide, and all that the
/// council's rules ask of the decision and the child's records do not give.
#[op(get "/v1/councils/{council}/cases/{caseId}/urgent-decision-form", tag = "Panel")]
async fn get_urgent_decision_form(
    who: Authz<scope::PanelRecord>,
    path: Path<CasePath>,
    query: Query<GetUrgentDecisionForm>,
) -> Reply<About<Json<UrgentDecisionForm>>> {
    let context = who.context()?;
    let (child, kind) =
        child_and_request(&context, path.case_id.into(), &query.request_type).await?;
    let today = context.services.today();
    let request = RequestSubject::new(context.policy(today)?, &kind, None);
    let usual = request.sent_or_default(&context, &child, None, today).await?;
    let usual = carers::shown(&usual, &context.caller, Some(&child.case));
    let outcomes = views_urgent::outcomes(&context, &child, &kind, &usual)?;
    Ok(About::cases([child.case.id], Json(UrgentDecisionForm { outcomes })))
}

/// Record a decision outside panel
///
/// For requests that cannot wait for the next sitting. The council's policy determines which requests qualify, who may
/// decide and for which reasons; any other decision returns 422 with the clause. If the policy names no post for
/// the request, the head of service decides, and any other post is refused. Such a decision awaits ratification, and
/// until then it ends no finding and no postponed request.
#[op(post "/v1/councils/{council}/urgent-decisions", tag = "Panel", also(409, 503))]
async fn record_urgent_decision(
    who: Authz<scope::PanelRecord>,
    key: Idempotency,
    body: Json<UrgentDecisionRecord>,
) -> Reply<Created<DecisionView>> {
    let mut context = who.context()?;
    // An urgent decision has no sitting that would give a chair access to the case, so the chair's post itself gives that access.
    context.caller.scope.all |= who.chairing().is_some() && !who.limits().has_left;
    context.caller.scope.hidden.extend(who.chairing().iter().flat_map(|it| &it.stood_down));
    let names_role = body.0.decided_by.is_some();
    let new = body.0.read(&context)?;
    let new = if names_role { new } else { urgent::in_own_post(&context, new).await? };
    if means_the_chair(new.decided_by.as_str())
        && who.chairing().is_some_and(|it| !it.is_in_office())
    {
        return Err(not_in_the_chair("/decidedBy").into());
    }
    let origin = DecisionOrigin::Urgent(new.case_id, new.request_type.clone());
    let record = |once| urgent::record(&context, new, once);
    record_and_respond(&context, &key, origin, record).await
}

/// Ratify a decision outside panel
///
/// For an urgent decision that the council's policy refers to the panel; the due date is in its task `ratify_urgent_decision`.
/// The panel's decision on the booking is recorded by the same rules as any other. A favourable outcome ratifies the urgent
/// decision, a deferral leaves the ratification open, and any other outcome refuses it.
///
/// `recordDecision` on such a booking also settles an urgent decision. If several are waiting, it settles the latest, so use
/// this operation to settle another.
#[op(post "/v1/councils/{council}/decisions/{decisionId}/ratification", tag = "Panel", also(409, 503))]
async fn ratify_urgent_decision(
    who: Authz<scope::PanelRecord>,
    path: Path<DecisionPath>,
    version: IfMatch,
    key: Idempotency,
    body: Json<RatificationRecord>,
) -> Reply<Created<DecisionView>> {
    let context = who.context()?;
    let (id, booking_id) = (path.decision_id.into(), body.0.booking_id.into());
    let new = body.0.decision.read()?;
    let record = |once| ratification::ratify(&context, id, admits(version), booking_id, new, once);
    record_and_respond(&context, &key, DecisionOrigin::Booking(booking_id), record).await
}

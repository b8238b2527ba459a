//! A decision in a list.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_cases::record::Case;
use permanence_cases::views::ChildName;
use permanence_core::panel::RequestStanding;
use permanence_http::{ETag, Operations};
use permanence_service::CouncilContext;
use permanence_service::rights::Right;
use uuid::Uuid;

use super::history::is_history;
use super::record::{Decision, DecisionKind, DecisionStatus};
use super::requests::Requests;
use super::views::operations;
use super::views_status::RatificationStatus;
use crate::bookings::carers;
use crate::offers::decisions::DecisionOffers;
use crate::posts::views::OnBehalfView;
use crate::wording::Wording;

/// A decision in a list.
#[dto(from(decision: &Decision, context: &CouncilContext, case: Option<&Case>, offers: &DecisionOffers, requests: &Requests))]
pub struct DecisionSummary {
    /// Unique id.
    pub id: Uuid,
    /// Id of the case.
    pub case_id: Uuid,
    /// Id of the booking; null for a decision outside panel, and for history.
    pub booking_id: Option<Uuid>,
    /// Id of the sitting; null for a decision outside panel, and for history.
    pub sitting_id: Option<Uuid>,
    /// Type of decision.
    pub kind: DecisionKind,
    /// Whether it was imported as history. It then has no booking, sitting or tasks, and no rule checked it.
    #[schema(example = false)]
    #[value(is_history(decision))]
    pub history: bool,
    /// Outcome.
    #[rule(len(1, 80))]
    #[schema(example = "approved")]
    pub outcome: String,
    /// Role that decided, or `panel`.
    #[rule(len(1, 80))]
    #[schema(example = "panel")]
    pub decided_by: String,
    /// Date of the decision.
    #[schema(example = "2026-02-25")]
    pub decided_on: NaiveDate,
    /// The posts that decided or ratified, if another user recorded it on their behalf.
    #[rule(items(0, 2))]
    #[schema(example = json!([]))]
    #[value(OnBehalfView::all(&decision.details.on_behalf))]
    pub on_behalf: Vec<OnBehalfView>,
    /// Status of the ratification of a decision made outside panel; null if the policy requires none.
    #[value(decision.details.ratification.as_ref().map(|it| it.state.into()))]
    pub ratification_status: Option<RatificationStatus>,
    /// Status of the decision.
    #[value(decision.status())]
    pub status: DecisionStatus,
    /// The child.
    #[value(case.map(ChildName::from))]
    pub child: Option<ChildName>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["withdrawDecision"]))]
    #[value(operations(decision, Right::PanelDecide, offers.checks(decision, case)).on(case))]
    pub operations: Operations,
    /// Time of recording.
    pub created_at: DateTime<Utc>,
    /// Version, to send as `If-Match` when changing the decision.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(decision.version).into())]
    pub etag: String,
    /// Type of request that was decided; null if none was recorded.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering_match")]
    #[value(requests.request_type(decision))]
    pub request_type: Option<String>,
    /// Reasons for the decision.
    #[rule(len(1, 20000))]
    #[schema(example = "The carers meet the child's needs, and the child wants to stay.")]
    pub rationale: String,
    /// Names of the carers whom it is about; empty if none are named, or you cannot open the case.
    #[rule(items(0, 50))]
    #[schema(example = json!(["Robin Heath", "Sam Heath"]))]
    #[value(carers::shown(&decision.details.carers, &context.caller, case))]
    pub carers: Vec<String>,
    /// Where the request stands; null if it is withdrawn.
    #[value(requests.standing(decision))]
    pub standing: Option<RequestStanding>,
    /// Name of the person in the post that decided; null for the panel, or if it is not on record.
    #[rule(len(1, 200))]
    #[schema(example = json!(null))]
    #[value(decision.details.name_in(&decision.decided_by))]
    pub decided_by_name: Option<String>,
    /// The outcome in words.
    #[rule(len(1, 400))]
    #[schema(example = "Approved")]
    #[value(Wording::of(context, decision, requests.only_recommends(decision)).outcome)]
    pub outcome_label: String,
    /// What was decided, by whom and when, in the words of the minutes and the history.
    #[rule(len(1, 2000))]
    #[schema(example = "Decision: Approved. Decided on 25 February 2026 by the panel.")]
    #[value(Wording::of(context, decision, requests.only_recommends(decision)).summary)]
    pub summary: String,
}

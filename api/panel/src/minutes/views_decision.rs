//! Decisions in minutes as the API returns them.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_service::CouncilContext;
use serde_json::{Map, Value};

use super::record::{MinutesAction, MinutesDecision};
use super::views::MinutesPersonView;
use crate::bookings::carers;
use crate::decisions::record::DecisionKind;
use crate::decisions::views::MemberViewRecord;
use crate::posts::views::OnBehalfView;
use crate::wording::Wording;

/// A decision or recommendation in minutes.
#[dto(from(decision: &MinutesDecision, context: &CouncilContext))]
pub struct MinutesDecisionView {
    /// Type.
    pub kind: DecisionKind,
    /// Outcome.
    #[rule(len(1, 80))]
    #[schema(example = "approved")]
    pub outcome: String,
    /// Reasons.
    #[rule(len(1, 20000))]
    #[schema(example = "The carers meet the child's needs, and the child wants to stay.")]
    pub rationale: String,
    /// Conditions.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    pub conditions: Vec<String>,
    /// Timescale.
    #[rule(len(1, 500))]
    #[schema(example = "Before the summer.")]
    pub timescale: Option<String>,
    /// Views of the members.
    #[rule(items(0, 100))]
    #[value(decision.member_views.iter().map(Into::into).collect())]
    pub member_views: Vec<MemberViewRecord>,
    /// The posts that decided or ratified, if another user recorded it on their behalf.
    #[rule(items(0, 2))]
    #[schema(example = json!([]))]
    pub on_behalf: Vec<OnBehalfView>,
    /// Actions that follow.
    #[rule(items(0, 200))]
    pub actions: Vec<MinutesActionView>,
    /// Who decided; the role `panel` stands for the whole panel.
    pub decided_by: Option<MinutesPersonView>,
    /// Date of the decision.
    #[schema(example = "2026-03-25")]
    pub decided_on: Option<NaiveDate>,
    /// Date on which it is reviewed.
    #[schema(example = "2026-08-26")]
    pub review_on: Option<NaiveDate>,
    /// Date on which it was withdrawn, after these minutes copied it.
    #[schema(example = "2026-04-02")]
    pub withdrawn_on: Option<NaiveDate>,
    /// Facts that were sent with it, such as the plan that was chosen. Legal advice is left out.
    #[schema(value_type = Object, example = json!({}))]
    pub facts: Map<String, Value>,
    /// Names of the carers whom it is about; empty if none are named, or you cannot open the case.
    #[rule(items(0, 50))]
    #[schema(example = json!(["Robin Heath", "Sam Heath"]))]
    #[value(carers::names(&decision.carers))]
    pub carers: Vec<String>,
    /// What was decided, by whom and when, as in `getDecision`; null in the earliest minutes.
    #[rule(len(1, 2000))]
    #[schema(example = "Decision: Approved. Decided on 25 March 2026 by the panel.")]
    #[value(decision.brief().map(|it| Wording::in_council(context, &it).summary))]
    pub summary: Option<String>,
    /// Date on which it was last corrected with the same outcome, after these minutes copied it.
    #[schema(example = json!(null))]
    pub corrected_on: Option<NaiveDate>,
}

/// An action in minutes.
#[dto(from(action: &MinutesAction))]
pub struct MinutesActionView {
    /// What is to be done, a code.
    #[rule(len(1, 80))]
    #[schema(example = "update_care_plan")]
    pub action: String,
    /// Description.
    #[rule(len(1, 2000))]
    #[schema(example = "Bring the care plan in line with the decision.")]
    pub description: Option<String>,
    /// Role responsible for it.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    pub responsible_role: Option<String>,
    /// Due date.
    #[schema(example = "2026-04-10")]
    pub due_on: Option<NaiveDate>,
}

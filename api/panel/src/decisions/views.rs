//! Decisions as the API returns them.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_cases::views::ChildName;
use permanence_core::Finding;
use permanence_core::contract::Quorum;
use permanence_core::panel::RequestStanding;
use permanence_http::{ETag, NotOffered, Operations, UnofferedOperation};
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::CaseScope;
use serde_json::{Map, Value};
use uuid::Uuid;

use super::history::is_history;
use super::ratification::ratifiable;
use super::record::{Decision, DecisionKind, DecisionStatus, MemberView};
use super::service::DecisionWithTasks;
use super::views_note::CaseNoteView;
use super::views_status::{RatificationView, WithdrawalView};
use super::withdrawal::{is_own_slip, withdrawable};
use crate::bookings::carers;
use crate::offers::Checks;
use crate::offers::decisions::{CORRECT, DecisionOffers, RATIFY, WITHDRAW};
use crate::offers::tasks::TaskOffers;
use crate::posts::views::{OnBehalfView, RecorderView};
use crate::tasks::views::FollowUpView;
use crate::views::QuorumState;
use crate::wording::Wording;

/// Whether the members agreed.
#[dto(code)]
pub enum Consensus {
    /// All members agreed.
    Reached,
    /// Not all members agreed.
    NotReached,
    /// Not recorded.
    NotRecorded,
}

/// A member's view on a booking.
#[dto(both, from(view: &MemberView))]
pub struct MemberViewRecord {
    /// Role of the member.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "iro_manager")]
    pub role: String,
    /// View, in the member's words.
    #[rule(len(1, 4000))]
    #[schema(example = "Contact with the siblings is not settled.")]
    pub view: Option<String>,
    /// Whether the member dissents.
    #[schema(example = false)]
    pub dissents: bool,
}

/// An action set by the panel.
#[dto(both)]
pub struct ActionSet {
    /// Action, a code. Default: `other_action`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "update_care_plan")]
    pub action: Option<String>,
    /// What is to be done. It is required if there is no `action`.
    #[rule(len(1, 2000))]
    #[schema(example = "Bring the care plan in line with the decision.")]
    pub description: Option<String>,
    /// Role responsible for the action. Default: as in the council's policy, or else the social worker if it has a `description`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "team_manager")]
    pub responsible_role: Option<String>,
    /// Role that carries out the action, if different.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "social_worker")]
    pub assigned_to: Option<String>,
    /// Due date.
    #[schema(example = "2026-04-10")]
    pub due_on: Option<NaiveDate>,
    /// Only for `correctDecision`: id of the action of the corrected decision that this one continues. It keeps its assignee, its
    /// reminder and its completion.
    #[schema(example = json!(null))]
    pub continues_id: Option<Uuid>,
}

/// The policy, and the rulebook or plugin, that assessed a decision.
#[dto(from(decision: &Decision))]
pub struct JudgedBy {
    /// Edition of the policy.
    #[rule(len(1, 80))]
    #[schema(example = "2025")]
    pub edition: String,
    /// Id of the council's rulebook or plugin.
    #[rule(len(1, 200))]
    #[schema(example = "anytown")]
    #[value(decision.plugin_id.clone())]
    pub plugin: String,
    /// Version of the rulebook or plugin.
    #[rule(len(1, 80))]
    #[schema(example = "0.1.0")]
    pub plugin_version: String,
    /// SHA-256 of the rulebook or plugin.
    #[rule(len(64, 64))]
    #[schema(example = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08")]
    pub plugin_digest: String,
    /// Capability that the rules were asked for; `none` for history.
    #[rule(len(1, 80))]
    #[schema(example = "decision")]
    pub operation: String,
    /// SHA-256 of the question to the rules; zeros for history.
    #[rule(len(64, 64))]
    #[schema(example = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08")]
    pub request_hash: String,
}

/// A decision with its tasks.
#[dto]
pub struct DecisionView {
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
    pub history: bool,
    /// Outcome.
    #[rule(len(1, 80))]
    #[schema(example = "approved")]
    pub outcome: String,
    /// Reasons for the decision.
    #[rule(len(1, 20000))]
    #[schema(example = "The carers meet the child's needs, and the child wants to stay.")]
    pub rationale: String,
    /// Conditions of the decision.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    pub conditions: Vec<String>,
    /// Timescale: a date, or a text. Either meets a policy that requires a timescale.
    #[rule(len(1, 500))]
    #[schema(example = "Before the summer.")]
    pub timescale: Option<String>,
    /// Whether the members agreed.
    pub consensus: Consensus,
    /// Views of the members.
    #[rule(items(0, 100))]
    pub member_views: Vec<MemberViewRecord>,
    /// Role that decided, or `panel`.
    #[rule(len(1, 80))]
    #[schema(example = "panel")]
    pub decided_by: String,
    /// Date of the decision.
    #[schema(example = "2026-02-25")]
    pub decided_on: NaiveDate,
    /// Whether the panel was quorate, according to the latest attendance list; null for a decision outside panel, and for history.
    pub quorum: Option<QuorumState>,
    /// Findings of the policy, which did not prevent the decision.
    #[rule(items(0, 500))]
    pub findings: Vec<Finding>,
    /// Facts sent with the decision; null for a decision recorded before the server kept them apart.
    #[schema(value_type = Option<Object>, example = json!({"informationDueOn": "2026-04-10"}))]
    pub facts: Option<Map<String, Value>>,
    /// What the policy's rules computed for the decision; `byClause` has the results of each clause.
    #[schema(value_type = Object, example = json!({"decidedBy": "panel"}))]
    pub results: Map<String, Value>,
    /// The policy, and the rulebook or plugin, that assessed the decision.
    pub judged_by: JudgedBy,
    /// Ratification of a decision made outside panel; null if the policy requires none.
    pub ratification: Option<RatificationView>,
    /// Id of the urgent decision that this decision ratifies or refuses, if any.
    pub ratifies: Option<Uuid>,
    /// Status of the decision.
    pub status: DecisionStatus,
    /// Withdrawal of the decision; null while it is in force.
    pub withdrawal: Option<WithdrawalView>,
    /// Id of the earlier decision that this decision corrects, if any.
    pub corrects: Option<Uuid>,
    /// Id of the decision that postponed the case, if the panel heard it again.
    pub previous_decision_id: Option<Uuid>,
    /// Id of the panel's recommendation on which it was decided, if there was one.
    pub recommendation_id: Option<Uuid>,
    /// For a recommendation, the day on which the approved minutes were sent to the panel's decision maker.
    #[schema(example = json!(null))]
    pub minutes_received_on: Option<NaiveDate>,
    /// Date on which the decision is reviewed.
    #[schema(example = "2026-08-26")]
    pub review_on: Option<NaiveDate>,
    /// The user who recorded it; null for an imported decision, and one recorded before the server kept this.
    pub recorded_by: Option<RecorderView>,
    /// Name of the person who decided, if another user recorded the decision for them.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub on_behalf_of: Option<String>,
    /// The posts that decided or ratified, if another user recorded it on their behalf.
    #[rule(items(0, 2))]
    #[schema(example = json!([]))]
    pub on_behalf: Vec<OnBehalfView>,
    /// Tasks that follow: actions, letters, records and distribution.
    #[rule(items(0, 200))]
    pub follow_ups: Vec<FollowUpView>,
    /// The child.
    pub child: ChildName,
    /// The decision as a note for the child's record in another system. Only `getDecision` has it.
    pub case_note: Option<CaseNoteView>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["withdrawDecision"]))]
    pub operations: Operations,
    /// Time of recording.
    pub created_at: DateTime<Utc>,
    /// Version, to send as `If-Match` when changing the decision.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// Operations that the caller cannot call now, each with the reason. Only when this one record is read or changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 50))]
    #[schema(value_type = Option<Vec<UnofferedOperation>>)]
    pub not_offered: Option<NotOffered>,
    /// Why a decision outside panel could not wait; absent if no reason was given.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(len(1, 2000))]
    #[schema(example = "The court decides before the next panel.")]
    pub reason: Option<String>,
    /// Names of the carers whom it is about; empty if none are named, or you cannot open the case.
    #[rule(items(0, 50))]
    #[schema(example = json!(["Robin Heath", "Sam Heath"]))]
    pub carers: Vec<String>,
    /// Where the request stands; null if it is withdrawn.
    pub standing: Option<RequestStanding>,
    /// Name of the person in the post that decided; null for the panel, or if it is not on record.
    #[rule(len(1, 200))]
    #[schema(example = json!(null))]
    pub decided_by_name: Option<String>,
    /// The outcome in words.
    #[rule(len(1, 400))]
    #[schema(example = "Approved")]
    pub outcome_label: String,
    /// What was decided, by whom and when, in the words of the minutes and the history.
    #[rule(len(1, 2000))]
    #[schema(example = "Decision: Approved. Decided on 25 February 2026 by the panel.")]
    pub summary: String,
}

/// The operations on a decision. `to_change` is the permission with which the caller can withdraw or correct it.
pub(super) fn operations(decision: &Decision, to_change: Right, further: Checks) -> Operations {
    let in_force = withdrawable(decision);
    let mut all = Operations::checked([
        (WITHDRAW, to_change, in_force.clone()),
        (CORRECT, to_change, in_force),
        (RATIFY, Right::PanelRecord, ratifiable(decision)),
    ])
    .of_case(decision.case_id);
    all.require(further);
    all
}

impl DecisionView {
    /// A stored decision, with the operations whose checks pass. `readable` are the cases that the caller can open.
    pub(super) async fn checked(
        context: &CouncilContext,
        readable: &CaseScope,
        decided: &DecisionWithTasks,
    ) -> Result<Self, ServiceError> {
        let tasks = TaskOffers::of_list(context, &decided.tasks, |_| Some(&decided.case)).await?;
        let mut view = Self::new(context, decided, &tasks);
        let rights = context.caller.rights;
        let changes = rights.has(Right::PanelDecide) || is_own_slip(context, decided).await?;
        if changes || (rights.has(Right::PanelRecord) && ratifiable(&decided.decision).is_ok()) {
            let to_change = if changes { Right::PanelRecord } else { Right::PanelDecide };
            let offers = Box::pin(DecisionOffers::of_one(context, readable, decided)).await?;
            let further = offers.checks(&decided.decision, Some(&decided.case));
            view.operations =
                operations(&decided.decision, to_change, further).on(Some(&decided.case));
        }
        view.not_offered = Some(view.operations.not_offered());
        Ok(view)
    }

    pub(crate) fn new(
        context: &CouncilContext,
        decided: &DecisionWithTasks,
        tasks: &TaskOffers,
    ) -> Self {
        let (decision, today) = (&decided.decision, context.services.today());
        let wording = Wording::of(context, decision, decided.only_recommends());
        let details = decision.details.clone();
        let task_view = |one| {
            FollowUpView::new(one, today).about(&decided.case).checked(
                one,
                Some(&decided.case),
                tasks,
            )
        };
        Self {
            id: decision.id.into(),
            case_id: decision.case_id.into(),
            booking_id: decision.booking_id.map(Uuid::from),
            sitting_id: decision.sitting_id.map(Uuid::from),
            kind: decision.kind,
            history: is_history(decision),
            outcome: decision.outcome.to_string(),
            rationale: decision.rationale.clone(),
            conditions: decision.conditions.clone(),
            timescale: decision.timescale.clone(),
            consensus: match decision.consensus {
                Some(true) => Consensus::Reached,
                Some(false) => Consensus::NotReached,
                None => Consensus::NotRecorded,
            },
            member_views: decision.dissent.iter().map(MemberViewRecord::from).collect(),
            decided_by: decision.decided_by.clone(),
            decided_on: decision.decided_on,
            quorum: match &decision.quorum {
                Value::Null => None,
                answer => Some(Quorum::of_stored(answer).into()),
            },
            findings: serde_json::from_value(decision.findings.clone()).unwrap_or_default(),
            facts: details.facts,
            reason: details.reason,
            results: details.results.unwrap_or_default(),
            judged_by: decision.into(),
            ratification: decision
                .details
                .ratification
                .as_ref()
                .map(|it| RatificationView::new(it, decision)),
            ratifies: details.ratifies.map(Uuid::from),
            status: decision.status(),
            withdrawal: WithdrawalView::of(decision),
            corrects: details.corrects.map(Uuid::from),
            previous_decision_id: details.previous_decision_id.map(Uuid::from),
            recommendation_id: details.recommendation_id.map(Uuid::from),
            minutes_received_on: details.minutes_received_on,
            review_on: details.review_on,
            recorded_by: details.recorded_by.map(RecorderView::from),
            on_behalf_of: details.on_behalf_of,
            on_behalf: OnBehalfView::all(&decision.details.on_behalf),
            child: ChildName::from(&decided.case),
            etag: ETag::version(decision.version).into(),
            case_note: None,
            operations: operations(decision, Right::PanelDecide, Vec::new())
                .on(Some(&decided.case)),
            not_offered: None,
            follow_ups: decided.tasks.iter().map(task_view).collect(),
            created_at: decision.created_at,
            carers: carers::shown(&details.carers, &context.caller, Some(&decided.case)),
            standing: decision.standing(decided.only_recommends(), decided.booking_status),
            decided_by_name: decision.details.name_in(&decision.decided_by),
            outcome_label: wording.outcome,
            summary: wording.summary,
        }
    }
}

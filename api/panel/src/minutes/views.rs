//! Minutes as the API returns them.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_core::Code;
use permanence_core::life_cycle::MinutesMove;
use permanence_http::Operations;
use permanence_http::values::{texts, time_text};
use permanence_service::rights::Right;
use uuid::Uuid;

use super::record::{
    Minutes, MinutesAction, MinutesDecision, MinutesItem, MinutesPerson, MinutesStatus,
};
use super::service::Shown;
use crate::decisions::record::DecisionKind;
use crate::decisions::views::MemberViewRecord;
use crate::posts::views::OnBehalfView;

/// A revision of a sitting's minutes in a list.
#[dto]
pub struct MinutesSummary {
    /// Unique id.
    pub id: Uuid,
    /// Id of the sitting.
    pub sitting_id: Uuid,
    /// Number of the revision, starting at 1.
    #[schema(minimum = 1, example = 1)]
    pub revision: i64,
    /// Status of the minutes.
    pub status: MinutesStatus,
    /// Date on which the chair approved them.
    #[schema(example = "2026-04-01")]
    pub approved_on: Option<NaiveDate>,
    /// Name of the person who approved them.
    #[rule(len(1, 500))]
    #[schema(example = "Rowan Ashdown")]
    pub approved_by: Option<String>,
    /// The chair, if somebody else recorded the approval on their behalf.
    #[rule(items(0, 1))]
    #[schema(example = json!([]))]
    pub on_behalf: Vec<OnBehalfView>,
    /// Date on which they were sent.
    #[schema(example = "2026-04-02")]
    pub distributed_on: Option<NaiveDate>,
    /// Roles to which they were sent.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    pub sent_to: Vec<String>,
    /// Reason for a corrected revision.
    #[rule(len(1, 2000))]
    #[schema(example = "A name was spelt wrong.")]
    pub reason: Option<String>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["updateMinutes"]))]
    pub operations: Operations,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
}

/// The minutes of a sitting, with the cases that the caller may see.
#[dto]
pub struct MinutesView {
    /// Revision and status.
    pub minutes: MinutesSummary,
    /// Role that chaired the sitting.
    #[rule(len(1, 80))]
    #[schema(example = "panel_chair")]
    pub chair: Option<String>,
    /// People who attended.
    #[rule(items(0, 500))]
    pub present: Vec<MinutesPersonView>,
    /// People who sent their apologies.
    #[rule(items(0, 100))]
    #[schema(example = json!([]))]
    pub apologies: Vec<MinutesPersonView>,
    /// What was said before the first case.
    #[rule(len(1, 20000))]
    #[schema(example = "The minutes of the last meeting were agreed.")]
    pub opening: Option<String>,
    /// The cases, in the order of the agenda.
    #[rule(items(0, 500))]
    pub entries: Vec<MinutesItemView>,
    /// What was said after the last case.
    #[rule(len(1, 20000))]
    #[schema(example = "The next meeting is on 29 April.")]
    pub closing: Option<String>,
}

/// A person in minutes.
#[dto]
pub struct MinutesPersonView {
    /// Role.
    #[rule(len(1, 80))]
    #[schema(example = "iro_manager")]
    pub role: String,
    /// Name, if it is on record.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub name: Option<String>,
}

/// A case in minutes.
#[dto]
pub struct MinutesItemView {
    /// Id of the booking.
    pub booking_id: Uuid,
    /// Id of the case.
    pub case_id: Uuid,
    /// The council's reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// Name of the child.
    #[rule(len(1, 500))]
    #[schema(example = "Wren Finch")]
    pub child_name: String,
    /// Type of request.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering_match")]
    pub request_type: String,
    /// Start of the slot, in local time.
    #[rule(len(5, 5))]
    #[schema(example = "13:30")]
    pub slot_start_time: Option<String>,
    /// Interests that people declared.
    #[rule(items(0, 100))]
    #[schema(example = json!([]))]
    pub interests: Vec<String>,
    /// What was said.
    #[rule(len(1, 20000))]
    #[schema(example = "The social worker presented the plan.")]
    pub discussion: Option<String>,
    /// The decision or recommendation; null if the panel made none.
    pub decision: Option<MinutesDecisionView>,
    /// Reason why the case was postponed without a decision.
    #[rule(len(1, 2000))]
    #[schema(example = "The carers asked for more time.")]
    pub postponed: Option<String>,
    /// Legally privileged text; null for callers who may not read it.
    #[rule(len(1, 20000))]
    #[schema(example = json!(null))]
    pub privileged: Option<String>,
    /// Whether the case is restricted. It is then not on the main page of the minutes.
    #[schema(example = false)]
    pub restricted: bool,
}

/// A decision or recommendation in minutes.
#[dto]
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
    pub member_views: Vec<MemberViewRecord>,
    /// The posts that decided or ratified, if somebody else recorded it on their behalf.
    #[rule(items(0, 2))]
    #[schema(example = json!([]))]
    pub on_behalf: Vec<OnBehalfView>,
    /// Actions that follow.
    #[rule(items(0, 200))]
    pub actions: Vec<MinutesActionView>,
}

/// An action in minutes.
#[dto]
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

impl From<&Minutes> for MinutesSummary {
    fn from(minutes: &Minutes) -> Self {
        let can = |wanted| minutes.status.after(wanted).is_some();
        let record = Right::PanelRecord;
        Self {
            id: minutes.id.into(),
            sitting_id: minutes.sitting_id.into(),
            revision: minutes.revision,
            status: minutes.status,
            approved_on: minutes.approved_on,
            approved_by: minutes.approved_by.clone(),
            on_behalf: OnBehalfView::all(&minutes.details.on_behalf),
            distributed_on: minutes.distributed_on,
            sent_to: texts(&minutes.details.sent_to),
            reason: minutes.details.reason.clone(),
            operations: Operations::of([
                ("updateMinutes", record, can(MinutesMove::Edit)),
                ("approveSittingMinutes", record, can(MinutesMove::Approve)),
                ("distributeMinutes", record, can(MinutesMove::Distribute)),
                ("draftMinutes", record, can(MinutesMove::Supersede)),
            ]),
            created_at: minutes.created_at,
            updated_at: minutes.updated_at,
        }
    }
}

impl From<&Shown> for MinutesView {
    fn from(shown: &Shown) -> Self {
        let content = &shown.minutes.content;
        let item = |item: &MinutesItem| {
            MinutesItemView::new(item, shown.restricted.contains(&item.case_id))
        };
        Self {
            minutes: (&shown.minutes).into(),
            chair: content.chair.as_ref().map(Code::to_string),
            present: content.present.iter().map(MinutesPersonView::from).collect(),
            apologies: content.apologies.iter().map(MinutesPersonView::from).collect(),
            opening: content.opening.clone(),
            entries: content.items.iter().map(item).collect(),
            closing: content.closing.clone(),
        }
    }
}

impl From<&MinutesPerson> for MinutesPersonView {
    fn from(person: &MinutesPerson) -> Self {
        Self { role: person.role.to_string(), name: person.name.clone() }
    }
}

impl MinutesItemView {
    fn new(item: &MinutesItem, restricted: bool) -> Self {
        Self {
            booking_id: item.booking_id.into(),
            case_id: item.case_id.into(),
            reference: item.reference.clone(),
            child_name: item.child_name.clone(),
            request_type: item.request_type.to_string(),
            slot_start_time: time_text(item.starts_at),
            interests: item.interests.clone(),
            discussion: item.discussion.clone(),
            decision: item.decision.as_ref().map(MinutesDecisionView::from),
            postponed: item.postponed.clone(),
            privileged: item.privileged.clone(),
            restricted,
        }
    }
}

impl From<&MinutesDecision> for MinutesDecisionView {
    fn from(decision: &MinutesDecision) -> Self {
        Self {
            kind: decision.kind,
            on_behalf: OnBehalfView::all(&decision.on_behalf),
            outcome: decision.outcome.to_string(),
            rationale: decision.rationale.clone(),
            conditions: decision.conditions.clone(),
            timescale: decision.timescale.clone(),
            member_views: decision.member_views.iter().map(MemberViewRecord::from).collect(),
            actions: decision.actions.iter().map(MinutesActionView::from).collect(),
        }
    }
}

impl From<&MinutesAction> for MinutesActionView {
    fn from(action: &MinutesAction) -> Self {
        Self {
            action: action.action.to_string(),
            description: action.description.clone(),
            responsible_role: action.responsible_role.as_ref().map(Code::to_string),
            due_on: action.due_on,
        }
    }
}

//! Follow-ups as the API returns them.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_cases::record::Case;
use permanence_cases::views::ChildName;
use permanence_core::contract::code::RATIFY;
use permanence_core::life_cycle::FollowUpMove;
use permanence_http::{ETag, Operations};
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::Value;
use uuid::Uuid;

use super::approval::approvable;
use super::for_post::right_to_change;
use super::judgement::refuse_forbidden;
use super::management::is_cancellable;
use super::minutes_steps::{MINUTES_VERSION, Step, UNTIL_APPROVAL};
use super::own::IMPORTED_ROW;
use super::record::{FollowUp, FollowUpKind, FollowUpState};
use super::siblings::{ABOUT_CARERS, JOINT_DIGEST};
use crate::letters::record::ISSUED_DIGEST;
use crate::people::names::Names;
use crate::posts::record::OnBehalf;
use crate::posts::views::OnBehalfView;
pub use permanence_core::panel::FollowUpStatus;

/// A follow-up of a decision, an action on its own, or a notice.
#[dto(from(follow_up: &FollowUp, today: NaiveDate))]
pub struct FollowUpView {
    /// Unique id.
    pub id: Uuid,
    /// Kind of follow-up.
    pub kind: FollowUpKind,
    /// What is required, a code.
    #[rule(len(1, 80))]
    #[schema(example = "send_decision_letter")]
    pub code: String,
    /// Id of the case.
    pub case_id: Option<Uuid>,
    /// Id of the booking.
    pub booking_id: Option<Uuid>,
    /// Id of the sitting.
    pub sitting_id: Option<Uuid>,
    /// Id of the decision that required the follow-up.
    pub decision_id: Option<Uuid>,
    /// Role responsible for it, or recipient of the notice.
    #[rule(len(1, 80))]
    #[schema(example = "panel_chair")]
    pub responsible_role: Option<String>,
    /// Due date; completion on this date is on time.
    #[schema(example = "2026-04-01")]
    pub due_on: Option<NaiveDate>,
    /// Status today.
    #[value(follow_up.status_on(today))]
    pub status: FollowUpStatus,
    /// Date of completion.
    pub completed_on: Option<NaiveDate>,
    /// User who completed it or recorded that it was sent, by the `sub` claim of their token.
    #[rule(len(1, 300))]
    #[schema(example = "sw-104")]
    pub completed_by: Option<String>,
    /// The responsible post, if a user who does not hold it completed the follow-up.
    #[rule(items(0, 1))]
    #[schema(example = json!([]))]
    #[value(OnBehalfView::all_in(&follow_up.details))]
    pub on_behalf: Vec<OnBehalfView>,
    /// Clauses that require it.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-ACTION-01"]))]
    pub clauses: Vec<String>,
    /// Id of the person who does it; null if it is unassigned.
    pub assignee_id: Option<Uuid>,
    /// Name of that person; null if the follow-up is part of a booking or decision.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    #[value(None)]
    pub assignee_name: Option<String>,
    /// Date on which that person or the responsible role is reminded.
    #[schema(example = "2026-03-27")]
    pub remind_on: Option<NaiveDate>,
    /// The child; null if the follow-up is about a sitting.
    #[value(None)]
    pub child: Option<ChildName>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["completeAction"]))]
    #[value(operations(follow_up))]
    pub operations: Operations,
    /// Further details from the policy, such as recipients or a form.
    #[schema(value_type = Object, example = json!({"recipients": ["social_worker"]}))]
    #[value(public_details(follow_up))]
    pub details: Value,
    /// Note added at completion.
    #[rule(len(1, 2000))]
    #[schema(example = "Told the child at home.")]
    pub note: Option<String>,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Version, to send as `If-Match` when changing the follow-up.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(follow_up.version).as_str().to_owned())]
    pub etag: String,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
}

impl FollowUpView {
    /// Adds the name of the child.
    #[must_use]
    pub(crate) fn about(mut self, case: &Case) -> Self {
        self.child = Some(ChildName::from(case));
        self
    }

    /// Adds the names of the child and of the person who does it.
    #[must_use]
    pub fn naming(mut self, follow_up: &FollowUp, names: &Names) -> Self {
        let case = follow_up.case_id.and_then(|id| names.case(id));
        self.child = case.map(ChildName::from);
        self.assignee_name =
            follow_up.assignee_id.and_then(|id| names.person(id)).map(str::to_owned);
        self
    }

    /// Takes back the offer to send a document that the policy does not allow to go out yet.
    pub(crate) async fn checked(mut self, context: &CouncilContext, follow_up: &FollowUp) -> Self {
        if follow_up.kind != FollowUpKind::Distribution || follow_up.status != FollowUpState::Open {
            return self;
        }
        // A fault in the rules must not keep anyone from reading the task.
        let check = refuse_forbidden(context, follow_up, context.services.today()).await;
        if matches!(check, Err(ServiceError::Refused(_))) {
            for name in [completed_by(follow_up.kind), "completeTask"] {
                self.operations.refuse(name, "The policy does not allow it to be sent yet.");
            }
        }
        self
    }
}

/// The operation that completes a follow-up of this kind.
pub(crate) const fn completed_by(kind: FollowUpKind) -> &'static str {
    match kind {
        FollowUpKind::Action => "completeAction",
        FollowUpKind::Letter => "issueLetter",
        FollowUpKind::Record => "completeRecord",
        FollowUpKind::Distribution => "completeDistribution",
        FollowUpKind::Notice => "completeNotice",
    }
}

fn operations(one: &FollowUp) -> Operations {
    let can = |wanted| one.status.after(wanted).is_some();
    let is_ratification = one.code == *RATIFY;
    let is_open = can(FollowUpMove::Edit);
    let (step, is_approval) = (Step::of(one), Step::of(one) == Some(Step::Approve));
    let write = right_to_change(one);
    Operations::of([
        (completed_by(one.kind), write, can(FollowUpMove::Complete) && !is_approval),
        (
            "completeTask",
            if is_approval { Right::PanelDecide } else { write },
            can(FollowUpMove::Complete),
        ),
        ("draftLetter", write, is_open && one.kind == FollowUpKind::Letter),
        ("approveMinutes", write, one.kind == FollowUpKind::Record && approvable(one).is_ok()),
        ("updateFollowUp", write, is_open),
        ("escalateFollowUp", write, is_open && one.kind != FollowUpKind::Notice),
        ("cancelFollowUp", write, is_open && is_cancellable(one)),
        (
            "reopenFollowUp",
            write,
            can(FollowUpMove::Reopen)
                && !is_ratification
                && step.is_none_or(|it| it == Step::Write),
        ),
    ])
}

/// The details without the members that only the server reads.
fn public_details(follow_up: &FollowUp) -> Value {
    let internal =
        [IMPORTED_ROW, ISSUED_DIGEST, ABOUT_CARERS, JOINT_DIGEST, UNTIL_APPROVAL, MINUTES_VERSION];
    let mut details = OnBehalf::left_out_of(&follow_up.details);
    if let Some(members) = details.as_object_mut() {
        members.retain(|name, _| !internal.contains(&name.as_str()));
    }
    details
}

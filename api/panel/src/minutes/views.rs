//! Minutes as the API returns them.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_core::Code;
use permanence_core::contract::Output;
use permanence_http::values::texts;
use permanence_http::{ETag, NotOffered, Operations, UnofferedOperation};
use permanence_service::CouncilContext;
use permanence_service::rights::Right;
use uuid::Uuid;

use super::record::{Minutes, MinutesItem, MinutesPerson, MinutesStatus, SentBack};
use super::service::{MinutesForCaller, editable, refuse_second_draft};
use super::sign_off::{after_approval, not_to_send};
use super::views_item::MinutesItemView;
use crate::offers::Checks;
use crate::posts::views::OnBehalfView;
use crate::tasks::distribution::roles_in;
use crate::tasks::minutes_steps::MinutesStep;

/// A revision of a sitting's minutes in a list.
#[dto(from(minutes: &Minutes, lacks_recipients: bool, has_draft: bool))]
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
    /// The chair, if another user recorded the approval on their behalf.
    #[rule(items(0, 1))]
    #[schema(example = json!([]))]
    #[value(OnBehalfView::all(&minutes.details.on_behalf))]
    pub on_behalf: Vec<OnBehalfView>,
    /// Date on which they were sent.
    #[schema(example = "2026-04-02")]
    pub distributed_on: Option<NaiveDate>,
    /// Roles to which they were sent.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    #[value(texts(&minutes.details.sent_to))]
    pub sent_to: Vec<String>,
    /// Whether legal advice was taken on sending them to a recipient outside the panel; null if it was not stated.
    #[schema(example = false)]
    #[value(minutes.details.disclosure.legal_advice_taken)]
    pub legal_advice_taken: Option<bool>,
    /// Whether the chair consented to that; null if it was not stated.
    #[schema(example = false)]
    #[value(minutes.details.disclosure.chair_consent)]
    pub chair_consent: Option<bool>,
    /// Reason for a corrected revision.
    #[rule(len(1, 2000))]
    #[schema(example = "A name was spelt wrong.")]
    #[value(minutes.details.reason.clone())]
    pub reason: Option<String>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["updateMinutes"]))]
    #[value(operations(minutes, lacks_recipients, has_draft))]
    pub operations: Operations,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// Version, to send as `If-Match` when changing the minutes.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(minutes.version).into())]
    pub etag: String,
    /// Whether the panel's present chair approved them in place of the person who chaired the sitting.
    #[value(minutes.content.is_approved_by_successor)]
    pub approved_by_successor: bool,
}

/// The minutes of a sitting, with the cases that the caller may see.
#[dto]
pub struct MinutesView {
    /// Id of the minutes.
    pub id: Uuid,
    /// Its version, to send as `If-Match`.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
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
    /// Recipients whom the policy requires, and to whom distributed minutes have not been sent.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    pub missing_recipients: Vec<MissingRecipient>,
    /// False if they leave out a case that is hidden from the caller. The caller's approval or distribution leaves the tasks of that
    /// case open.
    pub complete: bool,
    /// Date on which the chair got them; null for an earlier revision. A draft with this date waits for the chair's approval.
    #[schema(example = "2026-03-27")]
    pub sent_to_chair_on: Option<NaiveDate>,
    /// Operations that the caller cannot call now, each with the reason.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 50))]
    #[schema(value_type = Option<Vec<UnofferedOperation>>)]
    pub not_offered: Option<NotOffered>,
    /// Those of `present` who came for the sitting, each once. The others are in `alsoPresent` of their cases.
    #[rule(items(0, 500))]
    pub present_for_sitting: Vec<MinutesSeatView>,
    /// What the chair last asked to have changed in this draft; null if they have not sent it back.
    #[schema(example = json!(null))]
    pub sent_back: Option<SentBackView>,
    /// Whether a decision, the attendance or a form that these approved minutes have has changed, so that a task asks to correct
    /// them. A later decision on a recommendation is no such change.
    #[schema(example = false)]
    pub out_of_date: bool,
}

/// The chair's comment on a draft.
#[dto(from(sent: &SentBack))]
pub struct SentBackView {
    /// Date on which the chair sent the draft back.
    #[schema(example = "2026-03-30")]
    pub on: NaiveDate,
    /// The comment.
    #[rule(len(1, 2000))]
    #[schema(example = "Item 2 should say that the carers attended.")]
    pub comment: String,
}

/// A person who came for a sitting.
#[dto]
pub struct MinutesSeatView {
    /// The person.
    pub person: MinutesPersonView,
    /// When they arrived or left; null if they were there for every item.
    #[rule(len(1, 4000))]
    #[schema(example = "left before item 5")]
    pub note: Option<String>,
}

/// A required recipient who has not been sent the minutes.
#[dto]
pub struct MissingRecipient {
    /// Role.
    #[rule(len(1, 80))]
    #[schema(example = "team_manager")]
    pub role: String,
    /// Clauses that require it.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-DISTRIBUTION-01"]))]
    pub clauses: Vec<String>,
}

/// A person in minutes.
#[dto(from(person: &MinutesPerson))]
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

fn operations(minutes: &Minutes, lacks_recipients: bool, has_draft: bool) -> Operations {
    let is_to_send = minutes.after_sending(&[]).is_some() || lacks_recipients;
    Operations::checked([
        ("updateMinutes", Right::PanelRecord, editable(minutes)),
        ("approveSittingMinutes", Right::PanelRecord, after_approval(minutes).map(drop)),
        ("sendMinutesBack", Right::PanelDecide, editable(minutes)),
        (
            "distributeMinutes",
            Right::PanelRecord,
            if is_to_send { Ok(()) } else { Err(not_to_send(minutes)) },
        ),
        ("draftMinutes", Right::PanelRecord, refuse_second_draft(has_draft)),
    ])
    .at(minutes.sitting_id)
    .without_if(minutes.status == MinutesStatus::Distributed && !is_to_send, "distributeMinutes")
    .without_if(minutes.status == MinutesStatus::Superseded, "draftMinutes")
}

impl MinutesForCaller {
    /// Adds the digest of a draft's text to its `ETag`, because that text can change without a new version.
    pub(super) fn tag(&self, tag: ETag) -> ETag {
        self.text.iter().fold(tag, |tag, digest| tag.with_text(digest))
    }
}

impl MinutesView {
    /// Keeps the operations whose further checks pass.
    pub(super) fn checked(
        context: &CouncilContext,
        found: &MinutesForCaller,
        checks: Checks,
    ) -> Self {
        let mut view = Self::new(context, found);
        view.minutes.operations.require(checks);
        view.not_offered = Some(view.minutes.operations.not_offered());
        view
    }

    fn new(context: &CouncilContext, found: &MinutesForCaller) -> Self {
        let MinutesForCaller { shown, has_draft, is_complete, progress, .. } = found;
        let content = &shown.minutes.content;
        let item = |item: &MinutesItem| {
            MinutesItemView::new(item, context, shown.restricted.contains(&item.case_id), content)
        };
        let mut missing: Vec<MissingRecipient> = Vec::new();
        for one in &shown.unsent {
            for role in roles_in(&one.details, Output::MissingRecipients) {
                if missing.iter().all(|known| known.role != role.as_str()) {
                    missing
                        .push(MissingRecipient { role: role.into(), clauses: texts(&one.clauses) });
                }
            }
        }
        for role in progress
            .missing_again()
            .into_iter()
            .filter(|_| shown.minutes.status == MinutesStatus::Distributed)
        {
            if missing.iter().all(|known| known.role != role.as_str()) {
                let clauses = progress
                    .of_children(MinutesStep::Distribute)
                    .take(1)
                    .flat_map(|it| texts(&it.clauses))
                    .collect();
                missing.push(MissingRecipient { role: role.into(), clauses });
            }
        }
        let mut minutes = MinutesSummary::new(&shown.minutes, !missing.is_empty(), *has_draft);
        minutes.etag = found.tag(ETag::version(shown.minutes.version)).into();
        Self {
            id: minutes.id,
            etag: minutes.etag.clone(),
            minutes,
            missing_recipients: missing,
            not_offered: None,
            present_for_sitting: content
                .seats(&content.items)
                .into_iter()
                .map(|it| MinutesSeatView { person: (&it.person).into(), note: it.note })
                .collect(),
            sent_back: shown.minutes.details.sent_back.as_ref().map(SentBackView::from),
            out_of_date: found.is_out_of_date,
            complete: *is_complete,
            sent_to_chair_on: progress.with_chair_on(),
            chair: content.chair.as_ref().map(Code::to_string),
            present: content.present.iter().map(MinutesPersonView::from).collect(),
            apologies: content.apologies.iter().map(MinutesPersonView::from).collect(),
            opening: content.opening.clone(),
            entries: content.items.iter().map(item).collect(),
            closing: content.closing.clone(),
        }
    }
}

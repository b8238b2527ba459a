//! Bookings as the API returns them.

use std::sync::{Arc, OnceLock};

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_cases::assessment::Assessment;
use permanence_cases::closure::refuse_closed;
use permanence_cases::record::Case;
use permanence_cases::views::ChildName;
use permanence_core::Finding;
use permanence_core::contract::Papers;
use permanence_core::life_cycle::BookingMove;
use permanence_core::outcomes::AllowedOutcome;
use permanence_http::outcome::{created, once};
use permanence_http::values::time_text;
use permanence_http::{
    Created, ETag, Idempotency, NotOffered, Operations, Reply, Tagged, UnofferedOperation,
};
use permanence_service::external::record::{ExternalRef, refs_in};
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, Creation, Idempotent, ServiceError};
use serde_json::{Map, Value};
use uuid::Uuid;

use super::adjournment::{Adjournment, adjournments};
use super::judgement::ChecklistEntry;
use super::lists::DatedBooking;
use super::moves::Target;
use super::offers::{Check, has_begun, takes_advice, takes_recommendation, withdrawn};
use super::record::{Booking, BookingStatus};
use super::service::Judged;
use crate::decisions::judgement::{lacks_quorum, not_before_sitting};
use crate::decisions::outcomes::outcomes_of;
use crate::follow_ups::views::FollowUpView;
use crate::offers::Checks;
use crate::offers::bookings::{BookingOffers, checks, fit_to_caller};
use crate::offers::tasks::TaskOffers;
use crate::papers::service::open;
use crate::papers::views::PaperView;
use crate::posts::views::OnBehalfView;
use crate::views::NamedDayView;

/// A booking in a list.
#[dto]
pub struct BookingSummary {
    /// Unique id.
    pub id: Uuid,
    /// Id of the case.
    pub case_id: Uuid,
    /// Id of the sitting.
    pub sitting_id: Uuid,
    /// Session of the sitting.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering")]
    pub session: Option<String>,
    /// Start of the slot, in local time.
    #[rule(len(5, 5))]
    #[schema(example = "10:00")]
    pub slot_start_time: Option<String>,
    /// End of the slot, in local time.
    #[rule(len(5, 5))]
    #[schema(example = "10:30")]
    pub slot_end_time: Option<String>,
    /// Type of request to the panel.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering_match")]
    pub request_type: String,
    /// Status of the booking.
    pub status: BookingStatus,
    /// Id of the decision, for `getDecision`; null until the booking is decided.
    #[schema(example = json!(null))]
    pub decision_id: Option<Uuid>,
    /// Reason for the status.
    #[rule(len(1, 2000))]
    #[schema(example = "The carers asked for more time.")]
    pub status_reason: Option<String>,
    /// Whether the chair kept the booking on the agenda although papers were missing.
    pub maintained_by_chair: bool,
    /// Role that requested the booking.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    pub requested_by: String,
    /// Date of the booking.
    #[schema(example = "2026-03-02")]
    pub booked_on: NaiveDate,
    /// Id of the previous sitting, if the booking was moved.
    pub moved_from_id: Option<Uuid>,
    /// The child.
    pub child: Option<ChildName>,
    /// Id of the item, if the case is heard together with those of siblings: their bookings have the same one.
    pub item_id: Option<Uuid>,
    /// Id of the earlier booking that this one continues.
    pub continues_id: Option<Uuid>,
    /// Ids of the booking in other systems.
    #[rule(items(0, 1000))]
    pub external_refs: Vec<ExternalRef>,
    /// Operations that the caller can call now. The council's rules can still refuse what a request says.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["withdrawBooking"]))]
    pub operations: Operations,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// Date of the sitting.
    #[schema(example = "2026-03-25")]
    pub held_on: NaiveDate,
    /// Version, to send as `If-Match` when changing the booking.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
}

/// A paper on the checklist.
#[dto(from(entry: &ChecklistEntry, judged: &Judged))]
pub struct ChecklistEntryView {
    /// Code of the paper; alternatives are joined by `|`.
    #[rule(len(1, 200))]
    #[schema(example = "child_chronology")]
    pub document: String,
    /// Status of the paper.
    #[value(if entry.received_at.is_some() { PaperStatus::Received } else { PaperStatus::Missing })]
    pub status: PaperStatus,
    /// Whether the paper is required.
    pub required: bool,
    /// Time of receipt.
    pub received_at: Option<DateTime<Utc>>,
    /// Whether the paper was received after the deadline.
    pub late: bool,
    /// Roles that approved the paper.
    #[rule(items(0, 50))]
    #[schema(example = json!(["team_manager"]))]
    pub approvals: Vec<String>,
    /// Where a paper that was received is kept: `paper`, `paper_of_sibling`, or the kind of record that counts as it, such as
    /// `form` or `exception_report`. The pack prints all of them.
    #[rule(len(1, 80))]
    #[schema(example = "paper")]
    #[value(kept_as(entry, judged))]
    pub kept_as: Option<String>,
    /// JSON Schema (2020-12) of the body of `submitPaperwork`, with the approvals and contents that the policy asks of this paper.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Object>, example = json!({"type": "object", "required": ["document"]}))]
    #[value(None)]
    pub schema: Option<Value>,
}

/// Status of a paper.
#[dto(code)]
pub enum PaperStatus {
    /// The paper was received.
    Received,
    /// The paper was not received.
    Missing,
}

/// The sitting to which a deferred booking should move.
#[dto(from(target: Target))]
pub struct TargetSitting {
    /// Date of the sitting.
    #[schema(example = "2026-04-29")]
    pub on: NaiveDate,
    /// Id of the sitting on that day; null if it does not exist yet.
    pub sitting_id: Option<Uuid>,
}

/// An adjournment of a booking.
#[dto(from(adjournment: &Adjournment))]
pub struct AdjournmentView {
    /// Date of the sitting.
    #[schema(example = "2026-03-25")]
    #[value(adjournment.on)]
    pub adjourned_on: NaiveDate,
    /// Id of the sitting.
    pub sitting_id: Uuid,
    /// Reason.
    #[rule(len(1, 2000))]
    #[schema(example = "The carers' report has to be read first.")]
    pub reason: String,
    /// What the panel had heard.
    #[rule(len(1, 20000))]
    #[schema(example = "The social worker presented the plan.")]
    pub heard: Option<String>,
}

/// A booking with its checklist of papers, its dates and the policy's assessment as of a day.
#[dto]
pub struct BookingView {
    /// The booking.
    pub booking: BookingSummary,
    /// Date of the sitting.
    #[schema(example = "2026-03-25")]
    pub held_on: NaiveDate,
    /// Facts sent with the booking.
    #[schema(value_type = Object, example = json!({"providerType": "in_house"}))]
    pub facts: Value,
    /// Date as of which the policy assessed the booking.
    #[schema(example = "2026-03-02")]
    pub as_of: NaiveDate,
    /// Edition of the policy that was applied.
    #[rule(len(1, 80))]
    #[schema(example = "2025")]
    pub edition: String,
    /// Papers that were received, oldest first.
    #[rule(items(0, 1000))]
    pub papers: Vec<PaperView>,
    /// Sittings at which the panel began with the case and adjourned it, oldest first.
    #[rule(items(0, 100))]
    pub adjournments: Vec<AdjournmentView>,
    /// Each paper with its status, in the order of the policy.
    #[rule(items(0, 200))]
    pub checklist: Vec<ChecklistEntryView>,
    /// Whether all required papers were received.
    pub papers_complete: bool,
    /// All dates of the booking, earliest first.
    #[rule(items(0, 200))]
    pub dates: Vec<NamedDayView>,
    /// Status of the booking according to the policy on that date; null if the policy gives none.
    #[rule(len(1, 80))]
    #[schema(example = "listed")]
    pub policy_status: Option<String>,
    /// Findings of the policy.
    #[rule(items(0, 500))]
    pub findings: Vec<Finding>,
    /// The results of each clause on papers and bookings, such as who has to attend.
    #[schema(value_type = Object, example = json!({"ANY-ATTENDANCE-01": {"mustAttend": ["social_worker"]}}))]
    pub by_clause: Map<String, Value>,
    /// What the rules on routes say: where the request goes, and its next step.
    pub route: Assessment,
    /// Topics that the policy does not cover.
    #[rule(items(0, 100))]
    #[schema(example = json!([]))]
    pub silent: Vec<String>,
    /// The override of a removal and the legal advice that were recorded on behalf of a post.
    #[rule(items(0, 500))]
    #[schema(example = json!([]))]
    pub on_behalf: Vec<OnBehalfView>,
    /// The outcomes that the policy allows, each with the form of its decision; empty if the booking cannot be decided. Only
    /// in the response of `getBooking` and `getExternalBooking`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 200))]
    pub outcomes: Option<Vec<AllowedOutcome>>,
    /// Sitting to which a deferred booking should move.
    pub target: Option<TargetSitting>,
    /// Notices about the booking that are or were due, such as reminders. They are open until they are sent.
    #[rule(items(0, 500))]
    pub notices: Vec<FollowUpView>,
    /// The operations that are not in `booking.operations`, each with the reason.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<UnofferedOperation>)]
    pub not_offered: NotOffered,
}

impl BookingSummary {
    /// Keeps the operations that the caller's posts allow.
    #[must_use]
    pub fn checked(mut self, offers: &BookingOffers) -> Self {
        self.operations.require(offers.checks(self.id.into()));
        self
    }

    pub fn new(listed: &DatedBooking, case: Option<&Case>, today: NaiveDate) -> Self {
        let DatedBooking { booking, decision_id, held_on } = listed;
        Self {
            id: booking.id.into(),
            case_id: booking.case_id.into(),
            sitting_id: booking.sitting_id.into(),
            session: booking.session.as_ref().map(ToString::to_string),
            slot_start_time: time_text(booking.slot_starts_at),
            slot_end_time: time_text(booking.slot_ends_at),
            request_type: booking.request_type.to_string(),
            status: booking.status,
            decision_id: decision_id.map(Uuid::from),
            status_reason: booking.status_reason.clone(),
            maintained_by_chair: booking.maintained_by_chair,
            requested_by: booking.booked_by.clone(),
            booked_on: booking.booked_on,
            moved_from_id: booking.moved_from.map(Uuid::from),
            child: case.map(ChildName::from),
            item_id: booking.item_id.map(Uuid::from),
            continues_id: booking.continues_id.map(Uuid::from),
            external_refs: refs_in(&booking.details),
            operations: operations(booking, case, (*held_on, today), false),
            held_on: *held_on,
            etag: ETag::version(booking.version).as_str().to_owned(),
            created_at: booking.created_at,
            updated_at: booking.updated_at,
        }
    }
}

/// The operations whose own checks pass. With `is_awaited`, its decision was only a recommendation.
pub(crate) fn operations(
    booking: &Booking,
    case: Option<&Case>,
    (held_on, today): (NaiveDate, NaiveDate),
    is_awaited: bool,
) -> Operations {
    let can = |wanted: BookingMove| -> Check { Ok(booking.after(wanted).map(drop)?) };
    let is_heard = || not_before_sitting(held_on, held_on, today);
    let moves = can(BookingMove::Relocate).and(case.map_or(Ok(()), refuse_closed));
    let decides = if is_awaited { Ok(()) } else { can(BookingMove::Decide) };
    Operations::checked([
        ("submitPaperwork", Right::PanelBook, open(booking)),
        ("recordLegalAdvice", Right::LegalAdvice, takes_advice(booking)),
        ("moveBooking", Right::PanelManage, moves),
        ("withdrawBooking", Right::PanelBook, withdrawn(booking).map(drop)),
        ("deferBooking", Right::PanelDecide, can(BookingMove::Defer)),
        (
            "adjournBooking",
            Right::PanelRecord,
            can(BookingMove::Adjourn).and(has_begun(held_on, today)),
        ),
        ("overridePaperworkRemoval", Right::PanelDecide, can(BookingMove::Keep)),
        ("recordRecommendation", Right::PanelRecord, takes_recommendation(booking).and(is_heard())),
        ("recordDecision", Right::PanelRecord, decides.and(is_heard())),
    ])
    .on(case)
}

/// Where the latest paper for an entry of the checklist is kept.
fn kept_as(entry: &ChecklistEntry, judged: &Judged) -> Option<String> {
    let mut papers = judged.judgement.papers().iter();
    let paper = papers.rfind(|paper| Papers::serves(&paper.document, &entry.document))?;
    Some(match paper.record() {
        Some(kind) => serde_json::json!(kind).as_str().unwrap_or_default().to_owned(),
        None if paper.booking_id == judged.item.booking.id => "paper".to_owned(),
        None => "paper_of_sibling".to_owned(),
    })
}

impl From<&Judged> for BookingView {
    fn from(judged: &Judged) -> Self {
        let (item, judgement) = (&judged.item, &judged.judgement);
        let target = item.booking.read_details().ok().and_then(|details| details.target.flatten());
        let today = judgement.as_of;
        let (case, held_on) = (Some(&item.child.case), item.sitting.held_on);
        let listed =
            DatedBooking { booking: item.booking.clone(), decision_id: item.decision_id, held_on };
        let operations = operations(&item.booking, case, (held_on, today), item.awaited.is_some());
        let entry = |entry| ChecklistEntryView::new(entry, judged);
        let notice = |notice| FollowUpView::new(notice, today).about(&item.child.case);
        Self {
            not_offered: operations.not_offered(),
            booking: BookingSummary { operations, ..BookingSummary::new(&listed, case, today) },
            held_on: item.sitting.held_on,
            facts: Value::Object(item.booking.facts.clone()),
            as_of: judgement.as_of,
            edition: judgement.edition.clone(),
            papers: item
                .papers
                .iter()
                .map(|paper| PaperView::new(paper, &item.booking).about(&item.child.case))
                .collect(),
            adjournments: adjournments(&item.booking).iter().map(AdjournmentView::from).collect(),
            checklist: judgement.checklist.iter().map(entry).collect(),
            papers_complete: judgement.papers_complete,
            dates: judgement.dates.iter().map(NamedDayView::from).collect(),
            policy_status: judgement.item_status.as_ref().map(ToString::to_string),
            findings: judgement.findings.clone(),
            by_clause: Assessment::of(&[&judgement.paperwork, &judgement.booking]).by_clause,
            route: Assessment::of(&[&judgement.routing]),
            silent: judgement.silent.clone(),
            on_behalf: OnBehalfView::all(&item.on_behalf()),
            outcomes: None,
            target: target.map(TargetSitting::from),
            notices: item.notices.iter().map(notice).collect(),
        }
    }
}

impl BookingView {
    /// Creates a booking, or adds something to one, once for each idempotency key.
    pub(crate) async fn created_by(
        context: &CouncilContext,
        key: &Idempotency,
        checks: Checks,
        create: impl AsyncFnOnce(Idempotent<Judged>) -> Result<Creation<Judged>, ServiceError>,
    ) -> Reply<Created<Self>> {
        // With a key the response is written twice.
        let shared = Arc::new((context.clone(), OnceLock::new()));
        let answer = move |judged: &Judged| {
            let (context, forms) = &*shared;
            let location = format!(
                "/v1/councils/{}/bookings/{}",
                context.caller.council, judged.item.booking.id
            );
            let forms = forms.get_or_init(|| paper_forms(context, judged)).clone()?;
            Ok(Created::new(
                Self::from(judged).with(forms, checks.clone()),
                location,
                judged.item.booking.version,
            ))
        };
        created(create(once(key, &context.caller, answer.clone())).await?, answer)
    }

    /// The current state of the booking, with its version.
    pub async fn tagged(context: &CouncilContext, judged: &Judged) -> Reply<Tagged<Self>> {
        Ok(Tagged::computed(Self::checked(context, judged).await?, judged.item.booking.version))
    }

    /// The same with the outcomes, which are derived only for a request that reads one booking.
    pub(super) async fn with_outcomes(
        context: &CouncilContext,
        judged: &Judged,
    ) -> Reply<Tagged<Self>> {
        let mut outcomes = outcomes_of(context, &judged.item)?;
        if lacks_quorum(context, &judged.item).await? {
            outcomes.retain(|it| it.postpones);
        }
        Box::pin(fit_to_caller(context, &judged.item, &mut outcomes)).await?;
        let view = Self { outcomes: Some(outcomes), ..Self::checked(context, judged).await? };
        Ok(Tagged::computed(view, judged.item.booking.version))
    }

    async fn checked(context: &CouncilContext, judged: &Judged) -> Result<Self, ServiceError> {
        let (item, case) = (&judged.item, Some(&judged.item.child.case));
        let checks = Box::pin(checks(context, item)).await;
        let mut view = Self::from(judged).with(paper_forms(context, judged)?, checks);
        let offers = TaskOffers::of_list(context, &item.notices, |_| case).await?;
        let notices = view.notices.into_iter().zip(&item.notices);
        view.notices = notices.map(|(view, notice)| view.checked(notice, case, &offers)).collect();
        Ok(view)
    }

    fn with(mut self, mut forms: Map<String, Value>, checks: Checks) -> Self {
        self.booking.operations.require(checks);
        self.not_offered = self.booking.operations.not_offered();
        for entry in &mut self.checklist {
            entry.schema = forms.shift_remove(&entry.document);
        }
        self
    }
}

/// The form of each entry of the checklist.
fn paper_forms(
    context: &CouncilContext,
    Judged { item, judgement }: &Judged,
) -> Result<Map<String, Value>, ServiceError> {
    if judgement.checklist.is_empty() {
        return Ok(Map::new());
    }
    let (policy, as_of) = (item.edition(context)?, judgement.as_of);
    let question = context.council.ask(as_of, judgement.facts.clone()).question;
    let entries = judgement.checklist.iter().map(|it| &it.document);
    let forms = Papers::schemas(policy, &question, &judgement.paperwork, entries.clone());
    Ok(entries.map(ToString::to_string).zip(forms).collect())
}

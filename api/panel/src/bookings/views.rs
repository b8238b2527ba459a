//! One booking as the API returns it.

use std::sync::{Arc, OnceLock};

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_cases::assessment::Assessment;
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::Finding;
use permanence_core::outcomes::AllowedOutcome;
use permanence_http::fixed_fields;
use permanence_http::outcome::once;
use permanence_http::{Created, Idempotency, NotOffered, Reply, Tagged, UnofferedOperation};
use permanence_service::{CouncilContext, Creation, Idempotent, ServiceError};
use serde_json::{Map, Value};
use uuid::Uuid;

use super::adjournment::Adjournment;
use super::item::Item;
use super::lists::DatedBooking;
use super::moves::Target;
use super::service::AssessedItem;
use super::views_checklist::{ChecklistEntryView, paper_forms};
use super::views_forms::{keeping_form, of_booking};
use super::views_summary::{BookingSummary, operations};
use crate::decisions::views_urgent::UrgentDecisionBrief;
use crate::offers::Checks;
use crate::offers::bookings::checks;
use crate::offers::forms::outcomes_for_caller;
use crate::offers::tasks::TaskOffers;
use crate::offers::views::OperationForm;
use crate::papers::views::PaperView;
use crate::posts::views::OnBehalfView;
use crate::tasks::views::FollowUpView;
use crate::unusual::Unusual;
use crate::views::NamedDayView;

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
    /// Id of the booking.
    pub id: Uuid,
    /// Its version, to send as `If-Match`.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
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
    /// Whether all required papers were received, and none waits for an approval.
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
    /// The codes of those `outcomes` that the caller can record now with `recordDecision`. Only in a response that has `outcomes`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 200))]
    #[schema(example = json!(["approved", "deferred"]))]
    pub offered_outcomes: Option<Vec<String>>,
    /// The forms for legal advice, a recommendation and `overridePaperworkRemoval`, if the booking offers them. Only in a response
    /// that has `outcomes`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 50))]
    pub forms: Option<Vec<OperationForm>>,
    /// The day on which the child left the carers whom the booking may be about. It is null again once the booking is decided,
    /// deferred or withdrawn, or its task `check_booking_after_move` is closed.
    #[schema(example = json!(null))]
    pub carers_left_on: Option<NaiveDate>,
    /// The decision outside panel that the panel is asked to ratify; null if there is none.
    #[schema(example = json!(null))]
    pub urgent_decision: Option<UrgentDecisionBrief>,
    /// What is unusual about the request that made, moved or put back the booking; absent if nothing is.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 1000))]
    #[schema(example = json!([]))]
    pub warnings: Option<Vec<RecordWarning>>,
}

impl BookingView {
    fn new(context: &CouncilContext, judged: &AssessedItem) -> Self {
        let (item, judgement) = (&judged.item, &judged.judgement);
        let target = item.booking.details.target.clone();
        let today = judgement.as_of;
        let (case, held_on) = (Some(&item.child.case), item.sitting.held_on);
        let listed = DatedBooking {
            booking: item.booking.clone(),
            decision_id: item.decision_id,
            held_on,
            sitting_status: item.sitting.status,
            standing: item.standing(&context.caller),
        };
        let operations = operations(context, &item.booking, case, held_on, item.awaited.is_some());
        let entry = |entry| ChecklistEntryView::new(entry, judged);
        let notice = |notice| FollowUpView::new(notice, today).about(&item.child.case);
        let booking = BookingSummary { operations, ..BookingSummary::new(context, &listed, case) };
        Self {
            id: booking.id,
            etag: booking.etag.clone(),
            not_offered: booking.operations.not_offered(),
            booking,
            held_on: item.sitting.held_on,
            facts: Value::Object(item.booking.facts.clone()),
            as_of: judgement.as_of,
            edition: judgement.edition.clone(),
            papers: item
                .papers
                .iter()
                .map(|paper| PaperView::new(paper, &item.booking).about(&item.child.case))
                .collect(),
            adjournments: item
                .booking
                .details
                .adjournments
                .iter()
                .map(AdjournmentView::from)
                .collect(),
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
            offered_outcomes: None,
            forms: None,
            warnings: Unusual::views(&judgement.warnings),
            carers_left_on: judgement.carers_left_on,
            urgent_decision: item
                .urgent_decision(&context.caller)
                .map(|it| UrgentDecisionBrief::of(context, it)),
            target: target.map(TargetSitting::from),
            notices: item.notices.iter().map(notice).collect(),
        }
    }

    /// Runs an idempotent request that creates a booking or adds to one, and responds with the booking.
    /// `checks` must be set before the transaction.
    pub(crate) async fn created_by(
        context: &CouncilContext,
        key: &Idempotency,
        checks: Arc<OnceLock<Checks>>,
        create: impl AsyncFnOnce(
            Idempotent<AssessedItem>,
        ) -> Result<Creation<AssessedItem>, ServiceError>,
    ) -> Reply<Created<Self>> {
        let own = context.clone();
        let answer = move |judged: &AssessedItem| {
            let context = &own;
            let location = format!(
                "/v1/councils/{}/bookings/{}",
                context.caller.council, judged.item.booking.id
            );
            let forms = paper_forms(context, judged)?;
            let mut view =
                Self::new(context, judged).with(forms, checks.get().cloned().unwrap_or_default());
            if !view.notices.is_empty() {
                view = view.with_notices(&judged.item, &TaskOffers::unread(context));
            }
            Ok(Created::new(view, location, judged.item.booking.version))
        };
        let (once, created) = once(key, &context.caller, answer);
        created(create(once).await?)
    }

    /// The current state of the booking, with its version.
    pub async fn tagged(context: &CouncilContext, judged: &AssessedItem) -> Reply<Tagged<Self>> {
        Ok(Tagged::computed(Self::checked(context, judged).await?, judged.item.booking.version))
    }

    /// As [`Self::tagged`], with the possible outcomes. They are computed only for a request that reads one booking.
    pub(super) async fn with_outcomes(
        context: &CouncilContext,
        judged: &AssessedItem,
    ) -> Reply<Tagged<Self>> {
        let (mut outcomes, offered) = Box::pin(outcomes_for_caller(context, &judged.item)).await?;
        for outcome in &mut outcomes {
            fixed_fields::mark(&mut outcome.schema);
        }
        let view = Self::checked(context, judged).await?;
        let mut forms = of_booking(context, &view, &outcomes)?;
        forms.extend(Box::pin(keeping_form(context, &view, &judged.item)).await?);
        let view = Self {
            forms: Some(forms),
            outcomes: Some(outcomes),
            offered_outcomes: Some(offered),
            ..view
        };
        Ok(Tagged::computed(view, judged.item.booking.version))
    }

    async fn checked(
        context: &CouncilContext,
        judged: &AssessedItem,
    ) -> Result<Self, ServiceError> {
        let (item, case) = (&judged.item, Some(&judged.item.child.case));
        let checks = Box::pin(checks(context, item)).await;
        let view = Self::new(context, judged).with(paper_forms(context, judged)?, checks);
        let offers = TaskOffers::of_list(context, &item.notices, |_| case).await?;
        Ok(view.with_notices(item, &offers))
    }

    fn with_notices(mut self, item: &Item, offers: &TaskOffers) -> Self {
        let (notices, case) = (self.notices.into_iter().zip(&item.notices), Some(&item.child.case));
        self.notices = notices.map(|(view, notice)| view.checked(notice, case, offers)).collect();
        self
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

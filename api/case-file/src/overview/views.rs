//! The records of one child as the API returns them together.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_cases::assessment::Assessment;
use permanence_cases::care_events::views::CareEventView;
use permanence_cases::views::CaseView;
use permanence_core::weekly::Stage;
use permanence_drift::exception_reports::views::ExceptionReportView;
use permanence_drift::findings::routes::ExceptionView;
use permanence_drift::steps::views::StepForm;
use permanence_drift::trackers::views::TrackerEntryView;
use permanence_drift::weekly::views::OverdueReason;
use permanence_drift::weekly::views_child::ChildStep;
use permanence_drift::weekly::views_unchecked::NotChecked;
use permanence_panel::bookings::views_summary::BookingSummary;
use permanence_panel::decisions::views_summary::DecisionSummary;
use permanence_panel::forms::views::FormSubmissionView;
use permanence_panel::tasks::views::FollowUpView;
use uuid::Uuid;

use super::views_deadlines::LaterDeadline;
use super::views_moves::BookingToCheck;
use super::views_story::CarePicture;
use super::views_timeline::CareTimeline;
use crate::facts::routes::CaseFactView;

/// A case with its records. A list that the caller may not read is null; any other has at most 200 entries.
#[dto]
pub struct CaseOverview {
    /// Id of the case.
    pub id: Uuid,
    /// Its version, to send as `If-Match`.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// The case.
    pub case: CaseView,
    /// Every fact that the rules use about the child, as in `listCaseFacts`.
    #[rule(items(0, 200))]
    pub facts: Vec<CaseFactView>,
    /// Care events, as in `listCareEvents`.
    #[rule(items(0, 200))]
    pub care_events: Vec<CareEventView>,
    /// Bookings, as in `listBookings`.
    #[rule(items(0, 200))]
    pub bookings: Option<Vec<BookingSummary>>,
    /// Decisions in force, latest first, as in `listDecisions`.
    #[rule(items(0, 200))]
    pub decisions: Option<Vec<DecisionSummary>>,
    /// Open tasks, earliest due date first, as in `listTasks`.
    #[rule(items(0, 200))]
    pub tasks: Option<Vec<FollowUpView>>,
    /// Findings of drift, as in `listExceptions`.
    #[rule(items(0, 200))]
    pub exceptions: Option<Vec<ExceptionView>>,
    /// Which panel or meeting has to consider the child, and the next step; null without `exceptions.read`.
    pub route: Option<Assessment>,
    /// Whether the child's plan complies with the policy; null without `exceptions.read`.
    pub plan: Option<Assessment>,
    /// Where the child belongs on the trackers; null without `exceptions.read`.
    pub tracking: Option<Assessment>,
    /// Exception reports, as in `listExceptionReports`.
    #[rule(items(0, 200))]
    pub exception_reports: Option<Vec<ExceptionReportView>>,
    /// Entries on trackers, as in `listTrackerEntries`.
    #[rule(items(0, 200))]
    pub tracker_entries: Option<Vec<TrackerEntryView>>,
    /// Submitted forms, as in `listFormSubmissions`.
    #[rule(items(0, 200))]
    pub form_submissions: Option<Vec<FormSubmissionView>>,
    /// The times in care, each with its episodes, placements, legal statuses, plans and reviews.
    pub timeline: CareTimeline,
    /// The child's stage, as in `listOverdueChildren`; null for a child who is not in care, and without `exceptions.read`.
    pub stage: Option<Stage>,
    /// The first day of that stage on record; null if it counts from a plan whose day is not known.
    pub stage_since: Option<NaiveDate>,
    /// The warnings of long waits and the gaps in the records, as in `listOverdueChildren`. They are not among `exceptions`.
    #[rule(items(0, 200))]
    pub other_reasons: Option<Vec<OverdueReason>>,
    /// The child's reasons on all weekly lists, the gravest first and each step once; null without `exceptions.read`.
    #[rule(items(0, 200))]
    pub steps: Option<Vec<ChildStep>>,
    /// The child's life as a picture; null if no time in care is on record.
    pub picture: Option<CarePicture>,
    /// The plan for permanence as the weekly page words it, such as "Adoption", "None" or "Not known"; null without `stage`.
    #[rule(len(1, 200))]
    #[schema(example = "Adoption")]
    pub plan_label: Option<String>,
    /// The child's whole wait for a permanent home, as in `listOverdueChildren`.
    #[rule(len(1, 80))]
    #[schema(example = "2 years 3 months")]
    pub waiting_for: Option<String>,
    /// The day of the latest statutory review; null without `stage`.
    pub last_review_on: Option<NaiveDate>,
    /// The last day in law for the next one; null without `stage`, and if the records do not show it.
    pub next_review_due_on: Option<NaiveDate>,
    /// The day of the overview.
    pub as_of: NaiveDate,
    /// The last day of the imported or synced data about the child; null if staff keep the records here. What happened later
    /// is not known.
    pub known_to: Option<NaiveDate>,
    /// What applies to the child and cannot put them on a list, in the order of its causes; null without `exceptions.read`. Unless
    /// it is empty, a child without `steps` may still be overdue.
    #[rule(items(0, 200))]
    pub not_checked: Option<Vec<NotChecked>>,
    /// The council's forms that record the endorsement of a plan, for `submitForm`. It is empty while the child has no plan.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    pub endorsement_forms: Vec<StepForm>,
    /// The day by which one of `steps` or `tasks` asks for a review, if that is before `nextReviewDueOn` or that day is not known.
    #[schema(example = json!(null))]
    pub earlier_review_due_on: Option<NaiveDate>,
    /// Those of `bookings` that may be about carers whom the child has left, as in `getBooking`.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    pub bookings_to_check: Option<Vec<BookingToCheck>>,
    /// The running time limits that are not among `steps` yet, the earliest first; null without `stage`.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    pub later_deadlines: Option<Vec<LaterDeadline>>,
}

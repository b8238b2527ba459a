//! Tracker entries as the API returns them.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_cases::assessment::Assessment;
use permanence_cases::views::ChildName;
use permanence_core::Finding;
use permanence_core::rulebook::Policy;
use permanence_http::{ETag, Operations};
use permanence_panel::due_work::trackers::TrackerFit;
use permanence_panel::people::names::Names;
use permanence_panel::posts::views::OnBehalfView;
use permanence_panel::trackers::record::{Feedback, Move, TrackerEntry};
use permanence_service::rights::Right;
use serde_json::Value;
use uuid::Uuid;

use super::decisions::{FollowedDecision, FollowedDecisions};

/// A child's entry on a tracker.
#[dto(from(entry: &TrackerEntry, names: &Names, followed: &FollowedDecisions))]
pub struct TrackerEntryView {
    /// Unique id.
    pub id: Uuid,
    /// Id of the case.
    pub case_id: Uuid,
    /// Tracker.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_tracker")]
    pub tracker: String,
    /// Section; null if the tracker has no sections.
    #[rule(len(1, 80))]
    #[schema(example = "plan_agreed")]
    pub section: Option<String>,
    /// Role that leads the section for this child.
    #[rule(len(1, 80))]
    #[schema(example = "team_manager")]
    pub lead: Option<String>,
    /// Date on which the child joined the section.
    pub joined_on: NaiveDate,
    /// Role that added the child.
    #[rule(len(1, 80))]
    #[schema(example = "team_manager")]
    #[value(entry.adding_role().map(ToString::to_string))]
    pub added_by: Option<String>,
    /// Date on which the child left the tracker; null while the child is on it.
    pub left_on: Option<NaiveDate>,
    /// Content, in the format of the tracker's schema.
    #[schema(value_type = Object, example = json!({"nextStep": "A match is sought."}))]
    pub content: Value,
    /// Feedback, in date order.
    #[rule(items(0, 500))]
    pub feedback: Vec<TrackerFeedbackView>,
    /// Moves, oldest first.
    #[rule(items(0, 500))]
    pub moves: Vec<TrackerMoveView>,
    /// Edition of the policy that last checked the entry.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    #[value(entry.judged_by.edition.clone())]
    pub edition: String,
    /// Id of the council's rulebook or plugin.
    #[rule(len(1, 200))]
    #[schema(example = "permanence-council-anytown")]
    #[value(entry.judged_by.plugin_id.clone())]
    pub plugin: String,
    /// SHA-256 of the rulebook or plugin.
    #[rule(len(64, 64))]
    #[schema(example = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08")]
    #[value(entry.judged_by.plugin_digest.clone())]
    pub plugin_sha256: String,
    /// What the council's rules on tracking say about the entry today. Null in lists, after the child has left, and if the
    /// council's plugin fails.
    #[value(None)]
    pub check: Option<Assessment>,
    /// The child.
    #[value(names.case(entry.case_id).map(ChildName::from))]
    pub child: Option<ChildName>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["updateTrackerEntry", "transferTrackerEntry"]))]
    #[value(operations(entry).of_case(entry.case_id).on(names.case(entry.case_id)))]
    pub operations: Operations,
    /// Time of recording.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// Version, to send as `If-Match` when changing the entry.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(entry.version).into())]
    pub etag: String,
    /// On a tracker that follows decisions, those in force since the child joined it, oldest first. Empty on other trackers, and
    /// without the permission `panel.read` on the case.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    #[value(followed.of(entry).into_iter().map(TrackedDecision::from).collect())]
    pub decisions: Vec<TrackedDecision>,
    /// Whether the server added the child, because they met a condition of the policy.
    #[schema(example = false)]
    #[value(entry.is_by_condition())]
    pub joined_by_condition: bool,
    /// Whether the child met the section's condition and no longer does, or their case is closed. Only `listTrackerEntries` gives
    /// it. Absent after the child has left, and if the section has no condition.
    #[schema(example = false)]
    #[value(None)]
    pub no_longer_fits: Option<bool>,
    /// The sections whose conditions the child meets today, in the order of the policy. Only `listTrackerEntries` gives them.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    #[value(Vec::new())]
    pub fitting_sections: Vec<String>,
}

impl TrackerEntryView {
    pub(super) fn with_fit(
        self,
        entry: &TrackerEntry,
        fit: Option<&TrackerFit>,
        policy: &Policy,
    ) -> Self {
        let Some(fit) = fit.filter(|_| entry.left_on.is_none()) else { return self };
        let tracker = policy.rulebook.trackers.iter().find(|it| it.code == entry.tracker);
        let has_condition = tracker.is_some_and(|it| it.has_condition(entry.section.as_ref()));
        let own = fit.sections.iter().filter(|it| it.tracker == entry.tracker);
        Self {
            no_longer_fits: has_condition.then(|| fit.no_longer_fitting.contains(&entry.id)),
            fitting_sections: own.flat_map(|it| &it.section).map(ToString::to_string).collect(),
            ..self
        }
    }
}

/// A decision on a tracker.
#[dto(from(followed: &FollowedDecision))]
pub struct TrackedDecision {
    /// Id of the decision.
    #[value(followed.decision.id.into())]
    pub id: Uuid,
    /// Date of the decision.
    #[schema(example = "2026-02-25")]
    #[value(followed.decision.decided_on)]
    pub decided_on: NaiveDate,
    /// Type of request that was decided; null if none was recorded.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering_match")]
    #[value(followed.request_type.clone())]
    pub request_type: Option<String>,
    /// Outcome.
    #[rule(len(1, 80))]
    #[schema(example = "approved")]
    #[value(followed.decision.outcome.to_string())]
    pub outcome: String,
    /// What was decided, by whom and when, in the words of the minutes and the history.
    #[rule(len(1, 2000))]
    #[schema(example = "Decision: Approved. Decided on 25 February 2026 by the panel.")]
    #[value(followed.summary.clone())]
    pub summary: String,
}

/// Feedback on a child in a section.
#[dto(from(feedback: &Feedback))]
pub struct TrackerFeedbackView {
    /// Date.
    pub given_on: NaiveDate,
    /// Role that gave the feedback.
    #[rule(len(1, 80))]
    #[schema(example = "team_manager")]
    pub given_by: String,
    /// That post, if a user who does not hold it recorded the feedback.
    #[rule(items(0, 1))]
    #[schema(example = json!([]))]
    #[value(OnBehalfView::all(&feedback.on_behalf))]
    pub on_behalf: Vec<OnBehalfView>,
    /// Text.
    #[rule(len(1, 20000))]
    #[schema(example = "Two families were seen; a match is likely in May.")]
    pub text: String,
}

/// A move on a tracker.
#[dto(from(moved: &Move))]
pub struct TrackerMoveView {
    /// Date.
    pub moved_on: NaiveDate,
    /// Previous section.
    #[rule(len(1, 80))]
    #[schema(example = "plan_agreed")]
    pub from_section: Option<String>,
    /// New section; null if the child left the tracker.
    #[rule(len(1, 80))]
    #[schema(example = "matched")]
    pub to_section: Option<String>,
    /// Previous lead.
    #[rule(len(1, 80))]
    #[schema(example = "team_manager")]
    pub from_lead: Option<String>,
    /// New lead; null if there is none.
    #[rule(len(1, 80))]
    #[schema(example = "service_manager")]
    pub to_lead: Option<String>,
    /// Date of the meeting that decided the move.
    pub meeting_on: Option<NaiveDate>,
    /// Reason.
    #[rule(len(1, 2000))]
    #[schema(example = "The match was approved.")]
    pub reason: Option<String>,
    /// Edition of the policy that was applied.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub edition: String,
    /// Findings of the policy on the move.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    pub findings: Vec<Finding>,
}

fn operations(entry: &TrackerEntry) -> Operations {
    Operations::of([
        ("updateTrackerEntry", Right::TrackersWrite, true),
        ("recordTrackerFeedback", Right::TrackersWrite, true),
        ("transferTrackerEntry", Right::TrackersWrite, entry.left_on.is_none()),
    ])
}

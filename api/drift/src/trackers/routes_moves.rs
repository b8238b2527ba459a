//! Moving children on trackers, and recording feedback. Permission: `trackers.write`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::problem::{FieldError, Problem};
use permanence_http::values::{code, optional_code};
use permanence_http::{IfMatch, Json, Path, Reply, Routes, Tagged};
use permanence_panel::trackers::record::Feedback;
use serde_json::{Map, Value};

use super::moves::{Destination, Transfer};
use super::routes::{TrackerEntryPath, tagged};
use super::views::TrackerEntryView;
use super::{moves, service};

pub fn configure(routes: &mut Routes) {
    routes.add(transfer_tracker_entry).add(record_tracker_feedback);
}

/// A move on a tracker.
#[dto(input)]
pub struct TrackerTransfer {
    /// New section. Default: the current one.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "matched")]
    pub to_section: Option<String>,
    /// New lead. Default: the section's lead, if it has exactly one.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = json!(null))]
    pub to_lead: Option<String>,
    /// Whether the child leaves the tracker. If true, do not send `toSection` or `toLead`.
    #[schema(example = false)]
    pub leaves_tracker: Option<bool>,
    /// Date of the move, not in the future. Default: the date of the meeting, or today.
    #[schema(example = "2026-03-02")]
    pub moved_on: Option<NaiveDate>,
    /// Date of the meeting that decided the move, not in the future.
    #[schema(example = "2026-03-02")]
    pub meeting_on: Option<NaiveDate>,
    /// The council's reference for the meeting.
    #[rule(len(1, 200))]
    #[schema(example = "TM-2026-03")]
    pub meeting_ref: Option<String>,
    /// Reason.
    #[rule(len(1, 2000))]
    #[schema(example = "The match was approved.")]
    pub reason: Option<String>,
    /// Further facts for the policy, named as in its dictionary.
    #[serde(default)]
    #[schema(value_type = Object, example = json!({}))]
    pub facts: Map<String, Value>,
}

/// New feedback on a child in a section.
#[dto(input)]
pub struct TrackerFeedback {
    /// Date, not in the future.
    #[schema(example = "2026-03-02")]
    pub given_on: NaiveDate,
    /// Role that gives the feedback.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "team_manager")]
    pub given_by: String,
    /// Text.
    #[rule(len(1, 20000))]
    #[schema(example = "Two families were seen; a match is likely in May.")]
    pub text: String,
}

/// Move a child on a tracker
///
/// Moves a child to another section, to another lead, or off the tracker. If the council's policy forbids the move, the
/// response is 422 `rule_refused` with the clause. A move into a section that the policy does not propose for the child
/// is accepted and flagged: the `findings` of the move include `transfer_not_due`.
#[op(post "/v1/councils/{council}/tracker-entries/{entryId}/transfers", tag = "Drift", also(409, 503))]
async fn transfer_tracker_entry(
    who: Authz<scope::TrackersWrite>,
    path: Path<TrackerEntryPath>,
    version: IfMatch,
    body: Json<TrackerTransfer>,
) -> Reply<Tagged<TrackerEntryView>> {
    let to = destination(&body)?;
    let body = body.0;
    let transfer = Transfer {
        to,
        moved_on: body.moved_on,
        meeting_on: body.meeting_on,
        meeting_ref: body.meeting_ref,
        reason: body.reason,
        facts: body.facts,
    };
    let (context, id) = (who.context()?, path.entry_id.into());
    let entry = moves::transfer(&context, id, admits(version), transfer).await?;
    tagged(&who, &context, &entry).await
}

/// Record feedback on a child
///
/// Adds dated feedback from a role, usually the lead of the section, to the entry.
#[op(post "/v1/councils/{council}/tracker-entries/{entryId}/feedback", tag = "Drift", also(409))]
async fn record_tracker_feedback(
    who: Authz<scope::TrackersWrite>,
    path: Path<TrackerEntryPath>,
    version: IfMatch,
    body: Json<TrackerFeedback>,
) -> Reply<Tagged<TrackerEntryView>> {
    let feedback = Feedback {
        given_on: body.given_on,
        given_by: code("/givenBy", &body.given_by)?,
        text: body.0.text,
        on_behalf: None,
    };
    let (context, id) = (who.context()?, path.entry_id.into());
    let entry = service::feed_back(&context, id, admits(version), feedback).await?;
    tagged(&who, &context, &entry).await
}

fn destination(body: &TrackerTransfer) -> Reply<Destination> {
    let section = optional_code("/toSection", body.to_section.as_ref())?;
    let lead = optional_code("/toLead", body.to_lead.as_ref())?;
    if !body.leaves_tracker.unwrap_or_default() {
        return Ok(Destination::Section { section, lead });
    }
    if section.is_some() || lead.is_some() {
        let message = "A child who leaves the tracker cannot have a new section or lead.";
        let fault = FieldError::body("/leavesTracker", "contradiction", message);
        return Err(Problem::invalid(vec![fault]));
    }
    Ok(Destination::Off)
}

//! The response of a sync.

use permanence_api_macros::dto;
use uuid::Uuid;

use super::record::{ChildResult, SentChild, SyncIssue, SyncRequest, SyncStatus};
use crate::views_issues::IssueSeverity;

/// Results of a sync, in the order of the request.
#[dto]
pub struct SyncResults {
    /// Number of children of whom anything was refused or held back. If it is not 0, the two systems differ.
    #[schema(example = 0)]
    pub not_used: u32,
    /// Result for each child.
    #[rule(items(0, 500))]
    pub results: Vec<SyncResult>,
    /// Warnings about the request as a whole.
    #[rule(items(0, 100))]
    pub warnings: Vec<SyncIssueView>,
}

/// Result for one child.
#[dto]
pub struct SyncResult {
    /// Your id of the child.
    #[rule(len(1, 200))]
    #[schema(example = "4711")]
    pub id: String,
    /// What was done, or in a dry run what would be done.
    pub status: SyncStatus,
    /// Id of the case. Null if there is none, or if you have no access to it.
    pub case_id: Option<Uuid>,
    /// Number of new care events.
    #[schema(example = 2)]
    pub events_created: u32,
    /// Number of corrected care events.
    #[schema(example = 0)]
    pub events_changed: u32,
    /// Number of withdrawn care events.
    #[schema(example = 0)]
    pub events_withdrawn: u32,
    /// Errors, warnings and notices.
    #[rule(items(0, 100000))]
    pub issues: Vec<SyncIssueView>,
}

/// What was wrong or notable, and what was done. It never contains a value about the child.
#[dto(from(issue: &SyncIssue))]
pub struct SyncIssueView {
    /// The rule, as in the report of an import, or the code of an error in a care event. The guide "Codes" at `/docs/` lists them.
    #[rule(len(1, 50))]
    #[schema(example = "correction_kept")]
    pub rule: String,
    /// Severity.
    #[value(IssueSeverity::from_code(&issue.severity).unwrap_or(IssueSeverity::Error))]
    pub severity: IssueSeverity,
    /// The action taken, such as `child_not_used` or `value_not_used`.
    #[rule(len(1, 50))]
    #[schema(example = "value_not_used")]
    pub action: String,
    /// The field of the case, or the kind of care event with its field.
    #[rule(len(1, 200))]
    #[schema(example = "review.startedOn")]
    pub member: Option<String>,
    /// Your id of the care event.
    #[rule(len(1, 200))]
    #[schema(example = "R-902")]
    #[value(issue.event.clone())]
    pub event_id: Option<String>,
    /// Description.
    #[rule(len(1, 500))]
    #[schema(example = "A user or another system corrected this, and the source differs.")]
    pub message: String,
}

impl SyncResults {
    pub(super) fn of(sent: &SyncRequest, results: Vec<ChildResult>) -> Self {
        let is_unused = |(it, sent): &(&ChildResult, &SentChild)| {
            matches!(it.status, SyncStatus::Refused | SyncStatus::HeldBack)
                || !sent.unread.is_empty()
        };
        let not_used = u32::try_from(results.iter().zip(&sent.children).filter(is_unused).count())
            .unwrap_or(u32::MAX);
        let results = sent.children.iter().zip(results).map(|(child, result)| SyncResult {
            id: child.sent_id.clone(),
            status: result.status,
            case_id: (result.case_id.map(Uuid::from))
                .filter(|_| !(sent.dry_run && result.status == SyncStatus::Created)),
            events_created: result.counts.events_created,
            events_changed: result.counts.events_changed,
            events_withdrawn: result.counts.events_withdrawn,
            issues: result.issues.iter().map(SyncIssueView::from).collect(),
        });
        let warnings = sent.warnings().iter().map(SyncIssueView::from).collect();
        Self { not_used, results: results.collect(), warnings }
    }
}

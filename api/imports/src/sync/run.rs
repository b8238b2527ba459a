//! Records a sync request as an import, with its totals and the issues that staff can list.

use chrono::{DateTime, Utc};
use permanence_core::care::Coverage;
use permanence_service::Caller;
use permanence_store::ids::ImportId;
use serde_json::json;

use super::record::{SYNC, SyncIssue, SyncRequest};
use crate::progress::Progress;
use crate::record::{Import, ImportIssue, ImportStatus};
use crate::work::outcome::result_of;
use crate::work::synced::ComparedChild;

/// Builds the import and its issues. The `row` of an issue is the position of its child in the request.
pub(super) fn import_of(
    children: &[Option<ComparedChild>],
    sent: &SyncRequest,
    caller: &Caller,
    now: DateTime<Utc>,
) -> (Import, Vec<ImportIssue>) {
    let (mut progress, mut issues) = (Progress::default(), Vec::new());
    let stored = |issue: SyncIssue, progress: &mut Progress| ImportIssue {
        seq: progress.checkpoint.count(&issue.severity),
        field: issue.member,
        rule: issue.rule,
        severity: issue.severity,
        action: issue.action,
        message: issue.message,
        ..ImportIssue::default()
    };
    issues.extend(sent.warnings().into_iter().map(|issue| stored(issue, &mut progress)));
    for ((child, given), row) in children.iter().zip(&sent.children).zip(1..) {
        let Some(ComparedChild { result, case_id, .. }) = child else { continue };
        progress.children += 1;
        progress.checkpoint.counts.add(&result.counts);
        issues.extend(result.issues.iter().cloned().map(|issue| ImportIssue {
            line: Some(row),
            case_id: *case_id,
            reference:
                Some(given.reference.clone()).filter(|it| !it.is_empty() && case_id.is_none()),
            ..stored(issue, &mut progress)
        }));
    }
    let import = Import {
        id: ImportId::generate(),
        kind: SYNC.to_owned(),
        status: ImportStatus::Succeeded,
        dry_run: false,
        content_hash: String::new(),
        files: Vec::new(),
        progress: progress.finished(true),
        result: json!(result_of(&[], &Coverage::default(), &progress, Coverage::default())),
        problem: None,
        created_by: caller.actor.id.clone(),
        version: 1,
        created_at: now,
        updated_at: now,
        finished_at: Some(now),
    };
    (import, issues)
}

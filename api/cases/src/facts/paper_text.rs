//! Decides which approvals of a paper still count. An approval is for one text, so a later version of the paper can
//! invalidate it. A booking's checklist and a child's facts both use this.

use permanence_core::Code;
use serde_json::Value;

/// The approvals of a paper that count. If a later paper of the same type has another text, only the approvals that
/// the latest paper also has remain.
///
/// Each paper is passed as its details and its approvals; `later` is sorted oldest first.
#[must_use]
pub fn approvals_in_force(
    details: &Value,
    approvals: &[Code],
    later: &[(&Value, &[Code])],
) -> Vec<Code> {
    let has_other_text = |other: &Value| {
        text(other).into_iter().zip(text(details)).any(|(it, own)| it.is_some() && it != own)
    };
    let latest = later.last().filter(|_| later.iter().any(|it| has_other_text(it.0)));
    approvals.iter().filter(|post| latest.is_none_or(|it| it.1.contains(post))).cloned().collect()
}

/// The digest of a paper's latest file, its link and its reference.
fn text(details: &Value) -> [Option<&str>; 3] {
    let file = details.get("files").and_then(|it| it.as_array()?.last()?.get("sha256"));
    [file, details.get("link"), details.get("reference")].map(|it| it?.as_str())
}

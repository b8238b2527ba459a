//! Handles a child whose case was disposed of (deleted at the end of its retention period), and whom a source sends again.

use permanence_cases::disposed::Likeness;
use permanence_cases::record::{Case, CaseStatus};
use permanence_returns::report::{Action, Severity};

use super::changes::ImportContext;
use crate::report::Line;

/// The issue about a new case that has the reference of a disposed one, and whether the case is left out.
///
/// An open case is always created, because a child in care must be on the lists.
pub(super) fn check(context: &ImportContext, new: &Case) -> Option<(Line, bool)> {
    let likeness = context.disposed.likeness(&new.reference, new.date_of_birth)?;
    let is_left_out = likeness == Likeness::SameChild && new.status == CaseStatus::Closed;
    let (action, message) = match is_left_out {
        true => (
            "child_not_used",
            "The case of this child was disposed of, and the child is not in care, so no case was created. If you need one, create it with `createCase` and send the child again.",
        ),
        false => (
            Action::KeptAsItStands.as_str(),
            "A case with this reference was disposed of. A new one was created, because the child may be in care or may be another child. If that is wrong, correct the source and dispose of this case too.",
        ),
    };
    let severity = Severity::Warning.as_str();
    Some((Line::of_case(&new.reference, "child_disposed", severity, action, message), is_left_out))
}

//! A doubt about a child's records as the API returns it.

use permanence_api_macros::dto;
use permanence_core::care::Doubt;

/// A contradiction in the child's records, which is on the list `questions` until it is settled. For a care event it can also be
/// a value that no rule can use, and for a task an assignee who cannot see the child.
#[dto]
pub struct RecordWarning {
    /// Its code, as on that list or in the issues of a sync.
    #[rule(len(1, 80))]
    #[schema(example = "closed_while_in_care")]
    pub code: String,
    /// What does not fit.
    #[rule(len(1, 500))]
    #[schema(example = "The case is closed, but the records have the child in care.")]
    pub message: String,
    /// What settles it.
    #[rule(len(1, 500))]
    #[schema(example = "Reopen the case, or record the end of care where the episodes are kept.")]
    pub next_step: String,
}

impl RecordWarning {
    pub fn list(doubts: Option<Vec<Doubt>>) -> Option<Vec<Self>> {
        let view = |doubt: Doubt| Self {
            code: doubt.code().to_owned(),
            message: doubt.message().to_owned(),
            next_step: doubt.next_step().to_owned(),
        };
        Some(doubts?.into_iter().map(view).collect())
    }
}

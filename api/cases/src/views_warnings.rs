//! A doubt about a child's records as the API returns it.

use permanence_api_macros::dto;
use permanence_core::care::Doubt;
use permanence_core::{Code, Effect, Finding};

/// A contradiction in the child's records, which is on the list `questions` until it is settled. For a care event it can also be
/// a value that no rule can use, and for a task an assignee who cannot see the child. Any change can have an unusual value.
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
    pub fn new(code: &str, message: impl Into<String>, next_step: impl Into<String>) -> Self {
        Self { code: code.to_owned(), message: message.into(), next_step: next_step.into() }
    }

    pub fn list(doubts: Option<Vec<Doubt>>) -> Option<Vec<Self>> {
        Some(doubts?.into_iter().map(Self::from).collect())
    }

    /// The warnings of a response, which are null if there is nothing to say.
    pub fn joined(first: Option<Vec<Self>>, more: Vec<Self>) -> Option<Vec<Self>> {
        if more.is_empty() { first } else { Some([first.unwrap_or_default(), more].concat()) }
    }

    /// The warning as a finding, for a record whose warnings have that form.
    pub fn finding(&self) -> Option<Finding> {
        let finding =
            Finding::new(Code::new(self.code.as_str()).ok()?, Effect::Flag, self.message.clone());
        Some(Finding { next_step: Some(self.next_step.clone()), ..finding })
    }

    pub(crate) fn text(&self) -> String {
        format!("{} {}", self.message, self.next_step)
    }
}

impl From<Doubt> for RecordWarning {
    fn from(doubt: Doubt) -> Self {
        Self::new(doubt.code(), doubt.message(), doubt.next_step())
    }
}

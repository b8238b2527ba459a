//! Reads from a policy's answer which papers a booking requires, and which of them are missing.

use super::{Output, Reading};
use crate::code::Code;
use crate::evaluation::Answer;
use crate::rulebook::Policy;

/// The papers of a booking. A code can list alternatives, joined by `|`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Papers {
    /// The required papers.
    pub required: Vec<Code>,
    /// The required papers that have not arrived.
    pub missing: Reading<Vec<Code>>,
    /// The optional papers that have not arrived.
    pub optional: Vec<Code>,
}

impl Papers {
    /// Reads an answer of the capability `paperwork`.
    pub fn of(policy: &Policy, answer: &Answer) -> Self {
        Self {
            required: Output::RequiredPapers.codes(policy, answer).known().unwrap_or_default(),
            missing: Output::MissingPapers.codes(policy, answer),
            optional: Output::OptionalPapers.codes(policy, answer).known().unwrap_or_default(),
        }
    }

    /// Whether the rules say that no required paper is missing.
    pub fn is_complete(&self) -> bool {
        matches!(&self.missing, Reading::Known(missing) if missing.is_empty())
    }

    /// The entries of the checklist, each with whether it is required: the required papers, other papers that arrived, and the
    /// optional ones.
    pub fn checklist<'a>(&self, received: impl IntoIterator<Item = &'a Code>) -> Vec<(Code, bool)> {
        let missing = match &self.missing {
            Reading::Known(missing) => missing.as_slice(),
            _ => &[],
        };
        let required = || self.required.iter().chain(missing);
        let others = received.into_iter();
        let others = others.filter(|paper| !required().any(|entry| Self::serves(paper, entry)));
        let others = others.cloned().chain(self.optional.iter().cloned());
        let mut entries: Vec<(Code, bool)> = Vec::new();
        for entry in required().map(|it| (it.clone(), true)).chain(others.map(|it| (it, false))) {
            if !entries.iter().any(|(known, _)| *known == entry.0) {
                entries.push(entry);
            }
        }
        entries
    }

    /// Whether a paper is an entry of the checklist, or one of its alternatives.
    pub fn serves(paper: &Code, entry: &Code) -> bool {
        entry.as_str().split('|').any(|one| one == paper.as_str())
    }
}

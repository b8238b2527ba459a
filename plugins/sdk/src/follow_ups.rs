//! Formats the tasks that an answer requires (its follow-ups) as lines of text, for tests.

use std::collections::BTreeSet;

use permanence_core::evaluation::{Answer, FollowUp};

/// The follow-ups of an answer, one line each: `letter decision_letter, panel_chair, by 2025-05-08 (ANY-LETTER-01)`.
#[must_use]
pub fn lines(answer: &Answer) -> BTreeSet<String> {
    answer.follow_ups.iter().map(line).collect()
}

fn line(one: &FollowUp) -> String {
    let mut line = format!("{} {}", one.kind.as_str(), one.code);
    if let Some(role) = &one.responsible_role {
        line = format!("{line}, {role}");
    }
    if let Some(due) = one.due_on {
        line = format!("{line}, by {due}");
    }
    let clauses: Vec<&str> = one.clauses.iter().map(|clause| clause.as_str()).collect();
    format!("{line} ({})", clauses.join(", "))
}

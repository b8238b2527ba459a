//! Reads from a policy's answer whether a panel is quorate, and if not, why.

use std::collections::BTreeSet;

use serde_json::Value;

use super::{Output, Reading};
use crate::code::ClauseId;
use crate::evaluation::{Answer, Effect, Finding};
use crate::rulebook::Policy;

const QUORATE: &str = Output::Quorate.name();

/// Whether a panel is quorate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Quorum(pub Reading<bool>);

impl Quorum {
    /// Reads an answer of the capability `quorum`. A blocking finding is a no, whatever the results say.
    pub fn of(answer: &Answer) -> Self {
        let is_blocked = answer.findings.iter().any(|finding| finding.effect == Effect::Block);
        Self::new(answer.results.get(QUORATE), answer.because.contains_key(QUORATE), is_blocked)
    }

    /// Reads an answer of the capability `quorum` in the JSON form in which a decision stores it.
    pub fn of_stored(answer: &Value) -> Self {
        let member = |part: &str| answer.get(part)?.get(QUORATE);
        let mut findings = answer.get("findings").and_then(Value::as_array).into_iter().flatten();
        let is_blocked = findings.any(|it| it.get("effect").is_some_and(|it| it == "block"));
        Self::new(member("results"), member("because").is_some(), is_blocked)
    }

    fn new(result: Option<&Value>, is_cited: bool, is_blocked: bool) -> Self {
        Self(match result {
            _ if is_blocked => Reading::Known(false),
            Some(value) => Reading::Known(value).and_then(Value::as_bool),
            None if is_cited => Reading::Conflicting,
            None => Reading::NoRule,
        })
    }

    /// Whether the panel may decide: all rules say yes, or the policy has no quorum.
    pub fn allows_decisions(self) -> bool {
        matches!(self.0, Reading::Known(true) | Reading::NoRule)
    }

    /// The findings that say why the panel is not quorate.
    pub fn reasons(answer: &Answer) -> impl Iterator<Item = &Finding> {
        answer.findings.iter().filter(|it| matches!(it.effect, Effect::Reason | Effect::Block))
    }

    /// The clauses because of which the panel is not quorate.
    pub fn clauses(answer: &Answer) -> Vec<ClauseId> {
        let cited: BTreeSet<&ClauseId> =
            Self::reasons(answer).flat_map(|finding| &finding.clauses).collect();
        match cited.is_empty() {
            true => answer.because.get(QUORATE).cloned().unwrap_or_default(),
            false => cited.into_iter().cloned().collect(),
        }
    }

    /// Whether a finding means that an attendance list must be refused, for example for a substitute who is not allowed. A list
    /// with too few members is still recorded: a clause on the quorum only stops their decisions.
    pub fn forbids_attendance(policy: &Policy, finding: &Finding) -> bool {
        finding.effect == Effect::Block && !policy.has_topic(&finding.clauses, "quorum")
    }
}

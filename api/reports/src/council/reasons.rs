//! Finds the reason why a child has no permanence decision, for reports that list such children.

use permanence_cases::facts::sheet::Sheet;
use permanence_core::contract::fact;
use permanence_core::facts::Dictionary;
use permanence_core::rulebook::Policy;
use permanence_core::{ClauseId, FactName};

use super::records::ExceptionReports;

/// The remark that explains how a report on permanence decisions counts.
pub(super) const DEFINITION: &str = "A permanence decision is a favourable decision of the panel whose arrangement continues, a placement order, or a placement for adoption. A foster placement that was already long-term when the council began to record its panels here counts as decided too. Every other child counts as undecided, even one who is settled with a parent or in a children's home.";

/// Whether these clauses list children with their reasons.
pub(super) fn are_asked_for(policy: &Policy, clauses: &[ClauseId]) -> bool {
    clauses.iter().flat_map(|clause| policy.returns_of(clause)).any(|name| name == fact::CHILDREN)
}

/// The name of the fact in which staff give the reason, if these clauses ask for one and the rulebook has that fact.
pub(super) fn fact_of(policy: &Policy, clauses: &[ClauseId]) -> Option<String> {
    let mut names = policy.dictionary().iter().map(|(name, _)| name);
    let found = names.find(|name| name.as_str() == fact::UNDECIDED_REASON);
    found.filter(|_| are_asked_for(policy, clauses)).map(FactName::camel)
}

/// The reason set on the case, or else that of the last exception report in this time in care. A report is written after its
/// period, so a reason from a later day counts too.
pub(super) fn reason(reports: &ExceptionReports, sheet: &Sheet<'_>) -> Option<String> {
    let said = sheet.said.iter().find(|it| it.name == fact::UNDECIDED_REASON);
    if let Some(text) = said.and_then(|it| it.value.as_str()).filter(|it| !it.trim().is_empty()) {
        return Some(text.to_owned());
    }
    let since = sheet.timeline.in_care()?.started_on;
    let all = reports.get(&sheet.child.case.id)?;
    let mut own = all.iter().filter(|it| it.as_of >= since);
    let found = own.clone().rfind(|it| it.as_of <= sheet.as_of).or_else(|| {
        let first = own.next()?;
        let then = sheet.child.timeline(&Dictionary::default(), first.as_of).ok()?;
        (then.in_care()?.started_on <= sheet.as_of).then_some(first)
    });
    found.map(|it| it.reasons.clone())
}

//! Refusals by the council's policy, each with the member of the request that caused it.

use std::collections::BTreeSet;

use permanence_core::contract::fact;
use permanence_core::mechanism::Mechanism;
use permanence_core::rulebook::{Policy, Rule};
use permanence_core::{Answer, Effect, FactName, Finding};
use permanence_service::ask::fault;
use permanence_service::{Fault, ServiceError};

/// A fact, with the member of the request that sets it.
pub(crate) type Member = (&'static str, &'static str);

/// Errors of the shared vocabulary that are always about the same fact.
const ALWAYS_ABOUT: [(&str, &str); 2] = [
    ("role_not_authorised", fact::REQUESTED_BY),
    ("decision_maker_not_authorised", fact::DECIDED_BY),
];

/// Returns an error if an answer forbids the request. Each entry names the member with the fact that caused it, a member of
/// `/facts`, or else the pointer `otherwise`.
pub(crate) fn refuse(
    policy: &Policy,
    answers: &[&Answer],
    members: &[Member],
    otherwise: &str,
) -> Result<(), ServiceError> {
    let findings = answers.iter().flat_map(|answer| &answer.findings);
    let mut faults: Vec<Fault> = Vec::new();
    for finding in findings.filter(|finding| finding.effect == Effect::Block) {
        let pointer = pointer(policy, finding, members);
        let fault = fault(finding, pointer.as_deref().unwrap_or(otherwise));
        if !faults.contains(&fault) {
            faults.push(fault);
        }
    }
    if faults.is_empty() { Ok(()) } else { Err(ServiceError::Refused(faults)) }
}

fn pointer(policy: &Policy, finding: &Finding, members: &[Member]) -> Option<String> {
    let member = |fact: &str| {
        let known = members.iter().find(|(name, _)| *name == fact);
        known.map(|(_, pointer)| (*pointer).to_owned())
    };
    let always = ALWAYS_ABOUT.iter().find(|(code, _)| finding.code == **code);
    if let Some(pointer) = always.and_then(|(_, fact)| member(fact)) {
        return Some(pointer);
    }
    // What is missing may be set by a member of its own, or is a fact.
    if let Some(missing) = finding.missing.first() {
        let name = FactName::new(missing.clone()).ok()?;
        return member(name.as_str()).or_else(|| Some(format!("/facts/{}", name.camel())));
    }
    let clauses = finding.clauses.iter();
    let rules = clauses.flat_map(|clause| policy.rules_of(clause));
    let facts = rules.filter_map(|rule| checked(rule, finding)).next()?;
    // A member of its own is what the caller has most likely sent.
    facts.iter().find_map(|fact| member(fact.as_str())).or_else(|| {
        let fact = facts.iter().next()?;
        Some(format!("/facts/{}", fact.camel()))
    })
}

/// The facts that a rule checks, if it is the one that gives the finding.
fn checked(rule: &Rule, finding: &Finding) -> Option<BTreeSet<FactName>> {
    match &rule.rule {
        Mechanism::ClosedList(list) => {
            (list.error == finding.code).then(|| BTreeSet::from([list.fact.clone()]))
        }
        Mechanism::MustBeRecorded(record) => {
            (record.flag.as_ref() == Some(&finding.code)).then(|| {
                let mut facts = BTreeSet::new();
                record.requires.facts(&mut facts);
                facts
            })
        }
        _ => None,
    }
}

//! Turns the policy's blocking findings into errors that point at the field of the request that caused each one.

use std::collections::BTreeSet;

use permanence_core::code::camel;
use permanence_core::contract::code::RECOMMENDATION_MISSING;
use permanence_core::contract::fact;
use permanence_core::mechanism::Mechanism;
use permanence_core::rulebook::{Panel, Policy, Rule};
use permanence_core::{Answer, Code, Effect, FactName, Finding};
use permanence_service::ask::fault;
use permanence_service::codes::label;
use permanence_service::{Fault, ServiceError};
use serde_json::Value;

/// A fact, with the pointer to the field of the request that sets it.
/// The entry for `fact::FACTS` points at the field that has all other facts.
pub(crate) type Member = (&'static str, &'static str);

/// A placeholder fact for the field that a decision without consensus still lacks.
pub(crate) const AFTER_DISSENT: &str = "after_dissent";

/// Code of the error for a type of request that the panel does not hear.
pub(crate) const NOT_PANEL_BUSINESS: &str = "request_type_not_panel_business";

/// Errors of the shared vocabulary that are always about the same fact.
const ALWAYS_ABOUT: [(&str, &str); 5] = [
    ("chair_decision_required", AFTER_DISSENT),
    (RECOMMENDATION_MISSING, fact::OUTCOME),
    ("role_not_authorised", fact::REQUESTED_BY),
    ("decision_maker_not_authorised", fact::DECIDED_BY),
    ("decided_by_panel_member", fact::DECIDED_BY),
];

/// Returns an error if an answer forbids the request. It has one entry for each field or fact that is wrong or missing.
/// If the field is not known, the entry has the pointer `otherwise`.
pub(crate) fn refuse(
    policy: &Policy,
    answers: &[&Answer],
    members: &[Member],
    otherwise: &str,
) -> Result<(), ServiceError> {
    let findings = answers.iter().flat_map(|answer| &answer.findings);
    let mut faults: Vec<Fault> = Vec::new();
    for finding in findings.filter(|finding| finding.effect == Effect::Block) {
        let mut pointers = pointers(policy, finding, members);
        if pointers.is_empty() {
            pointers.push(otherwise.to_owned());
        }
        for fault in pointers.iter().map(|pointer| fault(policy, finding, pointer)) {
            if !faults.contains(&fault) {
                faults.push(fault);
            }
        }
    }
    if faults.is_empty() { Ok(()) } else { Err(ServiceError::Refused(faults)) }
}

/// Adds to the refusal of a type of request which other panels hear it.
pub(crate) fn naming_other_panels(
    mut error: ServiceError,
    policy: &Policy,
    panel: &Panel,
    kind: &Code,
) -> ServiceError {
    if let ServiceError::Refused(faults) = &mut error
        && !panel.hears(kind)
        && let Some(sentence) = heard_by(policy, kind)
    {
        for fault in faults.iter_mut().filter(|fault| fault.code == NOT_PANEL_BUSINESS) {
            fault.message = format!("{} {sentence}", fault.message);
        }
    }
    error
}

/// A sentence with the panels that hear a type of request; `None` if there are none.
pub(crate) fn heard_by(policy: &Policy, kind: &Code) -> Option<String> {
    let panels = policy.rulebook.panels.iter().filter(|panel| panel.hears(kind));
    let named = |panel: &Panel| format!("{} ({})", label(policy, panel.code.as_str()), panel.code);
    let names: Vec<String> = panels.map(named).collect();
    (!names.is_empty()).then(|| format!("This type of request is heard by: {}.", names.join(", ")))
}

fn pointers(policy: &Policy, finding: &Finding, members: &[Member]) -> Vec<String> {
    let member = |fact: &str| {
        let known = members.iter().find(|(name, _)| *name == fact);
        known.map(|(_, pointer)| (*pointer).to_owned())
    };
    let always = ALWAYS_ABOUT.iter().find(|(code, _)| finding.code == **code);
    if let Some(pointer) = always.and_then(|(_, fact)| member(fact)) {
        return vec![pointer];
    }
    // A missing fact is set either by its own field, or inside `/facts`.
    let place = |name: &FactName| {
        member(name.as_str()).or_else(|| Some(format!("{}/{}", member(fact::FACTS)?, name.camel())))
    };
    let missing = missing_facts(policy, finding);
    if !missing.is_empty() {
        return missing.iter().filter_map(place).collect();
    }
    let clauses = finding.clauses.iter();
    let mut rules = clauses.flat_map(|clause| policy.rules_of(clause));
    let facts = rules.find_map(|rule| checked(rule, finding)).unwrap_or_default();
    // A fact with its own field is preferred, because the caller most likely sent that field.
    let own = facts.iter().find_map(|fact| member(fact.as_str()));
    own.or_else(|| facts.first().and_then(place)).into_iter().collect()
}

/// The entries that a checklist misses, otherwise the facts that would settle the finding.
fn missing_facts(policy: &Policy, finding: &Finding) -> Vec<FactName> {
    let entries = finding.evidence.get("missing").and_then(Value::as_array);
    let names: Vec<&str> = match entries {
        Some(entries) => entries.iter().filter_map(Value::as_str).collect(),
        None => finding.missing.iter().map(String::as_str).collect(),
    };
    // Of several alternatives the first is named.
    let names = names.into_iter().filter_map(|name| name.split('|').next());
    let known = names.filter_map(|name| policy.dictionary().by_wire_name(&camel(name)));
    known.map(|(name, _)| name.clone()).collect()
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
        Mechanism::Requirements(all) => {
            all.all.iter().find(|one| one.reason == finding.code).map(|one| {
                let mut facts = BTreeSet::new();
                one.requires.facts(&mut facts);
                facts
            })
        }
        _ => None,
    }
}

//! Where staff record the step that a rule names.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::contract::record::RecordKind;
use permanence_core::contract::source::{is_of_case, records_giving};
use permanence_core::mechanism::Mechanism;
use permanence_core::rulebook::{Form, Policy, Recorded, Rule};
use permanence_core::weekly::{Basis, Reason};
use permanence_core::{FactName, statute};
use serde_json::{Value, json};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Place {
    Fact(FactName),
    /// Any of the forms with these titles.
    Forms(Vec<String>),
}

impl Place {
    pub(super) fn sentence(&self) -> String {
        match self {
            Self::Fact(fact) => format!("The day goes in the fact `{}`.", fact.camel()),
            Self::Forms(titles) => {
                format!(
                    "Use the form {}.",
                    titles.iter().map(|it| format!("\"{it}\"")).join(" or ")
                )
            }
        }
    }
}

pub(super) fn of(reason: &Reason, policy: &Policy, as_of: NaiveDate) -> Option<Place> {
    // A booking that the policy asks for on the same matter does not meet the law.
    let is_booked = reason.basis != Basis::Law
        && !policy.requests_to_book(&reason.clauses, Some(&reason.matter)).is_empty();
    if is_booked || reason.next_step.contains('`') {
        return None;
    }
    let in_book = |book: &Policy| {
        let rules = reason.clauses.iter().flat_map(|id| book.rules_of(id));
        let own = rules.filter(|rule| rule.next_step.as_ref() == Some(&reason.next_step));
        // A derived fact cannot be entered.
        own.filter_map(met_by)
            .next()
            .filter(|it| book.dictionary().derived_from(it.as_str()).is_none())
    };
    place_of(&statute::on(as_of).into_iter().chain([policy]).find_map(in_book)?, policy)
}

/// The first fact that meets a rule. Any further ones are its other names, or the days that it is compared with.
fn met_by(rule: &Rule) -> Option<FactName> {
    match &rule.rule {
        Mechanism::DueDate(it) => {
            it.met_by.first().cloned().or_else(|| first_fact(&json!(it.met_when)))
        }
        Mechanism::MustBeRecorded(it) => first_fact(&json!(it.requires)),
        Mechanism::Checklist(it) => it.given.first().cloned(),
        _ => None,
    }
}

fn first_fact(condition: &Value) -> Option<FactName> {
    match condition {
        Value::Array(all) => all.iter().find_map(first_fact),
        Value::Object(members) => match members.get("fact") {
            Some(name) => FactName::new(name.get(0).unwrap_or(name).as_str()?).ok(),
            None => members.values().find_map(first_fact),
        },
        _ => None,
    }
}

fn place_of(fact: &FactName, policy: &Policy) -> Option<Place> {
    let is_day = fact.as_str().ends_with("_on")
        && !is_of_case(fact)
        && policy.dictionary().get(fact.as_str()).is_some();
    match records_giving(policy, fact).as_slice() {
        [] if is_day => Some(Place::Fact(fact.clone())),
        kinds if kinds.contains(&RecordKind::Form) && !kinds.contains(&RecordKind::CareEvent) => {
            let forms = policy.rulebook.forms.iter().filter(|form| gives(form, fact, policy));
            let titles = forms.map(|it| it.title.clone()).collect_vec();
            (!titles.is_empty()).then_some(Place::Forms(titles))
        }
        _ => None,
    }
}

fn gives(form: &Form, fact: &FactName, policy: &Policy) -> bool {
    let has = |name: &FactName| form.fields().any(|(field, _)| field == name.camel());
    let reads = |entry: &Recorded| match entry.only.iter().find(|(name, _)| *name == "form") {
        Some((_, code)) => *code == form.code.as_str(),
        None => entry.dated_by.as_ref().or(entry.member.as_ref()).is_some_and(has),
    };
    has(fact)
        || policy.rulebook.recorded.iter().filter(|it| it.fact.as_ref() == Some(fact)).any(reads)
}

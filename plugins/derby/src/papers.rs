//! Finds the required papers that are missing for a case, with the checklists of the rulebook.

use chrono::NaiveDate;
use permanence_core::facts::FactValue;
use permanence_core::mechanism::{Item, Mechanism};
use permanence_core::{ClauseId, Code};
use permanence_plugin::Context;

/// The clause with the checklist for each request type.
const REQUIRED: &str = "DER-PAPERWORK-13";
/// The clause that adds the financial form for agency carers.
const FINANCIAL_FORM: &str = "DER-PAPERWORK-15";
/// Placeholder for a missing required paper that is not named.
const UNNAMED: &str = "required_document";
/// Optional, never required (DER-PAPERWORK-05, DER-PAPERWORK-14).
pub(crate) const OPTIONAL: &str = "life_story_work";

/// The required papers that were missing at the end of a day, in the policy's order.
///
/// `None` if this is unknown: the question has neither the request type nor the missing papers.
pub(crate) fn missing_on(context: &Context<'_>, day: NaiveDate) -> Option<Vec<String>> {
    let facts = context.facts();
    match facts.get("missing_documents") {
        Some(FactValue::List(named)) => {
            let codes = named.iter().filter_map(FactValue::as_code);
            let required = codes.map(Code::as_str).filter(|code| *code != OPTIONAL);
            return Some(required.map(str::to_owned).collect());
        }
        Some(FactValue::None | FactValue::Boolean(false)) => return Some(Vec::new()),
        Some(FactValue::Boolean(true)) => return Some(vec![UNNAMED.to_owned()]),
        _ => {}
    }
    facts.code("request_type")?;
    let then = Context::new(context.policy(), day, facts);
    let clauses = [REQUIRED, FINANCIAL_FORM].into_iter().filter_map(|id| ClauseId::new(id).ok());
    let rules = clauses.flat_map(|clause| context.policy().rules_of(&clause).collect::<Vec<_>>());
    Some(rules.flat_map(|rule| rule.missing(&then)).collect())
}

/// The papers that a request type always requires, without those that depend on a condition.
pub(crate) fn required_for(context: &Context<'_>, kind: &str) -> Vec<Code> {
    let Ok(clause) = ClauseId::new(REQUIRED) else {
        return Vec::new();
    };
    context
        .policy()
        .rules_of(&clause)
        .filter_map(|rule| match &rule.rule {
            Mechanism::Checklist(list) => list.required_by.as_ref()?.lists.get(kind),
            _ => None,
        })
        .flatten()
        .filter_map(|item| match item {
            Item::Code(paper) => Some(paper.clone()),
            Item::Detailed(_) => None,
        })
        .collect()
}

/// Whether the question has information on individual papers: a list of papers, or a required paper as a fact of its own.
pub(crate) fn has_details(context: &Context<'_>) -> bool {
    let facts = context.facts();
    let is_given = |name: &str| !facts.is_absent(name);
    let has_paper = |kind: &Code| {
        required_for(context, kind.as_str()).iter().any(|paper| is_given(paper.as_str()))
    };
    is_given("documents")
        || is_given("missing_documents")
        || facts.code("request_type").is_some_and(has_paper)
}

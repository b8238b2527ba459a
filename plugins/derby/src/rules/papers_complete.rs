//! DER-PAPERWORK-14: whether all required papers are there. Life story work is not required, and the case stays listed without it.
//!
//! Passes: the four papers of a match without life story work: complete, and the case stays listed.
//! Fails: only three of them; or a financial form of agency carers that only a deputy approved.

use permanence_core::facts::FactValue;
use permanence_core::{Code, FactName, Facts};
use permanence_plugin::answering::give;
use permanence_plugin::{ClauseAnswer, Context};
use serde_json::Value;

use crate::papers;
use crate::rules::removal_from_list;

pub(crate) fn answer(context: &Context<'_>) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let facts = as_of_a_match(context);
    let context = &Context::new(context.policy(), context.as_of(), &facts);
    let missing = papers::missing_on(context, context.as_of());
    give(&mut answer, "paperwork_complete", missing.map(|missing| missing.is_empty()));
    give(&mut answer, "item_status", status(context));
    answer
}

/// The facts with a default request type: if it is missing and all papers fit a permanent fostering match, this type is assumed,
/// because the clause is among those on the papers of such a match.
fn as_of_a_match(context: &Context<'_>) -> Facts {
    const MATCH: &str = "permanent_fostering_match";
    let mut facts = context.facts().clone();
    let of_a_match = papers::required_for(context, MATCH);
    let paper = |entry: &FactValue| entry.member("document").and_then(FactValue::as_code).cloned();
    let listed = facts.list("documents");
    let fits = listed
        .iter()
        .filter_map(paper)
        .all(|paper| papers::OPTIONAL == paper.as_str() || of_a_match.contains(&paper));
    if facts.is_absent("request_type")
        && !facts.is_absent("documents")
        && fits
        && let (Ok(name), Ok(code)) = (FactName::new("request_type"), Code::new(MATCH))
    {
        facts.insert(name, FactValue::Code(code));
    }
    facts
}

/// The status of the case according to the clause on removal. Without a sitting, the case cannot have been removed from a list.
fn status(context: &Context<'_>) -> Value {
    match removal_from_list::status(context) {
        Value::Null if context.facts().is_absent("panel_date") => {
            context.facts().code("item_status").map_or("listed", Code::as_str).into()
        }
        status => status,
    }
}

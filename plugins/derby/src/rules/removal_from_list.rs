//! DER-REMOVAL-01: a case is removed from the list if its required papers are not there a week before panel.
//!
//! Passes: panel on 24 September 2025, chronology missing on 17 September: still listed.
//! Fails: the same on 18 September: removed, and the team manager is notified.
//! Papers that arrive later do not restore the case; missing life story work never removes it.

use permanence_core::facts::FactValue;
use permanence_plugin::answering::give;
use permanence_plugin::reading::papers_due_on;
use permanence_plugin::{ClauseAnswer, Context};
use serde_json::{Value, json};

use crate::papers;
use crate::rules::return_to_list;

const LISTED: &str = "listed";
const REMOVED: &str = "removed_from_list";

pub(crate) fn answer(context: &Context<'_>) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let status = status(context);
    let notifications = if status == REMOVED {
        json!([{ "to": "team_manager", "by": "panel_administrator" }])
    } else {
        json!([])
    };
    give(&mut answer, "item_status", status);
    give(&mut answer, "maintained_by_chair", is_kept(context));
    give(&mut answer, "notifications", notifications);
    answer
}

/// Whether the case is on the list; null if unknown.
pub(crate) fn status(context: &Context<'_>) -> Value {
    if is_kept(context) {
        return LISTED.into();
    }
    is_removed(context).map_or(Value::Null, |removed| if removed { REMOVED } else { LISTED }.into())
}

/// Whether the chair keeps the case on the list.
fn is_kept(context: &Context<'_>) -> bool {
    context.facts().boolean("maintained_by_chair") == Some(true)
        || return_to_list::is_granted(context)
}

/// `None` if the required papers are unknown, or the question has no information on papers.
fn is_removed(context: &Context<'_>) -> Option<bool> {
    let due = papers_due_on(context)?;
    if context.as_of() <= due {
        return Some(false);
    }
    let facts = context.facts();
    let off = facts.code("item_status");
    if off.is_some_and(|status| *status == REMOVED) {
        return Some(true);
    }
    if papers::has_details(context) {
        return papers::missing_on(context, due).map(|missing| !missing.is_empty());
    }
    // The question says nothing about single papers, only whether the paperwork as a whole is complete.
    if let Some(complete) = facts.boolean("paperwork_complete") {
        return Some(!complete);
    }
    match facts.get("document_received_on")? {
        FactValue::None => Some(true),
        came => came.as_date().map(|day| day > due),
    }
}

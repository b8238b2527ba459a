//! Finds the actions to carry over to the next meeting (BRA-FORM-12): those that are not finished, in order.
//!
//! Action 1 is done, 2 and 3 are not: 2 and 3 are carried over.

use permanence_core::facts::FactValue;
use permanence_plugin::answering::give;
use permanence_plugin::reading::{member, member_day, named, text};
use permanence_plugin::{ClauseAnswer, Context, Rule};
use serde_json::Value;

/// Members that identify an action; the first that exists is used.
const NAMES: [&str; 4] = ["id", "action", "name", "description"];

fn finished(context: &Context<'_>, action: &FactValue) -> bool {
    let says = action.member("done").is_some_and(FactValue::is_yes);
    let dated = member_day(action, &["done_on"]).is_some_and(|day| day <= context.as_of());
    let stated = member(action, &["status", "completed_or_updated"])
        .and_then(text)
        .map(str::to_lowercase)
        .is_some_and(|status| {
            status.starts_with("completed") || ["done", "yes"].contains(&&*status)
        });
    // The column on the form accepts a yes or a description of the action's status.
    let ticked = action.member("completed_or_updated") == Some(&FactValue::Boolean(true));
    says || dated || stated || ticked
}

pub(super) fn answer(context: &Context<'_>, _: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let carried: Vec<Value> = context
        .facts()
        .list("actions")
        .iter()
        .filter(|action| !finished(context, action))
        .filter_map(|action| named(action, &NAMES))
        .collect();
    give(&mut answer, "carried_actions", carried);
    answer
}

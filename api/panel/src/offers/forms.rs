//! Fits the forms of a booking's outcomes to its quorum and to the caller's posts.

use permanence_core::contract::code::PANEL;
use permanence_core::outcomes::AllowedOutcome;
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Value, json};

use super::bookings::DecisionChecks;
use crate::bookings::item::Item;
use crate::decisions::hearing::Hearing;
use crate::decisions::outcomes::outcomes_of;
use crate::posts::service::Posts;

/// The outcomes of an item, and the codes of those that the caller can record now.
pub(crate) async fn outcomes_for_caller(
    context: &CouncilContext,
    item: &Item,
) -> Result<(Vec<AllowedOutcome>, Vec<String>), ServiceError> {
    let (mut outcomes, mut offered) = (outcomes_of(context, item)?, Vec::new());
    let records = context.caller.rights.has(Right::PanelRecord);
    let has_begun = item.sitting.held_on <= context.services.today();
    let is_attended = has_begun && item.booking.is_listed() && !item.attendance.is_empty();
    let needs_post = Posts::are_required(context);
    if outcomes.is_empty() || !(is_attended || (records && (has_begun || needs_post))) {
        return Ok((outcomes, offered));
    }
    let file = Hearing::file_of(context, item, needs_post).await?;
    let deciding = DecisionChecks::at(context, Hearing::of(item, &file)).await?;
    outcomes.retain(|it| !is_attended || deciding.can(it.postpones).is_ok());
    for outcome in outcomes.iter_mut().filter(|it| records && !it.recommendation_first) {
        if deciding.may_give(outcome).is_err() {
            close(outcome);
            continue;
        }
        if deciding.speaks_for([PANEL]).is_err() {
            ask_for_post(outcome);
        }
        offered.extend(deciding.is_ready(outcome).then(|| outcome.code.to_string()));
    }
    Ok((outcomes, offered))
}

fn close(outcome: &mut AllowedOutcome) {
    let Value::Object(form) = &mut outcome.schema else { return };
    form.insert("readOnly".to_owned(), Value::Bool(true));
    form.insert(
        "description".to_owned(),
        json!("Only the holder of another post can record this outcome."),
    );
    // No value is valid, so a form library does not submit it.
    form.insert("not".to_owned(), json!({}));
}

/// A caller who does not speak for the panel has to name their post.
fn ask_for_post(outcome: &mut AllowedOutcome) {
    if outcome.schema.pointer("/properties/decidedBy").is_some()
        && let Some(Value::Array(required)) = outcome.schema.get_mut("required")
        && required.iter().all(|it| it != "decidedBy")
    {
        required.push("decidedBy".into());
    }
}

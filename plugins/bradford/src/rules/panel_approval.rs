//! Approvals by the Permanence Panel, as far as the question contains them.

use chrono::{Months, NaiveDate};
use permanence_core::facts::FactValue;
use permanence_plugin::Context;
use permanence_plugin::reading::{member, text};

use crate::ask::{first_day, word};

const DAYS: [&str; 2] = ["decided_on", "heard_on"];

/// The day of a hearing or decision.
pub(super) fn day_of(entry: &FactValue) -> Option<NaiveDate> {
    member(entry, &DAYS).and_then(FactValue::as_date)
}

/// Whether an entry is about a request type. An entry without a type is assumed to be.
pub(super) fn is_about(entry: &FactValue, request_type: &str) -> bool {
    member(entry, &["request_type"]).is_none_or(|kind| text(kind) == Some(request_type))
}

/// The dates on which this request type was approved, up to the `as_of` date, earliest first.
/// Approvals by other panels do not count. An entry that names no panel is assumed to be the Permanence Panel's.
pub(super) fn approved_on(context: &Context<'_>, request_type: &str) -> Vec<NaiveDate> {
    let mut days: Vec<NaiveDate> = context
        .facts()
        .list("panel_decisions")
        .iter()
        .chain(context.facts().list("panel_hearings"))
        .filter(|entry| is_about(entry, request_type))
        .filter(|entry| {
            member(entry, &["outcome"]).and_then(text) == Some("approved")
                && member(entry, &["panel"])
                    .is_none_or(|panel| text(panel) == Some("permanence_panel"))
        })
        .filter_map(day_of)
        .collect();
    // A question about one decision has the decision's members as its own facts, without a list.
    if word(context, "request_type") == Some(request_type)
        && word(context, "outcome") == Some("approved")
        && word(context, "panel").is_none_or(|panel| panel == "permanence_panel")
    {
        days.extend(first_day(context, &["decided_on", "panel_date"]));
    }
    days.retain(|day| *day <= context.as_of());
    days.sort_unstable();
    days
}

/// Whether a day belongs to the present placement, or to the three months in which the move was prepared.
pub(super) fn is_of_placement(context: &Context<'_>, on: NaiveDate) -> bool {
    let start = context.facts().date("placement_started_on");
    start.and_then(|start| start.checked_sub_months(Months::new(3))).is_none_or(|from| on >= from)
}

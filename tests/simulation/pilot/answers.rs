//! What staff enter when they have done all that a form or a fact asks about.

use chrono::NaiveDate;
use permanence_play::forms::{Extent, Filling, fill};
use serde_json::Value;

/// These fields say that the work has ended, or was not needed.
const LEFT_EMPTY: [&str; 2] = ["endedOn", "nobody"];

/// Every field is filled in, every box ticked, and every item of a list chosen. `choice` picks among the values of a single field.
pub fn answer(schema: &Value, today: NaiveDate, choice: usize) -> Value {
    let now = today.and_hms_opt(9, 0, 0).expect("a time").and_utc();
    let extent = Extent::AllDone { choice, except: &LEFT_EMPTY };
    fill(schema, Filling { now, ticked: true, extent })
}

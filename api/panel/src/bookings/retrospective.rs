//! Supplies the fact `urgent_decision_on`, for policies with rules on how soon the panel must hear a decision that was made outside panel.

use chrono::NaiveDate;
use permanence_core::contract::fact;
use permanence_core::contract::record::{Record, RecordKind};
use permanence_core::facts::Dictionary;
use serde_json::json;

use super::item::Item;

/// The fact with the day of the urgent decision. It is set only if the council's rulebook declares it.
pub(super) const URGENT_DECISION_ON: &str = "urgent_decision_on";

impl Item {
    /// The day of the urgent decision on the same type of request, unless the panel has settled it before this sitting.
    pub(super) fn urgent_decision_on(&self, dictionary: &Dictionary) -> Option<NaiveDate> {
        dictionary.get(URGENT_DECISION_ON)?;
        let held_on = self.sitting.held_on;
        let member = |record: &Record, name: &str| record.get(name, dictionary, held_on);
        let is = |record: &Record, name: &str| member(record, name) == Some(json!(true));
        let decisions = self.child.records_of(RecordKind::Decision).map(|named| &named.record);
        let last = decisions
            .filter(|it| it.date <= held_on)
            .filter(|it| member(it, fact::REQUEST_TYPE) == Some(json!(self.booking.request_type)))
            .filter(|it| is(it, "outside_panel") || !is(it, "postponed"))
            .max_by_key(|it| it.date)?;
        is(last, "outside_panel").then_some(last.date)
    }
}

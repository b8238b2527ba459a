//! Finds records that disagree on whether a child is in care. No rule checks a child who seems to have left, so one wrong
//! date or fact would otherwise take them off every list.

use permanence_core::care::LegalStatus;
use permanence_core::contract::fact;
use permanence_core::contract::record::day;
use permanence_returns::never_ended;
use serde::Deserialize as _;
use serde_json::Value;

use super::sheet::Sheet;
use crate::care_history::history::EPISODE;
use crate::care_history::record::CareEvent;
use crate::imported::details_of;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Contradiction {
    /// The child's care begins after the day of the sheet.
    StartsInFuture,
    /// A fact that was set by name says that the child is not in care, and the records say that they are.
    DeniedByFact,
    /// The last episode ends the child's care, and an earlier one has no end.
    NeverEnded,
    /// The case was reopened after the last end of care.
    Reopened,
}

impl Sheet<'_> {
    /// The first contradiction in the records of an open case.
    pub fn contradiction(&self) -> Option<Contradiction> {
        let recorded = self.settled.get(fact::LOOKED_AFTER).and_then(|it| it.told.value.as_bool());
        let applied = self.value(fact::LOOKED_AFTER).and_then(Value::as_bool);
        let is_in_care = applied == Some(true);
        let since = self.value(fact::BECAME_LOOKED_AFTER_ON).and_then(day);
        if since > Some(self.as_of) || (!is_in_care && self.has_later_start()) {
            Some(Contradiction::StartsInFuture)
        } else if is_in_care {
            never_ended(&self.history.episodes).map(|_| Contradiction::NeverEnded)
        } else if recorded == Some(true) {
            Some(Contradiction::DeniedByFact)
        } else {
            self.is_reopened_since_care().then_some(Contradiction::Reopened)
        }
    }

    fn has_later_start(&self) -> bool {
        // Short breaks are often recorded ahead.
        let is_break = |it: &CareEvent| {
            let status = it.details.get("legalStatus").map(LegalStatus::deserialize);
            status.is_some_and(|it| it.is_ok_and(LegalStatus::is_short_breaks))
        };
        let episodes = self.child.events.iter().filter(|it| it.kind == EPISODE && !is_break(it));
        let listed = self.child.listed.iter().flat_map(|list| &list.facts);
        let listed = listed.filter(|it| it.name == fact::LOOKED_AFTER && it.value == true);
        let mut starts = episodes.map(|it| it.started_on).chain(listed.map(|it| it.holds_from));
        starts.any(|on| on > Some(self.as_of))
    }

    fn is_reopened_since_care(&self) -> bool {
        let details = details_of(&self.child.case).unwrap_or_default();
        let left_on = self.timeline.times_in_care().last().and_then(|time| time.ended_on);
        details.imported.open_in_source == Some(false)
            || details.reopened.zip(left_on).is_some_and(|(it, left_on)| left_on <= it.on)
    }
}

//! Finds records that disagree on whether a child is in care. No rule checks a child who seems to have left, so one wrong
//! date or fact would otherwise take them off every list.

use chrono::NaiveDate;
use permanence_core::care::LegalStatus;
use permanence_core::contract::fact;
use permanence_core::contract::record::day;
use permanence_returns::left_care_on;
use serde::Deserialize as _;
use serde_json::Value;

use super::sheet::Sheet;
use crate::care_history::history::EPISODE;
use crate::care_history::record::CareEvent;
use crate::imported::{STATUS, details_of, is_imported};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Contradiction {
    /// The child's care begins after the day of the sheet.
    StartsInFuture,
    /// A fact that was set by name says that the child is not in care, and the records say that they are.
    DeniedByFact,
    /// The last episode ends the child's care, and an earlier one has no end.
    NeverEnded,
    /// The child has left care, but a user or a source has the case open on purpose.
    KeptOpen,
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
            self.has_unended_episode(since).then_some(Contradiction::NeverEnded)
        } else if recorded == Some(true) {
            Some(Contradiction::DeniedByFact)
        } else {
            self.is_kept_open().then_some(Contradiction::KeptOpen)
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

    /// Whether the present time in care, which began on `since`, has both an end and an episode without one. This is wider than
    /// `never_ended`, because a case that users keep stays open even if a move follows that episode.
    fn has_unended_episode(&self, since: Option<NaiveDate>) -> bool {
        let episodes = &self.history.episodes;
        let left_on = episodes.last().and_then(left_care_on).filter(|on| *on <= self.as_of);
        since < left_on && episodes.iter().any(|it| it.ended_on.is_none())
    }

    fn is_kept_open(&self) -> bool {
        let Some(left) = self.settled.get(fact::LOOKED_AFTER) else { return false };
        let case = &self.child.case;
        let details = details_of(case).unwrap_or_default();
        // These sources close the case of a leaver, unless they have a doubt or short breaks may follow.
        let follows_source =
            details.imported.is_synced(STATUS) || (is_imported(case) && left.by.is_import());
        let last_status = self.history.episodes.last().and_then(|it| it.legal_status);
        if follows_source && !last_status.is_some_and(LegalStatus::is_short_breaks) {
            return true;
        }
        let left_on = self.timeline.times_in_care().last().and_then(|time| time.ended_on);
        let values = self.accounts.iter().filter_map(|it| it.facts.get(fact::LOOKED_AFTER));
        let seen_in_care = values.filter(|it| it.value == true).map(|it| it.known_on).max();
        let reopened_on = details.reopened.map(|it| it.on);
        left_on.is_some() && (reopened_on >= left_on || seen_in_care > left_on)
    }
}

//! Checks whether a manager's confirmation of unusual records still applies.
//!
//! A manager can confirm that the records behind a doubt, such as overlapping episodes, are right. The confirmation
//! stores digests of those records, and lapses when one of them changes or another is added.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_core::care::{Doubt, SourceState};
use permanence_core::case::Confirmation;
use permanence_core::contract::fact;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

use super::care::{dated_doubts, records_of_care};
use super::sheet::Sheet;

/// Two reviews that are at most this many days apart are one doubt.
const CLOSE_REVIEWS: i64 = 7;

impl Sheet<'_> {
    /// A new confirmation of a doubt, covering the records as they are on the day of the sheet.
    pub(crate) fn confirmation_of(&self, doubt: Doubt) -> Confirmation {
        let mut confirmation = Confirmation::default();
        doubt.code().clone_into(&mut confirmation.code);
        confirmation.on = self.as_of;
        confirmation.left_on = self.recorded_end().filter(|_| doubt.is_about_recorded_end());
        confirmation.digests = self.digests(doubt);
        confirmation
    }

    pub(crate) fn is_covered_by(&self, confirmation: &Confirmation) -> bool {
        let now = Doubt::confirmable(&confirmation.code).map(|it| self.digests(it));
        confirmation.on <= self.as_of
            && now.is_some_and(|it| !it.is_empty() && it.is_subset(&confirmation.digests))
    }

    /// The digests of the records behind a doubt. They are computed from values, because a sync or an import can
    /// change the ids.
    fn digests(&self, doubt: Doubt) -> BTreeSet<String> {
        let dated = dated_doubts(&self.timeline, &self.child.events).into_iter();
        let records: Vec<Value> = match doubt.is_about_recorded_end() {
            true => self.around_end(),
            false => dated
                .filter(|it| it.1 == doubt)
                .flat_map(|(on, _)| self.around(doubt, on))
                .collect(),
        };
        let digest = |record: &Value| {
            let of_case = Sha256::new().chain_update(self.child.case.id.as_uuid());
            hex::encode(of_case.chain_update(record.to_string()).finalize())
        };
        records.iter().map(digest).collect()
    }

    /// The values of the records that contradict each other on a day. The end of the later episode is left out,
    /// because it is not part of the doubt.
    fn around(&self, doubt: Doubt, day: NaiveDate) -> Vec<Value> {
        match doubt {
            Doubt::Overlap | Doubt::EndBeforeChange => {
                let all = self.history.episodes.iter();
                let then =
                    all.filter(|it| it.started_on <= day && it.ended_on.is_none_or(|on| on >= day));
                then.map(|episode| match episode.started_on == day {
                    true => json!([day, episode.start]),
                    false => json!([episode.started_on, episode.ended_on, episode.end]),
                })
                .collect()
            }
            Doubt::ReviewsTooClose => {
                let days = self.history.reviews.iter().map(|it| it.held_on);
                days.filter(|on| (0..=CLOSE_REVIEWS).contains(&(day - *on).num_days()))
                    .map(|on| json!(on))
                    .collect()
            }
            _ => vec![json!(day)],
        }
    }

    /// The values behind a doubt about the end of care: that end, the last episode, and the dates of later records
    /// that only a child in care can have.
    fn around_end(&self) -> Vec<Value> {
        let Some(left_on) = self.recorded_end() else { return Vec::new() };
        let last = self.history.episodes.last().filter(|it| it.ended_on == Some(left_on));
        let end = json!([left_on, last.map(|it| json!([it.end, it.legal_status, it.placement]))]);
        let events = self.child.events.iter().chain(&self.child.impossible);
        let records = records_of_care(events, &self.child.listed, self.as_of);
        let reviews = self.history.reviews.iter().map(|it| it.held_on);
        let days = records.into_iter().map(|(on, _)| on).chain(reviews);
        days.filter(|on| *on > left_on).map(|on| json!(on)).chain([end]).collect()
    }

    /// The latest day on which the episodes or a list end the child's care. `None` if care is recorded after it.
    fn recorded_end(&self) -> Option<NaiveDate> {
        let last =
            self.history.episodes.last().filter(|it| it.end.is_some_and(|end| end.ends_care()));
        let facts = self.child.listed.iter().flat_map(|list| &list.facts);
        let listed = facts
            .filter(|it| it.name == fact::LOOKED_AFTER)
            .filter_map(|it| if it.value == true { it.known_on } else { it.holds_from });
        let left_on = listed.chain(last.and_then(|it| it.ended_on)).max()?;
        let goes_on = |it: &SourceState| it.changed_on.max(it.since) > Some(left_on);
        (!self.states.iter().any(goes_on)).then_some(left_on)
    }
}

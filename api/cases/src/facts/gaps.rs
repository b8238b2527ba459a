//! Finds what a child's present episode lacks (legal status, placement), and how old the child's data is. The weekly
//! list reports both.

use chrono::NaiveDate;
use permanence_core::care::{ADULT_AGE, CareValue, Involvement};
use permanence_core::contract::fact;

use super::complete::Source;
use super::sheet::Sheet;

pub(super) const LEGAL_STATUS: &str = "legal_status";

/// From this age, no legal duty depends on the type of placement of a short break.
const UNREGISTERED_FROM_AGE: u32 = 16;

impl Sheet<'_> {
    /// Which of the child's legal status and placement are unknown, although a duty of the law depends on it.
    pub fn gaps_in_episode(&self, involvement: Involvement) -> Vec<&'static str> {
        let age = self.child.case.date_of_birth.and_then(|born| self.as_of.years_since(born));
        let lacks = |name: &str| self.value(name).is_none_or(CareValue::is_none);
        match involvement {
            Involvement::InCare if age < Some(ADULT_AGE) => self.gaps_in_care(),
            Involvement::ShortBreaks
                if age < Some(UNREGISTERED_FROM_AGE)
                    && lacks(fact::SHORT_BREAK_PLACEMENT_TYPE)
                    && lacks(fact::PLACEMENT_TYPE) =>
            {
                vec![fact::PLACEMENT_TYPE]
            }
            _ => Vec::new(),
        }
    }

    fn gaps_in_care(&self) -> Vec<&'static str> {
        let present = self.timeline.in_care().and_then(|time| time.episodes.last());
        let is_unknown = |name: &str, is_in_episode: bool| {
            // Another source may supply the value, but only from data that is not older than the episode.
            let known_on = self.settled.get(name).map(|it| it.sourced.known_on);
            let is_earlier = !is_in_episode && known_on < present.map(|it| it.started_on);
            self.value(name).is_none_or(CareValue::is_none)
                || (is_earlier && self.user_facts_in_force().all(|it| it.name != name))
        };
        let all = [
            (LEGAL_STATUS, present.is_some_and(|it| it.legal_status.is_some())),
            (fact::PLACEMENT_TYPE, present.is_some_and(|it| it.placement.is_some())),
        ];
        all.into_iter().filter(|(name, has)| is_unknown(name, *has)).map(|(name, _)| name).collect()
    }

    /// The last day up to which the child's care, reviews, plan and match are all known; `None` if staff keep the
    /// records. For each of these the newest file counts, so an old file does not matter once another has replaced it.
    pub fn all_known_to(&self) -> Option<NaiveDate> {
        let complete = self.complete;
        if complete.episodes.source != Source::Files {
            return complete.episodes.to;
        }
        let newest = |name: &str| {
            let given = self.accounts.iter().filter_map(|account| account.facts.get(name));
            given.map(|sourced| sourced.known_on).max()
        };
        let has_day = |name: &str| self.day(name).is_some();
        let care = [fact::LOOKED_AFTER, LEGAL_STATUS, fact::PLACEMENT_TYPE].map(newest);
        let reviews = newest(fact::REVIEWS)
            .and_then(|on| Some(on).max(complete.reviews.and_then(|it| it.to)));
        let plan =
            complete.plans.filter(|_| !has_day(fact::PERMANENCE_PLAN_ON)).and_then(|it| it.to);
        let awaits_match = has_day(fact::SHOBPA_DECISION_ON)
            && self.value(fact::MATCHED_ON).is_some_and(CareValue::is_none);
        let matched = newest(fact::MATCHED_ON).filter(|_| awaits_match);
        care.into_iter().chain([reviews, plan, matched]).flatten().min()
    }
}

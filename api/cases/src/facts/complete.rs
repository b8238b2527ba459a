//! Up to which day each kind of record about a child is complete. After that day a missing record proves nothing.

use std::collections::BTreeMap;

use chrono::{Months, NaiveDate};
use permanence_core::care::{GROUPS, Settled, Teller, TimeInCare};
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::contract::record::day;
use serde_json::{Map, Value, json};

use super::sheet::Sheet;
use crate::care_history::history::{EPISODE, REVIEW};
use crate::care_history::kinds::CareEventKind;
use crate::facts::child::Child;

const REVIEWS_KNOWN_TO: &str = "reviews_known_to";
/// About when the second review is due, and with it the plan.
const PLAN_DUE: Months = Months::new(4);

/// The last day up to which each kind of record is complete; `None` if there is no such day.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Completeness {
    pub episodes: Option<NaiveDate>,
    pub reviews: Option<NaiveDate>,
    pub plans: Option<NaiveDate>,
    /// The council's own steps, such as meetings, hearings and applications.
    pub steps: Option<NaiveDate>,
    /// Whether staff keep the child's episodes and reviews here.
    pub is_kept_here: bool,
    /// The day of the last sync of the history.
    pub synced_to: Option<NaiveDate>,
    /// The last day of the imported data.
    imported_to: Option<NaiveDate>,
    /// Whether the imported reviews reach that day.
    has_imported_reviews: bool,
}

impl Child {
    /// A child is kept here unless a system syncs the history or an import has it. An imported child is kept here once a user
    /// enters an episode or a review that is later than the last import.
    pub(super) fn completeness(
        &self,
        sources: &BTreeMap<String, Settled>,
        as_of: NaiveDate,
    ) -> Completeness {
        let date = |name: &str| day(&sources.get(name)?.told.value);
        let synced = self.synced().map(|(_, imported)| imported);
        // A history that staff left at `X1` has a last day too, but the child is still theirs.
        let imported = sources.get(fact::RECORDS_KNOWN_TO);
        let imported = imported.filter(|it| it.by.is_import() || synced.is_some());
        let imported_to = imported.and(date(fact::RECORDS_KNOWN_TO));
        let is_taken_over = |import: &Settled| {
            // The time of a change does not count: a correction or a merge also changes an imported event.
            let events = self.events_from(import.by);
            let lists = self.listed.iter().filter(|it| it.source == import.by);
            let brought_at =
                events.map(|it| it.created_at).chain(lists.map(|it| it.recorded_at)).max();
            self.events_from(Teller::Api).any(|event| {
                [EPISODE, REVIEW].contains(&event.kind.as_str())
                    && event.started_on.is_some_and(|on| Some(on) > imported_to && on <= as_of)
                    && Some(event.created_at) >= brought_at
            })
        };
        let is_kept_here = synced.is_none() && imported.is_none_or(is_taken_over);
        let today_if = |is_current: bool| (is_kept_here || is_current).then_some(as_of);
        let syncs =
            |kind: CareEventKind| synced.as_ref().is_some_and(|it| it.is_complete(kind.as_str()));
        // If no sync could tell whether the child is in care, nothing is known after the last episode began.
        let in_doubt_since = || {
            let episodes = self.events.iter().filter(|it| it.kind == EPISODE);
            let last = episodes.filter_map(|it| it.started_on).max();
            let mut systems = synced.as_ref()?.running_syncs();
            last.filter(|_| systems.any(|(_, sent)| !sent.unread.is_empty()))
        };
        let synced_to = synced.as_ref().and(self.synced_on().or_else(in_doubt_since));
        let synced_to = synced_to.map(|on| on.min(as_of));
        let until_sync = |day: Option<NaiveDate>| day.map(|day| day.min(synced_to.unwrap_or(day)));
        let listed = sources.get(fact::HAS_PERMANENCE_PLAN).filter(|it| it.by == Teller::AnnexA);
        Completeness {
            episodes: until_sync(today_if(synced.is_some())).or(imported_to),
            reviews: until_sync(today_if(false).or(date(REVIEWS_KNOWN_TO))),
            plans: until_sync(today_if(syncs(CareEventKind::PermanencePlan)))
                .or(listed.map(|it| it.told.known_on)),
            steps: today_if(imported.is_none()),
            is_kept_here,
            synced_to,
            imported_to,
            has_imported_reviews: date(REVIEWS_KNOWN_TO) >= imported_to,
        }
    }

    /// The days of the reviews that were not imported.
    pub(super) fn own_reviews(&self) -> impl Iterator<Item = NaiveDate> + Clone {
        let own = self.events.iter().filter(|it| it.kind == REVIEW && it.withdrawn_on.is_none());
        own.filter(|it| Teller::of(&it.source) == Teller::Api).filter_map(|it| it.started_on)
    }
}

impl Completeness {
    /// Tells the evaluator which facts are current.
    pub(super) fn describe(&self, members: &mut Map<String, Value>, as_of: NaiveDate) {
        if self.steps.is_some() {
            members.insert(camel(fact::STEPS_UNKNOWN_UNTIL), json!(self.imported_to));
            members.insert(camel(fact::FACTS_KNOWN_TO), json!([]));
            if self.reviews == Some(as_of) {
                members.shift_remove(&camel(REVIEWS_KNOWN_TO));
            }
        }
        let Some(to) = self.synced_to else { return };
        members.insert(camel(REVIEWS_KNOWN_TO), json!(self.reviews.unwrap_or(to)));
        if let Some(Value::Array(sources)) = members.get_mut(&camel(fact::FACTS_KNOWN_TO)) {
            sources.push(json!({ "knownTo": to, fact::FACTS: GROUPS.concat() }));
        }
    }
}

impl Sheet<'_> {
    /// Adds what follows from complete records: a review or a plan that they lack does not exist.
    pub(super) fn conclude_from_silence(&mut self) {
        // An old list that had no plan says less than newer records without one.
        let is_outdated = |it: &Settled| {
            it.by == Teller::AnnexA
                && it.told.value == false
                && Some(it.told.known_on) < self.complete.plans
        };
        let has_plan = self.settled.contains_key(fact::PERMANENCE_PLAN_ON)
            || self.settled.get(fact::HAS_PERMANENCE_PLAN).is_some_and(|it| !is_outdated(it));
        // A plan that was due before staff took an imported child over may be in the other system.
        let taken_over_on = self.complete.imported_to.filter(|_| self.complete.is_kept_here);
        let is_due_here = self.timeline.in_care().is_some_and(|time| {
            time.reviews.get(1).copied().or(time.started_on.checked_add_months(PLAN_DUE))
                > taken_over_on
        });
        if !has_plan
            && is_due_here
            && self.complete.plans >= self.complete.synced_to.or(Some(self.as_of))
        {
            self.conclude(fact::HAS_PERMANENCE_PLAN, json!(false));
        }
        if self.dictionary.wants(fact::OPTION)
            && let Some(mut none) = self
                .settled
                .get(fact::HAS_PERMANENCE_PLAN)
                .filter(|it| it.told.value == false)
                .cloned()
        {
            none.told.value = Value::Null;
            self.settled.entry(fact::OPTION.to_owned()).or_insert(none);
        }
        if !self.complete.is_kept_here {
            return;
        }
        self.settled.remove(fact::RECORDS_KNOWN_TO);
        let facts = match self.timeline.in_care() {
            Some(time) => self.reviews_of(time),
            None if self.settled.contains_key(fact::SHORT_BREAKS_STARTED_ON) => {
                let held = self.child.own_reviews().filter(|on| *on <= self.as_of);
                let held = held.map(|on| json!({ camel(fact::REVIEW_ON): on })).collect();
                vec![(fact::REVIEWS, Some(held).filter(|_| self.complete.imported_to.is_none()))]
            }
            None => return,
        };
        self.conclude(REVIEWS_KNOWN_TO, json!(self.as_of));
        for (name, value) in facts {
            match value {
                Some(value) => self.conclude(name, value),
                None => drop(self.settled.remove(name)),
            }
        }
    }

    /// The facts on the reviews of a child who is kept here; `None` for those that are unknown.
    fn reviews_of(&self, time: &TimeInCare) -> Vec<(&'static str, Option<Value>)> {
        let known_from = match self.complete.imported_to.filter(|to| *to > time.started_on) {
            None => time.may_be_earlier.then_some(time.started_on),
            Some(to) if !self.complete.has_imported_reviews => Some(to),
            Some(_) => {
                self.settled.get(fact::REVIEWS_KNOWN_FROM).and_then(|it| day(&it.told.value))
            }
        };
        let entry = |(on, number): (&NaiveDate, u32)| match known_from {
            None => json!({ camel(fact::REVIEW_ON): on, camel(fact::REVIEW_NUMBER): number }),
            Some(_) => json!({ camel(fact::REVIEW_ON): on }),
        };
        let is_listed = known_from.is_none() || !time.reviews.is_empty();
        let mut facts = vec![
            (fact::REVIEWS, is_listed.then(|| time.reviews.iter().zip(1..).map(entry).collect())),
            (fact::REVIEWS_KNOWN_FROM, known_from.map(|from| json!(from))),
        ];
        // Without a first review, a deadline that ends with the second has no day, and is reported as unknown.
        if known_from.is_none() && !time.reviews.is_empty() {
            facts.push((fact::SECOND_STATUTORY_REVIEW_ON, Some(json!(time.reviews.get(1)))));
        }
        // A move that a user enters continues the time in care that a list shows.
        let began = self.settled.get(fact::BECAME_LOOKED_AFTER_ON);
        if !time.may_be_earlier && began.is_some_and(|it| it.told.may_be_earlier) {
            facts.push((fact::BECAME_LOOKED_AFTER_ON, Some(json!(time.started_on))));
        }
        facts
    }
}

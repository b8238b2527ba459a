//! Draws conclusions from missing records. If a source has all of a child's reviews or plans (see `complete.rs`), a
//! review or plan that it lacks does not exist. The fact is then "none" instead of unknown.

use chrono::{Months, NaiveDate};
use permanence_core::care::{CareValue, ChosenFact, FactSource, GROUPS, ReviewOn, TimeInCare};
use permanence_core::contract::fact;
use permanence_core::rulebook::ProcessStep;

use super::complete::{REVIEWS_KNOWN_TO, Source, is_listed_without_plan};
use super::question::QuestionValues;
use super::sheet::Sheet;
use crate::care_history::kinds::CareEventKind;
use crate::syncs::is_quiet;

/// About when the second review is due, and with it the plan.
const PLAN_DUE: Months = Months::new(4);
const LAST_REVIEW_OF_BREAKS: &str = "short_breaks_reviewed_on";
const SINGLE_ASSESSMENT: &str = "single_assessment_completed_on";

impl Sheet<'_> {
    pub(super) fn conclude_from_missing_records(&mut self) {
        self.keep_listed_plan();
        self.conclude_on_plan();
        self.conclude_on_assessment();
        if self.complete.episodes.source != Source::Files {
            self.settled.remove(fact::RECORDS_KNOWN_TO);
            self.conclude_on_reviews();
        }
    }

    /// Adds the facts that tell the evaluator up to which day the other facts are known. Facts from files already have
    /// that day.
    pub(super) fn add_last_days(&self, values: &mut QuestionValues<'_>) {
        let complete = &self.complete;
        let has_every_plan = (complete.is_kept_here() && complete.delivered_to.is_none())
            || self.settled.get(fact::HAS_PERMANENCE_PLAN).is_some_and(|it| !it.by.is_import());
        values.set(fact::PLANS_COMPLETE, Some(has_every_plan));
        let undated = self.timeline.plan().filter(|it| it.is_undated());
        values.add(fact::UNDATED_PLAN_SEEN_ON, undated.map(|it| it.started_on));
        // The day from which the council's own steps are on record; a setting of the council overrides it. If files
        // have replaced a sync, the day of the sync still applies.
        let first_day = self.child.first_day;
        let steps_from = match complete.episodes.source {
            Source::Staff => complete.delivered_to,
            Source::Files if self.child.synced_on().is_none() => {
                return values.add(ProcessStep::TRACKED_FROM, first_day);
            }
            Source::Sync | Source::Files => self.child.first_stored_on(),
        };
        values.set(fact::STEPS_UNKNOWN_UNTIL, Some(steps_from));
        if complete.episodes.source == Source::Files {
            return;
        }
        // A plan stays a plan, so only "no plan" goes out of date.
        let has_no_plan = self.value(fact::HAS_PERMANENCE_PLAN).is_some_and(|it| *it == false);
        let plans_to = complete.plans.filter(|_| has_no_plan).and_then(|it| it.to);
        let days =
            [(complete.episodes.to, GROUPS.concat()), (plans_to, vec![fact::HAS_PERMANENCE_PLAN])];
        values.known_to = days.into_iter().filter_map(|(to, names)| Some((to?, names))).collect();
        values.set(REVIEWS_KNOWN_TO, self.reviews_known_to());
    }

    /// The day up to which the child's reviews are known. If no source has every review, it is the day of the last
    /// review.
    fn reviews_known_to(&self) -> Option<NaiveDate> {
        let last_on_record = || {
            let time = self.timeline.in_care()?;
            Some(time.reviews.last().copied().unwrap_or(time.started_on))
        };
        match self.complete.reviews {
            Some(reviews) if reviews.source != Source::Files => reviews.to,
            files => (files.and_then(|it| it.to).max(last_on_record()))
                .or_else(|| self.day(LAST_REVIEW_OF_BREAKS)),
        }
    }

    /// Keeps a plan that Annex A lists although an SSD extract has none. An extract reads only one form of the case
    /// system, so it can miss a plan.
    fn keep_listed_plan(&mut self) {
        let lists = self.accounts.iter().filter(|it| it.by == FactSource::AnnexA);
        let mut answers = lists.filter_map(|it| it.facts.get(fact::HAS_PERMANENCE_PLAN));
        if let Some(sourced) = answers.find(|it| it.value == true)
            && self.timeline.plan().is_some()
            && let Some(answer) = self.settled.get_mut(fact::HAS_PERMANENCE_PLAN)
            && is_listed_without_plan(answer)
        {
            *answer = ChosenFact { by: FactSource::AnnexA, sourced: sourced.clone() };
        }
    }

    fn conclude_on_plan(&mut self) {
        let (episodes, plans) = (self.complete.episodes, self.complete.plans);
        let due_on = self.timeline.in_care().and_then(|time| {
            time.reviews.get(1).copied().or(time.started_on.checked_add_months(PLAN_DUE))
        });
        let listed = self.settled.get(fact::HAS_PERMANENCE_PLAN);
        let none_listed_on =
            listed.filter(|it| is_listed_without_plan(it)).map(|it| it.sourced.known_on);
        let has_plan = self.settled.contains_key(fact::PERMANENCE_PLAN_ON)
            || (listed.is_some() && none_listed_on.is_none());
        // A plan that was due before staff took the child over may be in the other system.
        let is_due_here = due_on > self.complete.delivered_to;
        // Ignore "no plan" from an old list that was made before the plan was due, if a sync has sent the child since.
        let is_too_early = |on: NaiveDate| {
            episodes.source == Source::Sync
                && Some(on) < due_on
                && episodes.to.is_some_and(|to| is_quiet(on, to))
        };
        if !has_plan && is_due_here && plans.is_some_and(|it| it.source != Source::Files) {
            self.conclude(fact::HAS_PERMANENCE_PLAN, false);
        } else if none_listed_on.is_some_and(is_too_early) {
            self.settled.remove(fact::HAS_PERMANENCE_PLAN);
        }
        if self.dictionary.wants(fact::OPTION)
            && let Some(mut none) = self
                .settled
                .get(fact::HAS_PERMANENCE_PLAN)
                .filter(|it| it.sourced.value == false)
                .cloned()
        {
            none.sourced.value = CareValue::None;
            self.settled.entry(fact::OPTION.into()).or_insert(none);
        }
    }

    fn conclude_on_assessment(&mut self) {
        if self.complete.episodes.source == Source::Sync
            && !self.settled.contains_key(SINGLE_ASSESSMENT)
            && self.child.imported().is_complete(CareEventKind::Assessment.as_str())
        {
            self.conclude(SINGLE_ASSESSMENT, CareValue::None);
        }
    }

    fn conclude_on_reviews(&mut self) {
        let Some(reviews) = self.complete.reviews.filter(|it| it.source != Source::Files) else {
            return;
        };
        let facts = match self.timeline.in_care() {
            Some(time) if self.complete.is_kept_here() => self.reviews_of(time),
            // The history of a synced child already has its reviews, and the years for which they are complete.
            Some(_) => Vec::new(),
            None if self.settled.contains_key(fact::SHORT_BREAKS_STARTED_ON) => {
                let held = self.child.own_reviews().filter(|on| *on <= self.as_of);
                let held = held.map(|on| ReviewOn { number: None, on }).collect();
                vec![(fact::REVIEWS, self.complete.delivered_to.is_none().then_some(held))]
            }
            None => return,
        };
        self.conclude(REVIEWS_KNOWN_TO, reviews.to.unwrap_or(self.as_of));
        for (name, value) in facts {
            match value {
                Some(value) => self.conclude(name, value),
                None => drop(self.settled.remove(name)),
            }
        }
    }

    /// The facts about the reviews of a child whose records staff keep on this server. An unknown fact has the value
    /// `None`.
    fn reviews_of(&self, time: &TimeInCare) -> Vec<(&'static str, Option<CareValue>)> {
        let known_from = match self.complete.delivered_to.filter(|to| *to > time.started_on) {
            None => time.may_be_earlier.then_some(time.started_on),
            Some(to) if !self.complete.has_delivered_reviews => Some(to),
            Some(_) => {
                self.settled.get(fact::REVIEWS_KNOWN_FROM).and_then(|it| it.sourced.value.day())
            }
        };
        let entry = |(on, number): (&NaiveDate, u32)| ReviewOn {
            number: known_from.is_none().then_some(number),
            on: *on,
        };
        let is_listed = known_from.is_none() || !time.reviews.is_empty();
        let mut facts = vec![
            (fact::REVIEWS, is_listed.then(|| time.reviews.iter().zip(1..).map(entry).collect())),
            (fact::REVIEWS_KNOWN_FROM, known_from.map(CareValue::Day)),
        ];
        // Without a first review, a deadline that ends with the second has no day, and is reported as unknown.
        if known_from.is_none() && !time.reviews.is_empty() {
            facts.push((
                fact::SECOND_STATUTORY_REVIEW_ON,
                Some(time.reviews.get(1).copied().into()),
            ));
        }
        // A move that a user enters continues the time in care that a list shows.
        let began = self.settled.get(fact::BECAME_LOOKED_AFTER_ON);
        if !time.may_be_earlier && began.is_some_and(|it| it.sourced.may_be_earlier) {
            facts.push((fact::BECAME_LOOKED_AFTER_ON, Some(time.started_on.into())));
        }
        facts
    }
}

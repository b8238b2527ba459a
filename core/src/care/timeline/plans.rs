//! Builds the one dated list of a child's permanence plans. Care events, forms, decisions and imports all add entries to it, and
//! the latest entry wins.
//!
//! An entry without a date has the day of its record, or of the first list 8 that had this plan. A child whose plan has
//! ended without another has no plan.

use chrono::NaiveDate;
use serde_json::Value;

use super::{Timeline, is_same_plan};
use crate::care::{
    CareValue, ChosenFact, FactKey, FactSource, PlacementGroup, SettledFacts, SourcedValue,
};
use crate::contract::fact;
use crate::scope::Scope;

/// The permanence options that count as one plan, because they are steps towards the same order.
const ADOPTION: [&str; 3] = ["adoption", "early_permanence", "fostering_for_adoption"];

pub(crate) fn is_adoption_option(option: &str) -> bool {
    ADOPTION.contains(&option)
}

/// What kind of record says that a child has a plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PlanSource {
    /// The plan itself, as a care event.
    Event,
    /// A form, a panel's decision, a plan that SSD extracts showed begin, or the date of a plan that was set by name.
    Record,
    /// A decision to place for adoption. It chooses the option, but is no written plan.
    AdoptionDecision,
    /// A list, or an option that was set by name. The plan was made on an unknown day before it.
    Undated,
}

/// One record of a plan.
#[derive(Debug, Clone, PartialEq)]
pub struct PlanEntry {
    /// Its date.
    pub on: NaiveDate,
    /// The day on which it was given up.
    pub ended_on: Option<NaiveDate>,
    /// The permanence option, if it names one.
    pub option: Option<String>,
    /// The kind of record.
    pub source: PlanSource,
    /// Where the record is from.
    pub by: FactSource,
    /// The details of a care event, such as `orders` and `contingency`.
    pub details: Value,
    /// For an entry from an Annex A list: the day of the last list that showed no plan.
    pub none_until: Option<NaiveDate>,
}

/// An unbroken time with one permanence option.
#[derive(Debug, Clone, PartialEq)]
pub struct Plan {
    /// The date of its first entry.
    pub started_on: NaiveDate,
    /// The day on which it was replaced or given up. The end of care is not noted here.
    pub ended_on: Option<NaiveDate>,
    /// Its records in order; at least one.
    pub entries: Vec<PlanEntry>,
}

impl PlanEntry {
    /// An entry without an end or details.
    pub fn new(source: PlanSource, by: FactSource, on: NaiveDate, option: Option<&str>) -> Self {
        let option = option.map(str::to_owned);
        Self { on, ended_on: None, option, source, by, details: Value::Null, none_until: None }
    }

    fn is_written(&self) -> bool {
        matches!(self.source, PlanSource::Event | PlanSource::Record)
    }
}

impl Plan {
    /// The latest option that an entry names.
    pub fn option(&self) -> Option<&str> {
        self.choice()?.option.as_deref()
    }

    /// The latest entry that is a care event. Only care events have details.
    pub fn event(&self) -> Option<&PlanEntry> {
        self.entries.iter().rfind(|entry| entry.source == PlanSource::Event)
    }

    /// Whether no record has the day on which its option was chosen.
    pub fn is_undated(&self) -> bool {
        self.entries.iter().all(|it| it.source == PlanSource::Undated)
    }

    fn has_ssd_entry(&self, source: PlanSource) -> bool {
        self.entries.iter().any(|it| it.by == FactSource::Ssd && it.source == source)
    }

    fn choice(&self) -> Option<&PlanEntry> {
        self.entries.iter().rfind(|entry| entry.option.is_some())
    }

    fn is_for_adoption(&self) -> bool {
        self.option().is_some_and(is_adoption_option)
    }

    fn is_continued_by(&self, entry: &PlanEntry) -> bool {
        let is_same = self
            .option()
            .zip(entry.option.as_deref())
            .is_none_or(|(own, other)| is_same_plan(own, other));
        // An entry of an imported list ends a plan only if it shows a different plan, even one without a single option.
        let is_replaced = entry.option.is_none()
            && entry.source == PlanSource::Undated
            && (self.entries.last())
                .is_some_and(|it| it.source == PlanSource::Undated && it.ended_on.is_some());
        is_same && !is_replaced && self.ended_on.is_none_or(|end| entry.on.pred_opt() <= Some(end))
    }

    fn add(&mut self, entry: PlanEntry) {
        // The latest care event says when the plan ends. A later record of any kind resumes the plan.
        let can_end = entry.source == PlanSource::AdoptionDecision && self.event().is_none();
        if entry.source == PlanSource::Event || can_end {
            self.ended_on = entry.ended_on;
        } else if self.ended_on <= Some(entry.on) {
            self.ended_on = None;
        }
        let on = entry.on;
        self.entries.push(entry);
        // A plan for adoption does not outlast the reversal of the decision.
        let decision = self.entries.iter().rfind(|it| it.source == PlanSource::AdoptionDecision);
        let reversed_on = decision.and_then(|it| it.ended_on).filter(|end| *end > on);
        self.ended_on = self.ended_on.into_iter().chain(reversed_on).min();
    }
}

impl Timeline {
    /// Adds the plans. Of two entries with the same date, the later in the list wins.
    #[must_use]
    pub fn with_plans(mut self, mut entries: Vec<PlanEntry>) -> Self {
        entries.retain(|entry| entry.on <= self.as_of);
        entries.sort_by_key(|entry| entry.on);
        let left_on = self.times.last().map_or(Some(NaiveDate::MIN), |time| time.ended_on);
        for mut entry in entries {
            entry.ended_on = entry.ended_on.filter(|end| *end <= self.as_of);
            if left_on.is_some_and(|left_on| entry.on > left_on) {
                add(&mut self.proposed, entry);
            } else if let Some(time) =
                self.times.iter_mut().rfind(|it| it.prepared_from <= entry.on)
            {
                entry.ended_on =
                    entry.ended_on.filter(|end| time.ended_on.is_none_or(|it| *end < it));
                add(&mut time.plans, entry);
            }
        }
        let plans = self.times.iter().flat_map(|time| &time.plans).chain(&self.proposed);
        let undated: Vec<NaiveDate> = (plans.clone().filter_map(|plan| plan.entries.first()))
            .filter(|first| first.source == PlanSource::Undated && first.by != FactSource::Api)
            .map(|first| first.on)
            .collect();
        let changes: Vec<(NaiveDate, NaiveDate)> = (plans.clone().zip(plans.clone().skip(1)))
            .filter(|(plan, next)| plan.ended_on.is_some() && !undated.contains(&next.started_on))
            .map(|(plan, next)| (plan.started_on, next.started_on))
            .collect();
        let ended: Vec<(NaiveDate, bool)> =
            plans.filter_map(|plan| Some((plan.ended_on?, plan.is_for_adoption()))).collect();
        for (previous, on) in &changes {
            self.change(Scope::Plan, *previous, *on, false);
        }
        // An Annex A list does not show when the plan changed, so work from before its date may be for the new plan.
        for (on, was_for_adoption) in ended.into_iter().filter(|(on, _)| !undated.contains(on)) {
            self.end(Scope::Plan, on, &[Scope::Plan, Scope::PlanAndPlacement]);
            if !changes.iter().any(|(_, next)| *next == on || next.pred_opt() == Some(on)) {
                self.end(Scope::Plan, on, &[Scope::PreparedPlan]);
            }
            let mut homes = self.times.iter().flat_map(|time| &time.placements);
            let group = homes.rfind(|home| home.started_on <= on).and_then(|home| home.group);
            if was_for_adoption && group != Some(PlacementGroup::Adoptive) {
                self.end(Scope::Plan, on, &[Scope::AdoptivePlacement]);
            }
        }
        self
    }

    /// The plans that were made since the last time in care, or for a child who has not been in care.
    pub fn plans_outside_care(&self) -> &[Plan] {
        &self.proposed
    }

    /// The plans of the latest time in care or, once that is closed, the plans made since.
    pub fn plans(&self) -> &[Plan] {
        let latest =
            self.times.last().filter(|time| self.counts(Scope::TimeInCare, time.started_on));
        latest.filter(|_| self.proposed.is_empty()).map_or(&self.proposed, |time| &time.plans)
    }

    /// The plan that applies.
    pub fn plan(&self) -> Option<&Plan> {
        self.plans().last().filter(|plan| plan.ended_on.is_none())
    }

    /// The facts of the plan that applies, by name in snake case.
    pub fn plan_facts(&self) -> SettledFacts {
        let Some(plan) = self.plan() else { return SettledFacts::new() };
        let all = || self.plans().iter().flat_map(|plan| &plan.entries);
        // A form or a decision that only repeats the plan does not count as an update of it.
        let is_typed = |of_ssd: &PlanEntry| {
            all().any(|it| it.source == PlanSource::Event && it.on == of_ssd.on)
        };
        let is_version = |entry: &&PlanEntry| match entry.source {
            PlanSource::Record => entry.by == FactSource::Ssd && !is_typed(entry),
            source => source == PlanSource::Event,
        };
        let lacks_first = self.has_lost_first_day();
        let rewritten = all().filter(is_version).skip(usize::from(!lacks_first)).last();
        let changed = plan.entries.first().filter(|it| it.is_written() && self.plans().len() > 1);
        let written = all().find(|entry| entry.is_written());
        let first = written.filter(|_| !lacks_first);
        let update = rewritten.into_iter().chain(changed.filter(|it| Some(*it) != first));
        let chosen = plan.entries.iter().find(|it| it.source != PlanSource::Undated);
        let with = |name: &str| {
            let mut latest_first = plan.entries.iter().rev();
            latest_first.find_map(|it| Some((it, it.details.get(name)?.as_array()?)))
        };
        let fallbacks = |it: &PlanEntry| {
            it.details.get("contingency").map_or(CareValue::List(Vec::new()), CareValue::from)
        };
        let contingency = with("contingency").filter(|(_, options)| !options.is_empty());
        let facts = [
            (fact::HAS_PERMANENCE_PLAN, written.or(chosen).map(|it| (it, true.into()))),
            (fact::PERMANENCE_PLAN_ON, first.map(dated)),
            (fact::PERMANENCE_PLAN_UPDATED_ON, update.max_by_key(|entry| entry.on).map(dated)),
            (
                fact::OPTION,
                plan.choice().map(|it| {
                    (it, it.option.as_ref().map(|code| CareValue::Text(code.into())).into())
                }),
            ),
            (fact::OPTION_CHOSEN_ON, chosen.map(dated)),
            (fact::LEGAL_ORDERS, with("orders").map(|(it, orders)| (it, orders.iter().collect()))),
            (fact::CONTINGENCY_PLAN_ON, contingency.map(|(it, _)| dated(it))),
            (fact::FALLBACK_OPTIONS, plan.event().map(|it| (it, fallbacks(it)))),
        ];
        let settled = |(name, given): (&'static str, Option<(&PlanEntry, CareValue)>)| {
            let (entry, value) = given?;
            let sourced = SourcedValue { value, known_on: entry.on, may_be_earlier: false };
            Some((FactKey::const_new(name), ChosenFact { by: entry.by, sourced }))
        };
        facts.into_iter().filter_map(settled).collect()
    }

    /// Whether the day of the child's first plan is unknown: an SSD extract had that plan without a day, and the first dated plan
    /// replaced it.
    fn has_lost_first_day(&self) -> bool {
        let mut plans = self.plans().iter();
        let is_written = |plan: &&Plan| plan.entries.iter().any(PlanEntry::is_written);
        let mut before = plans.clone().take_while(|it| !is_written(it));
        before.any(|it| it.has_ssd_entry(PlanSource::Undated))
            && plans.find(is_written).is_some_and(|it| it.has_ssd_entry(PlanSource::Record))
    }
}

fn dated(entry: &PlanEntry) -> (&PlanEntry, CareValue) {
    (entry, entry.on.into())
}

fn add(plans: &mut Vec<Plan>, entry: PlanEntry) {
    match plans.last_mut() {
        Some(last) if last.is_continued_by(&entry) => last.add(entry),
        last => {
            if let Some(last) = last {
                last.ended_on = Some(last.ended_on.map_or(entry.on, |end| end.min(entry.on)));
            }
            plans.push(Plan {
                started_on: entry.on,
                ended_on: entry.ended_on,
                entries: vec![entry],
            });
        }
    }
}

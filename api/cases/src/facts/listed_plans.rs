//! Converts the permanence plans in imported lists to timeline entries and care event records, so that rules read them
//! in the same way as plans from a sync.
//!
//! Files often do not say when a plan was agreed. A plan has a date if it appeared between two SSD extracts, or if
//! staff have set the fact `option_chosen_on`.

use chrono::{Days, Months, NaiveDate};
use permanence_core::care::{
    EarlierSpan, FactSource, PlanEntry, PlanSource, Timeline, is_same_plan,
};
use permanence_core::contract::fact;
use permanence_core::contract::record::{Record, RecordKind, day};
use permanence_returns::SsdPlan;
use permanence_service::fact_sheet::local_day;
use serde_json::{Map, Value};

use super::child::Child;
use super::record::ListedFacts;
use super::user_facts::entered_on;
use crate::care_history::kinds::CareEventKind;
use crate::care_history::record::CareEvent;

/// A care event that is dated up to this long before an imported plan is taken to be the same plan.
const SAME_PLAN_BEFORE: Months = Months::new(3);
/// A care event that is dated up to this long after an imported plan is the same plan. A later event is a new version.
const SAME_PLAN_AFTER: Days = Days::new(7);

/// A plan from the tables of an SSD extract.
struct ExtractPlan<'a> {
    /// The plan, with the earlier of its own date and that of the care event.
    entry: PlanEntry,
    /// The same plan as a care event.
    same_event: Option<&'a CareEvent>,
}

impl Child {
    /// The plans of an imported list, oldest first. If no plan has a date, only the present plan is returned.
    pub(super) fn entries_of_list(&self, list: &ListedFacts) -> Vec<PlanEntry> {
        match self.extract_plans(list) {
            all if all.is_empty() => Vec::from_iter(present_entry(list)),
            all => all.into_iter().map(|it| it.entry).collect(),
        }
    }

    pub(super) fn has_dated_ssd_plan(&self) -> bool {
        self.listed.iter().any(|list| SsdPlan::all_of(&list.facts).iter().any(|it| it.is_dated))
    }

    /// The imported plan without a date for which staff have set `option_chosen_on`, with that date.
    pub(super) fn plan_dated_by_name(&self) -> Option<PlanEntry> {
        let said = self.said.iter().find(|it| it.name == fact::OPTION_CHOSEN_ON)?;
        let (on, entered_on) = (day(&said.value)?, entered_on(said));
        // Staff mean the plan that the files showed on the day as of which they set the fact. They may also mean a
        // plan that was imported before they typed it, if their date is after the previous plan was seen.
        let is_meant = |seen_on: NaiveDate, earlier_seen_on: Option<NaiveDate>| {
            seen_on <= entered_on
                || (seen_on <= local_day(said.recorded_at) && earlier_seen_on < Some(on))
        };
        let ends = self.earlier_spans().into_iter().filter_map(|span| match span {
            EarlierSpan::Plan { ended_on, .. } => Some(ended_on),
            _ => None,
        });
        let listed_to = ends.max();
        let of_list = |list: &ListedFacts| match SsdPlan::all_of(&list.facts) {
            all if all.is_empty() => present_entry(list)
                .filter(|it| it.source == PlanSource::Undated && is_meant(it.on, listed_to))
                .map(|it| (it.on, it.option)),
            all => {
                let earlier = std::iter::once(None).chain(all.iter().map(|it| Some(it.seen_on)));
                let meant = all.iter().zip(earlier).filter(|(it, on)| is_meant(it.seen_on, *on));
                let (plan, _) = meant.last().filter(|(it, _)| !it.is_dated)?;
                Some((plan.seen_on, plan.option.clone()))
            }
        };
        let (_, option) = self.listed.iter().filter_map(of_list).max()?;
        Some(PlanEntry::new(PlanSource::Record, FactSource::Api, on, option.as_deref()))
    }

    /// Whether the files show a new plan without a date since staff set `option_chosen_on`.
    pub(super) fn has_replaced_dated_plan(&self, timeline: &Timeline) -> bool {
        let [_, .., plan] = timeline.plans() else { return false };
        plan.is_undated()
            && plan.entries.iter().all(|it| it.by.is_import())
            && self.plan_dated_by_name().is_none_or(|it| it.option.as_deref() != plan.option())
    }

    /// The imported plans that have a date, as care event records. A plan that is also stored as a care event is left
    /// out.
    pub(super) fn listed_plan_records(&self) -> impl Iterator<Item = Record> {
        let plans: Vec<ExtractPlan<'_>> =
            self.listed.iter().flat_map(|it| self.extract_plans(it)).collect();
        let own = plans
            .iter()
            .filter(|it| it.entry.source == PlanSource::Record && it.same_event.is_none());
        let by_name = self.plan_dated_by_name();
        let record = |plan: &PlanEntry| {
            let later =
                plans.iter().map(|it| &it.entry).filter(|it| it.source == PlanSource::Record);
            Record { kind: RecordKind::CareEvent, date: plan.on, members: Map::new() }
                .with("kind", CareEventKind::PermanencePlan.as_str())
                .with(fact::OPTION, &plan.option)
                .with("ended_on", later.map(|it| it.on).find(|on| *on > plan.on))
        };
        by_name.iter().chain(own.map(|it| &it.entry)).map(record).collect::<Vec<_>>().into_iter()
    }

    /// The date of the imported plan that this care event repeats. Work that was done for that plan then counts for
    /// the event too.
    pub(super) fn day_of_repeated_plan(&self, event: &CareEvent) -> Option<NaiveDate> {
        let lists = self.listed.iter().filter(|_| is_plan(event));
        let mut plans = lists.flat_map(|it| self.extract_plans(it));
        plans.find(|it| it.same_event.is_some_and(|it| it.id == event.id)).map(|it| it.entry.on)
    }

    /// The plans of an imported SSD row; empty unless at least one plan has a date.
    fn extract_plans(&self, list: &ListedFacts) -> Vec<ExtractPlan<'_>> {
        let (plans, mut all) = (SsdPlan::all_of(&list.facts), Vec::<ExtractPlan<'_>>::new());
        if plans.iter().all(|it| !it.is_dated) {
            return all;
        }
        for plan in &plans {
            let same_event = self.same_event(plan, all.last().map(|before| before.entry.on));
            let source = if plan.is_dated { PlanSource::Record } else { PlanSource::Undated };
            let on = same_event
                .and_then(|it| it.started_on)
                .map_or(plan.started_on, |on| on.min(plan.started_on));
            all.push(ExtractPlan {
                entry: PlanEntry::new(source, FactSource::Ssd, on, plan.option.as_deref()),
                same_event,
            });
        }
        all
    }

    fn same_event(&self, plan: &SsdPlan, after: Option<NaiveDate>) -> Option<&CareEvent> {
        let (option, on) = (plan.option.as_deref().filter(|_| plan.is_dated)?, plan.started_on);
        let near =
            on.checked_sub_months(SAME_PLAN_BEFORE)?..=on.checked_add_days(SAME_PLAN_AFTER)?;
        let same = self.events.iter().filter(|event| {
            let recorded = event.details.get(fact::OPTION).and_then(Value::as_str);
            is_plan(event)
                && event.started_on.is_some_and(|day| near.contains(&day) && Some(day) > after)
                && event.ended_on.is_none_or(|end| end > on)
                && recorded.is_some_and(|it| is_same_plan(it, option))
        });
        same.min_by_key(|it| it.started_on)
    }
}

fn is_plan(event: &CareEvent) -> bool {
    event.kind == CareEventKind::PermanencePlan.as_str()
}

fn present_entry(list: &ListedFacts) -> Option<PlanEntry> {
    let get = |name: &str| list.facts.iter().find(|it| it.name == name);
    let on = get(fact::HAS_PERMANENCE_PLAN).filter(|it| it.value == true)?.holds_from?;
    let is_decided = get(fact::SHOBPA_DECISION_ON).and_then(|it| day(&it.value)) == Some(on);
    let source = if is_decided { PlanSource::AdoptionDecision } else { PlanSource::Undated };
    Some(PlanEntry::new(
        source,
        list.source,
        on,
        get(fact::OPTION).and_then(|it| it.value.as_str()),
    ))
}

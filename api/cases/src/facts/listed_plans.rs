//! Gives rules and the timeline the plans that SSD extracts showed begin, as they get the plans of a sync.

use chrono::{Days, Months, NaiveDate};
use permanence_core::care::{PlanEntry, PlanSource, Teller, is_same_plan};
use permanence_core::contract::fact;
use permanence_core::contract::record::{Record, RecordKind};
use permanence_returns::SsdPlan;
use serde_json::{Map, Value};

use super::child::Child;
use super::record::ListedFacts;
use crate::care_history::kinds::CareEventKind;

/// A care event is the same record as a plan of the tables if it is dated from this long before it ...
const TYPED_BEFORE: Months = Months::new(3);
/// ... to this long after it. A later one is a new version.
const TYPED_AFTER: Days = Days::new(7);

impl Child {
    /// The entries of a stored row of plans; none unless one of its plans has a day.
    pub(super) fn ssd_plan_entries(&self, list: &ListedFacts) -> Vec<PlanEntry> {
        self.ssd_plans(list).into_iter().map(|(entry, _)| entry).collect()
    }

    /// The plans with a day as care events, apart from those that are one already.
    pub(super) fn ssd_plan_records(&self) -> impl Iterator<Item = Record> {
        self.listed.iter().flat_map(|list| {
            let plans = self.ssd_plans(list);
            let ends = plans.iter().skip(1).map(|(next, _)| Some(next.on)).chain([None]);
            let own = plans.iter().zip(ends).filter(|((_, is_only_record), _)| *is_only_record);
            let records = own.map(|((plan, _), ended_on)| {
                Record { kind: RecordKind::CareEvent, date: plan.on, members: Map::new() }
                    .with("kind", CareEventKind::PermanencePlan.as_str())
                    .with(fact::OPTION, &plan.option)
                    .with("ended_on", ended_on)
            });
            records.collect::<Vec<_>>()
        })
    }

    /// Each plan, and whether only the tables have its day. The day of a care event with the same plan comes first.
    fn ssd_plans(&self, list: &ListedFacts) -> Vec<(PlanEntry, bool)> {
        let plans = SsdPlan::all_of(&list.facts);
        let mut all: Vec<(PlanEntry, bool)> = Vec::new();
        if plans.iter().all(|it| !it.is_dated) {
            return all;
        }
        for plan in &plans {
            let typed_on = self.typed_on(plan, all.last().map(|(before, _)| before.on));
            let source = if plan.is_dated { PlanSource::Record } else { PlanSource::Undated };
            let on = typed_on.unwrap_or(plan.started_on);
            let entry = PlanEntry::new(source, Teller::Ssd, on, plan.option.as_deref());
            all.push((entry, plan.is_dated && typed_on.is_none()));
        }
        all
    }

    fn typed_on(&self, plan: &SsdPlan, after: Option<NaiveDate>) -> Option<NaiveDate> {
        let (option, on) = (plan.option.as_deref().filter(|_| plan.is_dated)?, plan.started_on);
        let near = on.checked_sub_months(TYPED_BEFORE)?..=on.checked_add_days(TYPED_AFTER)?;
        let same = self.events.iter().filter(|event| {
            let typed = event.details.get(fact::OPTION).and_then(Value::as_str);
            event.kind == CareEventKind::PermanencePlan.as_str()
                && event.ended_on.is_none_or(|end| end > on)
                && typed.is_some_and(|it| is_same_plan(it, option))
        });
        same.filter_map(|it| it.started_on)
            .filter(|day| near.contains(day) && Some(*day) > after)
            .min()
    }
}

//! Keeps history that Annex A list 8 would overwrite. A row shows only the present, so the periods that have ended are
//! saved when it is replaced.

use chrono::NaiveDate;
use permanence_core::care::EarlierSpan;
use permanence_core::contract::fact;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::plan_history::{SsdPlan, present_plan};
use crate::PlanReading;
use crate::list_facts::{SourceFact, looked_after};
use crate::ssd::SsdPeriod;
use crate::unread::find;

/// The name under which a stored row has its earlier spans.
const EARLIER: &str = "earlier_spans";
pub(super) const IS_ORDER_FOR_CARERS: &str = "plan_is_order_for_carers";
/// The options that "SGO/CAO" can stand for.
const ORDERS_FOR_CARERS: [&str; 3] =
    ["special_guardianship", "child_arrangements", "care_order_with_move_to_sgo_or_cao"];

impl SourceFact {
    /// The entry of a row that holds these spans.
    #[must_use]
    pub fn of_earlier_spans(spans: &[EarlierSpan]) -> Self {
        let (name, value) = (EARLIER.into(), json!(spans));
        Self { name, value, may_be_earlier: false, holds_from: None, known_on: None }
    }

    /// Whether this entry of a row holds what earlier files showed, and is not a fact.
    #[must_use]
    pub fn is_history(&self) -> bool {
        [EARLIER, SsdPlan::ENTRY, SsdPeriod::ENTRY].contains(&self.name.as_ref())
    }

    /// The spans that earlier lists showed, if this entry of a row holds them.
    #[must_use]
    pub fn earlier_spans(&self) -> Option<Vec<EarlierSpan>> {
        (self.name == EARLIER).then(|| serde_json::from_value(self.value.clone()).ok())?
    }
}

/// The facts of a child's row that the next list needs. `permanence report` keeps these, because it has no database.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct LastRow {
    pub known_on: NaiveDate,
    pub facts: Vec<SourceFact>,
}

impl LastRow {
    /// Keeps the facts that [`carry_history`] reads.
    #[must_use]
    pub fn of(facts: &[SourceFact], known_on: NaiveDate) -> Self {
        let read = [
            fact::LOOKED_AFTER,
            fact::PLACEMENT_STARTED_ON,
            fact::PLACEMENT_TYPE,
            fact::MATCHED,
            fact::HAS_PERMANENCE_PLAN,
            fact::OPTION,
            IS_ORDER_FOR_CARERS,
            EARLIER,
        ];
        let facts = facts.iter().filter(|it| read.contains(&it.name.as_ref()));
        Self { known_on, facts: facts.cloned().collect() }
    }
}

/// Copies the history in the stored row into the new row. The stored row was last true on `seen_on`, and the new row on
/// `known_on`.
pub fn carry_history(
    new: &mut Vec<SourceFact>,
    known_on: NaiveDate,
    old: &[SourceFact],
    seen_on: NaiveDate,
) {
    let mut spans = old.iter().find_map(SourceFact::earlier_spans).unwrap_or_default();
    // The new row has a past of its own if several lists were read together.
    for own in new.extract_if(.., |it| it.name == EARLIER).filter_map(|it| it.earlier_spans()) {
        spans.extend(own);
    }
    let (since, placed_on) = (looked_after(new, true), start(new, fact::PLACEMENT_STARTED_ON));
    let differs = |name: &str| text(new, name) != text(old, name);
    if let Some(started_on) = looked_after(old, true)
        && since != Some(started_on)
    {
        let ended_on = looked_after(new, false).unwrap_or(seen_on);
        spans.push(EarlierSpan::TimeInCare { started_on, ended_on });
    }
    if let Some(started_on) = start(old, fact::PLACEMENT_STARTED_ON)
        && (differs(fact::PLACEMENT_TYPE) || placed_on >= Some(seen_on))
    {
        let is_long_term = find(old, fact::MATCHED).is_some_and(|it| it.value == true);
        let kind = text(old, fact::PLACEMENT_TYPE);
        spans.push(EarlierSpan::Placement { started_on, kind, is_long_term });
    }
    let before = present_plan(old).filter(|(_, on)| *on < known_on);
    if let Some(((option, started_on), (now, _))) = before.zip(present_plan(new)) {
        if option == now && option != PlanReading::OPEN && Some(started_on) > since {
            // A plan that the list only repeats keeps its first day.
            date_plan(new, Some(started_on));
        } else if ends_plan(&option, &now) {
            spans.push(EarlierSpan::Plan { started_on, ended_on: seen_on, option });
        }
    }
    let has_plan = |row: &[SourceFact]| find(row, fact::HAS_PERMANENCE_PLAN)?.value.as_bool();
    if seen_on < known_on && has_plan(old) == Some(false) && has_plan(new) == Some(true) {
        spans.push(EarlierSpan::NoPlan { ended_on: seen_on });
    }
    // A span that the present one overlaps was a mistake.
    spans.retain(|span| match span {
        EarlierSpan::TimeInCare { started_on, ended_on } => {
            started_on < ended_on && since.is_none_or(|since| *ended_on <= since)
        }
        EarlierSpan::Placement { started_on, .. } => placed_on.is_none_or(|on| *started_on < on),
        _ => true,
    });
    let is_first =
        |(at, span): &(usize, &EarlierSpan)| !spans.iter().take(*at).any(|it| it == *span);
    let spans: Vec<EarlierSpan> =
        spans.iter().enumerate().filter(is_first).map(|it| it.1.clone()).collect();
    new.extend((!spans.is_empty()).then(|| SourceFact::of_earlier_spans(&spans)));
}

/// Whether a row's plan ends the one before it. A plan without a single option does so only if it cannot be that plan.
fn ends_plan(before: &str, now: &str) -> bool {
    match (before, now) {
        (PlanReading::ORDER_FOR_CARERS, other) | (other, PlanReading::ORDER_FOR_CARERS) => {
            before != now && !ORDERS_FOR_CARERS.contains(&other)
        }
        (PlanReading::OPEN, _) => ORDERS_FOR_CARERS.contains(&now),
        (_, now) => now != PlanReading::OPEN,
    }
}

pub(super) fn date_plan(row: &mut [SourceFact], since: Option<NaiveDate>) {
    let of_plan = [fact::HAS_PERMANENCE_PLAN, fact::OPTION];
    for repeated in row.iter_mut().filter(|it| of_plan.contains(&it.name.as_ref())) {
        repeated.holds_from = since;
    }
}

fn start(facts: &[SourceFact], name: &str) -> Option<NaiveDate> {
    find(facts, name).filter(|it| it.value != Value::Null)?.holds_from
}

fn text(facts: &[SourceFact], name: &str) -> Option<String> {
    find(facts, name)?.value.as_str().map(str::to_owned)
}

//! Keeps history that Annex A list 8 would overwrite. A row shows only the present, so the periods that have ended are
//! saved when it is replaced.

use chrono::NaiveDate;
use permanence_core::care::EarlierSpan;
use permanence_core::contract::fact;
use serde_json::{Value, json};

use crate::told::{SourceFact, SourceFacts, looked_after};
use crate::unread::find;

/// The name under which a stored row has its earlier spans.
const EARLIER: &str = "earlier_spans";

impl SourceFact {
    /// The entry of a row that holds these spans.
    #[must_use]
    pub fn of_earlier_spans(spans: &[EarlierSpan]) -> Self {
        let (name, value) = (EARLIER.into(), json!(spans));
        Self { name, value, may_be_earlier: false, holds_from: None, known_on: None }
    }

    /// The spans that earlier lists showed, if this entry of a row holds them. It is then no fact.
    #[must_use]
    pub fn earlier_spans(&self) -> Option<Vec<EarlierSpan>> {
        (self.name == EARLIER).then(|| serde_json::from_value(self.value.clone()).ok())?
    }
}

/// Carries the past of the stored row, which was last true on `seen_on`, into the new one.
pub(super) fn remember(new: &mut SourceFacts, old: &[SourceFact], seen_on: NaiveDate) {
    let (since, placed_on) =
        (looked_after(&new.facts, true), start(&new.facts, fact::PLACEMENT_STARTED_ON));
    let differs = |name: &str| text(&new.facts, name) != text(old, name);
    let mut spans = old.iter().find_map(SourceFact::earlier_spans).unwrap_or_default();
    if let Some(started_on) = looked_after(old, true)
        && since != Some(started_on)
    {
        let ended_on = looked_after(&new.facts, false).unwrap_or(seen_on);
        spans.push(EarlierSpan::TimeInCare { started_on, ended_on });
    }
    if let Some(started_on) = start(old, fact::PLACEMENT_STARTED_ON)
        && (differs(fact::PLACEMENT_TYPE) || placed_on >= Some(seen_on))
    {
        let is_long_term = find(old, fact::MATCHED).is_some_and(|it| it.value == true);
        let kind = text(old, fact::PLACEMENT_TYPE);
        spans.push(EarlierSpan::Placement { started_on, kind, is_long_term });
    }
    let planned_on = start(old, fact::OPTION).filter(|on| *on < new.known_on);
    if !differs(fact::OPTION) && planned_on > since {
        // A plan that the list only repeats is no news.
        date_plan(new, planned_on);
    } else if let Some((started_on, option)) = planned_on.zip(text(old, fact::OPTION))
        && find(&new.facts, fact::OPTION).is_some()
    {
        spans.push(EarlierSpan::Plan { started_on, ended_on: seen_on, option });
    }
    // A span that the present one overlaps was a mistake.
    spans.retain(|span| match span {
        EarlierSpan::TimeInCare { started_on, ended_on } => {
            started_on < ended_on && since.is_none_or(|since| *ended_on <= since)
        }
        EarlierSpan::Placement { started_on, .. } => placed_on.is_none_or(|on| *started_on < on),
        _ => true,
    });
    new.facts.extend((!spans.is_empty()).then(|| SourceFact::of_earlier_spans(&spans)));
}

/// The SSD has a new row for each issue of a care plan. With the same option it is the same plan for permanence.
pub(super) fn keep_start_of_plan(new: &mut SourceFacts, old: &[SourceFact]) {
    let planned_on = start(old, fact::OPTION);
    if text(&new.facts, fact::OPTION) == text(old, fact::OPTION)
        && planned_on.is_some()
        && planned_on < start(&new.facts, fact::OPTION)
    {
        date_plan(new, planned_on);
    }
}

fn date_plan(row: &mut SourceFacts, since: Option<NaiveDate>) {
    let of_plan = [fact::HAS_PERMANENCE_PLAN, fact::OPTION];
    for repeated in row.facts.iter_mut().filter(|it| of_plan.contains(&it.name.as_ref())) {
        repeated.holds_from = since;
    }
}

fn start(facts: &[SourceFact], name: &str) -> Option<NaiveDate> {
    find(facts, name).filter(|it| it.value != Value::Null)?.holds_from
}

fn text(facts: &[SourceFact], name: &str) -> Option<String> {
    find(facts, name)?.value.as_str().map(str::to_owned)
}

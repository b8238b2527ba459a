//! DER-KPI-02: the number of a child's moves, in a month and since coming into care, and the length of the current placement.
//!
//! Example: placements from 1 October 2024 and 12 March 2025, report for March 2025: one move, one in total, 19 days.
//! The first placement is not a move.

use chrono::{Datelike, NaiveDate};
use permanence_plugin::answering::{give, json_day};
use permanence_plugin::reading::{member_day, number, period};
use permanence_plugin::{ClauseAnswer, CodedError, Context, Rule};
use serde_json::Value;

use crate::period::end_of_month;

pub(crate) fn answer(context: &Context<'_>, rule: &Rule) -> Result<ClauseAnswer, CodedError> {
    let mut answer = ClauseAnswer::default();
    let Some(end) = end_of_month(context) else {
        return Ok(answer);
    };
    let known = end.min(context.as_of());
    give(&mut answer, "snapshot_on", json_day(Some(end)));
    // If only the current placement is known, its length is known but the moves are not.
    if context.facts().is_absent("placements") {
        let start = context.facts().date("placement_started_on");
        let days = start.filter(|start| *start <= known);
        give(&mut answer, "moves_in_month", Value::Null);
        give(&mut answer, "moves_total", Value::Null);
        give(&mut answer, "days_in_current_arrangement", length(days, end));
        return Ok(answer);
    }
    let spells = since_coming_into_care(context, known);
    let moves = spells.iter().skip(1).map(|(start, _)| start);
    let in_month = moves
        .clone()
        .filter(|start| (start.year(), start.month()) == (end.year(), end.month()))
        .count();
    give(&mut answer, "moves_in_month", in_month);
    let total = moves.count();
    give(&mut answer, "moves_total", total);
    // If the last placement has ended and no other has begun, there is no current one.
    let present = spells
        .last()
        .filter(|(_, over)| over.is_none_or(|over| over >= known))
        .map(|(start, _)| *start);
    give(&mut answer, "days_in_current_arrangement", length(present, end));
    if let Some(start) = present {
        let by_moves = banded(context, rule, "by_moves", |band| {
            let from = usize::try_from(number(context, rule, band)?).ok();
            Ok(from.filter(|from| *from <= total))
        })?;
        let by_time = banded(context, rule, "by_time", |band| {
            Ok(period(context, rule, band)?.from(start).filter(|from| *from <= end))
        })?;
        give(&mut answer, "by_moves", by_moves);
        give(&mut answer, "by_time", by_time);
    }
    Ok(answer)
}

/// First and last day of each placement that began by a date, in order. Earlier periods in care do not count.
fn since_coming_into_care(
    context: &Context<'_>,
    known: NaiveDate,
) -> Vec<(NaiveDate, Option<NaiveDate>)> {
    let mut spells: Vec<(NaiveDate, Option<NaiveDate>)> = context
        .facts()
        .list("placements")
        .iter()
        .filter_map(|placement| {
            let start = member_day(placement, &["started_on"])?;
            (start <= known).then(|| (start, member_day(placement, &["ended_on"])))
        })
        .collect();
    spells.sort_unstable();
    if let Some(came) = context.facts().date("became_looked_after_on")
        && spells.iter().any(|(start, _)| *start >= came)
    {
        spells.retain(|(start, _)| *start >= came);
    }
    spells
}

/// 1 for the child's band and 0 for the others, so that a report can add the children up.
///
/// The bands are under `name` in the clause's `values`. `reached` gives the lower limit of a band if the child has reached it.
fn banded<T: Ord>(
    context: &Context<'_>,
    rule: &Rule,
    name: &str,
    reached: impl Fn(&str) -> Result<Option<T>, CodedError>,
) -> Result<Value, CodedError> {
    let mut clauses = rule.clauses.iter().filter_map(|id| context.policy().clause(id));
    let bands = clauses.find_map(|clause| clause.values.get(name)?.as_object());
    let bands = bands.ok_or_else(|| CodedError::Failed(format!("values.{name} has no bands")))?;
    let mut own = None;
    for band in bands.keys() {
        own = own.max(reached(&format!("{name}.{band}"))?.map(|from| (from, band)));
    }
    let own = own.map(|(_, band)| band);
    Ok(bands.keys().map(|band| (band.clone(), u8::from(Some(band) == own))).collect())
}

fn length(start: Option<NaiveDate>, end: NaiveDate) -> Value {
    start.map_or(Value::Null, |start| (end - start).num_days().into())
}

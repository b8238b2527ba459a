//! DER-KPI-02: the number of a child's moves, in a month and since coming into care, and the length of the current placement.
//!
//! Example: placements from 1 October 2024 and 12 March 2025, report for March 2025: one move, one in total, 19 days.
//! The first placement is not a move.

use chrono::{Datelike, Months, NaiveDate};
use permanence_plugin::answering::{give, json_day};
use permanence_plugin::reading::member_day;
use permanence_plugin::{ClauseAnswer, Context};
use serde_json::Value;

use crate::period::end_of_month;

const BY_MOVES: [&str; 4] = ["moved_0", "moved_1", "moved_2", "moved_3_or_more"];
const BY_TIME: [&str; 4] =
    ["months_00_to_05", "months_06_to_11", "months_12_to_23", "months_24_or_more"];

pub(crate) fn answer(context: &Context<'_>) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let Some(end) = end_of_month(context) else {
        return answer;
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
        return answer;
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
        let months =
            [6, 12, 24].into_iter().filter_map(|n| start.checked_add_months(Months::new(n)));
        give(&mut answer, "by_moves", banded(BY_MOVES, total));
        give(&mut answer, "by_time", banded(BY_TIME, months.filter(|day| *day <= end).count()));
    }
    answer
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

/// 1 for the child's band and 0 for the others, so that a report can add the children up. The last band is open.
fn banded(bands: [&str; 4], own: usize) -> Value {
    let count =
        |(at, band): (usize, &str)| (band.to_owned(), Value::from(u8::from(at == own.min(3))));
    Value::Object(bands.into_iter().enumerate().map(count).collect())
}

fn length(start: Option<NaiveDate>, end: NaiveDate) -> Value {
    start.map_or(Value::Null, |start| (end - start).num_days().into())
}

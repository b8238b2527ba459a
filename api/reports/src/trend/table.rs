//! The trend as a table for people, with a row for each month.

use permanence_pages::Cell;

use super::measures::TrendUnit;
use super::record::{TrendState, TrendValue};
use super::views::Trend;

/// The headings, with the measures in the order of the trend. A percentage has three columns.
pub const COLUMNS: [&str; 30] = [
    "Month ending",
    "Children counted",
    "Children in care",
    "No permanent home after one year",
    "No permanent home after two years",
    "Years with one carer, not recorded as long-term",
    "Reached a permanent home, over twelve months",
    "Median wait for a permanent home in days, over twelve months",
    "Went home to a parent, over twelve months",
    "Went home to a parent: median wait in days, over twelve months",
    "Long-term fostering, over twelve months",
    "Long-term fostering: median wait in days, over twelve months",
    "Special guardianship, over twelve months",
    "Special guardianship: median wait in days, over twelve months",
    "Child arrangements order, over twelve months",
    "Child arrangements order: median wait in days, over twelve months",
    "Placed for adoption, over twelve months",
    "Placed for adoption: median wait in days, over twelve months",
    "Reviews in time, over twelve months: per cent",
    "Reviews in time: number",
    "Reviews in time: out of",
    "Plan by the second review, over twelve months: per cent",
    "Plan by the second review: number",
    "Plan by the second review: out of",
    "Three or more placements in a year: per cent",
    "Three or more placements in a year: number",
    "Three or more placements in a year: out of",
    "Long in care, with one carer for two years: per cent",
    "Long in care, with one carer for two years: number",
    "Long in care, with one carer for two years: out of",
];

pub fn rows(trend: &Trend) -> Vec<Vec<Cell>> {
    let counted = trend.team.as_ref().map_or_else(
        || "The whole council".to_owned(),
        |team| format!("Team {team} today, without sealed and restricted cases"),
    );
    let months = trend.measures.iter().take(1).flat_map(|it| &it.values).enumerate();
    let rows = months.map(|(index, month)| {
        let values = trend.measures.iter().filter_map(|it| Some((it.unit, it.values.get(index)?)));
        let first = [Cell::Day(month.month_ends_on), Cell::Text(counted.clone())];
        first.into_iter().chain(values.flat_map(|(unit, value)| cells(unit, value))).collect()
    });
    rows.collect()
}

fn cells(unit: TrendUnit, month: &TrendValue) -> Vec<Cell> {
    let cell = |number: Option<u32>| match (number, month.state) {
        (Some(number), _) => Cell::Number(number.into()),
        (None, TrendState::Hidden) => Cell::Text("hidden".to_owned()),
        (None, TrendState::NoChildren) => Cell::Text("no children".to_owned()),
        (None, _) => Cell::Text("not known".to_owned()),
    };
    let range = month.value.zip(month.highest);
    let value =
        range.map_or(cell(month.value), |(low, high)| Cell::Text(format!("{low} to {high}")));
    match unit {
        TrendUnit::Percent => vec![value, cell(month.count), cell(month.out_of)],
        _ => vec![value],
    }
}

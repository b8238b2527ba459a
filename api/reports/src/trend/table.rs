//! The trend as a table for people, with a row for each month.

use permanence_pages::{Cell, csv};

use super::measures::TrendUnit;
use super::views::{Trend, TrendMeasure, TrendState, TrendValue};

pub fn table(trend: &Trend) -> Vec<u8> {
    let first = ["Month ending".to_owned(), "Children counted".to_owned()];
    let headings: Vec<String> =
        first.into_iter().chain(trend.measures.iter().flat_map(headings)).collect();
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
    csv(&headings.iter().map(String::as_str).collect::<Vec<_>>(), rows)
}

fn headings(measure: &TrendMeasure) -> Vec<String> {
    let label = &measure.label;
    let period = if measure.is_over_twelve_months { ", over twelve months" } else { "" };
    match measure.unit {
        TrendUnit::Children => vec![format!("{label}{period}")],
        TrendUnit::Days => vec![format!("{label} in days{period}")],
        TrendUnit::Percent => vec![
            format!("{label}{period}: per cent"),
            format!("{label}: number"),
            format!("{label}: out of"),
        ],
    }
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

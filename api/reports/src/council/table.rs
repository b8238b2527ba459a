//! A report as tables: its figures, and the children behind them.

use permanence_pages::Cell;

use super::figures::{CalculatedReport, Figure};
use super::page::{HIDDEN, NOT_KNOWN};
use super::views::ReportAccess;

/// The columns of [`rows`].
pub(super) const COLUMNS: [&str; 8] =
    ["From", "To", "Group", "Figure", "Count", "Entries", "Team", "Note"];

/// The columns of [`child_rows`].
pub(super) const CHILD_COLUMNS: [&str; 10] = [
    "From",
    "To",
    "Group",
    "Figure",
    "Reference",
    "Name",
    "Team",
    "Looked after since",
    "Reason",
    "Note",
];

const OMITS_CASES: &str = "Without sealed and restricted cases";

pub(super) fn rows(report: &CalculatedReport, access: &ReportAccess) -> Vec<Vec<Cell>> {
    let rows = report.groups.iter().flat_map(|group| {
        let counts = access.counts(group);
        group.figures.iter().zip(counts).map(move |(figure, count)| {
            let missing = if figure.is_known { HIDDEN } else { NOT_KNOWN };
            vec![
                Cell::Day(report.period.from),
                Cell::Day(report.period.to),
                Cell::Text(group.title.clone()),
                Cell::Text(figure.label.clone()),
                count.map_or_else(|| missing.into(), Cell::Number),
                Cell::Text(figure.entries.join(", ")),
                report.team.as_ref().into(),
                note(report, access, figure).into(),
            ]
        })
    });
    rows.collect()
}

fn note(report: &CalculatedReport, access: &ReportAccess, figure: &Figure) -> &'static str {
    match figure.children {
        _ if report.team.is_some() => OMITS_CASES,
        Some(_) if access.rounded => "Rounded up to a multiple of 5",
        _ => "",
    }
}

/// A row for each child behind each figure, as far as the reader may see them.
pub(super) fn child_rows(report: &CalculatedReport, access: &ReportAccess) -> Vec<Vec<Cell>> {
    let mut rows = Vec::new();
    for group in &report.groups {
        for figure in &group.figures {
            rows.extend(access.children(report, figure).into_iter().map(|case| {
                let since = report.looked_after_since.get(&case.id);
                let may_be_earlier = since.is_some_and(|it| it.may_be_earlier);
                vec![
                    Cell::Day(report.period.from),
                    Cell::Day(report.period.to),
                    Cell::Text(group.title.clone()),
                    Cell::Text(figure.label.clone()),
                    Cell::Text(case.reference.clone()),
                    case.full_name().as_str().into(),
                    case.team.as_ref().into(),
                    since.map(|it| it.on).into(),
                    access.reason(report, case.id).unwrap_or_default().into(),
                    if may_be_earlier { "Care may have begun earlier" } else { "" }.into(),
                ]
            }));
        }
    }
    rows
}

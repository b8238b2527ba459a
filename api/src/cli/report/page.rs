//! Writes `permanence report` as an HTML page: the weekly page, then the imported files and their problems.

use permanence_core::care::FactSource;
use permanence_core::weekly::long_date;
use permanence_drift::weekly::page::{PageOne, tally};
use permanence_imports::summary::place;
use permanence_pages::{Document, Text};
use permanence_returns::format::{Format, Table};
use permanence_returns::report::Section;

use super::Report;
use super::sheets::PLANS;

pub(super) fn page(report: &Report, weekly: &PageOne<'_>) -> Document {
    let mut page = weekly.document();
    if !report.typed.dropped.is_empty() {
        page.heading(2, "Notes and answers that are not carried on")
            .list(report.not_carried().map(Text::from).collect());
    }
    if !report.plans.is_empty() {
        let rows = report.plans.iter().map(|it| {
            let [what, how] = report.reading(it);
            [it.text.clone(), what, how, it.rows.to_string()].map(Text::from).to_vec()
        });
        page.heading(2, "How the plans were read").table(&PLANS, rows.collect());
    }
    page.heading(2, "Files").table(&["File", "Up to", "Children", "Rows not used"], files(report));
    if !report.problems.is_empty() {
        let kinds = tally(report.problems.iter().map(|it| {
            let file = it.issue.file.as_deref().filter(|_| it.is_about_file());
            place(file, None, file.and(it.issue.field.as_deref())) + &it.issue.message
        }));
        let rows = kinds
            .into_iter()
            .map(|(problem, count)| vec![count.to_string().into(), problem.into()]);
        page.heading(2, "Problems in the files").table(&["Times", "Problem"], rows.collect());
    }
    page
}

/// The rows that describe the imported tables. They show the tables of children in care and of reviews, and any table of which
/// most rows were not used.
fn files(report: &Report) -> Vec<Vec<Text>> {
    let is_main = |table: Table| {
        let is_like = |main: Table| main.in_source(table.source()) == Some(table);
        table.source() == FactSource::AnnexA || is_like(Table::Episodes) || is_like(Table::Reviews)
    };
    let row = |it: &Section| {
        let table = it.table.filter(|table| Format::get().is_kept(*table))?;
        let day = it.last_day.map_or("not used".to_owned(), long_date);
        let cells = [it.file.clone(), day, it.children.to_string(), it.not_used.to_string()];
        (is_main(table) || it.not_used > it.used).then(|| cells.map(Text::from).to_vec())
    };
    report.tables.iter().filter_map(row).collect()
}

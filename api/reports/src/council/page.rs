//! A report as a page with charts, and as a table.

use permanence_core::calendar::Period;
use permanence_pages::{Bar, Block, Cell, Document, csv};
use permanence_service::CouncilContext;

use super::figures::Calculated;
use super::views::Reader;

/// Shown instead of a number that could identify a child.
const HIDDEN: &str = "fewer than 5, or hidden to protect such a number";

fn period_text(period: Period) -> String {
    let day = |day: chrono::NaiveDate| day.format("%-d %B %Y").to_string();
    format!("{} to {}", day(period.from), day(period.to))
}

/// The report as a page, with a chart for each group of figures.
pub(crate) fn page(context: &CouncilContext, report: &Calculated, reader: &Reader) -> Document {
    let (council, period) = (&context.council.policy().council.name, period_text(report.period));
    let mut document = Document {
        title: format!("{}, {period}", report.title),
        footer: format!("{council}: {}, {period}", report.title),
        blocks: Vec::new(),
    };
    document.heading(1, report.title.clone()).paragraph(format!("{council}, {period}"));
    let mut is_hidden = false;
    for group in &report.groups {
        let counts = reader.counts(group);
        is_hidden |= counts.iter().any(Option::is_none);
        let bars = group.figures.iter().zip(counts);
        let bars = bars.map(|(figure, count)| Bar { label: figure.label.clone(), count });
        document.blocks.push(Block::Chart { title: group.title.clone(), bars: bars.collect() });
        let listed = group.figures.iter().filter(|figure| !figure.entries.is_empty());
        for figure in listed {
            document.paragraph(format!("{}: {}", figure.label, figure.entries.join(", ")));
        }
    }
    if report.groups.is_empty() {
        document.paragraph("The records have nothing to count for this report.");
    }
    if reader.rounded {
        document.paragraph("Numbers of children are rounded up to a multiple of 5.");
    }
    if is_hidden {
        document.paragraph(format!("A figure without a number is {HIDDEN}."));
    }
    document
}

/// The figures of a report as CSV.
pub(crate) fn table(report: &Calculated, reader: &Reader) -> Vec<u8> {
    let rows = report.groups.iter().flat_map(|group| {
        let counts = reader.counts(group);
        group.figures.iter().zip(counts).map(|(figure, count)| {
            let count = count.map_or_else(|| Cell::Text(HIDDEN.to_owned()), Cell::Number);
            vec![
                Cell::Day(report.period.from),
                Cell::Day(report.period.to),
                Cell::Text(group.title.clone()),
                Cell::Text(figure.label.clone()),
                count,
                Cell::Text(figure.entries.join(", ")),
            ]
        })
    });
    csv(&["From", "To", "Group", "Figure", "Count", "Entries"], rows)
}

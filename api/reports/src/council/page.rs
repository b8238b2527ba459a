//! A report as a page with charts.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_cases::record::Case;
use permanence_core::calendar::Period;
use permanence_core::contract::code::is_median;
use permanence_pages::{Bar, Block, Document, Run, Text};
use permanence_panel::sittings::page::date_text;
use permanence_service::CouncilContext;

use super::figures::{CalculatedReport, Figure, Group, Note};
use super::views::ReportAccess;

/// Shown instead of a number that could identify a child.
pub(super) const HIDDEN: &str = "fewer than 5, or hidden to protect such a number";

pub(super) const NOT_KNOWN: &str = "not known";

/// Maximum number of days or months that a sentence lists. If there are more, it lists the latest.
const MAX_LISTED: usize = 12;

fn period_text(period: Period) -> String {
    format!("{} to {}", date_text(period.from), date_text(period.to))
}

/// The report as a page: its figures, what people wrote for it, and the children if the reader is to get their names.
pub(crate) fn page(
    context: &CouncilContext,
    report: &CalculatedReport,
    access: &ReportAccess,
) -> Document {
    let (council, period) = (&context.council.policy().council.name, period_text(report.period));
    let mark = if access.listed && !access.cases.is_empty() { "Confidential. " } else { "" };
    let title = match &report.team {
        Some(team) => format!("{}: team {team}", report.title),
        None => report.title.clone(),
    };
    let mut document = Document {
        title: format!("{title}, {period}"),
        footer: format!("{mark}{council}: {title}, {period}"),
        blocks: Vec::new(),
    };
    let mut opening = format!("{council}, {period}");
    if !report.recipients.is_empty() {
        opening.push_str(&format!("\nFor: {}", report.recipients.join(", ")));
    }
    document.heading(1, title).paragraph(opening);
    for remark in &report.remarks {
        document.paragraph(remark.as_str());
    }
    let mut is_hidden = false;
    for group in &report.groups {
        let counts = access.counts(group);
        is_hidden |=
            group.figures.iter().zip(&counts).any(|(it, count)| it.is_known && count.is_none());
        figures(&mut document, report, group, counts);
    }
    let notes: Vec<&Note> = access.notes(report).collect();
    written(&mut document, &notes, access);
    // A report with written notes needs no list of children, because the notes name them.
    if access.listed && report.notes.is_empty() {
        for figure in report.groups.iter().flat_map(|group| &group.figures) {
            children(&mut document, report, figure, access);
        }
    }
    if report.groups.is_empty() {
        document.paragraph("The records have nothing to count for this report.");
    }
    if access.listed && !access.all && !access.cases.is_empty() {
        document.paragraph("Only the children whose cases you may read are named.");
    }
    if access.rounded {
        document.paragraph("Numbers of children are rounded up to a multiple of 5.");
    }
    if is_hidden {
        document.paragraph(format!("A figure without a number is {HIDDEN}."));
    }
    document
}

/// Writes a group of figures: as a chart if they are comparable counts, and otherwise as sentences.
fn figures(
    document: &mut Document,
    report: &CalculatedReport,
    group: &Group,
    counts: Vec<Option<u64>>,
) {
    let all = group.figures.iter().zip(counts);
    let (mut bars, mut others): (Vec<_>, Vec<_>) = all
        .partition(|(figure, _)| !figure.is_list && !is_median(&figure.code) && !figure.is_ratio());
    let has_title = group.title != report.title;
    if others.is_empty() && bars.len() > 1 && bars.iter().any(|(_, count)| *count != Some(0)) {
        let title = if has_title { group.title.clone() } else { "Figures".to_owned() };
        let bars =
            bars.iter().map(|(figure, count)| Bar { label: figure.label.clone(), count: *count });
        document.blocks.push(Block::Chart { title, bars: bars.collect() });
    } else if has_title && others.is_empty() && bars.iter().all(|(_, count)| *count == Some(0)) {
        document.paragraph(Text::bold(&group.title)).paragraph("None.");
    } else {
        if has_title {
            document.paragraph(Text::bold(&group.title));
        }
        bars.append(&mut others);
        others = bars;
    }
    for (figure, count) in others {
        let value = match count {
            _ if !figure.entries.is_empty() => entries_text(&figure.entries),
            _ if !figure.is_known => NOT_KNOWN.to_owned(),
            Some(0) if figure.is_list => "none".to_owned(),
            Some(count) => count.to_string(),
            None => "not shown".to_owned(),
        };
        document.paragraph(format!("{}: {value}", figure.label));
    }
}

/// A list of days, months or other entries in words.
fn entries_text(entries: &[String]) -> String {
    let in_words = |entry: &String| {
        let month = || format!("{entry}-01").parse::<NaiveDate>().ok();
        let month = || Some(month()?.format("%B %Y").to_string());
        entry.parse().ok().map(date_text).or_else(month).unwrap_or_else(|| entry.clone())
    };
    let left_out = entries.len().saturating_sub(MAX_LISTED);
    let last = entries.iter().skip(left_out).map(in_words).join(", ");
    match left_out {
        0 => last,
        _ => format!("{} in all, the last of them {last}", entries.len()),
    }
}

/// Writes the notes, grouped under their subjects in order of first occurrence.
fn written(document: &mut Document, notes: &[&Note], access: &ReportAccess) {
    for subject in notes.iter().map(|note| note.subject.as_str()).unique() {
        document.heading(2, subject);
        for note in notes.iter().filter(|note| note.subject == subject) {
            let child = note.case_id.and_then(|id| access.cases.get(&id)).map(child_text);
            let on = Some(date_text(note.written_on));
            let lead = [child, on, note.written_by.clone()].into_iter().flatten().join(", ");
            let mut text = Text::bold(&lead);
            text.0.push(Run::Break);
            text.0.extend(Text::from(note.text.as_str()).0);
            document.paragraph(text);
        }
    }
}

fn children(
    document: &mut Document,
    report: &CalculatedReport,
    figure: &Figure,
    access: &ReportAccess,
) {
    let cases = access.children(report, figure);
    if cases.is_empty() {
        return;
    }
    let row = |case: &Case| {
        let since = report.looked_after_since.get(&case.id).map(|start| {
            format!(
                "{}{}",
                date_text(start.on),
                if start.may_be_earlier { " or earlier" } else { "" }
            )
        });
        let mut row = vec![child_text(case), since.unwrap_or_default()];
        row.extend(access.reason(report, case.id).map(str::to_owned));
        row.into_iter().map(Text::from).collect::<Vec<Text>>()
    };
    let mut head = vec!["Child", "Looked after since"];
    head.extend(report.reasons.as_ref().map(|_| "Reason"));
    document.heading(2, figure.label.clone()).table(&head, cases.into_iter().map(row).collect());
}

fn child_text(case: &Case) -> String {
    match (&case.given_name, &case.family_name) {
        (None, None) => case.reference.clone(),
        _ => format!("{} ({})", case.full_name(), case.reference),
    }
}

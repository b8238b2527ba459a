//! Writes `permanence report` as tables, for a workbook or a CSV file.

use permanence_core::code::camel;
use permanence_core::rulebook::Clause;
use permanence_core::weekly::{Rank, long_date};
use permanence_drift::weekly::changes::{Change, Changes};
use permanence_drift::weekly::lists::{ListKind, MissingFact, Row};
use permanence_drift::weekly::page::PageOne;
use permanence_drift::weekly::sheet::{self, KNOWN_AS, SheetWriter, number, text};
use permanence_drift::weekly::words::{ORDER_OF_WAITING, cited};
use permanence_imports::summary::TableSummary;
use permanence_pages::{Cell, Sheet};

use super::typed::sheets as typed;
use super::typed::{FACT, VALUE};
use super::{Problem, Report, memory, news, snapshot};

/// The sheets with the children of the weekly page.
pub(super) const NAMED: [&str; 3] = ["Action now", "Waiting longest", "Questions"];
pub(super) const ABOUT: &str = "About";
pub(super) const AS_OF: &str = "As of";
pub(super) const DATA_UP_TO: &str = "Data up to";
pub(super) const EXPECTED_FORM: &str = "Expected form";
pub(super) const PLANS: [&str; 4] = ["Text in the files", "Read as", "How", "Rows"];

/// The headings of the columns that the report itself fills in a list of children.
pub(super) fn headings() -> impl Iterator<Item = &'static str> {
    sheet::headings().chain([FACT, EXPECTED_FORM])
}

pub(super) fn all(report: &Report, page: &PageOne<'_>) -> serde_json::Result<Vec<Sheet>> {
    let (lists, [action, longest, asked]) = (&report.lists, NAMED);
    let writer =
        SheetWriter { lists, policy: &report.policy, names: report.names, changes: page.changes };
    let for_notes = |name: &'static str, list: ListKind, rows: Vec<Row<'_>>| {
        let mut sheet = writer.list(name, list, &rows);
        sheet.head.extend(typed::HEAD);
        for (cells, row) in sheet.rows.iter_mut().zip(rows) {
            // All warnings of a child who waits too long are accepted as one delay. In the other lists, only the first reason
            // of a row can be accepted.
            let reasons = if name == longest { row.reasons().collect() } else { vec![row.main] };
            cells.extend(typed::cells(report, row.child, &reasons));
        }
        sheet
    };
    let mut sheets = vec![
        for_notes(action, ListKind::Overdue, lists.duties()),
        for_notes(longest, ListKind::WaitingLongest, lists.waiting()),
        for_notes(asked, ListKind::Questions, lists.rows(ListKind::Questions)),
        writer.list("Tracker", ListKind::Tracker, &lists.rows(ListKind::Tracker)),
        writer.list("Due soon", ListKind::DueSoon, &lists.rows(ListKind::DueSoon)),
        missing(report),
        missing_by_child(report, &writer),
        problems(report),
        clauses(page),
        about(report, page),
    ];
    sheets.extend(page.changes.map(|it| changes(report, it)));
    sheets.extend([
        typed::accepted(report),
        plans(report),
        snapshot::sheet(&lists.snapshot()),
        typed::notes(report),
        typed::not_carried(report),
    ]);
    sheets.push(memory::sheet(&report.typed, report.earlier.as_ref(), &sheets)?);
    Ok(sheets)
}

fn changes(report: &Report, changes: &Changes<'_>) -> Sheet {
    let row = |it: &Change<'_>| {
        vec![
            text(it.reference),
            it.child.and_then(|it| it.case.team.as_ref()).into(),
            text(it.cause.label()),
            text(&it.detail),
            report.name_of(it.child),
        ]
    };
    Sheet {
        name: "Changes",
        head: vec!["Reference", "Team", "Change", "What happened", KNOWN_AS],
        rows: changes.all.iter().map(row).collect(),
    }
}

fn plans(report: &Report) -> Sheet {
    let rows = report.plans.iter().map(|it| {
        let [what, how] = report.reading(it);
        vec![text(&it.text), text(&what), text(&how), number(Some(it.rows))]
    });
    Sheet { name: "Plans", head: PLANS.to_vec(), rows: rows.collect() }
}

/// The children who need action, with headings for programs.
pub(super) fn csv(report: &Report, page: &PageOne<'_>) -> Vec<u8> {
    let (lists, [name, ..]) = (&report.lists, NAMED);
    let writer = SheetWriter { lists, policy: &report.policy, names: None, changes: page.changes };
    let sheet = writer.list(name, ListKind::Overdue, &lists.rows(ListKind::Overdue));
    let head: Vec<String> =
        sheet.head.iter().map(|it| camel(&it.to_lowercase().replace(' ', "_"))).collect();
    permanence_pages::csv(&head.iter().map(String::as_str).collect::<Vec<_>>(), sheet.rows)
}

fn missing(report: &Report) -> Sheet {
    let row = |fact: &MissingFact| {
        vec![
            text(&fact.description),
            number(Some(fact.with_missing_data())),
            text(&fact.remedy),
            text(&cited(&fact.clauses)),
            text(&fact.name),
        ]
    };
    let head =
        vec!["What is missing", "Children", "What would settle it", "Clauses not checked", "Fact"];
    let facts = report.lists.missing.iter().filter(|it| it.with_missing_data() > 0);
    Sheet { name: "Missing data", head, rows: facts.map(row).collect() }
}

fn missing_by_child(report: &Report, writer: &SheetWriter<'_>) -> Sheet {
    let table = |rows: &[Row<'_>]| writer.reasons("Missing data by child", rows);
    let mut sheet = table(&[]);
    // With these columns the sheet can be filled in and imported.
    sheet.head.extend([FACT, EXPECTED_FORM, VALUE]);
    for fact in &report.lists.missing {
        let mut rows = report.lists.lacking(ListKind::MissingData, &fact.name);
        let is_open = |row: &Row<'_>| {
            report.typed.answers().all(|it| (it.0, it.1) != (&row.child.case.reference, &fact.name))
        };
        rows.retain(|row| row.is_missing(&fact.name) && is_open(row));
        for mut row in table(&rows).rows {
            let form = fact.expected_form.as_ref().unwrap_or(&fact.remedy);
            row.extend([text(&fact.name), text(form), Cell::Empty]);
            sheet.rows.push(row);
        }
    }
    for (reference, fact, value) in report.typed.answers() {
        let case = report.child(reference).map(|it| &it.case);
        let known = |heading: &&str| match *heading {
            "Reference" => text(reference),
            KNOWN_AS => report.name_of(report.child(reference)),
            "Team" => case.and_then(|it| it.team.as_ref()).into(),
            "Social worker" => case.and_then(|it| it.social_worker.as_ref()).into(),
            "Reason" => text("Answered. To take the answer back, clear its value."),
            FACT => text(fact),
            VALUE => typed::cell(value),
            _ => Cell::Empty,
        };
        sheet.rows.push(sheet.head.iter().map(known).collect());
    }
    sheet
}

fn problems(report: &Report) -> Sheet {
    let row = |Problem { issue, reference }: &Problem| {
        vec![
            issue.file.as_ref().into(),
            number(issue.line),
            issue.field.as_ref().into(),
            reference.as_ref().into(),
            text(&report.label(Some(&issue.severity))),
            text(&issue.message),
            text(&report.label(Some(&issue.action))),
        ]
    };
    Sheet {
        name: "Problems in the files",
        head: vec!["File", "Row", "Column", "Reference", "Severity", "Problem", "What was done"],
        rows: report.problems.iter().map(row).collect(),
    }
}

fn clauses(page: &PageOne<'_>) -> Sheet {
    let lists = [ListKind::Tracker, ListKind::Overdue, ListKind::DueSoon, ListKind::MissingData];
    let row = |it: &Clause| vec![text(it.id.as_str()), text(&it.says), text(&it.at)];
    let rows = page.clauses(&lists).iter().map(row).collect();
    Sheet { name: "Clauses", head: vec!["Clause", "What it says", "Source"], rows }
}

fn about(report: &Report, page: &PageOne<'_>) -> Sheet {
    let lists = &report.lists;
    let mut rows = vec![
        ("Council", text(report.council_name())),
        (AS_OF, Cell::Day(lists.window.as_of)),
        (DATA_UP_TO, lists.known_to().into()),
        ("Due soon means by", Cell::Day(lists.window.last_day())),
        ("Children checked", number(Some(lists.checked()))),
        ("Order", text(Rank::RULE)),
        ("Waiting longest", text(ORDER_OF_WAITING)),
    ];
    rows.extend(lists.stages().map(|(stage, count)| (stage.label(), number(Some(count)))));
    rows.extend(page.figures().into_iter().map(|(name, count, _)| (name, number(Some(count)))));
    rows.extend(page.changes.map(|it| ("Changes", text(&news(it)))));
    rows.extend(lists.not_checked().map(|line| ("Not checked", text(&line))));
    let warnings = page.cautions.iter().cloned().chain(report.not_carried());
    rows.extend(warnings.map(|line| ("Warning", text(&line))));
    let files = report.tables.iter().map(|table| {
        let day = table.last_day.map(|day| format!("; up to {}", long_date(day)));
        format!("{}{}", TableSummary::from(table.clone()), day.unwrap_or_default())
    });
    rows.extend(files.map(|line| ("File", text(&line))));
    let figures = page.figures();
    let earlier = |name: &str| number(figures.iter().find(|it| it.0 == name).and_then(|it| it.2));
    let rows =
        rows.into_iter().map(|(name, value)| vec![text(name), value, earlier(name)]).collect();
    Sheet { name: ABOUT, head: vec!["Item", "Value", "In the last report"], rows }
}

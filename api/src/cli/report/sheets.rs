//! The report as tables, for a workbook or a CSV file.

use permanence_core::Certainty;
use permanence_core::code::camel;
use permanence_core::rulebook::Clause;
use permanence_core::weekly::{Progress, Rank, WaitState, length, long_date};
use permanence_drift::weekly::changes::{Change, Changes};
use permanence_drift::weekly::lists::{ListKind, MissingFact, Row};
use permanence_drift::weekly::page::PageOne;
use permanence_drift::weekly::words::{Basis, ORDER_OF_WAITING, cited, further, plan};
use permanence_imports::summary::TableSummary;
use permanence_pages::{Cell, Sheet};

use super::typed::sheets::{self as typed, KNOWN_AS};
use super::typed::{FACT, VALUE};
use super::{Problem, Report, memory, news, snapshot};

/// The sheets with the children of the weekly page.
pub(super) const NAMED: [&str; 3] = ["Action now", "Waiting longest", "Questions"];
/// The last column that says who the child is.
pub(super) const AGE: &str = "Age";
pub(super) const ABOUT: &str = "About";
pub(super) const AS_OF: &str = "As of";
pub(super) const DATA_UP_TO: &str = "Data up to";
pub(super) const EXPECTED_FORM: &str = "Expected form";
pub(super) const PLANS: [&str; 4] = ["Text in the files", "Read as", "How", "Rows"];

/// A column of a list of children: its heading, and the cell of a row.
type Column = (&'static str, fn(&Report, &Row<'_>) -> Cell);

const CHILD: [Column; 6] = [
    ("Reference", |_, row| text(&row.child.case.reference)),
    (AGE, |report, row| number(row.child.situation.age(report.lists.window.as_of))),
    ("Legal status", |report, row| {
        text(&report.label(row.child.situation.legal_status.as_ref().map(|it| it.as_str())))
    }),
    ("Placement", |report, row| {
        text(&report.label(row.child.situation.placement.as_ref().map(|it| it.as_str())))
    }),
    ("Team", |_, row| row.child.case.team.as_ref().into()),
    ("Social worker", |_, row| row.child.case.social_worker.as_ref().into()),
];
const REASON: Column = ("Reason", |_, row| text(&row.main.message));
const CLAUSES: Column = ("Clauses", |_, row| text(&cited(&row.main.clauses)));
const BASIS: Column = ("Basis", |_, row| text(Basis::of(row.main).label()));
const DUE: Column = ("Due on", |_, row| row.main.due_on.into());
const DAYS: Column =
    ("Days overdue", |report, row| number(row.main.days_overdue(report.lists.window.as_of)));
const CERTAINTY: Column = ("Certainty", |_, row| {
    text(if row.main.certainty == Certainty::AtLeast { "At least this long" } else { "Certain" })
});
const STEP: Column =
    ("Next step", |report, row| report.lists.step(row.child, row.main).map(|it| &it.text).into());
const OWNER: Column = ("Owner", |report, row| {
    text(&report.label(report.lists.step(row.child, row.main).map(|it| it.owner.as_str())))
});
const FURTHER: Column = ("Further reasons", |_, row| text(&further(row).join(" ")));
const KNOWN_TO: Column =
    ("Data up to", |_, row| row.main.known_to.or(row.child.situation.known_to).into());

const STAGE: Column = ("Stage", |_, row| of_stage(row, |it| text(it.stage.label())));
const SINCE: Column = ("In stage since", |_, row| of_stage(row, |it| it.known_since().into()));
const TIME: Column = ("Time in stage", |report, row| {
    of_stage(row, |it| {
        let bound = if it.may_be_later { "up to " } else { "" };
        let time = it.since.map(|day| length(day, report.lists.window.as_of));
        time.map(|time| format!("{bound}{time}")).as_ref().into()
    })
});
const IN_CARE: Column = ("In care since", |_, row| of_stage(row, |it| it.in_care_since.into()));
const PLAN: Column = ("Plan", |report, row| {
    of_stage(row, |it| text(&plan(it, report.policy.dictionary().vocabulary())))
});
const REVIEW: Column = ("Last review", |_, row| of_stage(row, |it| it.last_review_on.into()));
const PROGRESS: [Column; 5] = [STAGE, SINCE, IN_CARE, PLAN, REVIEW];
const WAIT: [Column; 3] = [
    ("Without a permanent home", |_, row| {
        row.child.tracked.wait.as_ref().map(|it| &it.words).into()
    }),
    ("Days without", |_, row| number(row.child.tracked.wait.as_ref().map(|it| it.days))),
    ("Permanent home", |_, row| {
        text(match row.child.tracked.state() {
            _ if row.child.tracked.is_settled() => "Yes",
            Some(WaitState::HasHome) => "Has a home, but still waits",
            Some(WaitState::Unconfirmed) => "To be confirmed",
            Some(WaitState::Independent) => "Preparing for independence",
            _ => "No",
        })
    }),
];

/// The headings of the columns that the report itself fills in a list of children.
pub(super) fn headings() -> impl Iterator<Item = &'static str> {
    let single = [REASON, CLAUSES, BASIS, DUE, DAYS, CERTAINTY, STEP, OWNER, FURTHER, KNOWN_TO];
    let columns = CHILD.into_iter().chain(single).chain(PROGRESS).chain(WAIT).map(|it| it.0);
    columns.chain(["New", "Rank", KNOWN_AS, FACT, EXPECTED_FORM])
}

pub(super) fn all(report: &Report, page: &PageOne<'_>) -> serde_json::Result<Vec<Sheet>> {
    let (lists, [_, longest, asked]) = (&report.lists, NAMED);
    let list = |name, rows: &[Row<'_>], columns: &[&[Column]]| {
        children(report, name, rows, &columns.concat())
    };
    let (duties, waiting) = (lists.duties(), lists.waiting());
    let [questions, in_care, due] =
        [ListKind::Questions, ListKind::Tracker, ListKind::DueSoon].map(|it| lists.rows(it));
    // The warnings of a row are one wait. In any other row, only the delay of its first reason can be accepted.
    let for_notes = |mut sheet: Sheet, rows: &[Row<'_>], more: &[Column]| {
        sheet.head.extend(more.iter().map(|(heading, _)| *heading).chain(typed::HEAD));
        for (cells, row) in sheet.rows.iter_mut().zip(rows) {
            let reasons =
                if sheet.name == longest { row.reasons().collect() } else { vec![row.main] };
            cells.extend(more.iter().map(|(_, cell)| cell(report, row)));
            cells.extend(typed::cells(report, row.child, &reasons));
        }
        with_names(report, sheet, rows)
    };
    let soon = [REASON, DUE, STEP, OWNER, BASIS, CLAUSES, FURTHER, KNOWN_TO];
    let tracker = [STAGE, TIME, PLAN, STEP, OWNER, SINCE, IN_CARE, REVIEW, FURTHER];
    let of_waiting =
        list(longest, &waiting, &[&[REASON, STEP, OWNER], &PROGRESS, &[CLAUSES, FURTHER]]);
    let of_questions = list(asked, &questions, &[&[REASON, STEP, OWNER], &PROGRESS]);
    let mut sheets = vec![
        for_notes(action(report, page, &duties), &duties, &[]),
        for_notes(with_new(page, of_waiting, &waiting), &waiting, &WAIT),
        for_notes(with_new(page, of_questions, &questions), &questions, &[]),
        with_names(report, list("Tracker", &in_care, &[&tracker, &WAIT]), &in_care),
        with_names(report, list("Due soon", &due, &[&soon, &PROGRESS]), &due),
        missing(report),
        missing_by_child(report),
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

fn with_new(page: &PageOne<'_>, mut sheet: Sheet, rows: &[Row<'_>]) -> Sheet {
    sheet.head.push("New");
    for (cells, row) in sheet.rows.iter_mut().zip(rows) {
        let is_new =
            page.changes.is_some_and(|all| row.reasons().any(|it| all.is_new(row.child, it)));
        cells.push(text(if is_new { "New" } else { "" }));
    }
    sheet
}

fn with_names(report: &Report, mut sheet: Sheet, rows: &[Row<'_>]) -> Sheet {
    if let Some(style) = report.names {
        sheet.head.insert(1, KNOWN_AS);
        sheet
            .rows
            .iter_mut()
            .zip(rows)
            .for_each(|(cells, row)| cells.insert(1, style.of(row.child).as_ref().into()));
    }
    sheet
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
    let sheet = action(report, page, &report.lists.rows(ListKind::Overdue));
    let head: Vec<String> =
        sheet.head.iter().map(|it| camel(&it.to_lowercase().replace(' ', "_"))).collect();
    permanence_pages::csv(&head.iter().map(String::as_str).collect::<Vec<_>>(), sheet.rows)
}

fn action(report: &Report, page: &PageOne<'_>, rows: &[Row<'_>]) -> Sheet {
    let columns = [REASON, DAYS, DUE, STEP, OWNER, BASIS, CLAUSES, FURTHER, CERTAINTY, KNOWN_TO];
    let [name, ..] = NAMED;
    let mut sheet =
        with_new(page, children(report, name, rows, &[&columns[..], &PROGRESS].concat()), rows);
    // With it a reader can restore the order after sorting.
    let at = CHILD.len() + columns.len();
    sheet.head.insert(at, "Rank");
    sheet.rows.iter_mut().zip(1..).for_each(|(row, rank)| row.insert(at, Cell::Number(rank)));
    sheet
}

fn of_stage(row: &Row<'_>, cell: impl Fn(&Progress) -> Cell) -> Cell {
    row.child.tracked.progress.as_ref().map_or(Cell::Empty, cell)
}

fn children(report: &Report, name: &'static str, rows: &[Row<'_>], columns: &[Column]) -> Sheet {
    let columns = || CHILD.iter().chain(columns);
    let cells = |row: &Row<'_>| columns().map(|(_, cell)| cell(report, row)).collect();
    let head = columns().map(|(heading, _)| *heading).collect();
    Sheet { name, head, rows: rows.iter().map(cells).collect() }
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

fn missing_by_child(report: &Report) -> Sheet {
    let table =
        |rows: &[Row<'_>]| children(report, "Missing data by child", rows, &[REASON, DUE, CLAUSES]);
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

fn text(text: &str) -> Cell {
    Cell::from(text)
}

fn number(number: Option<impl TryInto<u64>>) -> Cell {
    number.and_then(|it| it.try_into().ok()).map_or(Cell::Empty, Cell::Number)
}

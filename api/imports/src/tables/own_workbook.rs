//! Recognises the sheets of the workbook that `permanence report` writes.
//! Staff can fill in missing facts there and import the workbook; its other sheets are then skipped without an error.

use permanence_returns::format::Table;
use permanence_returns::plain::Sheet;
use permanence_returns::report::{Action, Issue, Rule, Severity};

use crate::report::Line;

const OF_CHILDREN: &[&str] = &["Reference", "Age", "Legal status", "Placement", "Social worker"];

/// The name of each sheet, and headings that a council's own sheet of that name is unlikely to have.
const SHEETS: [(&str, &[&str]); 18] = [
    ("Action now", OF_CHILDREN),
    ("Waiting longest", OF_CHILDREN),
    ("Questions", OF_CHILDREN),
    ("Tracker", &["Reference", "Time in stage", "Further reasons"]),
    ("Due soon", OF_CHILDREN),
    ("No longer in the files", OF_CHILDREN),
    ("Missing data by child", OF_CHILDREN),
    ("Missing data", &["What is missing", "What would settle it"]),
    ("Problems in the files", &["Severity", "What was done"]),
    ("Clauses", &["Clause", "What it says"]),
    ("About", &["Item", "In the last report"]),
    ("Changes", &["Reference", "Change", "What happened"]),
    ("Plans", &["Text in the files", "Read as"]),
    ("Accepted", &["Reference", "Accepted until", "Matter"]),
    ("Notes", &["Reference", "Note", "Who", "By when"]),
    ("Not carried on", &["What was typed"]),
    ("For next week", &["Reference", "Topic", "Matter"]),
    ("Remembered", &["Do not edit: --since reads it"]),
];

pub(super) fn has_sheet(name: Option<&str>, headings: &[String]) -> bool {
    SHEETS.iter().any(|(own, marks)| {
        name == Some(own) && marks.iter().all(|mark| headings.iter().any(|it| it == mark))
    })
}

/// The warning for a skipped sheet into which people have typed something.
pub(super) fn left_behind(sheet: &Sheet) -> Option<Line> {
    let advice = match sheet.name.as_deref().filter(|_| !sheet.rows.is_empty())? {
        "Accepted" => {
            "Accepted delays are not imported. Have managers accept them again.".to_owned()
        }
        "Notes" => format!(
            "Notes are imported only with a mapping to the table {}.",
            Table::Actions.name()
        ),
        _ => return None,
    };
    let issue = Issue::of_file(&sheet.title(), Rule::TableNotKept, Action::TableNotKept);
    let message = format!("{advice} Rows: {}.", sheet.rows.len());
    Some(
        Line::from(Issue { severity: Severity::Warning, ..issue })
            .saying("sheet_not_imported", &message),
    )
}

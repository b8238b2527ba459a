//! Writes what was typed into this week's workbook.

use itertools::Itertools as _;
use permanence_core::weekly::Reason;
use permanence_drift::weekly::lists::Entry;
use permanence_drift::weekly::notes::{Delay, Note};
use permanence_drift::weekly::sheet::KNOWN_AS;
use permanence_pages::{Cell, Sheet};

use super::settle::reasons;
use super::{BY, DroppedValue, FORMER_DATE, MATTER, NOTE, NOTED_ON, REFERENCE, UNTIL, WHO};
use crate::cli::report::Report;

/// The last columns of each list that takes notes.
pub(in crate::cli::report) const HEAD: [&str; 5] = [NOTE, UNTIL, MATTER, WHO, BY];
pub(in crate::cli::report) const NOT_CARRIED: &str = "Not carried on";
pub(super) const LATE: &str = "Late";

/// The cells under [`HEAD`] of a row that is about these reasons.
pub(in crate::cli::report) fn cells(
    report: &Report,
    child: &Entry,
    reasons: &[&Reason],
) -> [Cell; 5] {
    let note = report.notes.get(&child.case.reference).cloned().unwrap_or_default();
    let matters = reasons.iter().map(|it| &it.matter).join(", ");
    [
        note.text.as_str().into(),
        Cell::Empty,
        matters.as_str().into(),
        note.who.as_str().into(),
        note.by.into(),
    ]
}

pub(in crate::cli::report) fn accepted(report: &Report) -> Sheet {
    let row = |delay: &Delay| {
        let child = report.child(&delay.reference);
        let why = reasons(delay, child).iter().map(|it| &it.message).join(" ");
        let name = report.names.map(|_| report.name_of(child));
        let rest = [
            child.and_then(|it| it.case.team.as_ref()).into(),
            if why.is_empty() { "This week's files do not show it." } else { &why }.into(),
            delay.text.as_str().into(),
            delay.accepted_until.into(),
            delay.matters.iter().join(", ").as_str().into(),
            Cell::Day(delay.on),
            delay.accepted_until.into(),
        ];
        [Cell::from(delay.reference.as_str())].into_iter().chain(name).chain(rest).collect()
    };
    let rest = ["Team", "Reason", NOTE, UNTIL, MATTER, NOTED_ON, FORMER_DATE];
    let head = [REFERENCE].into_iter().chain(report.names.map(|_| KNOWN_AS)).chain(rest).collect();
    let rows = report.delays.iter().sorted_by_key(|it| it.accepted_until).map(row).collect();
    Sheet { name: "Accepted", head, rows }
}

/// Every child's note, the earliest day first.
pub(in crate::cli::report) fn notes(report: &Report) -> Sheet {
    let row = |(reference, note): (&String, &Note)| {
        let child = report.child(reference);
        let is_late = note.is_late(report.lists.window.as_of);
        vec![
            reference.as_str().into(),
            report.name_of(child),
            child.and_then(|it| it.case.team.as_ref()).into(),
            note.text.as_str().into(),
            note.who.as_str().into(),
            note.by.into(),
            if is_late { "Late" } else { "" }.into(),
        ]
    };
    let all = report.notes.iter().sorted_by_key(|(_, it)| (it.by.is_none(), it.by));
    let head = vec![REFERENCE, KNOWN_AS, "Team", NOTE, WHO, BY, LATE];
    Sheet { name: "Notes", head, rows: all.map(row).collect() }
}

pub(in crate::cli::report) fn not_carried(report: &Report) -> Sheet {
    let row = |it: &DroppedValue| {
        [&it.key.0, &it.key.1.heading(), &it.text, &it.why, &it.place]
            .map(|it| it.as_str().into())
            .to_vec()
    };
    let head = vec!["Child", "Column", "What was typed", "Why it is not carried on", "Where"];
    Sheet { name: NOT_CARRIED, head, rows: report.typed.dropped.iter().map(row).collect() }
}

/// A typed value as a cell: a day is a date, and all else is text.
pub(in crate::cli::report) fn cell(text: &str) -> Cell {
    text.parse().map_or_else(|_| text.into(), Cell::Day)
}

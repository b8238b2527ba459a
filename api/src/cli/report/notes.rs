//! Reads and checks the columns "Note" and "Accepted until" of last week's workbook, and writes them into this week's.

use std::path::Path;

use calamine::{Data, DataType as _, Range};
use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::weekly::Reason;
use permanence_core::{Certainty, Code};
use permanence_drift::weekly::lists::{Entry, Weekly};
use permanence_drift::weekly::notes::{Note, latest_review_date};
use permanence_drift::weekly::snapshot::Topic;
use permanence_drift::weekly::words::why_not_accepted;
use permanence_pages::{Cell, Sheet};
use permanence_returns::plain::Dates;

use super::Report;

/// The last columns of each sheet that takes notes.
pub(super) const HEAD: [&str; 3] = [NOTE, UNTIL, MATTER];
const NOTE: &str = "Note";
const UNTIL: &str = "Accepted until";
const MATTER: &str = "Matter";
const REFERENCE: &str = "Reference";
const NOTED_ON: &str = "Noted on";
/// It shows whether someone has changed the date in their copy.
const FORMER_DATE: &str = "Date in this report";

/// A note as someone wrote it.
pub(super) struct Written {
    pub note: Note,
    /// Its sheet and row.
    place: String,
    has_bad_date: bool,
    /// Whether an earlier report has already used it.
    is_carried: bool,
    /// Whether someone has set, changed or cleared its date since the last report.
    is_edited: bool,
    /// Whether another copy of the workbook accepts the same delay for longer.
    is_contested: bool,
}

impl Written {
    pub(super) fn carried(note: Note) -> Self {
        Self {
            note,
            place: "the earlier page".to_owned(),
            has_bad_date: false,
            is_carried: true,
            is_edited: false,
            is_contested: false,
        }
    }

    pub(super) fn in_file(self, file: Option<&Path>) -> Self {
        let file = file.map(|it| format!("{}, ", it.display())).unwrap_or_default();
        Self { place: file + &self.place, ..self }
    }

    fn has_row_of(&self, other: &Self) -> bool {
        (&self.note.reference, &self.note.matters) == (&other.note.reference, &other.note.matters)
    }

    /// The note, without its date if that accepts nothing.
    pub(super) fn checked(&self, as_of: NaiveDate) -> Note {
        let accepted_until =
            self.note.accepted_until.filter(|day| *day > as_of && self.fault(as_of).is_none());
        Note { accepted_until, ..self.note.clone() }
    }

    fn fault(&self, as_of: NaiveDate) -> Option<&'static str> {
        match self.note.accepted_until {
            _ if self.note.reference.is_empty() || self.note.matters.is_empty() => Some(
                "The row lacks its Reference or its Matter. Write the note in a row that has both.",
            ),
            _ if self.has_bad_date => Some("Accepted until is not a date such as 31/03/2026."),
            Some(day) if day > latest_review_date(as_of) => {
                Some("Accepted until must be at most a year ahead.")
            }
            Some(day) if day <= self.note.on || (day <= as_of && !self.is_carried) => {
                Some("Accepted until has already passed.")
            }
            Some(_) if self.note.text.is_empty() => {
                Some("Note must say why the delay is accepted.")
            }
            _ => None,
        }
    }
}

/// The notes of a sheet. Columns are found by their headings, because people move them and add rows above.
pub(super) fn read(name: &str, sheet: &Range<Data>, on: NaiveDate) -> Vec<Written> {
    let place = |row: &[Data], heading: &str| {
        row.iter().position(|it| {
            it.get_string().is_some_and(|it| it.trim().eq_ignore_ascii_case(heading))
        })
    };
    let mut rows = sheet.rows().zip(sheet.start().map_or(0, |(row, _)| row) + 1..);
    let Some((head, _)) = rows
        .find(|(row, _)| place(row, UNTIL).or(place(row, NOTE).and(place(row, MATTER))).is_some())
    else {
        return Vec::new();
    };
    let written = |(row, number): (&[Data], u32)| {
        let cell = |heading| row.get(place(head, heading)?);
        let text =
            |heading| cell(heading).map(|it| it.to_string().trim().to_owned()).unwrap_or_default();
        let (accepted_until, noted_on) = (cell(UNTIL).and_then(day), cell(NOTED_ON).and_then(day));
        let has_date = !text(UNTIL).is_empty();
        let matters = text(MATTER).split(',').filter_map(|it| Code::new(it.trim()).ok()).collect();
        let note = Note {
            reference: text(REFERENCE),
            matters,
            text: text(NOTE),
            on: noted_on.unwrap_or(on).min(on),
            accepted_until,
        };
        (has_date || !note.text.is_empty()).then(|| Written {
            note,
            place: format!("sheet {name}, row {number}"),
            has_bad_date: has_date && accepted_until.is_none(),
            is_carried: noted_on.is_some(),
            is_edited: match cell(FORMER_DATE) {
                Some(former) => day(former) != accepted_until,
                None => has_date || noted_on.is_some(),
            },
            is_contested: false,
        })
    };
    rows.filter_map(written).collect()
}

pub(super) fn day(cell: &Data) -> Option<NaiveDate> {
    match cell {
        Data::DateTime(_) | Data::DateTimeIso(_) => cell.as_date(),
        _ => Dates::of(std::iter::empty()).day(cell.to_string().trim()).ok(),
    }
}

/// The notes of several copies of a workbook. Each text is kept once, and of two new dates for one delay the earlier counts.
pub(super) fn merge(mut all: Vec<Written>, as_of: NaiveDate) -> Vec<Written> {
    let is_valid = |it: &Written| it.fault(as_of).is_none();
    let sets_date =
        |it: &Written| is_valid(it) && (it.is_edited || it.note.accepted_until.is_some());
    let earliest = |one: &Written| {
        let own = all.iter().filter(|it| it.has_row_of(one) && sets_date(it));
        let dates = own.max_set_by_key(|it| it.is_edited).into_iter();
        dates.map(|it| it.note.accepted_until).minmax().into_option().filter(|_| sets_date(one))
    };
    for (dates, one) in all.iter().map(earliest).collect_vec().into_iter().zip(&mut all) {
        if let Some((first, last)) = dates {
            one.is_contested = first != last && one.is_edited && one.note.accepted_until == first;
            one.note.accepted_until = first;
        }
    }
    all.sort_by_key(|it| (!sets_date(it), std::cmp::Reverse(it.note.text.len()), !it.is_contested));
    let mut kept: Vec<Written> = Vec::new();
    for one in all {
        let has_it = |it: &Written| it.has_row_of(&one) && it.note.text.contains(&one.note.text);
        if !is_valid(&one) || !kept.iter().any(has_it) {
            kept.push(one);
        }
    }
    kept
}

/// The notes to keep, and a sentence for each fault. `notes` are the checked forms of `written`.
///
/// A note ends with its matter, but outlasts a week in which the files do not show the child or the matter.
pub(super) fn settle(
    written: &[Written],
    notes: Vec<Note>,
    lists: &Weekly,
) -> (Vec<Note>, Vec<String>) {
    let (mut kept, mut problems) = (Vec::new(), Vec::new());
    for (written, mut note) in written.iter().zip(notes) {
        let child = child_of(lists, &note);
        let mut reasons = reasons(child, &note);
        let is_gap = note.accepted_until.is_some()
            && !reasons.is_empty()
            && reasons.iter().all(|it| it.certainty == Certainty::CannotBeKnown);
        let fault = written
            .fault(lists.window.as_of)
            .or(is_gap.then_some("A gap in the records must be corrected."));
        problems.extend(
            fault.map(|it| format!("--since, {}: {it} No delay was accepted.", written.place)),
        );
        problems.extend(written.is_contested.then(|| {
            format!(
                "--since, {}: Another copy accepts this delay for longer. This row counts.",
                written.place
            )
        }));
        let mut overtaken = child.into_iter().flat_map(|it| &it.overtaken);
        if let Some((_, why)) = overtaken.find(|it| note.matters.contains(&it.0))
            && note.accepted_until.take().is_some()
        {
            note.text = format!("{} ({})", note.text, why_not_accepted(*why));
            // After such a change, the child can wait for another reason.
            let waits = child.into_iter().flat_map(Entry::matters);
            let waits = waits.filter(|it| it.0 == Topic::Wait).map(|it| it.1).collect_vec();
            if reasons.is_empty() && !waits.is_empty() {
                note.matters = waits.iter().map(|it| it.matter.clone()).collect();
                reasons = waits;
            }
        }
        if !reasons.is_empty() && reasons.iter().all(|it| it.accepted_until.is_none()) {
            note.accepted_until = None;
        }
        let may_apply =
            note.matters.iter().any(|matter| child.is_none_or(|it| it.may_have(matter)));
        let has_lapsed =
            lists.window.as_of > latest_review_date(note.on) && note.accepted_until.is_none();
        if !note.text.is_empty() && (!reasons.is_empty() || (may_apply && !has_lapsed)) {
            kept.push(note);
        }
    }
    (kept, problems)
}

fn child_of<'a>(lists: &'a Weekly, note: &Note) -> Option<&'a Entry> {
    lists.children().find(|it| it.case.reference == note.reference)
}

fn reasons<'a>(child: Option<&'a Entry>, note: &Note) -> Vec<&'a Reason> {
    let all = child.into_iter().flat_map(Entry::matters).map(|(_, reason)| reason);
    all.filter(|it| note.matters.contains(&it.matter)).collect()
}

/// Whether a note stands in a row of a list, which is about these reasons.
pub(super) fn is_in_row(note: &Note, child: &Entry, reasons: &[&Reason]) -> bool {
    note.accepted_until.is_none() && reasons.iter().any(|it| note.is_about(child, it))
}

/// The cells under [`HEAD`] of such a row.
pub(super) fn cells(report: &Report, child: &Entry, reasons: &[&Reason]) -> [Cell; 3] {
    let notes = report.notes.iter().filter(|it| is_in_row(it, child, reasons));
    [
        notes.map(|it| &it.text).unique().join("\n"),
        String::new(),
        reasons.iter().map(|it| &it.matter).join(", "),
    ]
    .map(|it| it.as_str().into())
}

/// The accepted delays, and the notes that have no row on a list this week.
pub(super) fn sheet<'a>(report: &Report, notes: impl Iterator<Item = &'a Note>) -> Sheet {
    let row = |note: &Note| {
        let child = child_of(&report.lists, note);
        let why = reasons(child, note).iter().map(|it| &it.message).join(" ");
        vec![
            note.reference.as_str().into(),
            child.and_then(|it| it.case.team.as_ref()).into(),
            if why.is_empty() { "This week's files do not show it." } else { &why }.into(),
            note.text.as_str().into(),
            note.accepted_until.into(),
            note.matters.iter().join(", ").as_str().into(),
            Cell::Day(note.on),
            note.accepted_until.into(),
        ]
    };
    let head = vec![REFERENCE, "Team", "Reason", NOTE, UNTIL, MATTER, NOTED_ON, FORMER_DATE];
    Sheet {
        name: "Accepted",
        head,
        rows: notes.sorted_by_key(|it| it.accepted_until).map(row).collect(),
    }
}

//! Reads the cells in which people type. Columns are found by their headings, because people move them and add rows above.

use calamine::{Data, DataType as _, Range};
use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_drift::weekly::notes::Delay;
use permanence_drift::weekly::snapshot::Snapshot;
use permanence_returns::plain::Dates;

use super::sheets::{LATE, NOT_CARRIED};
use super::{BY, FACT, FORMER_DATE, MATTER, NOTE, NOTED_ON, REFERENCE, UNTIL, VALUE, WHO};
use crate::cli::report::sheets::{EXPECTED_FORM, headings};

/// Any of these pairs shows the headings of a sheet for typing, also if someone has renamed one column.
const PAIRS: [[&str; 2]; 5] =
    [[NOTE, MATTER], [NOTE, WHO], [WHO, BY], [FACT, VALUE], [EXPECTED_FORM, REFERENCE]];

/// The columns of a sheet for typing that do not hold the report's findings.
pub(super) const TYPED: [&str; 9] =
    [NOTE, UNTIL, MATTER, WHO, BY, VALUE, NOTED_ON, FORMER_DATE, LATE];

/// A row of a sheet that takes notes or answers. A cell is `None` if the sheet lacks its column.
pub(in crate::cli::report) struct Row {
    pub(super) sheet: String,
    /// The row's sheet and number, for messages.
    pub(super) place: String,
    pub(super) number: u32,
    pub reference: String,
    pub(super) matters: Vec<Code>,
    /// The codes of the findings that were late under the law, if the workbook says so.
    pub(super) of_law: Option<Vec<Code>>,
    pub(super) note: Option<String>,
    pub(super) until: Option<String>,
    pub(super) who: Option<String>,
    pub(super) by: Option<String>,
    /// The fact and its value.
    pub(super) answer: Option<(String, String)>,
    /// The texts in columns that someone has added or renamed.
    pub(super) added: Vec<String>,
    /// The day of the report in which its delay was accepted.
    noted_on: Option<NaiveDate>,
    former_until: Option<String>,
}

impl Row {
    pub(in crate::cli::report) fn texts(&self) -> impl Iterator<Item = &String> {
        let answer = self.answer.as_ref().map(|it| &it.1);
        [&self.note, &self.until, &self.who, &self.by].into_iter().flatten().chain(answer)
    }

    /// The delay that a report of version 1.2 or earlier wrote into this row. Its text may have been changed since.
    pub(in crate::cli::report) fn earlier_delay(&self) -> Option<Delay> {
        Some(Delay {
            reference: self.reference.clone(),
            matters: self.matters.clone(),
            of_law: None,
            text: String::new(),
            on: self.noted_on?,
            accepted_until: Some(self.former_until.as_ref().or(self.until.as_ref())?.parse().ok()?),
        })
    }
}

pub(in crate::cli::report) fn rows(
    name: &str,
    sheet: &Range<Data>,
    snapshot: &Snapshot,
) -> Vec<Row> {
    let place = |row: &[Data], heading: &str| {
        row.iter().position(|it| {
            it.get_string().is_some_and(|it| it.trim().eq_ignore_ascii_case(heading))
        })
    };
    let is_head = |row: &[Data]| {
        let has = |heading: &&str| place(row, heading).is_some();
        has(&UNTIL) || PAIRS.iter().any(|pair| pair.iter().all(has))
    };
    let mut rows = sheet.rows().zip(sheet.start().map_or(0, |(row, _)| row) + 1..);
    let Some((head, _)) = rows.find(|(row, _)| name != NOT_CARRIED && is_head(row)) else {
        return Vec::new();
    };
    // Of two columns with one heading, only the first is read.
    let known: Vec<usize> = headings().chain(TYPED).filter_map(|it| place(head, it)).collect();
    let added: Vec<usize> = (0..head.len()).filter(|at| !known.contains(at)).collect();
    let read = |(row, number): (&[Data], u32)| {
        let cell = |heading| row.get(place(head, heading)?);
        let [reference, matters] =
            [REFERENCE, MATTER].map(|it| cell(it).map(text).unwrap_or_default());
        let matters = matters.split(',').filter_map(|it| Code::new(it.trim()).ok()).collect_vec();
        Row {
            sheet: name.to_owned(),
            place: format!("sheet {name}, row {number}"),
            number,
            of_law: snapshot.of_law(&reference, &matters),
            reference,
            matters,
            note: cell(NOTE).map(text),
            until: cell(UNTIL).map(day_or_text),
            who: cell(WHO).map(text),
            by: cell(BY).map(day_or_text),
            answer: cell(FACT).map(text).zip(cell(VALUE).map(day_or_text)),
            added: added
                .iter()
                .filter_map(|at| row.get(*at))
                .map(text)
                .filter(|it| !it.is_empty())
                .collect(),
            noted_on: cell(NOTED_ON).and_then(day),
            former_until: cell(FORMER_DATE).map(day_or_text),
        }
    };
    rows.map(read).collect()
}

/// Spreadsheets differ in how they save line breaks and spaces.
pub(super) fn text(cell: &Data) -> String {
    let whole = match cell.as_date().filter(|_| is_date(cell)) {
        Some(day) => day.format("%d/%m/%Y").to_string(),
        None => cell.to_string().replace("_x000D_", ""),
    };
    whole.lines().map(str::trim).filter(|it| !it.is_empty()).join("\n")
}

/// Reads a cell as text, with the year first if it is a date. A plain number is not read as a date, because it can be an
/// answer.
fn day_or_text(cell: &Data) -> String {
    let is_number = !is_date(cell) && text(cell).parse::<f64>().is_ok();
    day(cell).filter(|_| !is_number).map_or_else(|| text(cell), |it| it.to_string())
}

const fn is_date(cell: &Data) -> bool {
    matches!(cell, Data::DateTime(_) | Data::DateTimeIso(_))
}

pub(in crate::cli::report) fn day(cell: &Data) -> Option<NaiveDate> {
    match is_date(cell) {
        true => cell.as_date(),
        false => Dates::of(std::iter::empty()).day(cell.to_string().trim()).ok(),
    }
}

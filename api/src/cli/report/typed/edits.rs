//! Finds what someone has changed in their copy of the workbook.

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_drift::weekly::notes::latest_review_date;
use permanence_returns::reference_key;
use sha2::{Digest as _, Sha256};

use super::cells::Row;
use super::merge::Copy;
use super::{DroppedValue, Field, Key};

const FORMULA_ERRORS: [&str; 4] = ["#VALUE!", "#NAME?", "#REF!", "#N/A"];

/// A cell that differs from what the report wrote, or that stays beside a changed copy of its row.
pub(super) struct Edit {
    pub key: Key,
    /// Empty if the cell was cleared.
    pub text: String,
    pub was: String,
    /// The day of the report whose workbook was edited.
    pub on: NaiveDate,
    /// The codes of the statutory findings whose delay a new date accepts. A changed date keeps the codes that it had.
    pub of_law: Option<Vec<Code>>,
    pub place: String,
    /// Why the edit cannot be used.
    pub fault: Option<&'static str>,
}

impl Edit {
    pub(super) fn digest(&self) -> String {
        let all = serde_json::json!([reference_key(&self.key.0), self.key.1, self.was, self.text]);
        hex::encode(Sha256::digest(all.to_string())).chars().take(16).collect()
    }

    pub(super) fn dropped(&self, why: &str) -> DroppedValue {
        let (place, key, text) = (self.place.clone(), self.key.clone(), self.text.clone());
        DroppedValue { place, key, text, why: why.to_owned(), is_mistake: true }
    }
}

pub(super) fn of(copy: &Copy, as_of: NaiveDate) -> Vec<Edit> {
    let mut all = Vec::new();
    for row in &copy.rows {
        for (field, text, fault) in fields(copy, row, as_of) {
            let was = copy.written.text(&row.reference, field.clone());
            let fault =
                row.reference.is_empty().then_some("The row lacks its Reference.").or(fault);
            let is_kept = !text.is_empty() && has_changed_copy(copy, row, &field, as_of);
            if text != was || is_kept || (fault.is_some() && !text.is_empty()) {
                let key = (row.reference.clone(), field);
                let written = copy.written.values.get(&key);
                all.push(Edit {
                    of_law: written.map_or(&row.of_law, |it| &it.of_law).clone(),
                    key,
                    text: text.to_owned(),
                    was: was.to_owned(),
                    on: copy.on,
                    place: format!("{}{}", copy.name, row.place),
                    fault,
                });
            }
        }
    }
    all.extend(copy.strays.iter().map(|it| Edit {
        key: (it.reference.clone(), Field::Note),
        text: it.text.clone(),
        was: String::new(),
        on: copy.on,
        of_law: None,
        place: format!("{}{}", copy.name, it.place),
        fault: Some(
            "The report does not read this cell. Type the text under Note, in the child's row.",
        ),
    }));
    all
}

/// Whether the row was copied within its sheet, and the copy has another note. That adds to the note, and does not replace it.
fn has_changed_copy(copy: &Copy, row: &Row, field: &Field, as_of: NaiveDate) -> bool {
    let is_twin = |other: &&Row| {
        other.reference == row.reference && other.sheet == row.sheet && other.number != row.number
    };
    let was = copy.written.text(&row.reference, field.clone());
    let mut cells = copy.rows.iter().filter(is_twin).flat_map(|it| fields(copy, it, as_of));
    !matches!(field, Field::Until(_) | Field::Answer(_))
        && cells.any(|(other, text, _)| other == *field && text != was)
}

/// The field that each cell of a row sets, with the cell's text and any mistake in it. Beside an accepted delay, the note is
/// the reason for the delay.
fn fields<'a>(
    copy: &'a Copy,
    row: &'a Row,
    as_of: NaiveDate,
) -> Vec<(Field, &'a str, Option<&'static str>)> {
    let mut all = Vec::new();
    if let Some((fact, value)) = &row.answer {
        // An import reads such a cell as empty.
        let is_blank = !value.is_empty()
            && permanence_returns::plain::cell(value).is_empty()
            && !value.eq_ignore_ascii_case("none");
        let fault = is_blank.then_some("This is no answer. Give the value, or type none.");
        all.push((Field::Answer(fact.clone()), value.as_str(), fault));
    }
    let why = "The report reads no column that was added or renamed. Type it under the report's own heading.";
    // A renamed column still has what the report wrote there, and that is carried on.
    let is_typed = |text: &&String| {
        [Field::Note, Field::Who]
            .into_iter()
            .all(|it| copy.written.text(&row.reference, it) != *text)
    };
    all.extend(row.added.iter().filter(is_typed).map(|it| (Field::Note, it.as_str(), Some(why))));
    all.extend(row.who.as_deref().map(|it| (Field::Who, it, None)));
    all.extend(row.by.as_deref().map(|it| {
        let is_day = it.is_empty() || it.parse::<NaiveDate>().is_ok();
        (Field::By, it, (!is_day).then_some("By when is not a date such as 31/03/2026."))
    }));
    let delay = Field::Until(row.matters.clone());
    let written = copy.written.text(&row.reference, delay.clone());
    let until = row.until.as_deref().unwrap_or(written);
    let fault =
        (!until.is_empty()).then(|| fault_of(row, until, until != written, as_of)).flatten();
    let is_of_delay = !written.is_empty() || (!until.is_empty() && fault.is_none());
    all.push((delay, until, fault));
    let field = if is_of_delay { Field::Reason(row.matters.clone()) } else { Field::Note };
    all.extend(row.note.as_deref().map(|it| {
        let why = "The spreadsheet took the note for a formula. Begin it with a letter.";
        (field, it, FORMULA_ERRORS.contains(&it).then_some(why))
    }));
    all
}

fn fault_of(row: &Row, until: &str, is_new: bool, as_of: NaiveDate) -> Option<&'static str> {
    Some(match until.parse::<NaiveDate>() {
        _ if row.matters.is_empty() => "The row lacks its Matter. No delay was accepted.",
        Err(_) => "Accepted until is not a date such as 31/03/2026. No delay was accepted.",
        Ok(day) if day > latest_review_date(as_of) => {
            "Accepted until must be at most a year ahead. No delay was accepted."
        }
        Ok(day) if is_new && day <= as_of => {
            "Accepted until has already passed. No delay was accepted."
        }
        Ok(_) if row.note.as_ref().is_none_or(String::is_empty) => {
            "Note must say why the delay is accepted. No delay was accepted."
        }
        Ok(_) => return None,
    })
}

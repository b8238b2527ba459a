//! One row of a plain table: reads its cells as texts, dates, codes or people, and collects its issues.
//! No issue quotes the value of a cell, which may be personal data.

use std::collections::BTreeMap;
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_cases::disposed::redacted::Redacted;
use permanence_cases::record::Case;
use permanence_core::Code;
use permanence_core::facts::closest_word;
use permanence_core::rulebook::Policy;
use permanence_panel::people::record::Person;
use permanence_returns::plain::{self, NoDay};
use permanence_returns::report::{Action, Issue, Rule, Severity};

use super::mapping::key;
use super::sheet_tables::SheetTable;
use crate::report::Line;
use crate::staff::Staff;

pub(super) const INVALID: &str = "value_invalid";

/// Maximum length of the codes in a message.
const MAX_LISTED: usize = 400;

#[derive(Debug, Clone)]
pub(crate) struct Row {
    pub(crate) sheet_table: Arc<SheetTable>,
    number: u32,
    cells: BTreeMap<&'static str, String>,
    pub(crate) lines: Vec<Line>,
    is_refused: bool,
}

/// Reads yes or no as people write it.
pub(super) fn flag(text: &str) -> Option<bool> {
    match text.to_lowercase().as_str() {
        "yes" | "y" | "true" | "1" | "✓" | "✔" => Some(true),
        "no" | "n" | "false" | "0" => Some(false),
        _ => None,
    }
}

/// The code that a text names, by the code itself or by its label.
pub(super) fn code(text: &str, choices: &[(&str, &str)]) -> Result<String, String> {
    let wanted = key(text);
    let mut labelled = choices.iter().filter(|(_, label)| key(label) == wanted);
    let by_label = labelled.next().filter(|_| labelled.next().is_none());
    match choices.iter().find(|(code, _)| key(code) == wanted).or(by_label) {
        Some((code, _)) => Ok((*code).to_owned()),
        None => {
            let codes: Vec<&str> = choices.iter().map(|(code, _)| *code).collect();
            let advice = "Translate this word with `values` in a mapping";
            if let Some(closest) = closest_word(text, &codes) {
                return Err(format!("{advice}. The closest code is `{closest}`."));
            }
            let mut length = 0;
            let fits = |code: &&&str| {
                length += code.len() + 2;
                length < MAX_LISTED
            };
            let listed: Vec<&str> = codes.iter().take_while(fits).copied().collect();
            let rest = if listed.len() < codes.len() { ", or another of `listCodes`" } else { "" };
            Err(format!("{advice}, or write one of: {}{rest}.", listed.join(", ")))
        }
    }
}

pub(super) const fn no_day(cause: NoDay) -> &'static str {
    match cause {
        NoDay::Ambiguous => Rule::OrderMixed.text(),
        NoDay::Invalid | NoDay::Placeholder => "This is not a date such as 31/03/2025.",
    }
}

/// The text of a cell unless it is empty, or the rule that it breaks with a message.
fn checked_text(cell: &str, max_length: usize) -> Result<Option<String>, (&'static str, String)> {
    let text = plain::text(cell).map_err(|rule| (rule.id(), rule.text().to_owned()))?;
    if text.chars().count() > max_length {
        return Err((
            "value_too_long",
            format!("The text is longer than {max_length} characters."),
        ));
    }
    Ok((!text.is_empty()).then(|| text.into_owned()))
}

impl Row {
    pub(super) fn new(
        sheet_table: Arc<SheetTable>,
        number: u32,
        cells: BTreeMap<&'static str, String>,
    ) -> Self {
        Self { sheet_table, number, cells, lines: Vec::new(), is_refused: false }
    }

    /// Whether the table has the column at all.
    pub(crate) fn has_column(&self, column: &str) -> bool {
        self.cells.contains_key(column)
    }

    /// Whether the cell is not empty.
    pub(crate) fn has(&self, column: &str) -> bool {
        let is_filled = |cell: &String| !plain::text(cell).is_ok_and(|text| text.is_empty());
        self.says_none(column) || self.cells.get(column).is_some_and(is_filled)
    }

    /// Whether the cell says `none` in a kind of table where that clears the stored value.
    pub(crate) fn says_none(&self, column: &str) -> bool {
        self.sheet_table.kind.knows_none() && self.is_none(column)
    }

    /// Whether the cell has the word `none`.
    pub(super) fn is_none(&self, column: &str) -> bool {
        self.cells.get(column).is_some_and(|cell| cell.eq_ignore_ascii_case("none"))
    }

    /// The text of a cell that is not empty. Like the other readers, it refuses the row if the cell cannot be used.
    pub(crate) fn text(&mut self, column: &str, max_length: usize) -> Option<String> {
        let text = checked_text(self.cells.get(column)?, max_length);
        text.map_err(|(rule, message)| self.refuse(column, rule, &message)).ok()?
    }

    /// The text of a cell that the row can do without. If it cannot be used, the row gets only a warning.
    pub(super) fn optional_text(&mut self, column: &str) -> Option<String> {
        let text = checked_text(self.cells.get(column)?, 200);
        text.map_err(|(rule, message)| self.warn(column, rule, &message)).ok()?
    }

    /// A reference or an id, without the decimals that spreadsheets add to numbers.
    pub(crate) fn id(&mut self, column: &str, max_length: usize) -> Option<String> {
        let id = plain::reference(&self.text(column, max_length)?).map(str::to_owned);
        if id.is_none() {
            let message =
                "A spreadsheet shortened the number (as in 1.2E+11). Format the column as text.";
            self.refuse(column, Rule::ChildShortened.id(), message);
        }
        id
    }

    pub(crate) fn day(&mut self, column: &str) -> Option<NaiveDate> {
        let text = self.text(column, 4_000)?;
        match self.sheet_table.dates.day(&text) {
            Ok(day) => return Some(day),
            Err(NoDay::Placeholder) if !self.sheet_table.kind.required.contains(&column) => {}
            Err(cause) => self.refuse(column, "date_invalid", no_day(cause)),
        }
        None
    }

    /// One of these codes, written as the code or as its label in the policy.
    pub(crate) fn code(&mut self, column: &str, codes: &[Code], policy: &Policy) -> Option<Code> {
        let text = self.text(column, 4_000)?;
        let vocabulary = policy.dictionary().vocabulary();
        let labels: Vec<String> = codes.iter().map(|code| vocabulary.label(code)).collect();
        let choices = codes.iter().map(Code::as_str).zip(labels.iter().map(String::as_str));
        let found = code(&text, &choices.collect::<Vec<_>>());
        Code::new(found.map_err(|message| self.refuse(column, "code_unknown", &message)).ok()?).ok()
    }

    pub(crate) fn person<'s>(&mut self, column: &str, staff: &'s Staff) -> Option<&'s Person> {
        let found = staff.find(&self.id(column, 200)?);
        found.map_err(|message| self.refuse(column, "person_unknown", message)).ok()
    }

    /// Removes texts that were redacted from this case from the row's free-text cells, with a warning.
    pub(crate) fn leave_out_redacted(&mut self, redacted: &Redacted, case: &Case) {
        for column in ["description", "rationale", "note", "value", "carers"] {
            if self
                .cells
                .get_mut(column)
                .is_some_and(|text| redacted.remove_from(case, column, text))
            {
                self.warn(column, "data_redacted", "A redaction has removed a text in this cell, so that was not stored again. Correct the table.");
            }
        }
    }

    /// Reports an error in a cell, so that the row is not used for its table.
    pub(crate) fn refuse(&mut self, column: &str, rule: &str, message: &str) {
        // Only the first error has the action `row_not_used`, so that counting these issues counts the unused rows.
        let mut action = Action::ValueNotUsed;
        if !std::mem::replace(&mut self.is_refused, true) {
            self.lines.clear();
            action = Action::RowNotUsed;
        }
        self.note(column, rule, message, Severity::Error, action);
    }

    /// Reports that a cell is ignored. The rest of the row is used.
    pub(crate) fn warn(&mut self, column: &str, rule: &str, message: &str) {
        self.note(column, rule, message, Severity::Warning, Action::ValueNotUsed);
    }

    pub(crate) fn keep_correction(&mut self, column: &str) {
        let message =
            "A user entered something else, which stays. Correct the table or the record.";
        self.warn(column, Rule::CorrectionKept.id(), message);
    }

    pub(crate) fn note(
        &mut self,
        column: &str,
        rule: &str,
        message: &str,
        severity: Severity,
        action: Action,
    ) {
        let SheetTable { title, kind, headings, .. } = &*self.sheet_table;
        let column = headings.get(column).map_or(column, String::as_str);
        let issue = Issue {
            severity,
            column: Some(column.to_owned()).filter(|column| !column.is_empty()),
            ..Issue::of_row(title, Some(kind.table), self.number, Rule::CellError, action)
        };
        self.lines.push(Line::from(issue).saying(rule, message));
    }

    pub(crate) const fn is_refused(&self) -> bool {
        self.is_refused
    }
}

//! Plain tables are a council's own spreadsheets, such as a list of staff. This crate does not know their headings: the caller
//! claims a sheet by its heading, and gets its rows as text.

use std::borrow::Cow;

use chrono::NaiveDate;

use crate::dates::{self, DateCell, Order};
use crate::plans::{self, PlanReading};
use crate::report::Rule;
use crate::{cells, described};

pub use crate::cells::is_unknown_id;

/// Says whether the caller knows a row of a file, or of a sheet in it, as a heading.
pub type HeadingCheck<'a> = &'a dyn Fn(&str, Option<&str>, &[String]) -> Claimed;

/// Turns a row with a council's own headings or words into one of a return or list.
pub type Translation = Box<dyn Fn(&[&str]) -> Vec<String>>;

#[derive(Default)]
pub struct Claimed {
    /// Whether the row is the heading of a plain table.
    pub is_plain: bool,
    /// If the row is the heading of a return or list in the council's own words: the translation for it and all rows below.
    pub translation: Option<Translation>,
}

/// A sheet or a text file whose heading was claimed.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Sheet {
    pub file: String,
    /// The name of the sheet, in a workbook.
    pub name: Option<String>,
    /// Whether the workbook does not show it.
    pub is_hidden: bool,
    pub heading_row: u32,
    pub headings: Vec<String>,
    /// The rows below the heading with their numbers, without empty ones.
    pub rows: Vec<(u32, Vec<String>)>,
}

impl Sheet {
    /// Its name in reports.
    #[must_use]
    pub fn title(&self) -> String {
        let Self { file, name, .. } = self;
        name.as_ref().map_or_else(|| file.clone(), |sheet| format!("{file} [{sheet}]"))
    }
}

/// The cells of a row as they are offered to a [`HeadingCheck`].
pub fn headings<'c>(cells: impl Iterator<Item = &'c str>) -> Vec<String> {
    cells.map(|cell| if cell == cells::MERGED { "" } else { cell.trim() }.to_owned()).collect()
}

/// The text of a cell; empty for a placeholder such as `N/A`.
///
/// # Errors
/// If a spreadsheet wrote something else in place of the value.
pub fn text(cell: &str) -> Result<Cow<'_, str>, Rule> {
    match cell {
        cells::MERGED => Err(Rule::CellMerged),
        cells::NO_VALUE => Err(Rule::FormulaWithoutValue),
        _ if cells::is_broken(cell) => Err(Rule::CellError),
        _ => Ok(cells::clean(cell)),
    }
}

/// A reference without the decimals that spreadsheets add; `None` if a spreadsheet has shortened it.
#[must_use]
pub fn reference(text: &str) -> Option<&str> {
    (!cells::is_shortened(text)).then(|| cells::reference(text))
}

/// The order of day and month in one table; unknown if its dates contradict each other.
#[derive(Debug, Clone, Copy)]
pub struct Dates(Option<Order>);

/// Why a cell gives no day.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NoDay {
    /// It is a date that systems write when there is none.
    Placeholder,
    /// It can be two days, and the table writes both orders.
    Ambiguous,
    Invalid,
}

impl Dates {
    /// For dates that are not in a table. A date that can be read in both orders is refused.
    pub const UNKNOWN_ORDER: Self = Self(None);

    /// Determines the order from a table's cells. People type these tables, so one or two dates with the month first do not
    /// show the order of the others.
    pub fn of<'c>(cells: impl Iterator<Item = &'c str>) -> Self {
        let (mut day, mut month) = (0_usize, 0_usize);
        for cell in cells {
            if let DateCell::Numbers { day_first, month_first } = dates::written(cell) {
                day += usize::from(month_first.is_none());
                month += usize::from(day_first.is_none());
            }
        }
        Self(match (day, month) {
            _ if day >= 3 * month => Some(Order::DayFirst),
            (0, 3..) => Some(Order::MonthFirst),
            _ => None,
        })
    }

    /// Reads a day.
    ///
    /// # Errors
    /// If the text is not one day.
    pub fn day(self, text: &str) -> Result<NaiveDate, NoDay> {
        let written = dates::written(text);
        match (written, self.0) {
            _ if written.is_placeholder() => Err(NoDay::Placeholder),
            (DateCell::Numbers { day_first: Some(_), month_first: Some(_) }, None) => {
                Err(NoDay::Ambiguous)
            }
            (_, order) => written.day(order.unwrap_or(Order::DayFirst)).ok_or(NoDay::Invalid),
        }
    }
}

/// The text of a cell without what programs add around it; empty if it is only a placeholder, such as `NULL`.
#[must_use]
pub fn cell(text: &str) -> Cow<'_, str> {
    cells::clean(text)
}

/// The code in one of the return's sets, such as `LS`, that a cell has or describes; `None` if it could be several, or none.
#[must_use]
pub fn code(set: &str, text: &str) -> Option<&'static str> {
    described::code(set, &cells::clean(text))
}

/// The sex that a cell has as a code or in words, as a case stores it.
#[must_use]
pub fn sex(text: &str) -> Option<&'static str> {
    code("SEX", text).map(|code| match code {
        "1" | "M" => "male",
        "2" | "F" => "female",
        _ => "not_known",
    })
}

/// What a cell says about the permanence plan, and whether it is a published spelling.
#[must_use]
pub fn plan(text: &str) -> (PlanReading, bool) {
    plans::read(&cells::clean(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_date_with_the_month_first_does_not_turn_the_others() {
        let read = |others: &[&str]| Dates::of(others.iter().copied()).day("03/02/2025");
        let day = |month, day| NaiveDate::from_ymd_opt(2025, month, day).ok_or(NoDay::Invalid);
        assert_eq!(read(&[]), day(2, 3));
        assert_eq!(read(&["12/25/2024"]), Err(NoDay::Ambiguous));
        assert_eq!(read(&["12/25/2024", "13/01/2025", "14/01/2025", "15/01/2025"]), day(2, 3));
        assert_eq!(read(&["12/25/2024", "01/13/2025", "01/14/2025"]), day(3, 2));
    }
}

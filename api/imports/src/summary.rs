//! The result of an import as text: printed by `permanence import`, and written to the report in an import folder.

use std::fmt;

use permanence_returns::YearFrom;
use permanence_returns::format::Table;
use permanence_returns::report::Section;
use serde::{Deserialize, Deserializer};
use serde_json::Value;

use crate::service::ImportResult;

/// The rule ids of the notices that are important enough to be printed with the errors and warnings.
pub const PRINTED_NOTICES: [&str; 2] = ["legal_status_read", "cases_restricted"];

/// The column of an issue about the whole list of restricted records.
pub const RESTRICTED_COLUMN: &str = "restricted";

/// Maximum number of tables listed; the others are only counted.
const TABLES: usize = 50;

/// The totals of an import, and how each table was read.
#[derive(Debug)]
pub struct Summary {
    totals: ImportResult,
    tables: Vec<TableSummary>,
}

/// The totals of one table in a file, with the field names of the API.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct TableSummary {
    file: String,
    table: Option<String>,
    collection_year: Option<String>,
    #[serde(default, deserialize_with = "known_reason")]
    year_from: Option<YearFrom>,
    rows_read: u32,
    rows_used: u32,
    #[serde(default)]
    columns_not_kept: Vec<String>,
}

impl Summary {
    /// Reads the field `result` of the API's response. The summary is empty if the import has no result.
    pub fn of_response(mut result: Value) -> Result<Self, serde_json::Error> {
        // The API's names for the fields of a table differ from those in the stored result.
        let tables = result.as_object_mut().and_then(|members| members.remove("sections"));
        let totals: Option<ImportResult> = serde_json::from_value(result)?;
        let tables = tables.map(serde_json::from_value).transpose()?;
        Ok(Self { totals: totals.unwrap_or_default(), tables: tables.unwrap_or_default() })
    }
}

/// Reads the reason for the year. The server can be newer than this program, so an unknown reason is not an error.
fn known_reason<'de, D: Deserializer<'de>>(reason: D) -> Result<Option<YearFrom>, D::Error> {
    Ok(serde_json::from_value(Value::deserialize(reason)?).ok())
}

impl From<ImportResult> for Summary {
    fn from(mut totals: ImportResult) -> Self {
        let sections = std::mem::take(&mut totals.sections);
        Self { totals, tables: sections.into_iter().map(TableSummary::from).collect() }
    }
}

impl From<Section> for TableSummary {
    fn from(section: Section) -> Self {
        Self {
            file: section.file,
            table: section.table.map(|table| table.name().to_owned()),
            collection_year: section.year.map(|year| year.to_string()),
            year_from: section.year_from,
            rows_read: section.read,
            rows_used: section.used,
            columns_not_kept: section.columns_not_kept,
        }
    }
}

impl fmt::Display for Summary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for table in self.tables.iter().take(TABLES) {
            writeln!(f, "{table}")?;
        }
        if self.tables.len() > TABLES {
            writeln!(
                f,
                "and {}",
                counted(self.tables.len() - TABLES, "more table", "more tables")
            )?;
        }
        let totals = &self.totals;
        writeln!(
            f,
            "Rows: {} read, {} used, {} not used.",
            totals.rows_read, totals.rows_used, totals.rows_not_used
        )?;
        writeln!(
            f,
            "Cases: {} created, {} changed, {} closed, {} reopened.",
            totals.cases_created, totals.cases_updated, totals.cases_closed, totals.cases_reopened
        )?;
        writeln!(
            f,
            "Care events: {} created, {} changed, {} withdrawn.",
            totals.events_created, totals.events_changed, totals.events_withdrawn
        )?;
        if self.tables.iter().any(TableSummary::is_plain) {
            let (created, changed) = (totals.records_created, totals.records_changed);
            writeln!(
                f,
                "People, facts, decisions and actions: {created} created, {changed} changed."
            )?;
        }
        write!(
            f,
            "Report: {}, {}, {}.",
            counted(totals.errors as usize, "error", "errors"),
            counted(totals.warnings as usize, "warning", "warnings"),
            counted(totals.notices as usize, "notice", "notices")
        )
    }
}

impl fmt::Display for TableSummary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(table) = &self.table else {
            return write!(f, "{}: not recognised", self.file);
        };
        write!(f, "{}: {table}", self.file)?;
        if let Some(year) = &self.collection_year {
            write!(f, " of {year}")?;
        }
        if let Some(reason) = self.year_from {
            let reason = match reason {
                YearFrom::Stated => "as stated",
                YearFrom::Dates => "from its dates",
                YearFrom::Name => "from its name",
                YearFrom::LatestDate => "from its latest date",
                YearFrom::OtherFiles => "like the other files",
            };
            write!(f, " ({reason})")?;
        }
        write!(
            f,
            ", {} read, {} used",
            counted(self.rows_read as usize, "row", "rows"),
            self.rows_used
        )?;
        if self.is_plain() && !self.columns_not_kept.is_empty() {
            write!(f, "; columns that no table reads: {}", self.columns_not_kept.join(", "))?;
        }
        Ok(())
    }
}

impl TableSummary {
    fn is_plain(&self) -> bool {
        Table::PLAIN.iter().any(|table| self.table.as_deref() == Some(table.name()))
    }
}

/// Whether sending the import again with `confirm` would resolve an issue.
/// A held-back table is reported with the action `file_not_used`.
pub(crate) fn needs_confirmation(action: &str, rule: &str) -> bool {
    action == "held_back"
        || (action == "file_not_used"
            && ["extract_older", "removes_many_records", "many_children_leave", "table_empty"]
                .contains(&rule))
}

/// The numbers of files, rows and changes that a successful import did not use.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Shortfall {
    files: usize,
    /// Rows not used because of an error.
    rows: usize,
    /// Changes that wait for a confirmation.
    held: usize,
}

impl Shortfall {
    /// Counts issues of one kind.
    pub fn add(&mut self, [severity, action, rule]: [&str; 3], count: usize) {
        match (severity, action) {
            ("notice", _) => {}
            _ if needs_confirmation(action, rule) => self.held += count,
            (_, "file_not_used") => self.files += count,
            ("error", "row_not_used" | "child_not_used") => self.rows += count,
            _ => {}
        }
    }

    #[must_use]
    pub const fn has_held(self) -> bool {
        self.held > 0
    }

    #[must_use]
    pub fn is_empty(self) -> bool {
        self == Self::default()
    }
}

impl fmt::Display for Shortfall {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} and {} not used, {} held back",
            counted(self.files, "file or sheet", "files or sheets"),
            counted(self.rows, "row", "rows"),
            counted(self.held, "change", "changes")
        )
    }
}

/// The file, row and column of an issue, as far as it has them, followed by a colon.
pub fn place(file: Option<&str>, row: Option<i64>, column: Option<&str>) -> String {
    let row = row.map(|row| format!("row {row}"));
    let parts: Vec<&str> = [file, row.as_deref(), column].into_iter().flatten().collect();
    if parts.is_empty() { String::new() } else { format!("{}: ", parts.join(" ")) }
}

/// A number and the matching form of a noun.
pub fn counted(number: usize, one: &str, several: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { several })
}

//! Reads the rows of one sheet: finds its heading and divides its rows by collection year.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io;

use super::{Draft, Intake, Next, Refusal};
use crate::annex_a::USUALLY_FILLED;
use crate::cells;
use crate::dates::{self, DateCell};
use crate::format::{Format, Table};
use crate::heading::{self, Heading};
use crate::plain;
use crate::report::{Action, Issue, Rule, Severity};

pub(crate) struct SheetIntake<'b, 'a> {
    intake: &'b mut Intake<'a>,
    name: String,
    is_sheet: bool,
    /// Rows before the heading.
    above: Vec<Vec<String>>,
    /// The number of rows before the heading was found.
    rows: u32,
    heading: Option<Heading>,
    heading_row: u32,
    /// Whether an episode that stops before its end was reported.
    has_short_row: bool,
    /// The index of each section of the table, by the text in the column for the year.
    sections: BTreeMap<String, usize>,
    /// The sheet as one of the council's own tables. It has headings only if the caller has claimed them.
    plain: plain::Sheet,
    translation: Option<plain::Translation>,
}

impl<'b, 'a> SheetIntake<'b, 'a> {
    pub(super) fn new(intake: &'b mut Intake<'a>, plain: plain::Sheet) -> Self {
        Self {
            intake,
            name: plain.title(),
            is_sheet: plain.name.is_some(),
            plain,
            translation: None,
            above: Vec::new(),
            rows: 0,
            heading: None,
            heading_row: 0,
            has_short_row: false,
            sections: BTreeMap::new(),
        }
    }

    pub(crate) fn set_hidden(&mut self, is_hidden: bool) {
        self.plain.is_hidden = is_hidden;
    }

    /// Adds a row as it is in the file. The first row of a file is row 1.
    pub(crate) fn row<'c>(
        &mut self,
        number: u32,
        cells: impl Iterator<Item = &'c str> + Clone,
    ) -> io::Result<Next> {
        self.intake.check_budget()?;
        if cells
            .clone()
            .all(|cell| cell == cells::MERGED || cells::is_decoration(&cells::clean(cell)))
        {
            return Ok(Next::Row);
        }
        if self.plain_row(number, cells.clone())? == Next::Stop {
            return Ok(Next::Stop);
        }
        match self.translation.as_ref().map(|it| it(&cells.clone().collect::<Vec<_>>())) {
            Some(row) => self.known_row(number, row.iter().map(String::as_str)),
            None => self.known_row(number, cells),
        }
    }

    /// Offers a row as the heading of a return or list, or adds it to that table.
    fn known_row<'c>(
        &mut self,
        number: u32,
        cells: impl Iterator<Item = &'c str> + Clone,
    ) -> io::Result<Next> {
        let Some(heading) = &self.heading else {
            self.rows += 1;
            if self.above.len() < heading::MAX_ROWS_ABOVE {
                let row: Vec<String> = cells.map(str::to_owned).collect();
                match heading::read(&row) {
                    Some(heading) => return Ok(self.begin(heading, number)),
                    None => self.above.push(row),
                }
            }
            return Ok(Next::Row);
        };
        let mut values = Vec::with_capacity(heading.columns.len());
        let mut year = Cow::Borrowed("");
        let mut has_more = false;
        for (place, cell) in cells.clone().enumerate() {
            let Some(column) = heading.columns.get(place) else {
                has_more |= cell != cells::MERGED && !cells::clean(cell).is_empty();
                continue;
            };
            if column.is_some() && holds_rows(cell) {
                // Codes and dates contain no line breaks: an unclosed quotation mark has swallowed the following rows.
                self.refuse(Rule::QuoteOpen, Some(number));
                return Ok(Next::Stop);
            }
            if column.is_some() || heading.year == Some(place) {
                let text = cells::clean(cell);
                if heading.year == Some(place) {
                    year = text;
                } else if !text.is_empty() {
                    values.push((place, text));
                }
            }
        }
        let repeats = |(place, text): &(usize, Cow<'_, str>)| {
            heading.columns.get(*place) == Some(&Some("CHILD"))
                && text.chars().any(char::is_alphabetic)
                && Format::get().meant_by(&Format::get().column(text)) == Some("CHILD")
        };
        if values.iter().any(repeats) {
            // Files that were joined still contain the heading of each part.
            let row: Vec<&str> = cells.clone().collect();
            if let Some(heading) = heading::read(&row) {
                return Ok(self.begin(heading, number));
            }
        }
        let line =
            |rule, action| Issue::of_row(&self.name, Some(heading.table), number, rule, action);
        self.intake.issues.extend(has_more.then(|| line(Rule::CellsTooMany, Action::ValueNotUsed)));
        // Workbooks leave out the empty cells at the end of a row, and so do some programs that write text.
        let length = cells.clone().count();
        let is_short = !self.is_sheet && values.len() > 1 && length < heading.columns.len();
        // A row that was cut off may end directly after a separator.
        let whole = length - usize::from(cells.last().is_some_and(str::is_empty));
        for (place, column) in heading.columns.iter().enumerate().skip(whole).filter(|_| is_short) {
            match (heading.table, *column) {
                (Table::AnnexAList8, Some(name)) if USUALLY_FILLED.contains(&name) => {
                    values.push((place, Cow::Borrowed(cells::CUT)));
                }
                (Table::SsdClaCarePlan, Some(crate::ssd::PLAN)) => {
                    values.push((place, Cow::Borrowed(cells::CUT)));
                }
                (Table::Episodes, Some(name @ "DEC")) if !self.has_short_row => {
                    self.has_short_row = true;
                    let issue = line(Rule::CellsTooFew, Action::KeptAsItStands);
                    self.intake.issues.push(issue.in_column(name));
                }
                _ => {}
            }
        }
        let section = self.section(&year);
        self.intake.record(section, number, &values)?;
        Ok(Next::Row)
    }

    /// Offers a row as the heading of a plain table, or keeps it as a row of that table.
    fn plain_row<'c>(
        &mut self,
        number: u32,
        cells: impl Iterator<Item = &'c str> + Clone,
    ) -> io::Result<Next> {
        let sheet = &mut self.plain;
        if sheet.headings.is_empty() {
            if self.heading.is_none() && self.above.len() < heading::MAX_ROWS_ABOVE {
                let headings = plain::headings(cells);
                let claimed = (self.intake.claim)(&sheet.file, sheet.name.as_deref(), &headings);
                self.translation = claimed.translation.or(self.translation.take());
                if claimed.is_plain {
                    (sheet.heading_row, sheet.headings) = (number, headings);
                }
            }
            return Ok(Next::Row);
        }
        // A note can have line breaks and commas, but not a line with the cells of a whole row.
        let is_row = |line: &str| {
            let least = sheet.headings.len().saturating_sub(1).max(1);
            [',', ';', '\t', '|'].iter().any(|it| line.matches(*it).count() >= least)
        };
        if !self.is_sheet && cells.clone().any(|cell| cell.split('\n').skip(1).any(is_row)) {
            self.refuse(Rule::QuoteOpen, Some(number));
            return Ok(Next::Stop);
        }
        self.intake.budget.plain(cells.clone())?;
        sheet.rows.push((number, cells.map(str::to_owned).collect()));
        Ok(Next::Row)
    }

    fn begin(&mut self, heading: Heading, number: u32) -> Next {
        let table = heading.table;
        if Format::get().is_kept(table) {
            for name in &heading.unknown {
                let closest = heading::closest(name, &heading.missing);
                self.unknown_column(table, Some(number), name, closest);
            }
            let mut line = |rule, action, column: &str| {
                let issue = Issue::of_row(&self.name, Some(table), number, rule, action);
                self.intake.issues.push(issue.in_column(column));
            };
            let repeated = heading.repeated.iter();
            repeated.for_each(|name| line(Rule::ColumnTwice, Action::ColumnNotUsed, name));
            let missing = heading.missing.iter().filter(|name| Some(**name) != heading.required);
            missing.for_each(|name| line(Rule::ColumnMissing, Action::KeptAsItStands, name));
        }
        self.sections.clear();
        self.heading = Some(heading);
        self.heading_row = number;
        Next::Row
    }

    /// Reports a heading that is not known. It is a warning if it resembles one that is missing.
    fn unknown_column(
        &mut self,
        table: Table,
        row: Option<u32>,
        name: &str,
        closest: Option<&'static str>,
    ) {
        let issue = Issue::of_file(&self.name, Rule::ColumnUnknown, Action::ColumnNotUsed);
        self.intake.issues.push(Issue {
            table: Some(table),
            row,
            severity: closest.map_or(issue.severity, |_| Severity::Warning),
            closest: closest.map(|heading| (table, heading)),
            ..issue.in_column(name)
        });
    }

    fn section(&mut self, year: &str) -> usize {
        if let Some(section) = self.sections.get(year) {
            return *section;
        }
        let Some(heading) = &self.heading else {
            return usize::MAX;
        };
        let said = (!year.is_empty()).then_some(year);
        let section = self.intake.open(&self.name, heading.table, &heading.columns, said);
        if let Some(column) = heading.required {
            let refusal = Refusal {
                rule: Rule::ColumnRequired,
                row: Some(self.heading_row),
                column: Some(column),
            };
            self.intake.refuse_section(section, refusal);
        }
        self.sections.insert(year.to_owned(), section);
        section
    }

    /// Rejects everything that was read from the sheet.
    pub(crate) fn refuse(&mut self, rule: Rule, row: Option<u32>) {
        self.plain.headings.clear();
        if self.sections.is_empty() {
            let issue = Issue::of_file(&self.name, rule, Action::FileNotUsed);
            self.intake.issues.push(Issue { row, ..issue });
            self.rows = 0;
            self.above.clear();
            self.heading = None;
            self.is_sheet = true;
        }
        for section in self.sections.values() {
            let refusal = Refusal { rule, row, column: None };
            self.intake.refuse_section(*section, refusal);
        }
    }

    /// Finishes the sheet. A sheet without a heading is reported with the most likely cause.
    pub(crate) fn finish(mut self) {
        if !self.plain.headings.is_empty() {
            self.intake.plain.push(std::mem::take(&mut self.plain));
            if self.heading.is_none() {
                return;
            }
        }
        if self.heading.is_some() {
            if self.sections.is_empty() {
                self.section("");
            }
            return;
        }
        let Some(first) = self.above.first() else {
            if !self.is_sheet {
                self.intake.refuse_file(&self.name, Rule::FileEmpty);
            }
            return;
        };
        let nearly = heading::nearly(first)
            .or_else(|| self.above.iter().find_map(|row| heading::nearly(row)));
        let rows = self.rows.saturating_sub(1);
        let rule = match nearly {
            Some(_) => Rule::ColumnRequired,
            None if self.is_sheet => Rule::SheetUnknown,
            None => Rule::FileUnknown,
        };
        let mut issue = Issue::of_file(&self.name, rule, Action::FileNotUsed);
        issue.rows = Some(rows);
        issue.column = nearly.map(|(_, column)| column.to_owned());
        self.intake.issues.push(issue);
        if let Some((table, close)) = self.above.iter().find_map(|row| heading::guess(row)) {
            for (name, closest) in close {
                self.unknown_column(table, None, &name, Some(closest));
            }
        } else if rule == Rule::SheetUnknown && has_records(&self.above) {
            self.intake.note_file(&self.name, Rule::SheetOfRecords);
        }
        self.intake.drafts.push(Draft::unknown(self.name, rows));
    }
}

/// Whether most of these rows have a date among several cells, unlike notes and lists of codes.
fn has_records(rows: &[Vec<String>]) -> bool {
    let is_date =
        |cell: &String| !matches!(dates::written(cell), DateCell::Blank | DateCell::Unusable);
    let is_record = |row: &&Vec<String>| {
        row.iter().any(is_date) && row.iter().filter(|cell| !cell.is_empty()).count() >= 3
    };
    rows.iter().filter(is_record).count() * 2 >= rows.len()
}

/// Whether a cell seems to contain further rows.
fn holds_rows(cell: &str) -> bool {
    let more = cell.split('\n').skip(1);
    let separators = |line: &str| line.matches([',', ';', '\t', '|']).count();
    more.map(separators).any(|count| count > 1)
}

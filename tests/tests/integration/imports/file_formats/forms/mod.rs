//! Saves a table in the formats that people, databases and spreadsheets use.

mod workbook;

use std::fmt::Write as _;

pub use workbook::workbook;

/// A table: the heading, followed by its rows.
pub type Grid = Vec<Vec<String>>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Encoding {
    Utf8,
    Utf8WithMark,
    Utf16Little,
    Utf16Big,
    Windows,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Dates {
    /// `03/02/2025`, or `02/03/2025` with the month first.
    Numbers,
    /// `3/2/25`
    Short,
    /// `03/02/2025 00:00:00`
    WithTime,
    Iso,
    IsoWithTime,
    MonthName,
    /// `Feb  3 2025 12:00AM`
    SqlServer,
    Serial,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum References {
    AsTheyAre,
    Number,
    Decimals,
    Formula,
    Apostrophe,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Names {
    Upper,
    Lower,
    Title,
}

/// How a file is saved.
#[derive(Debug, Clone)]
pub struct Form {
    pub encoding: Encoding,
    pub separator: char,
    pub line_end: &'static str,
    pub dates: Dates,
    pub month_first: bool,
    pub references: References,
    pub names: Names,
    pub blank: &'static str,
    pub above: &'static [&'static str],
    pub is_quoted: bool,
    pub is_workbook: bool,
    /// Determines the order of the rows.
    pub order: u64,
    /// How far the columns are rotated.
    pub columns: usize,
}

/// Splits CSV text without quotation marks into cells.
pub fn grid(text: &str) -> Grid {
    let lines = text.lines().filter(|line| !line.is_empty());
    lines.map(|line| line.split(',').map(str::to_owned).collect()).collect()
}

/// The content of the file.
pub fn saved(table: &Grid, form: &Form) -> Vec<u8> {
    let mut table = changed(table, form);
    if form.encoding == Encoding::Windows {
        // Only a non-ASCII letter shows that the file is not UTF-8.
        table.iter_mut().for_each(|row| row.push(String::new()));
        table[0].pop();
        table[0].push("Née".to_owned());
    }
    if form.is_workbook {
        return workbook(&[("Sheet1", &table)]);
    }
    let mut text = String::new();
    for line in form.above {
        text.push_str(&line.replace("{separator}", &form.separator.to_string()));
        text.push_str(form.line_end);
    }
    for row in &mut table {
        for cell in row.iter_mut() {
            let needs = cell.contains(['"', form.separator]) || form.is_quoted;
            if needs {
                *cell = format!("\"{}\"", cell.replace('"', "\"\""));
            }
        }
        text.push_str(&row.join(&form.separator.to_string()));
        text.push_str(form.line_end);
    }
    match form.encoding {
        Encoding::Utf8 => text.into_bytes(),
        Encoding::Utf8WithMark => format!("\u{feff}{text}").into_bytes(),
        Encoding::Utf16Little => units(&format!("\u{feff}{text}"), u16::to_le_bytes),
        Encoding::Utf16Big => units(&format!("\u{feff}{text}"), u16::to_be_bytes),
        Encoding::Windows => text.chars().map(|c| u8::try_from(u32::from(c)).unwrap()).collect(),
    }
}

fn units(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

fn changed(table: &Grid, form: &Form) -> Grid {
    let mut table = table.clone();
    let heading = table[0].clone();
    for row in table.iter_mut().skip(1) {
        for (name, cell) in heading.iter().zip(row.iter_mut()) {
            if cell.is_empty() {
                *cell = form.blank.to_owned();
            } else if name == "CHILD" {
                *cell = reference(cell, form.references);
            } else if let Some(date) = date(cell, form) {
                *cell = date;
            }
        }
    }
    for name in &mut table[0] {
        *name = match form.names {
            Names::Upper => name.clone(),
            Names::Lower => name.to_lowercase(),
            Names::Title => {
                format!(" {}{} ", &name[..1], name[1..].to_lowercase().replace('_', " "))
            }
        };
    }
    let mut state = form.order | 1;
    for place in (2..table.len()).rev() {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        let other = 1 + usize::try_from(state >> 33).unwrap() % place;
        table.swap(place, other);
    }
    let width = heading.len();
    table.iter_mut().for_each(|row| row.rotate_left(form.columns % width));
    table
}

fn reference(text: &str, references: References) -> String {
    let number = text.trim_start_matches('0');
    match references {
        References::AsTheyAre => text.to_owned(),
        References::Number => number.to_owned(),
        References::Decimals => format!("{number}.0"),
        References::Formula => format!("=\"{text}\""),
        References::Apostrophe => format!("'{text}"),
    }
}

/// Converts a `dd/mm/yyyy` date to another format; `None` if the cell is not a date.
fn date(text: &str, form: &Form) -> Option<String> {
    let day = chrono::NaiveDate::parse_from_str(text, "%d/%m/%Y").ok()?;
    let pattern = match (form.dates, form.month_first) {
        (Dates::Numbers, false) => "%d/%m/%Y",
        (Dates::Numbers, true) => "%m/%d/%Y",
        (Dates::Short, false) => "%-d/%-m/%y",
        (Dates::Short, true) => "%-m/%-d/%y",
        (Dates::WithTime, false) => "%d/%m/%Y 00:00:00",
        (Dates::WithTime, true) => "%m/%d/%Y 0:00",
        (Dates::Iso, _) => "%Y-%m-%d",
        (Dates::IsoWithTime, _) => "%Y-%m-%d 00:00:00.000",
        (Dates::MonthName, _) => "%d-%b-%Y",
        (Dates::SqlServer, _) => "%b %e %Y 12:00AM",
        (Dates::Serial, _) => {
            let epoch = chrono::NaiveDate::from_ymd_opt(1899, 12, 30)?;
            return Some((day - epoch).num_days().to_string());
        }
    };
    let mut text = String::new();
    write!(text, "{}", day.format(pattern)).ok()?;
    Some(text)
}

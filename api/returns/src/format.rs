//! The formats of the SSDA903 return and the other sources, read from the `format.toml` files: the columns of each table, and
//! the valid codes of each column by year.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;

use itertools::Itertools as _;
use permanence_core::care::CollectionYear;
use serde::Deserialize;

pub use super::table::Table;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Columns {
    needs: Vec<String>,
    #[serde(default)]
    other: Vec<String>,
    #[serde(default)]
    keep: Vec<String>,
    #[serde(default)]
    must: Vec<String>,
    #[serde(default)]
    within: Vec<String>,
    #[serde(default)]
    starts: Vec<String>,
    #[serde(default)]
    drawn: Vec<String>,
}

impl Columns {
    fn all(&self) -> impl Iterator<Item = &String> {
        self.needs.iter().chain(&self.other)
    }

    fn count_in(&self, columns: &BTreeSet<String>) -> usize {
        self.all().filter(|name| columns.contains(*name)).count()
    }
}

/// What a date in a column shows about the collection year of its return.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// The date is in that year.
    Within,
    /// The date is in that year or earlier.
    Start,
    /// The date does not depend on a year: it is the day on which a list was produced, or earlier.
    Drawn,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct CodeUse {
    label: String,
    first: Option<i32>,
    last: Option<i32>,
}

/// Whether a code is valid for a column in a year.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Standing {
    InUse,
    /// The code exists, but not in that year.
    NotThatYear,
    Unknown,
}

/// The formats of the other sources, in files with the same structure.
const OTHER_SOURCES: [&str; 3] = [
    include_str!("annex_a/format.toml"),
    include_str!("ssd/format.toml"),
    include_str!("csc/format.toml"),
];

/// Columns that most lists of children have. They do not help to identify a list.
const OF_ANY_LIST: [&str; 13] = [
    "CHILD_NAME",
    "FIRST_NAME",
    "SURNAME",
    "CHILD",
    "DOB",
    "GENDER",
    "ETHNICITY",
    "AGE",
    "AGE_OF_CHILD_YEARS",
    "UASC_WITHIN_THE_LAST_12_MONTHS",
    "DOES_THE_CHILD_HAVE_A_DISABILITY",
    "ALLOCATED_TEAM",
    "ALLOCATED_WORKER",
];

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Format {
    names: BTreeMap<String, Vec<String>>,
    /// Ambiguous headings, by their letters and digits. Each stands for its column only if no other heading names that column.
    #[serde(default)]
    also: BTreeMap<String, String>,
    tables: BTreeMap<Table, Columns>,
    #[serde(default)]
    codes: BTreeMap<String, BTreeMap<String, CodeUse>>,
}

impl Format {
    /// The built-in format. A test parses it, so the default is never used in a tested build.
    pub fn get() -> &'static Self {
        static FORMAT: OnceLock<Format> = OnceLock::new();
        FORMAT.get_or_init(|| Self::read().unwrap_or_default())
    }

    fn read() -> Result<Self, toml::de::Error> {
        let mut format: Self = toml::from_str(include_str!("format.toml"))?;
        for other in OTHER_SOURCES {
            let other: Self = toml::from_str(other)?;
            for (name, spellings) in other.names {
                format.names.entry(name).or_default().extend(spellings);
            }
            format.tables.extend(other.tables);
            format.codes.extend(other.codes);
            format.also.extend(other.also);
        }
        for name in format.tables.values().flat_map(Columns::all) {
            format.also.insert(name.replace('_', ""), name.clone());
        }
        Ok(format)
    }

    /// The name of a column as the return spells it, from any known spelling.
    pub fn column(&self, heading: &str) -> String {
        let mut upper = String::with_capacity(heading.len());
        for c in heading.chars().filter(|c| *c != '\u{feff}') {
            if c.is_alphanumeric() {
                upper.extend(c.to_uppercase());
            } else if !upper.is_empty() && !upper.ends_with('_') {
                upper.push('_');
            }
        }
        upper.truncate(upper.trim_end_matches('_').len());
        self.names
            .iter()
            .find(|(_, others)| others.iter().any(|other| is_spelling(other, &upper)))
            .map_or(upper, |(name, _)| name.clone())
    }

    /// The column that a [name](Self::column) stands for, without a number before it, a date format after it, and its spaces.
    pub fn meant_by(&self, name: &str) -> Option<&str> {
        let is_number = |word: &&str| word.len() <= 2 && word.parse::<u8>().is_ok();
        let words = name.split('_').skip_while(is_number);
        let words: Vec<&str> = words.take_while(|word| !word.starts_with("DD")).collect();
        self.also.get(&self.column(&words.join("_")).replace('_', "")).map(String::as_str)
    }

    /// One of the lists of columns that a table has.
    fn list(&self, table: Table, list: fn(&Columns) -> &[String]) -> impl Iterator<Item = &str> {
        self.tables.get(&table).map(list).unwrap_or_default().iter().map(String::as_str)
    }

    /// The columns that identify a table.
    pub fn needs(&self, table: Table) -> impl Iterator<Item = &str> {
        self.list(table, |it| &it.needs)
    }

    /// The table that has these columns. If several tables match, the one that shares most columns with them.
    pub fn identify(&self, columns: &BTreeSet<String>) -> Option<Table> {
        self.tables
            .iter()
            .filter(|(_, table)| table.needs.iter().all(|column| columns.contains(column)))
            .max_by_key(|(_, table)| table.count_in(columns))
            .map(|(table, _)| *table)
    }

    /// The table that these columns would match if they had one more column, and the name of that column.
    pub fn nearly(&self, columns: &BTreeSet<String>) -> Option<(Table, &str)> {
        let near = self.tables.iter().filter_map(|(name, table)| {
            let missing = table.needs.iter().filter(|need| !columns.contains(*need));
            let missing = missing.exactly_one().ok()?.as_str();
            let there = table.count_in(columns);
            let is_own = |it: &String| columns.contains(it) && !OF_ANY_LIST.contains(&it.as_str());
            (there >= 3 && table.all().any(is_own)).then_some((there, *name, missing))
        });
        near.max_by_key(|(there, ..)| *there).map(|(_, table, column)| (table, column))
    }

    pub fn columns(&self, table: Table) -> impl Iterator<Item = &str> {
        let columns = self.tables.get(&table).into_iter();
        columns.flat_map(Columns::all).map(String::as_str)
    }

    pub fn column_of(&self, table: Table, column: &str) -> Option<&str> {
        self.columns(table).find(|name| *name == column)
    }

    pub fn has_column(&self, table: Table, column: &str) -> bool {
        self.column_of(table, column).is_some()
    }

    /// What a date in this column shows about the collection year.
    pub fn role(&self, table: Table, column: &str) -> Option<Role> {
        let columns = self.tables.get(&table)?;
        let holds = |names: &[String]| names.iter().any(|name| name == column);
        if holds(&columns.within) {
            Some(Role::Within)
        } else {
            let start = holds(&columns.starts).then_some(Role::Start);
            start.or_else(|| holds(&columns.drawn).then_some(Role::Drawn))
        }
    }

    /// Whether this column of dates has the end of a period, and is empty while the period goes on.
    pub(crate) fn is_end(&self, table: Table, column: &str) -> bool {
        column.ends_with("END_DATE")
            || column == "DUC"
            || self.list(table, |it| &it.must).any(|name| name == column)
    }

    /// Whether the values of this column are stored.
    pub fn keeps(&self, table: Table, column: &str) -> bool {
        self.list(table, |it| &it.keep).any(|name| name == column)
    }

    /// Columns that the table has but whose values are not stored.
    pub fn columns_not_kept(&self, table: Table) -> impl Iterator<Item = &str> {
        self.columns(table)
            .filter(move |name| !self.keeps(table, name) || *name == super::annex_a::VISITED)
    }

    pub fn is_kept(&self, table: Table) -> bool {
        self.tables.get(&table).is_some_and(|columns| !columns.keep.is_empty())
    }

    /// The first missing column without which the rows of this table would be misread.
    pub fn column_required(&self, table: Table, columns: &BTreeSet<String>) -> Option<&str> {
        self.list(table, |it| &it.must).find(|name| !columns.contains(*name))
    }

    /// The stored columns of this table that are missing here. Ids and estimates are optional.
    pub fn columns_missing(&self, table: Table, columns: &BTreeSet<String>) -> Vec<&str> {
        self.list(table, |it| &it.keep)
            .filter(|name| !columns.contains(*name) && !super::allocation::OPTIONAL.contains(name))
            .filter(|name| !super::annex_a::HINTS.contains(name))
            .filter(|name| {
                Some(*name) != super::ssd::id_column(table)
                    && !["CLAE_REFERRAL_ID", super::ssd::ESTIMATED_BIRTH].contains(name)
            })
            .collect()
    }

    /// Whether a code is valid for a column in a year, or in any year if the year is unknown.
    pub fn standing(&self, column: &str, code: &str, year: Option<CollectionYear>) -> Standing {
        let Some(entry) = self.codes.get(column).and_then(|codes| codes.get(code)) else {
            return Standing::Unknown;
        };
        let Some(year) = year.map(CollectionYear::first_year) else {
            return Standing::InUse;
        };
        let years = entry.first.unwrap_or(i32::MIN)..=entry.last.unwrap_or(i32::MAX);
        if years.contains(&year) { Standing::InUse } else { Standing::NotThatYear }
    }

    pub fn label(&self, column: &str, code: &str) -> Option<&str> {
        self.codes.get(column)?.get(code).map(|entry| entry.label.as_str())
    }

    pub fn codes(&self, column: &str) -> impl Iterator<Item = (&str, &str)> {
        self.codes.get(column).into_iter().flat_map(|codes| {
            codes.iter().map(|(code, entry)| (code.as_str(), entry.label.as_str()))
        })
    }
}

/// Whether a name matches this spelling, in which a star matches any letters.
fn is_spelling(spelling: &str, name: &str) -> bool {
    let Some((start, mut rest)) = spelling.split_once('*') else {
        return spelling == name;
    };
    let Some(mut left) = name.strip_prefix(start) else {
        return false;
    };
    while let Some((part, after)) = rest.split_once('*') {
        let Some((_, behind)) = left.split_once(part) else {
            return false;
        };
        (left, rest) = (behind, after);
    }
    left.ends_with(rest)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use permanence_core::care::{
        CodedValue, EndReason, EpisodeStart, LegalStatus, Placement, Provider,
    };

    use super::*;

    fn columns(names: &str) -> BTreeSet<String> {
        names.split(',').map(|name| Format::get().column(name)).collect()
    }

    #[test]
    fn the_data_file_parses() {
        let format = Format::read().unwrap();
        assert_eq!(format.tables.len(), Table::ALL.len());
        for columns in format.tables.values() {
            for kept in &columns.keep {
                assert!(columns.needs.contains(kept) || columns.other.contains(kept), "{kept}");
            }
        }
    }

    fn same_codes<T: CodedValue>() {
        let data: BTreeSet<&str> = Format::get().codes(T::COLUMN).map(|(code, _)| code).collect();
        let types: BTreeSet<&str> = T::ALL.iter().map(|value| value.code()).collect();
        assert_eq!(data, types, "{}", T::COLUMN);
    }

    #[test]
    fn the_data_file_and_the_types_hold_the_same_codes() {
        same_codes::<EpisodeStart>();
        same_codes::<LegalStatus>();
        same_codes::<Placement>();
        same_codes::<Provider>();
        same_codes::<EndReason>();
    }

    #[test]
    fn a_table_is_identified_by_its_columns() {
        let format = Format::get();
        assert_eq!(
            format.identify(&columns("child, sex ,DOB,Ethnic,upn,mother,mc dob")),
            Some(Table::Header)
        );
        assert_eq!(format.identify(&columns("CHILD,SEX,DOB,DUC")), Some(Table::Uasc));
        assert_eq!(
            format.identify(&columns("CHILDID,DECOM,RNE,LS,PL,DEC,REC,EXTRA")),
            Some(Table::Episodes)
        );
        assert_eq!(
            format.identify(&columns("\u{feff}CHILD,DOB,SW_ID,SW_DECOM,SW_DEC")),
            Some(Table::SocialWorkers)
        );
        assert_eq!(
            format.identify(&columns("Rule code,Rule message,Affected fields,Tables")),
            None
        );
        assert_eq!(format.identify(&columns("CHILD,DOB")), None);
    }

    #[test]
    fn a_code_is_valid_in_certain_years() {
        let format = Format::get();
        let in_year =
            |code, year| format.standing("REC", code, Some(CollectionYear::starting(year)));
        assert_eq!(in_year("E45", 2017), Standing::NotThatYear);
        assert_eq!(in_year("E45", 2018), Standing::InUse);
        assert_eq!(in_year("E43", 2018), Standing::NotThatYear);
        assert_eq!(in_year("E99", 2018), Standing::Unknown);
        assert_eq!(format.standing("REC", "E45", None), Standing::InUse);
    }
}

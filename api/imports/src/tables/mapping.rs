//! Parses the `mapping` of an import, which says which headings of a council's spreadsheet hold which columns.
//! It reports every mistake that can be seen without the files; `check` finds the others.

use std::collections::BTreeMap;

use encoding_rs_io::DecodeReaderBytesBuilder;
use itertools::Itertools as _;
use permanence_core::facts::closest_word;
use permanence_returns::format::{Format, Table};
use permanence_service::Fault;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use unicode_normalization::UnicodeNormalization as _;

use super::kinds::{KINDS, TableKind};
use super::translation;

/// Maximum size of a mapping as JSON.
pub(crate) const MAX_BYTES: usize = 256 << 10;
const MAX_ENTRIES: usize = 100;
const MAX_FAULTS: usize = 100;
const MEMBERS: [&str; 6] = ["table", "file", "sheet", "columns", "fixed", "values"];

pub(crate) type Mapping = Vec<MappingEntry>;

/// How one kind of table is read from a sheet.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct MappingEntry {
    pub(crate) table: String,
    pub(crate) file: Option<String>,
    pub(crate) sheet: Option<String>,
    /// The heading of each column.
    pub(crate) columns: BTreeMap<String, String>,
    pub(crate) fixed: BTreeMap<String, String>,
    /// For each column, the value that replaces a cell, by the [`folded`] text of that cell.
    pub(crate) values: BTreeMap<String, BTreeMap<String, String>>,
}

/// A text in lower case, with single spaces between its words.
pub(crate) fn folded(text: &str) -> String {
    text.split_whitespace().join(" ").to_lowercase().nfc().collect()
}

/// What all spellings of a heading have in common: `Social worker`, `social_worker` and `socialWorker` are the same.
pub(crate) fn key(heading: &str) -> String {
    let letters: String = heading.to_lowercase().nfc().filter(|c| c.is_alphanumeric()).collect();
    if letters.is_empty() { heading.trim().to_owned() } else { letters }
}

impl MappingEntry {
    pub(crate) fn is_for_file(&self, file: &str) -> bool {
        let path = format!("/{}", folded(file));
        self.file.as_ref().is_none_or(|name| path.ends_with(&format!("/{}", folded(name))))
    }

    pub(crate) fn is_for(&self, file: &str, sheet: Option<&str>) -> bool {
        self.is_for_file(file)
            && self.sheet.as_ref().is_none_or(|name| Some(key(name)) == sheet.map(key))
    }
}

/// Parses a file of JSON in UTF-8, which editors on Windows begin with a byte order mark.
pub(crate) fn parse_json(bytes: &[u8]) -> serde_json::Result<Value> {
    let mut decoder = DecodeReaderBytesBuilder::new();
    serde_json::from_reader(
        decoder.bom_sniffing(false).utf8_passthru(true).strip_bom(true).build(bytes),
    )
}

/// Parses the field `mapping` of a request.
pub(crate) fn read(mapping: &Value) -> Result<Mapping, Vec<Fault>> {
    let mut parser = MappingParser(Vec::new());
    if !mapping.is_null() && !mapping.is_array() {
        parser.fault("/mapping", "wrong_type", "Expected a list with an entry for each table.");
    }
    let entries = mapping.as_array().map(Vec::as_slice).unwrap_or_default();
    if entries.len() > MAX_ENTRIES || mapping.to_string().len() > MAX_BYTES {
        return Err(vec![too_large()]);
    }
    let read = |(index, entry)| parser.entry(&format!("/mapping/{index}"), entry);
    let entries = entries.iter().enumerate().filter_map(read).collect();
    if parser.0.is_empty() { Ok(entries) } else { Err(parser.0) }
}

pub(crate) fn too_large() -> Fault {
    let message = format!("A mapping has at most {MAX_ENTRIES} entries and {MAX_BYTES} bytes.");
    Fault::new("/mapping", "too_many", message)
}

/// A sentence with the known name that was probably meant, or with all of them.
pub(crate) fn advice(unknown: &str, known: &[&str]) -> String {
    let short = |name: &&str| name.chars().take(60).collect::<String>();
    match closest_word(unknown, known) {
        Some(closest) => format!("The closest is `{}`.", short(&closest)),
        None => format!("Choose from: {}.", known.iter().take(25).map(short).join(", ")),
    }
}

fn below(pointer: &str, name: &str) -> String {
    let name: String = name.chars().filter(|c| !c.is_control()).take(100).collect();
    format!("{pointer}/{}", name.replace('~', "~0").replace('/', "~1"))
}

struct MappingParser(Vec<Fault>);

impl MappingParser {
    fn fault(&mut self, pointer: &str, code: &str, message: &str) {
        if self.0.len() < MAX_FAULTS {
            self.0.push(Fault::new(pointer, code, message));
        }
    }

    fn entry(&mut self, at: &str, entry: &Value) -> Option<MappingEntry> {
        let members = self.object(at, entry)?;
        for name in members.keys().filter(|name| !MEMBERS.contains(&name.as_str())) {
            let message = format!("An entry has no such field. {}", advice(name, &MEMBERS));
            self.fault(&below(at, name), "unknown_member", &message);
        }
        let given = |name: &str| members.get(name).filter(|value| !value.is_null());
        let table = given("table").and_then(Value::as_str).unwrap_or_default();
        let tables = || KINDS.iter().map(|kind| kind.table).chain(translation::tables());
        let Some(kind) = tables().find(|known| known.name() == table) else {
            let names: Vec<&str> = tables().map(Table::name).collect();
            let message = format!("There is no such kind of table. {}", advice(table, &names));
            self.fault(&below(at, "table"), "invalid_value", &message);
            return None;
        };
        let [file, sheet] = ["file", "sheet"].map(|name| self.text(&below(at, name), given(name)?));
        let [columns, fixed] = ["columns", "fixed"]
            .map(|name| self.by_column(&below(at, name), given(name), kind, Self::text));
        let values = self.by_column(&below(at, "values"), given("values"), kind, Self::words);
        let entry = MappingEntry { table: table.to_owned(), file, sheet, columns, fixed, values };
        self.complete(at, &entry);
        Some(entry)
    }

    /// Checks that an entry has what its kind of table needs, and nothing twice.
    fn complete(&mut self, at: &str, entry: &MappingEntry) {
        let has =
            |name: &&str| entry.columns.contains_key(*name) || entry.fixed.contains_key(*name);
        let mut fault = |member: &str, name: &str, code: &str, message: &str| {
            self.fault(&below(&below(at, member), name), code, message);
        };
        // A return or list needs only the columns that have other headings.
        let kind = TableKind::named(&entry.table);
        let (required, content) = kind.map(|it| (it.required, it.content)).unwrap_or_default();
        for (name, index) in required.iter().zip(0..) {
            // The first required column identifies the child or person of a row, so it cannot have a fixed value.
            if !has(name) || (index == 0 && !entry.columns.contains_key(*name)) {
                fault("columns", name, "missing_member", "The table needs this column.");
            }
        }
        if let Some(first) = content.first()
            && !content.iter().any(|it| has(it) || required.contains(it))
        {
            let message = format!("The table needs one of: {}.", content.join(", "));
            fault("columns", first, "missing_member", &message);
        }
        if kind.is_none() && (entry.columns.is_empty() || entry.fixed.contains_key("CHILD")) {
            fault("columns", "CHILD", "missing_member", "Name the heading of this column.");
        }
        for name in entry.fixed.keys().filter(|name| entry.columns.contains_key(*name)) {
            fault("fixed", name, "not_unique", "This is also in `columns`. Give it only once.");
        }
        for name in entry.values.keys().filter(|name| !entry.columns.contains_key(*name)) {
            fault("values", name, "invalid_value", "Only a column of `columns` is translated.");
        }
        for (name, _) in entry.columns.iter().filter(|(_, heading)| heading.is_empty()) {
            fault("columns", name, "invalid_value", "A heading must not be empty.");
        }
    }

    fn by_column<T>(
        &mut self,
        at: &str,
        members: Option<&Value>,
        table: Table,
        read: fn(&mut Self, &str, &Value) -> Option<T>,
    ) -> BTreeMap<String, T> {
        let (kind, mut found) = (TableKind::named(table.name()), BTreeMap::new());
        let known = kind.map_or_else(|| Format::get().columns(table).collect(), TableKind::columns);
        for (name, value) in members.and_then(|it| self.object(at, it)).into_iter().flatten() {
            let at = below(at, name);
            let column = kind.map_or_else(|| translation::column(name), |_| name.clone());
            if known.contains(&column.as_str()) {
                found.extend(read(self, &at, value).map(|value| (column, value)));
            } else {
                let (table, advice) = (table.name(), advice(name, &known));
                let message = format!("The table `{table}` has no such column. {advice}");
                self.fault(&at, "unknown_member", &message);
            }
        }
        found
    }

    /// Parses the replacements for one column. Its keys can be people's names, so no error quotes them.
    fn words(&mut self, at: &str, words: &Value) -> Option<BTreeMap<String, String>> {
        let words = self.object(at, words)?.iter();
        words.map(|(word, meaning)| Some((folded(word), self.text(at, meaning)?))).collect()
    }

    fn object<'v>(&mut self, at: &str, value: &'v Value) -> Option<&'v Map<String, Value>> {
        if !value.is_object() {
            self.fault(at, "wrong_type", "Expected an object.");
        }
        value.as_object()
    }

    fn text(&mut self, at: &str, value: &Value) -> Option<String> {
        match value {
            Value::String(text) if !text.contains('\0') => Some(text.trim().to_owned()),
            Value::Bool(_) | Value::Number(_) => Some(value.to_string()),
            _ => {
                self.fault(at, "wrong_type", "Expected a text.");
                None
            }
        }
    }
}

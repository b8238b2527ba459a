//! JSON: a list of rows, an object with one list of rows per table, or the children of the department's API.
//!
//! The table of a row is identified by the names of its members, like the columns of a file. One row is in memory at a
//! time.

use std::borrow::Cow;
use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::io::{self, BufReader};

use serde::de::value::MapAccessDeserializer;
use serde::de::{Deserialize as _, DeserializeSeed, Deserializer, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};

use super::budget::MAX_TABLES;
use super::limits::{MAX_ROW_BYTES, MAX_ROWS, Metered, exceeded, shortened};
use crate::cells;
use crate::csc;
use crate::format::{Format, Table};
use crate::intake::{Intake, is_of_people};
use crate::report::Rule;

/// Maximum length of a member that identifies a child, as JSON. Each row of the child gets a copy.
const MAX_ID_BYTES: usize = 200;

/// Reads the tables of a JSON file. A truncated file is rejected as a whole; otherwise the rows after the break would
/// be missing without notice.
pub(super) fn read(name: &str, input: impl io::Read, intake: &mut Intake<'_>) -> io::Result<()> {
    let used = &Cell::new(0);
    let (open, unknown) = (BTreeMap::new(), BTreeMap::new());
    let mut tables = Tables { name, intake, open, unknown, elements: 0, used, failed: None };
    let input = Metered { input, used, limit: MAX_ROW_BYTES, rule: Rule::ElementTooLarge };
    let mut json = serde_json::Deserializer::from_reader(BufReader::new(input));
    let read = json.deserialize_any(&mut tables).and_then(|()| json.end());
    if let Some(error) = tables.failed.take() {
        return Err(error);
    }
    match read {
        Err(error) if error.is_io() => return Err(error.into()),
        read => tables.finish(read.is_ok()),
    }
    Ok(())
}

struct Tables<'b, 'a> {
    name: &'b str,
    intake: &'b mut Intake<'a>,
    /// For each table: its position in the report, its columns, and its number of rows.
    open: BTreeMap<Table, (usize, Vec<&'static str>, u32)>,
    /// The number of rows that do not belong to a known table, by the name of their list.
    unknown: BTreeMap<String, u32>,
    /// The number of elements in all lists.
    elements: u32,
    /// The number of bytes that were read and are still in memory.
    used: &'b Cell<usize>,
    /// An I/O error of this machine, or a limit that was exceeded.
    failed: Option<io::Error>,
}

impl Tables<'_, '_> {
    /// Reads the elements of a list, one at a time.
    fn list<'de, A: SeqAccess<'de>>(&mut self, name: &str, mut list: A) -> Result<(), A::Error> {
        self.intake.expects_people |= is_of_people(name);
        let before = self.used.get();
        while let Some(element) = list.next_element::<Value>()? {
            let done = self.element(shortened(name), element);
            self.keep(done)?;
            self.used.set(before);
        }
        Ok(())
    }

    fn element(&mut self, list: &str, mut element: Value) -> io::Result<()> {
        self.elements += 1;
        if self.elements > MAX_ROWS {
            return Err(exceeded(Rule::SheetTooLarge, None));
        } else if self.unknown.len() > MAX_TABLES {
            return Err(exceeded(Rule::TooManyTables, None));
        }
        let Some(object) = element.as_object_mut() else {
            *self.unknown.entry(list.to_owned()).or_default() += 1;
            return Ok(());
        };
        if csc::is_child(object) {
            let id = object.get_mut(csc::CHILD);
            if let Some(id) = id.filter(|id| id.to_string().len() > MAX_ID_BYTES) {
                // The replacement is not a valid reference either, so the child's rows are reported as usual.
                *id = "(too long)".into();
            }
            for (table, row) in csc::rows(object) {
                self.row(table, &row)?;
            }
            return Ok(());
        }
        let format = Format::get();
        let columns: BTreeSet<String> = object.keys().map(|name| format.column(name)).collect();
        let named = Table::named(&list.to_ascii_lowercase());
        match named.or_else(|| format.identify(&columns)) {
            Some(table) => self.row(table, object),
            None => {
                *self.unknown.entry(list.to_owned()).or_default() += 1;
                Ok(())
            }
        }
    }

    fn row(&mut self, table: Table, row: &Map<String, Value>) -> io::Result<()> {
        let format = Format::get();
        let (name, intake) = (self.name, &mut *self.intake);
        let (section, columns, count) = self.open.entry(table).or_insert_with(|| {
            let columns: Vec<&str> = format.columns(table).collect();
            let known: Vec<_> = columns.iter().copied().map(Some).collect();
            (intake.open(name, table, &known, None), columns, 0)
        });
        *count += 1;
        let mut cells = Vec::with_capacity(row.len());
        for (name, value) in row {
            let column = format.column(name);
            let Some(place) = columns.iter().position(|known| *known == column) else { continue };
            let text = match value {
                Value::Null => continue,
                Value::String(text) => cells::clean(text),
                other => Cow::Owned(cells::clean(&other.to_string()).into_owned()),
            };
            if !text.is_empty() {
                cells.push((place, text));
            }
        }
        self.intake.record(*section, *count, &cells)
    }

    /// Stores an error that is not about the syntax, and stops the parser.
    fn keep<E: serde::de::Error>(&mut self, done: io::Result<()>) -> Result<(), E> {
        done.map_err(|error| {
            self.failed = Some(error);
            E::custom("stopped")
        })
    }

    fn finish(self, is_complete: bool) {
        if self.open.is_empty() && (self.unknown.is_empty() || !is_complete) {
            let rule = if is_complete { Rule::FileUnknown } else { Rule::FileUnreadable };
            self.intake.refuse_file(self.name, rule);
            return;
        }
        if !is_complete {
            for (section, ..) in self.open.values() {
                self.intake.refuse_section(*section, Rule::FileUnreadable.into());
            }
        }
        for (list, rows) in self.unknown {
            let name = match list.as_str() {
                "" => self.name.to_owned(),
                list => format!("{} [{list}]", self.name),
            };
            self.intake.pass_over(name, Rule::RowsUnknown, rows);
        }
    }
}

impl<'de> Visitor<'de> for &mut Tables<'_, '_> {
    type Value = ();

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("rows, or tables of rows")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<(), A::Error> {
        self.list("", list)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut members: A) -> Result<(), A::Error> {
        let mut alone = Map::new();
        let mut kept = 0;
        while let Some(name) = members.next_key::<String>()? {
            // The object of a single child contains lists too.
            let value = if csc::is_child(&alone) || name == "social_care_episodes" {
                Some(members.next_value()?)
            } else {
                members.next_value_seed(Member { tables: &mut *self, name: &name })?
            };
            match value {
                Some(value) => {
                    alone.insert(name, value);
                    kept = self.used.get();
                }
                None => self.used.set(kept),
            }
        }
        if csc::is_child(&alone) {
            let done = self.element("", Value::Object(alone));
            self.keep(done)?;
        }
        Ok(())
    }
}

/// A member of the outer object. A list is read as a table; any other value is returned.
struct Member<'m, 'b, 'a> {
    tables: &'m mut Tables<'b, 'a>,
    name: &'m str,
}

impl<'de> DeserializeSeed<'de> for Member<'_, '_, '_> {
    type Value = Option<Value>;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Self::Value, D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Member<'_, '_, '_> {
    type Value = Option<Value>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a JSON value")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<Self::Value, A::Error> {
        self.tables.list(self.name, list).map(|()| None)
    }

    fn visit_map<A: MapAccess<'de>>(self, members: A) -> Result<Self::Value, A::Error> {
        Value::deserialize(MapAccessDeserializer::new(members)).map(Some)
    }

    fn visit_str<E>(self, value: &str) -> Result<Self::Value, E> {
        Ok(Some(value.into()))
    }

    fn visit_bool<E>(self, value: bool) -> Result<Self::Value, E> {
        Ok(Some(value.into()))
    }

    fn visit_i64<E>(self, value: i64) -> Result<Self::Value, E> {
        Ok(Some(value.into()))
    }

    fn visit_u64<E>(self, value: u64) -> Result<Self::Value, E> {
        Ok(Some(value.into()))
    }

    fn visit_f64<E>(self, value: f64) -> Result<Self::Value, E> {
        Ok(Some(value.into()))
    }

    fn visit_unit<E>(self) -> Result<Self::Value, E> {
        Ok(Some(Value::Null))
    }
}

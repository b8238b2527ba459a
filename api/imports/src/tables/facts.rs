//! Imports a council's own table of facts.
//! It has one row for each child and fact, like the list of missing facts that staff can fill in.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_cases::facts::extension::{EXTENDED_TO, too_far};
use permanence_cases::facts::record::{CaseFact, FROM_TABLE};
use permanence_cases::facts::store::case_fact_get;
use permanence_cases::facts::written::{expected, forms, is_kept_as_records};
use permanence_cases::imported::details_of;
use permanence_core::code::camel;
use permanence_core::contract::fact::{BECAME_LOOKED_AFTER_ON, DATE_OF_BIRTH};
use permanence_core::contract::record::day;
use permanence_core::facts::{Dictionary, FactDefinition, FactType};
use permanence_core::scope::{Scope, Scoped};
use permanence_core::{Code, FactName, Facts};
use permanence_returns::format::Table;
use permanence_returns::plain::{Dates, NoDay};
use permanence_returns::report::Rule;
use permanence_service::{Audited as _, ServiceError};
use permanence_store::Conn;
use serde_json::{Map, Value, json};

use super::ChildChanges;
use super::kinds::{REFERENCE, TableKind};
use super::mapping::folded;
use super::records::TableRecord;
use super::row::{INVALID, Row, code, flag, no_day};

pub(super) const FACT: &str = "fact";
const VALUE: &str = "value";

pub(super) const KIND: TableKind = TableKind {
    table: Table::Facts,
    required: &[REFERENCE, FACT, VALUE],
    optional: &["note"],
    content: &[VALUE],
    ignored: &["givenName", "familyName", "team", "socialWorker", "label", "expectedForm"],
};

/// Looks up a fact by name. Fails with a message for the report if it is unknown or cannot be imported.
pub(super) fn named<'d>(
    name: &str,
    dictionary: &'d Dictionary,
) -> Result<(&'d FactName, &'d FactDefinition), String> {
    let found = dictionary.by_wire_name(name).or_else(|| dictionary.by_wire_name(&camel(name)));
    match found {
        Some((name, _)) if dictionary.derived_from(name.as_str()).is_some() => {
            Err("The rules work this fact out from others.".to_owned())
        }
        Some((name, _)) if is_kept_as_records(name.as_str()) => {
            Err("This follows from other records, such as care events. Import or record those."
                .to_owned())
        }
        Some(found) => Ok(found),
        None => {
            let closest =
                dictionary.closest(name).map(|it| format!(" The closest is `{}`.", it.camel()));
            Err(format!("The council has no fact with this name.{}", closest.unwrap_or_default()))
        }
    }
}

pub(super) async fn plan(
    child: &mut ChildChanges<'_>,
    rows: &mut [Row],
) -> Result<(), ServiceError> {
    let (run, history) = (child.run, child.history);
    let dictionary = run.context.policy(run.today)?.dictionary();
    let mut seen: BTreeMap<FactName, Value> = BTreeMap::new();
    for row in rows {
        let note = row.text("note", 2_000);
        let Some((name, value)) = read_row(row, dictionary, run.today) else { continue };
        if let Some(earlier) = seen.get(&name) {
            if *earlier != value {
                row.refuse(VALUE, Rule::RowContradicted.id(), Rule::RowContradicted.text());
            }
            continue;
        }
        seen.insert(name.clone(), value.clone());
        // The date of birth is stored in the case, because lists, ages and the matching of children read it there.
        if name.as_str() == DATE_OF_BIRTH {
            let case = &mut child.case;
            match (value.as_str().and_then(|day| day.parse().ok()), case.date_of_birth) {
                (None, _) => row.refuse(VALUE, INVALID, "Every child has a date of birth."),
                (given, None) => case.date_of_birth = given,
                (given, known) if given == known => {}
                _ => row.refuse(VALUE, Rule::ChildOther.id(), Rule::ChildOther.text()),
            }
            continue;
        }
        let all = value.as_array().map_or(std::slice::from_ref(&value), Vec::as_slice);
        let first = all.iter().filter_map(day).min();
        if first.is_some_and(|on| child.is_before_pregnancy(on)) {
            let message = "This day is more than nine months before the birth. If it is right, as for a carer's approval, set the fact with putCaseFact.";
            row.refuse(VALUE, "date_invalid", message);
            continue;
        }
        let (council, case_id) = (&run.context.caller.council, child.case.id);
        let read = async |conn: &mut Conn| case_fact_get(conn, council, case_id, &name).await;
        let stored = run.context.services.store.read(read).await?;
        if let Some(stored) = &stored {
            let id = stored.subject().id;
            // A merge gives a fact a new id without a history, and then only its `source` shows whether a user set it.
            let is_users = history.overrides(id, VALUE, &value)
                || (stored.source != FROM_TABLE
                    && (stored.value == value || !history.was_imported(id)));
            let is_kept = match (stored.withdrawn_on, stored.value == value) {
                (None, true) if is_users || note.is_none() || note == stored.note => {
                    note_overridden(child, &name, None)?;
                    continue;
                }
                (None, _) => is_users,
                (Some(_), is_same) => is_same && history.overrides(id, "withdrawnOn", &Value::Null),
            };
            if is_kept {
                row.keep_correction(VALUE);
                note_overridden(child, &name, Some(value))?;
                continue;
            }
        }
        note_overridden(child, &name, None)?;
        let is_bound =
            dictionary.scope(Scoped::Facts, name.as_str()).is_some_and(|it| it != Scope::Child)
                && name.as_str() != BECAME_LOOKED_AFTER_ON;
        if let Some(on) = first.filter(|_| is_bound) {
            child.note_before_care(on, row, VALUE).await?;
        }
        child.records.push(TableRecord::Fact(CaseFact {
            case_id,
            name,
            value,
            dated_on: None,
            source: FROM_TABLE.to_owned(),
            note,
            recorded_at: run.now,
            version: stored.map_or(0, |stored| stored.version) + 1,
            withdrawn_on: None,
        }));
    }
    Ok(())
}

/// Stores the table's value of a fact that a user has overridden, for the list of conflicts. `None` removes it.
fn note_overridden(
    child: &mut ChildChanges<'_>,
    name: &FactName,
    value: Option<Value>,
) -> Result<(), ServiceError> {
    let mut details = details_of(&child.case)?;
    let facts = &mut details.imported.overridden_facts;
    if facts.remove(name.as_str()) != value {
        facts.extend(value.map(|value| (name.to_string(), value)));
        details.write(&mut child.case.details);
    }
    Ok(())
}

fn read_row(row: &mut Row, dictionary: &Dictionary, today: NaiveDate) -> Option<(FactName, Value)> {
    let found = named(&row.text(FACT, 200)?, dictionary);
    let (name, fact) = found.map_err(|why| row.refuse(FACT, "fact_unknown", &why)).ok()?;
    if row.says_none(VALUE) {
        return (!row.is_refused()).then(|| (name.clone(), Value::Null));
    }
    let text = row.text(VALUE, 4_000)?;
    let cell = Cell { dictionary, dates: row.sheet_table.dates };
    let is_valid = |value: &Value| {
        Facts::read(&Map::from_iter([(name.camel(), value.clone())]), dictionary).is_ok()
    };
    let as_json = text.starts_with(['[', '{']).then(|| serde_json::from_str(&text).ok()).flatten();
    let readings = forms(&fact.kind).into_iter().filter_map(|kind| cell.read(&text, kind));
    let Some(value) = as_json.into_iter().chain(readings).find(is_valid) else {
        let message = match cell.dates.day(&text) {
            Err(NoDay::Ambiguous) => no_day(NoDay::Ambiguous).to_owned(),
            _ => format!("Expected {}.", expected(name, &fact.kind, dictionary)),
        };
        row.refuse(VALUE, INVALID, &message);
        return None;
    };
    let day = value.as_str().and_then(|day| day.parse::<NaiveDate>().ok());
    if fact.kind == FactType::Date && !fact.planned && day.is_some_and(|day| day > today) {
        row.refuse(VALUE, "date_invalid", "The fact is about the past, and this day is to come.");
    }
    if let Some(message) = day.filter(|_| *name == EXTENDED_TO).and_then(|to| too_far(to, today)) {
        row.refuse(VALUE, "date_invalid", message);
    }
    (!row.is_refused()).then(|| (name.clone(), value))
}

/// Reads a cell as a value of a fact.
struct Cell<'a> {
    dictionary: &'a Dictionary,
    dates: Dates,
}

impl Cell<'_> {
    fn read(&self, text: &str, kind: &FactType) -> Option<Value> {
        let day = || self.dates.day(text).ok();
        let number = || text.strip_suffix(".0").unwrap_or(text).parse::<i64>().ok();
        let each = |kind: &FactType| {
            let items = text.split(';').map(str::trim).filter(|item| !item.is_empty());
            items.map(|item| self.read(item, kind)).collect::<Option<Value>>()
        };
        match kind {
            FactType::Date => day().map(|day| json!(day)),
            // A spreadsheet turns a month into its first day, which it saves as `Mar-25`.
            FactType::Month | FactType::MonthEnd => {
                let first = || self.dates.day(&format!("1 {text}")).ok();
                let is_named = text.starts_with(char::is_alphabetic);
                let month = day().or_else(|| first().filter(|_| is_named));
                Some(json!(
                    month.map_or_else(|| text.to_owned(), |it| it.format("%Y-%m").to_string())
                ))
            }
            FactType::DateTime | FactType::Time | FactType::Text => Some(json!(text)),
            FactType::Boolean => flag(text).map(Value::Bool),
            FactType::Integer => number().map(Value::from),
            FactType::Code(list) => self.code(text, list.as_ref()),
            FactType::Answer => match (number(), self.dates.day(text)) {
                (Some(number), _) => Some(json!(number)),
                (_, Ok(day)) => Some(json!(day)),
                (_, Err(NoDay::Invalid)) => {
                    Some(flag(text).map_or_else(|| json!(text), Value::Bool))
                }
                _ => None,
            },
            FactType::List(kind) | FactType::Keyed { kind, .. } => each(kind),
            FactType::Dated { .. } => each(&FactType::Date),
            FactType::Entries { list, .. } => each(&FactType::Code(list.clone())),
            FactType::OneOf(kinds) => kinds.iter().find_map(|kind| self.read(text, kind)),
            FactType::Record(_) | FactType::Tells(_) => None,
        }
    }

    fn code(&self, text: &str, list: Option<&Code>) -> Option<Value> {
        let list = list.and_then(|list| self.dictionary.vocabulary().list(list));
        let Some(list) = list.filter(|list| !list.codes.is_empty()) else {
            return Some(json!(folded(text).replace([' ', '-'], "_")));
        };
        let choices: Vec<_> =
            list.codes.iter().map(|(code, it)| (code.as_str(), it.label.as_str())).collect();
        // Unknown codes are refused even if the list is open, because a mistyped code would meet no rule.
        code(text, &choices).ok().map(Value::String)
    }
}

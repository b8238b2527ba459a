//! The facts that come from lists, such as Annex A. A list describes the situation on the day on which it was produced, not the
//! events that led to it. So its rows become facts as of that day, and not records of a history.

use std::borrow::Cow;
use std::collections::BTreeMap;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::care::{FactSource, GROUPS};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::format::Table;
use super::ledger::{Ledger, RowAt};
use super::records::Cells;
use super::report::{Action, Rule};
use super::ssd::SsdPeriod;
use super::unread::{Dependents, Unread, column_of};

/// The facts about one child from one list. When a later version of the list is imported, it replaces all of them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SourceFacts {
    pub by: FactSource,
    pub list: &'static str,
    /// The day that the facts describe.
    pub known_on: NaiveDate,
    pub file: String,
    /// The row in that file; the heading is row 1.
    pub row: u32,
    pub facts: Vec<SourceFact>,
    pub(super) unread: Unread,
}

/// A fact from a list, with its name in the shared vocabulary.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SourceFact {
    pub name: Cow<'static, str>,
    /// The value, as in a policy question; `null` means "known to be none".
    pub value: Value,
    /// Whether the true date may be earlier.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub may_be_earlier: bool,
    /// The first day on which the fact applies; `None` if it always applies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub holds_from: Option<NaiveDate>,
    /// The day of the earlier list that the fact is from, if the cell of this list could not be read. For a row whose end of care does
    /// not fit its legal status, the day of that end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub known_on: Option<NaiveDate>,
}

impl SourceFacts {
    /// A row without facts, for a child whom a table lacks.
    pub(super) fn empty(table: Table, known_on: NaiveDate) -> Self {
        Self {
            by: table.source(),
            list: table.name(),
            known_on,
            file: String::new(),
            row: 0,
            facts: Vec::new(),
            unread: Unread::default(),
        }
    }
}

impl SourceFact {
    /// Whether the fact's value is the day of the list, and so moves with each new list.
    #[must_use]
    pub fn is_day_of_list(&self) -> bool {
        self.known_on.is_none() && self.name.ends_with("_known_to")
    }
}

/// The day from which the facts say that the child is, or is not, looked after.
pub(super) fn looked_after(facts: &[SourceFact], answer: bool) -> Option<NaiveDate> {
    facts.iter().find(|fact| fact.name == "looked_after" && fact.value == answer)?.holds_from
}

/// Whether a stored row has any fact, apart from the entries that keep its history.
pub(super) fn has_facts(row: &[SourceFact]) -> bool {
    !row.iter().all(SourceFact::is_history)
}

/// Whether a row says the same as the stored one, apart from the day of its list.
pub(super) fn is_same(day: NaiveDate, stored: &[SourceFact], new: &SourceFacts) -> bool {
    let is_same = |(old, fact): (&SourceFact, &SourceFact)| {
        (&old.name, old.may_be_earlier, old.known_on)
            == (&fact.name, fact.may_be_earlier, fact.known_on)
            && (old.value == fact.value || fact.is_day_of_list())
            && (old.holds_from == fact.holds_from
                || (old.holds_from, fact.holds_from) == (Some(day), Some(new.known_on)))
    };
    stored.len() == new.facts.len() && stored.iter().zip(&new.facts).all(is_same)
}

/// Combines lists of one source and one day as if they had been imported together. Each is given with its name.
pub fn reconcile(mut lists: Vec<(&str, &mut Vec<SourceFact>)>) {
    lists.sort_by_key(|(name, _)| Table::named(name));
    let mut before: Vec<&mut Vec<SourceFact>> = Vec::new();
    for (_, facts) in lists {
        beside(facts, before.iter_mut().map(|list| &mut **list));
        before.push(facts);
    }
}

/// The facts of one row while they are collected.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Facts {
    pub(super) known: Vec<SourceFact>,
    /// Whether the row is a present care plan whose words say nothing about permanence.
    pub(super) is_temporary_plan: bool,
    /// The start of a row that is a present care plan.
    pub(super) plan_started_on: Option<NaiveDate>,
    pub(super) unread: Unread,
}

impl Facts {
    /// Adds a fact that applies from a day.
    pub(super) fn since(
        &mut self,
        day: Option<NaiveDate>,
        name: &'static str,
        value: impl Into<Value>,
    ) {
        self.known.push(SourceFact {
            name: name.into(),
            value: value.into(),
            may_be_earlier: false,
            holds_from: day,
            known_on: None,
        });
    }

    /// Adds facts that are known to be none, from a day.
    pub(super) fn none(&mut self, day: Option<NaiveDate>, names: &[&'static str]) {
        for name in names {
            self.since(day, name, Value::Null);
        }
    }

    /// Adds a date that applies from that day on.
    pub(super) fn day(&mut self, name: &'static str, day: NaiveDate) {
        self.since(Some(day), name, day.to_string());
    }

    /// Adds the date in each of these columns.
    pub(super) fn days(&mut self, columns: Dependents, cells: &mut Cells<'_>) {
        for (column, names) in columns {
            if let Some(day) = cells.day_or_none(column, Rule::ListDateInvalid) {
                names.iter().for_each(|name| self.day(name, day));
            }
        }
    }

    /// Adds a start date if the true start may be earlier.
    pub(super) fn day_or_earlier(&mut self, name: &'static str, day: NaiveDate) {
        self.day(name, day);
        if let Some(fact) = self.known.last_mut() {
            fact.may_be_earlier = true;
        }
    }
}

pub(super) type Rows = Vec<(RowAt, Facts)>;

/// Combines the lists about one child. Within one list only the latest row counts, because a child who returned to care
/// has a row for each period of care. Each list keeps all its facts, as if it came alone: see [`reconcile`].
pub(super) fn together(rows: Rows, ledger: &mut Ledger) -> Vec<SourceFacts> {
    let mut by_table: BTreeMap<Table, Rows> = BTreeMap::new();
    for (at, facts) in rows {
        if let Some(table) = ledger.table(&at) {
            by_table.entry(table).or_default().push((at, facts));
        }
    }
    let mut lists: Vec<SourceFacts> = Vec::new();
    for (table, rows) in by_table {
        let Some((at, facts)) = latest(rows, ledger) else {
            continue;
        };
        let Some(known_on) = ledger.drawn_on(&at) else {
            continue;
        };
        let before = lists.iter().filter(|list| list.by == table.source());
        let mut before: Vec<_> = before.map(|list| list.facts.clone()).collect();
        if let Some(fact) = beside(&mut facts.known.clone(), before.iter_mut()) {
            let tables = lists.iter().filter_map(|it| Table::named(it.list)).chain([table]);
            let mut columns = tables.filter_map(|it| column_of(it, &fact));
            ledger.line(&at, Rule::ListsDiffer, Action::ValueNotUsed, columns.next());
        }
        lists.push(SourceFacts {
            by: table.source(),
            list: table.name(),
            known_on,
            file: ledger.source(&at).file.unwrap_or_default(),
            row: at.row,
            facts: facts.known,
            unread: facts.unread,
        });
    }
    lists
}

/// Removes facts that several lists of a source contain, so that each fact is in one list. Returns the first fact on which the lists
/// differ. A list with a date takes precedence over one that says that there is none, or that the true date may be
/// earlier. The first list always decides whether the child is in care.
fn beside<'a>(
    facts: &mut Vec<SourceFact>,
    lists: impl Iterator<Item = &'a mut Vec<SourceFact>>,
) -> Option<Cow<'static, str>> {
    let mut differs = None;
    for list in lists {
        let has_left = list.iter().any(|fact| fact.name == "looked_after" && fact.value == false);
        facts.retain(|fact| {
            // Each table has periods of its own.
            let is_same = |it: &&SourceFact| it.name == fact.name && it.name != SsdPeriod::ENTRY;
            let Some((place, before)) = list.iter().find_position(is_same) else { return true };
            let is_open = before.value.is_null() || before.may_be_earlier;
            let is_care = GROUPS.first().is_some_and(|care| care.contains(&fact.name.as_ref()));
            if before.value != fact.value && is_open && !is_care && !has_left {
                list.remove(place);
                return true;
            }
            if before.value != fact.value && !is_open {
                differs.get_or_insert_with(|| fact.name.clone());
            }
            false
        });
    }
    differs
}

/// The row about the latest period of care. The others are reported.
fn latest(rows: Rows, ledger: &mut Ledger) -> Option<(RowAt, Facts)> {
    let since = |facts: &Facts| facts.known.iter().filter_map(|told| told.holds_from).max();
    let period = |facts: &Facts| {
        [false, true]
            .map(|is_in_care| (looked_after(&facts.known, is_in_care), is_in_care))
            .into_iter()
            .max()
    };
    let mut counts: Option<(RowAt, Facts)> = None;
    for (at, mut facts) in rows {
        let Some((best, known)) = &mut counts else {
            counts = Some((at, facts));
            continue;
        };
        if *known == facts && ledger.table(&at).map(Table::source) == Some(FactSource::AnnexA) {
            ledger.take_back(&at, Rule::RowRepeated);
            continue;
        }
        let is_later = match ledger.table(&at) {
            Some(Table::AnnexAList8) if at.section == best.section => {
                period(&facts) > period(known)
            }
            _ => (ledger.drawn_on(&at), since(&facts)) > (ledger.drawn_on(best), since(known)),
        };
        let older = if is_later {
            if let Some(day) = ledger.drawn_on(best).filter(|day| Some(*day) < ledger.drawn_on(&at))
            {
                facts.unread.fill(&mut facts.known, &known.known, day);
            }
            *known = facts;
            std::mem::replace(best, at)
        } else {
            at
        };
        // The other values of such a row are still used as a record.
        if !matches!(ledger.table(&older), Some(Table::SsdPermanence | Table::CscAdoptions)) {
            ledger.take_back(&older, Rule::ListRowOlder);
        }
    }
    counts
}

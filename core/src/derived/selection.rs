//! Selects the entries of lists for a derived fact. Because facts can be missing, it keeps apart the entries that certainly pass
//! the conditions, those that may pass, and those that the lists may lack.

use std::collections::BTreeSet;

use chrono::{NaiveDate, NaiveDateTime, NaiveTime};
use serde_json::Value;

use crate::code::FactName;
use crate::condition::{Condition, Test};
use crate::facts::FactValue;
use crate::mechanism::Context;

/// The name of the fact with the day from which a list is complete.
pub(crate) fn known_from(list: &FactName) -> String {
    format!("{list}_known_from")
}

/// The lists and conditions by which a derived fact selects entries.
#[derive(Default)]
pub(super) struct EntryFilter<'d> {
    pub(super) lists: &'d [FactName],
    pub(super) only: &'d [Condition],
    /// Members that date an entry, as the rulebook states them.
    pub(super) dated_by: &'d [FactName],
    /// Members that identify an entry. Of several entries with the same value, only the last counts.
    pub(super) one_per: &'d [FactName],
    /// The members whose value is taken from an entry. An entry must have one of them.
    pub(super) taken: &'d [FactName],
    /// Whether the members in `taken` are dates.
    pub(super) takes_dates: bool,
    pub(super) planned: bool,
    pub(super) reports_unknown: bool,
}

/// A list entry that passes the conditions, or may pass them.
pub(super) struct Row<'a> {
    pub(super) list: &'a FactName,
    /// Its value under `one_per`.
    key: Option<Value>,
    /// The member that is taken, otherwise the entry; `None` if it is unknown.
    pub(super) value: Option<&'a FactValue>,
    pub(super) at: Option<NaiveDateTime>,
    pub(super) is_certain: bool,
}

/// The entries in the order of their lists.
pub(super) struct Selection<'a> {
    pub(super) rows: Vec<Row<'a>>,
    /// How many further entries there may be; `i64::MAX` for any number.
    pub(super) more: i64,
    /// The entries that the lists may lack are dated before this day.
    pub(super) more_before: NaiveDate,
    /// The facts that would remove the doubts.
    pub(super) missing: BTreeSet<FactName>,
}

impl<'a> EntryFilter<'a> {
    pub(super) fn select(&self, context: &Context<'a>) -> Selection<'a> {
        let mut selection = Selection {
            rows: Vec::new(),
            more: 0,
            more_before: NaiveDate::MIN,
            missing: BTreeSet::new(),
        };
        for list in self.lists {
            let fact = context.policy().dictionary().get(list.as_str());
            let stated = match self.dated_by {
                [] if self.takes_dates => self.taken,
                stated => stated,
            };
            let usual = fact.and_then(|fact| fact.kind.dating_member());
            let planned =
                self.planned || (self.dated_by.is_empty() && fact.is_some_and(|it| it.planned));
            let entries = context.facts().get(list.as_str()).map_or(&[][..], FactValue::as_entries);
            for entry in entries.iter().filter(|entry| !Context::is_absentee(entry)) {
                let day_of = |name: &str| moment(entry.entry_member(name)?);
                let (at, exists) = match stated.iter().find_map(|name| day_of(name.as_str())) {
                    Some(at) => (Some(at), at.date() <= context.as_of()),
                    None if !self.dated_by.is_empty() => (None, true),
                    None => (usual.and_then(day_of), context.exists(entry)),
                };
                if exists || planned {
                    self.add(context, list, entry, at, &mut selection);
                }
            }
            if self.reports_unknown {
                let dating = match stated {
                    [] => usual,
                    [one] => Some(one.as_str()),
                    _ => None,
                };
                self.add_unlisted(context, list, dating, &mut selection);
            }
        }
        selection
    }

    fn add(
        &self,
        context: &Context<'a>,
        list: &'a FactName,
        entry: &'a FactValue,
        at: Option<NaiveDateTime>,
        selection: &mut Selection<'a>,
    ) {
        let of_entry = context.for_entry(list, entry);
        let mut is_certain = true;
        for condition in self.only {
            match condition.decided(&of_entry, self.reports_unknown) {
                Some(true) => {}
                Some(false) => return,
                None => is_certain = false,
            }
        }
        let members = || self.taken.iter().filter_map(|name| entry.entry_member(name.as_str()));
        let value = match self.taken {
            [] => Some(entry),
            _ => members().find(|member| member.is_answered()),
        };
        if value.is_none() {
            if !self.reports_unknown || members().next().is_some() {
                return;
            }
            selection.missing.extend(context.would_settle(list));
        }
        if !is_certain {
            selection.missing.extend(self.only.iter().flat_map(|it| it.missing(&of_entry)));
        }
        let is_certain = is_certain && value.is_some();
        let key = name_of(entry, self.one_per).filter(|_| is_certain);
        let earlier =
            key.as_ref().and_then(|_| selection.rows.iter().position(|row| row.key == key));
        let row = Row { list, key, value, at, is_certain };
        match earlier.and_then(|at| selection.rows.get_mut(at)) {
            Some(earlier) => *earlier = row,
            None => selection.rows.push(row),
        }
    }

    /// Notes the entries that a list may lack.
    fn add_unlisted(
        &self,
        context: &Context<'_>,
        list: &FactName,
        dating: Option<&str>,
        selection: &mut Selection<'_>,
    ) {
        let facts = context.facts();
        let range = facts.doubt(list.as_str()).and_then(|doubt| doubt.range);
        let (more, before) = if facts.is_absent(list.as_str()) {
            (i64::MAX, NaiveDate::MAX)
        } else if let Some((least, most)) = range {
            (if most == i64::MAX { most } else { most - least }, NaiveDate::MAX)
        } else if let Some(from) = facts.date(&known_from(list))
            && Some(from) > first_day(self.only, dating, context)
        {
            (i64::MAX, from)
        } else {
            return;
        };
        selection.more = selection.more.saturating_add(more);
        selection.more_before = selection.more_before.max(before);
        selection.missing.extend(context.would_settle(list));
    }
}

impl Selection<'_> {
    /// The number of entries that are certain, and the number that is possible.
    pub(super) fn range(&self) -> (i64, i64) {
        let number = |count: usize| i64::try_from(count).unwrap_or(i64::MAX);
        let certain = self.rows.iter().filter(|row| row.is_certain).count();
        (number(certain), number(self.rows.len()).saturating_add(self.more))
    }
}

/// The earliest day that an entry can have if it passes all these conditions.
fn first_day(all: &[Condition], dating: Option<&str>, context: &Context<'_>) -> Option<NaiveDate> {
    let of = |condition: &Condition| match condition {
        Condition::All(all) => first_day(all, dating, context),
        Condition::Member(name, test) if dating == Some(name.as_str()) => match test {
            Test::WithinLast(period) => period.back_from(context.as_of())?.succ_opt(),
            Test::OnOrAfter(when) if when.member().is_none() => when.day(context),
            Test::After(when) if when.member().is_none() => when.day(context)?.succ_opt(),
            _ => None,
        },
        _ => None,
    };
    all.iter().filter_map(of).max()
}

fn moment(value: &FactValue) -> Option<NaiveDateTime> {
    match value {
        FactValue::DateTime(moment) => Some(*moment),
        other => other.as_date().map(|day| day.and_time(NaiveTime::MIN)),
    }
}

/// What identifies an entry: the first of these members that has a value other than yes or no. A list of texts is one text.
pub(super) fn name_of(entry: &FactValue, members: &[FactName]) -> Option<Value> {
    let values = members.iter().filter_map(|name| entry.entry_member(name.as_str()));
    values.filter(|value| value.is_answered()).find_map(|value| match value.to_json() {
        Value::Bool(_) | Value::Object(_) => None,
        Value::Array(all) => {
            let texts: Option<Vec<&str>> = all.iter().map(Value::as_str).collect();
            texts.map(|texts| texts.join(", ").into())
        }
        name => Some(name),
    })
}

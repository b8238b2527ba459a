//! Works out the value of one derived fact. The facts that it reads, derived ones included, must already be known.

use std::collections::BTreeSet;

use super::selection::{EntryFilter, Row, Selection};
use super::{Choice, Derived, Names, Operation};
use crate::calendar::Offset;
use crate::code::FactName;
use crate::condition::{Condition, Literal, When};
use crate::facts::{Doubt, FactValue};
use crate::mechanism::Context;

/// The value of a derived fact, or `None` if it is unknown, and what is in doubt about it.
pub(super) type DerivedValue = (Option<FactValue>, Option<Doubt>);

fn known(value: FactValue) -> DerivedValue {
    (Some(value), None)
}

fn unknown(missing: BTreeSet<FactName>) -> DerivedValue {
    (None, Some(Doubt { missing, range: None }))
}

/// A day whose true date may be earlier.
fn or_earlier(day: FactValue, missing: BTreeSet<FactName>) -> DerivedValue {
    (Some(day), Some(Doubt { missing, range: None }))
}

impl Derived {
    pub(super) fn work_out(&self, name: &FactName, context: &Context<'_>) -> DerivedValue {
        let select = || self.select(name, context);
        let derived = match self.ways().next() {
            Some(Operation::Count) => count(select()),
            Some(Operation::Entries | Operation::All) => self.list(select()),
            Some(Operation::First | Operation::Nth) => {
                let place = self.position.map_or(0, |position| usize::from(position.get() - 1));
                from_start(select(), place, self.dated_by.is_none())
            }
            Some(Operation::Last) => last(select()),
            Some(Operation::Earliest(dates)) => self.extreme(dates, true, context),
            Some(Operation::Latest(dates)) => self.extreme(dates, false, context),
            Some(Operation::Date(fact)) => moved(self.copy(fact, context), None),
            Some(Operation::Holds(condition)) => match self.decide(condition, context) {
                Ok(holds) => known(FactValue::Boolean(holds)),
                Err(missing) => unknown(missing),
            },
            Some(Operation::FirstOf(choices)) => self.choose(choices, context),
            None => unknown(BTreeSet::new()),
        };
        if self.offset.is_some() { moved(derived, self.offset) } else { derived }
    }

    fn select<'a>(&'a self, name: &FactName, context: &Context<'a>) -> Selection<'a> {
        let own = context.policy().dictionary().get(name.as_str()).map(|fact| &fact.kind);
        let is_plain_date = |member: &str| member == "entry";
        let wanted = EntryFilter {
            lists: self.lists(),
            only: &self.only,
            dated_by: Names::of(&self.dated_by),
            one_per: Names::of(&self.one_per),
            taken: self.taken(),
            takes_dates: !self.taken().is_empty()
                && own.and_then(|kind| kind.dating_member()).is_some_and(is_plain_date),
            planned: self.planned,
            reports_unknown: self.reports_unknown(),
        };
        wanted.select(context)
    }

    /// Whether a condition holds, otherwise the facts that would decide it.
    fn decide(&self, it: &Condition, context: &Context<'_>) -> Result<bool, BTreeSet<FactName>> {
        it.decided(context, self.reports_unknown()).ok_or_else(|| it.missing(context))
    }

    /// A list of the values that are certain. Its doubt has the range of the true length.
    fn list(&self, selection: Selection<'_>) -> DerivedValue {
        let is_whole = selection.more == 0 && selection.rows.iter().all(|row| row.is_certain);
        let (least, most) = selection.range();
        let joins = self.all.is_some();
        let mut values: Vec<FactValue> = Vec::new();
        for value in selection.rows.iter().filter(|row| row.is_certain).filter_map(|row| row.value)
        {
            for one in if joins { value.as_entries() } else { std::slice::from_ref(value) } {
                if !(self.distinct && values.contains(one)) {
                    values.push(one.clone());
                }
            }
        }
        // A single member can itself be a list of any length.
        let length = i64::try_from(values.len()).unwrap_or(i64::MAX);
        let range = Some(if joins { (length, i64::MAX) } else { (least, most) });
        let doubt = (!is_whole).then_some(Doubt { missing: selection.missing, range });
        (Some(FactValue::List(values)), doubt)
    }

    fn extreme(&self, dates: &[When], earliest: bool, context: &Context<'_>) -> DerivedValue {
        let (mut days, mut missing) = (Vec::new(), BTreeSet::new());
        let mut is_unknown = false;
        for date in dates {
            let (value, doubt) = match date.fact() {
                Some(fact) => moved(self.copy(fact, context), date.offset()),
                None => (date.day(context).map(FactValue::Date), None),
            };
            is_unknown |= value.is_none();
            days.extend(value.as_ref().and_then(FactValue::as_date));
            missing.extend(doubt.into_iter().flat_map(|doubt| doubt.missing));
        }
        let day = if earliest { days.into_iter().min() } else { days.into_iter().max() };
        match day.map(FactValue::Date) {
            day if missing.is_empty() || !self.reports_unknown() => {
                known(day.unwrap_or(FactValue::None))
            }
            Some(day) if earliest || !is_unknown => or_earlier(day, missing),
            _ => unknown(missing),
        }
    }

    fn choose(&self, choices: &[Choice], context: &Context<'_>) -> DerivedValue {
        let mut missing = BTreeSet::new();
        let mut is_none = false;
        for choice in choices {
            match choice {
                Choice::Fact(fact) => match self.copy(fact, context) {
                    (Some(value), doubt) if value.is_answered() => return (Some(value), doubt),
                    (Some(_), None) => is_none = true,
                    (_, doubt) => missing.extend(doubt.into_iter().flat_map(|it| it.missing)),
                },
                Choice::Case(case) => {
                    match case.when.as_ref().map_or(Ok(true), |when| self.decide(when, context)) {
                        Ok(false) => {}
                        Err(missing) => return unknown(missing),
                        Ok(true) => {
                            let fixed = case.value.as_ref().map_or(FactValue::None, Literal::value);
                            let of_fact = case.fact.as_ref().map(|fact| self.copy(fact, context));
                            return of_fact.unwrap_or(known(fixed));
                        }
                    }
                }
            }
        }
        if is_none || missing.is_empty() { known(FactValue::None) } else { unknown(missing) }
    }

    /// The value of another fact as of the day in question, with its doubt. An event on a later day counts as none.
    fn copy(&self, fact: &FactName, context: &Context<'_>) -> DerivedValue {
        if *fact == "as_of" {
            return known(FactValue::Date(context.as_of()));
        }
        let doubt = context.facts().doubt(fact.as_str()).cloned();
        let value = match context.age(fact.as_str()).or_else(|| context.facts().get(fact.as_str()))
        {
            None if doubt.is_some() => return (None, doubt),
            None => return unknown(context.would_settle(fact)),
            Some(value) if self.planned => value.clone(),
            Some(FactValue::List(_)) => {
                FactValue::List(context.entries(fact).into_iter().cloned().collect())
            }
            Some(_) => context.value(fact).cloned().unwrap_or(FactValue::None),
        };
        if doubt.is_none() && value.as_date().is_some() && context.is_lower_bound(fact) {
            return or_earlier(value, context.would_settle(fact));
        }
        (Some(value), doubt)
    }
}

/// The day of a value, moved by an offset; none if the value is not a day.
fn moved(derived: DerivedValue, offset: Option<Offset>) -> DerivedValue {
    let (value, doubt) = derived;
    let day = |value: FactValue| {
        let day = value.as_date().and_then(|day| offset.map_or(Some(day), |it| it.from(day)));
        day.map_or(FactValue::None, FactValue::Date)
    };
    (value.map(day), doubt)
}

fn count(selection: Selection<'_>) -> DerivedValue {
    match selection.range() {
        (least, most) if least == most => known(FactValue::Integer(least)),
        range => (None, Some(Doubt { missing: selection.missing, range: Some(range) })),
    }
}

/// Orders the entries by their days. Those without a day come first, in the order of their list.
fn in_order<'s, 'a>(selection: &'s Selection<'a>) -> Vec<&'s Row<'a>> {
    let mut rows: Vec<&Row<'a>> = selection.rows.iter().collect();
    rows.sort_by_key(|row| row.at);
    rows
}

/// The value at a position, counted from 0. `is_own_date` says that the value itself is the day by which entries are ordered.
fn from_start(selection: Selection<'_>, place: usize, is_own_date: bool) -> DerivedValue {
    let rows = in_order(&selection);
    let is_settled = selection.more == 0 && rows.iter().take(place + 1).all(|row| row.is_certain);
    let certain = rows.iter().filter(|row| row.is_certain).nth(place).and_then(|row| row.value);
    let (_, most) = selection.range();
    match certain.cloned() {
        _ if usize::try_from(most).is_ok_and(|most| most <= place) => known(FactValue::None),
        Some(value) if is_settled => known(value),
        Some(day) if is_own_date && day.as_date().is_some() => or_earlier(day, selection.missing),
        _ => unknown(selection.missing),
    }
}

fn last(selection: Selection<'_>) -> DerivedValue {
    let rows = in_order(&selection);
    let Some(last) = rows.last() else {
        return if selection.more == 0 {
            known(FactValue::None)
        } else {
            unknown(selection.missing)
        };
    };
    let is_last = |at: chrono::NaiveDateTime| {
        at.date() >= selection.more_before
            && rows.iter().all(|row| row.is_certain || row.at.is_some())
    };
    match last.value {
        Some(value) if last.is_certain && last.at.map_or(selection.more == 0, is_last) => {
            known(value.clone())
        }
        _ => unknown(selection.missing),
    }
}

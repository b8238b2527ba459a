//! Keeps a fact of an earlier list if the cell of the new list cannot be read, or its column is missing. Without it, a
//! faulty export would take the child off the weekly list.

use chrono::NaiveDate;
use permanence_core::care::GROUPS;

use super::format::Table;
use super::list_facts::SourceFact;
use super::{annex_a, csc, ssd};

/// Columns, each with the facts that depend on it.
pub(super) type Dependents = &'static [(&'static str, &'static [&'static str])];

/// The facts that a row says nothing about, by column.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Unread(Vec<&'static [&'static str]>);

impl Unread {
    pub(super) fn of(table: Table, is_unread: impl Fn(&str) -> bool) -> Self {
        let unread = dependents(table).iter().filter(|(column, _)| is_unread(column));
        Self(unread.map(|(_, names)| *names).collect())
    }

    /// Copies the unread facts from the child's row in an earlier list, unless the new row contradicts them.
    pub(super) fn fill(&self, facts: &mut Vec<SourceFact>, earlier: &[SourceFact], day: NaiveDate) {
        if !continues(facts, earlier, day) {
            return;
        }
        for names in &self.0 {
            let groups = GROUPS.iter().filter(|group| names.iter().any(|it| group.contains(it)));
            let mut related = groups.flat_map(|group| group.iter());
            if related.any(|name| differs(facts, earlier, name)) {
                continue;
            }
            for old in names.iter().filter_map(|name| find(earlier, name)) {
                if find(facts, &old.name).is_none() {
                    let value = if old.is_day_of_list() {
                        day.to_string().into()
                    } else {
                        old.value.clone()
                    };
                    facts.push(SourceFact {
                        value,
                        known_on: old.known_on.or(Some(day)),
                        ..old.clone()
                    });
                }
            }
        }
    }
}

/// The first column that a fact of this table depends on.
pub(super) fn column_of(table: Table, fact: &str) -> Option<&'static str> {
    dependents(table).iter().find(|(_, names)| names.contains(&fact)).map(|(column, _)| *column)
}

fn dependents(table: Table) -> Dependents {
    match table {
        Table::AnnexAList8 => annex_a::LIST_8,
        Table::AnnexAList10 => annex_a::LIST_10,
        Table::SsdPermanence => ssd::PERMANENCE,
        Table::CscAdoptions => csc::ADOPTION,
        _ => &[],
    }
}

/// Whether a row is about the same time in care and the same decision as the row in the list of an earlier day.
pub(super) fn continues(facts: &[SourceFact], earlier: &[SourceFact], day: NaiveDate) -> bool {
    ["looked_after", "shobpa_decision"].into_iter().all(|name| {
        let (new, old) = (find(facts, name), find(earlier, name));
        new.map(|it| &it.value) == old.map(|it| &it.value)
            && new.is_none_or(|it| it.holds_from <= Some(day))
    })
}

pub(super) fn find<'a>(facts: &'a [SourceFact], name: &str) -> Option<&'a SourceFact> {
    facts.iter().find(|fact| fact.name == name)
}

fn differs(facts: &[SourceFact], earlier: &[SourceFact], name: &str) -> bool {
    find(facts, name).zip(find(earlier, name)).is_some_and(|(new, old)| new.value != old.value)
}

//! Counts the losses that a table causes even though no row is missing: children who leave care, and values that a list no
//! longer has.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_core::care::{CareHistory, LegalStatus};
use serde_json::Value;

use super::is_unusual;
use crate::delivered::Piece;
use crate::episodes::left_care_on;
use crate::format::Table;
use crate::intake::Refusal;
use crate::list_facts::{self, SourceFact, SourceFacts};
use crate::report::Rule;
use crate::unread::{column_of, continues, find};

/// Facts that a child keeps as long as the time in care lasts.
const LASTING: [&str; 3] = ["has_permanence_plan", "reviews", "legal_status"];
/// The facts of list 8 whose loss is counted.
const OF_CARE: [&str; 4] = ["has_permanence_plan", "reviews", "legal_status", "placement_type"];
/// The facts about adoption whose loss is counted. They can end for good reasons, also for several siblings at once.
const OF_ADOPTION: [&str; 3] = ["placement_order_on", "matched_on", "placed_for_adoption_on"];

/// More children than in a group of siblings.
pub(super) const MANY: usize = 10;

/// The losses in one table.
#[derive(Debug, Default)]
pub(crate) struct Losses {
    /// The number of children who were in care so far.
    in_care: usize,
    /// The days on which those children leave care. Each is at least the last day on which the child was known to be in care.
    leaving: Vec<NaiveDate>,
    /// For each fact, the number of children who had a value, and of those who lose it.
    values: BTreeMap<&'static str, (usize, usize)>,
    /// The number of children who had any value from a table of an SSD extract, and of those who lose it.
    had_any: usize,
    lose_all: usize,
}

impl Losses {
    /// Adds the episodes of an open case. `known_to` is the child's last day in this table so far.
    pub(crate) fn episodes(
        &mut self,
        piece: Piece,
        [stored, new]: [&CareHistory; 2],
        known_to: Option<NaiveDate>,
    ) {
        let Some(last) = new.episodes.last() else { return };
        let is_news = stored.episodes.last().is_none_or(|old| {
            left_care_on(old).is_none() && old.source.years.last() <= last.source.years.last()
        });
        if is_news
            && last.source.years.last().copied() == piece.year
            && last.legal_status != Some(LegalStatus::ShortBreaksEach)
        {
            self.child(left_care_on(last), known_to);
        }
    }

    /// Adds a row of a list. `stored` is the child's row in the last list, which is known to this day.
    pub(crate) fn row(
        &mut self,
        new: &SourceFacts,
        stored: Option<(NaiveDate, &[SourceFact])>,
        is_open: bool,
    ) {
        let (day, stored) = stored.unzip();
        let stored = stored.unwrap_or_default();
        let left = |facts: &[SourceFact]| {
            list_facts::looked_after(facts, false)
                .filter(|_| find(facts, "short_breaks_started_on").is_none())
        };
        if is_open && left(stored).is_none() {
            self.child(left(&new.facts), day);
        }
        let Some(day) = day else { return };
        let mut facts = new.facts.clone();
        new.unread.fill(&mut facts, stored, day);
        for (name, is_lost) in watched(&facts, stored, day) {
            let (had, lost) = self.values.entry(name).or_default();
            *had += 1;
            *lost += usize::from(is_lost);
        }
    }

    /// Adds a child who had a value from the table.
    pub(super) fn value(&mut self, is_kept: bool) {
        self.had_any += 1;
        self.lose_all += usize::from(!is_kept);
    }

    /// The reason for which this table waits for a confirmation.
    pub(crate) fn reason(&self, table: Table) -> Option<Refusal> {
        let mut days = self.leaving.clone();
        days.sort_unstable();
        let in_week = |(place, first): (usize, &NaiveDate)| {
            days.partition_point(|day| (*day - *first).num_days() < 7).saturating_sub(place)
        };
        let most = days.iter().enumerate().map(in_week).max().unwrap_or(0);
        if is_majority(most, self.in_care) || is_many(most, self.in_care) {
            return Some(Rule::ManyLeave.into());
        }
        if is_unusual(self.lose_all, self.had_any) {
            return Some(Rule::RemovesMany.into());
        }
        let (fact, _) =
            self.values.iter().find(|(name, (had, lost))| match LASTING.contains(name) {
                true => is_unusual(*lost, *had),
                false => is_majority(*lost, *had),
            })?;
        Some(Refusal { column: column_of(table, fact), ..Rule::RemovesMany.into() })
    }

    fn child(&mut self, left_on: Option<NaiveDate>, known_to: Option<NaiveDate>) {
        self.in_care += 1;
        self.leaving.extend(left_on.and(left_on.max(known_to)));
    }
}

/// The watched facts for which a child's row in the list of an earlier day has a value, and whether the new row lacks it.
pub(super) fn watched(
    facts: &[SourceFact],
    earlier: &[SourceFact],
    day: NaiveDate,
) -> Vec<(&'static str, bool)> {
    let has = |facts: &[SourceFact], name: &str| {
        let none = [Value::Null, Value::Bool(false), Value::Array(Vec::new())];
        find(facts, name).is_some_and(|it| !none.contains(&it.value))
    };
    let names: &[&'static str] = if has(earlier, "looked_after") { &OF_CARE } else { &OF_ADOPTION };
    let names = names.iter().filter(|name| continues(facts, earlier, day) && has(earlier, name));
    names.map(|name| (*name, !has(facts, name))).collect()
}

/// Whether `part` is an unusual share of `of`, and more children than a group of siblings.
#[must_use]
pub const fn is_many(part: usize, of: usize) -> bool {
    part >= MANY && is_unusual(part, of)
}

/// Whether `part` is at least three, and more than half of `of`.
#[must_use]
pub const fn is_majority(part: usize, of: usize) -> bool {
    part >= 3 && part * 2 > of
}

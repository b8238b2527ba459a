//! Works out up to which day a child's imported records are known, and for which years they are complete.
//!
//! An import stores the last day of each table once for the whole council. [`Child::dated`] applies it to the records
//! of one child when they are loaded.

use std::collections::BTreeMap;
use std::sync::Arc;

use chrono::{Days, NaiveDate};
use permanence_core::care::{CollectionYear, Coverage, Delivery, FactSource};
use permanence_returns::format::Table;
use permanence_returns::{reconcile, ssd_complete_from};
use serde_json::json;

use crate::care_history::history as kind;
use crate::care_history::record::CareEvent;
use crate::care_history::repeats::drop_repeats;
use crate::facts::child::Child;
use crate::imported::{IN_CARE, Imported, LAST_SYNC};

/// A review this soon after the start of care is the first.
const FIRST_REVIEW: Days = Days::new(31);

impl Child {
    /// Prepares stored records for use. Each imported record gets the last day on which its source still had it,
    /// because imports do not rewrite a record only to change that day. The council's coverage is limited to what is
    /// known for this child. Repeated events and impossible dates are left out.
    #[must_use]
    pub fn dated(mut self) -> Self {
        let details = Arc::clone(&self.details);
        let imported = &details.imported;
        let mut own = imported.known_to.coverage(&self.coverage);
        let returned_to = own.last_run(&own.episodes, NaiveDate::MAX).map(|run| run.to);
        self.set_impossible_days_aside();
        drop_repeats(&mut self.events, imported, returned_to);
        let Imported { known_to: behind, complete, .. } = imported;
        let council = &self.coverage;
        let mut together: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for list in self.listed.iter_mut().filter(|list| !list.is_undone()) {
            let written = json!(list.known_on);
            list.known_on = behind.known_on(&list.list, list.known_on, council);
            for fact in
                list.facts.iter_mut().filter(|it| it.is_day_of_list() && it.value == written)
            {
                fact.value = json!(list.known_on);
            }
            let lists = together.entry((list.source, list.known_on)).or_default();
            lists.push((list.list.as_str(), &mut list.facts));
        }
        together.into_values().for_each(reconcile);
        for event in &mut self.events {
            if let Some(table) = table_of(event)
                && let Some(written) = event.known_on()
            {
                event.set_known_on(behind.known_on(table.name(), written, council));
            }
        }
        for name in complete.iter().copied().map(Table::name) {
            if let Some(delivery) = council.tables.get(name) {
                let to = behind.known_on(name, delivery.to, council);
                own.tables.insert(name.to_owned(), Delivery { to, ..*delivery });
            }
        }
        for name in [IN_CARE, LAST_SYNC] {
            own.tables.extend(council.tables.get(name).map(|it| (name.to_owned(), *it)));
        }
        self.coverage = Arc::new(own);
        self
    }

    pub fn synced_on(&self) -> Option<NaiveDate> {
        self.coverage.tables.get(LAST_SYNC).map(|it| it.to)
    }

    pub fn set_synced_on(&mut self, day: Option<NaiveDate>) {
        if let Some(to) = day {
            let tables = &mut Arc::make_mut(&mut self.coverage).tables;
            tables.insert(LAST_SYNC.to_owned(), Delivery { to, drawn_on: None, dates: 0 });
        }
    }

    /// The last day of the SSD extracts that were declared complete for this child.
    pub fn complete_ssd_to(&self) -> Option<NaiveDate> {
        [Table::Reviews, Table::PlacedForAdoption]
            .map(|it| self.complete_to(FactSource::Ssd, it))
            .into_iter()
            .max()?
    }

    /// The last day up to which an extract has all of the child's records of a kind, which is named by its table in the return.
    pub(crate) fn complete_to(&self, source: FactSource, kind: Table) -> Option<NaiveDate> {
        Some(self.coverage.tables.get(kind.in_source(source)?.name())?.to)
    }

    /// The years for which an extract has all of the child's reviews and adoption decisions. `known_on` is the last
    /// day of its episodes.
    ///
    /// The years run up to `as_of`, because the facts of an extract carry their own last day.
    pub(crate) fn coverage_of(
        &self,
        source: FactSource,
        known_on: NaiveDate,
        as_of: NaiveDate,
    ) -> Coverage {
        let days = |kind: &'static str| {
            self.events_from(source)
                .filter(move |it| it.kind == kind)
                .filter_map(|it| it.started_on)
        };
        let year = |day| CollectionYear::holding(day).first_year();
        // For a long time in care, an extract may lack the early reviews. They count as complete if it has the first
        // review.
        let first_year = days(kind::EPISODE).min().map(|start| {
            let (from, soon) = (ssd_complete_from(known_on), start.checked_add_days(FIRST_REVIEW));
            let is_whole = start >= from || days(kind::REVIEW).any(|on| Some(on) <= soon);
            if is_whole { year(start) } else { year(from) + 1 }
        });
        // A table counts as complete only if it reaches `last`; otherwise records may be missing before that day.
        let years = |table: Table, last: Option<NaiveDate>| {
            let is_complete = self.complete_to(source, table).is_some_and(|to| Some(to) >= last);
            let first = first_year.filter(|_| is_complete);
            let years = first.into_iter().flat_map(|first| first..=year(as_of));
            years.map(CollectionYear::starting).collect()
        };
        Coverage {
            reviews: years(Table::Reviews, days(kind::REVIEW).max()),
            adoption_decisions: years(Table::PlacedForAdoption, Some(known_on)),
            ..Coverage::default()
        }
    }
}

/// The table of an extract from which an event was imported.
fn table_of(event: &CareEvent) -> Option<Table> {
    let source =
        Some(FactSource::of(&event.source)).filter(|source| *source != FactSource::Ssda903)?;
    let table = match event.kind.as_str() {
        kind::EPISODE => Table::Episodes,
        kind::REVIEW => Table::Reviews,
        kind::PLACED_FOR_ADOPTION => Table::PlacedForAdoption,
        kind::PREVIOUS_PERMANENCE => Table::PreviousPermanence,
        kind::MISSING => Table::Missing,
        kind::SOCIAL_WORKER => Table::SocialWorkers,
        _ => return None,
    };
    table.in_source(source)
}

//! Tracks up to which day the imported data is complete: for each table of the council, and for each child whom an import left
//! out. The day is stored once for the council and not with each record, so that a newer extract with the same content changes
//! no record.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_core::care::{CollectionYear, Coverage, Delivery};
use serde::{Deserialize, Serialize};

use super::format::Table;

/// The tables of the return in which a missing record means that nothing happened.
pub(super) const COMPLETE: [Table; 3] = [Table::Episodes, Table::Reviews, Table::PlacedForAdoption];

/// The unit that an import replaces: one year of a table of the SSDA903 return, or a whole table of another source.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Piece {
    pub(super) table: Table,
    pub(super) year: Option<CollectionYear>,
}

pub(super) type Deliveries = BTreeMap<Piece, Delivery>;

impl Piece {
    /// A table of another source.
    pub(super) const fn of(table: Table) -> Self {
        Self { table, year: None }
    }

    /// The name under which its last day is stored.
    pub(super) fn name(self) -> String {
        match self.year {
            Some(year) => format!("{} {year}", self.table.name()),
            None => self.table.name().to_owned(),
        }
    }

    /// The last day that earlier imports delivered.
    pub(super) fn last_day(self, coverage: &Coverage) -> Option<NaiveDate> {
        if let Some(delivery) = coverage.tables.get(&self.name()) {
            return Some(delivery.to);
        }
        // Earlier versions stored one day for all tables of a year.
        let years = match self.table {
            Table::Episodes => &coverage.episodes,
            Table::Reviews => &coverage.reviews,
            Table::PlacedForAdoption => &coverage.adoption_decisions,
            _ => return None,
        };
        let year = self.year.filter(|year| years.contains(year))?;
        Some(coverage.known_to.get(&year).copied().unwrap_or(year.last_day()))
    }
}

fn years_of(coverage: &mut Coverage, table: Table) -> Option<&mut Vec<CollectionYear>> {
    match table {
        Table::Episodes => Some(&mut coverage.episodes),
        Table::Reviews => Some(&mut coverage.reviews),
        Table::PlacedForAdoption => Some(&mut coverage.adoption_decisions),
        _ => None,
    }
}

/// The coverage after an import. A year is complete as far as all its tables are. A day goes back only if the import is
/// confirmed, or gives a better estimate: a few rows of a faulty file can look complete up to any day.
pub(super) fn covered(earlier: &Coverage, deliveries: &Deliveries, confirmed: bool) -> Coverage {
    let mut after = earlier.clone();
    after.feed_ends_on.take_if(|_| deliveries.contains_key(&Piece::of(Table::SsdClaEpisodes)));
    for (piece, delivery) in deliveries {
        if let Some(year) = piece.year {
            let Some(years) = years_of(&mut after, piece.table) else { continue };
            if !years.contains(&year) {
                years.push(year);
                years.sort_unstable();
            }
        }
        let mut delivery = *delivery;
        if !confirmed {
            let stored = earlier.tables.get(&piece.name());
            delivery.drawn_on = delivery.drawn_on.max(stored.and_then(|it| it.drawn_on));
            let dates = stored.map_or(0, |it| it.dates);
            if let Some(to) = piece.last_day(earlier).filter(|to| *to > delivery.to)
                && !(1..delivery.dates).contains(&dates)
            {
                delivery = Delivery { to, dates, ..delivery };
            }
        }
        after.tables.insert(piece.name(), delivery);
    }
    for year in deliveries.keys().filter_map(|piece| piece.year) {
        let mut known_to = year.last_day();
        for table in COMPLETE {
            let piece = Piece { table, year: Some(year) };
            if let Some(to) = piece.last_day(&after) {
                after.tables.entry(piece.name()).or_insert(Delivery {
                    to,
                    drawn_on: None,
                    dates: 0,
                });
                known_to = known_to.min(to);
            }
        }
        after.known_to.insert(year, known_to);
    }
    after.known_to.retain(|year, to| *to < year.last_day());
    after
}

/// The tables in which the data of one child ends earlier than that of the council, each with the child's last day.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Behind(pub(super) BTreeMap<String, NaiveDate>);

impl Behind {
    /// Whether the child's data is as new as that of the council.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether the child is behind in this table.
    #[must_use]
    pub fn has(&self, table: &str) -> bool {
        self.0.contains_key(table)
    }

    /// The day of the last list or extract that contained a record. `stored` is the day with which it was written.
    #[must_use]
    pub fn known_on(&self, table: &str, stored: NaiveDate, council: &Coverage) -> NaiveDate {
        let latest = council.tables.get(table).map_or(stored, |delivery| delivery.to.max(stored));
        self.0.get(table).copied().unwrap_or(latest)
    }

    /// Notes that the child was in none of the imports that moved the council's coverage from `then` to `now`.
    pub fn note_missed(&mut self, then: &Coverage, now: &Coverage) {
        for (name, delivery) in &now.tables {
            let (table, year) = name.split_once(' ').unwrap_or((name, ""));
            let Some(table) = Table::named(table) else { continue };
            let piece = Piece { table, year: year.parse().ok() };
            let day = self.last_day(piece, then).or_else(|| piece.year?.first_day().pred_opt());
            self.0.extend(day.filter(|day| *day < delivery.to).map(|day| (piece.name(), day)));
        }
    }

    /// The child's last day in a table.
    pub(super) fn last_day(&self, piece: Piece, council: &Coverage) -> Option<NaiveDate> {
        self.0.get(&piece.name()).copied().or_else(|| piece.last_day(council))
    }

    /// The periods that the returns cover for this child.
    #[must_use]
    pub fn coverage(&self, council: &Coverage) -> Coverage {
        let mut own = Coverage {
            episodes: council.episodes.clone(),
            reviews: council.reviews.clone(),
            adoption_decisions: council.adoption_decisions.clone(),
            known_to: council.known_to.clone(),
            tables: BTreeMap::new(),
            feed_ends_on: council.feed_ends_on,
        };
        for (name, day) in &self.0 {
            let Some((table, year)) = name.split_once(' ') else { continue };
            let (Some(table), Ok(year)) = (Table::named(table), year.parse::<CollectionYear>())
            else {
                continue;
            };
            if *day >= year.first_day() {
                let to = own.known_to.entry(year).or_insert(*day);
                *to = (*to).min(*day);
            } else if let Some(years) = years_of(&mut own, table) {
                years.retain(|other| *other != year);
            }
        }
        own
    }
}

//! The records of a history in one form for all kinds, so that two histories can be compared table by table.

use chrono::NaiveDate;
use permanence_core::care::{CareHistory, FactSource, Source};

use super::delivered::Piece;
use super::format::Table;

/// The dates and the origin of a record.
#[derive(Debug, Clone, Copy)]
pub(super) struct Dated<'a> {
    /// The table of the return that has records of this kind.
    pub(super) kind: Table,
    pub(super) source: &'a Source,
    pub(super) from: Option<NaiveDate>,
    pub(super) to: Option<NaiveDate>,
}

impl Dated<'_> {
    /// Whether the record was over before a day.
    pub(super) fn ended_before(&self, day: NaiveDate) -> bool {
        let last = if self.kind == Table::Reviews { self.from } else { self.to };
        last.is_some_and(|last| last < day)
    }
}

macro_rules! kinds {
    ($($member:ident, $kind:ident, |$it:ident| $dates:expr;)+) => {
        /// The records that belong to one table of one year.
        pub(super) fn of(history: &CareHistory, piece: Piece) -> Vec<Dated<'_>> {
            let (mut records, source) = (Vec::new(), piece.table.source());
            $(if Table::$kind.in_source(source) == Some(piece.table) {
                records.extend(history.$member.iter().map(|$it| {
                    let (from, to) = $dates;
                    Dated { kind: Table::$kind, source: &$it.source, from, to }
                }));
            })+
            records.retain(|it| piece.year.is_none_or(|year| it.source.years.contains(&year)));
            records
        }

        /// Removes the records that are not wanted.
        pub(super) fn retain(history: &mut CareHistory, is_wanted: impl Fn(Dated<'_>) -> bool) {
            $(history.$member.retain(|$it| {
                let (from, to) = $dates;
                is_wanted(Dated { kind: Table::$kind, source: &$it.source, from, to })
            });)+
        }
    };
}

kinds! {
    episodes, Episodes, |it| (Some(it.started_on), it.ended_on);
    reviews, Reviews, |it| (Some(it.held_on), None);
    adoption_decisions, PlacedForAdoption, |it| (Some(it.decided_on), it.reversed_on);
    adoptions, Ad1, |it| (it.decided_on, it.matched_on);
    previous_permanence, PreviousPermanence, |it| (None, None);
    missing, Missing, |it| (Some(it.started_on), it.ended_on);
    social_workers, SocialWorkers, |it| (Some(it.started_on), it.ended_on);
    liberty_orders, LibertyOrders, |it| (Some(it.started_on), it.ended_on);
}

impl Table {
    /// The table in which a source has the records of this table of the return.
    #[must_use]
    pub const fn in_source(self, source: FactSource) -> Option<Self> {
        Some(match (source, self) {
            (FactSource::Ssda903, _) => self,
            (FactSource::Ssd, Self::Episodes) => Self::SsdClaEpisodes,
            (FactSource::Ssd, Self::Reviews) => Self::SsdClaReviews,
            (FactSource::Ssd, Self::PlacedForAdoption) => Self::SsdPermanence,
            (FactSource::Ssd, Self::PreviousPermanence) => Self::SsdClaPreviousPermanence,
            (FactSource::Ssd, Self::Missing) => Self::SsdMissing,
            (FactSource::CscApi, Self::Episodes) => Self::CscPlacements,
            (FactSource::CscApi, Self::PlacedForAdoption) => Self::CscAdoptions,
            (FactSource::CscApi, Self::SocialWorkers) => Self::CscWorkers,
            _ => return None,
        })
    }

    /// Whether the table's rows become records of a history.
    pub(super) fn has_records(self) -> bool {
        Self::ALL.iter().any(|kind| self.is_like(*kind))
    }

    /// Whether the table has the same kind of records as `kind`, a table of the SSDA903 return.
    pub(super) fn is_like(self, kind: Self) -> bool {
        kind.in_source(self.source()) == Some(self)
    }
}

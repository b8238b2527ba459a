//! A child's care history as plain dated records.
//!
//! The record kinds follow the statutory return of looked after children (SSDA903), because every English council keeps
//! them; other sources (Annex A lists, SSD rows, the case system itself) are converted to the same records. A history
//! does not depend on policy: [`mod@facts`] converts it to the named facts that a rulebook uses.
//!
//! Invariant: a record is stored as its source gave it, with that source. If two sources differ, the history has the
//! later value, and the code that merges them reports the difference.

mod accounts;
mod codes;
mod coverage;
mod facts;
mod homes;
mod measures;
mod placements;
mod spells;
mod state;
mod timeline;
mod value;

use chrono::NaiveDate;
use serde::{Deserialize, Serialize};

pub use accounts::{
    Account, ChosenFact, FactKey, FactSource, GROUPS, SettledFacts, SourcedValue, last_days, settle,
};
pub use codes::{
    CodedValue, EndReason, EpisodeStart, Leaver, LegalStatus, Placement, PlacementGroup, Provider,
    UnknownCareCode,
};
pub use coverage::{Coverage, Delivery, Run};
pub use facts::{CareFact, CareFacts, facts, provider_type};
pub use measures::{FromAdmission, Gap, Stability, Timeliness};
pub use placements::{Placements, Stay};
pub use state::{CareState, Doubt, Evidence, Involvement, SourceState, is_long_after};
pub(crate) use timeline::is_adoption_option;
pub use timeline::{
    About, EarlierSpan, End, Home, Plan, PlanEntry, PlanSource, SpanChange, Status, TimeInCare,
    Timeline, is_same_plan,
};
pub use value::{CareValue, ReviewOn};

/// The age at which a child stops being looked after.
pub const ADULT_AGE: u32 = 18;

/// A collection year of the return: 1 April of its first calendar year to 31 March of the next.
///
/// `CollectionYear::starting(2024)` is written `2024-25`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct CollectionYear(i32);

impl CollectionYear {
    /// The year that begins on 1 April of `year`.
    #[must_use]
    pub const fn starting(year: i32) -> Self {
        Self(year)
    }

    /// The year that contains a day.
    #[must_use]
    pub fn holding(day: NaiveDate) -> Self {
        use chrono::Datelike;
        Self(if day.month() >= 4 { day.year() } else { day.year() - 1 })
    }

    /// Its first calendar year.
    #[must_use]
    pub const fn first_year(self) -> i32 {
        self.0
    }

    /// 1 April, its first day.
    #[must_use]
    pub fn first_day(self) -> NaiveDate {
        NaiveDate::from_ymd_opt(self.0, 4, 1).unwrap_or(NaiveDate::MIN)
    }

    /// 31 March, its last day.
    #[must_use]
    pub fn last_day(self) -> NaiveDate {
        NaiveDate::from_ymd_opt(self.0 + 1, 3, 31).unwrap_or(NaiveDate::MAX)
    }

    /// The year before it.
    #[must_use]
    pub const fn previous(self) -> Self {
        Self(self.0 - 1)
    }
}

impl std::fmt::Display for CollectionYear {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}-{:02}", self.0, (self.0 + 1).rem_euclid(100))
    }
}

/// The text is not a valid collection year, such as `2024-26`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a collection year is written like 2025-26")]
pub struct NoCollectionYear;

impl std::str::FromStr for CollectionYear {
    type Err = NoCollectionYear;

    fn from_str(text: &str) -> Result<Self, NoCollectionYear> {
        let first = text.split_once('-').and_then(|(first, _)| first.parse().ok());
        first
            .map(Self)
            .filter(|year| (1900..=2100).contains(&year.0) && year.to_string() == text)
            .ok_or(NoCollectionYear)
    }
}

/// Where a record comes from.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Source {
    /// Name of the file that the stored values come from.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// Row in that file; the heading is row 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub row: Option<u32>,
    /// Collection years whose files contain the record, earliest first. Empty if the year is unknown.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub years: Vec<CollectionYear>,
    /// The date of its source, if that is a list or an extract as of one day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub known_on: Option<NaiveDate>,
    /// The id that the source has for the record, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
}

/// One episode of care: an unbroken stretch with one legal status and one placement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Episode {
    /// First day (`DECOM`).
    pub started_on: NaiveDate,
    /// Last day (`DEC`); `None` while it is open.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended_on: Option<NaiveDate>,
    /// What changed when it began (`RNE`); `None` when the source gave no usable code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub start: Option<EpisodeStart>,
    /// Legal status (`LS`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub legal_status: Option<LegalStatus>,
    /// Placement (`PLACE`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub placement: Option<Placement>,
    /// Who provides the placement (`PLACE_PROVIDER`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub provider: Option<Provider>,
    /// Why it ended (`REC`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub end: Option<EndReason>,
    /// Why the placement ended with it (`REASON_PLACE_CHANGE`), as coded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub placement_change: Option<String>,
    /// Category of need (`CIN`), as coded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub need: Option<String>,
    /// Ofsted's number of the provision (`URN`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub provision: Option<String>,
    /// A short mark that distinguishes the homes of one child: one of 256 values, from which no address can be derived.
    /// `None` if the source does not say where the placement is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub home: Option<String>,
    /// The council's id for the referral (the episode of social care) that it belongs to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub referral: Option<String>,
    /// Where it was read.
    #[serde(default)]
    pub source: Source,
}

/// A statutory review that was held.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Review {
    /// Day it was held.
    pub held_on: NaiveDate,
    /// How the child took part, as coded (`PN0` to `PN7`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub participation: Option<String>,
    /// Where it was read.
    #[serde(default)]
    pub source: Source,
}

/// The council's decision that a child should be placed for adoption. It is not the placement itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct AdoptionDecision {
    /// Day of the decision (`DATE_PLACED`).
    pub decided_on: NaiveDate,
    /// Day on which it was reversed (`DATE_PLACED_CEASED`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reversed_on: Option<NaiveDate>,
    /// Why, as coded (`RD1` to `RD4`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reversal_reason: Option<String>,
    /// The council's id for the referral (the episode of social care) that it belongs to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub referral: Option<String>,
    /// Where it was read.
    #[serde(default)]
    pub source: Source,
}

/// An adoption that took place in a collection year.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Adoption {
    /// Day of the decision that the child should be placed for adoption (`DATE_INT`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decided_on: Option<NaiveDate>,
    /// Day of the match (`DATE_MATCH`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub matched_on: Option<NaiveDate>,
    /// Whether the adopters had fostered the child before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by_former_foster_carer: Option<bool>,
    /// Where it was read.
    #[serde(default)]
    pub source: Source,
}

/// A permanence option that the child had before the present time in care.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PreviousPermanence {
    /// The option, as coded (`P1` adoption, `P2` special guardianship, `P3` child arrangements, `P4` not known).
    pub option: String,
    /// Day of the order, as far as it is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ordered: Option<PartialDate>,
    /// Where it was read.
    #[serde(default)]
    pub source: Source,
}

/// A date of which the day, or day and month, may be unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PartialDate {
    /// Year.
    pub year: i32,
    /// Month, 1 to 12, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub month: Option<u32>,
    /// Day, if known; never without a month.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub day: Option<u32>,
}

/// A stretch of days with a start and perhaps an end: missing from care, one social worker, loss of liberty.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Stretch {
    /// First day.
    pub started_on: NaiveDate,
    /// Last day; `None` while it continues.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended_on: Option<NaiveDate>,
    /// What kind of stretch, as coded by its source (`M` or `A` for missing, the reason for a change of worker).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kind: Option<String>,
    /// Where it was read.
    #[serde(default)]
    pub source: Source,
}

/// Everything that is known about one child's care.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct CareHistory {
    /// Date of birth.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub date_of_birth: Option<NaiveDate>,
    /// Episodes, in the order of their first day.
    pub episodes: Vec<Episode>,
    /// Statutory reviews, in order.
    pub reviews: Vec<Review>,
    /// Decisions that the child should be placed for adoption, in order.
    pub adoption_decisions: Vec<AdoptionDecision>,
    /// Adoptions.
    pub adoptions: Vec<Adoption>,
    /// Permanence before the present time in care.
    pub previous_permanence: Vec<PreviousPermanence>,
    /// Times missing from care or away without authority.
    pub missing: Vec<Stretch>,
    /// Allocated social workers.
    pub social_workers: Vec<Stretch>,
    /// Deprivation of liberty orders.
    pub liberty_orders: Vec<Stretch>,
    /// Time as an unaccompanied child seeking asylum: the day it ended, when there was one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub asylum_status_ends_on: Option<NaiveDate>,
    /// The periods that the sources cover.
    pub coverage: Coverage,
}

impl Episode {
    fn starts_care(&self) -> bool {
        self.start == Some(EpisodeStart::StartedCare)
    }

    /// Whether it is a short break, which is not part of a time in care.
    pub fn is_short_break(&self) -> bool {
        self.legal_status.is_some_and(LegalStatus::is_short_breaks)
    }

    fn ends_care(&self) -> bool {
        self.ended_on.is_some() && self.end.is_some_and(EndReason::ends_care)
    }

    const fn is_from_file(&self) -> bool {
        self.source.is_file()
    }
}

impl Source {
    /// Whether a record was read from a file, and not made through the API.
    const fn is_file(&self) -> bool {
        self.file.is_some() || !self.years.is_empty() || self.known_on.is_some()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn a_collection_year_runs_from_april_to_march() {
        let year = CollectionYear::holding(NaiveDate::from_ymd_opt(2025, 3, 31).unwrap());
        assert_eq!(year, CollectionYear::starting(2024));
        assert_eq!(year.to_string(), "2024-25");
        assert_eq!(CollectionYear::starting(1999).to_string(), "1999-00");
        assert_eq!("1999-00".parse(), Ok(CollectionYear::starting(1999)));
        for text in ["2024-26", "2024", "24-25", "2024-2025", ""] {
            assert_eq!(text.parse::<CollectionYear>(), Err(NoCollectionYear), "{text}");
        }
        assert_eq!(CollectionYear::holding(year.last_day().succ_opt().unwrap()).first_year(), 2025);
    }
}

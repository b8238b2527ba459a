//! The retention of a case as the API returns it.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_core::retention::{Life, RetentionBasis, RetentionSettings};
use permanence_http::ETag;

use super::record::Retention;
use crate::record::Case;

/// A date without which a case is kept without end.
#[dto(code)]
pub enum MissingDate {
    /// The date of birth.
    DateOfBirth,
    /// The day of the adoption order. End the last episode with `E11` or `E12`, or set the fact `adoptionOrderOn`.
    AdoptionOrderOn,
}

/// How long a case must be kept. Nothing is deleted automatically.
#[dto]
pub struct CaseRetention {
    /// The last day on which the case must be kept; null if a date is missing, so that it is kept without end.
    #[schema(example = "2092-05-04")]
    pub retain_until: Option<NaiveDate>,
    /// The event from which the period counts.
    pub basis: RetentionBasis,
    /// The date of that event.
    #[schema(example = "2017-05-04")]
    pub counts_from: Option<NaiveDate>,
    /// The date that is missing.
    #[schema(example = json!(null))]
    pub missing: Option<MissingDate>,
    /// Length of the period. The council can set more years than the provision requires.
    #[rule(range(1, 1000))]
    #[schema(example = 75)]
    pub years: u16,
    /// The number of years that the provision requires.
    #[rule(range(1, 1000))]
    #[schema(example = 75)]
    pub statutory_years: u16,
    /// The provision.
    #[rule(len(1, 300))]
    #[schema(
        example = "Care Planning, Placement and Case Review (England) Regulations 2010 (SI 2010/959), regulation 50"
    )]
    pub citation: String,
    /// Whether a hold on the case or on the whole council stops its disposal today.
    #[schema(example = false)]
    pub on_hold: bool,
}

impl From<&Retention> for CaseRetention {
    fn from(Retention { period, on_hold, .. }: &Retention) -> Self {
        let missing = match period.basis {
            RetentionBasis::Adoption => MissingDate::AdoptionOrderOn,
            RetentionBasis::Birth | RetentionBasis::Death => MissingDate::DateOfBirth,
        };
        Self {
            retain_until: period.until,
            basis: period.basis,
            counts_from: period.from,
            missing: period.from.is_none().then_some(missing),
            years: period.years,
            statutory_years: period.basis.statutory_years(),
            citation: period.basis.citation().to_owned(),
            on_hold: *on_hold,
        }
    }
}

/// The `ETag` of a case with its retention. It is just the case's version, unless more than the date of birth and the
/// law affects the retention.
#[must_use]
pub fn tag(case: &Case, retention: &Retention) -> ETag {
    let life = Life { born_on: case.date_of_birth, ..Life::default() };
    if !retention.on_hold && retention.period == life.period(RetentionSettings::default()) {
        return ETag::version(case.version);
    }
    ETag::computed(case.version, &CaseRetention::from(retention))
}

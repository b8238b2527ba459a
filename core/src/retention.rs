//! How long the record of a child is kept.
//!
//! Invariant: a missing date never shortens a period.

use chrono::NaiveDate;
use serde::Deserialize;

use crate::care::ADULT_AGE;
use crate::codes::codes;
use crate::statute::pathway::birthday;

codes! {
    RetentionBasis: "The event from which the retention period of a case counts.";
    Birth = "birth": "The birth of the child.",
    Death = "death": "The death of a child under 18.",
    Adoption = "adoption": "The adoption order.",
}

impl RetentionBasis {
    /// The period that the law requires.
    pub const fn statutory_years(self) -> u16 {
        match self {
            Self::Birth => 75,
            Self::Death => 15,
            Self::Adoption => 100,
        }
    }

    /// The provision that requires it.
    pub const fn citation(self) -> &'static str {
        match self {
            Self::Birth | Self::Death => {
                "Care Planning, Placement and Case Review (England) Regulations 2010 (SI 2010/959), regulation 50"
            }
            Self::Adoption => {
                "Disclosure of Adoption Information (Post-Commencement Adoptions) Regulations 2005 (SI 2005/888), regulation 6"
            }
        }
    }
}

/// A council's settings. The default is the law.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct RetentionSettings {
    /// Years from the birth.
    pub years_from_birth: u16,
    /// Years from the death of a child under 18.
    pub years_from_death: u16,
    /// Years from the adoption order.
    pub years_from_adoption: u16,
}

impl Default for RetentionSettings {
    fn default() -> Self {
        Self {
            years_from_birth: RetentionBasis::Birth.statutory_years(),
            years_from_death: RetentionBasis::Death.statutory_years(),
            years_from_adoption: RetentionBasis::Adoption.statutory_years(),
        }
    }
}

impl RetentionSettings {
    /// The period from this event; never shorter than the law's.
    pub fn years(self, basis: RetentionBasis) -> u16 {
        basis.statutory_years().max(match basis {
            RetentionBasis::Birth => self.years_from_birth,
            RetentionBasis::Death => self.years_from_death,
            RetentionBasis::Adoption => self.years_from_adoption,
        })
    }
}

/// An adoption that the records show. An adoption with a known day sorts after one without.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Adopted {
    /// No record has the day of the order.
    Undated,
    /// The day of the order.
    On(NaiveDate),
}

impl Adopted {
    /// The day of the order, if it is known.
    pub const fn day(self) -> Option<NaiveDate> {
        match self {
            Self::Undated => None,
            Self::On(day) => Some(day),
        }
    }
}

/// The events of a life on which retention depends.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Life {
    /// Date of birth.
    pub born_on: Option<NaiveDate>,
    /// Date of death.
    pub died_on: Option<NaiveDate>,
    /// The last adoption, also if the child has returned to care.
    pub adopted: Option<Adopted>,
}

/// How long a record is kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Period {
    /// The event from which it counts.
    pub basis: RetentionBasis,
    /// Its length.
    pub years: u16,
    /// The date of that event; `None` if it is missing.
    pub from: Option<NaiveDate>,
    /// The last day on which the record must be kept; `None` if it is kept without end.
    pub until: Option<NaiveDate>,
}

impl Life {
    /// The longest period that applies.
    pub fn period(self, settings: RetentionSettings) -> Period {
        let period = |basis, from: Option<NaiveDate>| {
            let years = settings.years(basis);
            Period { basis, years, from, until: from.and_then(|day| birthday(day, years.into())) }
        };
        let is_child = |day: &NaiveDate| {
            self.born_on.and_then(|born| day.years_since(born)).is_some_and(|age| age < ADULT_AGE)
        };
        let of_care = match self.died_on.filter(is_child) {
            Some(day) => period(RetentionBasis::Death, Some(day)),
            None => period(RetentionBasis::Birth, self.born_on),
        };
        let end = |period: &Period| period.until.unwrap_or(NaiveDate::MAX);
        let of_adoption = self.adopted.map(|it| period(RetentionBasis::Adoption, it.day()));
        of_adoption.filter(|it| end(it) >= end(&of_care)).unwrap_or(of_care)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::RetentionBasis::{Adoption, Birth, Death};
    use super::*;

    fn day(text: &str) -> Option<NaiveDate> {
        text.parse().ok()
    }

    fn life(born: &str, died: &str, adopted: &str) -> Life {
        let adopted = match adopted {
            "" => None,
            text => Some(day(text).map_or(Adopted::Undated, Adopted::On)),
        };
        Life { born_on: day(born), died_on: day(died), adopted }
    }

    #[test]
    fn the_longest_period_applies_and_a_missing_date_never_ends() {
        for (born, died, adopted, basis, until) in [
            ("2017-05-04", "", "", Birth, "2092-05-04"),
            ("2016-02-29", "", "", Birth, "2091-03-01"),
            ("2008-05-04", "2026-05-03", "", Death, "2041-05-03"),
            ("2008-05-04", "2026-05-04", "", Birth, "2083-05-04"),
            ("2008-05-04", "2024-02-29", "", Death, "2039-03-01"),
            ("2008-02-29", "2026-03-01", "", Birth, "2083-03-01"),
            ("2017-05-04", "2016-01-01", "", Birth, "2092-05-04"),
            ("2017-05-04", "", "2024-02-29", Adoption, "2124-02-29"),
            ("1999-05-04", "", "2000-02-29", Adoption, "2100-03-01"),
            ("2017-05-04", "2022-01-01", "2020-06-01", Adoption, "2120-06-01"),
            ("2017-05-04", "2022-01-01", "unknown", Adoption, ""),
            ("", "", "", Birth, ""),
            ("", "2022-01-01", "", Birth, ""),
            ("", "", "2020-06-01", Birth, ""),
        ] {
            let period = life(born, died, adopted).period(RetentionSettings::default());
            let found = (period.basis, period.until);
            assert_eq!(found, (basis, day(until)), "{born} {died} {adopted}");
            assert_eq!(period.from.is_none(), until.is_empty());
        }
    }

    #[test]
    fn a_council_can_only_lengthen_a_period() {
        let settings = RetentionSettings {
            years_from_birth: 110,
            years_from_death: 1,
            ..RetentionSettings::default()
        };
        let adopted = life("2017-05-04", "", "2020-06-01").period(settings);
        assert_eq!((adopted.basis, adopted.until), (Birth, day("2127-05-04")));
        assert_eq!(life("2017-05-04", "2022-01-01", "").period(settings).until, day("2037-01-01"));
    }
}

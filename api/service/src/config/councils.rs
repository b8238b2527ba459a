//! The section `councils` of the configuration, with the settings of each council.

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_core::retention::{RetentionBasis, RetentionSettings};
use permanence_host::plugins::Councils;
use serde::{Deserialize, Deserializer};

use super::{Config, ConfigError, bad, require};
use crate::Services;

/// A longer period would be a typing error.
const MAX_YEARS: u16 = 1_000;

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CouncilSettings {
    /// The day from which the council records its own process steps here.
    #[serde(default, deserialize_with = "day")]
    pub steps_tracked_from: Option<NaiveDate>,
    #[serde(default)]
    pub retention: RetentionSettings,
    /// Whether workers and managers can take emergency access to unrestricted cases outside their scope.
    #[serde(default)]
    pub emergency_outside_scope: bool,
}

/// Whether a configuration key means this council. `_` matches a hyphen, which the name of an environment variable cannot
/// contain.
fn names(key: &str, code: &str) -> bool {
    code == key || code.replace('-', "_") == key
}

impl Services {
    #[must_use]
    pub fn allows_emergency_outside_scope(&self, council: &CouncilCode) -> bool {
        let mut all = self.council_settings.iter();
        all.any(|(key, it)| names(key, council.as_str()) && it.emergency_outside_scope)
    }

    /// How long a council keeps its cases.
    #[must_use]
    pub fn retention(&self, council: &CouncilCode) -> RetentionSettings {
        let own = self.council_settings.iter().filter(|(key, _)| names(key, council.as_str()));
        let mut own = own.map(|(_, settings)| settings.retention);
        own.find(|it| *it != RetentionSettings::default()).unwrap_or_default()
    }
}

impl Config {
    pub(super) fn check_retention(&self) -> Result<(), ConfigError> {
        for (key, CouncilSettings { retention, .. }) in &self.councils {
            for (basis, years) in [
                (RetentionBasis::Birth, retention.years_from_birth),
                (RetentionBasis::Death, retention.years_from_death),
                (RetentionBasis::Adoption, retention.years_from_adoption),
            ] {
                let least = basis.statutory_years();
                require(
                    (least..=MAX_YEARS).contains(&years),
                    &format!("councils.{key}.retention.years_from_{}", basis.as_str()),
                    &format!("must be from {least}, which the law requires, to {MAX_YEARS}"),
                )?;
            }
        }
        Ok(())
    }

    /// Gives each council its settings.
    pub fn apply_to(&self, councils: &Councils) -> Result<(), ConfigError> {
        for (key, settings) in &self.councils {
            let is_meant = |code: &str| names(key, code);
            let council = councils.iter().find(|council| is_meant(council.code().as_str()));
            if council.is_none() && !councils.not_loaded().any(|code| is_meant(code.as_str())) {
                return Err(bad(&format!("councils.{key}"), "no loaded council has this code"));
            }
            if let Some((council, day)) = council.zip(settings.steps_tracked_from) {
                council.track_steps_from(day);
            }
        }
        Ok(())
    }
}

/// Reads a day with or without quotation marks.
fn day<'de, D: Deserializer<'de>>(reader: D) -> Result<Option<NaiveDate>, D::Error> {
    let text = match toml::Value::deserialize(reader)? {
        toml::Value::String(text) => text,
        toml::Value::Datetime(day) => day.to_string(),
        _ => String::new(),
    };
    let day = text.parse::<NaiveDate>().ok().filter(|day| day.to_string() == text);
    day.map(Some).ok_or_else(|| serde::de::Error::custom("it is not a date such as 2026-01-01"))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn load(day: &str) -> Result<Config, ConfigError> {
        let name = "PERMANENCE__COUNCILS__ANYTOWN__STEPS_TRACKED_FROM";
        Config::load(None, [(name.to_owned(), day.to_owned())].into_iter())
    }

    #[test]
    fn a_period_below_the_law_is_rejected_with_its_key() {
        let name = "PERMANENCE__COUNCILS__ANYTOWN__RETENTION__YEARS_FROM_ADOPTION";
        let load =
            |years: &str| Config::load(None, [(name.to_owned(), years.to_owned())].into_iter());
        let short = load("99").unwrap_err().to_string();
        assert!(short.contains("councils.anytown.retention.years_from_adoption"), "{short}");
        assert!(load("125").is_ok());
    }

    #[test]
    fn a_wrong_day_or_council_is_rejected_with_its_key() {
        let day = load("01/02/2026").unwrap_err().to_string();
        assert!(day.contains("councils.anytown.steps_tracked_from"), "{day}");
        let council = load("2026-02-01").unwrap().apply_to(&Councils::default()).unwrap_err();
        assert!(council.to_string().contains("councils.anytown"), "{council}");
    }
}

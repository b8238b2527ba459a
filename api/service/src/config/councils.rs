//! The settings of single councils.

use chrono::NaiveDate;
use permanence_host::plugins::Councils;
use serde::{Deserialize, Deserializer};

use super::{Config, ConfigError, bad};

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CouncilSettings {
    /// The day from which the council records its own process steps here.
    #[serde(default, deserialize_with = "day")]
    pub steps_tracked_from: Option<NaiveDate>,
}

impl Config {
    /// Gives each council its settings.
    pub fn apply_to(&self, councils: &Councils) -> Result<(), ConfigError> {
        for (key, settings) in &self.councils {
            // The name of an environment variable cannot contain a hyphen.
            let is_meant = |code: &str| code == key || code.replace('-', "_") == *key;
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
    fn a_wrong_day_or_council_is_rejected_with_its_key() {
        let day = load("01/02/2026").unwrap_err().to_string();
        assert!(day.contains("councils.anytown.steps_tracked_from"), "{day}");
        let council = load("2026-02-01").unwrap().apply_to(&Councils::default()).unwrap_err();
        assert!(council.to_string().contains("councils.anytown"), "{council}");
    }
}

//! The table `[auth.issuers.teams]`, which translates the teams in an issuer's tokens.

use std::collections::BTreeMap;

use permanence_core::identifier;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer};
use toml::Value;

/// The most characters in the `team` of a case.
const MAX_LENGTH: usize = 200;

/// The team that each value in an issuer's tokens stands for.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(transparent)]
pub struct Teams(BTreeMap<String, Team>);

/// The name of a team, normalised in the same way as the `team` of a case.
#[derive(Debug, Clone)]
struct Team(String);

impl Teams {
    /// The team that a value in a token stands for. A value without an entry stays as it is.
    #[must_use]
    pub fn translate(&self, value: String) -> String {
        self.0.get(&value).map_or(value, |team| team.0.clone())
    }

    pub fn names(&self) -> impl Iterator<Item = &String> {
        self.0.values().map(|team| &team.0)
    }
}

impl<'de> Deserialize<'de> for Team {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let cause = match Value::deserialize(deserializer)? {
            Value::String(text) => {
                let team = identifier::bare(&text);
                if (1..=MAX_LENGTH).contains(&team.chars().count()) {
                    return Ok(Self(team.to_owned()));
                }
                &format!("must be a team's name of 1 to {MAX_LENGTH} characters")
            }
            Value::Table(_) => "put quotation marks around a key that contains a dot",
            _ => "must be the name of one team, in quotation marks",
        };
        Err(D::Error::custom(cause))
    }
}

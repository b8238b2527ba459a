//! The tables `[auth.issuers.teams]`, which translate the teams in an issuer's tokens.

use std::collections::BTreeMap;
use std::sync::Arc;

use permanence_core::identifier;
use toml::{Table, Value};

use super::{ConfigError, Issuer, bad, require};

/// The most characters in the `team` of a case.
const MAX_LENGTH: usize = 200;

/// For the name of each issuer, the team that each value in its tokens stands for.
#[derive(Debug, Clone, Default)]
pub struct IssuerTeams(Arc<BTreeMap<String, BTreeMap<String, String>>>);

impl IssuerTeams {
    /// The team that a value in this issuer's tokens stands for. A value without an entry stays as it is.
    #[must_use]
    pub fn translate(&self, issuer: &str, value: String) -> String {
        self.0.get(issuer).and_then(|table| table.get(&value)).cloned().unwrap_or(value)
    }

    /// The teams in the table of an issuer.
    pub fn of(&self, issuer: &str) -> impl Iterator<Item = &String> {
        self.0.get(issuer).into_iter().flat_map(BTreeMap::values)
    }

    /// Removes the table of each issuer from the configuration, because the released [`Issuer`] has no field for it.
    pub(super) fn take(whole: &mut Table) -> Vec<Option<Value>> {
        let issuers = whole.get_mut("auth").and_then(|auth| auth.get_mut("issuers"));
        let issuers = issuers.and_then(Value::as_array_mut).into_iter().flatten();
        issuers.map(|issuer| issuer.as_table_mut()?.remove("teams")).collect()
    }

    /// Checks the tables that [`take`](Self::take) returned for these issuers.
    pub(super) fn read(
        issuers: &[Issuer],
        tables: Vec<Option<Value>>,
    ) -> Result<Self, ConfigError> {
        let mut all = BTreeMap::new();
        for (at, (issuer, table)) in issuers.iter().zip(tables).enumerate() {
            let Some(table) = table else { continue };
            let key = format!("auth.issuers[{at}].teams");
            let Value::Table(table) = table else {
                let cause = "must be a table with entries such as `\"Team1\" = \"Team 1\"`";
                return Err(bad(&key, cause));
            };
            let cause = "set `teams_claim` too, or callers have no teams to translate";
            require(table.is_empty() || issuer.teams_claim.is_some(), &key, cause)?;
            let mut teams = BTreeMap::new();
            for (value, team) in table {
                let team = team_in(&team).map_err(|cause| bad(&format!("{key}.{value}"), cause))?;
                teams.insert(value, team);
            }
            all.insert(issuer.issuer.clone(), teams);
        }
        Ok(Self(Arc::new(all)))
    }
}

/// Reads a team as that of a case is read.
fn team_in(entry: &Value) -> Result<String, String> {
    match entry {
        Value::String(text) => {
            let team = identifier::bare(text);
            match (1..=MAX_LENGTH).contains(&team.chars().count()) {
                true => Ok(team.to_owned()),
                false => Err(format!("must be a team's name of 1 to {MAX_LENGTH} characters")),
            }
        }
        Value::Table(_) => Err("put quotation marks around a key that contains a dot".to_owned()),
        _ => Err("must be the name of one team, in quotation marks".to_owned()),
    }
}

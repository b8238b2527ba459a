//! A token issuer: its keys, and the mapping of its claims to a caller.

use std::sync::Arc;
use std::time::Duration;

use jsonwebtoken::{Algorithm, DecodingKey};
use permanence_service::config;
use permanence_service::config::{DEVELOPMENT_ISSUER, SigningAlgorithm};

use super::DevelopmentKey;
use super::claims::Claims;
use super::jwks::Jwks;
use super::key_source::KeySource;
use super::token_cache::TokenCache;
use crate::problem::Problem;

pub(super) struct Issuer {
    pub(super) name: String,
    pub(super) audience: String,
    pub(super) algorithms: Vec<Algorithm>,
    keys: Keys,
    pub(super) claims: Claims,
    pub(super) teams: config::Teams,
}

enum Keys {
    Own(DecodingKey),
    Fetched(Jwks),
}

impl Issuer {
    pub(super) fn development(audience: &str, key: &DevelopmentKey) -> Self {
        Self {
            name: DEVELOPMENT_ISSUER.to_owned(),
            audience: audience.to_owned(),
            algorithms: vec![Algorithm::EdDSA],
            keys: Keys::Own(key.verifying.clone()),
            claims: Claims::development(),
            teams: config::Teams::default(),
        }
    }

    /// An issuer from the configuration. `checked` is cleared when its keys change.
    pub(super) fn configured(
        auth: &config::Auth,
        settings: &config::Issuer,
        checked: &Arc<TokenCache>,
    ) -> Self {
        let source = KeySource::new(&settings.issuer, settings.jwks_url.as_deref());
        let pause = Duration::from_secs(auth.refresh_pause_seconds);
        Self {
            name: settings.issuer.clone(),
            audience: settings.audience.clone().unwrap_or_else(|| auth.audience.clone()),
            algorithms: settings.algorithms.iter().copied().map(algorithm_of).collect(),
            keys: Keys::Fetched(Jwks::new(source, pause, Arc::clone(checked))),
            claims: Claims::configured(settings),
            teams: settings.teams.clone(),
        }
    }

    /// The key with this id, if the issuer has one for exactly this algorithm.
    pub(super) async fn key(
        &self,
        id: Option<&str>,
        algorithm: Algorithm,
    ) -> Result<Option<DecodingKey>, Problem> {
        match &self.keys {
            Keys::Own(key) => Ok(Some(key.clone())),
            Keys::Fetched(keys) => keys.find(id, algorithm).await,
        }
    }
}

fn algorithm_of(algorithm: SigningAlgorithm) -> Algorithm {
    match algorithm {
        SigningAlgorithm::RS256 => Algorithm::RS256,
        SigningAlgorithm::ES256 => Algorithm::ES256,
        SigningAlgorithm::EdDSA => Algorithm::EdDSA,
    }
}

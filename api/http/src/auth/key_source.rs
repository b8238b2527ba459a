//! Fetches the public keys of an issuer, from an address in the configuration or one found by OpenID discovery.

use std::time::Duration;

use jsonwebtoken::jwk::JwkSet;
use permanence_service::config;
use permanence_service::outbound::client_for;
use permanence_store::causes::with_causes;
use reqwest::Client;
use serde::Deserialize;

use super::key_set::KeySet;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);

const MAX_RESPONSE_BYTES: usize = 256 * 1024;

/// Why no connection can be made on a machine without CA certificates.
const NO_CERTIFICATES: &str = "this machine has no CA certificates, so no identity provider can be trusted: install the package `ca-certificates`";

/// Where an issuer publishes its keys.
pub(super) struct KeySource {
    pub(super) issuer: String,
    address: Option<String>,
}

#[derive(Deserialize)]
struct Discovery {
    issuer: String,
    jwks_uri: String,
}

/// Fetches the keys of each issuer once, and returns the reasons of those that failed.
pub async fn unreachable(issuers: &[config::Issuer]) -> Vec<String> {
    let mut failed = Vec::new();
    for issuer in issuers {
        let source = KeySource::new(&issuer.issuer, issuer.jwks_url.as_deref());
        if let Err(cause) = source.fetch().await {
            failed.push(format!("{}: {cause}", issuer.issuer));
        }
    }
    failed
}

impl KeySource {
    pub(super) fn new(issuer: &str, address: Option<&str>) -> Self {
        Self { issuer: issuer.to_owned(), address: address.map(str::to_owned) }
    }

    pub(super) async fn fetch(&self) -> Result<KeySet, String> {
        let address = match &self.address {
            Some(address) => address.clone(),
            None => self.discover().await?,
        };
        get::<JwkSet>(&address).await.map(KeySet::of)
    }

    async fn discover(&self) -> Result<String, String> {
        let issuer = self.issuer.trim_end_matches('/');
        let address = format!("{issuer}/.well-known/openid-configuration");
        let found: Discovery = get(&address).await?;
        if found.issuer != self.issuer {
            return Err(format!(
                "the issuer calls itself {} in its discovery document, which must be the same text as in the configuration",
                super::refusal::shown(&found.issuer)
            ));
        }
        Ok(found.jwks_uri)
    }
}

/// Creates a client with the machine's current CA certificates.
///
/// Each request for keys gets its own, so that certificates that are installed or replaced later count without a restart.
pub(super) fn client(address: &str) -> Result<Client, String> {
    let client = client_for(address)
        .timeout(REQUEST_TIMEOUT)
        .redirect(reqwest::redirect::Policy::none())
        .build();
    client.map_err(|cause| match rustls_native_certs::load_native_certs().certs.is_empty() {
        true => NO_CERTIFICATES.to_owned(),
        false => format!("no HTTP client can be created: {}", with_causes(&cause)),
    })
}

async fn get<T: for<'de> Deserialize<'de>>(address: &str) -> Result<T, String> {
    let client = client(address)?;
    let whole = async {
        let failed = |cause: reqwest::Error| with_causes(&cause.without_url());
        let mut response = client.get(address).send().await.map_err(failed)?;
        if !response.status().is_success() {
            return Err(format!("the issuer returned status {}", response.status().as_u16()));
        }
        let mut body = Vec::new();
        while let Some(part) = response.chunk().await.map_err(failed)? {
            if body.len().saturating_add(part.len()) > MAX_RESPONSE_BYTES {
                return Err("the response is too large".to_owned());
            }
            body.extend_from_slice(&part);
        }
        serde_json::from_slice(&body).map_err(|_| "the response has the wrong format".to_owned())
    };
    tokio::time::timeout(REQUEST_TIMEOUT, whole)
        .await
        .map_err(|_| "the issuer did not respond in time".to_owned())?
}

//! Access tokens, validated according to RFC 8725 with keys from the configured issuers.

use std::collections::HashMap;
use std::sync::Arc;

use jsonwebtoken::dangerous::insecure_decode_claims;
use jsonwebtoken::errors::ErrorKind;
use jsonwebtoken::{DecodingKey, Validation, decode};
use permanence_service::config::{Auth, Limits};
use permanence_store::clock::Clock;
use serde_json::Value;

use super::claims::texts;
use super::issuer::Issuer;
use super::limit::{Allowance, Limiter};
use super::presented::UnverifiedToken;
use super::refusal::{Check, Refusal};
use super::token_cache::TokenCache;
use super::{DevelopmentKey, Principal};
use crate::problem::Problem;

/// Maximum difference between clocks, in seconds.
const LEEWAY: u32 = 30;

/// Selects the cryptography provider. Otherwise the first token would cause a panic if another crate enables a second provider.
pub fn install_crypto() {
    // An error means that a provider is already installed, which is sufficient.
    let _ = jsonwebtoken::crypto::aws_lc::DEFAULT_PROVIDER.install_default();
}

/// Clones share their keys and rate limits.
#[derive(Clone)]
pub struct Authenticator {
    issuers: Arc<HashMap<String, Issuer>>,
    checked: Arc<TokenCache>,
    limiter: Arc<Limiter>,
}

impl Authenticator {
    /// Builds an authenticator for the configured issuers and, if given, the development key.
    pub fn new(settings: &Auth, limits: &Limits, development: Option<&DevelopmentKey>) -> Self {
        install_crypto();
        let checked = Arc::new(TokenCache::default());
        let own = development.map(|key| Issuer::development(&settings.audience, key));
        let others =
            settings.issuers.iter().map(|issuer| Issuer::configured(settings, issuer, &checked));
        Self {
            issuers: Arc::new(
                others.chain(own).map(|issuer| (issuer.name.clone(), issuer)).collect(),
            ),
            checked,
            limiter: Arc::new(Limiter::new(limits)),
        }
    }

    /// Returns the caller named by a token, and what is left of their rate limit if they have one.
    ///
    /// # Errors
    ///
    /// 401 for an invalid token, 429 if the rate limit is exceeded, 503 if the issuer's keys cannot be fetched.
    pub async fn authenticate(
        &self,
        token: &str,
    ) -> Result<(Arc<Principal>, Option<Allowance>), Problem> {
        // Tokens are checked against real time, even if the service's clock is fixed.
        let now = Clock::System.now().timestamp();
        let key = TokenCache::key(token);
        let principal = match self.checked.get(&key, now) {
            Some(principal) => principal,
            None => {
                let clearings = self.checked.clearings();
                let (principal, expires) = self.check(token).await?;
                let principal = Arc::new(principal);
                self.checked.put(key, &principal, now, expires, clearings);
                principal
            }
        };
        let allowance = self.limiter.admit(&principal)?;
        Ok((principal, allowance))
    }

    async fn check(&self, token: &str) -> Result<(Principal, i64), Problem> {
        let presented =
            UnverifiedToken::read(token).map_err(|refusal| refusal.report(None, None))?;
        let key_id = presented.key_id.as_deref();
        let Some(issuer) = self.issuers.get(&presented.issuer) else {
            return Err(Refusal::found(Check::Issuer, &presented.issuer).report(None, key_id));
        };
        let refused = |refusal: Refusal| refusal.report(Some(&issuer.name), key_id);
        if !issuer.algorithms.contains(&presented.algorithm) {
            let found = format!("{:?}", presented.algorithm);
            return Err(refused(Refusal::found(Check::Algorithm, &found)));
        }
        let key = issuer.key(key_id, presented.algorithm).await?;
        let key = key.ok_or_else(|| refused(Check::Key.into()))?;
        let claims = verified(token, &key, &presented, issuer).map_err(refused)?;
        let expires = claims.get("exp").and_then(Value::as_f64).unwrap_or_default();
        let principal = issuer.claims.principal(&issuer.name, &claims).map_err(refused)?;
        let teams = principal.teams.into_iter().map(|it| issuer.teams.translate(it));
        Ok((Principal { teams: teams.collect(), ..principal }, whole_seconds(expires)))
    }
}

/// The claims of a token, after its signature, times, issuer and audience were checked.
fn verified(
    token: &str,
    key: &DecodingKey,
    presented: &UnverifiedToken,
    issuer: &Issuer,
) -> Result<Value, Refusal> {
    let mut validation = Validation::new(presented.algorithm);
    validation.set_issuer(&[&issuer.name]);
    validation.set_audience(&[&issuer.audience]);
    validation.set_required_spec_claims(&["exp", "iss", "aud"]);
    validation.validate_nbf = true;
    validation.leeway = LEEWAY.into();
    let failed = match decode::<Value>(token, key, &validation) {
        Ok(data) => return Ok(data.claims),
        Err(error) => error.into_kind(),
    };
    // The signature is verified before the claims, so a refused claim was written by the issuer itself.
    let claims: Value = insecure_decode_claims(token).map_err(|_| Check::Format)?;
    let now = Clock::System.now().timestamp();
    let seconds_until = |name: &str| {
        let moment = claims.get(name).and_then(Value::as_f64).unwrap_or_default();
        whole_seconds(moment).saturating_sub(now)
    };
    Err(match failed {
        ErrorKind::InvalidSignature => Check::Signature.into(),
        ErrorKind::ExpiredSignature => Refusal::late(seconds_until("exp").saturating_neg()),
        ErrorKind::ImmatureSignature => Refusal::early(seconds_until("nbf"), LEEWAY.into()),
        ErrorKind::InvalidAudience => {
            Refusal::found(Check::Audience, &texts(&claims, "aud").join(","))
        }
        ErrorKind::InvalidIssuer => Check::Issuer.into(),
        ErrorKind::MissingRequiredClaim(name) | ErrorKind::InvalidClaimFormat(name) => {
            match name.as_str() {
                "exp" => Check::Expiry.into(),
                "nbf" => Check::NotBefore.into(),
                "aud" => Check::Audience.into(),
                _ => Check::Issuer.into(),
            }
        }
        _ => Check::Format.into(),
    })
}

/// Converts a time claim, which can have a fraction.
fn whole_seconds(moment: f64) -> i64 {
    moment as i64
}

impl std::fmt::Debug for Authenticator {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Authenticator").finish_non_exhaustive()
    }
}

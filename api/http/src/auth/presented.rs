//! What a token says about itself before its signature is verified: only what is needed to find the key.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use jsonwebtoken::Algorithm;
use jsonwebtoken::dangerous::insecure_decode_claims;
use serde::Deserialize;
use serde_json::{Map, Value};

use super::refusal::{Check, Refusal};

const MAX_TOKEN_LENGTH: usize = 16 * 1024;

/// The key that a token claims to be signed with.
pub(super) struct UnverifiedToken {
    pub(super) issuer: String,
    pub(super) key_id: Option<String>,
    pub(super) algorithm: Algorithm,
}

/// The only claim read before the signature is verified: the issuer, which determines the key.
#[derive(Deserialize)]
struct UnverifiedClaims {
    iss: String,
}

impl UnverifiedToken {
    /// Reads the header and the issuer of a token.
    pub(super) fn read(token: &str) -> Result<Self, Refusal> {
        if token.len() > MAX_TOKEN_LENGTH {
            return Err(Check::Format.into());
        }
        let header = header(token).ok_or(Check::Format)?;
        // An extension that is not understood may change the meaning of the token (RFC 7515, 4.1.11).
        if header.contains_key("crit") {
            return Err(Check::Critical.into());
        }
        let text = |name: &str| header.get(name).and_then(Value::as_str);
        let kind = text("typ").unwrap_or("JWT").trim_start_matches("application/");
        if !["jwt", "at+jwt"].iter().any(|known| kind.eq_ignore_ascii_case(known)) {
            return Err(Refusal::found(Check::Type, kind));
        }
        let algorithm = text("alg").unwrap_or_default();
        let algorithm =
            algorithm.parse().map_err(|_| Refusal::found(Check::Algorithm, algorithm))?;
        let claimed: UnverifiedClaims = insecure_decode_claims(token).map_err(|_| Check::Issuer)?;
        Ok(Self { issuer: claimed.iss, key_id: text("kid").map(str::to_owned), algorithm })
    }
}

fn header(token: &str) -> Option<Map<String, Value>> {
    let (header, _) = token.split_once('.')?;
    serde_json::from_slice(&URL_SAFE_NO_PAD.decode(header).ok()?).ok()
}

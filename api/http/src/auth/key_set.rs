//! A set of public keys, and which of them verifies a token.

use jsonwebtoken::jwk::{AlgorithmParameters, EllipticCurve, Jwk, JwkSet, PublicKeyUse};
use jsonwebtoken::{Algorithm, DecodingKey};

/// A public key and the only algorithm that it is valid for.
#[derive(Clone)]
struct PublicKey {
    id: Option<String>,
    algorithm: Algorithm,
    key: DecodingKey,
}

/// The keys that an issuer publishes.
pub(super) struct KeySet {
    keys: Vec<PublicKey>,
    document: JwkSet,
}

impl KeySet {
    /// Reads the keys of a document; keys for other purposes are ignored.
    pub(super) fn of(document: JwkSet) -> Self {
        Self { keys: document.keys.iter().filter_map(public_key).collect(), document }
    }

    /// Whether the issuer published the same document before.
    pub(super) fn is_same_as(&self, other: &Self) -> bool {
        self.document == other.document
    }

    /// The key with this id. Without an id, the only key for the algorithm.
    pub(super) fn pick(&self, id: Option<&str>, algorithm: Algorithm) -> Option<DecodingKey> {
        let mut fit = self
            .keys
            .iter()
            .filter(|key| key.algorithm == algorithm && (id.is_none() || key.id.as_deref() == id));
        match (fit.next(), fit.next()) {
            (Some(only), None) => Some(only.key.clone()),
            _ => None,
        }
    }
}

/// A signature key with the algorithm for its type; `None` for other keys in the set.
fn public_key(jwk: &Jwk) -> Option<PublicKey> {
    if jwk.common.public_key_use.as_ref().is_some_and(|kind| *kind != PublicKeyUse::Signature) {
        return None;
    }
    let algorithm = match &jwk.algorithm {
        AlgorithmParameters::RSA(_) => Algorithm::RS256,
        AlgorithmParameters::EllipticCurve(key) if key.curve == EllipticCurve::P256 => {
            Algorithm::ES256
        }
        AlgorithmParameters::OctetKeyPair(key) if key.curve == EllipticCurve::Ed25519 => {
            Algorithm::EdDSA
        }
        _ => return None,
    };
    let said = jwk.common.key_algorithm.as_ref().map(ToString::to_string);
    if said.is_some_and(|said| said.parse::<Algorithm>().ok() != Some(algorithm)) {
        return None;
    }
    let key = DecodingKey::from_jwk(jwk).ok()?;
    Some(PublicKey { id: jwk.common.key_id.clone(), algorithm, key })
}

//! `Idempotency-Key`: lets a client retry a request without repeating its effect.

use std::future::{Ready, ready};
use std::sync::Arc;

use actix_web::dev::Payload;
use actix_web::{FromRequest, HttpMessage, HttpRequest};
use permanence_core::CouncilCode;
use permanence_service::rights::Principal;
use permanence_store::idempotency::Claim;
use sha2::{Digest as _, Sha256};

use crate::Permissions;
use crate::audited::SentBody;
use crate::faults::invalid_header;
use crate::openapi::{Sketch, Takes};
use crate::problem::Problem;

/// Up to this size in bytes, a repeated request is recognised even if its JSON is formatted differently.
const MAX_COMPARED: usize = 100_000;

/// SHA-256 of the request body, stored by the extractor that reads it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct BodyDigest(pub(crate) [u8; 32]);

/// The idempotency key of the request, if there is one.
#[derive(Debug, Clone)]
pub struct Idempotency {
    key: Option<String>,
    request: HttpRequest,
}

impl Idempotency {
    /// Derives the key for one entry of a request that has several.
    pub fn entry(&self, index: usize) -> Self {
        let key = self.key.as_ref().map(|key| format!("{key} {index}"));
        Self { key, request: self.request.clone() }
    }

    /// The caller's permissions, so that the stored response lists the same `operations` as the first response.
    pub(crate) fn permissions(&self) -> Permissions {
        self.request.extensions().get::<Permissions>().cloned().unwrap_or_default()
    }

    /// Identifies this request for the transaction that has its effect; `None` without a key.
    ///
    /// Call it in the handler, after the body has been read.
    pub fn claim(&self, council: &CouncilCode) -> Option<Claim> {
        let extensions = self.request.extensions();
        let caller = extensions
            .get::<Arc<Principal>>()
            .map(|principal| format!("{}|{}", principal.issuer, principal.subject))
            .unwrap_or_default();
        self.key.clone().map(|key| Claim {
            council: council.clone(),
            caller,
            operation: format!("{} {}", self.request.method(), self.request.path()),
            key,
            request_hash: (extensions.get::<BodyDigest>().map_or([0; 32], |it| it.0).into_iter())
                .chain(extensions.get::<SentBody>().and_then(content_digest).into_iter().flatten())
                .collect(),
        })
    }
}

/// The digest of a small JSON body without its layout and the order of its members, which a client may change in a retry.
fn content_digest(SentBody(body): &SentBody) -> Option<[u8; 32]> {
    let body = Some(body).filter(|body| body.len() <= MAX_COMPARED)?;
    let mut content: serde_json::Value = serde_json::from_slice(body).ok()?;
    content.sort_all_objects();
    Some(Sha256::digest(content.to_string()).into())
}

impl FromRequest for Idempotency {
    type Error = Problem;
    type Future = Ready<Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let given = request.headers().get("idempotency-key");
        if given.is_some_and(|value| !(1..=255).contains(&value.len())) {
            let advice = "The key must have 1 to 255 characters, such as a UUID.";
            return ready(Err(invalid_header("Idempotency-Key", advice)));
        }
        // Each byte becomes one character, so that any header value can be a key.
        let key = given.map(|value| value.as_bytes().iter().copied().map(char::from).collect());
        ready(Ok(Self { key, request: request.clone() }))
    }
}

impl Takes for Idempotency {
    fn describe(sketch: &mut Sketch) {
        sketch.header_parameter(
            "Idempotency-Key",
            "A unique text chosen by the client, such as a UUID. Repeating the same request with the same key returns the first response and has no further effect; it returns 404 if you no longer have access to a case in that response.",
            false,
            1,
            255,
            "0b6f2c1e-4f7e-4a57-9d0e-3b1f8f0c2a11",
        );
        sketch.problems(&[400, 409, 422]);
    }
}

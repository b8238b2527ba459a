//! Reads, parses and validates the JSON body of a request, within limits of size and time.

use std::time::Duration;

use actix_web::dev::Payload;
use actix_web::http::header::{CONTENT_ENCODING, CONTENT_TYPE};
use actix_web::web::{Bytes, BytesMut};
use actix_web::{FromRequest, HttpMessage, HttpRequest};
use encoding_rs::{Encoding, UTF_8};
use futures_util::StreamExt;
use futures_util::future::LocalBoxFuture;
use serde::de::DeserializeOwned;
use serde_json::Value;
use serde_json::error::Category;
use sha2::{Digest, Sha256};
use tokio::time::{Instant, timeout_at};
use utoipa::ToSchema;
use validator::Validate;

use crate::Json;
use crate::audited::SentBody;
use crate::body_errors::{BodySchema, MAX_ERRORS, every_fault};
use crate::faults::{escape, field_errors};
use crate::idempotency::BodyDigest;
use crate::openapi::{Sketch, Takes};
use crate::outline::{Outline, shortened};
use crate::problem::{FieldError, Problem, ProblemCode, RequestPart};

pub(super) const JSON: &str = "application/json";

const BODY_TIMEOUT: Duration = Duration::from_secs(30);

/// Maximum size of a JSON body in bytes; part of the application data.
#[derive(Debug, Clone, Copy)]
pub struct BodyLimit(pub usize);

impl Default for BodyLimit {
    fn default() -> Self {
        Self(1 << 20)
    }
}

impl<T: DeserializeOwned + Validate + ToSchema> FromRequest for Json<T> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let (request, payload) = (request.clone(), payload.take());
        Box::pin(async move {
            let body = bytes(&request, payload, &[JSON]).await?;
            parse(&BodySchema::of(&request), &body).map(Self)
        })
    }
}

impl<T: ToSchema> Takes for Json<T> {
    fn describe(sketch: &mut Sketch) {
        sketch.body::<T>(JSON);
    }
}

/// Deserialises an optional member that must not be null.
pub fn given<'de, D, T>(deserializer: D) -> Result<Option<T>, D::Error>
where
    D: serde::Deserializer<'de>,
    T: serde::Deserialize<'de>,
{
    T::deserialize(deserializer).map(Some)
}

/// Reads the whole body, if it has one of these media types and is within the size limit.
pub(crate) fn bytes<'a>(
    request: &'a HttpRequest,
    payload: Payload,
    media_types: &'a [&'a str],
) -> LocalBoxFuture<'a, Result<Bytes, Problem>> {
    Box::pin(async move {
        let limit = request.app_data::<BodyLimit>().copied().unwrap_or_default().0;
        let mut incoming = Incoming::accept(request, payload, media_types, limit, BODY_TIMEOUT)?;
        // A buffer that grows needs up to three times its content.
        let mut body = BytesMut::with_capacity(announced(request).unwrap_or(0));
        while let Some(chunk) = incoming.chunk().await? {
            body.extend_from_slice(&chunk);
        }
        let mut body = body.freeze();
        request.extensions_mut().insert(BodyDigest(Sha256::digest(&body).into()));
        // Windows PowerShell begins a file with a byte order mark.
        if let Some((encoding, length)) = Encoding::for_bom(&body)
            && encoding == UTF_8
        {
            body = body.slice(length..);
        }
        request.extensions_mut().insert(SentBody(body.clone()));
        Ok(body)
    })
}

/// A body that is still being received.
pub(super) struct Incoming {
    payload: Payload,
    limit: usize,
    arrived: usize,
    deadline: Instant,
}

impl Incoming {
    /// Accepts a body that has one of these media types and does not announce more than the limit.
    pub(super) fn accept(
        request: &HttpRequest,
        payload: Payload,
        media_types: &[&str],
        limit: usize,
        timeout: Duration,
    ) -> Result<Self, Problem> {
        if !media_types.iter().any(|media_type| has_media_type(request, media_type)) {
            return Err(Problem::new(
                ProblemCode::UnsupportedMediaType,
                format!("The content type must be {}.", media_types.join(" or ")),
            ));
        }
        // A compressed body could expand to any size, and without decompression it would be reported as malformed JSON.
        if request.headers().get(CONTENT_ENCODING).is_some_and(|coding| coding != "identity") {
            return Err(Problem::new(
                ProblemCode::UnsupportedMediaType,
                "The body must not have a content encoding.",
            ));
        }
        if announced(request).is_some_and(|length| length > limit) {
            return Err(too_large(limit));
        }
        Ok(Self { payload, limit, arrived: 0, deadline: Instant::now() + timeout })
    }

    /// The next bytes, if they are within the limit and arrive in time; `None` at the end.
    pub(super) async fn chunk(&mut self) -> Result<Option<Bytes>, Problem> {
        let chunk = timeout_at(self.deadline, self.payload.next()).await.map_err(|_| late())?;
        let chunk = chunk
            .transpose()
            .map_err(|_| Problem::new(ProblemCode::BadRequest, "The body is incomplete."))?;
        self.arrived = self.arrived.saturating_add(chunk.as_ref().map_or(0, Bytes::len));
        if self.arrived > self.limit {
            return Err(too_large(self.limit));
        }
        Ok(chunk)
    }
}

pub(super) fn has_media_type(request: &HttpRequest, media_type: &str) -> bool {
    let given = request.headers().get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
    let essence = given.and_then(|given| given.split(';').next());
    essence.is_some_and(|essence| essence.trim().eq_ignore_ascii_case(media_type))
}

pub(super) fn late() -> Problem {
    Problem::new(ProblemCode::RequestTimeout, "The body did not arrive in time.")
}

pub(super) fn announced(request: &HttpRequest) -> Option<usize> {
    request.headers().get("content-length")?.to_str().ok()?.parse().ok()
}

fn too_large(limit: usize) -> Problem {
    Problem::new(
        ProblemCode::PayloadTooLarge,
        format!("The body must not be larger than {limit} bytes."),
    )
}

/// Parses and validates a JSON object.
pub(super) fn parse<T: DeserializeOwned + Validate + ToSchema>(
    schema: &BodySchema,
    body: &[u8],
) -> Result<T, Problem> {
    let value: T = read_object(schema, body)?;
    value
        .validate()
        .map_err(|errors| Problem::invalid(field_errors(RequestPart::Body, &errors)))?;
    Ok(value)
}

/// Parses a JSON object; if this fails, all errors are reported together.
fn read_object<T: DeserializeOwned + ToSchema>(
    schema: &BodySchema,
    body: &[u8],
) -> Result<T, Problem> {
    check_shape(body)?;
    let mut json = serde_json::Deserializer::from_slice(body);
    let stopped_at = match serde_path_to_error::deserialize(&mut json) {
        Ok(value) => return json.end().map(|()| value).map_err(|_| malformed()),
        Err(error) => match error.inner().classify() {
            Category::Data => error.path().clone(),
            Category::Syntax | Category::Eof | Category::Io => return Err(malformed()),
        },
    };
    // The parser and its error can each hold a copy of the longest text.
    drop(json);
    Err(Problem::invalid(every_fault::<T>(schema, body, &stopped_at)))
}

/// Without this check serde would accept an array for a struct, and U+0000 in text, which PostgreSQL rejects.
fn check_shape(body: &[u8]) -> Result<(), Problem> {
    let first = body.iter().find(|byte| !byte.is_ascii_whitespace());
    if first != Some(&b'{') || holds_nul(body) {
        let value: Value = serde_json::from_slice(body).map_err(|_| malformed())?;
        let mut faults = Vec::new();
        if !value.is_object() {
            faults.push(FieldError::body("", "wrong_type", "Expected an object."));
        }
        let most = if Outline::of(body).is_small() { MAX_ERRORS } else { 1 };
        nul_faults(&mut String::new(), &value, &mut faults, most);
        if !faults.is_empty() {
            return Err(Problem::invalid(faults));
        }
    }
    Ok(())
}

fn malformed() -> Problem {
    Problem::new(ProblemCode::MalformedBody, "The body is not valid JSON in UTF-8.")
}

fn holds_nul(body: &[u8]) -> bool {
    body.windows(6).any(|window| window.eq_ignore_ascii_case(b"\\u0000"))
}

/// Adds an error for each text with U+0000 at or below `pointer`, until there are `most` errors.
fn nul_faults(pointer: &mut String, value: &Value, faults: &mut Vec<FieldError>, most: usize) {
    let mut below = |name: &str, value: &Value| {
        let length = pointer.len();
        pointer.extend(["/", name]);
        nul_faults(pointer, value, faults, most);
        pointer.truncate(length);
    };
    match value {
        Value::Array(items) => {
            items.iter().enumerate().for_each(|(at, item)| below(&at.to_string(), item));
        }
        Value::Object(members) => {
            members.iter().for_each(|(name, member)| below(&escape(name), member));
        }
        Value::String(text) if text.contains('\0') && faults.len() < most => {
            let message = "The text contains a character that is not allowed.";
            faults.push(FieldError::body(shortened(pointer.clone()), "invalid_value", message));
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use serde::Deserialize;

    #[derive(Debug, Deserialize, Validate, ToSchema)]
    struct Note {
        #[validate(length(min = 1, max = 5))]
        text: String,
    }

    fn note(body: &[u8]) -> Result<Note, Problem> {
        parse(&BodySchema::default(), body)
    }

    #[test]
    fn malformed_and_invalid_bodies_have_different_errors() {
        for (body, status, code) in [
            ("{", 400, "malformed_body"),
            ("", 400, "malformed_body"),
            (r#"{"text": "a"} x"#, 400, "malformed_body"),
            ("[\"a\"]", 422, "invalid"),
            ("null", 422, "invalid"),
            (r#"{"text": 1}"#, 422, "invalid"),
            (r#"{"text": "a\u0000"}"#, 422, "invalid"),
            (r#"{"text": "abcdef"}"#, 422, "invalid"),
        ] {
            let problem = note(body.as_bytes()).unwrap_err();
            assert_eq!((problem.code.status(), problem.code.as_str()), (status, code), "{body}");
        }
        assert!(note(br#" {"text": "a"} "#).is_ok());
    }

    #[test]
    fn invalid_utf8_is_malformed() {
        assert_eq!(note(b"{\"text\": \"\xff\"}").unwrap_err().code, ProblemCode::MalformedBody);
    }
}

//! Forms with files (`multipart/form-data`), read part by part as they arrive: any size, without holding them in memory.

use std::time::Duration;

use actix_multipart::{Field, Multipart};
use actix_web::dev::Payload;
use actix_web::http::header::DispositionParam;
use actix_web::web::Bytes;
use actix_web::{FromRequest, HttpMessage, HttpRequest};
use futures_util::StreamExt;
use futures_util::future::LocalBoxFuture;
use serde::de::DeserializeOwned;
use sha2::{Digest, Sha256};
use utoipa::ToSchema;
use utoipa::openapi::schema::{ObjectBuilder, Schema};
use utoipa::openapi::{Content, RefOr};
use validator::Validate;

use crate::Upload;
use crate::body::{JSON, announced, has_media_type, late};
use crate::idempotency::BodyDigest;
use crate::openapi::{Sketch, Takes};
use crate::problem::{Problem, ProblemCode};

const FORM: &str = "multipart/form-data";

/// Maximum time to wait for the next bytes of a form.
const READ_TIMEOUT: Duration = Duration::from_secs(60);

/// Maximum length in bytes of a part that is not a file.
const MAX_TEXT_LENGTH: usize = 1_000;

/// Maximum size of a form in bytes; part of the application data.
#[derive(Debug, Clone, Copy)]
pub struct FormLimit(pub u64);

impl Default for FormLimit {
    fn default() -> Self {
        Self(4 << 30)
    }
}

/// Describes the parts of a form for the API description.
pub trait FormParts {
    fn form() -> ObjectBuilder;
}

/// Files, sent either within JSON or as a form.
pub enum JsonOrForm<T> {
    /// A JSON body, read completely.
    Json(T),
    Form(Form),
}

/// A form that is still being received. Reading fails if it is invalid, too large or does not arrive in time.
pub struct Form {
    parts: Multipart,
    request: HttpRequest,
    limit: u64,
    arrived: u64,
}

pub struct FormPart {
    field: Field,
}

impl Form {
    /// The next part; unread content of the previous part is skipped.
    pub async fn next(&mut self) -> Result<Option<FormPart>, Problem> {
        let field = in_time(self.parts.next()).await?.transpose().map_err(|_| broken())?;
        Ok(field.map(|field| FormPart { field }))
    }

    /// The next bytes of a part; `None` at its end.
    pub async fn bytes(&mut self, part: &mut FormPart) -> Result<Option<Bytes>, Problem> {
        let Some(bytes) = in_time(part.field.next()).await? else {
            return Ok(None);
        };
        let bytes = bytes.map_err(|_| broken())?;
        self.arrived = self.arrived.saturating_add(u64::try_from(bytes.len()).unwrap_or(u64::MAX));
        if self.arrived > self.limit {
            return Err(too_large(self.limit));
        }
        Ok(Some(bytes))
    }

    /// Reads a part as short text; `None` if it is too long or not UTF-8.
    pub async fn text(&mut self, part: &mut FormPart) -> Result<Option<String>, Problem> {
        let mut text = Vec::new();
        let mut is_short = true;
        while let Some(bytes) = self.bytes(part).await? {
            is_short &= text.len() + bytes.len() <= MAX_TEXT_LENGTH;
            if is_short {
                text.extend_from_slice(&bytes);
            }
        }
        Ok(String::from_utf8(text).ok().filter(|_| is_short))
    }

    /// Sets the content by which a repeated request with the same idempotency key is recognised. The raw body cannot be used,
    /// because its multipart boundaries differ each time.
    pub fn is_equal_to(&self, content: &str) {
        let digest = Sha256::digest(content.as_bytes()).into();
        self.request.extensions_mut().insert(BodyDigest(digest));
    }
}

impl FormPart {
    #[must_use]
    pub fn name(&self) -> &str {
        self.field.name().unwrap_or_default()
    }

    /// The declared media type, without its parameters.
    #[must_use]
    pub fn media_type(&self) -> Option<String> {
        self.field.content_type().map(|declared| declared.essence_str().to_owned())
    }

    #[must_use]
    pub fn file_name(&self) -> Option<String> {
        let disposition = self.field.content_disposition()?;
        // Prefer the extended parameter, which supports all characters.
        let extended = disposition.parameters.iter().find_map(|parameter| match parameter {
            DispositionParam::FilenameExt(name) => String::from_utf8(name.value.clone()).ok(),
            _ => None,
        });
        extended.or_else(|| disposition.get_filename().map(str::to_owned))
    }
}

async fn in_time<T>(work: impl Future<Output = T>) -> Result<T, Problem> {
    tokio::time::timeout(READ_TIMEOUT, work).await.map_err(|_| late())
}

fn broken() -> Problem {
    Problem::new(
        ProblemCode::BadRequest,
        "The body is not a valid and complete multipart/form-data form.",
    )
}

fn too_large(limit: u64) -> Problem {
    Problem::new(
        ProblemCode::PayloadTooLarge,
        format!("The files of a form must not be larger than {limit} bytes in total."),
    )
}

impl<T: DeserializeOwned + Validate + ToSchema + Send + 'static> FromRequest for JsonOrForm<T> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        if !has_media_type(request, FORM) {
            if !has_media_type(request, JSON) {
                let detail = format!("The content type must be {JSON} or {FORM}.");
                let problem = Problem::new(ProblemCode::UnsupportedMediaType, detail);
                return Box::pin(async move { Err(problem) });
            }
            let json = Upload::<T>::from_request(request, payload);
            return Box::pin(async move { json.await.map(|body| Self::Json(body.0)) });
        }
        let limit = request.app_data::<FormLimit>().copied().unwrap_or_default().0;
        // Allow for the text between the parts; one megabyte is ample.
        if announced(request).is_some_and(|length| length as u64 > limit.saturating_add(1 << 20)) {
            return Box::pin(async move { Err(too_large(limit)) });
        }
        let form = Form {
            parts: Multipart::new(request.headers(), payload.take()),
            request: request.clone(),
            limit,
            arrived: 0,
        };
        Box::pin(async move { Ok(Self::Form(form)) })
    }
}

impl<T: ToSchema + FormParts> Takes for JsonOrForm<T> {
    fn describe(sketch: &mut Sketch) {
        sketch.body::<T>(JSON);
        let schema = RefOr::T(Schema::Object(T::form().build()));
        sketch.other_body(FORM, Content::new(Some(schema)));
    }
}

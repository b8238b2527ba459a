//! Response types of handlers. Each defines its status, headers and body, both for the response and for the API description.

use std::ops::Deref;

use actix_web::body::BoxBody;
use actix_web::http::StatusCode;
use actix_web::http::header::{ETAG, LOCATION, RETRY_AFTER};
use actix_web::{HttpRequest, HttpResponse, HttpResponseBuilder, Responder};
use permanence_service::replay::cases_in;
use permanence_store::idempotency::FirstAnswer;
use serde::Serialize;
use serde_json::Value;
use utoipa::ToSchema;

use crate::openapi::{Answers, Sketch};
use crate::problem::Problem;
use crate::{Discloses, Disclosure, ETag, Permissions, Restrict};

/// Return type of every handler.
pub type Reply<T> = Result<T, Problem>;

const JSON: &[&str] = &["application/json"];

/// The initial size of the buffer for a response. Most bodies are shorter.
const USUAL_BODY_BYTES: usize = 4 << 10;

/// A JSON body, in a request or in a response with status 200.
#[derive(Debug, Clone)]
pub struct Json<T>(pub T);

impl<T> Deref for Json<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

/// 200 with the resource and its `ETag`; 304 if the client already has this version.
#[derive(Debug, Clone)]
pub struct Tagged<T> {
    pub body: T,
    pub etag: ETag,
}

impl<T> Tagged<T> {
    /// A resource with the version of its database row.
    pub fn new(body: T, version: i64) -> Self {
        Self { body, etag: ETag::version(version) }
    }

    /// A resource whose `ETag` covers the version of its row and its computed members.
    pub fn computed(body: T, version: i64) -> Self
    where
        T: Serialize,
    {
        let etag = ETag::computed(version, &body);
        Self { body, etag }
    }

    pub fn with_tag(body: T, etag: ETag) -> Self {
        Self { body, etag }
    }
}

/// A response stored under an idempotency key.
#[derive(Debug, Clone, PartialEq)]
pub struct StoredAnswer {
    pub location: String,
    pub etag: Option<String>,
    pub body: Value,
}

/// 201 with the location and version of the created resource.
#[derive(Debug, Clone)]
pub struct Created<T> {
    body: CreatedBody<T>,
    location: String,
    etag: Option<String>,
    /// The body as it was stored under an idempotency key.
    written: Option<String>,
}

#[derive(Debug, Clone, Serialize)]
#[serde(untagged)]
enum CreatedBody<T> {
    Fresh(T),
    Kept(Value),
}

impl<T: Serialize> Created<T> {
    pub fn new(body: T, location: impl Into<String>, version: i64) -> Self {
        Self::with_tag(body, location, &ETag::version(version))
    }

    pub fn with_tag(body: T, location: impl Into<String>, etag: &ETag) -> Self {
        let etag = Some(etag.as_str().to_owned());
        Self { body: CreatedBody::Fresh(body), location: location.into(), etag, written: None }
    }

    pub fn replay(stored: StoredAnswer) -> Self {
        let StoredAnswer { location, etag, body } = stored;
        Self { body: CreatedBody::Kept(body), location, etag, written: None }
    }

    /// Writes the response for a caller, and returns it as the database stores it for repeated requests.
    pub(crate) fn write(&mut self, rights: &Permissions) -> serde_json::Result<FirstAnswer>
    where
        T: Restrict,
    {
        self.restrict(rights);
        let body = serde_json::to_string(&self.body)?;
        self.written = Some(body.clone());
        let (location, etag) = (Some(self.location.clone()), self.etag.clone());
        Ok(FirstAnswer { status: 201, body, location, etag })
    }

    /// The response in the form in which [`Created::replay`] takes it.
    pub fn stored(&self) -> Result<StoredAnswer, Problem> {
        let body = serde_json::to_value(&self.body).map_err(Problem::internal)?;
        Ok(StoredAnswer { location: self.location.clone(), etag: self.etag.clone(), body })
    }
}

/// 202 with the location where progress can be polled.
#[derive(Debug, Clone)]
pub struct Accepted<T> {
    body: CreatedBody<T>,
    location: String,
    retry_after: u32,
}

impl<T> Accepted<T> {
    /// Response for accepted work; `retry_after` is in seconds.
    pub fn new(body: T, location: impl Into<String>, retry_after: u32) -> Self {
        Self { body: CreatedBody::Fresh(body), location: location.into(), retry_after }
    }

    pub fn replay(stored: StoredAnswer, retry_after: u32) -> Self {
        Self { body: CreatedBody::Kept(stored.body), location: stored.location, retry_after }
    }
}

/// 204 without a body.
#[derive(Debug, Clone, Copy)]
pub struct NoContent;

/// Adds a JSON body. If serialisation fails, the response is a 500 and never incomplete.
pub(crate) fn json(mut response: HttpResponseBuilder, body: &impl Serialize) -> HttpResponse {
    let mut bytes = Vec::with_capacity(USUAL_BODY_BYTES);
    match serde_json::to_writer(&mut bytes, body) {
        Ok(()) => response.content_type("application/json").body(bytes),
        Err(cause) => HttpResponse::from_error(Problem::internal(cause)),
    }
}

impl<T: Serialize> Responder for Json<T> {
    type Body = BoxBody;

    fn respond_to(self, _: &HttpRequest) -> HttpResponse {
        json(HttpResponse::Ok(), &self.0)
    }
}

impl<T: Serialize> Responder for Tagged<T> {
    type Body = BoxBody;

    fn respond_to(self, request: &HttpRequest) -> HttpResponse {
        let held = request.method().is_safe() && self.etag.is_held_by(request.headers());
        let mut response =
            HttpResponse::build(if held { StatusCode::NOT_MODIFIED } else { StatusCode::OK });
        response.insert_header((ETAG, self.etag.as_str()));
        if held { response.finish() } else { json(response, &self.body) }
    }
}

impl<T: Serialize> Responder for Created<T> {
    type Body = BoxBody;

    fn respond_to(self, _: &HttpRequest) -> HttpResponse {
        let mut response = HttpResponse::Created();
        response.insert_header((LOCATION, self.location));
        if let Some(etag) = self.etag {
            response.insert_header((ETAG, etag));
        }
        match self.written {
            Some(body) => response.content_type("application/json").body(body),
            None => json(response, &self.body),
        }
    }
}

impl<T: Serialize> Responder for Accepted<T> {
    type Body = BoxBody;

    fn respond_to(self, _: &HttpRequest) -> HttpResponse {
        let mut response = HttpResponse::Accepted();
        response.insert_header((LOCATION, self.location));
        response.insert_header((RETRY_AFTER, self.retry_after.to_string()));
        json(response, &self.body)
    }
}

impl Responder for NoContent {
    type Body = BoxBody;

    fn respond_to(self, _: &HttpRequest) -> HttpResponse {
        HttpResponse::NoContent().finish()
    }
}

impl<T: Restrict> Restrict for Created<T> {
    fn restrict(&mut self, rights: &Permissions) {
        if let (CreatedBody::Fresh(body), None) = (&mut self.body, &self.written) {
            body.restrict(rights);
        }
    }
}

impl<T: Restrict> Restrict for Accepted<T> {
    fn restrict(&mut self, rights: &Permissions) {
        if let CreatedBody::Fresh(body) = &mut self.body {
            body.restrict(rights);
        }
    }
}

impl<T: Discloses> CreatedBody<T> {
    fn disclose(&self, location: &str, found: &mut Disclosure) {
        match self {
            Self::Fresh(body) => body.disclose(found),
            Self::Kept(body) => found.cases.extend(cases_in(location, body)),
        }
    }
}

impl<T: Discloses> Discloses for Created<T> {
    fn disclose(&self, found: &mut Disclosure) {
        self.body.disclose(&self.location, found);
    }
}

impl<T: Discloses> Discloses for Accepted<T> {
    fn disclose(&self, found: &mut Disclosure) {
        self.body.disclose(&self.location, found);
    }
}

impl<T: ToSchema> Answers for Json<T> {
    const PRODUCES: &'static [&'static str] = JSON;

    fn describe(sketch: &mut Sketch) {
        sketch.answer::<T>(200, "Success.", &[]);
    }
}

impl<T: ToSchema> Answers for Tagged<T> {
    const PRODUCES: &'static [&'static str] = JSON;

    fn describe(sketch: &mut Sketch) {
        sketch.answer::<T>(200, "The current version.", &["ETag"]);
        sketch.conditional();
    }
}

impl<T: ToSchema> Answers for Created<T> {
    const PRODUCES: &'static [&'static str] = JSON;

    fn describe(sketch: &mut Sketch) {
        sketch.answer::<T>(201, "Created.", &["Location", "ETag"]);
    }
}

impl<T: ToSchema> Answers for Accepted<T> {
    const PRODUCES: &'static [&'static str] = JSON;

    fn describe(sketch: &mut Sketch) {
        let about = "Accepted. Poll `Location` for the progress.";
        sketch.answer::<T>(202, about, &["Location", "Retry-After"]);
    }
}

impl Answers for NoContent {
    const PRODUCES: &'static [&'static str] = &[];

    fn describe(sketch: &mut Sketch) {
        sketch.empty_answer(204, "Success, without a body.");
    }
}

impl<T: Answers> Answers for Result<T, Problem> {
    const PRODUCES: &'static [&'static str] = T::PRODUCES;

    fn describe(sketch: &mut Sketch) {
        T::describe(sketch);
    }
}

//! Merge patches (RFC 7396): an absent member keeps its value, and null clears it. The response names each null that does not.

use actix_web::dev::Payload;
use actix_web::http::header::{HeaderName, HeaderValue, USER_AGENT};
use actix_web::{FromRequest, HttpMessage as _, HttpRequest};
use futures_util::future::LocalBoxFuture;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use utoipa::ToSchema;
use validator::Validate;

use crate::Reply;
use crate::app::State;
use crate::body::{JSON, bytes, parse};
use crate::body_errors::BodySchema;
use crate::clearing::{Members, Sent};
use crate::duplicates::duplicate_members;
use crate::openapi::{Sketch, Takes};
use crate::problem::Problem;

pub const MERGE_PATCH_JSON: &str = "application/merge-patch+json";

/// The body of a merge patch, with a member `clear`.
pub trait Clearable: DeserializeOwned + Validate + ToSchema {
    const MEMBERS: Members;
}

/// A merge patch that is understood from every client.
pub struct Changes<T> {
    /// The patch. If its meaning is in doubt, it lacks the nulls.
    patch: T,
    doubt: Option<(Sent, HttpRequest)>,
}

impl<T: Clearable> Changes<T> {
    /// The patch as its sender means it. `stored` gives the record with the names of the patch; it is called only in doubt.
    pub async fn read<V: Serialize>(self, stored: impl AsyncFnOnce(&T) -> Reply<V>) -> Reply<T> {
        let Some((sent, request)) = self.doubt else { return Ok(self.patch) };
        let stored = serde_json::to_value(stored(&self.patch).await?).map_err(Problem::internal)?;
        let (patch, ignored) = sent.compared_with(&stored);
        let schema = BodySchema::of(&request);
        if let Some(typed) = sent.as_typed().filter(|_| !ignored.is_empty()) {
            parse_value::<T>(&schema, &typed)?;
        }
        IgnoredNulls::note(&request, &ignored);
        parse_value(&schema, &patch)
    }

    fn of(request: &HttpRequest, body: &[u8]) -> Reply<Self> {
        let schema = BodySchema::of(request);
        let value = serde_json::from_slice(body).ok().filter(Value::is_object);
        let Some(value) = value.filter(|_| duplicate_members(body).is_empty()) else {
            return parse(&schema, body).map(|patch| Self { patch, doubt: None });
        };
        let sent = Sent::new(value, T::MEMBERS, is_generated_csharp(request));
        if request.app_data::<State>().is_some_and(|state| state.services.is_strict()) {
            return Ok(Self { patch: parse_value(&schema, &sent.strict()?)?, doubt: None });
        }
        if let Some(explicit) = sent.explicit()? {
            return Ok(Self { patch: parse_value(&schema, &explicit)?, doubt: None });
        }
        if sent.may_be_generated() {
            let patch = parse_value(&schema, &sent.without_blanks())?;
            return Ok(Self { patch, doubt: Some((sent, request.clone())) });
        }
        let patch = parse(&schema, body)?;
        IgnoredNulls::note(request, &sent.idle_nulls());
        Ok(Self { patch, doubt: None })
    }
}

/// The warning of a response to a patch: the pointers of the members that kept their value.
pub(crate) struct IgnoredNulls(pub(crate) HeaderValue);

impl IgnoredNulls {
    pub(crate) const HEADER: HeaderName = HeaderName::from_static("ignored-nulls");

    fn note(request: &HttpRequest, pointers: &[String]) {
        if let Some(value) =
            HeaderValue::from_str(&pointers.join(", ")).ok().filter(|it| !it.is_empty())
        {
            request.extensions_mut().insert(Self(value));
        }
    }
}

fn parse_value<T: Clearable>(schema: &BodySchema, body: &Value) -> Reply<T> {
    parse(schema, body.to_string().as_bytes())
}

fn is_generated_csharp(request: &HttpRequest) -> bool {
    let agent = request.headers().get(USER_AGENT).and_then(|agent| agent.to_str().ok());
    agent.is_some_and(|agent| agent.starts_with("OpenAPI-Generator/") && agent.ends_with("/csharp"))
}

impl<T: Clearable> FromRequest for Changes<T> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let (request, payload) = (request.clone(), payload.take());
        Box::pin(async move {
            let body = bytes(&request, payload, &[JSON, MERGE_PATCH_JSON]).await?;
            Self::of(&request, &body)
        })
    }
}

impl<T: ToSchema> Takes for Changes<T> {
    fn describe(sketch: &mut Sketch) {
        // `application/json` is accepted too, but not described: some generators fail if a body has two types.
        sketch.body::<T>(MERGE_PATCH_JSON);
    }
}

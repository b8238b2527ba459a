//! Merge patches (RFC 7396): an absent member keeps its value, and null clears it.

use actix_web::dev::Payload;
use actix_web::http::header::USER_AGENT;
use actix_web::{FromRequest, HttpRequest};
use futures_util::future::LocalBoxFuture;
use serde::de::DeserializeOwned;
use serde_json::Value;
use utoipa::ToSchema;
use validator::Validate;

use crate::Reply;
use crate::body::{JSON, bytes, parse};
use crate::body_errors::BodySchema;
use crate::clearing::{Members, PatchBody};
use crate::duplicates::duplicate_members;
use crate::openapi::{Sketch, Takes};
use crate::problem::Problem;

pub const MERGE_PATCH_JSON: &str = "application/merge-patch+json";

/// The body of a merge patch, with a member `clear`.
pub trait Clearable: DeserializeOwned + Validate + ToSchema {
    const MEMBERS: Members;
}

/// Extracts a merge patch from the body. It allows for generated clients that send null for unset fields: see
/// [`crate::clearing`].
pub struct Changes<T>(pub T);

impl<T: Clearable> Changes<T> {
    fn of(request: &HttpRequest, body: &[u8]) -> Reply<Self> {
        let schema = BodySchema::of(request);
        let value = serde_json::from_slice(body).ok().filter(Value::is_object);
        let Some(value) = value.filter(|_| duplicate_members(body).is_empty()) else {
            return parse(&schema, body).map(Self);
        };
        let patch = PatchBody::new(value, T::MEMBERS, is_generated_csharp(request)).patch()?;
        parse(&schema, patch.to_string().as_bytes()).map(Self)
    }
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

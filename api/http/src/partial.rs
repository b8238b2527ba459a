//! Reads the entries of a JSON body one by one, so that one invalid entry does not reject the whole request.

use actix_web::dev::Payload;
use actix_web::{FromRequest, HttpRequest};
use futures_util::future::LocalBoxFuture;
use serde::de::DeserializeOwned;
use serde_json::Value;
use utoipa::ToSchema;
use validator::Validate;

use crate::Reply;
use crate::body::{JSON, bytes, parse};
use crate::body_errors::BodySchema;
use crate::duplicates::duplicate_members;
use crate::openapi::{Sketch, Takes};
use crate::problem::Problem;

pub enum Partial<T> {
    Valid(T),
    /// JSON that does not fit the schema.
    Invalid(Value),
}

/// Reads the parts of one type, and compiles its schema once.
#[derive(Default)]
pub struct PartReader(BodySchema);

impl PartReader {
    pub fn read<T: DeserializeOwned + Validate + ToSchema>(&self, part: &Value) -> Reply<T> {
        parse(&self.0, part.to_string().as_bytes())
    }
}

impl<T: DeserializeOwned + Validate + ToSchema> FromRequest for Partial<T> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let (request, payload) = (request.clone(), payload.take());
        Box::pin(async move {
            let body = bytes(&request, payload, &[JSON]).await?;
            parse(&BodySchema::of(&request), &body).map(Self::Valid).or_else(|problem| {
                let json = serde_json::from_slice(&body).ok();
                json.filter(|_| duplicate_members(&body).is_empty())
                    .map(Self::Invalid)
                    .ok_or(problem)
            })
        })
    }
}

impl<T: ToSchema> Takes for Partial<T> {
    fn describe(sketch: &mut Sketch) {
        sketch.body::<T>(JSON);
    }
}

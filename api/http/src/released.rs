//! What the server no longer uses, but a released Rust path names.

use std::ops::Deref;

use actix_web::dev::Payload;
use actix_web::{FromRequest, HttpRequest};
use futures_util::future::LocalBoxFuture;
use serde::de::DeserializeOwned;
use utoipa::ToSchema;
use validator::Validate;

use crate::body::{JSON, bytes, parse};
use crate::body_errors::BodySchema;
use crate::openapi::{Sketch, Takes};
use crate::problem::Problem;
use crate::{Changes, MERGE_PATCH_JSON};

/// A merge patch that is read as it is. A record whose members can be cleared needs [`Changes`].
#[derive(Debug, Clone)]
pub struct MergePatch<T>(pub T);

impl<T> Deref for MergePatch<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: DeserializeOwned + Validate + ToSchema> FromRequest for MergePatch<T> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let (request, payload) = (request.clone(), payload.take());
        Box::pin(async move {
            let body = bytes(&request, payload, &[JSON, MERGE_PATCH_JSON]).await?;
            parse(&BodySchema::of(&request), &body).map(Self)
        })
    }
}

impl<T: ToSchema> Takes for MergePatch<T> {
    fn describe(sketch: &mut Sketch) {
        Changes::<T>::describe(sketch);
    }
}

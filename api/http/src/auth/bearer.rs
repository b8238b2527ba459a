//! Identifies the caller of a request by its `Authorization` header.

use std::sync::Arc;

use actix_web::http::header::AUTHORIZATION;
use actix_web::{HttpMessage, HttpRequest};
use futures_util::future::LocalBoxFuture;

use super::Principal;
use crate::app::State;
use crate::problem::{Problem, ProblemCode};

/// Authenticates the caller by the bearer token, and stores the result with the request.
pub(super) fn authenticate(
    request: &HttpRequest,
) -> LocalBoxFuture<'static, Result<Arc<Principal>, Problem>> {
    let state = request.app_data::<State>().cloned();
    let mut given = request.headers().get_all(AUTHORIZATION);
    let token = match (given.next(), given.next()) {
        (Some(value), None) => value.to_str().ok().and_then(bearer).map(str::to_owned),
        _ => None,
    };
    let request = request.clone();
    Box::pin(async move {
        let state = state.ok_or_else(|| Problem::internal("the application state is missing"))?;
        let token = token.ok_or_else(|| {
            Problem::new(
                ProblemCode::Unauthorized,
                "Send an access token as `Authorization: Bearer ...`.",
            )
        })?;
        let (principal, allowance) = state.auth.authenticate(&token).await?;
        if let Some(allowance) = allowance {
            request.extensions_mut().insert(allowance);
        }
        request.extensions_mut().insert(principal.clone());
        Ok(principal)
    })
}

fn bearer(value: &str) -> Option<&str> {
    let (scheme, token) = value.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim())
}

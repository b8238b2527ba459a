//! Middleware around every request and response.

use std::panic::AssertUnwindSafe;
use std::rc::Rc;
use std::time::Instant;

use actix_web::body::{BoxBody, MessageBody};
use actix_web::dev::{Extensions, ServiceRequest, ServiceResponse};
use actix_web::error::InternalError;
use actix_web::http::header::{
    CACHE_CONTROL, CONTENT_TYPE, HeaderMap, HeaderName, HeaderValue, IF_NONE_MATCH, VARY,
    X_CONTENT_TYPE_OPTIONS,
};
use actix_web::http::{ConnectionType, Method};
use actix_web::middleware::Next;
use actix_web::{Error, HttpMessage, HttpRequest, HttpResponse, web};
use futures_util::FutureExt;
use tracing::Instrument;

use crate::app::LatestState;
use crate::auth::Allowance;
use crate::metrics::RequestDurations;
use crate::problem::{FieldError, PROBLEM_JSON, Problem, ProblemCode, RequestPart};
use crate::{Matched, RequestId, published};

const LOG_TARGET: &str = "permanence_api::http::edge";

/// Gives the request its id and the latest rules, catches panics, converts errors to problems, sets common headers, and records metrics and logs.
///
/// The log contains the path pattern and never the path itself, because a path identifies a case.
pub async fn edge(
    mut request: ServiceRequest,
    next: Next<impl MessageBody + 'static>,
) -> Result<ServiceResponse<BoxBody>, Error> {
    let begun = Instant::now();
    let id = RequestId::choose(request.headers().get(RequestId::HEADER));
    request.extensions_mut().insert(id.clone());
    let method = request.method().clone();
    if method == Method::HEAD {
        // HEAD is handled like GET; the connection omits the body.
        request.head_mut().method = Method::GET;
    }
    // Java's client offers an upgrade to HTTP/2 in every request. Actix then closes the connection without announcing it, and
    // the client would reuse the connection.
    let closes = request.head().connection_type() == ConnectionType::Upgrade;
    let durations = request.app_data::<web::Data<RequestDurations>>().cloned();
    let state = request.app_data::<web::Data<LatestState>>().map(|latest| latest.get());
    if let Some(state) = &state {
        let mut data = Extensions::new();
        data.insert(state.clone());
        request.add_data_container(Rc::new(data));
    }
    let path = state.as_ref().map_or("", |state| state.config.server.published_path());
    let span = tracing::info_span!(target: LOG_TARGET, "request", request_id = id.as_str());
    async {
        let answered = match oversized(request.headers()) {
            Some(problem) => Ok(Err(problem.into())),
            None => AssertUnwindSafe(next.call(request)).catch_unwind().await,
        };
        let answered = match answered {
            Ok(Ok(response)) => Ok(as_problem(response.map_into_boxed_body(), &id)),
            Ok(Err(error)) => Err(error
                .as_error::<Problem>()
                .cloned()
                .unwrap_or_else(|| Problem::of_status(error.as_response_error().status_code()))),
            Err(_) => Err(Problem::internal("a handler panicked")),
        };
        let (pattern, status) = match &answered {
            Ok(response) => (pattern(response.request()), response.status().as_u16()),
            Err(problem) => (None, problem.code.status()),
        };
        let pattern = pattern.unwrap_or_else(|| "unmatched".to_owned());
        let duration = begun.elapsed();
        let micros = u64::try_from(duration.as_micros()).unwrap_or(u64::MAX);
        if let Some(durations) = durations {
            durations.record(method.as_str(), &pattern, status, duration);
        }
        if let Some(state) = &state {
            state.services.failures.note_response(status);
        }
        tracing::info!(target: LOG_TARGET, method = %method, pattern, status, micros, "answered");
        let finish = |response: &mut HttpResponse| {
            stamp(response.headers_mut(), &id, path);
            if closes {
                response.head_mut().set_connection_type(ConnectionType::Close);
            }
        };
        match answered {
            Ok(mut response) => {
                let allowance = response.request().extensions().get::<Allowance>().copied();
                if let Some(allowance) = allowance {
                    allowance.stamp(response.headers_mut());
                }
                finish(response.response_mut());
                Ok(response)
            }
            // The request was consumed by the failed call, so the response is returned as an error.
            Err(problem) => {
                let mut response = problem.respond(id.as_str());
                finish(&mut response);
                Err(InternalError::from_response(problem, response).into())
            }
        }
    }
    .instrument(span)
    .await
}

/// The pattern of the request's path: that of an operation, or of the documentation page.
fn pattern(request: &HttpRequest) -> Option<String> {
    let matched = request.extensions().get::<Matched>().map(|it| it.pattern.to_owned());
    matched.or_else(|| request.match_pattern())
}

/// Headers accepted by every operation, with their maximum length in the API description.
const MAX_HEADER_LENGTHS: [(HeaderName, usize); 2] =
    [(RequestId::HEADER, 200), (IF_NONE_MATCH, 1000)];

/// The values of these headers are read leniently, but their documented maximum length is enforced.
fn oversized(headers: &HeaderMap) -> Option<Problem> {
    let too_long = |(name, longest): &&(HeaderName, usize)| {
        headers.get_all(name).any(|value| value.len() > *longest)
    };
    MAX_HEADER_LENGTHS.iter().find(too_long).map(|(name, longest)| {
        let message = format!("The value is longer than {longest} characters.");
        let error = FieldError::at(RequestPart::Header, format!("/{name}"), "too_long", message);
        Problem::new(ProblemCode::BadRequest, "A header is too long.").with([error])
    })
}

/// Sets the headers that every response has, and adds the reverse proxy's path to `Location` and `Link`.
fn stamp(headers: &mut HeaderMap, id: &RequestId, published_path: &str) {
    published::complete_headers(headers, published_path);
    if let Ok(value) = HeaderValue::from_str(id.as_str()) {
        headers.insert(RequestId::HEADER, value);
    }
    if !headers.contains_key(CACHE_CONTROL) {
        headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    }
    headers.insert(X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    headers.append(VARY, HeaderValue::from_static("Accept, Authorization"));
}

/// Converts every response with a status of 400 or above to a problem with the request id.
fn as_problem(response: ServiceResponse<BoxBody>, id: &RequestId) -> ServiceResponse<BoxBody> {
    let status = response.status();
    if !status.is_client_error() && !status.is_server_error() {
        return response;
    }
    let known = response.response().error().and_then(|error| error.as_error::<Problem>()).cloned();
    let is_problem =
        response.headers().get(CONTENT_TYPE).is_some_and(|value| value == PROBLEM_JSON);
    let problem = match known {
        Some(problem) => problem,
        None if is_problem => return response,
        None => Problem::of_status(status),
    };
    let mut rendered = problem.respond(id.as_str());
    // Keep headers that were set on the way out, such as those for CORS.
    for (name, value) in response.headers() {
        if !rendered.headers().contains_key(name) {
            rendered.headers_mut().append(name.clone(), value.clone());
        }
    }
    response.into_response(rendered)
}

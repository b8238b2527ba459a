//! Lets a client ask for a text file, such as CSV, as `text/plain`. The generated Java client would parse a response of any other
//! media type as JSON.

use actix_web::http::header::{ACCEPT, CONTENT_TYPE, HeaderValue};
use actix_web::{HttpRequest, HttpResponse};
use utoipa::openapi::{RefOr, Response};

use crate::problem::PROBLEM_JSON;
use crate::request_checks::accepts;

pub(super) const PLAIN: &str = "text/plain";

pub(super) fn is_text(media_type: &str) -> bool {
    media_type.starts_with("text/")
}

/// Adds `text/plain` to the description of a response that is a text file.
pub(super) fn describe(response: &mut Response) {
    if let Some((media_type, RefOr::T(content))) = response.content.first()
        && is_text(media_type)
    {
        let mut content = content.clone();
        content.extensions = None;
        response.content.insert(PLAIN.to_owned(), RefOr::T(content));
    }
}

/// Changes the media type of a text file to `text/plain` if the client accepts no other, or if its `Accept` header lists all
/// described types, as generated clients do.
pub(super) fn relabel(response: &mut HttpResponse, request: &HttpRequest) {
    let own = response.headers().get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
    let own = own.and_then(|own| own.split(';').next());
    let Some(own) = own.filter(|own| is_text(own)) else { return };
    let accepted = request.headers().get(ACCEPT).and_then(|value| value.to_str().ok());
    let lists_all = accepted.is_some_and(|all| all.contains(PLAIN) && all.contains(PROBLEM_JSON));
    if accepts(request, PLAIN) && (lists_all || !accepts(request, own)) {
        let plain = HeaderValue::from_static("text/plain; charset=utf-8");
        response.headers_mut().insert(CONTENT_TYPE, plain);
    }
}

//! Keeps sealed records out of every response, so that no operation can forget it.
//!
//! The released type of a scope covers only whole cases. A page or a file about a whole case must check for sealed records
//! itself.

use actix_web::body::{BoxBody, MessageBody as _};
use actix_web::http::header::CONTENT_TYPE;
use actix_web::{Error, HttpMessage as _, HttpRequest, HttpResponse};
use permanence_service::access::Limits;
use permanence_service::access::sealed::Sealed;
use serde_json::Value;

use crate::audited::ids_in;
use crate::body::JSON;
use crate::problem::Problem;

/// Hides a case from a request whose address names one of its sealed records, and notes the records for the response.
pub(crate) fn guard(request: &HttpRequest, limits: &mut Limits) {
    if !limits.sealed.is_empty() {
        let address = request.uri().to_string();
        let decoded = form_urlencoded::parse(address.as_bytes());
        let address: String = decoded.map(|(name, value)| format!("{name}={value}&")).collect();
        limits.hide_sealed(|sealed| ids_in(&address).any(|id| sealed.covers(id)));
        request.extensions_mut().insert(limits.sealed.clone());
    }
}

/// A part of a response without sealed records; `None` if it is one.
pub(crate) fn unsealed(request: &HttpRequest, mut part: Value) -> Option<Value> {
    let extensions = request.extensions();
    let mut sealed = extensions.get::<Vec<Sealed>>().into_iter().flatten();
    sealed.all(|it| it.remove_from(&mut part)).then_some(part)
}

pub(crate) fn filtered(
    request: &HttpRequest,
    response: HttpResponse,
) -> Result<HttpResponse, Error> {
    let is_json = response
        .headers()
        .get(CONTENT_TYPE)
        .is_some_and(|it| it.as_bytes().starts_with(JSON.as_bytes()));
    if !is_json || !request.extensions().contains::<Vec<Sealed>>() {
        return Ok(response);
    }
    let (head, body) = response.into_parts();
    let body = body.try_into_bytes().ok().and_then(|it| serde_json::from_slice(&it).ok());
    let body = body.and_then(|it| unsealed(request, it)).ok_or_else(Problem::not_found)?;
    Ok(head.set_body(BoxBody::new(body.to_string())))
}

//! Addresses as clients see them, if a reverse proxy publishes the service under a path of its own.
//!
//! Handlers and stored responses know only the service's own paths. The published path is added when a response leaves, so a
//! repeated request gets the current address even if the path was changed in the meantime.

use std::future::{Ready, ready};

use actix_web::dev::Payload;
use actix_web::http::header::{HOST, HeaderMap, HeaderValue, LINK, LOCATION};
use actix_web::{FromRequest, HttpRequest};
use serde_json::Value;

use crate::app::State;
use crate::openapi::{Sketch, Takes};
use crate::problem::Problem;

/// The host and path at which the caller reached the server. The caller controls the host, so use it only in the response to that
/// caller.
#[derive(Debug, Clone)]
pub struct PublicAddress {
    pub(crate) host: Option<String>,
    published_path: String,
}

impl PublicAddress {
    /// The `https://` URL of one of the service's paths; only the path if the request names no host.
    pub fn of(&self, path: &str) -> String {
        match &self.host {
            Some(host) => format!("https://{host}{}{path}", self.published_path),
            None => path.to_owned(),
        }
    }
}

impl FromRequest for PublicAddress {
    type Error = Problem;
    type Future = Ready<Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.:[]".contains(&byte);
        let host = request.headers().get(HOST).and_then(|host| host.to_str().ok());
        let host = host.filter(|host| !host.is_empty() && host.bytes().all(is_allowed));
        let path = request.app_data::<State>().map(|state| state.config.server.published_path());
        let published_path = path.unwrap_or_default().to_owned();
        ready(Ok(Self { host: host.map(str::to_owned), published_path }))
    }
}

impl Takes for PublicAddress {
    fn describe(_: &mut Sketch) {}
}

/// Adds the published path to the addresses in the headers of a response.
pub(super) fn complete_headers(headers: &mut HeaderMap, path: &str) {
    if path.is_empty() {
        return;
    }
    for name in [LOCATION, LINK] {
        let value = headers.get(&name).and_then(|value| value.to_str().ok());
        let value = value.and_then(|value| completed(value, path));
        if let Some(value) = value.and_then(|value| HeaderValue::from_str(&value).ok()) {
            headers.insert(name, value);
        }
    }
}

/// Adds the published path to the server and to the examples in its API description.
pub(super) fn complete_description(document: &mut Value, path: &str) {
    if path.is_empty() {
        return;
    }
    if let Some(url) = document.pointer_mut("/servers/0/url") {
        *url = Value::from(path);
    }
    complete_examples(document, path);
}

fn complete_examples(value: &mut Value, path: &str) {
    match value {
        Value::String(text) if text.starts_with("/v1/") || text.starts_with("</v1/") => {
            if let Some(completed) = completed(text, path) {
                *text = completed;
            }
        }
        Value::Array(values) => values.iter_mut().for_each(|value| complete_examples(value, path)),
        Value::Object(members) => {
            members.values_mut().for_each(|value| complete_examples(value, path));
        }
        _ => {}
    }
}

/// The value of a `Location` or `Link` header with the path; `None` if it names another host, which can begin with `//`.
fn completed(value: &str, path: &str) -> Option<String> {
    let (bracket, address) = match value.strip_prefix('<') {
        Some(address) => ("<", address),
        None => ("", value),
    };
    let is_own = address.starts_with('/') && !address.starts_with("//");
    is_own.then(|| format!("{bracket}{path}{address}"))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn location(value: &'static str, path: &str) -> String {
        let mut headers = HeaderMap::new();
        headers.insert(LOCATION, HeaderValue::from_static(value));
        complete_headers(&mut headers, path);
        let value = headers.get(LOCATION).and_then(|value| value.to_str().ok());
        value.unwrap_or_default().to_owned()
    }

    #[test]
    fn only_the_services_own_addresses_get_the_path() {
        assert_eq!(location("/v1/cases/1", "/permanence"), "/permanence/v1/cases/1");
        assert_eq!(location("/v1/cases/1", ""), "/v1/cases/1");
        for elsewhere in ["https://other.example/v1", "//other.example/v1"] {
            assert_eq!(location(elsewhere, "/permanence"), elsewhere);
        }
        let next = completed("</v1/cases?cursor=x>; rel=\"next\"", "/permanence");
        assert_eq!(next.as_deref(), Some("</permanence/v1/cases?cursor=x>; rel=\"next\""));
    }

    #[test]
    fn the_description_keeps_its_paths_because_the_server_has_the_prefix() {
        let header = json!({"examples": ["/v1/cases/1"]});
        let mut document = json!({"servers": [{"url": "/"}], "paths": {"/v1/cases": header}});
        complete_description(&mut document, "/permanence");
        let header = json!({"examples": ["/permanence/v1/cases/1"]});
        let wanted = json!({"servers": [{"url": "/permanence"}], "paths": {"/v1/cases": header}});
        assert_eq!(document, wanted);
    }
}

//! The router, with all routes of the server.

#![allow(clippy::unwrap_used)]

use actix_web::HttpMessage as _;
use actix_web::http::Method;
use actix_web::test::TestRequest;
use permanence_http::{Matched, Router, Routes};

use crate::routes::configure;

fn route(method: Method, path: &str) -> Result<Matched, u16> {
    let request = TestRequest::with_uri(path).method(method).to_http_request();
    let router = Router::new(Routes::of(configure)).unwrap();
    router.find(&request).map_err(|problem| problem.code.status())?;
    Ok(request.extensions().get::<Matched>().cloned().unwrap())
}

#[test]
fn every_operation_is_found_under_its_own_path() {
    for endpoint in Routes::of(configure) {
        let found = route(endpoint.method, &endpoint.path.replace(['{', '}'], "")).unwrap();
        assert_eq!((found.operation, found.pattern), (Some(endpoint.id), endpoint.path));
        assert!(found.variables.iter().all(|(name, value)| name == value), "{found:?}");
    }
}

#[test]
fn a_fixed_segment_is_not_the_value_of_a_variable() {
    assert_eq!(route(Method::PATCH, "/v1/councils/anytown/cases/searches"), Err(405));
    let longer = route(Method::PATCH, "/v1/councils/anytown/cases/searches2").unwrap();
    assert_eq!(longer.variable("caseId"), Some("searches2"));
}

#[test]
fn a_path_with_an_empty_segment_does_not_exist() {
    for path in ["/", "/v1/councils/", "/v1/councils//cases", "/v1/councils/anytown/cases/"] {
        assert_eq!(route(Method::GET, path), Err(404), "{path}");
    }
}

#[test]
fn a_variable_that_is_not_utf8_is_refused() {
    let status = |id| route(Method::GET, &format!("/v1/councils/{id}/cases")).err();
    for id in ["x%E9", "%C3", "%C3x%A9", "%ff%fe"] {
        assert_eq!(status(id), Some(400), "{id}");
    }
    for id in ["x%EF%BF%BD", "100%", "%zz", "%25E9"] {
        assert_eq!(status(id), None, "{id}");
    }
}

#[test]
fn a_variable_is_decoded_once() {
    let found = route(Method::GET, "/v1/councils/a%2Fb%20%2B%252F%C3%A9/cases").unwrap();
    assert_eq!(found.variable("council"), Some("a/b +%2Fé"));
}

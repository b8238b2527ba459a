//! Checks made on every request before the handler runs; `#[op]` adds them to every handler.

use actix_web::HttpRequest;
use actix_web::http::header::ACCEPT;

use crate::plain_text::{PLAIN, is_text};
use crate::problem::{FieldError, PROBLEM_JSON, Problem, ProblemCode, RequestPart};

/// Checks that the client accepts the media type of the response, and that an operation without query parameters receives none.
pub fn check_entry(request: &HttpRequest, produces: &[&str], queries: bool) -> Result<(), Problem> {
    if !queries && !request.query_string().is_empty() {
        let message = "This operation has no query parameters.";
        let unknown = form_urlencoded::parse(request.query_string().as_bytes()).map(|(name, _)| {
            let pointer = format!("/{}", super::faults::escape(&name));
            FieldError::at(RequestPart::Query, pointer, "unknown_parameter", message)
        });
        return Err(Problem::new(ProblemCode::BadQuery, message).with(unknown));
    }
    let plain = produces.first().is_some_and(|usual| is_text(usual)).then_some(&PLAIN);
    if produces.is_empty() || produces.iter().chain(plain).any(|one| accepts(request, one)) {
        return Ok(());
    }
    Err(Problem::new(
        ProblemCode::NotAcceptable,
        format!("This operation returns {}.", produces.join(", ")),
    ))
}

/// Whether the `Accept` header allows this media type. Invalid entries are ignored; without the header every type is allowed.
pub fn accepts(request: &HttpRequest, media_type: &str) -> bool {
    weight(request, media_type).0 > 0.0
}

/// The media type that the client prefers; the first one if it has no preference. `None` if it accepts none of them.
pub fn preferred<'a>(request: &HttpRequest, media_types: &[&'a str]) -> Option<&'a str> {
    let mut best: Option<((f32, u8), &'a str)> = None;
    for media_type in media_types {
        let weight = weight(request, media_type);
        if weight.0 > 0.0 && best.is_none_or(|(known, _)| weight > known) {
            best = Some((weight, media_type));
        }
    }
    best.map(|(_, media_type)| media_type)
}

/// The weight that the `Accept` header gives a media type, and how exactly it names it.
fn weight(request: &HttpRequest, media_type: &str) -> (f32, u8) {
    let (kind, _) = media_type.split_once('/').unwrap_or((media_type, ""));
    let mut best: (f32, u8) = (0.0, 0);
    let mut asked = false;
    let headers = request.headers().get_all(ACCEPT).filter_map(|value| value.to_str().ok());
    for range in headers.flat_map(|text| text.split(',')) {
        let mut parts = range.split(';').map(str::trim);
        let name = parts.next().unwrap_or_default();
        // This media type is only for errors, so it is ignored. Some generated clients send it as their only `Accept` value when
        // they ask for a file.
        if !name.contains('/') || name.eq_ignore_ascii_case(PROBLEM_JSON) {
            continue;
        }
        asked = true;
        let exactness = if name.eq_ignore_ascii_case(media_type) {
            3
        } else if name.strip_suffix("/*").is_some_and(|range| range.eq_ignore_ascii_case(kind)) {
            2
        } else if name == "*/*" {
            1
        } else {
            continue;
        };
        let weight = parts
            .filter_map(|part| part.strip_prefix("q="))
            .find_map(|weight| weight.parse::<f32>().ok())
            .unwrap_or(1.0);
        if exactness > best.1 {
            best = (weight, exactness);
        }
    }
    if asked { best } else { (1.0, 0) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use actix_web::test::TestRequest;

    fn json(accept: &'static str) -> bool {
        accepts(
            &TestRequest::get().insert_header(("accept", accept)).to_http_request(),
            "application/json",
        )
    }

    #[test]
    fn accept_header_follows_the_standard() {
        assert!(json("*/*"));
        assert!(json("application/*"));
        assert!(json("text/html, application/json;q=0.5"));
        assert!(json("nonsense"));
        assert!(!json("text/csv"));
        assert!(!json("application/json;q=0, */*"));
        assert!(!json("*/*;q=0"));
    }

    #[test]
    fn the_preferred_media_type_is_chosen() {
        let chosen = |accept: &'static str| {
            let request = TestRequest::get().insert_header(("accept", accept)).to_http_request();
            preferred(&request, &["text/html", "application/pdf"])
        };
        assert_eq!(chosen("*/*"), Some("text/html"));
        assert_eq!(chosen("application/pdf"), Some("application/pdf"));
        assert_eq!(chosen("application/pdf, */*"), Some("application/pdf"));
        assert_eq!(chosen("text/html;q=0.5, application/pdf;q=0.9"), Some("application/pdf"));
        assert_eq!(chosen("text/html, application/xhtml+xml, */*;q=0.8"), Some("text/html"));
        assert_eq!(chosen("application/problem+json"), Some("text/html"));
        assert_eq!(chosen("text/csv, application/problem+json"), None);
    }

    #[test]
    fn unknown_query_parameters_are_rejected() {
        let request = TestRequest::get().uri("/x?colour=red").to_http_request();
        assert!(check_entry(&request, &[], false).is_err());
        assert!(check_entry(&request, &[], true).is_ok());
    }
}

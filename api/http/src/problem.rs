//! Problems: the format of every error response (RFC 9457).
//!
//! A problem contains no personal data and no submitted value. Internal causes are logged once and never returned.

use std::fmt;

use actix_web::http::StatusCode;
use actix_web::http::header::{
    ALLOW, CONTENT_TYPE, HeaderName, HeaderValue, RETRY_AFTER, WWW_AUTHENTICATE,
};
use actix_web::{HttpResponse, ResponseError};
use permanence_api_macros::dto;
use serde::Serialize;
use utoipa::ToSchema;

const LOG_TARGET: &str = "permanence_api::problem";

pub const PROBLEM_JSON: &str = "application/problem+json";

macro_rules! problem_codes {
    ($($(#[doc = $about:literal])* $name:ident = $status:literal, $code:literal, $title:literal;)*) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
        pub enum ProblemCode { $($(#[doc = $about])* $name,)* }

        impl ProblemCode {
            pub const ALL: &'static [Self] = &[$(Self::$name,)*];

            pub fn status(self) -> u16 { match self { $(Self::$name => $status,)* } }

            /// Stable code.
            pub fn as_str(self) -> &'static str { match self { $(Self::$name => $code,)* } }

            /// Title, which is the same for every occurrence.
            pub fn title(self) -> &'static str { match self { $(Self::$name => $title,)* } }

            /// What causes it.
            pub fn about(self) -> &'static str { match self { $(Self::$name => concat!($($about),*).trim_ascii(),)* } }
        }
    };
}

problem_codes! {
    /// The request cannot be read: its JSON, path, query or a header is invalid.
    BadRequest = 400, "bad_request", "Invalid request";
    /// The body is not JSON.
    MalformedBody = 400, "malformed_body", "The body is not valid JSON";
    /// A query parameter is unknown, repeated or has the wrong type.
    BadQuery = 400, "bad_query", "Invalid query parameter";
    /// The cursor was not issued for this list and query.
    BadCursor = 400, "bad_cursor", "Invalid cursor";
    /// The access token is missing or invalid.
    Unauthorized = 401, "unauthorized", "Valid access token required";
    /// None of the caller's roles has the permission.
    Forbidden = 403, "forbidden", "Permission denied";
    /// The resource does not exist or is outside the caller's scope; the response does not reveal which.
    NotFound = 404, "not_found", "Not found";
    /// The path exists, but does not support this method.
    MethodNotAllowed = 405, "method_not_allowed", "Method not allowed";
    /// The operation supports none of the media types that the client accepts.
    NotAcceptable = 406, "not_acceptable", "None of the accepted media types is available";
    /// The body did not arrive in time.
    RequestTimeout = 408, "request_timeout", "The body did not arrive in time";
    /// The current state of the resource does not allow the request.
    Conflict = 409, "conflict", "Conflict with the current state";
    /// A resource with the same reference already exists.
    AlreadyExists = 409, "already_exists", "Already exists";
    /// The same request is still in progress.
    StillRunning = 409, "still_running", "Another request is in progress";
    /// The resource was changed since the client read it.
    VersionConflict = 412, "version_conflict", "Changed since you read it";
    /// The body is larger than the operation allows.
    PayloadTooLarge = 413, "payload_too_large", "The body is too large";
    /// The operation does not support the media type of the body.
    UnsupportedMediaType = 415, "unsupported_media_type", "Unsupported media type";
    /// The body was read, but violates its schema.
    Invalid = 422, "invalid", "Validation failed";
    /// The idempotency key was already used with a different body, or its response was redacted.
    KeyReused = 422, "key_reused", "Idempotency key already used for a different request";
    /// A rule of the council's policy forbids the request; the error cites its clauses.
    RuleRefused = 422, "rule_refused", "The council's policy does not allow this";
    /// A change requires `If-Match`.
    PreconditionRequired = 428, "precondition_required", "If-Match header required";
    /// The caller has exceeded the rate limit.
    TooManyRequests = 429, "too_many_requests", "Too many requests";
    /// An internal error; its cause is in the log under the request id.
    Internal = 500, "internal", "Internal error";
    /// The server is temporarily unavailable.
    Unavailable = 503, "unavailable", "Temporarily unavailable";
    /// The council belongs to this server, but its rulebook or plugin could not be loaded at the start.
    CouncilUnavailable = 503, "council_unavailable", "The council is not available";
    /// The council's plugin failed. No default answer is substituted.
    PluginFailed = 503, "plugin_failed", "The council's plugin failed";
}

/// The part of the request that contains an error.
#[dto(code)]
pub enum RequestPart {
    /// The body; `pointer` is a JSON Pointer into it.
    Body,
    /// The query string; `pointer` is `/` and the name of the parameter.
    Query,
    /// The path; `pointer` is `/` and the name of the parameter.
    Path,
    /// A header; `pointer` is `/` and the name of the header.
    Header,
}

/// An error in one location of the request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct FieldError {
    /// The part of the request.
    pub r#in: RequestPart,
    /// Location of the error as a JSON Pointer (RFC 6901); empty for the whole part.
    #[schema(max_length = 2000, example = "/facts/panelDate")]
    pub pointer: String,
    /// Code of the error. The guide "Codes" at `/docs/` lists those of the server; a council's rules add their own.
    #[schema(max_length = 100, example = "wrong_type")]
    pub code: String,
    /// Description of the error. It never contains the submitted value.
    #[schema(max_length = 2000, example = "This is not a date such as 2026-03-02.")]
    pub message: String,
    /// Clauses of the council's policy, if one of its rules caused the error.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 50, example = json!(["ANY-BOOKING-01"]))]
    pub clauses: Vec<String>,
}

impl FieldError {
    pub fn body(
        pointer: impl Into<String>,
        code: impl Into<String>,
        message: impl Into<String>,
    ) -> Self {
        Self::at(RequestPart::Body, pointer, code, message)
    }

    /// An error in any part of the request.
    pub fn at(
        place: RequestPart,
        pointer: impl Into<String>,
        code: impl Into<String>,
        message: impl Into<String>,
    ) -> Self {
        Self {
            r#in: place,
            pointer: pointer.into(),
            code: code.into(),
            message: message.into(),
            clauses: Vec::new(),
        }
    }

    #[must_use]
    pub fn citing(mut self, clauses: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.clauses = clauses.into_iter().map(Into::into).collect();
        self
    }
}

/// A problem to return. Middleware adds the request id.
#[derive(Debug, Clone, thiserror::Error)]
#[error("{}: {detail}", .code.as_str())]
pub struct Problem {
    pub code: ProblemCode,
    pub detail: String,
    pub errors: Vec<FieldError>,
    pub headers: Vec<(HeaderName, HeaderValue)>,
}

const NOT_FOUND: &str = "The resource does not exist, or you do not have access to it.";

/// An error response (RFC 9457).
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = Problem)]
pub struct ProblemBody<'a> {
    /// Type of the problem, as a stable URI.
    #[schema(format = "uri", example = "urn:permanence:problem:not_found")]
    pub r#type: String,
    /// Title of the problem type.
    #[schema(max_length = 200, example = "Not found")]
    pub title: &'a str,
    /// HTTP status.
    #[schema(format = "int32", minimum = 400, maximum = 599, example = 404)]
    pub status: u16,
    /// Description of this occurrence.
    #[schema(max_length = 2000, example = json!(NOT_FOUND))]
    pub detail: &'a str,
    /// URI of this occurrence.
    #[schema(
        format = "uri",
        example = "urn:permanence:request:01980f0e-8a70-7c55-9d36-1b1f5a8f0c11"
    )]
    pub instance: String,
    /// Stable code of the problem type. Use this in programs.
    #[schema(max_length = 100, example = "not_found")]
    pub code: &'a str,
    /// Id of the request, as in `X-Request-ID` and in the server's log.
    #[schema(max_length = 64, example = "01980f0e-8a70-7c55-9d36-1b1f5a8f0c11")]
    pub request_id: &'a str,
    /// All errors found, each with its location.
    #[schema(max_items = 1000)]
    pub errors: &'a [FieldError],
}

impl Problem {
    pub fn new(code: ProblemCode, detail: impl Into<String>) -> Self {
        let header = match code {
            ProblemCode::Unauthorized => Some((WWW_AUTHENTICATE, "Bearer")),
            ProblemCode::TooManyRequests | ProblemCode::Unavailable | ProblemCode::StillRunning => {
                Some((RETRY_AFTER, "1"))
            }
            // A restart with a corrected plugin takes minutes.
            ProblemCode::CouncilUnavailable => Some((RETRY_AFTER, "60")),
            _ => None,
        };
        let header = header.map(|(name, value)| (name, HeaderValue::from_static(value)));
        Self { code, detail: detail.into(), errors: Vec::new(), headers: Vec::from_iter(header) }
    }

    /// One parameter of the query is invalid.
    pub fn bad_query(pointer: &str, code: &'static str, message: &str) -> Self {
        let fault = FieldError::at(RequestPart::Query, pointer, code, message);
        Self::new(ProblemCode::BadQuery, message).with([fault])
    }

    /// The resource does not exist or is outside the caller's scope.
    pub fn not_found() -> Self {
        Self::new(ProblemCode::NotFound, NOT_FOUND)
    }

    /// An internal error. The cause is logged here and not returned.
    pub fn internal(cause: impl fmt::Display) -> Self {
        tracing::error!(target: LOG_TARGET, cause = %cause, "internal error");
        Self::new(
            ProblemCode::Internal,
            "An internal error occurred. The cause is in the server's log under this request id.",
        )
    }

    /// A JSON body that violates its schema, with all errors together.
    pub fn invalid(errors: Vec<FieldError>) -> Self {
        let detail = match errors.as_slice() {
            [only] => only.message.clone(),
            more => format!("{} fields are invalid.", more.len()),
        };
        Self::new(ProblemCode::Invalid, detail).with(errors)
    }

    /// The resource was changed since the client read it.
    pub fn version_conflict() -> Self {
        Self::new(
            ProblemCode::VersionConflict,
            "The resource was changed after you read it. Read it again and repeat your change.",
        )
    }

    #[must_use]
    pub fn with(mut self, errors: impl IntoIterator<Item = FieldError>) -> Self {
        self.errors.extend(errors);
        self
    }

    #[must_use]
    pub fn header(mut self, name: HeaderName, value: HeaderValue) -> Self {
        self.headers.retain(|(present, _)| *present != name);
        self.headers.push((name, value));
        self
    }

    /// An unsupported method; the response lists the supported ones.
    pub fn method_not_allowed(methods: &[String]) -> Self {
        let methods = methods.join(", ");
        let problem =
            Self::new(ProblemCode::MethodNotAllowed, format!("This path supports {methods}."));
        match HeaderValue::from_str(&methods) {
            Ok(value) => problem.header(ALLOW, value),
            Err(_) => problem,
        }
    }

    /// Converts an error response of the framework.
    pub fn of_status(status: StatusCode) -> Self {
        match status.as_u16() {
            401 => Self::new(ProblemCode::Unauthorized, "A valid access token is required."),
            403 => Self::new(ProblemCode::Forbidden, "Access is denied."),
            404 => Self::not_found(),
            408 => Self::new(ProblemCode::RequestTimeout, "The body did not arrive in time."),
            413 => Self::new(ProblemCode::PayloadTooLarge, "The body is too large."),
            415 => Self::new(
                ProblemCode::UnsupportedMediaType,
                "The media type of the body is not supported.",
            ),
            429 => Self::new(ProblemCode::TooManyRequests, "Too many requests."),
            503 => Self::new(ProblemCode::Unavailable, "The server is temporarily unavailable."),
            400..=499 => Self::new(ProblemCode::BadRequest, "The request is invalid."),
            _ => Self::new(ProblemCode::Internal, "An internal error occurred."),
        }
    }

    pub fn body<'a>(&'a self, request_id: &'a str) -> ProblemBody<'a> {
        ProblemBody {
            r#type: format!("urn:permanence:problem:{}", self.code.as_str()),
            title: self.code.title(),
            status: self.code.status(),
            detail: &self.detail,
            instance: format!("urn:permanence:request:{request_id}"),
            code: self.code.as_str(),
            request_id,
            errors: &self.errors,
        }
    }

    pub fn respond(&self, request_id: &str) -> HttpResponse {
        let mut response = HttpResponse::build(self.status_code());
        response.insert_header((CONTENT_TYPE, PROBLEM_JSON));
        for (name, value) in &self.headers {
            response.insert_header((name.clone(), value.clone()));
        }
        response.body(serde_json::to_vec(&self.body(request_id)).unwrap_or_default())
    }
}

impl ResponseError for Problem {
    fn status_code(&self) -> StatusCode {
        StatusCode::from_u16(self.code.status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
    }

    fn error_response(&self) -> HttpResponse {
        // Used only without the middleware, which otherwise builds the response with the request id.
        self.respond("")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::HashSet;

    #[test]
    fn codes_are_unique_and_statuses_are_errors() {
        let names: HashSet<_> = ProblemCode::ALL.iter().map(|code| code.as_str()).collect();
        assert_eq!(names.len(), ProblemCode::ALL.len());
        assert!(ProblemCode::ALL.iter().all(|code| (400..600).contains(&code.status())));
    }
}

//! Finds the operation for a request.
//!
//! The router of actix is not used, for two reasons. It would compile a regular expression for every operation on every thread
//! and try them in turn, whereas here all threads share one tree of paths. And it runs all extractors at once, so it could
//! validate a request before authenticating it.

use std::collections::BTreeMap;

use actix_web::web::{Data, Payload};
use actix_web::{Error, HttpMessage as _, HttpRequest, HttpResponse};
use itertools::Itertools as _;
use matchit::InsertError;
use percent_encoding::percent_decode_str;
use permanence_service::audit::changed::noting_changes;

use crate::Endpoint;
use crate::audited::audited;
use crate::body_errors::BodySchema;
use crate::problem::{Problem, ProblemCode};

/// The operations of each path. A fixed segment takes precedence over a variable: `PATCH /cases/searches` does not update a case
/// with the id `searches`.
pub struct Router(matchit::Router<Resource>);

struct Resource {
    pattern: &'static str,
    endpoints: Vec<(Endpoint, BodySchema)>,
}

/// The route of a request, stored with it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Matched {
    /// The path with its variables in braces. Unlike the path itself it identifies no case.
    pub pattern: &'static str,
    pub variables: Vec<(String, String)>,
    /// The operation id; `None` if the path does not support the method.
    pub operation: Option<&'static str>,
}

impl Matched {
    pub fn variable(&self, name: &str) -> Option<&str> {
        self.variables.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }
}

impl Router {
    /// Builds the tree; fails if two paths differ only in the names of their variables.
    pub fn new(endpoints: Vec<Endpoint>) -> Result<Self, InsertError> {
        let mut by_path: BTreeMap<&str, Vec<_>> = BTreeMap::new();
        for endpoint in endpoints {
            by_path.entry(endpoint.path).or_default().push((endpoint, BodySchema::default()));
        }
        let mut tree = matchit::Router::new();
        for (pattern, endpoints) in by_path {
            tree.insert(pattern, Resource { pattern, endpoints })?;
        }
        Ok(Self(tree))
    }

    /// Returns the operation, and stores its route and the schema of its body with the request.
    pub fn find(&self, request: &HttpRequest) -> Result<&Endpoint, Problem> {
        let found = self.0.at(request.match_info().as_str()).ok();
        let found = found
            .filter(|found| found.params.iter().all(|(_, value)| !value.is_empty()))
            .ok_or_else(no_such_path)?;
        let resource = found.value;
        let chosen = resource.endpoints.iter().find(|(it, _)| it.method == request.method());
        let variables = found.params.iter().map(|(name, value)| (name.to_owned(), decoded(value)));
        request.extensions_mut().insert(Matched {
            pattern: resource.pattern,
            variables: variables.collect(),
            operation: chosen.map(|(endpoint, _)| endpoint.id),
        });
        let (endpoint, schema) =
            chosen.ok_or_else(|| Problem::method_not_allowed(&resource.methods()))?;
        if request.path().contains('%') && !is_utf8(request.uri().path()) {
            let detail = "The path is not valid UTF-8 after percent-decoding.";
            return Err(Problem::new(ProblemCode::BadRequest, detail));
        }
        request.extensions_mut().insert(schema.clone());
        Ok(endpoint)
    }
}

impl Resource {
    fn methods(&self) -> Vec<String> {
        let own = self.endpoints.iter().map(|(it, _)| it.method.as_str());
        let head = own.clone().any(|method| method == "GET").then_some("HEAD");
        own.chain(head).map(str::to_owned).sorted().collect()
    }
}

/// Passes a request to its operation; without one it returns 404, or 405 with the supported methods.
pub(super) async fn dispatch(
    router: Data<Router>,
    request: HttpRequest,
    payload: Payload,
) -> Result<HttpResponse, Error> {
    let operation = (router.find(&request)?.call)(request.clone(), payload.into_inner());
    noting_changes(audited(&request, operation)).await
}

/// The response to a path that the server does not have.
pub(super) fn no_such_path() -> Problem {
    Problem::new(ProblemCode::NotFound, "This path does not exist.")
}

/// Whether a path is UTF-8 after decoding. Actix replaces invalid bytes with U+FFFD, so different ids would name the same record.
fn is_utf8(path: &str) -> bool {
    percent_decode_str(path).decode_utf8().is_ok()
}

/// Decodes `%2F`, `%2B` and `%25`, which actix leaves encoded because they could change what the path means.
fn decoded(value: &str) -> String {
    percent_decode_str(value).decode_utf8_lossy().into_owned()
}

//! An operation as data: `#[op]` declares one, the router calls it, and the API description describes it.

use actix_web::body::BoxBody;
use actix_web::dev::Payload;
use actix_web::http::Method;
use actix_web::{Error, HttpMessage as _, HttpRequest, HttpResponse, Responder};
use futures_util::future::LocalBoxFuture;
use serde_json::Value;

use crate::openapi::Sketch;
use crate::{Discloses, Disclosure, Permissions, Reference};

/// Reads the arguments of a handler from the request, in their order, and calls it.
pub type Call = fn(HttpRequest, Payload) -> LocalBoxFuture<'static, Result<HttpResponse, Error>>;

#[derive(Debug)]
pub struct Endpoint {
    /// The operation id, such as `createCase`.
    pub id: &'static str,
    pub method: Method,
    /// The path, with its variables in braces.
    pub path: &'static str,
    pub call: Call,
    pub sketch: fn() -> Sketch,
}

/// Writes the result of a handler for its caller, and stores with the request what it discloses.
pub fn respond<T>(mut answer: T, request: &HttpRequest) -> HttpResponse
where
    T: Discloses + Responder<Body = BoxBody>,
{
    let permissions = request.extensions_mut().remove::<Permissions>();
    answer.restrict(&permissions.unwrap_or_default());
    let mut found = Disclosure::default();
    answer.disclose(&mut found);
    request.extensions_mut().insert(found);
    let mut response = answer.respond_to(request);
    crate::plain_text::relabel(&mut response, request);
    response
}

/// A list of operations, in the order of the API description.
#[derive(Debug, Default)]
pub struct Routes {
    pub(crate) additions: Vec<fn(&mut Value)>,
    pub(crate) endpoints: Vec<Endpoint>,
    pub(crate) reference: Reference,
}

pub type Configure = fn(&mut Routes);

impl Routes {
    pub fn of(configure: Configure) -> Vec<Endpoint> {
        Self::configured(configure).endpoints
    }

    pub(crate) fn configured(configure: Configure) -> Self {
        let mut routes = Self::default();
        configure(&mut routes);
        routes
    }

    /// Adds to the finished API description what no operation declares.
    pub fn describe(&mut self, addition: fn(&mut Value)) -> &mut Self {
        self.additions.push(addition);
        self
    }

    pub fn add(&mut self, handler: fn() -> Endpoint) -> &mut Self {
        self.endpoints.push(handler());
        self
    }

    /// Sets the core operations, and the groups and guides of the page `/docs/`.
    pub fn reference(&mut self, reference: Reference) -> &mut Self {
        self.reference = reference;
        self
    }

    pub fn configure(&mut self, configure: Configure) -> &mut Self {
        configure(self);
        self
    }
}

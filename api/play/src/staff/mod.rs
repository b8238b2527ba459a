//! The driver that acts as a council's staff. The demo and the sandbox create all their records with it.
//!
//! It calls the API as a front end would. Policies differ, so a step often takes several request bodies, and sends one after
//! another until the council's policy accepts one.

mod children;
mod panel;

use permanence_http::openapi::{members, set, text};
use permanence_store::clock::Clock;
use reqwest::Method;
use serde_json::Value;

use crate::Failure;
use crate::forms::{Extent, Filling, fill};
use crate::remote::{Refused, Remote, unless_refused};

/// Maximum number of bodies that are tried for one record.
const MAX_ATTEMPTS: usize = 150;

/// One signed-in user of one council. Every path that it takes begins after `/v1/councils/CODE`, such as `/bookings`.
pub(crate) struct Staff {
    remote: Remote,
    council: String,
    /// The server's clock, for the dates in forms.
    clock: Clock,
}

/// A request body that the server accepted, and the server's response.
pub(crate) struct Accepted {
    pub request: Value,
    pub response: Value,
}

impl Staff {
    pub fn new(remote: Remote, council: &str, clock: Clock) -> Self {
        Self { remote, council: council.to_owned(), clock }
    }

    /// Another user of the same council.
    pub fn colleague(&self, token: String) -> Self {
        Self::new(self.remote.with_token(token), &self.council, self.clock)
    }

    pub async fn get(&self, path: &str) -> Result<Value, Failure> {
        self.remote.get(&self.full_path(path)).await
    }

    /// Every item of a list.
    pub async fn list(&self, path: &str) -> Result<Vec<Value>, Failure> {
        self.remote.list(&self.full_path(path)).await
    }

    /// Calls `item` for every item of a list; `query` contains the filters.
    pub async fn each(
        &self,
        path: &str,
        query: &str,
        item: impl FnMut(Value),
    ) -> Result<(), Failure> {
        self.remote.each(&self.full_path(path), query, item).await
    }

    /// Creates a record with POST, or changes one whatever its version is.
    pub async fn send(&self, method: Method, path: &str, body: &Value) -> Result<Value, Failure> {
        self.remote.change(method, &self.full_path(path), body).await
    }

    /// Creates a record that has a fixed path, such as a fact. Returns `None` if it exists, or the policy does not know it.
    pub async fn put_new(&self, path: &str, body: &Value) -> Result<Option<Value>, Failure> {
        unless_refused(self.remote.put_new(&self.full_path(path), body).await)
    }

    /// Like [`Self::send`], but returns `None` if the server refuses the request.
    pub async fn try_send(
        &self,
        method: Method,
        path: &str,
        body: &Value,
    ) -> Result<Option<Value>, Failure> {
        unless_refused(self.send(method, path, body).await)
    }

    /// Sends one body after another until the server accepts one. If it accepts none, the error is the last refusal.
    pub async fn first_accepted(
        &self,
        method: Method,
        path: &str,
        bodies: impl IntoIterator<Item = Value>,
    ) -> Result<Accepted, Failure> {
        let mut refusal = refused(&format!("the policy offers nothing to send to {path}"));
        for request in bodies.into_iter().take(MAX_ATTEMPTS) {
            match self.send(method.clone(), path, &request).await {
                Ok(response) => return Ok(Accepted { request, response }),
                Err(failure) if failure.is::<Refused>() => refusal = failure,
                Err(failure) => return Err(failure),
            }
        }
        Err(refusal)
    }

    /// Fills the required fields of a form. `offer` has the form under `schema`, as a checklist entry or an outcome does.
    pub fn fill_form(&self, offer: &Value) -> Value {
        let filling = Filling { now: self.clock.now(), ticked: true, extent: Extent::Required };
        offer.get("schema").map_or(Value::Null, |schema| fill(schema, filling))
    }

    fn full_path(&self, path: &str) -> String {
        format!("/v1/councils/{}{path}", self.council)
    }
}

/// The path of a record in a list such as `bookings`.
pub(crate) fn path_of(list: &str, record: &Value) -> String {
    format!("/{list}/{}", text(record, "id").unwrap_or_default())
}

/// Whether a field of a record is `true`.
pub(crate) fn is_set(record: &Value, field: &str) -> bool {
    record.get(field).is_some_and(|it| it == true)
}

/// Adds fields to a request body, or replaces them.
pub(crate) fn with_fields(mut body: Value, fields: &Value) -> Value {
    for (name, value) in members(Some(fields)) {
        set(&mut body, name, value.clone());
    }
    body
}

fn refused(reason: &str) -> Failure {
    Refused(reason.to_owned()).into()
}

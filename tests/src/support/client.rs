//! The client of the tests.
//!
//! ```text
//! let head = app.client("derby", Role::HeadOfService);
//! let case = head.case("CH-1").set("team", "north").id().await;
//! let path = format!("/cases/{case}");
//! head.patch(&path, json!({ "team": "south" })).if_match("*").ok().await;
//! head.get("/cases?limit=0").await.expect(400);
//! ```

use std::sync::Arc;

use permanence_api::auth::Role;
use reqwest::Method;
use reqwest::header::HeaderMap;
use serde::Serialize;
use serde_json::Value;

use super::chair::Appointment;
use super::{Answered, Asked, wait_until};

/// One caller at one council of a server.
///
/// Paths are relative to the council, unless they begin with `/v1/`, as a `Location` does.
#[derive(Clone)]
pub struct Client {
    http: reqwest::Client,
    address: String,
    council: String,
    token: String,
    headers: HeaderMap,
    any_version: bool,
    /// Only for the ready-made chair.
    pub(super) appointment: Option<Arc<Appointment>>,
}

impl Client {
    pub(super) fn new(http: &reqwest::Client, address: &str, council: &str, token: &str) -> Self {
        let [address, council, token] = [address, council, token].map(str::to_owned);
        let headers = HeaderMap::new();
        Self {
            http: http.clone(),
            address,
            council,
            token,
            headers,
            any_version: false,
            appointment: None,
        }
    }

    /// Adds `If-Match: *` to each `post`, `put`, `patch` and `delete`.
    pub fn any_version(self) -> Self {
        Self { any_version: true, ..self }
    }

    /// Adds this header to every request.
    pub fn header(mut self, name: &'static str, value: &str) -> Self {
        self.headers.insert(name, value.parse().expect("a header value"));
        self
    }

    /// A request without a body or a version.
    pub fn request(&self, method: Method, path: &str) -> Asked {
        let url = if path.starts_with("/v1/") || path.starts_with("/health/") {
            format!("{}{path}", self.address)
        } else {
            format!("{}/v1/councils/{}{path}", self.address, self.council)
        };
        Asked::new(self.http.request(method, url).headers(self.headers.clone()))
            .token(&self.token)
            .after(self.appointment.clone())
    }

    pub(super) fn write(&self, method: Method, path: &str) -> Asked {
        let request = self.request(method, path);
        if self.any_version { request.if_match("*") } else { request }
    }

    /// A GET.
    pub fn get(&self, path: &str) -> Asked {
        self.request(Method::GET, path)
    }

    /// A POST with a JSON body.
    pub fn post(&self, path: &str, body: impl Serialize) -> Asked {
        self.write(Method::POST, path).json(&body)
    }

    /// A PUT with a JSON body.
    pub fn put(&self, path: &str, body: impl Serialize) -> Asked {
        self.write(Method::PUT, path).json(&body)
    }

    /// A PATCH with a merge patch.
    pub fn patch(&self, path: &str, body: impl Serialize) -> Asked {
        self.write(Method::PATCH, path).merge_patch(&body)
    }

    /// A PATCH with the content type `application/json`, as many clients send it.
    pub fn patch_json(&self, path: &str, body: impl Serialize) -> Asked {
        self.write(Method::PATCH, path).json(&body)
    }

    /// A DELETE.
    pub fn delete(&self, path: &str) -> Asked {
        self.write(Method::DELETE, path)
    }

    /// A request from a line such as `POST /cases`, for steps that are data.
    pub fn step(&self, line: &str, body: impl Serialize) -> Asked {
        match line.split_once(' ').expect("a method and a path") {
            ("GET", path) => self.get(path),
            ("PATCH", path) => self.patch(path, body),
            // A new fact has no version.
            ("PUT", path) if path.contains("/facts/") => {
                self.request(Method::PUT, path).json(&body)
            }
            (method, path) => self.write(method.parse().expect("a method"), path).json(&body),
        }
    }

    /// Reads a record and returns its `ETag`.
    pub async fn version(&self, path: &str) -> String {
        self.get(path).await.expect(200).etag().to_owned()
    }

    /// Reads a record and patches that version.
    pub async fn edit(&self, path: &str, body: impl Serialize) -> Answered {
        let version = self.version(path).await;
        self.request(Method::PATCH, path).if_match(&version).merge_patch(&body).await
    }

    /// The items of all pages of a list.
    pub async fn all(&self, path: &str) -> Vec<Value> {
        let joint = if path.contains('?') { '&' } else { '?' };
        let (mut items, mut next) = (Vec::new(), path.to_owned());
        loop {
            let page = self.get(&next).ok().await;
            items.extend_from_slice(page["items"].as_array().expect("items"));
            match page["nextCursor"].as_str() {
                Some(cursor) => next = format!("{path}{joint}cursor={cursor}"),
                None => return items,
            }
        }
    }

    /// Reads a record until it meets the condition, and returns it.
    pub async fn poll(&self, seconds: u64, path: &str, is_done: impl Fn(&Value) -> bool) -> Value {
        wait_until(seconds, async || {
            let record = self.get(path).ok().await;
            if is_done(&record) { Ok(record) } else { Err(format!("{path} is still {record}")) }
        })
        .await
    }
}

/// A fixture with one caller for each role.
pub trait Callers {
    /// The caller with this role.
    fn by(&self, role: Role) -> Client;

    /// [`Client::get`] by this role.
    fn get(&self, role: Role, path: &str) -> Asked {
        self.by(role).get(path)
    }

    /// [`Client::post`] by this role.
    fn post(&self, role: Role, path: &str, body: impl Serialize) -> Asked {
        self.by(role).post(path, body)
    }

    /// [`Client::put`] by this role.
    fn put(&self, role: Role, path: &str, body: impl Serialize) -> Asked {
        self.by(role).put(path, body)
    }

    /// [`Client::patch`] by this role.
    fn patch(&self, role: Role, path: &str, body: impl Serialize) -> Asked {
        self.by(role).patch(path, body)
    }
}

/// The id of a record.
pub fn id(record: &Value) -> String {
    record["id"].as_str().unwrap_or_else(|| panic!("no id in {record}")).to_owned()
}

/// A JSON string.
pub fn text(value: &Value) -> String {
    value.as_str().unwrap_or_else(|| panic!("{value} is not a string")).to_owned()
}

//! Merge patches (RFC 7396): an absent member keeps its value, null clears it.
//!
//! Some generated clients cannot leave a member out: they send null for everything that was not set, and a single change would
//! erase the rest of the record. Their requests are recognised, and their nulls change nothing.

use std::ops::Deref;

use actix_web::dev::Payload;
use actix_web::http::header::USER_AGENT;
use actix_web::{FromRequest, HttpRequest};
use futures_util::future::LocalBoxFuture;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use utoipa::ToSchema;
use validator::Validate;

use crate::body::{JSON, bytes, parse};
use crate::body_errors::BodySchema;
use crate::openapi::{Sketch, Takes};
use crate::problem::Problem;

pub const MERGE_PATCH_JSON: &str = "application/merge-patch+json";

/// Number of members that can be cleared from which on a body that names all of them can be recognised.
const MIN_CLEARABLE: usize = 3;

/// Number of members that a body must name for each that it does not know.
const NAMED_FOR_EACH_NEW: usize = 6;

#[derive(Debug, Clone)]
pub struct MergePatch<T>(pub T);

impl<T> Deref for MergePatch<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: DeserializeOwned + Validate + ToSchema> FromRequest for MergePatch<T> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let (request, payload) = (request.clone(), payload.take());
        Box::pin(async move {
            let body = bytes(&request, payload, &[JSON, MERGE_PATCH_JSON]).await?;
            let set = without_unset::<T>(&body, sends_every_member(&request));
            parse(&BodySchema::of(&request), set.as_deref().unwrap_or(&body)).map(Self)
        })
    }
}

impl<T: ToSchema> Takes for MergePatch<T> {
    fn describe(sketch: &mut Sketch) {
        // `application/json` is accepted too, but not described: some generators fail if a body has two types.
        sketch.body::<T>(MERGE_PATCH_JSON);
    }
}

/// Whether the client is a generated one for C#, which sends null for each member that was not set.
fn sends_every_member(request: &HttpRequest) -> bool {
    let agent = request.headers().get(USER_AGENT).and_then(|agent| agent.to_str().ok());
    agent.is_some_and(|agent| agent.starts_with("OpenAPI-Generator/") && agent.ends_with("/csharp"))
}

/// The body without its nulls, if they stand for members that were not set; `None` if it is to be read as it is.
fn without_unset<T: ToSchema>(body: &[u8], is_known_to: bool) -> Option<Vec<u8>> {
    let mut members: Map<String, Value> = serde_json::from_slice(body).ok()?;
    let nulls = members.values().filter(|value| value.is_null()).count();
    if nulls == 0 || !(is_known_to || names_all(&members, nulls, &clearable::<T>())) {
        return None;
    }
    members.retain(|_, value| !value.is_null());
    serde_json::to_vec(&members).ok()
}

/// Whether a body names every member that can be cleared, and has null for at least half of them. A client that wants to clear members names only those.
/// A client that was generated before a member was added does not name it.
fn names_all(members: &Map<String, Value>, nulls: usize, clearable: &[String]) -> bool {
    let named = clearable.iter().filter(|name| members.contains_key(*name)).count();
    clearable.len() >= MIN_CLEARABLE
        && nulls * 2 >= clearable.len()
        && named + named / NAMED_FOR_EACH_NEW >= clearable.len()
}

/// The members of a type that null clears. A list is replaced as a whole, and null keeps it.
fn clearable<T: ToSchema>() -> Vec<String> {
    let schema = &serde_json::to_value(T::schema()).unwrap_or_default();
    let is_null = |kind: &Value| kind == "null";
    let can_be_null = |member: &Value| {
        member["type"].as_array().is_some_and(|kinds| {
            kinds.iter().any(is_null) && !kinds.iter().any(|kind| kind == "array")
        }) || member["oneOf"]
            .as_array()
            .is_some_and(|all| all.iter().any(|one| is_null(&one["type"])))
    };
    let members = schema["properties"].as_object().into_iter().flatten();
    members.filter(|(_, member)| can_be_null(member)).map(|(name, _)| name.clone()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(ToSchema)]
    #[expect(dead_code, reason = "only the schema is used")]
    struct Change {
        reference: String,
        name: Option<String>,
        born: Option<String>,
        team: Option<String>,
        why: Option<String>,
    }

    fn read(body: &str, is_known_to: bool) -> Option<String> {
        let changed = without_unset::<Change>(body.as_bytes(), is_known_to)?;
        String::from_utf8(changed).ok()
    }

    #[test]
    fn a_client_that_cannot_leave_members_out_clears_nothing() {
        let body = r#"{"name":null,"born":null,"team":"south","why":null}"#;
        assert_eq!(read(body, false).as_deref(), Some(r#"{"team":"south"}"#));
        assert_eq!(read(r#"{"team":null,"why":"x"}"#, true).as_deref(), Some(r#"{"why":"x"}"#));
    }

    #[test]
    fn everybody_else_clears_members_with_null() {
        for body in [
            r#"{"team":null}"#,
            r#"{"name":null,"born":null,"team":null}"#,
            r#"{"name":"Wren","born":"2017-05-04","team":null,"why":"moved"}"#,
            "[]",
        ] {
            assert_eq!(read(body, false), None, "{body}");
        }
    }
}

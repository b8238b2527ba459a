//! Pagination of lists, by keyset.

use std::sync::Arc;

use actix_web::body::BoxBody;
use actix_web::dev::Payload;
use actix_web::http::header::{ACCEPT, CONTENT_DISPOSITION, LINK};
use actix_web::{FromRequest, HttpMessage, HttpRequest, HttpResponse, Responder};
use futures_util::future::LocalBoxFuture;
use permanence_service::cursor_keys::{CursorKey, cursor_key};
use permanence_service::rights::Principal;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use utoipa::ToSchema;
use validator::ValidationError;

use crate::app::State;
use crate::body::JSON;
use crate::openapi::{Answers, Sketch, Takes};
use crate::printed::CSV;
use crate::problem::Problem;
use crate::request_checks::preferred;
use crate::table::Columns;
use crate::{Matched, cursor};

pub(crate) const COMPLETE: &str = "complete";

const MAX_PAGE_SIZE: u16 = 200;

/// Maximum number of rows in a CSV response. It is high, because people open the file in a spreadsheet and do not want pages.
pub(super) const ROWS: u16 = 10_000;

pub(super) fn wants_table(request: &HttpRequest) -> bool {
    preferred(request, &[JSON, CSV]) == Some(CSV)
}

/// Whether a request asks for no other columns than those of the schema: `Accept: text/csv; columns=fixed`.
pub fn wants_fixed_columns(request: &HttpRequest) -> bool {
    let headers = request.headers().get_all(ACCEPT).filter_map(|value| value.to_str().ok());
    let mut parts = headers.flat_map(|text| text.split([',', ';']));
    parts.any(|part| part.trim().replace('"', "").eq_ignore_ascii_case("columns=fixed"))
}

pub fn default_limit() -> u16 {
    50
}

/// Checks that the number of items on a page is within the documented range.
pub fn is_limit(limit: u16) -> Result<(), ValidationError> {
    if (1..=MAX_PAGE_SIZE).contains(&limit) {
        return Ok(());
    }
    let mut error = ValidationError::new("range");
    error.add_param("min".into(), &1);
    error.add_param("max".into(), &MAX_PAGE_SIZE);
    Err(error)
}

/// The paging parameters that `#[dto(query, paged)]` adds.
pub trait PageRequest {
    /// The cursor; `None` for the first page.
    fn cursor(&self) -> Option<&str>;
    /// Maximum number of items, already validated.
    fn limit(&self) -> u16;
}

/// The query of a list, which encodes and decodes its cursors.
#[derive(Debug, Clone)]
pub struct Listing {
    fingerprint: String,
    secret: Option<Arc<CursorKey>>,
    is_complete: bool,
}

impl Listing {
    /// For a list about several children: sets whether the list is complete, which it is not if a child is hidden from the
    /// caller.
    #[must_use]
    pub fn complete(&self, is_complete: bool) -> Self {
        Self { is_complete, ..self.clone() }
    }

    /// The last key of the previous page; `None` for the first page.
    pub fn after<K: DeserializeOwned>(
        &self,
        request: &impl PageRequest,
    ) -> Result<Option<K>, Problem> {
        let secret = self.secret.as_deref();
        let decode = |text| cursor::decode(secret, &self.fingerprint, text);
        request.cursor().map(decode).transpose()
    }

    /// Builds the page that follows `after` from items that are in memory, in any order.
    pub fn sorted<T, K: Ord + Serialize>(
        &self,
        items: impl IntoIterator<Item = T>,
        after: Option<K>,
        limit: u16,
        key: impl Fn(&T) -> K,
    ) -> Result<Page<T>, Problem> {
        let mut rest: Vec<T> = items.into_iter().filter(|item| Some(key(item)) > after).collect();
        rest.sort_by_cached_key(&key);
        self.keyed(rest, limit, key)
    }

    /// Builds a page from items that are in memory and sorted by key, with a cursor if there are more.
    pub fn keyed<T, K: Serialize>(
        &self,
        rest: impl IntoIterator<Item = T>,
        limit: u16,
        key: impl Fn(&T) -> K,
    ) -> Result<Page<T>, Problem> {
        let mut rest = rest.into_iter();
        let items: Vec<T> = rest.by_ref().take(usize::from(limit)).collect();
        let more = rest.next().is_some();
        let next = items.last().filter(|_| more).map(key);
        self.page(items, next)
    }

    /// Builds a page; `next` is the position of the next one, if there is one.
    pub fn page<T, K: Serialize>(
        &self,
        items: impl IntoIterator<Item = T>,
        next: Option<K>,
    ) -> Result<Page<T>, Problem> {
        let encode = |key| cursor::encode(self.secret.as_deref(), &self.fingerprint, &key);
        let next_cursor = next.map(encode).transpose()?;
        let more = Map::from_iter((!self.is_complete).then(|| (COMPLETE.to_owned(), false.into())));
        Ok(Page { items: items.into_iter().collect(), next_cursor, more })
    }
}

impl FromRequest for Listing {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let extensions = request.extensions();
        let caller = extensions
            .get::<Arc<Principal>>()
            .map(|principal| principal.subject.as_str())
            .unwrap_or_default();
        let fingerprint = cursor::fingerprint(request.path(), request.query_string(), caller);
        let state = request.app_data::<State>().cloned();
        let council = extensions.get::<Matched>().and_then(|route| route.variable("council"));
        let council = state.as_ref().zip(council).and_then(|(state, code)| {
            state.councils.get(code).map(|council| council.code().clone())
        });
        Box::pin(async move {
            let secret = match (state, council) {
                (Some(state), Some(council)) => Some(cursor_key(&state.services, &council).await?),
                _ => None,
            };
            Ok(Self { fingerprint, secret, is_complete: true })
        })
    }
}

impl Takes for Listing {
    fn describe(_: &mut Sketch) {}
}

#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Page<T> {
    pub items: Vec<T>,
    /// Cursor of the next page; null on the last page.
    pub next_cursor: Option<String>,
    /// Further top-level members of the response, which describe the whole list.
    #[serde(flatten)]
    pub more: Map<String, Value>,
}

impl<T: Serialize + ToSchema> Responder for Page<T> {
    type Body = BoxBody;

    fn respond_to(self, request: &HttpRequest) -> HttpResponse {
        let mut response = HttpResponse::Ok();
        if let Some(cursor) = &self.next_cursor {
            let mut query = form_urlencoded::Serializer::new(String::new());
            for (name, value) in form_urlencoded::parse(request.query_string().as_bytes()) {
                if name != "cursor" {
                    query.append_pair(&name, &value);
                }
            }
            query.append_pair("cursor", cursor);
            let link = format!("<{}?{}>; rel=\"next\"", request.path(), query.finish());
            response.insert_header((LINK, link));
        }
        if let Some(complete) = self.more.get(COMPLETE) {
            response.insert_header(("Export-Complete", complete.to_string()));
        }
        if wants_table(request) {
            return match serde_json::to_value(&self.items) {
                Ok(Value::Array(items)) => response
                    .content_type("text/csv; charset=utf-8")
                    .insert_header((CONTENT_DISPOSITION, "attachment; filename=\"list.csv\""))
                    .body(Columns::of::<T>().table(&items, wants_fixed_columns(request))),
                _ => HttpResponse::from_error(Problem::internal(
                    "a list cannot be written as a table",
                )),
            };
        }
        super::responses::json(response, &self)
    }
}

impl<T: ToSchema> Answers for Page<T> {
    const PRODUCES: &'static [&'static str] = &[JSON, CSV];

    fn describe(sketch: &mut Sketch) {
        sketch.page::<T>();
    }
}

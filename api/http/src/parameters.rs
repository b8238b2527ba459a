//! Extractors for query and path parameters.
//!
//! Those of actix are not used, because they return errors as plain text, use the last value of a repeated parameter and cannot
//! read lists.

use std::collections::VecDeque;
use std::fmt;
use std::future::{Ready, ready};
use std::ops::Deref;

use actix_web::dev::Payload;
use actix_web::{FromRequest, HttpMessage as _, HttpRequest};
use serde::de;
use serde::de::{DeserializeOwned, DeserializeSeed, IntoDeserializer, MapAccess, Visitor};
use utoipa::openapi::path::ParameterIn;
use utoipa::{IntoParams, ToSchema};
use validator::Validate;

use crate::Matched;
use crate::faults::{escape, field_errors};
use crate::openapi::{Sketch, Takes};
use crate::page::{ROWS, wants_table};
use crate::problem::{FieldError, Problem, ProblemCode, RequestPart};

const UNKNOWN_PARAMETER: &str = "unknown_parameter";

/// Query parameters. Unknown parameters are rejected, and so are repeated ones that are not lists.
#[derive(Debug, Clone)]
pub struct Query<T>(pub T);

impl<T> Deref for Query<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: DeserializeOwned + Validate> FromRequest for Query<T> {
    type Error = Problem;
    type Future = Ready<Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        ready(read_query(request, |_| true).map(Self).map_err(bad_query))
    }
}

/// For a [`Query`]: the parameters of one operation, and the filters that it shares with others.
#[derive(Debug, Clone)]
pub struct Filtered<T, F> {
    pub own: T,
    pub filters: F,
}

impl<T, F> FromRequest for Query<Filtered<T, F>>
where
    T: DeserializeOwned + Validate,
    F: DeserializeOwned + Validate + IntoParams,
{
    type Error = Problem;
    type Future = Ready<Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let names: Vec<String> = F::into_params(|| None).into_iter().map(|it| it.name).collect();
        let is_filter = |name: &str| names.iter().any(|it| it == name);
        let own = read_query(request, |name| !is_filter(name)).map_err(|mut errors| {
            for error in errors.iter_mut().filter(|it| it.code == UNKNOWN_PARAMETER) {
                error.message = format!("{} Filters: {}.", error.message, names.join(", "));
            }
            errors
        });
        ready(match (own, read_query(request, is_filter)) {
            (Ok(own), Ok(filters)) => Ok(Self(Filtered { own, filters })),
            (own, filters) => {
                Err(bad_query(own.err().into_iter().chain(filters.err()).flatten().collect()))
            }
        })
    }
}

impl<T: IntoParams + ToSchema, F: IntoParams + ToSchema> Takes for Query<Filtered<T, F>> {
    fn describe(sketch: &mut Sketch) {
        Query::<T>::describe(sketch);
        Query::<F>::describe(sketch);
        // The paging parameters come last, as in every other list.
        sketch.parameters.sort_by_key(|it| matches!(it.name.as_str(), "cursor" | "limit"));
    }
}

fn bad_query(errors: Vec<FieldError>) -> Problem {
    Problem::new(ProblemCode::BadQuery, "The query string is invalid.").with(errors)
}

/// Reads the parameters whose names pass a test.
fn read_query<T: DeserializeOwned + Validate>(
    request: &HttpRequest,
    is_wanted: impl Fn(&str) -> bool,
) -> Result<T, Vec<FieldError>> {
    let pairs = form_urlencoded::parse(request.query_string().as_bytes()).into_owned();
    let pairs = pairs.filter(|(name, _)| is_wanted(name));
    let parameters = Parameters { is_table: wants_table(request), ..Parameters::of(pairs) };
    let (is_table, rows) = (parameters.is_table, parameters.limit().unwrap_or(ROWS));
    let query: T = parameters.read(RequestPart::Query)?;
    let Err(errors) = query.validate() else { return Ok(query) };
    let mut errors = field_errors(RequestPart::Query, &errors);
    // A CSV response allows a higher `limit` than a page of JSON.
    errors.retain_mut(|error| {
        if !is_table || error.pointer != "/limit" {
            return true;
        }
        error.message = format!("The value must be between 1 and {ROWS}.");
        !(1..=ROWS).contains(&rows)
    });
    if errors.is_empty() { Ok(query) } else { Err(errors) }
}

impl<T: IntoParams + ToSchema> Takes for Query<T> {
    fn describe(sketch: &mut Sketch) {
        sketch.parameters.extend(T::into_params(|| Some(ParameterIn::Query)));
        T::schemas(&mut sketch.schemas);
        sketch.problems(&[400]);
    }
}

/// Path parameters, except `{council}`, which is part of the authorisation.
#[derive(Debug, Clone)]
pub struct Path<T>(pub T);

impl<T> Deref for Path<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: DeserializeOwned> FromRequest for Path<T> {
    type Error = Problem;
    type Future = Ready<Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let pairs = request.extensions().get::<Matched>().map(|route| route.variables.clone());
        let pairs = pairs.unwrap_or_default().into_iter();
        ready(Parameters::of(pairs).read(RequestPart::Path).map(Self).map_err(|errors| {
            Problem::new(ProblemCode::BadRequest, "The path is invalid.").with(errors)
        }))
    }
}

impl<T: IntoParams + ToSchema> Takes for Path<T> {
    fn describe(sketch: &mut Sketch) {
        sketch.parameters.extend(T::into_params(|| Some(ParameterIn::Path)));
        T::schemas(&mut sketch.schemas);
        sketch.problems(&[400, 404]);
    }
}

/// Reason why a parameter is invalid. It never contains the parameter's value.
#[derive(Debug, thiserror::Error)]
#[error("{message}")]
struct Fault {
    name: Option<String>,
    code: &'static str,
    message: String,
}

impl Fault {
    fn new(code: &'static str, message: impl Into<String>) -> Self {
        Self { name: None, code, message: message.into() }
    }

    fn at(self, place: RequestPart) -> Vec<FieldError> {
        let pointer = self.name.map(|name| format!("/{}", escape(&name))).unwrap_or_default();
        vec![FieldError::at(place, pointer, self.code, self.message)]
    }
}

impl de::Error for Fault {
    fn custom<M: fmt::Display>(_: M) -> Self {
        Self::new("invalid_value", "The format is wrong.")
    }

    fn invalid_type(_: de::Unexpected<'_>, expected: &dyn de::Expected) -> Self {
        Self::new("wrong_type", format!("Expected {expected}."))
    }

    fn invalid_value(_: de::Unexpected<'_>, expected: &dyn de::Expected) -> Self {
        Self::new("invalid_value", format!("Expected {expected}."))
    }

    fn unknown_variant(_: &str, expected: &'static [&'static str]) -> Self {
        Self::new("unknown_code", format!("Expected one of {}.", expected.join(", ")))
    }

    fn unknown_field(field: &str, expected: &'static [&'static str]) -> Self {
        let message = format!("This parameter does not exist. Allowed: {}.", expected.join(", "));
        Self { name: Some(field.to_owned()), ..Self::new(UNKNOWN_PARAMETER, message) }
    }

    fn missing_field(field: &'static str) -> Self {
        Self {
            name: Some(field.to_owned()),
            ..Self::new("missing_parameter", "This parameter is required.")
        }
    }
}

struct Parameters {
    rest: VecDeque<(String, Vec<String>)>,
    current: Option<(String, Vec<String>)>,
    /// Whether the client asks for CSV, in which case an absent `limit` means [`ROWS`].
    is_table: bool,
}

impl Parameters {
    fn of(pairs: impl Iterator<Item = (String, String)>) -> Self {
        let mut named: Vec<(String, Vec<String>)> = Vec::new();
        for (name, value) in pairs {
            match named.iter_mut().find(|(known, _)| *known == name) {
                Some((_, values)) => values.push(value),
                None => named.push((name, vec![value])),
            }
        }
        Self { rest: named.into(), current: None, is_table: false }
    }

    fn limit(&self) -> Option<u16> {
        let (_, values) = self.rest.iter().find(|(name, _)| name == "limit")?;
        values.first()?.parse().ok()
    }

    fn read<T: DeserializeOwned>(self, place: RequestPart) -> Result<T, Vec<FieldError>> {
        T::deserialize(self).map_err(|fault| fault.at(place))
    }
}

impl<'de> de::Deserializer<'de> for Parameters {
    type Error = Fault;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Fault> {
        visitor.visit_map(self)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        mut self,
        _: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Fault> {
        let has_limit = self.rest.iter().any(|(name, _)| name == "limit");
        if self.is_table && fields.contains(&"limit") && !has_limit {
            self.rest.push_back(("limit".to_owned(), vec![ROWS.to_string()]));
        }
        visitor.visit_map(self)
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf option unit unit_struct
        newtype_struct seq tuple tuple_struct map enum identifier ignored_any
    }
}

impl<'de> MapAccess<'de> for Parameters {
    type Error = Fault;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, Fault> {
        let Some((name, values)) = self.rest.pop_front() else {
            return Ok(None);
        };
        let key = seed.deserialize(name.as_str().into_deserializer()).map(Some);
        self.current = Some((name, values));
        key
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Fault> {
        let (name, values) = self.current.take().unwrap_or_default();
        seed.deserialize(Values(values))
            .map_err(|fault| Fault { name: fault.name.or(Some(name)), ..fault })
    }
}

struct Values(Vec<String>);

impl Values {
    fn one(self) -> Result<String, Fault> {
        let mut values = self.0.into_iter();
        match (values.next(), values.next()) {
            // PostgreSQL refuses U+0000, and no record contains it. With the replacement, nothing matches, as with any other
            // unknown value.
            (Some(value), None) => Ok(value.replace('\0', "\u{fffd}")),
            _ => Err(Fault::new("given_twice", "This parameter must not be repeated.")),
        }
    }

    fn number<N: std::str::FromStr>(self) -> Result<N, Fault> {
        let text = self.one()?;
        // Accept only plain digits: whether "+5" and " 5" are numbers differs between parsers.
        let number = text.parse().ok().filter(|_| !text.starts_with('+'));
        number.ok_or_else(|| Fault::new("wrong_type", "Expected a number."))
    }
}

macro_rules! numbers {
    ($($method:ident $visit:ident;)*) => {
        $(fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Fault> {
            visitor.$visit(self.number()?)
        })*
    };
}

impl<'de> de::Deserializer<'de> for Values {
    type Error = Fault;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Fault> {
        visitor.visit_string(self.one()?)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Fault> {
        visitor.visit_some(self)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, Fault> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Fault> {
        match self.one()?.as_str() {
            "true" => visitor.visit_bool(true),
            "false" => visitor.visit_bool(false),
            _ => Err(Fault::new("wrong_type", "Expected true or false.")),
        }
    }

    numbers! {
        deserialize_i8 visit_i8; deserialize_i16 visit_i16; deserialize_i32 visit_i32; deserialize_i64 visit_i64;
        deserialize_u8 visit_u8; deserialize_u16 visit_u16; deserialize_u32 visit_u32; deserialize_u64 visit_u64;
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Fault> {
        let values = self.0.into_iter().map(|value| Values(vec![value]));
        visitor.visit_seq(de::value::SeqDeserializer::new(values))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Fault> {
        visitor.visit_enum(self.one()?.into_deserializer())
    }

    serde::forward_to_deserialize_any! {
        i128 u128 f32 f64 char str string bytes byte_buf unit unit_struct tuple tuple_struct map struct identifier ignored_any
    }
}

impl<'de> IntoDeserializer<'de, Fault> for Values {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use actix_web::test::TestRequest;
    use serde::Deserialize;

    #[derive(Debug, Deserialize, PartialEq)]
    #[serde(rename_all = "camelCase", deny_unknown_fields)]
    struct List {
        #[serde(default)]
        status: Vec<Status>,
        after_day: Option<chrono::NaiveDate>,
        limit: Option<u16>,
    }

    #[derive(Debug, Deserialize, PartialEq)]
    #[serde(rename_all = "snake_case")]
    enum Status {
        Open,
        Closed,
    }

    fn query(text: &str) -> Result<List, Vec<FieldError>> {
        Parameters::of(form_urlencoded::parse(text.as_bytes()).into_owned())
            .read(RequestPart::Query)
    }

    #[test]
    fn lists_are_sent_as_repeated_parameters() {
        let read = query("status=open&limit=7&status=closed&afterDay=2026-03-02").unwrap();
        assert_eq!(read.status, [Status::Open, Status::Closed]);
        assert_eq!(read.limit, Some(7));
    }

    #[derive(Deserialize, Validate)]
    struct Paged {
        #[serde(default = "crate::default_limit")]
        #[validate(custom(function = "crate::is_limit"))]
        limit: u16,
    }

    #[test]
    fn only_a_table_has_more_rows_than_a_page() {
        for (accept, query, limit) in [
            ("application/json", "", Some(50)),
            ("application/json", "?limit=10000", None),
            ("text/csv", "", Some(10_000)),
            ("text/csv", "?limit=10000", Some(10_000)),
            ("text/csv", "?limit=7", Some(7)),
            ("text/csv", "?limit=1000", Some(1000)),
            ("text/csv", "?limit=10001", None),
            ("text/csv", "?limit=0", None),
        ] {
            let request = TestRequest::with_uri(&format!("/notes{query}"));
            let request = request.insert_header(("accept", accept)).to_http_request();
            let read = read_query::<Paged>(&request, |_| true).ok().map(|paged| paged.limit);
            assert_eq!(read, limit, "{accept} {query}");
        }
    }

    #[test]
    fn each_error_names_its_parameter() {
        for (text, pointer, code) in [
            ("colour=red", "/colour", "unknown_parameter"),
            ("limit=seven", "/limit", "wrong_type"),
            ("limit=%2B7", "/limit", "wrong_type"),
            ("limit=70000", "/limit", "wrong_type"),
            ("limit=7&limit=8", "/limit", "given_twice"),
            ("status=lost", "/status", "unknown_code"),
            ("afterDay=Zaphod", "/afterDay", "invalid_value"),
            ("afterDay=%00", "/afterDay", "invalid_value"),
        ] {
            let faults = query(text).unwrap_err();
            let fault = faults.first().unwrap();
            assert_eq!((fault.pointer.as_str(), fault.code.as_str()), (pointer, code), "{text}");
            assert!(!fault.message.contains("Zaphod"));
        }
    }
}

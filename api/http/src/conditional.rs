//! Versions of resources: `ETag`, `If-Match` and `If-None-Match`.

use std::future::{Ready, ready};
use std::sync::Arc;

use actix_web::dev::Payload;
use actix_web::http::header::{HeaderMap, IF_MATCH, IF_NONE_MATCH};
use actix_web::{FromRequest, HttpRequest};
use permanence_service::Admits;
use permanence_service::external::record::ABSENT;
use sha2::{Digest, Sha256};

use crate::faults::invalid_header;
use crate::openapi::{Sketch, Takes};
use crate::problem::{Problem, ProblemCode};

const MAX_HEADER_LENGTH: usize = 1000;

/// A strong entity tag, with its quotes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ETag(String);

impl ETag {
    /// The tag for the version of a database row.
    pub fn version(version: i64) -> Self {
        Self(format!("\"v{version}\""))
    }

    /// The tag for the version of a row and its computed members, which can change from day to day.
    pub fn computed(version: i64, body: &impl serde::Serialize) -> Self {
        // PostgreSQL and SQLite return the members of a stored document in different orders.
        let mut body = serde_json::to_value(body).unwrap_or_default();
        body.sort_all_objects();
        let digest = Sha256::digest(body.to_string());
        let hex: String = digest.iter().take(8).map(|byte| format!("{byte:02x}")).collect();
        Self(format!("\"v{version}-{hex}\""))
    }

    /// Adds the digest of a text that is generated from other records, so that a later request can show which text the caller has
    /// read.
    #[must_use]
    pub fn with_text(self, digest: &str) -> Self {
        let end = self.0.find('-').unwrap_or(self.0.len().saturating_sub(1));
        let (version, rest) = self.0.split_at(end);
        Self(format!("{version}-{digest}{rest}"))
    }

    /// The tag for a resource identified by its content or edition. Characters not allowed in a tag are left out.
    pub fn named(name: &str) -> Self {
        let safe: String = name.chars().filter(|c| c.is_ascii_graphic() && *c != '"').collect();
        Self(format!("\"{safe}\""))
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether the client already has this version. Invalid tags match nothing.
    pub fn is_held_by(&self, headers: &HeaderMap) -> bool {
        headers
            .get_all(IF_NONE_MATCH)
            .filter_map(|value| value.to_str().ok())
            .filter(|text| text.len() <= MAX_HEADER_LENGTH)
            .flat_map(|text| text.split(','))
            .map(as_sent)
            .any(|tag| tag == "*" || tag == self.0)
    }
}

impl From<ETag> for String {
    fn from(tag: ETag) -> Self {
        tag.0
    }
}

/// Restores a tag that a proxy has changed. A proxy that compresses responses marks their tags: nginx turns `"v2"` into `W/"v2"`,
/// and Apache into `"v2-gzip"` or `"v2-br"`.
///
/// The server never sends a weak tag itself, so the restored tag still names exactly one version.
fn as_sent(tag: &str) -> String {
    let tag = tag.trim();
    let tag = tag.strip_prefix("W/").filter(|strong| strong.starts_with('"')).unwrap_or(tag);
    let plain = ["-gzip\"", "-br\""].into_iter().find_map(|coding| tag.strip_suffix(coding));
    plain.map_or_else(|| tag.to_owned(), |plain| format!("{plain}\""))
}

/// The version that the client expects to change.
#[derive(Debug, Clone)]
pub struct IfMatch(Vec<String>);

impl IfMatch {
    /// A version that is given in the body instead of a header, for a request with several entries.
    pub fn of(tag: &str) -> Self {
        Self(vec![as_sent(tag)])
    }

    /// Returns an error if the version differs from the expected one. Call it only for callers who can see the resource.
    pub fn admits(&self, version: i64) -> Result<(), Problem> {
        let computed = format!("\"v{version}-");
        if self.0.iter().any(|tag| tag.starts_with(&computed)) {
            return Ok(());
        }
        self.admits_tag(&ETag::version(version))
    }

    /// The digests that [`ETag::with_text`] has put into its tags.
    pub fn texts(&self) -> Vec<String> {
        let digest = |tag: &String| Some(tag.trim_matches('"').split('-').nth(1)?.to_owned());
        self.0.iter().filter_map(digest).collect()
    }

    /// Like [`IfMatch::admits`], for a resource without a version number.
    pub fn admits_tag(&self, current: &ETag) -> Result<(), Problem> {
        let fits = self.0.iter().any(|tag| tag == "*" || tag == current.as_str());
        if fits { Ok(()) } else { Err(Problem::version_conflict()) }
    }
}

impl FromRequest for IfMatch {
    type Error = Problem;
    type Future = Ready<Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        ready(read(request.headers()))
    }
}

fn read(headers: &HeaderMap) -> Result<IfMatch, Problem> {
    let mut tags = Vec::new();
    for value in headers.get_all(IF_MATCH) {
        let text = value.to_str().ok().filter(|text| text.len() <= MAX_HEADER_LENGTH);
        let advice = "Send the ETag of the version that you have read.";
        let text = text.ok_or_else(|| invalid_header("If-Match", advice))?;
        let given = text.split(',').map(as_sent).filter(|tag| !tag.is_empty());
        tags.extend(given);
    }
    if tags.is_empty() {
        return Err(Problem::new(
            ProblemCode::PreconditionRequired,
            "Send If-Match with the ETag of the version that you have read, so that changes made by others are not overwritten.",
        ));
    }
    Ok(IfMatch(tags))
}

fn describe_if_match(sketch: &mut Sketch, about: &str, required: bool) {
    sketch.header_parameter("If-Match", about, required, 1, MAX_HEADER_LENGTH, "\"v1\"");
    sketch.problems(&[412, 428]);
}

impl Takes for IfMatch {
    fn describe(sketch: &mut Sketch) {
        let about = "The `ETag` of the version that you have read and want to change.";
        describe_if_match(sketch, about, true);
    }
}

/// The version that the client expects to change; absent if it expects to create the resource.
#[derive(Debug, Clone)]
pub struct MaybeMatch(pub Option<IfMatch>);

impl FromRequest for MaybeMatch {
    type Error = Problem;
    type Future = Ready<Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let given = request.headers().contains_key(IF_MATCH);
        ready(given.then(|| read(request.headers())).transpose().map(Self))
    }
}

impl Takes for MaybeMatch {
    fn describe(sketch: &mut Sketch) {
        let about = "The `ETag` of the version that you have read and want to change. Without it, the request can only create the resource.";
        describe_if_match(sketch, about, false);
    }
}

/// The version that the client expects to remove; without `If-Match`, any.
#[derive(Debug, Clone)]
pub struct RemovalCondition(pub IfMatch);

impl FromRequest for RemovalCondition {
    type Error = Problem;
    type Future = Ready<Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let version = MaybeMatch::from_request(request, payload).into_inner();
        ready(version.map(|version| Self(version.0.unwrap_or_else(|| IfMatch::of("*")))))
    }
}

impl Takes for RemovalCondition {
    fn describe(sketch: &mut Sketch) {
        let about =
            "The `ETag` of the version that you have read. Without it, any version is removed.";
        describe_if_match(sketch, about, false);
    }
}

/// The condition of a request that creates or updates a record: `If-Match` only updates it, `If-None-Match: *` only creates it.
#[derive(Debug, Clone)]
pub struct PutCondition {
    version: Option<IfMatch>,
    is_only_new: bool,
}

impl PutCondition {
    /// The versions that the request accepts, with [`ABSENT`] for a record that does not exist; `None` without a condition.
    pub fn admits(self) -> Option<Admits> {
        let Self { version: expected, is_only_new } = self;
        (is_only_new || expected.is_some()).then(|| -> Admits {
            Arc::new(move |version| match &expected {
                None => version == ABSENT,
                Some(expected) => {
                    !is_only_new && version != ABSENT && expected.admits(version).is_ok()
                }
            })
        })
    }
}

impl FromRequest for PutCondition {
    type Error = Problem;
    type Future = Ready<Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let is_only_new = request.headers().get_all(IF_NONE_MATCH).any(|value| value == "*");
        let version = MaybeMatch::from_request(request, payload).into_inner();
        ready(version.map(|version| Self { version: version.0, is_only_new }))
    }
}

impl Takes for PutCondition {
    fn describe(sketch: &mut Sketch) {
        // `If-None-Match` is only mentioned here, because a separate parameter would change the signatures of generated clients.
        let about = "The `ETag` of the version that you have read and want to change. To only create the resource, send `If-None-Match: *` instead.";
        describe_if_match(sketch, about, false);
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use actix_web::http::header::HeaderValue;

    fn headers(name: actix_web::http::header::HeaderName, text: &'static str) -> HeaderMap {
        let mut headers = HeaderMap::new();
        headers.insert(name, HeaderValue::from_static(text));
        headers
    }

    #[test]
    fn a_change_requires_the_expected_version() {
        assert_eq!(read(&HeaderMap::new()).unwrap_err().code, ProblemCode::PreconditionRequired);
        let two = read(&headers(IF_MATCH, "\"v1\", \"v2\"")).unwrap();
        assert!(two.admits(2).is_ok());
        assert_eq!(two.admits(3).unwrap_err().code, ProblemCode::VersionConflict);
        assert!(read(&headers(IF_MATCH, "*")).unwrap().admits(9).is_ok());
        let computed = read(&headers(IF_MATCH, "\"v2-00ff\"")).unwrap();
        assert!(computed.admits(2).is_ok() && computed.admits(20).is_err());
    }

    #[test]
    fn a_tag_that_a_proxy_marked_as_weak_is_accepted() {
        let admits = |text, version| read(&headers(IF_MATCH, text)).unwrap().admits(version);
        assert!(admits("W/\"v1\"", 1).is_ok() && admits("W/\"v1-00ff\"", 1).is_ok());
        assert_eq!(admits("W/\"v1\"", 2).unwrap_err().code, ProblemCode::VersionConflict);
        for text in ["W/*", "W/v1", "w/\"v1\"", "W/W/\"v1\"", "W/"] {
            assert!(admits(text, 1).is_err(), "{text}");
        }
    }

    #[test]
    fn invalid_tags_of_a_read_are_ignored() {
        let tag = ETag::version(1);
        for text in ["W/\"v1\"", "\"v1-gzip\"", "\"v1-br\""] {
            assert!(tag.is_held_by(&headers(IF_NONE_MATCH, text)), "{text}");
        }
        for text in ["v1", "W/v1", "W/*", "W/W/\"v1\""] {
            assert!(!tag.is_held_by(&headers(IF_NONE_MATCH, text)), "{text}");
        }
        assert!(!tag.is_held_by(&HeaderMap::new()));
    }
}

//! The operations that a caller may call next on a record.
//!
//! A record lists the operations that its state allows. Those that the caller has no permission for are removed before the
//! response is written, so no service has to know the permissions.

use std::borrow::Cow;

use permanence_service::ServiceError;
use permanence_service::rights::{Right, Rights};
use serde::{Serialize, Serializer};
use utoipa::ToSchema;

use crate::{Json, Overview, Page, Printed, Spreadsheet, Tagged};

/// Operations on a record, each with the permission that it requires, and the reason if it is not offered.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Operations(Vec<(&'static str, Right, Option<Cow<'static, str>>)>);

impl Operations {
    /// The operations that the state of a record allows.
    pub fn of<const N: usize>(all: [(&'static str, Right, bool); N]) -> Self {
        let reason = |is_allowed: bool| (!is_allowed).then_some(Cow::Borrowed(NOT_NOW));
        Self(all.map(|(name, right, is_allowed)| (name, right, reason(is_allowed))).into())
    }

    /// The operations whose own checks pass. The error of a check is the reason.
    pub fn checked<const N: usize>(
        all: [(&'static str, Right, Result<(), ServiceError>); N],
    ) -> Self {
        let reason = |error: ServiceError| match error {
            ServiceError::Invalid(faults) => faults.into_iter().map(|it| it.message).collect(),
            other => Cow::Owned(other.to_string()),
        };
        Self(all.map(|(name, right, check)| (name, right, check.err().map(reason))).into())
    }

    /// Offers an operation to a caller who may call it without its usual permission.
    pub fn add(&mut self, name: &'static str, right: Right) {
        self.0.push((name, right, None));
    }

    /// Takes back the offer of an operation that the policy would refuse.
    pub fn refuse(&mut self, name: &str, why: &'static str) {
        for (.., reason) in self.0.iter_mut().filter(|it| it.0 == name) {
            reason.get_or_insert(Cow::Borrowed(why));
        }
    }

    /// The other operations, with their reasons.
    #[must_use]
    pub fn not_offered(&self) -> NotOffered {
        NotOffered(self.clone())
    }
}

const NOT_NOW: &str = "The status of the record does not allow it.";

impl Serialize for Operations {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0.iter().filter(|it| it.2.is_none()).map(|it| it.0))
    }
}

/// The operations on a record that the caller cannot call now. It is written as a list of [`UnofferedOperation`].
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NotOffered(Operations);

/// An operation that the caller cannot call now.
#[derive(Debug, Serialize, ToSchema)]
pub struct UnofferedOperation {
    /// Name of the operation.
    #[schema(max_length = 80, example = "recordDecision")]
    pub operation: String,
    /// Why not, in words for the user.
    #[schema(max_length = 500, example = "The booking is already decided.")]
    pub reason: String,
}

impl Serialize for NotOffered {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0.0.iter().filter_map(|(name, _, reason)| {
            let reason = reason.as_ref()?.to_string();
            Some(UnofferedOperation { operation: (*name).to_owned(), reason })
        }))
    }
}

impl Restrict for NotOffered {
    fn restrict(&mut self, rights: Rights) {
        self.0.restrict(rights);
    }
}

/// A response, or a part of one, that can contain [`Operations`]. `#[dto]` derives it.
pub trait Restrict {
    /// Removes the operations that a caller with these permissions may not call. A type with parts passes the call on.
    fn restrict(&mut self, _rights: Rights) {}
}

impl Restrict for Operations {
    fn restrict(&mut self, rights: Rights) {
        for (_, _, reason) in self.0.iter_mut().filter(|(_, right, _)| !rights.has(*right)) {
            *reason = Some("None of your roles has the permission for it.".into());
        }
    }
}

impl Restrict for Printed {}

impl Restrict for Overview {}

impl<H> Restrict for Spreadsheet<H> {}

impl<T: Restrict> Restrict for Option<T> {
    fn restrict(&mut self, rights: Rights) {
        self.iter_mut().for_each(|part| part.restrict(rights));
    }
}

impl<T: Restrict> Restrict for Vec<T> {
    fn restrict(&mut self, rights: Rights) {
        self.iter_mut().for_each(|part| part.restrict(rights));
    }
}

impl<T: Restrict> Restrict for Json<T> {
    fn restrict(&mut self, rights: Rights) {
        self.0.restrict(rights);
    }
}

impl<T: Restrict> Restrict for Tagged<T> {
    fn restrict(&mut self, rights: Rights) {
        self.body.restrict(rights);
    }
}

impl<T: Restrict> Restrict for Page<T> {
    fn restrict(&mut self, rights: Rights) {
        self.items.restrict(rights);
    }
}

#[cfg(test)]
mod tests {
    use permanence_api_macros::dto;
    use serde_json::json;

    use super::*;
    use crate::{About, Created};

    /// A record.
    #[dto]
    pub struct Record {
        /// Its operations.
        #[schema(value_type = Vec<String>)]
        pub operations: Operations,
    }

    #[test]
    fn operations_without_permission_are_removed_at_any_depth() {
        let record = Record { operations: Operations::of([("close", Right::CasesWrite, true)]) };
        let mut created = Created::new(vec![Some(record.clone())], "/records/1", 1);
        let stored = |created: &Created<Vec<Option<Record>>>| {
            created.stored().ok().map(|stored| stored.body)
        };
        assert_eq!(stored(&created), Some(json!([{ "operations": ["close"] }])));
        created.restrict(Rights::default());
        assert_eq!(stored(&created), Some(json!([{ "operations": [] }])));

        let mut about = About::no_case(Json(record));
        about.restrict(Rights::default());
        let request = actix_web::test::TestRequest::get().to_http_request();
        let body = actix_web::Responder::respond_to(about, &request).into_body();
        let body = actix_web::body::MessageBody::try_into_bytes(body).unwrap_or_default();
        assert_eq!(body, r#"{"operations":[]}"#);
    }
}

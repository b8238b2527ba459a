//! Finds the cases whose data a response contains, so that the audit log can record who has read them.
//!
//! `#[op]` requires [`Discloses`] of every response, and `#[dto]` derives it. HTML, PDF and CSV responses do not implement it, so
//! their handlers compile only if they name the cases with [`About`].

use std::collections::BTreeSet;

use actix_web::{HttpRequest, HttpResponse, Responder};
use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::case::{CaseKind, CaseStatus};
use permanence_core::coverage::By;
use permanence_core::outcomes::AllowedOutcome;
use permanence_core::panel::{
    BookingStatus, Capacity, DecisionKind, DecisionStatus, FollowUpKind, FollowUpStatus,
    RequestStanding, SittingStatus, TaskState,
};
use permanence_core::retention::RetentionBasis;
use permanence_core::weekly::Stage;
use permanence_core::{Answer, Capability, Certainty, Finding};
use permanence_store::ids::CaseId;
use serde_json::{Map, Value};
use uuid::Uuid;

use crate::openapi::{Answers, Sketch};
use crate::problem::FieldError;
use crate::{Json, NoContent, Operations, Page, Patch, Permissions, Restrict, Tagged};

/// What the audit log needs to know of a response.
#[derive(Debug, Clone, Default)]
pub struct Disclosure {
    /// The cases whose data it contains.
    pub cases: BTreeSet<CaseId>,
}

/// A response, or a part of one.
#[diagnostic::on_unimplemented(note = "name the cases whose data it contains: return `About<..>`")]
pub trait Discloses: Restrict {
    /// Adds the cases whose data it contains.
    fn disclose(&self, found: &mut Disclosure);
}

/// Wraps a response that does not contain case ids, and names the cases whose data it shows.
#[derive(Debug, Clone)]
pub struct About<T> {
    cases: Vec<CaseId>,
    response: T,
}

impl Disclosure {
    pub fn case(&mut self, id: impl Into<Option<Uuid>>) {
        self.cases.extend(id.into().map(CaseId::from));
    }
}

impl<T> About<T> {
    /// A response with data of these cases, and of no others.
    pub fn cases(cases: impl IntoIterator<Item = CaseId>, response: T) -> Self {
        Self { cases: cases.into_iter().collect(), response }
    }

    /// A response without data of any child.
    pub fn no_case(response: T) -> Self {
        Self::cases([], response)
    }
}

impl<T: Restrict> Restrict for About<T> {
    fn restrict(&mut self, rights: &Permissions) {
        self.response.restrict(rights);
    }
}

impl<T: Restrict> Discloses for About<T> {
    fn disclose(&self, found: &mut Disclosure) {
        found.cases.extend(&self.cases);
    }
}

impl<T: Responder> Responder for About<T> {
    type Body = T::Body;

    fn respond_to(self, request: &HttpRequest) -> HttpResponse<T::Body> {
        self.response.respond_to(request)
    }
}

impl<T: Answers> Answers for About<T> {
    const PRODUCES: &'static [&'static str] = T::PRODUCES;

    fn describe(sketch: &mut Sketch) {
        T::describe(sketch);
    }
}

/// Implements [`Discloses`] for types that belong to a case only through the record that contains them, and that have no
/// [`Operations`].
#[macro_export]
macro_rules! names_no_case {
    ($($plain:ty),*) => {$(
        impl $crate::Restrict for $plain {}

        impl $crate::Discloses for $plain {
            fn disclose(&self, _: &mut $crate::Disclosure) {}
        }
    )*};
}

names_no_case!(bool, u8, u16, u32, u64, i32, i64, String, Uuid, NaiveDate, DateTime<Utc>);
names_no_case!(Value, Map<String, Value>, Patch<String>, FieldError, NoContent);
names_no_case!(BookingStatus, Capacity, CaseStatus, DecisionKind, DecisionStatus, RequestStanding);
names_no_case!(CaseKind);
names_no_case!(FollowUpKind, TaskState, FollowUpStatus, RetentionBasis, SittingStatus);
names_no_case!(AllowedOutcome, Answer, By, Capability, Certainty, Finding, Stage);

impl Discloses for crate::NotOffered {
    fn disclose(&self, _: &mut Disclosure) {}
}

impl Discloses for Operations {
    fn disclose(&self, _: &mut Disclosure) {}
}

impl<T: Discloses> Discloses for Option<T> {
    fn disclose(&self, found: &mut Disclosure) {
        self.iter().for_each(|part| part.disclose(found));
    }
}

impl<T: Discloses> Discloses for Vec<T> {
    fn disclose(&self, found: &mut Disclosure) {
        self.iter().for_each(|part| part.disclose(found));
    }
}

impl<T: Discloses> Discloses for Json<T> {
    fn disclose(&self, found: &mut Disclosure) {
        self.0.disclose(found);
    }
}

impl<T: Discloses> Discloses for Tagged<T> {
    fn disclose(&self, found: &mut Disclosure) {
        self.body.disclose(found);
    }
}

impl<T: Discloses> Discloses for Page<T> {
    fn disclose(&self, found: &mut Disclosure) {
        self.items.disclose(found);
    }
}

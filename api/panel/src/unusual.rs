//! Warnings about a request that is allowed but is probably a mistake, such as a sitting in the past.
//!
//! The request is normally saved, and the warnings are returned with it.
//! A client that sends `refuseIfUnusual` gets them as an error instead, so that it can ask its user first.

pub use permanence_cases::if_unusual::IfUnusual;
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::{Code, Effect, Finding};
use permanence_service::{Fault, ServiceError};

/// The code of the field error with which a request is refused instead.
const UNUSUAL: &str = "unusual";

/// A warning. Its texts name no person, because they can also be returned in an error.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unusual {
    /// The pointer to the field of the request that the warning is about.
    pub(crate) pointer: String,
    pub(crate) code: &'static str,
    pub(crate) message: String,
    pub(crate) next_step: &'static str,
}

impl Unusual {
    /// Refuses a request with these warnings, if its client wants to ask first.
    pub(crate) fn check(all: &[Self], if_unusual: IfUnusual) -> Result<(), ServiceError> {
        if if_unusual == IfUnusual::Warn || all.is_empty() {
            return Ok(());
        }
        let fault = |it: &Self| {
            Fault::new(it.pointer.clone(), UNUSUAL, format!("{} {}", it.message, it.next_step))
        };
        Err(ServiceError::Invalid(all.iter().map(fault).collect()))
    }

    /// Converts the warning into a finding, for a record that stores its findings.
    pub(crate) fn into_finding(self) -> Option<Finding> {
        let finding = Finding::new(Code::new(self.code).ok()?, Effect::Flag, self.message);
        Some(Finding { next_step: Some(self.next_step.into()), ..finding })
    }

    /// The field `warnings` of a response; `None` without any.
    pub(crate) fn views(all: &[Self]) -> Option<Vec<RecordWarning>> {
        let view = |it: &Self| RecordWarning {
            code: it.code.to_owned(),
            message: it.message.clone(),
            next_step: it.next_step.to_owned(),
        };
        (!all.is_empty()).then(|| all.iter().map(view).collect())
    }
}

//! What is unusual about a request, but can be meant. It is saved with a warning, unless the client wants to ask its user first.

pub use permanence_cases::if_unusual::IfUnusual;
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::{Code, Effect, Finding};
use permanence_service::{Fault, ServiceError};

/// The code of the field error with which a request is refused instead.
const UNUSUAL: &str = "unusual";

/// A warning. Its texts name no one, because they can be an error too.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unusual {
    /// The member of the request that it is about.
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

    /// For a record that keeps its findings.
    pub(crate) fn into_finding(self) -> Option<Finding> {
        let finding = Finding::new(Code::new(self.code).ok()?, Effect::Flag, self.message);
        Some(Finding { next_step: Some(self.next_step.into()), ..finding })
    }

    /// The member `warnings` of a response; `None` without any.
    pub(crate) fn views(all: &[Self]) -> Option<Vec<RecordWarning>> {
        let view = |it: &Self| RecordWarning {
            code: it.code.to_owned(),
            message: it.message.clone(),
            next_step: it.next_step.to_owned(),
        };
        (!all.is_empty()).then(|| all.iter().map(view).collect())
    }
}

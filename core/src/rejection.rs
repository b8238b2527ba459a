//! The errors with which `core` rejects a request that breaks a rule of the domain, such as a slot that is taken. The server
//! turns them into responses.

use crate::code::ClauseId;
use crate::lists::distinct;

/// An error in the request. It never contains the submitted value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fault {
    /// Location in the body, as a JSON Pointer.
    pub pointer: String,
    /// Code of the error.
    pub code: String,
    /// Description of the error.
    pub message: String,
    /// Clauses of the council's policy, if one of its rules caused the error.
    pub clauses: Vec<ClauseId>,
}

impl Fault {
    /// An error at this location.
    pub fn new(
        pointer: impl Into<String>,
        code: impl Into<String>,
        message: impl Into<String>,
    ) -> Self {
        Self {
            pointer: pointer.into(),
            code: code.into(),
            message: message.into(),
            clauses: Vec::new(),
        }
    }

    /// Adds the clauses that caused the error.
    #[must_use]
    pub fn citing(mut self, clauses: impl IntoIterator<Item = ClauseId>) -> Self {
        self.clauses.extend(clauses);
        self
    }
}

/// Why a request is rejected.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Rejection {
    /// Members of the request are wrong.
    Invalid(Vec<Fault>),
    /// The state of a record does not allow the request.
    Conflict(&'static str),
    /// A member of the request conflicts with other records.
    ConflictAt(Fault),
}

impl Rejection {
    pub(crate) fn invalid(pointer: &str, code: &str, message: impl Into<String>) -> Self {
        Self::Invalid(vec![Fault::new(pointer, code, message)])
    }

    pub(crate) fn conflict_at(pointer: &str, code: &str, message: &str) -> Self {
        Self::ConflictAt(Fault::new(pointer, code, message))
    }
}

/// The most codes that a message lists.
const MAX_CHOICES: usize = 30;

/// A message about a wrong code, with the codes that would be accepted: "… Use one of: approved, deferred."
pub fn with_choices(message: &str, codes: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    let codes = distinct(codes.into_iter().map(|it| it.as_ref().to_owned()));
    match codes.len() {
        0 => message.to_owned(),
        1..=MAX_CHOICES => format!("{message} Use one of: {}.", codes.join(", ")),
        _ => format!("{message} `listCodes` has the codes."),
    }
}

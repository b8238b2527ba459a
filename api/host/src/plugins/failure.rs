//! Reasons why a policy question has no answer.

use permanence_core::coded::Refusal;
use permanence_core::{ClauseId, Code};

use super::host::ReplyFault;
use super::library::CallFailure;
use super::pool::PoolError;

/// Reason why a question has no answer. No default answer is ever substituted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum EvaluateError {
    #[error("the edition has no clause with this id")]
    NoSuchClause,
    /// The clause is of the kind `data` or `text`.
    #[error("the clause cannot be evaluated: its kind is not `rule`")]
    NotARule,
    /// The council's rule cannot be applied to these facts. Returned as a 422 that cites the clause.
    #[error("{message}")]
    Refused { code: String, message: String, clause: Option<ClauseId> },
    /// The council's plugin failed. Returned as a 503 with the code `plugin_failed`; the reason is logged.
    #[error("the council's plugin failed")]
    PluginFailed,
    /// The plugin did not understand the request of this server. Returned as a 500; the reason is logged.
    #[error("the council's plugin rejected the request of this server")]
    ServerFault,
}

/// Result of a failed call, for the log and the circuit breaker.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum CallFault {
    Plugin(String),
    /// The call was not made, or failed for a reason outside the plugin.
    NotCalled(String),
    Server(String),
    /// Not a failure: the rule cannot be applied to these facts.
    Refused {
        code: Code,
        message: String,
        clause: ClauseId,
    },
}

impl From<CallFailure> for CallFault {
    fn from(failure: CallFailure) -> Self {
        use permanence_plugin_abi::status;
        let (status, body) = match failure {
            CallFailure::Reply(ReplyFault::TooLong) => {
                return Self::Plugin("its response is too large".into());
            }
            CallFailure::Reply(ReplyFault::NullBytes) => {
                return Self::Plugin("it returned a null pointer as its response".into());
            }
            CallFailure::Status(status, body) => (status, body),
        };
        let said = serde_json::from_slice::<ErrorBody>(&body)
            .map_or_else(|_| "no reason given".into(), |body| body.message);
        match status {
            status::RULE_ERROR => match serde_json::from_slice::<Refusal>(&body) {
                Ok(Refusal { code, message, clause }) => Self::Refused { code, message, clause },
                Err(_) => Self::Plugin(
                    "it refused the question without a code, message and clause".into(),
                ),
            },
            status::BAD_REQUEST => Self::Server(format!("it could not read the request: {said}")),
            status::UNSUPPORTED => {
                Self::Plugin(format!("it does not support this operation: {said}"))
            }
            status::PANIC => Self::Plugin("it panicked".into()),
            status::OUTPUT_LIMIT => Self::Plugin("its response is too large".into()),
            status => Self::Plugin(format!("it failed with status {status}: {said}")),
        }
    }
}

impl From<PoolError> for CallFault {
    fn from(error: PoolError) -> Self {
        match error {
            PoolError::Busy => Self::NotCalled("too many calls are waiting for it".into()),
            PoolError::TimedOut => Self::Plugin("it did not respond in time".into()),
            PoolError::Exhausted => {
                Self::NotCalled("too many of its calls never returned; restart the server".into())
            }
            PoolError::Failed => Self::NotCalled("the call failed within the server".into()),
        }
    }
}

#[derive(serde::Deserialize)]
pub(super) struct ErrorBody {
    pub message: String,
}

//! Converts service results and errors into HTTP responses.

use std::fmt::Display;
use std::sync::{Arc, Mutex};

use actix_web::http::header::{HeaderValue, LOCATION};
use permanence_service::{Admits, Caller, Creation, Fault, Idempotent, ServiceError};
use permanence_store::StoreError;
use permanence_store::causes::with_causes;
use serde::Serialize;

use crate::problem::{FieldError, Problem, ProblemCode};
use crate::{Created, Idempotency, IfMatch, Reply, Restrict, StoredAnswer};

const LOG_TARGET: &str = "permanence_api::http::outcome";

impl From<ServiceError> for Problem {
    fn from(error: ServiceError) -> Self {
        match error {
            ServiceError::NotFound => Self::not_found(),
            ServiceError::Stale => Self::version_conflict(),
            ServiceError::VersionNeeded => Self::new(
                ProblemCode::PreconditionRequired,
                "The resource already exists: send If-Match with its ETag to change it.",
            ),
            ServiceError::AlreadyExists(_) => {
                Self::new(ProblemCode::AlreadyExists, "The resource already exists.")
            }
            ServiceError::Conflict(why) => Self::new(ProblemCode::Conflict, why),
            ServiceError::ConflictAt(fault) => {
                Self::new(ProblemCode::Conflict, fault.message.clone()).with([field(fault)])
            }
            ServiceError::BuiltOn(faults) => {
                let detail = faults.first().map(|first| first.message.clone()).unwrap_or_default();
                Self::new(ProblemCode::Conflict, detail).with(faults.into_iter().map(field))
            }
            ServiceError::Invalid(faults) => Self::invalid(faults.into_iter().map(field).collect()),
            ServiceError::Refused(faults) => {
                let detail = faults.first().map_or_else(
                    || "The council's policy does not allow this.".to_owned(),
                    |first| first.message.clone(),
                );
                Self::new(ProblemCode::RuleRefused, detail).with(faults.into_iter().map(field))
            }
            ServiceError::KeyReused => Self::new(
                ProblemCode::KeyReused,
                "This idempotency key was already used for a different request, or for data that has been redacted since. Use a new key for a new request.",
            ),
            ServiceError::StillRunning => Self::new(
                ProblemCode::StillRunning,
                "The same request is still in progress. Try again.",
            ),
            ServiceError::Busy(cause) => {
                tracing::warn!(target: LOG_TARGET, error = &cause as &dyn std::error::Error, "database busy");
                Self::new(ProblemCode::Unavailable, "The database is busy. Try again.")
            }
            ServiceError::PluginFailed(cause) => {
                tracing::error!(target: LOG_TARGET, %cause, "plugin failed");
                Self::new(
                    ProblemCode::PluginFailed,
                    "The council's plugin failed. No default answer was substituted.",
                )
            }
            ServiceError::Unavailable(cause) => {
                tracing::error!(target: LOG_TARGET, error = &cause as &dyn std::error::Error, "database not available");
                Self::new(ProblemCode::Unavailable, "The database is not available.")
            }
            ServiceError::Internal(cause) => Self::internal(with_causes(&cause)),
        }
    }
}

/// Converts a service error. If the record already exists, the problem names the field that must be unique.
#[must_use]
pub fn naming_duplicate(error: ServiceError, pointer: &str, message: &str) -> Problem {
    match error {
        ServiceError::AlreadyExists(_) => Problem::new(ProblemCode::AlreadyExists, message)
            .with([FieldError::body(pointer, "already_used", message)]),
        other => other.into(),
    }
}

impl Problem {
    /// Names the record with which the request conflicts, as `Location`. It must be one that the caller can read.
    #[must_use]
    pub fn naming(self, caller: &Caller, list: &str, id: Option<impl Display>) -> Self {
        let place = id.map(|id| format!("/v1/councils/{}/{list}/{id}", caller.council));
        match place.and_then(|place| HeaderValue::from_str(&place).ok()) {
            Some(place) => self.header(LOCATION, place),
            None => self,
        }
    }
}

fn field(fault: Fault) -> FieldError {
    FieldError::body(fault.pointer, fault.code, fault.message)
        .citing(fault.clauses.into_iter().map(String::from))
}

/// The idempotency key for a use case, and the function that turns its result into the response.
///
/// With a key, `answer` runs in the transaction, and the bytes that are stored are also sent.
pub fn once<T: 'static, V, A>(
    key: &Idempotency,
    caller: &Caller,
    answer: A,
) -> (Idempotent<T>, impl FnOnce(Creation<T>) -> Reply<Created<V>> + use<T, V, A>)
where
    V: Serialize + Restrict + Send + 'static,
    A: Fn(&T) -> Reply<Created<V>> + Send + Sync + 'static,
{
    let shared = Arc::new((answer, Mutex::new(None)));
    let once = key.claim(&caller.council).map_or_else(Idempotent::unkeyed, |claim| {
        let (shared, permissions) = (Arc::clone(&shared), key.permissions());
        Idempotent::keyed(claim, caller.scope.clone(), move |made| {
            let (answer, written) = &*shared;
            let first = answer(made).ok().and_then(|mut created| {
                let first = created.write(&permissions).ok()?;
                *written.lock().ok()? = Some(created);
                Some(first)
            });
            let fault = StoreError::Corrupt("a response cannot be serialised as JSON");
            first.ok_or(ServiceError::Internal(fault))
        })
    });
    let created = move |made| match made {
        Creation::New(thing) => {
            let (answer, written) = &*shared;
            written.lock().ok().and_then(|mut it| it.take()).map_or_else(|| answer(&thing), Ok)
        }
        Creation::Again(first) => Ok(Created::replay(StoredAnswer {
            location: first.location.unwrap_or_default(),
            etag: first.etag,
            body: serde_json::from_str(&first.body).map_err(Problem::internal)?,
        })),
    };
    (once, created)
}

/// Converts `If-Match` to the version check used by the services.
pub fn admits(version: IfMatch) -> Admits {
    Arc::new(move |current| version.admits(current).is_ok())
}

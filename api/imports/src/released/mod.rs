//! Functions that the server no longer uses, and that keep their released paths.

pub mod issues;

use permanence_service::{Caller, Creation, Idempotent, ServiceError, Services};
use permanence_store::ids::ImportId;

use crate::record::{Import, ImportStatus};
use crate::service::{Followed, NewImport, create_with, list_of};

/// Creates an import from files in memory; the [`Worker`](crate::service::Worker) processes it.
///
/// # Errors
///
/// [`ServiceError::Invalid`] if two files have the same name, [`ServiceError::NotFound`] if the council is not on this server.
pub async fn create(
    services: &Services,
    caller: &Caller,
    new: NewImport,
    once: Idempotent<Import>,
) -> Result<Creation<Import>, ServiceError> {
    create_with(services, caller, new, |_| {}, once).await
}

/// Lists imports, latest first. The second value is the position of the next page, if there is one.
pub async fn list(
    services: &Services,
    caller: &Caller,
    status: Vec<ImportStatus>,
    before: Option<ImportId>,
    limit: u16,
) -> Result<(Vec<Followed>, Option<ImportId>), ServiceError> {
    list_of(services, caller, None, status, before, limit).await
}

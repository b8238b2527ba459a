//! Finds the case that has a reference, as far as the caller may know.

use permanence_service::access::is_in_scope;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};

use crate::record::Case;
use crate::store::case_find_by_reference;
use crate::store_other_reference::case_ids_by_other_reference;

/// If `outcome` is the error that the reference is in use, adds the id of the other case, provided that the caller may
/// see it.
pub(super) async fn name_duplicate<T>(
    services: &Services,
    caller: &Caller,
    reference: &str,
    outcome: Result<T, ServiceError>,
) -> Result<T, ServiceError> {
    if !matches!(outcome, Err(ServiceError::AlreadyExists(_))) {
        return outcome;
    }
    let other = with_reference(services, caller, reference).await?;
    Err(ServiceError::AlreadyExists(other.map(|case| case.id.untyped())))
}

/// The case with this reference, if it is within the caller's scope.
pub(super) async fn with_reference(
    services: &Services,
    caller: &Caller,
    reference: &str,
) -> Result<Option<Case>, StoreError> {
    let read = async |conn: &mut Conn| {
        let found = case_find_by_reference(conn, &caller.council, reference).await?;
        Ok::<_, StoreError>(found.filter(|case| is_in_scope(&caller.scope, case)))
    };
    services.store.read(read).await
}

/// The cases that an SSD extract knows by this number too, also those outside the caller's scope.
pub(super) async fn aliases(
    services: &Services,
    caller: &Caller,
    reference: Option<String>,
) -> Result<Vec<CaseId>, ServiceError> {
    let Some(reference) = reference else { return Ok(Vec::new()) };
    let council = caller.council.clone();
    let read =
        async move |conn: &mut Conn| case_ids_by_other_reference(conn, &council, &reference).await;
    Ok(services.store.list(read).await?)
}

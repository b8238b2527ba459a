//! Reads, creates and updates a case by its id in another system, such as the council's case system.

use permanence_core::case::EXTERNAL_REFS;
use permanence_core::identifier;
use permanence_returns::reference_key;
use permanence_service::external::record::{ExternalRef, ReferredKind, with_ref};
use permanence_service::external::service::{find, update_or_create};
use permanence_service::{Admits, Caller, ServiceError, Services};
use permanence_store::Conn;
use permanence_store::ids::CaseId;

use crate::owners::sent_for;
use crate::record::Case;
use crate::references::with_reference;
use crate::service::{CaseChanges, NewCase, People, create, update};
use crate::store::{case_list_by_index_keys, index_key};

/// The names of the Department for Education's ids for a child and an episode. A council supplies such an id as an
/// external id, with this name as its system.
pub const CHILD_ID: &str = "la_child_id";
pub const EPISODE_ID: &str = "social_care_episode_id";

/// A case without its personal details and its people.
pub(super) fn only_ids(case: Case) -> Case {
    Case {
        given_name: None,
        family_name: None,
        date_of_birth: None,
        sex: None,
        social_worker: None,
        team: None,
        service: None,
        closed_reason: None,
        kind: None,
        details: serde_json::json!({ EXTERNAL_REFS: case.external_refs() }),
        ..case
    }
}

/// Reads a case by its id in another system.
pub async fn get(
    services: &Services,
    caller: &Caller,
    key: &ExternalRef,
) -> Result<Case, ServiceError> {
    let id = find(services, caller, ReferredKind::Case, key).await?;
    super::service::get(services, caller, id.ok_or(ServiceError::NotFound)?).await
}

/// Creates a case with this id in another system, or updates the case that has it. A case with the same reference and
/// no id in that system gets the id. Members that are `None` keep their value, unless `cleared` has their name in the
/// API.
///
/// # Errors
/// As for creating and updating a case; [`ServiceError::Stale`] if the request names a version of a case that does not exist.
pub(super) async fn put(
    services: &Services,
    caller: &Caller,
    key: &ExternalRef,
    admits: Option<Admits>,
    new: NewCase,
    people: People,
    cleared: &[String],
) -> Result<Case, ServiceError> {
    let existing = async || existing(services, caller, key, &new).await;
    let update = async |id, admits| {
        let changes = changes(new.clone(), key, cleared);
        let case = super::service::get(services, caller, id).await?;
        let own = key.read(&case.external_refs());
        let why = sent_for(&case, |it| it.external_refs.contains(&own));
        update(services, caller, id, admits, changes, people.clone(), why).await
    };
    let create = async |once| {
        let external_refs = with_ref(new.external_refs.clone(), key.clone());
        let new = NewCase { external_refs, ..new.clone() };
        create(services, caller, new, people.clone(), once).await
    };
    update_or_create(admits, existing, update, create).await
}

/// The case with this external id, or else the case with this reference if it has no id in that system yet.
async fn existing(
    services: &Services,
    caller: &Caller,
    key: &ExternalRef,
    new: &NewCase,
) -> Result<Option<CaseId>, ServiceError> {
    if let Some(id) = find(services, caller, ReferredKind::Case, key).await? {
        return Ok(Some(id));
    }
    let Some(case) = with_reference(services, caller, &new.reference).await? else {
        return spelled_otherwise(services, caller, key, new).await;
    };
    // Two ids with one reference are two children, or a mistake: their records must not be mixed.
    if case.external_refs().iter().any(|other| other.system == key.system) {
        return Err(ServiceError::conflict_at(
            "/reference",
            "already_used",
            "The case with this reference has another id in that system.",
        ));
    }
    Ok(Some(case.id))
}

/// The one case whose reference differs only in leading zeros or letter case, as imports find it, unless it has another date of
/// birth or another id in that system.
async fn spelled_otherwise(
    services: &Services,
    caller: &Caller,
    key: &ExternalRef,
    new: &NewCase,
) -> Result<Option<CaseId>, ServiceError> {
    let keys = [index_key(identifier::reference(&new.reference))];
    let read = async |conn: &mut Conn| case_list_by_index_keys(conn, &caller.council, &keys).await;
    let mut alike = services.store.read(read).await?;
    alike.retain(|case| {
        reference_key(&case.reference) == reference_key(&new.reference)
            && case.date_of_birth.zip(new.date_of_birth).is_none_or(|(one, other)| one == other)
            && case.external_refs().iter().all(|other| other.system != key.system)
    });
    let [case] = alike.as_slice() else { return Ok(None) };
    let visible = with_reference(services, caller, &case.reference).await?;
    visible.map(|case| Some(case.id)).ok_or(ServiceError::AlreadyExists(None))
}

fn changes(new: NewCase, key: &ExternalRef, cleared: &[String]) -> CaseChanges {
    let clears = |member: &str| cleared.iter().any(|name| name == member);
    CaseChanges {
        reference: Some(new.reference),
        given_name: new.given_name.map(Some).or(clears("givenName").then_some(None)),
        family_name: new.family_name.map(Some).or(clears("familyName").then_some(None)),
        date_of_birth: new.date_of_birth.map(Some).or(clears("dateOfBirth").then_some(None)),
        sex: new.sex.map(Some).or(clears("sex").then_some(None)),
        social_worker: new.social_worker.map(Some).or(clears("socialWorker").then_some(None)),
        team: new.team.map(Some).or(clears("team").then_some(None)),
        service: new.service.map(Some).or(clears("service").then_some(None)),
        kind: new.kind.map(Some).or(clears("kind").then_some(None)),
        external_refs: Some(new.external_refs).filter(|refs| !refs.is_empty()),
        external_key: Some(key.clone()),
    }
}

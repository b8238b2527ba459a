//! Reads, creates and updates a person by the id that they have in another system, such as the council's case system.

use permanence_service::external::record::{ExternalRef, ReferredKind, with_ref};
use permanence_service::external::service::{find, update_or_create};
use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::Conn;
use permanence_store::ids::PersonId;

use super::cover::CoverChanges;
use super::record::{Person, PersonKind};
use super::service::{NewPerson, PersonChanges, create, update};
use super::store::person_find_by_reference;

/// Reads a person by their id in another system.
pub async fn get(context: &CouncilContext, key: &ExternalRef) -> Result<Person, ServiceError> {
    let id = find(&context.services, &context.caller, ReferredKind::Person, key).await?;
    super::service::get(context, id.ok_or(ServiceError::NotFound)?).await
}

/// Creates a person with this id in another system, or updates the person who has it.
/// Fields that are `None` keep their value, unless `cleared` has their API name.
///
/// A person who has the same reference, and no id in that system yet, gets the id.
///
/// # Errors
/// As for [`create`] and [`update`]; [`ServiceError::Stale`] if the request names a version of a person who does not exist.
pub(crate) async fn put(
    context: &CouncilContext,
    key: &ExternalRef,
    admits: Option<Admits>,
    new: NewPerson,
    cleared: &[String],
) -> Result<Person, ServiceError> {
    let existing = async || existing(context, key, new.reference.as_ref()).await;
    let update = async |id, admits| {
        update(context, id, admits, changes(new.clone(), key, cleared), CoverChanges::default())
            .await
    };
    let create = async |once| {
        let external_refs = with_ref(new.external_refs.clone(), key.clone());
        let reference = new.reference.clone().or_else(|| reference_of_carer(&new, key));
        create(context, NewPerson { external_refs, reference, ..new.clone() }, once).await
    };
    update_or_create(admits, existing, update, create).await
}

/// A reference made from a carer's id in another system.
/// A carer needs one, because cases and decisions link to carers by reference.
fn reference_of_carer(new: &NewPerson, key: &ExternalRef) -> Option<String> {
    let reference = format!("{}:{}", key.system, key.id);
    (new.kind == PersonKind::Carer && reference.chars().count() <= 200).then_some(reference)
}

/// The person with this id, or else the one with this reference if they may get the id.
async fn existing(
    context: &CouncilContext,
    key: &ExternalRef,
    reference: Option<&String>,
) -> Result<Option<PersonId>, ServiceError> {
    if let Some(id) = find(&context.services, &context.caller, ReferredKind::Person, key).await? {
        return Ok(Some(id));
    }
    let Some(reference) = reference else { return Ok(None) };
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| person_find_by_reference(conn, council, reference).await;
    let Some(person) = context.services.store.read(read).await? else { return Ok(None) };
    if person.external_refs.iter().any(|other| other.system == key.system) {
        return Err(ServiceError::conflict_at(
            "/reference",
            "already_used",
            "The person with this reference has another id in that system.",
        ));
    }
    Ok(Some(person.id))
}

fn changes(new: NewPerson, key: &ExternalRef, cleared: &[String]) -> PersonChanges {
    let clears = |member: &str| cleared.iter().any(|name| name == member);
    PersonChanges {
        reference: new.reference.map(Some).or(clears("reference").then_some(None)),
        name: Some(new.name),
        roles: Some(new.roles).filter(|roles| !roles.is_empty() || clears("roles")),
        team: new.team.map(Some).or(clears("team").then_some(None)),
        email: new.email.map(Some).or(clears("email").then_some(None)),
        phone: new.phone.map(Some).or(clears("phone").then_some(None)),
        note: new.note.map(Some).or(clears("note").then_some(None)),
        left_on: new.left_on.map(Some).or(clears("leftOn").then_some(None)),
        external_refs: Some(new.external_refs).filter(|refs| !refs.is_empty()),
        external_key: Some(key.clone()),
        daily_summary: None,
    }
}

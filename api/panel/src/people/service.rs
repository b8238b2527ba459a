//! Creating, reading and updating people.

use chrono::NaiveDate;
use permanence_cases::store::folded;
use permanence_core::Code;
use permanence_service::codes::known_code;
use permanence_service::external::record::{ExternalRef, ReferredKind, distinct, with_ref};
use permanence_service::external::service::claim_in_txn;
use permanence_service::pages::{one_more, page};
use permanence_service::{
    Admits, Audited, CouncilContext, Creation, Idempotent, ServiceError, Subject,
};
use permanence_store::ids::{AnyId, PersonId};
use permanence_store::{Conn, Tx};

use super::record::{Person, PersonCursor, PersonFilter, PersonKind};
use super::store::{
    person_create_in_txn, person_get, person_list, person_list_known, person_update_in_txn,
};

/// A new person.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewPerson {
    /// Id of the person in the council's own systems.
    pub reference: Option<String>,
    /// Name.
    pub name: String,
    /// Kind.
    pub kind: PersonKind,
    /// Roles.
    pub roles: Vec<Code>,
    /// Team.
    pub team: Option<String>,
    /// Email address.
    pub email: Option<String>,
    /// Telephone number.
    pub phone: Option<String>,
    /// Free-text note.
    pub note: Option<String>,
    /// Ids in other systems.
    pub external_refs: Vec<ExternalRef>,
}

/// Changes to a person: `None` keeps a member, `Some(None)` clears it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PersonChanges {
    /// Id of the person in the council's own systems.
    pub reference: Option<Option<String>>,
    /// Name.
    pub name: Option<String>,
    /// Roles.
    pub roles: Option<Vec<Code>>,
    /// Team.
    pub team: Option<Option<String>>,
    /// Email address.
    pub email: Option<Option<String>>,
    /// Telephone number.
    pub phone: Option<Option<String>>,
    /// Free-text note.
    pub note: Option<Option<String>>,
    /// Last day in the role.
    pub left_on: Option<Option<NaiveDate>>,
    /// Ids in other systems; replaces all of them.
    pub external_refs: Option<Vec<ExternalRef>>,
    /// An id in another system that is added to the others.
    pub external_key: Option<ExternalRef>,
}

/// A person in a request: by id, or by the id in the council's own systems.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Named {
    /// By id.
    Id(PersonId),
    /// By reference.
    Reference(String),
}

/// Creates a person.
///
/// # Errors
/// [`ServiceError::AlreadyExists`] if the council has a person with this reference; [`ServiceError::Invalid`] for an
/// unknown role.
pub async fn create(
    context: &CouncilContext,
    new: NewPerson,
    once: Idempotent<Person>,
) -> Result<Creation<Person>, ServiceError> {
    let now = context.services.now();
    let checked = check_roles(context, &new.roles);
    let person = Person {
        id: PersonId::generate(),
        reference: new.reference,
        name: new.name,
        kind: new.kind,
        roles: new.roles,
        team: new.team,
        email: new.email,
        phone: new.phone,
        note: new.note,
        left_on: None,
        version: 1,
        created_at: now,
        updated_at: now,
        external_refs: distinct(new.external_refs),
    };
    let caller = context.caller.clone();
    let work = async move |tx: &mut Tx| {
        once.run_in_txn(tx, now, async |tx| {
            checked?;
            person_create_in_txn(tx, &caller.council, &person).await?;
            if !person.external_refs.is_empty() {
                claim_in_txn(tx, &caller, referred(&person), &person.external_refs).await?;
            }
            caller.record(tx, now, &person, None)?;
            Ok(person)
        })
        .await
    };
    context.services.store.write(work).await
}

fn check_roles(context: &CouncilContext, roles: &[Code]) -> Result<(), ServiceError> {
    let policy = context.policy(context.services.today())?;
    for (index, role) in roles.iter().enumerate() {
        known_code(policy, "roles", &format!("/roles/{index}"), role)?;
    }
    Ok(())
}

/// Reads a person.
///
/// # Errors
/// [`ServiceError::NotFound`].
pub async fn get(context: &CouncilContext, id: PersonId) -> Result<Person, ServiceError> {
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| person_get(conn, council, id).await;
    let found = context.services.store.read(read).await?;
    found.filter(|person| may_see(context, person.kind)).ok_or(ServiceError::NotFound)
}

/// Carers belong to no case, so with strict access they are only for callers whose scope is the council.
fn may_see(context: &CouncilContext, kind: PersonKind) -> bool {
    kind != PersonKind::Carer || context.caller.scope.all || !context.services.access.strict
}

/// Finds the person whom a request names.
///
/// # Errors
/// [`ServiceError::Invalid`] at this pointer if there is none.
pub(crate) async fn find(
    context: &CouncilContext,
    named: Named,
    pointer: &str,
) -> Result<Person, ServiceError> {
    let (ids, references) = match named {
        Named::Id(id) => (vec![id], Vec::new()),
        Named::Reference(reference) => (Vec::new(), vec![reference]),
    };
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| person_list_known(conn, council, &ids, &references).await;
    let found = context.services.store.read(read).await?.pop();
    found.ok_or_else(|| {
        ServiceError::invalid(pointer, "not_found", "There is no such person. Create one first.")
    })
}

/// Lists people in the order of their names. Also returns the cursor of the next page, if there is one.
pub async fn list(
    context: &CouncilContext,
    mut filter: PersonFilter,
    after: Option<PersonCursor>,
    limit: u16,
) -> Result<(Vec<Person>, Option<PersonCursor>), ServiceError> {
    if !may_see(context, PersonKind::Carer) {
        let wanted = |kind: &PersonKind| filter.kind.is_empty() || filter.kind.contains(kind);
        filter.kind = [PersonKind::Staff, PersonKind::Other].into_iter().filter(wanted).collect();
        if filter.kind.is_empty() {
            return Ok((Vec::new(), None));
        }
    }
    let council = context.caller.council.clone();
    let work = async move |conn: &mut Conn| {
        person_list(conn, &council, &filter, after.as_ref(), one_more(limit)).await
    };
    let people = context.services.store.list(work).await?;
    Ok(page(people, limit, |person| (folded(Some(&person.name)), person.id)))
}

/// Updates a person.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::AlreadyExists`] if another person has the new
/// reference; [`ServiceError::Invalid`] for an unknown role.
pub async fn update(
    context: &CouncilContext,
    id: PersonId,
    admits: Admits,
    changes: PersonChanges,
) -> Result<Person, ServiceError> {
    check_roles(context, changes.roles.as_deref().unwrap_or_default())?;
    let (now, caller) = (context.services.now(), context.caller.clone());
    let work = async move |tx: &mut Tx| {
        let found = person_get(tx, &caller.council, id).await?;
        let before = found.ok_or(ServiceError::NotFound)?;
        if !admits(before.version) {
            return Err(ServiceError::Stale);
        }
        let person = changes.applied_to(before.clone());
        if person == before {
            return Ok(before);
        }
        let person = Person { updated_at: now, ..person };
        let kept = person_update_in_txn(tx, &caller.council, person).await?;
        let person = kept.ok_or(ServiceError::Stale)?;
        if person.external_refs != before.external_refs {
            claim_in_txn(tx, &caller, referred(&person), &person.external_refs).await?;
        }
        caller.record(tx, now, &person, None)?;
        Ok(person)
    };
    context.services.store.write(work).await
}

impl PersonChanges {
    fn applied_to(self, person: Person) -> Person {
        let mut refs = self.external_refs.unwrap_or(person.external_refs);
        if let Some(key) = self.external_key {
            refs = with_ref(refs, key);
        }
        Person {
            external_refs: distinct(refs),
            reference: self.reference.unwrap_or(person.reference),
            name: self.name.unwrap_or(person.name),
            roles: self.roles.unwrap_or(person.roles),
            team: self.team.unwrap_or(person.team),
            email: self.email.unwrap_or(person.email),
            phone: self.phone.unwrap_or(person.phone),
            note: self.note.unwrap_or(person.note),
            left_on: self.left_on.unwrap_or(person.left_on),
            ..person
        }
    }
}

fn referred(person: &Person) -> (ReferredKind, AnyId) {
    (ReferredKind::Person, person.id.untyped())
}

impl Audited for Person {
    fn subject(&self) -> Subject {
        Subject { kind: "person", id: self.id.untyped(), version: self.version, case_id: None }
    }
}

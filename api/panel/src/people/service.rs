//! Creating, reading and updating people.

use chrono::NaiveDate;
use permanence_cases::record::with_others;
use permanence_cases::store::folded;
use permanence_core::Code;
use permanence_core::identifier::owned_id;
use permanence_service::codes::known_code;
use permanence_service::external::record::{ExternalRef, ReferredKind, distinct, read_refs};
use permanence_service::external::service::claim_in_txn;
use permanence_service::{
    Admits, CouncilContext, Creation, Idempotent, ServiceError, audited, current,
};
use permanence_store::ids::PersonId;

use super::cover::CoverChanges;
use super::record::{Person, PersonCursor, PersonFilter, PersonKind};
use super::store::{person_find_by_reference, person_get, person_list};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewPerson {
    /// Id of the person in the council's own systems.
    pub reference: Option<String>,
    pub name: String,
    pub kind: PersonKind,
    pub roles: Vec<Code>,
    pub team: Option<String>,
    pub email: Option<String>,
    pub phone: Option<String>,
    pub note: Option<String>,
    /// Last day in the role.
    pub left_on: Option<NaiveDate>,
    pub external_refs: Vec<ExternalRef>,
}

/// Changes to a person: `None` keeps a field, `Some(None)` clears it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PersonChanges {
    /// Id of the person in the council's own systems.
    pub reference: Option<Option<String>>,
    pub name: Option<String>,
    pub roles: Option<Vec<Code>>,
    pub team: Option<Option<String>>,
    pub email: Option<Option<String>>,
    pub phone: Option<Option<String>>,
    pub note: Option<Option<String>>,
    /// Last day in the role.
    pub left_on: Option<Option<NaiveDate>>,
    /// Ids in other systems; replaces all of them, or with `external_key` those of the same systems.
    pub external_refs: Option<Vec<ExternalRef>>,
    /// An id in another system that is added to the others.
    pub external_key: Option<ExternalRef>,
    pub daily_summary: Option<bool>,
}

/// A person in a request: by id, or by the id in the council's own systems.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PersonKey {
    Id(PersonId),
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
    let work = context.work();
    let checked = check_roles(context, &new.roles);
    let person = Person {
        id: PersonId::generate(),
        reference: new.reference.map(owned_id),
        name: new.name,
        kind: new.kind,
        roles: new.roles,
        team: new.team.map(owned_id),
        email: new.email,
        phone: new.phone,
        note: new.note,
        left_on: new.left_on,
        version: 1,
        created_at: work.now,
        updated_at: work.now,
        external_refs: read_refs(&new.external_refs, &[]),
        daily_summary: false,
        covered_by: None,
        covered_until: None,
        covered_from: None,
        earlier_covers: None,
    };
    work.create(once, async move |unit| {
        checked?;
        unit.create(&person, None).await?;
        if !person.external_refs.is_empty() {
            claim_in_txn(
                unit.tx,
                unit.caller,
                ReferredKind::Person,
                person.id.untyped(),
                &person.external_refs,
            )
            .await?;
        }
        Ok(person)
    })
    .await
}

fn check_roles(context: &CouncilContext, roles: &[Code]) -> Result<(), ServiceError> {
    let policy = context.policy(context.services.today())?;
    for (index, role) in roles.iter().enumerate() {
        known_code(policy, "roles", &format!("/roles/{index}"), role)?;
    }
    Ok(())
}

pub async fn get(context: &CouncilContext, id: PersonId) -> Result<Person, ServiceError> {
    let found = context.read(async |conn, council| person_get(conn, council, id).await).await?;
    found.filter(|person| may_see(context, person.kind)).ok_or(ServiceError::NotFound)
}

/// Carers belong to no case, so they are only for callers whose scope is the council.
fn may_see(context: &CouncilContext, kind: PersonKind) -> bool {
    kind != PersonKind::Carer || context.caller.scope.all
}

/// Finds the person whom a request names.
///
/// # Errors
/// [`ServiceError::Invalid`] at this pointer if there is none.
pub(crate) async fn find(
    context: &CouncilContext,
    named: PersonKey,
    pointer: &str,
) -> Result<Person, ServiceError> {
    let found = context.read(async |conn, council| match &named {
        PersonKey::Id(id) => person_get(conn, council, *id).await,
        PersonKey::Reference(reference) => person_find_by_reference(conn, council, reference).await,
    });
    found.await?.ok_or_else(|| {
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
    let key = |person: &Person| (folded(Some(&person.name)), person.id);
    let page = context.work().page(limit, key, async move |conn, caller, rows| {
        person_list(conn, &caller.council, &filter, after.as_ref(), rows).await
    });
    page.await
}

/// Updates a person.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::AlreadyExists`] if another person has the new
/// reference; [`ServiceError::Invalid`] for an unknown role.
pub(super) async fn update(
    context: &CouncilContext,
    id: PersonId,
    admits: Admits,
    changes: PersonChanges,
    cover: CoverChanges,
) -> Result<Person, ServiceError> {
    check_roles(context, changes.roles.as_deref().unwrap_or_default())?;
    let work = context.work();
    work.write(async move |unit| {
        let before = current(person_get(unit.tx, unit.council, id).await?, &admits)?;
        let is_repeated = changes.reference.as_ref() == Some(&before.reference);
        let mut person = changes.applied_to(before.clone());
        cover.apply_in_txn(unit, &mut person).await?;
        // An earlier release may have stored this reference with padding, and another person's without.
        // The padding is then kept, or the two would collide.
        if let Some(read) = person.reference.as_ref().filter(|_| is_repeated)
            && person.reference != before.reference
            && person_find_by_reference(unit.tx, unit.council, read)
                .await?
                .is_some_and(|it| it.id != id)
        {
            person.reference.clone_from(&before.reference);
        }
        if person == before {
            return Ok(before);
        }
        let person = unit.update(person, None).await?;
        if person.external_refs != before.external_refs {
            claim_in_txn(
                unit.tx,
                unit.caller,
                ReferredKind::Person,
                person.id.untyped(),
                &person.external_refs,
            )
            .await?;
        }
        Ok(person)
    })
    .await
}

impl PersonChanges {
    /// The changes that people may make to their own record; `None` if the request would change more.
    pub(super) fn only_own(self, person: &Person) -> Option<Self> {
        let own = Self { daily_summary: self.daily_summary, ..Self::default() };
        (self.applied_to(person.clone()) == own.clone().applied_to(person.clone())).then_some(own)
    }

    pub(super) fn applied_to(self, person: Person) -> Person {
        let refs = match (self.external_refs, self.external_key) {
            (sent, Some(key)) => with_others(person.external_refs, sent.unwrap_or_default(), key),
            (sent, None) => {
                read_refs(sent.as_ref().unwrap_or(&person.external_refs), &person.external_refs)
            }
        };
        Person {
            external_refs: distinct(refs),
            reference: self.reference.map_or(person.reference, |it| it.map(owned_id)),
            name: self.name.unwrap_or(person.name),
            roles: self.roles.unwrap_or(person.roles),
            team: self.team.map_or(person.team, |it| it.map(owned_id)),
            email: self.email.unwrap_or(person.email),
            phone: self.phone.unwrap_or(person.phone),
            note: self.note.unwrap_or(person.note),
            left_on: self.left_on.unwrap_or(person.left_on),
            daily_summary: self.daily_summary.unwrap_or(person.daily_summary),
            ..person
        }
    }
}

audited!(Person as PERSON);

//! The released form of a person, and the released functions that use it.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::{Code, CouncilCode};
use permanence_service::external::record::ExternalRef;
use permanence_service::{Admits, CouncilContext, Creation, Idempotent, ServiceError, audited};
use permanence_store::ids::PersonId;
use permanence_store::{Conn, StoreError, Tx};
use serde::{Deserialize, Serialize};

use crate::people::record::{self as live, PersonCursor, PersonFilter, PersonKind};
use crate::people::service::{self, NewPerson, PersonChanges};
use crate::people::{external, store};

/// The released form of [`live::Person`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Person {
    pub id: PersonId,
    pub reference: Option<String>,
    pub name: String,
    pub kind: PersonKind,
    pub roles: Vec<Code>,
    pub team: Option<String>,
    pub email: Option<String>,
    pub phone: Option<String>,
    pub note: Option<String>,
    pub left_on: Option<NaiveDate>,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
    #[serde(default)]
    pub external_refs: Vec<ExternalRef>,
    #[serde(default)]
    pub daily_summary: bool,
}

audited!(Person as PERSON);

/// Copies the fields that both forms have.
macro_rules! copied {
    ($from:ident $(, $more:ident: $value:expr)*) => {
        Self {
            id: $from.id,
            reference: $from.reference,
            name: $from.name,
            kind: $from.kind,
            roles: $from.roles,
            team: $from.team,
            email: $from.email,
            phone: $from.phone,
            note: $from.note,
            left_on: $from.left_on,
            version: $from.version,
            created_at: $from.created_at,
            updated_at: $from.updated_at,
            external_refs: $from.external_refs,
            daily_summary: $from.daily_summary,
            $($more: $value,)*
        }
    };
}

impl From<live::Person> for Person {
    fn from(live: live::Person) -> Self {
        copied!(live)
    }
}

impl From<Person> for live::Person {
    fn from(released: Person) -> Self {
        copied!(released, covered_by: None, covered_until: None)
    }
}

fn released(all: Vec<live::Person>) -> Vec<Person> {
    all.into_iter().map(Into::into).collect()
}

pub async fn create(
    context: &CouncilContext,
    new: NewPerson,
    once: Idempotent<Person>,
) -> Result<Creation<Person>, ServiceError> {
    Ok(service::create(context, new, once.into_live()).await?.into_released())
}

pub async fn get(context: &CouncilContext, id: PersonId) -> Result<Person, ServiceError> {
    Ok(service::get(context, id).await?.into())
}

pub async fn list(
    context: &CouncilContext,
    filter: PersonFilter,
    after: Option<PersonCursor>,
    limit: u16,
) -> Result<(Vec<Person>, Option<PersonCursor>), ServiceError> {
    let (found, next) = service::list(context, filter, after, limit).await?;
    Ok((released(found), next))
}

pub async fn update(
    context: &CouncilContext,
    id: PersonId,
    admits: Admits,
    changes: PersonChanges,
) -> Result<Person, ServiceError> {
    Ok(service::update(context, id, admits, changes).await?.into())
}

pub async fn get_by(context: &CouncilContext, key: &ExternalRef) -> Result<Person, ServiceError> {
    Ok(external::get(context, key).await?.into())
}

pub async fn put(
    context: &CouncilContext,
    key: &ExternalRef,
    admits: Option<Admits>,
    new: NewPerson,
) -> Result<Person, ServiceError> {
    Ok(external::put_clearing(context, key, admits, new, &[]).await?.into())
}

pub async fn person_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    record: &Person,
) -> Result<(), StoreError> {
    store::person_create_in_txn(tx, council, &record.clone().into()).await
}

pub async fn person_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: PersonId,
) -> Result<Option<Person>, StoreError> {
    Ok(store::person_get(conn, council, id).await?.map(Into::into))
}

pub async fn person_list(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &PersonFilter,
    last: Option<&PersonCursor>,
    limit: i64,
) -> Result<Vec<Person>, StoreError> {
    store::person_list(conn, council, filter, last, limit).await.map(released)
}

pub async fn person_list_known(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[PersonId],
    references: &[String],
) -> Result<Vec<Person>, StoreError> {
    store::person_list_known(conn, council, ids, references).await.map(released)
}

pub async fn person_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    record: Person,
) -> Result<Option<Person>, StoreError> {
    let stored = store::person_get(tx, council, record.id).await?;
    let (covered_by, covered_until) =
        stored.map(|it| (it.covered_by, it.covered_until)).unwrap_or_default();
    let record = live::Person { covered_by, covered_until, ..record.into() };
    Ok(store::person_update_in_txn(tx, council, record).await?.map(Into::into))
}

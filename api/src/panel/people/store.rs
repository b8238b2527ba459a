//! Stores people: members of staff, carers and others.
//!
//! Table `people`. The reference is unique within the council. Names are stored twice: as written, and folded for sorting.

use chrono::NaiveDate;
use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, OptionalExtension as _, QueryDsl as _,
    SelectableHelper as _,
};
use permanence_core::CouncilCode;

use super::record::{Person, PersonCursor, PersonFilter, PersonKind};
use crate::cases::store::folded;
use crate::store::conn::on;
use crate::store::ids::PersonId;
use crate::store::keyed::{keep_changed, row_by_id};
use crate::store::keyset::after;
use crate::store::prepared::Prepared;
use crate::store::schema::people;
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = people, treat_none_as_null = true, primary_key(council, id))]
struct PersonRow {
    council: String,
    id: PersonId,
    reference: Option<String>,
    name: String,
    name_key: String,
    kind: String,
    roles: Document,
    team: Option<String>,
    email: Option<String>,
    phone: Option<String>,
    note: Option<String>,
    left_on: Option<NaiveDate>,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
    external_refs: Document,
}

/// Inserts a new person.
///
/// # Errors
/// [`StoreError::Duplicate`] if the council has a person with this reference, or any database error.
pub async fn person_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    person: &Person,
) -> Result<(), StoreError> {
    let row = PersonRow::of(council, person)?;
    on!(tx, execute(Prepared(diesel::insert_into(people::table).values(&row))))?;
    Ok(())
}

/// Returns the person with this id.
pub async fn person_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: PersonId,
) -> Result<Option<Person>, StoreError> {
    let row = row_by_id!(conn, people, PersonRow, council, id);
    row.map(Person::try_from).transpose()
}

/// Returns the people with these ids or references, in no particular order.
pub async fn person_list_known(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[PersonId],
    references: &[String],
) -> Result<Vec<Person>, StoreError> {
    if ids.is_empty() && references.is_empty() {
        return Ok(Vec::new());
    }
    let rows: Vec<PersonRow> = on!(
        conn,
        load(
            people::table
                .filter(people::council.eq(council.as_str()))
                .filter(people::id.eq_any(ids).or(people::reference.eq_any(references)))
                .select(PersonRow::as_select())
        )
    )?;
    rows.into_iter().map(Person::try_from).collect()
}

/// Updates a person if its `version` is still the stored one. Returns it with its new version, or `None` if another
/// request changed it first.
///
/// # Errors
/// [`StoreError::Duplicate`] if another person has the new reference, or any database error.
pub async fn person_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    person: Person,
) -> Result<Option<Person>, StoreError> {
    let kept = keep_changed!(tx, people, council, person => PersonRow::of(council, &person)?);
    Ok(kept)
}

/// Lists people in the order of their names.
pub async fn person_list(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &PersonFilter,
    last: Option<&PersonCursor>,
    limit: i64,
) -> Result<Vec<Person>, StoreError> {
    use people::dsl;
    let kind: Vec<&str> = filter.kind.iter().map(|kind| kind.as_str()).collect();
    let rows: Vec<PersonRow> = on!(
        conn,
        load({
            let mut query = dsl::people
                .filter(dsl::council.eq(council.as_str()))
                .order((dsl::name_key.asc(), dsl::id.asc()))
                .select(PersonRow::as_select())
                .limit(limit)
                .into_boxed::<Db>();
            if let Some(reference) = &filter.reference {
                query = query.filter(dsl::reference.eq(reference));
            }
            if !kind.is_empty() {
                query = query.filter(dsl::kind.eq_any(&kind));
            }
            if !filter.team.is_empty() {
                query = query.filter(dsl::team.eq_any(&filter.team));
            }
            if let Some(day) = filter.active_on {
                query = query.filter(dsl::left_on.is_null().or(dsl::left_on.ge(day)));
            }
            if let Some((name, id)) = last {
                query = query.filter(after((dsl::name_key, dsl::id), (name, id)));
            }
            query
        })
    )?;
    rows.into_iter().map(Person::try_from).collect()
}

impl PersonRow {
    fn of(council: &CouncilCode, person: &Person) -> Result<Self, StoreError> {
        Ok(Self {
            council: council.to_string(),
            id: person.id,
            reference: person.reference.clone(),
            name: person.name.clone(),
            name_key: folded(Some(&person.name)),
            kind: person.kind.as_str().to_owned(),
            roles: Document::of(&person.roles)?,
            team: person.team.clone(),
            email: person.email.clone(),
            phone: person.phone.clone(),
            note: person.note.clone(),
            left_on: person.left_on,
            version: person.version,
            created_at: Moment::new(person.created_at),
            updated_at: Moment::new(person.updated_at),
            external_refs: Document::of(&person.external_refs)?,
        })
    }
}

impl TryFrom<PersonRow> for Person {
    type Error = StoreError;

    fn try_from(row: PersonRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            reference: row.reference,
            name: row.name,
            kind: PersonKind::from_code(&row.kind)
                .ok_or(StoreError::Corrupt("the kind of a person"))?,
            roles: row.roles.read()?,
            team: row.team,
            email: row.email,
            phone: row.phone,
            note: row.note,
            left_on: row.left_on,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
            external_refs: row.external_refs.read()?,
        })
    }
}

//! Stores people: members of staff, carers and others.
//!
//! Table `people`. The reference is unique within the council. Names are stored twice: as written, and folded for sorting.

use diesel::prelude::*;
use permanence_cases::store::folded;
use permanence_core::CouncilCode;
use permanence_core::identifier;
use permanence_service::spelled_like;
use permanence_store::ids::PersonId;
use permanence_store::keyset::after;
use permanence_store::schema::people;
use permanence_store::{ALL_ROWS, Conn, Filters as _, StoreError, code_fields, load, row};

use super::record::{Person, PersonCursor, PersonFilter, PersonKind};

row! {
    Person in people {
        key { id }
        fields {
            reference, name, kind, roles, team, email, phone, note, left_on, version, created_at,
            updated_at, external_refs, daily_summary, covered_by, covered_until, covered_from,
            earlier_covers,
        }
        write |person| { name_key: folded(Some(&person.name)) }
    }
    create person_create_in_txn;
    get person_get(PersonId);
    update person_update_in_txn;
}

code_fields!(PersonKind);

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
    load!(conn, {
        let of_council = people::table.filter(people::council.eq(council.as_str()));
        let all = of_council.select(Person::as_select()).into_boxed::<Db>();
        // With an empty list beside `OR`, SQLite reads all of the council's people.
        match (ids, references) {
            (_, []) => all.filter(people::id.eq_any(ids)),
            ([], _) => all.filter(people::reference.eq_any(references)),
            _ => all.filter(people::id.eq_any(ids).or(people::reference.eq_any(references))),
        }
    })
}

/// The person with this reference, and those for whom they may cover.
pub(crate) async fn person_list_with_covered(
    conn: &mut Conn,
    council: &CouncilCode,
    reference: &str,
) -> Result<Vec<Person>, StoreError> {
    let of_council = people::table.filter(people::council.eq(council.as_str()));
    let own = people::reference.eq(reference).or(people::covered_by.eq(reference));
    let own = own.or(people::earlier_covers.is_not_null());
    load!(conn, of_council.filter(own).select(Person::as_select()))
}

/// The members of staff with this folded name.
pub(super) async fn staff_with_name(
    conn: &mut Conn,
    council: &CouncilCode,
    name: &str,
) -> Result<Vec<Person>, StoreError> {
    let staff = people::table
        .filter(people::council.eq(council.as_str()))
        .filter(people::kind.eq(PersonKind::Staff.as_str()));
    load!(conn, staff.filter(people::name_key.eq(name)).select(Person::as_select()))
}

/// The person who has this reference, with any padding.
pub(crate) async fn person_find_by_reference(
    conn: &mut Conn,
    council: &CouncilCode,
    reference: &str,
) -> Result<Option<Person>, StoreError> {
    let filter = PersonFilter { reference: Some(reference.to_owned()), ..PersonFilter::default() };
    let alike = person_list(conn, council, &filter, None, ALL_ROWS).await?;
    Ok(identifier::closest(reference, alike, |it| it.reference.as_deref().unwrap_or_default()))
}

pub async fn person_list(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &PersonFilter,
    last: Option<&PersonCursor>,
    limit: i64,
) -> Result<Vec<Person>, StoreError> {
    use people::dsl;
    let kind: Vec<&str> = filter.kind.iter().map(|kind| kind.as_str()).collect();
    load!(
        conn,
        dsl::people
            .filter(dsl::council.eq(council.as_str()))
            .order((dsl::name_key.asc(), dsl::id.asc()))
            .select(Person::as_select())
            .limit(limit)
            .into_boxed::<Db>()
            .filter_some(filter.reference.as_ref(), |it| {
                spelled_like!(dsl::reference.assume_not_null(), it, identifier::id(it))
            })
            .filter_if(!kind.is_empty(), dsl::kind.eq_any(&kind))
            .filter_if(!filter.team.is_empty(), dsl::team.eq_any(&filter.team))
            .filter_some(filter.active_on, |day| dsl::left_on.is_null().or(dsl::left_on.ge(day)))
            .filter_some(last, |(name, id)| after((dsl::name_key, dsl::id), (name, id)))
    )
}

//! Reads who the users of a council are.

use std::collections::BTreeSet;

use chrono::{NaiveDate, TimeDelta};
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_service::external::record::ExternalRef;
use permanence_service::rights::Role;
use permanence_store::ids::{CaseId, PersonId};
use permanence_store::schema::{audit_events, cases, people};
use permanence_store::{Conn, Document, Moment, StoreError, load};

use crate::record::CaseStatus;

/// A recorded person with a user id.
pub(crate) struct User {
    pub(crate) id: String,
    /// Their name, their email address and their other ids.
    pub(crate) names: Vec<String>,
    pub(crate) left_on: Option<NaiveDate>,
}

pub(crate) async fn users(conn: &mut Conn, council: &CouncilCode) -> Result<Vec<User>, StoreError> {
    type Row = (String, PersonId, String, Option<String>, Document, Option<NaiveDate>);
    use people::dsl;
    let all = dsl::people
        .filter(dsl::council.eq(council.as_str()))
        .filter(dsl::reference.is_not_null())
        .filter(dsl::kind.ne("carer"))
        .select((
            dsl::reference.assume_not_null(),
            dsl::id,
            dsl::name,
            dsl::email,
            dsl::external_refs,
            dsl::left_on,
        ));
    let (rows, mut users): (Vec<Row>, _) = (load!(conn, all)?, Vec::new());
    for (id, record, name, email, Document(refs), left_on) in rows {
        let refs = serde_json::from_value::<Vec<ExternalRef>>(refs)?.into_iter().map(|it| it.id);
        let names = refs.chain(email).chain([name, record.to_string()]).collect();
        users.push(User { id, names, left_on });
    }
    Ok(users)
}

/// Whether the audit log has a request of this user.
pub(crate) async fn has_worked(
    conn: &mut Conn,
    council: &CouncilCode,
    id: &str,
) -> Result<bool, StoreError> {
    let own = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::actor.eq(id));
    let found: Vec<i64> = load!(conn, own.select(audit_events::seq).limit(1))?;
    Ok(!found.is_empty())
}

/// A role that a user has not used for this long before their last request no longer counts.
const IN_USE: TimeDelta = TimeDelta::days(28);

/// The roles of a user's last weeks of work. The number and the order of their requests make no difference.
pub async fn roles_used(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
) -> Result<Vec<Role>, StoreError> {
    use audit_events::dsl;
    let own = || {
        dsl::audit_events.filter(dsl::council.eq(council.as_str())).filter(dsl::actor.eq(person))
    };
    let last: Vec<Moment> =
        load!(conn, own().order(dsl::seq.desc()).select(dsl::occurred_at).limit(1))?;
    let Some(since) = last.into_iter().next().map(|it| Moment::new(it.utc() - IN_USE)) else {
        return Ok(Vec::new());
    };
    let older: Vec<i64> = load!(
        conn,
        own().filter(dsl::occurred_at.lt(since)).order(dsl::seq.desc()).select(dsl::seq).limit(1)
    )?;
    let after = older.into_iter().next().unwrap_or_default();
    let roles: Vec<Option<String>> =
        load!(conn, own().filter(dsl::seq.gt(after)).select(dsl::actor_role).distinct())?;
    Ok(roles.iter().flatten().filter_map(|it| Role::parse(it)).collect())
}

/// What the record of a user says about their work.
pub(crate) struct Staff {
    pub(crate) roles: Vec<Role>,
    pub(crate) team: Option<String>,
    pub(crate) left_on: Option<NaiveDate>,
}

pub(crate) async fn staff_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: &str,
) -> Result<Option<Staff>, StoreError> {
    let own =
        people::table.filter(people::council.eq(council.as_str())).filter(people::reference.eq(id));
    let rows: Vec<(Document, Option<String>, Option<NaiveDate>)> =
        load!(conn, own.select((people::roles, people::team, people::left_on)))?;
    Ok(rows.into_iter().next().map(|(Document(roles), team, left_on)| {
        let codes = roles.as_array().into_iter().flatten();
        let roles = codes.filter_map(|it| Role::parse(it.as_str()?)).collect();
        Staff { roles, team, left_on }
    }))
}

/// Whether the council has recorded any member of staff.
pub(crate) async fn has_staff(conn: &mut Conn, council: &CouncilCode) -> Result<bool, StoreError> {
    let all =
        people::table.filter(people::council.eq(council.as_str())).filter(people::kind.eq("staff"));
    let found: Vec<PersonId> = load!(conn, all.select(people::id).limit(1))?;
    Ok(!found.is_empty())
}

/// The council's teams, unless a person or an open case that is not hidden has this one.
pub(crate) async fn teams_without(
    conn: &mut Conn,
    council: &CouncilCode,
    hidden: &[CaseId],
    team: &str,
) -> Result<Option<BTreeSet<String>>, StoreError> {
    let of_cases = || {
        cases::table
            .filter(cases::council.eq(council.as_str()))
            .filter(cases::status.eq(CaseStatus::Open.as_str()))
            .filter(cases::id.ne_all(hidden))
            .select(cases::team)
    };
    let same: Vec<Option<String>> = load!(conn, of_cases().filter(cases::team.eq(team)).limit(1))?;
    if !same.is_empty() {
        return Ok(None);
    }
    let of_people = people::table.filter(people::council.eq(council.as_str())).select(people::team);
    let all: Vec<Option<String>> = load!(conn, of_cases().union(of_people))?;
    let all: BTreeSet<String> = all.into_iter().flatten().collect();
    Ok((!all.contains(team)).then_some(all))
}

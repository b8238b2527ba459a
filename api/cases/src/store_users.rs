//! Reads who the users of a council are.

use chrono::NaiveDate;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_service::external::record::ExternalRef;
use permanence_store::ids::PersonId;
use permanence_store::schema::{audit_events, people};
use permanence_store::{Conn, Document, StoreError, load};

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

/// The team in a person's record.
pub(crate) async fn team_of(
    conn: &mut Conn,
    council: &CouncilCode,
    id: &str,
) -> Result<Option<String>, StoreError> {
    let own =
        people::table.filter(people::council.eq(council.as_str())).filter(people::reference.eq(id));
    let teams: Vec<Option<String>> = load!(conn, own.select(people::team))?;
    Ok(teams.into_iter().flatten().next())
}

//! Reads the posts that a council has recorded for a person.

use chrono::NaiveDate;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::schema::{panel_members, people};
use permanence_store::{Conn, Document, StoreError, load_together};

/// The roles in the person's record, and their current appointments.
pub(crate) async fn posts_of_person(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    today: NaiveDate,
) -> Result<Vec<String>, StoreError> {
    load_together! { conn;
        records: (Document,) = people::table
            .filter(people::council.eq(council.as_str()))
            .filter(people::reference.eq(person))
            .select((people::roles,));
        terms: (String,) = panel_members::table
            .filter(panel_members::council.eq(council.as_str()))
            .filter(panel_members::person_ref.eq(person))
            .filter(panel_members::from_on.le(today))
            .filter(panel_members::to_on.is_null().or(panel_members::to_on.ge(today)))
            .select((panel_members::role,));
    }
    let mut posts: Vec<String> = terms.into_iter().map(|(role,)| role).collect();
    for (roles,) in records {
        posts.extend(serde_json::from_value::<Vec<String>>(roles.0)?);
    }
    Ok(posts)
}

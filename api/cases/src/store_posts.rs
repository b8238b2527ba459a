//! Reads the posts that a council has recorded for a person.

use chrono::NaiveDate;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::schema::{panel_members, people};
use permanence_store::{Conn, Document, StoreError, load_together};

/// A post that a person holds.
pub(crate) struct RecordedPost {
    pub(crate) post: String,
    /// The panel of an appointment.
    pub(crate) panel: Option<String>,
}

/// The roles in the person's record, and their current appointments. A person who has left is refused before this is read.
pub(crate) async fn posts_of_person(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    today: NaiveDate,
) -> Result<Vec<RecordedPost>, StoreError> {
    load_together! { conn;
        records: (Document,) = people::table
            .filter(people::council.eq(council.as_str()))
            .filter(people::reference.eq(person))
            .select((people::roles,));
        terms: (String, String) = panel_members::table
            .filter(panel_members::council.eq(council.as_str()))
            .filter(panel_members::person_ref.eq(person))
            .filter(panel_members::from_on.le(today))
            .filter(panel_members::to_on.is_null().or(panel_members::to_on.ge(today)))
            .select((panel_members::role, panel_members::panel));
    }
    let appointed =
        terms.into_iter().map(|(post, panel)| RecordedPost { post, panel: Some(panel) });
    let mut posts: Vec<RecordedPost> = appointed.collect();
    for (roles,) in records {
        let roles: Vec<String> = serde_json::from_value(roles.0)?;
        posts.extend(roles.into_iter().map(|post| RecordedPost { post, panel: None }));
    }
    Ok(posts)
}

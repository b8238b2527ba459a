//! The queries for erasing a person: loads their own records, and searches the audit log for mentions of them.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_panel::calendars::record::CalendarFeed;
use permanence_panel::people::store::person_get;
use permanence_store::ids::AnyId;
use permanence_store::schema::{audit_events, calendar_feeds};
use permanence_store::{Conn, StoreError, load};

use super::piece::{About, Piece};
use super::store_records::piece;
use crate::tables::Table;
use crate::tables::store::stored;

/// Number of rows in one read.
const PAGE: i64 = 500;

/// A row of the audit log.
#[derive(Queryable)]
pub(super) struct Mention {
    pub seq: i64,
    pub kind: String,
    pub id: Option<AnyId>,
    pub document: Option<String>,
    pub why: Option<String>,
}

/// A person and their calendars; nothing if the person does not exist.
pub(super) async fn pieces_of_person(
    conn: &mut Conn,
    council: &CouncilCode,
    id: AnyId,
) -> Result<Vec<Piece>, StoreError> {
    let person = person_get(conn, council, (*id.as_uuid()).into()).await?;
    let feeds = calendar_feeds::table
        .filter(calendar_feeds::council.eq(council.as_str()))
        .filter(calendar_feeds::person_id.eq(id));
    let feeds: Vec<CalendarFeed> = load!(conn, feeds.select(CalendarFeed::as_select()))?;
    let feeds = feeds.iter().map(|it| (Table::CalendarFeeds, stored(it)));
    let all = person.iter().map(|it| (Table::People, stored(it))).chain(feeds);
    all.map(|(table, record)| Ok(piece(table, About::Child, record?))).collect()
}

/// The next page of audit events that may contain one of these texts.
pub(super) async fn mentions(
    conn: &mut Conn,
    council: &CouncilCode,
    texts: &[String],
    after: i64,
) -> Result<Vec<Mention>, StoreError> {
    use audit_events::dsl;
    load!(conn, {
        let columns = (dsl::seq, dsl::subject_kind, dsl::subject_id, dsl::document, dsl::why);
        let mut query = dsl::audit_events.select(columns).into_boxed::<Db>();
        // A backslash becomes a wildcard, because PostgreSQL reads it as an escape and SQLite does not.
        for part in texts.iter().map(|text| format!("%{}%", text.replace('\\', "_"))) {
            query = query.or_filter(dsl::document.like(part.clone()).or(dsl::why.like(part)));
        }
        let changes =
            query.filter(dsl::council.eq(council.as_str())).filter(dsl::document.is_not_null());
        changes.filter(dsl::seq.gt(after)).order(dsl::seq).limit(PAGE)
    })
}

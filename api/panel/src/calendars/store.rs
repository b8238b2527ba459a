//! Stores calendar feeds.
//!
//! Table `calendar_feeds`. It contains a hash of the key in the address, so the table gives no access to a calendar.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::columns::code;
use permanence_store::ids::{AnyId, CalendarFeedId, PersonId};
use permanence_store::schema::calendar_feeds;
use permanence_store::{Conn, Filters as _, StoreError, load, on, page_by_id, row};

use super::record::{CalendarFeed, CalendarOf};

row! {
    CalendarFeed in calendar_feeds {
        key { id }
        fields { key_hash, description, created_by, revoked_at, version, created_at, updated_at }
        write |feed| { panel: feed.of.panel(), person_id: feed.of.person().map(PersonId::untyped) }
        read { of: calendar_of(panel, person_id)? }
    }
    create calendar_feed_create_in_txn;
    get calendar_feed_get(CalendarFeedId);
    update calendar_feed_update_in_txn;
}

fn calendar_of(panel: Option<String>, person: Option<AnyId>) -> Result<CalendarOf, StoreError> {
    let person = person.map(|id| CalendarOf::Person(PersonId::from(*id.as_uuid())));
    let of = panel.map(code).transpose()?.map(CalendarOf::Panel).or(person);
    of.ok_or(StoreError::Corrupt("a calendar has neither a panel nor a person"))
}

/// Returns the feed whose address has the key with this hash.
pub async fn calendar_feed_find(
    conn: &mut Conn,
    council: &CouncilCode,
    key_hash: &[u8],
) -> Result<Option<CalendarFeed>, StoreError> {
    let found = calendar_feeds::table
        .filter(calendar_feeds::council.eq(council.as_str()))
        .filter(calendar_feeds::key_hash.eq(key_hash));
    Ok(on!(conn, get_result(found.select(CalendarFeed::as_select()))).optional()?)
}

/// Lists feeds in the order of their creation.
pub async fn calendar_feed_list(
    conn: &mut Conn,
    council: &CouncilCode,
    created_by: Option<&str>,
    after: Option<CalendarFeedId>,
    limit: i64,
) -> Result<Vec<CalendarFeed>, StoreError> {
    load!(
        conn,
        page_by_id!(calendar_feeds, CalendarFeed, council, after, limit)
            .filter_some(created_by, |creator| calendar_feeds::created_by.eq(creator))
    )
}

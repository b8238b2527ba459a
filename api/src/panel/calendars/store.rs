//! Stores calendar feeds.
//!
//! Table `calendar_feeds`. It contains a hash of the key in the address, so the table gives no access to a calendar.

use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use super::record::{CalendarFeed, CalendarOf};
use crate::store::columns::code;
use crate::store::conn::on;
use crate::store::ids::{CalendarFeedId, PersonId};
use crate::store::keyed::{keep_changed, page_by_id, row_by_id};
use crate::store::prepared::Prepared;
use crate::store::schema::calendar_feeds;
use crate::store::{Conn, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = calendar_feeds, treat_none_as_null = true, primary_key(council, id))]
struct FeedRow {
    council: String,
    id: CalendarFeedId,
    key_hash: Vec<u8>,
    panel: Option<String>,
    person_id: Option<PersonId>,
    description: Option<String>,
    created_by: String,
    revoked_at: Option<Moment>,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
}

/// Inserts a new feed.
pub async fn calendar_feed_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    feed: &CalendarFeed,
) -> Result<(), StoreError> {
    let row = FeedRow::of(council, feed);
    on!(tx, execute(Prepared(diesel::insert_into(calendar_feeds::table).values(&row))))?;
    Ok(())
}

/// Returns the feed with this id.
pub async fn calendar_feed_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CalendarFeedId,
) -> Result<Option<CalendarFeed>, StoreError> {
    let row = row_by_id!(conn, calendar_feeds, FeedRow, council, id);
    row.map(CalendarFeed::try_from).transpose()
}

/// Returns the feed whose address has the key with this hash.
pub async fn calendar_feed_find(
    conn: &mut Conn,
    council: &CouncilCode,
    key_hash: &[u8],
) -> Result<Option<CalendarFeed>, StoreError> {
    let row: Option<FeedRow> = on!(
        conn,
        get_result(
            calendar_feeds::table
                .filter(calendar_feeds::council.eq(council.as_str()))
                .filter(calendar_feeds::key_hash.eq(key_hash))
                .select(FeedRow::as_select())
        )
    )
    .optional()?;
    row.map(CalendarFeed::try_from).transpose()
}

/// Updates a feed if its `version` is still the stored one. Returns it with its new version, or `None` if another request
/// changed it first.
pub async fn calendar_feed_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    feed: CalendarFeed,
) -> Result<Option<CalendarFeed>, StoreError> {
    let kept = keep_changed!(tx, calendar_feeds, council, feed => FeedRow::of(council, &feed));
    Ok(kept)
}

/// Lists feeds in the order of their creation.
pub async fn calendar_feed_list(
    conn: &mut Conn,
    council: &CouncilCode,
    created_by: Option<&str>,
    after: Option<CalendarFeedId>,
    limit: i64,
) -> Result<Vec<CalendarFeed>, StoreError> {
    let rows: Vec<FeedRow> = on!(
        conn,
        load({
            let mut query = page_by_id!(calendar_feeds, FeedRow, council, after, limit);
            if let Some(created_by) = created_by {
                query = query.filter(calendar_feeds::created_by.eq(created_by));
            }
            query
        })
    )?;
    rows.into_iter().map(CalendarFeed::try_from).collect()
}

impl FeedRow {
    fn of(council: &CouncilCode, feed: &CalendarFeed) -> Self {
        let (panel, person_id) = match &feed.of {
            CalendarOf::Panel(panel) => (Some(panel.to_string()), None),
            CalendarOf::Person(id) => (None, Some(*id)),
        };
        Self {
            council: council.to_string(),
            id: feed.id,
            key_hash: feed.key_hash.clone(),
            panel,
            person_id,
            description: feed.description.clone(),
            created_by: feed.created_by.clone(),
            revoked_at: feed.revoked_at.map(Moment::new),
            version: feed.version,
            created_at: Moment::new(feed.created_at),
            updated_at: Moment::new(feed.updated_at),
        }
    }
}

impl TryFrom<FeedRow> for CalendarFeed {
    type Error = StoreError;

    fn try_from(row: FeedRow) -> Result<Self, StoreError> {
        let panel = row.panel.map(code).transpose()?.map(CalendarOf::Panel);
        let of = panel.or(row.person_id.map(CalendarOf::Person));
        Ok(Self {
            id: row.id,
            key_hash: row.key_hash,
            of: of.ok_or(StoreError::Corrupt("a calendar has neither a panel nor a person"))?,
            description: row.description,
            created_by: row.created_by,
            revoked_at: row.revoked_at.map(Moment::utc),
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
        })
    }
}

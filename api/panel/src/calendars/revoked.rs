//! Copies each revocation of a calendar feed to the destruction log, a file outside the database.
//! Restoring an old backup therefore cannot make a revoked address work again.

use permanence_core::CouncilCode;
use permanence_service::destruction_log::LogFile;
use permanence_service::{ServiceError, Services, Unit};
use permanence_store::ids::CalendarFeedId;
use permanence_store::{ALL_ROWS, Conn, Store, StoreError};
use serde::{Deserialize, Serialize};

use super::record::CalendarFeed;
use super::store::{calendar_feed_get, calendar_feed_list};

/// A line of the log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct RevokedCalendar {
    pub council: CouncilCode,
    pub revokes_calendar: CalendarFeedId,
}

async fn feeds(store: &Store, council: &CouncilCode) -> Result<Vec<CalendarFeed>, StoreError> {
    store
        .read(async |conn: &mut Conn| calendar_feed_list(conn, council, None, None, ALL_ROWS).await)
        .await
}

/// A log line for each feed that is revoked in the database and is not among `known`.
pub async fn lines_beyond(
    store: &Store,
    council: &CouncilCode,
    known: &[RevokedCalendar],
) -> Result<Vec<RevokedCalendar>, StoreError> {
    let revoked = feeds(store, council).await?.into_iter().filter(|it| it.revoked_at.is_some());
    let lines =
        revoked.map(|it| RevokedCalendar { council: council.clone(), revokes_calendar: it.id });
    Ok(lines.filter(|it| !known.contains(it)).collect())
}

/// Those of the given feeds that exist in the database and are not revoked there.
pub async fn still_working(
    store: &Store,
    council: &CouncilCode,
    ids: &[CalendarFeedId],
) -> Result<Vec<CalendarFeedId>, StoreError> {
    let working = feeds(store, council).await?.into_iter().filter(|it| it.revoked_at.is_none());
    Ok(working.map(|it| it.id).filter(|it| ids.contains(it)).collect())
}

/// Revokes a feed that a restore has brought back.
pub async fn revoke_again(unit: &mut Unit<'_>, id: CalendarFeedId) -> Result<(), ServiceError> {
    let found = calendar_feed_get(unit.tx, unit.council, id).await?;
    if let Some(feed) = found.filter(|it| it.revoked_at.is_none()) {
        unit.update(CalendarFeed { revoked_at: Some(unit.now), ..feed }, None).await?;
    }
    Ok(())
}

/// Adds a revocation to the log.
/// The revocation is already committed, so a failure only raises an alert, and the server tries again later.
pub(super) async fn log(services: &Services, council: &CouncilCode, id: CalendarFeedId) {
    let Some(folder) = services.log_folder(council) else { return };
    let line = [RevokedCalendar { council: council.clone(), revokes_calendar: id }];
    let added = async { LogFile::read(folder, council)?.add(&services.store, &line).await };
    if added.await.is_err() {
        services.logs.with(council, |it| it.alerts.is_failing = true);
    }
}

//! Ends a council's data feed, that is, its regular SSD extracts and syncs.
//!
//! The end is stored as an import without files.
//! It thereby becomes part of the coverage that every list reads, and can be undone like any import.

use chrono::NaiveDate;
use permanence_core::care::FactSource;
use permanence_returns::format::Table;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::StoreError;
use permanence_store::ids::ImportId;
use permanence_store::source_days::source_days;
use serde::Deserialize as _;
use serde_json::json;

use crate::progress::Progress;
use crate::record::{Import, ImportStatus};
use crate::service::ImportResult;
use crate::store::{import_coverage, import_last_progress, import_list};

/// The `kind` of the import that records the end of a feed.
pub(crate) const FEED_END: &str = "feed_end";

/// Ends the feed, and returns the last day of its data. Nothing is stored if the council has no feed, or has ended it already.
///
/// # Errors
/// [`ServiceError::Conflict`] while an import is under way, because its coverage would be lost.
pub(super) async fn end(
    services: &Services,
    caller: &Caller,
    reason: String,
) -> Result<Option<NaiveDate>, ServiceError> {
    if reason.trim().is_empty() {
        return Err(ServiceError::invalid("/reason", "required", "Say why the feed ends."));
    }
    let ended = services.work(caller).write(async move |unit| {
        let open = [ImportStatus::Queued, ImportStatus::Running];
        if !import_list(unit.tx, unit.council, None, &open, None, 1).await?.is_empty() {
            let message = "An import has not ended yet. End the feed afterwards.";
            return Err(ServiceError::Conflict(message.to_owned()));
        }
        let systems = source_days(unit.tx, unit.council).await?.systems;
        let mut coverage = import_coverage(unit.tx, unit.council).await?;
        let is_ssd =
            |name: &str| Table::named(name).is_some_and(|it| it.source() == FactSource::Ssd);
        let of_ssd = coverage.tables.iter().filter(|(name, _)| is_ssd(name)).map(|(_, it)| it.to);
        let last_day = systems.into_iter().filter_map(|(_, day)| day).chain(of_ssd).max();
        if last_day <= coverage.feed_ends_on {
            return Ok(last_day);
        }
        coverage.feed_ends_on = last_day;
        // The next import reads these two values from the latest one, so they are carried over.
        let last = import_last_progress(unit.tx, unit.council).await?;
        let last = last.map(Progress::deserialize).transpose().map_err(StoreError::from)?;
        let Progress { last_extract, lists, .. } = last.unwrap_or_default();
        let import = Import {
            id: ImportId::generate(),
            kind: FEED_END.to_owned(),
            status: ImportStatus::Succeeded,
            dry_run: false,
            content_hash: String::new(),
            files: Vec::new(),
            progress: Progress { last_extract, lists, ..Progress::default() }.finished(true),
            result: json!(ImportResult { coverage, ..ImportResult::default() }),
            problem: None,
            created_by: unit.caller.actor.id.clone(),
            version: 1,
            created_at: unit.now,
            updated_at: unit.now,
            finished_at: Some(unit.now),
        };
        unit.create(&import, Some(reason)).await?;
        Ok(last_day)
    });
    ended.await
}

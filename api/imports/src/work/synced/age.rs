//! Detects a sync whose data is older than what is stored for a child. Applying it would undo what has happened since.

use chrono::NaiveDate;
use permanence_cases::care_events::history::{EPISODE, history};
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::imported::{Imported, Synced};
use permanence_cases::store_synced::SyncDays;
use permanence_core::care::{Coverage, SourceState};

use super::Loss;
use super::lookup::ExternalIds;
use crate::sync::record::{SentChild, SyncIssue, SyncRequest};
use crate::work::stored::StoredRecords;

/// The error for data that is older than the system's last sync of the child, or than the data of a source that has replaced that system.
pub(super) fn refusal(sent: &SyncRequest, last: &Synced, days: &SyncDays) -> Option<SyncIssue> {
    let (day, own) =
        (sent.extracted_on?, days.get(&sent.system).copied().max(last.partly_used_on)?);
    let is_behind = days.values().any(|other| (*other - day).num_days() > SourceState::MARGIN);
    let is_older = day < own || (last.has_stopped && (day == own || is_behind));
    let message = "The server has newer data about this child, so nothing was changed.";
    is_older.then(|| SyncIssue::refusal("extract_older", "extractedOn", message))
}

/// Whether all episodes and reviews that matter were used, so that the history is known up to the day of the extract.
pub(super) fn is_whole(given: &SentChild) -> bool {
    !given.is_in_doubt() && given.held.iter().all(|loss| matches!(loss, Loss::Member(_)))
}

/// Detects stale data in a request without `extractedOn`: it lacks the child's latest stored time in care altogether.
/// Returns the first day of that time in care.
pub(super) fn taken_back(
    sent: &SyncRequest,
    given: &SentChild,
    ids: &ExternalIds,
    stored: &StoredRecords,
) -> Option<NaiveDate> {
    let is_unread = given.lacks(EPISODE) || given.is_in_doubt() || !given.held.is_empty();
    // A child without any episodes is not stale data: that is how a system removes a child entered by mistake.
    // The weekly list then asks about the case.
    let has_episodes = given.events.iter().any(|(_, it)| it.kind.as_str() == EPISODE);
    if sent.extracted_on.is_some() || sent.confirm || is_unread || !has_episodes {
        return None;
    }
    let own = stored.events.iter().filter(|it| it.kind == EPISODE && it.withdrawn_on.is_none());
    let is_of_predecessor = |event: &CareEvent| {
        stored
            .sync_days
            .keys()
            .any(|it| event.id_in(it).is_some() && is_behind(it, sent, &stored.sync_days))
    };
    let has_own = own.clone().any(|it| it.is_synced_under(&ids.own));
    let own = own.filter(|it| it.is_synced_under(&ids.own) || (!has_own && is_of_predecessor(it)));
    let time = SourceState::of_history(
        &history(None, own.clone(), Coverage::default()).0,
        sent.day,
        sent.day,
    );
    let since =
        time.since.filter(|_| time.state.may_be_in_care() || time.state.left_on().is_some())?;
    let mut episodes = given.events.iter().filter(|(_, it)| it.kind.as_str() == EPISODE);
    let is_of_it = |id: &str| {
        own.clone().any(|it| it.started_on >= Some(since) && it.id_in(&sent.system) == Some(id))
    };
    let is_sent = episodes.any(|(id, it)| {
        is_of_it(id) || it.started_on >= Some(since) || it.ended_on.is_some_and(|end| end > since)
    });
    // An earlier episode that is open may be the same time in care with a corrected first day.
    let is_known = |id: &str| own.clone().any(|it| it.id_in(&sent.system) == Some(id));
    let is_corrected = given
        .events
        .iter()
        .any(|(id, it)| it.kind.as_str() == EPISODE && it.ended_on.is_none() && !is_known(id));
    (!is_sent && !is_corrected).then_some(since)
}

/// Marks each other system that sent the child's episodes as stopped, if its last sync is well before this one.
pub(super) fn succeed(imported: &mut Imported, sent: &SyncRequest, days: &SyncDays) {
    for (system, last) in &mut imported.synced {
        last.has_stopped |= is_behind(system, sent, days) && last.has_episodes;
    }
}

/// Whether this is another system, and its last extract is well before this one.
fn is_behind(system: &str, sent: &SyncRequest, days: &SyncDays) -> bool {
    system != sent.system
        && days.get(system).is_some_and(|on| (sent.day - *on).num_days() > SourceState::MARGIN)
}

//! Stores tracker entries: section, date of joining, content, feedback and moves.
//!
//! Table `tracker_entries`. A child is in one section of a tracker at a time; entries of children who have left are
//! kept.

use diesel::prelude::*;
use permanence_core::{Code, CouncilCode};
use permanence_service::judged_by::JudgedBy;
use permanence_store::ids::{CaseId, TrackerEntryId};
use permanence_store::schema::tracker_entries;
use permanence_store::{
    CaseScope, Conn, Filters as _, StoreError, load, of_cases, page_by_id, row, within_scope,
};

use super::record::{EntryFilter, TrackerEntry};

row! {
    TrackerEntry in tracker_entries {
        key { id }
        fields {
            tracker, section, lead, case_id, joined_on, added_by, left_on, content, feedback, moves,
            version, created_at, updated_at,
        }
        write |entry| {
            edition: entry.judged_by.edition.clone(),
            plugin_id: entry.judged_by.plugin_id.clone(),
            plugin_version: entry.judged_by.plugin_version.clone(),
            plugin_digest: entry.judged_by.plugin_digest.clone(),
        }
        read { judged_by: JudgedBy { edition, plugin_id, plugin_version, plugin_digest } }
    }
    create tracker_entry_create_in_txn;
    get tracker_entry_get(TrackerEntryId);
    update tracker_entry_update_in_txn;
}

/// Lists entries for cases within the scope, oldest first.
pub async fn tracker_entry_list(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    filter: &EntryFilter,
    after: Option<TrackerEntryId>,
    limit: i64,
) -> Result<Vec<TrackerEntry>, StoreError> {
    use tracker_entries::dsl;
    let sections: Vec<&str> = filter.sections.iter().map(Code::as_str).collect();
    load!(conn, {
        let mut query = page_by_id!(tracker_entries, TrackerEntry, council, after, limit);
        within_scope!(query, council, scope, case: dsl::case_id);
        query
            .filter_some(filter.tracker.as_ref(), |code| dsl::tracker.eq(code.as_str()))
            .filter_if(!sections.is_empty(), dsl::section.eq_any(&sections))
            .filter_some(filter.case_id, |id| dsl::case_id.eq(id))
            .filter_if(!filter.left, dsl::left_on.is_null())
    })
}

/// All entries of these cases, also those of children who have left; for each case, oldest first.
pub(crate) async fn tracker_entries_of_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<TrackerEntry>, StoreError> {
    let mut entries: Vec<TrackerEntry> = of_cases!(
        conn,
        council,
        cases,
        tracker_entries,
        tracker_entries::table.select(TrackerEntry::as_select())
    );
    entries.sort_by_key(|it| it.id);
    Ok(entries)
}

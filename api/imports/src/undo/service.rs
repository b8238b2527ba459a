//! Accepts a request to undo an import, after checking that nothing depends on the import. `work` then restores the records.
//!
//! - Imports are undone in reverse order, latest first, because each was compared with the records left by the ones before it.
//! - A record that has changed since blocks the undo, unless its content is the same as the import left it.
//! - A case created by the import cannot be undone while other records need it, such as bookings, decisions and forms.
//!   Withdrawn records and facts do not block.
//! - Restrictions stay. Only an adoption seal that the import set on an existing case is lifted.

use std::collections::BTreeMap;

use chrono::{DateTime, Utc};
use itertools::Itertools as _;
use permanence_cases::imported::{BLANKED, SOURCE_FACTS};
use permanence_cases::merged::has_left;
use permanence_cases::protections::causes::{RestrictionCause, hidden_only_by};
use permanence_core::contract::code::task::SEAL_CASE;
use permanence_panel::tasks::record::ABOUT_ACCESS;
use permanence_panel::trackers::record::TrackerEntry;
use permanence_service::access::record::Grant;
use permanence_service::audit::kinds::TRACKER_ENTRY;
use permanence_service::{Caller, Fault, JOBS_ACTOR, ServiceError, Services};
use permanence_store::audit::imports::{
    audit_cases_changed_after, audit_cases_of_import, audit_changes_of_cases,
};
use permanence_store::audit::record::{AuditEvent, CaseEvent};
use permanence_store::audit::redaction::REDACTION;
use permanence_store::ids::{CaseId, ImportId};
use permanence_store::{Conn, StoreError};
use serde_json::Value;

use super::record::{ImportUndo, UndoProgress};
use super::store::{import_undo_create_in_txn, import_undo_get, import_undo_update_in_txn};
use crate::record::{Import, ImportStatus};
use crate::service::{ImportWithUndo, with_undo};
use crate::store::import_list;
use crate::sync::record::SYNC;
use crate::tables::history::UNDONE;

/// Number of audit events read at a time.
const EVENTS_AT_ONCE: i64 = 1_000;
/// Maximum number of blocking records listed in the error.
const MAX_OBSTACLES: usize = 20;

/// Accepts a request to undo an import; the worker processes it.
///
/// Repeating the request has no effect, unless it failed: then it resumes where it stopped.
///
/// # Errors
///
/// [`ServiceError::NotFound`] if the council has no import with this id, [`ServiceError::Conflict`] if it has not ended, there
/// is nothing to undo, or one of its cases is hidden from the caller, [`ServiceError::BuiltOn`] if later changes depend on it.
pub async fn undo(
    services: &Services,
    caller: &Caller,
    id: ImportId,
    reason: String,
) -> Result<ImportWithUndo, ServiceError> {
    let now = services.now();
    let found = services.work(caller).list(async move |conn, caller| {
        let ImportWithUndo { import, undo: known } = with_undo(conn, caller, id).await?;
        if known.as_ref().is_none_or(|undo| undo.status == ImportStatus::Failed) {
            may_be_undone(conn, caller, &import, now).await?;
        }
        Ok::<_, ServiceError>((import, known))
    });
    let (import, known) = found.await?;
    let work = services.work(caller);
    let undo = match known {
        Some(undo) if undo.status != ImportStatus::Failed => {
            return Ok(ImportWithUndo { import, undo: Some(undo) });
        }
        Some(failed) => {
            ImportUndo { status: ImportStatus::Queued, problem: None, finished_at: None, ..failed }
        }
        None => ImportUndo {
            import_id: id,
            status: ImportStatus::Queued,
            reason,
            progress: serde_json::to_value(UndoProgress::default()).map_err(StoreError::from)?,
            result: serde_json::json!({}),
            problem: None,
            created_by: caller.actor.id.clone(),
            version: 0,
            created_at: work.now,
            updated_at: work.now,
            finished_at: None,
        },
    };
    let about = import.clone();
    let stored = work.write(async move |unit| {
        let undo = if undo.version == 0 {
            let undo = ImportUndo { version: 1, ..undo };
            import_undo_create_in_txn(unit.tx, unit.council, &undo).await?;
            undo
        } else {
            let again = import_undo_update_in_txn(unit.tx, unit.council, undo).await?;
            again.ok_or(ServiceError::Stale)?
        };
        unit.audit(&about, Some(undo.reason.clone()))?;
        Ok(undo)
    });
    let undo = match stored.await {
        Ok(undo) => undo,
        // A concurrent request has already asked for this undo.
        Err(ServiceError::AlreadyExists(_) | ServiceError::Stale) => services
            .store
            .read(async |conn: &mut Conn| import_undo_get(conn, &caller.council, id).await)
            .await?
            .ok_or(ServiceError::NotFound)?,
        Err(cause) => return Err(cause),
    };
    services.imports.notify_one();
    Ok(ImportWithUndo { import, undo: Some(undo) })
}

async fn may_be_undone(
    conn: &mut Conn,
    caller: &Caller,
    import: &Import,
    now: DateTime<Utc>,
) -> Result<(), ServiceError> {
    let conflict = |text: &str| Err(ServiceError::Conflict(text.to_owned()));
    if import.kind == SYNC {
        return conflict("A sync has no undo: send the right data.");
    }
    if import.dry_run {
        return conflict("This import was a dry run: there is nothing to undo.");
    }
    if [ImportStatus::Queued, ImportStatus::Running].contains(&import.status) {
        return conflict("This import has not ended yet. Undo it afterwards.");
    }
    if changed_hidden_case(conn, caller, import.id, now).await? {
        return conflict(
            "This import changed a case that you may not read. Only a caller with access to all its cases can undo it. Ask someone with the permission access.manage.",
        );
    }
    let council = &caller.council;
    if let Some(later) = later_import(conn, caller, import.id).await? {
        let message = format!("A later import depends on this one. Undo import {later} first.");
        let fault = Fault::new("", "later_import", message);
        return Err(ServiceError::BuiltOn(vec![fault]));
    }
    let first = audit_cases_of_import(conn, council, import.id, 0, 1).await?;
    let Some((mut after, _)) = first.first().copied() else {
        let changed = ["casesCreated", "eventsCreated", "eventsChanged", "eventsWithdrawn"];
        let number = |name: &&str| import.result.get(*name).and_then(Value::as_u64);
        if changed.iter().filter_map(number).any(|number| number > 0) {
            return conflict(
                "This import cannot be undone: it was created by an earlier version of the server, which did not record enough information.",
            );
        }
        return Ok(());
    };
    let mut faults = Vec::new();
    loop {
        let (cases, next) =
            audit_cases_changed_after(conn, council, import.id, after, EVENTS_AT_ONCE).await?;
        for some in cases.chunks(100) {
            let events = audit_changes_of_cases(conn, council, some).await?;
            for (case_id, events) in by_case(events) {
                let named = Some(case_id).filter(|id| !caller.scope.hidden.contains(id));
                faults.extend(CaseUndo::of(import.id, &events).obstacles(named));
            }
        }
        match next {
            Some(next) if faults.len() < MAX_OBSTACLES => after = next,
            _ => break,
        }
    }
    faults.truncate(MAX_OBSTACLES);
    if faults.is_empty() { Ok(()) } else { Err(ServiceError::BuiltOn(faults)) }
}

/// Whether an import changed a case that is hidden from the caller.
/// Cases that only the server's automatic restrictions hide do not count.
async fn changed_hidden_case(
    conn: &mut Conn,
    caller: &Caller,
    id: ImportId,
    now: DateTime<Utc>,
) -> Result<bool, ServiceError> {
    let own = [RestrictionCause::Adoption, RestrictionCause::AwaitingList];
    let by_server = hidden_only_by(conn, caller, &own, now).await?;
    let is_hidden = |id: &CaseId| caller.scope.hidden.contains(id) && !by_server.contains(id);
    let mut after = 0;
    loop {
        let cases = audit_cases_of_import(conn, &caller.council, id, after, EVENTS_AT_ONCE).await?;
        if cases.iter().any(|(_, case_id)| is_hidden(case_id)) {
            return Ok(true);
        }
        let Some((last, _)) = cases.last() else { return Ok(false) };
        after = *last;
    }
}

/// The latest import after this one that changed data and has not been undone.
async fn later_import(
    conn: &mut Conn,
    caller: &Caller,
    id: ImportId,
) -> Result<Option<ImportId>, ServiceError> {
    let mut before = None;
    loop {
        let page = import_list(conn, &caller.council, None, &[], before, 100).await?;
        let Some(last) = page.last() else { return Ok(None) };
        for import in &page {
            if import.id <= id {
                return Ok(None);
            }
            let undo = import_undo_get(conn, &caller.council, import.id).await?;
            let is_undone = undo.is_some_and(|undo| undo.status == ImportStatus::Succeeded);
            let has_changed = import.status != ImportStatus::Failed
                || !audit_cases_of_import(conn, &caller.council, import.id, 0, 1).await?.is_empty();
            if !import.dry_run && !is_undone && has_changed {
                return Ok(Some(import.id));
            }
        }
        before = Some(last.id);
    }
}

pub(crate) fn by_case(events: Vec<CaseEvent>) -> BTreeMap<CaseId, Vec<CaseEvent>> {
    let keyed = events.into_iter().filter_map(|it| Some((it.event.case_id?, it)));
    keyed.into_group_map().into_iter().collect()
}

/// A record that an import changed.
pub(crate) struct ImportedChange<'a> {
    /// State before the import; `None` if the import created it.
    pub(crate) before: Option<&'a AuditEvent>,
    /// State after the import.
    left: &'a AuditEvent,
    /// Current state.
    pub(crate) now: &'a AuditEvent,
}

impl ImportedChange<'_> {
    /// Whether a user has withdrawn a decision or cancelled a task that the import created, so that nothing is left to undo.
    fn is_gone(&self) -> bool {
        self.before.is_none()
            && ["decision", "action"].contains(&self.now.subject_kind.as_str())
            && !is_in_use(self.now)
    }
}

/// The changes needed to undo an import in one case.
pub(crate) struct CaseUndo<'a> {
    /// Whether the import has already been undone in this case.
    pub(crate) is_done: bool,
    /// Records that the import changed, in the order of the changes.
    pub(crate) touched: Vec<ImportedChange<'a>>,
    /// Current state of the case's other records.
    others: Vec<&'a AuditEvent>,
}

impl<'a> CaseUndo<'a> {
    /// Builds the changes from all audit events of the case.
    pub(crate) fn of(import: ImportId, events: &'a [CaseEvent]) -> Self {
        let is_own = |event: &&CaseEvent| event.import_id == Some(import);
        let events = events.iter().filter(|it| it.event.subject_kind != REDACTION);
        let is_done = events.clone().any(|it| is_own(&it) && it.event.operation == UNDONE);
        let keyed =
            events.filter_map(|it| Some(((&it.event.subject_kind, it.event.subject_id?), it)));
        let mut records = keyed.clone().into_group_map();
        let (mut touched, mut others) = (Vec::new(), Vec::new());
        for changes in keyed.filter_map(|(key, _)| records.remove(&key)) {
            let Some(now) = changes.last().map(|it| &it.event) else { continue };
            let before = changes.iter().take_while(|it| !is_own(it)).last().map(|it| &it.event);
            match changes.into_iter().rfind(is_own) {
                Some(left) => touched.push(ImportedChange { before, left: &left.event, now }),
                None => others.push(now),
            }
        }
        Self { is_done, touched, others }
    }

    /// Returns an error for each later change in this case that blocks the undo. The errors name the case only if `case_id` is given.
    pub(crate) fn obstacles(&self, case_id: Option<CaseId>) -> Vec<Fault> {
        if self.is_done {
            return Vec::new();
        }
        let fault = |event: &AuditEvent, code: &str| {
            let Some(case_id) = case_id else {
                return Fault::new("", "later_change", "A case has changed since the import.");
            };
            let what = event.subject_kind.replace('_', " ");
            let message = format!(
                "{} has changed a {what} of case {case_id} since the import. Undo that change first.",
                event.operation
            );
            Fault::new("", code, message)
        };
        let Self { touched, others, .. } = self;
        let changed = touched
            .iter()
            .filter(|record| content(record.left) != content(record.now) && !record.is_gone())
            .map(|record| fault(record.now, "later_change"));
        let opened = touched.iter().any(|it| it.left.subject_kind == "case" && it.before.is_none());
        let in_use = others.iter().filter(|event| opened && is_in_use(event));
        let others = in_use.map(|event| fault(event, "later_record"));
        let is_blanked =
            |event: &&AuditEvent| content(event).is_some_and(|it| it.get(BLANKED).is_some());
        let message = "A redaction has removed the values that the undo would restore.";
        let blanked = touched.iter().filter_map(|record| record.before.filter(is_blanked));
        let blanked = blanked.map(|_| Fault::new("", "redacted", message));
        changed.chain(others).chain(blanked).collect()
    }
}

/// The content of a record, without the members that change with every update, and without the restrictions of a case.
fn content(event: &AuditEvent) -> Option<Value> {
    let mut record: Value = serde_json::from_str(event.document.as_deref()?).ok()?;
    if let Value::Object(members) = &mut record {
        members.remove("version");
        members.remove("updatedAt");
        members.remove("recordedAt");
        members.remove("restricted");
        members.remove("restrictions");
    }
    Some(record)
}

/// Whether a record needs its case to stay open. Facts, ended records and records that the server created by itself do not.
fn is_in_use(event: &AuditEvent) -> bool {
    let record = content(event).unwrap_or_default();
    let ended = ["withdrawnOn", "leftOn", "releasedAt"]
        .iter()
        .any(|name| record.get(name).is_some_and(|day| !day.is_null()));
    let status = record.get("status").and_then(Value::as_str);
    let is_over = matches!(status, Some("withdrawn" | "removed_from_list" | "cancelled"));
    let is_fact = ["case_fact", SOURCE_FACTS].contains(&event.subject_kind.as_str());
    // The server creates tasks and access grants for a case that is or should be sealed.
    let text = |name: &str| record.get(name).and_then(Value::as_str);
    let is_of_seal = text("code").is_some_and(|it| it == SEAL_CASE || ABOUT_ACCESS.contains(&it))
        || text("grantedBy").is_some_and(|it| Grant::from(it.to_owned()).by == JOBS_ACTOR);
    let is_servers_entry = event.subject_kind == TRACKER_ENTRY.name
        && serde_json::from_str::<TrackerEntry>(event.document.as_deref().unwrap_or_default())
            .is_ok_and(|it| it.is_untouched());
    !is_fact && !is_of_seal && !is_servers_entry && !ended && !is_over && !has_left(event)
}

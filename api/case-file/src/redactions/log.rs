//! The destruction log: the approved redactions as lines of JSON, to keep outside the database and to apply again after a restore.

use std::io::Write as _;
use std::path::Path;

use chrono::{DateTime, Utc};
use permanence_cases::merged::merged_into;
use permanence_cases::store::case_get;
use permanence_core::CouncilCode;
use permanence_service::audit::checkpoint::write_checkpoint;
use permanence_service::{Caller, ServiceError, Services, Unit};
use permanence_store::audit::redaction::{REDACTED_BY, audit_lock_in_txn};
use permanence_store::ids::CaseId;
use permanence_store::keyed::{Create as _, Update as _};
use permanence_store::{CaseScope, Conn, Store, StoreError, Tx, private};
use serde::{Deserialize, Serialize};

use super::apply;
use super::gather::gather;
use super::overwrite;
use super::record::{Redaction, RedactionFilter, RedactionStatus, Target};
use super::service::{carry_out, with_duplicates};
use super::store::{redaction_get, redaction_list};

const LOG_TARGET: &str = "permanence_api::redactions";

/// A line of the log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    pub council: CouncilCode,
    #[serde(flatten)]
    pub redaction: Redaction,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    fingerprint: Option<String>,
}

/// What applying an entry did.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Applied {
    /// The database already has this redaction.
    Before,
    Now,
    /// The database does not have the data, for example because it is older.
    NothingFound,
}

/// The log of a council, in the order of the approvals.
pub async fn entries(store: &Store, council: &CouncilCode) -> Result<Vec<Entry>, StoreError> {
    let (of, status) = (council.clone(), Some(RedactionStatus::Approved));
    let filter = RedactionFilter { status, ..RedactionFilter::default() };
    let read =
        async move |conn: &mut Conn| redaction_list(conn, &of, &filter, None, i64::MAX).await;
    let mut approved = store.list(read).await?;
    approved.sort_by_key(|redaction| redaction.decided_at);
    let entry = |mut redaction: Redaction| Entry {
        council: council.clone(),
        fingerprint: redaction.fingerprint.take(),
        redaction,
    };
    Ok(approved.into_iter().map(entry).collect())
}

/// Carries out an approved redaction again. Holds and periods of retention do not stop it: the data was already destroyed.
///
/// # Errors
/// [`ServiceError::ConflictAt`] if the records must be corrected first, as they were before the redaction.
pub async fn apply_again(
    store: &Store,
    entry: Entry,
    now: DateTime<Utc>,
) -> Result<Applied, ServiceError> {
    let Entry { council, redaction, fingerprint } = entry;
    let mut caller = Caller { operation: REDACTED_BY, ..Caller::of_jobs(&council) };
    "system:destruction-log".clone_into(&mut caller.actor.id);
    let write = async move |tx: &mut Tx| {
        let unit = &mut Unit::new(tx, &caller, now);
        audit_lock_in_txn(unit.tx, unit.council).await?;
        let known = redaction_get(unit.tx, unit.council, redaction.id).await?;
        if known.as_ref().is_some_and(|known| known.status == RedactionStatus::Approved) {
            return Ok(Applied::Before);
        }
        let mut redaction = Redaction { fingerprint, ..redaction };
        let cases = cases_of(unit, &redaction).await?;
        let mut all = gather(unit.tx, unit.council, cases).await?;
        let key = all.key(redaction.case_id);
        let text = redaction.fingerprint.as_ref().and_then(|it| all.text_with(&key, it));
        if redaction.target != Target::Text || text.is_some() {
            all.plan(redaction.target, text.as_deref().unwrap_or_default())?;
        }
        let applied = if all.affected().is_empty() { Applied::NothingFound } else { Applied::Now };
        let rows = carry_out(unit, &mut redaction, all).await?;
        if let Some(known) = known {
            redaction.version = known.version;
            redaction =
                redaction.update(unit.tx, unit.council, now).await?.ok_or(ServiceError::Stale)?;
        } else {
            redaction.create(unit.tx, unit.council).await?;
        }
        apply::log(unit, &redaction, &rows).await?;
        Ok(applied)
    };
    store.write(write).await
}

/// The cases that an entry covered.
async fn cases_of(unit: &mut Unit<'_>, of: &Redaction) -> Result<Vec<CaseId>, ServiceError> {
    let named: Vec<CaseId> =
        [of.case_id].into_iter().chain(of.removed.duplicate_ids.clone()).collect();
    for id in &named {
        let Some(case) = case_get(unit.tx, unit.council, &CaseScope::all(), *id).await? else {
            continue;
        };
        let is_foreign = |id: &CaseId| !named.contains(id);
        if merged_into(&case).iter().chain(&with_duplicates(&case)).any(is_foreign) {
            let message = "The case is merged with another one here. Undo that merge first.";
            return Err(ServiceError::conflict_at("", "case_merged", message));
        }
    }
    Ok(named)
}

/// Adds the entries that the file of the log in this folder lacks. After a restore it has more than the database, and keeps them.
pub async fn keep(store: &Store, council: &CouncilCode, folder: &Path) -> Result<(), StoreError> {
    let path = folder.join(format!("{council}.destruction.jsonl"));
    let kept = match std::fs::read_to_string(&path) {
        Err(missing) if missing.kind() == std::io::ErrorKind::NotFound => String::new(),
        read => read?,
    };
    let known = kept.lines().filter_map(|line| serde_json::from_str::<Entry>(line).ok());
    let known: std::collections::BTreeSet<_> = known.map(|entry| entry.redaction.id).collect();
    let mut lines = String::new();
    for entry in
        entries(store, council).await?.iter().filter(|it| !known.contains(&it.redaction.id))
    {
        lines += &(serde_json::to_string(entry)? + "\n");
    }
    if lines.is_empty() {
        return Ok(());
    }
    // A power failure can have cut the last line.
    let start = if kept.is_empty() || kept.ends_with('\n') { "" } else { "\n" };
    private::create_folder(folder)?;
    let mut file = private::file().create(true).append(true).open(&path)?;
    file.write_all((start.to_owned() + &lines).as_bytes())?;
    Ok(file.sync_all()?)
}

/// What the daily work does for redactions. It completes [`finish`] after a failure or a crash.
pub async fn tidy(services: &Services, council: &CouncilCode) -> Result<(), StoreError> {
    if let Some(folder) = &services.checkpoints {
        keep(&services.store, council, folder).await?;
    }
    Ok(())
}

/// Follows an approval. The redaction is committed, so a failure here is only logged.
pub(super) async fn finish(services: &Services, council: &CouncilCode) {
    let store = &services.store;
    let kept = async {
        if let Some(folder) = &services.checkpoints {
            keep(store, council, folder).await?;
        }
        write_checkpoint(services, council).await
    };
    if let Err(fault) = kept.await {
        tracing::error!(
            target: LOG_TARGET, %council, error = &fault as &dyn std::error::Error,
            "the work after a redaction failed; the daily work will repeat it"
        );
    }
    overwrite::after_approval(services, council).await;
}

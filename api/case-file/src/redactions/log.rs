//! The destruction log: approved redactions, restrictions and holds as lines of JSON, kept outside the database.

use std::collections::BTreeSet;
use std::path::Path;

use permanence_cases::protections::record::Protections;
use permanence_cases::protections::service as protections;
use permanence_core::CouncilCode;
use permanence_service::audit::checkpoint::write_checkpoint;
use permanence_service::destruction_log::LogFile;
use permanence_service::{ServiceError, Services};
use permanence_store::{ALL_ROWS, Conn, Store, StoreError};
use serde::{Deserialize, Serialize};

use super::overwrite;
use super::record::{Redaction, RedactionFilter, RedactionStatus};
use super::restore::{Log, Outcome};
use super::store::redaction_list;

const LOG_TARGET: &str = "permanence_api::redactions";

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Line {
    Redaction(Box<Entry>),
    Protections(Protections),
}

/// An approved redaction.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    pub council: CouncilCode,
    #[serde(flatten)]
    pub redaction: Redaction,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) fingerprint: Option<String>,
}

impl Line {
    #[must_use]
    pub fn council(&self) -> &CouncilCode {
        match self {
            Self::Redaction(entry) => &entry.council,
            Self::Protections(line) => &line.council,
        }
    }
}

impl Entry {
    pub(super) fn name(&self) -> String {
        let Self { council, redaction, .. } = self;
        match redaction.target.person() {
            Some(person) => format!("{council} {} of person {person}", redaction.id),
            None => format!("{council} {} of case {}", redaction.id, redaction.case_id),
        }
    }
}

/// The lines of a file, and the places of the damaged ones.
#[must_use]
pub fn parse(file: &Path, text: &str) -> (Vec<Line>, Vec<String>) {
    let (mut lines, mut damaged) = (Vec::new(), Vec::new());
    let is_valid = |line: &Line| match line {
        Line::Redaction(entry) => entry.redaction.status == RedactionStatus::Approved,
        Line::Protections(_) => true,
    };
    for (line, number) in text.trim_start_matches('\u{feff}').lines().zip(1..) {
        match serde_json::from_str(line).ok().filter(is_valid) {
            Some(line) => lines.push(line),
            None if line.trim().is_empty() => {}
            None => damaged.push(format!("{}, line {number}", file.display())),
        }
    }
    (lines, damaged)
}

/// The whole log of a council, as the database has it.
pub async fn export(store: &Store, council: &CouncilCode) -> Result<Vec<Line>, StoreError> {
    let redactions = entries(store, council).await?.into_iter().map(Box::new).map(Line::Redaction);
    let protections = protections::newer_than(store, council, Vec::new()).await?;
    Ok(redactions.chain(protections.into_iter().map(Line::Protections)).collect())
}

/// The redactions of a council, in the order of the approvals.
pub(super) async fn entries(
    store: &Store,
    council: &CouncilCode,
) -> Result<Vec<Entry>, StoreError> {
    let (of, status) = (council.clone(), Some(RedactionStatus::Approved));
    let filter = RedactionFilter { status, ..RedactionFilter::default() };
    let read =
        async move |conn: &mut Conn| redaction_list(conn, &of, &filter, None, ALL_ROWS).await;
    let mut approved = store.list(read).await?;
    approved.sort_by_key(|redaction| redaction.decided_at);
    let entry = |mut redaction: Redaction| Entry {
        council: council.clone(),
        fingerprint: redaction.fingerprint.take(),
        redaction,
    };
    Ok(approved.into_iter().map(entry).collect())
}

/// Applies the entries of the server's own log that the database lacks. Returns the warnings that every later run would repeat.
///
/// # Errors
/// [`ServiceError::Conflict`] with the entries that cannot be applied.
pub async fn apply_own(
    services: &Services,
    council: &CouncilCode,
) -> Result<Vec<String>, ServiceError> {
    let Some(folder) = &services.checkpoints else { return Ok(Vec::new()) };
    let (log, mut failed) = (Log::read(folder, council)?, Vec::new());
    let mut warnings = log.damaged.clone();
    for (name, outcome) in log.apply(&services.store, services.now(), &[]).await? {
        match outcome {
            Outcome::Before => {}
            Outcome::Failed(_) => failed.push(format!("{name}: {outcome}")),
            Outcome::NoCase => warnings.push(format!("{name}: {outcome}")),
            _ => tracing::warn!(target: LOG_TARGET, "lost in a restore: {name}: {outcome}"),
        }
    }
    if failed.is_empty() { Ok(warnings) } else { Err(ServiceError::Conflict(failed.join("\n"))) }
}

/// Adds the lines that the server's own log lacks.
pub async fn keep(services: &Services, council: &CouncilCode) -> Result<(), StoreError> {
    let Some(folder) = &services.checkpoints else { return Ok(()) };
    let file = LogFile::read(folder, council)?;
    let known: BTreeSet<_> = file.lines().map(|entry: Entry| entry.redaction.id).collect();
    let mut new = entries(&services.store, council).await?;
    new.retain(|entry| !known.contains(&entry.redaction.id));
    file.append(&new)?;
    protections::keep(services, council).await
}

/// What the daily work does for the log: a crash can leave the file behind, and a failover the database.
pub async fn tidy(services: &Services, council: &CouncilCode) -> Result<(), ServiceError> {
    let applied = apply_own(services, council).await;
    keep(services, council).await?;
    applied.map(drop)
}

/// Follows an approval. The redaction is committed, so a failure here is only logged.
pub(super) async fn finish(services: &Services, council: &CouncilCode) {
    let kept = async {
        keep(services, council).await?;
        write_checkpoint(services, council).await
    };
    if let Err(fault) = kept.await {
        tracing::error!(
            target: LOG_TARGET, %council, error = &fault as &dyn std::error::Error,
            "the work after a redaction failed; the daily work will repeat it"
        );
    }
    overwrite::attempt(services, council, false).await;
}

//! The destruction log: approved redactions, restrictions and holds as lines of JSON, in a file outside the database.
//! After a restore from a backup it shows which removals and protections were lost, so that they can be applied again.

use std::collections::BTreeSet;
use std::path::Path;

use permanence_cases::protections::record::Protections;
use permanence_cases::protections::service as protections;
use permanence_core::CouncilCode;
use permanence_panel::calendars::revoked::{RevokedCalendar, lines_beyond};
use permanence_service::Services;
use permanence_service::audit::checkpoint::{Checkpoint, write_checkpoint};
use permanence_service::destruction_log::lineage::Period;
use permanence_service::destruction_log::store::rejected_list;
use permanence_service::destruction_log::{Labelled, LogFile, read_or_empty};
use permanence_store::{ALL_ROWS, Conn, Store, StoreError};
use serde::{Deserialize, Serialize};

use super::overwrite;
use super::record::{Redaction, RedactionFilter, RedactionStatus};
use super::store::redaction_list;

const LOG_TARGET: &str = "permanence_api::redactions";

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Line {
    Redaction(Box<Entry>),
    Protections(Protections),
    Period(Period),
    Rejection(Rejection),
    RevokedCalendar(RevokedCalendar),
}

/// An operator's rejection of an entry, so that a restore does not ask again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rejection {
    council: CouncilCode,
    pub(super) rejects: String,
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
            Self::Period(period) => &period.council,
            Self::Rejection(it) => &it.council,
            Self::RevokedCalendar(it) => &it.council,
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

/// A destruction log as read from its files, with the checkpoints of the audit log.
#[derive(Default)]
pub struct Log {
    /// The valid lines, in the order in which they were written.
    pub lines: Vec<Labelled<Line>>,
    /// For each damaged line, the number of valid lines before it, and its file name and line number.
    pub damaged: Vec<(usize, String)>,
    /// The checkpoints in the log's folder. `None` if an operator named the files, which then need not be the whole log.
    pub(super) checkpoints: Option<Vec<Checkpoint>>,
}

impl Log {
    /// Reads a council's files in the folder of checkpoints.
    pub fn read(folder: &Path, council: &CouncilCode) -> Result<Self, StoreError> {
        // A read error is ignored: the server may only have permission to append to this file, and no entry depends on it.
        let checkpoints =
            read_or_empty(&folder.join(format!("{council}.checkpoints"))).unwrap_or_default();
        let checkpoints = Some(checkpoints.lines().filter_map(|it| it.parse().ok()).collect());
        let (mut log, file) =
            (Self { checkpoints, ..Self::default() }, LogFile::read(folder, council)?);
        log.add(&file.path, &file.text);
        Ok(log)
    }

    /// Adds the lines of a file.
    pub fn add(&mut self, file: &Path, text: &str) {
        let is_valid = |labelled: &Labelled<Line>| match &labelled.line {
            Line::Redaction(entry) => entry.redaction.status == RedactionStatus::Approved,
            _ => true,
        };
        let (text, _) = encoding_rs::UTF_8.decode_with_bom_removal(text.as_bytes());
        for (line, number) in text.lines().zip(1..) {
            match serde_json::from_str(line).ok().filter(is_valid) {
                Some(line) => self.lines.push(line),
                None if line.trim().is_empty() => {}
                None => self
                    .damaged
                    .push((self.lines.len(), format!("{}, line {number}", file.display()))),
            }
        }
    }

    /// The lines with which a database began a period of writing to this log, each with its index in `lines`.
    #[must_use]
    pub fn periods(&self, council: &CouncilCode) -> Vec<(usize, Period)> {
        let period = |(number, it): (usize, &Labelled<Line>)| match &it.line {
            Line::Period(period) if period.council == *council => Some((number, period.clone())),
            _ => None,
        };
        self.lines.iter().enumerate().filter_map(period).collect()
    }
}

/// The whole log of a council, as the database has it.
pub async fn export(store: &Store, council: &CouncilCode) -> Result<Vec<Line>, StoreError> {
    let redactions = entries(store, council).await?.into_iter().map(Box::new).map(Line::Redaction);
    let protections = protections::newer_than(store, council, Vec::new()).await?;
    let calendars = lines_beyond(store, council, &[]).await?.into_iter().map(Line::RevokedCalendar);
    Ok(redactions.chain(calendars).chain(protections.into_iter().map(Line::Protections)).collect())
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

/// The lines that the database has and that the server has not written to the log file yet.
pub(super) async fn unwritten(
    store: &Store,
    council: &CouncilCode,
    file: &LogFile,
) -> Result<Vec<Line>, StoreError> {
    let known: BTreeSet<_> =
        file.own_lines::<Entry>(store).await?.iter().map(|it| it.redaction.id).collect();
    let mut new = entries(store, council).await?;
    new.retain(|entry| !known.contains(&entry.redaction.id));
    let protections = protections::newer_than(store, council, file.own_lines(store).await?).await?;
    let logged: Vec<Rejection> = file.own_lines(store).await?;
    let rejected = store.read(async |conn: &mut Conn| rejected_list(conn, council).await).await?;
    let rejections =
        rejected.into_iter().map(|rejects| Rejection { council: council.clone(), rejects });
    let rejections = rejections.filter(|it| !logged.contains(it)).map(Line::Rejection);
    let redactions = new.into_iter().map(Box::new).map(Line::Redaction).chain(rejections);
    let calendars = lines_beyond(store, council, &file.own_lines(store).await?).await?;
    let calendars = calendars.into_iter().map(Line::RevokedCalendar);
    Ok(redactions.chain(calendars).chain(protections.into_iter().map(Line::Protections)).collect())
}

/// Appends the [`unwritten`] lines to the log file.
pub(super) async fn append_unwritten(
    store: &Store,
    council: &CouncilCode,
    folder: &Path,
) -> Result<(), StoreError> {
    let file = LogFile::read(folder, council)?;
    let lines = unwritten(store, council, &file).await?;
    file.add(store, &lines).await
}

/// Does the work after an approval: writes the log and a checkpoint, and overwrites the deleted data.
/// The redaction is already committed, so a failure here is only logged.
pub(super) async fn finish(services: &Services, council: &CouncilCode) {
    let kept = async {
        if let Some(folder) = services.log_folder(council) {
            append_unwritten(&services.store, council, folder).await?;
        }
        write_checkpoint(services, council).await
    };
    if let Err(fault) = kept.await {
        services.logs.with(council, |it| it.alerts.is_failing = services.checkpoints.is_some());
        tracing::error!(
            target: LOG_TARGET, %council, error = &fault as &dyn std::error::Error,
            "the work after a redaction failed; the server will repeat it"
        );
    }
    overwrite::attempt(services, council, false).await;
}

//! Audit checkpoints: the position and hash of an event, kept outside the database. They reveal a truncated or rewritten
//! chain.
//!
//! They are not signed, because the key would be on the same server.

use std::fmt;
use std::io::Write as _;
use std::path::Path;
use std::str::FromStr;

use chrono::{DateTime, SecondsFormat, Utc};
use permanence_core::CouncilCode;
use permanence_store::audit::record::{AuditEvent, AuditHead};
use permanence_store::audit::{AuditFilter, audit_head, audit_list};
use permanence_store::ids::AnyId;
use permanence_store::{Conn, Store, StoreError, private};

use crate::destruction_log::store::{period_list, redaction_count};
use crate::{ServiceError, Services};

const LOG_TARGET: &str = "permanence_api::audit::checkpoint";

/// The first word of a checkpoint, by which it is also found in a log.
const WORD: &str = "permanence-checkpoint";

/// Number of events read at once in the search for a hash.
const PAGE: i64 = 2_000;

/// As text: `permanence-checkpoint COUNCIL POSITION HASH TIME`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Checkpoint {
    pub council: CouncilCode,
    /// `None`, written as `-`, if only the hash was kept.
    pub position: Option<i64>,
    /// In hexadecimal.
    pub hash: String,
    pub at: Option<DateTime<Utc>>,
    /// The [period](crate::destruction_log::lineage) in which the checkpoint was written. It is only in the checkpoint file,
    /// which copies of the database can share.
    pub period: Option<AnyId>,
    /// The number of approved redactions, also only in the checkpoint file. It reveals a destruction log that was replaced by an
    /// older copy.
    pub redactions: i64,
}

/// The result of comparing a checkpoint with the audit chain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CheckpointMatch {
    /// The chain has the checkpoint's event, at this position.
    Event(i64),
    /// The chain has another event at that position, or none.
    Other,
    /// The chain ends before the checkpoint's position.
    End,
    /// The position is among those that were skipped when the database was restored.
    Gap { recovered_at: DateTime<Utc>, last_kept: i64 },
}

impl Checkpoint {
    #[must_use]
    pub fn of(council: &CouncilCode, head: &AuditHead, at: DateTime<Utc>) -> Self {
        let (position, hash) = (Some(head.seq), hex::encode(&head.hash));
        Self { council: council.clone(), position, hash, at: Some(at), period: None, redactions: 0 }
    }

    /// Compares the checkpoint with the stored hash of its event. Only a verification of the chain shows that the stored hash is
    /// right.
    pub async fn find(&self, store: &Store) -> Result<CheckpointMatch, StoreError> {
        let is_own = |event: &AuditEvent| hex::encode(&event.hash) == self.hash;
        let Some(position) = self.position else {
            let mut after = 0;
            loop {
                let events = self.events(store, after, PAGE).await?;
                match (events.iter().find(|event| is_own(event)), events.last()) {
                    (Some(event), _) => return Ok(CheckpointMatch::Event(event.seq)),
                    (None, Some(last)) => after = last.seq,
                    (None, None) => return Ok(CheckpointMatch::Other),
                }
            }
        };
        let event = match self.events(store, position - 1, 1).await {
            // A row with several events was altered, and cannot be parsed.
            Err(StoreError::Corrupt(_) | StoreError::Document(_)) => {
                return Ok(CheckpointMatch::Other);
            }
            events => events?.pop(),
        };
        let Some(event) = event else { return Ok(CheckpointMatch::End) };
        Ok(match event.last_kept_seq() {
            _ if event.seq == position && is_own(&event) => CheckpointMatch::Event(position),
            Some(last_kept) if last_kept < position && position < event.seq => {
                CheckpointMatch::Gap { recovered_at: event.occurred_at, last_kept }
            }
            _ => CheckpointMatch::Other,
        })
    }

    async fn events(
        &self,
        store: &Store,
        after: i64,
        limit: i64,
    ) -> Result<Vec<AuditEvent>, StoreError> {
        let (council, all) = (self.council.clone(), AuditFilter::default());
        let read = async move |conn: &mut Conn| {
            audit_list(conn, &council, &all, Some(after), false, limit).await
        };
        store.list(read).await
    }

    /// Appends the checkpoint as a line to a file, which is created if it is missing.
    pub fn append_to(&self, file: &Path) -> std::io::Result<()> {
        let mut file = private::file().append(true).create(true).open(file)?;
        // One call, so that the lines of several servers do not mix.
        file.write_all(format!("{self}\n").as_bytes())?;
        file.sync_all()
    }
}

impl fmt::Display for Checkpoint {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let position = self.position.map_or_else(|| "-".to_owned(), |seq| seq.to_string());
        write!(out, "{WORD} {} {position} {}", self.council, self.hash)?;
        self.at.map_or(Ok(()), |at| {
            write!(out, " {}", at.to_rfc3339_opts(SecondsFormat::Secs, true))
        })?;
        self.period.map_or(Ok(()), |period| write!(out, " # {period} {}", self.redactions))
    }
}

/// Reads a checkpoint, also within a line of the log as text or as JSON. The error says what is wrong.
impl FromStr for Checkpoint {
    type Err = &'static str;

    fn from_str(line: &str) -> Result<Self, Self::Err> {
        let form = "expected `permanence-checkpoint COUNCIL POSITION HASH TIME`";
        let (_, rest) = line.split_once(WORD).ok_or(form)?;
        let mut words = rest.split('"').next().unwrap_or_default().split_whitespace();
        let (Some(council), Some(position), Some(hash)) =
            (words.next(), words.next(), words.next())
        else {
            return Err(form);
        };
        let council = CouncilCode::new(council).map_err(|_| "the council is not a valid code")?;
        let number = position.parse().ok().filter(|position| *position > 0);
        if number.is_none() && position != "-" {
            return Err("the position must be a number from 1, or `-` if it is unknown");
        }
        if hash.len() != 64 || !hash.bytes().all(|digit| digit.is_ascii_hexdigit()) {
            return Err("the hash must have 64 hexadecimal digits");
        }
        let at = words.next().map(str::parse).transpose();
        let at = at.map_err(|_| "the time must have the form 2027-01-31T06:00:00Z")?;
        let period = words.nth(1).and_then(|it| it.parse().ok());
        let redactions = words.next().and_then(|it| it.parse().ok()).unwrap_or(0);
        Ok(Self {
            council,
            position: number,
            hash: hash.to_ascii_lowercase(),
            at,
            period,
            redactions,
        })
    }
}

/// Writes a checkpoint of the council's last event to the log, and to its file.
pub async fn write_checkpoint(
    services: &Services,
    council: &CouncilCode,
) -> Result<(), ServiceError> {
    let head = services.store.read(async |conn: &mut Conn| audit_head(conn, council).await).await?;
    let Some(head) = head.filter(|head| head.seq > 0) else { return Ok(()) };
    let checkpoint = Checkpoint::of(council, &head, services.now());
    tracing::info!(target: LOG_TARGET, "{checkpoint}");
    let Some(folder) = services.log_folder(council) else { return Ok(()) };
    let mut periods =
        services.store.read(async |conn: &mut Conn| period_list(conn, council).await).await?;
    let redactions =
        services.store.read(async |conn: &mut Conn| redaction_count(conn, council).await).await?;
    let checkpoint =
        Checkpoint { redactions, period: periods.pop().map(|it| it.begins), ..checkpoint };
    let file = folder.join(format!("{council}.checkpoints"));
    Ok(crate::data_files::prepare_file(&file)
        .and_then(|()| checkpoint.append_to(&file))
        .map_err(|fault| StoreError::from(fault).in_path(&file))?)
}

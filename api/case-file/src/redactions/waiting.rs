//! An entry of the destruction log that the database lacks, as after a restore, and how it is described to an operator.
//! Entries that destroy data or lift protection wait for the operator to apply or reject them.

use std::collections::BTreeMap;

use chrono::{DateTime, NaiveDate, Utc};
use itertools::Itertools as _;
use permanence_cases::facts::child::child_load;
use permanence_cases::protections::change::Change;
use permanence_cases::protections::lost::LostProtections;
use permanence_cases::protections::record::Protected;
use permanence_cases::record::CaseStatus;
use permanence_cases::retention::{hold_in_force, is_on_hold};
use permanence_cases::store::{case_get, case_list_by_ids, case_remaining};
use permanence_core::CouncilCode;
use permanence_core::facts::Dictionary;
use permanence_core::vocabulary::Vocabulary;
use permanence_store::ids::{CalendarFeedId, CaseId, RedactionId};
use permanence_store::{CaseScope, Conn, Store, StoreError};
use sha2::{Digest as _, Sha256};

use super::log::Entry;
use super::record::Target;

pub struct MissingEntry {
    /// The short id that an operator types.
    /// It is not the redaction's id, because a copy of the database can approve the same request.
    pub id: String,
    pub name: String,
    /// Whether another copy of the database, such as a test system, is known to have written the entry.
    /// It then does not stop the server's start.
    pub is_of_copy: bool,
    /// Whether the log has a rejection of the entry, which a restore has lost or a clone has made.
    pub was_rejected: bool,
    pub(super) content: Content,
}

pub(super) enum Content {
    Redaction(Box<Entry>),
    /// Restrictions, grants or holds of which nothing is applied yet.
    Protections(Protected, Box<LostProtections>),
    /// What remains of such lines once the added protection is applied: the part that lifts protection.
    Opening(Protected, Box<LostProtections>),
    RevokedCalendar(CalendarFeedId),
}

impl MissingEntry {
    pub(super) fn new(key: &str, name: String, is_of_copy: bool, content: Content) -> Self {
        let id = hex::encode(Sha256::digest(format!("{name} {key}"))).chars().take(12).collect();
        Self { id, name, is_of_copy, was_rejected: false, content }
    }

    /// Whether the entry lifts protection or destroys data. Any other entry is applied without asking.
    #[must_use]
    pub const fn needs_decision(&self) -> bool {
        matches!(self.content, Content::Redaction(_) | Content::Opening(..))
    }

    /// Whether the entry is a redaction that this database may have lost.
    #[must_use]
    pub fn stops_start(&self) -> bool {
        self.redaction().is_some() && !self.is_of_copy
    }

    /// What applying the entry does, in words.
    #[must_use]
    pub fn effect(&self) -> String {
        match &self.content {
            Content::Redaction(entry) => match entry.redaction.target {
                Target::Case => "DESTROYS the whole case",
                Target::Text => "removes a text",
                Target::Record { .. } => "removes a record",
                Target::EarlierVersions { .. } => "removes earlier versions of a record",
                Target::Person { .. } => "removes the person",
            }
            .to_owned(),
            Content::Opening(_, lost) => lost.change.iter().flat_map(Change::openings).join(", "),
            Content::Protections(..) | Content::RevokedCalendar(_) => "protects".to_owned(),
        }
    }

    /// When the logged change was made and by which user, as far as the log says.
    #[must_use]
    pub fn done(&self) -> (Option<DateTime<Utc>>, Option<&str>) {
        let last = self.lost().and_then(|it| it.lines.iter().max_by_key(|it| it.position));
        match self.redaction() {
            Some(it) => (it.redaction.decided_at, it.redaction.decided_by.as_deref()),
            None => last.map(|it| (it.changed_at, it.changed_by.as_deref())).unwrap_or_default(),
        }
    }

    #[must_use]
    pub fn redaction_id(&self) -> Option<RedactionId> {
        self.redaction().map(|it| it.redaction.id)
    }

    /// The references of the cases that the entry is about, as far as the database has them.
    pub async fn references(
        &self,
        store: &Store,
        council: &CouncilCode,
    ) -> Result<Vec<String>, StoreError> {
        let read = async |conn: &mut Conn| case_list_by_ids(conn, council, &self.cases()).await;
        Ok(store.read(read).await?.into_iter().map(|it| it.reference).collect())
    }

    /// Whether the entry is about a child who is on hold or may be in care.
    pub async fn needs_confirmation(
        &self,
        store: &Store,
        council: &CouncilCode,
        today: NaiveDate,
    ) -> Result<bool, StoreError> {
        let read = async |conn: &mut Conn| {
            let mut is_needed = hold_in_force(conn, council, &[], today).await?.is_some();
            for id in self.cases() {
                is_needed |= is_held_or_in_care(conn, council, id, today).await?;
            }
            Ok(is_needed)
        };
        store.read(read).await
    }

    fn cases(&self) -> Vec<CaseId> {
        match &self.content {
            Content::Redaction(entry) => entry.redaction.cases(),
            Content::Protections(of, _) | Content::Opening(of, _) => Vec::from_iter(*of),
            Content::RevokedCalendar(_) => Vec::new(),
        }
    }

    pub(super) fn redaction(&self) -> Option<&Entry> {
        if let Content::Redaction(entry) = &self.content { Some(entry) } else { None }
    }

    pub(super) fn lost(&self) -> Option<&LostProtections> {
        match &self.content {
            Content::Protections(_, lost) | Content::Opening(_, lost) => Some(lost),
            _ => None,
        }
    }

    /// A position that the audit log had reached in the database that wrote the entry.
    pub(super) fn position(&self) -> Option<i64> {
        let of_lines = self.lost().and_then(|it| it.lines.iter().map(|it| it.position).max());
        self.redaction().map_or(of_lines, |it| it.redaction.removed.first_position)
    }
}

async fn is_held_or_in_care(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CaseId,
    today: NaiveDate,
) -> Result<bool, StoreError> {
    let own = case_get(conn, council, &CaseScope::all(), id).await?;
    let Some(case) = case_remaining(conn, council, own).await? else { return Ok(false) };
    if case.status != CaseStatus::Closed || is_on_hold(conn, council, case.id, today).await? {
        return Ok(true);
    }
    let Some(child) = child_load(conn, council, &CaseScope::all(), case.id).await? else {
        return Ok(true);
    };
    let shared = Dictionary::new(Vocabulary::shared(), &BTreeMap::new());
    // Records that cannot be read do not show that the child has left.
    Ok(!child.open_work(&shared, today).is_ok_and(|it| !it.care(today).may_be_in_care()))
}

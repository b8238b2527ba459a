//! Decides which child an audit event is about. While two children are merged by mistake, the log of each gets data of the
//! other.
//!
//! The history, the export, redactions and the undo of a merge all use this module. It reads only the audit log, so it also
//! works for merges made by earlier versions.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_service::audit::kinds::{CARE_EVENT, CASE, CASE_FACT, HOLD, SOURCE_FACTS};
use permanence_store::audit::imports::{IMPORTED, audit_changes_of_cases};
use permanence_store::audit::record::{AuditEvent, CaseEvent};
use permanence_store::audit::redaction::REDACTED_BY;
use permanence_store::audit::{AuditFilter, audit_list};
use permanence_store::ids::{AnyId, CaseId, HoldId};
use permanence_store::{Conn, StoreError};
use serde::Deserialize as _;
use serde_json::Value;

use crate::care_history::origin::sync_key;
use crate::merged::{
    Duplicate, MERGE, UNDO_MERGE, duplicates, has_left, is_by_merge, merged_into, with_duplicates,
};
use crate::protections::holds::record::Hold;
use crate::record::Case;
use crate::store::case_remaining;

/// The start of the reason that is logged when an import or a sync changes a merged case. The id of the case that the
/// source named follows.
const SENT_FOR: &str = "Sent for case ";
const BY_SOURCES: [&str; 3] = [IMPORTED, "syncCases", "putExternalCase"];

/// The members by which a copy of a fact or a list is recognised.
const CONTENT: [&str; 7] = ["name", "value", "note", "list", "file", "line", "recordedAt"];

/// One version of a record from the audit log, with the children whom it is about.
#[derive(Debug, Clone)]
pub struct Version {
    pub event: AuditEvent,
    pub document: Value,
    /// The case that a source named when it wrote this into a merged case.
    pub sent_for: Option<CaseId>,
    /// The cases whose data it has: several for the record of a merged case itself, and none if the child's case was
    /// disposed of.
    pub owners: Vec<CaseId>,
}

/// The logged versions of the records of some cases, and of all cases with which they were ever merged, oldest first.
#[derive(Debug, Clone, Default)]
pub struct Owners {
    pub versions: Vec<Version>,
}

/// The data of other children that remains in one child's audit log and records after a merge was undone.
#[derive(Debug, Clone, Default)]
pub struct OtherChildrensData {
    /// The positions of the other children's events in the audit log.
    pub events: BTreeSet<i64>,
    /// The versions of the child's case that also have details of another child.
    pub mixed: BTreeSet<i64>,
    pub records: BTreeSet<AnyId>,
}

/// The reason to log with a change by a source. `is_named` says whether the source named this duplicate.
pub fn sent_for(case: &Case, is_named: impl Fn(&Duplicate) -> bool) -> Option<String> {
    let all = duplicates(case);
    let id = all.iter().find(|it| is_named(it)).map_or(case.id, |it| it.id);
    (!all.is_empty()).then(|| format!("{SENT_FOR}{id}"))
}

/// The case that an import or a sync named, read from a reason that [`sent_for`] wrote.
#[must_use]
pub fn named_by_source(event: &AuditEvent) -> Option<CaseId> {
    let why = event.why.as_ref().filter(|_| BY_SOURCES.contains(&event.operation.as_str()))?;
    why.strip_prefix(SENT_FOR)?.parse().ok()
}

impl OtherChildrensData {
    pub async fn of(
        conn: &mut Conn,
        council: &CouncilCode,
        case: &Case,
    ) -> Result<Self, StoreError> {
        let remaining = case_remaining(conn, council, Some(case.clone())).await?;
        let (child, mut found) =
            (with_duplicates(remaining.as_ref().unwrap_or(case)), Self::default());
        for version in Owners::after_undo(conn, council, &child).await?.versions {
            let Some(id) = version.event.subject_id else { continue };
            if version.is_of(&child) {
                found.records.remove(&id);
            } else if version.event.subject_kind == CASE.name {
                found.mixed.insert(version.event.seq);
            } else {
                found.events.insert(version.event.seq);
                found.records.insert(id);
            }
        }
        Ok(found)
    }

    /// The number of rows to read so that `wanted` remain after the other children's are removed.
    #[must_use]
    pub fn rows_for(&self, wanted: i64) -> i64 {
        wanted + i64::try_from(self.events.len()).unwrap_or_default()
    }
}

impl Version {
    /// Whether it has data only of the child with these cases.
    #[must_use]
    pub fn is_of(&self, child: &[CaseId]) -> bool {
        !self.owners.is_empty() && self.owners.iter().all(|id| child.contains(id))
    }

    fn text(&self, member: &str) -> Option<&str> {
        self.document.get(member)?.as_str()
    }

    fn is_same_record(&self, other: &Self) -> bool {
        self.event.subject_id == other.event.subject_id
    }
}

impl Owners {
    pub async fn load(
        conn: &mut Conn,
        council: &CouncilCode,
        cases: &[CaseId],
    ) -> Result<Self, StoreError> {
        let log = audit_changes_of_cases(conn, council, cases).await?;
        let (mut all, mut merged) = (Self::default(), HashMap::new());
        for CaseEvent { event, .. } in with_merged_changes(conn, council, log).await? {
            let (Some(case_id), Some(text)) = (event.case_id, &event.document) else { continue };
            let document: Value = serde_json::from_str(text)?;
            let listed: &mut Vec<Duplicate> = merged.entry(case_id).or_default();
            let sent_for = named_by_source(&event).or_else(|| synced_for(&document, listed));
            let mut new =
                Version { event, document, sent_for, owners: vec![sent_for.unwrap_or(case_id)] };
            if new.event.subject_kind == CASE.name {
                let case = Case::deserialize(&new.document)?;
                *listed = duplicates(&case);
                new.owners = with_duplicates(&case).into_iter().chain(merged_into(&case)).collect();
            } else if sent_for.is_none()
                && let Some(owners) = all.inherited(&new)
            {
                new.owners = owners;
            }
            all.add(new, listed.is_empty());
        }
        Ok(all)
    }

    /// Like [`Owners::load`], but empty unless a merge of one of these cases was undone. Until then, each log has only
    /// its own child's data.
    pub async fn after_undo(
        conn: &mut Conn,
        council: &CouncilCode,
        cases: &[CaseId],
    ) -> Result<Self, StoreError> {
        for id in cases {
            let (case_id, operations) = (Some(*id), vec![UNDO_MERGE.to_owned()]);
            let undos =
                AuditFilter { case_id, operations, changes_only: true, ..AuditFilter::default() };
            if !audit_list(conn, council, &undos, None, false, 1).await?.is_empty() {
                return Self::load(conn, council, cases).await;
            }
        }
        Ok(Self::default())
    }

    /// The versions of one record, oldest first.
    pub fn of_record(&self, id: AnyId) -> impl DoubleEndedIterator<Item = &Version> {
        self.versions.iter().filter(move |it| it.event.subject_id == Some(id))
    }

    /// A hold in force that was placed on another case while this child was merged into it, and that the child's own
    /// case has no copy of.
    #[must_use]
    pub fn shared_hold(&self, child: &[CaseId], today: NaiveDate) -> Option<HoldId> {
        let placed = self
            .versions
            .iter()
            .filter(|it| it.event.subject_kind == HOLD.name && it.event.subject_version == Some(1));
        let (own, others): (Vec<_>, Vec<_>) = placed.partition(|it| it.is_of(child));
        others.into_iter().find_map(|first| {
            let case = self
                .of_record(first.event.case_id?.untyped())
                .rfind(|it| it.event.seq < first.event.seq)?;
            let hold =
                Hold::deserialize(&self.of_record(first.event.subject_id?).next_back()?.document)
                    .ok()?;
            let is_shared = case.owners.iter().any(|id| child.contains(id))
                && own.iter().all(|it| it.text("createdAt") != first.text("createdAt"));
            (is_shared && hold.is_in_force(today)).then_some(hold.id)
        })
    }

    /// The child's cases, and the cases that a user edited while the child was merged with them. A redaction has to
    /// change those versions too.
    #[must_use]
    pub fn with_mixed_edits(&self, child: &[CaseId]) -> Vec<CaseId> {
        let edits =
            self.versions.iter().filter(|it| it.sent_for.is_none() && !is_by_merge(&it.event));
        let mixed =
            edits.filter(|it| !it.is_of(child) && it.owners.iter().any(|id| child.contains(id)));
        mixed.filter_map(|it| it.event.case_id).chain(child.iter().copied()).collect()
    }

    /// The owners of a version that only repeats an earlier one.
    fn inherited(&self, new: &Version) -> Option<Vec<CaseId>> {
        let mut earlier = self.versions.iter().rev();
        if new.event.operation == REDACTED_BY {
            return earlier.find(|it| it.is_same_record(new)).map(|it| it.owners.clone());
        }
        if ![CASE_FACT.name, SOURCE_FACTS.name].contains(&new.event.subject_kind.as_str()) {
            return None;
        }
        let mut same = earlier.filter(|it| {
            CONTENT.iter().all(|name| it.document.get(name) == new.document.get(name))
        });
        let own = same.clone().find(|it| it.is_same_record(new)).map(|it| it.owners.clone());
        // Facts have no id, so a merge copies them.
        let is_copy = new.event.operation == MERGE && new.text("withdrawnOn").is_none();
        own.or_else(|| is_copy.then(|| same.next().map(|it| it.owners.clone()).unwrap_or_default()))
    }

    /// Appends a version. If it is from the undo of a merge, it also decides who owns the record's earlier versions.
    fn add(&mut self, mut new: Version, is_merge_unknown: bool) {
        if new.event.operation == UNDO_MERGE {
            // The undo of earlier releases withdrew the events that were synced for the duplicate. Once the duplicate
            // is disposed of, only this withdrawal shows that an event was not this child's.
            let is_left_over = is_merge_unknown
                && new.event.subject_kind == CARE_EVENT.name
                && new.text("withdrawnOn").is_some()
                && self
                    .versions
                    .iter()
                    .rfind(|it| it.is_same_record(&new))
                    .is_some_and(|it| it.text("withdrawnOn").is_none());
            let is_gone = has_left(&new.event);
            if is_gone || is_left_over {
                let owner = new.text("caseId").filter(|_| is_gone).and_then(|it| it.parse().ok());
                new.owners = owner.into_iter().collect();
                // The attendance for a booking has the booking's id, and so goes with it.
                for earlier in self.versions.iter_mut().filter(|it| it.is_same_record(&new)) {
                    earlier.owners.clone_from(&new.owners);
                }
            }
        }
        self.versions.push(new);
    }
}

/// The duplicate under whose id a sync sent a care event.
fn synced_for(event: &Value, duplicates: &[Duplicate]) -> Option<CaseId> {
    let key = event.get("sourceKey")?.as_str()?;
    let is_its = |it: &&Duplicate| it.external_refs.iter().any(|id| key.starts_with(&sync_key(id)));
    duplicates.iter().find(is_its).map(|it| it.id)
}

/// Takes the log of one case, and returns every change of the records that the case has today, including changes made
/// while they belonged to another case.
pub async fn changes_of_own_records(
    conn: &mut Conn,
    council: &CouncilCode,
    log: Vec<CaseEvent>,
) -> Result<Vec<CaseEvent>, StoreError> {
    if !log.iter().any(|change| is_by_merge(&change.event)) {
        return Ok(log);
    }
    let is_own: BTreeMap<_, _> =
        log.iter().map(|it| (it.event.subject_id, !has_left(&it.event))).collect();
    let mut changes = with_merged_changes(conn, council, log).await?;
    changes.retain(|change| is_own.get(&change.event.subject_id) == Some(&true));
    Ok(changes)
}

/// Adds the changes of all cases with which a case was ever merged, oldest first.
async fn with_merged_changes(
    conn: &mut Conn,
    council: &CouncilCode,
    mut changes: Vec<CaseEvent>,
) -> Result<Vec<CaseEvent>, StoreError> {
    let mut read: BTreeSet<CaseId> = changes.iter().filter_map(|it| it.event.case_id).collect();
    loop {
        let mut others = Vec::new();
        for CaseEvent { event, .. } in &changes {
            if let ("case", MERGE, Some(document)) =
                (event.subject_kind.as_str(), event.operation.as_str(), &event.document)
            {
                let case: Case = serde_json::from_str(document)?;
                others.extend(duplicates(&case).iter().map(|it| it.id).chain(merged_into(&case)));
            } else if let Some(text) = event.document.as_ref().filter(|_| is_by_merge(event)) {
                // A record that moved still names the other case if a redaction has emptied the versions of this one.
                let record: Value = serde_json::from_str(text)?;
                others.extend(record.get("caseId").and_then(|id| CaseId::deserialize(id).ok()));
            }
        }
        others.retain(|id| read.insert(*id));
        if others.is_empty() {
            changes.sort_by_key(|change| change.event.seq);
            return Ok(changes);
        }
        changes.extend(audit_changes_of_cases(conn, council, &others).await?);
    }
}

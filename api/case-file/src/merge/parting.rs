//! Splits imported data when a merge is undone: each child keeps the data that was sent under their own reference or id.
//! The audit log shows for which of the two cases each version of a record was sent.

use chrono::{DateTime, NaiveDate, TimeDelta, Utc};
use permanence_cases::care_events::history::EPISODE;
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::facts::record::{CaseFact, ListedFacts};
use permanence_cases::imported::details_of;
use permanence_cases::merged::{MERGE, with_duplicates};
use permanence_cases::owners::{Owners, Version};
use permanence_cases::record::{Case, CaseStatus};
use permanence_core::CouncilCode;
use permanence_service::{Audited, ServiceError, Unit};
use permanence_store::audit::imports::IMPORTED;
use permanence_store::coverage::{import_coverage, import_coverage_at};
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::{Conn, StoreError};
use serde::Deserialize as _;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::record::{RecordKey, RecordKeys};
use crate::tables::CaseFile;

pub(super) struct Parting {
    log: Owners,
    /// The duplicate, and any cases that were merged into it before.
    leaving: Vec<CaseId>,
    /// The position of the merge in the log.
    since: i64,
    today: NaiveDate,
}

impl Parting {
    pub(super) async fn of(
        conn: &mut Conn,
        council: &CouncilCode,
        into: CaseId,
        duplicate: &Case,
        today: NaiveDate,
    ) -> Result<Self, StoreError> {
        let log = Owners::load(conn, council, &[into, duplicate.id]).await?;
        let merge = log.of_record(duplicate.id.untyped()).rfind(|it| it.event.operation == MERGE);
        let since = merge.map_or(i64::MAX, |it| it.event.seq);
        Ok(Self { log, leaving: with_duplicates(duplicate), since, today })
    }

    /// Whether a record was created since the merge.
    pub(super) fn is_new(&self, id: AnyId) -> bool {
        self.log.of_record(id).next().is_some_and(|first| first.event.seq > self.since)
    }

    /// The records that sources have created for the duplicate.
    pub(super) fn created(&self, own: &CaseFile) -> RecordKeys {
        let is_theirs = |id| self.log.of_record(id).next().and_then(|it| self.is_for_duplicate(it));
        let items = own.items().into_iter().map(|(item, _)| item);
        items.filter(|item| item.id.and_then(is_theirs) == Some(true)).collect()
    }

    /// Reverts the changes that were sent for one child but applied to the other's care events.
    /// Returns the reverted events that stay with the remaining case.
    pub(super) fn events(
        &self,
        own: &mut CaseFile,
        duplicate: &CaseFile,
        back: &RecordKeys,
    ) -> Result<Vec<CareEvent>, StoreError> {
        let mut staying = Vec::new();
        for event in &mut own.events {
            let goes = back.contains(&RecordKey::of(event));
            if let Some(earlier) =
                self.before(event, |it| self.is_for_duplicate(it) == Some(!goes))?
            {
                *event = CareEvent { case_id: event.case_id, version: event.version, ..earlier };
                staying.extend((!goes).then(|| event.clone()));
            }
            // The duplicate still has its own copy of this event, which its source will update, so this one is withdrawn.
            let is_repeat =
                |it: &CareEvent| it.source_key.is_some() && it.source_key == event.source_key;
            if goes && duplicate.events.iter().any(is_repeat) {
                (event.source_key, event.withdrawn_on) = (None, Some(self.today));
            }
        }
        Ok(staying)
    }

    /// Gives both cases their own facts and lists. A value that a user has set since stays where it is.
    pub(super) async fn facts(
        &self,
        unit: &mut Unit<'_>,
        own: &CaseFile,
        duplicate: &CaseFile,
        back: &RecordKeys,
    ) -> Result<(), ServiceError> {
        let is_theirs = |it: &Version| it.is_of(&self.leaving);
        let mut given: Vec<CaseFact> = duplicate.facts.clone();
        given.retain(|it| back.contains(&RecordKey::of_fact(it)));
        given.iter_mut().for_each(|it| it.withdrawn_on = None);
        for fact in own.facts.iter().filter(|it| it.withdrawn_on.is_none()) {
            let Some(last) = self.last(fact).filter(|it| is_theirs(it)) else { continue };
            let withdrawn = CaseFact { withdrawn_on: Some(self.today), ..fact.clone() };
            let earlier = self.before(fact, is_theirs)?.unwrap_or(withdrawn);
            unit.update(CaseFact { version: fact.version, ..earlier }, None).await?;
            if last.sent_for.is_some() {
                given.retain(|it| it.name != fact.name);
                given.push(duplicate.copy_of_fact(fact));
            }
        }
        for fact in given {
            unit.update(fact, None).await?;
        }
        for list in own.lists.iter().filter(|it| !it.is_undone()) {
            let Some(last) = self.last(list).filter(|it| is_theirs(it)) else { continue };
            // A list without an earlier version is emptied, as when its import is undone.
            let empty =
                ListedFacts { known_on: NaiveDate::default(), facts: Vec::new(), ..list.clone() };
            let earlier = self.before(list, is_theirs)?.unwrap_or(empty);
            unit.update(ListedFacts { version: list.version, ..earlier }, None).await?;
            if last.sent_for.is_some() {
                unit.update(duplicate.copy_of_list(list), None).await?;
            }
        }
        Ok(())
    }

    /// The remaining case without the changes that were sent for the duplicate.
    pub(super) fn case(&self, case: &Case) -> Result<Case, StoreError> {
        let (versions, mut now) =
            (Vec::from_iter(self.log.of_record(case.id.untyped())), json!(case));
        for (before, after) in versions.iter().zip(versions.iter().skip(1)).rev() {
            if self.is_for_duplicate(after) == Some(true) {
                revert(&mut now, &before.document, &after.document);
            }
        }
        Ok(Case { version: case.version, ..Case::deserialize(now)? })
    }

    /// Records that one of the two children has missed the imports since the merge, because files update a merged case under only one reference.
    pub(super) async fn note_missed_imports(
        &self,
        unit: &mut Unit<'_>,
        [case, duplicate]: [&mut Case; 2],
        merged_at: DateTime<Utc>,
    ) -> Result<(), StoreError> {
        let mut imported = self.log.versions.iter().filter(|it| it.event.operation == IMPORTED);
        let last = imported.clone().rev().find_map(|it| self.is_for_duplicate(it));
        let missed = if last == Some(true) { case } else { duplicate };
        if missed.status == CaseStatus::Open && imported.any(|it| it.is_of(&[missed.id])) {
            let then =
                import_coverage_at(unit.tx, unit.council, merged_at + TimeDelta::microseconds(1))
                    .await?;
            let mut details = details_of(missed)?;
            details
                .imported
                .known_to
                .note_missed(&then, &import_coverage(unit.tx, unit.council).await?);
            details.write(&mut missed.details);
        }
        Ok(())
    }

    /// Keeps a case open whose child has come back into care since the merge.
    pub(super) fn keep_open(&self, case: &mut Case, file: &CaseFile) {
        let mut lasting = file.events.iter().filter(|it| it.ended_on.or(it.withdrawn_on).is_none());
        if lasting.any(|event| {
            event.kind == EPISODE
                && event.started_on >= case.closed_on
                && self.is_new(event.id.untyped())
        }) {
            (case.status, case.closed_on, case.closed_reason) = (CaseStatus::Open, None, None);
        }
    }

    /// Whether a source sent this version for the duplicate. Returns `None` unless a source sent it after the merge.
    fn is_for_duplicate(&self, version: &Version) -> Option<bool> {
        version
            .sent_for
            .filter(|_| version.event.seq > self.since)
            .map(|id| self.leaving.contains(&id))
    }

    fn last(&self, record: &impl Audited) -> Option<&Version> {
        self.log.of_record(record.subject().id).next_back()
    }

    /// If the last version of a record `is_wrong`, returns the latest one that is not.
    fn before<T: Audited + DeserializeOwned>(
        &self,
        record: &T,
        is_wrong: impl Fn(&Version) -> bool,
    ) -> Result<Option<T>, StoreError> {
        let right = self.log.of_record(record.subject().id).rfind(|it| !is_wrong(it));
        let right = right.filter(|_| self.last(record).is_some_and(&is_wrong));
        Ok(right.map(|it| T::deserialize(&it.document)).transpose()?)
    }
}

/// Reverts the change from `before` to `after` in those fields of `now` that have not changed again.
fn revert(now: &mut Value, before: &Value, after: &Value) {
    let (Value::Object(now), Value::Object(before), Value::Object(after)) = (now, before, after)
    else {
        return;
    };
    for name in before.keys().chain(after.keys()) {
        match (now.get(name) == after.get(name), before.get(name)) {
            (true, Some(value)) => _ = now.insert(name.clone(), value.clone()),
            (true, None) => _ = now.shift_remove(name),
            (false, old) => {
                if let (Some(now), Some(new)) = (now.get_mut(name), after.get(name)) {
                    revert(now, old.unwrap_or(&json!({})), new);
                }
            }
        }
    }
}

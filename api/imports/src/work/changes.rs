//! Compares each child in an import with its stored case, and collects the changes: new and changed cases, care events and audit events.
//!
//! The steps of the comparison are methods of `CaseUpdate`, spread over the sibling modules.
//! Comparing writes nothing, and finds no changes if the records are up to date.
//! An interrupted import can therefore safely be restarted.

use std::collections::HashMap;
use std::sync::Arc;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::care_events::store::{
    care_event_create_in_txn, care_event_update_all_in_txn,
};
use permanence_cases::disposed::Disposed;
use permanence_cases::disposed::redacted::Redacted;
use permanence_cases::facts::record::ListedFacts;
use permanence_cases::facts::store_sources::source_facts_replace_in_txn;
use permanence_cases::imported::{IMPORT_UNDONE, details_of, is_imported};
use permanence_cases::owners::sent_for;
use permanence_cases::protections::returned::protect_in_txn;
use permanence_cases::record::{Case, CaseStatus};
use permanence_cases::retention::sealing::seal_in_txn;
use permanence_cases::store::{case_create_all_in_txn, case_update_all_in_txn};
use permanence_core::CouncilCode;
use permanence_core::care::{CareState, Coverage, FactSource, SourceState};
use permanence_core::case::Reopening;
use permanence_returns::format::Table;
use permanence_returns::report::{Action, Rule};
use permanence_returns::{Child, Refresh, reference_key};
use permanence_service::{Audited, Caller, ServiceError, Subject};
use permanence_store::audit::audit_record_changes_in_txn;
use permanence_store::audit::imports::IMPORTED;
use permanence_store::audit::record::{CaseChanges, ChangedRecord};
use permanence_store::ids::{CaseId, ImportId};
use permanence_store::{StoreError, Tx};
use serde::Serialize;

use super::absence::{Presence, note_contradictions};
use super::counts::Counts;
use super::disposed;
use super::extract::Unmatched;
use super::matching::MatchedChild;
use super::officer::{OFFICER, officer_of};
use super::particulars::{WORKER, deleted_involvement};
use super::restrictions::{JudgedList, Ruling};
use super::standing::{is_in_care, known_to};
use super::stored::{SOURCES, StoredRecords};
use crate::report::{Line, of_rule, outdated};
use crate::staff::Staff;

/// Context shared by all children of an import.
#[derive(Debug, Clone)]
pub(crate) struct ImportContext {
    pub(crate) caller: Caller,
    /// The import that is running; `None` for a sync.
    pub(crate) import: Option<ImportId>,
    pub(crate) now: DateTime<Utc>,
    pub(crate) today: NaiveDate,
    pub(crate) refresh: Refresh,
    pub(crate) dry_run: bool,
    pub(crate) redacted: Redacted,
    pub(crate) disposed: Disposed,
    pub(crate) staff: Arc<Staff>,
    /// The import's list of restricted records; `None` unless the council sends such lists.
    pub(crate) restricted: Option<Arc<JudgedList>>,
}

#[derive(Debug, Default)]
pub(crate) struct Changes {
    pub(crate) new_cases: Vec<Case>,
    pub(crate) changed_cases: Vec<Case>,
    pub(crate) new_events: Vec<CareEvent>,
    pub(crate) changed_events: Vec<CareEvent>,
    pub(crate) listed: Vec<ListedFacts>,
    /// The records from the council's own tables.
    pub(crate) plain: crate::tables::records::Writes,
    pub(crate) history: Vec<CaseChanges>,
    pub(crate) counts: Counts,
    pub(crate) lines: Vec<Line>,
    /// The case of each child by reference. A dry run leaves out new cases, because they are not created.
    pub(crate) case_of: HashMap<String, CaseId>,
    /// For each open case of a child in care, whether the files have lost that child.
    pub(crate) presence: Vec<(CaseId, Presence)>,
    /// The ids in `ssd_involvements` that no current member of staff has, for open cases.
    pub(crate) unmatched: Vec<Unmatched>,
    /// The restrictions to set or lift after the other changes are stored.
    pub(crate) rulings: HashMap<CaseId, Ruling>,
}

/// The comparison of one child with its case.
pub(super) struct CaseUpdate<'a> {
    pub(super) context: &'a ImportContext,
    pub(super) child: &'a Child,
    pub(super) stored: &'a StoredRecords,
    pub(super) case: Case,
    pub(super) is_new: bool,
    /// Whether the source has overwritten the code of the present placement with a long-term one.
    pub(super) is_recoded_long_term: bool,
    /// The changed records, for the history of the case.
    pub(super) records: Vec<ChangedRecord>,
    pub(super) changes: &'a mut Changes,
}

impl Changes {
    pub(crate) fn is_empty(&self) -> bool {
        self.history.is_empty() && self.lines.is_empty() && self.rulings.is_empty()
    }

    /// Whether these changes include care history from a return or list, as opposed to only staff, facts or decisions.
    pub(super) fn has_care_records(&self) -> bool {
        let mut events = self.new_events.iter().chain(&self.changed_events);
        !self.listed.is_empty() || events.any(|it| FactSource::of(&it.source).is_import())
    }

    /// Compares a child with the stored records.
    pub(super) fn child(
        &mut self,
        context: &ImportContext,
        matched: &MatchedChild,
    ) -> Result<(), ServiceError> {
        let why = matched.case.as_ref().and_then(|it| sent_under(it, &matched.child.reference));
        self.of_case(context, matched, why, |update| {
            update.identify(matched.may_rename)?;
            update.compare()?;
            let id = update.case.id;
            update.follow_restrictions()?;
            if update.case.status != CaseStatus::Open {
                update.changes.unmatched.retain(|it| it.case != id);
            }
            let Child { reference, outdated: tables, .. } = update.child;
            update.changes.lines.extend(tables.iter().map(|table| outdated(reference, *table)));
            let is_first_import = context.refresh.earlier == Coverage::default();
            if update.is_new && !is_first_import && update.case.status == CaseStatus::Open {
                update.line(Rule::CameIntoCare, Action::KeptAsItStands, None);
            }
            Ok(())
        })
    }

    /// Runs `compare` on the child's case, or on a new one, and adds the resulting changes and their audit events.
    pub(super) fn of_case(
        &mut self,
        context: &ImportContext,
        MatchedChild { child, case, stored, .. }: &MatchedChild,
        why: Option<String>,
        compare: impl FnOnce(&mut CaseUpdate<'_>) -> Result<(), ServiceError>,
    ) -> Result<(), ServiceError> {
        let is_new = case.is_none();
        let before = case.clone().unwrap_or_else(|| new_case(context, child));
        let (counts, lines) = (self.counts, self.lines.len());
        let mut update = CaseUpdate {
            context,
            child,
            stored,
            case: before.clone(),
            is_new,
            is_recoded_long_term: false,
            records: Vec::new(),
            changes: self,
        };
        compare(&mut update)?;
        update.note_recoding()?;
        update.keep_child_listed();
        let CaseUpdate { mut case, mut records, .. } = update;
        if is_new && let Some((line, is_left_out)) = disposed::check(context, &case) {
            self.lines.insert(lines, line);
            if is_left_out {
                self.counts = counts;
                self.lines.truncate(lines + 1);
                self.new_events.retain(|event| event.case_id != case.id);
                self.listed.retain(|facts| facts.case_id != case.id);
                return Ok(());
            }
        }
        // The history shows a new case as open before it is closed.
        let before = match is_new {
            true => Case {
                status: CaseStatus::Open,
                closed_on: None,
                closed_reason: None,
                ..case.clone()
            },
            false => before,
        };
        // Details that differ only in how an earlier version serialised them do not count as changed.
        if case.details != before.details && details_of(&case)? == details_of(&before)? {
            case.details.clone_from(&before.details);
        }
        if case != before {
            case.version += 1;
            case.updated_at = context.now;
            records.insert(0, audit_entry(&case)?);
        }
        if is_new {
            records.insert(0, audit_entry(&before)?);
            self.counts.cases_created += 1;
            self.new_cases.push(case);
        } else if case.version != before.version {
            self.counts.cases_updated += u32::from(is_updated(&before, &case));
            self.changed_cases.push(case);
        }
        if !(is_new && context.dry_run) {
            self.case_of.insert(child.reference.clone(), before.id);
        }
        if !records.is_empty() {
            self.history.push(context.changes(before.id, why, records));
        }
        Ok(())
    }

    /// Stores the changes with their history, and seals the cases of adopted children. Returns whether it sealed any.
    ///
    /// # Errors
    /// [`ServiceError::Stale`] if a record has changed since it was compared.
    pub(crate) async fn write_in_txn(
        self,
        tx: &mut Tx,
        council: &CouncilCode,
    ) -> Result<bool, ServiceError> {
        let first = self.history.first().map(|it| (it.occurred_at, it.import_id));
        let (new, known): (Vec<CaseId>, Vec<CaseId>) = (self.history.iter().map(|it| it.case_id))
            .partition(|id| self.new_cases.iter().any(|case| case.id == *id));
        case_create_all_in_txn(tx, council, &self.new_cases).await?;
        care_event_create_in_txn(tx, council, &self.new_events).await?;
        if !(case_update_all_in_txn(tx, council, &self.changed_cases).await?
            && care_event_update_all_in_txn(tx, council, &self.changed_events).await?)
        {
            return Err(ServiceError::Stale);
        }
        source_facts_replace_in_txn(tx, council, &self.listed).await?;
        self.plain.store(tx, council).await?;
        self.history.into_iter().for_each(|case| audit_record_changes_in_txn(tx, case));
        let cases = self.new_cases.iter().chain(&self.changed_cases);
        if let Some(now) = cases.clone().map(|it| it.updated_at).max() {
            protect_in_txn(tx, council, &cases.collect::<Vec<_>>(), now).await?;
        }
        let Some((now, import)) = first else { return Ok(false) };
        // The seals of new cases do not name the import, so an undo, which keeps these cases, does not lift them.
        let has_new = seal_in_txn(tx, Caller::of_jobs(council), now, &new, None).await?;
        Ok(seal_in_txn(tx, Caller::of_jobs(council), now, &known, import).await? || has_new)
    }
}

impl CaseUpdate<'_> {
    fn compare(&mut self) -> Result<(), ServiceError> {
        let mut details = details_of(&self.case)?;
        let behind = std::mem::take(&mut details.imported.known_to);
        let mut merging = self.context.refresh.child(self.child, &behind);
        if self.case.closed_reason.as_deref() != Some(IMPORT_UNDONE) {
            merging.set_complete_tables(std::mem::take(&mut details.imported.complete));
        }
        let lists = self.listed(&mut merging)?;
        let mut episodes = Vec::new();
        for source in SOURCES {
            if self.stored.events.is_empty() && !self.child.is_in(source) {
                continue;
            }
            let stored = self.stored.history(source);
            let last = stored.episodes.last().cloned();
            let after = merging.history(source, stored);
            if let Some(last) = &last {
                self.report_move(last, &after);
            }
            episodes.push((source, self.events(source, &after)?));
        }
        details.imported.complete = merging.complete_tables();
        let (mut allocations, mut officer) = (merging.allocations(), merging.officer());
        if merging.has_all_rows(Table::SsdInvolvements) {
            allocations.extend(deleted_involvement(WORKER, &allocations, &details.imported));
            officer = officer.or_else(|| deleted_involvement(OFFICER, &[], &details.imported));
        }
        if merging.is_current(Table::SsdPerson) || merging.is_current(Table::AnnexAList8) {
            self.names(&mut details.imported);
        }
        let corrects_birth = merging.corrects_birth();
        note_contradictions(&merging, &mut details.imported);
        let behind = merging.behind();
        let by_episodes = episodes
            .iter()
            .filter_map(|(by, all)| Some((*by, self.by_episodes(*by, all, &behind)?)));
        let by_lists = lists.iter().filter_map(|it| Some((it.source, self.by_list(it, &behind)?)));
        let mut source_states = Vec::new();
        for (source, standing) in by_episodes.chain(by_lists) {
            if standing.state == CareState::InCare && !self.is_new {
                merging.report_absence(source);
            }
            source_states.push(standing);
        }
        let mut issues = merging.finish();
        details.imported.known_to = behind;
        let latest =
            episodes.iter().filter_map(|(_, all)| all.last()?.source.years.last().copied()).max();
        let (imported, known_to) = (&mut details.imported, known_to(&source_states));
        let is_named = FactSource::ALL.into_iter().any(|source| self.child.is_in(source));
        // A sync counts as stopped for a child only if the files have that child and are clearly newer.
        for (system, sent) in imported.synced.iter_mut().filter(|_| is_named) {
            let days = known_to.zip(self.stored.sync_days.get(system));
            sent.has_stopped |=
                days.is_some_and(|(to, on)| (to - *on).num_days() > SourceState::MARGIN);
        }
        self.person(latest, is_in_care(&source_states), corrects_birth, imported);
        self.allocate(&allocations, latest, imported);
        let officer = officer.and_then(|it| self.officer(it, imported));
        let is_newest = known_to.as_ref() >= self.stored.sync_days.values().max();
        let follows_files =
            is_imported(&self.case) || imported.synced.values().any(|it| it.has_stopped);
        let settles = (follows_files && !imported.has_synced_episodes())
            || (is_newest && self.is_back(&source_states, imported));
        let refused_before = imported.refused_to();
        self.note_refused_rows(&episodes, &source_states, imported);
        let mut evidence = self.evidence(source_states.clone(), self.imported_events(), &lists);
        // Rows under the reference of a merged duplicate are not used, but may show that the child is still in care.
        let has_unused_rows =
            !self.stored.of_duplicates.is_empty() && self.case.status == CaseStatus::Open;
        evidence.refused_to = imported.refused_to().max(has_unused_rows.then_some(NaiveDate::MAX));
        if settles
            && (is_named || !self.records.is_empty() || refused_before != imported.refused_to())
        {
            let closed_on = self.case.closed_on;
            self.settle(&evidence, &mut details);
            // The syncing system does not know this new time in care, and must not close the case again because of the earlier one.
            if details.imported.has_synced_episodes() && closed_on > self.case.closed_on {
                details.reopened = Some(Reopening { on: self.context.today, closed_on });
            }
        }
        let imported = &mut details.imported;
        if is_named && !imported.has_synced_episodes() {
            self.report_doubt(&evidence);
        }
        self.note_absence(imported, &source_states, &issues);
        details.write(&mut self.case.details);
        if let Some(officer) = officer {
            officer.store(&mut self.case);
        }
        if settles && source_states.is_empty() {
            self.settle_care_leaver();
        }
        // A missing child is usually not reported if the case is closed: lists drop children who have left, and a user who closed a case knows why.
        let (is_open, by_user) = (self.case.status == CaseStatus::Open, self.is_closed_by_user());
        issues.retain(|issue| {
            let is_of_return =
                issue.table.is_some_and(|table| table.source() == FactSource::Ssda903);
            let is_absence = matches!(issue.rule, Rule::ChildAbsent | Rule::EpisodeNotContinued);
            !is_absence || is_open || (is_of_return && !by_user)
        });
        self.changes.lines.extend(issues.into_iter().map(Line::from));
        Ok(())
    }

    /// Adds an issue about the case, or about one field of the case or of its records.
    pub(super) fn line(&mut self, rule: Rule, action: Action, member: Option<&str>) {
        self.changes.lines.push(of_rule(&self.child.reference, rule, action, member));
    }
}

/// The reason for the audit log if the files name a merged case by the reference of its duplicate.
pub(super) fn sent_under(case: &Case, reference: &str) -> Option<String> {
    let is_it = |other: &String| reference_key(other) == reference_key(reference);
    sent_for(case, |it| reference != case.reference && it.references.iter().any(is_it))
}

/// Whether something changed that users see, other than the status.
fn is_updated(old: &Case, new: &Case) -> bool {
    (&old.reference, old.date_of_birth, &old.sex, &old.team, &old.social_worker)
        != (&new.reference, new.date_of_birth, &new.sex, &new.team, &new.social_worker)
        || (&old.given_name, &old.family_name) != (&new.given_name, &new.family_name)
        || officer_of(old, NaiveDate::MAX) != officer_of(new, NaiveDate::MAX)
        || (old.closed_reason == new.closed_reason && old.closed_on != new.closed_on)
}

impl ImportContext {
    /// Wraps the changed records of one case as an entry for the audit log.
    pub(super) fn changes(
        &self,
        case_id: CaseId,
        why: Option<String>,
        records: Vec<ChangedRecord>,
    ) -> CaseChanges {
        CaseChanges {
            council: self.caller.council.clone(),
            occurred_at: self.now,
            actor: self.caller.actor.clone(),
            operation: self.import.map_or(self.caller.operation, |_| IMPORTED).to_owned(),
            case_id,
            why,
            request_id: self.caller.request_id.clone(),
            import_id: self.import,
            records,
        }
    }
}

pub(super) fn new_case(context: &ImportContext, child: &Child) -> Case {
    Case {
        id: CaseId::generate(),
        reference: child.reference.clone(),
        given_name: None,
        family_name: None,
        date_of_birth: child.date_of_birth(),
        sex: child.sex.clone(),
        social_worker: None,
        team: None,
        service: None,
        status: CaseStatus::Open,
        closed_on: None,
        closed_reason: None,
        source: child.source().as_str().to_owned(),
        details: serde_json::json!({}),
        version: 1,
        created_at: context.now,
        updated_at: context.now,
        restricted: false,
        restrictions: Vec::new(),
        kind: None,
    }
}

/// A record in the form that the audit log stores.
pub(crate) fn audit_entry(record: &impl Audited) -> Result<ChangedRecord, StoreError> {
    audit_entry_with_document(record, record)
}

/// Like [`audit_entry`], but the audit log stores `document` in place of the record's own JSON.
pub(crate) fn audit_entry_with_document(
    record: &impl Audited,
    document: &impl Serialize,
) -> Result<ChangedRecord, StoreError> {
    let Subject { kind, id, version, .. } = record.subject();
    Ok(ChangedRecord { kind, id, version, document: serde_json::to_string(document)? })
}

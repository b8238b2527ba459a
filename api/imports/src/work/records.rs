//! Turns a child's care history from one source into stored care events: creates new ones, updates changed ones and withdraws missing ones.
//!
//! Only content counts as a change, and a user's correction stays until the source sends another value.

use std::collections::BTreeMap;

use permanence_cases::care_events::history::{EPISODE, EventDraft, drafts, history};
use permanence_cases::care_events::origin::{NOTE, SOURCE};
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::care_events::repeats::is_near;
use permanence_cases::imported::details_of;
use permanence_core::care::{
    CareHistory, CodedValue as _, Coverage, Episode, EpisodeStart, FactSource, Placement,
};
use permanence_returns::report::{Action, Rule};
use permanence_service::ServiceError;
use permanence_store::ids::CareEventId;
use serde_json::{Value, json};

use super::changes::{CaseUpdate, audit_entry};
use crate::report::redacted;

impl CaseUpdate<'_> {
    /// Creates, changes and withdraws the source's events so that they match the history `after`.
    /// Returns its episodes, with users' corrections applied.
    pub fn events(
        &mut self,
        source: FactSource,
        after: &CareHistory,
    ) -> Result<Vec<Episode>, ServiceError> {
        let (code, stored) = (source.as_str(), self.stored);
        let own = stored.events.iter().filter(|event| event.source == code);
        let mut by_key: BTreeMap<&str, &CareEvent> =
            own.filter_map(|event| Some((event.source_key.as_deref()?, event))).collect();
        let was_known = !by_key.is_empty();
        let paired = |draft: EventDraft| (by_key.remove(draft.source_key.as_str()), draft);
        let mut wanted: Vec<_> = drafts(after, code).into_iter().map(paired).collect();
        let mut gone: Vec<&CareEvent> = by_key.into_values().collect();
        pair_moved(&mut wanted, &mut gone);
        let mut standing = Vec::new();
        for (event, draft) in wanted {
            // If the source changes the first day of a corrected event, the corrections go with it.
            let is_twin = |event: &&CareEvent| {
                stored.corrections.of_record(event.id.untyped()).is_some() && is_twin(event, &draft)
            };
            match event.or_else(|| Some(gone.remove(gone.iter().position(is_twin)?))) {
                Some(event) => standing.push(self.renew(source, event, draft)?),
                None => {
                    let event = self.create(code, draft)?;
                    standing.extend(event.filter(|_| was_known).cloned());
                }
            }
        }
        if !was_known {
            return Ok(after.episodes.clone());
        }
        for event in gone {
            self.withdraw(source, event, &mut standing)?;
        }
        let episodes = standing.iter().filter(|event| event.kind == EPISODE);
        Ok(history(None, episodes, Coverage::default()).0.episodes)
    }

    /// Reports a move if an episode after the last stored one began with a change of carers.
    pub(super) fn report_move(&mut self, before: &Episode, after: &CareHistory) {
        let later = after.episodes.iter().skip_while(|it| it.started_on != before.started_on);
        let mut starts = later.skip(1).filter_map(|episode| episode.start);
        if starts.any(|start| start != EpisodeStart::StartedCare && !start.keeps_carer()) {
            self.line(Rule::Moved, Action::KeptAsItStands, None);
        }
    }

    pub(super) fn create(
        &mut self,
        source: &str,
        mut draft: EventDraft,
    ) -> Result<Option<&CareEvent>, ServiceError> {
        let (removed, case) = (&self.context.redacted, &self.case);
        let sent = || json!({ "kind": draft.kind, "startedOn": draft.started_on, "sourceKey": draft.source_key, "details": draft.details });
        if removed.has_any(case) && removed.has_record(case, "care_event", &sent()) {
            self.changes.lines.push(redacted(
                &self.child.reference,
                draft.kind,
                Action::RowNotUsed,
            ));
            return Ok(None);
        }
        self.remove_redacted_texts(&mut draft);
        let event = CareEvent {
            id: CareEventId::generate(),
            case_id: self.case.id,
            kind: draft.kind.to_owned(),
            started_on: draft.started_on,
            ended_on: draft.ended_on,
            details: draft.details,
            source: source.to_owned(),
            source_key: Some(draft.source_key),
            withdrawn_on: None,
            version: 1,
            created_at: self.context.now,
            updated_at: self.context.now,
        };
        self.changes.counts.events_created += 1;
        self.records.push(audit_entry(&event)?);
        self.changes.new_events.push(event);
        Ok(self.changes.new_events.last())
    }

    pub(super) fn renew(
        &mut self,
        source: FactSource,
        event: &CareEvent,
        mut draft: EventDraft,
    ) -> Result<CareEvent, ServiceError> {
        self.remove_redacted_texts(&mut draft);
        let mut new = CareEvent {
            started_on: draft.started_on,
            ended_on: draft.ended_on,
            details: draft.details,
            source_key: Some(draft.source_key),
            withdrawn_on: None,
            ..event.clone()
        };
        if self.stored.corrections.of_record(event.id.untyped()).is_some() {
            let given = new.clone();
            for name in self.stored.corrections.carry(event, &mut new) {
                self.differs(source, event, name);
            }
            new.note_uncorrected(&given);
        }
        self.is_recoded_long_term |= new.kind == EPISODE
            && new.ended_on.is_none()
            && [event, &new].map(is_long_term) == [Some(false), Some(true)];
        let is_changed = content(event) != content(&new);
        self.changes.counts.events_changed += u32::from(is_changed);
        // A change only in the years of the returns that have the record is stored too, but is not counted as a change.
        if is_changed || new.has_moved_from(event) || !event.has_same_uncorrected(&new) {
            self.write(new.clone())?;
            (new.version, new.updated_at) = (new.version + 1, self.context.now);
        }
        Ok(new)
    }

    /// Stores the day on which the source changed the open episode's placement code to long-term fostering.
    /// The episode itself does not show when that happened.
    pub(super) fn note_recoding(&mut self) -> Result<(), ServiceError> {
        if self.is_recoded_long_term {
            let mut details = details_of(&self.case)?;
            details.imported.recoded_long_term_on = Some(self.context.today);
            details.write(&mut self.case.details);
        }
        Ok(())
    }

    fn remove_redacted_texts(&mut self, draft: &mut EventDraft) {
        if self.context.redacted.remove_from_details(&self.case, &mut draft.details) {
            self.changes.lines.push(redacted(
                &self.child.reference,
                draft.kind,
                Action::ValueNotUsed,
            ));
        }
    }

    /// Withdraws an event that the source has stopped sending, unless a user has corrected it.
    pub(super) fn withdraw(
        &mut self,
        source: FactSource,
        event: &CareEvent,
        standing: &mut Vec<CareEvent>,
    ) -> Result<(), ServiceError> {
        if event.withdrawn_on.is_some() {
            return self.note_deleted(event);
        }
        let corrected = self.stored.corrections.of_record(event.id.untyped());
        let is_repeated =
            standing.iter().any(|it| (&it.kind, it.started_on) == (&event.kind, event.started_on));
        if !is_repeated && corrected.is_some_and(|it| it.keys().any(|name| name != NOTE)) {
            self.differs(source, event, "withdrawnOn");
            standing.push(event.clone());
            return self.note_deleted(event);
        }
        // The event came from a merged duplicate. The files still have it, under a reference whose rows are not used.
        if self.stored.of_duplicates.contains(&event.id.untyped()) {
            standing.push(event.clone());
            return Ok(());
        }
        self.changes.counts.events_withdrawn += 1;
        self.line(Rule::RecordWithdrawn, Action::RecordsWithdrawn, Some(&event.kind));
        self.write(CareEvent { withdrawn_on: Some(self.context.today), ..event.clone() })
    }

    /// Notes in a corrected event that its source no longer has it.
    fn note_deleted(&mut self, event: &CareEvent) -> Result<(), ServiceError> {
        let Some(given) = event.uncorrected().filter(|it| it.withdrawn_on.is_none()) else {
            return Ok(());
        };
        let (mut noted, withdrawn_on) =
            (event.clone(), event.withdrawn_on.or(Some(self.context.today)));
        noted.note_uncorrected(&CareEvent { withdrawn_on, ..given });
        self.write(noted)
    }

    fn differs(&mut self, source: FactSource, event: &CareEvent, name: &str) {
        if source == FactSource::Api || self.child.is_in(source) {
            let member = format!("{}.{name}", event.kind);
            self.line(Rule::CorrectionKept, Action::ValueNotUsed, Some(&member));
        }
    }

    fn write(&mut self, mut event: CareEvent) -> Result<(), ServiceError> {
        event.version += 1;
        event.updated_at = self.context.now;
        self.records.push(audit_entry(&event)?);
        self.changes.changed_events.push(event);
        Ok(())
    }
}

/// Whether a foster placement is long-term. Returns `None` for any other placement.
fn is_long_term(episode: &CareEvent) -> Option<bool> {
    let code = episode.details.get("placement")?.as_str()?;
    Placement::parse(code).ok()?.is_long_term_fostering()
}

/// Pairs each record whose source key has changed with its stored event: by the id of its row, or else by its day.
fn pair_moved<'a>(
    wanted: &mut [(Option<&'a CareEvent>, EventDraft)],
    gone: &mut Vec<&'a CareEvent>,
) {
    gone.sort_by_key(|event| event.withdrawn_on.is_some());
    let by_id = |event: &CareEvent, draft: &EventDraft| {
        row_id(&draft.details).is_some_and(|id| row_id(&event.details) == Some(id))
    };
    let by_day = |event: &CareEvent, draft: &EventDraft| {
        event.source_key.as_deref().and_then(|key| key.rsplit(':').next())
            == draft.source_key.rsplit(':').next()
    };
    for is_same in [by_id, by_day] {
        for (event, draft) in wanted.iter_mut().filter(|(event, _)| event.is_none()) {
            let index = gone.iter().position(|it| it.kind == draft.kind && is_same(it, draft));
            *event = index.map(|index| gone.remove(index));
        }
    }
}

/// The id that a record has in its source, from the details of its event.
pub(super) fn row_id(details: &Value) -> Option<&str> {
    details.get(SOURCE)?.get("id")?.as_str()
}

/// Whether a new record is a stored event whose source key has changed, judged by their kind and dates.
fn is_twin(event: &CareEvent, draft: &EventDraft) -> bool {
    let overlaps = event.ended_on.is_none_or(|end| draft.started_on < Some(end))
        && draft.ended_on.is_none_or(|end| event.started_on < Some(end));
    let is_close = match draft.kind {
        EPISODE => overlaps,
        kind => is_near(event, kind, draft.started_on, &draft.details),
    };
    event.kind == draft.kind
        && (event.started_on == draft.started_on || (is_close && event.withdrawn_on.is_none()))
}

/// The dates and details of an event, without the note of where it was read.
fn content(event: &CareEvent) -> ([Option<chrono::NaiveDate>; 3], BTreeMap<&String, &Value>) {
    let details = event.details.as_object().into_iter().flatten();
    let details = details.filter(|(name, _)| *name != SOURCE).collect();
    ([event.started_on, event.ended_on, event.withdrawn_on], details)
}

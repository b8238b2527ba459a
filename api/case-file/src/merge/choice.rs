//! Decides which records move from a duplicate to the remaining case in a merge, and which move back in an undo.
//! A record that belongs to a booking, a decision or a task moves with it.

use chrono::NaiveDate;
use permanence_cases::care_events::history::{EPISODE, REVIEW};
use permanence_cases::care_events::origin::SOURCE;
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::facts::record::{CaseFact, ListedFacts};
use permanence_core::care::FactSource;
use permanence_core::panel::{SittingStatus, TaskState};
use permanence_panel::bookings::record::Booking;
use permanence_panel::sittings::store::sitting_get;
use permanence_panel::trackers::record::TrackerEntry;
use permanence_service::records::Task;
use permanence_service::{ServiceError, Unit};
use permanence_store::ids::{AnyId, Id};
use serde_json::Value;

use super::record::{RecordKey, RecordKeys};
use crate::tables::CaseFile;

impl CaseFile {
    /// All records of the case except withdrawn facts, each with the ids of the records that it belongs to.
    pub(super) fn items(&self) -> Vec<(RecordKey, Vec<AnyId>)> {
        // The pattern has no `..`, so that a new kind of record cannot be forgotten. Holds do not move, and cover both cases.
        let Self {
            facts,
            lists,
            events,
            access,
            entries,
            reports,
            bookings,
            papers,
            advice,
            decisions,
            forms,
            tasks,
            holds: _,
            case_id: _,
        } = self;
        let facts = facts.iter().filter(|fact| fact.withdrawn_on.is_none());
        let lists = lists.iter().filter(|list| !list.is_undone());
        let alone = (facts.map(RecordKey::of_fact).chain(lists.map(RecordKey::of_list)))
            .chain(events.iter().map(RecordKey::of))
            .chain(access.iter().map(RecordKey::of))
            .chain(entries.iter().map(RecordKey::of))
            .chain(reports.iter().map(RecordKey::of));
        let mut items: Vec<_> = alone.map(|item| (item, Vec::new())).collect();
        items.extend(bookings.iter().map(|it| (RecordKey::of(it), any(it.continues_id))));
        items.extend(papers.iter().map(|it| (RecordKey::of(it), any(Some(it.booking_id)))));
        items.extend(advice.iter().map(|it| (RecordKey::of(it), any(it.booking_id))));
        items.extend(decisions.iter().map(|it| (RecordKey::of(it), any(it.booking_id))));
        items.extend(forms.iter().map(|it| (RecordKey::of(it), any(it.booking_id))));
        items.extend(tasks.iter().map(|task| {
            let owners =
                [any(task.booking_id), any(task.decision_id), any(task.details.follow_up_id)];
            (RecordKey::of(task), owners.concat())
        }));
        items
    }

    /// Copies another case's fact for this case, with the version needed to replace any fact of that name here.
    pub(super) fn copy_of_fact(&self, fact: &CaseFact) -> CaseFact {
        let version = self.facts.iter().find(|it| it.name == fact.name).map_or(0, |it| it.version);
        CaseFact { case_id: self.case_id, version, ..fact.clone() }
    }

    /// Like [`Self::copy_of_fact`], for the facts from an imported list.
    pub(super) fn copy_of_list(&self, list: &ListedFacts) -> ListedFacts {
        let version = self.lists.iter().find(|it| it.list == list.list).map_or(0, |it| it.version);
        ListedFacts { case_id: self.case_id, version, ..list.clone() }
    }

    /// Adds to the `chosen` records all records of this case that belong to them, directly or indirectly.
    fn with_dependants(&self, mut chosen: RecordKeys) -> RecordKeys {
        let mut others = self.items();
        loop {
            let count = others.len();
            others.retain(|(item, owners)| {
                let is_owner = |it: &RecordKey| it.id.is_some_and(|id| owners.contains(&id));
                let follows = chosen.iter().any(is_owner);
                chosen.extend(follows.then(|| item.clone()));
                !follows
            });
            if others.len() == count {
                return chosen;
            }
        }
    }
}

fn any<K>(id: Option<Id<K>>) -> Vec<AnyId> {
    id.map(Id::untyped).into_iter().collect()
}

/// The records of the duplicate that move, and those that stay because the remaining case has the same.
pub(super) async fn for_merge(
    unit: &mut Unit<'_>,
    own: &CaseFile,
    duplicate: &CaseFile,
    is_restricted: bool,
    today: NaiveDate,
) -> Result<(RecordKeys, RecordKeys), ServiceError> {
    let known: RecordKeys = own.items().into_iter().map(|(item, _)| item).collect();
    let all: RecordKeys = duplicate.items().into_iter().map(|(item, _)| item).collect();
    let mut left: RecordKeys = all.intersection(&known).cloned().collect();
    left.extend(repeated(&duplicate.events, &own.events, is_same_event).map(RecordKey::of));
    left.extend(repeated(&duplicate.entries, &own.entries, is_same_entry).map(RecordKey::of));
    left.extend(repeated(&duplicate.tasks, &own.tasks, is_same_task).map(RecordKey::of));
    // A grant of access to an unrestricted duplicate had no effect, and must not start to open a restricted case.
    left.extend(
        duplicate.access.iter().filter(|it| !it.excluded && !is_restricted).map(RecordKey::of),
    );
    for booking in repeated(&duplicate.bookings, &own.bookings, is_same_item) {
        let sitting = sitting_get(unit.tx, unit.council, booking.sitting_id).await?;
        let is_ahead =
            sitting.is_some_and(|it| it.status == SittingStatus::Scheduled && it.held_on >= today);
        let mut decisions = duplicate.decisions.iter().filter(|it| it.withdrawn_on.is_none());
        if !is_ahead || decisions.any(|it| it.booking_id == Some(booking.id)) {
            let message = format!(
                "Both cases were on sitting {} for the same request. Withdraw one of the bookings first, and before that its decision.",
                booking.sitting_id
            );
            return Err(ServiceError::conflict_at("", "booked_twice", message));
        }
        left.insert(RecordKey::of(booking));
    }
    let left = duplicate.with_dependants(left);
    Ok((all.difference(&left).cloned().collect(), left))
}

/// The records of the remaining case that go back to the duplicate.
pub(super) fn for_undo(own: &CaseFile, moved: &RecordKeys) -> Result<RecordKeys, ServiceError> {
    let back = own.with_dependants(moved.clone());
    for decision in own.decisions.iter().filter(|it| it.withdrawn_on.is_none()) {
        let item = RecordKey::of(decision);
        if back.contains(&item) && !moved.contains(&item) {
            let message = format!(
                "Decision {} was made since the merge, on a booking of the duplicate. Withdraw it first.",
                decision.id
            );
            return Err(ServiceError::conflict_at("", "decided_since", message));
        }
    }
    Ok(back)
}

fn repeated<'a, T>(
    new: &'a [T],
    known: &'a [T],
    is_same: fn(&T, &T) -> bool,
) -> impl Iterator<Item = &'a T> {
    new.iter().filter(move |new| known.iter().any(|known| is_same(new, known)))
}

/// Whether two care events are the same. Those of different sources are both kept, and compared when the child's facts are read.
fn is_same_event(new: &CareEvent, known: &CareEvent) -> bool {
    let content = |event: &CareEvent| {
        let mut details = event.details.as_object().cloned().unwrap_or_default();
        details.retain(|name, _| name != SOURCE);
        (event.ended_on, Value::Object(details))
    };
    let is_alike = (&new.kind, new.started_on) == (&known.kind, known.started_on)
        && new.withdrawn_on.or(known.withdrawn_on).is_none()
        && FactSource::of(&new.source) == FactSource::of(&known.source)
        // An open episode is kept beside an ended one, because it may show that the end is wrong.
        && (new.ended_on.is_some() || known.ended_on.is_none())
        && ([EPISODE, REVIEW].contains(&new.kind.as_str()) || content(new) == content(known));
    is_alike
        || (new.source_key.is_some() && new.source_key == known.source_key)
        || ((&new.kind, new.started_on) == (&known.kind, known.started_on)
            && new
                .external_refs()
                .iter()
                .any(|id| known.external_refs().iter().any(|it| it.is_same(id))))
}

fn is_same_entry(new: &TrackerEntry, known: &TrackerEntry) -> bool {
    new.tracker == known.tracker
        && [new, known].iter().all(|entry| entry.left_on.is_none() && entry.section.is_some())
}

/// Whether an open automatic task of the duplicate already exists for the remaining case.
fn is_same_task(new: &Task, known: &Task) -> bool {
    let [occasion, known_occasion] = [new, known].map(|task| {
        let is_alone = task.booking_id.is_none() && task.decision_id.is_none();
        task.details.occasion_on.filter(|_| is_alone)
    });
    new.status == TaskState::Open
        && (new.kind, &new.code) == (known.kind, &known.code)
        && occasion.and(known_occasion).is_some()
        && (known.status == TaskState::Open || occasion == known_occasion)
}

fn is_same_item(new: &Booking, known: &Booking) -> bool {
    (new.sitting_id, &new.request_type) == (known.sitting_id, &known.request_type)
        && [new, known].iter().all(|it| it.is_active() || it.is_waiting() || it.holds_place())
}

//! Converts between a care history and the care events in the store.
//!
//! Each record of a history is one event: its dates become the event's dates, the rest its details. Events recorded by
//! hand are read in the same way, so a history includes all sources.

use chrono::NaiveDate;
use permanence_core::care::{
    Adoption, AdoptionDecision, CareHistory, Coverage, Episode, FactSource, PreviousPermanence,
    Review, Stretch,
};
use permanence_service::signs;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde::de::value::MapDeserializer;
use serde_json::{Map, Value};

use super::record::CareEvent;

/// An event that is not stored yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EventDraft {
    /// Kind of record, one of [`KINDS`].
    pub kind: &'static str,
    /// Date of the event, or its first day.
    pub started_on: Option<NaiveDate>,
    pub ended_on: Option<NaiveDate>,
    /// Remaining members of the record.
    pub details: Value,
    /// The source's key for the record; the same in every import. It ends with the record's day.
    pub source_key: String,
}

pub const EPISODE: &str = signs::EPISODE;
pub const REVIEW: &str = "review";
/// The decision that a child should be placed for adoption.
pub const PLACED_FOR_ADOPTION: &str = "placed_for_adoption";
pub const ADOPTION: &str = signs::ADOPTION;
/// Permanence achieved before this period of care.
pub const PREVIOUS_PERMANENCE: &str = "previous_permanence";
pub const MISSING: &str = "missing";
pub const SOCIAL_WORKER: &str = "social_worker";
/// A deprivation of liberty order.
pub const LIBERTY_ORDER: &str = "liberty_order";
/// A period as an unaccompanied asylum-seeking child.
pub const ASYLUM_STATUS: &str = "asylum_status";

/// The kinds of event that make up a care history.
pub const KINDS: [&str; 9] = [
    EPISODE,
    REVIEW,
    PLACED_FOR_ADOPTION,
    ADOPTION,
    PREVIOUS_PERMANENCE,
    MISSING,
    SOCIAL_WORKER,
    LIBERTY_ORDER,
    ASYLUM_STATUS,
];

/// Converts a history into events. Source keys start with `origin`, which keeps the records of different systems apart.
#[must_use]
pub fn drafts(history: &CareHistory, origin: &str) -> Vec<EventDraft> {
    let mut drafts = Vec::new();
    let mut add = |kind, started_on: Option<NaiveDate>, ended_on, key: String, record: Value| {
        // The key includes the source's id, so that a record can move to the date of another record without a clash.
        let id = record.pointer("/source/id").and_then(Value::as_str);
        let key = id.map(|id| format!("{id}:{key}")).unwrap_or(key);
        drafts.push(EventDraft {
            kind,
            started_on,
            ended_on,
            details: record,
            source_key: format!("{origin}:{kind}:{key}"),
        });
    };
    for record in &history.episodes {
        let day = record.started_on;
        let rest = details(record, &["startedOn", "endedOn"]);
        add(EPISODE, Some(day), record.ended_on, day.to_string(), rest);
    }
    for record in &history.reviews {
        let day = record.held_on;
        add(REVIEW, Some(day), None, day.to_string(), details(record, &["heldOn"]));
    }
    for record in &history.adoption_decisions {
        let day = record.decided_on;
        let rest = details(record, &["decidedOn", "reversedOn"]);
        add(PLACED_FOR_ADOPTION, Some(day), record.reversed_on, day.to_string(), rest);
    }
    for record in &history.adoptions {
        let key = record.decided_on.map_or_else(|| "undated".to_owned(), |day| day.to_string());
        add(ADOPTION, record.decided_on, None, key, details(record, &["decidedOn"]));
    }
    for record in &history.previous_permanence {
        add(PREVIOUS_PERMANENCE, None, None, record.option.clone(), details(record, &[]));
    }
    for (kind, stretches) in [
        (MISSING, &history.missing),
        (SOCIAL_WORKER, &history.social_workers),
        (LIBERTY_ORDER, &history.liberty_orders),
    ] {
        for record in stretches {
            let day = record.started_on;
            let rest = details(record, &["startedOn", "endedOn"]);
            add(kind, Some(day), record.ended_on, day.to_string(), rest);
        }
    }
    if let Some(day) = history.asylum_status_ends_on {
        add(ASYLUM_STATUS, None, Some(day), "status".to_owned(), Value::Object(Map::new()));
    }
    drafts
}

/// Builds the history from stored events. Also returns the number of events that do not match the format of their kind.
#[must_use]
pub fn history<'a>(
    date_of_birth: Option<NaiveDate>,
    events: impl IntoIterator<Item = &'a CareEvent>,
    coverage: Coverage,
) -> (CareHistory, usize) {
    let mut history = CareHistory { date_of_birth, coverage, ..CareHistory::default() };
    let mut unreadable = 0;
    for event in events.into_iter().filter(|event| event.withdrawn_on.is_none()) {
        unreadable += usize::from(!add_event(&mut history, event));
    }
    history.episodes.sort_by_key(|record: &Episode| record.started_on);
    history.reviews.sort_by_key(|record: &Review| record.held_on);
    history.adoption_decisions.sort_by_key(|record: &AdoptionDecision| record.decided_on);
    history.adoptions.sort_by_key(|record: &Adoption| record.decided_on);
    for stretches in
        [&mut history.missing, &mut history.social_workers, &mut history.liberty_orders]
    {
        stretches.sort_by_key(|record: &Stretch| record.started_on);
    }
    (history, unreadable)
}

fn add_event(history: &mut CareHistory, event: &CareEvent) -> bool {
    match event.kind.as_str() {
        EPISODE => {
            let is_read = push(&mut history.episodes, event, "startedOn", "endedOn");
            // For a synced episode, `source_key` is its id in the case system. That id distinguishes it from episodes
            // that users entered.
            let is_synced = is_read && FactSource::of(&event.source) == FactSource::Api;
            if let Some(episode) = history.episodes.last_mut().filter(|_| is_synced) {
                episode.source.id.clone_from(&event.source_key);
            }
            is_read
        }
        REVIEW => push(&mut history.reviews, event, "heldOn", ""),
        PLACED_FOR_ADOPTION => {
            push(&mut history.adoption_decisions, event, "decidedOn", "reversedOn")
        }
        ADOPTION => push(&mut history.adoptions, event, "decidedOn", ""),
        PREVIOUS_PERMANENCE => {
            push::<PreviousPermanence>(&mut history.previous_permanence, event, "", "")
        }
        MISSING => push(&mut history.missing, event, "startedOn", "endedOn"),
        SOCIAL_WORKER => push(&mut history.social_workers, event, "startedOn", "endedOn"),
        LIBERTY_ORDER => push(&mut history.liberty_orders, event, "startedOn", "endedOn"),
        ASYLUM_STATUS => {
            history.asylum_status_ends_on = event.ended_on.or(history.asylum_status_ends_on);
            true
        }
        // Plans, meetings and assessments are not part of the care history.
        _ => true,
    }
}

fn details(record: &impl Serialize, dates: &[&str]) -> Value {
    // A struct of plain values always has a JSON form.
    let mut value = serde_json::to_value(record).unwrap_or_default();
    if let Value::Object(members) = &mut value {
        for date in dates {
            members.remove(*date);
        }
    }
    value
}

fn push<T: DeserializeOwned>(
    records: &mut Vec<T>,
    event: &CareEvent,
    start: &str,
    end: &str,
) -> bool {
    let days = [(start, event.started_on), (end, event.ended_on)].map(|(name, day)| {
        Some((name, Value::String(day.filter(|_| !name.is_empty())?.to_string())))
    });
    let days = days.iter().flatten().map(|(name, day)| (*name, day));
    let details = event.details.as_object().into_iter().flatten();
    let details = details.map(|(name, value)| (name.as_str(), value));
    let others = details.filter(|(name, _)| days.clone().all(|(own, _)| own != *name));
    let record: serde_json::Result<T> =
        T::deserialize(MapDeserializer::new(others.chain(days.clone())));
    let is_read = record.is_ok();
    records.extend(record);
    is_read
}

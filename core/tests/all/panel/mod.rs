//! The rules of sittings, bookings and follow-ups that hold for every council, on records with numbers as ids.

mod details;
mod due;
mod noted;
mod places;
mod tasks;

use permanence_core::ids::Ids;
use permanence_core::panel;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

#[derive(Debug, Clone, PartialEq, Eq)]
enum Numbers {}

impl Ids for Numbers {
    type Case = u32;
    type Sitting = u32;
    type Booking = u32;
    type Item = u32;
    type Attendance = u32;
    type Member = u32;
    type Person = u32;
    type Decision = u32;
    type Task = u32;
    type External = String;
}

type Booking = panel::Booking<Numbers>;
type Sitting = panel::Sitting<Numbers>;
type Task = panel::Task<Numbers>;

/// A record from its usual members and those that differ.
fn record<T: DeserializeOwned>(usual: Value, own: Value) -> T {
    let at = "2026-03-02T09:00:00Z";
    let mut all = json!({ "details": {}, "version": 1, "createdAt": at, "updatedAt": at });
    for (name, value) in [usual, own].iter().flat_map(|part| part.as_object().unwrap()) {
        all[name] = value.clone();
    }
    serde_json::from_value(all).unwrap()
}

/// A sitting on 24 March from 13:00 to 14:00.
fn sitting(own: Value) -> Sitting {
    let usual = json!({ "id": 1, "panel": "permanence_panel", "heldOn": "2026-03-24", "startsAt": "13:00:00",
        "endsAt": "14:00:00", "sessions": [], "status": "scheduled", "offPattern": false, "deadlines": {} });
    record(usual, own)
}

/// A booking on that sitting; its case has the same number.
fn booking(id: u32, own: Value) -> Booking {
    let usual = json!({ "id": id, "caseId": id, "sittingId": 1, "requestType": "match", "status": "listed",
        "maintainedByChair": false, "bookedBy": "social_worker", "bookedOn": "2026-03-02", "facts": {} });
    record(usual, own)
}

fn follow_up(own: Value) -> Task {
    let usual = json!({ "id": 1, "kind": "notice", "code": "reminder", "sittingId": 1, "dueKey": "9999-12-31",
        "status": "open", "clauses": [] });
    record(usual, own)
}

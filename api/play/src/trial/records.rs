//! The records of an invented child, as if staff had entered them.

use chrono::{DateTime, NaiveDate};
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::facts::child::Child;
use permanence_cases::facts::record::CaseFact;
use permanence_cases::facts::stated::{PanelOrFormRecord, RulebookRecord};
use permanence_core::contract::fact;
use permanence_core::contract::record::{Record, RecordKind};
use permanence_core::{Code, FactName};
use permanence_store::ids::{BookingId, CareEventId, CaseId};
use serde_json::{Value, json};

use crate::Failure;

pub(super) fn without_records(born: NaiveDate) -> Result<Child, Failure> {
    let case = serde_json::from_value(json!({
        "id": CaseId::generate(), "reference": "", "dateOfBirth": born, "status": "open", "source": "api", "details": {},
        "version": 1, "restricted": false, "createdAt": DateTime::UNIX_EPOCH, "updatedAt": DateTime::UNIX_EPOCH,
    }))?;
    Ok(Child::new(case))
}

pub(super) fn add_event(
    child: &mut Child,
    kind: &str,
    started_on: Option<NaiveDate>,
    ended_on: Option<NaiveDate>,
    details: Value,
) {
    child.events.push(CareEvent {
        id: CareEventId::generate(),
        case_id: child.case.id,
        kind: kind.to_owned(),
        started_on,
        ended_on,
        details,
        source: child.case.source.clone(),
        source_key: None,
        withdrawn_on: None,
        version: 1,
        created_at: DateTime::UNIX_EPOCH,
        updated_at: DateTime::UNIX_EPOCH,
    });
}

pub(super) fn decision(panel: &Code, request: &Code, outcome: &Code, day: NaiveDate) -> Record {
    Record::new(RecordKind::Decision, day)
        .with(fact::PANEL, panel)
        .with(fact::PANEL_DATE, day)
        .with(fact::REQUEST_TYPE, request)
        .with(fact::OUTCOME, outcome)
}

pub(super) fn add_hearing(child: &mut Child, record: Record) {
    let booking_id = Some(BookingId::generate());
    child.stated.push(PanelOrFormRecord::Record(RulebookRecord {
        booking_id,
        record,
        at: DateTime::UNIX_EPOCH,
    }));
}

/// Sets a fact by hand, in place of its earlier value.
pub(super) fn set_fact(child: &mut Child, name: &FactName, value: Value, day: NaiveDate) {
    child.said.retain(|it| it.name != *name);
    child.said.push(CaseFact {
        case_id: child.case.id,
        name: name.clone(),
        value,
        dated_on: Some(day),
        source: child.case.source.clone(),
        note: None,
        recorded_at: DateTime::UNIX_EPOCH,
        version: 1,
        withdrawn_on: None,
    });
}

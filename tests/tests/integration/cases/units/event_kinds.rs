//! What each kind of care event must have.

use permanence_cases::care_events::kinds::{CareEventKind, faults};
use serde_json::Value;

fn errors(kind: CareEventKind, days: (Option<&str>, Option<&str>), details: Value) -> Vec<String> {
    let day = |text: Option<&str>| text.and_then(|text| text.parse().ok());
    let details = details.as_object().cloned().unwrap_or_default();
    faults(kind, day(days.0), day(days.1), &details)
        .into_iter()
        .map(|fault| fault.pointer)
        .collect()
}

#[test]
fn all_errors_are_returned_with_their_position() {
    let wrong = errors(
        CareEventKind::Episode,
        (Some("2025-02-01"), Some("2025-01-31")),
        serde_json::json!({ "legalStatus": "C9", "attended": [] }),
    );
    assert_eq!(
        wrong,
        ["/endedOn", "/details/placement", "/details/legalStatus", "/details/attended"]
    );
    assert_eq!(
        errors(CareEventKind::Review, (None, Some("2025-01-31")), Value::Null),
        ["/startedOn", "/endedOn"]
    );
}

#[test]
fn a_complete_event_is_valid_and_may_last_one_day() {
    let day = Some("2025-02-01");
    let details = serde_json::json!({ "legalStatus": "C2", "placement": "U6", "note": "x" });
    assert!(errors(CareEventKind::Episode, (day, day), details).is_empty());
}

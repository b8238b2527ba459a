//! The header `Retry-After` of a receiver.

use chrono::DateTime;
use permanence_events::webhooks::sender::{MAX_PAUSE, seconds};

#[test]
fn a_receiver_can_ask_for_a_pause() {
    let now = DateTime::parse_from_rfc3339("2026-03-02T09:00:00Z").map(|now| now.to_utc());
    let now = now.unwrap_or_default();
    assert_eq!(seconds("120", now), Some(120));
    assert_eq!(seconds("Mon, 02 Mar 2026 09:01:00 GMT", now), Some(60));
    assert_eq!(seconds("Mon, 02 Mar 2026 08:00:00 GMT", now), Some(0));
    assert_eq!(seconds("9999999", now), Some(MAX_PAUSE));
    assert_eq!(seconds("soon", now), None);
}

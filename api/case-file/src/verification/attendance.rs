//! Verifies the stored attendance lists against the audit log.
//! Saving a list replaces it as a whole, and writes one event for each booking with the entries that apply to that booking.

use std::collections::BTreeMap;

use permanence_core::CouncilCode;
use permanence_panel::attendance::record::Attendance;
use permanence_panel::attendance::service::of_booking;
use permanence_panel::attendance::store::attendance_list_of_sitting;
use permanence_store::audit::record::AuditEvent;
use permanence_store::ids::{AnyId, BookingId, SittingId};
use permanence_store::{Conn, Store, StoreError};
use serde::Deserialize;
use serde_json::Value;

use super::record::{Compared, RowFault};
use super::records::{digest, readable};
use super::store::attendance_sittings;

/// The last logged attendance of each sitting, by booking.
#[derive(Default)]
pub(super) struct LoggedAttendance(BTreeMap<AnyId, BTreeMap<BookingId, BookingDigest>>);

struct BookingDigest {
    digest: [u8; 32],
    /// Whether the event lists the people who stood down. Earlier versions left them out.
    has_away: bool,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct AttendanceEvent {
    sitting_id: SittingId,
    booking_id: BookingId,
    attendance: Vec<Attendance>,
    away: Option<Vec<Attendance>>,
}

impl LoggedAttendance {
    pub(super) fn note(&mut self, event: &AuditEvent, document: &Value) {
        if event.subject_kind == "sitting" && event.operation.starts_with("recordAttendance") {
            self.0.extend(event.subject_id.map(|id| (id, BTreeMap::new())));
        } else if event.subject_kind == "attendance"
            && let Ok(mut saved) = AttendanceEvent::deserialize(document)
        {
            saved.attendance.extend(saved.away.into_iter().flatten());
            saved.attendance.sort_by_key(|entry| entry.id);
            let has_away = document.get("away").is_some();
            let digest =
                booking_digest(saved.sitting_id, saved.booking_id, &saved.attendance, has_away);
            let parts = self.0.entry(saved.sitting_id.untyped()).or_default();
            parts.insert(saved.booking_id, BookingDigest { digest, has_away });
        }
    }

    pub(super) async fn compare(
        self,
        store: &Store,
        council: &CouncilCode,
        found: &mut Compared,
    ) -> Result<(), StoreError> {
        let own = council.clone();
        let all = async move |conn: &mut Conn| attendance_sittings(conn, &own).await;
        for id in store.list(all).await?.into_iter().filter(|id| !self.0.contains_key(id)) {
            found.add("attendance", id, Some(RowFault::Inserted));
        }
        for (id, parts) in self.0 {
            let sitting = SittingId::from(*id.as_uuid());
            let read =
                async |conn: &mut Conn| attendance_list_of_sitting(conn, council, sitting).await;
            let agrees = readable(store.read(read).await)?.is_some_and(|list| {
                let mut named = list.iter().filter_map(|entry| entry.booking_id);
                let is_covered = named.all(|booking| parts.contains_key(&booking))
                    || !parts.values().any(|part| part.has_away);
                let is_same = |(booking, last): (&BookingId, &BookingDigest)| {
                    last.digest == booking_digest(sitting, *booking, &list, last.has_away)
                };
                is_covered && parts.iter().all(is_same)
            });
            found.add("attendance", id, (!agrees).then_some(RowFault::Changed));
        }
        Ok(())
    }
}

/// The digest of the entries that apply to a booking.
/// Versions and times are ignored, because a change for another booking updates a shared entry.
fn booking_digest(
    sitting: SittingId,
    booking: BookingId,
    list: &[Attendance],
    has_away: bool,
) -> [u8; 32] {
    let timeless = |entry: &Attendance| Attendance {
        version: 1,
        updated_at: entry.created_at,
        ..entry.clone()
    };
    let mut part = of_booking(sitting, booking, &list.iter().map(timeless).collect::<Vec<_>>());
    if let Some(away) = part.get_mut("away").filter(|_| !has_away) {
        away.take();
    }
    digest(part)
}

//! The attendance record of one person at a sitting.

use permanence_core::panel;
pub use permanence_core::panel::{Apology, Capacity};
use permanence_service::records::RecordIds;

pub use permanence_service::records::Attendance;

pub type Interest = panel::Interest<RecordIds>;

/// The field of an entry's details with the name of a guest: a person of whom the council has no record.
pub(super) const GUEST_NAME: &str = "guestName";

pub(crate) fn guest_name(entry: &Attendance) -> Option<String> {
    Some(entry.details.get(GUEST_NAME)?.as_str()?.to_owned())
}

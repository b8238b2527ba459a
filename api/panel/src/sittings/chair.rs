//! Who chaired an item, for the documents that name the chair.

use std::collections::HashMap;

use permanence_core::Code;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_store::ids::AttendanceId;

use super::record::{Sitting, chair_role};
use crate::attendance::record::Attendance;
use crate::bookings::record::Booking;

/// The post and the name of the chair of an item. There is no name if the list has several people in that post.
pub(crate) fn chair_of(
    sitting: &Sitting,
    booking: &Booking,
    there: &[&Attendance],
    names: &HashMap<AttendanceId, String>,
) -> Option<(Code, Option<String>)> {
    let role = chair_role(sitting, booking.session.as_ref());
    for post in role.iter().map(Code::as_str).chain([PANEL_CHAIR]) {
        let holds = |entry: &&Attendance| {
            entry.role == *post || entry.substitute_for.as_ref().is_some_and(|it| *it == *post)
        };
        match there.iter().copied().filter(holds).collect::<Vec<_>>().as_slice() {
            [] => {}
            [one] => return Some((one.role.clone(), names.get(&one.id).cloned())),
            _ => break,
        }
    }
    role.map(|role| (role, None))
}

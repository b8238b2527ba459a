//! Who chaired the item or the sitting of each task for the chair.

use std::collections::{BTreeSet, HashMap};

use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::{Code, CouncilCode};
use permanence_service::rights::{Right, reach};
use permanence_store::ids::{BookingId, SittingId};
use permanence_store::of_cases::distinct;
use permanence_store::{Conn, StoreError};

use super::record::FollowUp;
use crate::attendance::record::{Attendance, Capacity};
use crate::attendance::store::attendance_list_of_sitting;
use crate::bookings::store::booking_list_of_sitting;
use crate::people::store_users::roles_used;
use crate::sittings::record::{Sitting, chair_role};
use crate::sittings::store::sitting_get;

#[derive(Default)]
pub(super) struct Chairs {
    /// Without a booking, the chairs of all items.
    named: HashMap<(SittingId, Option<BookingId>), Vec<String>>,
    /// Those of them who work in a role that can do a chair's tasks.
    pub(super) users: BTreeSet<String>,
}

impl Chairs {
    pub(super) async fn load(
        conn: &mut Conn,
        council: &CouncilCode,
        sittings: &[SittingId],
    ) -> Result<Self, StoreError> {
        let mut chairs = Self::default();
        for &id in sittings {
            let attendance = attendance_list_of_sitting(conn, council, id).await?;
            if attendance.iter().all(|it| it.person_ref.is_none()) {
                continue;
            }
            let Some(sitting) = sitting_get(conn, council, id).await? else { continue };
            let bookings = booking_list_of_sitting(conn, council, id).await?;
            for booking in bookings.iter().filter(|it| it.holds_place()) {
                let there = Attendance::of_item(&attendance, &booking.item_among(&bookings));
                for key in [Some(booking.id), None] {
                    chairs.named.entry((id, key)).or_default().extend(in_chair(
                        &sitting,
                        booking.session.as_ref(),
                        &there,
                    ));
                }
            }
        }
        for person in distinct(chairs.named.values().flatten().cloned()) {
            if roles_used(conn, council, &person)
                .await?
                .iter()
                .any(|it| !reach(*it, Right::PanelDecide).is_none())
            {
                chairs.users.insert(person);
            }
        }
        Ok(chairs)
    }

    /// Empty if the attendance list does not say.
    pub(super) fn of(&self, task: &FollowUp) -> &[String] {
        task.sitting_id
            .and_then(|id| self.named.get(&(id, task.booking_id)))
            .map_or(&[], Vec::as_slice)
    }
}

fn in_chair(sitting: &Sitting, session: Option<&Code>, there: &[&Attendance]) -> Vec<String> {
    let post = chair_role(sitting, session);
    let chairs = |role: &Code| *role == *PANEL_CHAIR || Some(role) == post.as_ref();
    let sitting =
        there.iter().filter(|it| matches!(it.capacity, Capacity::Member | Capacity::Substitute));
    let found =
        sitting.filter(|it| chairs(&it.role) || it.substitute_for.as_ref().is_some_and(chairs));
    // An entry without a name could be any chair.
    found.map(|it| it.person_ref.clone()).collect::<Option<_>>().unwrap_or_default()
}

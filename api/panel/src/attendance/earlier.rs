//! Finds the people who stood down for a booked child at another sitting, because of a conflict of interest.
//! They cannot open the child's papers, so the panel must do without them.

use permanence_service::access::store_stood_down::stood_down;
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, SittingId};

use super::service::SittingAttendance;
use crate::people::names::Names;

pub(crate) struct StoodDownBefore {
    pub(crate) booking_id: BookingId,
    pub(crate) person: String,
    pub(crate) name: Option<String>,
    pub(super) sitting_id: SittingId,
}

/// Lists these people for the bookings that the caller sees. The list is empty unless the caller may record attendance.
pub(crate) async fn stood_down_before(
    context: &CouncilContext,
    attended: &SittingAttendance,
) -> Result<Vec<StoodDownBefore>, ServiceError> {
    let booked = || attended.visible.all();
    if !context.caller.rights.has(Right::PanelManage) || booked().next().is_none() {
        return Ok(Vec::new());
    }
    let mut all = context.read(async |conn, council| stood_down(conn, council, None).await).await?;
    all.retain(|it| {
        it.sitting_id != attended.sitting.id && booked().any(|(_, case)| case == it.case_id)
    });
    if all.is_empty() {
        return Ok(Vec::new());
    }
    let names = Names::load(context, [], [], all.iter().map(|it| it.person.clone())).await?;
    let mut found = Vec::new();
    for (booking_id, case_id) in booked() {
        found.extend(all.iter().filter(|it| it.case_id == case_id).map(|it| StoodDownBefore {
            booking_id,
            person: it.person.clone(),
            name: names.by_reference(&it.person).map(str::to_owned),
            sitting_id: it.sitting_id,
        }));
    }
    Ok(found)
}

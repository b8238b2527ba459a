//! Finds the social workers and team managers of the children on an agenda, so that the attendance form can offer them.
//! Each attends only for their own children.

use itertools::Itertools as _;
use permanence_cases::store::case_list_by_ids;
use permanence_core::Code;
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use permanence_core::rulebook::Policy;
use permanence_service::case_people::staff_in_role;
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ALL_ROWS;
use permanence_store::ids::BookingId;
use serde_json::{Value, json};

use super::record::{Attendance, Capacity};
use super::scope::VisibleBookings;
use super::service::Present;
use crate::bookings::store::booking_list_of_sitting;
use crate::people::names::Names;
use crate::people::record::PersonFilter;
use crate::people::store::person_list;
use crate::sittings::record::Sitting;

/// A person who would present one booking.
#[derive(Debug, Clone)]
pub(crate) struct Worker {
    pub(crate) booking_id: BookingId,
    pub(crate) person: String,
    role: Code,
}

impl Worker {
    /// The workers for the bookings on the agenda that the caller sees.
    pub(crate) async fn all(
        context: &CouncilContext,
        sitting: &Sitting,
        visible: &VisibleBookings,
    ) -> Result<Vec<Self>, ServiceError> {
        let ids = visible.all().map(|(_, case)| case).collect_vec();
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        let read = context.read(async |conn, council| {
            let bookings = booking_list_of_sitting(conn, council, sitting.id).await?;
            let cases = case_list_by_ids(conn, council, &ids).await?;
            let team = cases.iter().filter_map(|it| it.team.clone()).unique().collect_vec();
            let filter =
                PersonFilter { team, active_on: Some(sitting.held_on), ..PersonFilter::default() };
            let mut staff = person_list(conn, council, &filter, None, ALL_ROWS).await?;
            staff.retain(|it| {
                it.team.is_some() && it.roles.iter().any(|role| *role == *TEAM_MANAGER)
            });
            Ok((bookings, cases, staff))
        });
        let ((bookings, cases, of_teams), mut all) = (read.await?, Vec::new());
        for booking in bookings.iter().filter(|it| it.holds_place() && visible.has(it.id)) {
            let Some(case) = cases.iter().find(|it| it.id == booking.case_id) else { continue };
            let workers = case.social_worker.iter().map(|it| (SOCIAL_WORKER, it.clone()));
            let mut managers = staff_in_role(case, TEAM_MANAGER, sitting.held_on);
            // If the case names no manager, the managers of its team are offered.
            // They may not know of a restricted child, so such a case gets none.
            if managers.is_empty() && !case.restricted {
                let own = of_teams.iter().filter(|it| it.team == case.team);
                managers.extend(own.filter_map(|it| it.reference.clone()));
            }
            let staff = workers.chain(managers.into_iter().map(|it| (TEAM_MANAGER, it)));
            all.extend(staff.filter_map(|(role, person)| {
                Some(Self { booking_id: booking.id, person, role: Code::new(role).ok()? })
            }));
        }
        Ok(all)
    }

    pub(crate) fn is_on(&self, list: &[Attendance]) -> bool {
        list.iter().any(|it| self.is(it.person_ref.as_ref(), &it.role, it.booking_id))
    }

    /// Whether an entry with this person, role and single booking is this worker's.
    pub(super) fn is(&self, person: Option<&String>, role: &Code, only: Option<BookingId>) -> bool {
        person == Some(&self.person)
            && *role == self.role
            && only.is_none_or(|id| id == self.booking_id)
    }

    pub(crate) fn entry(&self) -> Present {
        Present {
            person_ref: Some(self.person.clone()),
            booking_id: Some(self.booking_id),
            ..Present::new(self.role.clone(), Capacity::Presenter)
        }
    }
}

/// The workers whom a request has ticked, once for each of their bookings.
pub(crate) fn ticked<'a>(
    all: &'a [Worker],
    people: &[String],
) -> Result<Vec<&'a Worker>, ServiceError> {
    if let Some(index) = people.iter().position(|one| all.iter().all(|it| it.person != *one)) {
        let message = "This is not the social worker or team manager of a child on the agenda.";
        return Err(ServiceError::invalid(
            format!("/workersPresent/{index}"),
            "not_found",
            message,
        ));
    }
    Ok(all.iter().filter(|it| people.contains(&it.person)).collect())
}

/// The form field `workersPresent`, which offers the workers who have not left before the sitting. `None` if there are none.
pub(crate) async fn ticks(
    context: &CouncilContext,
    policy: &Policy,
    sitting: &Sitting,
    workers: &[Worker],
) -> Result<Option<Value>, ServiceError> {
    if workers.is_empty() {
        return Ok(None);
    }
    let names = Names::load(context, [], [], workers.iter().map(|it| it.person.clone())).await?;
    let current = workers.iter().filter(|it| !names.has_left(&it.person, sitting.held_on));
    let choices = current.unique_by(|it| &it.person).map(|it| {
        let name = names.by_reference(&it.person).unwrap_or(&it.person);
        json!({ "const": it.person, "title": format!("{name}, {}", label(policy, it.role.as_str())) })
    });
    let choices = choices.collect_vec();
    if choices.is_empty() {
        return Ok(None);
    }
    let items = json!({ "type": "string", "oneOf": choices });
    Ok(Some(json!({ "type": "array", "items": items, "uniqueItems": true, "default": [] })))
}

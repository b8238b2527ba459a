//! Links an urgent decision, made outside panel, to the booking at which the panel ratifies it.
//! Also suggests a sitting for that booking.

use permanence_cases::facts::child::{Child, child_load};
use permanence_core::Code;
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_core::panel::RequestStanding;
use permanence_service::records::UrgentDecision;
use permanence_service::{Caller, CouncilContext, ServiceError};
use serde_json::Map;

use super::item::Item;
use super::service::{BookingOptions, NewBooking, plan};
use crate::sittings::free::{SittingSearch, rooms_after};
use crate::sittings::places::SittingPlace;
use crate::sittings::record::Sitting;
use crate::tasks::record::Task;

impl Item {
    /// The urgent decision that the panel is to ratify with this item, or has ratified with it.
    pub(crate) fn urgent_decision(&self, caller: &Caller) -> Option<&UrgentDecision> {
        let all = unsealed(&self.child, caller);
        UrgentDecision::of_booking(all, &self.booking, self.decision_id, self.sitting.held_on)
    }

    pub(crate) fn standing(&self, caller: &Caller) -> Option<RequestStanding> {
        self.booking.standing(self.awaited.is_some(), self.urgent_decision(caller).is_some())
    }
}

/// The child's latest urgent decision on this type of request that still awaits ratification.
pub(super) fn awaiting<'a>(
    child: &'a Child,
    caller: &Caller,
    request_type: &Code,
) -> Option<&'a UrgentDecision> {
    let waiting = unsealed(child, caller).filter(|it| it.settled_by.is_none());
    waiting.filter(|it| it.request_type == *request_type).max_by_key(|it| it.brief.decided_on)
}

fn unsealed<'a>(child: &'a Child, caller: &Caller) -> impl Iterator<Item = &'a UrgentDecision> {
    let seal = &caller.access.seal;
    child.urgent_decisions().filter(|it| !seal.hides(it.id.untyped()))
}

/// The sitting to suggest in a task to ratify an urgent decision.
pub(crate) async fn sitting_for_task(
    context: &CouncilContext,
    task: &Task,
) -> Result<Option<Sitting>, ServiceError> {
    let (Some(id), scope) = (task.case_id, &context.caller.scope) else { return Ok(None) };
    let read = context.read(async |conn, council| child_load(conn, council, scope, id).await);
    let Some(child) = read.await? else { return Ok(None) };
    let found = child.urgent_decisions().find(|it| Some(it.id) == task.decision_id).cloned();
    match found {
        Some(urgent) => sitting_for(context, &child, &urgent).await,
        None => Ok(None),
    }
}

/// The next sitting with room. An emergency cannot keep the deadline for papers, so a sitting whose papers are already due counts,
/// unless the policy would refuse the booking or take it off the agenda.
pub(super) async fn sitting_for(
    context: &CouncilContext,
    child: &Child,
    urgent: &UrgentDecision,
) -> Result<Option<Sitting>, ServiceError> {
    let (today, now) = (context.services.today(), context.services.now());
    let (policy, request_type) = (context.policy(today)?, &urgent.request_type);
    let own = urgent.panel.as_ref().and_then(|it| policy.panel(Some(it.as_str())));
    let panel = own.filter(|it| it.hears(request_type)).or_else(|| policy.panel_for(request_type));
    let (Some(panel), Ok(requested_by)) = (panel, Code::new(PANEL_ADMINISTRATOR)) else {
        return Ok(None);
    };
    let wanted = SittingSearch {
        request_type: request_type.clone(),
        service: child.case.service.clone(),
        panel: Some(panel.code.clone()),
        from: today,
    };
    let after = today.pred_opt().unwrap_or(today).max(urgent.brief.decided_on);
    let rooms = rooms_after(context, wanted, after).await?;
    for sitting in rooms.into_iter().filter_map(|(it, has_room)| has_room.then_some(it)) {
        if !panel.is_late(sitting.held_on, now) {
            return Ok(Some(sitting));
        }
        let new = NewBooking {
            case_id: child.case.id,
            place: SittingPlace {
                sitting_id: sitting.id,
                session: None,
                slot_starts_at: None,
                slot_ends_at: None,
                or_wait: false,
                with: None,
            },
            request_type: request_type.clone(),
            requested_by: requested_by.clone(),
            facts: Map::new(),
            carers: Some(Vec::new()),
            continues: None,
            external_refs: Vec::new(),
        };
        match Box::pin(plan(context, new, &BookingOptions::default(), now)).await {
            Ok((_, due, _)) if !due.removes() => return Ok(Some(sitting)),
            Ok(_)
            | Err(
                ServiceError::Refused(_)
                | ServiceError::Invalid(_)
                | ServiceError::Conflict(_)
                | ServiceError::ConflictAt(_),
            ) => {}
            Err(other) => return Err(other),
        }
    }
    Ok(None)
}

//! Finds the contradictions ("doubts") in a child's records, which the response to a change returns as warnings. The
//! weekly list shows the same doubts as questions.

use permanence_core::care::Doubt;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use crate::care_history::history::{EPISODE, PLACED_FOR_ADOPTION, REVIEW};
use crate::care_history::kinds::CareEventKind;
use crate::care_history::record::CareEvent;
use crate::closure::put_event;
use crate::facts::child::{Child, child_as_stored, split_withdrawn};

/// The doubts about the stored records. `None` if they cannot be read, which must not keep a change from being
/// recorded.
pub async fn of_case(context: &CouncilContext, id: CaseId) -> Option<Vec<Doubt>> {
    doubts(context, load(context, id).await.ok()?).ok()
}

/// The doubts that the records would have with this event. `None` if they cannot be read, or this kind of event cannot
/// cause a doubt.
pub(crate) fn with_event(
    context: &CouncilContext,
    child: &Child,
    event: &CareEvent,
) -> Option<Vec<Doubt>> {
    let kinds = [EPISODE, REVIEW, PLACED_FOR_ADOPTION, CareEventKind::PermanencePlan.as_str()];
    if !kinds.contains(&event.kind.as_str()) {
        return None;
    }
    let mut event = event.clone();
    // A change after the day of a plan shows that it took place.
    if !child.events.contains(&event) {
        event.updated_at = context.services.now();
    }
    let (mut child, mut case) = (child.clone(), child.case.clone());
    let mut events = [child.events, child.withdrawn].concat();
    put_event(&mut case, &mut events, &event, context.services.today()).ok()?;
    (child.events, child.withdrawn) = split_withdrawn(events);
    child.set_case(case);
    doubts(context, child).ok()
}

pub(crate) async fn load(context: &CouncilContext, id: CaseId) -> Result<Child, ServiceError> {
    let scope = &context.caller.scope;
    let found = context.read(async |conn, council| child_as_stored(conn, council, scope, id).await);
    found.await?.ok_or(ServiceError::NotFound)
}

pub(crate) fn doubts(context: &CouncilContext, child: Child) -> Result<Vec<Doubt>, ServiceError> {
    let (child, today) = (child.dated(), context.services.today());
    let sheet = child.open_work(context.policy(today)?.dictionary(), today)?;
    Ok(sheet.doubts(sheet.care(today)))
}

//! Checks an event when it is recorded: against the council's policy, and against the child's other events.

use permanence_core::{Capability, Finding};
use permanence_service::{CouncilContext, ServiceError};

use super::kinds::CareEventKind;
use super::record::CareEvent;
use super::remarks::{self, Remark};
use crate::assessment::{add_new, is_problem};
use crate::facts::child::child_of;

/// The problems that the rules on plans and routes find once the child's records have this event.
///
/// `None` unless the event is a plan, a planning meeting or an assessment. Also `None` if the rules cannot be
/// evaluated, because the event must be recorded in any case.
pub(super) async fn findings(context: &CouncilContext, event: &CareEvent) -> Option<Vec<Finding>> {
    if is_about_plan(event) { ask(context, event).await.ok() } else { None }
}

/// A remark if one of the event's values will have no effect on any rule.
pub(super) async fn without_effect(context: &CouncilContext, event: &CareEvent) -> Option<Remark> {
    let kind = CareEventKind::parse(&event.kind).filter(|_| event.withdrawn_on.is_none())?;
    let others = match kind {
        CareEventKind::Adoption => child_of(context, event.case_id).await.ok()?.events,
        _ => Vec::new(),
    };
    let ends =
        others.iter().filter_map(|it| remarks::adopted_on(it.ended_on, it.details.get("end")));

    remarks::without_effect(
        kind,
        event.started_on,
        event.ended_on,
        event.details.as_object()?,
        ends.max(),
    )
}

async fn ask(context: &CouncilContext, event: &CareEvent) -> Result<Vec<Finding>, ServiceError> {
    let today = context.services.today();
    let mut child = child_of(context, event.case_id).await?;
    child.events.retain(|other| other.id != event.id);
    child.events.push(event.clone());
    let facts = child.facts(context.policy(today)?.dictionary(), today)?;
    let capabilities = [Capability::PlanCheck, Capability::Routing];
    let answers = context.ask_several(capabilities, today, facts).await?;
    let all = answers.iter().flat_map(|answer| &answer.findings);
    let mut findings = Vec::new();
    add_new(&mut findings, all.filter(|finding| is_problem(finding)));
    Ok(findings)
}

fn is_about_plan(event: &CareEvent) -> bool {
    use CareEventKind::{Assessment, PermanencePlan, PlanningMeeting};
    event.withdrawn_on.is_none()
        && matches!(
            CareEventKind::parse(&event.kind),
            Some(PermanencePlan | PlanningMeeting | Assessment)
        )
}

//! The tasks by which those who manage access learn that a restricted case has a new reader, or that its child is overdue.

use std::sync::Arc;

use itertools::Itertools as _;
use permanence_core::Capability;
use permanence_core::weekly::{Assessment, Outlook, Situation, Window};
use permanence_service::access::readers::Guard;
use permanence_service::case_people::staff_in_role;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::json;

use super::access::acting_as;
use super::caused::{Returns, Wanted};
use super::file::File;
use crate::due_work::postponed::overdue_requests;
use crate::follow_ups::owner::{Owner, Staff};
use crate::follow_ups::record::{CHECK_ACCESS, FollowUp, FollowUpState, OVERSEE_CHILD};
use crate::follow_ups::service::{Draft, Origin};

/// The roles that act on the weekly list of another person's children.
const OVERSEEING: [Role; 3] =
    [Role::TeamManager, Role::HeadOfService, Role::IndependentReviewingOfficer];

/// The field of a task's details with the readers to check.
const READERS: &str = "readers";

pub(super) async fn wanted(
    context: &CouncilContext,
    tasks: &[FollowUp],
    file: &File,
    staff: Option<&Arc<Staff>>,
) -> Result<Vec<Wanted>, ServiceError> {
    let staff = staff.filter(|_| file.case.restricted);
    let Some((staff, guard)) = staff.and_then(|it| Some((it, it.guards.get(&file.case.id)?)))
    else {
        return Ok(Vec::new());
    };
    let task = |code: &str, operation: &str, text: String, returns: Returns| {
        let draft = Draft::own(code, Role::HeadOfService.as_str(), context.services.today())?;
        let draft = draft.with(|it| {
            (it.operation, it.description) = (Some(operation.to_owned()), Some(Some(text)))
        });
        let origin = Origin { case_id: Some(file.case.id), ..Origin::default() };
        Some(Wanted { draft, origin, on: local_day(file.case.created_at), returns })
    };
    let mut wanted = Vec::new();
    let new: Vec<&String> = guard.unchecked().filter(|it| !was_checked(tasks, it)).collect();
    if !new.is_empty() {
        let text = format!(
            "These people were named on this restricted case, and can now read it: {}. Complete this task if that is right, or exclude them.",
            new.iter().join(", ")
        );
        wanted.extend(task(CHECK_ACCESS, "completeTask", text, Returns::AtOnce).map(|mut it| {
            it.draft.details.insert(READERS.to_owned(), json!(new));
            it
        }));
    }
    let is_overdue = match is_overdue(context, file).await {
        // The child cannot be checked, which also needs a second person.
        Err(ServiceError::Invalid(_) | ServiceError::Refused(_)) => file.is_open(),
        other => other?,
    };
    if is_overdue && !is_overseen(context, file, staff, guard).await? {
        let text = "This restricted child is overdue, and is on no manager's weekly list. Give access to their manager, their reviewing officer or yourself.";
        wanted.extend(task(OVERSEE_CHILD, "grantCaseAccess", text.to_owned(), Returns::AfterAWeek));
    }
    Ok(wanted)
}

fn was_checked(tasks: &[FollowUp], person: &str) -> bool {
    let is_closed_by_user = |it: &&FollowUp| {
        it.status == FollowUpState::Completed || it.details().cancelled_by.is_some()
    };
    let closed = tasks.iter().filter(|it| it.code == *CHECK_ACCESS).filter(is_closed_by_user);
    closed.filter_map(|it| it.details.get(READERS)?.as_array()).flatten().any(|it| it == person)
}

/// Whether the weekly list has the child as overdue. A closed case that is in doubt counts too, because its worker may have closed it.
async fn is_overdue(context: &CouncilContext, file: &File) -> Result<bool, ServiceError> {
    let (today, Some(child)) = (context.services.today(), &file.child) else { return Ok(false) };
    let sheet = child.open_work(context.policy(today)?.dictionary(), today)?;
    if !file.is_open() {
        return Ok(sheet.care(today).doubt().is_some());
    }
    let (facts, _) = sheet.facts_and_rejected();
    let situation = Situation::of(&facts);
    let mut findings = context.ask(Capability::Exceptions, today, facts).await?.findings;
    findings.extend(
        Box::pin(overdue_requests(context, std::slice::from_ref(child), today))
            .await?
            .into_values()
            .flatten(),
    );
    let outlook = Outlook { situation, findings, ahead: Vec::new() };
    Ok(!Assessment::with_reports(&outlook, Window { as_of: today, weeks: 0 }, |_| None)
        .overdue
        .is_empty())
}

/// Whether a known person other than the social worker has the child on their weekly list.
async fn is_overseen(
    context: &CouncilContext,
    file: &File,
    staff: &Arc<Staff>,
    guard: &Guard,
) -> Result<bool, ServiceError> {
    let (case, today) = (&file.case, context.services.today());
    for reader in guard.readers().into_iter().filter(|it| Some(*it) != case.social_worker.as_ref())
    {
        let (record, (acting, has_worked)) =
            (staff.person(reader), acting_as(context, reader).await?);
        let posts = Owner::among(&acting, Arc::clone(staff)).await?.posts;
        // A grant does not widen the scope of another team's manager. If the team is not on record, the choice of the person who
        // gave the grant is trusted.
        let has_team = case.team.is_some()
            && record.is_none_or(|it| it.team.is_none() || it.team == case.team);
        let holds = |role: &Role| {
            staff_in_role(case, role.as_str(), today).contains(reader)
                || (posts.contains(role.as_str()) && (*role != Role::TeamManager || has_team))
        };
        if (record.is_some() || has_worked) && OVERSEEING.iter().any(holds) {
            return Ok(true);
        }
    }
    Ok(false)
}

//! Checks who may change or close a task.
//!
//! Closing a task needs the same permission as the work that it asks for, and a signature needs the signing post.
//! Other tasks can be completed on behalf of the responsible post, which is then noted.

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_cases::service::get as case;
use permanence_core::Code;
use permanence_core::contract::code::task::SEAL_CASE;
use permanence_core::contract::signatures;
use permanence_service::access::claims::is_only_named;
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{CouncilContext, ServiceError};

use super::completion::Completion;
use super::owner::Owner;
use super::record::{ABOUT_ACCESS, ABOUT_RESTRICTIONS, FollowUpKind, Task, apologies_of};
use crate::panel_file::record::{FilePart, PanelFile};
use crate::posts::service::Posts;

impl Completion {
    /// Checks that the caller may complete a task. Notes the responsible post, unless the caller holds it or the task is assigned
    /// to them or to a post of theirs. An assignment does not pass on a signature.
    pub(crate) async fn for_post(
        mut self,
        context: &CouncilContext,
        task: &Task,
    ) -> Result<Self, ServiceError> {
        let on = self.on.unwrap_or_else(|| context.services.today());
        let (case, file) = closing(context, task, on, task.responsible_role.is_some()).await?;
        let Some(post) = &task.responsible_role else { return Ok(self) };
        let posts = Posts::in_file(context, &file, on)?;
        let assignee = file.people.iter().find(|it| Some(it.id) == task.assignee_id);
        let assignee = assignee.and_then(|it| it.reference.as_ref());
        let assigned_to = task.details.assigned_to.clone();
        let is_assigned = assigned_to.is_some_and(|post| posts.holds(post.as_str(), case.as_ref()))
            || (!is_signature(context, task)
                && assignee.is_some_and(|it| posts.acts_for(it, case.as_ref())));
        if !is_assigned {
            let note = posts.on_behalf(post, case.as_ref());
            self.details.on_behalf.extend(note);
        }
        Ok(self)
    }
}

/// The permission without which no one closes or changes a task.
pub(super) fn right_to_change(task: &Task) -> Right {
    let code = task.code.as_str();
    match code == SEAL_CASE || ABOUT_ACCESS.contains(&code) || ABOUT_RESTRICTIONS.contains(&code) {
        true => Right::AccessManage,
        false => Right::ActionsWrite,
    }
}

/// Whether one of these roles or posts has the permission to manage access.
pub(crate) fn any_manages_access<'a>(roles: impl Iterator<Item = &'a str>) -> bool {
    roles.filter_map(Role::parse).any(|it| !reach(it, Right::AccessManage).is_none())
}

/// Checks that the caller may change a task, and returns its case.
pub(crate) async fn check_change(
    context: &CouncilContext,
    task: &Task,
) -> Result<Option<Case>, ServiceError> {
    check(context, task, |case, is_own| may_change(context, task, case, is_own)).await
}

/// Checks that the caller may complete or cancel a task on a day.
pub(super) async fn check_closing(
    context: &CouncilContext,
    task: &Task,
    on: NaiveDate,
) -> Result<(), ServiceError> {
    closing(context, task, on, signing_post(context, task).is_some()).await.map(drop)
}

/// Checks that the caller may close a task.
/// Returns its case and, with `for_posts`, the records that give the caller their posts.
async fn closing(
    context: &CouncilContext,
    task: &Task,
    on: NaiveDate,
    for_posts: bool,
) -> Result<(Option<Case>, PanelFile), ServiceError> {
    let parts = FilePart::of_caller(&context.caller).into_iter().filter(|_| for_posts);
    let file = PanelFile::default().fetch(context, parts).await?;
    let case =
        check(context, task, |case, is_own| may_close(context, &file, on, task, case, is_own));
    Ok((case.await?, file))
}

/// Applies a permission rule to a task, and returns its case.
/// Whether the caller owns the task is loaded only if the rule would otherwise refuse them.
async fn check(
    context: &CouncilContext,
    task: &Task,
    rule: impl Fn(Option<&Case>, bool) -> Result<(), ServiceError>,
) -> Result<Option<Case>, ServiceError> {
    let case = match task.case_id {
        Some(id) => Some(case(&context.services, &context.caller, id).await?),
        None => None,
    };
    if rule(case.as_ref(), false).is_err() {
        rule(case.as_ref(), Owner::is_of(context, task, case.as_ref()).await?)?;
    }
    Ok(case)
}

pub(crate) fn may_change(
    context: &CouncilContext,
    task: &Task,
    case: Option<&Case>,
    is_own: bool,
) -> Result<(), ServiceError> {
    let CouncilContext { services, caller, .. } = context;
    if right_to_change(task) == Right::AccessManage && !caller.rights.has(Right::AccessManage) {
        return Err(lacks(Right::AccessManage));
    }
    // Agreeing apologies gives a substitute the papers, so it needs the right to record attendance.
    let records_attendance = caller.rights.has(Right::PanelManage)
        && (!caller.rights.manages_only_as_chair() || caller.access.chairs(task.sitting_id));
    if apologies_of(task).is_some() && !records_attendance {
        let message = "Only a person who records this sitting's attendance can answer apologies. Ask the panel administrator.";
        return Err(ServiceError::invalid("", "not_allowed", message));
    }
    let chairs =
        |case: &Case| caller.access.chairing.as_ref().is_some_and(|it| it.has_case(case.id));
    if !is_own && case.is_some_and(|it| is_only_named(caller, it, services.today()) && !chairs(it))
    {
        let message =
            "This task belongs to another person, and your post on this case covers only your own.";
        return Err(ServiceError::invalid("", "post_not_held", message));
    }
    Ok(())
}

/// Refuses a caller who may not complete or cancel a task. If the task is a signature, `file` must have the caller's posts.
pub(crate) fn may_close(
    context: &CouncilContext,
    file: &PanelFile,
    on: NaiveDate,
    task: &Task,
    case: Option<&Case>,
    is_own: bool,
) -> Result<(), ServiceError> {
    may_change(context, task, case, is_own)?;
    let rights = context.caller.rights;
    // A case system needs no further permission, because it only reports work that people did there.
    let needed =
        right_for_work(task).filter(|_| !is_own && !rights.has_role(Role::IntegrationClient));
    if let Some(right) = needed.filter(|it| !rights.has(*it)) {
        return Err(lacks(right));
    }
    let Some(post) = signing_post(context, task) else { return Ok(()) };
    Posts::in_file(context, file, on)?.require(post.as_str(), case)
}

/// The post whose signature a task stands for.
pub(crate) fn signing_post<'a>(context: &CouncilContext, task: &'a Task) -> Option<&'a Code> {
    task.responsible_role.as_ref().filter(|_| is_signature(context, task))
}

fn is_signature(context: &CouncilContext, task: &Task) -> bool {
    task.kind == FollowUpKind::Action
        && signatures::is_signature(context.council.policy().editions(), &task.code)
}

/// The permission for the operation that one of the server's own tasks asks for.
pub(crate) fn right_for_work(task: &Task) -> Option<Right> {
    Some(match task.details.operation.as_deref()? {
        "updateCase" => Right::CasesWrite,
        "recordLegalAdvice" => Right::LegalAdvice,
        "createExceptionReport" | "signOffExceptionReport" => Right::ExceptionsWrite,
        "createBooking" | "withdrawBooking" | "submitPaperwork" => Right::PanelBook,
        "recordDecision" | "draftMinutes" | "approveSittingMinutes" | "distributeMinutes" => {
            Right::PanelRecord
        }
        // The others change sittings, people or access.
        _ => Right::PanelManage,
    })
}

fn lacks(right: Right) -> ServiceError {
    let message = format!(
        "The work of this task needs the permission {}. Leave it to a person who has that.",
        right.as_str()
    );
    ServiceError::invalid("", "not_allowed", message)
}

//! The task to give access: an open case, or an open task, is hidden from everyone who is responsible for it.

use std::collections::BTreeSet;
use std::sync::Arc;

use permanence_core::Code;
use permanence_core::contract::code::task::{ALLOCATE_WORKER, GIVE_ACCESS};
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, SOCIAL_WORKER, TEAM_MANAGER};
use permanence_service::access::readers::{Access, Guard, Ways};
use permanence_service::case_people::staff_in_role;
use permanence_service::codes::label;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::{Rights, Role};
use permanence_service::{Caller, CouncilContext, ServiceError};
use serde_json::json;

use super::caused::{Returns, Wanted};
use super::file::File;
use crate::follow_ups::owner::{Owner, Staff};
use crate::follow_ups::record::{
    ABOUT_ACCESS, ABOUT_TASKS, FollowUp, FollowUpKind, FollowUpState, is_for_worker,
};
use crate::follow_ups::service::{Draft, Origin};
use crate::people::store_users::roles_used;

/// The posts that are responsible for a child.
const RESPONSIBLE: [&str; 2] = [SOCIAL_WORKER, TEAM_MANAGER];

pub(super) async fn wanted(
    context: &CouncilContext,
    tasks: &[FollowUp],
    file: &File,
    staff: Option<&Arc<Staff>>,
) -> Result<Option<Wanted>, ServiceError> {
    let (case, today) = (&file.case, context.services.today());
    let Some((staff, guard)) = staff.and_then(|it| Some((it, it.guards.get(&case.id)?))) else {
        return Ok(None);
    };
    let mut unseen: Vec<&FollowUp> = tasks.iter().collect();
    unseen
        .retain(|it| it.status == FollowUpState::Open && !ABOUT_ACCESS.contains(&it.code.as_str()));
    // The task to find a social worker stands for theirs.
    if unseen.iter().any(|it| it.code == *ALLOCATE_WORKER) {
        unseen.retain(|it| post_of(it) != SOCIAL_WORKER);
    }
    let is_hidden = |person: &String| !guard.admits(person, Ways::LASTING);
    let is_hidden_from_worker = case.social_worker.as_ref().is_some_and(is_hidden);
    let mut lacks_reader = file.is_open() && (case.restricted || is_hidden_from_worker);
    if !case.restricted {
        // Any other post has further holders.
        let excluded = guard.current().filter(|it| it.excluded);
        let excluded: Vec<_> =
            excluded.filter_map(|it| Some(staff.person(&it.person)?.id)).collect();
        unseen.retain(|it| {
            it.assignee_id.map_or(lacks_reader && is_for_worker(it), |id| excluded.contains(&id))
        });
    }
    for reader in guard.readers() {
        let record = staff.person(reader);
        if (!lacks_reader && unseen.is_empty()) || record.is_some_and(|it| it.has_left(today)) {
            continue;
        }
        let (acting, has_worked) = acting_as(context, reader).await?;
        // A file can have a name, or a mistyped id, in place of a user.
        if record.is_none() && !has_worked && !is_answer(tasks, guard, reader) {
            continue;
        }
        let mut owner = Owner::among(&acting, Arc::clone(staff)).await?;
        if guard.named.contains(reader) {
            lacks_reader &=
                !RESPONSIBLE.iter().any(|it| staff_in_role(case, it, today).contains(reader));
        } else {
            // Until something is known of a person, the choice of those who manage access is trusted.
            if owner.posts.is_empty() && is_answer(tasks, guard, reader) {
                owner.posts = unseen.iter().map(|it| post_of(it).to_owned()).collect();
            }
            // A grant adds nothing to the scope of these roles.
            let team = record.and_then(|it| it.team.as_ref());
            let has_team = case.team.as_ref().is_some_and(|own| team.is_none_or(|it| it == own));
            owner.posts.retain(|it| it != SOCIAL_WORKER && (it != TEAM_MANAGER || has_team));
            if owner.posts.is_empty() {
                continue;
            }
        }
        lacks_reader &= ![TEAM_MANAGER, Role::HeadOfService.as_str()]
            .iter()
            .any(|it| owner.posts.contains(*it));
        let is_sealed = |task: &FollowUp| matches!(guard.access(reader, Ways::LASTING), Access::Without(it) if it.covers(task.id.untyped()));
        unseen.retain(|task| is_sealed(task) || !owner.has_by_post(task, Some(case)));
    }
    let posts: BTreeSet<&str> =
        unseen.into_iter().map(post_of).chain(lacks_reader.then_some(SOCIAL_WORKER)).collect();
    if posts.is_empty() {
        return Ok(None);
    }
    task(context, file, &posts)
}

fn task(
    context: &CouncilContext,
    file: &File,
    posts: &BTreeSet<&str>,
) -> Result<Option<Wanted>, ServiceError> {
    let today = context.services.today();
    let policy = context.policy(today)?;
    let labels: Vec<String> = posts.iter().map(|post| label(policy, post)).collect();
    let description = format!(
        "This child, or one of their tasks, is hidden from the person who is responsible: {}. Give that person access, or pass the work to a person who has it.",
        labels.join(", ")
    );
    Ok(Draft::own(GIVE_ACCESS, Role::HeadOfService.as_str(), today).map(|mut draft| {
        draft.details.insert("posts".to_owned(), json!(posts));
        Wanted {
            draft: draft.with(|details| {
                details.operation = Some("grantCaseAccess".to_owned());
                details.description = Some(Some(description));
            }),
            origin: Origin { case_id: Some(file.case.id), ..Origin::default() },
            on: local_day(file.case.created_at),
            returns: Returns::AfterAWeek,
        }
    }))
}

/// The post that does a task. The role of a notice only receives it.
fn post_of(task: &FollowUp) -> &str {
    let is_sent = task.kind == FollowUpKind::Notice && !ABOUT_TASKS.contains(&task.code.as_str());
    task.responsible_role.as_ref().filter(|_| !is_sent).map_or(PANEL_ADMINISTRATOR, Code::as_str)
}

/// Whether a person was given access after this task had asked for it.
fn is_answer(tasks: &[FollowUp], guard: &Guard, person: &str) -> bool {
    let granted = guard.current().filter(|it| it.person == person).map(|it| it.id.untyped()).max();
    tasks.iter().any(|it| it.code == *GIVE_ACCESS && Some(it.id.untyped()) < granted)
}

/// A person with the roles in which they have lately worked, and whether there are any. The server sees a token only during its request.
pub(super) async fn acting_as(
    context: &CouncilContext,
    person: &str,
) -> Result<(CouncilContext, bool), ServiceError> {
    let user = person.to_owned();
    let roles = context
        .work()
        .list(async move |conn, caller| roles_used(conn, &caller.council, &user).await)
        .await?;
    let mut caller = Caller {
        rights: Rights::only_roles(roles.iter().copied()),
        ..Caller::of_jobs(&context.caller.council)
    };
    person.clone_into(&mut caller.actor.id);
    Ok((context.services.context(caller)?, !roles.is_empty()))
}

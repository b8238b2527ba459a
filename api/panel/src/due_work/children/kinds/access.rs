//! Creates the head of service's task to give access, when an open case, its booking or one of its tasks is hidden from everyone who is responsible for it.

use std::collections::BTreeSet;

use permanence_cases::protections::causes::is_waiting;
use permanence_core::Code;
use permanence_core::contract::code::task::{ALLOCATE_WORKER, GIVE_ACCESS};
use permanence_core::contract::code::{
    PANEL_ADMINISTRATOR, PANEL_CHAIR, SOCIAL_WORKER, TEAM_MANAGER,
};
use permanence_core::tasks::ComesBack;
use permanence_service::access::readers::{AcceptedAccess, Guard};
use permanence_service::case_people::staff_in_role;
use permanence_service::codes::label;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::Role;
use serde_json::json;

use super::{ChildFile, TaskKind};
use crate::bookings::record::Booking;
use crate::posts::chair::Chair;
use crate::posts::holders::{Candidate, holders};
use crate::tasks::owner::TodoList;
use crate::tasks::record::{
    ABOUT_ACCESS, ABOUT_TASKS, FollowUpKind, Task, WantedTask, is_for_worker,
};
use crate::tasks::service::{Draft, Origin};
use crate::tasks::staff::{Accounts, Staff};

pub(super) const KIND: TaskKind =
    TaskKind { codes: &[GIVE_ACCESS], wanted: |file, tasks| Vec::from_iter(wanted(file, tasks)) };

/// The posts that are responsible for a child.
const RESPONSIBLE: [&str; 2] = [SOCIAL_WORKER, TEAM_MANAGER];

fn wanted(file: &ChildFile<'_>, tasks: &[Task]) -> Option<WantedTask> {
    let (case, today, guard) = (file.case, file.today, file.panel.guards.get(&file.case.id)?);
    let mut unseen: Vec<&Task> = tasks.iter().collect();
    unseen.retain(|it| it.is_open() && !ABOUT_ACCESS.contains(&it.code.as_str()));
    // The task to allocate a social worker already covers the social worker's other tasks.
    if unseen.iter().any(|it| it.code == *ALLOCATE_WORKER) {
        unseen.retain(|it| post_of(it) != SOCIAL_WORKER);
    }
    let is_hidden = |person: &String| !guard.admits(person, AcceptedAccess::LASTING);
    let is_hidden_from_worker = case.social_worker.as_ref().is_some_and(is_hidden);
    let mut lacks_reader = file.is_open() && (case.restricted || is_hidden_from_worker);
    if !case.restricted {
        // On an unrestricted case only two kinds of task can be hidden: those of an excluded assignee, and those of the social worker.
        // Every other post has further holders.
        let excluded = guard.current().filter(|it| it.excluded);
        let excluded: Vec<_> =
            excluded.filter_map(|it| Some(file.panel.person(&it.person)?.id)).collect();
        unseen.retain(|it| {
            it.assignee_id.map_or(lacks_reader && is_for_worker(it), |id| excluded.contains(&id))
        });
    }
    // A sitting cannot hear a child whom its chair and its administrator cannot see.
    let is_to_come = |booking: &&Booking| {
        booking.is_listed() && file.panel.held_on(booking.sitting_id) >= Some(today)
    };
    let booked = file.bookings.iter().rfind(is_to_come).filter(|_| case.restricted);
    // Cases that await the case system's list of restricted records share one task, in `restrictions.rs`.
    if booked.is_none() && is_waiting(case) {
        return None;
    }
    let chair = Chair::of_panel(
        booked.and_then(|it| Some(file.panel.sittings.get(&it.sitting_id)?.panel.clone())),
        None,
    );
    let mut of_panel =
        Vec::from_iter(booked.into_iter().flat_map(|_| [PANEL_ADMINISTRATOR, PANEL_CHAIR]));
    let staff = Staff { file: file.panel, accounts: &Accounts::default(), today };
    for reader in guard.readers() {
        let known = file.reader(reader);
        let (record, is_answer) = (known.record.as_ref(), is_answer(tasks, guard, reader));
        // An imported file can have a name, or a mistyped id, in place of a user id. Such a reader does not count.
        let is_unknown = record.is_none() && known.roles.is_empty() && !is_answer;
        if is_unknown || record.is_some_and(|it| it.has_left(today)) {
            continue;
        }
        let mut posts = known.posts(file.setting(&Chair::default()));
        of_panel.retain(|post| !holders(post, file.setting(&chair), [&known]).may_act());
        if guard.named.contains(reader) {
            lacks_reader &=
                !RESPONSIBLE.iter().any(|it| staff_in_role(case, it, today).contains(reader));
        } else {
            // A person who was given access in answer to this task is assumed to hold the missing posts, until their roles are known.
            if posts.is_empty() && is_answer {
                posts = unseen.iter().map(|it| post_of(it).to_owned()).collect();
                of_panel.pop();
            }
            // Access to a restricted case does not widen a social worker's scope, nor that of another team's manager.
            let team = record.and_then(|it| it.team.as_ref());
            let has_team = case.team.as_ref().is_some_and(|own| team.is_none_or(|it| it == own));
            posts.retain(|it| it != SOCIAL_WORKER && (it != TEAM_MANAGER || has_team));
            if posts.is_empty() {
                continue;
            }
        }
        lacks_reader &=
            ![TEAM_MANAGER, Role::HeadOfService.as_str()].iter().any(|it| posts.contains(*it));
        let me = Candidate { reference: reader.clone(), roles: posts, ..Candidate::default() };
        let list = TodoList { policy: file.policy, staff, me: &me };
        unseen.retain(|it| staff.is_sealed_for(reader, it) || !list.has_by_post(it, Some(case)));
    }
    let officer = Role::IndependentReviewingOfficer.as_str();
    let is_excluded = |id: &String| guard.current().any(|it| it.excluded && it.person == *id);
    let officers = staff_in_role(case, officer, today);
    let lacks_officer = file.is_open() && !officers.is_empty() && officers.iter().all(is_excluded);
    let posts: BTreeSet<&str> = unseen
        .into_iter()
        .map(post_of)
        .chain(lacks_reader.then_some(SOCIAL_WORKER))
        .chain(lacks_officer.then_some(officer))
        .chain(of_panel.clone())
        .collect();
    task(file, &posts, !of_panel.is_empty()).filter(|_| !posts.is_empty())
}

fn task(file: &ChildFile<'_>, posts: &BTreeSet<&str>, is_booked: bool) -> Option<WantedTask> {
    let labels: Vec<String> = posts.iter().map(|post| label(file.policy, post)).collect();
    let description = format!(
        "This child, or one of their tasks, is hidden from the person who is responsible: {}. Give that person access, or pass the work to a person who has it.{}",
        labels.join(", "),
        if is_booked {
            " The child is booked on a sitting, so also give access to the members who will hear them."
        } else {
            ""
        }
    );
    let mut draft = Draft::own(GIVE_ACCESS, Role::HeadOfService.as_str(), file.today)?;
    draft.details.other.insert("posts".to_owned(), json!(posts));
    let draft = draft.saying(description).done_by("grantCaseAccess");
    Some(draft.since(
        local_day(file.case.created_at),
        Origin::from(file.case),
        ComesBack::AfterAWeek,
    ))
}

/// The post that does a task. A notice is sent by the administrator; its role is only the recipient.
fn post_of(task: &Task) -> &str {
    let is_sent = task.kind == FollowUpKind::Notice && !ABOUT_TASKS.contains(&task.code.as_str());
    task.responsible_role.as_ref().filter(|_| !is_sent).map_or(PANEL_ADMINISTRATOR, Code::as_str)
}

/// Whether a person was given access after this task had asked for it.
fn is_answer(tasks: &[Task], guard: &Guard, person: &str) -> bool {
    let granted = guard.current().filter(|it| it.person == person).map(|it| it.id.untyped()).max();
    tasks.iter().any(|it| it.code == *GIVE_ACCESS && Some(it.id.untyped()) < granted)
}

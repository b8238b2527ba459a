//! A row belongs to a post that can read it and take its step. If the rule names another, the child's social worker has the row.

use permanence_cases::posts::roles_in_post;
use permanence_core::Code;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Assessment, Reason};
use permanence_service::codes::label;
use permanence_service::rights::{Right, Role, reach};

use super::tracked::Tracked;

pub(super) fn give_to_readers(now: &mut Assessment, policy: &Policy) {
    let lacks = |post: &Code, right: Right| {
        let mut roles = roles_in_post(policy, post.as_str()).filter_map(Role::parse);
        roles.all(|role| reach(role, right).is_none())
    };
    for reason in now.overdue.iter_mut().chain(&mut now.due_soon).chain(&mut now.accepted) {
        give_to_worker(reason, policy, |it| lacks(it, Right::ExceptionsRead), "");
    }
    // Missing data is entered on the case.
    for reason in &mut now.unknown {
        reason.owner.take_if(|it| lacks(it, Right::CasesWrite));
    }
}

/// A restriction hides the child from every post that the case does not name.
pub(super) fn of_restricted(now: &mut Assessment, tracked: &mut Tracked, policy: &Policy) {
    let of_warnings = [&mut tracked.waiting, &mut tracked.questions];
    let all =
        [&mut now.overdue, &mut now.due_soon, &mut now.unknown].into_iter().chain(of_warnings);
    let more = " If they cannot open this restricted case, ask the head of service for access.";
    for reason in all.flatten().chain(&mut tracked.stage) {
        give_to_worker(reason, policy, |it| *it != *SOCIAL_WORKER, more);
    }
}

fn give_to_worker(
    reason: &mut Reason,
    policy: &Policy,
    is_needed: impl Fn(&Code) -> bool,
    more: &str,
) {
    let post = reason.owner.take_if(|it| is_needed(it));
    if let Some(post) = post.filter(|_| !reason.next_step.starts_with("Wait for ")) {
        let post = label(policy, post.as_str());
        reason.next_step = format!("{} Do this with: {post}.{more}", reason.next_step);
    }
}

//! A row belongs to a post that can read it and take its step. If the rule names another, the child's social worker has the row.

use permanence_cases::posts::roles_in_post;
use permanence_core::Code;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::Assessment;
use permanence_service::codes::label;
use permanence_service::rights::{Right, Role, reach};

pub(super) fn give_to_readers(now: &mut Assessment, policy: &Policy) {
    let lacks = |post: &Code, right: Right| {
        let mut roles = roles_in_post(policy, post.as_str()).filter_map(Role::parse);
        roles.all(|role| reach(role, right).is_none())
    };
    for reason in now.overdue.iter_mut().chain(&mut now.due_soon).chain(&mut now.accepted) {
        let post = reason.owner.take_if(|it| lacks(it, Right::ExceptionsRead));
        if let Some(post) = post.filter(|_| !reason.next_step.starts_with("Wait for ")) {
            let post = label(policy, post.as_str());
            reason.next_step = format!("{} Do this with: {post}.", reason.next_step);
        }
    }
    // Missing data is entered on the case.
    for reason in &mut now.unknown {
        reason.owner.take_if(|it| lacks(it, Right::CasesWrite));
    }
}

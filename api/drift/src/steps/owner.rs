//! A step belongs to a post that can read it and take it. If the rule names another, the child's social worker has it.

use permanence_cases::posts::roles_in_post;
use permanence_core::Code;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, SOCIAL_WORKER, TEAM_MANAGER};
use permanence_core::weekly::Reason;
use permanence_service::rights::{Right, Role, reach};

use super::{Action, Given, Part};

pub(super) struct Owner {
    pub role: String,
    /// The post with whom the owner takes the step.
    pub with: Option<String>,
    /// Whether a restriction may hide the child from that post.
    pub may_be_hidden: bool,
}

pub(super) fn of(action: &Action, reason: &Reason, part: Part, given: &Given<'_>) -> Owner {
    let named = match action {
        Action::SignReport(_, post) => post.as_ref().map(Code::as_str),
        Action::RecordDecision(_) => Some(PANEL_ADMINISTRATOR),
        Action::AcceptDelay(_) => Some(TEAM_MANAGER),
        _ => reason.owner.as_ref().map(Code::as_str),
    };
    let named = named.unwrap_or(SOCIAL_WORKER);
    let lacks = |right: Right| {
        let mut roles = roles_in_post(given.policy, named).filter_map(Role::parse);
        roles.all(|role| reach(role, right).is_none())
    };
    let is_waiting = matches!(
        action,
        Action::WaitForPanel(_) | Action::WaitForDecision(_) | Action::LookAgain(_)
    );
    let worker = |has_partner: bool, may_be_hidden: bool| Owner {
        role: SOCIAL_WORKER.to_owned(),
        with: (has_partner && !is_waiting).then(|| named.to_owned()),
        may_be_hidden,
    };
    let is_accepted = matches!(action, Action::LookAgain(_));
    match part {
        Part::Duty if lacks(Right::ExceptionsRead) => worker(true, false),
        // Missing data is entered on the case.
        Part::Unknown if lacks(Right::CasesWrite) => worker(false, false),
        // A restriction hides the child from every post that the case does not name.
        _ if given.child.case.restricted && named != SOCIAL_WORKER && !is_accepted => {
            worker(true, true)
        }
        _ => Owner { role: named.to_owned(), with: None, may_be_hidden: false },
    }
}

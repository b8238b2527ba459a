//! Decides which role owns a step on the weekly list.
//!
//! The owner must be able to see the child's row and to take the action. If the post that the rule names cannot, the
//! step goes to a role that can, and that role works with the named post.

use permanence_cases::care_events::kinds::CareEventKind;
use permanence_cases::posts::roles_in_post;
use permanence_core::Code;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, SOCIAL_WORKER, TEAM_MANAGER};
use permanence_core::weekly::Reason;
use permanence_service::rights::{Right, Role, reach};

use super::place::RecordingPlace;
use super::{Action, StepInputs};

/// The role that takes a step, and the post that it works with.
pub(super) struct Owner {
    pub role: String,
    /// The post with whom the owner takes the step.
    pub with: Option<String>,
    /// Whether a restriction may hide the child from the post `with`.
    pub may_be_hidden: bool,
    /// Whether only the post `with` can take the step, so that the owner has to ask it.
    pub only_asks: bool,
}

pub(super) fn of(action: &Action, reason: &Reason, inputs: &StepInputs<'_>) -> Owner {
    let named = match action {
        Action::SignReport(_, post) => post.as_str(),
        Action::CheckBooking(..) => SOCIAL_WORKER,
        Action::RecordDecision(_) | Action::RecordRecommendation(_) | Action::ObtainDecision(_) => {
            PANEL_ADMINISTRATOR
        }
        // The administrator also has the task when a sync stops.
        _ if action.place() == Some(&RecordingPlace::Feed) => PANEL_ADMINISTRATOR,
        Action::Confirm
        | Action::AcceptDelay(Some(_))
        | Action::ReopenTask { is_late: true, .. } => TEAM_MANAGER,
        _ => reason.owner.as_ref().map_or(SOCIAL_WORKER, Code::as_str),
    };
    let can = |post: &&str| {
        let mut roles = roles_in_post(inputs.policy, post).filter_map(Role::parse);
        roles.any(|role| has(role, Right::ExceptionsRead) && may_take(role, action))
    };
    // Only the administrator may record what another post has done.
    let is_of_post = matches!(
        action,
        Action::SignReport(..)
            | Action::Record(RecordingPlace::Tracker(_) | RecordingPlace::Decision(_))
    );
    let others = match is_of_post {
        true => &[PANEL_ADMINISTRATOR][..],
        false => &[SOCIAL_WORKER, TEAM_MANAGER, PANEL_ADMINISTRATOR],
    };
    let able = [named].into_iter().chain(others.iter().copied()).find(can).unwrap_or(named);
    // A restriction hides the child from every post that the case does not name.
    let is_hidden = inputs.child.case.restricted && able != SOCIAL_WORKER;
    let (role, partner) = if is_hidden { (SOCIAL_WORKER, able) } else { (able, named) };
    // Waiting needs no partner, and supplying data needs one only on a restricted case.
    let is_shared = match action {
        Action::WaitForPanel(_)
        | Action::WaitForDecision(_)
        | Action::WaitToReport(_)
        | Action::WaitToReview(_)
        | Action::LookAgain(_) => false,
        Action::Supply(_) => is_hidden,
        _ => true,
    };
    let is_task =
        matches!(action, Action::Record(RecordingPlace::Tasks(_)) | Action::ReopenTask { .. });
    Owner {
        only_asks: is_hidden && (is_of_post || is_task || !may_take(Role::SocialWorker, action)),
        role: role.to_owned(),
        with: (is_shared && partner != role).then(|| partner.to_owned()),
        may_be_hidden: is_hidden,
    }
}

fn has(role: Role, right: Right) -> bool {
    !reach(role, right).is_none()
}

fn may_take(role: Role, action: &Action) -> bool {
    let right = match (action, action.place()) {
        (_, Some(RecordingPlace::CareEvent(CareEventKind::Review)))
            if role == Role::IndependentReviewingOfficer =>
        {
            return true;
        }
        (Action::ReopenCase | Action::CloseCase, _)
        | (
            _,
            Some(RecordingPlace::CareEvent(_) | RecordingPlace::Case | RecordingPlace::Facts(_)),
        ) => Right::CasesWrite,
        (_, Some(RecordingPlace::Forms(_))) => Right::FormsWrite,
        (Action::ReopenTask { .. }, _) | (_, Some(RecordingPlace::Tasks(_))) => Right::ActionsWrite,
        (_, Some(RecordingPlace::Tracker(_) | RecordingPlace::TrackerEntry(_))) => {
            Right::TrackersWrite
        }
        (
            Action::RecordDecision(_) | Action::RecordRecommendation(_) | Action::ObtainDecision(_),
            _,
        )
        | (_, Some(RecordingPlace::Decision(_))) => Right::PanelRecord,
        (Action::WriteReport | Action::SignReport(..), _) => Right::ExceptionsWrite,
        (Action::AcceptDelay(_) | Action::Confirm, _) => Right::ExceptionsAccept,
        (Action::Book(..), _) => Right::PanelBook,
        _ => return true,
    };
    has(role, right)
}

impl Action {
    /// Where the action is recorded, if it consists of adding or correcting a record.
    pub(super) fn place(&self) -> Option<&RecordingPlace> {
        match self {
            Self::Record(place) | Self::Correct(place) | Self::CorrectOption(place) => Some(place),
            Self::Supply(supply) => Some(&supply.place),
            _ => None,
        }
    }
}

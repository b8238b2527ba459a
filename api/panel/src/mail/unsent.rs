//! Handles the emails about an agenda item that cannot be sent. If the item is off the agenda, its notices are cancelled.
//! If its case is hidden from the recipients, or they are not known, the administrator gets a task.

use itertools::Itertools as _;
use permanence_core::contract::code::task::INVITE_POST;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, SOCIAL_WORKER, TEAM_MANAGER};
use permanence_core::tasks::NO_LONGER_NEEDED;
use permanence_service::ServiceError;
use permanence_service::codes::label;
use serde_json::json;

use super::invitations::{invited, invited_posts};
use super::news::roles_of;
use super::recipients::{Recipient, RoleContext};
use super::state::{MailState, SittingDay};
use crate::bookings::record::{Booking, BookingStatus};
use crate::tasks::engine::{self, Lock};
use crate::tasks::record::{Cause, FollowUpKind, Plan, Task, Verdict, WantedTask};
use crate::tasks::service::{Draft, Origin};

/// Code of the task to give access to a case, or to pass on its messages.
pub const CASE_HIDDEN: &str = "case_hidden_from_recipient";

/// The field of that task's details with the role that gets no messages.
const ROLE: &str = "hiddenFrom";

/// Cancels the notices of items that are off the list, and keeps one task for each role from which a listed case is hidden.
pub(super) async fn settle(state: &MailState<'_>) -> Result<(), ServiceError> {
    let items = state.upcoming().flat_map(|day| day.bookings.iter().map(move |it| (day, it)));
    for (case, own) in items.into_group_map_by(|(_, booking)| booking.case_id) {
        let stored = state.file.tasks(case).iter().cloned();
        let mut plan = engine::plan(stored, state.context.services.now());
        own.into_iter().for_each(|(day, booking)| decide(state, day, booking, &mut plan));
        engine::settle(state.context.work(), Lock::Case(case), plan.changes()).await?;
    }
    Ok(())
}

fn decide(state: &MailState<'_>, day: &SittingDay, booking: &Booking, plan: &mut Plan) {
    let is_own = |task: &Task| task.booking_id == Some(booking.id);
    let notices = plan.tasks().iter().filter(|it| is_own(it) && waits(it));
    let roles = notices.flat_map(|it| roles_of(it)).chain([SOCIAL_WORKER]).sorted().dedup();
    let place = RoleContext::of(day, booking);
    let hidden = roles.filter(|role| booking.is_listed() && state.is_hidden_from(role, place));
    let mut wanted: Vec<WantedTask> =
        hidden.filter_map(|role| wanted(state, booking, role)).collect();
    wanted.extend(to_invite(state, day, booking));
    // The notices arise again if the item returns to the list.
    let is_off = booking.status == BookingStatus::RemovedFromList;
    plan.want(&wanted, |task| {
        let ends =
            [CASE_HIDDEN, INVITE_POST].contains(&task.code.as_str()) || (is_off && waits(task));
        (is_own(task) && ends).then(|| Verdict::cancel(NO_LONGER_NEEDED))
    });
}

/// The task to invite the posts for which the records show no person. The social worker and their manager follow from the allocation.
fn to_invite(state: &MailState<'_>, day: &SittingDay, booking: &Booking) -> Option<WantedTask> {
    let mut posts = invited_posts(state, day);
    posts.retain(|role| {
        ![SOCIAL_WORKER, TEAM_MANAGER].contains(role)
            && invited(state, role, RoleContext::of(day, booking)).is_empty()
    });
    let names = posts.iter().map(|role| label(state.policy, role)).join(", ");
    let draft = Draft::own(INVITE_POST, PANEL_ADMINISTRATOR, day.sitting.held_on)?;
    let draft = draft.saying(format!(
        "No invitation has gone to: {names}. Name the person among the people of the case, or invite them yourself."
    ));
    (booking.is_listed() && day.takes_place() && !posts.is_empty())
        .then(|| draft.wanted(Origin::from(booking)))
}

/// Whether a task is an open notice that is sent only while its item is on the agenda.
fn waits(task: &Task) -> bool {
    task.kind == FollowUpKind::Notice
        && task.is_open()
        && task.cause() == Cause::Booking
        && !task.is_about_removal()
}

/// The task for a role from which a case is hidden.
/// It is hidden along with the case, so if no administrator can see it, it is assigned to a person who can.
fn wanted(state: &MailState<'_>, booking: &Booking, role: &str) -> Option<WantedTask> {
    let place = RoleContext { case: Some(booking.case_id), ..RoleContext::default() };
    let sees = |it: &&Recipient| it.id.is_some() && state.may_know(it, place.case);
    let is_restricted = state.file.cases.get(&booking.case_id).is_some_and(|it| it.restricted);
    let assignee = match is_restricted && state.in_role(PANEL_ADMINISTRATOR, place).is_empty() {
        true => state.people.iter().find(sees).and_then(|person| person.id),
        false => None,
    };
    let description = format!(
        "This case is on the list, but it is hidden from everyone in this role: {}. They get no messages about it. Give access to the case, or arrange for another person to act.",
        label(state.policy, role)
    );
    let draft = Draft::own(CASE_HIDDEN, PANEL_ADMINISTRATOR, state.today)?;
    let mut draft = draft.saying(description).done_by("grantCaseAccess");
    draft.details.other.insert(ROLE.to_owned(), json!(role));
    let mut task = draft.wanted(Origin::from(booking));
    task.assignee_id = assignee;
    Some(task)
}

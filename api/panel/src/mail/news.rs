//! Computes the news that each person should get by email today: notices, reminders about papers, and minutes to approve or read.
//! `mod.rs` removes what was already sent, and groups the rest into messages.

use chrono::{Days, NaiveDate, NaiveTime};
use permanence_core::Code;
use permanence_core::calendar::london;
use permanence_core::contract::code::{
    OTHER_ACTION, PANEL_ADMINISTRATOR, PANEL_CHAIR, SOCIAL_WORKER, TEAM_MANAGER, task,
};
use permanence_service::access::chairs::means_the_chair;
use permanence_service::case_people::needs_naming;
use permanence_service::codes::label;
use permanence_service::fact_sheet::local_day;
use permanence_store::ids::{BookingId, SittingId, TaskId};
use permanence_store::of_cases::distinct;

use super::invitations::InvitationVersion;
use super::recipients::{Recipient, RoleContext};
use super::state::{MailState, SittingDay};
use super::{access, decisions, undated};
use crate::attendance::record::Attendance;
use crate::bookings::record::{Booking, BookingStatus};
use crate::bookings::terms;
use crate::minutes::record::{Minutes, MinutesStatus};
use crate::tasks::instruction::instruction;
use crate::tasks::minutes_steps::{MinutesProgress, MinutesStep};
use crate::tasks::of_council::is_of_council;
use crate::tasks::record::{FollowUpKind, OVERDUE, REMINDER, Task, TaskState};

/// A policy's notice that invites to a sitting.
pub(super) const BOOKING_EMAIL: &str = "booking_email";
/// A policy's notice that reminds of a booking, and asks for its papers.
pub(super) const PAPERS_REMINDER: &str = "reminder";
/// A policy's notice that the chair can read the papers.
const PAPERS_TO_CHAIR: &str = "papers_to_chair";
/// A policy's action to invite the roles in its detail `to`, also before the case is booked.
pub(super) const INVITE_TO_PANEL: &str = "invite_to_panel";
/// The recipient of minutes that means all who attended.
const ATTENDEES: &str = "panel_attendees";

const A_WEEK: Days = Days::new(7);

/// How long minutes, a decision, or a notice about no coming sitting are worth an email. Older ones are not sent.
pub(super) const FRESH: Days = Days::new(14);

/// What a piece of news tells a person. The variants are in order of importance, and the first in a message gives its subject.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Topic {
    Cancelled,
    MovedFrom(NaiveDate),
    Removed(BookingId),
    AskTheChair,
    TakenOff,
    NotExpected,
    /// The case is now hidden from the person, so they learn neither why nor whether it is heard.
    Withdrawn,
    CaseToAttend,
    SittingToAttend,
    PapersDue(Option<(NaiveDate, Option<NaiveTime>)>),
    PapersComplete,
    ListedAgain,
    CaseListed,
    Changed,
    PapersReady,
    MinutesToApprove,
    MinutesReady,
    /// A recommendation of this sitting has been decided on.
    Decided(SittingId),
    CaseToPresent(TaskId),
    Escalated(DueTask),
    Overdue(DueTask),
    Reminder(DueTask),
    Notice(String, TaskId),
    /// A task without a date, by the day on which it arose and its label.
    Undated(NaiveDate, String),
}

/// A task as a message mentions it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct DueTask {
    pub(super) due_on: Option<NaiveDate>,
    pub(super) name: String,
}

/// One piece of information that is to be emailed to one person.
#[derive(Clone)]
pub(super) struct News<'a> {
    pub(super) to: &'a Recipient,
    /// The key under which the news is remembered. A person gets the news with one key only once.
    pub(super) about: String,
    pub(super) topic: Topic,
    pub(super) day: Option<&'a SittingDay>,
    /// The task that is completed once all its recipients have had this news.
    pub(super) completes: Option<&'a Task>,
    /// The change to the person's calendar entry, or to their items.
    pub(super) offer: Option<InvitationVersion>,
    /// The booking whose papers this news asks for. `reminders.rs` checks that they are still missing.
    pub(super) if_papers_missing: Option<BookingId>,
}

impl<'a> News<'a> {
    pub(super) fn new(
        to: &'a Recipient,
        about: &str,
        topic: Topic,
        day: Option<&'a SittingDay>,
    ) -> Self {
        let about = about.to_owned();
        Self { to, about, topic, day, completes: None, offer: None, if_papers_missing: None }
    }

    pub(super) fn is_undated(&self) -> bool {
        matches!(self.topic, Topic::Undated(..))
    }
}

/// All of today's news, including what has already been sent.
pub(super) fn of<'a>(state: &'a MailState<'_>) -> Vec<News<'a>> {
    let mut all = Vec::new();
    for one in &state.to_send {
        all.extend(of_task(state, one).unwrap_or_default());
    }
    all.extend(state.undated.iter().flat_map(|task| of_undated(state, task)));
    all.extend(state.about_access.iter().flat_map(|task| access::news(state, task)));
    all.extend(state.decided.iter().flat_map(|it| decisions::news(state, it)));
    for day in &state.days {
        match &day.minutes {
            Some((minutes, progress)) => all.extend(of_minutes(state, day, minutes, progress)),
            None if day.is_upcoming && day.takes_place() => {
                all.extend(of_papers(state, day));
                all.extend(of_returns(state, day));
            }
            None => {}
        }
    }
    all
}

/// The roles to which a task goes.
pub(super) fn roles_of(task: &Task) -> Vec<&str> {
    if task.kind == FollowUpKind::Notice {
        return task.responsible_role.iter().map(|role| role.as_str()).collect();
    }
    let listed = task.details.other.get("to").and_then(|to| to.as_array()).into_iter().flatten();
    listed.filter_map(|role| role.as_str()).collect()
}

/// The news for a notice or an invitation task. `None` if it needs no message today.
fn of_task<'a>(state: &'a MailState<'_>, one: &'a Task) -> Option<Vec<News<'a>>> {
    let (details, day) = (&one.details, state.day(one.sitting_id));
    let booking = day.and_then(|day| day.booking(one.booking_id));
    let place = RoleContext { case: one.case_id, day, booking };
    let by_role: Vec<Vec<&Recipient>> =
        roles_of(one).into_iter().map(|role| readers(state, one, role, place)).collect();
    // If a role has no known person, the email cannot complete the task, and a user has to.
    let completes = by_role.iter().all(|people| !people.is_empty()).then_some(one);
    let (mut people, due_on) = (by_role.concat(), one.due_on.unwrap_or(local_day(one.created_at)));
    let (topics, day, completes) = if one.kind == FollowUpKind::Action {
        let has_case = |day: &&SittingDay| day.listed().any(|it| Some(it.case_id) == one.case_id);
        match state.upcoming().filter(|day| day.takes_place()).find(has_case) {
            Some(day) => (vec![Topic::CaseToAttend], Some(day), completes),
            None => (vec![Topic::CaseToPresent(one.id)], None, completes),
        }
    } else if due_on > state.today {
        return None;
    } else if let Some(id) = details.follow_up_id {
        let task = state.chased(id)?;
        // Assignment can change after the notice was created.
        let assignee = if one.code == *OVERDUE || one.code == *REMINDER { task } else { one };
        people = in_charge(state, assignee, place);
        (vec![about_task(state, one, task)?], None, Some(one))
    } else if one.booking_id.is_some() && one.decision_id.is_none() {
        let day = day.filter(|day| day.is_upcoming)?;
        (about_item(state, one, day)?, Some(day), completes)
    } else if due_on.checked_add_days(FRESH)? >= state.today {
        (vec![Topic::Notice(label(state.policy, one.code.as_str()), one.id)], None, completes)
    } else {
        return None;
    };
    let about = match details.reopened_on {
        Some(on) => format!("notice:{}:{on}", one.id),
        None => format!("notice:{}", one.id),
    };
    let mut all = Vec::new();
    for to in people {
        let news = |topic: &Topic| News {
            completes,
            if_papers_missing: one.booking_id.filter(|_| matches!(topic, Topic::PapersDue(_))),
            ..News::new(to, &about, topic.clone(), day)
        };
        all.extend(topics.iter().map(news));
    }
    Some(all)
}

fn of_undated<'a>(state: &'a MailState<'_>, task: &Task) -> Vec<News<'a>> {
    let day = state.day(task.sitting_id);
    let booking = day.and_then(|day| day.booking(task.booking_id));
    let owners = in_charge(state, task, RoleContext { case: task.case_id, day, booking });
    let topic = Topic::Undated(local_day(task.created_at), name_of(state, task));
    let about = undated::about(task);
    owners.into_iter().map(|to| News::new(to, &about, topic.clone(), None)).collect()
}

/// The people in a role who may read a task.
fn readers<'a>(
    state: &'a MailState<'_>,
    task: &Task,
    role: &str,
    place: RoleContext<'_>,
) -> Vec<&'a Recipient> {
    state.in_role(role, place).into_iter().filter(|it| state.may_read(it, task)).collect()
}

/// The assignee and their cover, or else the people in the responsible role, or else the administrators.
fn in_charge<'a>(
    state: &'a MailState<'_>,
    task: &Task,
    place: RoleContext<'_>,
) -> Vec<&'a Recipient> {
    let assignees = state.assignees(task, place);
    if !assignees.is_empty() {
        return assignees;
    }
    // Some posts give access only to cases that name their holder. Any other holder could not open the task.
    let can_open =
        |role: &&str| is_of_council(task) || !needs_naming(role) || state.names(place, role);
    let role = task.responsible_role.as_ref().map(Code::as_str).filter(can_open);
    let in_role = role.map(|role| readers(state, task, role, place)).unwrap_or_default();
    if in_role.is_empty() { readers(state, task, PANEL_ADMINISTRATOR, place) } else { in_role }
}

/// The name of a task in an email. Actions that users set get a fixed name, because typed text could name a child.
fn name_of(state: &MailState<'_>, task: &Task) -> String {
    match task.details.set_by_panel {
        Some(true) => "An action that the panel set".to_owned(),
        _ if task.code == *OTHER_ACTION => {
            "An action that is described in your task list".to_owned()
        }
        _ => instruction(state.policy, task),
    }
}

fn about_task(state: &MailState<'_>, notice: &Task, task: &Task) -> Option<Topic> {
    let due = DueTask { due_on: task.due_on, name: name_of(state, task) };
    let is_late = task.due_on.is_some_and(|day| day < state.today);
    match notice.code.as_str() {
        _ if task.status != TaskState::Open => None,
        OVERDUE | REMINDER if is_late => Some(Topic::Overdue(due)),
        OVERDUE => None,
        REMINDER => Some(Topic::Reminder(due)),
        _ => Some(Topic::Escalated(due)),
    }
}

fn about_item(state: &MailState<'_>, notice: &Task, day: &SittingDay) -> Option<Vec<Topic>> {
    let status = day.booking(notice.booking_id).map(|booking| booking.status);
    Some(match notice.code.as_str() {
        task::SITTING_CANCELLED => vec![Topic::Cancelled],
        task::ITEM_TAKEN_OFF => vec![Topic::TakenOff],
        _ if !day.takes_place() => return None,
        _ if notice.is_about_removal() => {
            let id =
                notice.booking_id.filter(|_| status == Some(BookingStatus::RemovedFromList))?;
            vec![Topic::Removed(id), Topic::AskTheChair]
        }
        _ if status != Some(BookingStatus::Listed) => return None,
        BOOKING_EMAIL => vec![Topic::CaseToAttend],
        PAPERS_REMINDER => {
            vec![Topic::PapersDue(papers_due(state, day, day.booking(notice.booking_id)))]
        }
        PAPERS_TO_CHAIR => vec![Topic::PapersReady],
        code => vec![Topic::Notice(label(state.policy, code), notice.id)],
    })
}

/// The deadline for the papers of a booking, or of the sitting as a whole.
fn papers_due(
    state: &MailState<'_>,
    day: &SittingDay,
    booking: Option<&Booking>,
) -> Option<(NaiveDate, Option<NaiveTime>)> {
    let due = match booking {
        Some(booking) => terms::papers_due(state.context, booking, &day.sitting)?,
        None => {
            state.policy.panel(Some(day.sitting.panel.as_str()))?.papers_due(day.sitting.held_on)?
        }
    };
    Some((due.on, due.at.as_deref().and_then(london::parse).map(|moment| moment.time())))
}

/// The messages about papers that every council has, except where the policy has its own notice.
fn of_papers<'a>(state: &'a MailState<'_>, day: &'a SittingDay) -> Vec<News<'a>> {
    let (due, held_on) = (papers_due(state, day, None), day.sitting.held_on);
    let last = due.map_or(held_on, |(on, _)| on);
    let is_near = last.checked_sub_days(A_WEEK).is_some_and(|from| from <= state.today);
    let mut all = Vec::new();
    for booking in &day.bookings {
        let (name, topic, if_papers_missing) = match booking.status {
            BookingStatus::RemovedFromList => ("removed", Topic::Removed(booking.id), None),
            BookingStatus::Listed if is_near && !state.prescribes(PAPERS_REMINDER) => (
                "papers",
                Topic::PapersDue(papers_due(state, day, Some(booking))),
                Some(booking.id),
            ),
            _ => continue,
        };
        let about = format!("{name}:{}:{held_on}", booking.id);
        for to in state.in_role(SOCIAL_WORKER, RoleContext::of(day, booking)) {
            all.push(News { if_papers_missing, ..News::new(to, &about, topic.clone(), Some(day)) });
        }
    }
    if due.map_or(is_near, |(on, _)| on < state.today) {
        let chairs: Vec<&Recipient> = match state.prescribes(PAPERS_TO_CHAIR) {
            true => day
                .listed()
                .flat_map(|booking| state.in_role(PANEL_CHAIR, RoleContext::of(day, booking)))
                .collect(),
            false => Vec::new(),
        };
        let reads = |to: &&Recipient| {
            !chairs.contains(to) && day.listed().any(|it| state.may_know(to, Some(it.case_id)))
        };
        let about = format!("ready:{}", day.sitting.id);
        let readers = state.members(day).into_iter().filter(reads);
        all.extend(readers.map(|to| News::new(to, &about, Topic::PapersReady, Some(day))));
    }
    all
}

/// Tells the roles that were notified of a removal that the case is back on the agenda.
fn of_returns<'a>(state: &'a MailState<'_>, day: &'a SittingDay) -> Vec<News<'a>> {
    let was_sent = |task: &&Task| {
        task.status == TaskState::Completed
            && task.sitting_id == Some(day.sitting.id)
            && task.is_about_removal()
    };
    let mut all = Vec::new();
    let cases = distinct(day.bookings.iter().map(|it| it.case_id));
    let of_cases = cases.into_iter().flat_map(|id| state.file.tasks(id));
    for one in of_cases.filter(was_sent) {
        let Some(booking) = day.booking(one.booking_id).filter(|it| it.is_listed()) else {
            continue;
        };
        let about = format!("returned:{}", one.id);
        for role in roles_of(one) {
            let people = state.in_role(role, RoleContext::of(day, booking)).into_iter();
            all.extend(people.map(|to| News::new(to, &about, Topic::ListedAgain, Some(day))));
        }
    }
    all
}

fn of_minutes<'a>(
    state: &'a MailState<'_>,
    day: &'a SittingDay,
    minutes: &Minutes,
    progress: &'a MinutesProgress,
) -> Vec<News<'a>> {
    let is_written = progress.with_chair_on().is_some();
    let changed_on =
        local_day(minutes.updated_at).max(progress.with_chair_on().unwrap_or_default());
    // This email counts as sending the draft to the chair, and completes that task, unless a user has reopened it.
    let completes = progress
        .task(MinutesStep::Write)
        .filter(|it| it.status == TaskState::Open && it.details.reopened_on.is_none());
    let sent_back = minutes.details.sent_back.as_ref();
    let sent_to: Vec<&str> = minutes.details.sent_to.iter().map(|role| role.as_str()).collect();
    let (name, topic, roles) = match minutes.status {
        _ if changed_on.checked_add_days(FRESH) < Some(state.today) => return Vec::new(),
        MinutesStatus::Draft if is_written || (changed_on < state.today && sent_back.is_none()) => {
            ("approve", Topic::MinutesToApprove, vec![PANEL_CHAIR])
        }
        MinutesStatus::Distributed => ("minutes", Topic::MinutesReady, sent_to),
        _ => return Vec::new(),
    };
    let items = minutes.content.items.iter().map(|item| RoleContext {
        case: Some(item.case_id),
        day: Some(day),
        booking: day.booking(Some(item.booking_id)),
    });
    let whole = minutes
        .content
        .items
        .is_empty()
        .then(|| RoleContext { day: Some(day), ..RoleContext::default() });
    let mut people: Vec<&Recipient> = Vec::new();
    for place in items.chain(whole) {
        let hears = |entry: &Attendance| place.booking.is_none_or(|it| day.hears(entry, it));
        for role in roles.iter().copied() {
            // The case gives its social worker and manager.
            // Holders of other roles get the minutes only if the case names them or they attended.
            let is_of_case = place.case.is_some() && [SOCIAL_WORKER, TEAM_MANAGER].contains(&role);
            let found = match is_of_case || means_the_chair(role) {
                true => state.in_role(role, place),
                false if role == ATTENDEES => state.attending(day, hears),
                false => {
                    let is_named = place.case.is_some() && state.names(place, role);
                    let named = if is_named { state.in_role(role, place) } else { Vec::new() };
                    [named, state.attending_in_post(day, role, hears)].concat()
                }
            };
            people.extend(found.into_iter().filter(|to| state.may_know(to, place.case)));
        }
    }
    if topic == Topic::MinutesToApprove {
        let successors = state.approving(day).successors;
        people.extend(successors.iter().filter_map(|it| state.person(Some(it))));
    }
    // The key changes when a draft is sent back, so the chair is told again when it returns.
    let round = sent_back.map(|it| format!(":{}", it.on)).unwrap_or_default();
    let about = format!("{name}:{}{round}", minutes.id);
    people
        .into_iter()
        .map(|to| News { completes, ..News::new(to, &about, topic.clone(), Some(day)) })
        .collect()
}

//! The title of a task: its instruction, and the details that tell it from other tasks with the same code.

use std::collections::HashMap;

use chrono::{Datelike as _, NaiveDate};
use permanence_core::contract::code::task::{
    AGREE_APOLOGIES, APPOINT_CHAIR, APPROVE_MINUTES, CHECK_ATTENDANCE, FOR_EACH_POST,
};
use permanence_core::contract::code::{MINUTES, OTHER_ACTION, RATIFY};
use permanence_core::rulebook::Policy;
use permanence_service::codes::{in_sentence, label};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::{BookingId, DecisionId, SittingId, TaskId};
use permanence_store::of_cases::distinct;

use crate::bookings::store::booking_requests;
use crate::decisions::record::Decision;
use crate::decisions::store::decision_list_by_ids;
use crate::mail::{CASE_HIDDEN, CORRECT_ADDRESS};
use crate::minutes::store::revisions_of_sittings;
use crate::people::names::Names;
use crate::sittings::record::Sitting;
use crate::sittings::store::sitting_list_by_ids;
use crate::tasks::filing::files_decision;
use crate::tasks::instruction::instruction;
use crate::tasks::minutes_steps::MinutesStep;
use crate::tasks::record::{
    Cause, ESCALATED, FollowUpKind, ON_MINUTES, OVERDUE, RESTORE_SYNC, Task, apologies_of,
};
use crate::tasks::store::task_list_by_ids;

/// The records that the titles of some tasks name.
pub struct Titles<'a> {
    policy: &'a Policy,
    today: NaiveDate,
    records: Records,
    /// The people whose email address is to be corrected, and those whom apologies name.
    people: Names,
}

/// The records that titles mention. A record that is sealed for the caller is left out.
#[derive(Default)]
struct Records {
    sittings: HashMap<SittingId, Sitting>,
    requests: HashMap<BookingId, String>,
    /// The decisions outside panel.
    decisions: HashMap<DecisionId, Decision>,
    /// The drafts of minutes that their chair has sent back, each with the comment.
    comments: HashMap<SittingId, String>,
    /// The tasks that notices are about.
    chased: HashMap<TaskId, Task>,
}

impl<'a> Titles<'a> {
    pub async fn load(context: &'a CouncilContext, tasks: &[Task]) -> Result<Self, ServiceError> {
        let today = context.services.today();
        let records = Records::load(context, tasks).await?;
        let all = tasks.iter().chain(records.chased.values());
        let keys: Vec<String> = all.flat_map(people_of).collect();
        let people = match keys.is_empty() {
            true => Names::default(),
            false => {
                let ids = keys.iter().filter_map(|it| it.parse::<uuid::Uuid>().ok());
                Names::load(context, [], ids.map(Into::into), keys.clone()).await?
            }
        };
        Ok(Self { policy: context.policy(today)?, today, records, people })
    }

    pub fn of(&self, task: &Task) -> String {
        let details = &task.details;
        let Some(id) = details.follow_up_id.filter(|_| task.kind == FollowUpKind::Notice) else {
            return self.of_work(task);
        };
        let why = match (task.code.as_str(), self.role(task)) {
            (OVERDUE, _) => "Overdue".to_owned(),
            (ESCALATED, Some(role)) => format!("Escalated to the {role}"),
            _ => "Reminder".to_owned(),
        };
        let work = self.records.chased.get(&id).map(|it| self.of_work(it));
        format!("{why}: {}", work.as_deref().unwrap_or("A task that you may not read"))
    }

    fn of_work(&self, task: &Task) -> String {
        if let Some(words) = typed(task) {
            return words;
        }
        let mut title = instruction(self.policy, task);
        let mut notes = Vec::from_iter(self.request(task).map(|it| self.name(it)));
        let sitting = task.sitting_id.and_then(|id| self.records.sittings.get(&id));
        let comment = sitting.and_then(|it| self.records.comments.get(&it.id));
        if let Some((sitting, comment)) = sitting.zip(comment).filter(|_| is_taken_back(task)) {
            let day = self.day(sitting.held_on);
            return format!(
                "Change the minutes of {day}, and send them to the chair again. The chair says: {comment}"
            );
        }
        // The title marks a withdrawn or corrected text, so that it is not mistaken for the one that was filed earlier.
        if task.details.withdrawn_decision_id.is_some() && files_decision(&task.details) {
            notes.insert(0, "now withdrawn".to_owned());
        } else if task.case_id.is_some() && task.details.revision > Some(1) {
            notes.insert(0, "corrected".to_owned());
        }
        match sitting {
            Some(sitting) if ON_MINUTES.contains(&task.code.as_str()) => {
                title = format!("{title} of {}", self.day(sitting.held_on));
                let needs_panel = notes.is_empty() && self.policy.rulebook.panels.len() > 1;
                notes.extend(needs_panel.then(|| self.name(sitting.panel.as_str())));
            }
            Some(sitting) => notes.push(format!("panel of {}", self.day(sitting.held_on))),
            None => notes.extend(self.time(task)),
        }
        notes.extend(self.party(task));
        if notes.is_empty() { title } else { format!("{title} ({})", notes.join(", ")) }
    }

    /// The type of request that a task is about.
    fn request(&self, task: &Task) -> Option<String> {
        match task.booking_id {
            Some(id) => self.records.requests.get(&id).cloned(),
            None => self.decision(task)?.details.request_type.clone().map(String::from),
        }
    }

    fn decision(&self, task: &Task) -> Option<&Decision> {
        self.records.decisions.get(&task.decision_id?)
    }

    /// The day of a decision outside panel, or the end of a duty's period.
    fn time(&self, task: &Task) -> Option<String> {
        if let Some(decision) = self.decision(task) {
            return Some(format!("decided on {}", self.day(decision.decided_on)));
        }
        Some(format!("by {}", self.day(task.details.period_to?)))
    }

    /// The recipient, the signing post, or the panel, system or person that has a fault.
    fn party(&self, task: &Task) -> Option<String> {
        match task.code.as_str() {
            _ if task.kind == FollowUpKind::Notice => Some(format!("to the {}", self.role(task)?)),
            code if FOR_EACH_POST.contains(&code) => Some(format!("as {}", self.role(task)?)),
            APPOINT_CHAIR | CASE_HIDDEN => Some(self.name(subject(task)?)),
            RESTORE_SYNC => Some(subject(task)?.replace('_', " ")),
            AGREE_APOLOGIES | CHECK_ATTENDANCE => {
                let people = people_of(task);
                let mut names = people.iter().map(|it| self.people.by_reference(it));
                let member = names.next()??;
                Some(match names.next().flatten() {
                    Some(other) => format!("from {member}, with {other} as substitute"),
                    None => format!("from {member}"),
                })
            }
            CORRECT_ADDRESS => {
                let key = subject(task)?;
                let by_id = || self.people.person(key.parse::<uuid::Uuid>().ok()?.into());
                self.people.by_reference(&key).or_else(by_id).map(str::to_owned)
            }
            _ => None,
        }
    }

    fn role(&self, task: &Task) -> Option<String> {
        task.responsible_role.as_ref().map(|it| self.name(it.as_str()))
    }

    fn name(&self, code: impl AsRef<str>) -> String {
        in_sentence(&label(self.policy, code.as_ref()))
    }

    fn day(&self, on: NaiveDate) -> String {
        on.format(if on.year() == self.today.year() { "%-d %B" } else { "%-d %B %Y" }).to_string()
    }
}

impl Records {
    async fn load(context: &CouncilContext, tasks: &[Task]) -> Result<Self, ServiceError> {
        let sittings = distinct(tasks.iter().filter_map(|it| it.sitting_id));
        let bookings = distinct(tasks.iter().filter_map(|it| it.booking_id));
        let outside = tasks.iter().filter(|it| it.booking_id.is_none());
        let decisions = distinct(outside.filter_map(|it| it.decision_id));
        let notices = tasks.iter().filter(|it| it.kind == FollowUpKind::Notice);
        let chased = distinct(notices.filter_map(|it| it.details.follow_up_id));
        let returned =
            distinct(tasks.iter().filter(|it| is_taken_back(it)).filter_map(|it| it.sitting_id));
        let read = context.work().shown(async move |conn, caller, seal| {
            let council = &caller.council;
            let mut all = Self::default();
            if !sittings.is_empty() {
                let found = sitting_list_by_ids(conn, council, &sittings).await?;
                all.sittings.extend(found.into_iter().map(|it| (it.id, it)));
            }
            if !returned.is_empty() {
                let found = revisions_of_sittings(conn, council, &returned).await?.into_iter();
                all.comments.extend(found.filter_map(|it| Some((it.sitting_id, it.comment?))));
            }
            let requests = booking_requests(conn, council, &bookings).await?;
            all.requests.extend(requests.into_iter().map(|(id, kind, _)| (id, kind)));
            if !decisions.is_empty() {
                let found = decision_list_by_ids(conn, council, &decisions).await?;
                all.decisions.extend(found.into_iter().map(|it| (it.id, it)));
            }
            if !chased.is_empty() {
                let found = task_list_by_ids(conn, council, &chased).await?;
                all.chased.extend(found.into_iter().map(|it| (it.id, it)));
            }
            all.requests.retain(|id, _| !seal.hides(id.untyped()));
            all.decisions.retain(|id, _| !seal.hides(id.untyped()));
            all.chased.retain(|id, _| !seal.hides(id.untyped()));
            Ok::<_, StoreError>(all)
        });
        read.await
    }
}

/// Whether a task is to rewrite minutes that the chair sent back.
/// Its title can quote the chair, because only people who may read that comment see the task.
fn is_taken_back(task: &Task) -> bool {
    MinutesStep::of(task) == Some(MinutesStep::Write)
        && task.is_open()
        && task.details.reopened_on.is_some()
}

/// The description that a person or a rule gave a task, for use as its title.
/// The server's own descriptions are too long for that.
fn typed(task: &Task) -> Option<String> {
    let details = &task.details;
    let is_of_rule = !task.clauses.is_empty()
        && task.case_id.is_some()
        && details.occasion_on.is_none()
        && ![MINUTES, APPROVE_MINUTES, RATIFY].contains(&task.code.as_str());
    let is_typed = details.set_by_panel == Some(true) || task.code == *OTHER_ACTION || is_of_rule;
    details.description.clone().filter(|it| is_typed && task.code != *it.as_str())
}

fn subject(task: &Task) -> Option<String> {
    match task.cause() {
        Cause::Subject(subject) => Some(subject),
        _ => None,
    }
}

/// The people whom the title of a task names. A member comes before their substitute.
fn people_of(task: &Task) -> Vec<String> {
    let substitute = apologies_of(task).and_then(|it| Some(it.substitute.clone()?.person_ref));
    match task.code.as_str() {
        CORRECT_ADDRESS | CHECK_ATTENDANCE => Vec::from_iter(subject(task)),
        AGREE_APOLOGIES => task.details.asked_by.clone().into_iter().chain(substitute).collect(),
        _ => Vec::new(),
    }
}

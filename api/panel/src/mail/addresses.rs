//! Gives the administrator a task when a message cannot be sent because an email address is missing or was refused.
//! Each person gets one task, however many messages wait for them.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_core::tasks::{A_WEEK, Closer, ComesBack, NO_LONGER_NEEDED, SERVER};
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Value, json};

use super::recipients::Recipient;
use super::state::MailState;
use crate::tasks::engine::{self, Lock};
use crate::tasks::record::{Cause, Task, TaskState, Verdict, WantedTask};
use crate::tasks::service::{Draft, Origin};
use crate::tasks::store::actions_with_code;

/// Code of the task.
pub const CORRECT_ADDRESS: &str = "correct_email_address";

/// Fields of the task's details: the person's reference, and the address that was refused.
const RECIPIENT: &str = "recipient";
const REFUSED: &str = "refusedAddress";

/// The tasks about addresses.
pub(super) struct AddressTasks {
    all: Vec<Task>,
    today: NaiveDate,
}

impl AddressTasks {
    pub(super) async fn load(context: &CouncilContext) -> Result<Self, ServiceError> {
        let list = context.work().list(async move |conn, caller| {
            actions_with_code(conn, &caller.council, CORRECT_ADDRESS).await
        });
        let all = list.await?.into_iter().collect();
        Ok(Self { all, today: context.services.today() })
    }

    /// Whether a person has an address that has not been refused. Completing the task asks for another attempt at once, and
    /// cancelling it after a week.
    pub(super) fn can_reach(&self, to: &Recipient) -> bool {
        let is_put_off = |task: &Task| {
            task.status == TaskState::Cancelled
                && !task.is_dropped()
                && task.changed_on().checked_add_days(A_WEEK) > Some(self.today)
        };
        let blocks = |task: &Task| {
            person_of(task).as_ref() == Some(&to.key)
                && task.details.other.get(REFUSED).and_then(Value::as_str) == to.email.as_deref()
                && (task.is_open() || is_put_off(task))
        };
        to.email.is_some() && !self.all.iter().any(blocks)
    }

    /// Keeps one task open for each person whose messages cannot be sent.
    /// The task ends when they can be reached, or have left.
    pub(super) async fn settle<'a>(
        &self,
        state: &MailState<'_>,
        waiting: impl Iterator<Item = &'a Recipient>,
    ) -> Result<(), ServiceError> {
        let each = waiting.unique_by(|to| &to.key);
        let wanted: Vec<WantedTask> =
            each.filter_map(|to| self.wanted(to, state.lacks_reference(to))).collect();
        let mut plan = engine::plan(self.all.iter().cloned(), state.context.services.now());
        plan.want(&wanted, |task| match state.person(person_of(task).as_ref()) {
            Some(to) => self
                .can_reach(to)
                .then(|| Verdict::Complete { on: self.today, by: SERVER.to_owned() }),
            None => Some(Verdict::cancel(NO_LONGER_NEEDED)),
        });
        engine::settle(state.context.work(), Lock::Mail, plan.changes()).await.map(drop)
    }

    /// Creates the task for an address that the mail server has just refused, even if a user has just completed such a task.
    pub(super) async fn refuse(
        self,
        context: &CouncilContext,
        to: &Recipient,
    ) -> Result<(), ServiceError> {
        let wanted = self.wanted(to, false).filter(|_| self.can_reach(to));
        let mut wanted = wanted.map(|it| it.returning(ComesBack::AtOnce));
        wanted.iter_mut().for_each(|it| it.updates_details = true);
        let mut plan = engine::plan(self.all, context.services.now());
        plan.want(wanted.as_slice(), |_| None);
        engine::settle(context.work(), Lock::Mail, plan.changes()).await.map(drop)
    }

    fn wanted(&self, to: &Recipient, lacks_reference: bool) -> Option<WantedTask> {
        let name = &to.name;
        let (operation, description) = match (to.id, &to.email) {
            (Some(_), Some(_)) => (
                "updatePerson",
                format!(
                    "Messages to the email address of {name} were refused. Correct the address. If it is right, complete this task to try again."
                ),
            ),
            (Some(_), None) => (
                "updatePerson",
                format!(
                    "{name} has no email address. Add it, and the messages that wait are sent."
                ),
            ),
            (None, _) if lacks_reference => (
                "updateMember",
                format!(
                    "Messages wait for {name}, whose appointment is not linked to a person. Change the appointment, and link it to a person who has an email address."
                ),
            ),
            (None, _) => (
                "createPerson",
                format!(
                    "Messages wait for {name}, who is not among the council's people. Add the person with an email address, and with the reference that their cases or appointments have."
                ),
            ),
        };
        let draft = Draft::own(CORRECT_ADDRESS, PANEL_ADMINISTRATOR, self.today)?;
        let mut draft = draft.saying(description).done_by(operation);
        let more =
            [(RECIPIENT, json!(to.key)), ("personId", json!(to.id)), (REFUSED, json!(to.email))];
        draft.details.other.extend(more.map(|(name, value)| (name.to_owned(), value)));
        let mut task = draft.wanted(Origin::default()).returning(ComesBack::AfterAWeek);
        task.ended_by = Some(Closer::Server);
        Some(task)
    }
}

fn person_of(task: &Task) -> Option<String> {
    match task.cause() {
        Cause::Subject(key) => Some(key),
        _ => None,
    }
}

//! The administrator's task to add or correct an address: one for each person, however many messages wait.

use chrono::{Days, NaiveDate};
use permanence_core::Code;
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_service::fact_sheet::local_day;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::{ALL_ROWS, CaseScope};
use serde_json::{Value, json};

use super::ignoring_collision;
use super::recipients::Recipient;
use super::state::State;
use super::unsent::cancel_unneeded;
use crate::follow_ups::completion::Completion;
use crate::follow_ups::record::{FollowUp, FollowUpFilter, FollowUpKind, FollowUpState};
use crate::follow_ups::service::{Draft, Origin, create_in_txn};
use crate::follow_ups::store::follow_up_list;

/// Code of the task.
pub const CORRECT_ADDRESS: &str = "correct_email_address";

/// Members of its details: the person's reference, and the address that was refused.
const RECIPIENT: &str = "recipient";
const REFUSED: &str = "refusedAddress";

/// A task that a user has closed comes back after this time.
const A_WEEK: Days = Days::new(7);

/// The open tasks, and those that a user has closed in the last week.
pub(super) struct Tasks {
    all: Vec<FollowUp>,
    today: NaiveDate,
}

fn detail<'a>(task: &'a FollowUp, name: &str) -> Option<&'a str> {
    task.details.get(name).and_then(Value::as_str)
}

impl Tasks {
    pub(super) async fn load(context: &CouncilContext) -> Result<Self, ServiceError> {
        let code = Code::new(CORRECT_ADDRESS).into_iter().collect();
        let filter = FollowUpFilter { code, ..FollowUpFilter::default() };
        let list = context.work().list(async move |conn, caller| {
            let (scope, kind) = (CaseScope::all(), FollowUpKind::Action);
            follow_up_list(conn, &caller.council, &scope, kind, &filter, (None, ALL_ROWS)).await
        });
        let (mut all, today) = (list.await?, context.services.today());
        let server = Some(context.caller.actor.id.as_str());
        all.retain(|task| {
            let by_user = match task.status {
                FollowUpState::Open => return true,
                FollowUpState::Completed => task.completed_by.as_deref() != server,
                FollowUpState::Cancelled => task.details().cancelled_by.is_some(),
            };
            by_user && local_day(task.updated_at).checked_add_days(A_WEEK) > Some(today)
        });
        Ok(Self { all, today })
    }

    fn of<'a>(&'a self, to: &'a Recipient) -> impl Iterator<Item = &'a FollowUp> {
        self.all.iter().filter(|task| detail(task, RECIPIENT) == Some(to.key.as_str()))
    }

    /// Whether a person has an address that has not been refused. Completing the task asks for another attempt.
    pub(super) fn can_reach(&self, to: &Recipient) -> bool {
        let blocks = |task: &FollowUp| {
            task.status != FollowUpState::Completed && detail(task, REFUSED) == to.email.as_deref()
        };
        to.email.is_some() && !self.of(to).any(blocks)
    }

    /// Ends the tasks that are done, and creates those for the people for whom a message waits.
    pub(super) async fn settle<'a>(
        &self,
        state: &State<'_>,
        waiting: impl Iterator<Item = &'a Recipient>,
    ) -> Result<(), ServiceError> {
        let (context, today) = (state.context, self.today);
        for task in self.all.iter().filter(|task| task.status == FollowUpState::Open) {
            let key = detail(task, RECIPIENT).map(str::to_owned);
            let task = task.clone();
            match state.person(key.as_ref()) {
                Some(to) if self.can_reach(to) => {
                    let write = context.work().write(async move |unit| {
                        Completion::default().store_in_txn(unit, task, today).await
                    });
                    ignoring_collision(write.await)?;
                }
                Some(_) => {}
                None => cancel_unneeded(context, task).await?,
            }
        }
        let mut seen: Vec<&Recipient> = Vec::new();
        for to in waiting {
            if !seen.contains(&to) && self.of(to).next().is_none() {
                seen.push(to);
                self.create(context, to, state.lacks_reference(to)).await?;
            }
        }
        Ok(())
    }

    pub(super) async fn create(
        &self,
        context: &CouncilContext,
        to: &Recipient,
        lacks_reference: bool,
    ) -> Result<(), ServiceError> {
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
                    "Messages wait for {name}, whose appointment is not linked to a person. With updateMember, set its personRef to the reference of a person who has an email address."
                ),
            ),
            (None, _) => (
                "createPerson",
                format!(
                    "Messages wait for {name}, who is not among the council's people. Add the person with an email address, and with the reference that their cases or appointments have."
                ),
            ),
        };
        let Some(draft) = Draft::own(CORRECT_ADDRESS, PANEL_ADMINISTRATOR, self.today) else {
            return Ok(());
        };
        let mut draft = draft.with(|details| {
            details.operation = Some(operation.to_owned());
            details.description = Some(Some(description));
        });
        let more =
            [(RECIPIENT, json!(to.key)), ("personId", json!(to.id)), (REFUSED, json!(to.email))];
        draft.details.extend(more.map(|(name, value)| (name.to_owned(), value)));
        let work = context.work();
        work.write(async move |unit| create_in_txn(unit, Origin::default(), vec![draft]).await)
            .await
            .map(drop)
    }
}

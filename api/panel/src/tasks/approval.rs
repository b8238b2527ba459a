//! Records the chair's approval on a task to write minutes.
//! The council's policy may allow their distribution only then, and may require that they are filed afterwards.
//! `minutes::sign_off` uses this when it approves minutes that are kept on this server.

use chrono::NaiveDate;
use permanence_core::Capability;
use permanence_core::contract::code::MINUTES;
use permanence_core::contract::fact;
use permanence_core::contract::record::RecordKind;
use permanence_core::facts::FactValue;
use permanence_core::rulebook::FiledDocument;
use permanence_service::{Admits, CouncilContext, ServiceError, Unit, current};
use permanence_store::ids::TaskId;

use super::engine::{add_in_txn, end_notices_in_txn};
use super::filing::{entry, required};
use super::judgement::{TaskDecision, insert, is_approved, known, load};
use super::minutes_steps::{MinutesProgress, MinutesStep};
use super::record::{FollowUpKind, Task, TaskState};
use super::service::{Draft, Origin};
use crate::posts::approver::ApprovalCheck;

/// Records the chair's approval of minutes, and creates the tasks that the policy requires after it.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the record is not minutes, was
/// cancelled or is already approved; [`ServiceError::Invalid`] for a date in the future or before the decision.
pub async fn approve(
    context: &CouncilContext,
    id: TaskId,
    admits: Admits,
    on: Option<NaiveDate>,
) -> Result<Task, ServiceError> {
    let minutes = current(Some(load(context, FollowUpKind::Record, id).await?), &admits)?;
    approvable(&minutes)?;
    let on = on.unwrap_or_else(|| context.services.today());
    let approval = Approval::of(context, minutes, on).await?;
    ApprovalCheck::of_task(&approval.minutes, on).check(context).await?;
    let mut of_children = Vec::new();
    if let Some(id) = approval.minutes.sitting_id.filter(|_| approval.minutes.case_id.is_none()) {
        let progress = context
            .read(async |conn, council| MinutesProgress::load(conn, council, id).await)
            .await?;
        for own in progress.of_children(MinutesStep::Write).filter(|it| approvable(it).is_ok()) {
            match load(context, own.kind, own.id).await {
                Err(ServiceError::NotFound) => {}
                seen => of_children.push(Approval::of(context, seen?, on).await?),
            }
        }
    }
    let write = context.work().write(async move |unit| {
        for own in of_children {
            own.store_in_txn(unit).await?;
        }
        approval.store_in_txn(unit).await
    });
    write.await
}

/// The approval of one task to write minutes, with the tasks that the policy requires after it.
#[derive(Debug, Clone)]
pub(crate) struct Approval {
    minutes: Task,
    on: NaiveDate,
    new: Vec<Draft>,
    /// The tasks to file the minutes, if they are kept in another system.
    filing: Vec<Draft>,
}

impl Approval {
    /// Asks the policy which tasks it requires with the approval of a record, but not without it.
    pub(crate) async fn of(
        context: &CouncilContext,
        minutes: Task,
        on: NaiveDate,
    ) -> Result<Self, ServiceError> {
        if on > context.services.today() {
            let message = "The date of the approval must not be in the future.";
            return Err(ServiceError::invalid("/approvedOn", "in_the_future", message));
        }
        let Some(TaskDecision { decision, tasks, facts: without }) =
            known(context, &minutes).await?
        else {
            return Ok(Self { minutes, on, new: Vec::new(), filing: Vec::new() });
        };
        if on < decision.decided_on {
            let message = "The date must not be before the date of the decision.";
            return Err(ServiceError::invalid("/approvedOn", "out_of_order", message));
        }
        let request = without.code(fact::REQUEST_TYPE).cloned();
        let held_on = without.date(fact::PANEL_DATE).unwrap_or(decision.decided_on);
        let (policy, mut with) = (context.policy(on)?, without.clone());
        insert(&mut with, fact::APPROVED_BY_CHAIR_ON, FactValue::Date(on));
        let answers = context.ask_each(Capability::FollowUp, on, vec![without, with]).await?;
        let [without, with] = answers.as_slice() else {
            return Err(ServiceError::PluginFailed("an answer is missing".into()));
        };
        let new = with.follow_ups.iter().filter(|one| {
            let kind = FollowUpKind::from(one.kind);
            !without.follow_ups.iter().any(|other| other.kind == one.kind && other.code == one.code)
                && !tasks.iter().any(|known| known.kind == kind && known.code == one.code)
        });
        let new = new.filter(|it| entry(policy, &it.code).is_none()).map(Draft::from).collect();
        let asked: Vec<Draft> = with.follow_ups.iter().map(Draft::from).collect();
        let mut filing =
            required(policy, FiledDocument::Minutes, &asked, request.as_ref(), held_on);
        filing.retain(|draft| tasks.iter().all(|known| known.code != draft.code));
        Ok(Self { minutes, on, new, filing })
    }

    /// Leaves out the filing tasks. For minutes on this server, `minutes::filing` creates them from the approved text.
    pub(crate) fn without_filing(self) -> Self {
        Self { filing: Vec::new(), ..self }
    }

    /// Stores the approval if the record has not changed since.
    pub(crate) async fn store_in_txn(mut self, unit: &mut Unit<'_>) -> Result<Task, ServiceError> {
        let on = self.on;
        self.minutes.details.approved_by_chair_on = Some(on);
        // Only the sitting's own task is completed here. The due work completes the task of each child.
        if self.minutes.case_id.is_none() && self.minutes.status == TaskState::Open {
            self.minutes.complete_by_record(RecordKind::MinutesApproval, on);
            end_notices_in_txn(unit, &self.minutes).await?;
        }
        let minutes = unit.update(self.minutes, None).await?;
        add_in_txn(unit, Origin::from(&minutes), [self.new, self.filing].concat()).await?;
        Ok(minutes)
    }
}

pub(crate) fn approvable(minutes: &Task) -> Result<(), ServiceError> {
    let reason = if minutes.code != *MINUTES {
        "Only minutes are approved by the chair."
    } else if minutes.status == TaskState::Cancelled {
        "These minutes are no longer needed."
    } else if is_approved(minutes) {
        "The chair has already approved these minutes."
    } else {
        return Ok(());
    };
    Err(ServiceError::Conflict(reason.into()))
}

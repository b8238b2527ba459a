//! Minutes of a sitting at which nothing was decided. Otherwise each decision has its own follow-up for them.

use chrono::Days;
use permanence_core::contract::code::MINUTES;
use permanence_core::contract::fact;
use permanence_core::contract::record::RecordKind;
use permanence_core::{Capability, Code};
use permanence_service::fact_sheet::FactSheet;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::SittingId;

use super::own_work;
use crate::follow_ups::cancellation::{cancel_in_txn, cancel_overdue_in_txn};
use crate::follow_ups::completion::complete_by_record;
use crate::follow_ups::record::{FollowUp, FollowUpKind, FollowUpState};
use crate::follow_ups::service::{Draft, Origin};
use crate::follow_ups::store::{follow_up_create_in_txn, follow_up_list_of_sittings};
use crate::minutes::store::minutes_list_of_sitting;
use crate::sittings::record::{Sitting, SittingFilter, SittingPage, SittingStatus};
use crate::sittings::store::{sitting_list, sitting_lock_in_txn};

/// Number of the latest sittings that are looked at, so that the work does not grow with the years.
const SITTINGS: i64 = 50;

/// Gives each past sitting without a decision the task of its minutes, if the policy requires them.
pub(super) async fn update_tasks(context: &CouncilContext) -> Result<(), ServiceError> {
    let today = context.services.today();
    let rules = &context.policy(today)?.rulebook.rules;
    if !Code::new(MINUTES).is_ok_and(|code| rules.iter().any(|rule| rule.can_create(&code))) {
        return Ok(());
    }
    let filter = SittingFilter {
        to: today.checked_sub_days(Days::new(1)),
        status: vec![SittingStatus::Held],
        ..SittingFilter::default()
    };
    let (sittings, known) = context
        .work()
        .list(async move |conn, caller| {
            let page = SittingPage { descending: true, after: None, limit: SITTINGS };
            let sittings = sitting_list(conn, &caller.council, &filter, page).await?;
            let ids: Vec<SittingId> = sittings.iter().map(|sitting| sitting.id).collect();
            let known = follow_up_list_of_sittings(conn, &caller.council, &ids, MINUTES).await?;
            Ok::<_, StoreError>((sittings, known))
        })
        .await?;
    for sitting in sittings {
        let own = || known.iter().filter(|one| one.sitting_id == Some(sitting.id) && counts(one));
        let of_sitting = own().find(|one| one.case_id.is_none());
        let written = match (of_sitting, own().any(|one| one.case_id.is_some())) {
            (None, false) => create(context, &sitting).await,
            (Some(task), true) if task.status == FollowUpState::Open => {
                cancel(context, task.clone()).await
            }
            _ => Ok(()),
        };
        match written {
            Ok(()) | Err(ServiceError::Stale | ServiceError::Busy(_)) => {}
            Err(other) => return Err(other),
        }
    }
    Ok(())
}

fn counts(one: &FollowUp) -> bool {
    one.kind == FollowUpKind::Record && one.status != FollowUpState::Cancelled
}

async fn create(context: &CouncilContext, sitting: &Sitting) -> Result<(), ServiceError> {
    let mut sheet = FactSheet::default();
    sheet.code(fact::PANEL, Some(&sitting.panel)).day(fact::PANEL_DATE, Some(sitting.held_on));
    let answer = context.ask(Capability::FollowUp, sitting.held_on, sheet.into_facts()).await?;
    let mut asked = answer.follow_ups.iter().map(Draft::from);
    let Some(draft) = asked.find(|one| one.kind == FollowUpKind::Record && one.code == *MINUTES)
    else {
        return Ok(());
    };
    let id = sitting.id;
    let work = own_work(context);
    work.write(async move |unit| {
        sitting_lock_in_txn(unit.tx, unit.council, id).await?;
        let known = follow_up_list_of_sittings(unit.tx, unit.council, &[id], MINUTES).await?;
        if known.iter().any(counts) {
            return Ok(());
        }
        let origin = Origin { sitting_id: Some(id), ..Origin::default() };
        let mut task = draft.into_follow_up(origin, unit.now);
        let revisions = minutes_list_of_sitting(unit.tx, unit.council, id).await?;
        if let Some(on) = revisions.iter().find_map(|minutes| minutes.approved_on) {
            task.set_details(|details| details.approved_by_chair_on = Some(on));
            complete_by_record(&mut task, RecordKind::MinutesApproval, on);
        }
        follow_up_create_in_txn(unit.tx, unit.council, std::slice::from_ref(&task)).await?;
        unit.audit(&task, None)
    })
    .await
}

/// A decision was recorded late, and has its own task.
async fn cancel(context: &CouncilContext, task: FollowUp) -> Result<(), ServiceError> {
    let work = own_work(context);
    work.write(async move |unit| {
        cancel_overdue_in_txn(unit, &task).await?;
        cancel_in_txn(unit, [task], "decision_recorded").await
    })
    .await
}

//! Notices about follow-ups that are overdue or have a reminder: one for each date.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::contract::code::MINUTES;
use permanence_core::contract::code::task::SUBMIT_PAPERS;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, FollowUpId};
use permanence_store::{CaseScope, Conn};
use serde_json::json;

use super::{Only, is_among};
use crate::duties::actions::is_duty;
use crate::follow_ups::record::{
    ABOUT_ACCESS, FollowUp, FollowUpFilter, FollowUpState, JobRun, OVERDUE, REMINDER, TASKS,
};
use crate::follow_ups::service::{Origin, notice_about};
use crate::follow_ups::siblings::once;
use crate::follow_ups::stand_ins::{MinutesOf, minutes_once, reviews_once};
use crate::follow_ups::store::{
    follow_up_list_of_booking, follow_up_list_of_kinds, follow_up_list_to_remind,
    task_create_in_txn,
};
use crate::follow_ups::store_job_runs::{job_run_claim_in_txn, job_runs_claimed};

/// Number of follow-ups read at a time.
const PAGE: i64 = 200;

/// Creates the notices that are due for follow-ups of these cases, bookings, sittings and decisions. Returns their number.
pub(super) async fn notify(
    context: &CouncilContext,
    (about, only): (&FollowUpFilter, Only<'_>),
    as_of: NaiveDate,
) -> Result<usize, ServiceError> {
    let mut made = 0;
    for kinds in about.read_together(&TASKS) {
        let mut after: Option<(NaiveDate, FollowUpId)> = None;
        loop {
            let filter = FollowUpFilter {
                case_id: about.case_id,
                booking_id: about.booking_id,
                sitting_id: about.sitting_id,
                decision_id: about.decision_id,
                overdue_on: Some(as_of),
                ..FollowUpFilter::default()
            };
            let (work, kinds) = (context.work(), kinds.to_vec());
            let (mut page, claimed) = work
                .list(async move |conn, caller| {
                    let council = &caller.council;
                    let rows = (after.as_ref(), PAGE);
                    let all = CaseScope::all();
                    let page =
                        follow_up_list_of_kinds(conn, council, &all, &kinds, &filter, rows).await?;
                    let subjects: Vec<String> = page.iter().map(subject).collect();
                    let claimed = job_runs_claimed(conn, council, OVERDUE, &subjects).await?;
                    Ok::<_, ServiceError>((page, claimed))
                })
                .await?;
            let full = i64::try_from(page.len()).is_ok_and(|count| count == PAGE);
            after = page.last().map(|last| (last.due_key, last.id));
            page.retain(|it| is_among(only, it.case_id));
            let claimed: BTreeSet<(String, NaiveDate)> = claimed.into_iter().collect();
            let all = super::own_work(context);
            let mut page = all
                .list(async move |conn, caller| {
                    let page = minutes_once(conn, caller, page, MinutesOf::Sitting).await?;
                    let page = reviews_once(conn, caller, page).await?;
                    once(conn, caller, page).await
                })
                .await?;
            // Papers have their own reminders. The work for one child does not know whether the sitting has a task for the minutes.
            page.retain(|it| {
                it.code != *SUBMIT_PAPERS && !(about.is_of_one_child() && it.code == *MINUTES)
            });
            // The action for the next period reminds of a duty. A notice about access would be hidden with its case.
            for late in page
                .into_iter()
                .filter(|it| !is_duty(it) && !ABOUT_ACCESS.contains(&it.code.as_str()))
            {
                if !claimed.contains(&(subject(&late), late.due_key)) {
                    made += usize::from(notify_once(context, late, OVERDUE, as_of).await?);
                }
            }
            if !full {
                break;
            }
        }
    }
    Ok(made + remind(context, (about, only), as_of).await?)
}

/// Creates the notices for the reminders that are due.
async fn remind(
    context: &CouncilContext,
    (about, only): (&FollowUpFilter, Only<'_>),
    as_of: NaiveDate,
) -> Result<usize, ServiceError> {
    let (mut made, mut after) = (0, None);
    loop {
        let (work, about) = (context.work(), about.clone());
        let (page, claimed) = work
            .list(async move |conn, caller| {
                let council = &caller.council;
                let page =
                    follow_up_list_to_remind(conn, council, &about, as_of, after, PAGE).await?;
                let subjects: Vec<String> = page.iter().map(subject).collect();
                let claimed = job_runs_claimed(conn, council, REMINDER, &subjects).await?;
                Ok::<_, ServiceError>((page, claimed))
            })
            .await?;
        let full = i64::try_from(page.len()).is_ok_and(|count| count == PAGE);
        after = page.last().map(|last| last.id);
        for follow_up in page.into_iter().filter(|it| is_among(only, it.case_id)) {
            let day = follow_up.remind_on.unwrap_or(as_of);
            if !claimed.contains(&(subject(&follow_up), day)) {
                made += usize::from(notify_once(context, follow_up, REMINDER, as_of).await?);
            }
        }
        if !full {
            return Ok(made);
        }
    }
}

/// Creates the notices that are due for the follow-ups of a booking.
pub(super) async fn notify_of_booking(
    context: &CouncilContext,
    id: BookingId,
) -> Result<(), ServiceError> {
    let (today, council) = (context.services.today(), &context.caller.council);
    let read = async |conn: &mut Conn| follow_up_list_of_booking(conn, council, id).await;
    let all = context.services.store.read(read).await?;
    let is_late = |one: &FollowUp| {
        let is_due = one.due_key < today || one.remind_on.is_some_and(|day| day <= today);
        TASKS.contains(&one.kind) && one.status == FollowUpState::Open && is_due
    };
    if !all.iter().any(is_late) {
        return Ok(());
    }
    let filter = FollowUpFilter { booking_id: Some(id), ..FollowUpFilter::default() };
    notify(context, (&filter, None), today).await.map(drop)
}

fn subject(late: &FollowUp) -> String {
    format!("{}:{}", late.kind.as_str(), late.id)
}

/// Creates the notice about a follow-up, unless another process has done so.
async fn notify_once(
    context: &CouncilContext,
    late: FollowUp,
    job: &'static str,
    as_of: NaiveDate,
) -> Result<bool, ServiceError> {
    let day = if job == REMINDER { late.remind_on } else { late.due_on };
    let (Some(due_on), Ok(code)) = (day, Code::new(job)) else {
        return Ok(false);
    };
    let work = super::own_work(context);
    let run = JobRun {
        job: job.into(),
        subject: subject(&late),
        due_on,
        as_of,
        ran_at: work.now,
        outcome: "done",
        details: json!({ "followUpId": late.id }),
    };
    let on = if job == REMINDER { Some(due_on) } else { due_on.succ_opt() };
    let draft = notice_about(&late, code, late.responsible_role.clone(), on, None);
    work.write(async move |unit| {
        if !job_run_claim_in_txn(unit.tx, unit.council, &run).await? {
            return Ok(false);
        }
        let mut notice = draft.into_follow_up(Origin::from(&late), unit.now);
        notice.assignee_id = late.assignee_id;
        task_create_in_txn(unit.tx, unit.council, std::slice::from_ref(&notice)).await?;
        unit.audit(&notice, None)?;
        Ok(true)
    })
    .await
}

//! Updates an agenda item after one of the forms that its hearing requires is submitted or changed.

use permanence_service::{CouncilContext, ServiceError};
use permanence_store::{ALL_ROWS, CaseScope};

use super::record::FormSubmission;
use crate::bookings::item_forms::is_for;
use crate::bookings::lists::dated;
use crate::bookings::record::BookingFilter;
use crate::bookings::store::booking_list;
use crate::minutes::changes::follow_records;
use crate::tasks::engine::of_booking_in_txn;
use crate::tasks::record::{Plan, Verdict};

/// Completes the task to fill in the form, and asks for a correction of approved minutes that show other answers.
pub(super) async fn follow(
    context: &CouncilContext,
    form: &FormSubmission,
) -> Result<(), ServiceError> {
    let today = context.services.today();
    let known = context.policy(today)?.rulebook.forms.iter().find(|it| it.code == form.form);
    let request_type = known.map(|it| it.requests.clone()).unwrap_or_default();
    if request_type.is_empty() || form.case_id.is_none() {
        return Ok(());
    }
    let filter = BookingFilter { case_id: form.case_id, request_type, ..BookingFilter::default() };
    let read = context.read(async |conn, council| {
        let all = booking_list(conn, council, &CaseScope::all(), &filter, None, ALL_ROWS).await?;
        dated(conn, council, all).await
    });
    for one in read.await?.into_iter().filter(|it| is_for(form, &it.booking, it.held_on)) {
        let (id, code, by) = (one.booking.id, form.form.clone(), context.caller.actor.id.clone());
        let complete = move |plan: &mut Plan| {
            plan.judge(|task, _| {
                let is_its = task.details.form_code.as_ref() == Some(&code);
                is_its.then(|| Verdict::Complete { on: today, by: by.clone() })
            });
        };
        context.work().write(async move |unit| of_booking_in_txn(unit, id, complete).await).await?;
        follow_records(context, one.booking.sitting_id).await;
    }
    Ok(())
}

//! The forms that the hearing of a request needs.

use chrono::NaiveDate;
use permanence_core::code::camel;
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_core::contract::code::task::FILL_IN_FORM;
use permanence_core::contract::fact;
use permanence_core::contract::record::day;
use permanence_core::rulebook::{Form, Policy};
use permanence_core::{Code, CouncilCode};
use permanence_service::fact_sheet::local_day;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::{ALL_ROWS, CaseScope, Conn, StoreError};

use super::record::{FormFilter, FormSubmission, FormsAbout};
use super::store::form_submission_list;
use crate::bookings::lists::dated;
use crate::bookings::record::{Booking, BookingFilter};
use crate::bookings::store::booking_list;
use crate::follow_ups::corrections::due_after;
use crate::follow_ups::engine::of_booking_in_txn;
use crate::follow_ups::record::{FollowUpKind, Plan, Verdict};
use crate::follow_ups::service::Draft;
use crate::minutes::changes::follow_records;

pub(crate) fn needed<'a>(policy: &'a Policy, request: &'a Code) -> impl Iterator<Item = &'a Form> {
    policy.rulebook.forms.iter().filter(move |it| it.requests.contains(request))
}

/// The latest submission of each such form for a booking that is heard on this day.
pub(crate) async fn filled_in(
    conn: &mut Conn,
    council: &CouncilCode,
    policy: &Policy,
    booking: &Booking,
    held_on: NaiveDate,
) -> Result<Vec<FormSubmission>, StoreError> {
    let forms: Vec<Code> =
        needed(policy, &booking.request_type).map(|it| it.code.clone()).collect();
    if forms.is_empty() {
        return Ok(Vec::new());
    }
    let (about, filter) =
        (FormsAbout::Case(booking.case_id), FormFilter { forms, booking_id: None });
    let all = form_submission_list(conn, council, &about, &filter, None, ALL_ROWS).await?;
    let latest =
        |code: &Code| all.iter().rfind(|it| it.form == *code && is_for(it, booking, held_on));
    Ok(filter.forms.iter().filter_map(latest).cloned().collect())
}

/// A form that names no booking is for the hearing on the day that it names, or on which it was submitted.
fn is_for(form: &FormSubmission, booking: &Booking, held_on: NaiveDate) -> bool {
    let named = form.content.get(&camel(fact::PANEL_DATE)).and_then(day);
    form.booking_id.map_or_else(
        || named.unwrap_or(local_day(form.created_at)) == held_on,
        |id| id == booking.id,
    )
}

/// The tasks to fill in those that a booking lacks when it is decided.
pub(crate) async fn to_fill_in(
    context: &CouncilContext,
    booking: &Booking,
    held_on: NaiveDate,
) -> Result<Vec<Draft>, ServiceError> {
    let policy = context.policy(held_on)?;
    if needed(policy, &booking.request_type).next().is_none() {
        return Ok(Vec::new());
    }
    let read = context
        .read(async |conn, council| filled_in(conn, council, policy, booking, held_on).await);
    let filled = read.await?;
    let draft = |form: &Form| {
        let own = Draft::own(FILL_IN_FORM, PANEL_ADMINISTRATOR, due_after(held_on))?;
        let draft = Draft { kind: FollowUpKind::Record, clauses: form.clauses.clone(), ..own };
        Some(draft.done_by("submitForm").with(|it| it.form_code = Some(form.code.clone())))
    };
    let lacking = needed(policy, &booking.request_type)
        .filter(|it| filled.iter().all(|one| one.form != it.code));
    Ok(lacking.filter_map(draft).collect())
}

/// After a form is stored: completes the task for it, and compares it with approved minutes.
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

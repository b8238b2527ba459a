//! The forms that a policy requires when a type of request is heard: which they are, which are filled in, and the tasks for the missing ones.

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
use permanence_store::{ALL_ROWS, Conn, StoreError};

use super::record::Booking;
use crate::forms::record::{FormFilter, FormSubmission, FormsAbout};
use crate::forms::store::form_submission_list;
use crate::tasks::corrections::due_after;
use crate::tasks::record::FollowUpKind;
use crate::tasks::service::Draft;

/// The forms that the policy requires for a type of request.
pub(crate) fn needed<'a>(policy: &'a Policy, request: &'a Code) -> impl Iterator<Item = &'a Form> {
    policy.rulebook.forms.iter().filter(move |it| it.requests.contains(request))
}

/// The latest submission of each required form for a booking that is heard on `held_on`.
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

/// Whether a submitted form belongs to a booking.
/// A form that names no booking belongs to the hearing on its panel date, or else on the day of its submission.
pub(crate) fn is_for(form: &FormSubmission, booking: &Booking, held_on: NaiveDate) -> bool {
    let named = form.content.get(&camel(fact::PANEL_DATE)).and_then(day);
    form.booking_id.map_or_else(
        || named.unwrap_or(local_day(form.created_at)) == held_on,
        |id| id == booking.id,
    )
}

/// A task for each required form that is still missing when the booking is decided.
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

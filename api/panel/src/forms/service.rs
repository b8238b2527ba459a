//! Submitted forms and their check against the council's policy.

use chrono::{DateTime, Utc};
use permanence_cases::care_events::service::case_of;
use permanence_cases::facts::child::{Child, child_load};
use permanence_cases::if_unusual::IfUnusual;
use permanence_cases::merged::unmerged_in_txn;
use permanence_cases::protections::service::log_changes;
use permanence_cases::retention::sealing::seal_changed;
use permanence_cases::store::case_get;
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::Code;
use permanence_core::calendar::london;
use permanence_core::code::camel;
use permanence_core::contract::fact::ADOPTION_ORDER_ON;
use permanence_core::rejection::with_choices;
use permanence_core::rulebook::{About, Form, Policy};
use permanence_host::plugins::What;
use permanence_service::merge_patch::merged;
use permanence_service::schema_check::fits;
use permanence_service::{
    Admits, Caller, CouncilContext, Creation, Idempotent, ServiceError, audited, current,
};
use permanence_store::Conn;
use permanence_store::ids::{BookingId, CaseId, FormSubmissionId};
use serde_json::{Map, Value};

use super::check::{FormCheck, check, without_form};
use super::record::{FormFilter, FormSubmission, FormsAbout};
use super::signatures::{check_signatures, remove_outdated};
use super::store::{form_submission_get, form_submission_list, form_submission_note_repeat_in_txn};
use super::{days, of_item};
use crate::bookings::record::Booking;
use crate::bookings::store::booking_get;

#[derive(Debug, Clone, PartialEq)]
pub struct NewForm {
    pub form: Code,
    /// The related case; `None` for a form about the council.
    pub case_id: Option<CaseId>,
    pub booking_id: Option<BookingId>,
    pub content: Map<String, Value>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct FormChange {
    /// Changes to the content, as a merge patch.
    pub content: Map<String, Value>,
    /// The new booking, if it changes.
    pub booking_id: Option<Option<BookingId>>,
    /// Reason for the change, for the history.
    pub why: Option<String>,
}

/// A submitted form with the result of its policy check.
#[derive(Debug, Clone)]
pub struct CheckedForm {
    pub submission: FormSubmission,
    /// Result of the policy check on the day of the last change.
    pub check: FormCheck,
    /// Warnings about the dates that this request has set.
    pub warnings: Vec<RecordWarning>,
}

/// Submits a form.
///
/// # Errors
///
/// [`ServiceError::NotFound`] if the case is outside the caller's scope, [`ServiceError::Invalid`] with a pointer for each schema
/// violation.
pub async fn submit(
    context: &CouncilContext,
    new: NewForm,
    ask: IfUnusual,
    once: Idempotent<CheckedForm>,
) -> Result<Creation<CheckedForm>, ServiceError> {
    let work = context.work();
    let planned = plan(context, new, work.now).await;
    let planned = planned.and_then(|it| ask.check(&it.warnings).map(|()| it));
    let adopted = planned.as_ref().ok().and_then(|it| adopted_case(&it.submission));
    let submitted = planned.as_ref().ok().map(|it| it.submission.clone());
    let created = work.create(once, async move |unit| {
        let checked = planned?;
        if let Some(case_id) = checked.submission.case_id {
            unmerged_in_txn(unit, case_id).await?;
        }
        unit.create(&checked.submission, None).await?;
        form_submission_note_repeat_in_txn(unit.tx, unit.council, &checked.submission).await?;
        if let Some(case_id) = adopted {
            seal_changed(unit, case_id).await?;
        }
        Ok(checked)
    });
    let created = created.await?;
    if adopted.is_some() {
        log_changes(&context.services, &context.caller.council).await;
    }
    if let Some(form) = submitted {
        Box::pin(of_item::follow(context, &form)).await?;
    }
    Ok(created)
}

/// The case of a form that states an adoption order.
fn adopted_case(form: &FormSubmission) -> Option<CaseId> {
    form.case_id.filter(|_| form.content.get(&camel(ADOPTION_ORDER_ON)).is_some())
}

async fn plan(
    context: &CouncilContext,
    new: NewForm,
    now: DateTime<Utc>,
) -> Result<CheckedForm, ServiceError> {
    let (child, booking) = child_and_booking(context, new.case_id, new.booking_id).await?;
    let policy = context.policy(context.services.today())?;
    let form = form_of(policy, &new.form).ok_or_else(|| {
        let forms = policy.rulebook.forms.iter().map(|it| &it.code);
        let message = with_choices("The council's policy has no form with this code.", forms);
        ServiceError::invalid("/form", "unknown_code", message)
    })?;
    match (form.about, new.case_id) {
        (About::Case, None) => {
            let message = "This form is about a case: submit it on the case.";
            return Err(ServiceError::invalid("/form", "wrong_subject", message));
        }
        (About::Council, Some(_)) => {
            let message =
                "This form is about the council: submit it on the council, not on a case.";
            return Err(ServiceError::invalid("/form", "wrong_subject", message));
        }
        (About::Case, Some(_)) | (About::Council, None) => {}
    }
    fits(context, policy, What::Form, &form.code, &new.content)?;
    let case = child.as_ref().map(|it| &it.case);
    check_signatures(context, case, &Map::new(), &new.content).await?;
    let submission = FormSubmission {
        id: FormSubmissionId::generate(),
        form: new.form,
        case_id: new.case_id,
        booking_id: new.booking_id,
        content: new.content,
        submitted_by: context.caller.actor.id.clone(),
        judged_by: context.judged_by(policy),
        version: 1,
        created_at: now,
        updated_at: now,
    };
    let warnings = warnings(context, child.as_ref(), &Map::new(), &submission)?;
    Ok(CheckedForm {
        warnings,
        ..judged(context, submission, child.as_ref(), booking.as_ref()).await?
    })
}

fn warnings(
    context: &CouncilContext,
    child: Option<&Child>,
    before: &Map<String, Value>,
    form: &FormSubmission,
) -> Result<Vec<RecordWarning>, ServiceError> {
    let today = context.services.today();
    let policy = context.policy(today)?;
    Ok(child.map(|child| days::warnings(policy, child, before, form, today)).unwrap_or_default())
}

pub async fn get(
    context: &CouncilContext,
    id: FormSubmissionId,
) -> Result<CheckedForm, ServiceError> {
    let submission = find(context, id).await?;
    let (child, booking) =
        child_and_booking(context, submission.case_id, submission.booking_id).await?;
    judged(context, submission, child.as_ref(), booking.as_ref()).await
}

/// Lists submitted forms. The second value is the position of the next page, if there is one.
pub async fn list(
    context: &CouncilContext,
    case_id: Option<CaseId>,
    filter: FormFilter,
    after: Option<FormSubmissionId>,
    limit: u16,
) -> Result<(Vec<FormSubmission>, Option<FormSubmissionId>), ServiceError> {
    let asking = &context.caller;
    let about = match case_id {
        Some(case_id) => FormsAbout::Case(case_id),
        None => FormsAbout::Council(
            (!asking.scope.all && !context.caller.access.is_appointed_chair())
                .then(|| asking.actor.id.clone()),
        ),
    };
    let key = |submission: &FormSubmission| submission.id;
    let page = context.work().page(limit, key, async move |conn, caller, rows| {
        if let Some(case_id) = case_id {
            case_of(conn, caller, case_id).await?;
        }
        let found = form_submission_list(conn, &caller.council, &about, &filter, after, rows);
        Ok::<_, ServiceError>(found.await?)
    });
    page.await
}

/// Updates a submitted form; the result must match the schema in force today.
///
/// # Errors
///
/// [`ServiceError::NotFound`], [`ServiceError::Stale`], [`ServiceError::Invalid`], and [`ServiceError::Conflict`] if the policy
/// in force today no longer has the form.
pub async fn update(
    context: &CouncilContext,
    id: FormSubmissionId,
    admits: Admits,
    change: FormChange,
    ask: IfUnusual,
) -> Result<CheckedForm, ServiceError> {
    let before = current(Some(find(context, id).await?), &admits)?;
    let work = context.work();
    let policy = context.policy(context.services.today())?;
    let form = form_of(policy, &before.form).ok_or_else(|| {
        ServiceError::Conflict("The council's current policy no longer has this form.".into())
    })?;
    let mut after = before.clone();
    after.content = merged(after.content, change.content);
    after.booking_id = change.booking_id.unwrap_or(after.booking_id);
    let (child, booking) = child_and_booking(context, after.case_id, after.booking_id).await?;
    let case = child.as_ref().map(|it| &it.case);
    remove_outdated(context, case, &before.content, &mut after.content).await?;
    fits(context, policy, What::Form, &form.code, &after.content)?;
    check_signatures(context, case, &before.content, &after.content).await?;
    if after == before {
        return judged(context, before, child.as_ref(), booking.as_ref()).await;
    }
    let warnings = warnings(context, child.as_ref(), &before.content, &after)?;
    ask.check(&warnings)?;
    let child = child.map(|child| without_form(child, &before));
    after.judged_by = context.judged_by(policy);
    after.updated_at = work.now;
    let CheckedForm { submission, check, .. } =
        judged(context, after, child.as_ref(), booking.as_ref()).await?;
    let why = change.why;
    let adopted = adopted_case(&submission);
    let stored = work.write(async move |unit| {
        let submission = unit.update(submission, why).await?;
        if let Some(case_id) = adopted {
            seal_changed(unit, case_id).await?;
        }
        Ok(submission)
    });
    let submission = stored.await?;
    if adopted.is_some() {
        log_changes(&context.services, &context.caller.council).await;
    }
    Box::pin(of_item::follow(context, &submission)).await?;
    Ok(CheckedForm { submission, check, warnings })
}

fn form_of<'a>(policy: &'a Policy, code: &Code) -> Option<&'a Form> {
    policy.rulebook.forms.iter().find(|form| form.code == *code)
}

/// Loads a form that the caller may see. A form about a case needs access to that case.
/// A form about the council is visible to its author, to chairs, and to callers who see all cases.
async fn find(
    context: &CouncilContext,
    id: FormSubmissionId,
) -> Result<FormSubmission, ServiceError> {
    let Caller { council, scope, actor, .. } = &context.caller;
    let read = async |conn: &mut Conn| {
        let found = form_submission_get(conn, council, id).await?.ok_or(ServiceError::NotFound)?;
        let seen = match found.case_id {
            Some(case_id) => case_get(conn, council, scope, case_id).await?.is_some(),
            None => {
                scope.all
                    || context.caller.access.is_appointed_chair()
                    || found.submitted_by == actor.id
            }
        };
        if seen { Ok(found) } else { Err(ServiceError::NotFound) }
    };
    context.services.store.read(read).await
}

/// Loads the child and the booking of a form.
async fn child_and_booking(
    context: &CouncilContext,
    case_id: Option<CaseId>,
    booking_id: Option<BookingId>,
) -> Result<(Option<Child>, Option<Booking>), ServiceError> {
    let caller = &context.caller;
    let read = async |conn: &mut Conn| {
        let child = match case_id {
            Some(id) => child_load(conn, &caller.council, &caller.scope, id).await?,
            None => None,
        };
        let booking = match booking_id {
            Some(id) => booking_get(conn, &caller.council, id).await?,
            None => None,
        };
        Ok::<_, ServiceError>((child, booking))
    };
    let (child, booking) = context.services.store.read(read).await?;
    if case_id.is_some() && child.is_none() {
        return Err(ServiceError::NotFound);
    }
    let booking = booking.filter(|booking| Some(booking.case_id) == case_id);
    if booking_id.is_some() && booking.is_none() {
        let message = "The case has no booking with this id.";
        return Err(ServiceError::invalid("/bookingId", "not_found", message));
    }
    Ok((child, booking))
}

/// Checks a form against the policy as of the day of its last change.
async fn judged(
    context: &CouncilContext,
    submission: FormSubmission,
    child: Option<&Child>,
    booking: Option<&Booking>,
) -> Result<CheckedForm, ServiceError> {
    let as_of = london::local(submission.updated_at).date();
    let check = check(context, &submission, child, booking, as_of).await?;
    Ok(CheckedForm { submission, check, warnings: Vec::new() })
}

audited!(FormSubmission as FORM_SUBMISSION, case_id);

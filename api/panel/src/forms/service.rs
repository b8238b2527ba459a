//! Submitted forms and their check against the council's policy.

use permanence_cases::child::{Child, child_load};
use permanence_core::Code;
use permanence_core::calendar::london;
use permanence_core::rulebook::{About, Form, Policy};
use permanence_host::plugins::What;
use permanence_service::merge_patch::merged;
use permanence_service::pages::{one_more, page};
use permanence_service::schema_check::fits;
use permanence_service::{
    Admits, Audited, Caller, CouncilContext, Creation, Idempotent, ServiceError, Subject,
};
use permanence_store::ids::{BookingId, CaseId, FormSubmissionId};
use permanence_store::{Conn, Tx};
use serde_json::{Map, Value};

use super::check::{FormCheck, check};
use super::record::{FormFilter, FormSubmission, FormsAbout};
use super::store::{
    form_submission_create_in_txn, form_submission_get, form_submission_list,
    form_submission_update_in_txn,
};
use crate::bookings::record::Booking;
use crate::bookings::store::booking_get;

/// A form to submit.
#[derive(Debug, Clone, PartialEq)]
pub struct NewForm {
    /// Code of the form.
    pub form: Code,
    /// The related case; `None` for a form about the council.
    pub case_id: Option<CaseId>,
    /// The related booking.
    pub booking_id: Option<BookingId>,
    /// Content of the form.
    pub content: Map<String, Value>,
}

/// A change to a submitted form.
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
#[derive(Debug, Clone, PartialEq)]
pub struct CheckedForm {
    /// The form.
    pub submission: FormSubmission,
    /// Result of the policy check on the day of the last change.
    pub check: FormCheck,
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
    once: Idempotent<CheckedForm>,
) -> Result<Creation<CheckedForm>, ServiceError> {
    let now = context.services.now();
    let planned = plan(context, new).await;
    let caller = context.caller.clone();
    let work = async move |tx: &mut Tx| {
        once.run_in_txn(tx, now, async |tx| {
            let checked = planned?;
            let submission = &checked.submission;
            form_submission_create_in_txn(tx, &caller.council, submission).await?;
            caller.record(tx, now, submission, None)?;
            Ok(checked)
        })
        .await
    };
    context.services.store.write(work).await
}

async fn plan(context: &CouncilContext, new: NewForm) -> Result<CheckedForm, ServiceError> {
    let (now, today) = (context.services.now(), context.services.today());
    let (child, booking) = around(context, new.case_id, new.booking_id).await?;
    let policy = context.policy(today)?;
    let form = form_of(policy, &new.form).ok_or_else(|| {
        let message = "The council's policy has no form with this code.";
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
    judged(context, submission, child.as_ref(), booking.as_ref()).await
}

/// Returns a submitted form.
///
/// # Errors
///
/// [`ServiceError::NotFound`] if the form or its case is outside the caller's scope.
pub async fn get(
    context: &CouncilContext,
    id: FormSubmissionId,
) -> Result<CheckedForm, ServiceError> {
    let submission = find(context, id).await?;
    let (child, booking) = around(context, submission.case_id, submission.booking_id).await?;
    judged(context, submission, child.as_ref(), booking.as_ref()).await
}

/// Lists submitted forms. The second value is the position of the next page, if there is one.
///
/// # Errors
///
/// [`ServiceError::NotFound`] if the case is outside the caller's scope.
pub async fn list(
    context: &CouncilContext,
    case_id: Option<CaseId>,
    filter: FormFilter,
    after: Option<FormSubmissionId>,
    limit: u16,
) -> Result<(Vec<FormSubmission>, Option<FormSubmissionId>), ServiceError> {
    let asking = context.caller.clone();
    let about = match case_id {
        Some(case_id) => FormsAbout::Case(case_id),
        None => FormsAbout::Council((!asking.scope.all).then(|| asking.actor.id.clone())),
    };
    let found = context
        .services
        .store
        .list(async move |conn: &mut Conn| {
            if let Some(case_id) = case_id {
                permanence_cases::care_events::service::case_of(conn, &asking, case_id).await?;
            }
            let (council, rows) = (&asking.council, one_more(limit));
            let found = form_submission_list(conn, council, &about, &filter, after, rows).await?;
            Ok::<_, ServiceError>(found)
        })
        .await?;
    Ok(page(found, limit, |submission| submission.id))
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
) -> Result<CheckedForm, ServiceError> {
    let before = find(context, id).await?;
    if !admits(before.version) {
        return Err(ServiceError::Stale);
    }
    let now = context.services.now();
    let policy = context.policy(context.services.today())?;
    let form = form_of(policy, &before.form).ok_or_else(|| {
        ServiceError::Conflict("The council's current policy no longer has this form.".into())
    })?;
    let mut after = before.clone();
    after.content = merged(after.content, change.content);
    if let Some(booking_id) = change.booking_id {
        after.booking_id = booking_id;
    }
    let (child, booking) = around(context, after.case_id, after.booking_id).await?;
    fits(context, policy, What::Form, &form.code, &after.content)?;
    if after == before {
        return judged(context, before, child.as_ref(), booking.as_ref()).await;
    }
    after.judged_by = context.judged_by(policy);
    after.updated_at = now;
    let checked = judged(context, after, child.as_ref(), booking.as_ref()).await?;
    let caller = context.caller.clone();
    let work = async move |tx: &mut Tx| {
        let submission =
            form_submission_update_in_txn(tx, &caller.council, checked.submission.clone())
                .await?
                .ok_or(ServiceError::Stale)?;
        caller.record(tx, now, &submission, change.why)?;
        Ok::<_, ServiceError>(CheckedForm { submission, ..checked })
    };
    context.services.store.write(work).await
}

fn form_of<'a>(policy: &'a Policy, code: &Code) -> Option<&'a Form> {
    policy.rulebook.forms.iter().find(|form| form.code == *code)
}

async fn find(
    context: &CouncilContext,
    id: FormSubmissionId,
) -> Result<FormSubmission, ServiceError> {
    let caller = &context.caller;
    let found = context
        .services
        .store
        .read(async |conn: &mut Conn| {
            let Some(submission) = form_submission_get(conn, &caller.council, id).await? else {
                return Ok(None);
            };
            Ok::<_, ServiceError>(visible(conn, caller, &submission).await?.then_some(submission))
        })
        .await?;
    found.ok_or(ServiceError::NotFound)
}

/// A form about a case is visible to callers who can see the case; a form about the council to callers who can see all cases, and
/// to its author.
async fn visible(
    conn: &mut Conn,
    caller: &Caller,
    submission: &FormSubmission,
) -> Result<bool, ServiceError> {
    match submission.case_id {
        Some(case_id) => {
            let case =
                permanence_cases::store::case_get(conn, &caller.council, &caller.scope, case_id)
                    .await?;
            Ok(case.is_some())
        }
        None => Ok(caller.scope.all || submission.submitted_by == caller.actor.id),
    }
}

/// Loads the child and the booking of a form.
async fn around(
    context: &CouncilContext,
    case_id: Option<CaseId>,
    booking_id: Option<BookingId>,
) -> Result<(Option<Child>, Option<Booking>), ServiceError> {
    let caller = &context.caller;
    let (child, booking) = context
        .services
        .store
        .read(async |conn: &mut Conn| {
            let child = match case_id {
                Some(id) => child_load(conn, &caller.council, &caller.scope, id).await?,
                None => None,
            };
            let booking = match booking_id {
                Some(id) => booking_get(conn, &caller.council, id).await?,
                None => None,
            };
            Ok::<_, ServiceError>((child, booking))
        })
        .await?;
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
    Ok(CheckedForm { submission, check })
}

impl Audited for FormSubmission {
    fn subject(&self) -> Subject {
        Subject {
            kind: "form_submission",
            id: self.id.untyped(),
            version: self.version,
            case_id: self.case_id,
        }
    }
}

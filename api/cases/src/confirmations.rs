//! Lets a manager confirm that a child's unusual records are right, which removes the question about them from the
//! weekly list. `facts/confirmed.rs` decides how long a confirmation applies.

use permanence_core::care::Doubt;
use permanence_core::case::Confirmation;
use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use crate::facts::child::child_of;
use crate::imported::{confirmation, details_of};
use crate::record::{Case, CaseStatus};
use crate::service::change;

/// Confirms the records of a question as they are today. For an end of care, that also closes the case.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Invalid`] if the child has no such question, or it is about missing data.
pub(crate) async fn confirm(
    context: &CouncilContext,
    id: CaseId,
    code: &str,
    reason: String,
) -> Result<Case, ServiceError> {
    let (child, today) = (child_of(context, id).await?, context.services.today());
    let doubt = confirmable(code)?;
    let sheet = child.open_work(context.policy(today)?.dictionary(), today)?;
    let new = sheet.confirmation_of(doubt);
    if !sheet.doubts(sheet.care(today)).contains(&doubt) {
        // A repeated request changes nothing.
        if confirmation(&child.details, doubt).is_some_and(|it| sheet.is_covered_by(it)) {
            return Ok(child.case);
        }
        let message = "The child has no open question with this code.";
        return Err(ServiceError::invalid("/code", "no_such_finding", message));
    }
    if new.digests.is_empty() {
        let message =
            "A source has the child in care after this end. Correct the source that is wrong.";
        return Err(ServiceError::invalid("/code", "not_allowed", message));
    }
    store(context, id, doubt, Some(new), reason).await
}

/// Takes a confirmation back, so that the question is asked again. A closed case stays closed.
pub(crate) async fn withdraw(
    context: &CouncilContext,
    id: CaseId,
    code: &str,
    reason: String,
) -> Result<Case, ServiceError> {
    store(context, id, confirmable(code)?, None, reason).await
}

fn confirmable(code: &str) -> Result<Doubt, ServiceError> {
    Doubt::confirmable(code).ok_or_else(|| {
        let codes: Vec<&str> = Doubt::CONFIRMABLE.iter().map(|it| it.code()).collect();
        let message = format!(
            "Only these questions can be confirmed: {}. For any other, take the next step of its row.",
            codes.join(", ")
        );
        ServiceError::invalid("/code", "not_allowed", message)
    })
}

async fn store(
    context: &CouncilContext,
    id: CaseId,
    doubt: Doubt,
    new: Option<Confirmation>,
    reason: String,
) -> Result<Case, ServiceError> {
    if reason.trim().is_empty() {
        return Err(ServiceError::invalid("/reason", "required", "Say how you know."));
    }
    // The confirmation names the records that it covers, so a change of the case in the meantime does no harm.
    let any_version: Admits = std::sync::Arc::new(|_| true);
    let why = Some(reason.clone());
    change(&context.services, &context.caller, id, any_version, why, move |case| {
        let mut details = details_of(case)?;
        let is_replaced = |it: &Confirmation| {
            it.code == doubt.code() || (it.left_on.is_some() && doubt.is_about_recorded_end())
        };
        if new.is_none() && !details.confirmations.iter().any(is_replaced) {
            let message = "No question with this code has been confirmed.";
            return Err(ServiceError::invalid("/code", "not_found", message));
        }
        details.confirmations.retain(|it| !is_replaced(it));
        if let Some(of_end) = new.as_ref().filter(|it| it.left_on.is_some()) {
            case.status = CaseStatus::Closed;
            case.closed_on = case.closed_on.or(Some(of_end.on));
            case.closed_reason = Some(reason);
        }
        details.confirmations.extend(new);
        details.write(&mut case.details);
        Ok(())
    })
    .await
}

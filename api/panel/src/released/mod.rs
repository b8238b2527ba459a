//! Types and functions that the server no longer uses. Each is re-exported at its released path.

pub mod bookings;
pub mod bookings_record;
pub mod days;
pub mod minutes;
pub mod minutes_record;
pub mod papers;
pub mod people;
pub(crate) mod store;
pub mod store_bookings;

use chrono::NaiveDate;
use permanence_core::panel::Apology;
use permanence_core::{Code, CouncilCode};
use permanence_pages::Document;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, DecisionId, FollowUpId, LegalAdviceId};
use permanence_store::{StoreError, Tx};

use crate::decisions::record::Decision;
use crate::follow_ups::record::FollowUp;
use crate::follow_ups::store::task_create_in_txn;
use crate::legal_advice::record::LegalAdvice;
use crate::legal_advice::service::list_with_case;
use crate::letters::service::page_with_case;
use crate::sittings;
use crate::sittings::record::{Sitting, SittingFilter};

/// The role that chaired a sitting, or one of its sessions.
#[must_use]
pub fn chaired_by(sitting: &Sitting, session: Option<&Code>) -> Option<Code> {
    sitting.chaired_by(session)
}

#[must_use]
pub fn apologies(sitting: &Sitting) -> Vec<Apology> {
    sitting.apologies()
}

/// Returns the dates of a panel's scheduled sittings after a day, at most 50.
pub async fn days_after(
    context: &CouncilContext,
    panel: &Code,
    day: NaiveDate,
) -> Result<Vec<NaiveDate>, ServiceError> {
    let filter = SittingFilter::scheduled_after(day, Some(panel.clone()));
    let (sittings, _) = sittings::service::list(context, filter, false, None, 50).await?;
    let mut days: Vec<NaiveDate> = sittings.iter().map(|sitting| sitting.held_on).collect();
    // A panel can sit twice on one day.
    days.dedup();
    Ok(days)
}

/// Lists the legal advice on an item, with its privileged text. Also returns the cursor of the next page, if there is
/// one.
pub async fn list_legal_advice(
    context: &CouncilContext,
    id: BookingId,
    after: Option<LegalAdviceId>,
    limit: u16,
) -> Result<(Vec<LegalAdvice>, Option<LegalAdviceId>), ServiceError> {
    let (_, advice, next) = list_with_case(context, id, after, limit).await?;
    Ok((advice, next))
}

/// Returns the id of the decision that this one corrects.
#[must_use]
pub fn corrects(decision: &Decision) -> Option<DecisionId> {
    decision.details().corrects
}

/// The status of a follow-up as of a day.
#[must_use]
pub fn standing(follow_up: &FollowUp, as_of: NaiveDate) -> &'static str {
    follow_up.status_on(as_of).as_str()
}

/// A letter as it was issued, or as it would be issued today.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Conflict`] if the council's template does not fit it.
pub async fn letter_page(
    context: &CouncilContext,
    id: FollowUpId,
) -> Result<Document, ServiceError> {
    Ok(page_with_case(context, id).await?.1)
}

/// Inserts follow-ups without audit events.
pub async fn follow_up_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    follow_ups: &[FollowUp],
) -> Result<(), StoreError> {
    task_create_in_txn(tx, council, follow_ups).await
}

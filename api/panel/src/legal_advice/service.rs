//! Legal advice on an item. Its text is legally privileged and is never written to the audit log.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::store::case_get;
use permanence_core::Code;
use permanence_service::audit::access::{RequestedRecords, record_refusal};
use permanence_service::codes::{known_code, label};
use permanence_service::pages::one_more;
use permanence_service::{
    Caller, CouncilContext, Creation, Idempotent, ServiceError, Unit, audited,
};
use permanence_store::ids::{BookingId, CaseId, LegalAdviceId};
use permanence_store::{CaseScope, Conn};

use super::record::{LegalAdvice, LegalAdviceDetails};
use super::store::{legal_advice_list_of_booking, legal_advice_page_of_booking};
use crate::before_birth::refuse_before_pregnancy;
use crate::bookings::additions::current_in_txn;
use crate::bookings::offers::takes_advice;
use crate::bookings::record::Booking;
use crate::bookings::service::{AssessedItem, load};
use crate::bookings::store::booking_get;
use crate::minutes::service::VisibleMinutes;
use crate::posts::record::check_posts;
use crate::posts::record::on_behalf_sentence;
use crate::posts::service::Posts;
use crate::sittings::page::date_text;
use crate::sittings::store::sitting_lock_in_txn;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewAdvice {
    /// Role that gave the advice.
    pub given_by: Code,
    /// Date of the advice. Default: today.
    pub given_on: Option<NaiveDate>,
    pub details: LegalAdviceDetails,
    /// Text of the advice; legally privileged.
    pub advice: Option<String>,
}

/// Records legal advice on an item.
/// With `for_siblings`, each other child on the item gets a copy.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Invalid`]; [`ServiceError::Conflict`] if the item is withdrawn.
pub(super) async fn record(
    context: &CouncilContext,
    id: BookingId,
    new: NewAdvice,
    for_siblings: bool,
    once: Idempotent<AssessedItem>,
) -> Result<Creation<AssessedItem>, ServiceError> {
    let work = context.work();
    let planned = async {
        let (advice, judged) = plan(context, id, new.clone(), work.now).await?;
        let (item, mut copy, mut copies) = (&judged.item, new, Vec::new());
        if item.child.case.restricted {
            (copy.advice, copy.details.exceptional_reason) = (None, None);
        }
        for sibling in item.others.iter().filter(|it| {
            for_siblings && it.is_heard_with(&item.booking) && takes_advice(it).is_ok()
        }) {
            match plan(context, sibling.id, copy.clone(), work.now).await {
                // A sibling outside the caller's scope looks like one that does not exist.
                Err(ServiceError::NotFound) => {}
                other => copies.push((sibling.id, other?.0)),
            }
        }
        Ok::<_, ServiceError>((advice, copies, judged))
    };
    let planned = planned.await;
    work.create(once, async move |unit| {
        let (advice, copies, judged) = planned?;
        if !copies.is_empty() {
            sitting_lock_in_txn(unit.tx, unit.council, judged.item.sitting.id).await?;
        }
        for (id, copy) in copies {
            add_in_txn(unit, id, &copy).await?;
        }
        Ok(judged.with(add_in_txn(unit, id, &advice).await?))
    })
    .await
}

async fn add_in_txn(
    unit: &mut Unit<'_>,
    id: BookingId,
    advice: &LegalAdvice,
) -> Result<Booking, ServiceError> {
    let current = current_in_txn(unit, id).await?;
    takes_advice(&current)?;
    unit.create(advice, None).await?;
    unit.update(current, None).await
}

/// Returns the case of an item, a page of its legal advice with the privileged text, and the cursor of the next page.
pub(crate) async fn list(
    context: &CouncilContext,
    id: BookingId,
    after: Option<LegalAdviceId>,
    limit: u16,
) -> Result<(CaseId, Vec<LegalAdvice>, Option<LegalAdviceId>), ServiceError> {
    let work = context.work();
    let (case_id, (found, next)) = work
        .shown(async move |conn, caller, seal| {
            let (council, scope) = (&caller.council, &caller.scope);
            let booking = booking_get(conn, council, id).await?.ok_or(ServiceError::NotFound)?;
            case_get(conn, council, scope, booking.case_id).await?.ok_or(ServiceError::NotFound)?;
            let rows = one_more(limit);
            let found = legal_advice_page_of_booking(conn, council, id, after, rows).await?;
            Ok::<_, ServiceError>((booking.case_id, seal.page(found, limit, |advice| advice.id)))
        })
        .await?;
    Ok((case_id, found, next))
}

/// Whether a case is among those whose privileged text the caller may read.
pub(crate) async fn is_readable(
    context: &CouncilContext,
    scope: &CaseScope,
    id: CaseId,
) -> Result<bool, ServiceError> {
    let found = context.read(async |conn, council| case_get(conn, council, scope, id).await);
    Ok(found.await?.is_some())
}

/// Audits a refused attempt to read advice outside `scope`.
/// The router would miss it, because the booking itself is in the caller's scope.
pub(crate) async fn record_attempt(
    context: &CouncilContext,
    scope: CaseScope,
    id: CaseId,
) -> Result<(), ServiceError> {
    let caller = Caller { scope, ..context.caller.clone() };
    let named = RequestedRecords { ids: vec![id.untyped()], external: Vec::new(), reference: None };
    record_refusal(&context.services, &caller, named, false).await.map(drop)
}

/// Adds the written advice on each item within `scope` to the privileged text of minutes that are printed.
pub(crate) async fn add_to_minutes(
    context: &CouncilContext,
    scope: Option<&CaseScope>,
    shown: &mut VisibleMinutes,
) -> Result<(), ServiceError> {
    let Some(scope) = scope else { return Ok(()) };
    let (council, policy) = (&context.caller.council, context.policy(context.services.today())?);
    for item in &mut shown.minutes.content.items {
        let id = item.booking_id;
        let read = async |conn: &mut Conn| legal_advice_list_of_booking(conn, council, id).await;
        let given = context.services.store.read(read).await?;
        if given.is_empty() || !is_readable(context, scope, item.case_id).await? {
            continue;
        }
        let written = given.iter().filter_map(|one| {
            let (by, on) = (label(policy, one.given_by.as_str()), date_text(one.given_on));
            let note = one
                .details
                .on_behalf
                .as_ref()
                .map(|it| format!("\n{}", on_behalf_sentence(policy, it, None)));
            let text = one.advice.as_ref()?;
            Some(format!("Legal advice ({by}, {on}): {text}{}", note.unwrap_or_default()))
        });
        let parts: Vec<String> = item.privileged.take().into_iter().chain(written).collect();
        item.privileged = (!parts.is_empty()).then(|| parts.join("\n\n"));
    }
    Ok(())
}

async fn plan(
    context: &CouncilContext,
    id: BookingId,
    new: NewAdvice,
    now: DateTime<Utc>,
) -> Result<(LegalAdvice, AssessedItem), ServiceError> {
    let mut item = load(context, id).await?;
    let today = context.services.today();
    let policy = context.policy(today)?;
    known_code(policy, "roles", "/givenBy", &new.given_by)?;
    if let Some(kind) = &new.details.kind {
        known_code(policy, "legal_advice", "/kind", kind)?;
    }
    let given_on = new.given_on.unwrap_or(today);
    if given_on > today {
        let message = "The date of the advice must not be in the future.";
        return Err(ServiceError::invalid("/givenOn", "in_the_future", message));
    }
    if let Some(day) = new.given_on {
        refuse_before_pregnancy(&item.child.case, "/givenOn", day)?;
    }
    check_confirmation(&new, today)?;
    let on_behalf =
        Posts::of(context, given_on).await?.on_behalf(&new.given_by, Some(&item.child.case));
    check_posts(on_behalf.as_slice(), "/givenBy")?;
    let advice = LegalAdvice {
        id: LegalAdviceId::generate(),
        case_id: item.booking.case_id,
        booking_id: Some(id),
        given_by: new.given_by,
        given_on,
        advice: new.advice,
        details: LegalAdviceDetails { on_behalf, ..new.details },
        version: 1,
        created_at: now,
        updated_at: now,
    };
    item.advice.push(advice.clone());
    let judgement = item.judge(context, today).await?;
    Ok((advice, AssessedItem { item, judgement }))
}

/// Refuses a date of confirmation in the future, or before the advice.
/// Advice without a stated date may be older than its record, so any past date is accepted for it.
fn check_confirmation(new: &NewAdvice, today: NaiveDate) -> Result<(), ServiceError> {
    let (code, message) = match new.details.confirmed_on {
        Some(day) if day > today => (
            "in_the_future",
            "This day has not come yet. Leave it out, and record the advice again once the lawyer has confirmed it.",
        ),
        Some(day) if Some(day) < new.given_on => (
            "out_of_order",
            "The lawyer cannot have confirmed the advice before it was given. Check both dates.",
        ),
        _ => return Ok(()),
    };
    Err(ServiceError::invalid("/confirmedOn", code, message))
}

audited!(LegalAdvice as LEGAL_ADVICE, case_id);

//! Puts an item back on the agenda after it was removed for missing papers. The policy says who may ask and who may agree.

use permanence_core::contract::fact;
use permanence_core::life_cycle::BookingMove;
use permanence_core::panel::Maintained;
use permanence_core::{Capability, Code};
use permanence_service::codes::known_code;
use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::ids::BookingId;

use crate::bookings::item::Item;
use crate::bookings::moves::change;
use crate::bookings::put_back::returned;
use crate::bookings::service::{AssessedItem, load};
use crate::bookings::warnings::of_return;
use crate::posts::record::check_posts;
use crate::posts::service::Posts;
use crate::refusal::{Member, refuse};

/// The facts that the fields of a request to keep an item on the agenda set, so that a refusal can point at the right field.
const MEMBERS: [Member; 3] = [
    (fact::REQUESTED_BY, "/requestedBy"),
    (fact::DECIDED_BY, "/decidedBy"),
    (fact::REASON, "/reason"),
];

/// Request to keep an item on the agenda, and its approval.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct KeepRequest {
    pub requested_by: Code,
    pub decided_by: Code,
    pub reason: String,
}

/// Restores an item that was removed from the agenda because of missing papers, if the policy allows it for these two
/// roles.
///
/// # Errors
/// [`ServiceError::Refused`] with the clause; [`ServiceError::NotFound`]; [`ServiceError::Stale`];
/// [`ServiceError::Conflict`] if the item was not removed from the agenda.
pub(super) async fn keep_on_list(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    keeping: KeepRequest,
) -> Result<AssessedItem, ServiceError> {
    let item = load(context, id).await?;
    if !admits(item.booking.version) {
        return Err(ServiceError::Stale);
    }
    item.booking.after(BookingMove::Keep)?;
    let today = context.services.today();
    let edition = judge_keeping(context, &item, &keeping).await?;
    let KeepRequest { requested_by, decided_by, reason } = keeping;
    let posts = keeping_posts(context, &item).await?;
    let note = posts.overriding(&decided_by, &item.child.case);
    check_posts(note.as_slice(), "/decidedBy")?;
    let maintained = Maintained { requested_by, decided_by, on: today, edition };
    let (place, warning) = (returned(context, &item)?, of_return(context, &item).await?);
    let kept = change(context, item, admits, reason, move |booking| {
        booking.status = booking.after(BookingMove::Keep)?;
        booking.session = place.session;
        (booking.slot_starts_at, booking.slot_ends_at) = (place.slot_starts_at, place.slot_ends_at);
        booking.maintained_by_chair = true;
        booking.details.on_behalf = Vec::from_iter(note);
        booking.details.maintained = Some(maintained);
        Ok(())
    });
    let mut kept = kept.await?;
    kept.judgement.warnings.extend(warning);
    Ok(kept)
}

/// Checks a request to keep an item against the policy, and returns the edition that allows it.
pub(crate) async fn judge_keeping(
    context: &CouncilContext,
    item: &Item,
    keeping: &KeepRequest,
) -> Result<String, ServiceError> {
    let today = context.services.today();
    let policy = item.edition(context)?;
    known_code(policy, "roles", "/requestedBy", &keeping.requested_by)?;
    known_code(policy, "roles", "/decidedBy", &keeping.decided_by)?;
    let mut facts = item.facts(policy, today)?;
    facts
        .code(fact::REQUESTED_BY, Some(&keeping.requested_by))
        .code(fact::DECIDED_BY, Some(&keeping.decided_by))
        .answer(fact::AGREED, Some(true))
        .code(fact::CHAIR, item.chair_role())
        .text(fact::REASON, Some(&keeping.reason));
    let [answer] =
        context.ask_edition(policy, [Capability::Paperwork], today, facts.into_facts()).await?;
    refuse(policy, &[&answer], &MEMBERS, "/decidedBy")?;
    Ok(answer.edition)
}

pub(crate) async fn keeping_posts<'a>(
    context: &'a CouncilContext,
    item: &Item,
) -> Result<Posts<'a>, ServiceError> {
    Ok(Posts::of(context, context.services.today()).await?.hearing(item))
}

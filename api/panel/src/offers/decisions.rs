//! Who may withdraw, correct or ratify a decision, and whether its booking allows that.

use std::slice::from_ref;

use permanence_cases::record::Case;
use permanence_core::Code;
use permanence_core::life_cycle::BookingMove;
use permanence_service::access::covers;
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::CaseScope;
use permanence_store::ids::{BookingId, CaseId, SittingId};
use permanence_store::of_cases::distinct;

use super::bookings::{BookingOffers, hearing};
use super::tasks::TaskOffers;
use super::{Check, Checks, any_of};
use crate::bookings::record::Booking;
use crate::bookings::service::load_as_stored;
use crate::bookings::store::{booking_get, booking_list_of_cases};
use crate::decisions::authority::Authority;
use crate::decisions::ratification::{is_on_same_request, ratifiable};
use crate::decisions::recommendation::forgettable;
use crate::decisions::record::{Decision, DecisionKind};
use crate::decisions::service::Decided;
use crate::decisions::withdrawal::{correctable, may_change, refuse_stranger, withdrawable};
use crate::posts::service::Posts;

pub(crate) const WITHDRAW: &str = "withdrawDecision";
pub(crate) const CORRECT: &str = "correctDecision";
pub(crate) const RATIFY: &str = "ratifyUrgentDecision";

/// What the checks on the decisions of a list need to know.
pub struct DecisionOffers<'a> {
    context: &'a CouncilContext,
    readable: &'a CaseScope,
    bookings: Vec<Booking>,
    posts: BookingOffers,
    authority: Authority,
}

impl<'a> DecisionOffers<'a> {
    /// `readable` are the cases that the caller can open.
    pub async fn of_list(
        context: &'a CouncilContext,
        readable: &'a CaseScope,
        all: &[Decision],
    ) -> Result<Self, ServiceError> {
        let all = if context.caller.rights.has(Right::PanelDecide) { all } else { &[] };
        let bookings = bookings_of(context, all).await?;
        let own = all
            .iter()
            .filter(|it| it.withdrawn_on.is_none())
            .filter_map(|it| it.booking_id.zip(it.sitting_id));
        let wanted =
            own.chain(bookings.iter().filter(|it| it.is_listed()).map(|it| (it.id, it.sitting_id)));
        let posts = BookingOffers::load(context, wanted.collect()).await?;
        let authority = Authority::for_offers(context, all).await?;
        Ok(Self { context, readable, bookings, posts, authority })
    }

    pub(crate) fn checks(&self, decision: &Decision, case: Option<&Case>) -> Checks {
        let is_readable = case.is_some_and(|it| {
            covers(self.readable, it.id, it.social_worker.as_ref(), it.team.as_ref())
        });
        // Without strict mode the answer depends on the attendance list, which is then not read.
        let changes =
            may_change(self.context, decision, is_readable || !self.context.services.is_strict())
                .and_then(|()| self.authority.check(self.context, decision, case));
        let ratifies = ratifying(&self.bookings, |it| is_on_same_request(decision, it))
            .and_then(|ids| any_of(ids.into_iter().map(|id| self.posts.decides(id))));
        vec![
            (WITHDRAW, changes.clone().and(is_last_word(decision, &self.bookings))),
            (CORRECT, changes.and(decision.booking_id.map_or(Ok(()), |id| self.posts.decides(id)))),
            (RATIFY, ratifies),
        ]
    }
}

/// The checks of one decision, with those of the policy.
pub(crate) async fn checks(
    context: &CouncilContext,
    readable: &CaseScope,
    Decided { decision, case, .. }: &Decided,
) -> Result<Checks, ServiceError> {
    if withdrawable(decision).is_err() {
        return Ok(Vec::new());
    }
    let bookings = bookings_of(context, from_ref(decision)).await?;
    let authority = Authority::for_offers(context, from_ref(decision)).await?;
    let changes = refuse_stranger(context, decision, readable).await.and(authority.check(
        context,
        decision,
        Some(case),
    ));
    let mut checks = vec![
        (WITHDRAW, changes.clone().and(is_last_word(decision, &bookings))),
        (CORRECT, changes),
    ];
    if let Ok(Some(id)) = correctable(decision) {
        checks.push((CORRECT, decides(context, id).await));
    }
    if ratifiable(decision).is_ok() {
        let ids = ratifying(&bookings, |it| is_on_same_request(decision, it));
        checks.push((RATIFY, async { decides_any(context, ids?).await }.await));
    }
    Ok(checks)
}

/// Where a new decision is made, as far as its offers and those of its tasks depend on that.
pub(crate) enum Origin {
    Booking(BookingId),
    Sitting(Option<SittingId>),
    /// Outside panel, on a case and a type of request.
    Urgent(CaseId, Code),
}

/// The checks of a decision that is about to be recorded, because its response is written in the transaction.
pub(crate) async fn before_recording(
    context: &CouncilContext,
    origin: Origin,
) -> Result<(Checks, TaskOffers), ServiceError> {
    let mut checks = Vec::new();
    let sitting_id = match origin {
        Origin::Sitting(id) => id,
        Origin::Booking(id) if Posts::are_required(context) => {
            let read = context.read(async |conn, council| booking_get(conn, council, id).await);
            read.await?.map(|it| it.sitting_id)
        }
        Origin::Booking(_) => None,
        Origin::Urgent(id, request_type) => {
            let read = context
                .read(async |conn, council| booking_list_of_cases(conn, council, &[id]).await);
            let ids = ratifying(&read.await?, |it| it.request_type == request_type);
            checks.push((RATIFY, async { decides_any(context, ids?).await }.await));
            None
        }
    };
    Ok((checks, TaskOffers::of_new(context, sitting_id).await?))
}

async fn decides_any(context: &CouncilContext, ids: Vec<BookingId>) -> Check {
    let mut tried = Vec::new();
    for id in ids {
        tried.push(decides(context, id).await);
    }
    any_of(tried)
}

/// Whether the caller could decide on a booking, once any earlier decision is withdrawn.
async fn decides(context: &CouncilContext, id: BookingId) -> Check {
    let mut item = load_as_stored(context, id).await?;
    item.booking.status = item.booking.after(BookingMove::Reopen).unwrap_or(item.booking.status);
    item.awaited = None;
    hearing(context, &item).await?.1
}

/// The bookings of those cases for which a check needs them.
async fn bookings_of(
    context: &CouncilContext,
    all: &[Decision],
) -> Result<Vec<Booking>, ServiceError> {
    let waiting =
        all.iter().filter(|it| it.kind == DecisionKind::Recommendation || ratifiable(it).is_ok());
    let ids = distinct(waiting.map(|it| it.case_id));
    if ids.is_empty() {
        return Ok(Vec::new());
    }
    context.read(async |conn, council| booking_list_of_cases(conn, council, &ids).await).await
}

fn is_last_word(decision: &Decision, bookings: &[Booking]) -> Check {
    let own = bookings.iter().find(|it| Some(it.id) == decision.booking_id);
    own.filter(|_| decision.kind == DecisionKind::Recommendation).map_or(Ok(()), forgettable)
}

/// The bookings on which the panel can ratify a decision.
fn ratifying(
    bookings: &[Booking],
    is_on_request: impl Fn(&Booking) -> bool,
) -> Result<Vec<BookingId>, ServiceError> {
    let ids: Vec<BookingId> =
        bookings.iter().filter(|it| it.is_listed() && is_on_request(it)).map(|it| it.id).collect();
    match ids.is_empty() {
        true => Err(ServiceError::Conflict("Book the case on a sitting first.".into())),
        false => Ok(ids),
    }
}

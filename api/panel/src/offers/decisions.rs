//! Checks which operations a decision offers the caller: withdrawing, correcting or ratifying it.
//! They depend on the caller's posts and on the state of its booking.

use permanence_cases::record::Case;
use permanence_core::Code;
use permanence_service::rights::{Right, Role};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::CaseScope;
use permanence_store::ids::{BookingId, CaseId, SittingId};

use super::bookings::BookingOffers;
use super::tasks::TaskOffers;
use super::{Check, Checks, any_of};
use crate::bookings::record::Booking;
use crate::bookings::store::booking_get;
use crate::decisions::authority::{Authority, is_readable};
use crate::decisions::ratification::{is_on_same_request, ratifiable};
use crate::decisions::recommendation::forgettable;
use crate::decisions::record::{Decision, DecisionKind};
use crate::decisions::service::DecisionWithTasks;
use crate::decisions::withdrawal::{corrected_on, withdrawable};
use crate::panel_file::record::{FilePart, PanelFile};
use crate::posts::service::Posts;

pub(crate) const WITHDRAW: &str = "withdrawDecision";
pub(crate) const CORRECT: &str = "correctDecision";
pub(crate) const RATIFY: &str = "ratifyUrgentDecision";

/// The records that these checks need, loaded once for a list of decisions.
pub struct DecisionOffers {
    context: CouncilContext,
    /// The cases that the caller can open.
    readable: CaseScope,
    /// The bookings of the cases that have a recommendation, or a decision to ratify.
    file: PanelFile,
    hearings: BookingOffers,
    authority: Authority,
}

/// Where a new decision is made, as far as its offers and those of its tasks depend on that.
pub(crate) enum DecisionOrigin {
    Booking(BookingId),
    Sitting(Option<SittingId>),
    /// Outside panel, on a case and a type of request.
    Urgent(CaseId, Code),
}

impl DecisionOffers {
    pub async fn of_list<'a>(
        context: &CouncilContext,
        readable: &CaseScope,
        all: &[Decision],
        case: impl Fn(CaseId) -> Option<&'a Case>,
    ) -> Result<Self, ServiceError> {
        let rights = context.caller.rights;
        let has_offers = |decision: &&Decision| {
            (rights.has(Right::PanelDecide) && decision.withdrawn_on.is_none())
                || (rights.has(Right::PanelRecord) && ratifiable(decision).is_ok())
        };
        let all: Vec<&Decision> = all.iter().filter(has_offers).collect();
        let mut offers = Self::load(context, readable, &all, case).await?;
        let wanted = all.iter().flat_map(|it| offers.bookings_for(it)).collect();
        offers.hearings = BookingOffers::load(context, wanted).await?;
        Ok(offers)
    }

    /// As [`Self::of_list`] for one decision, but also uses the child's facts.
    pub(crate) async fn of_one(
        context: &CouncilContext,
        readable: &CaseScope,
        DecisionWithTasks { decision, case, .. }: &DecisionWithTasks,
    ) -> Result<Self, ServiceError> {
        let all = Vec::from_iter(withdrawable(decision).is_ok().then_some(decision));
        let mut offers = Self::load(context, readable, &all, |_| Some(case)).await?;
        let ids = all.iter().flat_map(|it| offers.bookings_for(it)).map(|it| it.0).collect();
        offers.hearings = BookingOffers::of_items(context, ids).await;
        Ok(offers)
    }

    /// Loads the checks for a decision that is about to be recorded, and for its tasks.
    /// They are loaded first because the response is built in the transaction.
    pub(crate) async fn of_new(
        context: &CouncilContext,
        origin: DecisionOrigin,
    ) -> Result<(Self, TaskOffers), ServiceError> {
        let mut offers = Self::load(context, &context.caller.scope, &[], |_| None).await?;
        let sitting_id = match origin {
            DecisionOrigin::Sitting(id) => id,
            DecisionOrigin::Booking(id) if Posts::are_required(context) => {
                let read = context.read(async |conn, council| booking_get(conn, council, id).await);
                read.await?.map(|it| it.sitting_id)
            }
            DecisionOrigin::Booking(_) => None,
            DecisionOrigin::Urgent(id, request_type) => {
                offers.file =
                    PanelFile::of_cases([id]).fetch(context, [FilePart::Bookings]).await?;
                let all = offers.file.bookings(id).iter();
                let own = all.filter(|it| it.is_listed() && it.request_type == request_type);
                let ids = own.map(|it| it.id).collect();
                offers.hearings = BookingOffers::of_items(context, ids).await;
                None
            }
        };
        Ok((offers, TaskOffers::of_new(context, sitting_id).await?))
    }

    pub(crate) fn checks(&self, decision: &Decision, case: Option<&Case>) -> Checks {
        let is_readable = is_readable(&self.readable, case);
        let changes = self.authority.may_change(&self.context, decision, case, is_readable);
        let decides = |id: BookingId| self.hearings.decides(id);
        let mut ratifying = self.ratifying(decision).map(|it| decides(it.id)).peekable();
        let ratifies = match ratifying.peek() {
            Some(_) => any_of(ratifying),
            None => Err(ServiceError::Conflict("Book the case on a sitting first.".into())),
        };
        let bookings = self.file.bookings(decision.case_id);
        let changes = changes.and(is_last_word(decision, bookings));
        let records = |id: BookingId| match decision.kind {
            DecisionKind::Recommendation => self.hearings.recommends(id),
            _ => decides(id),
        };
        vec![
            (WITHDRAW, changes.clone()),
            (CORRECT, changes.and(decision.booking_id.map_or(Ok(()), records))),
            (RATIFY, ratifies),
        ]
    }

    async fn load<'a>(
        context: &CouncilContext,
        readable: &CaseScope,
        all: &[&Decision],
        case: impl Fn(CaseId) -> Option<&'a Case>,
    ) -> Result<Self, ServiceError> {
        let waits = |decision: &&&Decision| {
            decision.kind == DecisionKind::Recommendation || ratifiable(decision).is_ok()
        };
        let ids: Vec<CaseId> = all.iter().filter(waits).map(|it| it.case_id).collect();
        let bookings = (!ids.is_empty()).then_some(FilePart::Bookings);
        let each = all.iter().map(|it| (*it, is_readable(readable, case(it.case_id))));
        Ok(Self {
            authority: Authority::load(context, each).await?,
            file: PanelFile::of_cases(ids).fetch(context, bookings).await?,
            context: context.clone(),
            readable: readable.clone(),
            hearings: BookingOffers::default(),
        })
    }

    /// The bookings on which the caller would correct or ratify a decision.
    /// A correction is checked only if the caller needs a post, because nothing else can prevent it.
    fn bookings_for(&self, decision: &Decision) -> Vec<(BookingId, SittingId)> {
        let own = corrected_on(decision).zip(decision.sitting_id);
        let own = own.filter(|_| {
            Posts::are_required(&self.context)
                && !self.context.caller.rights.has_role(Role::HeadOfService)
        });
        own.into_iter().chain(self.ratifying(decision).map(|it| (it.id, it.sitting_id))).collect()
    }

    /// The bookings on which the panel can ratify a decision.
    fn ratifying<'a>(&'a self, decision: &'a Decision) -> impl Iterator<Item = &'a Booking> {
        let all =
            self.file.bookings(decision.case_id).iter().filter(|_| ratifiable(decision).is_ok());
        all.filter(|it| it.is_listed() && is_on_same_request(decision, it))
    }
}

fn is_last_word(decision: &Decision, bookings: &[Booking]) -> Check {
    let own = bookings.iter().find(|it| Some(it.id) == decision.booking_id);
    own.filter(|_| decision.kind == DecisionKind::Recommendation).map_or(Ok(()), forgettable)
}

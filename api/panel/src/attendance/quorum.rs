//! Asks the council's policy whether a sitting is quorate, for each session and for each item of its agenda.

use itertools::Itertools as _;
use permanence_core::contract::{Quorum, Reading, fact};
use permanence_core::facts::FactValue;
use permanence_core::{Answer, Capability, Code};
use permanence_service::fact_sheet::FactSheet;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::BookingId;

use super::chair::not_present;
use super::record::Attendance;
use super::terms::InOffice;
use crate::bookings::item::present;
use crate::bookings::record::{Booking, BookingStatus};
use crate::sittings::record::Sitting;

#[derive(Debug, Clone)]
pub struct ItemQuorum {
    pub booking_id: BookingId,
    pub session: Option<Code>,
    pub answer: Answer,
    /// Whether the panel is quorate for the session, but not for this item.
    pub is_lost: bool,
}

/// The answer on the quorum of a session.
type SessionQuorum = (Option<Code>, Answer);

/// Asks the policy about the quorum of each session with bookings, or once if there are none, and then about each item. Does
/// nothing if no attendance is recorded.
pub(super) async fn quorum(
    context: &CouncilContext,
    sitting: &Sitting,
    attendance: &[Attendance],
    bookings: &[Booking],
) -> Result<(Vec<SessionQuorum>, Vec<ItemQuorum>), ServiceError> {
    let as_of = sitting.held_on.min(context.services.today());
    let policy = context.policy(as_of)?;
    if attendance.is_empty() {
        return Ok((Vec::new(), Vec::new()));
    }
    let heard = || bookings.iter().filter(|booking| booking.holds_place());
    let mut sessions: Vec<Option<Code>> = heard().map(|it| it.session.clone()).unique().collect();
    if sessions.is_empty() {
        sessions.push(None);
    }
    let in_office = InOffice::of(context, sitting, attendance).await?;
    let mut answers = Vec::new();
    for session in sessions {
        let of_session = |entry: &&Attendance| {
            !entry.is_absent()
                && entry.booking_id.is_none_or(|id| {
                    bookings.iter().any(|booking| booking.id == id && booking.session == session)
                })
        };
        let there: Vec<&Attendance> = in_office.attendance.iter().filter(of_session).collect();
        let facts = in_office.facts(policy, sitting, session.as_ref(), &there);
        let mut answer = context.ask(Capability::Quorum, as_of, facts.into_facts()).await?;
        in_office.explain(&mut answer);
        answer.findings.extend(not_present(sitting, session.as_ref(), attendance));
        answers.push((session, answer));
    }
    let mut items = Vec::new();
    for booking in heard() {
        let whole = answers.iter().find(|(session, _)| *session == booking.session);
        let Some((session, whole)) = whole else { continue };
        let there = in_office.hearing(&booking.item_among(bookings));
        // If everyone attends this item, the answer for its session applies.
        let answer = if there.len() == in_office.attendance.len() {
            whole.clone()
        } else {
            let mut facts = in_office.facts(policy, sitting, session.as_ref(), &there);
            facts.code(fact::REQUEST_TYPE, Some(&booking.request_type));
            context.ask(Capability::Quorum, as_of, facts.into_facts()).await?
        };
        items.push(ItemQuorum {
            booking_id: booking.id,
            session: session.clone(),
            is_lost: Quorum::of(whole).allows_decisions()
                && !Quorum::of(&answer).allows_decisions(),
            answer,
        });
    }
    Ok((answers, items))
}

/// The facts for a policy question about the quorum.
#[must_use]
pub fn quorum_facts(sitting: &Sitting, session: Option<&Code>, there: &[&Attendance]) -> FactSheet {
    let present = FactValue::List(there.iter().map(|entry| present(entry)).collect());
    let mut sheet = FactSheet::default();
    sheet
        .code(fact::PANEL, Some(&sitting.panel))
        .day(fact::PANEL_DATE, Some(sitting.held_on))
        .code(fact::SESSION, session)
        .code(fact::CHAIR, sitting.chaired_by(session).as_ref())
        .set(fact::PRESENT, Some(present.clone()))
        .set(fact::ATTENDED, Some(present));
    sheet
}

/// The bookings that too few members heard. A booking is left out if the attendance list does not settle the question.
pub(crate) async fn without_quorum(
    context: &CouncilContext,
    sitting: &Sitting,
    attendance: &[Attendance],
    bookings: &[Booking],
) -> Result<Vec<BookingId>, ServiceError> {
    // A deferred booking has lost its place on the agenda, so it is treated as listed to get an answer for it.
    let listed = |booking: &Booking| match booking.status {
        BookingStatus::Deferred => Booking { status: BookingStatus::Listed, ..booking.clone() },
        _ => booking.clone(),
    };
    let bookings: Vec<Booking> = bookings.iter().map(listed).collect();
    let (_, mut items) = quorum(context, sitting, attendance, &bookings).await?;
    items.retain(|it| Quorum::of(&it.answer).0 == Reading::Known(false));
    Ok(items.into_iter().map(|it| it.booking_id).collect())
}

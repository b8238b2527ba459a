//! The bookings and decisions on a case's timeline, with the earlier versions of the decisions.

use permanence_cases::imported::IMPORT_UNDONE;
use permanence_core::CouncilCode;
use permanence_core::contract::record::HISTORY;
use permanence_panel::bookings::lists::{DatedBooking, dated};
use permanence_panel::bookings::record::BookingFilter;
use permanence_panel::bookings::store::booking_list;
use permanence_panel::decisions::record::{
    Decision, DecisionFilter, DecisionKind, DecisionPage, DecisionStatus,
};
use permanence_panel::decisions::requests::Requests;
use permanence_panel::decisions::store_list::decision_list;
use permanence_store::ids::CaseId;
use permanence_store::{ALL_ROWS, CaseScope, Conn, StoreError};

use super::record::{TimelineEntry, TimelineEntryKind};

pub(super) async fn entries(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
) -> Result<Vec<TimelineEntry>, StoreError> {
    use DecisionKind::{Chair, Panel, Recommendation, Urgent};
    let (all, case_id) = (CaseScope::all(), Some(case_id));
    let filter = BookingFilter { case_id, ..BookingFilter::default() };
    let bookings = booking_list(conn, council, &all, &filter, None, ALL_ROWS).await?;
    let bookings = dated(conn, council, bookings).await?.into_iter().map(of_booking);
    let filter = DecisionFilter {
        case_id,
        kind: vec![Panel, Chair, Urgent, Recommendation],
        status: vec![DecisionStatus::InForce, DecisionStatus::Withdrawn],
        ..DecisionFilter::default()
    };
    let page = DecisionPage { descending: false, after: None, limit: ALL_ROWS };
    let mut decisions = decision_list(conn, council, &all, &filter, page).await?;
    // A decision whose import was undone was never part of this child's history.
    decisions
        .retain(|it| it.details.withdrawal.as_ref().is_none_or(|why| why.reason != IMPORT_UNDONE));
    let requests = Requests::read(conn, council, &decisions).await?;
    Ok(bookings.chain(decisions.into_iter().map(|it| of_decision(it, &requests))).collect())
}

fn of_booking(DatedBooking { booking, held_on, standing, .. }: DatedBooking) -> TimelineEntry {
    let (kind, code) = (TimelineEntryKind::Booking, booking.request_type.into());
    TimelineEntry {
        status: Some(booking.status.as_str().to_owned()),
        standing,
        carers: booking.details.carers,
        ..TimelineEntry::new(kind, booking.id.untyped(), held_on, code)
    }
}

fn of_decision(decision: Decision, requests: &Requests) -> TimelineEntry {
    let (kind, on) = match decision.withdrawn_on {
        Some(on) => (TimelineEntryKind::EarlierDecision, on),
        None => (TimelineEntryKind::Decision, decision.decided_on),
    };
    let status = match &decision.details.withdrawal {
        Some(why) if why.keeps_outcome => "corrected",
        Some(why) if why.corrected_by.is_some() => "replaced",
        _ if decision.withdrawn_on.is_some() => "withdrawn",
        _ if decision.details.history => HISTORY,
        _ => decision.kind.as_str(),
    };
    let entry = TimelineEntry::new(kind, decision.id.untyped(), on, decision.outcome.to_string());
    let only_recommends = requests.only_recommends(&decision);
    TimelineEntry {
        status: Some(status.to_owned()),
        standing: requests.standing(&decision),
        carers: decision.details.carers.clone(),
        decision: Some(Box::new((decision, only_recommends))),
        ..entry
    }
}

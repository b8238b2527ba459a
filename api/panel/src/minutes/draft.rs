//! Drafting minutes from the records of a sitting: attendance, decisions and actions.

use std::collections::HashMap;

use permanence_cases::record::Case;
use permanence_cases::store_list::case_list_by_ids;
use permanence_core::rulebook::Policy;
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::{CaseId, SittingId};

use super::record::{MinutesAction, MinutesContent, MinutesDecision, MinutesItem, MinutesPerson};
use crate::attendance::service::{Attended, of_sitting};
use crate::bookings::adjournment::adjournments;
use crate::bookings::lists::{decisions_of, running_order};
use crate::bookings::record::{Booking, BookingStatus};
use crate::bookings::store::booking_list_of_sitting;
use crate::decisions::recommendation::recommendation_of;
use crate::decisions::record::Decision;
use crate::decisions::store::decision_get;
use crate::follow_ups::record::{FollowUp, FollowUpKind, FollowUpState};
use crate::follow_ups::store::follow_up_list_of_decision;
use crate::people::names::Names;
use crate::posts::record::OnBehalf;
use crate::sittings::record::Sitting;

/// A booking with what the panel decided or recommended on it.
type Heard = (Booking, Option<(Decision, Vec<FollowUp>)>);

/// Returns a sitting with the content of its minutes. Typed text of an earlier draft is kept.
pub(super) async fn drafted(
    context: &CouncilContext,
    id: SittingId,
    before: Option<&MinutesContent>,
) -> Result<(Sitting, MinutesContent), ServiceError> {
    let attended = of_sitting(context, id).await?;
    let (mut heard, cases) = heard(context, id).await?;
    let sitting = &attended.sitting;
    heard.sort_by_key(|(booking, _)| running_order(sitting, booking));
    let policy = context.policy(sitting.held_on)?;
    let items = heard.into_iter().filter_map(|(booking, decided)| {
        let case = cases.get(&booking.case_id)?;
        let known = before
            .and_then(|before| before.items.iter().find(|item| item.booking_id == booking.id));
        Some(item(policy, &attended, case, &booking, decided, known))
    });
    let present =
        attended.attendance.iter().filter(|entry| !entry.is_absent()).map(|entry| MinutesPerson {
            booking_id: entry.booking_id,
            role: entry.role.clone(),
            name: attended.names.get(&entry.id).cloned(),
        });
    let references = sitting.apologies().into_iter().filter_map(|one| one.person_ref);
    let away = Names::load(context, [], [], references).await?;
    let content = MinutesContent {
        chair: sitting.chaired_by(None).or_else(|| sitting.chair_role.clone()),
        present: present.collect(),
        apologies: sitting
            .apologies()
            .into_iter()
            .map(|one| MinutesPerson {
                name: one.person_ref.and_then(|who| away.by_reference(&who).map(str::to_owned)),
                role: one.role,
                booking_id: None,
            })
            .collect(),
        opening: before.and_then(|before| before.opening.clone()),
        items: items.collect(),
        closing: before.and_then(|before| before.closing.clone()),
    };
    Ok((attended.sitting, content))
}

/// Loads the bookings that the panel heard or postponed, whoever may see them.
async fn heard(
    context: &CouncilContext,
    id: SittingId,
) -> Result<(Vec<Heard>, HashMap<CaseId, Case>), ServiceError> {
    let work = context.work();
    work.list(async move |conn, caller| {
        let council = &caller.council;
        let mut bookings = booking_list_of_sitting(conn, council, id).await?;
        bookings.retain(|booking| {
            matches!(
                booking.status,
                BookingStatus::Listed | BookingStatus::Decided | BookingStatus::Deferred
            )
        });
        let ids: Vec<CaseId> = bookings.iter().map(|booking| booking.case_id).collect();
        let cases = case_list_by_ids(conn, council, &ids).await?;
        let decisions = decisions_of(conn, council, &bookings).await?;
        let mut heard: Vec<Heard> = Vec::with_capacity(bookings.len());
        for booking in bookings {
            let made = decisions.get(&booking.id).copied().or_else(|| recommendation_of(&booking));
            let decided = match made {
                Some(id) => {
                    let follow_ups = follow_up_list_of_decision(conn, council, id).await?;
                    decision_get(conn, council, id).await?.map(|decision| (decision, follow_ups))
                }
                None => None,
            };
            heard.push((booking, decided));
        }
        let cases: HashMap<CaseId, Case> = cases.into_iter().map(|case| (case.id, case)).collect();
        Ok::<_, StoreError>((heard, cases))
    })
    .await
}

fn item(
    policy: &Policy,
    attended: &Attended,
    case: &Case,
    booking: &Booking,
    decided: Option<(Decision, Vec<FollowUp>)>,
    known: Option<&MinutesItem>,
) -> MinutesItem {
    let adjourned = adjournments(booking);
    let here = adjourned.into_iter().rfind(|one| one.sitting_id == booking.sitting_id);
    let typed = known.and_then(|known| known.discussion.clone());
    let deferred = booking.status == BookingStatus::Deferred;
    MinutesItem {
        booking_id: booking.id,
        case_id: case.id,
        reference: case.reference.clone(),
        child_name: case.full_name(),
        request_type: booking.request_type.clone(),
        starts_at: booking.slot_starts_at,
        interests: interests(policy, attended, booking),
        discussion: typed.or_else(|| here.and_then(|one| one.heard)),
        decision: decided.map(|(decision, follow_ups)| made(decision, &follow_ups)),
        postponed: booking.status_reason.clone().filter(|_| deferred),
        privileged: known.and_then(|known| known.privileged.clone()),
    }
}

/// Interests in an item, one line for each.
fn interests(policy: &Policy, attended: &Attended, booking: &Booking) -> Vec<String> {
    let mut lines = Vec::new();
    for entry in &attended.attendance {
        let who = attended.names.get(&entry.id).cloned();
        let who = who.unwrap_or_else(|| label(policy, entry.role.as_str()));
        for one in entry.interests().into_iter().filter(|one| one.booking_id == booking.id) {
            let stood_down = if one.stands_down { " Stood down for this case." } else { "" };
            lines.push(format!("{who}: {}{stood_down}", one.interest));
        }
    }
    lines
}

fn made(decision: Decision, follow_ups: &[FollowUp]) -> MinutesDecision {
    let is_open = |one: &&FollowUp| {
        one.kind == FollowUpKind::Action && one.status != FollowUpState::Cancelled
    };
    let action = |one: &FollowUp| MinutesAction {
        action: one.code.clone(),
        description: one.details().description.flatten(),
        responsible_role: one.responsible_role.clone(),
        due_on: one.due_on,
    };
    MinutesDecision {
        kind: decision.kind,
        on_behalf: OnBehalf::all_in(&decision.details),
        outcome: decision.outcome,
        rationale: decision.rationale,
        conditions: decision.conditions,
        timescale: decision.timescale,
        member_views: decision.dissent,
        actions: follow_ups.iter().filter(is_open).map(action).collect(),
    }
}

//! Supports panels that only recommend, and leave the decision to a separate decision maker.
//! It records when that person receives a recommendation and decides on it, and checks whether they are a member of the panel.

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::contract::code::task::OBTAIN_DECISION;
use permanence_core::contract::record::RecordKind;
use permanence_core::rulebook::{Panel, PostKind};
use permanence_service::access::chairs::means_the_chair;
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::ids::DecisionId;

use super::outcomes::outcomes_of;
use super::record::DecisionKind;
use super::service::NewDecision;
use super::store::decision_get;
use crate::attendance::record::{Attendance, Capacity};
use crate::attendance::terms::all_terms;
use crate::bookings::item::Item;
use crate::bookings::record::{Booking, recommendation_of};
use crate::minutes::record::Minutes;
use crate::minutes::store::minutes_list_of_sitting;
use crate::people::names::{Names, attendee_names, is_same_name};
use crate::sittings::service::get as sitting;
use crate::tasks::engine::of_booking_in_txn;
use crate::tasks::judgement::is_approved;
use crate::tasks::record::{Task, Verdict};
use crate::tasks::store::task_list_of_booking;

/// The decisions and recommendations in minutes, if these are sent to the panel's decision maker.
pub(crate) async fn sent_with(
    context: &CouncilContext,
    minutes: &Minutes,
    sent_to: &[Code],
) -> Result<Vec<DecisionId>, ServiceError> {
    let sitting = sitting(context, minutes.sitting_id).await?;
    let panel = context.policy(sitting.held_on)?.panel(Some(sitting.panel.as_str()));
    let recommends = panel.and_then(|panel| panel.recommends.as_ref());
    if !recommends.is_some_and(|it| it.to.iter().any(|role| sent_to.contains(role))) {
        return Ok(Vec::new());
    }
    let items = minutes.content.items.iter();
    let minuted = items.flat_map(|item| item.recommendation.iter().chain(&item.decision));
    Ok(minuted.filter_map(|one| one.decision_id).collect())
}

/// Records the day on which the decision maker received these recommendations.
/// Sending corrected minutes does not restart their time limit.
pub(crate) async fn received_in_txn(
    unit: &mut Unit<'_>,
    ids: Vec<DecisionId>,
    on: NaiveDate,
) -> Result<(), ServiceError> {
    for id in ids {
        let Some(mut made) = decision_get(unit.tx, unit.council, id).await? else { continue };
        if made.kind == DecisionKind::Recommendation
            && made.withdrawn_on.is_none()
            && made.details.minutes_received_on.is_none_or(|first| on < first)
        {
            made.details.minutes_received_on = Some(on);
            unit.update(made, None).await?;
        }
    }
    Ok(())
}

/// Whether this is the decision of a panel's decision maker, who does not decide at the sitting.
pub(super) fn decides_later(
    context: &CouncilContext,
    item: &Item,
    new: &NewDecision,
) -> Result<bool, ServiceError> {
    let panel = context.policy(item.sitting.held_on)?.panel(Some(item.sitting.panel.as_str()));
    let is_recommended = recommendation_of(&item.booking).is_some();
    if let Some(recommends) = panel.and_then(|panel| panel.recommends.as_ref()) {
        return Ok(is_recommended
            || new.decided_by.as_ref().is_some_and(|role| recommends.to.contains(role)));
    }
    // A rulebook that names no decision maker for the panel may still reserve an outcome for a certain post.
    let outcomes = if is_recommended { outcomes_of(context, item)? } else { Vec::new() };
    let posts = outcomes
        .into_iter()
        .filter(|it| it.code == new.outcome)
        .flat_map(|it| it.decided_by)
        .collect::<Vec<_>>();
    let is_other = |post: &Code| !means_the_chair(post.as_str());
    Ok(new.decided_by.as_ref().is_some_and(|post| is_other(post) && posts.contains(post))
        || (!posts.is_empty() && posts.iter().all(is_other)))
}

/// Completes the task that the decision maker has had since they received the recommendation.
pub(super) async fn decided_in_txn(
    unit: &mut Unit<'_>,
    booking: &Booking,
    on: NaiveDate,
) -> Result<(), ServiceError> {
    let Some(id) = recommendation_of(booking) else { return Ok(()) };
    let made = decision_get(unit.tx, unit.council, id).await?;
    if made.is_none_or(|made| made.details.minutes_received_on.is_none()) {
        return Ok(());
    }
    let done = |task: &Task, _: &[Task]| {
        (task.is_open() && task.code == *OBTAIN_DECISION)
            .then_some(Verdict::DoneBy(RecordKind::Decision, on))
    };
    of_booking_in_txn(unit, booking.id, |plan| plan.judge(done)).await.map(drop)
}

/// Whether the chair has approved the minutes of a booking's recommendation.
/// The later decision then needs no minutes of its own.
pub(super) async fn is_minuted_in_txn(
    unit: &mut Unit<'_>,
    booking: &Booking,
) -> Result<bool, ServiceError> {
    if recommendation_of(booking).is_none() {
        return Ok(false);
    }
    let revisions = minutes_list_of_sitting(unit.tx, unit.council, booking.sitting_id).await?;
    let approved = revisions.iter().filter(|it| it.approved_on.is_some());
    let mut items = approved.flat_map(|it| &it.content.items);
    if items.any(|it| it.booking_id == booking.id && it.decision.is_some()) {
        return Ok(true);
    }
    let tasks = task_list_of_booking(unit.tx, unit.council, booking.id).await?;
    Ok(tasks.iter().any(|it| it.decision_id == recommendation_of(booking) && is_approved(it)))
}

/// Whether the person who decides is appointed to the panel, or sat on it; `None` unless the panel only recommends. That
/// person is the one whom the request names, otherwise the caller.
pub(super) async fn is_member(
    context: &CouncilContext,
    item: &Item,
    new: &NewDecision,
    decided_on: NaiveDate,
) -> Result<Option<bool>, ServiceError> {
    let panel = context.policy(decided_on)?.panel(Some(item.sitting.panel.as_str()));
    let Some(panel) = panel.filter(|panel| panel.recommends.is_some()) else { return Ok(None) };
    let mut sat: Vec<Attendance> = item.attendance.clone();
    sat.retain(|entry| {
        matches!(entry.capacity, Capacity::Member | Capacity::Substitute)
            && !only_attends(panel, &entry.role)
    });
    let mut terms = all_terms(context).await?;
    terms.retain(|term| {
        term.panel == panel.code
            && !only_attends(panel, &term.role)
            && (term.includes(item.sitting.held_on) || term.includes(decided_on))
    });
    let appointed = terms.iter().filter_map(|term| term.person_ref.clone());
    let members: Vec<String> = sat.iter().filter_map(Attendance::person).chain(appointed).collect();
    let Some(name) = new.on_behalf_of.as_deref().filter(|name| !name.trim().is_empty()) else {
        return Ok(Some(members.contains(&context.caller.actor.id)));
    };
    let known = Names::load(context, [], [], members.clone()).await?;
    let listed = attendee_names(context, &sat).await?;
    let mut written = listed.values().chain(terms.iter().map(|term| &term.name));
    let is_named = written.any(|own| is_same_name(own, name));
    Ok(Some(is_named || members.iter().any(|member| known.is_called(member, name))))
}

/// Whether a post supports the panel or is invited to it.
fn only_attends(panel: &Panel, role: &Code) -> bool {
    let mut posts = panel.members.iter();
    posts.any(|post| {
        post.role == *role && matches!(post.part, PostKind::Invited | PostKind::Support)
    })
}

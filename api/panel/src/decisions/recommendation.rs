//! A panel's recommendation on an item, for councils where another role decides. The item stays on the list, and the later
//! decision refers to the recommendation.

use std::collections::BTreeSet;

use permanence_core::contract::code::{PANEL, RECOMMENDATION_MISSING};
use permanence_core::contract::fact;
use permanence_core::outcomes::AllowedOutcome;
use permanence_core::rulebook::Policy;
use permanence_core::{Answer, Capability, FactName};
use permanence_service::access::chairs::{ChairPosts, means_the_chair};
use permanence_service::{Admits, CouncilContext, Creation, Idempotent, ServiceError, Unit};
use permanence_store::StoreError;
use permanence_store::ids::BookingId;

use super::hearing::Hearing;
use super::judgement::{
    MEMBERS, PlannedDecision, check, judge, not_before_sitting, refuse_early_actions,
};
use super::outcomes::{outcomes_of, require_among};
use super::preparation::{carers_of, decision, tasks_of};
use super::ratification::RatificationState;
use super::record::{Decision, DecisionKind};
use super::recorder::{note_posts, recorder};
use super::service::{
    DecisionWithTasks, NewDecision, about_sibling, add_tasks_in_txn, create_in_txn,
    decided_by_whom, held_in_txn, siblings_of,
};
use crate::bookings::additions::unchanged_in_txn;
use crate::bookings::item::Item;
use crate::bookings::offers::takes_recommendation;
use crate::bookings::record::{Booking, BookingStatus, recommendation_of};
use crate::bookings::service::load;
use crate::duties::findings::clauses_reading;
use crate::refusal::refuse;
use crate::sittings::record::Sitting;

/// Records what the panel recommends, also for the siblings if the request says so. Of the council's rules for decisions, only
/// those that demand a paper apply to it.
///
/// # Errors
/// [`ServiceError::Refused`] without a quorum or such a paper; [`ServiceError::NotFound`]; [`ServiceError::Stale`];
/// [`ServiceError::Conflict`] if the item is not on the agenda, has a recommendation or is for the panel to decide;
/// [`ServiceError::Invalid`].
pub async fn recommend(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    new: NewDecision,
    once: Idempotent<DecisionWithTasks>,
) -> Result<Creation<DecisionWithTasks>, ServiceError> {
    // Errors are returned only after the idempotency check: a repeated request must get its first response.
    let planned = async {
        let item = load(context, id).await?;
        if !admits(item.booking.version) {
            return Err(ServiceError::Stale);
        }
        let (siblings, same) = siblings_of(context, &item, &new).await?;
        let (own, mut others) = (plan_first(context, item, &new).await?, Vec::new());
        for sibling in siblings.into_iter().filter(|it| recommendation_of(&it.booking).is_none()) {
            let (id, new) = (sibling.booking.id, new.for_sibling(&sibling.booking, &same));
            let planned = plan_first(context, sibling, &new).await;
            others.push(planned.map_err(|error| about_sibling(error, id))?);
        }
        Ok((own, others))
    };
    let planned = planned.await;
    let work = context.work();
    work.create(once, async move |unit| {
        let (own, siblings) = planned?;
        let recommended = write_in_txn(unit, own).await?;
        for sibling in siblings {
            write_in_txn(unit, sibling).await?;
        }
        Ok(recommended)
    })
    .await
}

pub(super) async fn write_in_txn(
    unit: &mut Unit<'_>,
    PlannedDecision { item, decision: recommendation, drafts: actions, .. }: PlannedDecision,
) -> Result<DecisionWithTasks, ServiceError> {
    let mut booking = unchanged_in_txn(unit, &item.booking).await?;
    let recommendation = create_in_txn(unit, recommendation, None).await?;
    booking.details.recommendation_id = Some(recommendation.id);
    booking.details.carers.clone_from(&recommendation.details.carers);
    unit.update(booking, None).await?;
    held_in_txn(unit, item.sitting.id).await?;
    add_tasks_in_txn(unit, recommendation, item.child.case, actions).await
}

/// The recommendation that replaces another one. The decision maker's time does not start again.
pub(super) async fn corrected(
    context: &CouncilContext,
    mut item: Item,
    old: &Decision,
    new: &NewDecision,
) -> Result<PlannedDecision, ServiceError> {
    let of_decision = [
        ("/chairDecision", new.chair_decision.is_some()),
        ("/decidedBy", new.decided_by.as_ref().is_some_and(|it| *it != *PANEL)),
    ];
    if let Some((pointer, _)) = of_decision.into_iter().find(|(_, is_sent)| *is_sent) {
        let message = "A recommendation does not have this field.";
        return Err(ServiceError::invalid(pointer, "not_allowed", message));
    }
    forget(&mut item.booking)?;
    // Setting this marks the request as a correction, which the head of service may make for the panel.
    item.decision_id = Some(old.id);
    let mut planned = plan(context, item, new).await?;
    planned.decision.details.minutes_received_on = old.details.minutes_received_on;
    Ok(planned)
}

/// Checks that someone else decides a request with these outcomes, so that the panel has something to recommend.
pub(crate) fn is_for_other_post(
    policy: &Policy,
    sitting: &Sitting,
    outcomes: &[AllowedOutcome],
) -> Result<(), ServiceError> {
    let (panel, chairs) = (sitting.panel.as_str(), ChairPosts::of(policy));
    let is_of_other = |outcome: &AllowedOutcome| {
        let mut posts = outcome.decided_by.iter().map(|it| it.as_str());
        outcome.recommendation_first
            || !posts.any(|post| means_the_chair(post) || chairs.has(panel, post))
    };
    let recommends = policy.panel(Some(panel)).is_some_and(|it| it.recommends.is_some());
    if recommends || outcomes.iter().any(is_of_other) {
        return Ok(());
    }
    let reason = "The panel itself decides this request. Record its decision instead.";
    Err(ServiceError::Conflict(reason.into()))
}

async fn plan_first(
    context: &CouncilContext,
    item: Item,
    new: &NewDecision,
) -> Result<PlannedDecision, ServiceError> {
    takes_recommendation(&item.booking)?;
    let policy = context.policy(item.sitting.held_on)?;
    is_for_other_post(policy, &item.sitting, &outcomes_of(context, &item)?)?;
    plan(context, item, new).await
}

async fn plan(
    context: &CouncilContext,
    item: Item,
    new: &NewDecision,
) -> Result<PlannedDecision, ServiceError> {
    decided_by_whom(context, new)?;
    let today = context.services.today();
    let on = new.decided_on.unwrap_or(item.sitting.held_on);
    not_before_sitting(on, item.sitting.held_on, today)?;
    check(context, new, on)?;
    refuse_early_actions(new, item.sitting.held_on)?;
    takes_recommendation(&item.booking)?;
    let file = Hearing::file_of(context, &item, false).await?;
    let hearing = Hearing::of(&item, &file);
    let quorum = hearing.quorum(context, on).await?;
    hearing.may_decide(context, &quorum.answer, on, false)?;
    let (kind, by) = (DecisionKind::Recommendation, PANEL.to_owned());
    let mut made = decision(context, item.booking.case_id, kind, new, on, by, &quorum);
    made.booking_id = Some(item.booking.id);
    made.sitting_id = Some(item.sitting.id);
    made.operation = Capability::Quorum.as_str().to_owned();
    require_among(&outcomes_of(context, &item)?, &new.outcome)?;
    let policy = context.policy(on)?;
    let judged = judge(context, policy, &item, new, on).await?;
    refuse(policy, &[&about_papers(policy, judged.answer)], &MEMBERS, "/outcome")?;
    made.findings = serde_json::to_value(&quorum.answer.findings).map_err(StoreError::from)?;
    made.quorum = serde_json::to_value(&quorum.answer).map_err(StoreError::from)?;
    let details = &mut made.details;
    (details.chair, details.recorded_by) = (item.chaired_by(), Some(recorder(context).await?));
    (details.on_behalf_of, details.review_on) = (new.on_behalf_of.clone(), new.review_on);
    details.carers = carers_of(context, &item, new).await?;
    note_posts(context, &mut made, &item.child.case, Some(&item)).await?;
    let actions = tasks_of(context, &item, &made, &new.actions, judged.facts).await?;
    Ok(PlannedDecision { item, decision: made, drafts: actions, state: RatificationState::Awaited })
}

/// Keeps only the findings about papers in the policy's answer on a decision.
/// The rules on who decides do not apply to a recommendation.
fn about_papers(policy: &Policy, mut answer: Answer) -> Answer {
    const ABOUT_DECIDER: [&str; 3] =
        [RECOMMENDATION_MISSING, "decision_maker_not_authorised", "decided_by_panel_member"];
    let papers: BTreeSet<FactName> = [fact::DOCUMENTS, fact::CONTENTS]
        .into_iter()
        .filter_map(|it| FactName::new(it).ok())
        .collect();
    let clauses = clauses_reading(policy, Capability::Decision, &papers);
    answer.findings.retain(|it| {
        it.clauses.iter().any(|id| clauses.contains(id))
            && !ABOUT_DECIDER.contains(&it.code.as_str())
    });
    answer
}

/// Removes a withdrawn recommendation from its booking.
///
/// # Errors
/// [`ServiceError::Conflict`] if it was already decided on.
pub(super) fn forget(booking: &mut Booking) -> Result<(), ServiceError> {
    forgettable(booking)?;
    booking.details.recommendation_id = None;
    Ok(())
}

pub(crate) fn forgettable(booking: &Booking) -> Result<(), ServiceError> {
    if booking.status == BookingStatus::Decided {
        let reason = "A decision followed this recommendation. Withdraw the decision first.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    Ok(())
}

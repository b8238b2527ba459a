//! Keeps an action for each period of each duty: creates it, completes it when a record shows that the duty was done, and
//! opens it again when that record goes.

use chrono::{Months, NaiveDate};
use permanence_core::Facts;
use permanence_core::calendar::Period;
use permanence_core::contract::record::day;
use permanence_core::life_cycle::FollowUpMove;
use permanence_core::rulebook::{Duty, Policy, Step};
use permanence_service::{Caller, CouncilContext, JOBS_ACTOR, ServiceError, Unit};
use serde_json::json;

use super::done::{Evidence, is_of_trackers, shows_done};
use crate::follow_ups::completion::{apply_move, store_change_in_txn};
use crate::follow_ups::record::{FollowUp, FollowUpDetails, FollowUpKind, FollowUpState, JobRun};
use crate::follow_ups::service::{Draft, Origin, create_in_txn};
use crate::follow_ups::store_job_runs::job_run_claim_in_txn;

/// The name of the claims, which keep two servers from creating one action twice.
const JOB: &str = "duty";

/// The members of an action's details with its period.
const PERIOD_FROM: &str = "periodFrom";
const PERIOD_TO: &str = "periodTo";

/// Periods that ended longer ago get no action: it is too late to do their duties.
const LOOK_BACK: Months = Months::new(12);

/// The most periods of one duty that get an action at once, such as after a long pause.
const MAX_AT_ONCE: usize = 4;

#[derive(Debug, Clone)]
enum Change {
    /// With the due date, and the day on which a record already shows it as done.
    Create(Draft, NaiveDate, Option<NaiveDate>),
    Complete(FollowUp, NaiveDate),
    Reopen(FollowUp),
}

/// Brings the actions of the council's duties up to a day.
pub(crate) async fn settle(context: &CouncilContext, as_of: NaiveDate) -> Result<(), ServiceError> {
    let policy = context.policy(as_of)?;
    if policy.rulebook.duties.is_empty() {
        return Ok(());
    }
    let since = as_of.checked_sub_months(LOOK_BACK).unwrap_or(as_of);
    // A period that ends within the look back can begin a year before it.
    let evidence = since.checked_sub_months(LOOK_BACK).unwrap_or(since);
    let evidence = Evidence::load(context, policy, evidence).await?;
    let Some(began_on) = evidence.began_on else { return Ok(()) };
    let settings = context.council.ask(as_of, Facts::default()).question.facts;
    let start = settings.date(Step::TRACKED_FROM).map_or(began_on, |day| day.max(began_on));
    let request_id = context.caller.request_id.clone();
    let caller = Caller { request_id, ..Caller::of_jobs(&context.caller.council) };
    let today = context.services.today();
    for duty in &policy.rulebook.duties {
        for change in changes(policy, duty, &evidence, (start, since, as_of)) {
            let work = context.services.work(&caller);
            match work.write(async move |unit| carry_out_in_txn(unit, change, today).await).await {
                // Another request has changed the action; the next request looks at it again.
                Ok(()) | Err(ServiceError::Stale) => {}
                Err(other) => return Err(other),
            }
        }
    }
    Ok(())
}

fn changes(
    policy: &Policy,
    duty: &Duty,
    evidence: &Evidence,
    (start, since, as_of): (NaiveDate, NaiveDate, NaiveDate),
) -> Vec<Change> {
    let days = evidence.recorded(policy, duty);
    let done_in = |period: Period| {
        days.iter().copied().find(|on| *on >= period.from && (duty.from_last || *on <= period.to))
    };
    let actions: Vec<&FollowUp> = evidence.actions_of(duty).collect();
    let (mut changes, mut is_open) = (Vec::new(), false);
    for action in actions.iter().copied() {
        let Some(from) = action.details.get(PERIOD_FROM).and_then(day) else { continue };
        let by_record = !shows_done(policy, duty, action);
        match (action.status, done_in(Period { from, to: action.due_key })) {
            (FollowUpState::Open, Some(on)) => changes.push(Change::Complete(action.clone(), on)),
            (FollowUpState::Open, None) => is_open = true,
            (FollowUpState::Completed, None) if by_record && action.due_key >= since => {
                is_open = true;
                changes.push(Change::Reopen(action.clone()));
            }
            _ => {}
        }
    }
    let start = match &duty.section {
        Some(section) => evidence.occupied_since(policy, section).map(|day| day.max(start)),
        None => Some(start),
    };
    let Some(start) = start.filter(|start| *start <= as_of) else { return changes };
    // An upgrade or a reload can add a duty, which no one could record before.
    let known = actions.iter().filter_map(|it| it.details.get(PERIOD_FROM).and_then(day));
    let known = evidence.activated_on.map_or(start, |on| known.fold(on, Ord::min).max(start));
    let periods = match (duty.from_last, is_open) {
        (false, _) => of_calendar(duty, known.max(since), as_of),
        (true, false) => {
            after_last(policy, duty, (start, known), &days, &actions).into_iter().collect()
        }
        (true, true) => Vec::new(),
    };
    for period in periods {
        let done_on = done_in(period);
        let is_needed = done_on.is_none() || is_of_trackers(policy, duty);
        if is_needed && !actions.iter().any(|it| it.due_key == period.to) {
            changes.push(Change::Create(draft(duty, period), period.to, done_on));
        }
    }
    changes
}

/// The latest periods of the calendar that touch these days, oldest first.
fn of_calendar(duty: &Duty, first: NaiveDate, last: NaiveDate) -> Vec<Period> {
    let before = |period: &Period| duty.period_of(period.from.pred_opt()?);
    let all = std::iter::successors(duty.period_of(last), before);
    let mut periods: Vec<Period> = all.take_while(|it| it.to >= first).take(MAX_AT_ONCE).collect();
    periods.reverse();
    periods
}

/// The period that follows the last day on which the duty was done.
fn after_last(
    policy: &Policy,
    duty: &Duty,
    (start, known): (NaiveDate, NaiveDate),
    days: &[NaiveDate],
    closed: &[&FollowUp],
) -> Option<Period> {
    let done =
        closed.iter().filter(|it| shows_done(policy, duty, it)).filter_map(|it| it.completed_on);
    let (mut from, counted_from) = match days.iter().copied().chain(done).max() {
        Some(last) if last >= start => (last.succ_opt()?, last),
        _ => (known, known),
    };
    let mut to = duty.every.from(counted_from)?;
    // An action that was cancelled, or done on its first day, must not end the series.
    while closed.iter().any(|action| action.due_key == to) {
        let was_cancelled =
            |it: &&FollowUp| it.due_key == to && it.status == FollowUpState::Cancelled;
        if closed.iter().any(was_cancelled) {
            (from, to) = (to.succ_opt()?, duty.every.from(to)?);
        } else {
            to = to.succ_opt()?;
        }
    }
    Period::new(from, to)
}

fn draft(duty: &Duty, period: Period) -> Draft {
    let mut details =
        FollowUpDetails::members(|it| it.description = Some(Some(duty.next_step.clone())));
    details.insert(PERIOD_FROM.to_owned(), json!(period.from));
    details.insert(PERIOD_TO.to_owned(), json!(period.to));
    Draft {
        kind: FollowUpKind::Action,
        code: duty.code.clone(),
        responsible_role: Some(duty.responsible.clone()),
        due_on: Some(period.to),
        clauses: duty.clauses.clone(),
        details,
    }
}

async fn carry_out_in_txn(
    unit: &mut Unit<'_>,
    change: Change,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    match change {
        Change::Create(draft, due_on, done_on) => {
            let run = JobRun {
                job: JOB.into(),
                subject: draft.code.to_string(),
                due_on,
                as_of: today,
                ran_at: unit.now,
                outcome: "done",
                details: json!({}),
            };
            if job_run_claim_in_txn(unit.tx, unit.council, &run).await? {
                let made = create_in_txn(unit, Origin::default(), vec![draft]).await?;
                if let Some((action, on)) = made.into_iter().next().zip(done_on) {
                    complete_in_txn(unit, action, on.min(today)).await?;
                }
            }
        }
        Change::Complete(action, on) => complete_in_txn(unit, action, on.min(today)).await?,
        Change::Reopen(mut action) => {
            apply_move(&mut action, FollowUpMove::Reopen)?;
            action.forget_completion();
            store_change_in_txn(unit, action, None).await?;
        }
    }
    Ok(())
}

async fn complete_in_txn(
    unit: &mut Unit<'_>,
    mut action: FollowUp,
    on: NaiveDate,
) -> Result<(), ServiceError> {
    apply_move(&mut action, FollowUpMove::Complete)?;
    action.completed_on = Some(on);
    action.completed_by = Some(JOBS_ACTOR.to_owned());
    store_change_in_txn(unit, action, None).await.map(drop)
}

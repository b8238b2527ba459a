//! Gives each sitting one task for the next step of its minutes.

use chrono::{Days, NaiveDate};
use itertools::Itertools as _;
use permanence_core::contract::code::task::APPROVE_MINUTES;
use permanence_core::contract::code::{MINUTES, PANEL_ADMINISTRATOR, PANEL_CHAIR};
use permanence_core::contract::record::RecordKind;
use permanence_core::contract::tasks::{has_time_limit, is_met_with_chair};
use permanence_core::contract::{Output, fact};
use permanence_core::rulebook::Policy;
use permanence_core::{Capability, Code};
use permanence_service::fact_sheet::{FactSheet, local_day};
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::StoreError;
use permanence_store::ids::SittingId;
use permanence_store::of_cases::distinct;
use serde_json::{Map, json};

use super::own_work;
use super::store::{requests_of_sittings, sitting_panels, sittings_with_open_minutes};
use crate::bookings::record::BookingStatus;
use crate::follow_ups::cancellation::{cancel_in_txn, cancel_overdue_in_txn};
use crate::follow_ups::completion::complete_by_record_in_txn;
use crate::follow_ups::distribution::recipients;
use crate::follow_ups::minutes_steps::{Progress, REVISION, Step, UNTIL_APPROVAL, revision_of};
use crate::follow_ups::record::{FollowUp, FollowUpKind, FollowUpState, joined};
use crate::follow_ups::service::{Draft, Origin, create_in_txn};
use crate::minutes::record::MinutesStatus;
use crate::sittings::record::{SittingFilter, SittingPage, SittingStatus};
use crate::sittings::store::{sitting_list, sitting_lock_in_txn};

/// Number of the latest sittings that are looked at, beside those with an open task. The work must not grow with the years.
const SITTINGS: i64 = 50;

/// The time for a step to which the policy gives none.
const USUAL_TIME: Days = Days::new(14);

/// Does the work for one sitting, or for the council.
pub(super) async fn update_tasks(
    context: &CouncilContext,
    only: Option<SittingId>,
) -> Result<(), ServiceError> {
    let today = context.services.today();
    let filter = SittingFilter {
        to: Some(today),
        status: vec![SittingStatus::Held],
        ..SittingFilter::default()
    };
    let read = context.work().list(async move |conn, caller| {
        let (council, page) =
            (&caller.council, SittingPage { descending: true, after: None, limit: SITTINGS });
        let past: Vec<SittingId> =
            sitting_list(conn, council, &filter, page).await?.iter().map(|it| it.id).collect();
        let ids = match only {
            Some(id) => vec![id],
            None => distinct(
                sittings_with_open_minutes(conn, council).await?.into_iter().chain(past.clone()),
            ),
        };
        if ids.is_empty() {
            return Ok(Default::default());
        }
        let file = crate::panel_file::record::PanelFile::of_sittings(ids.clone())
            .load(conn, council, [crate::panel_file::record::Part::Minutes])
            .await?;
        let all: Vec<Progress> = ids.iter().map(|id| Progress::in_file(&file, *id)).collect();
        let (places, requests) = (
            sitting_panels(conn, council, &ids).await?,
            requests_of_sittings(conn, council, &ids).await?,
        );
        Ok::<_, StoreError>((ids.into_iter().zip(all).collect::<Vec<_>>(), past, places, requests))
    });
    let (all, past, places, requests) = read.await?;
    for (id, progress) in all {
        let Some((panel, held_on)) = places.get(&id) else { continue };
        let mut wanted = None;
        if let Some(step) = progress.next() {
            let mut required = of_children(&progress, Step::Write);
            if required.is_none()
                && ((past.contains(&id) && *held_on < today)
                    || !progress.tasks.is_empty()
                    || !progress.revisions.is_empty())
            {
                let own = requests
                    .iter()
                    .filter(|(of, ..)| *of == id)
                    .map(|(_, request, status)| (request.as_str(), status.as_str()));
                required = without_decision(context, (panel, *held_on), own.collect()).await?;
            }
            wanted =
                draft(context.policy(*held_on)?, &progress, step, required).map(|it| (step, it));
        }
        let changes = Changes::to(&progress, wanted);
        if changes.outdated.is_empty() && changes.new.is_none() && changes.changed.is_none() {
            continue;
        }
        match own_work(context)
            .write(async move |unit| changes.store_in_txn(unit, id, progress).await)
            .await
        {
            Ok(()) | Err(ServiceError::Stale | ServiceError::Busy(_)) => {}
            Err(other) => return Err(other),
        }
    }
    Ok(())
}

/// What the decisions of a sitting require of a step, as one task.
fn of_children(progress: &Progress, step: Step) -> Option<Draft> {
    let all = progress.of_children(step);
    let first = all.clone().next()?;
    Some(Draft {
        kind: first.kind,
        code: first.code.clone(),
        responsible_role: first.responsible_role.clone(),
        due_on: all.clone().filter_map(|it| it.due_on).min(),
        clauses: all.flat_map(|it| it.clauses.clone()).unique().collect(),
        details: Map::new(),
    })
}

/// Asks the policy whether the items without a decision need minutes, or a sitting without any item. `items` are the type of
/// request and the status of each booking.
async fn without_decision(
    context: &CouncilContext,
    (panel, held_on): (&str, NaiveDate),
    mut items: Vec<(&str, &str)>,
) -> Result<Option<Draft>, ServiceError> {
    let rules = &context.policy(held_on)?.rulebook.rules;
    if !Code::new(MINUTES).is_ok_and(|code| rules.iter().any(|rule| rule.can_create(&code))) {
        return Ok(None);
    }
    items.retain(|(_, status)| {
        ![BookingStatus::Withdrawn.as_str(), BookingStatus::RemovedFromList.as_str()]
            .contains(status)
    });
    let undecided = items.iter().filter(|(_, status)| *status != BookingStatus::Decided.as_str());
    for request in undecided
        .map(|(request, _)| Code::new(*request).ok())
        .chain(items.is_empty().then_some(None))
        .unique()
    {
        let mut sheet = FactSheet::default();
        sheet
            .code(fact::PANEL, Code::new(panel).ok().as_ref())
            .day(fact::PANEL_DATE, Some(held_on))
            .code(fact::REQUEST_TYPE, request.as_ref());
        let answer = context.ask(Capability::FollowUp, held_on, sheet.into_facts()).await?;
        let mut asked = answer.follow_ups.iter().map(Draft::from);
        if let Some(draft) = asked.find(|it| it.kind == FollowUpKind::Record && it.code == *MINUTES)
        {
            return Ok(Some(draft));
        }
    }
    Ok(None)
}

/// The task for a step. `required` is what the policy says about writing the minutes. Its dates apply to the first revision.
fn draft(
    policy: &Policy,
    progress: &Progress,
    step: Step,
    required: Option<Draft>,
) -> Option<Draft> {
    let (latest, is_first) = (progress.revisions.last(), progress.revision() == 1);
    let own = |code: &str, role: &str, since: NaiveDate| {
        Some(Draft {
            kind: step.kind(),
            ..Draft::own(code, role, since.checked_add_days(USUAL_TIME)?)?
        })
    };
    let (mut draft, description) = match step {
        Step::Write => {
            let waits = required
                .as_ref()
                .is_some_and(|it| !it.clauses.iter().any(|id| is_met_with_chair(policy, id)));
            let mut draft = required
                .filter(|_| is_first)
                .or_else(|| own(MINUTES, PANEL_ADMINISTRATOR, local_day(latest?.created_at)))?;
            draft.details.extend(waits.then(|| (UNTIL_APPROVAL.to_owned(), json!(true))));
            draft.details.insert(Output::Addressees.name().to_owned(), json!([PANEL_CHAIR]));
            (draft, "Write the minutes of the sitting, and send them to the chair.")
        }
        Step::Approve => {
            let mut draft = own(APPROVE_MINUTES, PANEL_CHAIR, progress.with_chair_on()?)?;
            if let Some(mut required) = required.filter(|it| is_first && it.due_on.is_some()) {
                required
                    .clauses
                    .retain(|id| has_time_limit(policy, id) && !is_met_with_chair(policy, id));
                if !required.clauses.is_empty() {
                    (draft.due_on, draft.clauses) = (required.due_on, required.clauses);
                }
            }
            (
                draft.with(|it| it.operation = Some("approveSittingMinutes".to_owned())),
                "Read the draft of the minutes, and approve it.",
            )
        }
        Step::Distribute => {
            let (usual, earlier) = (
                own(MINUTES, PANEL_ADMINISTRATOR, latest?.approved_on?)?,
                progress.earlier_recipients(),
            );
            let mut draft = of_children(progress, step).unwrap_or_else(|| usual.clone());
            let is_again = !earlier.is_empty();
            draft.due_on = draft.due_on.filter(|_| !is_again).or(usual.due_on);
            let to = match latest?.status {
                MinutesStatus::Distributed => progress.missing(),
                _ => progress.open(step).fold(earlier, |all, it| joined(all, &recipients(it))),
            };
            draft.details.insert(Output::MissingRecipients.name().to_owned(), json!(to));
            (
                draft,
                if is_again {
                    "Send the corrected minutes to those who have the earlier ones."
                } else {
                    "Send the approved minutes."
                },
            )
        }
    };
    draft.details.insert(REVISION.to_owned(), json!(progress.revision()));
    draft.details.extend(
        latest.filter(|_| step != Step::Write).map(|it| ("minutesId".to_owned(), json!(it.id))),
    );
    Some(draft.with(|it| it.description = Some(Some(description.to_owned()))))
}

/// The difference between a sitting's tasks and the one that it should have.
#[derive(Clone, Default)]
struct Changes {
    outdated: Vec<FollowUp>,
    changed: Option<FollowUp>,
    new: Option<Draft>,
}

impl Changes {
    fn to(progress: &Progress, wanted: Option<(Step, Draft)>) -> Self {
        let mut changes = Self::default();
        let known = wanted
            .as_ref()
            .and_then(|(step, _)| progress.task(*step))
            .filter(|it| it.status != FollowUpState::Completed);
        let open = progress
            .tasks
            .iter()
            .filter(|it| Step::of(it).is_some() && it.status == FollowUpState::Open);
        changes.outdated = open
            .filter(|it| known.is_none_or(|known| known.id != it.id))
            .map(|it| (**it).clone())
            .collect();
        match (known, wanted) {
            (Some(known), Some((_, draft))) if known.status == FollowUpState::Open => {
                let mut task = (**known).clone();
                task.add_details(draft.details);
                changes.changed = (task != **known).then_some(task);
            }
            (None, Some((_, draft))) => changes.new = Some(draft),
            _ => {}
        }
        changes
    }

    async fn store_in_txn(
        self,
        unit: &mut Unit<'_>,
        id: SittingId,
        seen: Progress,
    ) -> Result<(), ServiceError> {
        sitting_lock_in_txn(unit.tx, unit.council, id).await?;
        if Progress::load(unit.tx, unit.council, id).await? != seen {
            return Err(ServiceError::Stale);
        }
        for task in self.outdated {
            if let Some((kind, on)) = done(&seen, &task) {
                complete_by_record_in_txn(unit, task, kind, on).await?;
            } else {
                cancel_overdue_in_txn(unit, &task).await?;
                cancel_in_txn(unit, [task], "no_longer_needed").await?;
            }
        }
        if let Some(task) = self.changed {
            unit.update(task, None).await?;
        }
        create_in_txn(
            unit,
            Origin { sitting_id: Some(id), ..Origin::default() },
            self.new.into_iter().collect(),
        )
        .await
        .map(drop)
    }
}

/// The kind and the day of the record by which the step of a task was taken.
fn done(progress: &Progress, task: &FollowUp) -> Option<(RecordKind, NaiveDate)> {
    let revision = progress.revisions.iter().find(|it| it.number == revision_of(task));
    match Step::of(task)? {
        Step::Write => Some((RecordKind::FollowUp, progress.with_chair_on()?)),
        Step::Approve => Some((RecordKind::MinutesApproval, revision?.approved_on?)),
        Step::Distribute => {
            let first = revision.filter(|it| it.number == progress.revision())?.distributed_on?;
            Some((
                RecordKind::FollowUp,
                progress
                    .of_children(Step::Distribute)
                    .filter_map(|it| it.completed_on)
                    .fold(first, NaiveDate::max),
            ))
        }
    }
}

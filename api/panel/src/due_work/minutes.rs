//! Keeps one task on each sitting for the next step of its minutes: write, approve or distribute them.
//! `tasks::minutes_steps` works out which step is next.

use chrono::{Days, NaiveDate};
use itertools::Itertools as _;
use permanence_core::contract::code::task::APPROVE_MINUTES;
use permanence_core::contract::code::{MINUTES, PANEL_ADMINISTRATOR, PANEL_CHAIR};
use permanence_core::contract::record::RecordKind;
use permanence_core::contract::tasks::{has_time_limit, is_met_with_chair};
use permanence_core::contract::{Output, fact};
use permanence_core::rulebook::Policy;
use permanence_core::tasks::{ComesBack, NO_LONGER_NEEDED};
use permanence_core::{Capability, Code};
use permanence_service::fact_sheet::{FactSheet, local_day};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::SittingId;
use serde_json::json;

use super::store::sittings_with_open_minutes;
use super::unchanged::{CouncilWork, unless_unchanged};
use crate::bookings::record::{Booking, BookingStatus};
use crate::minutes::record::MinutesStatus;
use crate::panel_file::record::{FilePart, PanelFile};
use crate::sittings::record::{Sitting, SittingFilter, SittingPage, SittingStatus};
use crate::sittings::store::sitting_list;
use crate::tasks::distribution::recipients;
use crate::tasks::engine::{self, Lock, Tally};
use crate::tasks::minutes_steps::{MinutesProgress, MinutesStep, revision_of};
use crate::tasks::record::TaskDetails;
use crate::tasks::record::{FollowUpKind, Plan, Task, Verdict, joined};
use crate::tasks::service::{Draft, Origin};

/// How many of the latest sittings are checked, besides those with an open task.
/// The limit keeps the work from growing over the years.
const SITTINGS: i64 = 50;

/// The time allowed for a step if the policy sets none.
const USUAL_TIME: Days = Days::new(14);

/// Updates the task of one sitting, or those of the whole council.
pub(super) async fn update_tasks(
    context: &CouncilContext,
    only: Option<SittingId>,
) -> Result<(), ServiceError> {
    let today = context.services.today();
    let work = Box::pin(settle(context, only, today));
    match only {
        Some(_) => work.await.map(drop),
        None => unless_unchanged(context, CouncilWork::Minutes, today, work).await.map(drop),
    }
}

async fn settle(
    context: &CouncilContext,
    only: Option<SittingId>,
    today: NaiveDate,
) -> Result<Tally, ServiceError> {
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
        let mut ids = Vec::from_iter(only);
        if ids.is_empty() {
            ids = [sittings_with_open_minutes(conn, council).await?, past.clone()].concat();
        }
        let parts = [FilePart::Minutes, FilePart::Sittings];
        Ok::<_, StoreError>((PanelFile::of_sittings(ids).load(conn, council, parts).await?, past))
    });
    let (file, past) = read.await?;
    // These sittings have no decision that requires minutes, so the policy is asked whether their other items do.
    let is_in_question = |sitting: &&Sitting| {
        let progress = MinutesProgress::in_file(&file, sitting.id);
        let is_over = past.contains(&sitting.id) && sitting.held_on < today;
        progress.next().is_some()
            && progress.of_children(MinutesStep::Write).next().is_none()
            && (is_over || progress != MinutesProgress::default())
            && context.policy(sitting.held_on).is_ok_and(has_minutes)
    };
    let asked: Vec<SittingId> =
        file.sittings.values().filter(is_in_question).map(|it| it.id).collect();
    let agendas = (!asked.is_empty()).then_some(FilePart::Agendas);
    let file = file.for_sittings(asked.clone()).read(context, agendas).await?;
    let mut tally = Tally::default();
    for (id, sitting) in &file.sittings {
        let progress = MinutesProgress::in_file(&file, *id);
        let required = match asked.contains(id) {
            true => without_decision(context, sitting, file.agenda(*id)).await?,
            false => of_children(&progress, MinutesStep::Write),
        };
        let own = progress.tasks.iter().filter(|it| MinutesStep::of(it).is_some()).cloned();
        let mut plan = engine::plan(own, context.services.now());
        decide(context.policy(sitting.held_on)?, *id, &progress, required, &mut plan);
        tally.settle(context, Lock::Minutes(*id, progress), plan).await?;
    }
    Ok(tally)
}

/// Plans the task for the next step of a sitting's minutes, and ends the tasks for other steps.
fn decide(
    policy: &Policy,
    id: SittingId,
    progress: &MinutesProgress,
    required: Option<Draft>,
    plan: &mut Plan,
) {
    let wanted = progress.next().and_then(|step| {
        let origin = Origin { sitting_id: Some(id), ..Origin::default() };
        // A user can cancel the chair's task, so it does not come back. The other tasks can only be completed.
        let returns =
            if step == MinutesStep::Approve { ComesBack::Never } else { ComesBack::AtOnce };
        let mut task = draft(policy, progress, step, required)?.wanted(origin).returning(returns);
        task.updates_details = true;
        Some(task)
    });
    plan.want(wanted.as_slice(), |task| match done(progress, task) {
        Some((kind, on)) => Some(Verdict::DoneBy(kind, on)),
        None => Some(Verdict::cancel(NO_LONGER_NEEDED)),
    });
}

fn has_minutes(policy: &Policy) -> bool {
    let mut rules = policy.rulebook.rules.iter();
    Code::new(MINUTES).is_ok_and(|code| rules.any(|rule| rule.can_create(&code)))
}

/// Merges the tasks that the sitting's decisions have for one step into a single task.
fn of_children(progress: &MinutesProgress, step: MinutesStep) -> Option<Draft> {
    let all = progress.of_children(step);
    let first = all.clone().next()?;
    Some(Draft {
        kind: first.kind,
        code: first.code.clone(),
        responsible_role: first.responsible_role.clone(),
        due_on: all.clone().filter_map(|it| it.due_on).min(),
        clauses: all.flat_map(|it| it.clauses.clone()).unique().collect(),
        details: TaskDetails::default(),
    })
}

/// Asks the policy whether the items without a decision need minutes, or a sitting without any item.
async fn without_decision(
    context: &CouncilContext,
    sitting: &Sitting,
    agenda: &[Booking],
) -> Result<Option<Draft>, ServiceError> {
    use BookingStatus::{Decided, RemovedFromList, Withdrawn};
    let mut items = agenda.iter().filter(|it| ![Withdrawn, RemovedFromList].contains(&it.status));
    let undecided =
        items.clone().filter(|it| it.status != Decided).map(|it| Some(&it.request_type));
    let held_on = sitting.held_on;
    for request in undecided.chain(items.next().is_none().then_some(None)).unique() {
        let mut sheet = FactSheet::default();
        sheet
            .code(fact::PANEL, Some(&sitting.panel))
            .day(fact::PANEL_DATE, Some(held_on))
            .code(fact::REQUEST_TYPE, request);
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
    progress: &MinutesProgress,
    step: MinutesStep,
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
        MinutesStep::Write => {
            let waits = required
                .as_ref()
                .is_some_and(|it| !it.clauses.iter().any(|id| is_met_with_chair(policy, id)));
            let mut draft = required
                .filter(|_| is_first)
                .or_else(|| own(MINUTES, PANEL_ADMINISTRATOR, local_day(latest?.created_at)))?;
            draft.details.marks.met_by_approval = waits.then_some(true);
            draft.details.other.insert(Output::Addressees.name().to_owned(), json!([PANEL_CHAIR]));
            (draft, "Write the minutes of the sitting, and send them to the chair.")
        }
        MinutesStep::Approve => {
            let mut draft = own(APPROVE_MINUTES, PANEL_CHAIR, progress.with_chair_on()?)?;
            // The task changes with the draft, so that completing it approves no other text than the chair has read.
            draft.details.marks.minutes_version = Some(latest?.version);
            if let Some(mut required) = required.filter(|it| is_first && it.due_on.is_some()) {
                required
                    .clauses
                    .retain(|id| has_time_limit(policy, id) && !is_met_with_chair(policy, id));
                if !required.clauses.is_empty() {
                    (draft.due_on, draft.clauses) = (required.due_on, required.clauses);
                }
            }
            (
                draft.done_by("approveSittingMinutes"),
                "Read the draft of the minutes, and approve it.",
            )
        }
        MinutesStep::Distribute => {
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
            draft.details.other.insert(Output::MissingRecipients.name().to_owned(), json!(to));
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
    draft.details.revision = Some(progress.revision());
    draft.details.other.extend(
        latest
            .filter(|_| step != MinutesStep::Write)
            .map(|it| ("minutesId".to_owned(), json!(it.id))),
    );
    Some(draft.saying(description))
}

/// The kind and the day of the record by which the step of a task was taken.
fn done(progress: &MinutesProgress, task: &Task) -> Option<(RecordKind, NaiveDate)> {
    let revision = progress.revisions.iter().find(|it| it.number == revision_of(task));
    match MinutesStep::of(task)? {
        MinutesStep::Write => Some((RecordKind::FollowUp, progress.with_chair_on()?)),
        MinutesStep::Approve => Some((RecordKind::MinutesApproval, revision?.approved_on?)),
        MinutesStep::Distribute => {
            let first = revision.filter(|it| it.number == progress.revision())?.distributed_on?;
            Some((
                RecordKind::FollowUp,
                progress
                    .of_children(MinutesStep::Distribute)
                    .filter_map(|it| it.completed_on)
                    .fold(first, NaiveDate::max),
            ))
        }
    }
}

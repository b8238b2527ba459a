//! Stores an amendment: a correction of a decision that keeps its outcome and its carers.
//!
//! The new record replaces the earlier one and takes over its tasks, so nothing has to be done again.
//! `correction.rs` chooses between this and a full replacement.

use permanence_core::contract::code::task::CHECK_SENT_LETTER;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, RATIFY};
use permanence_service::fact_sheet::local_day;
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::ids::{DecisionId, PersonId, TaskId};

use super::continued::continued_among;
use super::correction::Replacement;
use super::record::{Decision, DecisionKind};
use super::service::{DecisionWithTasks, create_in_txn};
use super::store::decision_get;
use super::withdrawal::Withdrawal;
use crate::bookings::additions::unchanged_in_txn;
use crate::letters::text::{changes_words, siblings};
use crate::people::names::Names;
use crate::tasks::carried_over::CarriedOver;
use crate::tasks::corrections::{correct_minutes_in_txn, due_after};
use crate::tasks::engine::{self, add_in_txn, apply_in_txn};
use crate::tasks::filing::{files_decision, of_changed_decision};
use crate::tasks::record::{FollowUpKind, Task, TaskState, Verdict};
use crate::tasks::service::{Draft, Origin};
use crate::tasks::store::{task_list_of_decision, task_list_of_decisions};

/// The reason for cancelling a task that the corrected decision does not require.
const DECISION_CORRECTED: &str = "decision_corrected";

/// The sent letters whose text an amendment changes, each with its writer if the council has a record of them.
#[derive(Clone)]
pub(super) struct Amendment(Vec<(Task, Option<PersonId>)>);

impl Amendment {
    /// Copies the decision maker and the ratification to the replacement, and finds the sent letters that would read differently.
    pub(super) async fn of(
        context: &CouncilContext,
        old: &Decision,
        replacement: &mut Replacement,
    ) -> Result<Self, ServiceError> {
        keep_maker(old, &mut replacement.decision);
        keep_ratification(old, replacement);
        let (id, new) = (old.id, &replacement.decision);
        let tasks =
            context.read(async |conn, council| task_list_of_decision(conn, council, id).await);
        let mut letters = tasks.await?;
        letters.retain(|it| it.kind == FollowUpKind::Letter && it.status == TaskState::Completed);
        let mut changed = Vec::new();
        for letter in letters {
            if changes_words(context, &letter, old, new).await?
                && !is_asked_for_sibling(context, &letter).await?
            {
                let writer = letter.completed_by.clone();
                let known = Names::load(context, [], [], writer.clone()).await?;
                let writer = writer.filter(|it| !known.has_left(it, context.services.today()));
                changed.push((letter, writer.and_then(|it| known.id_of(&it))));
            }
        }
        Ok(Self(changed))
    }

    /// Marks the earlier decision as corrected, stores the new one, and moves the tasks to it.
    pub(super) async fn store_in_txn(
        self,
        unit: &mut Unit<'_>,
        mut old: Decision,
        why: Withdrawal,
        Replacement { decision, case, heard, drafts, before }: Replacement,
        continued: &[Option<TaskId>],
    ) -> Result<DecisionWithTasks, ServiceError> {
        let mut booking = None;
        if let Some((item, _)) = &heard {
            booking = Some(unchanged_in_txn(unit, &item.booking).await?);
        }
        let stored = task_list_of_decision(unit.tx, unit.council, old.id).await?;
        continued_among(&stored, continued)?;
        let reason = Some(why.reason.clone());
        old.details.withdrawal = Some(why);
        let old = unit.update(old, reason.clone()).await?;
        let decision = create_in_txn(unit, decision, reason.clone()).await?;
        if let Some(seen) = booking {
            let mut booking = seen.clone();
            booking.details.carers.clone_from(&decision.details.carers);
            if decision.kind == DecisionKind::Recommendation {
                booking.details.recommendation_id = Some(decision.id);
            }
            if booking != seen {
                unit.update(booking, reason.clone()).await?;
            }
        }
        follow_in_ratified_in_txn(unit, &old, &decision).await?;

        let tasks = CarriedOver::of(stored.clone(), before, drafts, continued);
        let changes_minutes = tasks.changes_actions || !has_same_words(&old, &decision);
        let mut new = tasks.new;
        if changes_minutes {
            new.extend(of_changed_decision(&tasks.kept, local_day(unit.now)));
        }
        apply_in_txn(unit, tasks.dropped, Verdict::cancel(DECISION_CORRECTED), reason.clone())
            .await?;
        for mut task in tasks.kept {
            task.decision_id = Some(decision.id);
            let is_filed = files_decision(&task.details) && task.status == TaskState::Completed;
            let marks = &mut task.details.marks;
            if is_filed || (marks.issued_sha256.is_some() && marks.issued_for.is_none()) {
                marks.corrected_from.get_or_insert(old.id);
            }
            unit.update(task, reason.clone()).await?;
        }
        add_in_txn(unit, Origin::from(&decision), new).await?;
        self.ask_writers_in_txn(unit, &decision, &stored).await?;
        if changes_minutes {
            correct_minutes_in_txn(unit, &old, &stored, None).await?;
        }
        let tasks = task_list_of_decision(unit.tx, unit.council, decision.id).await?;
        Ok(DecisionWithTasks { decision, tasks, case, booking_status: None })
    }

    /// Gives the writer of each changed letter a task to consider sending it again, unless they have such a task open.
    async fn ask_writers_in_txn(
        self,
        unit: &mut Unit<'_>,
        decision: &Decision,
        stored: &[Task],
    ) -> Result<(), ServiceError> {
        let (mut plan, due_on) = (engine::plan([], unit.now), due_after(local_day(unit.now)));
        for (letter, writer) in self.0 {
            let role =
                letter.responsible_role.as_ref().map_or(PANEL_ADMINISTRATOR, |it| it.as_str());
            let is_asked =
                stored.iter().any(|it| it.is_open() && it.details.letter_id == Some(letter.id));
            let Some(draft) = Draft::own(CHECK_SENT_LETTER, role, due_on).filter(|_| !is_asked)
            else {
                continue;
            };
            let text = "The decision was corrected after its letter was sent, so the letter would now read differently. The outcome is the same. To send it again, reopen the letter. Otherwise complete this task.";
            let mut wanted = draft.saying(text).wanted(Origin::from(decision));
            (wanted.assignee_id, wanted.details.letter_id) = (writer, Some(letter.id));
            wanted.details.follows_worker = writer.map(|_| false);
            plan.add([wanted]);
        }
        engine::store_in_txn(unit, plan, None).await.map(drop)
    }
}

/// Whether a sibling's copy of this letter already has such a task. A letter for several children needs only one.
async fn is_asked_for_sibling(
    context: &CouncilContext,
    letter: &Task,
) -> Result<bool, ServiceError> {
    let twins = siblings(context, letter).await?;
    let ids: Vec<DecisionId> = twins.iter().filter_map(|it| it.task.decision_id).collect();
    if ids.is_empty() {
        return Ok(false);
    }
    let read =
        context.read(async |conn, council| task_list_of_decisions(conn, council, &ids).await);
    let is_about_twin =
        |task: &Task| twins.iter().any(|it| task.details.letter_id == Some(it.task.id));
    Ok(read.await?.iter().any(|it| it.is_open() && is_about_twin(it)))
}

/// Keeps the name of the original decision maker, because correcting the words of a decision is not making it.
fn keep_maker(old: &Decision, new: &mut Decision) {
    new.details.keeps_outcome = true;
    let names_other =
        new.details.on_behalf_of.is_some() && new.details.on_behalf_of != old.details.on_behalf_of;
    if new.decided_by == old.decided_by && !names_other {
        let name = old.details.name_in(&old.decided_by);
        new.details.decided_by_name = name.or(new.details.decided_by_name.take());
    }
}

/// The ratification of an urgent decision stays due at the same sitting, unless the decision has another day.
fn keep_ratification(old: &Decision, replacement: &mut Replacement) {
    let Replacement { decision, drafts, before, .. } = replacement;
    let Some(earlier) = &old.details.ratification else { return };
    let Some(action) = drafts.iter_mut().find(|it| it.code == *RATIFY) else {
        before.extend(Draft::own(RATIFY, PANEL_ADMINISTRATOR, old.decided_on));
        return;
    };
    if decision.decided_on == old.decided_on {
        action.due_on = earlier.due_on;
        decision.details.ratification = Some(earlier.clone());
    }
    before.push(Draft { due_on: earlier.due_on, ..action.clone() });
}

/// If the earlier record ratified or refused an urgent decision, points that urgent decision at the new record.
async fn follow_in_ratified_in_txn(
    unit: &mut Unit<'_>,
    old: &Decision,
    new: &Decision,
) -> Result<(), ServiceError> {
    let Some(id) = old.details.ratifies else { return Ok(()) };
    let mut urgent =
        decision_get(unit.tx, unit.council, id).await?.ok_or(ServiceError::NotFound)?;
    let settled = urgent.details.ratification.as_mut().filter(|it| it.decision_id == Some(old.id));
    let Some(ratification) = settled else { return Ok(()) };
    ratification.decision_id = Some(new.id);
    if urgent.ratified_on.is_some() {
        (urgent.ratified_on, urgent.ratified_by) =
            (Some(new.decided_on), Some(new.decided_by.clone()));
    }
    unit.update(urgent, None).await.map(drop)
}

/// Whether two versions of a decision would read the same in the minutes, apart from their actions.
fn has_same_words(old: &Decision, new: &Decision) -> bool {
    let (before, now) = (&old.details, &new.details);
    let facts = |it: &Decision| it.details.facts.clone().unwrap_or_default();
    (&old.rationale, &old.conditions, &old.timescale, &old.dissent)
        == (&new.rationale, &new.conditions, &new.timescale, &new.dissent)
        && (old.brief(false), facts(old)) == (new.brief(false), facts(new))
        && (before.review_on, &before.carers) == (now.review_on, &now.carers)
}

//! Tracks a sitting's minutes through three steps: write them for the chair, approve them, distribute them.
//!
//! The sitting has one task for the next step.
//! Each decision also has its own tasks to write and distribute the minutes, which the policy's rules read and a case system completes for each child.
//! Completing the sitting's task completes the children's, and the other way round.

use chrono::NaiveDate;
use permanence_core::contract::Output;
use permanence_core::contract::record::RecordKind;
use permanence_core::{Code, CouncilCode};
use permanence_service::{ServiceError, Unit};
use permanence_store::ids::SittingId;
use permanence_store::{Conn, StoreError};

use super::distribution::{recipients, roles_in};
use super::engine::apply_in_txn;
use super::record::{Disclosure, FollowUpKind, ON_MINUTES, Task, Verdict, joined};
use super::service::visible;
use crate::minutes::record::{MinutesStatus, Revision};
use crate::minutes::store::minutes_get;
use crate::panel_file::record::{FilePart, PanelFile};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum MinutesStep {
    Write,
    Approve,
    Distribute,
}

/// The revisions of one sitting's minutes, and all tasks on them.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct MinutesProgress {
    pub(crate) revisions: Vec<Revision>,
    pub(crate) tasks: Vec<Task>,
}

impl MinutesStep {
    /// The step that a sitting's own task is for.
    pub(crate) fn of(task: &Task) -> Option<Self> {
        let is_own = task.case_id.is_none()
            && task.sitting_id.is_some()
            && ON_MINUTES.contains(&task.code.as_str());
        [Self::Write, Self::Approve, Self::Distribute]
            .into_iter()
            .find(|it| is_own && it.kind() == task.kind)
    }

    pub(crate) const fn kind(self) -> FollowUpKind {
        match self {
            Self::Write => FollowUpKind::Record,
            Self::Approve => FollowUpKind::Action,
            Self::Distribute => FollowUpKind::Distribution,
        }
    }
}

impl MinutesProgress {
    pub(crate) async fn load(
        conn: &mut Conn,
        council: &CouncilCode,
        id: SittingId,
    ) -> Result<Self, StoreError> {
        let file = PanelFile::of_sittings([id]).load(conn, council, [FilePart::Minutes]).await?;
        Ok(Self::in_file(&file, id))
    }

    pub(crate) fn in_file(file: &PanelFile, id: SittingId) -> Self {
        let tasks = file.on_minutes(id).iter().filter(|it| !it.is_dropped());
        Self { revisions: file.revisions(id).to_vec(), tasks: tasks.cloned().collect() }
    }

    /// The next step, if there is one. Minutes that are kept in another system have only the step `Write`.
    pub(crate) fn next(&self) -> Option<MinutesStep> {
        let is_written = self.with_chair_on().is_some();
        match self.revisions.last().map(|it| it.status) {
            None | Some(MinutesStatus::Draft) if !is_written => Some(MinutesStep::Write),
            None => None,
            Some(MinutesStatus::Draft) => Some(MinutesStep::Approve),
            Some(MinutesStatus::Approved) => (self.open(MinutesStep::Distribute).next().is_some()
                || !self.earlier_recipients().is_empty())
            .then_some(MinutesStep::Distribute),
            Some(_) => (!self.missing().is_empty()).then_some(MinutesStep::Distribute),
        }
    }

    pub(crate) fn revision(&self) -> i64 {
        self.revisions.last().map_or(1, |it| it.number)
    }

    /// The sitting's latest task for a step of the latest revision.
    pub(crate) fn task(&self, step: MinutesStep) -> Option<&Task> {
        self.tasks
            .iter()
            .rfind(|it| MinutesStep::of(it) == Some(step) && revision_of(it) == self.revision())
    }

    /// The children's own tasks for a step, one for each decision.
    pub(crate) fn of_children(&self, step: MinutesStep) -> impl Iterator<Item = &Task> + Clone {
        self.tasks.iter().filter(move |it| it.case_id.is_some() && it.kind == step.kind())
    }

    pub(crate) fn open(&self, step: MinutesStep) -> impl Iterator<Item = &Task> + Clone {
        self.of_children(step).filter(|it| it.is_open())
    }

    /// The day on which the chair got the latest revision. One that the chair has approved counts as sent.
    pub(crate) fn with_chair_on(&self) -> Option<NaiveDate> {
        let own = self.task(MinutesStep::Write);
        let each = self
            .of_children(MinutesStep::Write)
            .map(|it| it.completed_on.or(it.details.approved_by_chair_on));
        let counts = self.revision() == 1 && own.is_none_or(|it| it.details.reopened_on.is_none());
        let of_all = each
            .collect::<Option<Vec<_>>>()
            .filter(|_| counts)
            .and_then(|days| days.into_iter().max());
        own.and_then(|it| it.completed_on).or(of_all).or_else(|| self.revisions.last()?.approved_on)
    }

    /// The roles that had an earlier revision.
    pub(crate) fn earlier_recipients(&self) -> Vec<Code> {
        let Some((latest, earlier)) =
            self.revisions.split_last().filter(|(_, earlier)| !earlier.is_empty())
        else {
            return Vec::new();
        };
        if let Some(sent) = earlier.iter().rfind(|it| !it.sent_to.is_empty()) {
            return sent.sent_to.clone();
        }
        sent_to(
            self.of_children(MinutesStep::Distribute)
                .filter(|it| it.updated_at <= latest.created_at),
        )
    }

    /// The required recipients who lack the latest revision after a sending.
    pub(crate) fn missing(&self) -> Vec<Code> {
        let begun = self.open(MinutesStep::Distribute).filter(|it| it.details.sent_to.is_some());
        let mut roles = begun.fold(self.missing_again(), |all, it| {
            joined(all, &roles_in(&it.details, Output::MissingRecipients))
        });
        // A role that has the latest revision is not missing, even if a hidden child's task still lists it.
        roles.retain(|role| self.revisions.last().is_some_and(|it| !it.sent_to.contains(role)));
        roles
    }

    /// The required recipients who had an earlier revision and lack the latest.
    /// Other earlier recipients need not get the correction, because they may have had the minutes by mistake.
    pub(crate) fn missing_again(&self) -> Vec<Code> {
        let required: Vec<Code> =
            self.of_children(MinutesStep::Distribute).flat_map(recipients).collect();
        let mut roles = self.earlier_recipients();
        roles.retain(|role| {
            required.contains(role)
                && self.revisions.last().is_some_and(|it| !it.sent_to.contains(role))
        });
        roles
    }
}

pub(crate) fn revision_of(task: &Task) -> i64 {
    task.details.revision.unwrap_or(1)
}

/// Passes the completion of a sitting's task to write the minutes, or its reopening, on to the children whom the caller sees.
pub(super) async fn pass_to_children_in_txn(
    unit: &mut Unit<'_>,
    task: &Task,
) -> Result<(), ServiceError> {
    let Some(id) = task.sitting_id.filter(|_| MinutesStep::of(task) == Some(MinutesStep::Write))
    else {
        return Ok(());
    };
    let progress = MinutesProgress::load(unit.tx, unit.council, id).await?;
    if task.details.marks.met_by_approval.is_some() && !progress.revisions.is_empty() {
        return Ok(());
    }
    let is_undone = revision_of(task) == 1 && task.details.reopened_on.is_some();
    for id in progress.of_children(MinutesStep::Write).map(|it| it.id).collect::<Vec<_>>() {
        let own = match visible(unit.tx, unit.caller, id).await {
            Err(ServiceError::NotFound) => continue,
            other => other?,
        };
        let is_passed_on = own.details.completed_by_record == Some(RecordKind::FollowUp);
        let verdict = match task.completed_on {
            Some(on) if own.completed_on.is_none() => Verdict::DoneBy(RecordKind::FollowUp, on),
            None if is_undone && is_passed_on => Verdict::Reopen,
            _ => continue,
        };
        apply_in_txn(unit, [own], verdict, None).await?;
    }
    Ok(())
}

/// Marks approved minutes as distributed if this sending completes the last child's distribution. Returns their new version.
pub(super) async fn pass_to_minutes_in_txn(
    unit: &mut Unit<'_>,
    task: &Task,
    on: NaiveDate,
    roles: &[Code],
    stated: Disclosure,
) -> Result<Option<i64>, ServiceError> {
    let Some(id) = task.sitting_id.filter(|_| ON_MINUTES.contains(&task.code.as_str())) else {
        return Ok(None);
    };
    let progress = MinutesProgress::load(unit.tx, unit.council, id).await?;
    let is_last = progress.open(MinutesStep::Distribute).all(|it| it.id == task.id)
        && progress.earlier_recipients().is_empty();
    let Some(latest) =
        progress.revisions.last().filter(|it| is_last && it.status == MinutesStatus::Approved)
    else {
        return Ok(None);
    };
    let mut minutes =
        minutes_get(unit.tx, unit.council, latest.id).await?.ok_or(ServiceError::Stale)?;
    minutes.status = MinutesStatus::Distributed;
    minutes.note_sending(
        on,
        &joined(sent_to(progress.of_children(MinutesStep::Distribute)), roles),
        stated,
    );
    Ok(Some(unit.update(minutes, None).await?.version))
}

fn sent_to<'a>(tasks: impl Iterator<Item = &'a Task>) -> Vec<Code> {
    tasks.fold(Vec::new(), |all, it| joined(all, it.details.sent_to.as_deref().unwrap_or_default()))
}

//! Creates the tasks to put approved minutes on each child's file in the council's case system.
//! After a correction, only the children whose part has changed get a new task.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::contract::fact;
use permanence_core::facts::FactValue;
use permanence_core::rulebook::FiledDocument;
use permanence_core::{Capability, Facts};
use permanence_service::fact_sheet::{FactSheet, local_day};
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::ids::{CaseId, SittingId};

use super::changes::{Change, of_children};
use super::record::{Minutes, MinutesItem};
use crate::decisions::record::DecisionKind;
use crate::decisions::store::decision_list_by_ids;
use crate::sittings::service::get as sitting;
use crate::tasks::corrections::due_after;
use crate::tasks::engine::{add_in_txn, apply_in_txn};
use crate::tasks::filing::{again, required};
use crate::tasks::judgement::{facts_of, insert};
use crate::tasks::record::{Task, TaskState, Verdict};
use crate::tasks::service::{Draft, Origin};
use crate::tasks::store::task_list_of_sittings;

/// The reason for cancelling a filing task whose text a later revision has changed.
const MINUTES_CORRECTED: &str = "minutes_corrected";

/// The filing that the approval of one revision requires.
#[derive(Clone)]
pub(super) struct MinutesToFile {
    sitting_id: SittingId,
    revision: i64,
    /// The codes of the policy's tasks to file minutes.
    codes: Vec<String>,
    children: Vec<(CaseId, Change)>,
    /// What the policy requires of each item.
    required: Vec<(Origin, Draft)>,
}

impl MinutesToFile {
    /// Plans the filing of a draft that is approved on this day, for all its children, including those hidden from the chair.
    /// `None` if the policy files no minutes.
    pub(super) async fn plan(
        context: &CouncilContext,
        minutes: &Minutes,
        on: NaiveDate,
    ) -> Result<Option<Self>, ServiceError> {
        let policy = context.policy(on)?;
        let entries = policy.rulebook.filing.iter();
        let entries = entries.filter(|it| it.document == FiledDocument::Minutes);
        let codes = entries.map(|it| it.code().to_owned()).collect_vec();
        if codes.is_empty() {
            return Ok(None);
        }
        let (sitting, items) =
            (sitting(context, minutes.sitting_id).await?, &minutes.content.items);
        let decision_of = |item: &MinutesItem| {
            item.decision.as_ref().filter(|it| it.kind != DecisionKind::Recommendation)?.decision_id
        };
        let ids = items.iter().filter_map(decision_of).collect_vec();
        let read =
            context.read(async |conn, council| decision_list_by_ids(conn, council, &ids).await);
        let (decisions, mut questions) = (read.await?, Vec::<Facts>::new());
        for item in items {
            let mut facts = match decisions.iter().find(|it| Some(it.id) == decision_of(item)) {
                Some(decision) => facts_of(context, decision, &[])?,
                None => {
                    let mut sheet = FactSheet::default();
                    sheet
                        .code(fact::PANEL, Some(&sitting.panel))
                        .day(fact::PANEL_DATE, Some(sitting.held_on))
                        .code(fact::REQUEST_TYPE, Some(&item.request_type));
                    sheet.into_facts()
                }
            };
            insert(&mut facts, fact::APPROVED_BY_CHAIR_ON, FactValue::Date(on));
            questions.push(facts);
        }
        let answers = context.ask_each(Capability::FollowUp, on, questions).await?;
        let mut all = Vec::new();
        for (item, answer) in items.iter().zip(answers) {
            let (asked, request) =
                (answer.follow_ups.iter().map(Draft::from).collect_vec(), Some(&item.request_type));
            let origin = Origin {
                case_id: Some(item.case_id),
                booking_id: Some(item.booking_id),
                sitting_id: Some(sitting.id),
                decision_id: decision_of(item),
            };
            let drafts = required(policy, FiledDocument::Minutes, &asked, request, sitting.held_on);
            all.extend(drafts.into_iter().map(|draft| (origin, draft)));
        }
        let children = of_children(context, minutes).await?;
        Ok(Some(Self {
            sitting_id: sitting.id,
            revision: minutes.revision,
            codes,
            children,
            required: all,
        }))
    }

    pub(super) async fn store_in_txn(self, unit: &mut Unit<'_>) -> Result<(), ServiceError> {
        let codes = self.codes.iter().map(String::as_str).collect_vec();
        let stored =
            task_list_of_sittings(unit.tx, unit.council, &[self.sitting_id], &codes).await?;
        for (case_id, change) in &self.children {
            for code in &codes {
                let own =
                    stored.iter().filter(|it| it.case_id == Some(*case_id) && it.code == **code);
                let own = own.cloned().sorted_by_key(|it| it.id).collect_vec();
                let mut required = self.required.iter();
                let required =
                    required.find(|it| it.0.case_id == Some(*case_id) && it.1.code == **code);
                self.follow_in_txn(unit, own, *change, required.cloned()).await?;
            }
        }
        Ok(())
    }

    /// Updates one child's filing for the new revision. `own` are the child's filing tasks with one code, oldest first.
    async fn follow_in_txn(
        &self,
        unit: &mut Unit<'_>,
        own: Vec<Task>,
        change: Change,
        required: Option<(Origin, Draft)>,
    ) -> Result<(), ServiceError> {
        let is_needed = match change {
            Change::New => own.iter().all(Task::is_dropped),
            // Minutes from before the policy had filing have no task, and need none.
            Change::Same => own.last().is_some_and(Task::is_dropped),
            Change::Changed => true,
        };
        let (today, open) = (local_day(unit.now), own.iter().filter(|it| it.is_open()).cloned());
        if !is_needed {
            for mut task in open.filter(|it| it.details.revision.is_none()).collect_vec() {
                task.details.revision = Some(self.revision);
                unit.update(task, None).await?;
            }
            return Ok(());
        }
        // A client may have filed the earlier text under the id of the open task, so the new text gets a new task.
        apply_in_txn(unit, open.collect_vec(), Verdict::cancel(MINUTES_CORRECTED), None).await?;
        let filed = own.iter().rfind(|it| it.status == TaskState::Completed);
        let (origin, mut draft) = match (required, filed) {
            (Some(required), None) => required,
            (Some((origin, draft)), Some(_)) => {
                (origin, Draft { due_on: Some(due_after(today)), ..draft })
            }
            // The policy would not file the corrected outcome, but the file has the earlier text, so the correction is filed too.
            (None, Some(filed)) => {
                (Origin { decision_id: None, ..Origin::from(filed) }, again(filed, today))
            }
            (None, None) => return Ok(()),
        };
        draft.details.revision = Some(self.revision);
        add_in_txn(unit, origin, [draft]).await.map(drop)
    }
}

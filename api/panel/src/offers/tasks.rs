//! Checks which operations a task offers the caller: whether they may change or close it, and whether the policy allows its completion today.

use std::collections::{HashMap, HashSet};
use std::slice::from_ref;

use permanence_cases::offers::acting_with;
use permanence_cases::record::Case;
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{CaseId, SittingId, TaskId};
use serde_json::Value;

use super::{Check, Checks};
use crate::panel_file::record::{FilePart, PanelFile};
use crate::posts::approver::ApprovalCheck;
use crate::posts::service::Posts;
use crate::tasks::approval::approvable;
use crate::tasks::for_post::{may_change, may_close, signing_post};
use crate::tasks::judgement::{forbidden, refuse_forbidden};
use crate::tasks::management::may_cancel;
use crate::tasks::minutes_steps::MinutesStep;
use crate::tasks::owner::Owner;
use crate::tasks::record::{FollowUpKind, Task, TaskState};
use crate::tasks::reopening::refuse_if_withdrawn;
use crate::tasks::requests::is_officers_request;

pub(crate) const COMPLETE: &str = "completeTask";

/// The records that these checks need, loaded once for a list of tasks.
pub struct TaskOffers {
    /// The context, with the caller's scope for changing tasks.
    context: CouncilContext,
    /// The caller's posts and the sittings of the minutes. They are loaded only if the caller needs a post.
    file: PanelFile,
    own: HashSet<TaskId>,
    /// The tasks whose completion the policy refuses.
    /// `None` for tasks that are not stored yet, whose details have the policy's answer.
    forbidden: Option<HashMap<TaskId, ServiceError>>,
}

impl TaskOffers {
    /// Loads the checks for a list of tasks. The policy is asked once, and only about distributions.
    pub async fn of_list<'a>(
        context: &CouncilContext,
        tasks: &[Task],
        case: impl Fn(CaseId) -> Option<&'a Case>,
    ) -> Result<Self, ServiceError> {
        Box::pin(Self::with_owner(context, tasks, case, None)).await
    }

    /// As [`Self::of_list`], but reuses `owner` if it is loaded already.
    pub(crate) async fn with_owner<'a>(
        context: &CouncilContext,
        tasks: &[Task],
        case: impl Fn(CaseId) -> Option<&'a Case>,
        owner: Option<&Owner<'_>>,
    ) -> Result<Self, ServiceError> {
        let writes = context.caller.rights.has(Right::ActionsWrite);
        let case = |task: &Task| task.case_id.and_then(&case);
        let own_of = |owner: &Owner<'_>, tasks: Vec<&Task>| -> HashSet<TaskId> {
            tasks.into_iter().filter(|it| owner.has(it, case(it))).map(|it| it.id).collect()
        };
        let own = owner.map(|it| own_of(it, tasks.iter().collect())).unwrap_or_default();
        let tasks: Vec<&Task> = tasks.iter().filter(|it| writes || own.contains(&it.id)).collect();
        let open = || tasks.iter().copied().filter(|it| it.status == TaskState::Open);
        let of_chair = tasks.iter().copied().filter(|it| takes_approval(it));
        let of_chair =
            of_chair.chain(open().filter(|it| MinutesStep::of(it) == Some(MinutesStep::Approve)));
        let mut wanted: Vec<Option<SittingId>> = of_chair.map(|it| it.sitting_id).collect();
        wanted.extend(open().filter_map(|it| signing_post(context, it)).map(|_| None));
        let mut offers = Self { own, ..Self::with_posts(context, wanted).await? };
        let depends_on_owner = |task: &&Task| {
            let may = |is_own| offers.closes(task, case(task), is_own).is_ok();
            let changes = |is_own| may_change(&offers.context, task, case(task), is_own).is_ok();
            owner.is_none() && (may(false) != may(true) || changes(false) != changes(true))
        };
        let unknown: Vec<&Task> = tasks.iter().copied().filter(depends_on_owner).collect();
        if !unknown.is_empty() {
            offers.own = own_of(&Owner::for_tasks(context, &unknown).await?, unknown);
        }
        let sendings: Vec<&Task> =
            open().filter(|it| it.kind == FollowUpKind::Distribution).collect();
        let refused = forbidden(context, &sendings, context.services.today()).await;
        let refused = refused
            .unwrap_or_else(|error| sendings.iter().map(|it| (it.id, error.clone())).collect());
        offers.forbidden = Some(refused.into_iter().collect());
        Ok(offers)
    }

    /// Loads the caller's posts if any check needs them.
    /// `wanted` has the sitting of each such check, or `None` for a check without a sitting.
    async fn with_posts(
        context: &CouncilContext,
        wanted: Vec<Option<SittingId>>,
    ) -> Result<Self, ServiceError> {
        if wanted.is_empty() || !Posts::are_required(context) {
            return Ok(Self::unread(context));
        }
        let parts = FilePart::of_approver(&context.caller);
        let file =
            PanelFile::of_sittings(wanted.into_iter().flatten()).read(context, parts).await?;
        Ok(Self { file, ..Self::unread(context) })
    }

    /// Loads the checks for one task, including all checks of the policy that do not depend on the request's body.
    pub(crate) async fn of_one(
        context: &CouncilContext,
        task: &Task,
        case: Option<&Case>,
    ) -> Result<Self, ServiceError> {
        let (is_open, mut owner) = (task.status == TaskState::Open, None);
        let writer = acting_with(context.caller.clone(), Right::ActionsWrite);
        if is_open && !(writer.rights.has(Right::ActionsWrite) && writer.scope.all) {
            owner = Some(Owner::for_tasks(context, &[task]).await?);
        }
        let mut offers =
            Self::with_owner(context, from_ref(task), |_| case, owner.as_ref()).await?;
        let allowed = match (task.kind, MinutesStep::of(task).zip(task.sitting_id)) {
            _ if !is_open => refuse_if_withdrawn(context, task).await,
            (_, Some((MinutesStep::Distribute, id))) => {
                super::minutes::may_go_out(context, id).await
            }
            (FollowUpKind::Action | FollowUpKind::Record, _) => {
                refuse_forbidden(context, task, context.services.today()).await
            }
            _ => Ok(()),
        };
        offers.forbidden.get_or_insert_default().extend(allowed.err().map(|it| (task.id, it)));
        Ok(offers)
    }

    /// Loads the checks for the tasks of a decision that is about to be recorded.
    /// The response is built in the transaction, where the policy cannot be asked.
    pub(crate) async fn of_new(
        context: &CouncilContext,
        sitting_id: Option<SittingId>,
    ) -> Result<Self, ServiceError> {
        Self::with_posts(context, vec![sitting_id]).await
    }

    /// Only the checks that need no query. They are enough for a new notice or action, which needs no post.
    pub(crate) fn unread(context: &CouncilContext) -> Self {
        let mut context = context.clone();
        context.caller = acting_with(context.caller, Right::ActionsWrite);
        Self { context, file: PanelFile::default(), own: HashSet::new(), forbidden: None }
    }

    /// Whether the task is known to be on the caller's own list.
    pub(crate) fn is_own(&self, task: &Task) -> bool {
        self.own.contains(&task.id)
    }

    pub(crate) fn is_officers_request(&self, task: &Task) -> bool {
        is_officers_request(&self.context.caller, task)
    }

    pub(crate) fn checks(&self, task: &Task, case: Option<&Case>) -> Checks {
        let (context, is_own) = (&self.context, self.is_own(task));
        let changes = may_change(context, task, case, is_own);
        let closes = self.closes(task, case, is_own);
        let approving = ApprovalCheck::of_task(task, context.services.today());
        let chairs = || approving.check_in(context, &self.file).map(drop);
        let completes = match (MinutesStep::of(task), task.kind) {
            (Some(MinutesStep::Approve), _) => chairs(),
            (Some(MinutesStep::Distribute), _) => self.allowed(task),
            (_, FollowUpKind::Notice) => changes.clone(),
            _ => closes.clone().and(self.allowed(task)),
        };
        let cancels = match self.is_officers_request(task) {
            true => Ok(()),
            false => may_cancel(&context.caller, task).and(closes),
        };
        let mut checks = vec![
            (COMPLETE, completes),
            ("approveMinutes", if takes_approval(task) { chairs() } else { Ok(()) }),
            ("updateFollowUp", changes.clone()),
            ("cancelFollowUp", cancels),
            ("reopenFollowUp", changes.and(self.allowed(task))),
            ("escalateFollowUp", Ok(())),
        ];
        if task.case_id.is_none() && !context.caller.scope.all {
            let reason =
                "This task is about no child, and your permission covers only some children.";
            for (_, check) in checks.iter_mut().filter(|it| !(is_own && it.0 == COMPLETE)) {
                *check = Err(ServiceError::Conflict(reason.into()));
            }
        }
        checks
    }

    fn closes(&self, task: &Task, case: Option<&Case>, is_own: bool) -> Check {
        may_close(&self.context, &self.file, self.context.services.today(), task, case, is_own)
    }

    fn allowed(&self, task: &Task) -> Check {
        match &self.forbidden {
            Some(all) => all.get(&task.id).cloned().map_or(Ok(()), Err),
            None if task.kind == FollowUpKind::Distribution
                && task.details.other.get("accepted") == Some(&Value::Bool(false)) =>
            {
                Err(ServiceError::Conflict("The policy does not allow it to be sent yet.".into()))
            }
            None => Ok(()),
        }
    }
}

fn takes_approval(task: &Task) -> bool {
    task.kind == FollowUpKind::Record && approvable(task).is_ok()
}

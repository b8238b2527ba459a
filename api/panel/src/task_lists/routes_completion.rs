//! Completing a task of any kind. Permission: `actions.write`, or `panel.read` for the task's owner.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_cases::service::get as case;
use permanence_core::contract::code::task::{APPROVE_MINUTES, APPROVE_PAPER};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::problem::{Problem, ProblemCode};
use permanence_http::values::codes;
use permanence_http::{IfMatch, Json, Operations, Path, Reply, Routes, Tagged};
use permanence_service::{CouncilContext, Idempotent, ServiceError};
use permanence_store::ids::TaskId;
use serde_json::{Map, Value, json};

use crate::attendance::apologies;
use crate::letters::issuing::{LetterDraft, issue};
use crate::minutes::changes::task_with_text;
use crate::minutes::sign_off::take_step;
use crate::papers::service::{approvals_of, submit};
use crate::tasks::completion::{self, Completion};
use crate::tasks::distribution::recipients;
use crate::tasks::judgement::load_any;
use crate::tasks::owner::Owner;
use crate::tasks::plausibility::check_completed_on;
use crate::tasks::record::{ACCESS_CHECKS, FollowUpKind, Task, TaskDetails};
use crate::tasks::routes::{TaskPath, shown};
use crate::tasks::views::FollowUpView;

pub(super) fn configure(routes: &mut Routes) {
    routes.add(complete_task);
}

/// Completion of a task. Its `schema` in `listTasks` says which fields it needs.
#[dto(input)]
pub struct TaskCompletion {
    /// Date of completion, not in the future. Default: today.
    #[schema(example = "2026-02-27")]
    pub completed_on: Option<NaiveDate>,
    /// Free-text note.
    #[rule(len(1, 2000))]
    #[schema(example = "Told the carers at home.")]
    pub note: Option<String>,
    /// Documents in the council's own systems that show that it was done.
    #[rule(items(0, 20), nested)]
    #[schema(example = json!(null))]
    pub evidence: Option<Vec<Evidence>>,
    /// For a record or an action: the reference under which it is in the council's case management system.
    #[rule(len(1, 200))]
    #[schema(example = json!(null))]
    pub reference: Option<String>,
    /// For a letter, a distribution or a notice: the recipients, by role. Default: all whom the policy names.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    pub sent_to: Option<Vec<String>>,
    /// For a letter or a distribution: whether legal advice was taken on a recipient outside the panel.
    #[schema(example = false)]
    pub legal_advice_taken: Option<bool>,
    /// For a letter or a distribution: whether the chair consented to a recipient outside the panel.
    #[schema(example = false)]
    pub chair_consent: Option<bool>,
    /// For a letter: the facts that it states. With `text` they replace its draft.
    #[schema(value_type = Option<Object>, example = json!(null))]
    pub facts: Option<Map<String, Value>>,
    /// For a letter: its further text.
    #[rule(len(1, 20000))]
    #[schema(example = json!(null))]
    pub text: Option<String>,
}

/// A document that shows that an action was done.
#[dto(both)]
pub struct Evidence {
    /// Title of the document.
    #[rule(len(1, 200))]
    #[schema(example = "Record of the visit")]
    pub title: String,
    /// Its reference in the council's own systems.
    #[rule(len(1, 200))]
    #[schema(example = "DOC-20988")]
    pub reference: String,
}

/// Complete a task
///
/// Completes a task of any kind: an action, a record, a letter, a distribution or a notice. A caller with `actions.write` can
/// complete every task in their scope. Other callers can complete those that `listTasks` returns to them with `mine`.
///
/// A letter stays open until its addressees have it, and minutes until all recipients do; `details.missingRecipients` names them.
/// People who only get a copy of a letter do not keep it open. Completing a sitting's task on its minutes takes that step: the
/// minutes go to the chair, the chair approves them, or they are distributed.
///
/// Completing `approve_paper` approves its papers. The task's version changes with their text, so send as `If-Match` the one from
/// before the approver read them. Completing `agree_apologies` needs `panel.manage`, and records the apologies and the substitute.
///
/// Completion after the due date is accepted and reported as late. The response is 422 with the clause if the policy forbids the
/// completion: for example, a letter lacks required content, or the chair has not approved the minutes.
///
/// A letter or other task about the carers whom siblings share is listed once, and completing it completes it for all the
/// siblings. For this, the children need the same outcome and assignee, and their cases must be unrestricted and visible to you.
#[op(post "/v1/councils/{council}/follow-ups/{followUpId}/completion", tag = "Panel", also(409, 503))]
async fn complete_task(
    who: Authz<scope::PanelRead>,
    path: Path<TaskPath>,
    version: IfMatch,
    body: Json<TaskCompletion>,
) -> Reply<Tagged<FollowUpView>> {
    let (id, body, admits) = (path.follow_up_id.into(), body.0, admits(version));
    let (context, mut task) = permitted(&who, id).await?;
    // These tasks are refreshed first, because their version must match the text that is being approved.
    if [APPROVE_PAPER, APPROVE_MINUTES].contains(&task.code.as_str()) {
        task = task_with_text(&context, id).await?;
    }
    body.fits(task.kind)?;
    Box::pin(check_completed_on(&context, &task, body.completed_on)).await?;
    let sent_to = match body.sent_to.filter(|roles| !roles.is_empty()) {
        Some(roles) => codes("/sentTo", &roles)?,
        None => recipients(&task),
    };
    if sent_to.is_empty() && ![FollowUpKind::Action, FollowUpKind::Record].contains(&task.kind) {
        let message = "The policy names no recipient, so at least one is required.";
        return Err(ServiceError::invalid("/sentTo", "required", message).into());
    }
    let evidence = body.evidence.filter(|all| !all.is_empty()).map(|all| json!(all));
    let mut details = TaskDetails { evidence, reference: body.reference, ..TaskDetails::default() };
    let TaskCompletion { legal_advice_taken, chair_consent, facts, text, .. } = body;
    if matches!(task.kind, FollowUpKind::Letter | FollowUpKind::Distribution) {
        (details.legal_advice_taken, details.chair_consent) = (legal_advice_taken, chair_consent);
    }
    let done = Completion { on: body.completed_on, note: body.note, details };
    if let Some(task) = Box::pin(take_step(&context, &task, &admits, &done, &sent_to)).await? {
        return shown(&context, &task).await;
    }
    if let Some(task) = Box::pin(apologies::agree(&context, &task, &admits, &done)).await? {
        return shown(&context, &task).await;
    }
    let approvals = approvals_of(&context, &task).await?;
    let task = match task.kind {
        FollowUpKind::Action | FollowUpKind::Record => {
            completion::complete_allowed(&context, task.kind, id, admits, done).await
        }
        FollowUpKind::Notice => {
            completion::complete_notice(&context, id, admits, done, sent_to).await
        }
        FollowUpKind::Distribution => {
            completion::complete_distribution(&context, id, admits, done, sent_to).await
        }
        FollowUpKind::Letter => {
            let draft = (facts.is_some() || text.is_some())
                .then(|| LetterDraft { facts: facts.unwrap_or_default(), text });
            issue(&context, id, admits, done, sent_to, draft).await
        }
    };
    let task = task?;
    for (booking, paper) in approvals {
        Box::pin(submit(&context, booking, paper, Idempotent::unkeyed())).await?;
    }
    // Those who manage access learn only the reference of a hidden child.
    if task.case_id.is_some_and(|id| who.limits().hidden.contains(&id)) {
        return Ok(Tagged::computed(
            FollowUpView {
                operations: Operations::default(),
                ..FollowUpView::new(&task, context.services.today())
            },
            task.version,
        ));
    }
    shown(&context, &task).await
}

impl TaskCompletion {
    /// Refuses a field that this kind of task has no place for.
    fn fits(&self, kind: FollowUpKind) -> Result<(), ServiceError> {
        use FollowUpKind::{Action, Distribution, Letter, Notice, Record};
        let members: [(&str, bool, &[FollowUpKind]); 6] = [
            ("/reference", self.reference.is_some(), &[Record, Action]),
            (
                "/sentTo",
                self.sent_to.iter().flatten().next().is_some(),
                &[Letter, Distribution, Notice],
            ),
            ("/legalAdviceTaken", self.legal_advice_taken == Some(true), &[Letter, Distribution]),
            ("/chairConsent", self.chair_consent == Some(true), &[Letter, Distribution]),
            ("/facts", self.facts.iter().flatten().next().is_some(), &[Letter]),
            ("/text", self.text.is_some(), &[Letter]),
        ];
        match members.iter().find(|(_, is_sent, kinds)| *is_sent && !kinds.contains(&kind)) {
            Some((member, ..)) => Err(ServiceError::invalid(
                *member,
                "not_of_this_kind",
                "This field is not allowed for this kind of task.",
            )),
            None => Ok(()),
        }
    }
}

/// The task, and the caller under the permission with which they may complete it.
async fn permitted(who: &Authz<scope::PanelRead>, id: TaskId) -> Reply<(CouncilContext, Task)> {
    if let Some(writer) = who.if_permitted::<scope::ActionsWrite>().await? {
        let context = writer.context()?;
        match load_any(&context, id).await {
            Err(ServiceError::NotFound) => {}
            task => return Ok((context, task?)),
        }
    }
    if let Some(manager) = who.if_permitted::<scope::AccessManage>().await? {
        let context = manager.context()?;
        let task = load_any(&context, id).await?;
        if ACCESS_CHECKS.contains(&task.code.as_str()) {
            return Ok((context, task));
        }
    }
    let context = who.context()?;
    let task = load_any(&context, id).await?;
    let mut child = None;
    if let Some(id) = task.case_id {
        child = Some(case(&context.services, &context.caller, id).await?);
    }
    if !Owner::is_of(&context, &task, child.as_ref()).await? {
        let detail = "This task belongs to another person, so completing it needs the permission actions.write.";
        return Err(Problem::new(ProblemCode::Forbidden, detail));
    }
    Ok((context, task))
}

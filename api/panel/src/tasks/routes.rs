//! The record of a task, and the changes that only some kinds have: the draft of a letter, the approval of minutes, and
//! reopening. Permissions: `panel.read` and `actions.write`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::values::Reason;
use permanence_http::{IfMatch, Json, Path, Reply, Routes, Tagged};
use permanence_service::CouncilContext;
use serde_json::{Map, Value};
use uuid::Uuid;

use super::approval::approve;
use super::record::Task;
use super::reopening::reopen;
use super::service;
use super::views::FollowUpView;
use crate::attendance::apologies;
use crate::letters::issuing::{self, LetterDraft as Draft};
use crate::offers::tasks::TaskOffers;
use crate::people::names::Names;

pub fn configure(routes: &mut Routes) {
    routes.add(get_follow_up).add(approve_minutes).add(reopen_follow_up).add(draft_letter);
}

/// Path of a follow-up of any kind.
#[dto(path)]
pub struct TaskPath {
    /// Id of the task, of any kind.
    pub follow_up_id: Uuid,
}

/// Path of a letter.
#[dto(path)]
pub struct LetterPath {
    /// Id of the letter.
    pub letter_id: Uuid,
}

/// Path of a record.
#[dto(path)]
pub struct RecordPath {
    /// Id of the record.
    pub record_id: Uuid,
}

/// Approval of minutes.
#[dto(input)]
pub struct MinutesApproval {
    /// Date of the approval, not in the future. Default: today.
    #[schema(example = "2026-02-27")]
    pub approved_on: Option<NaiveDate>,
}

/// Draft of a letter.
#[dto(input)]
pub struct LetterDraft {
    /// Facts stated in the letter, named as in the council's fact dictionary.
    #[serde(default)]
    #[schema(value_type = Object, example = json!({}))]
    pub facts: Map<String, Value>,
    /// Text of the letter.
    #[rule(len(1, 20000))]
    #[schema(example = "The panel met on 25 March and agreed to the match.")]
    pub text: Option<String>,
}

/// Get a task's own record
///
/// Returns a task of any kind (an action, a letter, a record, a distribution or a notice), with its version as `ETag`. `getTask`
/// wraps this record with the child and the operation that completes it. An action has a due date only if the panel, a user or
/// the rulebook gives one. `openDays` says how long it has waited.
///
/// A task is cancelled when the time in care, plan or placement to which it belongs ends. It opens again if you correct the
/// record that ended it. Letters, minutes, the tasks to file them, and tasks from `createAction` are not cancelled in this way.
/// When a child moves, a task from a panel's decision is cancelled only if it is to book the child again, or its scope is
/// `placement`.
///
/// Only callers with access to all cases see a repeating task of the council, such as a monthly report. An overdue repeating task
/// sends no reminder, because the next period's task serves as one. If a form completed a repeating task, the task opens again
/// when the form gets another date.
///
/// Some of the server's own tasks have further rules:
///
/// - `book_case_again`: if the policy has its own task to bring back a postponed request, this one appears only once the request
///   has missed its sitting.
/// - `review_decision` is completed by the next hearing of the request. It is not listed for a person who also has
///   `book_case_again` for that request.
/// - `sign_exception_report` is created only for a report from the last three months.
#[op(get "/v1/councils/{council}/follow-ups/{followUpId}", tag = "Panel")]
async fn get_follow_up(
    who: Authz<scope::PanelRead>,
    path: Path<TaskPath>,
) -> Reply<Tagged<FollowUpView>> {
    let context = who.context()?;
    shown(&context, &service::get(&context, path.follow_up_id.into()).await?).await
}

/// Approve minutes that are kept in another system
///
/// Records that the chair approved the minutes in a record with the code `minutes`. Some policies allow the distribution
/// of minutes only after that, and some require further records then; these are created. For minutes that were written with
/// `draftMinutes`, use `approveSittingMinutes`, which does this for the whole sitting.
#[op(post "/v1/councils/{council}/records/{recordId}/approval", tag = "Panel", also(409, 503))]
async fn approve_minutes(
    who: Authz<scope::ActionsWrite>,
    path: Path<RecordPath>,
    version: IfMatch,
    body: Json<MinutesApproval>,
) -> Reply<Tagged<FollowUpView>> {
    let context = who.context()?;
    let id = path.record_id.into();
    shown(&context, &approve(&context, id, admits(version), body.approved_on).await?).await
}

/// Reopen a task
///
/// For a task of any kind that was completed by mistake, or that a person dropped with `cancelFollowUp`. That stays in the history,
/// with the reason. A task that the server cancelled returns 409: it comes back by itself if the records need it again.
///
/// A notice is complete once the mail server has accepted it for all recipients. If you reopen it, the server sends it again,
/// at most once a day. If you reopen `agree_apologies`, the apologies and the substitute leave the attendance.
#[op(post "/v1/councils/{council}/follow-ups/{followUpId}/reopening", tag = "Panel", also(409))]
async fn reopen_follow_up(
    who: Authz<scope::ActionsWrite>,
    path: Path<TaskPath>,
    version: IfMatch,
    body: Json<Reason>,
) -> Reply<Tagged<FollowUpView>> {
    let context = who.context()?;
    let id = path.follow_up_id.into();
    let (admits, reason) = (admits(version), body.0.reason);
    let task = match Box::pin(apologies::undo_agreement(&context, id, &admits, &reason)).await? {
        Some(task) => task,
        None => reopen(&context, id, admits, reason).await?,
    };
    shown(&context, &task).await
}

/// Draft a letter
///
/// Stores a draft of the letter and replaces any earlier one. `details.draft.missing` in the response lists the content
/// that the council's policy still requires; the letter cannot be issued until it is complete. The names of the child, the
/// chair and the addressees come from the records; state them only if they are missing or wrong.
///
/// The addressees are the people of the case. If it names none, they come from the facts under the letter's `names` in the
/// rulebook, or else from the people who attended for this child only. Carers of an earlier placement are not used. Each
/// sibling's case keeps only their own part of a joint letter. Only a redaction can change the text of a sent letter.
#[op(put "/v1/councils/{council}/letters/{letterId}/draft", tag = "Panel", also(409, 503))]
async fn draft_letter(
    who: Authz<scope::ActionsWrite>,
    path: Path<LetterPath>,
    version: IfMatch,
    body: Json<LetterDraft>,
) -> Reply<Tagged<FollowUpView>> {
    let context = who.context()?;
    let LetterDraft { facts, text } = body.0;
    let id = path.letter_id.into();
    let letter = issuing::draft(&context, id, admits(version), Draft { facts, text }).await?;
    shown(&context, &letter).await
}

pub(crate) async fn shown(context: &CouncilContext, done: &Task) -> Reply<Tagged<FollowUpView>> {
    let names = names(context, std::slice::from_ref(done)).await?;
    let offers =
        Box::pin(TaskOffers::of_one(context, done, done.case_id.and_then(|id| names.case(id))))
            .await?;
    let mut view = FollowUpView::listed(done, context.services.today(), &names, &offers);
    view.not_offered = Some(view.operations.not_offered());
    Ok(Tagged::computed(view, done.version))
}

pub async fn names(context: &CouncilContext, found: &[Task]) -> Reply<Names> {
    let cases = found.iter().filter_map(|one| one.case_id);
    let people = found.iter().filter_map(|one| one.assignee_id);
    Ok(Names::load(context, cases, people, []).await?)
}

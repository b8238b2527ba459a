//! Notices to send, such as reminders, the chair's approval of minutes, and opening follow-ups again. Permissions:
//! `panel.read` and `actions.write`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::values::{Reason, codes};
use permanence_http::{IfMatch, Json, Listing, Page, Path, Query, Reply, Routes, Tagged};
use serde_json::Map;
use uuid::Uuid;

use super::approval::approve;
use super::completion::{Completion, complete_notice as sent};
use super::record::FollowUpKind;
use super::reopening::reopen;
use super::routes::{ListFollowUps, page};
use super::routes_completion::{RecordPath, shown};
use super::views::FollowUpView;

pub fn configure(routes: &mut Routes) {
    routes.add(list_notices).add(complete_notice).add(approve_minutes).add(reopen_follow_up);
}

/// Path of a notice.
#[dto(path)]
pub struct NoticePath {
    /// Id of the notice.
    pub notice_id: Uuid,
}

/// Path of a follow-up of any kind.
#[dto(path)]
pub struct FollowUpPath {
    /// Id of the task, of any kind.
    pub follow_up_id: Uuid,
}

/// Sending of a notice.
#[dto(input)]
pub struct NoticeCompletion {
    /// Date of sending, not in the future. Default: today.
    #[schema(example = "2026-02-27")]
    pub completed_on: Option<NaiveDate>,
    /// Recipients, by role. Default: the role in `responsibleRole`.
    #[serde(default)]
    #[rule(items(0, 50))]
    #[schema(example = json!(["social_worker"]))]
    pub sent_to: Vec<String>,
    /// Free-text note.
    #[rule(len(1, 2000))]
    #[schema(example = "By secure mail.")]
    pub note: Option<String>,
}

/// Approval of minutes.
#[dto(input)]
pub struct MinutesApproval {
    /// Date of the approval, not in the future. Default: today.
    #[schema(example = "2026-02-27")]
    pub approved_on: Option<NaiveDate>,
}

/// List notices
///
/// Returns the notices that are or were due, earliest due date first: reminders, papers to the chair, removals from the agenda,
/// and overdue tasks. `responsibleRole` is the recipient. A notice is open until `completeNotice` records that it was sent.
#[op(get "/v1/councils/{council}/notices", tag = "Panel", also(503), deprecated = "2026-12-30 for listTasks")]
async fn list_notices(
    who: Authz<scope::PanelRead>,
    query: Query<ListFollowUps>,
    listing: Listing,
) -> Reply<Page<FollowUpView>> {
    page(who, query, listing, FollowUpKind::Notice).await
}

/// Complete a notice
///
/// Marks the notice as sent, with the date and recipients. A system that delivers notices calls this after a successful
/// delivery. Sending after the due date is accepted and reported as late.
#[op(post "/v1/councils/{council}/notices/{noticeId}/completion", tag = "Panel", also(409), deprecated = "2026-12-30 for completeTask")]
async fn complete_notice(
    who: Authz<scope::ActionsWrite>,
    path: Path<NoticePath>,
    version: IfMatch,
    body: Json<NoticeCompletion>,
) -> Reply<Tagged<FollowUpView>> {
    let context = who.context()?;
    let sent_to = codes("/sentTo", &body.sent_to)?;
    let done = Completion { on: body.completed_on, note: body.0.note, details: Map::new() };
    let id = path.notice_id.into();
    shown(&context, &sent(&context, id, admits(version), done, sent_to).await?).await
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
/// at most once a day.
#[op(post "/v1/councils/{council}/follow-ups/{followUpId}/reopening", tag = "Panel", also(409))]
async fn reopen_follow_up(
    who: Authz<scope::ActionsWrite>,
    path: Path<FollowUpPath>,
    version: IfMatch,
    body: Json<Reason>,
) -> Reply<Tagged<FollowUpView>> {
    let context = who.context()?;
    let id = path.follow_up_id.into();
    shown(&context, &reopen(&context, id, admits(version), body.0.reason).await?).await
}

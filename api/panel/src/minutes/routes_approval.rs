//! Approving and distributing the minutes of sittings. Permissions: `panel.record`, or `panel.decide` to send them back, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::values::codes;
use permanence_http::{IfMatch, Json, Path, Reply, Routes, Tagged};

use super::routes::{MinutesPath, privileged, tagged};
use super::sending_back::send_back;
use super::sign_off;
use super::views::MinutesView;
use crate::tasks::record::Disclosure;

pub fn configure(routes: &mut Routes) {
    routes.add(approve_sitting_minutes).add(send_minutes_back).add(distribute_minutes);
}

/// The chair's approval of a sitting's minutes.
#[dto(input)]
pub struct SittingMinutesApproval {
    /// Date of the approval, not in the future and not before the sitting. Default: today.
    #[schema(example = "2026-04-01")]
    pub approved_on: Option<NaiveDate>,
    /// Name of the chair, if you record the approval for them. Required without the permission `panel.decide`.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub on_behalf_of: Option<String>,
}

/// What the chair wants changed in a draft of minutes.
#[dto(input)]
pub struct MinutesReturn {
    /// The comment for the administrator.
    #[rule(len(1, 2000))]
    #[schema(example = "Item 2 should say that the carers attended.")]
    pub comment: String,
}

/// The distribution of a sitting's minutes.
#[dto(input)]
pub struct MinutesDistribution {
    /// Date of sending, not in the future and not before the sitting. Default: today.
    #[schema(example = "2026-04-02")]
    pub distributed_on: Option<NaiveDate>,
    /// Recipients, by role.
    #[rule(items(1, 50))]
    #[schema(example = json!(["social_worker"]))]
    pub sent_to: Vec<String>,
    /// Whether legal advice was taken on sending them to a recipient outside the panel.
    #[schema(example = false)]
    pub legal_advice_taken: Option<bool>,
    /// Whether the chair consented to sending them to a recipient outside the panel.
    #[schema(example = false)]
    pub chair_consent: Option<bool>,
}

/// Approve the minutes of a sitting
///
/// Their text cannot be changed afterwards; `draftMinutes` begins a corrected revision. This also approves the records with
/// the code `minutes` that the decisions of the sitting require, and creates what the policy requires after that.
///
/// A draft follows the attendance, the decisions and the forms, and so does its `etag`. Send the one that came with the text
/// which the chair has read: if anything in it has changed since, the response is 412.
///
/// The person who chaired the sitting approves. Once they have left, or after twelve weeks, the panel's present chair does. After
/// twelve weeks a chair no longer sees a closed case, so the administrator records the approval of such minutes.
#[op(post "/v1/councils/{council}/minutes/{minutesId}/approval", tag = "Panel", also(409, 503))]
async fn approve_sitting_minutes(
    who: Authz<scope::PanelRecord>,
    path: Path<MinutesPath>,
    version: IfMatch,
    body: Json<SittingMinutesApproval>,
) -> Reply<Tagged<MinutesView>> {
    let privileged = privileged(&who).await?;
    let (context, id) = (who.context()?, path.minutes_id.into());
    let (on, by) = (body.0.approved_on, body.0.on_behalf_of);
    let read = version.texts();
    let shown = sign_off::approve(&context, id, admits(version), &read, on, by, privileged);
    Ok(tagged(&context, &shown.await?).await)
}

/// Send a draft of minutes back
///
/// For the chair who would approve them. The administrator's task to write the minutes opens again, with the comment in its
/// `title`. Completing it sends the draft to the chair again. The draft has the comment as `sentBack` until it is approved.
#[op(post "/v1/councils/{council}/minutes/{minutesId}/return", tag = "Panel", also(409, 503))]
async fn send_minutes_back(
    who: Authz<scope::PanelDecide>,
    path: Path<MinutesPath>,
    version: IfMatch,
    body: Json<MinutesReturn>,
) -> Reply<Tagged<MinutesView>> {
    let privileged = privileged(&who).await?;
    let (context, id) = (who.context()?, path.minutes_id.into());
    let shown = send_back(&context, id, admits(version), body.0.comment, privileged);
    Ok(tagged(&context, &shown.await?).await)
}

/// Distribute the minutes of a sitting
///
/// Records to whom the approved minutes were sent. This also completes the open distributions with the code `minutes` that
/// the decisions of the sitting require. If the policy does not allow it yet, the response is 422 with the clause.
/// The same applies to a recipient who may not have them. While a required recipient is missing, the distributions stay open
/// and `missingRecipients` names the role and the clause. A later request can add recipients.
///
/// If the panel only recommends, sending the minutes to its decision maker starts the time limit for that person's decisions. The
/// limit does not start again if the minutes are corrected or a decision is withdrawn.
///
/// If you keep minutes in another system, complete the `record` and `distribution` tasks that each decision has. `listTasks`
/// returns these to an `integration_client`, and to any caller who filters by child, `kind`, `code` or `status`. Completing them
/// for every decision also completes the sitting's task, and the reverse. But completing the sitting's task leaves open the tasks
/// of a child who is hidden from you.
#[op(post "/v1/councils/{council}/minutes/{minutesId}/distribution", tag = "Panel", also(409, 503))]
async fn distribute_minutes(
    who: Authz<scope::PanelRecord>,
    path: Path<MinutesPath>,
    version: IfMatch,
    body: Json<MinutesDistribution>,
) -> Reply<Tagged<MinutesView>> {
    let privileged = privileged(&who).await?;
    let (context, id) = (who.context()?, path.minutes_id.into());
    let (on, sent_to) = (body.distributed_on, codes("/sentTo", &body.sent_to)?);
    let disclosure = Disclosure {
        legal_advice_taken: body.legal_advice_taken,
        chair_consent: body.chair_consent,
    };

    let shown =
        sign_off::distribute(&context, id, admits(version), on, sent_to, disclosure, privileged);
    Ok(tagged(&context, &shown.await?).await)
}

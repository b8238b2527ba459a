//! Papers of bookings. Permissions: `panel.book` to submit a paper; `panel.decide` to keep a booking on the agenda.
//! Both within the caller's scope.

use std::sync::Arc;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::values::{code, codes, optional_code};
use permanence_http::{Created, Idempotency, IfMatch, Json, Path, Reply, Routes, Tagged};
use permanence_service::external::record::ExternalRef;
use uuid::Uuid;

use super::keeping::{KeepRequest, keep_on_list};
use super::service::{DatedPaper, NewPaper};
use super::{service, withdrawal};
use crate::bookings::routes::BookingPath;
use crate::bookings::views::BookingView;
use crate::offers::bookings::checks_of_stored;
use crate::posts::service::sent_or_own;

pub fn configure(routes: &mut Routes) {
    routes.add(submit_paperwork).add(withdraw_paper).add(override_paperwork_removal);
}

/// A submitted paper. `uploadPaperFile` adds its file.
#[dto(input)]
pub struct PaperSubmission {
    /// Type of document, a code of the list `documents`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "child_chronology")]
    pub document: String,
    /// Time of receipt, not in the future. Default: now.
    #[schema(example = "2026-02-27T15:10:00Z")]
    pub received_at: Option<DateTime<Utc>>,
    /// Role that submits the paper.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "social_worker")]
    pub submitted_by: Option<String>,
    /// Roles that approved the paper.
    #[serde(default)]
    #[rule(items(0, 20))]
    #[schema(example = json!(["team_manager"]))]
    pub approvals: Vec<String>,
    /// Contents of the paper that the council's policy asks for, as codes.
    #[serde(default)]
    #[rule(items(0, 50))]
    #[schema(example = json!(["child_involvement"]))]
    pub contents: Vec<String>,
    /// Reference of the document in the council's own system.
    #[rule(len(1, 200))]
    #[schema(example = "doc-88121")]
    pub reference: Option<String>,
    /// Ids of the document in other systems.
    #[serde(default)]
    #[rule(items(0, 20), nested)]
    pub external_refs: Vec<ExternalRef>,
    /// Address of the document in the council's document store. It must begin with `https://` and have no user name, password
    /// or spaces. The server never requests it.
    #[rule(len(9, 2000), pattern = "^https://[A-Za-z0-9.-]+(:[0-9]{1,5})?([/?#][!-~]*)?$")]
    #[schema(example = "https://documents.example.org/88121")]
    pub link: Option<String>,
    /// The paper's own date. Where the policy limits its age, a paper without one counts from its receipt.
    #[schema(example = "2026-02-20")]
    pub written_on: Option<NaiveDate>,
    /// For an approval: the `textVersion` that the paper's entry in the checklist had when the approver read the paper. If the
    /// paper has changed since, the response is 409.
    #[rule(len(1, 80))]
    #[schema(example = json!(null))]
    pub text_version: Option<String>,
}

/// Path of a paper.
#[dto(path)]
pub struct PaperPath {
    /// Id of the paper, as in `papers` of a booking.
    pub paper_id: Uuid,
}

/// Withdrawal of a paper.
#[dto(input)]
pub struct PaperWithdrawal {
    /// Reason, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = "It is about another child.")]
    pub reason: String,
    /// Id of the booking to which the paper belongs. It is recorded there with the same time of receipt. Its files, reference,
    /// link and ids of other systems move there.
    #[schema(example = json!(null))]
    pub right_booking_id: Option<Uuid>,
}

/// Request to keep a booking on the agenda, and its approval.
#[dto(input)]
pub struct RemovalOverride {
    /// Role that requests it.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "team_manager")]
    pub requested_by: String,
    /// Role that approves it. Default: the caller's role.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "head_of_service")]
    pub decided_by: Option<String>,
    /// Reason, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = "The chronology is promised for Friday, and the match cannot wait.")]
    pub reason: String,
}

/// Submit a paper
///
/// Adds a paper to a booking, and returns the booking with its updated checklist. A late paper is accepted and marked as late. If
/// the booking was removed from the agenda because of missing papers, it stays off; use `overridePaperworkRemoval` to restore it.
/// A paper after the decision, such as a signed agreement, is kept with the booking but is not in its checklist or pack.
///
/// If the paper came in time but was not entered, send `receivedAt`: a removed booking then returns to the agenda. A paper of
/// an unknown type is accepted with the warning `unknown_document`.
///
/// To approve a paper that has arrived, send only its `document`, its `textVersion`, and your post in `approvals`; the approval
/// is added to that paper. An approval after the deadline is stored as a second paper, so that the record shows it was late. When you approve
/// late, also name the posts that have already approved. An approver without the permission `panel.book` approves by completing
/// their task `approve_paper`.
#[op(post "/v1/councils/{council}/bookings/{bookingId}/papers", tag = "Panel", also(409, 503))]
async fn submit_paperwork(
    who: Authz<scope::PanelBook>,
    path: Path<BookingPath>,
    key: Idempotency,
    body: Json<PaperSubmission>,
) -> Reply<Created<BookingView>> {
    let context = who.context()?;
    let (id, seen) = (path.booking_id.into(), body.0.text_version.clone());
    let new = new_paper(body.0)?;
    let submit = async |once| service::submit_if_unchanged(&context, id, new, seen, once).await;
    let checks = checks_of_stored(&context, path.booking_id.into()).await?;
    BookingView::created_by(&context, &key, Arc::new(checks.into()), submit).await
}

fn new_paper(body: PaperSubmission) -> Reply<DatedPaper> {
    let new = NewPaper {
        document: code("/document", &body.document)?,
        received_at: body.received_at,
        submitted_by: optional_code("/submittedBy", body.submitted_by.as_ref())?,
        approvals: codes("/approvals", &body.approvals)?,
        contents: codes("/contents", &body.contents)?,
        reference: body.reference,
        link: body.link,
        external_refs: body.external_refs,
    };
    Ok(DatedPaper(new, body.written_on))
}

/// Withdraw a paper
///
/// For a paper that was recorded by mistake, for example on the wrong child. It no longer counts for the booking, which may
/// come off the agenda if the paper is now missing. Returns the booking with its updated checklist; the history keeps the
/// paper with the reason.
///
/// If the paper was copied to a later booking of the wrong child, withdraw that copy too, or it still counts for the checklist
/// there. Name no child in `reason`, because that text stays in the wrong child's history until the right child's paper is
/// redacted. Without `rightBookingId`, the paper's files can no longer be downloaded, but they stay in the export of the case.
#[op(post "/v1/councils/{council}/papers/{paperId}/withdrawal", tag = "Panel", also(409, 503))]
async fn withdraw_paper(
    who: Authz<scope::PanelBook>,
    path: Path<PaperPath>,
    version: IfMatch,
    body: Json<PaperWithdrawal>,
) -> Reply<Tagged<BookingView>> {
    let PaperWithdrawal { reason, right_booking_id } = body.0;
    let (context, id, to) =
        (who.context()?, path.paper_id.into(), right_booking_id.map(Into::into));
    let judged = withdrawal::withdraw(&context, id, admits(version), reason, to).await?;
    BookingView::tagged(&context, &judged).await
}

/// Keep a booking on the agenda
///
/// Restores a booking that was removed from the agenda because of missing papers. The council's policy determines which
/// roles may request and approve this; any other role returns 422 with the clause. A panel administrator records it for the
/// post in `decidedBy`. If its slot has been given away, it joins its sibling or gets the next free one.
///
/// Any other caller must hold the post in `decidedBy`, or be the head of service. If that post is the chair's,
/// they must be the chair for this booking.
#[op(post "/v1/councils/{council}/bookings/{bookingId}/removal-override", tag = "Panel", also(409, 503))]
async fn override_paperwork_removal(
    who: Authz<scope::PanelRecord>,
    path: Path<BookingPath>,
    version: IfMatch,
    body: Json<RemovalOverride>,
) -> Reply<Tagged<BookingView>> {
    let keeping = KeepRequest {
        requested_by: code("/requestedBy", &body.requested_by)?,
        decided_by: sent_or_own(
            &who.context()?,
            optional_code("/decidedBy", body.decided_by.as_ref())?,
        )?,
        reason: body.0.reason.clone(),
    };
    let (context, id) = (who.context()?, path.booking_id.into());
    let judged = keep_on_list(&context, id, admits(version), keeping).await?;
    BookingView::tagged(&context, &judged).await
}

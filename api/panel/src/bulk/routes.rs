//! Several entries in one request. Permissions: `panel.book` for papers, `panel.manage` for attendance, and `actions.write` for
//! actions, within the caller's scope.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::problem::Problem;
use permanence_http::values::{code, codes, optional_code};
use permanence_http::{About, Idempotency, IfMatch, Json, Reply, Routes};
use permanence_service::CouncilContext;
use permanence_service::access::chairs::not_in_the_chair;
use permanence_service::external::record::ExternalRef;
use serde_json::json;
use uuid::Uuid;

use super::views::BulkResults;
use crate::attendance::routes::AttendanceRecord;
use crate::attendance::service as attendance;
use crate::bookings::views::BookingView;
use crate::follow_ups::completion::{Completion, complete_action};
use crate::follow_ups::record::FollowUpDetails;
use crate::follow_ups::routes_completion::Evidence;
use crate::papers::service as papers;
use crate::papers::service::{DatedPaper, NewPaper};

pub fn configure(routes: &mut Routes) {
    routes.add(submit_papers).add(record_attendance_lists).add(complete_actions);
}

/// Several papers.
#[dto(input)]
pub struct PapersSubmit {
    /// Papers, each for a booking.
    #[rule(items(1, 200), nested)]
    pub papers: Vec<BookingPaper>,
}

/// A paper for a booking.
#[dto(both)]
pub struct BookingPaper {
    /// Id of the booking.
    pub booking_id: Uuid,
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
    #[schema(example = json!([]))]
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
}

/// Attendance at several sittings.
#[dto(input)]
pub struct AttendanceLists {
    /// Attendance lists, each for a sitting.
    #[rule(items(1, 200), nested)]
    pub sittings: Vec<SittingAttendance>,
}

/// The attendance list of a sitting.
#[dto(both)]
pub struct SittingAttendance {
    /// Id of the sitting.
    pub sitting_id: Uuid,
    /// Version of the sitting, as in the `ETag` header of `getSitting`.
    #[rule(len(1, 200))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// The complete list, which replaces the previous one.
    #[rule(nested)]
    pub attendance: AttendanceRecord,
}

/// Several completed actions.
#[dto(input)]
pub struct ActionsComplete {
    /// Completed actions.
    #[rule(items(1, 200), nested)]
    pub actions: Vec<CompletedAction>,
}

/// A completed action.
#[dto(both)]
pub struct CompletedAction {
    /// Id of the action.
    pub action_id: Uuid,
    /// Version of the action, as in its field `etag`.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// Date of completion, not in the future. Default: today.
    #[schema(example = "2026-02-27")]
    pub completed_on: Option<NaiveDate>,
    /// Free-text note.
    #[rule(len(1, 2000))]
    #[schema(example = "Told the child at home.")]
    pub note: Option<String>,
    /// Evidence that it was done: documents in the council's own systems.
    #[serde(default)]
    #[rule(items(0, 20), nested)]
    #[schema(example = json!([]))]
    pub evidence: Vec<Evidence>,
}

/// Submit several papers
///
/// Submits each paper as `submitPaperwork` does. An entry that is refused does not affect the others; the response has the
/// result of each.
#[op(post "/v1/councils/{council}/papers", tag = "Panel", also(409, 503), deprecated = "2026-12-30 for submitPaperwork")]
async fn submit_papers(
    who: Authz<scope::PanelBook>,
    key: Idempotency,
    body: Json<PapersSubmit>,
) -> Reply<About<Json<BulkResults>>> {
    let context = who.context()?;
    let mut results = Vec::with_capacity(body.papers.len());
    for (index, paper) in body.0.papers.into_iter().enumerate() {
        let id = paper.booking_id;
        results.push((id, submit(&context, &key.entry(index), paper).await));
    }
    Ok(BulkResults::of(results))
}

async fn submit(context: &CouncilContext, key: &Idempotency, paper: BookingPaper) -> Reply<()> {
    let (booking, new) = (paper.booking_id.into(), new_paper(paper)?);
    let submit = async |once| papers::submit(context, booking, new, once).await;
    BookingView::created_by(context, key, Default::default(), submit).await.map(drop)
}

pub(crate) fn new_paper(paper: BookingPaper) -> Reply<DatedPaper> {
    let new = NewPaper {
        document: code("/document", &paper.document)?,
        received_at: paper.received_at,
        submitted_by: optional_code("/submittedBy", paper.submitted_by.as_ref())?,
        approvals: codes("/approvals", &paper.approvals)?,
        contents: codes("/contents", &paper.contents)?,
        reference: paper.reference,
        link: paper.link,
        external_refs: paper.external_refs,
    };
    Ok(DatedPaper(new, paper.written_on))
}

/// Record attendance at several sittings
///
/// Replaces the attendance list of each sitting as `recordAttendance` does. An entry that is refused does not affect the
/// others; the response has the result of each.
#[op(post "/v1/councils/{council}/attendance-lists", tag = "Panel", also(503), deprecated = "2026-12-30 for recordAttendance")]
async fn record_attendance_lists(
    who: Authz<scope::PanelManage>,
    body: Json<AttendanceLists>,
) -> Reply<About<Json<BulkResults>>> {
    let context = who.context()?;
    let mut results = Vec::with_capacity(body.sittings.len());
    for entry in body.0.sittings {
        let id = entry.sitting_id;
        let record = async {
            if who.chairing().is_some_and(|it| !it.has(Some(id.into()))) {
                return Err(not_in_the_chair("/sittingId").into());
            }
            let list = entry.attendance.list(&context, id.into()).await?;
            attendance::record_with(&context, id.into(), admits(IfMatch::of(&entry.etag)), list)
                .await?;
            Ok::<_, Problem>(())
        };
        results.push((id, record.await));
    }
    Ok(BulkResults::of(results))
}

/// Complete several actions
///
/// Completes each action as `completeAction` does. An entry that is refused does not affect the others; the response has the
/// result of each.
#[op(post "/v1/councils/{council}/action-completions", tag = "Panel", also(503), deprecated = "2026-12-30 for completeTask")]
async fn complete_actions(
    who: Authz<scope::ActionsWrite>,
    body: Json<ActionsComplete>,
) -> Reply<About<Json<BulkResults>>> {
    let context = who.context()?;
    let mut results = Vec::with_capacity(body.actions.len());
    for entry in body.0.actions {
        let id = entry.action_id;
        let evidence = (!entry.evidence.is_empty()).then(|| json!(entry.evidence));
        let details = FollowUpDetails::members(|details| details.evidence = evidence);
        let done = Completion { on: entry.completed_on, note: entry.note, details };
        let completed =
            complete_action(&context, id.into(), admits(IfMatch::of(&entry.etag)), done).await;
        results.push((id, completed.map_err(Problem::from)));
    }
    Ok(BulkResults::of(results))
}

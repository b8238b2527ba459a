//! Papers by their ids in other systems. Permissions: `panel.read` and `panel.book`, within the caller's scope.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::external::ExternalPath;
use permanence_http::values::{code, codes, optional_code};
use permanence_http::{Json, Path, PutCondition, Reply, Routes, Tagged};
use permanence_service::external::record::ExternalRef;
use uuid::Uuid;

use super::external;
use super::service::{DatedPaper, NewPaper};
use crate::bookings::views::BookingView;

pub fn configure(routes: &mut Routes) {
    routes.add(get_external_paper).add(put_external_paper);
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

/// Get the booking of a paper by its id in another system
///
/// Returns the booking for which the document was received last, with its checklist.
#[op(get "/v1/councils/{council}/external/{system}/papers/{externalId}", tag = "Panel", also(503))]
async fn get_external_paper(
    who: Authz<scope::PanelRead>,
    path: Path<ExternalPath>,
) -> Reply<Tagged<BookingView>> {
    let context = who.context()?;
    let judged = external::get_by(&context, &path.key()?).await?;
    BookingView::tagged(&context, &judged).await
}

/// Submit or update a paper by its id in another system
///
/// Submits the paper as `submitPaperwork` does. If the booking has a paper with this id in `externalRefs`, it is updated: its
/// time of receipt, reference and link stay unless the request has them. So do its files, and the ids of systems that the request
/// does not name. If the request changes the type, link, reference, date or contents, its `approvals` count as new ones, so
/// you must hold those posts or record for others.
/// Returns the booking with its checklist.
#[op(put "/v1/councils/{council}/external/{system}/papers/{externalId}", tag = "Panel", also(409, 503))]
async fn put_external_paper(
    who: Authz<scope::PanelBook>,
    path: Path<ExternalPath>,
    version: PutCondition,
    body: Json<BookingPaper>,
) -> Reply<Tagged<BookingView>> {
    let (context, key, booking) = (who.context()?, path.key()?, body.booking_id);
    let new = new_paper(body.0)?;
    let judged = external::put(&context, booking.into(), &key, version.admits(), new).await?;
    BookingView::tagged(&context, &judged).await
}

fn new_paper(paper: BookingPaper) -> Reply<DatedPaper> {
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

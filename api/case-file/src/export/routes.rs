//! Everything that is held on one child. Permission: `cases.export`.

use actix_web::body::BoxBody;
use actix_web::{HttpRequest, HttpResponse, Responder};
use chrono::{DateTime, Utc};
use permanence_api_macros::{dto, op};
use permanence_cases::routes::CasePath;
use permanence_http::auth::{Authz, scope};
use permanence_http::openapi::{Answers, Sketch};
use permanence_http::problem::Problem;
use permanence_http::values::number;
use permanence_http::{
    About, Download, Json, Path, Printed, Query, Reply, Restrict, Routes, preferred,
};
use permanence_pages::html;
use permanence_service::ServiceError;
use permanence_service::rights::Right;
use serde_json::Value;
use utoipa::openapi::Content;
use uuid::Uuid;

use super::archive::{archive, on_disk, papers};
use super::choices::ExportEntry;
use super::leaving_out::{ExportLeaveOut, LeftOut, OfficerChoice};
use super::page::{choices, page};
use super::record::{CaseExport, ExportPart, ExportedRecord, LeftOutKind, ReadsOfRole};
use super::service;
use crate::history::readable::ReadableCase;
use crate::history::routes::readable;

const ZIP: &str = "application/zip";

pub fn configure(routes: &mut Routes) {
    routes.add(export_case).add(export_case_page).add(get_export_choices);
}

/// Everything that is held on a child.
#[dto]
pub struct CaseExportView {
    /// Time of the export.
    pub exported_at: DateTime<Utc>,
    /// The case first, then its records, grouped by kind.
    #[rule(items(1, 100000))]
    pub records: Vec<ExportedRecordView>,
    /// Who read the records, by role.
    #[rule(items(0, 50))]
    pub readers: Vec<ReadersView>,
    /// Each letter as it was issued, oldest first. Its document has `letterId`, `code`, `issuedAt` and `paragraphs`.
    #[rule(items(0, 10000))]
    pub letters: Vec<ExportedRecordView>,
    /// Changes that replaced a value or have a reason, oldest first, each with the kind and id of its record. Its document has
    /// the replaced fields in `before`, their new values in `after`, and `reason`, `operation` and the user's `role`.
    #[rule(items(0, 100000))]
    pub changes: Vec<ExportedRecordView>,
    /// What `leaveOut` and `omit` took out of this copy.
    #[rule(items(0, 5))]
    pub left_out: Vec<LeftOutView>,
}

/// The parts of one kind that a copy leaves out.
#[dto]
pub struct LeftOutView {
    /// Kind of the parts.
    pub kind: LeftOutKind,
    /// Number of the parts.
    #[schema(minimum = 1, example = 2)]
    pub count: u32,
}

/// Which copy of an export is requested.
#[dto(query)]
pub struct ExportCase {
    /// The marked parts to leave out. A whole record is omitted, and a part of one is replaced with a note such as
    /// `[left out: free text]`. Default: `restricted` with `omit` or `keep`, and otherwise nothing.
    pub leave_out: Option<ExportLeaveOut>,
    /// The id of a further part to leave out, from `parts` or from the page for staff. With `.2` after it, only its second
    /// sentence. Sentences that repeat it are left out everywhere. Repeat the parameter for several.
    #[rule(items(0, 500))]
    #[schema(example = json!([]))]
    pub omit: Vec<String>,
    /// The id of a marked part to keep despite `leaveOut`. Repeat the parameter for several.
    #[rule(items(0, 500))]
    #[schema(example = json!([]))]
    pub keep: Vec<String>,
}

/// A record of a child, with the parts that have to be checked before the child or their representative gets it.
#[dto]
pub struct ExportedRecordView {
    /// Kind of record.
    #[rule(len(1, 80))]
    #[schema(example = "decision")]
    pub kind: String,
    /// Unique id.
    pub id: Uuid,
    /// Time of the last change.
    pub changed_at: DateTime<Utc>,
    /// The complete record.
    #[schema(value_type = Object, example = json!({"outcome": "approved", "rationale": "Her aunt agrees."}))]
    pub document: Value,
    /// Parts that may be withheld, such as legal advice and withdrawn text, as JSON Pointers. An empty pointer is the whole record.
    #[rule(items(0, 1000))]
    #[schema(example = json!([]))]
    pub restricted: Vec<String>,
    /// Parts about other people, and free text that may name them, as JSON Pointers.
    #[rule(items(0, 10000))]
    #[schema(example = json!(["/rationale"]))]
    pub third_party: Vec<String>,
    /// The parts that `omit` and `keep` can name.
    #[rule(items(0, 10000))]
    pub parts: Vec<ExportPart>,
}

/// People and systems of one role that read the records of a child.
#[dto(from(readers: &ReadsOfRole))]
pub struct ReadersView {
    /// Role; null for callers without one.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    pub role: Option<String>,
    /// Number of people and systems.
    #[schema(minimum = 1, example = 3)]
    #[value(number(readers.people))]
    pub people: u32,
    /// Number of reads.
    #[schema(minimum = 1, example = 41)]
    #[value(number(readers.reads))]
    pub reads: u32,
    /// Time of the last one.
    pub last_at: DateTime<Utc>,
}

impl From<ExportedRecord> for ExportedRecordView {
    fn from(one: ExportedRecord) -> Self {
        Self {
            kind: one.record.kind,
            id: one.record.id.into(),
            changed_at: one.record.since,
            document: one.record.document,
            restricted: one.marks.restricted,
            third_party: one.marks.third_party,
            parts: one.marks.parts,
        }
    }
}

impl CaseExportView {
    fn of(export: CaseExport, left_out: Option<&LeftOut>) -> Self {
        let views =
            |all: Vec<ExportedRecord>| all.into_iter().map(ExportedRecordView::from).collect();
        let counted = |(kind, count): (&&str, &usize)| {
            Some(LeftOutView { kind: LeftOutKind::from_code(kind)?, count: number(*count) })
        };
        Self {
            exported_at: export.at,
            records: views(export.records),
            readers: export.readers.iter().map(ReadersView::from).collect(),
            letters: views(export.letters),
            changes: views(export.changes),
            left_out: left_out.into_iter().flatten().filter_map(counted).collect(),
        }
    }
}

/// The export of a case, and what was left out of it if the query asks for that.
async fn exported(
    who: &Authz<scope::CasesExport>,
    readable: &ReadableCase,
    query: &ExportCase,
) -> Reply<(CaseExport, Option<LeftOut>)> {
    let mut export = service::export(&who.context()?, readable).await?;
    let ExportCase { leave_out, omit, keep } = query;
    if leave_out.is_none() && omit.is_empty() && keep.is_empty() {
        return Ok((export, None));
    }
    let choice =
        OfficerChoice { marked: leave_out.unwrap_or(ExportLeaveOut::Restricted), omit, keep };
    let left_out = choice.apply(&mut export).map_err(|pointer| {
        let message = "No part or sentence that can be chosen has this id. If the record has changed, check the copy for staff again.";
        Problem::bad_query(&pointer, "unknown_part", message)
    })?;
    Ok((export, Some(left_out)))
}

/// Export everything that is held on a child
///
/// Returns the data for a subject access request: the case with all its records and its part of the minutes, the issued letters,
/// earlier values, and who read the records, by role. Parts that may be withheld and parts about other people are marked; a
/// member of staff has to check them before the child or their representative gets the records. `leaveOut` gives a copy without
/// them, and `omit` and `keep` choose single parts. Legally privileged text is included only for callers who may read it.
///
/// Send `Accept: application/zip` to get the files of the child's papers too. The zip file has `records.json`, `records.html` and
/// every version of each paper's file, in a folder for that paper below `papers/`, `withdrawn/` or `restricted/`. With
/// `leaveOut=restricted` only `papers/` remains, and with `leaveOut=marked` none of the three does. The generated clients cannot
/// request the zip file.
///
/// The JSON has more than the document of `exportCasePage`, such as ids, the notes of imports and the facts of decisions.
#[op(get "/v1/councils/{council}/cases/{caseId}/export", tag = "Cases")]
async fn export_case(
    who: Authz<scope::CasesExport>,
    path: Path<CasePath>,
    query: Query<ExportCase>,
    request: HttpRequest,
) -> Reply<About<Exported>> {
    let readable = readable(&who, path.case_id).await?;
    let (export, left_out) = exported(&who, &readable, &query).await?;
    let left_out = left_out.as_ref();
    if preferred(&request, Exported::PRODUCES) != Some(ZIP) {
        let view = CaseExportView::of(export, left_out);
        return Ok(About::cases([readable.case_id], Exported::Records(view)));
    }
    let papers =
        papers(&export, readable.has(Right::PrivilegedRead)).map_err(ServiceError::from)?;
    let page = html(&page(&who.context()?, &readable, &export, left_out).await?);
    let records =
        serde_json::to_vec(&CaseExportView::of(export, left_out)).map_err(Problem::internal)?;
    let texts = [("records.json", records), ("records.html", page.into_bytes())];
    let file = archive(&who.context()?, texts, &papers).await?;
    let file = Download::of_file("records-of-one-child.zip", ZIP, file).map_err(on_disk)?;
    Ok(About::cases([readable.case_id], Exported::Archive(file)))
}

/// The response of `exportCase`: a child's records as JSON, or a zip file that also has the files of their papers.
enum Exported {
    Records(CaseExportView),
    Archive(Download),
}

impl Restrict for Exported {}

impl Responder for Exported {
    type Body = BoxBody;

    fn respond_to(self, request: &HttpRequest) -> HttpResponse {
        match self {
            Self::Records(view) => Json(view).respond_to(request),
            Self::Archive(file) => file.respond_to(request),
        }
    }
}

impl Answers for Exported {
    const PRODUCES: &'static [&'static str] = &["application/json", ZIP];

    fn describe(sketch: &mut Sketch) {
        <Json<CaseExportView> as Answers>::describe(sketch);
        // The zip file is described with the JSON schema too. Otherwise generated clients would return a union of the two types.
        let same = Content::new(Some(sketch.refer::<CaseExportView>()));
        sketch.answer_with(200, "Success.", &[], ZIP, same);
    }
}

/// Export everything that is held on a child, as a page
///
/// Returns the records of `exportCase` as a document for the child or care leaver: why the record is held and their rights, a
/// chronology in sentences, corrections and letters. An event that several sources have appears once. Without `leaveOut`, `omit`
/// and `keep` it is the copy for staff, which shows the marks and the id of each part.
///
/// The export includes duplicate cases that were merged into this one. The mark `restricted` also covers the legal advice and
/// privileged minutes of siblings who were heard together, and copies of withdrawn text.
///
/// With `leaveOut=marked`, the dates, codes, numbers, and the child's names and references remain. For `omit`, a sentence ends
/// at a line break, or at `.`, `!` or `?` before a space. `keep` has no effect on a part inside a larger part that is left out.
#[op(get "/v1/councils/{council}/cases/{caseId}/export/page", tag = "Cases")]
async fn export_case_page(
    who: Authz<scope::CasesExport>,
    path: Path<CasePath>,
    query: Query<ExportCase>,
) -> Reply<About<Printed>> {
    let readable = readable(&who, path.case_id).await?;
    let (export, left_out) = exported(&who, &readable, &query).await?;
    let page = page(&who.context()?, &readable, &export, left_out.as_ref()).await?;
    Ok(About::cases([readable.case_id], Printed::new("records-of-one-child", page)))
}

/// What an officer can keep in a child's copy, or leave out of it.
#[dto]
pub struct ExportChoicesView {
    /// The entries of the copy that have such a part.
    #[rule(items(0, 100000))]
    pub entries: Vec<ExportEntry>,
}

/// Get the parts that a child's copy can leave out
///
/// Returns the entries of `exportCasePage` in words, each with its parts, for a screen on which an officer chooses. Then call
/// `exportCasePage` with `leaveOut=marked`, with the marked parts that stay in `keep`, and with the other parts that go in `omit`.
#[op(get "/v1/councils/{council}/cases/{caseId}/export/choices", tag = "Cases")]
async fn get_export_choices(
    who: Authz<scope::CasesExport>,
    path: Path<CasePath>,
) -> Reply<About<Json<ExportChoicesView>>> {
    let (readable, context) = (readable(&who, path.case_id).await?, who.context()?);
    let export = service::export(&context, &readable).await?;
    let entries = choices(&context, &readable, &export).await?;
    Ok(About::cases([readable.case_id], Json(ExportChoicesView { entries })))
}

//! Everything that is held on one child. Permission: `cases.export`.

use chrono::{DateTime, Utc};
use permanence_api_macros::{dto, op};
use permanence_cases::routes::CasePath;
use permanence_http::auth::{Authz, scope};
use permanence_http::values::number;
use permanence_http::{About, Json, Path, Printed, Reply, Routes};
use serde_json::Value;
use uuid::Uuid;

use super::service;
use super::service::{CaseExport, ExportedRecord, Readers};
use crate::history::routes::readable;

pub fn configure(routes: &mut Routes) {
    routes.add(export_case).add(export_case_page);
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
    /// Parts that may be withheld, such as legal advice, as JSON Pointers. An empty pointer is the whole record.
    #[rule(items(0, 1000))]
    #[schema(example = json!([]))]
    pub restricted: Vec<String>,
    /// Parts about other people, and free text that may name them, as JSON Pointers.
    #[rule(items(0, 10000))]
    #[schema(example = json!(["/rationale"]))]
    pub third_party: Vec<String>,
}

/// People and systems of one role that read the records of a child.
#[dto]
pub struct ReadersView {
    /// Role; null for callers without one.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    pub role: Option<String>,
    /// Number of people and systems.
    #[schema(minimum = 1, example = 3)]
    pub people: u32,
    /// Number of reads.
    #[schema(minimum = 1, example = 41)]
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
        }
    }
}

impl From<Readers> for ReadersView {
    fn from(one: Readers) -> Self {
        Self {
            role: one.role,
            people: number(one.people),
            reads: number(one.reads),
            last_at: one.last_at,
        }
    }
}

impl From<CaseExport> for CaseExportView {
    fn from(export: CaseExport) -> Self {
        Self {
            exported_at: export.at,
            records: export.records.into_iter().map(ExportedRecordView::from).collect(),
            readers: export.readers.into_iter().map(ReadersView::from).collect(),
        }
    }
}

/// Export everything that is held on a child
///
/// For a subject access request: the case with all its records and its part of the minutes, and who read them, by role. Parts that
/// may be withheld and parts about other people are marked; a member of staff has to check them before the child or their representative
/// gets the records. Legally privileged text is included only for callers who may read it.
#[op(get "/v1/councils/{council}/cases/{caseId}/export", tag = "Cases")]
async fn export_case(
    who: Authz<scope::CasesExport>,
    path: Path<CasePath>,
) -> Reply<Json<CaseExportView>> {
    Ok(Json(exported(&who, &path).await?.into()))
}

/// Export everything that is held on a child, as a page
///
/// Returns what `exportCase` returns as a page to read, check and print.
#[op(get "/v1/councils/{council}/cases/{caseId}/export/page", tag = "Cases")]
async fn export_case_page(
    who: Authz<scope::CasesExport>,
    path: Path<CasePath>,
) -> Reply<About<Printed>> {
    let export = exported(&who, &path).await?;
    let council = who.context()?.council.policy().council.name.clone();
    Ok(About::cases(
        [path.case_id.into()],
        Printed::new("records-of-one-child", super::page::page(&council, &export)),
    ))
}

async fn exported(who: &Authz<scope::CasesExport>, path: &Path<CasePath>) -> Reply<CaseExport> {
    let readable = readable(who, path.case_id).await?;
    Ok(service::readable_export(who.services(), &who.caller(), &readable).await?)
}

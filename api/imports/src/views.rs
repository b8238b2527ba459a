//! API views of imports.

use chrono::{DateTime, Utc};
use permanence_api_macros::dto;
use permanence_http::Operations;
use permanence_http::problem::Problem;
use permanence_returns::YearFrom;
use permanence_returns::report::Section;
use permanence_service::rights::Right;
use serde::Deserialize as _;
use uuid::Uuid;

use crate::feed::service::FEED_END;
use crate::record::{Import, ImportFile, ImportStatus};
use crate::service::{ImportResult, Progress, Stage};
use crate::sync::record::SYNC;
use crate::undo::record::ImportUndo;
use crate::undo::views::ImportUndoView;
use crate::work::FAILED;

/// The main source of an import. Files of the other sources can be included: each table is recognised by its columns.
#[dto(code)]
pub enum ImportKind {
    /// The statutory return on looked-after children (SSDA903), as CSV tables or as the department's XML.
    Ssda903,
    /// An extract of the Standard Safeguarding Dataset.
    Ssd,
    /// Ofsted's Annex A lists.
    AnnexA,
    /// The payload of the department's API for children's social care.
    CscApi,
    /// The council's own tables, with standard headings or a `mapping`.
    Tables,
}

/// Current stage of an import.
#[dto(code)]
pub enum ImportStage {
    /// The files are being read.
    Reading,
    /// Children are being compared with the records, and changes written.
    Writing,
}

/// How the collection year of a table was determined.
#[dto(code)]
pub enum ImportYearFrom {
    /// The request states the year.
    Stated,
    /// The dates of its reviews, or the end dates of its episodes, are in that year.
    Dates,
    /// Its dates allow several years, and its name contains one of them.
    Name,
    /// Its dates allow several years, and the latest date is in this year.
    LatestDate,
    /// It has no such dates, and was imported with files of this year.
    OtherFiles,
}

/// An import with its progress and result.
#[dto]
pub struct ImportView {
    /// Id.
    pub id: Uuid,
    /// Kind of data. A sync has the codes of `ssda903`, and no files.
    pub kind: ImportKind,
    /// Status.
    pub status: ImportStatus,
    /// Whether this was a dry run.
    pub dry_run: bool,
    /// Whether the SSD extract was declared complete.
    pub complete: bool,
    /// The files; none for a sync.
    #[rule(items(0, 500))]
    pub files: Vec<ImportFileView>,
    /// Progress, as a number of children.
    pub progress: ImportProgressView,
    /// Current stage; null before the start and after the end.
    pub stage: Option<ImportStage>,
    /// Result; null until the import has succeeded.
    pub result: Option<ImportResultView>,
    /// Reason for the failure; null if there is none.
    #[rule(len(1, 2000))]
    #[schema(example = json!(FAILED))]
    pub problem: Option<String>,
    /// The request to undo the import; null if there is none.
    pub undo: Option<ImportUndoView>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["undoImport"]))]
    pub operations: Operations,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of completion.
    pub finished_at: Option<DateTime<Utc>>,
    /// Whether it has no files, and only records a call of `endDataFeed`.
    #[schema(example = false)]
    pub ends_data_feed: bool,
}

/// A file of an import.
#[dto(from(file: &ImportFile))]
pub struct ImportFileView {
    /// File name.
    #[rule(len(1, 1000))]
    #[schema(example = "2024-25-reviews.csv")]
    pub name: String,
    /// Size in bytes.
    #[rule(range(0, 1000000000000i64))]
    #[schema(example = 64)]
    pub bytes: u64,
    /// Collection year stated in the request.
    #[rule(len(7, 7))]
    #[schema(example = "2024-25")]
    #[value(file.collection_year.map(year_text))]
    pub collection_year: Option<String>,
}

/// Progress of an import.
#[dto(from(progress: &Progress))]
pub struct ImportProgressView {
    /// Number of children in the files; 0 until they are read.
    #[rule(range(0, 10000000))]
    #[schema(example = 1)]
    pub children: u32,
    /// Number of children processed.
    #[rule(range(0, 10000000))]
    #[schema(example = 1)]
    pub children_done: u32,
}

/// Result of an import. `rowsRead` is always the sum of `rowsUsed` and `rowsNotUsed`, and the report lists everything that was
/// not used.
#[dto(from(result: &ImportResult))]
pub struct ImportResultView {
    /// Rows in all files.
    #[rule(range(0, 100000000))]
    #[schema(example = 1)]
    pub rows_read: u32,
    /// Rows added to a history.
    #[rule(range(0, 100000000))]
    #[schema(example = 1)]
    pub rows_used: u32,
    /// Rows not used.
    #[rule(range(0, 100000000))]
    #[schema(example = 0)]
    pub rows_not_used: u32,
    /// Number of children in the files.
    #[rule(range(0, 10000000))]
    #[schema(example = 1)]
    pub children: u32,
    /// Cases created.
    #[rule(range(0, 10000000))]
    #[schema(example = 1)]
    pub cases_created: u32,
    /// Cases whose personal details, team or worker changed.
    #[rule(range(0, 10000000))]
    #[schema(example = 0)]
    pub cases_updated: u32,
    /// Cases closed because the period of care ended.
    #[rule(range(0, 10000000))]
    #[schema(example = 0)]
    pub cases_closed: u32,
    /// Cases reopened because a new period of care began.
    #[rule(range(0, 10000000))]
    #[schema(example = 0)]
    pub cases_reopened: u32,
    /// Care events created.
    #[rule(range(0, 100000000))]
    #[schema(example = 1)]
    pub events_created: u32,
    /// Care events changed.
    #[rule(range(0, 100000000))]
    #[schema(example = 0)]
    pub events_changed: u32,
    /// Care events withdrawn because the returns no longer contain them.
    #[rule(range(0, 100000000))]
    #[schema(example = 0)]
    pub events_withdrawn: u32,
    /// People, facts, decisions and tasks that the council's own tables created.
    #[rule(range(0, 100000000))]
    #[schema(example = 0)]
    pub records_created: u32,
    /// Such records that they changed.
    #[rule(range(0, 100000000))]
    #[schema(example = 0)]
    pub records_changed: u32,
    /// Issues about data that could not be used.
    #[rule(range(0, 100000000))]
    #[schema(example = 0)]
    pub errors: u32,
    /// Issues about contradictions in data that was used.
    #[rule(range(0, 100000000))]
    #[schema(example = 0)]
    pub warnings: u32,
    /// Informational issues.
    #[rule(range(0, 100000000))]
    #[schema(example = 1)]
    pub notices: u32,
    /// Collection years whose episodes were read.
    #[rule(items(0, 100))]
    #[schema(example = json!(["2024-25"]))]
    pub collection_years: Vec<String>,
    /// Totals for each table of each file.
    #[rule(items(0, 10000))]
    pub sections: Vec<ImportSectionView>,
}

/// Totals for one table in one file.
#[dto(from(section: &Section))]
pub struct ImportSectionView {
    /// File name.
    #[rule(len(1, 1000))]
    #[schema(example = "2024-25-reviews.csv")]
    pub file: String,
    /// Name of the table, recognised by its columns; null if it was not recognised.
    #[rule(len(1, 50))]
    #[schema(example = "reviews")]
    #[value(section.table.map(|table| table.name().to_owned()))]
    pub table: Option<String>,
    /// Collection year of the table.
    #[rule(len(7, 7))]
    #[schema(example = "2024-25")]
    #[value(section.year.map(|year| year.to_string()))]
    pub collection_year: Option<String>,
    /// How the collection year was determined.
    pub year_from: Option<ImportYearFrom>,
    /// Rows read.
    #[rule(range(0, 100000000))]
    #[schema(example = 1)]
    #[value(section.read)]
    pub rows_read: u32,
    /// Rows used.
    #[rule(range(0, 100000000))]
    #[schema(example = 1)]
    #[value(section.used)]
    pub rows_used: u32,
    /// Rows not used.
    #[rule(range(0, 100000000))]
    #[schema(example = 0)]
    #[value(section.not_used)]
    pub rows_not_used: u32,
    /// Columns of the table that this server does not store.
    #[rule(items(0, 100))]
    #[schema(example = json!(["DOB"]))]
    pub columns_not_kept: Vec<String>,
    /// The day up to which the table counts as complete; null if it was not used, or is one of the council's own.
    pub last_day: Option<chrono::NaiveDate>,
}

fn year_text(first: i32) -> String {
    permanence_core::care::CollectionYear::starting(first).to_string()
}

impl ImportView {
    /// Builds the view of an import and its request to undo it.
    pub(crate) fn of(import: &Import, undo: Option<&ImportUndo>) -> Result<Self, Problem> {
        let progress = Progress::deserialize(&import.progress).map_err(Problem::internal)?;
        let has_succeeded = import.status == ImportStatus::Succeeded;
        let result = has_succeeded.then(|| ImportResult::deserialize(&import.result));
        let result = result.transpose().map_err(Problem::internal)?;
        let can_be_undone =
            has_succeeded && !import.dry_run && import.kind != SYNC && undo.is_none();
        Ok(Self {
            id: import.id.into(),
            kind: ImportKind::from_code(&import.kind).unwrap_or(ImportKind::Ssda903),
            status: import.status,
            dry_run: import.dry_run,
            complete: progress.declared.complete,
            files: import.files.iter().map(ImportFileView::from).collect(),
            progress: ImportProgressView::from(&progress),
            stage: match progress.stage {
                Stage::None => None,
                Stage::Reading => Some(ImportStage::Reading),
                Stage::Writing => Some(ImportStage::Writing),
            },
            result: result.as_ref().map(ImportResultView::from),
            problem: import.problem.clone(),
            undo: undo.map(ImportUndoView::try_from).transpose()?,
            operations: Operations::of([("undoImport", Right::ImportsWrite, can_be_undone)]),
            created_at: import.created_at,
            finished_at: import.finished_at,
            ends_data_feed: import.kind == FEED_END,
        })
    }
}

impl From<YearFrom> for ImportYearFrom {
    fn from(reason: YearFrom) -> Self {
        match reason {
            YearFrom::Stated => Self::Stated,
            YearFrom::Dates => Self::Dates,
            YearFrom::Name => Self::Name,
            YearFrom::LatestDate => Self::LatestDate,
            YearFrom::OtherFiles => Self::OtherFiles,
        }
    }
}

//! Creates imports from uploaded files and reports their results.
//!
//! The request only stores the files (`content`); they are processed afterwards (`queue`, `work`), so that the response is
//! immediate for returns of any size.
//! Sending the same content again returns the same import, as long as it is the latest and has no plain tables.

use std::collections::HashSet;

use permanence_cases::store::{case_list_by_index_keys, index_key};
use permanence_core::care::Coverage;
use permanence_returns::format::Table;
use permanence_returns::report::Section;
use permanence_service::pages::{one_more, whole_page};
use permanence_service::rights::Right;
use permanence_service::{Caller, Creation, Fault, Idempotent, ServiceError, Services, audited};
use permanence_store::Conn;
use permanence_store::ids::ImportId;
use serde::{Deserialize, Serialize};

use crate::record::{Import, ImportIssue, ImportStatus, IssueFilter};
use crate::store::{import_get, import_latest, import_list};
use crate::store_issues::import_issue_list;
use crate::tables::check::check;
use crate::undo::record::ImportUndo;
use crate::undo::store::{import_undo_get, import_undo_list};

pub use crate::content::IncomingUpload;
pub use crate::progress::{Progress, Stage};
pub use crate::queue::{Queue, Worker, release_all};

/// The statutory return on looked-after children (SSDA903), as the kind of an import and the source of its records.
pub const SSDA903: &str = "ssda903";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewFile {
    pub name: String,
    pub content: Vec<u8>,
    /// Collection year by its first calendar year, if the request states it.
    pub collection_year: Option<i32>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewImport {
    pub dry_run: bool,
    /// The files, which are read together.
    pub files: Vec<NewFile>,
}

/// An import, with the request to undo it if there is one.
#[derive(Debug, Clone, PartialEq)]
pub struct ImportWithUndo {
    /// The import, without the content of its files.
    pub import: Import,
    pub undo: Option<ImportUndo>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct ImportResult {
    /// Rows in all files: the sum of used and unused rows.
    pub rows_read: u32,
    /// Rows that were used.
    pub rows_used: u32,
    /// Rows not used, each listed in the report.
    pub rows_not_used: u32,
    pub children: u32,
    pub cases_created: u32,
    /// Cases whose personal details, team or worker changed.
    pub cases_updated: u32,
    /// Cases closed because the period of care ended.
    pub cases_closed: u32,
    /// Cases reopened because a new period of care began.
    pub cases_reopened: u32,
    pub events_created: u32,
    pub events_changed: u32,
    /// Care events withdrawn because the returns no longer contain them.
    pub events_withdrawn: u32,
    /// People, facts and other records created from the council's own tables.
    pub records_created: u32,
    pub records_changed: u32,
    /// Issues about data that could not be used.
    pub errors: u32,
    /// Issues about contradictions in data that was used.
    pub warnings: u32,
    /// Informational issues.
    pub notices: u32,
    /// Collection years, such as `2024-25`.
    pub collection_years: Vec<String>,
    /// Totals for each table of each file.
    pub sections: Vec<Section>,
    /// Coverage of this and all earlier imports.
    pub coverage: Coverage,
}

/// Creates an import from files in memory; the [`Worker`] processes it. `prepare` sets its options.
///
/// # Errors
///
/// [`ServiceError::Invalid`] if two files have the same name, [`ServiceError::NotFound`] if the council is not on this server.
pub(super) async fn create_from_memory(
    services: &Services,
    caller: &Caller,
    new: NewImport,
    prepare: impl FnOnce(&mut IncomingUpload),
    once: Idempotent<Import>,
) -> Result<Creation<Import>, ServiceError> {
    one_name_each(new.files.iter().map(|file| file.name.as_str()))?;
    let mut arriving = IncomingUpload::begin(services, caller)?;
    prepare(&mut arriving);
    let dry_run = new.dry_run;
    let kept = async {
        for file in new.files {
            arriving.file(file.name, file.collection_year).await?;
            arriving.write(&file.content).await?;
        }
        arriving.complete().await
    };
    let kept = kept.await;
    let (arriving, hash) = arriving.unless_failed(kept).await?;
    create_from_upload(services, caller, arriving, hash, dry_run, once).await
}

/// Creates an import from files that are already stored. The files are removed if the request fails or repeats an earlier import.
///
/// # Errors
///
/// As [`create_from_memory`].
pub async fn create_from_upload(
    services: &Services,
    caller: &Caller,
    arriving: IncomingUpload,
    content_hash: String,
    dry_run: bool,
    once: Idempotent<Import>,
) -> Result<Creation<Import>, ServiceError> {
    let work = services.work(caller);
    let import = Import {
        id: arriving.id,
        kind: arriving.kind.to_owned(),
        status: ImportStatus::Queued,
        dry_run,
        content_hash,
        files: arriving.files.clone(),
        progress: Progress {
            confirmed: arriving.confirmed,
            declared: arriving.declared,
            request: arriving.request.clone(),
            ..Progress::default()
        }
        .document(),
        result: serde_json::json!({}),
        problem: None,
        created_by: caller.actor.id.clone(),
        version: 1,
        created_at: work.now,
        updated_at: work.now,
        finished_at: None,
    };
    let again = arriving.again;
    let made = async {
        one_name_each(arriving.files.iter().map(|file| file.name.as_str()))?;
        check(services, caller, &import, arriving.request.mapping.clone()).await?;
        work.create(once, async move |unit| {
            if !import.dry_run
                && !again
                && let Some(latest) = import_latest(unit.tx, unit.council).await?
                && latest.content_hash == import.content_hash
                && !has_plain_tables(&latest)
            {
                return Ok(without_content(latest));
            }
            unit.create(&import, None).await?;
            Ok(import)
        })
        .await
    };
    let made = made.await;
    if matches!(&made, Ok(Creation::New(import)) if import.id == arriving.id) {
        services.imports.notify_one();
    } else {
        arriving.give_up().await;
    }
    made
}

/// Whether a finished import had the council's own tables.
/// Their effect depends on the day and on the stored records, so the same files are imported again.
fn has_plain_tables(import: &Import) -> bool {
    let result = ImportResult::deserialize(&import.result).unwrap_or_default();
    let mut tables = result.sections.iter().filter_map(|section| section.table);
    tables.any(|it| Table::PLAIN.contains(&it) && it != Table::RestrictedRecords)
}

pub async fn get(
    services: &Services,
    caller: &Caller,
    id: ImportId,
) -> Result<ImportWithUndo, ServiceError> {
    services.store.read(async |conn: &mut Conn| with_undo(conn, caller, id).await).await
}

/// Loads an import with the request to undo it.
pub(crate) async fn with_undo(
    conn: &mut Conn,
    caller: &Caller,
    id: ImportId,
) -> Result<ImportWithUndo, ServiceError> {
    let import = import_get(conn, &caller.council, id).await?.ok_or(ServiceError::NotFound)?;
    let undo = import_undo_get(conn, &caller.council, id).await?;
    Ok(ImportWithUndo { import: without_content(import), undo })
}

/// Lists the syncs of `system`, or the imports of files if it is `None`, latest first. Also returns the position of the next page.
pub(crate) async fn list(
    services: &Services,
    caller: &Caller,
    system: Option<String>,
    status: Vec<ImportStatus>,
    before: Option<ImportId>,
    limit: u16,
) -> Result<(Vec<ImportWithUndo>, Option<ImportId>), ServiceError> {
    let found = services.work(caller).list(async move |conn, caller| {
        let (system, rows) = (system.as_deref(), one_more(limit));
        let imports = import_list(conn, &caller.council, system, &status, before, rows).await?;
        let ids: Vec<ImportId> = imports.iter().map(|import| import.id).collect();
        let undos = import_undo_list(conn, &caller.council, &ids).await?;
        let followed = imports.into_iter().map(|import| ImportWithUndo {
            undo: undos.iter().find(|undo| undo.import_id == import.id).cloned(),
            import: without_content(import),
        });
        Ok::<_, ServiceError>(followed.collect())
    });
    Ok(whole_page(found.await?, limit, |followed: &ImportWithUndo| followed.import.id))
}

/// Lists the issues of an import. The second value is the position of the next page, if there is one.
pub async fn list_issues(
    services: &Services,
    caller: &Caller,
    id: ImportId,
    filter: IssueFilter,
    after: Option<i64>,
    limit: u16,
) -> Result<(Vec<ImportIssue>, Option<i64>), ServiceError> {
    let is_sender = caller.rights.has(Right::ImportsWrite);
    list_issues_with_references(services, caller, is_sender, id, filter, after, limit).await
}

/// Like [`list_issues`], but `is_sender` decides whether an issue shows the reference of a child who has no case.
pub(crate) async fn list_issues_with_references(
    services: &Services,
    caller: &Caller,
    is_sender: bool,
    id: ImportId,
    filter: IssueFilter,
    after: Option<i64>,
    limit: u16,
) -> Result<(Vec<ImportIssue>, Option<i64>), ServiceError> {
    let issues = services.work(caller).list(async move |conn, caller| {
        import_get(conn, &caller.council, id).await?.ok_or(ServiceError::NotFound)?;
        let found = import_issue_list(conn, &caller.council, id, &filter, after, one_more(limit));
        let mut found = found.await?;
        // A reference is not shown if a case has it by now, because that case may be hidden from the caller.
        let keys: Vec<String> =
            found.iter().filter_map(|it| it.reference.as_deref()).map(index_key).collect();
        let cases = match keys.is_empty() {
            true => Vec::new(),
            false => case_list_by_index_keys(conn, &caller.council, &keys).await?,
        };
        let known: HashSet<String> = cases.iter().map(|it| index_key(&it.reference)).collect();
        for issue in &mut found {
            issue.reference.take_if(|it| !is_sender || known.contains(&index_key(it)));
        }
        Ok::<_, ServiceError>(found)
    });
    Ok(whole_page(issues.await?, limit, |issue| issue.seq))
}

pub fn one_name_each<'a>(names: impl Iterator<Item = &'a str>) -> Result<(), ServiceError> {
    let mut seen = HashSet::new();
    let faults: Vec<Fault> = names
        .enumerate()
        .filter(|(_, name)| !seen.insert(*name))
        .map(|(place, _)| {
            let pointer = format!("/files/{place}/name");
            Fault::new(pointer, "not_unique", "Another file in this import has the same name.")
        })
        .collect();
    if faults.is_empty() { Ok(()) } else { Err(ServiceError::Invalid(faults)) }
}

pub(crate) fn without_content(mut import: Import) -> Import {
    import.files.iter_mut().for_each(|file| file.content = None);
    import
}

audited!(Import as IMPORT);

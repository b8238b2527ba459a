//! Imports files from watched folders, for case management systems that can only write files on a schedule.
//!
//! The files in a folder are imported together once nothing has changed between two scans.
//! They are then moved to `imported/<import id>`, and `report.txt` is added there when the import has ended.
//! With `keep_days` they are deleted later.
//! No state is lost on a restart: the same files give the same import.

use std::collections::HashMap;
use std::fs::File;
use std::io::{Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};
use std::{fs, io, thread};

use permanence_cases::record::Case;
use permanence_cases::store::case_list_by_ids;
use permanence_core::CouncilCode;
use permanence_returns::Declared;
use permanence_service::config::ImportFolder;
use permanence_service::{Caller, Creation, Idempotent, ServiceError, Services};
use permanence_store::audit::record::Actor;
use permanence_store::ids::ImportId;
use permanence_store::{Conn, StoreError};
use tokio::sync::oneshot;

use crate::folders_expiry::expire;
use crate::record::{ImportIssue, ImportStatus, IssueFilter};
use crate::service;
use crate::service::{Arriving, ImportResult};
use crate::summary::{Summary, place};

const LOG_TARGET: &str = "permanence_api::imports::folders";

/// The caller recorded in the audit trail for these imports.
pub const ACTOR: &str = "system:import_folder";
/// Folder for files that have been imported.
const DONE: &str = "imported";
pub(crate) const REPORT: &str = "report.txt";
/// A file of this name, with or without `.txt`, confirms the import of the files beside it.
const CONFIRM: &str = "confirm";
/// Number of issues read at a time.
const PAGE: u16 = 200;
const CHUNK: usize = 256 << 10;
/// File extensions that programs use for files that are still being written.
const UNFINISHED: [&str; 5] = ["tmp", "part", "partial", "filepart", "crdownload"];

/// The thread that scans the folders; it stops when this value is dropped.
#[derive(Debug)]
pub struct Watcher {
    _running: oneshot::Sender<()>,
}

impl Watcher {
    /// Starts the thread. Folders can be on a slow network drive, so requests must not wait for them.
    pub fn start(
        services: Services,
        folders: Vec<ImportFolder>,
        every: Duration,
    ) -> io::Result<Self> {
        let (running, mut ended) = oneshot::channel::<()>();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        thread::Builder::new().name("import folders".to_owned()).spawn(move || {
            runtime.block_on(async {
                let mut folders: Vec<Folder> = folders.into_iter().map(Folder::new).collect();
                loop {
                    for folder in &mut folders {
                        folder.scan(&services.latest()).await;
                    }
                    if tokio::time::timeout(every, &mut ended).await.is_ok() {
                        return;
                    }
                }
            });
        })?;
        Ok(Self { _running: running })
    }
}

/// A file, with the attributes that show whether it has changed.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct ScannedFile {
    /// Path relative to the folder.
    name: PathBuf,
    bytes: u64,
    changed: Option<SystemTime>,
}

pub(crate) fn is_confirmation(name: &Path) -> bool {
    let name = name.to_string_lossy().to_ascii_lowercase();
    name.strip_suffix(".txt").unwrap_or(&name) == CONFIRM
}

/// A folder and its content at the last scan.
#[derive(Debug)]
struct Folder {
    council: CouncilCode,
    path: PathBuf,
    declared: Declared,
    keep_days: Option<u16>,
    seen: Vec<ScannedFile>,
    /// Imports whose report has not been written yet, with their folder.
    open: HashMap<ImportId, PathBuf>,
}

impl Folder {
    fn new(folder: ImportFolder) -> Self {
        let open = unreported(&folder.path.join(DONE));
        let declared = Declared { complete: folder.complete, store_names: folder.store_names };
        let ImportFolder { council, path, keep_days, .. } = folder;
        Self { council, path, declared, keep_days, seen: Vec::new(), open }
    }

    async fn scan(&mut self, services: &Services) {
        let actor = Actor { id: ACTOR.to_owned(), role: None };
        let caller = Caller { actor, operation: "createImport", ..Caller::of_jobs(&self.council) };
        let mut found = Vec::new();
        let outcome = match list_files(&self.path, Path::new(""), &mut found) {
            Ok(()) if found == self.seen && !found.iter().all(|it| is_confirmation(&it.name)) => {
                self.import(services, &caller).await
            }
            Ok(()) => {
                self.seen = found;
                Ok(())
            }
            Err(cause) => Err(StoreError::from(cause).into()),
        };
        if let Err(cause) = outcome {
            self.warn("files in an import folder not imported; the next scan will retry", &cause);
        }
        if let Err(cause) = self.report(services, &caller).await {
            self.warn("report of an import folder not written; the next scan will retry", &cause);
        }
        if let Some(days) = self.keep_days
            && let Err(cause) = expire(services, &self.council, &self.path.join(DONE), days).await
        {
            self.warn(
                "expired files of an import folder not deleted; the next scan will retry",
                &cause.into(),
            );
        }
    }

    fn warn(&self, what: &str, cause: &ServiceError) {
        tracing::warn!(target: LOG_TARGET, council = %self.council, error = cause as &dyn std::error::Error, "{what}");
    }

    /// Imports the files found by the last scan and moves them to the folder of the import.
    async fn import(&mut self, services: &Services, caller: &Caller) -> Result<(), ServiceError> {
        let mut arriving = Arriving::begin(services, caller)?;
        arriving.declared = self.declared;
        let sent = send(&self.path, &self.seen, &mut arriving).await;
        let (arriving, hash) = arriving.unless_failed(sent).await?;
        let made =
            service::create_of(services, caller, arriving, hash, false, Idempotent::unkeyed())
                .await?;
        let Creation::New(import) = made else {
            return Ok(());
        };
        let done = self.path.join(DONE).join(import.id.to_string());
        for file in std::mem::take(&mut self.seen) {
            let to = done.join(&file.name);
            let folder = to.parent().unwrap_or(&done);
            fs::create_dir_all(folder)
                .and_then(|()| fs::rename(self.path.join(&file.name), &to))
                .map_err(StoreError::from)?;
        }
        self.open.insert(import.id, done);
        Ok(())
    }

    /// Writes the reports of imports that have ended.
    async fn report(&mut self, services: &Services, caller: &Caller) -> Result<(), ServiceError> {
        for (id, folder) in self.open.clone() {
            let import = service::get(services, caller, id).await?.import;
            if !matches!(import.status, ImportStatus::Succeeded | ImportStatus::Failed) {
                continue;
            }
            // Write to a temporary name first, so that `report.txt` is always complete.
            let unfinished = folder.join("report.part");
            let mut text = File::create(&unfinished).map_err(StoreError::from)?;
            let mut lines = vec![format!("Import {id}: {}", import.status.as_str())];
            lines.extend(import.problem);
            if import.status == ImportStatus::Succeeded {
                let result: ImportResult =
                    serde_json::from_value(import.result).map_err(StoreError::from)?;
                lines.push(Summary::from(result).to_string());
            }
            let mut after = None;
            loop {
                let filter = IssueFilter::default();
                let (issues, next) =
                    service::list_issues(services, caller, id, filter, after, PAGE).await?;
                let ids: Vec<_> = issues.iter().filter_map(|issue| issue.case_id).collect();
                let read =
                    async |conn: &mut Conn| case_list_by_ids(conn, &caller.council, &ids).await;
                let cases = services.store.read(read).await?;
                lines.extend(issues.into_iter().map(|issue| line(&issue, &cases)));
                for line in lines.drain(..) {
                    writeln!(text, "{line}").map_err(StoreError::from)?;
                }
                after = next;
                if after.is_none() {
                    break;
                }
            }
            fs::rename(&unfinished, folder.join(REPORT)).map_err(StoreError::from)?;
            self.open.remove(&id);
        }
        Ok(())
    }
}

fn line(issue: &ImportIssue, cases: &[Case]) -> String {
    let place = place(issue.file.as_deref(), issue.line, issue.field.as_deref());
    let case = cases.iter().find(|case| issue.file.is_none() && Some(case.id) == issue.case_id);
    // Readers of the folder have no access to a restricted case.
    let case = case.map(|case| match case.restricted {
        true => format!("case {}: ", case.id),
        false => format!("child {}: ", case.reference),
    });
    let case = case.unwrap_or_default();
    format!("{}: {case}{place}{}", issue.severity, issue.message)
}

async fn send(
    base: &Path,
    files: &[ScannedFile],
    arriving: &mut Arriving,
) -> Result<String, ServiceError> {
    let mut chunk = vec![0; CHUNK];
    arriving.confirmed = files.iter().any(|it| is_confirmation(&it.name));
    for file in files.iter().filter(|file| !is_confirmation(&file.name)) {
        let name = file.name.display().to_string();
        arriving.file(name, None).await?;
        let mut content = File::open(base.join(&file.name)).map_err(StoreError::from)?;
        while let count @ 1.. = content.read(&mut chunk).map_err(StoreError::from)? {
            arriving.write(chunk.get(..count).unwrap_or_default()).await?;
        }
    }
    arriving.complete().await
}

/// Lists the files below a folder, without files that are imported, hidden or still being written.
fn list_files(base: &Path, below: &Path, found: &mut Vec<ScannedFile>) -> io::Result<()> {
    let mut entries: Vec<fs::DirEntry> =
        fs::read_dir(base.join(below))?.collect::<io::Result<_>>()?;
    entries.sort_by_key(fs::DirEntry::file_name);
    for entry in entries {
        let file = entry.file_name();
        let name = below.join(&file);
        let is_unfinished = name
            .extension()
            .is_some_and(|end| UNFINISHED.iter().any(|word| end.eq_ignore_ascii_case(word)));
        let is_done = below == Path::new("") && file == DONE;
        if is_done || is_unfinished || file.to_string_lossy().starts_with(['.', '~']) {
            continue;
        }
        let facts = entry.metadata()?;
        if facts.is_dir() {
            list_files(base, &name, found)?;
        } else {
            found.push(ScannedFile { name, bytes: facts.len(), changed: facts.modified().ok() });
        }
    }
    Ok(())
}

/// Finds imports without a report, which remain if the server was restarted before it was written.
fn unreported(done: &Path) -> HashMap<ImportId, PathBuf> {
    let entries = fs::read_dir(done).into_iter().flatten().flatten();
    entries
        .filter(|entry| !entry.path().join(REPORT).exists())
        .filter_map(|entry| Some((entry.file_name().to_str()?.parse().ok()?, entry.path())))
        .collect()
}

//! Imports files from watched folders, for case management systems that can only write files on a schedule.
//!
//! The files in a folder are imported together once nothing has changed between two scans.
//! They are then deleted, and `imported/<import id>` gets `report.txt` when the import has ended. During a hold the files wait there too.
//! The report is deleted after `keep_days`.
//! Nothing is lost on a restart: files that were not yet removed are imported again.

mod expiry;
mod files;
mod held;
mod report;

use std::collections::HashMap;
use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io, thread};

use permanence_cases::retention::has_any_hold;
use permanence_core::CouncilCode;
use permanence_returns::Declared;
use permanence_service::config::ImportFolder;
use permanence_service::{Caller, Creation, Fault, Idempotent, ServiceError, Services};
use permanence_store::StoreError;
use permanence_store::ids::ImportId;
use tokio::sync::oneshot;

use self::expiry::expire;
use self::files::{DONE, Marker, ScannedFile};
use self::report::{REPORT, Report};
use crate::record::ImportStatus;
use crate::service::{self, IncomingUpload};
use crate::tables::mapping::parse_json;

const LOG_TARGET: &str = "permanence_api::imports::folders";

/// The caller recorded in the audit trail for these imports.
pub const ACTOR: &str = "system:import_folder";
/// The name of a subfolder that `permanence-export` locks while it runs, and leaves behind if it has imported nothing.
pub const EXPORT_FAILED: &str = ".export-failed";
const CHUNK: usize = 256 << 10;
const MAX_MAPPING_BYTES: u64 = 1 << 20;

/// The path of an import's report in a watched folder.
#[must_use]
pub fn report_file(folder: &Path, import: ImportId) -> PathBuf {
    folder.join(DONE).join(import.to_string()).join(REPORT)
}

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
                let mut folders: Vec<WatchedFolder> =
                    folders.into_iter().map(WatchedFolder::new).collect();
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

/// A watched folder, with the files that the last scan found in it.
#[derive(Debug)]
struct WatchedFolder {
    council: CouncilCode,
    path: PathBuf,
    declared: Declared,
    /// Whether imported files are kept while any case is on hold.
    follows_holds: bool,
    keep_days: Option<u16>,
    seen: Vec<ScannedFile>,
    /// Files that the server has read and not yet moved or deleted, and the folder of their import.
    taken: Option<(Vec<ScannedFile>, PathBuf)>,
    /// Imports whose report has not been written yet, with their folder.
    open: HashMap<ImportId, PathBuf>,
}

impl WatchedFolder {
    fn new(folder: ImportFolder) -> Self {
        let open = unreported(&folder.path.join(DONE));
        let declared = Declared { complete: folder.complete, store_names: folder.store_names };
        let ImportFolder { council, path, keep_files, keep_days, .. } = folder;
        Self {
            council,
            path,
            declared,
            follows_holds: keep_files != Some(false),
            keep_days,
            seen: Vec::new(),
            taken: None,
            open,
        }
    }

    async fn scan(&mut self, services: &Services) {
        let caller = Caller::of_background(&self.council, ACTOR, "createImport");
        let outcome = self.take_files(services, &caller).await;
        services.failures.note_scan(&self.path, outcome.is_err());
        if let Err(cause) = outcome {
            self.warn("files in an import folder not imported; the next scan will retry", &cause);
        }
        if let Err(cause) = self.report(services, &caller).await {
            self.warn("report of an import folder not written; the next scan will retry", &cause);
        }
        if let Err(cause) = held::release(services, &self.council, &self.path.join(DONE)).await {
            self.warn(
                "files that a hold kept not deleted; the next scan will retry",
                &cause.into(),
            );
        }
        let done = self.path.join(DONE);
        if let Err(cause) = expire(services, &self.council, &done, self.keep_days).await {
            self.warn(
                "expired files of an import folder not deleted; the next scan will retry",
                &cause.into(),
            );
        }
    }

    fn warn(&self, what: &str, cause: &ServiceError) {
        tracing::warn!(target: LOG_TARGET, council = %self.council, error = cause as &dyn std::error::Error, "{what}");
    }

    async fn take_files(
        &mut self,
        services: &Services,
        caller: &Caller,
    ) -> Result<(), ServiceError> {
        // Files that cannot be removed must not be imported again at each scan.
        self.clear_away(services).await?;
        let found = files::list(&self.path).map_err(StoreError::from)?;
        if found != self.seen || found.iter().all(|it| it.marker().is_some()) {
            self.seen = found;
            return Ok(());
        }
        self.import(services, caller).await?;
        Ok(self.clear_away(services).await?)
    }

    /// Imports the files found by the last scan.
    async fn import(&mut self, services: &Services, caller: &Caller) -> Result<(), ServiceError> {
        // Without this folder the import could get no report.
        fs::create_dir_all(self.path.join(DONE)).map_err(StoreError::from)?;
        let mut arriving = IncomingUpload::begin(services, caller)?;
        let new_id = arriving.id;
        // Identical files are imported again: the earlier ones were deleted, so their sender cannot tell that these are a repeat.
        (arriving.declared, arriving.again) = (self.declared, true);
        let is_dry = self.seen.iter().any(|it| it.marker() == Some(Marker::DryRun));
        let sent = send(&self.path, &self.seen, &mut arriving).await;
        let made = async {
            let (arriving, hash) = arriving.unless_failed(sent).await?;
            service::create_from_upload(
                services,
                caller,
                arriving,
                hash,
                is_dry,
                Idempotent::unkeyed(),
            )
            .await
        };
        let (id, faults) = match made.await {
            Ok(Creation::New(import)) => (import.id, None),
            Ok(Creation::Again(_)) => return Ok(()),
            Err(ServiceError::Invalid(faults)) => (new_id, Some(faults)),
            Err(cause) => return Err(cause),
        };
        let done = self.path.join(DONE).join(id.to_string());
        self.taken = Some((std::mem::take(&mut self.seen), done.clone()));
        fs::create_dir_all(&done).and_then(|()| expiry::mark(&done)).map_err(StoreError::from)?;
        match faults {
            Some(faults) => report::write_refusal(&done, id, &faults)?,
            None => drop(self.open.insert(id, done)),
        }
        Ok(())
    }

    /// Deletes the imported files, or during a hold moves them to the folder of their import.
    /// A file that has changed since it was read stays, and counts as new.
    async fn clear_away(&mut self, services: &Services) -> Result<(), StoreError> {
        let Some((taken, done)) = &self.taken else { return Ok(()) };
        // A file can have rows about any child, so a hold on any case keeps all files.
        let is_held = self.follows_holds && has_any_hold(services, &self.council).await?;
        if is_held {
            fs::create_dir_all(done)?;
            held::note(done, taken)?;
        }
        for file in files::list(&self.path)?.iter().filter(|it| taken.contains(it)) {
            if is_held {
                let to = done.join(&file.name);
                fs::create_dir_all(to.parent().unwrap_or(done))?;
                fs::rename(self.path.join(&file.name), &to)?;
            } else {
                files::remove_below(&self.path, &file.name)?;
            }
        }
        self.taken = None;
        Ok(())
    }

    /// Writes the reports of imports that have ended.
    async fn report(&mut self, services: &Services, caller: &Caller) -> Result<(), ServiceError> {
        for (id, folder) in self.open.clone() {
            let import = &service::get(services, caller, id).await?.import;
            if matches!(import.status, ImportStatus::Succeeded | ImportStatus::Failed) {
                Report { services, caller, import, has_files: held::has_files(&folder) }
                    .write(&folder)
                    .await?;
                self.open.remove(&id);
            }
        }
        Ok(())
    }
}

async fn send(
    base: &Path,
    files: &[ScannedFile],
    arriving: &mut IncomingUpload,
) -> Result<String, ServiceError> {
    let mut chunk = vec![0; CHUNK];
    for file in files {
        let content = || File::open(base.join(&file.name)).map_err(StoreError::from);
        match file.marker() {
            Some(Marker::Confirm) => arriving.confirmed = true,
            Some(Marker::DryRun) => {}
            Some(Marker::Mapping) => arriving.map(&read_mapping(content()?)?)?,
            None => {
                arriving.file(file.name.display().to_string(), None).await?;
                let mut content = content()?;
                while let count @ 1.. = content.read(&mut chunk).map_err(StoreError::from)? {
                    arriving.write(chunk.get(..count).unwrap_or_default()).await?;
                }
            }
        }
    }
    arriving.complete().await
}

fn read_mapping(file: File) -> Result<serde_json::Value, ServiceError> {
    let mut bytes = Vec::new();
    file.take(MAX_MAPPING_BYTES).read_to_end(&mut bytes).map_err(StoreError::from)?;
    parse_json(&bytes).map_err(|cause| {
        let message =
            format!("This is not JSON: see line {}, column {}.", cause.line(), cause.column());
        ServiceError::Invalid(vec![Fault::new("/mapping", "wrong_type", message)])
    })
}

/// Finds imports without a report, which remain if the server was restarted before it was written.
fn unreported(done: &Path) -> HashMap<ImportId, PathBuf> {
    let entries = fs::read_dir(done).into_iter().flatten().flatten();
    entries
        .filter(|entry| !entry.path().join(REPORT).exists())
        .filter_map(|entry| Some((entry.file_name().to_str()?.parse().ok()?, entry.path())))
        .collect()
}

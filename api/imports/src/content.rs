//! Moves the files of an import: from the request into the database, and from there to a folder on the worker's disk.
//!
//! Files are moved in chunks, so a whole file is never held in memory.

use std::fs::File;
use std::io;
use std::io::Write as _;
use std::path::{Path, PathBuf};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use chrono::TimeDelta;
use permanence_core::CouncilCode;
use permanence_core::care::CollectionYear;
use permanence_returns::{Declared, SourceFile};
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::ids::ImportId;
use permanence_store::{Conn, StoreError, Tx, private};
use sha2::{Digest as _, Sha256};

use crate::record::{Import, ImportFile, ImportStatus};
use crate::service::SSDA903;
use crate::store::import_get;
use crate::store_chunks::{
    CHUNK, import_chunk_add_in_txn, import_chunk_get, import_chunks_left,
    import_chunks_remove_in_txn,
};
use crate::tables::{TableOptions, mapping};

const LOG_TARGET: &str = "permanence_api::imports::content";

/// Number of chunks removed in one transaction.
const REMOVED_AT_ONCE: i64 = 8;
/// Age after which the files of an unfinished upload are removed.
const GIVEN_UP_AFTER: TimeDelta = TimeDelta::hours(24);
/// Name prefix of the workers' folders.
const FOLDER: &str = "permanence-import-";

/// A new import whose files are being uploaded.
pub struct IncomingUpload {
    services: Services,
    council: CouncilCode,
    pub id: ImportId,
    pub files: Vec<ImportFile>,
    /// Whether the sender accepts changes that would otherwise be held back. Set it before calling `complete`.
    pub confirmed: bool,
    /// Whether to import the files even if the latest import had the same ones.
    pub again: bool,
    /// What the sender declares about an SSD extract. Set it before calling `complete`.
    pub declared: Declared,
    /// The code of the main source.
    pub kind: &'static str,
    /// The options for the council's own tables. Set them before calling `complete`.
    pub(crate) request: TableOptions,
    hashes: Vec<[u8; 32]>,
    open: Option<OpenFile>,
}

struct OpenFile {
    hash: Sha256,
    pieces: i64,
    piece: Vec<u8>,
}

impl IncomingUpload {
    /// Starts a new import without files.
    pub fn begin(services: &Services, caller: &Caller) -> Result<Self, ServiceError> {
        services.council(caller)?;
        Ok(Self {
            services: services.clone(),
            council: caller.council.clone(),
            id: ImportId::generate(),
            files: Vec::new(),
            confirmed: false,
            again: false,
            declared: Declared::default(),
            kind: SSDA903,
            request: TableOptions::default(),
            hashes: Vec::new(),
            open: None,
        })
    }

    /// Number of files so far.
    #[must_use]
    pub fn count(&self) -> usize {
        self.files.len()
    }

    /// Completes the current file and starts the next one.
    pub async fn file(
        &mut self,
        name: String,
        collection_year: Option<i32>,
    ) -> Result<(), ServiceError> {
        self.close().await?;
        let mut hash = Sha256::new();
        hash.update(name.len().to_le_bytes());
        hash.update(&name);
        hash.update(collection_year.unwrap_or_default().to_le_bytes());
        self.open = Some(OpenFile { hash, pieces: 0, piece: Vec::new() });
        self.files.push(ImportFile { name, bytes: 0, collection_year, content: None });
        Ok(())
    }

    /// Appends bytes to the current file.
    pub async fn write(&mut self, mut bytes: &[u8]) -> Result<(), ServiceError> {
        if self.open.is_none() {
            return Ok(());
        }
        if let Some(file) = self.files.last_mut() {
            file.bytes += u64::try_from(bytes.len()).unwrap_or_default();
        }
        while let Some(open) = self.open.as_mut().filter(|_| !bytes.is_empty()) {
            let fits = bytes.len().min(CHUNK.saturating_sub(open.piece.len()));
            let (now, later) = bytes.split_at(fits);
            open.piece.extend_from_slice(now);
            bytes = later;
            if open.piece.len() >= CHUNK {
                self.keep_piece().await?;
            }
        }
        Ok(())
    }

    async fn close(&mut self) -> Result<(), ServiceError> {
        if self.open.as_ref().is_some_and(|open| !open.piece.is_empty() || open.pieces == 0) {
            self.keep_piece().await?;
        }
        if let Some(open) = self.open.take() {
            self.hashes.push(open.hash.finalize().into());
        }
        Ok(())
    }

    async fn keep_piece(&mut self) -> Result<(), ServiceError> {
        let Some(open) = &mut self.open else {
            return Ok(());
        };
        let file = i64::try_from(self.files.len().saturating_sub(1)).unwrap_or_default();
        let (council, id, seq) = (self.council.clone(), self.id, open.pieces);
        let piece = std::mem::take(&mut open.piece);
        open.pieces += 1;
        // Hashing a chunk here would block other requests on this thread.
        let mut hash = open.hash.clone();
        let hashed = tokio::task::spawn_blocking(move || {
            hash.update(&piece);
            (hash, piece)
        });
        let (hash, piece) = hashed.await.map_err(|_| StoreError::Abandoned)?;
        open.hash = hash;
        let added = self.services.store.write_once(async move |tx: &mut Tx| {
            import_chunk_add_in_txn(tx, &council, id, file, seq, &piece).await
        });
        Ok(added.await?)
    }

    /// Completes the last file and returns a hash over the names, years and contents, independent of the order of the files.
    pub async fn complete(&mut self) -> Result<String, ServiceError> {
        self.close().await?;
        let mut parts = self.hashes.clone();
        parts.sort_unstable();
        let mut whole = Sha256::new();
        parts.iter().for_each(|part| whole.update(part));
        // The same files with other options are another import.
        let Declared { complete, store_names } = self.declared;
        for (is_set, name) in
            [(self.confirmed, "confirmed"), (complete, "complete"), (store_names, "names")]
        {
            if is_set {
                whole.update(name);
            }
        }
        if !self.request.mapping.is_empty() {
            whole.update(serde_json::to_vec(&self.request.mapping).map_err(StoreError::from)?);
        }
        Ok(hex::encode(whole.finalize()))
    }

    /// Validates and sets the column mapping. Call it before `complete`.
    pub fn map(&mut self, mapping: &serde_json::Value) -> Result<(), ServiceError> {
        self.request.mapping = mapping::read(mapping).map_err(ServiceError::Invalid)?;
        Ok(())
    }

    /// Passes on the outcome of an upload, and removes the files if it failed.
    pub(crate) async fn unless_failed<T, E>(self, upload: Result<T, E>) -> Result<(Self, T), E> {
        match upload {
            Ok(value) => Ok((self, value)),
            Err(cause) => {
                self.give_up().await;
                Err(cause)
            }
        }
    }

    /// Removes the uploaded files, because no import will use them.
    pub async fn give_up(self) {
        if let Err(cause) = remove(&self.services, &self.council, self.id).await {
            tracing::warn!(target: LOG_TARGET,
                error = &cause as &dyn std::error::Error,
                "files of a rejected import not removed; the worker will remove them later"
            );
        }
    }
}

/// Removes the files of an import, a few chunks at a time.
pub(crate) async fn remove(
    services: &Services,
    council: &CouncilCode,
    id: ImportId,
) -> Result<(), StoreError> {
    loop {
        let council = council.clone();
        let removed = services.store.write(async move |tx: &mut Tx| {
            import_chunks_remove_in_txn(tx, &council, id, REMOVED_AT_ONCE).await
        });
        if removed.await? == 0 {
            return Ok(());
        }
        services.imports.note_traces();
    }
}

/// Empties the database's write-ahead log, which still has copies of the removed files.
/// If a reader is using the log, a later call tries again.
pub(crate) async fn overwrite_removed(services: &Services) -> Result<(), StoreError> {
    if !services.imports.take_traces() {
        return Ok(());
    }
    let emptied = services.store.empty_log().await;
    if !matches!(emptied, Ok(true)) {
        services.imports.note_traces();
    }
    emptied.map(drop)
}

/// Removes the remains of abandoned uploads and stopped workers from the database and from this disk.
pub(crate) async fn tidy(services: &Services) -> Result<(), StoreError> {
    let before = permanence_store::clock::Clock::System.now() - GIVEN_UP_AFTER;
    let next = async move |conn: &mut Conn| import_chunks_left(conn, before).await;
    while let Some((council, id)) = services.store.list(next).await? {
        remove(services, &council, id).await?;
    }
    let Ok(entries) = std::fs::read_dir(&services.scratch) else {
        return Ok(());
    };
    for entry in entries.flatten() {
        let name = entry.file_name();
        let id = name.to_str().and_then(|name| name.strip_prefix(FOLDER)?.parse::<ImportId>().ok());
        let touched = entry.metadata().and_then(|about| about.modified()).ok();
        let is_old = touched.is_some_and(|at| chrono::DateTime::<chrono::Utc>::from(at) < before);
        if let Some(id) = id
            && (is_old || has_ended(services, id).await?)
        {
            std::fs::remove_dir_all(entry.path())?;
        }
    }
    Ok(())
}

/// Whether an import has ended and this process has finished working on it.
async fn has_ended(services: &Services, id: ImportId) -> Result<bool, StoreError> {
    if services.imports.held().iter().any(|(_, held)| *held == id) {
        return Ok(false);
    }
    for council in services.latest().councils.iter() {
        let read = async |conn: &mut Conn| import_get(conn, council.code(), id).await;
        if let Some(import) = services.store.read(read).await? {
            return Ok(matches!(import.status, ImportStatus::Succeeded | ImportStatus::Failed));
        }
    }
    Ok(false)
}

/// The folder of one import on the worker's disk; it is removed when this value is dropped.
pub(crate) struct ScratchFolder(PathBuf);

impl ScratchFolder {
    /// Creates an empty folder that only this user can read.
    pub(crate) fn create(services: &Services, id: ImportId) -> io::Result<Self> {
        let path = services.scratch.join(format!("{FOLDER}{id}"));
        if path.exists() {
            std::fs::remove_dir_all(&path)?;
        }
        permanence_os::files::private_folder_builder().create(&path)?;
        Ok(Self(path))
    }

    pub(crate) fn path(&self) -> &Path {
        &self.0
    }
}

impl Drop for ScratchFolder {
    fn drop(&mut self) {
        if let Err(cause) = std::fs::remove_dir_all(&self.0) {
            tracing::warn!(target: LOG_TARGET,
                error = &cause as &dyn std::error::Error,
                "folder of an import not removed; a later run will remove it"
            );
        }
    }
}

/// The files of an import, after [`unpack`] has written them into this folder.
pub(crate) fn unpacked<'a>(files: &'a [ImportFile], folder: &Path) -> Vec<SourceFile<'a>> {
    let sources = files.iter().enumerate().map(|(file_index, file)| SourceFile {
        name: &file.name,
        content: folder.join(file_index.to_string()).into(),
        year: file.collection_year.map(CollectionYear::starting),
    });
    sources.collect()
}

/// Writes the files of an import into its folder.
pub(crate) async fn unpack(
    services: &Services,
    council: &CouncilCode,
    import: &Import,
    folder: &ScratchFolder,
) -> Result<(), StoreError> {
    for (file_index, file) in (0_i64..).zip(&import.files) {
        let path = folder.path().join(file_index.to_string());
        let mut out = private::create_file(&path)?;
        match &file.content {
            Some(text) => {
                let content = STANDARD
                    .decode(text)
                    .map_err(|_| StoreError::Corrupt("a file of an import is not valid base64"))?;
                out.write_all(&content)?;
            }
            None => write_pieces(services, council, import.id, file_index, file, &mut out).await?,
        }
    }
    Ok(())
}

async fn write_pieces(
    services: &Services,
    council: &CouncilCode,
    id: ImportId,
    file_index: i64,
    file: &ImportFile,
    out: &mut File,
) -> Result<(), StoreError> {
    let mut written = 0_u64;
    for seq in 0.. {
        let council = council.clone();
        let read = async move |conn: &mut Conn| {
            import_chunk_get(conn, &council, id, file_index, seq).await
        };
        let Some(piece) = services.store.list(read).await? else { break };
        out.write_all(&piece)?;
        written += u64::try_from(piece.len()).unwrap_or_default();
    }
    if written == file.bytes {
        Ok(())
    } else {
        Err(StoreError::Corrupt("some content of an import's files is missing"))
    }
}

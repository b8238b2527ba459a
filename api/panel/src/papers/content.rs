//! Streams the content of a paper's file into the database and out of it, in pieces.
//! Each piece has its own transaction, so that a large file neither fills the memory nor makes other writers wait.

use std::fs::File;
use std::io::{self, Read as _, Seek as _, Write};
use std::path::Path;

use chrono::TimeDelta;
use futures_util::{Stream, TryStreamExt as _, stream};
use permanence_core::CouncilCode;
use permanence_service::{ServiceError, Services};
use permanence_store::clock::Clock;
use permanence_store::ids::{FileId, PaperId};
use permanence_store::{Conn, Store, StoreError, Tx};
use sha2::{Digest as _, Sha256};

use super::readability::{is_cut_off, unreadable};
use super::record::{FileType, PaperFile, Unreadable};
use super::store::paper_get;
use super::store_files::{
    file_chunk_add_in_txn, file_chunk_get, file_upload_begin_in_txn, file_upload_list,
    file_upload_remove_in_txn,
};

/// Size of a piece in bytes.
const PIECE: u64 = 1 << 20;

/// An upload that is still open after this long was abandoned.
const GIVEN_UP_AFTER: TimeDelta = TimeDelta::days(1);

/// A complete file of a known type, in a temporary file without a name.
pub(super) struct ReceivedFile {
    file: File,
    pub(super) file_type: FileType,
    pub(super) size: u64,
    pub(super) sha256: String,
    pub(super) unreadable: Option<Unreadable>,
}

impl ReceivedFile {
    /// Reads a whole file to find its type and digest. It blocks. `None` if papers cannot have this type of file.
    pub(super) fn examine(mut file: File, scratch: &Path) -> io::Result<Option<Self>> {
        let Some(file_type) = FileType::of(&mut file)? else { return Ok(None) };
        file.rewind()?;
        let mut digest = Sha256::new();
        while let Some(piece) = next_piece(&file)? {
            digest.update(&piece);
        }
        let size = file.metadata()?.len();
        let unreadable = (file_type == FileType::Pdf).then(|| unreadable(&file, scratch)).flatten();
        Ok(Some(Self { file, file_type, size, sha256: hex::encode(digest.finalize()), unreadable }))
    }

    /// Whether it is a PDF file that no program can open, because its end is missing.
    pub(super) fn is_incomplete(&self) -> io::Result<bool> {
        Ok(self.unreadable == Some(Unreadable::Damaged) && is_cut_off(&self.file)?)
    }

    /// Stores the file as an open upload. It must then be attached to a paper, or removed with [`discard`].
    pub(super) async fn store(
        &mut self,
        store: &Store,
        council: &CouncilCode,
        id: FileId,
        paper: PaperId,
    ) -> Result<(), StoreError> {
        self.file.rewind()?;
        let mut seq = 0;
        while let Some(piece) = next_piece(&self.file)? {
            let council = council.clone();
            let write = async move |tx: &mut Tx| {
                // This is repeated for each piece, because removing the paper also removes the row of its upload.
                file_upload_begin_in_txn(tx, &council, id, Some(paper)).await?;
                file_chunk_add_in_txn(tx, &council, id, seq, &piece).await
            };
            store.write_once(write).await?;
            seq += 1;
        }
        Ok(())
    }
}

fn next_piece(file: &File) -> io::Result<Option<Vec<u8>>> {
    let mut piece = Vec::new();
    file.take(PIECE).read_to_end(&mut piece)?;
    Ok((!piece.is_empty()).then_some(piece))
}

/// Removes a file, unless a paper has it.
pub(super) async fn discard(
    store: &Store,
    council: &CouncilCode,
    id: FileId,
) -> Result<(), StoreError> {
    loop {
        let council = council.clone();
        let remove = async move |tx: &mut Tx| file_upload_remove_in_txn(tx, &council, id).await;
        if !store.write(remove).await? {
            return Ok(());
        }
    }
}

/// Removes the files that a server was storing when it stopped: after a day, or once their paper is removed.
pub async fn tidy(store: &Store, council: &CouncilCode) -> Result<(), StoreError> {
    let before = Clock::System.now() - GIVEN_UP_AFTER;
    let read = async |conn: &mut Conn| file_upload_list(conn, council).await;
    for (id, paper) in store.read(read).await? {
        let has_paper = async |conn: &mut Conn| match paper {
            Some(paper) => paper_get(conn, council, paper).await.map(|found| found.is_some()),
            None => Ok(false),
        };
        if id.made_at().is_none_or(|at| at < before) || !store.read(has_paper).await? {
            discard(store, council, id).await?;
        }
    }
    Ok(())
}

/// Streams the pieces of a file. If the content does not match the stored digest, an error takes the place of the last piece.
pub(super) fn pieces(
    store: Store,
    council: CouncilCode,
    file: PaperFile,
) -> impl Stream<Item = Result<Vec<u8>, StoreError>> {
    stream::try_unfold((0_i64, 0_u64, Sha256::new()), move |(seq, done, mut digest)| {
        let (store, council, file) = (store.clone(), council.clone(), file.clone());
        async move {
            if done >= file.size {
                return Ok(None);
            }
            let id = file.id;
            let read = async move |conn: &mut Conn| file_chunk_get(conn, &council, id, seq).await;
            let piece = store.list(read).await?;
            let piece = piece.ok_or(StoreError::Corrupt("a piece of a file is missing"))?;
            digest.update(&piece);
            let done = done.saturating_add(u64::try_from(piece.len()).unwrap_or(u64::MAX));
            if done >= file.size && hex::encode(digest.clone().finalize()) != file.sha256 {
                return Err(StoreError::Corrupt("a file does not have its digest"));
            }
            Ok(Some((piece, (seq + 1, done, digest))))
        }
    })
}

/// Writes the content of a file. The caller has checked who may read it.
pub async fn copy(
    services: &Services,
    council: &CouncilCode,
    file: &PaperFile,
    to: &mut impl Write,
) -> Result<(), ServiceError> {
    let mut pieces = Box::pin(pieces(services.store.clone(), council.clone(), file.clone()));
    while let Some(piece) = pieces.try_next().await? {
        to.write_all(&piece).map_err(StoreError::from)?;
    }
    Ok(())
}

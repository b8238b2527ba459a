//! Writes the pack of a sitting as one PDF file or as a zip file.
//! It uses temporary files without a name, so no other process can read them and none is left after a crash.

use std::fs::File;
use std::io::{self, Write as _};
use std::time::Duration;

use permanence_pages::{Document, Entry, Pack, pdf};
use permanence_panel::papers::content::copy;
use permanence_panel::papers::file_type::FileType;
use permanence_panel::papers::record::PaperFile;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use tokio::sync::{Semaphore, SemaphorePermit};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use super::record::{Contents, SubstitutePage};

const LOG_TARGET: &str = "permanence_api::pack";

/// Limits how many packs this process builds at once.
static TURNS: Semaphore = Semaphore::const_new(2);

const MAX_WAIT: Duration = Duration::from_secs(120);

pub(super) struct Turn(
    #[expect(dead_code, reason = "it is given back when it is dropped")] SemaphorePermit<'static>,
);

/// Waits until a pack may be built; `None` if that takes too long.
pub(super) async fn turn() -> Option<Turn> {
    tokio::time::timeout(MAX_WAIT, TURNS.acquire()).await.ok()?.ok().map(Turn)
}

/// A file that is being written. It holds the [`Turn`], because a step on another thread continues even if the client hangs up.
struct Writing<W>(W, Turn);

impl<W: Send + 'static> Writing<W> {
    /// Does a step on another thread, so that this one goes on serving requests.
    async fn step<T: Send + 'static>(
        mut self,
        step: impl FnOnce(&mut W) -> io::Result<T> + Send + 'static,
    ) -> Result<(Self, T), ServiceError> {
        off_worker(move || step(&mut self.0).map(|result| (self, result))).await
    }
}

async fn off_worker<T: Send + 'static>(
    work: impl FnOnce() -> io::Result<T> + Send + 'static,
) -> Result<T, ServiceError> {
    let done = tokio::task::spawn_blocking(work).await.map_err(io::Error::other);
    done.and_then(|result| result).map_err(not_written)
}

pub(super) fn not_written(cause: io::Error) -> ServiceError {
    tracing::error!(target: LOG_TARGET,
        error = &cause as &dyn std::error::Error,
        "pack not written; check the folder `database.scratch`"
    );
    StoreError::from(cause).into()
}

fn scratch(context: &CouncilContext) -> Result<File, ServiceError> {
    tempfile::tempfile_in(&context.services.scratch).map_err(not_written)
}

/// Copies a paper's stored file to a temporary one.
/// If the stored file is missing or damaged, the pack gets a substitute page instead of failing.
async fn fetched(
    context: &CouncilContext,
    stored: &PaperFile,
) -> Result<Result<File, SubstitutePage>, ServiceError> {
    let mut file = scratch(context)?;
    match copy(&context.services, &context.caller.council, stored, &mut file).await {
        Err(ServiceError::NotFound | ServiceError::Internal(StoreError::Corrupt(_))) => {
            Ok(Err(SubstitutePage::lost()))
        }
        copied => copied.map(|()| Ok(file)),
    }
}

fn agenda_entry() -> Entry {
    Entry { title: "Agenda".to_owned(), ..Entry::default() }
}

pub(super) async fn as_pdf(
    context: &CouncilContext,
    contents: Contents,
    turn: Turn,
) -> Result<File, ServiceError> {
    let Contents { front, agenda, items, .. } = contents;
    let add = async |pack: Writing<Pack>, entry: Entry, page: Document| {
        pack.step(move |pack| pack.document(entry, &page)).await.map(|(pack, ())| pack)
    };
    let mut pack = Writing(Pack::new(scratch(context)?).map_err(not_written)?, turn);
    pack = add(pack, agenda_entry(), agenda).await?;
    for item in &items {
        pack = add(pack, item.entry(), item.summary.clone()).await?;
        for paper in &item.papers {
            let file = match &paper.file {
                Ok((file, _)) if file.file_type == FileType::Pdf => fetched(context, file).await?,
                Ok((file, _)) => Err(SubstitutePage::not_pdf(file.file_type)),
                Err(substitute) => Err(substitute.clone()),
            };
            let substitute = match file {
                Ok(file) => {
                    let entry = paper.entry(None);
                    let omission;
                    (pack, omission) = pack.step(move |pack| pack.paper(entry, file)).await?;
                    omission.map(SubstitutePage::of)
                }
                Err(substitute) => Some(substitute),
            };
            if let Some(substitute) = substitute {
                pack =
                    add(pack, paper.entry(Some(&substitute)), substitute.page(item, paper)).await?;
            }
        }
    }
    off_worker(move || {
        let Writing(pack, _turn) = pack;
        pack.finish(&front)
    })
    .await
}

/// Writes the pack as a zip file. Folders and files are named by their numbers on the agenda, so that no path has a child's name.
pub(super) async fn as_zip(
    context: &CouncilContext,
    contents: Contents,
    turn: Turn,
) -> Result<File, ServiceError> {
    let Contents { mut front, agenda, items, .. } = contents;
    let footer = front.footer.clone();
    let add = async |zip: Writing<ZipWriter<File>>, name: String, page: Document| {
        let page = Document { footer: footer.clone(), ..page };
        let step = move |zip: &mut ZipWriter<File>| {
            zip.start_file(name, unpacked())?;
            zip.write_all(&pdf(&page).map_err(io::Error::other)?)
        };
        zip.step(step).await.map(|(zip, ())| zip)
    };
    let mut zip = Writing(ZipWriter::new(scratch(context)?), turn);
    let mut rows = vec![agenda_entry().row("agenda.pdf".to_owned())];
    zip = add(zip, "agenda.pdf".to_owned(), agenda).await?;
    for item in &items {
        let folder = &item.folder;
        let name = format!("{folder}/00-summary.pdf");
        rows.push(item.entry().row(name.clone()));
        zip = add(zip, name, item.summary.clone()).await?;
        for (paper, place) in item.papers.iter().zip(1..) {
            let file = match &paper.file {
                Ok((file, name)) => fetched(context, file).await?.map(|file| (file, name)),
                Err(substitute) => Err(substitute.clone()),
            };
            let start = format!("{folder}/{place:02}");
            match file {
                Ok((file, name)) => {
                    let name = format!("{start}-{name}");
                    rows.push(paper.entry(None).row(name.clone()));
                    (zip, ()) = zip.step(move |zip| original(zip, name, file)).await?;
                }
                Err(substitute) => {
                    let what = if substitute.blocks.is_empty() { "not-included" } else { "record" };
                    let name = format!("{start}-{what}.pdf");
                    rows.push(paper.entry(Some(&substitute)).row(name.clone()));
                    zip = add(zip, name, substitute.page(item, paper)).await?;
                }
            }
        }
    }
    front.table(&["Contents", "Note", "File"], rows);
    zip = add(zip, "contents.pdf".to_owned(), front).await?;
    zip.0.finish().map_err(|cause| not_written(cause.into()))
}

/// Options that store a file without compression, because papers are compressed already.
fn unpacked() -> SimpleFileOptions {
    SimpleFileOptions::default().compression_method(CompressionMethod::Stored)
}

fn original(zip: &mut ZipWriter<File>, name: String, mut file: File) -> io::Result<()> {
    io::Seek::rewind(&mut file)?;
    zip.start_file(name, unpacked())?;
    io::copy(&mut file, zip).map(drop)
}

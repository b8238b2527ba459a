//! Files of papers. Permissions: `panel.book` to upload and `panel.read` to download, within the caller's scope.

use std::fs::File;
use std::io::{self, Write as _};

use actix_web::body::BoxBody;
use actix_web::web::Bytes;
use actix_web::{HttpRequest, HttpResponse, Responder};
use base64::engine::general_purpose::STANDARD;
use base64::read::DecoderReader;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use permanence_api_macros::{dto, op};
use permanence_http::app::State;
use permanence_http::auth::{Authz, scope};
use permanence_http::openapi::{Answers, Sketch};
use permanence_http::problem::{FieldError, Problem, ProblemCode};
use permanence_http::{
    About, Download, Form, FormParts, JsonOrForm, Path, PutCondition, Query, Reply, Restrict,
    Routes, Tagged, off_worker,
};
use permanence_service::ServiceError;
use permanence_store::StoreError;
use permanence_store::ids::PaperId;
use utoipa::openapi::schema::{ObjectBuilder, Type};

use super::content::{ReceivedFile, pieces};
use super::file_type::ANY_BYTES;
use super::files;
use super::kept::PaperCutoff;
use super::record::FileType;
use super::routes::PaperPath;
use super::views::PaperView;
use crate::legal_advice::routes::check_privilege;

const LOG_TARGET: &str = "permanence_api::papers";

pub fn configure(routes: &mut Routes) {
    routes.add(upload_paper_file).add(download_paper_file);
}

/// A file within JSON.
#[dto(input)]
pub struct PaperFileUpload {
    /// The file, in base64 with padding.
    #[rule(len(1, 67108864))]
    #[schema(format = Byte, example = "QW4gaW52ZW50ZWQgY2hyb25vbG9neS4K")]
    pub content: String,
    /// Media type of the file. If it is sent, the content must have this type.
    #[rule(len(1, 100))]
    #[schema(example = "text/plain")]
    pub media_type: Option<String>,
}

impl FormParts for PaperFileUpload {
    fn form() -> ObjectBuilder {
        let about =
            "The file. Its media type and the ending of its name must agree with its content.";
        let file = ObjectBuilder::new().schema_type(Type::String).content_encoding("binary");
        ObjectBuilder::new()
            .schema_type(Type::Object)
            .description(Some("The same request as a form, for large files."))
            .property("file", file.content_media_type(ANY_BYTES).description(Some(about)))
            .required("file")
    }
}

/// Which version of a file to return.
#[dto(query)]
pub struct PaperFileQuery {
    /// Version of the file, as in `files` of the paper. Default: the latest.
    #[rule(range(1, 100))]
    #[schema(example = 1)]
    pub version: Option<u32>,
}

/// Upload the file of a paper
///
/// Adds a version to the file and returns the paper; the same content again changes nothing. The file must be PDF, Word or
/// OpenDocument text without macros, PNG, JPEG, TIFF or plain text. The size limit is 64 MiB for a form and 50 MB within JSON,
/// unless the server has other settings. The name of the file is not stored. A withdrawn paper, or one whose booking is decided
/// or withdrawn, returns 409. `If-Match` is optional, and takes the `etag` of the paper. Only those who may read a file of
/// the type `written_legal_advice` can add a version to it.
///
/// A file can have up to 100 versions. A paper whose file is replaced keeps its time of receipt, and loses its approvals. You can
/// safely repeat an upload that broke off. The server checks that the file's name and media type agree with its content. It
/// does not scan for viruses. It refuses a PDF file whose end is missing. If the pack cannot print a file, `whyNotInPack` says so.
/// A paper does not count as sent while the pages of its PDF file cannot be read; its booking has the warning `paper_damaged`.
#[op(put "/v1/councils/{council}/papers/{paperId}/file", tag = "Panel", also(409, 503))]
async fn upload_paper_file(
    who: Authz<scope::PanelBook>,
    path: Path<PaperPath>,
    version: PutCondition,
    state: State,
    body: JsonOrForm<PaperFileUpload>,
) -> Reply<About<Tagged<PaperView>>> {
    let (context, id) = (who.context()?, path.paper_id.into());
    // The check runs before the upload is read and again after it, because the paper can get its first file in the meantime.
    check_upload(&who, id).await?;
    let file = tempfile::tempfile_in(&context.services.scratch).map_err(no_disk)?;
    let limit = state.config.server.file_limit;
    let sent = match body {
        JsonOrForm::Json(body) => off_worker(move || UploadedFile::decoded(body, file)).await??,
        JsonOrForm::Form(mut form) => UploadedFile::received(&mut form, file, limit).await?,
    };
    let scratch = context.services.scratch.clone();
    let arrived = off_worker(move || sent.checked(limit, &scratch)).await??;
    check_upload(&who, id).await?;
    let (paper, booking) = files::upload(&context, id, version.admits(), arrived).await?;
    let view = Tagged::new(PaperView::new(&paper, &booking), paper.version);
    Ok(About::cases([paper.case_id], view))
}

/// Refuses a caller who would replace a privileged file that they may not read.
async fn check_upload(who: &Authz<scope::PanelBook>, id: PaperId) -> Reply<()> {
    let (paper, _) = files::load(&who.context()?, id).await?;
    if paper.is_privileged() && paper.file().is_some() {
        check_privilege(who, paper.case_id).await?;
    }
    Ok(())
}

/// A file as a request has it, with what the request says about it.
struct UploadedFile {
    file: File,
    pointer: &'static str,
    media_type: Option<String>,
    name: Option<String>,
}

impl UploadedFile {
    fn decoded(body: PaperFileUpload, mut file: File) -> Reply<Self> {
        let pointer = "/content";
        match io::copy(&mut DecoderReader::new(body.content.as_bytes(), &STANDARD), &mut file) {
            Ok(_) => Ok(Self { file, pointer, media_type: body.media_type, name: None }),
            Err(fault) if fault.kind() == io::ErrorKind::InvalidData => {
                Err(invalid(pointer, "not_base64", "The content must be base64 with padding."))
            }
            Err(fault) => Err(no_disk(fault)),
        }
    }

    async fn received(form: &mut Form, mut file: File, limit: u64) -> Reply<Self> {
        let pointer = "/file";
        let only = "The form must have exactly one part, with the name `file`.";
        let part = form.next().await?.filter(|part| part.name() == "file");
        let mut part = part.ok_or_else(|| invalid(pointer, "missing_member", only))?;
        let mut size = 0_u64;
        while let Some(bytes) = form.bytes(&mut part).await? {
            size = size.saturating_add(u64::try_from(bytes.len()).unwrap_or(u64::MAX));
            within(size, limit)?;
            file.write_all(&bytes).map_err(no_disk)?;
        }
        let sent = Self { file, pointer, media_type: part.media_type(), name: part.file_name() };
        // The current part must be dropped before the form returns the next.
        drop(part);
        match form.next().await? {
            Some(_) => Err(invalid("", "unknown_member", only)),
            None => Ok(sent),
        }
    }

    fn checked(self, limit: u64, scratch: &std::path::Path) -> Reply<ReceivedFile> {
        let Self { file, pointer, media_type, name } = self;
        match file.metadata().map_err(no_disk)?.len() {
            0 => return Err(invalid(pointer, "empty_file", "The file is empty.")),
            size => within(size, limit)?,
        }
        let types = "The file must be PDF, Word or OpenDocument text without macros or a password, PNG, JPEG, TIFF or plain text. Save text as UTF-8, not as UTF-16 (\"Unicode\").";
        let arrived = ReceivedFile::examine(file, scratch).map_err(no_disk)?;
        let arrived = arrived.ok_or_else(|| invalid(pointer, "unsupported_file_type", types))?;
        let found = arrived.file_type;
        if !found.fits(media_type.as_deref(), name.as_deref()) {
            let message = format!(
                "The content is {}, but the type or the name of the file says otherwise. Its name should end in .{}.",
                found.label(),
                found.ending()
            );
            return Err(invalid(pointer, "wrong_file_type", &message));
        }
        if arrived.is_incomplete().map_err(no_disk)? {
            let message = "The PDF file is damaged: its end is missing, and its pages cannot be read. Save or download it again, check that it opens, and send that file.";
            return Err(invalid(pointer, "damaged_file", message));
        }
        Ok(arrived)
    }
}

fn within(size: u64, limit: u64) -> Reply<()> {
    if size <= limit {
        return Ok(());
    }
    let detail = format!("The file must not be larger than {limit} bytes.");
    Err(Problem::new(ProblemCode::PayloadTooLarge, detail))
}

fn invalid(pointer: &str, code: &str, message: &str) -> Problem {
    Problem::invalid(vec![FieldError::body(pointer, code, message)])
}

fn no_disk(cause: io::Error) -> Problem {
    let error = &cause as &dyn std::error::Error;
    tracing::error!(target: LOG_TARGET, error, "upload not kept; check the folder `database.scratch`");
    Problem::new(ProblemCode::Unavailable, "The upload cannot be stored now. Try again later.")
}

/// Download the file of a paper
///
/// Returns the file as an attachment with its own media type, and records the read. A withdrawn paper, or one without a file,
/// returns 404. The file of a paper of the type `written_legal_advice` is only for those who may call `listLegalAdvice`.
///
/// The server checks the file's SHA-256 digest, and never completes the download of a damaged file.
#[op(get "/v1/councils/{council}/papers/{paperId}/file", tag = "Panel", also(503))]
async fn download_paper_file(
    who: Authz<scope::PanelRead>,
    path: Path<PaperPath>,
    query: Query<PaperFileQuery>,
) -> Reply<About<Attachment>> {
    let context = who.context()?;
    let (paper, item) = files::load(&context, path.paper_id.into()).await?;
    let kept = PaperCutoff::of(&who.present_scope(), &item);
    let paper = kept.paper(paper).ok_or_else(Problem::not_found)?;
    if paper.is_privileged() {
        check_privilege(&who, paper.case_id).await?;
    }
    let mut versions = paper.files().into_iter().filter(|_| paper.withdrawn_on.is_none());
    let file = versions.rfind(|file| query.version.is_none_or(|wanted| file.version == wanted));
    let file = file.ok_or_else(Problem::not_found)?;
    let (name, media_type, size) = (paper.file_name(&file), file.file_type.media_type(), file.size);
    let (store, council) = (context.services.store.clone(), context.caller.council.clone());
    let mut rest = Box::pin(pieces(store, council, file));
    // The first piece is read before responding, so that an early error gets an HTTP status.
    // A later error can only break the connection.
    let first = rest.try_next().await.map_err(ServiceError::from)?;
    let broken = |fault: StoreError| {
        let error = &fault as &dyn std::error::Error;
        tracing::error!(target: LOG_TARGET, error, "download broken off");
        io::Error::other(fault.to_string())
    };
    let all = stream::iter(first.map(Ok)).chain(rest).map_ok(Bytes::from).map_err(broken);
    Ok(About::cases([paper.case_id], Attachment(Download::new(&name, media_type, size, all))))
}

/// A 200 response with the file of a paper.
struct Attachment(Download);

impl Restrict for Attachment {}

impl Responder for Attachment {
    type Body = BoxBody;

    fn respond_to(self, request: &HttpRequest) -> HttpResponse {
        self.0.respond_to(request)
    }
}

impl Answers for Attachment {
    const PRODUCES: &'static [&'static str] = &[
        ANY_BYTES,
        FileType::Pdf.media_type(),
        FileType::Docx.media_type(),
        FileType::Doc.media_type(),
        FileType::Odt.media_type(),
        FileType::Png.media_type(),
        FileType::Jpeg.media_type(),
        FileType::Tiff.media_type(),
        FileType::Text.media_type(),
    ];

    fn describe(sketch: &mut Sketch) {
        // Generated clients return bytes for the first type.
        for media_type in [ANY_BYTES, "*/*"] {
            let about = "The file, with its own media type.";
            sketch.answer_with(
                200,
                about,
                &["Content-Disposition"],
                media_type,
                Download::content(),
            );
        }
    }
}

//! The pack of a sitting. Permission: `panel.read`, within the caller's scope; each part also requires its own permission.

use actix_web::body::BoxBody;
use actix_web::{HttpRequest, HttpResponse, Responder};
use permanence_api_macros::op;
use permanence_http::auth::{Authz, scope};
use permanence_http::openapi::{Answers, Sketch};
use permanence_http::problem::{Problem, ProblemCode};
use permanence_http::{About, Download, Path, Reply, Restrict, Routes, preferred};
use permanence_panel::posts::views::privilege;
use permanence_panel::sittings::routes::SittingPath;

use super::binding::{as_pdf, as_zip, not_written, turn};
use super::record::PackReader;
use super::service::contents;
use crate::overview::routes::context_with;

const PDF: &str = "application/pdf";
const ZIP: &str = "application/zip";

pub fn configure(routes: &mut Routes) {
    routes.add(get_sitting_pack);
}

/// The response of `getSittingPack`: a PDF or zip file.
pub struct PackFile(Download);

impl Restrict for PackFile {}

impl Responder for PackFile {
    type Body = BoxBody;

    fn respond_to(self, request: &HttpRequest) -> HttpResponse {
        self.0.respond_to(request)
    }
}

impl Answers for PackFile {
    const PRODUCES: &'static [&'static str] = &[PDF, ZIP];

    fn describe(sketch: &mut Sketch) {
        let about = "The pack. Send `Accept: application/zip` for the original files.";
        for media_type in Self::PRODUCES {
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

/// Get a sitting's pack
///
/// Returns one PDF file with the agenda, a summary of each child and the papers that are PDF files, with contents, bookmarks
/// and page numbers. A form or an exception report that counts as a paper is printed, and a paper that siblings share is there
/// once. A paper that is missing, linked, of another type, encrypted or damaged gets a page that says so. With
/// `Accept: application/zip` it returns the original files instead. The pack has only what the caller may read, and carries
/// their name.
///
/// A paper is too large for the pack if it has over 2,000 pages, or if reading it needs over 256 MiB or 20 seconds of processor
/// time. A server builds two packs at a time, in the folder `database.scratch`. The response is 503 if a request has waited two
/// minutes for its turn, or if that folder cannot be written.
///
/// A PDF file that is only protected from changes or printing is included. A damaged picture inside a PDF file is not detected.
/// A paper keeps its notes, web links and the answers in its form fields, and loses scripts, attachments and bookmarks. A
/// digital signature keeps only its picture, and an XFA form only its placeholder page.
///
/// A child's summary shows the history and the plan only with `cases.read`, and findings only with `exceptions.read`. Each
/// child's audit log records the download. The files in the ZIP archive do not carry the reader's name. A reader who is not
/// recorded as a person is named by the subject of their token.
#[op(get "/v1/councils/{council}/sittings/{sittingId}/pack", tag = "Panel", also(503))]
async fn get_sitting_pack(
    who: Authz<scope::PanelRead>,
    path: Path<SittingPath>,
    request: HttpRequest,
) -> Reply<About<PackFile>> {
    let turn = turn().await.ok_or_else(|| {
        Problem::new(ProblemCode::Unavailable, "Other packs are being built. Try again.")
    })?;
    let again = who.if_permitted::<scope::PanelRead>().await?;
    let reader = PackReader {
        panel: who.context()?,
        panel_today: again.map(|it| it.without_past_seats().context()).transpose()?,
        cases: context_with::<scope::CasesRead>(&who).await?,
        drift: context_with::<scope::ExceptionsRead>(&who).await?,
        privilege: privilege(&who).await?,
    };
    let contents = contents(&reader, path.sitting_id.into()).await?;
    let cases: Vec<_> = contents.items.iter().map(|item| item.case_id).collect();
    let name = contents.name.clone();
    let (ending, media_type, file) = match preferred(&request, PackFile::PRODUCES) {
        Some(ZIP) => ("zip", ZIP, as_zip(&reader.panel, contents, turn).await?),
        _ => ("pdf", PDF, as_pdf(&reader.panel, contents, turn).await?),
    };
    let download = Download::of_file(&format!("{name}.{ending}"), media_type, file);
    Ok(About::cases(cases, PackFile(download.map_err(not_written)?)))
}

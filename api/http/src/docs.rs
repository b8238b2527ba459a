//! The page with the API description, for browsers.

use std::io::Read as _;
use std::sync::Arc;

use actix_web::http::header::{AcceptEncoding, CONTENT_ENCODING, Encoding, VARY};
use actix_web::web::ServiceConfig;
use actix_web::{HttpMessage as _, HttpRequest, HttpResponse, web};
use flate2::read::GzDecoder;
use utoipa_swagger_ui::{Config, serve};

use crate::description::Description;
use crate::problem::Problem;
use crate::router::no_such_path;

/// The script of the page `/docs/`. The server fills in the URL of the API description.
const SCRIPT: &str = include_str!("docs.js");

/// Registers the page. `published_path` is the path under which a reverse proxy publishes the service.
pub(super) fn configure(config: &mut ServiceConfig, published_path: &str) {
    // The browser needs the path under which a reverse proxy publishes the API.
    let description = format!("{published_path}/openapi.json");
    let script = SCRIPT.replace("{description}", &description);
    let start = move || {
        let script = script.clone();
        async move { HttpResponse::Ok().content_type("text/javascript; charset=utf-8").body(script) }
    };
    config
        .route("/docs", web::get().to(to_page))
        .route("/docs/swagger-initializer.js", web::get().to(start))
        .route("/docs/reference.json", web::get().to(reference))
        .route("/docs/{_:.*}", web::get().to(file));
}

async fn to_page() -> HttpResponse {
    HttpResponse::PermanentRedirect().insert_header(("location", "/docs/")).finish()
}

async fn reference(description: web::Data<Description>) -> HttpResponse {
    HttpResponse::Ok().json(description.reference())
}

/// Serves a file of the page. The program contains the files compressed, and decompresses one only for a client that does not
/// accept gzip.
async fn file(request: HttpRequest) -> Result<HttpResponse, Problem> {
    let file = serve(request.match_info().query("_"), Arc::new(Config::default()));
    let file = file.map_err(|cause| Problem::internal(cause.to_string()))?;
    let file = file.ok_or_else(no_such_path)?;
    let mut response = HttpResponse::Ok();
    response.content_type(file.content_type).insert_header((VARY, "Accept-Encoding"));
    if !file.gzpipped {
        return Ok(response.body(file.bytes.into_owned()));
    }
    let accepted = request.get_header::<AcceptEncoding>();
    let chosen = accepted.and_then(|it| it.negotiate([Encoding::gzip()].iter()));
    if chosen == Some(Encoding::gzip()) {
        return Ok(response
            .insert_header((CONTENT_ENCODING, "gzip"))
            .body(file.bytes.into_owned()));
    }
    let mut unpacked = Vec::new();
    GzDecoder::new(&*file.bytes).read_to_end(&mut unpacked).map_err(Problem::internal)?;
    Ok(response.body(unpacked))
}

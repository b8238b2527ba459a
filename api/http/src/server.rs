//! The HTTP server: its routes, middleware and documentation page, and the metrics on their own port.

use std::net::TcpListener;
use std::time::Duration;

use actix_cors::Cors;
use actix_web::dev::Server;
use actix_web::middleware::{Condition, from_fn};
use actix_web::web::Data;
use actix_web::{App, HttpResponse, HttpServer, web};
use permanence_service::Services;

use crate::app::{AppState, LatestState};
use crate::description::Description;
use crate::metrics::Metrics;
use crate::router::{Router, dispatch};
use crate::{
    BodyLimit, Configure, FormLimit, RequestId, Routes, UploadLimit, UploadRoom, docs,
    installation_metrics, middleware,
};

/// Time in which a new connection must send its first request. The framework counts it from a clock that stands still while a thread
/// works, so with its default of five seconds a busy server answers prompt requests with 408.
const FIRST_REQUEST_TIMEOUT: Duration = Duration::from_secs(60);

/// Builds a server with these routes, ready to be awaited. It stops on SIGTERM and lets open requests finish.
pub fn build_server_with(
    state: AppState,
    listener: TcpListener,
    routes: Configure,
) -> std::io::Result<Server> {
    let router = Data::new(Router::new(Routes::of(routes)).map_err(std::io::Error::other)?);
    let state = Data::new(state);
    let settings = state.config.server.clone();
    let description =
        Data::new(Description::new(routes, settings.published_path(), state.examples.clone()));
    let uploads = UploadRoom::of(UploadLimit(settings.upload_limit));
    let latest = Data::new(LatestState::new(state.clone()));
    let metrics = Data::new(Metrics::default());
    if settings.metrics_port != 0 {
        let address = (settings.host, settings.metrics_port);
        serve_metrics(metrics.clone(), state.clone(), address)?;
    }
    // Each server thread builds its own application from these shared data.
    let application = move || {
        let config = &state.config;
        let origins = config.cors.allowed_origins();
        App::new()
            .app_data(latest.clone())
            .app_data(metrics.clone())
            .app_data(router.clone())
            .app_data(description.clone())
            .app_data(BodyLimit(config.server.body_limit))
            .app_data(UploadLimit(config.server.upload_limit))
            .app_data(uploads.clone())
            .app_data(FormLimit(config.server.form_limit))
            .configure(|services| docs::configure(services, config.server.published_path()))
            .default_service(web::to(dispatch))
            .wrap(Condition::new(!origins.is_empty(), cors(&origins)))
            .wrap(from_fn(middleware::edge))
    };
    let server = HttpServer::new(application)
        .workers(settings.workers)
        .keep_alive(Duration::from_secs(settings.keep_alive_seconds))
        .client_request_timeout(FIRST_REQUEST_TIMEOUT)
        .shutdown_timeout(settings.shutdown_seconds);
    Ok(server.listen(listener)?.run())
}

fn cors(origins: &[String]) -> Cors {
    let cors = Cors::default()
        .allowed_methods(["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"])
        .allowed_headers([
            "authorization",
            "content-type",
            "accept",
            "if-match",
            "if-none-match",
            "idempotency-key",
            "traceparent",
            "tracestate",
            "request-id",
            "request-context",
        ])
        .allowed_header(RequestId::HEADER)
        .expose_headers([
            "content-disposition",
            "deprecation",
            "etag",
            "export-complete",
            "ignored-nulls",
            "location",
            "link",
            "retry-after",
            "x-request-id",
            "ratelimit",
            "ratelimit-policy",
            "successor-operation",
            "unprintable-characters",
            "www-authenticate",
        ])
        .max_age(3600);
    origins.iter().fold(cors, |cors, origin| cors.allowed_origin(origin))
}

fn serve_metrics(
    metrics: Data<Metrics>,
    state: Data<AppState>,
    address: (String, u16),
) -> std::io::Result<()> {
    let services = Data::new(state.services.clone());
    let server = HttpServer::new(move || {
        App::new()
            .app_data(metrics.clone())
            .app_data(services.clone())
            .app_data(state.clone())
            .route("/metrics", web::get().to(render_metrics))
    });
    let server = server.workers(1).disable_signals().bind(address)?.run();
    actix_web::rt::spawn(server);
    Ok(())
}

async fn render_metrics(
    metrics: Data<Metrics>,
    services: Data<Services>,
    state: Data<AppState>,
) -> HttpResponse {
    let Services { councils, last_success, reloads, .. } = services.latest();
    let mut text =
        metrics.render() + &councils.render_health() + &last_success.render() + &reloads.render();
    if let Ok(count) = services.store.not_overwritten().await {
        let name = "permanence_redactions_not_overwritten";
        let about = "Approved redactions whose traces may still be in the SQLite file.";
        text = format!("{text}# HELP {name} {about}\n# TYPE {name} gauge\n{name} {count}\n");
    }
    text += &installation_metrics::render(&state.config, services.logs().alerts());
    HttpResponse::Ok().content_type("text/plain; version=0.0.4").body(text)
}

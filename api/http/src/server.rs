//! The HTTP server: its routes, middleware and documentation page, and the metrics on their own port.

use std::net::TcpListener;
use std::time::Duration;

use actix_cors::Cors;
use actix_web::dev::Server;
use actix_web::middleware::{Condition, from_fn};
use actix_web::web::{Data, ServiceConfig};
use actix_web::{App, HttpResponse, HttpServer, web};
use futures_util::future::LocalBoxFuture;
use permanence_service::Services;
use permanence_service::outbound::is_local;

use crate::app::{AppState, LatestState, State};
use crate::description::Description;
use crate::metrics::Metrics;
use crate::router::{Router, dispatch};
use crate::{
    BodyLimit, Configure, FormLimit, Routes, UploadLimit, UploadRoom, docs, installation_metrics,
    middleware, source_metrics,
};

/// Time in which a new connection must send its first request. The framework counts it from a clock that stands still while a thread
/// works, so with its default of five seconds a busy server answers prompt requests with 408.
const FIRST_REQUEST_TIMEOUT: Duration = Duration::from_secs(60);

/// What a command adds to the server of the API.
#[derive(Clone)]
pub struct Extras<T> {
    /// Operations that the API description leaves out.
    pub routes: Configure,
    /// Application data for their handlers.
    pub data: T,
    /// Whether web pages on this machine can use the server, from any port.
    pub allows_local_origins: bool,
    /// Registers pages for browsers.
    pub pages: fn(&mut ServiceConfig, &T),
    /// Further metrics, in the Prometheus text format.
    pub metrics: Option<MoreMetrics>,
}

pub type MoreMetrics = fn(State) -> LocalBoxFuture<'static, String>;

impl Default for Extras<()> {
    fn default() -> Self {
        Self {
            routes: |_| (),
            data: (),
            allows_local_origins: false,
            pages: |_, ()| (),
            metrics: None,
        }
    }
}

/// Builds a server with these routes, ready to be awaited. It stops on SIGTERM and lets open requests finish.
pub fn build_server_with(
    state: AppState,
    listener: TcpListener,
    routes: Configure,
) -> std::io::Result<Server> {
    let latest = Data::new(LatestState::new(Data::new(state)));
    build_extended_server(latest, listener, routes, Extras::default())
}

/// The same with extras, and with a state that the caller can replace.
pub fn build_extended_server<T: Clone + Send + 'static>(
    latest: Data<LatestState>,
    listener: TcpListener,
    routes: Configure,
    extras: Extras<T>,
) -> std::io::Result<Server> {
    let endpoints = [routes, extras.routes].into_iter().flat_map(Routes::of).collect();
    let router = Data::new(Router::new(endpoints).map_err(std::io::Error::other)?);
    let state = latest.get();
    let config = state.config.clone();
    let settings = state.config.server.clone();
    let description =
        Data::new(Description::new(routes, settings.published_path(), state.examples.clone()));
    let uploads = UploadRoom::of(UploadLimit(settings.upload_limit));
    let metrics = Data::new(Metrics::default());
    if settings.metrics_port != 0 {
        let address = (settings.host, settings.metrics_port);
        serve_metrics(metrics.clone(), state.clone(), extras.metrics, address)?;
    }
    // Each server thread builds its own application from these shared data.
    let application = move || {
        let origins = config.cors.allowed_origins();
        let local = extras.allows_local_origins;
        App::new()
            .app_data(extras.data.clone())
            .app_data(latest.clone())
            .app_data(metrics.clone())
            .app_data(router.clone())
            .app_data(description.clone())
            .app_data(BodyLimit(config.server.body_limit))
            .app_data(UploadLimit(config.server.upload_limit))
            .app_data(uploads.clone())
            .app_data(FormLimit(config.server.form_limit))
            .configure(|services| docs::configure(services, config.server.published_path()))
            .configure(|services| (extras.pages)(services, &extras.data))
            .default_service(web::to(dispatch))
            .wrap(Condition::new(local || !origins.is_empty(), cors(&origins, local)))
            .wrap(from_fn(middleware::edge))
    };
    let server = HttpServer::new(application)
        .workers(settings.workers)
        .keep_alive(Duration::from_secs(settings.keep_alive_seconds))
        .client_request_timeout(FIRST_REQUEST_TIMEOUT)
        .shutdown_timeout(settings.shutdown_seconds);
    Ok(server.listen(listener)?.run())
}

fn cors(origins: &[String], allows_local: bool) -> Cors {
    let cors = Cors::default()
        .allowed_methods(["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"])
        // Libraries add headers of their own, and a browser gives no reason if one is refused. The origin and the token protect the API.
        .allow_any_header()
        .expose_headers([
            "content-disposition",
            "etag",
            "export-complete",
            "location",
            "link",
            "retry-after",
            "x-request-id",
            "ratelimit",
            "ratelimit-policy",
            "unprintable-characters",
            "www-authenticate",
        ])
        .allowed_origin_fn(move |origin, _| allows_local && origin.to_str().is_ok_and(is_local))
        .max_age(3600);
    origins.iter().fold(cors, |cors, origin| cors.allowed_origin(origin))
}

fn serve_metrics(
    metrics: Data<Metrics>,
    state: Data<AppState>,
    more: Option<MoreMetrics>,
    address: (String, u16),
) -> std::io::Result<()> {
    let services = Data::new(state.services.clone());
    let server = HttpServer::new(move || {
        App::new()
            .app_data(metrics.clone())
            .app_data(services.clone())
            .app_data(state.clone())
            .app_data(Data::new(more))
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
    more: Data<Option<MoreMetrics>>,
) -> HttpResponse {
    let Services { councils, last_success, reloads, .. } = services.latest();
    let mut text =
        metrics.render() + &councils.render_health() + &last_success.render() + &reloads.render();
    if let Ok(count) = services.store.not_overwritten().await {
        let name = "permanence_redactions_not_overwritten";
        let about = "Approved redactions whose traces may still be in the SQLite file.";
        text = format!("{text}# HELP {name} {about}\n# TYPE {name} gauge\n{name} {count}\n");
    }
    text += &source_metrics::render(&services.latest()).await;
    text += &installation_metrics::render(&state.config, services.logs.alerts());
    if let Some(more) = **more {
        text += &more(state).await;
    }
    HttpResponse::Ok().content_type("text/plain; version=0.0.4").body(text)
}

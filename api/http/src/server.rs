//! The HTTP server: its routes, middleware and documentation page, and the metrics on their own port.

use std::net::TcpListener;
use std::time::Duration;

use actix_cors::Cors;
use actix_web::dev::Server;
use actix_web::middleware::{Condition, from_fn};
use actix_web::web::{Data, ServiceConfig};
use actix_web::{App, HttpResponse, HttpServer, web};
use futures_util::future::LocalBoxFuture;
use permanence_service::outbound::is_local;

use crate::app::{AppState, LatestState};
use crate::description::Description;
use crate::metrics::{Metrics, RequestDurations};
use crate::problem::Problem;
use crate::router::{Router, dispatch};
use crate::{
    BodyLimit, Configure, FormLimit, Routes, UploadLimit, UploadRoom, docs, middleware,
    server_metrics,
};

/// Time in which a new connection must send its first request. Actix measures it with a cached clock that is not updated while a
/// thread is busy, so with the default of five seconds a busy server answers prompt requests with 408.
const FIRST_REQUEST_TIMEOUT: Duration = Duration::from_secs(60);

/// What a command such as `sandbox` adds to the API's server.
#[derive(Clone)]
pub struct Extras<T> {
    /// Operations that the API description leaves out.
    pub routes: Configure,
    /// Application data for the handlers of `routes`.
    pub data: T,
    /// Whether web pages on this machine can use the server, from any port.
    pub allows_local_origins: bool,
    /// Registers pages for browsers.
    pub pages: fn(&mut ServiceConfig, &T),
    /// Adds the program's own metrics to the response of `/metrics`.
    pub metrics: Option<MoreMetrics>,
}

pub type MoreMetrics = for<'a> fn(&'a mut Metrics, &'a AppState) -> LocalBoxFuture<'a, ()>;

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
pub fn build_plain_server(
    state: AppState,
    listener: TcpListener,
    routes: Configure,
) -> std::io::Result<Server> {
    let latest = Data::new(LatestState::new(Data::new(state)));
    build_extended_server(latest, listener, routes, Extras::default())
}

/// Like [`build_plain_server`], with extras and with a state that the caller can replace.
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
    let durations = Data::new(RequestDurations::default());
    if settings.metrics_port != 0 {
        serve_metrics(durations.clone(), state.clone(), extras.metrics)?;
    }
    // Each server thread builds its own application from these shared data.
    let application = move || {
        let origins = config.cors.allowed_origins();
        let local = extras.allows_local_origins;
        App::new()
            .app_data(extras.data.clone())
            .app_data(latest.clone())
            .app_data(durations.clone())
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
        // Client libraries add their own headers, and a browser gives no reason if one is refused. Allowing all is safe, because
        // the origin and the token protect the API.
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
    durations: Data<RequestDurations>,
    state: Data<AppState>,
    more: Option<MoreMetrics>,
) -> std::io::Result<()> {
    let address = (state.config.server.host.clone(), state.config.server.metrics_port);
    let server = HttpServer::new(move || {
        App::new()
            .app_data(durations.clone())
            .app_data(state.clone())
            .app_data(Data::new(more))
            .route("/metrics", web::get().to(render_metrics))
    });
    let server = server.workers(1).disable_signals().bind(address)?.run();
    actix_web::rt::spawn(server);
    Ok(())
}

async fn render_metrics(
    durations: Data<RequestDurations>,
    state: Data<AppState>,
    more: Data<Option<MoreMetrics>>,
) -> Result<HttpResponse, Problem> {
    let mut metrics = Metrics::default();
    metrics.add_request_durations(&durations);
    server_metrics::add_all(&mut metrics, &state.config, &state.services.latest()).await;
    if let Some(add_more) = **more {
        add_more(&mut metrics, &state).await;
    }
    metrics.response()
}

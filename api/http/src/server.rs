//! The HTTP server: its routes, middleware and documentation page, and the metrics on their own port.

use std::net::TcpListener;
use std::time::Duration;

use actix_cors::Cors;
use actix_web::body::BoxBody;
use actix_web::dev::{Server, ServiceFactory, ServiceRequest, ServiceResponse};
use actix_web::middleware::{Condition, from_fn};
use actix_web::web::Data;
use actix_web::{App, HttpResponse, HttpServer, web};
use permanence_service::Services;

use crate::app::{AppState, LatestState, State};
use crate::description::Description;
use crate::metrics::Metrics;
use crate::router::{Router, dispatch};
use crate::{
    BodyLimit, Configure, FormLimit, RequestId, Routes, UploadLimit, UploadRoom, docs, middleware,
};

/// Data shared by all server threads.
#[derive(Clone)]
struct Shared {
    state: State,
    latest: Data<LatestState>,
    metrics: Data<Metrics>,
    router: Data<Router>,
    description: Data<Description>,
    uploads: UploadRoom,
}

/// Builds a server with these routes, ready to be awaited. It stops on SIGTERM and lets open requests finish.
pub fn build_server_with(
    state: AppState,
    listener: TcpListener,
    routes: Configure,
) -> std::io::Result<Server> {
    let shared = Shared::new(state, routes)?;
    let settings = shared.state.config.server.clone();
    if settings.metrics_port != 0 {
        serve_metrics(
            shared.metrics.clone(),
            shared.state.services.clone(),
            (settings.host, settings.metrics_port),
        )?;
    }
    let server = HttpServer::new(move || shared.application())
        .workers(settings.workers)
        .keep_alive(Duration::from_secs(settings.keep_alive_seconds))
        .shutdown_timeout(settings.shutdown_seconds);
    Ok(server.listen(listener)?.run())
}

impl Shared {
    fn new(state: AppState, routes: Configure) -> std::io::Result<Self> {
        let router = Router::new(Routes::of(routes)).map_err(std::io::Error::other)?;
        let server = &state.config.server;
        let description = Description::new(routes, server.published_path(), state.examples.clone());
        let uploads = UploadRoom::of(UploadLimit(server.upload_limit));
        let state = Data::new(state);
        Ok(Self {
            uploads,
            latest: Data::new(LatestState::new(state.clone())),
            state,
            metrics: Data::new(Metrics::default()),
            router: Data::new(router),
            description: Data::new(description),
        })
    }

    fn application(
        &self,
    ) -> App<
        impl ServiceFactory<
            ServiceRequest,
            Config = (),
            Response = ServiceResponse<BoxBody>,
            Error = actix_web::Error,
            InitError = (),
        > + use<>,
    > {
        let config = &self.state.config;
        let app = App::new()
            .app_data(self.latest.clone())
            .app_data(self.metrics.clone())
            .app_data(self.router.clone())
            .app_data(self.description.clone())
            .app_data(BodyLimit(config.server.body_limit))
            .app_data(UploadLimit(config.server.upload_limit))
            .app_data(self.uploads.clone())
            .app_data(FormLimit(config.server.form_limit));
        let origins = config.cors.allowed_origins();
        app.configure(|services| docs::configure(services, config.server.published_path()))
            .default_service(web::to(dispatch))
            .wrap(Condition::new(!origins.is_empty(), cors(&origins)))
            .wrap(from_fn(middleware::edge))
    }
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
            "sunset",
            "unprintable-characters",
            "www-authenticate",
        ])
        .max_age(3600);
    origins.iter().fold(cors, |cors, origin| cors.allowed_origin(origin))
}

fn serve_metrics(
    metrics: Data<Metrics>,
    services: Services,
    address: (String, u16),
) -> std::io::Result<()> {
    let services = Data::new(services);
    let server = HttpServer::new(move || {
        App::new()
            .app_data(metrics.clone())
            .app_data(services.clone())
            .route("/metrics", web::get().to(render_metrics))
    });
    let server = server.workers(1).disable_signals().bind(address)?.run();
    actix_web::rt::spawn(server);
    Ok(())
}

async fn render_metrics(metrics: Data<Metrics>, services: Data<Services>) -> HttpResponse {
    let Services { councils, last_success, reloads, .. } = services.latest();
    let mut text =
        metrics.render() + &councils.render_health() + &last_success.render() + &reloads.render();
    if let Ok(count) = services.store.not_overwritten().await {
        let name = "permanence_redactions_not_overwritten";
        let about = "Approved redactions whose traces may still be in the SQLite file.";
        text = format!("{text}# HELP {name} {about}\n# TYPE {name} gauge\n{name} {count}\n");
    }
    HttpResponse::Ok().content_type("text/plain; version=0.0.4").body(text)
}

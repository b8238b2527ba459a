//! Health of the service and its API description. Both are public, and reveal nothing about the database or the machine.

use std::path::Path;
use std::time::Duration;

use actix_web::body::BoxBody;
use actix_web::{HttpRequest, HttpResponse, Responder, web};
use permanence_api_macros::{dto, op};
use permanence_host::plugins::name_of;
use permanence_store::StoreError;
use utoipa::openapi::schema::{ObjectBuilder, Schema, SchemaType, Type};
use utoipa::openapi::{Content, Ref, RefOr};

use crate::app::State;
use crate::body::JSON;
use crate::description::Description;
use crate::openapi::{Answers, Sketch};
use crate::problem::{Problem, ProblemCode};
use crate::{Json, PublicAddress, Reply, Routes};

const LOG_TARGET: &str = "permanence_api::http::health";

/// Maximum duration of the checks for readiness.
const CHECK_TIMEOUT: Duration = Duration::from_secs(3);

pub fn configure(routes: &mut Routes) {
    routes
        .add(get_liveness)
        .add(get_readiness)
        .add(get_open_api)
        .add(get_grouped_open_api)
        .add(get_core_open_api)
        .add(get_open_api_3_0)
        .add(get_swagger);
}

/// Health of the server.
#[dto]
pub struct Health {
    /// Status of the server.
    pub status: HealthStatus,
    /// Councils that are missing although the rest is ready: their codes, and the names of rulebooks or plugins that were
    /// rejected at the start.
    #[rule(items(0, 1000))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(example = json!([]))]
    pub missing: Vec<String>,
    /// What needs an operator, although requests are served.
    #[rule(items(0, 10))]
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(example = json!([]))]
    pub alerts: Vec<HealthAlert>,
    /// True if `copy` is set: the server sends no mail or webhooks, and keeps no destruction log. It is left out otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(example = false)]
    pub copy: bool,
}

/// A problem of the destruction log.
#[dto(code)]
pub enum HealthAlert {
    /// It has entries that the database lacks. `permanence redactions review` shows them.
    LogEntriesWaiting,
    /// It cannot be read or written.
    LogFailing,
    /// It was lost, and this server has written it anew.
    LogLost,
}

/// Status of the server.
#[dto(code)]
pub enum HealthStatus {
    /// Healthy.
    Ok,
    /// Healthy, but at least one council is `missing`: its rulebook or plugin was rejected at the start, or its plugin is out of
    /// service after repeated failures. Or there are `alerts`.
    Degraded,
}

/// Check that the process is running
///
/// Returns 200 as soon as the process is running. Restart the process if there is no response.
/// It does not depend on the database, so a slow database is no reason for a restart.
#[op(get "/health/live", tag = "Service", public)]
async fn get_liveness() -> Reply<Json<Health>> {
    Ok(Json(Health {
        status: HealthStatus::Ok,
        missing: Vec::new(),
        alerts: Vec::new(),
        copy: false,
    }))
}

/// Check that the server is ready
///
/// Checks that the database and the folder for read events can be used. Stop routing traffic here while this returns 503. A
/// server that is `degraded` still serves every council that is not in `missing`.
///
/// The check writes to the disk, so it notices a full one. It does not search the database for damage.
///
/// If the server rejected a council's rulebook or plugin at the start, all of that council's operations return 503. If a plugin
/// failed later, only the operations that need its code do.
#[op(get "/health/ready", tag = "Service", public)]
async fn get_readiness(state: State) -> Reply<Json<Health>> {
    let services = state.services.clone();
    let checks = async {
        services.store.check().await?;
        // The server is not ready unless it can record reads, because it would have to refuse them.
        let reads = services.reads.clone();
        web::block(move || reads.check()).await.map_err(|_| StoreError::Abandoned)?
    };
    let outcome = tokio::time::timeout(CHECK_TIMEOUT, checks).await;
    outcome.unwrap_or_else(|late| Err(StoreError::unavailable(late))).map_err(|cause| {
        tracing::warn!(target: LOG_TARGET, error = &cause as &dyn std::error::Error, "not ready");
        Problem::new(ProblemCode::Unavailable, "The database cannot be used at the moment.")
    })?;
    let rejected = state.councils.missing().iter().map(|library| name_of(Path::new(&library.file)));
    let not_loaded = state.councils.not_loaded().map(ToString::to_string);
    let failing = state.councils.iter().filter(|council| !council.health().serving);
    let missing: Vec<String> = rejected
        .chain(not_loaded)
        .chain(failing.map(|council| council.code().to_string()))
        .collect();
    let log = services.logs.alerts();
    let alerts = [
        (log.waiting > 0).then_some(HealthAlert::LogEntriesWaiting),
        log.is_failing.then_some(HealthAlert::LogFailing),
        log.was_lost.then_some(HealthAlert::LogLost),
    ];
    let alerts: Vec<HealthAlert> = alerts.into_iter().flatten().collect();
    let status = if missing.is_empty() && alerts.is_empty() {
        HealthStatus::Ok
    } else {
        HealthStatus::Degraded
    };
    Ok(Json(Health { status, missing, alerts, copy: state.config.copy }))
}

/// Get the API description
///
/// Returns the OpenAPI document of this server, for example to generate a client. A readable version is at `/docs`.
#[op(get "/openapi.json", tag = "Service", public)]
async fn get_open_api(description: web::Data<Description>) -> Reply<OpenApiJson> {
    Ok(OpenApiJson(description.current().await?))
}

/// Get the API description for new clients
///
/// Returns the description of `getOpenApi` with the groups of `/docs/` as its tags, and with types for
/// open objects of a known shape, such as the `details` of a task. Generate a new client from this one.
#[op(get "/openapi-grouped.json", tag = "Service", public)]
async fn get_grouped_open_api(description: web::Data<Description>) -> Reply<OpenApiJson> {
    Ok(OpenApiJson(description.grouped().await?))
}

/// Get the API description of the core
///
/// Returns the same description as `getOpenApi` with only the core operations and their schemas, for a small generated client.
#[op(get "/openapi-core.json", tag = "Service", public)]
async fn get_core_open_api(description: web::Data<Description>) -> Reply<OpenApiJson> {
    Ok(OpenApiJson(description.core().await?))
}

/// Get the API description as OpenAPI 3.0
///
/// Returns the same description as `getOpenApi` in OpenAPI 3.0.3, for tools that do not read 3.1.
#[op(get "/openapi-3.0.json", tag = "Service", public, id = "getOpenApi30")]
async fn get_open_api_3_0(description: web::Data<Description>) -> Reply<OpenApiJson> {
    Ok(OpenApiJson(description.v3_0().await?))
}

/// Get the API description as Swagger 2.0
///
/// Returns a shorter description for a custom connector of Microsoft Power Platform: users sign in with OAuth 2.0, each filter
/// has one value, and `createWebhook` is a trigger. Its `host` is that of this request.
#[op(get "/openapi-2.0.json", tag = "Service", public)]
async fn get_swagger(
    description: web::Data<Description>,
    state: State,
    address: PublicAddress,
) -> Reply<OpenApiJson> {
    Ok(OpenApiJson(description.v2_0(address.host.as_deref(), &state.config.auth).await?))
}

struct OpenApiJson(web::Bytes);

impl Responder for OpenApiJson {
    type Body = BoxBody;

    fn respond_to(self, _: &HttpRequest) -> HttpResponse {
        HttpResponse::Ok()
            .content_type(JSON)
            .insert_header(("cache-control", "public, max-age=300"))
            .body(self.0)
    }
}

crate::names_no_case!(OpenApiJson);

impl Answers for OpenApiJson {
    const PRODUCES: &'static [&'static str] = &[JSON];

    fn describe(sketch: &mut Sketch) {
        let schema = ObjectBuilder::new()
            .schema_type(SchemaType::Type(Type::Object))
            .description(Some("An OpenAPI document."))
            .build();
        sketch.schemas.push(("OpenApiDocument".to_owned(), RefOr::T(Schema::Object(schema))));
        let reference = RefOr::Ref(Ref::from_schema_name("OpenApiDocument"));
        sketch.answer_with(200, "The API description.", &[], JSON, Content::new(Some(reference)));
    }
}

//! The operations below `/sandbox`. No other command serves them, and the API description leaves them out.

use actix_web::web::Data;
use chrono::{DateTime, Utc};
use itertools::Itertools as _;
use permanence_api_macros::{dto, op};
use permanence_http::problem::{FieldError, Problem};
use permanence_http::{Json, Reply, Routes};
use permanence_service::rights::Role;
use permanence_store::causes::with_causes;
use serde_json::Value;

use super::controls::{Move, Sandbox};

pub(super) fn configure(routes: &mut Routes) {
    routes.add(get_sandbox).add(reset_sandbox).add(move_clock).add(create_token);
}

/// How to use a sandbox; also the content of its file.
#[dto]
pub struct SandboxView {
    /// Address of the server.
    pub url: String,
    /// Address of the council's operations.
    pub api: String,
    /// Code of the council.
    pub council: String,
    /// Time of the clock.
    pub now: DateTime<Utc>,
    /// A token for each role.
    pub tokens: Value,
}

/// The clock.
#[dto]
pub struct ClockView {
    /// Its time.
    pub now: DateTime<Utc>,
}

/// A move of the clock.
#[dto(input)]
pub struct ClockMove {
    /// The new time.
    pub to: Option<DateTime<Utc>>,
    /// Number of days to add.
    pub days: Option<i32>,
}

/// The content of a token.
#[dto(input)]
pub struct TokenCreate {
    /// Id of the person.
    #[rule(len(1, 200))]
    pub subject: String,
    /// Their roles.
    #[rule(items(1, 20))]
    pub roles: Vec<String>,
    /// Their teams.
    #[rule(items(0, 20))]
    #[serde(default)]
    pub teams: Vec<String>,
}

/// An access token.
#[dto]
pub struct TokenView {
    /// The token.
    pub token: String,
}

impl SandboxView {
    pub(super) fn of(sandbox: &Sandbox) -> Result<Self, String> {
        let Sandbox { setup, url, .. } = sandbox;
        let council = setup.settings.council.code().to_string();
        let token = |role: &Role| setup.tokens.of_role(*role).map(|token| (role.as_str(), token));
        Ok(Self {
            url: url.clone(),
            api: format!("{url}/v1/councils/{council}"),
            council,
            now: setup.clock().now(),
            tokens: Role::ALL.iter().map(token).collect::<Result<_, _>>()?,
        })
    }
}

/// Get the sandbox
///
/// For a front end, which cannot read the file.
#[op(get "/sandbox", tag = "Sandbox", public)]
async fn get_sandbox(sandbox: Data<Sandbox>) -> Reply<Json<SandboxView>> {
    SandboxView::of(&sandbox).map(Json).map_err(Problem::internal)
}

/// Reset the sandbox
///
/// Restores the records and the clock of the start.
#[op(post "/sandbox/reset", tag = "Sandbox", public)]
async fn reset_sandbox(sandbox: Data<Sandbox>) -> Reply<Json<ClockView>> {
    let now =
        sandbox.reset().await.map_err(|cause| Problem::internal(with_causes(cause.as_ref())))?;
    Ok(Json(ClockView { now }))
}

/// Move the clock forward
///
/// Responds when the due work of each day is done.
#[op(post "/sandbox/clock", tag = "Sandbox", public)]
async fn move_clock(sandbox: Data<Sandbox>, body: Json<ClockMove>) -> Reply<Json<ClockView>> {
    let movement = match (body.0.to, body.0.days) {
        (Some(time), None) => Move::To(time),
        (None, Some(days)) => Move::Days(days),
        _ => {
            let error = FieldError::body("", "invalid_value", "Send either `to` or `days`.");
            return Err(Problem::invalid(vec![error]));
        }
    };
    Ok(Json(ClockView { now: sandbox.move_clock(movement).await? }))
}

/// Create a token
///
/// For a test that needs a further person, such as a second approver.
#[op(post "/sandbox/tokens", tag = "Sandbox", public)]
async fn create_token(sandbox: Data<Sandbox>, body: Json<TokenCreate>) -> Reply<Json<TokenView>> {
    let TokenCreate { subject, roles, teams } = body.0;
    let unknown = |index| {
        let known = Role::ALL.iter().map(|role| role.as_str()).join(", ");
        let message = format!("Use one of these roles: {known}.");
        Problem::invalid(vec![FieldError::body(format!("/roles/{index}"), "unknown_code", message)])
    };
    let roles = roles
        .iter()
        .enumerate()
        .map(|(index, code)| Role::parse(code).ok_or_else(|| unknown(index)));
    let token = sandbox.setup.tokens.mint(&subject, &roles.collect::<Reply<Vec<_>>>()?, &teams);
    Ok(Json(TokenView { token: token.map_err(Problem::internal)? }))
}
